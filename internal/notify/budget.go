// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// addBudget adds the message that the policy has exhausted its budget of LLM requests. It serves chat and programs after their summary.
// Alertmanager receives an alert from alertMessages instead. No message announces that the budget has reset.
func (r *recipient) addBudget(p *Plan) {
	exhausted := r.unannouncedExhaustion().UTC()
	if exhausted.IsZero() {
		return
	}
	m := r.newMessage(sinkformat.KindBudgetExhausted, formatTime(exhausted))
	m.Budget = &sinkformat.ExhaustedBudget{ExhaustedTime: exhausted}
	if r.Policy.Status.Budget != nil {
		m.Budget.BudgetStatus = *r.Policy.Status.Budget
	}
	m.receipt.BudgetExhaustedTime = metav1.NewTime(exhausted)
	p.add(m)
}

// unannouncedExhaustion returns the time when the LLM budget was exhausted, or the zero time if no message about it is due. It compares
// the times at which exhaustions began, so each is announced at most once, however long it lasts. One that begins less than a
// budgetInterval, 24 hours, after the start of the last announced one is never announced.
func (r *recipient) unannouncedExhaustion() time.Time {
	exhausted := meta.FindStatusCondition(r.Policy.Status.Conditions, candorv1alpha1.ConditionBudgetExhausted)
	if exhausted == nil || exhausted.Status != metav1.ConditionTrue || !r.subscribesTo(candorv1alpha1.EventBudgetExhausted) {
		return time.Time{}
	}
	current, announced := exhausted.LastTransitionTime.Time, r.status.BudgetExhaustedTime.Time
	// A stored time in the future would otherwise prevent all messages until then.
	wasClockWrong := announced.After(r.now) && announced.After(current)
	if current.Sub(announced) < budgetInterval && !wasClockWrong {
		return time.Time{}
	}
	return current
}
