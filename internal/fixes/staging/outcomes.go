// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// maxOwnOutcomes is the number of merged pull requests that an ImageUpdate goes on writing to.
const maxOwnOutcomes = 4

// NoteMerge returns the outcomes with an item for a merged pull request. release is a rollout.ReleaseID.
func NoteMerge(outcomes []candorv1alpha1.OwnOutcome, cluster, url, release string) []candorv1alpha1.OwnOutcome {
	if cluster == "" || release == "" || indexOf(outcomes, url) >= 0 {
		return outcomes
	}
	merged := candorv1alpha1.OwnOutcome{State: candorv1alpha1.StagingPending, Cluster: NameOf(cluster), URL: url, Release: release}
	return append(slices.Clone(outcomes[max(len(outcomes)+1-maxOwnOutcomes, 0):]), merged)
}

// WithWritten returns the outcomes after one of DueOutcomes was written.
func WithWritten(outcomes []candorv1alpha1.OwnOutcome, written candorv1alpha1.ClusterOutcome) []candorv1alpha1.OwnOutcome {
	outcomes = slices.Clone(outcomes)
	outcomes[indexOf(outcomes, written.URL)].ClusterOutcome = written
	return outcomes
}

func indexOf(outcomes []candorv1alpha1.OwnOutcome, url string) int {
	return slices.IndexFunc(outcomes, func(o candorv1alpha1.OwnOutcome) bool { return o.URL == url })
}

// WithRead returns the outcomes of other clusters after a reading of Git. A result stays if its pull request is no longer among the recent
// ones.
func WithRead(u *candorv1alpha1.ImageUpdate, stored, read []candorv1alpha1.ClusterOutcome) []candorv1alpha1.ClusterOutcome {
	stored = slices.DeleteFunc(slices.Clone(stored), func(o candorv1alpha1.ClusterOutcome) bool {
		isUnfinished := o.State == candorv1alpha1.StagingPending || o.State == candorv1alpha1.StagingMayBeShared
		return isUnfinished || slices.ContainsFunc(read, func(r candorv1alpha1.ClusterOutcome) bool { return r.URL == o.URL && r.Cluster == o.Cluster })
	})

	outcomes := slices.DeleteFunc(slices.Concat(stored, read), func(o candorv1alpha1.ClusterOutcome) bool {
		return !slices.ContainsFunc(listCandidates(u), func(c *candorv1alpha1.Candidate) bool { return rollout.HasID(u, c, o.Release) })
	})
	slices.SortFunc(outcomes, func(a, b candorv1alpha1.ClusterOutcome) int { return CompareResults(resultOf(a), resultOf(b)) })
	return outcomes[:min(len(outcomes), candorv1alpha1.MaxOutcomes)]
}

func resultOf(o candorv1alpha1.ClusterOutcome) candorv1alpha1.StagingResult {
	return candorv1alpha1.StagingResult{State: o.State, Cluster: o.Cluster, URL: o.URL, Trial: candorv1alpha1.Trial{StartTime: o.Time}}
}

// FindComparison returns nil until Candor has compared the edit for c with the pull request at an address. pr can be nil.
func FindComparison(pr *candorv1alpha1.PullRequestStatus, c *candorv1alpha1.Candidate, url string) *candorv1alpha1.EditComparison {
	for _, comparison := range ptr.Deref(pr, candorv1alpha1.PullRequestStatus{}).Comparisons {
		if comparison.URL == url && comparison.Release == rollout.IDOf(c) {
			return &comparison
		}
	}
	return nil
}

// DueOutcomes returns those of u's own outcomes whose state has changed since it was written. updates has the cluster's other
// ImageUpdates, because one pull request can change several namespaces, and several images of a release.
func DueOutcomes(u *candorv1alpha1.ImageUpdate, updates []candorv1alpha1.ImageUpdate) []candorv1alpha1.ClusterOutcome {
	var due []candorv1alpha1.ClusterOutcome
	for _, written := range ptr.Deref(u.Status.PullRequest, candorv1alpha1.PullRequestStatus{}).Outcomes {
		results := listMerged(u, written.URL, updates)
		for i := range updates {
			if other := &updates[i]; other.UID != u.UID {
				results = append(results, listMerged(other, written.URL, updates)...)
			}
		}

		outcome := written.ClusterOutcome
		outcome.State = candorv1alpha1.StagingUnknown // a result that has ended is withdrawn
		outcome.Time = metav1.Time{}
		if len(results) > 0 {
			best := slices.MinFunc(results, CompareResults)
			outcome.State = best.State
			outcome.Time = best.Trial.StartTime
		}

		isUndeployed := len(results) == 0 && written.State == candorv1alpha1.StagingPending
		if outcome.State != written.State && !isUndeployed {
			due = append(due, outcome)
		}
	}
	return due
}

// listMerged returns what u's namespace shows about the release of a pull request, if u has an item for that.
func listMerged(u *candorv1alpha1.ImageUpdate, url string, updates []candorv1alpha1.ImageUpdate) []candorv1alpha1.StagingResult {
	outcomes := ptr.Deref(u.Status.PullRequest, candorv1alpha1.PullRequestStatus{}).Outcomes
	i := indexOf(outcomes, url)
	if i < 0 {
		return nil
	}

	isMerged := func(digest, chartVersion string) bool {
		return rollout.ReleaseID(digest, chartVersion) == outcomes[i].Release
	}
	withoutBriefRuns := func(result candorv1alpha1.StagingResult, end time.Time) candorv1alpha1.StagingResult {
		if result.State == candorv1alpha1.StagingRunning && !end.IsZero() && end.Sub(result.Trial.StartTime.Time) < defaultHours*time.Hour {
			return candorv1alpha1.StagingResult{State: candorv1alpha1.StagingUnknown} // a reader would go on counting
		}
		return result
	}
	results := awaitUnfinished(listRollouts(u, isMerged, withoutBriefRuns))

	for _, r := range u.Status.Rollouts {
		if isMerged(r.Digest, r.ChartVersion) {
			results = append(results, listCompanionFailures(u, r.Version(), updates)...)
		}
	}
	return results
}

// listCompanionFailures returns the failures of the other images that u's deployer has given the same version.
func listCompanionFailures(u *candorv1alpha1.ImageUpdate, version string, updates []candorv1alpha1.ImageUpdate) []candorv1alpha1.StagingResult {
	if !imageupdate.IsInRelease(u) && imageupdate.KindOf(u) != candorv1alpha1.SearchChart {
		return nil
	}

	var failures []candorv1alpha1.StagingResult
	for i := range updates {
		other := &updates[i]
		if other.Namespace != u.Namespace || other.UID == u.UID || SourceHash(other) != SourceHash(u) {
			continue
		}
		for _, r := range other.Status.Rollouts {
			if r.State == candorv1alpha1.RolloutFailed && r.Version() == version {
				failures = append(failures, candorv1alpha1.StagingResult{State: candorv1alpha1.StagingFailed, Trial: candorv1alpha1.Trial{StartTime: r.FailureTime}})
			}
		}
	}
	return failures
}

// AwaitsEnd reports whether u has written a failure whose workload is gone, so that the failure is about to end.
func AwaitsEnd(u *candorv1alpha1.ImageUpdate) bool {
	isEnding := func(r candorv1alpha1.Rollout) bool { return !r.DeletionTime.IsZero() }
	return u.Status.PullRequest != nil && len(u.Status.PullRequest.Outcomes) > 0 && slices.ContainsFunc(u.Status.Rollouts, isEnding)
}
