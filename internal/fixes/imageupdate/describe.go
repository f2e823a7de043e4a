// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"path"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Describe returns a sentence about u's proposal, such as "nginx 1.27.1 → 1.27.5 removes 31 vulnerabilities, 2 of them exploited, and adds
// none." The proposal must be set.
func Describe(u *candorv1alpha1.ImageUpdate) string {
	image, proposal := u.Spec.Image, u.Status.Proposal
	if proposal.Chart != nil {
		return describeChart(proposal)
	}
	name := path.Base(image.Repository) + " " + image.Tag
	if proposal.Tag == image.Tag {
		return fmt.Sprintf("%s was pushed again. The new image, %s, %s.", name, proposal.Digest, DescribeEffect(proposal))
	}
	text := fmt.Sprintf("%s → %s %s.", name, proposal.Tag, DescribeEffect(proposal))
	if proposal.RunningIn != "" {
		text += fmt.Sprintf(" %s already runs it, but the two images were scanned separately.", proposal.RunningIn)
	}
	return text
}

// DescribeEffect returns a phrase such as "removes 31 vulnerabilities, 2 of them exploited, and adds none".
func DescribeEffect(c *candorv1alpha1.Candidate) string {
	removed, added := ptr.Deref(c.Removed, candorv1alpha1.VulnerabilitySet{}), ptr.Deref(c.Added, candorv1alpha1.VulnerabilitySet{})
	text := fmt.Sprintf("removes %d vulnerabilities", removed.Total)
	switch {
	case removed.Total == 1 && removed.Exploited == 1:
		text = "removes 1 exploited vulnerability"
	case removed.Total == 1:
		text = "removes 1 vulnerability"
	case removed.Exploited > 0:
		text += fmt.Sprintf(", %d of them exploited,", removed.Exploited)
	}
	if added.Total == 0 {
		return text + " and adds none"
	}
	return fmt.Sprintf("%s and adds %d (%s)", text, added.Total, findings.Brief(&candorv1alpha1.Evidence{BySeverity: added.BySeverity}))
}

func describeVulnerability(v candorv1alpha1.Vulnerability) string {
	if v.Exploited {
		return fmt.Sprintf("%s (%s, exploited)", v.ID, v.Severity)
	}
	return fmt.Sprintf("%s (%s)", v.ID, v.Severity)
}
