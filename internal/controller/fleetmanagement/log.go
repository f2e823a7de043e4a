// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/go-logr/logr"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/collectors"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// pipelineLog returns the logger for a write of a live pipeline.
func pipelineLog(ctx context.Context, live fleetclient.Pipeline) logr.Logger {
	return logf.FromContext(ctx).WithValues("pipeline", live.Name, "pipelineID", live.ID)
}

// loggingCollectorAPI logs the writes of a collectors.Writer.
type loggingCollectorAPI struct{ collectors.API }

// BulkUpdateCollectors omits the values, which can come from a source that only some users may read.
func (a loggingCollectorAPI) BulkUpdateCollectors(ctx context.Context, ids []string, ops []fleetclient.Op) error {
	err := a.API.BulkUpdateCollectors(ctx, ids, ops)
	notStored, isPartial := errors.AsType[*fleetclient.NotStoredError](err)
	if err != nil && !isPartial {
		return err
	}

	var set, removed []string
	for _, op := range ops {
		switch {
		case isPartial && slices.Contains(notStored.Keys, op.Key): // the Collector's condition reports this key
		case op.Kind == fleetclient.OpRemove:
			removed = append(removed, op.Key)
		default:
			set = append(set, op.Key)
		}
	}

	logf.FromContext(ctx).Info("Changed remote attributes", "count", len(ids), "collectors", lifecycle.FirstItems(ids),
		"setKeys", set, "removedKeys", removed, "cause", "they differed from the Collectors, RemoteAttributePolicies and ExternalAttributeSyncs")
	return err
}

// UpdateCollector implements collectors.API.
func (a loggingCollectorAPI) UpdateCollector(ctx context.Context, collector fleetclient.Collector) error {
	if err := a.API.UpdateCollector(ctx, collector); err != nil {
		return err
	}
	logf.FromContext(ctx).Info("Updated a collector", "collector", collector.ID,
		"cause", "it differed from spec.name or spec.enabled of its Collector")
	return nil
}

// withoutResponse returns an error that can be logged. In its response, Fleet Management can quote a pipeline's contents or the value of
// an attribute. The resource's condition has the full text.
func withoutResponse(err error) error {
	failure, isFromFleet := errors.AsType[*fleetclient.Error](err)
	if !isFromFleet || failure.Status == 0 || failure.Message == "" {
		return err
	}
	return errors.New(strings.ReplaceAll(err.Error(), ": "+strings.TrimSuffix(failure.Message, "."), ""))
}
