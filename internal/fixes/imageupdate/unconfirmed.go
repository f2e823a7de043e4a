// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// The shortest report can belong to the image that the scanner cannot read, so a search for the best one must not take silence for
// proof. There is no such rule for libraries, because an honest rebuild often removes all entries of a language.
//
// Unconfirmed removals still count in c.Removed and for c.Verdict, so c can be the offer and get a pull request, with a warning. Choose
// ranks candidates without them, and only chat sinks are notified of such an offer.

// losesSystemData reports whether the scanner is known to have no data for the new image's system, although it checks the running one.
// The verdict is then Unknown, instead of a gain with unconfirmed removals.
func (c Comparison) losesSystemData() bool {
	return c.Report.IsOSUnsupported && !c.Baseline.Report.IsOSUnsupported
}

// withFixedLibraries adds the comparison of the libraries to a candidate that loses the data for its system, if that shows the removal of
// an exploit, and adds none. The verdict stays Unknown, so only the advice names c.
func withFixedLibraries(c candorv1alpha1.Candidate, comparison Comparison) candorv1alpha1.Candidate {
	before, after := comparison.Baseline.Report, *comparison.Report
	if after.DataSource != before.DataSource {
		return c
	}

	// The entries of the system count as remaining, because the scanner has not looked for them.
	isInLibrary := func(e findings.Entry) bool { return e.Part == findings.PartApplication }
	after.Entries = slices.Concat(after.Entries, slices.DeleteFunc(slices.Clone(before.Entries), isInLibrary))
	d := comparison.Baseline.compare(&after)

	removed, added := summarize(d.removed), summarize(d.added)
	if removed.Exploited == 0 || added.Exploited > 0 {
		return c
	}

	c.Removed = removed
	c.Added = added
	c.Remaining = summarize(d.remaining)
	c.RemovedHashes = encodeRemovals(d)
	return c
}

// fixesExploitedLibrary reports whether withFixedLibraries has added a comparison to c.
func fixesExploitedLibrary(c candorv1alpha1.Candidate) bool {
	return c.UnsupportedOS && c.Removed != nil
}

// withUnconfirmed returns the report about the new image. If all entries for system packages have vanished in a way that a rebuild does not
// explain, the result has them again.
func (c Comparison) withUnconfirmed() *findings.Report {
	if former, wasVulnerable := c.Baseline.Report.VulnerableSystem(); !wasVulnerable || !c.Report.MayHideSystem(former) {
		return c.Report
	}

	vanished := slices.DeleteFunc(slices.Clone(c.Baseline.Report.Entries), func(e findings.Entry) bool { return !e.IsInSystem() })
	report := *c.Report
	report.Entries = slices.Concat(report.Entries, vanished)
	return &report
}

func withoutIDs(entries, omitted []findings.Entry) []findings.Entry {
	ids := sets.New[string]()
	for _, e := range omitted {
		ids.Insert(e.ID)
	}
	return slices.DeleteFunc(slices.Clone(entries), func(e findings.Entry) bool { return ids.Has(e.ID) })
}

// confirmedRemovals returns the counts of c's removals without the unconfirmed ones, by which candidates are compared. BySeverity has
// only Critical, High and Medium.
func confirmedRemovals(c *candorv1alpha1.Candidate) candorv1alpha1.VulnerabilitySet {
	removed := ptr.Deref(c.Removed, candorv1alpha1.VulnerabilitySet{})
	unconfirmed := ptr.Deref(c.Unconfirmed, candorv1alpha1.VulnerabilitySet{})

	return candorv1alpha1.VulnerabilitySet{
		Total:     removed.Total - unconfirmed.Total,
		Exploited: removed.Exploited - unconfirmed.Exploited,
		BySeverity: candorv1alpha1.SeverityCounts{
			Critical: removed.BySeverity.Critical - unconfirmed.BySeverity.Critical,
			High:     removed.BySeverity.High - unconfirmed.BySeverity.High,
			Medium:   removed.BySeverity.Medium - unconfirmed.BySeverity.Medium,
		},
	}
}

// isUnproven reports whether c is a gain only if its unconfirmed removals are real.
func isUnproven(c *candorv1alpha1.Candidate) bool {
	return c.ConfirmedVerdict == candorv1alpha1.VerdictRejected
}

// ranksAsTradeOff reports whether c is a trade-off, or would be one without its unconfirmed removals.
func ranksAsTradeOff(c *candorv1alpha1.Candidate) bool {
	return IsTradeOff(c) || c.ConfirmedVerdict == candorv1alpha1.VerdictTradeOff
}

// mayKeepExploit reports whether the removal of an exploited vulnerability is unconfirmed.
func mayKeepExploit(c *candorv1alpha1.Candidate) bool {
	return c.Unconfirmed != nil && c.Unconfirmed.Exploited > 0
}

// UnconfirmedCause explains a candidate's unconfirmed removals. It names no vulnerability.
const UnconfirmedCause = "The scanner lists no vulnerability in the system packages of the new image, and may not have checked them."
