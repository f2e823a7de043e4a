// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// observePolicyGap records when the lack of a policy closes a workload's IDs, and when a policy returns.
func (s *simulation) observePolicyGap(w *workload) {
	now, last := s.clock.Now(), len(w.policyGaps)-1
	switch isInGap := last >= 0 && w.policyGaps[last].end.Equal(forever); {
	case s.isPaused && !isInGap && w.hasRecord((*record).isOpen):
		w.policyGaps = append(w.policyGaps, pause{now, forever})
	case s.isPaused, !isInGap:
	case now.Sub(w.policyGaps[last].start) < history.MinGap:
		w.policyGaps = w.policyGaps[:last]
	default:
		w.policyGaps[last].end = now
	}
}

func (w *workload) hasRecord(matches func(*record) bool) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(w.records)), matches)
}

// listVanished returns the Findings that have no open ID, and one that has vanished without a fix.
func (s *simulation) listVanished() sets.Set[string] {
	names := sets.New[string]()
	for _, w := range s.workloads {
		if !w.hasRecord((*record).isOpen) && w.hasRecord(func(r *record) bool { return r.hasVanished }) {
			names.Insert(w.key.String())
		}
	}
	return names
}

// listPolicyGaps returns the namespaces that lacked a policy in a period, and those for which a joined gap can cover it.
func (s *simulation) listPolicyGaps(period triage.Period) (certain, possible sets.Set[string]) {
	overlaps := func(gap pause) bool { return !gap.start.After(period.Until) && gap.end.After(period.Since) }
	certain, possible = sets.New[string](), sets.New[string]()
	for _, w := range s.workloads {
		gaps := w.policyGaps
		if slices.ContainsFunc(gaps, overlaps) {
			certain.Insert(w.namespace)
		}
		if len(gaps) > history.MaxGaps && overlaps(pause{gaps[0].start, gaps[len(gaps)-1].end}) {
			possible.Insert(w.namespace)
		}
	}
	return certain, possible.Union(certain)
}

// compareWarnings reports each warning that the model has no cause for, and each gap in the policy that no warning names.
func (s *simulation) compareWarnings(e pendingExport, warnings []string, differ func(format string, values ...any)) {
	certain, possible := s.listPolicyGaps(e.period)
	for _, warning := range warnings {
		namespaces := findNames(warning, "No policy selected some or all Findings in namespace ", " from ")
		stale := findNames(warning, "The state at the end of the period is unknown for the stale Finding ", ". ")
		certain.Delete(namespaces...)
		if len(namespaces)+len(stale) == 0 || !possible.HasAll(namespaces...) || !e.vanished.HasAll(stale...) {
			differ("warns: %s", warning)
		}
	}

	if len(certain) > 0 {
		differ("does not name the gap in the policy of %v", sets.List(certain))
	}
}

// findNames returns the comma-separated names between a text's prefix and a terminator, or nil if the text has another prefix.
func findNames(text, prefix, terminator string) []string {
	rest, hasPrefix := strings.CutPrefix(text, prefix)
	if !hasPrefix {
		return nil
	}
	names, _, _ := strings.Cut(rest, terminator)
	return strings.Split(names, ", ")
}
