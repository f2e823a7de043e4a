// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package deadline determines the deadline for resolving a Finding.
package deadline

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/signals"
	"github.com/candor-dev/candor/internal/signals/policy"
	"github.com/candor-dev/candor/internal/signals/verify"
)

// Period is the time within which a Finding should be resolved. The zero value means that there is no deadline.
type Period struct{ Start, Due time.Time }

// DueSoon returns the time at which 80% of the period has elapsed.
func (p Period) DueSoon() time.Time { return p.Due.Add(-p.Due.Sub(p.Start) / 5) }

// StartTime returns the time from which a Finding's severity-based deadline is calculated. Deadlines for known exploited vulnerabilities
// have their own start times (see PeriodFor).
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

// NextStartTime returns the new StartTime for a Finding, given its previous and current status. If the problem has recurred, the period
// restarts. If a suppression has ended, the start time moves forward by the time spent suppressed.
func NextStartTime(previous, current *candorv1alpha1.FindingStatus, now time.Time) time.Time {
	start, wasSuppressed := StartTime(previous), isSuppressed(previous)
	switch {
	case previous.VerificationOutcome == "":
		return current.FirstSeenTime.Time
	case current.TimesRecurred > previous.TimesRecurred:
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

// PeriodFor returns the period for resolving f. If several deadlines apply, the earliest one is used. If f is suppressed or is no longer
// open, PeriodFor returns the zero Period.
func PeriodFor(policies []candorv1alpha1.SignalPolicy, f *candorv1alpha1.Finding, start time.Time) Period {
	var earliest Period
	if isSuppressed(&f.Status) || !verify.IsOpen(f.Status.VerificationOutcome) {
		return earliest
	}
	add := func(start time.Time, days int32) {
		due := start.AddDate(0, 0, int(days))
		if days > 0 && (earliest.Due.IsZero() || due.Before(earliest.Due)) {
			earliest = Period{start, due}
		}
	}
	// For known exploits, the end of a suppression restarts the period instead of extending it.
	exploitStart := start
	suppressed := meta.FindStatusCondition(f.Status.Conditions, candorv1alpha1.ConditionSuppressed)
	if suppressed != nil && suppressed.Reason == candorv1alpha1.ReasonSuppressionEnded && suppressed.LastTransitionTime.After(start) {
		exploitStart = suppressed.LastTransitionTime.Time
	}
	for i := range policies {
		p := &policies[i]
		isSelected := slices.Contains(p.Spec.Providers, f.Spec.Source.Provider) && signals.RankOf(string(f.Status.Severity)) >= policy.MinRankFor(p, f)
		if p.Spec.Deadlines == nil || !p.DeletionTimestamp.IsZero() || !isSelected {
			continue
		}
		add(start, daysFor(p.Spec.Deadlines, f.Status.Severity))
		if f.Spec.Evidence == nil {
			continue
		}
		for _, exploited := range f.Spec.Evidence.Exploited {
			// The period starts at exploitStart or on the date the vulnerability was added to the KEV catalog, whichever is later.
			added, err := time.Parse(time.DateOnly, exploited.DateAdded)
			if err != nil || added.Before(exploitStart) {
				added = exploitStart
			}
			add(added, p.Spec.Deadlines.ExploitedDays)
		}
	}
	return earliest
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
