// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"regexp"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/obstacle"
)

// obstacleLine cannot match text from a report, which never starts a line.
var obstacleLine = regexp.MustCompile(`(?m)^<!-- candor obstacle \S* -->`)

// obstacleMarker is empty if there is no obstacle.
func obstacleMarker(u *candorv1alpha1.ImageUpdate) string {
	if o := obstacle.Of(u); o != nil {
		return "<!-- candor obstacle " + Hash(o) + " -->"
	}
	return ""
}

// HasOutdatedNotes reports whether the body of Candor's own pull request differs from the ImageUpdate's status in what no scan decides: the
// obstacle, the objections, who merges, or the rollout in another namespace.
func HasOutdatedNotes(f Facts, body string) bool {
	u, r := f.Update, f.Record
	own, _ := splitBody(body)
	lacksNews := lacksRunning(u, &r, own) || lacksCorrection(u, &r, own)
	hasOtherMerger := mergerLine.FindString(own) != mergerMarker(r.MergePlan, f.Settings.Merge)
	return obstacleLine.FindString(own) != obstacleMarker(u) || hasOutdatedObjections(u, &r, own) || lacksNews || hasOtherMerger
}

func (f Facts) mustReviseNotes() bool {
	return !f.IsAudit && HasOutdatedNotes(f, f.Pull.Body)
}

// writeRollout warns about the workloads that a merge may not reach.
func (d Description) writeRollout(b *strings.Builder) {
	if len(d.Edit.Unreached) > 0 {
		fmt.Fprintf(b, "\n**These workloads can keep the running image**, because no rendering shows that this change reaches them: %s\n",
			describeWorkloads(d.Edit.Unreached))
	}
	if o := obstacle.Of(d.Update); o != nil {
		advice := obstacle.BeforeMerge(o)
		fmt.Fprintf(b, "\n**%s** %s %s.\n\n%s\n", advice.Cause, advice.Lead, code(advice.Command), obstacleMarker(d.Update))
	}
}
