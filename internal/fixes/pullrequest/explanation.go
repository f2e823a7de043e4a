// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"strings"

	"github.com/candor-dev/candor/internal/findings/explanation/passage"
)

// writeExplanation writes the model's passage as code, so that it cannot link, mention anyone or run a quick action.
func (d Description) writeExplanation(b *strings.Builder) {
	if d.Explanation == "" || d.OmitVulnerabilities {
		return
	}
	text := strings.ReplaceAll(d.Explanation, "#", "# ") // a body can become a commit message, in which "closes #1" works even in code
	fmt.Fprintf(b, "\n### Risk of the running image\n\n%s: %s\n", passage.Label, code(text))
}
