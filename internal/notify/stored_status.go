// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// MigrateFindingStatus converts a status that an earlier version stored, and leaves any other as it is. It changes f only in memory.
// Delivered events are not sent again, and the first undelivered event of each sink remains due.
func MigrateFindingStatus(f *candorv1alpha1.Finding) {
	sinks, isMigrated := f.MigrateStatus()
	if !isMigrated {
		return
	}
	current := stateOf(&f.Status)
	f.Status.PreviousState = current.format()
	for key, undelivered := range sinks {
		// An event stays due if the record holds a state from before it. Without an undelivered event, the sink knows the current state.
		known := current
		switch undelivered.Type {
		case candorv1alpha1.EventCreated:
			known = state{}
		case candorv1alpha1.EventEscalated:
			known.status = string(undelivered.PreviousSeverity)
		case candorv1alpha1.EventResolved:
			known.status = string(f.Status.Severity)
		case candorv1alpha1.EventRecurred:
			known = unconfirmedRecurrence
		case candorv1alpha1.EventSuppressionEnded:
			known = suppressedState
		}
		if f.Status.NotifiedStates == nil {
			f.Status.NotifiedStates = map[string]candorv1alpha1.NotifiedState{}
		}
		f.Status.NotifiedStates[key] = known.format()
	}
}

// migrateSinkStatus converts a status that an earlier version stored, so that the sink does not receive a second summary or budget
// notification. StatusOf applies it to each copy that it returns.
func migrateSinkStatus(p *candorv1alpha1.SignalPolicy, status *candorv1alpha1.SinkStatus) {
	if !status.Migrate() {
		return
	}
	// The migrated time is the one up to which the summary stands for all Findings. recipientAt subtracts a quietPeriod to get that time.
	status.SummaryTime = metav1.NewTime(status.SummaryTime.Add(quietPeriod))
	// An exhaustion that began before the upgrade counts as announced.
	if c := meta.FindStatusCondition(p.Status.Conditions, candorv1alpha1.ConditionBudgetExhausted); c != nil && c.Status == metav1.ConditionTrue {
		status.BudgetExhaustedTime = c.LastTransitionTime
	}
}
