// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"slices"
	"strings"
)

// SortEntries sorts entries in place, most severe first, and returns the slice with duplicates removed. Entries that differ only in
// Message, Title, IsError, IsScored, Exception, Ecosystem, Part or File, which are not hashed, count as duplicates. The entry that is kept
// lists all of their files, and has an exception only if all of them do.
func SortEntries(entries []Entry) []Entry {
	slices.SortFunc(entries, func(a, b Entry) int {
		if order := cmp.Or(cmp.Compare(b.Rank, a.Rank), strings.Compare(a.ID, b.ID)); order != 0 { // cmp.Or evaluates all arguments
			return order
		}
		return cmp.Or(cmp.Compare(a.Package, b.Package),
			cmp.Compare(a.Installed, b.Installed), cmp.Compare(a.Fixed, b.Fixed), cmp.Compare(a.Source, b.Source),
			cmp.Compare(a.Exception, b.Exception),
			compareBools(a.IsError, b.IsError), cmp.Compare(a.Message, b.Message), compareBools(a.IsScored, b.IsScored),
			cmp.Compare(b.Ecosystem, a.Ecosystem),
			cmp.Compare(b.Part, a.Part), cmp.Compare(a.File, b.File), cmp.Compare(b.Title, a.Title))
	})
	return removeDuplicates(entries)
}

// compareBools orders false before true.
func compareBools(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	default:
		return -1
	}
}

// EntryKey identifies a problem across package versions, severities and spellings.
type EntryKey struct{ id, pkg string }

// Key returns e's key. An entry has the same key after it was stored in a Finding, if its ID is taken from the history.
func (e Entry) Key() EntryKey {
	return EntryKey{Truncate(CanonicalCheckID(e.ID), 256), Truncate(e.Package, 128)}
}

// MaxRanks returns the highest rank for each key in entries.
func MaxRanks(entries []Entry) map[EntryKey]Rank {
	ranks := make(map[EntryKey]Rank, len(entries))
	for _, e := range entries {
		ranks[e.Key()] = max(ranks[e.Key()], e.Rank)
	}
	return ranks
}

// MergeEntries returns the sorted union of two lists, without modifying them. For a problem that is in both lists, the result has the
// entries from preferred, unless other rates the problem as more severe.
func MergeEntries(preferred, other []Entry) []Entry {
	preferredRanks, otherRanks := MaxRanks(preferred), MaxRanks(other)
	merged := slices.DeleteFunc(slices.Clone(preferred), func(e Entry) bool { return otherRanks[e.Key()] > preferredRanks[e.Key()] })
	for _, e := range other {
		if rank, isKnown := preferredRanks[e.Key()]; !isKnown || otherRanks[e.Key()] > rank {
			merged = append(merged, e)
		}
	}
	return SortEntries(merged)
}

// CombineReports merges all reports about a workload into a single report. It replaces pod and ReplicaSet names in messages with the
// workload's name so that the result is stable across rollouts.
func CombineReports(id Identity, reports []Report) Report {
	combined := Report{Subject: Subject{Namespace: id.Namespace, Kind: id.Kind, Name: id.Name, Container: id.Container}}
	for _, report := range ApplyExceptions(id, reports) {
		if report.Subject == combined.Subject && (combined.Name == "" || report.Name < combined.Name) {
			combined.Name = report.Name
		}
		combined.IsPartial = combined.IsPartial || report.IsPartial
		combined.Passed = append(combined.Passed, report.Passed...)
		combined.Excepted = append(combined.Excepted, report.Excepted...)
		combined.SourcesWithPasses = append(combined.SourcesWithPasses, report.SourcesWithPasses...)
		for _, entry := range report.Entries {
			entry.Message = Truncate(strings.ReplaceAll(entry.Message, report.Subject.Name, id.Name), maxMessageBytes)
			combined.Entries = append(combined.Entries, entry)
		}
	}
	combined.Name = cmp.Or(combined.Name, id.Name)
	combined.Entries = SortEntries(combined.Entries)
	return combined
}

// ApplyExceptions returns reports in which a workload's exceptions also cover its revisions. Kyverno's admission skips
// ReplicaSets, so exceptions seldom name them, but its background scan reports on them. A Pod needs its own exception, as for admission.
func ApplyExceptions(id Identity, reports []Report) []Report {
	excepted := listExceptions(id, reports)
	if len(excepted) == 0 {
		return reports
	}

	reports = slices.Clone(reports)
	for i, report := range reports {
		if !report.isAbout(id) && report.Subject.Kind != "Pod" {
			reports[i].Entries = slices.DeleteFunc(slices.Clone(report.Entries), func(e Entry) bool { return slices.Contains(excepted, e.ID) })
		}
	}
	return reports
}

// listExceptions returns the IDs from which a workload is excepted. While the workload has no result for an ID, as when its report is
// recreated, the exceptions of its Pods apply.
func listExceptions(id Identity, reports []Report) []string {
	var own, ofPods []string
	for _, report := range reports {
		if report.Subject.Kind == "Pod" {
			ofPods = append(ofPods, report.Excepted...)
		}
	}

	for _, report := range reports {
		if report.isAbout(id) {
			own = append(own, report.Excepted...)
			ofPods = slices.DeleteFunc(ofPods, report.hasEvaluated)
		}
	}
	return append(own, ofPods...)
}

func (r Report) isAbout(id Identity) bool {
	return r.Subject.Kind == id.Kind && r.Subject.Name == id.Name
}

func (r Report) hasEvaluated(id string) bool {
	return slices.Contains(r.Passed, id) || slices.ContainsFunc(r.Entries, func(e Entry) bool { return e.ID == id })
}
