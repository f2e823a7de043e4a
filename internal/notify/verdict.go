// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// verdict is a planner's decision about one Finding.
type verdict struct {
	reason reason
	// event is set if a change is pending. It can still wait, or turn out to be silent. An open Finding's alert needs no event.
	event *pendingEvent
	// alertEnd is the time when the alert of a Stale Finding stops firing. Other verdicts leave it zero.
	alertEnd time.Time
}

// reason is why a sink receives a Finding's state, or does not. describe has the meaning of each value.
type reason int

const (
	noReason reason = iota
	otherOwner
	otherProvider
	notManaged
	outOfPolicy
	notVerified
	belowMinimum
	notSubscribed
	wholeSuppressed
	noLongerPresent
	inheritedRun
	summaryPending
	eventPending
	comparisonPending
	dailyPending
	inSummary
	upToDate
	alertFires
	staleAlertFires
	staleAlertEnded
)

func (r reason) isNotified() bool {
	return slices.Contains([]reason{inSummary, upToDate, alertFires, staleAlertFires}, r)
}

// needsSink reports whether the reason holds only while the sink accepts requests.
func (r reason) needsSink() bool {
	return slices.Contains([]reason{summaryPending, eventPending, comparisonPending, alertFires, staleAlertFires}, r)
}

// describe returns the sentence that kubectl candor why prints. DescribeDelivery replaces it with a failing sink's error if the reason
// needsSink. The default case is upToDate.
func (r *recipient) describe(v verdict, f *candorv1alpha1.Finding) string {
	switch v.reason {
	case otherOwner:
		return "The sink does not select the Finding's owner."
	case otherProvider:
		return fmt.Sprintf("%s %s does not select the %s provider.", cmp.Or(r.Policy.Kind, "SignalPolicy"), r.Policy.Name, f.Spec.Source.Provider)
	case notManaged:
		return "Candor does not manage the Finding."
	case outOfPolicy:
		if f.Spec.ObservedReason != "" { // such as a policy exception
			return "Candor announces nothing while the Finding is OutOfPolicy. " + f.Spec.ObservedReason
		}
		return "No SignalPolicy selects the Finding."
	case notVerified:
		return "Candor sends no changes until a current report confirms or resolves the Finding."
	case belowMinimum:
		return fmt.Sprintf("Severity %s is below the sink's minimum severity.", f.Status.Severity)
	case notSubscribed:
		return `The sink is not subscribed to this event type. Check the sink's "events" field.`
	case wholeSuppressed:
		return "The Finding is suppressed. Only chat and email are notified if it becomes exploited."
	case noLongerPresent:
		return "The problem is no longer present."
	case inheritedRun:
		return fmt.Sprintf("The entries were already known from Finding %s. A chat sink is notified only of later changes.", f.Spec.Tracking.InheritedFrom)
	case summaryPending:
		return "Candor will send a summary to the sink when the first scan of the namespace has finished."
	case eventPending:
		return fmt.Sprintf("The %s event will be sent with the next message.", v.event.Type)
	case comparisonPending:
		return "The change will be sent with the next message, unless the sink has already received it for another workload."
	case dailyPending:
		return chatPlanner{r}.describeDeferral(f)
	case inSummary:
		return fmt.Sprintf("The Finding was included in the summary sent at %s.", formatTime(r.status.SummaryTime.Time))
	case alertFires:
		return "Candor sends the alert to Alertmanager every 5 minutes."
	case staleAlertFires:
		return fmt.Sprintf("The Finding is stale, so its alert ends at %s.", formatTime(v.alertEnd))
	case staleAlertEnded:
		return fmt.Sprintf("The Finding is stale, so its alert ended at %s.", formatTime(v.alertEnd))
	default:
		return "The sink has been notified of all relevant changes."
	}
}

// whyUnselected returns the reason why f is not among the sink's Findings, if any.
func (r *recipient) whyUnselected(f *candorv1alpha1.Finding) reason {
	switch {
	case !slices.Contains(r.Policy.Spec.Providers, f.Spec.Source.Provider):
		return otherProvider
	case !r.selectsOwner(f.Owner()):
		return otherOwner
	case !r.selectsProvider(f): // the first case has checked the provider, so only an unmanaged Finding is left
		return notManaged
	case f.Status.VerificationOutcome == candorv1alpha1.OutcomeOutOfPolicy:
		return outOfPolicy
	default:
		return noReason
	}
}

// whyNoEvents returns the reason why the sink cannot receive any event about f now, if any. Planners check it before the severity and the
// subscriptions. Alertmanager's alert for an open Finding uses only whyUnselected, so it needs no summary and can fire while f is Stale.
func (r *recipient) whyNoEvents(f *candorv1alpha1.Finding) reason {
	unselected, outcome := r.whyUnselected(f), f.Status.VerificationOutcome
	switch {
	case unselected != noReason:
		return unselected
	case r.status.SummaryTime.IsZero():
		return summaryPending
	case !verify.IsOpen(outcome) && !verify.HasEnded(outcome): // the Finding is Stale, or has no outcome yet
		return notVerified
	default:
		return noReason
	}
}
