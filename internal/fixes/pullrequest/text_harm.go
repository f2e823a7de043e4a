// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// writeHarms lists the resources that c harms, if there are any.
func writeHarms(b *strings.Builder, c *candorv1alpha1.Candidate) {
	if !imageupdate.IsHarmful(c) {
		return
	}

	fmt.Fprintf(b, "\n**Chart %s harms these resources:**\n\n", code(c.Chart.Name+" "+c.Chart.Version))
	for _, harm := range c.Chart.Harms {
		fmt.Fprintf(b, "- It %s.\n", imageupdate.DescribeHarm(harm, code))
	}
	if omitted := int(c.Chart.OmittedHarms); omitted > 0 {
		fmt.Fprintf(b, "- It harms %s.\n", findings.FormatCount(omitted, "more resource"))
	}
	fmt.Fprintf(b, "\n%s\n", imageupdate.AdviseOnHarm(c))
}

// listHarms is like writeHarms for the start of a comment.
func listHarms(c *candorv1alpha1.Candidate) string {
	var b strings.Builder
	writeHarms(&b, c)
	return strings.TrimLeft(b.String()+"\n", "\n")
}
