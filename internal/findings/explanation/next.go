// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explanation

import (
	"cmp"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

// PendingRequest is an LLM request that is ready to be sent.
type PendingRequest struct {
	Explanation *candorv1alpha1.Explanation
	// Finding determines which namespace is charged for the request. Of the Findings that are waiting for this Explanation, it is the most
	// urgent one whose namespace has enough budget.
	Finding *candorv1alpha1.Finding
	MaxCost Cost
}

// CanSendAny reports whether the cluster's budget covers any pending request. If it does not, Next would find no request, and the time is
// when to check again.
func CanSendAny(explanations []candorv1alpha1.Explanation, budgets *Budgets, model *candorv1alpha1.Model) (bool, time.Time) {
	var recheck time.Time
	for i := range explanations {
		if e := &explanations[i]; IsPending(e) {
			if budgets.cluster.Allows(MaxCost(requestBytes(e), model.MaxOutputTokens, model.Prices)) {
				return true, time.Time{}
			}
			recheck = budgets.cluster.ResetTime
		}
	}
	return false, recheck
}

// Next returns the next request to send. It picks the most urgent Finding whose namespace has enough budget. Requests that were rejected or
// failed during an outage come last so that they do not block the others.
//
// If no request can be sent, Next returns nil and the time at which to check again. A zero time means that the caller should wait for a
// resource to change.
func Next(
	explanations []candorv1alpha1.Explanation, list []*candorv1alpha1.Finding, budgets *Budgets, model *candorv1alpha1.Model,
	rejections Rejections,
) (*PendingRequest, time.Time) {
	var recheck time.Time
	recheckAt := func(t time.Time) {
		if recheck.IsZero() || !t.IsZero() && t.Before(recheck) {
			recheck = t
		}
	}
	pending, startTimes := map[string]*candorv1alpha1.Explanation{}, map[string]time.Time{}
	for i := range explanations {
		e := &explanations[i]
		startTime, isAllowed := nextAttempt(e)
		if !isAllowed || !IsPending(e) || LostStatus(e) != nil {
			continue
		}
		if r, ok := rejections[e.Name]; ok && r.lastRetry == e.Status.LastRetry && r.retryTime.After(startTime) {
			startTime = r.retryTime
		}
		if startTime.After(budgets.now) {
			recheckAt(startTime)
		} else {
			pending[e.Name], startTimes[e.Name] = e, startTime
		}
	}
	compare := func(a, b *candorv1alpha1.Finding) int {
		return cmp.Or(startTimes[a.Status.Explanation.Name].Compare(startTimes[b.Status.Explanation.Name]),
			urgency.OfFinding(a, budgets.now).Worst.Compare(urgency.OfFinding(b, budgets.now).Worst),
			cmp.Compare(findings.RankOf(string(b.Status.Severity)), findings.RankOf(string(a.Status.Severity))),
			cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	}
	var next *PendingRequest
	for _, f := range list {
		e := explanationOf(f, pending)
		if e == nil || next != nil && compare(f, next.Finding) > 0 {
			continue
		}
		maxCost := MaxCost(requestBytes(e), model.MaxOutputTokens, model.Prices)
		exhausted := budgets.FindExhausted(f.Namespace, maxCost)
		switch {
		case exhausted != nil && (exhausted.ResetTime.IsZero() || !recheck.IsZero() && !exhausted.ResetTime.Before(recheck)):
		case !budgets.isRequested(f, model):
		case exhausted != nil:
			recheckAt(exhausted.ResetTime)
		default:
			next = &PendingRequest{Explanation: e, Finding: f, MaxCost: maxCost}
		}
	}
	if next != nil {
		return next, time.Time{}
	}
	return nil, recheck
}

// PendingCost returns the maximum cost of the largest request that a Finding is waiting for. The boolean is false if no Finding is waiting.
// Findings in Audit mode are excluded because their requests are never sent. findingsOf returns the Findings that refer to an Explanation.
// It is called only until a waiting Finding is found.
func PendingCost(
	explanations []candorv1alpha1.Explanation, findingsOf func(name string) []*candorv1alpha1.Finding, budgets *Budgets,
	model *candorv1alpha1.Model,
) (Cost, bool) {
	var pending []*candorv1alpha1.Explanation
	for i := range explanations {
		if IsPending(&explanations[i]) {
			pending = append(pending, &explanations[i])
		}
	}
	slices.SortFunc(pending, func(a, b *candorv1alpha1.Explanation) int { return cmp.Compare(requestBytes(b), requestBytes(a)) })
	for _, e := range pending {
		if slices.ContainsFunc(findingsOf(e.Name), func(f *candorv1alpha1.Finding) bool { return budgets.isRequested(f, model) }) {
			return MaxCost(requestBytes(e), model.MaxOutputTokens, model.Prices), true
		}
	}
	return MaxCost(0, model.MaxOutputTokens, model.Prices), false
}

// explanationOf returns the Explanation that f refers to, or nil if byName does not have it.
func explanationOf(f *candorv1alpha1.Finding, byName map[string]*candorv1alpha1.Explanation) *candorv1alpha1.Explanation {
	if f.Status.Explanation == nil {
		return nil
	}
	return byName[f.Status.Explanation.Name]
}

// isRequested is IsRequested with f's policies. It merges policies and computes hashes, so call it only if the result matters.
func (b *Budgets) isRequested(f *candorv1alpha1.Finding, model *candorv1alpha1.Model) bool {
	return IsRequested(f, b.policies.For(findings.IdentityOf(f)), model)
}
