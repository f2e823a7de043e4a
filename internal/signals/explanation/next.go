// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explanation

import (
	"cmp"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/signals"
)

// Request is a request to send to an LLM.
type Request struct {
	Explanation *candorv1alpha1.Explanation
	// Finding determines which namespace is charged for the request. It is the most severe waiting Finding whose namespace has enough
	// budget.
	Finding *candorv1alpha1.Finding
	MaxCost Cost
}

// Next returns the next request to send. It picks the most severe Finding whose namespace has enough budget. Requests that failed during an
// outage come last so that they do not block the others.
//
// If no request can be sent, Next returns nil and the time at which to check again. A zero time means that the caller should wait for a
// resource to change.
func Next(explanations []candorv1alpha1.Explanation, findings []candorv1alpha1.Finding, budgets *Budgets, model *candorv1alpha1.Model) (*Request, time.Time) {
	var recheck time.Time
	recheckAt := func(t time.Time) {
		if recheck.IsZero() || !t.IsZero() && t.Before(recheck) {
			recheck = t
		}
	}
	pending, startTimes := map[string]*candorv1alpha1.Explanation{}, map[string]time.Time{}
	for i := range explanations {
		e := &explanations[i]
		if startTime, isAllowed := nextAttempt(e); !isAllowed || !IsPending(e) {
			continue
		} else if startTime.After(budgets.now) {
			recheckAt(startTime)
		} else {
			pending[e.Name], startTimes[e.Name] = e, startTime
		}
	}
	var waiting []*candorv1alpha1.Finding
	for i := range findings {
		f := &findings[i]
		if f.Status.Explanation != nil && pending[f.Status.Explanation.Name] != nil && IsRequested(f, budgets.policies[f.Namespace], model) {
			waiting = append(waiting, f)
		}
	}
	slices.SortFunc(waiting, func(a, b *candorv1alpha1.Finding) int {
		return cmp.Or(startTimes[a.Status.Explanation.Name].Compare(startTimes[b.Status.Explanation.Name]),
			cmp.Compare(signals.RankOf(string(b.Status.Severity)), signals.RankOf(string(a.Status.Severity))),
			cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	for _, f := range waiting {
		e := pending[f.Status.Explanation.Name]
		maxCost := MaxCost(requestBytes(e), model.MaxOutputTokens, model.Prices)
		exhausted := budgets.FindExhausted(f.Namespace, maxCost)
		if exhausted == nil {
			return &Request{Explanation: e, Finding: f, MaxCost: maxCost}, time.Time{}
		}
		recheckAt(exhausted.ResetTime)
	}
	return nil, recheck
}

// PendingCost returns the maximum cost of the largest pending request and reports whether any Finding is waiting for a response.
func PendingCost(explanations []candorv1alpha1.Explanation, model *candorv1alpha1.Model) (Cost, bool) {
	size, isWaiting := 0, false
	for i := range explanations {
		if e := &explanations[i]; IsPending(e) {
			size, isWaiting = max(size, requestBytes(e)), isWaiting || e.Status.Findings > 0
		}
	}
	return MaxCost(size, model.MaxOutputTokens, model.Prices), isWaiting
}
