// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"cmp"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
)

// ListedEntries returns the entries in a Finding's evidence.top. It completes their truncated IDs and their exceptions from the history.
func ListedEntries(spec *candorv1alpha1.FindingSpec) []findings.Entry {
	entries := findings.StoredEntries(spec.Evidence.Top)
	history.RestoreExceptions(entries, spec)
	if !slices.ContainsFunc(entries, func(e findings.Entry) bool { return strings.HasSuffix(e.ID, "…") }) {
		return entries
	}

	// The rules of a policy with a long name start alike, so only the order of the entries tells them apart.
	items := history.Latest(spec)
	slices.SortFunc(items, func(a, b history.Item) int { return cmp.Or(cmp.Compare(b.Rank(), a.Rank()), cmp.Compare(a.ID, b.ID)) })
	byStart := map[string][]string{}
	for _, item := range items {
		start := findings.TruncateEntry(findings.Entry{ID: item.ID}).ID
		byStart[start] = append(byStart[start], item.ID)
	}

	for i, e := range entries {
		ids := byStart[e.ID]
		if len(ids) > 0 {
			entries[i].ID = ids[0]
		}
		if len(ids) > 1 {
			byStart[e.ID] = ids[1:]
		}
	}
	return entries
}
