// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleet

import (
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/formats/errortext"
)

// KeepStoredIDs returns the report with the IDs that a Finding, which must have evidence, already uses for the same errors. Before version
// 0.6.0, an error's ID and the summary included its position.
func KeepStoredIDs(report findings.Report, stored *candorv1alpha1.FindingSpec) findings.Report {
	unreported := slices.DeleteFunc(findings.StoredEntries(stored.Evidence.Top), func(old findings.Entry) bool {
		return slices.ContainsFunc(report.Entries, func(e findings.Entry) bool { return e.ID == old.ID })
	})
	var entries []findings.Entry
	for _, e := range report.Entries {
		same := slices.DeleteFunc(slices.Clone(unreported), func(old findings.Entry) bool { return !isSameError(old.Message, e.Message) })
		if len(same) == 0 {
			entries = append(entries, e)
		}
		entries = append(entries, same...)
	}
	report.Entries, report.Content = findings.SortEntries(entries), findings.Content{}
	if (findings.Evidence{Entries: report.Entries}).Matches(stored.Evidence) {
		report.Summary = stored.Summary
	}
	return report
}

// isSameError compares a stored message, which can be truncated within a position, with a reported one.
func isSameError(stored, reported string) bool {
	start, isTruncated := strings.CutSuffix(errortext.WithoutPositions(stored), "…")
	if isTruncated {
		return strings.HasPrefix(reported, strings.TrimRight(start, "0123456789:"))
	}
	return start == reported
}
