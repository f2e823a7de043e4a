// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// Result is what one ImageUpdate has learned about a release.
type Result struct {
	// Digest identifies the image. ChartVersion is empty unless a chart has deployed it.
	Digest, ChartVersion string
	State                candorv1alpha1.RolloutState
	// Time is that of the failure or the rollback, or when all Pods were ready. It can be zero.
	Time metav1.Time
	// IsDown is true if the release has run, but none of the workload's Pods works now.
	IsDown bool
}

// Equal reports whether two Results are the same.
func (r Result) Equal(other Result) bool {
	isSameRelease := r.Digest == other.Digest && r.ChartVersion == other.ChartVersion
	return isSameRelease && r.State == other.State && r.IsDown == other.IsDown && r.Time.Equal(&other.Time)
}

// byGravity lists the states that a Result can have, the gravest first.
var byGravity = []candorv1alpha1.RolloutState{candorv1alpha1.RolloutFailed, candorv1alpha1.RolloutTakenBack, candorv1alpha1.RolloutRunning}

// ListResults returns what other ImageUpdates can learn from u. A pull request that was merely closed teaches nothing.
func ListResults(u *candorv1alpha1.ImageUpdate) []Result {
	var results []Result
	for i := range u.Status.Rollouts {
		r := &u.Status.Rollouts[i]
		result := Result{Digest: r.Digest, ChartVersion: r.ChartVersion, State: r.State}
		switch {
		case r.Digest == imageupdate.NoDigest:
		case r.State == candorv1alpha1.RolloutFailed:
			result.Time = r.FailureTime
			results = append(results, result)
		case r.State == candorv1alpha1.RolloutRunning && (r.EndTime.IsZero() || !HasGoneBack(u, r)):
			result.Time, result.IsDown = r.ReadyTime, !r.OutageTime.IsZero()
			results = append(results, result)
		}
	}

	for i := range u.Status.Candidates {
		c := &u.Status.Candidates[i]
		if when, isTakenBack := FindTakingBack(u, c); isTakenBack {
			r := releaseOfCandidate(c)
			results = append(results, Result{Digest: r.digest, ChartVersion: r.chartVersion, State: candorv1alpha1.RolloutTakenBack, Time: when})
		}
	}
	return results
}

// FindTakingBack returns the time of a candidate's rollback or revert, which can be zero. The boolean is false if there was neither, or if
// a user has taken the release after all.
func FindTakingBack(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) (metav1.Time, bool) {
	r := releaseOfCandidate(c)
	when, isUndone := findUndoing(u, c)
	return when, isUndone && isNewImage(u, r) && !hasRunSince(u, r, when)
}

func findUndoing(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) (metav1.Time, bool) {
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

// ReleaseID identifies a release in the outcomes that clusters exchange, so it must never change. chartVersion can be empty.
func ReleaseID(digest, chartVersion string) string { return imageupdate.Hash(digest, chartVersion) }

// IDOf returns the ReleaseID that a rollout of c has in its own ImageUpdate.
func IDOf(c *candorv1alpha1.Candidate) string {
	return ReleaseID(c.Digest, releaseOfCandidate(c).chartVersion)
}

// FindMergedID returns the ReleaseID of u's merged pull request, or an empty string.
func FindMergedID(u *candorv1alpha1.ImageUpdate) string {
	if merged, isMerged := findMerged(u); isMerged {
		return ReleaseID(merged.digest, merged.chartVersion)
	}
	return ""
}

// HasID reports whether a ReleaseID is that of one of the images of u's candidate.
func HasID(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, id string) bool {
	return slices.ContainsFunc(ListDigests(u, c), func(digest string) bool {
		return id == ReleaseID(digest, "") || (c.Chart != nil && id == ReleaseID(digest, c.Chart.Version))
	})
}

// IsResult reports whether another cluster's outcome matters even to an update that does not wait for that cluster.
func IsResult(o candorv1alpha1.ClusterOutcome) bool {
	isInterrupted := o.State == candorv1alpha1.StagingRunning && o.Time.IsZero()
	return slices.Contains(byGravity, candorv1alpha1.RolloutState(o.State)) && !isInterrupted
}

// ListDigests returns the digests of the images that u's candidate would deploy.
func ListDigests(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) []string {
	var digests []string
	for _, change := range imageupdate.Changes(u.Spec.Image, *c) {
		digests = append(digests, change.To.Digest)
	}
	return digests
}

// Cites reports whether one of u's candidates has one of the results.
func Cites(u *candorv1alpha1.ImageUpdate, results []Result) bool {
	return slices.ContainsFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool {
		return slices.ContainsFunc(results, func(r Result) bool { return r.Concerns(u, &c) })
	})
}

// ApplyResults sets the rolloutResult of u's candidates and its offer. others has the ImageUpdates that u may learn from, and can
// include an earlier state of u.
func ApplyResults(u *candorv1alpha1.ImageUpdate, others []*candorv1alpha1.ImageUpdate, now time.Time) {
	witnesses := slices.DeleteFunc(slices.Clone(others), func(other *candorv1alpha1.ImageUpdate) bool {
		return other.Namespace == u.Namespace && other.Name == u.Name
	})
	witnesses = append(witnesses, u)

	apply := func(c *candorv1alpha1.Candidate) {
		if !outlastsNamespace(c.RolloutResult, witnesses, now) {
			c.RolloutResult = findGravest(u, c, witnesses)
		}
	}
	for i := range u.Status.Candidates {
		apply(&u.Status.Candidates[i])
	}
	if offer := u.Status.Offer(); offer != nil {
		apply(offer)
	}
}

// outlastsNamespace reports whether a result is a recent failure whose record is gone, as after the deletion of a preview environment.
func outlastsNamespace(result *candorv1alpha1.RolloutResult, witnesses []*candorv1alpha1.ImageUpdate, now time.Time) bool {
	if result == nil || result.State != candorv1alpha1.RolloutFailed || !result.OtherNamespace || result.Cluster != "" || now.Sub(result.Time.Time) >= graceTime {
		return false
	}
	return !slices.ContainsFunc(witnesses, func(witness *candorv1alpha1.ImageUpdate) bool {
		return slices.ContainsFunc(witness.Status.Rollouts, func(r candorv1alpha1.Rollout) bool { return !r.FailureTime.Before(&result.Time) })
	})
}

func findGravest(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, witnesses []*candorv1alpha1.ImageUpdate) *candorv1alpha1.RolloutResult {
	var found []candorv1alpha1.RolloutResult
	for _, witness := range witnesses {
		isOther := witness.Namespace != u.Namespace
		for _, r := range ListResults(witness) {
			// In u's own namespace, a version that was taken back is declined, and one that runs awaits its scan.
			isNews := isOther || r.State == candorv1alpha1.RolloutFailed
			if isNews && !r.IsDown && r.Concerns(u, c) {
				found = append(found, candorv1alpha1.RolloutResult{State: r.State, OtherNamespace: isOther, Time: r.Time})
			}
		}
	}
	for _, o := range ptr.Deref(u.Status.PullRequest, candorv1alpha1.PullRequestStatus{}).OtherOutcomes {
		if IsResult(o) && HasID(u, c, o.Release) {
			found = append(found, candorv1alpha1.RolloutResult{
				State: candorv1alpha1.RolloutState(o.State), OtherNamespace: true, Cluster: o.Cluster, URL: o.URL, Time: o.Time,
			})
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
	return offer != nil && offer.Chart == nil && offer.RolloutResult == nil
}

// ApplyRunning gives u's offer the result Running if a workload in another namespace runs it, although no ImageUpdate has seen that rollout.
// previous is the offer's stored result, and can be nil. Its time stays until the workloads leave the version, so a restart causes no write.
func ApplyRunning(u *candorv1alpha1.ImageUpdate, previous *candorv1alpha1.RolloutResult, elsewhere []*Observation) {
	offer := u.Status.Offer()
	wasRunning := previous != nil && previous.State == candorv1alpha1.RolloutRunning
	hasOffer := func(p pod) bool {
		_, isOffer := identify(p.image, u.Spec.Image, []release{releaseOfCandidate(offer)})
		return isOffer
	}

	for _, o := range elsewhere {
		switch current := o.pods.withoutHistory(); {
		case offer.RolloutResult != nil, !current.all(hasOffer):
			// An earlier workload has decided, or this one has other images too.
		case wasRunning && !current.all(isDown):
			offer.RolloutResult = previous
		case current.all(works):
			offer.RolloutResult = &candorv1alpha1.RolloutResult{State: candorv1alpha1.RolloutRunning, OtherNamespace: true, Time: stamp(current.latestStart(o.Time))}
		}
	}

	if i := imageupdate.IndexOf(u, offer); i >= 0 { // the next offer is a copy of that candidate
		u.Status.Candidates[i].RolloutResult = offer.RolloutResult
	}
}

// NeedsWitness reports whether another namespace has failed with one of u's candidates, or has taken it back.
func NeedsWitness(u *candorv1alpha1.ImageUpdate) bool {
	return slices.ContainsFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool { return isFromOtherNamespace(&c) })
}

func isFromOtherNamespace(c *candorv1alpha1.Candidate) bool {
	return imageupdate.HasBadRollout(c) && c.RolloutResult.OtherNamespace && c.RolloutResult.Cluster == ""
}

// DescribeWitness returns a sentence with the place and the cause of c's bad result. It is empty if c has none from another namespace, or
// if updates lacks its source. c can be nil.
func DescribeWitness(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, updates []candorv1alpha1.ImageUpdate) string {
	if !isFromOtherNamespace(c) {
		return ""
	}
	isSource := func(r Result) bool {
		return r.State == c.RolloutResult.State && r.Time.Equal(&c.RolloutResult.Time) && r.Concerns(u, c)
	}

	var sentences []string
	for i := range updates {
		witness := &updates[i]
		if witness.Namespace == u.Namespace || !slices.ContainsFunc(ListResults(witness), isSource) {
			continue
		}
		sentence := fmt.Sprintf("Namespace %s has taken %s back.", witness.Namespace, c.Version())
		for _, r := range witness.Status.Rollouts {
			if isSource(Result{Digest: r.Digest, ChartVersion: r.ChartVersion, State: r.State, Time: r.FailureTime}) {
				sentence = DescribeProblem(witness.Namespace, &r)
			}
		}
		sentences = append(sentences, sentence)
	}
	slices.Sort(sentences)
	return cmp.Or(sentences...)
}
