// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// reportsStates is sorted from best to worst.
var reportsStates = []candorv1alpha1.ReportsState{
	candorv1alpha1.ReportsCurrent, candorv1alpha1.ReportsBelowMinSeverity, candorv1alpha1.ReportsPartlyOutdated,
	candorv1alpha1.ReportsOutdated, candorv1alpha1.ReportsNone,
}

// IsWorse reports whether a state is farther from Current than the previous one. It is false if there is no previous one.
func IsWorse(state, previous candorv1alpha1.ReportsState) bool {
	return previous != "" && slices.Index(reportsStates, state) > slices.Index(reportsStates, previous)
}

// StateOfReports returns the state of a provider in status.reports, or an empty string.
func StateOfReports(status *candorv1alpha1.SignalPolicyStatus, name string) candorv1alpha1.ReportsState {
	for _, reports := range status.Reports {
		if reports.Provider == name {
			return reports.State
		}
	}
	return ""
}

// PredatesReports reports whether a version without status.reports has written a status.
func PredatesReports(status *candorv1alpha1.SignalPolicyStatus) bool {
	return status.ObservedGeneration > 0 && len(status.Reports) == 0
}

// Survey collects the reports of one provider. The zero value has none.
type Survey struct {
	hasReports, hasCurrentScan, hasOutdatedScan bool
	maxRank                                     findings.Rank
}

// Add includes a report.
func (s *Survey) Add(reportType findings.ReportType, report *pool.Report, now time.Time) {
	if drop := report.Drop(); drop != nil && drop.Reason == findings.DropOwnReport {
		return
	}
	s.hasReports = true
	s.maxRank = max(s.maxRank, report.MaxRank())
	switch scanned := report.Updated(); {
	case scanned.IsZero() || !isRescanned(reportType, report):
	case coverage.IsOutdated(scanned, report.Lifetime(), now):
		s.hasOutdatedScan = true
	default:
		s.hasCurrentScan = true
	}
}

// isRescanned reports whether a working tool renews a report on a schedule. Other reports stay valid until their resource changes.
func isRescanned(reportType findings.ReportType, report *pool.Report) bool {
	isAboutImage := reportType.Class == findings.ClassVulnerability && !reportType.IsClusterScoped()
	return isAboutImage || reportType.Scan != nil || report.Lifetime() > 0
}

// State returns the state of the reports for p. list holds p's Findings, because exploits and unrated entries can be selected too.
func (s *Survey) State(p *candorv1alpha1.SignalPolicy, name string, list []*candorv1alpha1.Finding) candorv1alpha1.ReportsState {
	isSelected := func(f *candorv1alpha1.Finding) bool {
		return f.Spec.Source.Provider == name && verify.IsOpen(f.Spec.Observed) && findings.RankOf(string(f.Spec.Severity)) >= MinRankFor(p, f)
	}
	// A scanner that is behind with its rescans has deleted its reports, but is not absent.
	isLastKnown := func(f *candorv1alpha1.Finding) bool {
		isPending := verify.IsOpen(f.Spec.Observed) || f.Spec.Observed == candorv1alpha1.OutcomeStale
		return f.Spec.Source.Provider == name && isPending && provider.ClassOf(name) == findings.ClassVulnerability
	}
	isBelowMinimum := s.maxRank != findings.Unknown && s.maxRank < MinRank(p)
	switch {
	case !s.hasReports && slices.ContainsFunc(list, isLastKnown):
		return candorv1alpha1.ReportsOutdated
	case !s.hasReports:
		return candorv1alpha1.ReportsNone
	case s.hasOutdatedScan && !s.hasCurrentScan:
		return candorv1alpha1.ReportsOutdated
	case s.hasOutdatedScan:
		return candorv1alpha1.ReportsPartlyOutdated
	case isBelowMinimum && !slices.ContainsFunc(list, isSelected):
		return candorv1alpha1.ReportsBelowMinSeverity
	default:
		return candorv1alpha1.ReportsCurrent
	}
}
