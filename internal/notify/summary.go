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

// This file has the parts of the summary that programs and chat share. Chat also waits up to 2 hours for firstScanDelay in scans.go, and
// gets an overview from overview.go. If its summary must wait or is empty, a chat sink's first message is a greeting. Alertmanager
// receives no summary, and only records the times.

// needsSummary reports whether the sink has yet to receive its summary. A time in the future is from a wrong clock, and counts as none.
func (r *recipient) needsSummary() bool { return !isPast(r.status.SummaryTime, r.now) }

// summaryDelay returns how long a new sink's summary waits for the first Findings. A summary that is too early would count too few, and the
// rest would be announced one by one. maxSummaryDelay limits only the wait for a quiet period, and not that for a scanner to exist.
func (r *recipient) summaryDelay(list []*candorv1alpha1.Finding) time.Duration {
	available := meta.FindStatusCondition(r.Policy.Status.Conditions, candorv1alpha1.ConditionProviderAvailable)
	switch {
	case available == nil, available.Status == metav1.ConditionUnknown:
		// Candor is still looking for the policy's scanners. A change of the condition triggers the next check.
		return maxWait
	case available.Status == metav1.ConditionFalse && len(list) == 0:
		// No scanner is installed, so there is nothing to summarize yet. The condition or the first Finding triggers the next check.
		return maxWait
	case r.isSummaryOverdue():
		// In a busy cluster, the Findings may never be quiet.
		return 0
	default:
		return r.quietDelay(list, available.LastTransitionTime)
	}
}

// isSummaryOverdue reports whether the sink has waited for longer than maxSummaryDelay. The status has no field for the start of that wait.
// The sink's Ready condition stands in for it, because the controller sets it by the sink's first check, and until the summary, only a
// greeting or a failure changes it.
func (r *recipient) isSummaryOverdue() bool {
	ready := meta.FindStatusCondition(r.status.Conditions, candorv1alpha1.ConditionReady)
	switch {
	case ready == nil: // this is the sink's first check
		return false
	case SelectsByOwner(&r.Sink) && ready.Reason == candorv1alpha1.ReasonSinkMisconfigured:
		// Such a sink is misconfigured until spec.ownerLabel is set. That time does not count, because the Findings get their owners only
		// afterwards.
		return false
	default:
		return r.now.Sub(ready.LastTransitionTime.Time) > maxSummaryDelay
	}
}

// quietDelay returns the time until neither lastChange nor a change to one of the sink's Findings is within the quietPeriod.
func (r *recipient) quietDelay(findings []*candorv1alpha1.Finding, lastChange metav1.Time) time.Duration {
	for _, f := range findings {
		if SelectsByOwner(&r.Sink) && r.awaitsOwner(f) {
			return quietPeriod // f has no owner yet, and may turn out to be one of the sink's Findings
		}
		if !r.selects(f) {
			continue
		}
		changed := f.Status.LastChangeTime
		if changed.IsZero() {
			return quietPeriod // f was just created, and has no status yet
		}
		if _, reassigned := ownerChange(f); SelectsByOwner(&r.Sink) && reassigned.After(changed.Time) {
			changed.Time = reassigned // LastChangeTime does not cover a change of owner
		}
		if lastChange.Before(&changed) {
			lastChange = changed
		}
	}
	return timeRemaining(lastChange.Time, quietPeriod, r.now)
}

func (r *recipient) summaryMessage(findings []*candorv1alpha1.Finding) Message {
	// A held ID can return without an event, so the summary counts its Finding as open, unless that Finding has ended.
	inView := make([]*candorv1alpha1.Finding, len(findings))
	for i, f := range findings {
		inView[i] = withHeldIDs(f, r.now)
	}
	s := r.summarize(inView)
	// The counts are part of the idempotency key, so a retry with other counts is not dropped as a duplicate.
	m := r.newMessage(sinkformat.KindSummary, fmt.Sprint(s))
	m.Summary = &s
	r.setSummaryTimes(&m.receipt)
	return m
}

// setSummaryTimes records the summary, and lets the first digest and the Suppressed events cover only the time after it.
func (r *recipient) setSummaryTimes(status *candorv1alpha1.SinkStatus) {
	status.SummaryTime = metav1.NewTime(r.now)
	status.LastDigestTime = status.SummaryTime
	if r.subscribesTo(candorv1alpha1.EventSuppressed) {
		status.SuppressedEventsStartTime = status.SummaryTime
	}
}

// summarize counts open Findings, and not IDs, for a summary or a digest. They must be selected and meet the sink's minimum severity.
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
