// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// KeepUnmergedFingerprint is like KeepFingerprint for a Finding in which an earlier version has counted a report's MergedRows as entries.
// selected holds the entries of desired, and isSelected applies the policies.
func KeepUnmergedFingerprint(current, desired *candorv1alpha1.FindingSpec, selected, mergedRows []Entry, isSelected func(Entry) bool) {
	stored, latest := current.Evidence, desired.Evidence
	if len(mergedRows) == 0 || stored == nil || stored.Total <= latest.Total || stored.Artifact.Repository != latest.Artifact.Repository {
		return
	}
	rows := slices.Clone(selected)
	for _, row := range mergedRows {
		if i := slices.IndexFunc(selected, func(e Entry) bool { return e.ID == row.ID }); i >= 0 {
			row.Exploit, row.EPSSPercentile = selected[i].Exploit, selected[i].EPSSPercentile
		}
		if isSelected(row) {
			rows = append(rows, row)
		}
	}
	if current.Severity == desired.Severity && (Evidence{Entries: SortEntries(rows)}).Matches(stored) {
		latest.CanonicalDigest = cmp.Or(latest.CanonicalDigest, latest.Digest)
		latest.Digest = stored.Digest
		desired.Summary = current.Summary
	}
}
