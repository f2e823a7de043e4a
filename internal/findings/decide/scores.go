// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"net/url"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// HoldScores gives each vulnerability without a severity the highest rating that its score has had, in entries or in a Finding's spec.
// Trivy Operator takes the score from a random vendor for each package and scan, which would keep changing the fingerprint.
// HoldScores does not modify entries.
func HoldScores(entries []findings.Entry, filter policy.Filter, spec *candorv1alpha1.FindingSpec) []findings.Entry {
	highest := highestScores(spec.Tracking.ScoredRatings, entries)
	isLowered := func(e findings.Entry) bool {
		lacksSeverity := e.IsScored || e.Rank == findings.Unknown
		return lacksSeverity && e.Rank < findings.RankOf(highest[e.ID])
	}
	if len(highest) == 0 || !slices.ContainsFunc(entries, isLowered) {
		return entries
	}
	if filter.Select(entries).Matches(spec.Evidence) { // earlier versions held no scores, and their fingerprints must stay
		return entries
	}
	held := slices.Clone(entries)
	for i, e := range held {
		if isLowered(e) {
			held[i].Rank = findings.RankOf(highest[e.ID])
			held[i].IsScored = true
		}
	}
	return findings.SortEntries(held)
}

// trackScores sets next.Tracking.ScoredRatings.
func trackScores(next *candorv1alpha1.FindingSpec, v verdict) {
	kept := ""
	if v.closeAs == nil { // the IDs that the reports lack stay open
		kept = next.Tracking.ScoredRatings
	}
	next.Tracking.ScoredRatings = encodeByID(highestScores(kept, v.entries.Entries))
}

// highestScores maps each ID to the highest severity that a score gives it in spec.tracking.scoredRatings or in the entries.
func highestScores(recorded string, entries []findings.Entry) map[string]string {
	highest := map[string]string{}
	values, _ := url.ParseQuery(recorded)
	for id := range values {
		highest[id] = values.Get(id)
	}
	for _, e := range entries {
		if e.IsScored {
			highest[e.ID] = max(e.Rank, findings.RankOf(highest[e.ID])).String()
		}
	}
	return highest
}
