// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// listShown returns what an ImageUpdate in staging shows about u's candidate.
func (f Facts) listShown(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, witness *candorv1alpha1.ImageUpdate) []candorv1alpha1.StagingResult {
	concerns := func(digest, chartVersion string) bool {
		return rollout.Result{Digest: digest, ChartVersion: chartVersion}.Concerns(u, c)
	}
	results := listRollouts(witness, concerns, f.applyHours)
	if update := findUpdate(u, c, witness); update.State != "" {
		results = append(results, update)
	}

	if pr := witness.Status.PullRequest; pr != nil && pr.Tag == c.Version() {
		for i := range results {
			results[i].URL = cmp.Or(results[i].URL, pr.URL)
		}
	}
	return results
}

// listRollouts returns the states of a witness's rollouts that concern a release. convert gets each with the time when it ended, or zero.
func listRollouts(
	witness *candorv1alpha1.ImageUpdate, concerns func(digest, chartVersion string) bool, convert func(candorv1alpha1.StagingResult, time.Time) candorv1alpha1.StagingResult,
) []candorv1alpha1.StagingResult {
	var results []candorv1alpha1.StagingResult
	for _, r := range rollout.ListResults(witness) {
		switch {
		case !concerns(r.Digest, r.ChartVersion):
		case r.IsDown:
			results = append(results, candorv1alpha1.StagingResult{State: candorv1alpha1.StagingDown})
		default:
			results = append(results, convert(candorv1alpha1.StagingResult{State: candorv1alpha1.StagingState(r.State), Trial: candorv1alpha1.Trial{StartTime: r.Time}}, r.EndTime.Time))
		}
	}

	for i := range witness.Status.Rollouts {
		switch r := &witness.Status.Rollouts[i]; {
		case !r.EndTime.IsZero() || !concerns(r.Digest, r.ChartVersion):
		case r.State == candorv1alpha1.RolloutBlocked && !r.OutageTime.IsZero():
			results = append(results, candorv1alpha1.StagingResult{State: candorv1alpha1.StagingDown})
		case r.State == candorv1alpha1.RolloutBlocked, r.State == candorv1alpha1.RolloutStarting && !r.ContainerStartTime.IsZero() && r.Container.Kind != "CronJob":
			results = append(results, candorv1alpha1.StagingResult{State: unfinished})
		case r.State == candorv1alpha1.RolloutStarting: // it can be scaled to zero, or await its next run
			results = append(results, candorv1alpha1.StagingResult{State: candorv1alpha1.StagingPending})
		}
	}
	return results
}

// unfinished is the state of a rollout that is under way. Only awaitUnfinished sees it.
const unfinished candorv1alpha1.StagingState = "Starting"

// awaitUnfinished lets no workload vouch for a release while another one in its namespace has yet to work with it.
func awaitUnfinished(results []candorv1alpha1.StagingResult) []candorv1alpha1.StagingResult {
	if !slices.ContainsFunc(results, func(r candorv1alpha1.StagingResult) bool { return r.State == unfinished }) {
		return results
	}

	results = slices.Clone(results)
	for i, r := range results {
		if slices.Contains([]candorv1alpha1.StagingState{unfinished, candorv1alpha1.StagingRunning, candorv1alpha1.StagingOnTrial, candorv1alpha1.StagingProven}, r.State) {
			results[i] = candorv1alpha1.StagingResult{State: candorv1alpha1.StagingPending, URL: r.URL}
		}
	}
	return results
}

// findUpdate returns the state of a witness's own update to u's candidate, which is empty if it has none that can end in a rollout.
func findUpdate(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, witness *candorv1alpha1.ImageUpdate) candorv1alpha1.StagingResult {
	theirs := imageupdate.FindVersion(witness, c.Version())
	if theirs == nil || len(witness.Spec.Containers) == 0 || !isSameRelease(u, c, witness, theirs) {
		return candorv1alpha1.StagingResult{}
	}

	pr := ptr.Deref(witness.Status.PullRequest, candorv1alpha1.PullRequestStatus{})
	other := slices.IndexFunc(pr.Others, func(o candorv1alpha1.OtherPullRequest) bool { return o.Version == c.Version() && o.IsConfirmed() })
	isNext := imageupdate.IsSame(theirs, cmp.Or(witness.Status.Offer(), imageupdate.Awaited(&witness.Status)))
	isBlocked := imageupdate.ClassifyReason(conditionReason(witness)).Progress != imageupdate.Continues

	switch {
	case pr.Declines(theirs):
		return candorv1alpha1.StagingResult{State: candorv1alpha1.StagingDeclined, URL: imageupdate.DeclineFor(&pr, theirs).URL}
	case other >= 0 && setsSamePlace(u, &pr.Others[other]):
		return candorv1alpha1.StagingResult{State: candorv1alpha1.StagingShared, URL: pr.Others[other].URL}
	case pr.IsOpen() && pr.Tag == c.Version() && !pr.External && mayShare(u, witness):
		return candorv1alpha1.StagingResult{State: candorv1alpha1.StagingMayBeShared}
	case imageupdate.PinnedTag(&witness.Status) == c.Version():
		return candorv1alpha1.StagingResult{State: candorv1alpha1.StagingPending}
	case other >= 0:
		return candorv1alpha1.StagingResult{State: candorv1alpha1.StagingPending, URL: pr.Others[other].URL}
	case isNext && !isBlocked:
		return candorv1alpha1.StagingResult{State: candorv1alpha1.StagingPending}
	default:
		return candorv1alpha1.StagingResult{}
	}
}

// setsSamePlace reports whether u has found the same value as staging in another tool's pull request. That can also set one for each.
func setsSamePlace(u *candorv1alpha1.ImageUpdate, theirs *candorv1alpha1.OtherPullRequest) bool {
	return slices.ContainsFunc(ptr.Deref(u.Status.PullRequest, candorv1alpha1.PullRequestStatus{}).Others, func(own candorv1alpha1.OtherPullRequest) bool {
		return own.URL == theirs.URL && own.PlaceHash == theirs.PlaceHash
	})
}

// IsRelated reports whether two ImageUpdates with the same last part of a repository concern the same image or chart.
func IsRelated(u, other *candorv1alpha1.ImageUpdate) bool {
	return rollout.IsSameRepository(u.Spec.Image.Repository, other.Spec.Image.Repository) ||
		rollout.ListKnownDigests(u).HasAny(rollout.ListKnownDigests(other).UnsortedList()...)
}

func conditionReason(u *candorv1alpha1.ImageUpdate) string {
	return ptr.Deref(meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionPullRequest), metav1.Condition{}).Reason
}

func isSameRelease(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, witness *candorv1alpha1.ImageUpdate, theirs *candorv1alpha1.Candidate) bool {
	return c.Version() == theirs.Version() && sets.New(rollout.ListDigests(u, c)...).HasAny(rollout.ListDigests(witness, theirs)...)
}

// mayShare reports whether the witness's open pull request can edit the value that sets u's image. Only a rendering would prove that.
func mayShare(u, witness *candorv1alpha1.ImageUpdate) bool {
	return ptr.Deref(witness.Status.PullRequest.OtherEnvironments, false) || SourceHash(u) == SourceHash(witness)
}

// SourceHash identifies the directory in Git from which u's workloads are deployed. It is the same in all clusters.
func SourceHash(u *candorv1alpha1.ImageUpdate) string {
	origin := ptr.Deref(u.Status.Origin, candorv1alpha1.Origin{})
	return imageupdate.Hash(origin.Repository, origin.Branch, origin.Path)
}

// Summarize returns a text that changes with all that other ImageUpdates learn from u about staging.
func Summarize(u *candorv1alpha1.ImageUpdate) string {
	pr := ptr.Deref(u.Status.PullRequest, candorv1alpha1.PullRequestStatus{})
	facts := []any{len(u.Spec.Containers) > 0, pr.State, pr.Tag, pr.URL, pr.DeclinedTags, len(pr.Others), conditionReason(u)}
	if next := cmp.Or(u.Status.Offer(), imageupdate.Awaited(&u.Status)); next != nil {
		facts = append(facts, next.Version(), next.Digest, imageupdate.AwaitsStaging(next))
	}
	for _, r := range u.Status.Rollouts {
		facts = append(facts, r.State, r.OutageTime.IsZero(), r.EndTime.IsZero())
	}
	return fmt.Sprint(facts...)
}
