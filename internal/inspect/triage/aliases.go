// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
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

// HasOnlyCVEs reports whether every vulnerability in the reports and the Findings has a CVE ID. A search for a CVE then needs no aliases,
// because one CVE never replaces another. It requires Prepare, and a Search without Keep.
func (s *Search) HasOnlyCVEs() bool {
	isOther := func(e findings.Entry) bool { return isVulnerability(e) && !isCVE(e.ID) }
	for i := range s.index.reported {
		for _, image := range s.index.reported[i].images {
			if slices.ContainsFunc(image.entries, isOther) {
				return false
			}
		}
	}

	for i := range s.index.allFindings {
		f := &s.index.allFindings[i]
		if slices.ContainsFunc(findings.StoredEntries(cmp.Or(f.Spec.Evidence, &candorv1alpha1.Evidence{}).Top), isOther) {
			return false
		}
		if f.Spec.History == nil || !CanHaveCVEs(f) {
			continue
		}
		for item := range history.Items(slices.Concat(f.Spec.History.Open, f.Spec.History.Closed)) {
			if !isCVE(item.ID) {
				return false
			}
		}
	}
	return true
}
