// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"fmt"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/sinkformat"
)

// DescribeDelivery reports whether the sink has been notified of f's current state and returns a human-readable reason. It follows the same
// rules as DueMessages.
func (t Target) DescribeDelivery(f *candorv1alpha1.Finding) (isNotified bool, reason string) {
	status := StatusOf(t.Policy, t.Sink.Name)
	ready := meta.FindStatusCondition(status.Conditions, candorv1alpha1.ConditionReady)
	stateKey, _ := findStateKey(f, t.Policy, t.Sink.Name)
	isFailing := ready != nil && ready.Status == metav1.ConditionFalse
	switch {
	case !t.selectsOwner(f.Owner()):
		return false, "The sink does not select the Finding's owner. Check the sink's \"owners\", \"unowned\" and \"otherOwners\" fields."
	case !t.selects(f):
		return false, fmt.Sprintf("%s %s does not select the %s provider.", cmp.Or(t.Policy.Kind, "SignalPolicy"), t.Policy.Name,
			f.Spec.Source.Provider)
	case f.Status.VerificationOutcome == candorv1alpha1.OutcomeOutOfPolicy:
		return false, "No SignalPolicy selects the Finding."
	case sinkformat.FormatOf(t.Sink).IsStateless && isFailing:
		return false, ready.Message
	case sinkformat.FormatOf(t.Sink).IsStateless:
		if stateOf(&f.Status).severity() == "" || !t.isRelevant(f) || !t.subscribesTo(candorv1alpha1.EventCreated) {
			return false, t.describeSkipReason(f)
		}
		if f.Status.VerificationOutcome == candorv1alpha1.OutcomeStale {
			end := f.Status.LastChangeTime.Add(max(staleAlertPeriod, t.findingLifetime()))
			return true, fmt.Sprintf("The Finding is stale, so its alert ends at %s.", formatTime(end))
		}
		return true, "Candor sends the alert to Alertmanager every 5 minutes."
	case status.SummaryTime.IsZero():
		if isFailing {
			return false, ready.Message
		}
		return false, "Candor will send a summary to the sink when the first scan of the namespace has finished."
	}
	isUnchanged := f.Status.PreviousState == "" && EntriesTime(f).Equal(firstScanTime(f))
	isNoNews := isUnchanged || isInheritedAndGone(f)
	if isNoNews && isInherited(f) && t.omitsInherited(f) {
		return false, fmt.Sprintf("The entries were already known from Finding %s. A chat sink is notified only of later changes.", f.Spec.Tracking.InheritedFrom)
	}
	if pending := t.pendingEvents([]*candorv1alpha1.Finding{f}, status); len(pending) > 0 {
		if isFailing {
			return false, ready.Message
		}
		return false, fmt.Sprintf("The %s event will be sent with the next message.", pending[0].Type)
	}
	switch {
	case t.track(f).record.deferral.isSet():
		return false, "The sink already knows the vulnerabilities from other workloads. The next daily message will include this Finding."
	case f.Status.NotifiedStates[stateKey] != "":
		return true, "The sink has been notified of all relevant changes."
	case f.Status.FirstSeenTime.After(status.SummaryTime.Add(-quietPeriod)) || !t.isRelevant(f):
		return false, t.describeSkipReason(f)
	default:
		return true, fmt.Sprintf("The Finding was included in the summary sent at %s.", formatTime(status.SummaryTime.Time))
	}
}

// describeSkipReason returns the reason why Candor does not notify the sink about f. It assumes that the SignalPolicy selects f.
func (t Target) describeSkipReason(f *candorv1alpha1.Finding) string {
	switch {
	case isSuppressed(f):
		return "Candor does not send notifications for suppressed Findings."
	case stateOf(&f.Status).severity() == "":
		return "The problem is no longer present."
	case !t.isRelevant(f):
		return fmt.Sprintf("Severity %s is below the sink's minimum severity.", f.Status.Severity)
	default:
		return "The sink is not subscribed to this event type. Check the sink's \"events\" field."
	}
}
