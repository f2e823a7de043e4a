// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"fmt"
	"maps"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/dryrun"
	"github.com/candor-dev/candor/internal/fleet/extsync"
	"github.com/candor-dev/candor/internal/fleet/planner"
)

// previewInterval is how often a dry run is compared with the cached collectors and pipelines again.
const previewInterval = time.Minute

// preview reads the input of a dry run from the caches, and returns its prediction.
func (s *ExternalSyncSyncer) preview(ctx context.Context, o *fleetmanagementv1alpha1.ExternalAttributeSync, records *extsync.Records,
	plan extsync.Plan, existing map[string]*fleetmanagementv1alpha1.Collector,
) (*dryrun.Preview, error) {
	rules, err := s.Tenancy.Rules(ctx, o.Namespace)
	if err != nil {
		return nil, err
	}
	in := dryrun.Input{
		Sync: o, Fetched: records.Attributes, Plan: plan, Collectors: maps.Clone(existing), LiveCollectors: s.Collectors,
		Planner: planner.Planner{Selectors: s.Selectors, Store: s.Attributes, Limits: s.Limits, Rules: rules},
	}
	maps.DeleteFunc(in.Collectors, func(_ string, c *fleetmanagementv1alpha1.Collector) bool {
		return syncedReason(c) == fleetmanagementv1alpha1.ReasonDuplicateCollectorID
	})
	if err := loadPlanner(ctx, s.Client, o.Namespace, &in.Planner); err != nil {
		return nil, err
	}

	// If the pipeline controller is disabled, a list would start a cache of Pipelines.
	if s.Pipelines != nil && !s.Pipelines.Listed().IsZero() {
		var list fleetmanagementv1alpha1.PipelineList
		err := s.Client.List(ctx, &list, client.InNamespace(o.Namespace), client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
		if err != nil {
			return nil, fmt.Errorf("listing the Pipelines in namespace %s: %w", o.Namespace, err)
		}
		in.Pipelines, in.LivePipelines = list.Items, s.Pipelines.All
	}
	return dryrun.Predict(in), nil
}
