// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// A publisher can falsify a build date, so the minimum age counts from when Candor first saw a digest. That time is known only for a digest
// that appears between two searches. For one that exists at the first search, firstSeenTime stays unset, and the build date applies,
// unless another ImageUpdate has seen it appear, or it has no credible date. This file only records the time. Settings.ApplyMinimumAge
// computes the wait.

// Sighting is a search that has succeeded.
type Sighting struct {
	Time  time.Time
	Scope candorv1alpha1.UpdateScope
	// Earlier holds the candidates from before the search.
	Earlier []candorv1alpha1.Candidate
	// Others holds the ImageUpdates of the cluster. A merge leads to a new ImageUpdate, which must not end the wait of a later version.
	Others []candorv1alpha1.ImageUpdate
	// HasDroppedSeries is true if the search has replaced an ended series. The release that takes its place has not just appeared.
	HasDroppedSeries bool
}

// HasNews reports whether the search has found a new candidate. Only then does Record need the Others.
func (s Sighting) HasNews(u *candorv1alpha1.ImageUpdate) bool {
	return slices.ContainsFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool { return findSameBuild(s.Earlier, &c) == nil })
}

// Record sets the firstSeenTime of u's candidates, and status.searchedScope, which is the widest scope so far. A known candidate keeps
// its time, even an unset one. A tag that was pushed again has a new digest, so it is a new candidate, and its wait starts again.
func (s Sighting) Record(u *candorv1alpha1.ImageUpdate) {
	scope := string(cmp.Or(s.Scope, candorv1alpha1.UpdateScopePatch))

	// A wider scope finds versions that have existed all along, so its first search counts as a first search too.
	isFirstSearch := u.Status.SearchedScope != scope && u.Status.SearchedScope != string(candorv1alpha1.UpdateScopeMinor)
	if isFirstSearch {
		u.Status.SearchedScope = scope
		u.Status.FirstSearchTime = metav1.NewTime(s.Time).Rfc3339Copy()
	}
	for i := range u.Status.Candidates {
		c := &u.Status.Candidates[i]
		if known := findSameBuild(s.Earlier, c); known != nil {
			c.FirstSeenTime = known.FirstSeenTime
			continue
		}
		c.FirstSeenTime = s.findInOthers(u, c)
		isReplacement := s.HasDroppedSeries && !isWithin(u, c, s.Scope)
		if c.FirstSeenTime.IsZero() && !isFirstSearch && !isReplacement && !s.wasProposedFromStart(u, c) {
			c.FirstSeenTime = metav1.NewTime(s.Time).Rfc3339Copy()
		}
	}
}

// KnownSince returns the time since which Candor has itself seen c, whatever its build date.
func KnownSince(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) time.Time {
	return cmp.Or(c.FirstSeenTime, u.Status.FirstSearchTime, u.CreationTimestamp).Time
}

// recordUndated sets the firstSeenTime of the candidates that were there at the first search, and have no credible build date.
func recordUndated(status *candorv1alpha1.ImageUpdateStatus, now time.Time) {
	seen := metav1.NewTime(now).Rfc3339Copy()

	hasFoundUndated := false
	for i := range status.Candidates {
		c := &status.Candidates[i]
		isUndated := c.BuildDates != nil && c.BuildDates.CandidateTime.IsZero()
		switch offer := status.Offer(); {
		case !isUndated || !c.FirstSeenTime.IsZero() || c.AdviceOnly:
			// c has a time to count from, has not been read yet, or is never proposed.
		case IsSame(c, offer) && offer.RunningIn == "":
			// The offer is older than the rule, and its pull request can have been open for weeks.
			c.FirstSeenTime = estimateFirstSearch(status, seen)
		default:
			c.FirstSeenTime = seen
			hasFoundUndated = hasFoundUndated || !c.BeyondScope
		}
	}
	if !hasFoundUndated {
		return
	}

	// The publisher's other images probably have no date either. If they looked older, each would get a scan, and a wait of its own.
	for i := range status.Candidates {
		if c := &status.Candidates[i]; c.BuildDates == nil && c.FirstSeenTime.IsZero() && !c.AdviceOnly {
			c.FirstSeenTime = seen
		}
	}
}

// estimateFirstSearch returns the time of the oldest condition, or now if there is none.
func estimateFirstSearch(status *candorv1alpha1.ImageUpdateStatus, now metav1.Time) metav1.Time {
	earliest := now
	for _, condition := range status.Conditions {
		if condition.LastTransitionTime.Before(&earliest) {
			earliest = condition.LastTransitionTime
		}
	}
	return earliest
}

// firstCheckTime is the time in which Candor first lists the open pull requests for a new ImageUpdate.
const firstCheckTime = 15 * time.Minute

// wasProposedFromStart reports whether another pull request already set c's version when u began. That version becomes a candidate only
// with the second search, but it has not appeared since the first. Candor assumes so if the search is within u's firstCheckTime.
func (s Sighting) wasProposedFromStart(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) bool {
	wasCandidate := slices.ContainsFunc(s.Earlier, func(earlier candorv1alpha1.Candidate) bool { return earlier.Version() == c.Version() })
	isEarly := s.Time.Sub(u.CreationTimestamp.Time) < firstCheckTime
	return isEarly && !wasCandidate && slices.Contains(OtherVersions(&u.Status), c.Version())
}

// findInOthers returns the earliest time when another ImageUpdate saw c appear, or zero.
func (s Sighting) findInOthers(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) metav1.Time {
	var earliest metav1.Time
	for i := range s.Others {
		other := &s.Others[i]
		isSameRepository := other.Spec.Image.Registry == u.Spec.Image.Registry && other.Spec.Image.Repository == u.Spec.Image.Repository
		// Only a chart can be the candidate of images from different repositories.
		if c.Chart == nil && !isSameRepository {
			continue
		}
		known := findSameBuild(other.Status.Candidates, c)
		if known == nil || known.FirstSeenTime.IsZero() {
			continue
		}
		if earliest.IsZero() || known.FirstSeenTime.Before(&earliest) {
			earliest = known.FirstSeenTime
		}
	}
	return earliest
}

// findSameBuild returns the candidate that has the same new images as c, or nil.
func findSameBuild(candidates []candorv1alpha1.Candidate, c *candorv1alpha1.Candidate) *candorv1alpha1.Candidate {
	for i := range candidates {
		if other := &candidates[i]; isSameRelease(c, other) && !hasMovedTag(c, other) {
			return other
		}
	}
	return nil
}

func isSameRelease(c, other *candorv1alpha1.Candidate) bool {
	if c.Chart == nil || other.Chart == nil {
		return c.Chart == other.Chart && c.Digest == other.Digest
	}
	isSameChart := c.Chart.Repository == other.Chart.Repository && c.Chart.Name == other.Chart.Name
	return isSameChart && c.Chart.Version == other.Chart.Version && newDigests(other.Chart).IsSuperset(newDigests(c.Chart))
}

func newDigests(chart *candorv1alpha1.ChartUpdate) sets.Set[string] {
	digests := sets.New[string]()
	for _, change := range chart.Images {
		digests.Insert(change.To.Digest)
	}
	return digests
}

// hasMovedTag reports whether two candidates have different images under one tag.
func hasMovedTag(c, other *candorv1alpha1.Candidate) bool {
	var running candorv1alpha1.Artifact
	theirs := Changes(running, *other)
	return slices.ContainsFunc(Changes(running, *c), func(a candorv1alpha1.ImageChange) bool {
		return slices.ContainsFunc(theirs, func(b candorv1alpha1.ImageChange) bool { return HasSameTag(a.To, b.To) && a.To.Digest != b.To.Digest })
	})
}
