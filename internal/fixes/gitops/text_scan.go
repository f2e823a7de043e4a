// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"fmt"
	"path"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// writeSummary starts a text with the gain, or with the cost of a trade-off.
func (d Description) writeSummary(b *strings.Builder) {
	p := d.Update.Status.Offer()
	subject := code(path.Base(d.Update.Spec.Image.Repository) + " " + p.Tag)
	switch {
	case p.Chart != nil:
		subject = "Chart " + code(p.Chart.Name+" "+p.Chart.Version)
	case p.Tag == d.Update.Spec.Image.Tag:
		subject = "The new build of " + subject
	}
	if NeedsDraft(p) {
		fmt.Fprintf(b, "**%s is a trade-off: it adds %s.** It removes %s.\n", subject, d.count(p.Added), d.count(p.Removed))
		d.writeSet(b, "Added", p.Added)
		b.WriteString("\n### Change\n\n")
		return
	}
	fmt.Fprintf(b, "**%s removes %s.** ", subject, d.count(p.Removed))
	switch {
	case !isEmpty(p.Added):
		fmt.Fprintf(b, "It adds %s.\n\n", d.count(p.Added))
	case !isEmpty(p.AddedSuppressed):
		b.WriteString("It adds only suppressed vulnerabilities.\n\n")
	default:
		b.WriteString("The scan found no added vulnerabilities.\n\n")
	}
}

func isEmpty(set *candorv1alpha1.VulnerabilitySet) bool { return set == nil || set.Total == 0 }

// count returns a phrase such as "3 vulnerabilities (1 critical, 2 high), 1 with known exploits".
func (d Description) count(set *candorv1alpha1.VulnerabilitySet) string {
	if isEmpty(set) {
		return "no vulnerabilities"
	}
	text := fmt.Sprintf("%d vulnerabilities", set.Total)
	if set.Total == 1 {
		text = "1 vulnerability"
	}
	if d.OmitVulnerabilities {
		return text
	}
	if severities := findings.Brief(&candorv1alpha1.Evidence{BySeverity: set.BySeverity}); severities != "" {
		text += " (" + severities + ")"
	}
	if set.Exploited > 0 {
		text += fmt.Sprintf(", %d with known exploits", set.Exploited)
	}
	return text
}

// writeVulnerabilities writes the sets that the summary has not listed.
func (d Description) writeVulnerabilities(b *strings.Builder) {
	p := d.Update.Status.Offer()
	d.writeSet(b, "Removed", p.Removed)
	d.writeSet(b, "Remaining", p.Remaining)
	if !NeedsDraft(p) {
		d.writeSet(b, "Added", p.Added)
	}
	d.writeSet(b, "Added but suppressed", p.AddedSuppressed)
}

func (d Description) writeSet(b *strings.Builder, name string, set *candorv1alpha1.VulnerabilitySet) {
	if isEmpty(set) {
		return
	}
	fmt.Fprintf(b, "\n### %s vulnerabilities: %d\n", name, set.Total)
	if d.OmitVulnerabilities {
		return
	}
	s := set.BySeverity
	fmt.Fprintf(b, "\n%d critical, %d high, %d medium, %d low, %d unknown.", s.Critical, s.High, s.Medium, s.Low, s.Unknown)
	if set.Exploited > 0 { // zero can also mean that there was no exploit data
		fmt.Fprintf(b, " With known exploits: %d.", set.Exploited)
	}
	b.WriteString("\n\n")
	p := d.Update.Status.Offer()
	isInCluster := set == p.Removed || set == p.Remaining
	for _, v := range set.Top {
		b.WriteString("- " + describeVulnerability(v))
		if d.Page != "" && isInCluster {
			fmt.Fprintf(b, " ([workloads](%s))", d.Page.Vulnerability(v.ID))
		}
		b.WriteString("\n")
	}
	if more := int(set.Total) - len(set.Top); more > 0 {
		fmt.Fprintf(b, "- %d more\n", more)
	}
}

func describeVulnerability(v candorv1alpha1.Vulnerability) string {
	id := code(v.ID)
	if advisory := findings.AdvisoryURL(v.ID); advisory != "" {
		id = "[" + id + "](" + advisory + ")"
	}
	text := code(v.Severity) + " " + id
	if v.Package != "" {
		text += " in " + code(v.Package)
	}
	if v.Exploited {
		text += ", **exploited**"
	}
	return text
}

// writeLimits states what a scan does not show.
func (d Description) writeLimits(b *strings.Builder) {
	lists := "The lists contain only the vulnerabilities that the scanner reports. " + imageupdate.DescribeFilters(d.Update)
	fmt.Fprintf(b, "\n---\n\n%s A scan does not show that the application works with the new image.\n\n", strings.TrimSpace(lists))
}
