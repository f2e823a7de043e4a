// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// needsSummary is also true if a wrong clock has stored a time in the future.
func (r *recipient) needsSummary() bool { return !isPast(r.status.SummaryTime, r.now) }

// summaryDelay returns the time to wait for the Findings of a new sink.
func (r *recipient) summaryDelay(list []*candorv1alpha1.Finding) time.Duration {
	available := meta.FindStatusCondition(r.Policy.Status.Conditions, candorv1alpha1.ConditionProviderAvailable)
	switch {
	case available == nil, available.Status == metav1.ConditionUnknown: // a change of the condition triggers the next check
		return maxWait
	case available.Status == metav1.ConditionFalse && len(list) == 0: // there is no scanner
		return maxWait
	case r.isSummaryOverdue():
		return 0
	default:
		return r.quietDelay(list, available.LastTransitionTime)
	}
}

func (r *recipient) isSummaryOverdue() bool {
	ready := meta.FindStatusCondition(r.status.Conditions, candorv1alpha1.ConditionReady)
	switch {
	case ready == nil:
		return false
	case SelectsByOwner(&r.Sink) && ready.Reason == candorv1alpha1.ReasonSinkMisconfigured:
		return false // the sink may have waited for spec.ownerLabel, and the Findings are being labeled only now
	default:
		return r.now.Sub(ready.LastTransitionTime.Time) > maxSummaryDelay
	}
}

// quietDelay returns the time until neither lastChange nor a change to one of the sink's Findings is within the quietPeriod.
func (r *recipient) quietDelay(findings []*candorv1alpha1.Finding, lastChange metav1.Time) time.Duration {
	for _, f := range findings {
		if SelectsByOwner(&r.Sink) && r.awaitsOwner(f) {
			return quietPeriod
		}
		if !r.selects(f) {
			continue
		}
		changed := f.Status.LastChangeTime
		if changed.IsZero() {
			return quietPeriod
		}
		if _, reassigned := ownerChange(f); SelectsByOwner(&r.Sink) && reassigned.After(changed.Time) {
			changed.Time = reassigned
		}
		if lastChange.Before(&changed) {
			lastChange = changed
		}
	}
	return timeRemaining(lastChange.Time, quietPeriod, r.now)
}

func (r *recipient) summaryMessage(findings []*candorv1alpha1.Finding) Message {
	inView := make([]*candorv1alpha1.Finding, len(findings))
	for i, f := range findings {
		inView[i] = withHeldIDs(f, r.now)
	}
	s := r.summarize(inView)
	m := r.newMessage(sinkformat.KindSummary, fmt.Sprint(s))
	m.Summary = &s
	r.setSummaryTimes(&m.receipt)
	return m
}

func (r *recipient) setSummaryTimes(status *candorv1alpha1.SinkStatus) {
	status.SummaryTime = metav1.NewTime(r.now)
	status.LastDigestTime = status.SummaryTime
	if r.subscribesTo(candorv1alpha1.EventSuppressed) {
		status.SuppressedEventsStartTime = status.SummaryTime
	}
}

func (r *recipient) summarize(findings []*candorv1alpha1.Finding) sinkformat.Summary {
	s := sinkformat.Summary{BySeverity: map[candorv1alpha1.Severity]int{}}
	for _, f := range findings {
		if !r.isRelevant(f) || !verify.IsOpen(f.Status.VerificationOutcome) {
			continue
		}
		if isSuppressed(f) {
			s.Suppressed++
			continue
		}

		s.Open++
		s.BySeverity[f.Status.Severity]++
		if f.Status.ExploitedDate != "" {
			s.Exploited++
		}
		if meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionOverdue) {
			s.Overdue++
		}
	}
	return s
}
