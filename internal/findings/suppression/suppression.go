// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package suppression matches Suppressions, ClusterSuppressions and VEX statements against Findings and their entries. Functions that take
// Rules expect only those that apply in the Finding's namespace.
//
// All three kinds become one type of rule, so the controllers and the plugin agree about each entry. The kinds are separate only so that
// RBAC can distinguish them.
//
// Package types are part of spec.packages. An outdated CRD would drop a new selector field, and the Suppression would then match more.
package suppression

import (
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// maxNames and maxNameBytes limit the number and the total length of the names in evidence.suppressedBy.
const maxNames, maxNameBytes = 32, 5 * 253

// ForFinding returns the rule that applies to f as a whole, or nil if there is none. If several apply, it returns the first of those that
// expire last.
func ForFinding(rules Rules, f *candorv1alpha1.Finding, now time.Time) *Rule {
	var last *Rule
	for _, r := range rules.CoveringWhole(f, now) {
		if last == nil || !last.Expiration.IsZero() && (r.Expiration.IsZero() || r.Expiration.After(last.Expiration)) {
			last = r
		}
	}
	return last
}

// Match connects an entry to a rule that suppresses it.
type Match struct {
	// Entry is an index into the entries.
	Entry int
	Rule  *Rule
	// Statement is set only for a VEXSource. It points into the source's status.
	Statement *candorv1alpha1.VEXStatement
}

// MatchEntries returns each pair of an entry and an entry-level rule that suppresses it, in the order of the rules.
func MatchEntries(rules Rules, f *candorv1alpha1.Finding, entries []findings.Entry, now time.Time) []Match {
	return matchEntries(rules, f, entries, nil, now)
}

func matchEntries(rules Rules, f *candorv1alpha1.Finding, entries []findings.Entry, recorded Recorded, now time.Time) []Match {
	var matches []Match
	var sources []*Rule
	for _, r := range rules.Selecting(f, entries, now) {
		switch {
		case r.SelectsWholeFindings():
		case r.Source != nil:
			sources = append(sources, r)
		default:
			selector := newEntrySelector(r.Spec, f.Spec.Tracking.RenamedIDs)
			for j := range entries {
				if selector.matches(entries[j]) || recorded != nil && selector.needsPackage(entries[j]) && recorded(r, entries[j]) {
					matches = append(matches, Match{Entry: j, Rule: r})
				}
			}
		}
	}
	if len(sources) == 0 {
		return matches
	}
	matches = append(matches, matchStatements(sources, f, entries)...)
	if recorded != nil {
		matches = append(matches, matchRecorded(sources, entries, recorded)...)
	}
	return matches
}

// matchRecorded keeps the effect of VEXSources on the entries that have lost their package. The matches have no Statement.
func matchRecorded(sources []*Rule, entries []findings.Entry, recorded Recorded) []Match {
	var matches []Match
	for _, source := range sources {
		for i, entry := range entries {
			mayHide := entry.Exploit == nil || source.Source.Spec.AllowExploited
			if entry.Package == findings.Unnamed && mayHide && recorded(source, entry) {
				matches = append(matches, Match{Entry: i, Rule: source})
			}
		}
	}
	return matches
}

// EntryResult is the result of ForEntries.
type EntryResult struct {
	// Suppressed is the number of suppressed entries. Remaining contains the entries that are not suppressed.
	Suppressed int
	Remaining  []findings.Entry
	// Matches connects the suppressed entries to their rules.
	Matches []Match
	// Names holds the references of as many matching rules as fit in a Finding.
	Names []string
	// NextExpiration is the earliest expiration time among the matching rules. It is zero if none of them expires.
	NextExpiration time.Time
}

// ForEntries applies the scanner's exceptions and the entry-level rules to a Finding's entries.
func ForEntries(rules Rules, f *candorv1alpha1.Finding, entries []findings.Entry, now time.Time) EntryResult {
	return ForStoredEntries(rules, f, entries, nil, now)
}

// Recorded reports whether a Finding shows that a rule has suppressed an entry.
type Recorded func(*Rule, findings.Entry) bool

// ForStoredEntries is like ForEntries for entries that may have been read from a Finding, and so lack their package's type or name. For
// these, recorded decides whether a rule about packages matches.
func ForStoredEntries(rules Rules, f *candorv1alpha1.Finding, entries []findings.Entry, recorded Recorded, now time.Time) EntryResult {
	matches := append(MatchExceptions(entries), matchEntries(rules, f, entries, recorded, now)...)
	if len(matches) == 0 {
		return EntryResult{Remaining: entries}
	}
	result, isSuppressed, nameBytes := EntryResult{Remaining: []findings.Entry{}, Matches: matches}, make([]bool, len(entries)), 0
	isNamed := map[*Rule]bool{}
	for _, m := range matches {
		isSuppressed[m.Entry] = true
		if isNamed[m.Rule] {
			continue
		}
		isNamed[m.Rule] = true
		result.NextExpiration = findings.Earliest(result.NextExpiration, m.Rule.Expiration)
		if nameBytes += len(m.Rule.Reference()); nameBytes <= maxNameBytes && len(result.Names) < maxNames {
			result.Names = append(result.Names, m.Rule.Reference())
		}
	}
	result.Remaining = slices.Grow(result.Remaining, len(entries))
	for i := range entries {
		if !isSuppressed[i] {
			result.Remaining = append(result.Remaining, entries[i])
		}
	}
	result.Suppressed = len(entries) - len(result.Remaining)
	return result
}

// StillApply reports whether all rules that f's evidence names are still active and select f. It also returns the earliest expiration time
// among them, which is zero if none of them expires.
func StillApply(rules Rules, f *candorv1alpha1.Finding, now time.Time) (bool, time.Time) {
	var next time.Time
	s := subject{finding: f}
	for _, reference := range f.Spec.Evidence.SuppressedBy {
		r := rules.Find(reference)
		if r == nil || !r.IsActive(now) || !s.isSelectedBy(r) {
			return false, time.Time{}
		}
		next = findings.Earliest(next, r.Expiration)
	}
	return true, next
}

// FormatUntil returns " until TIME", or an empty string if t is zero.
func FormatUntil(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return " until " + t.UTC().Format(time.RFC3339)
}
