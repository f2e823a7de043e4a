// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/fleet/rollout"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// updateApplied updates status.collectors and the Applied condition from the most recent list of collectors. Small changes in the counts
// are ignored because some collectors are always restarting.
func (s *PipelineSyncer) updateApplied(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) {
	listed, isListed := s.listTimes()
	if !isListed { // a paused Pipeline gets here before the pipelines are listed
		return
	}

	stored := p.Status.Collectors
	var counts *fleetmanagementv1alpha1.PipelineCollectors
	live, exists := s.Inventory.Get(pipelines.CountedID(p))
	if exists {
		causes := s.tracker.Causes(listed, s.Inventory.All, s.Collectors.All)
		counts = rollout.Count(live, s.Collectors.All, listed.Collectors, causes, stored)
	}
	if counts == nil {
		p.Status.Collectors = nil
		lifecycle.RemoveCondition(p, fleetmanagementv1alpha1.ConditionApplied)
		return
	}

	counts, applied := rollout.Report(live, counts)
	s.hideErrors(ctx, p, counts, &applied)

	// A rejection is more urgent than drift, which has a condition of its own.
	reportsErrors := rollout.HasErrors(counts) && applied.Status != metav1.ConditionTrue
	if isDrifted(p) && !reportsErrors && !pipelines.RunsAlike(s.desiredPipeline(p), live) {
		applied.Status, applied.Reason = metav1.ConditionFalse, fleetmanagementv1alpha1.ReasonRemoteModified
		applied.Message = "The collectors do not run the spec, because the pipeline in Fleet Management differs from it. See the Drifted condition."
	}

	last := meta.FindStatusCondition(p.Status.Conditions, fleetmanagementv1alpha1.ConditionApplied)
	isSameResult := last != nil && last.Status == applied.Status && last.Reason == applied.Reason && last.ObservedGeneration == p.Generation
	if isSameResult && !rollout.Differ(stored, counts) {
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

func isDrifted(p *fleetmanagementv1alpha1.Pipeline) bool {
	return meta.IsStatusConditionTrue(p.Status.Conditions, fleetmanagementv1alpha1.ConditionDrifted)
}

// listTimes returns the times of the last lists, and reports whether both exist.
func (s *PipelineSyncer) listTimes() (rollout.ListTimes, bool) {
	listed := rollout.ListTimes{Collectors: s.Collectors.Listed(), Pipelines: s.Inventory.Listed()}
	return listed, !listed.Collectors.IsZero() && !listed.Pipelines.IsZero()
}

// restoreTracker passes the statuses that an earlier process has stored to the tracker.
func (s *PipelineSyncer) restoreTracker(ctx context.Context) {
	var list fleetmanagementv1alpha1.PipelineList
	if err := s.Client.List(ctx, &list, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency); err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list Pipelines")
	}
	for i := range list.Items {
		s.tracker.Restore(pipelines.CountedID(&list.Items[i]), list.Items[i].Status.Collectors)
	}
}

// hideErrors removes the errors' text that p's readers must not see from the counts and the Applied condition. Both can be nil.
func (s *PipelineSyncer) hideErrors(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline, counts *fleetmanagementv1alpha1.PipelineCollectors,
	applied *metav1.Condition,
) {
	if !rollout.HasErrors(counts) {
		return
	}

	if listed, isListed := s.listTimes(); isListed {
		causes := s.tracker.Causes(listed, s.Inventory.All, s.Collectors.All)
		isForeign := func(live fleetclient.Pipeline) bool { return s.isOfOtherNamespace(ctx, p, live) }
		causes.MarkForeignErrors(counts, p.Status.Collectors, s.Collectors.Get, isForeign)
	}
	rollout.HideErrors(counts, applied, s.Tenancy.mayHaveTenants(ctx, p.Namespace))
}

// isOfOtherNamespace reports whether a Pipeline in another namespace than p's manages a live pipeline other than p's. Namespaces with the
// same name count as the same in all clusters.
func (s *PipelineSyncer) isOfOtherNamespace(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline, live fleetclient.Pipeline) bool {
	if live.ID == pipelines.CountedID(p) {
		return false
	}
	if owner, isOwned := pipelines.OwnerOf(live); isOwned {
		return owner.Namespace != p.Namespace
	}

	// An inherited pipeline has no ownership metadata until its first update.
	manager := s.findManager(ctx, p, live)
	return manager != "" && !strings.HasPrefix(manager, p.Namespace+"/")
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
