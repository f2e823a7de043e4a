// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// describeVerdict returns a comment on another tool's pull request. Its first line is enough to decide.
func (d Description) describeVerdict(c *candorv1alpha1.Candidate, s standing) string {
	var b strings.Builder
	fmt.Fprintf(&b, "**%s**", d.describeStep(c, s))
	if s.isMajor {
		b.WriteString(" It changes the major version.")
	}
	for _, sentence := range []string{d.describeEffect(c), d.describeAlternative(c, s), describeEarlyUpdate(c)} {
		if sentence != "" {
			b.WriteString(" " + sentence)
		}
	}
	b.WriteString("\n")
	d.writeSet(&b, "Added", c.Added, false)
	d.writeNotCompared(&b, c)
	if !imageupdate.IsUnpublished(c) {
		fmt.Fprintf(&b, "\n%s Candor has not checked the rest of this pull request.\n", d.describeScan(c))
	}
	return b.String() + "\n"
}

// describeStep returns the sentences that start a comment.
func (d Description) describeStep(c *candorv1alpha1.Candidate, s standing) string {
	own, a := d.describeOwnStep(c, s), s.alternative
	if a == nil {
		return cmp.Or(own, "Review and merge this pull request if its checks pass.")
	}
	version, order := code(a.candidate.Version()), "instead"
	if s.isMajor {
		order = "first"
	}
	if s.isVetoed { // the first sentence is about another image
		version = code(nameOf(d.Update, c) + " " + a.candidate.Version())
	}
	var other string
	switch {
	case a.url == "":
		other = "Candor proposes " + version + " " + order + "."
	case own == "" && a.candidate.Version() == c.Version():
		other = "Merge either this pull request or " + a.url + ", which sets the same version."
	case a.needsPerson:
		other = fmt.Sprintf("Review the trade-off %s (%s) %s.", a.url, version, order)
	default:
		other = fmt.Sprintf("Merge %s (%s) %s.", a.url, version, order)
	}
	return strings.TrimSpace(own + " " + other)
}

// describeOwnStep returns an empty string if nothing speaks against the pull request itself.
func (d Description) describeOwnStep(c *candorv1alpha1.Candidate, s standing) string {
	subject := code(s.objection.Name + " " + s.objection.Version)
	if s.isVetoed && s.objection.Name == nameOf(d.Update, c) {
		subject += " in another namespace"
	}
	switch s.objection.Objection {
	case imageupdate.ObjectionUnpublished:
		return "Do not merge this pull request: " + subject + " is not in the registry."
	case imageupdate.ObjectionRejected:
		return "Do not merge this pull request: Candor has rejected " + subject + "."
	case imageupdate.ObjectionNeedsCRDs:
		return "Do not merge this pull request unless it also updates the CRDs of " + subject + "."
	case imageupdate.ObjectionTooNew:
		return "Do not merge before " + s.objection.Until.Format(minuteLayout) + ", when " + subject + " reaches the minimum age."
	}
	switch {
	case s.isDeclined:
		return "Candor does not recommend this version, because a user has closed or reverted an earlier pull request for it."
	case s.objection.Objection == imageupdate.ObjectionTradeOff:
		return "Merge this pull request only if you accept the vulnerabilities that " + subject + " adds."
	case !c.Verdict.IsGain():
		return "This update is no fix."
	case s.isMajor:
		return "Read the release notes before you merge this pull request."
	default:
		return ""
	}
}

// describeEffect returns the result of the scan.
func (d Description) describeEffect(c *candorv1alpha1.Candidate) string {
	switch {
	case imageupdate.IsUnpublished(c):
		return "Check the tag. Publishers sometimes delete a faulty or malicious release."
	case c.Removed == nil, c.Reason == candorv1alpha1.UnknownEndOfLife: // the message names no vulnerability, because there was no comparison
		return code(c.Message)
	}
	added := "none"
	if !isEmpty(c.Added) {
		added = d.count(c.Added)
	} else if !isEmpty(c.AddedSuppressed) {
		added = "only suppressed ones"
	}
	text := fmt.Sprintf("%s removes %s, and adds %s.", d.nameUpdate(c), d.countAndName(c.Removed), added)
	if left := c.Remaining; left != nil && (left.Exploited > 0 || left.BySeverity.Critical > 0) {
		text += " It leaves " + d.countAndName(left) + "."
	}
	return text
}

// countAndName is like count, but also names the most urgent vulnerability.
func (d Description) countAndName(set *candorv1alpha1.VulnerabilitySet) string {
	switch {
	case d.OmitVulnerabilities || len(set.Top) == 0:
		return d.count(set)
	case set.Total == 1:
		return d.count(set) + ", " + code(set.Top[0].ID)
	default:
		return d.count(set) + ", including " + code(set.Top[0].ID)
	}
}

// describeAlternative lets a person compare the pull request with the update that Candor recommends.
func (d Description) describeAlternative(c *candorv1alpha1.Candidate, s standing) string {
	switch a := s.alternative; {
	case s.smaller != "":
		return code(s.smaller) + " is a smaller update that removes as many."
	case a == nil, a.candidate.Version() == c.Version():
		return ""
	default:
		return fmt.Sprintf("%s removes %s.", code(a.candidate.Version()), d.count(a.candidate.Removed))
	}
}

// describeEarlyUpdate names no exploit, because the repository can be public.
func describeEarlyUpdate(c *candorv1alpha1.Candidate) string {
	if !imageupdate.IsProposedEarly(c) {
		return ""
	}
	return "The image reaches the minimum age only on " + c.MinimumAgeTime.UTC().Format(minuteLayout) + ", but the update is too urgent to wait."
}

// describeScan dates the numbers, and names the images that they are about.
func (d Description) describeScan(c *candorv1alpha1.Candidate) string {
	const shortDigest = len("sha256:") + 12
	scanned := code(fmt.Sprintf("%s@%.*s", c.Tag, shortDigest, c.Digest))
	switch {
	case c.Chart != nil:
		scanned = "the chart's images"
	case len(c.Companions) > 0:
		scanned += " and " + code(imageupdate.NameCompanions(d.Update))
	}
	date := ""
	if !c.ScanTime.IsZero() {
		date = " on " + c.ScanTime.UTC().Format(time.DateOnly)
	}
	return fmt.Sprintf("The scan%s compared %s with %s.", date, scanned, code(runningVersion(d.Update)))
}
