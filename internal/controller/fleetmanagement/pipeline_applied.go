// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/rollout"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// updateApplied updates status.collectors and the Applied condition from the most recent list of collectors. Small changes in the counts
// are ignored because some collectors are always restarting.
func (s *PipelineSyncer) updateApplied(p *fleetmanagementv1alpha1.Pipeline, hasTenants bool) {
	listed := rollout.ListTimes{Collectors: s.Collectors.Listed(), Pipelines: s.Inventory.Listed()}
	if listed.Collectors.IsZero() || listed.Pipelines.IsZero() { // a paused Pipeline gets here before the pipelines are listed
		return
	}

	id := p.Status.ID
	if elsewhere := p.Status.ManagedElsewhere; elsewhere != nil {
		id = elsewhere.ID
	}
	stored := p.Status.Collectors
	var counts *fleetmanagementv1alpha1.PipelineCollectors
	if live, exists := s.Inventory.Get(id); exists {
		causes := s.tracker.Causes(listed, s.Inventory.All, s.Collectors.All)
		counts = rollout.Count(live, s.Collectors.All, listed.Collectors, causes, stored)
	}
	if counts == nil {
		p.Status.Collectors = nil
		lifecycle.RemoveCondition(p, fleetmanagementv1alpha1.ConditionApplied)
		return
	}

	applied := rollout.Condition(counts)
	if hasTenants {
		rollout.HideForeignErrors(counts, &applied)
	}

	last := meta.FindStatusCondition(p.Status.Conditions, fleetmanagementv1alpha1.ConditionApplied)
	if last != nil && last.Reason == applied.Reason && last.ObservedGeneration == p.Generation && !rollout.Differ(stored, counts) {
		return
	}
	p.Status.Collectors = counts
	hasNewReason := lifecycle.SetCondition(p, s.Clock.Now(), applied)

	// Keep the errors out of the events. They may contain secrets from spec.contents, and users who cannot read Pipelines can often read
	// events.
	switch {
	case hasNewReason && applied.Reason == fleetmanagementv1alpha1.ReasonCollectorsFailed:
		lifecycle.RecordEvent(s.Recorder, p, corev1.EventTypeWarning, applied.Reason, "One or more collectors rejected the pipeline. See status.collectors.errors.")
	case rollout.HasErrors(counts) && !rollout.HasErrors(stored):
		lifecycle.RecordEvent(s.Recorder, p, corev1.EventTypeWarning, fleetmanagementv1alpha1.ReasonErrorsUnattributed,
			"One or more collectors rejected their configuration, possibly because of another pipeline. See status.collectors.unattributedErrors.")
	}
}

// forgetErrors removes the errors about the previous version of p's pipeline, which rollout.Count would otherwise keep.
func (s *PipelineSyncer) forgetErrors(p *fleetmanagementv1alpha1.Pipeline) {
	if !rollout.HasErrors(p.Status.Collectors) {
		return
	}
	p.Status.Collectors = nil
	lifecycle.SetCondition(p, s.Clock.Now(), metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionApplied, Status: metav1.ConditionFalse, Reason: fleetmanagementv1alpha1.ReasonApplying,
		Message: "The collectors have not loaded the changed pipeline yet.",
	})
}
