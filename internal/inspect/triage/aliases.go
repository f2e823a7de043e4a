// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Aliases holds the pairs of IDs that Findings have recorded for one advisory, such as a GHSA ID and the CVE ID that replaced it. The
// scanner rescans each workload on its own schedule, so some reports have one ID while others have the other.
type Aliases map[candorv1alpha1.RenamedID]struct{}

// AddFindings adds the pairs that the Findings have recorded.
func (a Aliases) AddFindings(list ...candorv1alpha1.Finding) {
	for i := range list {
		for _, pair := range list[i].Spec.Tracking.RenamedIDs {
			a[pair] = struct{}{}
		}
	}
}

// Of returns the sorted other IDs of an advisory. One CVE is never an alias of another, even if both have replaced the same ID.
func (a Aliases) Of(id string) []string {
	var aliases []string
	for pair := range a {
		if findings.SameID(pair.FormerID, id) {
			aliases = AddName(aliases, pair.ID)
		}
	}

	current := append(slices.Clone(aliases), id)
	for pair := range a {
		if ContainsID(current, pair.ID) && !findings.SameID(pair.FormerID, id) {
			aliases = AddName(aliases, pair.FormerID)
		}
	}
	return aliases
}

// ListIDs returns an ID together with its aliases, and starts with one for which it returns the same IDs. That is the advisory's CVE ID,
// unless it has none or several.
func (a Aliases) ListIDs(id string) []string {
	ids := append([]string{id}, a.Of(id)...)
	isAnyCVE := func(id string) bool { return isCVE(findings.NormalizeID(id)) }

	i := slices.IndexFunc(ids, isAnyCVE)
	if i > 0 && !slices.ContainsFunc(ids[i+1:], isAnyCVE) {
		ids[0], ids[i] = ids[i], ids[0]
	}
	return ids
}

// ContainsID reports whether a list has any spelling of an ID.
func ContainsID(ids []string, id string) bool {
	return slices.ContainsFunc(ids, func(listed string) bool { return findings.SameID(listed, id) })
}
