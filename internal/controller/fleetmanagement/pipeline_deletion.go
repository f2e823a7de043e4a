// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// Delete implements lifecycle.Deleter. Depending on the deletion policy, it either deletes the pipelines that p manages or removes their
// ownership metadata. Instead of deleting a pipeline that another Pipeline would recreate, it hands the pipeline over.
func (s *PipelineSyncer) Delete(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) error {
	if pipelines.SkipsRemoteDelete(p) {
		s.recordDeletion(p, fleetmanagementv1alpha1.EventOrphaned, "The pipeline was kept in Fleet Management because of the "+fleetmanagementv1alpha1.AnnotationSkipRemoteDelete+" annotation.")
		s.Metrics.clearDeletionFailure(p.UID)
		return nil
	}
	if err := s.deleteManaged(s.bindStack(ctx, p), p); err != nil {
		s.Metrics.setDeletionFailure(p.UID, err)
		failed := &fault.Fault{Kind: fault.Retry, Reason: fleetmanagementv1alpha1.ReasonDeleteFailed, Err: fmt.Errorf(
			"cannot delete the pipeline: %w (to delete only the Pipeline resource, set its %s annotation to true)", err, fleetmanagementv1alpha1.AnnotationSkipRemoteDelete)}
		if f := fault.Of(err, ""); f.Kind == fault.Wait {
			failed.Kind, failed.After = fault.Wait, f.After
		}
		return failed
	}
	s.Metrics.clearDeletionFailure(p.UID)
	return nil
}

func (s *PipelineSyncer) deleteManaged(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) error {
	if p.Status.ID == "" && fault.Of(s.API.Available(), "").Reason == fleetmanagementv1alpha1.ReasonNoCredentials {
		return nil // without credentials, Candor cannot have created a pipeline
	}
	if err := s.Inventory.Ensure(ctx); err != nil {
		return err
	}
	if err := s.rereadPipeline(ctx, p); err != nil {
		return err
	}
	input := s.buildInput(ctx, p)
	managed := pipelines.Managed(input)
	if live, exists := s.Inventory.Get(p.Status.ID); exists && len(managed) == 0 {
		s.recordDeletion(p, fleetmanagementv1alpha1.EventRemoteNotOwned, fmt.Sprintf("Kept pipeline %q because this resource does not manage it.", live.Name))
	}
	for _, live := range managed {
		if !input.Owns(live) {
			if err := s.Tenancy.checkAdoption(ctx, p.Namespace, live); fault.Of(err, "").Reason == fleetmanagementv1alpha1.ReasonTenantForbidden {
				s.recordDeletion(p, fleetmanagementv1alpha1.EventRemoteNotOwned, err.Error())
				continue
			} else if err != nil {
				return err
			}
		}
		if pipelines.ShouldOrphan(input, live) {
			if err := s.releasePipeline(ctx, input, live); err != nil {
				return err
			}
			s.recordDeletion(p, fleetmanagementv1alpha1.EventOrphaned, fmt.Sprintf("Kept pipeline %q in Fleet Management.", live.Name))
			continue
		}
		if err := s.handOverOrDelete(ctx, input, live); err != nil {
			return err
		}
	}
	return nil
}

// handOverOrDelete deletes a live pipeline, unless a Pipeline is waiting for its name. Helm and Flux rename or move a resource by creating
// the new one before they delete the old one.
func (s *PipelineSyncer) handOverOrDelete(ctx context.Context, input pipelines.Input, live fleetclient.Pipeline) error {
	successor, err := s.findSuccessor(ctx, input, live)
	if err != nil {
		return err
	}
	if successor == nil {
		if err := s.deletePipeline(ctx, live.ID); err != nil {
			return err
		}
		s.recordDeletion(input.Pipeline, fleetmanagementv1alpha1.EventDeleted, fmt.Sprintf("Deleted pipeline %q.", live.Name))
		return nil
	}
	// Without the finalizer, deleting both Pipelines at once would leave the pipeline behind.
	if err := lifecycle.EnsureFinalizer(ctx, s.Client, successor, fleetmanagementv1alpha1.PipelineFinalizer); err != nil {
		return err
	}
	if err := s.writeOwner(ctx, pipelines.HandOver(input, live, successor)); err != nil {
		return err
	}
	s.recordDeletion(input.Pipeline, fleetmanagementv1alpha1.EventHandedOver,
		fmt.Sprintf("Handed pipeline %q over to Pipeline %s.", live.Name, client.ObjectKeyFromObject(successor)))
	return nil
}

// findSuccessor returns a Pipeline that waits for a live pipeline's name and is allowed to adopt the pipeline, or nil.
func (s *PipelineSyncer) findSuccessor(ctx context.Context, input pipelines.Input, live fleetclient.Pipeline) (*fleetmanagementv1alpha1.Pipeline, error) {
	if live.Name != input.Name {
		return nil, nil
	}
	var list fleetmanagementv1alpha1.PipelineList
	if err := s.Client.List(ctx, &list, client.MatchingFields{indexPipelineName: s.effectiveName(input.Pipeline)}); err != nil {
		return nil, fmt.Errorf("listing the Pipelines with the same name: %w", err)
	}
	var successor *fleetmanagementv1alpha1.Pipeline
	for i := range list.Items {
		other := &list.Items[i]
		isWaiting := other.DeletionTimestamp.IsZero() && !pipelines.IsMirror(other) && other.Status.ID == ""
		if !isWaiting {
			continue
		}
		switch err := s.Tenancy.checkAdoption(ctx, other.Namespace, live); {
		case fault.Of(err, "").Reason == fleetmanagementv1alpha1.ReasonTenantForbidden:
		case err != nil:
			return nil, err
		case successor == nil, takesPrecedence(other, successor):
			successor = other
		}
	}
	return successor, nil
}

// takesPrecedence reports whether a receives a pipeline before b does. A dry run comes last, because it would not apply its spec.
func takesPrecedence(a, b *fleetmanagementv1alpha1.Pipeline) bool {
	if pipelines.IsDryRun(a) != pipelines.IsDryRun(b) {
		return pipelines.IsDryRun(b)
	}
	return isOlder(a, b)
}

func (s *PipelineSyncer) recordDeletion(p *fleetmanagementv1alpha1.Pipeline, reason, message string) {
	lifecycle.RecordEvent(s.Recorder, p, corev1.EventTypeNormal, reason, message)
}

// releasePipeline removes the ownership metadata from a live pipeline so that any Pipeline can adopt it.
func (s *PipelineSyncer) releasePipeline(ctx context.Context, input pipelines.Input, live fleetclient.Pipeline) error {
	if !input.Owns(live) {
		return nil
	}
	return s.writeOwner(ctx, pipelines.WithoutOwner(live))
}

// writeOwner stores a live pipeline in which only the ownership metadata has changed.
func (s *PipelineSyncer) writeOwner(ctx context.Context, changed fleetclient.Pipeline) error {
	written, err := s.API.UpdatePipeline(ctx, changed)
	switch {
	case err == nil:
		s.Inventory.Put(written)
	case !s.GCOrphans && fault.Of(err, "").Kind == fault.Terminal:
		// Fleet Management no longer accepts the contents, so the metadata cannot be changed. Leaving the metadata in place is safe because
		// GCOrphans is disabled.
		return nil
	}
	return fault.IgnoreNotFound(err)
}

func (s *PipelineSyncer) deletePipeline(ctx context.Context, id string) error {
	if err := fault.IgnoreNotFound(s.API.DeletePipeline(ctx, id)); err != nil {
		return err
	}
	s.Inventory.Drop(id)
	return nil
}
