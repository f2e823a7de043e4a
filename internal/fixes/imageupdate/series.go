// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// A series is a minor version with its patches. Its last release stands for it, and shows by its build date whether it is still
// maintained. The advice skips a series beyond the scope that has ended. Within the scope, such a series only loses the extra scan of
// mayBeSmallerStep, and can still be the offer.

const (
	// maxSeriesLag is how much older than the latest build the last release of a maintained series can be. Most publishers build monthly.
	maxSeriesLag = 45 * 24 * time.Hour
	// maxNearSeries is the number of series beyond the scope among which Candor looks for a maintained one. Each date costs pulls.
	maxNearSeries = 5
	// maxEndedTags is the maximum length of status.endedTags.
	maxEndedTags = 10
)

// hasEnded reports whether the tag c was built well before the latest known build of its repository, and a later release exists. A scan
// that has shown a gain outweighs the dates. It is false for a chart, and while c's build date is unknown.
func hasEnded(c *candorv1alpha1.Candidate, candidates []candorv1alpha1.Candidate) bool {
	dates := datesOf(c)
	if c.Chart != nil || dates.CandidateTime.IsZero() || c.Verdict.IsGain() {
		return false
	}

	latest := dates.RunningTime.Time
	hasSuccessor := false
	for i := range candidates {
		other := &candidates[i]
		if built := datesOf(other).CandidateTime; built.After(latest) {
			latest = built.Time
		}
		if IsSmallerStep(c, other) && !IsFarOlder(*other) {
			hasSuccessor = true
		}
	}
	return hasSuccessor && latest.Sub(dates.CandidateTime.Time) > maxSeriesLag
}

// NextToDate returns the index of the candidate whose build date the advice needs next, or -1. First, that is the LaterRelease. If its
// build is old, the newest release follows, whose date shows whether the series has ended. Each date costs pulls, so no others are read.
func NextToDate(u *candorv1alpha1.ImageUpdate, now time.Time) int {
	later := LaterRelease(u)
	if later == nil || !lacksScan(later) {
		return -1
	}

	next := later
	if built := datesOf(later).CandidateTime; !built.IsZero() && now.Sub(built.Time) > maxSeriesLag {
		next = findNewest(later, u.Status.Candidates)
	}
	// BuildDates is set once the registry has been read, even if the image states no date. A scan reads the dates too.
	if next.BuildDates != nil || !lacksScan(next) {
		return -1
	}
	return slices.IndexFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool { return c.Tag == next.Tag })
}

func lacksScan(c *candorv1alpha1.Candidate) bool {
	return c.Verdict == "" || c.Verdict == candorv1alpha1.VerdictSkipped
}

// findNewest returns c or the highest release after it. It omits stray old tags, and those that the registry does not serve.
func findNewest(c *candorv1alpha1.Candidate, candidates []candorv1alpha1.Candidate) *candorv1alpha1.Candidate {
	newest := c
	for i := range candidates {
		if other := &candidates[i]; IsSmallerStep(newest, other) && !IsFarOlder(*other) && !IsUnavailable(*other) {
			newest = other
		}
	}
	return newest
}

// DropEndedSeries moves the releases beyond the scope whose series has ended from the candidates to endedTags, and reports whether
// there were any. LaterTags then returns the next series. A release that a pull request sets stays.
func DropEndedSeries(status *candorv1alpha1.ImageUpdateStatus) bool {
	var kept []candorv1alpha1.Candidate
	var ended []string
	for _, c := range status.Candidates {
		if isOnlyNamed(status, &c) && hasEnded(&c, status.Candidates) {
			ended = append(ended, c.Tag)
		} else {
			kept = append(kept, c)
		}
	}
	if len(ended) == 0 {
		return false
	}

	ended = slices.Concat(status.EndedTags, ended)
	status.Candidates = kept
	status.EndedTags = ended[max(len(ended)-maxEndedTags, 0):]
	return true
}

// listLastReleases returns the last release of each series in a result of listNewer, which is sorted from newest to oldest.
func listLastReleases(newer []newerTag) []newerTag {
	return slices.CompactFunc(slices.Clone(newer), func(a, b newerTag) bool { return slices.Equal(a.series, b.series) })
}

// listNearSeries takes a result of listLastReleases, and returns the nearest series first. Another major version has two places: its last
// series, and then the one before, which can have long-term support, as Ubuntu 24.04 has.
func listNearSeries(last []newerTag) []newerTag {
	var near, ofMajor []newerTag
	for i, tag := range slices.Backward(last) {
		if tag.kind != UpdateMajor {
			near = append(near, tag)
			continue
		}

		ofMajor = slices.Insert(ofMajor, 0, tag)
		if isLastOfMajor := i == 0 || last[i-1].series[0] != tag.series[0]; isLastOfMajor {
			near = append(near, ofMajor[:min(len(ofMajor), 2)]...)
			ofMajor = nil
		}
	}
	return near[:min(len(near), maxNearSeries)]
}

// mayBeSmallerStep reports whether c is a minor update, and the last listed release of the series just before that of the best judged
// candidate. c is then worth a scan, because it may do as much, and that series is often the stable one. It is false for a chart, if
// c's series has ended, or if the best candidate is already the offer, which stays once users have been notified of it.
func mayBeSmallerStep(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, judged []candorv1alpha1.Candidate) bool {
	status := u.Status
	status.Candidates = judged
	best := Choose(&status)
	if best == nil || best.Chart != nil || IsSame(best, u.Status.Offer()) || hasEnded(c, judged) {
		return false
	}

	var tags []string
	for _, other := range u.Status.Candidates {
		tags = append(tags, other.Tag)
	}
	// last is sorted from newest to oldest, so last[i-1] is the series after c's.
	last := listLastReleases(listNewer(u.Spec.Image, tags))
	i := slices.IndexFunc(last, func(tag newerTag) bool { return tag.name == c.Tag })
	return i > 0 && last[i].kind == UpdateMinor && isInSeries(u, best, last[i-1])
}

func isInSeries(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, tag newerTag) bool {
	return slices.Equal(seriesOfImage(candorv1alpha1.Artifact{Repository: u.Spec.Image.Repository, Tag: c.Tag}), tag.series)
}
