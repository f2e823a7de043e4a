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

// lacksSeverity reports whether the scanner gave an entry no severity. The manager then takes one from a policy, or from the highest score
// so far (IsScored). A check that could not be evaluated (IsError) gets none.
func lacksSeverity(e findings.Entry) bool {
	if e.IsError {
		return false
	}
	return e.Rank == findings.Unknown || e.IsScored
}

// withRecordedRanks gives the entries without a severity the one that f records for their IDs. It does not modify entries. f can be nil.
// Searches and upgrade plans use it to show the same severity as the Finding. An ID that f does not record keeps the report's Rank.
func withRecordedRanks(entries []findings.Entry, f *candorv1alpha1.Finding) []findings.Entry {
	if f == nil || !slices.ContainsFunc(entries, lacksSeverity) {
		return entries
	}

	recorded := map[string]findings.Rank{}
	for _, item := range history.Latest(&f.Spec) {
		recorded[history.Key(item.ID)] = item.Rank()
	}

	rated := slices.Clone(entries)
	for i, e := range rated {
		if lacksSeverity(e) {
			rated[i].Rank = cmp.Or(recorded[history.Key(e.ID)], e.Rank)
		}
	}
	return rated
}
