// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package deadline

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// maxRecorded is the maximum length of a Finding's status.deadlines.
const maxRecorded = 16

// Record returns the next value of f's status.deadlines. A Finding that is not open keeps its last deadlines.
func Record(
	policies []candorv1alpha1.SignalPolicy, f *candorv1alpha1.Finding, previous *candorv1alpha1.FindingStatus, now time.Time,
) []candorv1alpha1.AppliedDeadlines {
	if !verify.IsOpen(f.Status.VerificationOutcome) {
		return previous.Deadlines
	}
	changed, current := metav1.NewTime(now.Truncate(time.Second)), listApplying(policies, f)
	recorded := slices.Clone(previous.Deadlines)
	for i := range recorded {
		if !recorded[i].EndTime.IsZero() {
			continue
		}
		if same := slices.Index(current, recorded[i].Deadlines); same >= 0 {
			current = slices.Delete(current, same, same+1)
		} else {
			recorded[i].EndTime = changed
		}
	}
	// A due time without a record was written before the field existed.
	if isFirst := previous.VerificationOutcome == "" || !previous.DueTime.IsZero(); isFirst && len(recorded) == 0 {
		changed = metav1.Time{}
	}
	for _, d := range current[:min(len(current), maxRecorded)] {
		recorded = append(recorded, candorv1alpha1.AppliedDeadlines{Deadlines: d, StartTime: changed})
	}
	for len(recorded) > maxRecorded {
		oldest := slices.IndexFunc(recorded, func(d candorv1alpha1.AppliedDeadlines) bool { return !d.EndTime.IsZero() })
		if oldest < 0 {
			return recorded[:maxRecorded]
		}
		recorded = slices.Delete(recorded, oldest, oldest+1)
	}
	return recorded
}

// TruncatedUntil returns the time up to which f's status.deadlines may lack deadlines because it is full, or the zero time.
func TruncatedUntil(f *candorv1alpha1.Finding) time.Time {
	recorded := f.Status.Deadlines
	oldest := slices.IndexFunc(recorded, func(d candorv1alpha1.AppliedDeadlines) bool { return !d.EndTime.IsZero() })
	if len(recorded) < maxRecorded || oldest < 0 {
		return time.Time{}
	}
	return recorded[oldest].EndTime.Time
}

// listApplying returns the deadlines of the policies that select f, without the severities that a policy does not select.
func listApplying(policies []candorv1alpha1.SignalPolicy, f *candorv1alpha1.Finding) []candorv1alpha1.Deadlines {
	var applying []candorv1alpha1.Deadlines
	for i := range policies {
		if selected := deadlinesOf(&policies[i], f, f.Status.Severity); selected != nil {
			d := *selected
			for rank, days := range map[findings.Rank]*int32{findings.Low: &d.LowDays, findings.Medium: &d.MediumDays, findings.High: &d.HighDays} {
				if rank < policy.MinRankFor(&policies[i], f) {
					*days = 0
				}
			}
			applying = append(applying, d)
		}
	}
	return applying
}

// RecordedAt returns policies that have the deadlines which applied to f at a time, or the current ones if t is zero.
func RecordedAt(f *candorv1alpha1.Finding, t time.Time) []candorv1alpha1.SignalPolicy {
	var policies []candorv1alpha1.SignalPolicy
	for _, d := range f.Status.Deadlines {
		applies := d.EndTime.IsZero()
		if !t.IsZero() {
			applies = !d.StartTime.After(t) && (d.EndTime.IsZero() || d.EndTime.After(t))
		}
		if applies {
			policies = append(policies, candorv1alpha1.SignalPolicy{Spec: candorv1alpha1.SignalPolicySpec{
				Providers: []string{f.Spec.Source.Provider}, MinSeverity: candorv1alpha1.SeverityLow, Deadlines: &d.Deadlines,
			}})
		}
	}
	return policies
}
