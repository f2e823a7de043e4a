// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// Identify returns a text that changes with the version and the images that a candidate deploys.
func Identify(c *candorv1alpha1.Candidate) string {
	if c.Chart != nil {
		return c.Chart.Version + "@" + Hash(c.Chart.CurrentVersion, c.Chart.Images)
	}
	if len(c.Companions) > 0 {
		return c.Tag + "@" + Hash(c.Digest, c.Companions)
	}
	return c.Tag + "@" + c.Digest
}

func chartTitle(chart *candorv1alpha1.ChartUpdate) string {
	return fmt.Sprintf("Update chart %.60s to %.80s", plain(chart.Name), plain(chart.Version))
}

// writeChartChange is like writeImageChange. Its text does not depend on which ImageUpdate of the release opens the pull request.
func (d Description) writeChartChange(b *strings.Builder, chart *candorv1alpha1.ChartUpdate) {
	fmt.Fprintf(b, "The cluster's scanner compared the images of two versions of the chart %s.\n\n- Running: %s\n- Proposed: %s\n- Repository: %s\n",
		code(chart.Name), code(chart.CurrentVersion), code(chart.Version), code(chart.Repository))
	writeRelease(b, d.Update)
	d.writePlace(b)
	writeHarms(b, d.Update.Status.Offer())
	writeLargeSteps(b, d.Update)
	b.WriteString("\nCandor rendered the release before and after this change. These images change:\n\n")
	for _, change := range chart.Images {
		from, to := imageupdate.DescribeImage(change.From), imageupdate.DescribeImage(change.To)
		if from == to {
			from, to = imageupdate.Reference(change.From), imageupdate.Reference(change.To)
		}
		fmt.Fprintf(b, "- %s → %s\n", code(from), code(to))
	}
	b.WriteString("\n**Other resources can change too**, including CRDs and the images that an operator starts. Read the chart's release notes.\n")
	if !d.Edit.IsVerified {
		b.WriteString("\n**This change was not verified**, because a plugin or a build comes between these files and the cluster. " +
			"Check that the release uses the changed value.\n")
	}
	d.writeNotCompared(b, d.Update.Status.Offer())
}

func (d Description) writeNotCompared(b *strings.Builder, c *candorv1alpha1.Candidate) {
	if limit := imageupdate.NotCompared(c); limit != "" {
		fmt.Fprintf(b, "\n**Not compared:** %s\n", code(limit))
	}
}
