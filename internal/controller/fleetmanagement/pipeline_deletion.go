// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// Delete implements lifecycle.Deleter. Depending on the deletion policy, it either deletes the pipelines that p manages or removes their
// ownership metadata. If another Pipeline waits for the same name, it hands the pipeline over instead.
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
		if err := s.giveUp(ctx, input, live); err != nil {
			return err
		}
	}
	return nil
}

// giveUp hands over, keeps or deletes a live pipeline whose Pipeline is being deleted.
func (s *PipelineSyncer) giveUp(ctx context.Context, input pipelines.Input, live fleetclient.Pipeline) error {
	successor, err := s.findSuccessor(ctx, input, live)
	switch {
	case err != nil:
		return err
	case successor != nil:
		return s.handOver(ctx, input, live, successor)
	case pipelines.ShouldOrphan(input, live):
		if err := s.releasePipeline(ctx, input, live); err != nil {
			return err
		}
		s.recordDeletion(input.Pipeline, fleetmanagementv1alpha1.EventOrphaned, fmt.Sprintf("Kept pipeline %q in Fleet Management.", live.Name))
	default:
		if err := s.deletePipeline(ctx, live.ID, "its Pipeline is being deleted"); err != nil {
			return err
		}
		s.recordDeletion(input.Pipeline, fleetmanagementv1alpha1.EventDeleted, fmt.Sprintf("Deleted pipeline %q.", live.Name))
	}
	return nil
}

// findSuccessor returns the first of a live pipeline's successors that the TenantPolicies allow to adopt it, or nil.
func (s *PipelineSyncer) findSuccessor(ctx context.Context, input pipelines.Input, live fleetclient.Pipeline) (*fleetmanagementv1alpha1.Pipeline, error) {
	var list fleetmanagementv1alpha1.PipelineList
	if err := s.Client.List(ctx, &list, client.MatchingFields{indexPipelineName: s.effectiveName(input.Pipeline)}); err != nil {
		return nil, fmt.Errorf("listing the Pipelines with the same name: %w", err)
	}
	for _, successor := range pipelines.Successors(input, live, list.Items) {
		err := s.Tenancy.checkAdoption(ctx, successor.Namespace, live)
		if fault.Of(err, "").Reason != fleetmanagementv1alpha1.ReasonTenantForbidden {
			return successor, err
		}
	}
	return nil, nil
}

// handOver makes the successor the owner of a live pipeline.
func (s *PipelineSyncer) handOver(ctx context.Context, input pipelines.Input, live fleetclient.Pipeline, successor *fleetmanagementv1alpha1.Pipeline) error {
	key := client.ObjectKeyFromObject(successor)
	// Without the finalizer, deleting both Pipelines at once would leave the pipeline behind. Another worker may be writing the new
	// Pipeline's first status.
	err := retry.RetryOnConflict(retry.DefaultRetry, func() error {
		if err := s.Reader.Get(ctx, key, successor); err != nil {
			return err
		}
		return lifecycle.EnsureFinalizer(ctx, s.Client, successor, fleetmanagementv1alpha1.PipelineFinalizer)
	})
	if err != nil {
		return err
	}
	isWritten, err := s.writeOwner(ctx, pipelines.HandOver(input, live, successor), fmt.Sprintf("Pipeline %s is its new owner", key))
	switch {
	case err != nil:
		return err
	case isWritten:
		s.recordDeletion(input.Pipeline, fleetmanagementv1alpha1.EventHandedOver, fmt.Sprintf("Handed pipeline %q over to Pipeline %s.", live.Name, key))
	default:
		s.recordDeletion(input.Pipeline, fleetmanagementv1alpha1.EventOrphaned,
			fmt.Sprintf("Fleet Management refused to hand pipeline %q over, so the adoption policy of Pipeline %s applies.", live.Name, key))
	}
	return nil
}

func (s *PipelineSyncer) recordDeletion(p *fleetmanagementv1alpha1.Pipeline, reason, message string) {
	lifecycle.RecordEvent(s.Recorder, p, corev1.EventTypeNormal, reason, message)
}

// releasePipeline removes the ownership metadata from a live pipeline so that any Pipeline can adopt it.
func (s *PipelineSyncer) releasePipeline(ctx context.Context, input pipelines.Input, live fleetclient.Pipeline) error {
	if !input.Owns(live) {
		return nil
	}
	_, err := s.writeOwner(ctx, pipelines.WithoutOwner(live), "its Pipeline no longer manages it")
	return err
}

// writeOwner stores a live pipeline in which only the ownership metadata has changed.
func (s *PipelineSyncer) writeOwner(ctx context.Context, changed fleetclient.Pipeline, cause string) (isWritten bool, err error) {
	written, err := s.API.UpdatePipeline(ctx, changed)
	switch {
	case err == nil:
		pipelineLog(ctx, written).Info("Updated a pipeline", "cause", cause)
		s.Inventory.Put(written)
	case !s.GCOrphans && fault.Of(err, "").Kind == fault.Terminal:
		// Fleet Management no longer accepts the contents, so the metadata cannot be changed. Leaving the metadata in place is safe because
		// GCOrphans is disabled.
		return false, nil
	}
	return err == nil, fault.IgnoreNotFound(err)
}

func (s *PipelineSyncer) deletePipeline(ctx context.Context, id, cause string) error {
	live, _ := s.Inventory.Get(id)
	live.ID = id

	err := s.API.DeletePipeline(ctx, id)
	if fault.IgnoreNotFound(err) != nil {
		return err
	}
	if err == nil {
		pipelineLog(ctx, live).Info("Deleted a pipeline", "cause", cause)
	}
	s.Inventory.Drop(id)
	return nil
}
