// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package deadline determines the deadlines for fixing a Finding's entries.
package deadline

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// Period is the time within which a Finding should be resolved. The zero value means that there is no deadline.
type Period struct{ Start, Due time.Time }

// DueSoon returns the time at which 80% of the period has elapsed.
func (p Period) DueSoon() time.Time { return p.Due.Add(-p.Due.Sub(p.Start) / 5) }

// StartTime returns the time since which a Finding has been open. It starts the deadline only until the Finding has a history.
func StartTime(s *candorv1alpha1.FindingStatus) time.Time {
	if !s.DeadlineStartTime.IsZero() {
		return s.DeadlineStartTime.Time
	}
	return s.FirstSeenTime.Time
}

// OpenFor returns how long a Finding has been open since StartTime. Time spent suppressed does not count.
func OpenFor(s *candorv1alpha1.FindingStatus, now time.Time) time.Duration {
	if isSuppressed(s) {
		now = meta.FindStatusCondition(s.Conditions, candorv1alpha1.ConditionSuppressed).LastTransitionTime.Time
	}
	return max(now.Sub(StartTime(s)), 0)
}

// NextStartTime returns the new StartTime for a Finding, given its previous and current status. If the Finding opens again, the period
// restarts. If a suppression has ended, the start time moves forward by the time spent suppressed.
func NextStartTime(previous, current *candorv1alpha1.FindingStatus, now time.Time) time.Time {
	start, wasSuppressed := StartTime(previous), isSuppressed(previous)
	switch {
	case previous.VerificationOutcome == "":
		return current.FirstSeenTime.Time
	case current.TimesRecurred > previous.TimesRecurred, verify.HasEnded(previous.VerificationOutcome) && verify.IsOpen(current.VerificationOutcome):
		return now
	case wasSuppressed && !isSuppressed(current):
		since := meta.FindStatusCondition(previous.Conditions, candorv1alpha1.ConditionSuppressed).LastTransitionTime.Time
		if start.After(since) {
			return now
		}
		return start.Add(now.Sub(since))
	default:
		return start
	}
}

// PeriodFor returns the period of the entry in f that is due first. If f is suppressed or is no longer open, PeriodFor returns the zero
// Period. It does not need the IDs in f's history.
func PeriodFor(policies []candorv1alpha1.SignalPolicy, f *candorv1alpha1.Finding, start time.Time) Period {
	if isSuppressed(&f.Status) || !verify.IsOpen(f.Status.VerificationOutcome) {
		return Period{}
	}
	h := f.Spec.History
	if h == nil {
		item := history.Item{EntryDates: candorv1alpha1.EntryDates{Severity: f.Status.Severity, FirstSeenTime: metav1.NewTime(start)}}
		c := meta.FindStatusCondition(f.Status.Conditions, candorv1alpha1.ConditionSuppressed)
		if c != nil && c.Reason == candorv1alpha1.ReasonSuppressionEnded {
			item.SuppressionTime = c.LastTransitionTime
		}
		period := PeriodForItem(policies, f, item)
		for _, v := range exploitedIn(f) {
			item.ID = v.ID
			period = period.orEarlier(PeriodForItem(policies, f, item))
		}
		return period
	}
	var period Period
	for _, s := range h.BySeverity {
		if s.Open > 0 {
			period = period.orEarlier(severityPeriod(policies, f, s.Severity, s.DeadlineStartTime.Time, s.FixDeadlineStartTime.Time))
		}
	}
	return period.orEarlier(exploitedPeriod(policies, f, h.ExploitedStartTime.Time))
}

// PeriodForItem returns the period for fixing one of f's IDs. It returns the zero Period if the ID is suppressed.
func PeriodForItem(policies []candorv1alpha1.SignalPolicy, f *candorv1alpha1.Finding, item history.Item) Period {
	if item.Suppressed {
		return Period{}
	}
	period := severityPeriod(policies, f, item.Severity, item.DeadlineStart(), item.FixDeadlineStart())
	return period.orEarlier(exploitedPeriod(policies, f, item.ExploitedStart(exploitedIn(f))))
}

// SeedStart returns the start of the deadline for the IDs of a severity when f gets its history. Until then, only f's own severity had a
// deadline. The deadlines of other severities start late enough that f's due time does not move, or now if f had none.
func SeedStart(policies []candorv1alpha1.SignalPolicy, f *candorv1alpha1.Finding, severity candorv1alpha1.Severity, now time.Time) time.Time {
	start := StartTime(&f.Status)
	own, other := severityPeriod(policies, f, f.Status.Severity, start, start), severityPeriod(policies, f, severity, start, start)
	switch {
	case other.Due.IsZero():
		return start
	case own.Due.IsZero():
		return now
	default:
		return start.Add(max(own.Due.Sub(other.Due), 0))
	}
}

// severityPeriod returns the earliest period for an entry that has the given severity. fixStart is zero if the entry has no fix.
func severityPeriod(policies []candorv1alpha1.SignalPolicy, f *candorv1alpha1.Finding, severity candorv1alpha1.Severity, start, fixStart time.Time) Period {
	var period Period
	for i := range policies {
		switch d := deadlinesOf(&policies[i], f, severity); {
		case d == nil:
		case d.StartWhen == candorv1alpha1.DeadlineStartFixAvailable:
			period = period.orEarlier(newPeriod(fixStart, daysFor(d, severity)))
		default:
			period = period.orEarlier(newPeriod(start, daysFor(d, severity)))
		}
	}
	return period
}

func exploitedPeriod(policies []candorv1alpha1.SignalPolicy, f *candorv1alpha1.Finding, start time.Time) Period {
	var period Period
	for i := range policies {
		if d := deadlinesOf(&policies[i], f, f.Status.Severity); d != nil {
			period = period.orEarlier(newPeriod(start, d.ExploitedDays))
		}
	}
	return period
}

// deadlinesOf returns p's deadlines if p selects f's entries of the given severity, and otherwise nil.
func deadlinesOf(p *candorv1alpha1.SignalPolicy, f *candorv1alpha1.Finding, severity candorv1alpha1.Severity) *candorv1alpha1.Deadlines {
	isSelected := slices.Contains(p.Spec.Providers, f.Spec.Source.Provider) && findings.RankOf(string(severity)) >= policy.MinRankFor(p, f)
	if !isSelected || !p.DeletionTimestamp.IsZero() {
		return nil
	}
	return p.Spec.Deadlines
}

func newPeriod(start time.Time, days int32) Period {
	if start.IsZero() || days == 0 {
		return Period{}
	}
	return Period{start, start.AddDate(0, 0, int(days))}
}

// orEarlier returns the period that is due first.
func (p Period) orEarlier(other Period) Period {
	if p.Due.IsZero() || !other.Due.IsZero() && other.Due.Before(p.Due) {
		return other
	}
	return p
}

func exploitedIn(f *candorv1alpha1.Finding) []candorv1alpha1.ExploitedVulnerability {
	if f.Spec.Evidence == nil {
		return nil
	}
	return f.Spec.Evidence.Exploited
}

func daysFor(d *candorv1alpha1.Deadlines, severity candorv1alpha1.Severity) int32 {
	switch severity {
	case candorv1alpha1.SeverityCritical:
		return d.CriticalDays
	case candorv1alpha1.SeverityHigh:
		return d.HighDays
	case candorv1alpha1.SeverityMedium:
		return d.MediumDays
	default:
		return d.LowDays
	}
}

func isSuppressed(s *candorv1alpha1.FindingStatus) bool {
	return meta.IsStatusConditionTrue(s.Conditions, candorv1alpha1.ConditionSuppressed)
}
