// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package judgment

import (
	"cmp"
	"path"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

const (
	// firstScanTime is how long a pull request waits for the first scan of a version. A scan that never ends must not hold up other fixes.
	firstScanTime = time.Hour
	// resolveTime is how long Candor can take to see that a tag refers to a new digest.
	resolveTime = 15 * time.Minute
)

// Row is what a pull request sets for one ImageUpdate, with the first Rule that applies.
type Row struct {
	Rule
	// End is the time when the objection ends, or zero if that is unknown.
	End time.Time
	// Cause names the other image that has the objection. Only Read and ReadRecorded set it.
	Cause string

	Update *candorv1alpha1.ImageUpdate
	// Other is the item in the ImageUpdate's status. For a pull request from Candor, it has only the URL and the version.
	Other candorv1alpha1.OtherPullRequest
	// IsInFiles is false if only the pull request's text has ever named the image. That text can concern another environment.
	IsInFiles bool
	// Candidate can be nil. IsScanned is true if it has a verdict that applies to what the pull request sets.
	Candidate *candorv1alpha1.Candidate
	IsScanned bool

	// rank is the Rule's position in the table.
	rank int
	// scan is the objection from the last complete scan. It is empty before the first one.
	scan candorv1alpha1.Objection
	// stored is the result of the last check. It can be empty.
	stored candorv1alpha1.PullRequestJudgment
	// now is zero for a reader, which leaves the rules that need a clock to the stored judgment.
	now time.Time
	// readTime is the clock of a reader who acts at once. It is zero for a message, which is read later.
	readTime time.Time
	// record is empty unless the rules about caveats apply.
	record candorv1alpha1.PullRequestStatus
	// isOutdated and hasUnknownObjection are set for a reader who cannot print the stored judgment.
	isOutdated, hasUnknownObjection bool
}

// newRow returns a row without a Rule, or nil if u does not list the pull request.
func newRow(u *candorv1alpha1.ImageUpdate, url string, now time.Time) *Row {
	pr := u.Status.PullRequest
	if pr == nil {
		return nil
	}

	for _, other := range pr.Others {
		if other.URL == url && other.Version != "" {
			return rowOfOther(u, other, now)
		}
	}
	if isRecordedOpen(pr) && pr.URL == url {
		return rowOfCandidate(u, url, findRecorded(u), now)
	}
	return nil
}

// isRecordedOpen also counts a pull request that another ImageUpdate of the release manages. pr can be nil.
func isRecordedOpen(pr *candorv1alpha1.PullRequestStatus) bool {
	return pr.IsOpen() || pr.Ownership() == candorv1alpha1.FollowedPullRequest
}

// findRecorded returns the candidate of the pull request that u's status describes, or else the offer. The result can be nil.
func findRecorded(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.Candidate {
	if pr := u.Status.PullRequest; pr != nil && pr.Tag != "" {
		return imageupdate.FindVersion(u, pr.Tag)
	}
	return u.Status.Offer()
}

// rowOfCandidate is for a pull request from Candor. c can be nil.
func rowOfCandidate(u *candorv1alpha1.ImageUpdate, url string, c *candorv1alpha1.Candidate, now time.Time) *Row {
	r := &Row{Update: u, Candidate: c, IsInFiles: true, stored: Stored(u, url), now: now}
	r.Other = candorv1alpha1.OtherPullRequest{URL: url, Version: r.scanned().Version()}
	r.IsScanned = r.scanned().Verdict.IsGain() || imageupdate.IsRefused(r.scanned())
	r.scan = r.findScanObjection()
	return r
}

func rowOfOther(u *candorv1alpha1.ImageUpdate, other candorv1alpha1.OtherPullRequest, now time.Time) *Row {
	r := &Row{Update: u, Other: other, stored: Stored(u, other.URL), now: now}

	// Candor cannot read the files again once the base branch has moved on, so the last reading counts.
	r.IsInFiles = other.IsConfirmed() || r.stored.URL != ""
	if r.IsInFiles {
		r.Candidate = imageupdate.FindVersion(u, other.Version)
		r.IsScanned = imageupdate.HasVerdictOn(u, &other, r.Candidate)
		r.scan = r.findScanObjection()
	}
	return r
}

// findScanObjection keeps the last result while a scan is repeated, and if it fails.
func (r *Row) findScanObjection() candorv1alpha1.Objection {
	c := r.scanned()
	removesNothing := c.Removed != nil && c.Removed.Total == 0
	addsNothing := c.Added == nil || c.Added.Total == 0 || c.AddsOnlyUnselected

	switch {
	case r.IsScanned && imageupdate.IsUnpublished(c):
		return candorv1alpha1.ObjectionUnpublished
	case r.IsScanned && imageupdate.IsTradeOff(c), c == r.Update.Status.TradeOff:
		return candorv1alpha1.ObjectionTradeOff
	case r.IsScanned && c.Unconfirmed != nil:
		return candorv1alpha1.ObjectionUnconfirmedRemovals
	case r.IsScanned && c.Verdict.IsGain(), r.IsScanned && removesNothing && addsNothing:
		return candorv1alpha1.ObjectionNone
	case r.IsScanned:
		return candorv1alpha1.ObjectionRejected
	case r.stored.Version != r.Other.Version:
		return ""
	case r.stored.Digest != r.Other.Digest && r.stored.ScanObjection != candorv1alpha1.ObjectionRejected:
		return ""
	default:
		return r.stored.ScanObjection
	}
}

// decide sets the first Rule that applies.
func (r *Row) decide() *Row {
	r.setRule(r.findRank())
	if r.Objection == candorv1alpha1.ObjectionTooNew {
		r.End = imageupdate.WaitsUntil(r.Candidate)
	}
	return r
}

func (r *Row) findRank() int {
	return slices.IndexFunc(rules, func(rule Rule) bool { return rule.applies(r) })
}

func (r *Row) setRule(rank int) {
	r.rank = rank
	r.Rule = rules[rank]
}

// scanned returns the Candidate, or an empty one.
func (r *Row) scanned() *candorv1alpha1.Candidate {
	return cmp.Or(r.Candidate, &candorv1alpha1.Candidate{})
}

// Name returns the name of the chart or the image.
func (r *Row) Name() string {
	chart, _ := imageupdate.RunningChart(r.Update)
	return cmp.Or(chart, path.Base(r.Update.Spec.Image.Repository))
}

// String returns a text such as "db 1.2.0".
func (r *Row) String() string { return r.Name() + " " + r.Other.Version }

// Compare sorts the graver row first, and then the one whose objection ends later.
func (r *Row) Compare(other *Row) int {
	return cmp.Or(cmp.Compare(r.rank, other.rank), other.End.Compare(r.End))
}

// IsGraverThan reports whether r's Rule comes before that of other.
func (r *Row) IsGraverThan(other *Row) bool { return r.rank < other.rank }

// IsGain reports whether a current scan shows that the version is better, or a trade-off.
func (r *Row) IsGain() bool { return r.IsScanned && r.Candidate.Verdict.IsGain() }

// IsObsolete reports whether the image has lost its Findings, so that Candor no longer scans its candidates. The objection from its last
// scan stays. A user can end it early by deleting the ImageUpdate.
func (r *Row) IsObsolete() bool { return len(r.Update.Spec.Containers) == 0 }

// HasResult reports whether Candor has scanned what the pull request sets, or has found that no scan applies to it.
func (r *Row) HasResult() bool {
	return r.IsScanned || r.Objection == candorv1alpha1.ObjectionOtherDigest
}

// AwaitsScan reports whether a first or a repeated scan is about to give the version a verdict.
func (r *Row) AwaitsScan() bool {
	return r.isBeingRescanned() || r.Objection == candorv1alpha1.ObjectionScanPending
}

// isBeingRescanned reports whether the version had a verdict, and awaits another.
func (r *Row) isBeingRescanned() bool {
	return r.scan != "" && r.Candidate != nil && r.Candidate.Verdict == "" && !r.IsObsolete()
}

// isSetByOthers reports whether a user or another tool has chosen the version. Candor proposes no major or declined version itself.
func (r *Row) isSetByOthers() bool { return r.IsInFiles && r.Other.Number != 0 }

// IsMajor reports whether the major version of the tag or the chart changes.
func (r *Row) IsMajor() bool {
	return r.isSetByOthers() && imageupdate.IsOtherMajor(r.Update, r.Other.Version)
}

// IsDeclined reports whether a user has closed or reverted an earlier pull request for the version.
func (r *Row) IsDeclined() bool {
	return r.isSetByOthers() && r.Update.Status.PullRequest.Declines(cmp.Or(r.Candidate, &candorv1alpha1.Candidate{Tag: r.Other.Version}))
}

func (r *Row) pinsOtherImage() bool {
	return r.Candidate != nil && r.Candidate.Digest != imageupdate.NoDigest && imageupdate.PinsOtherImage(&r.Other, r.Candidate)
}

func (r *Row) awaitsFirstScan() bool {
	isRecent := !r.now.IsZero() && r.now.Sub(r.Other.FirstSeenTime.Time) < firstScanTime
	hasFailed := r.scanned().Verdict == candorv1alpha1.VerdictUnknown && !r.pinsOtherImage()

	switch {
	case r.scan != "", r.IsObsolete():
		return false
	case r.Other.Harmful: // the warning stays until the next verdict
		return true
	default:
		return isRecent && !hasFailed
	}
}

func (r *Row) isTooNew() bool {
	end := imageupdate.WaitsUntil(r.Candidate)
	switch {
	case r.IsObsolete(): // the imageupdate controller no longer ends the wait
		return end.After(r.now)
	case r.isBeingRescanned() && r.stored.Objection == candorv1alpha1.ObjectionNone: // the last verdict has exempted it
		return false
	default:
		return !end.IsZero()
	}
}

// ListReviews returns a Row for each objection that asks a person to review one of u's candidates, the gravest first.
func ListReviews(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) []*Row {
	var rows []*Row
	for rank, rule := range rules {
		if rule.Objection == "" || rule.Effect != Review {
			continue
		}
		if row := rowOfCandidate(u, "", c, time.Time{}); rule.applies(row) {
			row.setRule(rank)
			rows = append(rows, row)
		}
	}
	return rows
}
