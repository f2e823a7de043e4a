// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// splitFields gives each fact its own field. Version 0.15.0 stored several in one.
func splitFields(status *candorv1alpha1.ImageUpdateStatus) {
	for i := range status.Candidates {
		splitCandidate(&status.Candidates[i])
	}
	if offer := status.Offer(); offer != nil {
		splitCandidate(offer)
	}

	if status.PullRequest != nil {
		splitOutcomes(status.PullRequest)
	}

	for i := range status.Rollouts {
		r := &status.Rollouts[i]
		followsEnd := !r.EndTime.IsZero() && !r.OutageTime.Before(&r.EndTime) // an outage begins while the workload has the version

		switch {
		case r.State == candorv1alpha1.RolloutFailed && followsEnd:
			r.DeletionTime, r.OutageTime = r.OutageTime, metav1.Time{}
		case r.State == candorv1alpha1.RolloutRunning && r.Trial == candorv1alpha1.Trial{}:
			r.Trial = seenOnce(r.ReadyTime)
		}
	}
}

func splitCandidate(c *candorv1alpha1.Candidate) {
	if source, _, hasTag := strings.Cut(c.Source, "#"); hasTag {
		c.Source, c.StatesOwnVersion = source, true
	}

	result := c.StagingResult
	if result == nil || result.Time.IsZero() || !result.DeployTime.IsZero() {
		return
	}
	switch result.State {
	case candorv1alpha1.StagingProven:
		result.DeployTime = result.Time
		result.Trial = seenOnce(result.Time)
	case candorv1alpha1.StagingUnknown, candorv1alpha1.StagingUnproven:
		result.ReviewTime = result.Time
	}
	result.Time = metav1.Time{}
}

// splitOutcomes moves the outcomes of other clusters and the comparisons of edits to their own lists.
func splitOutcomes(record *candorv1alpha1.PullRequestStatus) {
	var own []candorv1alpha1.OwnOutcome
	for _, o := range record.Outcomes {
		if o.State == candorv1alpha1.StagingRunning && o.Trial.StartTime.IsZero() && !o.Time.IsZero() {
			o.Trial = seenOnce(o.Time)
		}

		switch {
		case !o.OtherNamespace:
			own = append(own, o)
		case o.Cluster != "":
			record.OtherOutcomes = append(record.OtherOutcomes, o.ClusterOutcome)
		default:
			isShared := o.State == candorv1alpha1.StagingShared
			record.Comparisons = append(record.Comparisons, candorv1alpha1.EditComparison{URL: o.URL, Release: o.Release, Shared: isShared})
		}
	}
	record.Outcomes = own
}

// seenOnce returns a trial that has no length. Version 0.15.0 stored when a version became ready, and added the hours by the clock.
func seenOnce(ready metav1.Time) candorv1alpha1.Trial {
	return candorv1alpha1.Trial{StartTime: ready, SeenTime: ready}
}
