// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// maxListed is the maximum length of a VulnerabilitySet's top field.
const maxListed = 20

// The messages of Unknown verdicts are stored, and HasFailedScan and Choose recognize them.
const (
	noReport         = "The scanner wrote no complete report about "
	noBaselineReport = noReport + "the running image."
	endOfLife        = "which has reached its end of life, so the scanner may have no advisories for it."
)

// HasFailedScan reports whether c's verdict is Unknown because a report is missing, which another scan may change.
func HasFailedScan(c candorv1alpha1.Candidate) bool {
	return c.Verdict == candorv1alpha1.VerdictUnknown && strings.HasPrefix(c.Message, noReport)
}

// ExplainFailedScan returns the likely cause of the candidates' failed scans, and where to find the actual one.
func ExplainFailedScan(candidates []candorv1alpha1.Candidate) string {
	cause := "could not pull the image, or ran out of time or memory"
	if slices.ContainsFunc(candidates, func(c candorv1alpha1.Candidate) bool { return strings.HasPrefix(c.Message, noBaselineReport) }) {
		cause = "does not scan Jobs, is busy, or cannot reach the registry or its database"
	}
	return fmt.Sprintf("%s probably %s. Candor retries within an hour, and then less often. For the cause, run: %s",
		Scanner.Name, cause, Scanner.LogCommand)
}

// Baseline is the running image, as the scanner reported it.
type Baseline struct {
	// Report is nil if the image was not scanned. Its entries must have exploit data.
	Report *findings.Report
	// Wanted holds the IDs that are selected and not suppressed.
	Wanted sets.Set[string]
	Filter policy.Filter
}

// Judge returns c with the verdict on its report, which is nil if the candidate was not scanned. The report's entries must have exploit
// data.
func (b Baseline) Judge(c candorv1alpha1.Candidate, report *findings.Report) candorv1alpha1.Candidate {
	c.Removed, c.Remaining, c.Added = nil, nil, nil
	if c.MissingPlatforms != "" {
		c.Verdict, c.Message = candorv1alpha1.VerdictRejected, fmt.Sprintf("%s is not available for %s.", c.Tag, c.MissingPlatforms)
		return c
	}
	if c.Message = b.explainUnknown(c.Tag, report); c.Message != "" {
		c.Verdict = candorv1alpha1.VerdictUnknown
		return c
	}
	removed, remaining, added, serious := b.compare(report)
	c.Removed, c.Remaining, c.Added = summarize(removed), summarize(remaining), summarize(added)
	switch c.Verdict = candorv1alpha1.VerdictRejected; {
	case len(removed) == 0:
		c.Message = c.Tag + " removes no vulnerabilities."
	case serious != nil:
		c.Message = fmt.Sprintf("%s adds %s.", c.Tag, describeVulnerability(toVulnerability(*serious)))
	default:
		c.Verdict, c.Message = candorv1alpha1.VerdictBetter, c.Tag+" "+DescribeEffect(&c)+"."
	}
	return c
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

// explainUnknown returns the reason why the two reports cannot be compared, or an empty string. An image that the scanner cannot read
// looks clean.
func (b Baseline) explainUnknown(tag string, report *findings.Report) string {
	switch {
	case b.Report == nil || b.Report.IsPartial:
		return noBaselineReport
	case report == nil || report.IsPartial:
		return noReport + tag + "."
	case report.OSFamily != b.Report.OSFamily:
		return fmt.Sprintf("The scanner detected %s in %s, but %s in the running image.",
			cmp.Or(report.OSFamily, "no operating system"), tag, cmp.Or(b.Report.OSFamily, "none"))
	case report.OSFamily == "" && len(report.Entries) == 0:
		return fmt.Sprintf("The report about %s has no operating system and no entries, so the scanner may not have read the image.", tag)
	case report.EndOfLifeOS != "" && (len(report.Entries) == 0 || b.Report.EndOfLifeOS == ""):
		return fmt.Sprintf("%s is based on %s, %s", tag, report.EndOfLifeOS, endOfLife)
	default:
		return ""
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
	urgency := func(e findings.Entry) int {
		if e.Exploit != nil {
			return int(findings.Critical + 1 + e.Rank)
		}
		return int(e.Rank)
	}
	slices.SortFunc(entries, func(a, b findings.Entry) int { return cmp.Or(urgency(b)-urgency(a), cmp.Compare(a.ID, b.ID)) })
}

// summarize sorts entries in place.
func summarize(entries []findings.Entry) *candorv1alpha1.VulnerabilitySet {
	sortByUrgency(entries)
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

// Choose returns the proposal for a status whose candidates all have verdicts. Among equally good candidates, the first one wins.
func Choose(status *candorv1alpha1.ImageUpdateStatus) *candorv1alpha1.Candidate {
	var best *candorv1alpha1.Candidate
	for i := range status.Candidates {
		c := &status.Candidates[i]
		if c.Version() == PinnedTag(status) {
			// A failed scan must not close the pull request, unless the tag now refers to an image that was never scanned.
			isInconclusive := c.Verdict == candorv1alpha1.VerdictUnknown && !strings.Contains(c.Message, endOfLife)
			if isInconclusive && c.Digest == status.Proposal.Digest {
				return status.Proposal
			} else if c.Verdict == candorv1alpha1.VerdictBetter {
				return c.DeepCopy()
			}
		}
		if c.Verdict == candorv1alpha1.VerdictBetter && (best == nil || slices.Compare(benefit(status, c), benefit(status, best)) > 0) {
			best = c
		}
	}
	return best.DeepCopy()
}

// PinnedTag returns the proposed tag or chart version if its pull request is open or merged. A newer tag is no reason to replace that pull request.
func PinnedTag(status *candorv1alpha1.ImageUpdateStatus) string {
	pr := status.PullRequest
	if status.Proposal == nil || pr == nil || !pr.IsOpen() && pr.State != candorv1alpha1.PullRequestMerged {
		return ""
	}
	return status.Proposal.Version()
}

// benefit returns a key for sorting. A tag whose pull request was declined comes last.
func benefit(status *candorv1alpha1.ImageUpdateStatus, c *candorv1alpha1.Candidate) []int32 {
	removed, added, penalty := c.Removed.BySeverity, c.Added.BySeverity, int32(0)
	if status.PullRequest != nil && slices.Contains(status.PullRequest.DeclinedTags, c.Version()) {
		penalty = -1
	}
	return []int32{
		penalty, c.Removed.Exploited, removed.Critical - added.Critical, removed.High - added.High, removed.Medium - added.Medium,
		c.Removed.Total - c.Added.Total,
	}
}
