// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
)

// FindOriginal returns the Pipeline that manages a pipeline, or the zero Owner if none does. It returns a NotFound fault if Fleet Management
// has no such pipeline. It bypasses the inventory, because every replica serves the webhooks, but only the leader lists the pipelines.
func (s *PipelineSyncer) FindOriginal(ctx context.Context, original pipelines.Original) (pipelines.Owner, error) {
	id := original.ID
	if id == "" {
		var err error
		if id, err = s.API.PipelineID(ctx, original.Name); err != nil {
			return pipelines.Owner{}, err
		}
	}

	live, err := s.API.GetPipeline(ctx, id)
	if err != nil {
		return pipelines.Owner{}, err
	}
	if owner, isOwned := pipelines.OwnerOf(live); isOwned {
		return owner, nil
	}

	// A pipeline from fleet-management-operator has no ownership metadata until Candor writes to it.
	var managers fleetmanagementv1alpha1.PipelineList
	err = s.Client.List(ctx, &managers, client.MatchingFields{indexPipelineID: id}, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
	if err != nil {
		return pipelines.Owner{}, fmt.Errorf("listing the Pipelines with the same ID: %w", err)
	}
	if len(managers.Items) == 0 {
		return pipelines.Owner{}, nil
	}
	return pipelines.Owner{Cluster: s.Cluster, Namespace: managers.Items[0].Namespace, Name: managers.Items[0].Name}, nil
}
