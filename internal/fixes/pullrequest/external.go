// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"hash/crc32"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// searchInterval is the time between two searches for other pull requests while a proposal waits.
	searchInterval = 24 * time.Hour
	// idleSearchInterval is that time for any other image without an open pull request. Candor searches for newer tags as often.
	idleSearchInterval = 6 * time.Hour
	// scanTime is how long Candor's own pull request waits for the verdict on another one. It waits up to maxHold for a scan that is queued.
	scanTime = 15 * time.Minute
)

// lastSearchTime returns the last scheduled search up to t. Each ImageUpdate has its own time of day, so a backlog causes no burst.
func lastSearchTime(u *candorv1alpha1.ImageUpdate, t time.Time) time.Time {
	offset := time.Duration(crc32.ChecksumIEEE([]byte(u.Namespace+"/"+u.Name))) * time.Second % searchInterval
	return t.Add(-offset).Truncate(searchInterval).Add(offset)
}

// isSearchDue reports whether a waiting proposal has reached the check that was scheduled for its daily search, or whether a
// sibling has requested a search.
func (f Facts) isSearchDue() bool {
	scheduled := f.Record.NextCheckTime.Time
	isDaily := f.Wait != nil && !scheduled.IsZero() && !f.Now.Before(scheduled) && scheduled.Sub(lastSearchTime(f.Update, scheduled)) < time.Minute
	return isDaily || f.IsWoken
}

// HasPassedSearchTime reports whether this is the first of the regular checks in one of the day's idleSearchIntervals.
func (f Facts) HasPassedSearchTime() bool {
	previous := f.Record.NextCheckTime.Add(-f.interval(Condition(f.Update).Reason))
	return !previous.Truncate(idleSearchInterval).Equal(f.Now.Truncate(idleSearchInterval))
}

// WantsOthers reports whether a pull request from a user or another tool can matter for the image.
func (f Facts) WantsOthers() bool {
	return len(f.Update.Spec.Containers) > 0 && !f.isIgnored() && !f.isOnlyFromOLM()
}

// IsObsolete reports whether the image has lost its Findings.
func (f Facts) IsObsolete() bool { return len(f.Update.Spec.Containers) == 0 }

// hasOthers reports whether another open pull request sets a version, or may set one.
func (f Facts) hasOthers() bool {
	return slices.ContainsFunc(f.Record.Others, func(o Other) bool { return o.Version != "" })
}

// mustTrackOthers is true for an open or declined pull request, because the list of all open ones replaces the request for that one.
func (f Facts) mustTrackOthers() bool {
	if f.HasTrackedOthers || !f.WantsOthers() {
		return !f.HasTrackedOthers && len(f.Record.Others) > 0 // an obsolete image follows those that it knows
	}
	hasNews := !f.Base.IsIdle || f.hasNewState()
	isScheduled := f.isSearchDue() || f.HasPassedSearchTime() || f.proposal() == nil
	return f.mayBeOpen() || f.hasOthers() || hasNews || isScheduled
}

// mustFindPlaces reports whether another pull request has changed, so that Candor needs the edit to know where to look in its files.
func (f Facts) mustFindPlaces() bool {
	canRender := f.Edit == nil && !f.Base.IsUnchanged && f.Base.Refusal == nil && Subject(f.Update) != nil
	return canRender && !f.IsObsolete() && slices.ContainsFunc(f.Record.Others, isUnread)
}

// isUnread reports whether Candor has yet to read the files of a pull request.
func isUnread(other Other) bool {
	isRead := other.IsConfirmed() && other.Commit != ""
	return other.Version != "" && !isRead
}

// FindUnconfirmed returns another pull request whose files Candor has not compared with the edit, or nil.
func FindUnconfirmed(f Facts) *Other {
	if !f.hasEdit() {
		return nil
	}
	place := PlaceHash(f.Record.RepositoryHash, f.Edit.Places[0])
	for i, other := range f.Record.Others {
		hasMoved := other.Version != "" && other.PlaceHash != place
		if hasMoved || isUnread(other) {
			return &f.Record.Others[i]
		}
	}
	return nil
}

func (f Facts) hasEdit() bool { return f.Edit != nil && f.Edit.Outcome == manifest.Found }

// FindFix returns the other pull request that makes one from Candor needless, and its candidate. Both are nil if there is none. The
// recorded one stays the fix until another supersedes it.
func FindFix(f Facts) (*Other, *candorv1alpha1.Candidate) {
	var fix *Other
	var best *candorv1alpha1.Candidate
	for i := range f.Record.Others {
		other := &f.Record.Others[i]
		c := imageupdate.VerdictOn(f.Update, other)
		if c == nil || !f.canBeFix(c) || f.needsOwnBeside(other) {
			continue
		}

		isRecorded := f.isExternal() && other.Number == f.Record.Number
		switch {
		case fix == nil, imageupdate.Supersedes(c, best):
			fix, best = other, c
		case isRecorded && !imageupdate.Supersedes(best, c): // the recorded one wins a tie
			fix, best = other, c
		}
	}
	return fix, best
}

// needsOwnBeside reports whether a pull request from Candor would be a better way to a fix than another one that sets a gain.
func (f Facts) needsOwnBeside(other *Other) bool {
	hasClosedDuplicate := f.mayBeDuplicate() && other.Version == f.Record.Tag
	if hasClosedDuplicate || other.Preferred { // Candor cannot open its own again, and would have to propose a weaker version.
		return false
	}
	return isGroupBesideUrgentFix(other, f.proposal(), &f.Record) || f.Judge(other.URL).IsNoFixFor(f.Update, HoldsPlace(&f.Record))
}

// isGroupBesideUrgentFix reports whether another pull request is a group, while Candor can propose a fix for an exploit. That fix must not
// wait for the group's scans, checks and review. proposal can be nil.
func isGroupBesideUrgentFix(other *Other, proposal *candorv1alpha1.Candidate, r *Record) bool {
	return other.IsGroup() && proposal != nil && proposal.Urgency.Exploited && !r.Declines(proposal)
}

func (f Facts) hasFix() bool {
	fix, _ := FindFix(f)
	return fix != nil
}

func (f Facts) canBeFix(c *candorv1alpha1.Candidate) bool {
	record := f.Record
	if f.mayBeDuplicate() {
		record.DeclinedTags = otherDeclines(record)
	}
	changesImage := slices.ContainsFunc(imageupdate.Changes(f.Update.Spec.Image, *c), func(change candorv1alpha1.ImageChange) bool {
		return change.From == f.Update.Spec.Image
	})
	return c.Verdict.IsGain() && changesImage && !record.Declines(c) && !f.isOutdone(c)
}

// isOutdone reports whether Candor's own proposal is worth a second pull request beside one for c. That includes a c that is too new,
// because a tool that follows each release may never have a version that is old enough.
func (f Facts) isOutdone(c *candorv1alpha1.Candidate) bool {
	proposal := f.proposal()
	if proposal == nil || f.Record.Declines(proposal) || proposal.Version() == c.Version() {
		return false
	}
	return mustWait(f.Update, c) || imageupdate.Supersedes(proposal, c)
}

func mustWait(u *candorv1alpha1.ImageUpdate, c *candorv1alpha1.Candidate) bool {
	return judgment.RuleFor(u, c).Effect == judgment.Wait
}

// findSupersedingFix is like FindFix, but only for a pull request that is worth giving up Candor's open one.
func (f Facts) findSupersedingFix() (*Other, *candorv1alpha1.Candidate) {
	fix, c := FindFix(f)
	if fix == nil || mustWait(f.Update, c) || f.Judge(fix.URL).IsHeldUp(f.Update) {
		return nil, nil
	}
	if own := f.own(); own == nil || !own.Verdict.IsGain() || !imageupdate.Supersedes(c, own) {
		return nil, nil
	}
	return fix, c
}

func (f Facts) hasSupersedingFix() bool {
	fix, _ := f.findSupersedingFix()
	return fix != nil
}

// giveWay closes Candor's pull request in favor of the fix.
func (f Facts) giveWay() Decision {
	fix, c := FindFix(f)
	return f.write(Close, "pull request "+fix.URL+" sets "+code(c.Version())+", which replaces this update")
}

// mayBeDuplicate reports whether a user has just closed the pull request, possibly in favor of another one for the same version.
func (f Facts) mayBeDuplicate() bool {
	isReported := Condition(f.Update).Reason == candorv1alpha1.ReasonPullRequestDeclined
	return f.Record.State == candorv1alpha1.PullRequestDeclined && !isReported
}

// timeForVerdict returns how much longer Candor expects a verdict on the version that another pull request sets, or zero.
func timeForVerdict(u *candorv1alpha1.ImageUpdate, other *Other, now time.Time) time.Duration {
	c := imageupdate.FindVersion(u, other.Version)
	hasFailed := c != nil && c.Verdict == candorv1alpha1.VerdictUnknown && !imageupdate.PinsOtherImage(other, c)
	if other.Version == "" || hasFailed || imageupdate.VerdictOn(u, other) != nil {
		return 0
	}
	limit := scanTime
	if !u.Status.ScanRequestTime.IsZero() {
		limit = maxHold
	}
	return max(other.FirstSeenTime.Add(limit).Sub(now), 0)
}

// AwaitVerdicts returns a fault if Candor must not open a pull request yet, because another one may turn out to be the fix.
func AwaitVerdicts(f Facts) *fault.Fault {
	for _, other := range f.Record.Others {
		if imageupdate.IsOtherMajor(f.Update, other.Version) || isGroupBesideUrgentFix(&other, f.proposal(), &f.Record) {
			continue
		}
		if remaining := timeForVerdict(f.Update, &other, f.Now); remaining > 0 {
			return fault.Waitf(candorv1alpha1.ReasonNoProposal, min(remaining, f.PollInterval),
				"Pull request %s sets %s. Candor is waiting for the scan of that version.", other.URL, other.Version)
		}
	}
	return nil
}

// ScannedImage returns the version and the digest that the edit's places must have to deploy the proposal.
func ScannedImage(f Facts) manifest.Image {
	if offer := f.Update.Status.Offer(); offer.Chart == nil {
		return manifest.Image{Tag: offer.Tag, Digest: offer.Digest}
	}
	return f.Edit.Image // only the edit has the digest of the chart
}

// ListGuesses returns the versions and digests that another pull request may set, the most likely one first. newDigests has those that
// only its files contain. For an image that pins no digest, the result has manifest.UnknownDigest.
func ListGuesses(f Facts, versions, newDigests []string) []manifest.Image {
	const maxDigests = 8
	var guesses []manifest.Image
	for _, version := range versions {
		digests := slices.Concat([]string{manifest.UnknownDigest}, newDigests[:min(len(newDigests), maxDigests)])
		switch c := imageupdate.FindVersion(f.Update, version); {
		case c == nil, imageupdate.IsUnpublished(c):
		case c.Chart == nil:
			digests = append(digests, c.Digest)
		case version == f.Edit.Image.Tag && f.Edit.Image.Digest != "":
			digests = []string{manifest.UnknownDigest, f.Edit.Image.Digest}
		}
		for _, digest := range digests {
			keepsDigest := digest == manifest.UnknownDigest || digest == f.Update.Spec.Image.Digest
			if !keepsDigest || declineOf(f.Update, version, "") == version { // otherwise, it changes nothing
				guesses = append(guesses, manifest.Image{Tag: version, Digest: digest})
			}
		}
	}
	return guesses
}

// ObserveExternal records the state of the external pull request that is, or was, the fix.
func ObserveExternal(u *candorv1alpha1.ImageUpdate, r Record, pull *forge.PullRequest, declinesNothing bool) Record {
	switch {
	case pull.State == forge.Open:
		r.State = candorv1alpha1.PullRequestOpen
		return withoutOwnDecline(r)
	case declinesNothing:
		return Forget(r)
	case pull.Commit != r.Commit && !slices.Contains(ListMentions(pull, u), r.Tag): // it has moved to another version
		return Forget(r)
	default:
		return ObserveEnded(u, r, pull)
	}
}

// withoutOwnDecline ends the decline of the version that the recorded external pull request sets. If there was one, a user has chosen
// this pull request over the closed one.
func withoutOwnDecline(r Record) Record {
	wasDeclined := len(otherDeclines(r)) < len(r.DeclinedTags)
	r.DeclinedTags = otherDeclines(r)
	r.Others = slices.Clone(r.Others)
	if other := FindOther(r.Others, r.Number); other != nil && wasDeclined {
		other.Preferred = true
	}
	return r
}

// DeclineOther records that a user has closed a pull request that was not the fix. That declines nothing if it was a duplicate.
func DeclineOther(u *candorv1alpha1.ImageUpdate, r Record, closed Other) Record {
	isSameVersion := func(o Other) bool { return o.IsConfirmed() && o.Version == closed.Version }
	if r.IsOpen() && r.Tag == closed.Version || slices.ContainsFunc(r.Others, isSameVersion) {
		return r
	}
	r.PlaceHash = closed.PlaceHash
	return withDecline(r, imageupdate.Decline{Version: declineOf(u, closed.Version, closed.Digest), URL: closed.URL})
}

// nextForExternal recommends an external pull request for as long as it is the fix.
func (f Facts) nextForExternal() Decision {
	other := FindOther(f.Record.Others, f.Record.Number)
	fix, c := FindFix(f)
	isOtherSubject := Subject(f.Update) != nil && Subject(f.Update).Version() != f.Record.Tag
	switch {
	case !f.WantsOthers(), other == nil, other.Version != f.Record.Tag, Subject(f.Update) == nil:
		return Decision{Action: Drop}
	case f.Base.Refusal != nil:
		return postpone(f.Base.Refusal)
	case f.Edit == nil && !f.Base.IsUnchanged:
		return Decision{Action: FindEdit}
	case f.Edit != nil && f.Edit.Outcome == manifest.AlreadyUpdated, f.hasBaseMoved() && isOtherSubject:
		return f.unlessMerged(Decision{Action: Drop})
	case f.Edit != nil && !f.hasEdit():
		return Decision{Action: Drop}
	case f.isUnjudged() && !imageupdate.PinsOtherImage(other, f.own()):
		return f.reportOpen()
	case fix != other:
		return Decision{Action: Drop}
	case f.Record.Digest != c.Digest || f.Record.Commit != f.Pull.Commit:
		return Decision{Action: Link}
	default:
		return f.reportOpen()
	}
}
