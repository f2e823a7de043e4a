// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package verify

import (
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/signals"
	"github.com/candor-dev/candor/internal/signals/policy"
)

// Snapshot holds the inputs that Observe needs to determine whether a problem is present.
type Snapshot struct {
	// Selected is true if a SignalPolicy selects the provider. Filter combines the filters of all such SignalPolicies.
	Selected bool
	Filter   policy.Filter
	// Report is the report that the Finding is based on, or nil if there is no usable report.
	Report *signals.Report
	// HasFinding is true if a Finding exists. Observed is the value of spec.observed in the existing Finding.
	HasFinding bool
	Observed   candorv1alpha1.Outcome
	// TopEntries holds the entries in the existing Finding. Observe uses them only if NeedsTopEntries returns true.
	TopEntries []candorv1alpha1.Entry
	// WorkloadGone is true if the workload was deleted.
	WorkloadGone bool
	// MissingFor is the time since the last usable report. The Finding becomes stale when MissingFor reaches Grace.
	MissingFor, Grace time.Duration
}

// Observe returns the new value of spec.observed. If the problem is still present, Observe also returns the evidence. The boolean reports
// whether the caller should create or update the Finding.
func Observe(s Snapshot) (candorv1alpha1.Outcome, signals.Evidence, bool) {
	switch {
	case !s.Selected:
		return candorv1alpha1.OutcomeOutOfPolicy, signals.Evidence{}, s.HasFinding
	case s.hasConclusiveReport():
		if evidence := s.Filter.Select(s.Report.Entries); len(evidence.Entries) > 0 {
			return candorv1alpha1.OutcomeStillPresent, evidence, true
		}
		return s.resolvedOrExcluded(), signals.Evidence{}, s.HasFinding && s.Observed != candorv1alpha1.OutcomeWorkloadGone
	case !s.IsMissingReport():
		return "", signals.Evidence{}, false
	case s.WorkloadGone:
		return candorv1alpha1.OutcomeWorkloadGone, signals.Evidence{}, true
	case s.MissingFor >= s.Grace:
		return candorv1alpha1.OutcomeStale, signals.Evidence{}, true
	default:
		return "", signals.Evidence{}, false
	}
}

// IsMissingReport reports whether an unresolved Finding lacks a usable report. The grace period applies to such Findings.
func (s Snapshot) IsMissingReport() bool {
	return s.Selected && s.HasFinding && !s.hasConclusiveReport() && !s.hasEnded()
}

// NeedsTopEntries reports whether the result of Observe depends on TopEntries.
func (s Snapshot) NeedsTopEntries() bool {
	return s.Selected && s.HasFinding && s.hasConclusiveReport() && !s.hasEnded() && !slices.ContainsFunc(s.Report.Entries, s.Filter.Matches)
}

func (s Snapshot) hasConclusiveReport() bool {
	return s.Report != nil && !s.Filter.IsInconclusive(s.Report.Entries)
}

func (s Snapshot) hasEnded() bool {
	return s.Observed == candorv1alpha1.OutcomeResolved || s.Observed == candorv1alpha1.OutcomeWorkloadGone
}

// resolvedOrExcluded returns OutOfPolicy if the report still contains an entry from the existing Finding, and Resolved otherwise. The
// distinction ensures that a policy change, such as an increase in minSeverity, does not resolve a Finding.
func (s Snapshot) resolvedOrExcluded() candorv1alpha1.Outcome {
	if s.Observed == candorv1alpha1.OutcomeResolved {
		return candorv1alpha1.OutcomeResolved
	}
	type key struct{ id, severity, pkg string }
	reported := make(map[key]bool, len(s.Report.Entries))
	for _, entry := range s.Report.Entries {
		e := signals.TruncateEntry(entry)
		reported[key{e.ID, e.Severity, e.Package}] = true
	}
	if slices.ContainsFunc(s.TopEntries, func(e candorv1alpha1.Entry) bool { return reported[key{e.ID, e.Severity, e.Package}] }) {
		return candorv1alpha1.OutcomeOutOfPolicy
	}
	return candorv1alpha1.OutcomeResolved
}
