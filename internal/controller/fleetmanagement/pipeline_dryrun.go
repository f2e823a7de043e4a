// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/dryrun"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// dryRun updates the Validated condition instead of applying p.
func (s *PipelineSyncer) dryRun(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) (lifecycle.SyncResult, error) {
	validated, err := s.validate(ctx, p)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	lifecycle.SetCondition(p, s.Clock.Now(), validated)
	return s.skippedResult(ctx, p, fleetmanagementv1alpha1.ReasonDryRun,
		"The spec was not applied because of the "+fleetmanagementv1alpha1.AnnotationDryRun+" annotation. See the Validated condition."), nil
}

// validate returns the Validated condition. Fleet Management checks each generation once, and the preview then follows the cached lists.
func (s *PipelineSyncer) validate(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) (metav1.Condition, error) {
	validated := metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionValidated, Status: metav1.ConditionFalse, Reason: fleetmanagementv1alpha1.ReasonValidationError,
	}
	last := meta.FindStatusCondition(p.Status.Conditions, fleetmanagementv1alpha1.ConditionValidated)
	isListed := !s.Inventory.Listed().IsZero() && !s.Collectors.Listed().IsZero()
	switch warning := pipelines.Warning(s.desiredPipeline(p)); {
	case warning != "":
		validated.Message = warning
		return validated, nil
	case last == nil, last.ObservedGeneration != p.Generation:
		if err := s.Inventory.Ensure(ctx); err != nil {
			return validated, err
		}
		if err := s.rereadPipeline(ctx, p); err != nil {
			return validated, err
		}
		if err := s.Collectors.Refresh(ctx, 2*s.CollectorPollInterval); err != nil {
			return validated, err
		}
		if err := s.validateRemotely(ctx, p); err != nil {
			validated.Message = err.Error()
			return validated, ignoreTerminal(err)
		}
	case last.Status != metav1.ConditionTrue, !isListed:
		return *last, nil
	}
	preview, err := s.preview(ctx, p)
	validated.Status, validated.Reason = metav1.ConditionTrue, fleetmanagementv1alpha1.ReasonValid
	validated.Message = "Fleet Management accepted the pipeline. " + preview
	return validated, err
}

// Check sends p to Fleet Management for validation. It returns an error if p is rejected or the request fails. The admission webhook calls
// Check on every replica, not just the leader.
func (s *PipelineSyncer) Check(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) error {
	return s.validateRemotely(ctx, p.DeepCopy())
}

func (s *PipelineSyncer) validateRemotely(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) error {
	err := s.API.ValidatePipeline(ctx, s.desiredPipeline(p))
	if s.mayRefuseScope(p, err) {
		return s.respellName(ctx, p)
	}
	return err
}

// preview describes the collectors that p would reach.
func (s *PipelineSyncer) preview(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) (string, error) {
	var refusal error
	preview := dryrun.DescribePipeline(s.buildInput(ctx, p), s.Collectors.All, func(live fleetclient.Pipeline) bool {
		refusal = s.Tenancy.checkAdoption(ctx, p.Namespace, live)
		return refusal == nil
	})
	return preview, ignoreTerminal(refusal)
}

// ignoreTerminal returns nil if err is a Terminal fault. Otherwise, it returns err.
func ignoreTerminal(err error) error {
	if fault.Of(err, "").Kind == fault.Terminal {
		return nil
	}
	return err
}
