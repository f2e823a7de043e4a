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

// maxMessage is the maximum length of a candidate's message.
const maxMessage = 512

// HasFailedScan reports whether c's verdict is Unknown because a report is missing, which another scan may change.
func HasFailedScan(c candorv1alpha1.Candidate) bool {
	return c.Reason == candorv1alpha1.UnknownScanFailed || c.Reason == candorv1alpha1.UnknownRunningScanFailed
}

// Baseline is the running image, as the scanner reported it.
type Baseline struct {
	// Report is nil if the image was not scanned. Its entries must have exploit data.
	Report *findings.Report
	// Wanted holds the IDs that are selected and not suppressed.
	Wanted sets.Set[string]
	Filter policy.Filter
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

// Judge returns c with the verdict on all of its images. comparisons corresponds to Changes. One image must lose a vulnerability, and no
// image may add a serious one.
func Judge(c candorv1alpha1.Candidate, comparisons []Comparison) candorv1alpha1.Candidate {
	c = WithoutVerdict(c)
	var rejection string
	var removed, remaining, added []findings.Entry
	overdue := sets.New[string]()
	hasReadImage := slices.ContainsFunc(comparisons, func(c Comparison) bool { return !c.isUnread() })
	for i, comparison := range comparisons {
		if hasReadImage && comparison.isUnread() {
			c.UnreadImages = append(c.UnreadImages, findings.Clean(abbreviateChange(&c, i), 128))
			continue
		}
		if reason, message := comparison.explainUnknown(nameImage(&c, i)); reason != "" {
			c.Verdict = candorv1alpha1.VerdictUnknown
			c.Reason = reason
			c.Message = findings.Clean(message, maxMessage)
			return c
		}
		gone, kept, gained, serious := comparison.Baseline.compare(comparison.Report)
		removed = append(removed, gone...)
		remaining = append(remaining, kept...)
		added = append(added, gained...)
		maps.Copy(overdue, comparison.Baseline.Overdue)
		if serious != nil && rejection == "" {
			rejection = describeAddition(&c, i, toVulnerability(*serious))
		}
	}
	c.Urgency = storeUrgency(removed, overdue)
	c.Removed = summarize(removed)
	c.Remaining = summarize(remaining)
	c.Added = summarize(added)
	c.Verdict = candorv1alpha1.VerdictRejected
	switch {
	case len(removed) == 0:
		c.Message = nameCandidate(&c) + " removes no vulnerabilities."
	case rejection != "":
		c.Message = rejection
	default:
		c.Verdict = candorv1alpha1.VerdictBetter
		c.RemovesAllFixable = !slices.ContainsFunc(comparisons, Comparison.leavesFixable)
		c.Message = describeBetter(&c)
	}
	return c
}

// WithoutVerdict returns c as it was before its scan.
func WithoutVerdict(c candorv1alpha1.Candidate) candorv1alpha1.Candidate {
	return candorv1alpha1.Candidate{
		Tag: c.Tag, Digest: c.Digest, Chart: c.Chart, Companions: c.Companions, RunningIn: c.RunningIn, PlatformsHash: c.PlatformsHash,
	}
}

// compare returns the differences between the baseline and a report. serious is the most urgent added entry that is exploited or as
// severe as the worst removed one, or nil.
func (b Baseline) compare(report *findings.Report) (removed, remaining, added []findings.Entry, serious *findings.Entry) {
	before, after := b.worstByID(b.Report.Entries), b.worstByID(report.Entries)
	worstRemoved := findings.Low
	for id, e := range before {
		if _, remains := after[id]; b.Wanted.Has(id) && remains {
			remaining = append(remaining, e)
		} else if b.Wanted.Has(id) {
			removed, worstRemoved = append(removed, e), max(worstRemoved, b.Filter.Rank(e))
		}
	}
	for id, e := range after {
		if known, isKnown := before[id]; !isKnown || b.Filter.Rank(e) > b.Filter.Rank(known) {
			added = append(added, e)
		}
	}
	sortByUrgency(added)
	if i := slices.IndexFunc(added, func(e findings.Entry) bool { return e.Exploit != nil || b.Filter.Rank(e) >= worstRemoved }); i >= 0 {
		serious = new(added[i])
	}
	return removed, remaining, added, serious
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
	case after.OSFamily != before.OSFamily:
		return candorv1alpha1.UnknownNotComparable, fmt.Sprintf("The scanner detected %s in %s, but %s in the running image.",
			cmp.Or(after.OSFamily, "no operating system"), image, cmp.Or(before.OSFamily, "none"))
	case isEmpty(after):
		return candorv1alpha1.UnknownNotComparable, fmt.Sprintf(
			"The report about %s has no operating system and no entries, so the scanner may not have read the image.", image)
	case after.EndOfLifeOS != "" && (len(after.Entries) == 0 || before.EndOfLifeOS == ""):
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

func sortByUrgency(entries []findings.Entry) {
	// EPSS would reorder the description of a pull request from day to day.
	of := func(e findings.Entry) urgency.Entry {
		return urgency.Entry{IsExploited: e.Exploit != nil, Rank: e.Rank}
	}
	slices.SortFunc(entries, func(a, b findings.Entry) int { return cmp.Or(of(a).Compare(of(b)), cmp.Compare(a.ID, b.ID)) })
}

// summarize counts an ID once, even if several images have it. It modifies entries.
func summarize(entries []findings.Entry) *candorv1alpha1.VulnerabilitySet {
	sortByUrgency(entries)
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
