// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// maxListedNames is the maximum number of IDs or workloads that a row of a table names.
const maxListedNames = 3

// Changes that only a timeline shows.
const (
	changeDetected         candorv1alpha1.Change = "Detected"
	changeSuppressed       candorv1alpha1.Change = "Suppressed"
	changeSuppressionEnded candorv1alpha1.Change = "SuppressionEnded"
)

// TimelineEntry lists the IDs of a Finding that had the same change at the same time.
type TimelineEntry struct {
	Time metav1.Time `json:"time"`
	// Change is the outcome for IDs that were closed without being fixed.
	Change candorv1alpha1.Change `json:"change"`
	// IDs starts with the exploited IDs, followed by the most severe.
	IDs []string `json:"ids"`
	// FixedBy is the image that brought a fix, if the history has it.
	FixedBy string `json:"fixedBy,omitempty"`
}

// Timeline returns the recorded changes to f's IDs, oldest first, for `kubectl candor why` and the page of a Finding. It is not a complete
// log: an item of the history contributes only its latest return or escalation, and only the latest start or end of a suppression.
func Timeline(f *candorv1alpha1.Finding) []TimelineEntry {
	type moment struct {
		time    int64
		change  candorv1alpha1.Change
		fixedBy string
	}
	changed := map[moment][]history.Item{}
	add := func(item history.Item, change candorv1alpha1.Change, t metav1.Time) {
		if t.IsZero() {
			return
		}
		m := moment{time: t.Unix(), change: change}
		if change == candorv1alpha1.ChangeFixed {
			m.fixedBy = item.FixedBy
		}
		changed[m] = append(changed[m], item)
	}
	for _, item := range slices.Concat(history.OpenEntries(f.Spec.History), history.ClosedEntries(f.Spec.History)) {
		for change, t := range changesOf(item) {
			add(item, change, t)
		}
		if before, isKnown := item.BeforeReturn(); isKnown {
			add(item, closingOf(before), before.ClosedTime)
		}
	}
	timeline := make([]TimelineEntry, 0, len(changed))
	for m, items := range changed {
		timeline = append(timeline, TimelineEntry{metav1.Unix(m.time, 0), m.change, sortIDs(f, items), m.fixedBy})
	}
	slices.SortFunc(timeline, func(a, b TimelineEntry) int {
		return cmp.Or(a.Time.Compare(b.Time.Time), cmp.Compare(a.Change, b.Change), cmp.Compare(a.FixedBy, b.FixedBy))
	})
	return timeline
}

// changesOf returns the time of each change to an item. The time is zero for a change that has not happened.
func changesOf(item history.Item) map[candorv1alpha1.Change]metav1.Time {
	changes := map[candorv1alpha1.Change]metav1.Time{candorv1alpha1.ChangeFixAvailable: item.FixAvailableTime}
	// An ID that returns long after its fix gets a new FirstSeenTime. That moment is shown only as its return.
	if item.Change != candorv1alpha1.ChangeReturned || item.FirstSeenTime.Before(&item.ChangeTime) {
		changes[changeDetected] = item.FirstSeenTime
	}
	// The change New would repeat the detection.
	if item.Change != candorv1alpha1.ChangeNew {
		changes[item.Change] = item.ChangeTime
	}
	// SuppressionTime is the time when Suppressed last changed, in either direction.
	if item.Suppressed {
		changes[changeSuppressed] = item.SuppressionTime
	} else {
		changes[changeSuppressionEnded] = item.SuppressionTime
	}
	changes[closingOf(item)] = item.ClosedTime
	return changes
}

func closingOf(item history.Item) candorv1alpha1.Change {
	if item.IsFixed() {
		return candorv1alpha1.ChangeFixed
	}
	return candorv1alpha1.Change(item.Outcome)
}

// sortIDs returns the IDs of f's items: exploited first, then by severity, and then the CVEs of recent years.
func sortIDs(f *candorv1alpha1.Finding, items []history.Item) []string {
	// A closed ID records its exploit in the history. For an open ID, only the evidence does.
	inEvidence := exploitedIDs(f)
	isExploited := func(item history.Item) bool { return item.Exploited || inEvidence.Has(item.ID) }

	slices.SortFunc(items, func(a, b history.Item) int {
		return cmp.Or(trueFirst(isExploited(a), isExploited(b)), cmp.Compare(b.Rank(), a.Rank()), cmp.Compare(b.ID, a.ID))
	})
	ids := make([]string, len(items))
	for i, item := range items {
		ids[i] = item.ID
	}
	return ids
}

func exploitedIDs(f *candorv1alpha1.Finding) sets.Set[string] {
	ids := sets.New[string]()
	if f.Spec.Evidence != nil {
		for _, v := range f.Spec.Evidence.Exploited {
			ids.Insert(v.ID)
		}
	}
	return ids
}

// DueFirst returns the open IDs whose deadline is the Finding's due time, most urgent first. The result is empty if the history omits
// those IDs, or if neither the Finding nor h.Policies has the deadlines.
func (h *History) DueFirst() []string {
	f := h.Finding
	if f.Status.DueTime.IsZero() || !verify.IsOpen(f.Status.VerificationOutcome) || f.Spec.History == nil {
		return []string{}
	}
	var items []history.Item
	for _, r := range ListRecords(f, h.Policies) {
		if r.Outcome == "" && r.Deadline.Due.Equal(f.Status.DueTime.Time) {
			for _, id := range r.IDs {
				items = append(items, history.Item{ID: id, EntryDates: candorv1alpha1.EntryDates{Severity: r.Rank.Severity(), Exploited: r.IsExploited}})
			}
		}
	}
	return sortIDs(f, items)
}

// DescribeHistoryGaps returns warnings about the Findings whose history omits IDs, and about open Findings that have no history.
func DescribeHistoryGaps(list ...candorv1alpha1.Finding) []string {
	var truncated, missing []string
	omitted := 0
	for i := range list {
		f := &list[i]
		switch h, name := f.Spec.History, f.Namespace+"/"+f.Name; {
		case h == nil && f.Spec.Evidence != nil && verify.IsOpen(outcomeOf(f)):
			missing = append(missing, name)
		case h != nil && h.Omitted > 0:
			truncated, omitted = append(truncated, name), omitted+int(h.Omitted)
		}
	}
	warnings := []string{}
	if n := len(truncated); n > 0 {
		warnings = append(warnings, fmt.Sprintf(
			"The history of Finding %s%s is at its size limit, and omits %s as well as fixed IDs. To reduce its size, raise minSeverity.",
			slices.Min(truncated), formatOmitted(n-1), findings.FormatCount(omitted, "open ID")))
	}
	if n := len(missing); n > 0 {
		warnings = append(warnings, fmt.Sprintf(
			"Candor has not recorded a history for Finding %s%s. Check that the manager and its CRDs are up to date.",
			slices.Min(missing), formatOmitted(n-1)))
	}
	return warnings
}

// FormatNames returns a text such as "a, b, c and 2 more".
func FormatNames(names []string) string {
	listed := min(len(names), maxListedNames)
	return strings.Join(names[:listed], ", ") + formatOmitted(len(names)-listed)
}
