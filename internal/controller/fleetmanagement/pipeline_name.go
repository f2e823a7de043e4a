// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
)

func (s *PipelineSyncer) remoteName(p *fleetmanagementv1alpha1.Pipeline) string {
	return pipelines.RemoteName(p, s.effectiveName(p), s.Inventory)
}

// recordRefusal updates status.refusedName, which keeps p's name stable while the pipelines are not listed.
func (s *PipelineSyncer) recordRefusal(p *fleetmanagementv1alpha1.Pipeline) {
	if name := s.effectiveName(p); s.remoteName(p) != name {
		p.Status.RefusedName = name
	} else {
		p.Status.RefusedName = ""
	}
}

// mayRefuseScope reports whether err may mean that Fleet Management refuses the name that Candor has built for p.
func (s *PipelineSyncer) mayRefuseScope(p *fleetmanagementv1alpha1.Pipeline, err error) bool {
	name := s.effectiveName(p)
	isUntried := s.remoteName(p) == name && len(s.Inventory.Named(name)) == 0
	return fleetclient.MayRefuseName(err) && pipelines.IsScoped(p, name) && isUntried
}

// respellName switches p to the name with underscores if Fleet Management accepts the pipeline with that name, which shows that the name
// was the cause of a rejection. Otherwise, it returns the error.
func (s *PipelineSyncer) respellName(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) error {
	name := s.effectiveName(p)
	if err := s.API.ValidatePipeline(ctx, pipelines.Desired(p, fleetclient.Identifier(name))); err != nil {
		return err
	}
	p.Status.RefusedName = name
	return nil
}

func (s *PipelineSyncer) effectiveName(p *fleetmanagementv1alpha1.Pipeline) string {
	return pipelines.EffectiveName(p, s.NameScope, s.Cluster)
}

// FindDuplicate returns the namespace and name of another Pipeline that has the same Fleet Management name as p, or an empty string if
// there is none. Mirrors are ignored because several of them can refer to the same pipeline.
func (s *PipelineSyncer) FindDuplicate(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) (string, error) {
	if pipelines.IsMirror(p) {
		return "", nil
	}
	var list fleetmanagementv1alpha1.PipelineList
	// Do not wait for the controller's writes to reach the cache. Those writes can be blocked on this webhook, which would cause a
	// deadlock.
	err := s.Client.List(ctx, &list, client.MatchingFields{indexPipelineName: s.effectiveName(p)}, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
	if err != nil {
		return "", fmt.Errorf("listing the Pipelines with the same name: %w", err)
	}
	for i := range list.Items {
		if other := &list.Items[i]; other.DeletionTimestamp.IsZero() && !pipelines.IsMirror(other) && client.ObjectKeyFromObject(other) != client.ObjectKeyFromObject(p) {
			return other.Namespace + "/" + other.Name, nil
		}
	}
	return "", nil
}
