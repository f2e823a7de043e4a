// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// Result is what one ImageUpdate has learned about a release.
type Result struct {
	// Digest identifies the image. ChartVersion is empty unless a chart has deployed it.
	Digest, ChartVersion string
	State                candorv1alpha1.RolloutState
	// Time can be zero.
	Time metav1.Time
}

// Equal reports whether two Results are the same.
func (r Result) Equal(other Result) bool {
	return r.Digest == other.Digest && r.ChartVersion == other.ChartVersion && r.State == other.State && r.Time.Equal(&other.Time)
}

// byGravity lists the states that a Result can have, the gravest first.
var byGravity = []candorv1alpha1.RolloutState{candorv1alpha1.RolloutFailed, candorv1alpha1.RolloutTakenBack, candorv1alpha1.RolloutRunning}

// ListResults returns what other ImageUpdates can learn from u. A pull request that was merely closed teaches nothing.
func ListResults(u *candorv1alpha1.ImageUpdate) []Result {
	var results []Result
	for _, r := range u.Status.Rollouts {
		switch {
		case r.State == candorv1alpha1.RolloutFailed:
			results = append(results, Result{r.Digest, r.ChartVersion, r.State, r.FailureTime})
		case r.State == candorv1alpha1.RolloutRunning && r.EndTime.IsZero():
			results = append(results, Result{r.Digest, r.ChartVersion, r.State, r.ReadyTime})
		}
	}

	for i := range u.Status.Candidates {
		c := &u.Status.Candidates[i]
		when, isTakenBack := findTakingBack(u, c)
		if r := releaseOfCandidate(c); isTakenBack && isNewImage(u, r) && !hasRunSince(u, r, when) {
			results = append(results, Result{r.digest, r.chartVersion, candorv1alpha1.RolloutTakenBack, when})
		}
	}
	return results
}

// findTakingBack returns the time of a candidate's rollback or revert, which can be zero. The boolean is false if there was neither.
func findTakingBack(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) (metav1.Time, bool) {
	if c.Rollback != nil {
		return c.Rollback.Time, true
	}

	decline := imageupdate.DeclineFor(u.Status.PullRequest, c)
	if !decline.Reverted {
		return metav1.Time{}, false
	}
	for _, e := range slices.Backward(u.Status.PullRequestHistory) {
		if e.URL == decline.URL && e.State == candorv1alpha1.PullRequestReverted {
			return e.Time, true
		}
	}
	return metav1.Time{}, true
}

// hasRunSince reports whether a user has taken a release after all.
func hasRunSince(u *candorv1alpha1.ImageUpdate, r release, t metav1.Time) bool {
	return slices.ContainsFunc(u.Status.Rollouts, func(rollout candorv1alpha1.Rollout) bool {
		return releaseOf(&rollout).isSame(r) && rollout.ReadyTime.After(t.Time)
	})
}

// Concerns reports whether a Result is about one of the images of u's candidate. Another version of a chart is another release, even if it
// has the same images, because the chart may have been the fault.
func (r Result) Concerns(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) bool {
	if r.ChartVersion != "" && c.Chart != nil && r.ChartVersion != c.Chart.Version {
		return false
	}
	if r.State == candorv1alpha1.RolloutRunning { // one image that runs says nothing about the others of a release
		return r.Digest == c.Digest
	}
	return slices.Contains(ListDigests(u, c), r.Digest)
}

// ListDigests returns the digests of the images that u's candidate would deploy.
func ListDigests(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) []string {
	var digests []string
	for _, change := range imageupdate.Changes(u.Spec.Image, *c) {
		digests = append(digests, change.To.Digest)
	}
	return digests
}

// LearnsFrom reports whether two ImageUpdates share their results. Only a ClusterSignalPolicy joins namespaces.
func LearnsFrom(u, other *candorv1alpha1.ImageUpdate) bool {
	return u.Namespace == other.Namespace || (u.Spec.ClusterPolicy != "" && u.Spec.ClusterPolicy == other.Spec.ClusterPolicy)
}

// Cites reports whether one of u's candidates has one of the results.
func Cites(u *candorv1alpha1.ImageUpdate, results []Result) bool {
	return slices.ContainsFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool {
		return slices.ContainsFunc(results, func(r Result) bool { return r.Concerns(u, &c) })
	})
}

// ApplyResults sets the rolloutResult of u's candidates and its offer. others can have any ImageUpdates, including an earlier state of u.
func ApplyResults(u *candorv1alpha1.ImageUpdate, others []*candorv1alpha1.ImageUpdate) {
	witnesses := slices.DeleteFunc(slices.Clone(others), func(other *candorv1alpha1.ImageUpdate) bool {
		isSelf := other.Namespace == u.Namespace && other.Name == u.Name
		return isSelf || !LearnsFrom(u, other)
	})
	witnesses = append(witnesses, u)

	for i := range u.Status.Candidates {
		c := &u.Status.Candidates[i]
		c.RolloutResult = findGravest(u, c, witnesses)
	}
	if offer := u.Status.Offer(); offer != nil {
		offer.RolloutResult = findGravest(u, offer, witnesses)
	}
}

func findGravest(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, witnesses []*candorv1alpha1.ImageUpdate) *candorv1alpha1.RolloutResult {
	var found []candorv1alpha1.RolloutResult
	for _, witness := range witnesses {
		isOther := witness.Namespace != u.Namespace
		for _, r := range ListResults(witness) {
			// In u's own namespace, a version that was taken back is declined, and one that runs awaits its scan.
			isNews := isOther || r.State == candorv1alpha1.RolloutFailed
			if isNews && r.Concerns(u, c) {
				found = append(found, candorv1alpha1.RolloutResult{State: r.State, OtherNamespace: isOther, Time: r.Time})
			}
		}
	}
	if len(found) == 0 {
		return nil
	}

	return new(slices.MinFunc(found, func(a, b candorv1alpha1.RolloutResult) int {
		return cmp.Or(
			cmp.Compare(slices.Index(byGravity, a.State), slices.Index(byGravity, b.State)),
			compareOrigins(a, b),
			a.Time.Compare(b.Time.Time),
		)
	}))
}

// compareOrigins puts a result from the own namespace first.
func compareOrigins(a, b candorv1alpha1.RolloutResult) int {
	switch {
	case a.OtherNamespace == b.OtherNamespace:
		return 0
	case b.OtherNamespace:
		return -1
	default:
		return 1
	}
}

// MayRunElsewhere reports whether ApplyRunning can add to the result of ApplyResults. Pods do not show the version of a chart.
func MayRunElsewhere(u *candorv1alpha1.ImageUpdate) bool {
	offer := u.Status.Offer()
	return u.Spec.ClusterPolicy != "" && offer != nil && offer.Chart == nil && offer.RolloutResult == nil
}

// ApplyRunning gives u's offer the result Running if a workload in another namespace runs it, although no ImageUpdate has seen that rollout.
// previous is the offer's stored result, and can be nil. Its time stays until the workloads leave the version, so a restart causes no write.
func ApplyRunning(u *candorv1alpha1.ImageUpdate, previous *candorv1alpha1.RolloutResult, elsewhere []*Observation) {
	offer := u.Status.Offer()
	wasRunning := previous != nil && previous.State == candorv1alpha1.RolloutRunning
	lacksOffer := func(p Pod) bool {
		_, hasOffer := identify(p, u.Spec.Image, []release{releaseOfCandidate(offer)})
		return !hasOffer
	}

	for _, o := range elsewhere {
		switch pods := o.listPods(); {
		case offer.RolloutResult != nil, slices.ContainsFunc(pods, lacksOffer):
			// An earlier workload has decided, or this one has other images too.
		case wasRunning && slices.ContainsFunc(pods, Pod.mayWork):
			offer.RolloutResult = previous
		case areReady(pods):
			offer.RolloutResult = &candorv1alpha1.RolloutResult{
				State: candorv1alpha1.RolloutRunning, OtherNamespace: true, Time: stamp(latestStart(pods, o.Time)),
			}
		}
	}

	if i := imageupdate.IndexOf(u, offer); i >= 0 { // the next offer is a copy of that candidate
		u.Status.Candidates[i].RolloutResult = offer.RolloutResult
	}
}
