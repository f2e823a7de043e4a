// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/candor-dev/candor/internal/findings"
)

// maxComparisons limits the requests to the API server for one export.
const maxComparisons = 50

// lastingKinds lists the kinds of workloads that are rarely recreated, and whose ID in RHACS is their UID.
var lastingKinds = []string{"Deployment", "StatefulSet", "DaemonSet", "CronJob"}

// exportedWorkload identifies a workload in the export.
type exportedWorkload struct{ namespace, kind, name, uid string }

func readWorkload(deployment map[string]any) exportedWorkload {
	return exportedWorkload{
		namespace: text(deployment, "namespace"), kind: text(deployment, "type"), name: text(deployment, "name"), uid: text(deployment, "id"),
	}
}

func (s settings) canCompare(w exportedWorkload) bool {
	isNeeded := len(s.namespaces) == 0 || slices.Contains(s.namespaces, w.namespace)
	return isNeeded && w.uid != "" && slices.Contains(lastingKinds, w.kind) && findings.ValidObject(w.kind, w.name)
}

// checkCluster returns an error if the workloads that RHACS lists for a cluster are not in this one. One equal UID is proof enough, so the
// check usually costs one request, and other workloads can have been deleted or recreated.
func (s settings) checkCluster(ctx context.Context, cluster string, workloads []exportedWorkload) error {
	if s.findUID == nil {
		return nil
	}
	workloads = slices.DeleteFunc(workloads, func(w exportedWorkload) bool { return !s.canCompare(w) })
	hasMismatch := false
	for _, w := range workloads[:min(len(workloads), maxComparisons)] {
		switch uid, err := s.findUID(ctx, w.namespace, w.kind, w.name); {
		case errors.Is(err, findings.ErrWorkloadForbidden):
		case err != nil:
			return fmt.Errorf("comparing the export with this cluster: %w", err)
		case uid == w.uid:
			return nil
		default:
			hasMismatch = true
		}
	}
	if hasMismatch {
		return fmt.Errorf("the workloads that RHACS lists for the cluster %.64q are not in this cluster: "+
			"set %s to this cluster's name in RHACS or, if the name is right, check that Sensor is connected", cluster, s.names.cluster)
	}
	return nil
}
