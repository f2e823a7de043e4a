// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// ProofLifetime is how long a scan supports a new pull request. An older scan is repeated before a pull request opens, and
	// for an open one that could be ready to merge. That one can stay ready until judgment.ScanLifetime, which is twice as long.
	ProofLifetime = 24 * time.Hour
	// RenewalAge is the age at which Candor repeats the scan of any other offer, and from which outputs give the date of the scan.
	RenewalAge = 7 * 24 * time.Hour
	// maxDeferral is how long a scan stays in use although vulnerabilities without a fix have changed.
	maxDeferral = 7 * 24 * time.Hour
)

// Scans cost pulls, so verdicts are kept until the running image's vulnerabilities change, or until they are too old for their purpose.
// This file has the conditions, and PlanScan applies most of them. It does not repeat the scan of a newer build.

// ScanHash changes with the vulnerabilities of the release's running images, the scanner and the retry annotation. That outdates u's
// verdicts, unless canDeferScan is true. A new candidate that replaces the same images does not change it.
func ScanHash(u *candorv1alpha1.ImageUpdate) string {
	otherImages := companionsHash(u)
	if chart := ReleaseOf(u); chart != nil {
		otherImages = chart.EntriesHash
	}
	return Hash(u.Name+u.Spec.Provider, u.Spec.EntriesHash+otherImages, u.Annotations[candorv1alpha1.AnnotationRetry])
}

// IsScanRunning reports whether u's most recent scan has not ended.
func IsScanRunning(u *candorv1alpha1.ImageUpdate) bool {
	return u.Status.Scan != nil && u.Status.Scan.EndTime.IsZero()
}

// IsScanCurrent reports whether the inputs of u's most recent scan are unchanged.
func IsScanCurrent(u *candorv1alpha1.ImageUpdate) bool {
	return u.Status.Scan != nil && u.Status.Scan.InputsHash == ScanHash(u)
}

// FixableHash is like ScanHash, but ignores the vulnerabilities that have neither a fix nor a known exploit.
func FixableHash(u *candorv1alpha1.ImageUpdate) string {
	entries := cmp.Or(u.Spec.FixableHash, u.Spec.EntriesHash)
	return Hash(u.Name+u.Spec.Provider, entries+companionsHash(u), u.Annotations[candorv1alpha1.AnnotationRetry])
}

// SearchedFixes returns the value for status.registryCheck.fixableHash.
func SearchedFixes(u *candorv1alpha1.ImageUpdate) string {
	return cmp.Or(u.Spec.FixableHash, u.Spec.EntriesHash)
}

// IsSearchOutdated reports whether an image without an offer has other fixable vulnerabilities than at its last search. A publisher often
// releases the fixed tag before the scanner reports the vulnerability, so that search cannot justify the advice to rebuild.
func IsSearchOutdated(u *candorv1alpha1.ImageUpdate) bool {
	last := u.Status.RegistryCheck
	switch {
	case last == nil, u.Status.Offer() != nil:
		return false
	case last.FixableHash == "": // Versions before 0.16.0 stored none, and an upgrade must not repeat all searches at once.
		return false
	case u.Spec.FixableHash == "", u.Spec.Urgency.Count == 0: // The vulnerabilities are unknown until the next report, or none has a fix.
		return false
	default:
		return last.FixableHash != u.Spec.FixableHash
	}
}

// recentSearch is the time in which the images and namespaces that learn of a vulnerability share one list of tags.
const recentSearch = 5 * time.Minute

// NeedsRecentList reports whether u's fixable vulnerabilities are new to its next search, so that an older list of versions may lack the fix.
func NeedsRecentList(u *candorv1alpha1.ImageUpdate) bool {
	return u.Status.RegistryCheck == nil || IsSearchOutdated(u)
}

// OldestUsableList returns the time of the oldest list of tags that a search can use now.
func OldestUsableList(u *candorv1alpha1.ImageUpdate, now time.Time) time.Time {
	last, recent := u.Status.RegistryCheck, now.Add(-recentSearch)
	switch {
	case last == nil, now.Before(last.NextTime.Time): // The inputs are new, or have changed.
		return recent
	case NeedsRecentList(u) && last.NextTime.Time.Before(recent):
		return recent
	default: // That time can be the end of a minimum age.
		return last.NextTime.Time
	}
}

// companionsHash changes with the fixable vulnerabilities of the release's other images.
func companionsHash(u *candorv1alpha1.ImageUpdate) string {
	if u.Status.RegistryCheck == nil {
		return ""
	}
	return u.Status.RegistryCheck.CompanionsHash
}

// hasSameFixes reports whether the vulnerabilities that have a fix or an exploit are unchanged since u's most recent scan.
func hasSameFixes(u *candorv1alpha1.ImageUpdate) bool {
	return u.Status.Scan != nil && u.Status.Scan.FixableHash == FixableHash(u)
}

// canDeferScan reports whether the verdicts can stay although the entries have changed. It is false while a pull request is open
// or waits for a recheck. PlanScan defers only if no candidate needs a scan anyway.
func canDeferScan(u *candorv1alpha1.ImageUpdate, now time.Time) bool {
	if u.Status.PullRequest.IsOpen() || IsRecheckRequested(u) {
		return false
	}
	return hasSameFixes(u) && now.Sub(u.Status.Scan.StartTime.Time) < maxDeferral
}

// IsBeingScanned reports whether u awaits its first search, waits for a scan or is being scanned. It is false if the scan is blocked.
func IsBeingScanned(u *candorv1alpha1.ImageUpdate) bool {
	isNew := u.Status.State == "" && u.Status.Offer() == nil
	return isNew || !u.Status.ScanRequestTime.IsZero()
}

// NeedsRecheck reports whether a scan must confirm u's proposal before a pull request opens. That scan starts once
// status.pullRequest.wait has the reason Scan.
func NeedsRecheck(u *candorv1alpha1.ImageUpdate, now time.Time) bool {
	if u.Status.Offer() == nil || u.Status.Scan == nil {
		return false
	}
	// The proposal keeps its old verdict until all candidates have new ones.
	return !IsJudged(u) || !IsScanCurrent(u) || ageOf(u, *u.Status.Offer(), now) >= ProofLifetime
}

// IndexOf returns the index of the candidate that has the same version and images as c, or -1.
func IndexOf(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) int {
	return slices.IndexFunc(u.Status.Candidates, func(listed candorv1alpha1.Candidate) bool { return IsSame(&listed, c) })
}

// ExpireVerdict removes c's verdict from u's candidates once it has reached the ProofLifetime, so that PlanScan repeats only that scan. The
// offer keeps its verdict meanwhile.
func ExpireVerdict(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate, now time.Time) {
	i := IndexOf(u, c)
	if i < 0 || u.Status.Scan == nil || IsScanRunning(u) {
		return
	}

	if listed := u.Status.Candidates[i]; listed.Verdict.IsGain() && ageOf(u, listed, now) >= ProofLifetime {
		u.Status.Candidates[i] = WithoutVerdict(listed)
	}
}

// FindRenewal returns the index of the candidate for u's offer if its scan is old enough to be repeated, and otherwise -1. The
// controller postpones the renewal while any other scan waits, or while the registry has too few pulls left.
func FindRenewal(u *candorv1alpha1.ImageUpdate, now time.Time) int {
	offer := u.Status.Offer()
	switch {
	case offer == nil, !IsScanCurrent(u), ageOf(u, *offer, now) < RenewalAge:
		return -1
	case u.Status.PullRequest.Declines(offer):
		// No output recommends a declined version, so it needs no recent scan.
		return -1
	case u.Status.Scan.Renewal && now.Sub(u.Status.Scan.StartTime.Time) < ProofLifetime:
		// The verdict is still old after a recent renewal, so that renewal has failed. The next one waits for a day.
		return -1
	}

	i := IndexOf(u, offer)
	if i < 0 || !u.Status.Candidates[i].Verdict.IsGain() {
		return -1
	}
	return i
}

// IsRecheckRequested reports whether a pull request waits for a scan that confirms u's proposal.
func IsRecheckRequested(u *candorv1alpha1.ImageUpdate) bool {
	pr := u.Status.PullRequest
	return pr != nil && pr.Wait != nil && pr.Wait.Reason == candorv1alpha1.WaitScan
}

// ageOf returns the age of a candidate's verdict. status.scan must be set.
func ageOf(u *candorv1alpha1.ImageUpdate, c candorv1alpha1.Candidate, now time.Time) time.Duration {
	if c.ScanTime.IsZero() { // a verdict that needed no scan has no time
		return now.Sub(u.Status.Scan.StartTime.Time)
	}
	return now.Sub(c.ScanTime.Time)
}
