// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/inspect/triage"
)

// entryLabels holds the words that select a Finding's IDs by their severity or state. They match no other text, because "open" is also a
// part of openssl, and "low" of "buffer overflow".
var entryLabels = []string{"critical", "high", "medium", "low", "unknown", "exploited", "open", "overdue", "suppressed", "fixed", "closed"}

// matchEntries returns a function that reports whether the filter of a Finding's page matches the row of an ID.
func (v *view) matchEntries() func(*triage.Detail) bool {
	type alternative struct {
		labels []string
		rest   triage.Query
	}

	var alternatives []alternative
	for text := range strings.SplitSeq(v.Search, ",") {
		var labels, rest []string
		for word := range strings.FieldsSeq(text) {
			if label := strings.ToLower(word); slices.Contains(entryLabels, label) {
				labels = append(labels, label)
			} else {
				rest = append(rest, word)
			}
		}
		if len(labels)+len(rest) > 0 {
			alternatives = append(alternatives, alternative{labels, v.parseQuery(strings.Join(rest, " "))})
		}
	}

	return func(d *triage.Detail) bool {
		return len(alternatives) == 0 || slices.ContainsFunc(alternatives, func(a alternative) bool {
			own := v.listLabels(d)
			lacksLabel := slices.ContainsFunc(a.labels, func(label string) bool { return !slices.Contains(own, label) })
			return !lacksLabel && a.rest.InText(v.listTexts(d)...).MatchesDetail(d)
		})
	}
}

// listLabels returns lowercase words that include the entryLabels of an ID. As on all pages, an overdue or last known ID is open too.
func (v *view) listLabels(d *triage.Detail) []string {
	labels := strings.Fields(strings.ToLower(severityOf(d.Rank) + " " + splitWords(d.State(v.Now))))
	for label, applies := range map[string]bool{
		"exploited": d.IsExploited, "open": d.IsOpenAt(v.Now), "overdue": d.IsOverdueAt(v.Now), "suppressed": d.Suppressed, "closed": !d.IsCurrent(),
	} {
		if applies {
			labels = append(labels, label)
		}
	}
	return labels
}

// listTexts returns the texts in the row of an ID that a Query does not search by itself.
func (v *view) listTexts(d *triage.Detail) []string {
	texts := []string{splitWords(d.State(v.Now)), d.FixedBy, v.Advisory(d.ID).Title}
	if d.IsLastKnown {
		texts = append(texts, "last known")
	}
	if d.NoFix && d.IsCurrent() {
		texts = append(texts, "no fix available")
	}
	for _, e := range d.Entries {
		texts = append(texts, e.Fixed, e.File, e.Message)
	}
	for _, decision := range d.Decisions {
		texts = append(texts, decision.Source, decision.Reason)
	}
	return texts
}
