// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"context"
	"fmt"
	"slices"

	"github.com/candor-dev/candor/internal/findings"
)

// lastingKinds lists the kinds of workloads that are rarely recreated, and whose ID in RHACS is their UID.
var lastingKinds = []string{"Deployment", "StatefulSet", "DaemonSet"}

// exportedWorkload identifies a workload in the export.
type exportedWorkload struct{ namespace, kind, name, uid string }

func readWorkload(deployment map[string]any) exportedWorkload {
	return exportedWorkload{
		namespace: text(deployment, "namespace"), kind: text(deployment, "type"), name: text(deployment, "name"), uid: text(deployment, "id"),
	}
}

func (w exportedWorkload) canBeCompared() bool {
	return w.uid != "" && w.namespace != "" && slices.Contains(lastingKinds, w.kind) && findings.ValidObject(w.kind, w.name)
}

// checkCluster returns an error if an export describes another cluster: some of its workloads have namesakes in this cluster, but none has
// the namesake's UID. One equal UID is proof enough, so the check usually costs one request, and tolerates recreated workloads.
func (s settings) checkCluster(ctx context.Context, workloads []exportedWorkload) error {
	if s.findUID == nil {
		return nil
	}
	hasNamesake := false
	for _, w := range workloads {
		if !w.canBeCompared() {
			continue
		}
		uid, err := s.findUID(ctx, w.namespace, w.kind, w.name)
		if err != nil {
			return fmt.Errorf("comparing the export with this cluster: %w", err)
		}
		if uid == w.uid {
			return nil
		}
		hasNamesake = hasNamesake || uid != ""
	}
	if hasNamesake {
		return fmt.Errorf("the export describes another cluster, because its workloads have other UIDs: set %s to this cluster's name in RHACS",
			s.names.cluster)
	}
	return nil
}
