// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"regexp"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/merge"
	"github.com/candor-dev/candor/internal/fixes/staging"
)

// mergerLine cannot match text from a report, which never starts a line.
var mergerLine = regexp.MustCompile(`(?m)^<!-- candor merger \S* -->`)

// mergerMarker is the same for all of Candor's waits, so that they cost no edit. Another schedule changes it, because the stated time
// can then be wrong. It is empty without a plan or a policy.
func mergerMarker(plan *candorv1alpha1.MergePlan, policy *candorv1alpha1.MergePolicy) string {
	switch {
	case plan == nil || policy == nil:
		return ""
	case plan.IsByCandor():
		return "<!-- candor merger Candor-" + Hash(policy.Schedule, policy.TimeZone) + " -->"
	default:
		return "<!-- candor merger " + string(plan.Reason) + " -->"
	}
}

// writeMerger states who merges, and what stops Candor.
func (d Description) writeMerger(b *strings.Builder) {
	record := recordOf(d.Update)
	plan := record.MergePlan

	switch {
	case plan == nil:
		return
	case plan.IsByCandor():
		b.WriteString("**Candor merges this pull request itself**, within the policy's schedule and after the checks and any required review")
		if plan.EarliestTime.IsZero() {
			b.WriteString(", at the earliest two minutes after its commit")
		} else {
			b.WriteString(", at the earliest at " + plan.EarliestTime.UTC().Format(imageupdate.MinuteLayout))
		}
		b.WriteString(". To stop that, request changes, make it a draft, or close it. A comment does not stop it.")
	default:
		b.WriteString("**A person must merge this pull request**, because " + merge.Explain(plan) + ".")
		if hold := merge.ExplainHold(&record); hold != "" {
			b.WriteString(" " + code(hold))
		}
	}
	b.WriteString("\n\n" + mergerMarker(plan, d.Merge) + "\n\n")
}

// EvidenceMarker ends the result of EvidenceComment.
const EvidenceMarker = "<!-- candor merge evidence -->"

// EvidenceComment returns the comment that precedes the request to merge. It stays true if the server refuses.
func EvidenceComment(f Facts, head string) string {
	evidence := []string{"No check has reported on it within an hour."}
	if f.Record.Checks.Passed {
		evidence = []string{"Its checks have passed."}
	}

	evidence = append(evidence,
		"No reviewer has requested changes, and the server's rules are met without a bypass.",
		"Candor has rendered the change on commit "+code(head)+" of the base branch.",
		"The scan is from "+f.own().ScanTime.UTC().Format(imageupdate.MinuteLayout)+".",
	)
	if f.Surroundings.Settings.IsStaging {
		evidence = append(evidence, "The namespace is staging.")
	} else {
		evidence = append(evidence, staging.DescribeRunning(f.own()), "Candor has just read staging and the tag again.")
	}

	return fmt.Sprintf("Commit %s meets the conditions for an automatic merge.\n\n- %s\n\n%s",
		code(f.Record.Commit), strings.Join(evidence, "\n- "), EvidenceMarker)
}
