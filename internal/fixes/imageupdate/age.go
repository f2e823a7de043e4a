// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// The minimum age is the policy's fixes.rules.minimumAgeHours. It delays the offer, but not a candidate's scan. A scan
// cannot find malicious code, but such releases are often withdrawn within days.

// WaitsUntil returns the end of c's wait for the minimum age, or zero if c does not wait. c can be nil. The result can be in the past: only
// the imageupdate controller ends a wait.
func WaitsUntil(c *candorv1alpha1.Candidate) time.Time {
	if c == nil || IsProposedEarly(c) {
		return time.Time{}
	}
	return c.MinimumAgeTime.UTC()
}

// isWaiting reports whether it is too early for Candor to propose c, or to advise its merge. c can be nil.
func isWaiting(c *candorv1alpha1.Candidate) bool { return !WaitsUntil(c).IsZero() }

// IsProposedEarly reports whether c is younger than the minimum age, but does not wait because it removes an exploited vulnerability. c can
// be nil.
func IsProposedEarly(c *candorv1alpha1.Candidate) bool {
	return c != nil && isYoung(c) && FixesExploit(c)
}

// FixesExploit reports whether c is a gain that removes an exploited vulnerability.
func FixesExploit(c *candorv1alpha1.Candidate) bool {
	return c.Verdict.IsGain() && confirmedRemovals(c).Exploited > 0
}

// isYoung needs no clock, because ApplyMinimumAge clears minimumAgeTime once that time has passed.
func isYoung(c *candorv1alpha1.Candidate) bool { return !c.MinimumAgeTime.IsZero() }

// isYounger reports whether c reaches the minimum age after other.
func isYounger(c, other candorv1alpha1.Candidate) bool {
	return c.MinimumAgeTime.After(other.MinimumAgeTime.Time)
}

// Awaited returns the gain whose wait for its age or for staging ends first, or nil if none waits. It ignores
// a release beyond the scope that no pull request
// sets. The versions of other pull requests can be outside the scope, so they come later, and declined ones come last.
func Awaited(status *candorv1alpha1.ImageUpdateStatus) *candorv1alpha1.Candidate {
	var waiting []*candorv1alpha1.Candidate
	for i := range status.Candidates {
		if c := &status.Candidates[i]; c.Verdict.IsGain() && (isWaiting(c) || IsHeldByStaging(c)) && !isOnlyNamed(status, c) {
			waiting = append(waiting, c)
		}
	}
	if len(waiting) == 0 {
		return nil
	}
	penalties := func(c *candorv1alpha1.Candidate) []int32 {
		return []int32{penalty(status.PullRequest.Declines(c)), penalty(slices.Contains(OtherVersions(status), c.Version()))}
	}
	// A penalty is -1, so comparing b with a sorts the candidates without one first.
	return slices.MinFunc(waiting, func(a, b *candorv1alpha1.Candidate) int {
		return cmp.Or(
			slices.Compare(penalties(b), penalties(a)), cmp.Compare(effectOfStaging(b), effectOfStaging(a)),
			WaitsUntil(a).Compare(WaitsUntil(b)), reviewTimeOf(a).Compare(reviewTimeOf(b)),
		)
	})
}

// MinimumAge has a default only in a policy with fixes.merge, where no person may look at a release.
func (s *Settings) MinimumAge() time.Duration {
	switch {
	case s.Rules != nil && s.Rules.MinimumAgeHours != nil:
		return time.Duration(*s.Rules.MinimumAgeHours) * time.Hour
	case s.Merge != nil:
		return candorv1alpha1.DefaultMergeAgeHours * time.Hour
	default:
		return 0
	}
}

// KeptVersion returns the version that a search must keep among the candidates, or an empty string. Otherwise, frequent releases would
// displace each candidate before it is old enough, or before staging has run it.
func (s *Settings) KeptVersion(status *candorv1alpha1.ImageUpdateStatus) string {
	kept := cmp.Or(status.Offer(), Awaited(status))
	switch {
	case s.StagingVersion != "" && status.Offer() == nil:
		return s.StagingVersion
	case kept == nil, s.MinimumAge() == 0 && s.After == nil:
		return ""
	default:
		return kept.Version()
	}
}

// KeepWithin returns all items, and moves the first one that isKept accepts up to index n-1 if it comes later. n must be positive.
func KeepWithin[T any](items []T, n int, isKept func(T) bool) []T {
	i := slices.IndexFunc(items, isKept)
	if i < n {
		return items
	}
	return slices.Concat(items[:n-1], items[i:i+1], items[n-1:i], items[i+1:])
}

// ApplyMinimumAge sets minimumAgeTime in the candidates and the offer, and withdraws an offer that must wait. If a gain's wait ends
// before the next search, it moves that search to the end of the wait, because the publisher may delete the tag in the meantime.
func (s *Settings) ApplyMinimumAge(status *candorv1alpha1.ImageUpdateStatus, now time.Time) {
	if s.MinimumAge() > 0 {
		recordUndated(status, now)
	}

	offer, check := status.Offer(), status.RegistryCheck
	if offer != nil {
		offer.MinimumAgeTime = s.minimumAgeTime(offer, now)
	}
	for i := range status.Candidates {
		c := &status.Candidates[i]
		c.MinimumAgeTime = s.minimumAgeTime(c, now)
		if check != nil && c.Verdict.IsGain() && isWaiting(c) && c.MinimumAgeTime.Before(&check.NextTime) {
			check.NextTime = c.MinimumAgeTime
		}
		if offer != nil && offer.Version() == c.Version() { // if the tag was pushed again, a merge deploys the new image
			offer.MinimumAgeTime = c.MinimumAgeTime
		}
	}
	WithdrawWaiting(status)
}

// WithdrawWaiting withdraws an offer that must wait for its age or for staging.
func WithdrawWaiting(status *candorv1alpha1.ImageUpdateStatus) {
	if offer := status.Offer(); offer != nil && mustWait(status, offer) {
		status.SetOffer(nil)
	}
}

// mustWait reports whether it is too early for c to be the offer. It exempts an image that a user has merged, because Candor can notice a
// revert only while the image is the offer. Staging closes no pull request either, because it can recover.
func mustWait(status *candorv1alpha1.ImageUpdateStatus, c *candorv1alpha1.Candidate) bool {
	pr := ptr.Deref(status.PullRequest, candorv1alpha1.PullRequestStatus{})
	isMerged := pr.State == candorv1alpha1.PullRequestMerged && pr.Tag == c.Version() && pr.Digest == c.Digest
	isOpen := pr.IsOpen() && !pr.External && pr.Tag == c.Version()
	return !isMerged && (isWaiting(c) || (IsHeldByStaging(c) && !isOpen))
}

// minimumAgeTime returns the time when c reaches the minimum age, or zero if it needs no wait. It uses the build date only if c has no
// firstSeenTime, because the publisher can choose that date. c has one of the two times once Candor has read its images.
func (s *Settings) minimumAgeTime(c *candorv1alpha1.Candidate, now time.Time) metav1.Time {
	since := c.FirstSeenTime
	if since.IsZero() {
		since = datesOf(c).CandidateTime
	}
	end := since.Add(s.MinimumAge())
	if s.MinimumAge() == 0 || !end.After(now) || c.AdviceOnly {
		return metav1.Time{}
	}
	return metav1.NewTime(end)
}
