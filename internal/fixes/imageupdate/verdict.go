// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

// maxListed is the maximum length of a VulnerabilitySet's top field.
const maxListed = 20

// minGain is the number of vulnerabilities that a clear gain must remove for each one that it adds, at the highest severity that
// changes. It applies only to a candidate with a serious addition, and only if no exploit is added or removed.
const minGain = 3

// maxMessage is the maximum length of a candidate's message.
const maxMessage = 512

// HasFailedScan reports whether c's verdict is Unknown because a report is missing or partial, which another scan may change.
func HasFailedScan(c candorv1alpha1.Candidate) bool {
	return c.Reason == candorv1alpha1.UnknownScanFailed || c.Reason == candorv1alpha1.UnknownRunningScanFailed || risksDeferral(c)
}

func risksDeferral(c candorv1alpha1.Candidate) bool {
	return c.Reason == candorv1alpha1.UnknownDeferralAtRisk
}

// Baseline is the running image, as the scanner reported it.
type Baseline struct {
	// Report is nil if the image was not scanned. Its entries must have exploit data.
	Report *findings.Report
	// Wanted holds the IDs that are selected and not suppressed.
	Wanted sets.Set[string]
	// Accepted holds the IDs that would be suppressed in the new image. It can be nil.
	Accepted sets.Set[string]
	Filter   policy.Filter
	// Overdue holds the result of OverdueKeys. It can be nil.
	Overdue sets.Set[string]
}

// Comparison has the reports for one image that a candidate replaces.
type Comparison struct {
	Baseline Baseline
	// Report is about the new image. It is nil if that image was not scanned. Its entries must have exploit data.
	Report *findings.Report
}

// Judge is the function Judge for a candidate that has one image.
func (b Baseline) Judge(c candorv1alpha1.Candidate, report *findings.Report) candorv1alpha1.Candidate {
	return Judge(c, []Comparison{{b, report}})
}

// Judge returns c with the verdict on all of its images. comparisons corresponds to Changes. The first rule that applies decides:
//   - Unknown, if the reports for an image cannot be compared. See withFixedLibraries for an image on a system without data.
//   - Rejected, if no image loses a wanted vulnerability.
//   - With a serious addition, TradeOff if the sum over all images is a clear gain, and otherwise Rejected.
//   - TradeOff, if the HIGH and CRITICAL additions outnumber such removals, including unselected ones.
//   - Better otherwise, even with additions.
//
// An addition is serious if it is exploited, or at least as severe as the worst removal from the same image (LOW if there is none).
// Unconfirmed removals of wanted vulnerabilities count for the verdict.
func Judge(c candorv1alpha1.Candidate, comparisons []Comparison) candorv1alpha1.Candidate {
	c = WithoutVerdict(c)

	// sum covers all images, and own only that of the ImageUpdate. confirmed is like sum, but without the unconfirmed removals.
	var sum, own, confirmed difference
	var seriousImage int
	var filter policy.Filter
	overdue := sets.New[string]()
	// An image in which the scanner finds nothing is omitted, unless that leaves none. The verdict is then Unknown.
	hasReadImage := slices.ContainsFunc(comparisons, func(c Comparison) bool { return !c.isUnread() })
	for i, comparison := range comparisons {
		if hasReadImage && comparison.isUnread() {
			c.UnreadImages = append(c.UnreadImages, findings.Clean(abbreviateChange(&c, i), 128))
			continue
		}
		if reason, message := comparison.explainUnknown(nameImage(&c, i)); reason != "" {
			c.Verdict = candorv1alpha1.VerdictUnknown
			c.Reason = reason
			c.UnsupportedOS = reason == candorv1alpha1.UnknownNotComparable && comparison.losesSystemData()
			c.Message = findings.Clean(message, maxMessage)
			if c.UnsupportedOS && !c.AdviceOnly && replacesOwnImage(&c, i) {
				return withFixedLibraries(c, comparison)
			}
			return c
		}

		d := comparison.Baseline.compare(comparison.Report)
		if d.isMoreSerious(sum) {
			seriousImage = i
		}
		sum.add(d)
		confirmed.add(comparison.Baseline.compare(comparison.withUnconfirmed()))
		if replacesOwnImage(&c, i) {
			own.add(d)
		}

		maps.Copy(overdue, comparison.Baseline.Overdue)
		filter = comparison.Baseline.Filter // the images share a namespace, and so their policies
	}
	c.Urgency = storeUrgency(sum.removed, overdue)
	c.Removed = summarize(sum.removed)
	c.Remaining = summarize(sum.remaining)
	c.Added = summarize(sum.added)
	if len(sum.accepted) > 0 {
		c.AddedSuppressed = summarize(sum.accepted)
	}

	sum.unselected = confirmed.unselected // an entry that may only be hidden offsets no addition
	c.Verdict = sum.weigh(filter)
	switch {
	case len(sum.removed) == 0:
		c.Message = describeNoGain(&c)
		c.AddsOnlyUnselected = areAllUnselected(sum.added, filter)
	case !c.Verdict.IsGain():
		c.Message = describeRejection(&c, seriousImage, toVulnerability(*sum.serious))
	default:
		if unconfirmed := withoutIDs(sum.removed, confirmed.removed); len(unconfirmed) > 0 {
			c.Unconfirmed = summarize(unconfirmed)
			c.ConfirmedVerdict = confirmed.weigh(filter)
		}
		c.RemovesAllFixable = c.Unconfirmed == nil && !slices.ContainsFunc(comparisons, Comparison.leavesFixable)
		c.RemovedHashes = encodeRemovals(own)
		c.Message = describeGain(&c)
	}
	return c
}

// weigh returns Better, TradeOff or Rejected.
func (d *difference) weigh(filter policy.Filter) candorv1alpha1.Verdict {
	removed, added := summarizeAsRated(d.removed, filter), summarizeAsRated(d.added, filter)
	isBalanced := countSevere(added) <= countSevere(summarizeAsRated(slices.Concat(d.removed, d.unselected), filter))

	switch {
	case len(d.removed) == 0:
		return candorv1alpha1.VerdictRejected
	case d.serious == nil && isBalanced:
		return candorv1alpha1.VerdictBetter
	case d.serious == nil, isClearGain(removed, added):
		// A person decides if the HIGH and CRITICAL additions outnumber such removals, or if a clear gain outweighs a serious addition.
		return candorv1alpha1.VerdictTradeOff
	default:
		return candorv1alpha1.VerdictRejected
	}
}

// areAllUnselected reports whether there are entries, none of which the policy selects. An exploit matters under any policy.
func areAllUnselected(entries []findings.Entry, filter policy.Filter) bool {
	matters := func(e findings.Entry) bool { return e.Exploit != nil || filter.Matches(e) }
	return len(entries) > 0 && !slices.ContainsFunc(entries, matters)
}

// countSevere returns the number of HIGH and CRITICAL vulnerabilities.
func countSevere(set *candorv1alpha1.VulnerabilitySet) int32 {
	return set.BySeverity.Critical + set.BySeverity.High
}

// isClearGain reports whether a candidate that adds a serious vulnerability is still worth a person's decision.
func isClearGain(removed, added *candorv1alpha1.VulnerabilitySet) bool {
	out, in := removed.BySeverity, added.BySeverity
	switch {
	case added.Exploited > 0:
		return false
	case removed.Exploited > 0:
		return true
	case out.Critical+in.Critical > 0:
		return out.Critical >= minGain*in.Critical
	case out.High+in.High > 0:
		return out.High >= minGain*in.High
	case out.Medium+in.Medium > 0:
		return out.Medium >= minGain*in.Medium
	default:
		return out.Low >= minGain*in.Low
	}
}

// WithoutVerdict returns c as it was before its scan.
func WithoutVerdict(c candorv1alpha1.Candidate) candorv1alpha1.Candidate {
	return candorv1alpha1.Candidate{
		Tag: c.Tag, Digest: c.Digest, Chart: c.Chart, Companions: c.Companions, RunningIn: c.RunningIn, PlatformsHash: c.PlatformsHash,
		FirstSeenTime: c.FirstSeenTime, BuildDates: c.BuildDates, MinimumAgeTime: c.MinimumAgeTime, AdviceOnly: c.AdviceOnly, Commit: c.Commit,
		BeyondScope: c.BeyondScope, Source: c.Source, StatesOwnVersion: c.StatesOwnVersion, ImageHashes: c.ImageHashes,
		Rollback: c.Rollback, RolloutResult: c.RolloutResult, StagingResult: c.StagingResult,
	}
}

// difference is the result of comparing two reports.
type difference struct {
	removed, remaining, added, accepted []findings.Entry
	// unselected holds the removed entries that the policy does not select. Additions count whether or not it selects them.
	unselected []findings.Entry
	// serious is the most urgent added entry that is exploited or at least as severe as the worst one removed from its image, or nil.
	serious *findings.Entry
}

// add includes the difference for another image of the release.
func (d *difference) add(other difference) {
	d.removed = append(d.removed, other.removed...)
	d.remaining = append(d.remaining, other.remaining...)
	d.added = append(d.added, other.added...)
	d.accepted = append(d.accepted, other.accepted...)
	d.unselected = append(d.unselected, other.unselected...)
	if other.isMoreSerious(*d) {
		d.serious = other.serious
	}
}

func (d *difference) isMoreSerious(other difference) bool {
	if d.serious == nil {
		return false
	}
	return other.serious == nil || compareUrgency(*d.serious, *other.serious) < 0
}

func (b Baseline) compare(report *findings.Report) difference {
	var d difference
	before, after := b.worstByID(b.Report.Entries), b.worstByID(report.Entries)
	worstRemoved := findings.Low
	for id, e := range before {
		switch _, remains := after[id]; {
		case !b.Wanted.Has(id):
			// Removing it is no gain, but one that is merely below the policy's severity offsets an addition.
			if !remains && !b.Filter.Matches(e) {
				d.unselected = append(d.unselected, e)
			}
		case remains:
			d.remaining = append(d.remaining, e)
		default:
			d.removed = append(d.removed, e)
			worstRemoved = max(worstRemoved, b.Filter.Rank(e))
		}
	}
	for id, e := range after {
		switch known, isKnown := before[id]; {
		case isKnown && !isRatedHigher(e, known):
			// The running image has it too, so it is no addition.
		case b.Accepted.Has(id) && e.Exploit == nil:
			// A Suppression excuses an addition, but never an exploited one.
			d.accepted = append(d.accepted, e)
		default:
			d.added = append(d.added, e)
		}
	}
	slices.SortFunc(d.added, compareUrgency)
	if i := slices.IndexFunc(d.added, func(e findings.Entry) bool { return e.Exploit != nil || b.Filter.Rank(e) >= worstRemoved }); i >= 0 {
		d.serious = new(d.added[i])
	}
	return d
}

// isRatedHigher reports whether the new image has a known ID with a higher severity, which counts as an addition. It compares only the
// scanner's own severities. Without one, the rank can come from another vendor's score in each scan.
func isRatedHigher(e, other findings.Entry) bool {
	isRated := func(e findings.Entry) bool { return !e.IsScored && e.Rank != findings.Unknown }
	return isRated(e) && isRated(other) && e.Rank > other.Rank
}

// leavesFixable reports whether the new image still has a wanted vulnerability that has a fix.
func (c Comparison) leavesFixable() bool {
	return slices.ContainsFunc(c.Report.Entries, func(e findings.Entry) bool { return e.Fixed != "" && c.Baseline.Wanted.Has(e.ID) })
}

// isUnread reports whether the scanner has found nothing in either image, as for busybox. Such a pair shows neither a gain nor a loss.
func (c Comparison) isUnread() bool {
	return isEmpty(c.Baseline.Report) && isEmpty(c.Report)
}

func isEmpty(report *findings.Report) bool {
	return report != nil && !report.IsPartial && !report.HasPackages && report.OSFamily == "" && len(report.Entries) == 0
}

// explainUnknown returns an empty reason if the two reports can be compared. An image that the scanner cannot read looks clean.
func (c Comparison) explainUnknown(image string) (reason candorv1alpha1.VerdictReason, message string) {
	before, after := c.Baseline.Report, c.Report
	switch {
	case before == nil || before.IsPartial:
		return candorv1alpha1.UnknownRunningScanFailed, "The scanner wrote no complete report about the running image."
	case after == nil || after.IsPartial:
		return candorv1alpha1.UnknownScanFailed, "The scanner wrote no complete report about " + image + "."
	case after.DataSource != before.DataSource:
		return candorv1alpha1.UnknownNotComparable, "The scanner used different data sources for " + image + " and the running image."
	case c.losesSystemData():
		return candorv1alpha1.UnknownNotComparable, fmt.Sprintf(
			"The scanner has no data for the operating system of %s, so it has not checked the system packages.", image)
	case after.OSFamily != before.OSFamily:
		return candorv1alpha1.UnknownNotComparable, fmt.Sprintf("The scanner detected %s in %s, but %s in the running image.",
			cmp.Or(after.OSFamily, "no operating system"), image, cmp.Or(before.OSFamily, "none"))
	case isEmpty(after):
		return candorv1alpha1.UnknownNotComparable, fmt.Sprintf(
			"The report about %s has no operating system and no entries, so the scanner may not have read the image.", image)
	case after.EndOfLifeOS != "" && (len(after.Entries) == 0 || before.EndOfLifeOS == ""):
		// Two systems that have both ended can be compared, as long as the scanner still reports something about the new one.
		return candorv1alpha1.UnknownEndOfLife, fmt.Sprintf(
			"%s is based on %s, which has reached its end of life, so the scanner may have no advisories for it.", image, after.EndOfLifeOS)
	default:
		return "", ""
	}
}

func (b Baseline) worstByID(entries []findings.Entry) map[string]findings.Entry {
	worst := make(map[string]findings.Entry, len(entries))
	for _, e := range entries {
		known, isKnown := worst[e.ID]
		if !isKnown || b.Filter.Rank(e) > b.Filter.Rank(known) {
			worst[e.ID] = e
		}
	}
	return worst
}

func compareUrgency(a, b findings.Entry) int {
	// EPSS would reorder the description of a pull request from day to day.
	of := func(e findings.Entry) urgency.Entry {
		return urgency.Entry{IsExploited: e.Exploit != nil, Rank: e.Rank}
	}
	return cmp.Or(of(a).Compare(of(b)), cmp.Compare(a.ID, b.ID))
}

// summarizeAsRated is like summarize, but with the severities that the policy assigns.
func summarizeAsRated(entries []findings.Entry, filter policy.Filter) *candorv1alpha1.VulnerabilitySet {
	rated := slices.Clone(entries)
	for i, e := range rated {
		rated[i].Rank = filter.Rank(e)
	}
	return summarize(rated)
}

// summarize counts an ID once, even if several images have it.
func summarize(entries []findings.Entry) *candorv1alpha1.VulnerabilitySet {
	entries = slices.SortedFunc(slices.Values(entries), compareUrgency)
	seen := sets.New[string]()
	entries = slices.DeleteFunc(entries, func(e findings.Entry) bool {
		isRepeated := seen.Has(e.ID)
		seen.Insert(e.ID)
		return isRepeated
	})
	set := &candorv1alpha1.VulnerabilitySet{Total: int32(len(entries)), BySeverity: findings.Evidence{Entries: entries}.Counts()}
	for i, e := range entries {
		if e.Exploit != nil {
			set.Exploited++
		}
		if i < maxListed {
			set.Top = append(set.Top, toVulnerability(e))
		}
	}
	return set
}

func toVulnerability(e findings.Entry) candorv1alpha1.Vulnerability {
	stored := findings.TruncateEntry(e)
	return candorv1alpha1.Vulnerability{ID: stored.ID, Severity: stored.Severity, Package: stored.Package, Exploited: e.Exploit != nil}
}
