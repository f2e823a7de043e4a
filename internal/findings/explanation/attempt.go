// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explanation

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/llm"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const (
	// maxAttempts limits how many times Candor sends an Explanation's request. Attempts made while the LLM service is unavailable do not
	// count.
	maxAttempts = 2
	// maxRecorded is the maximum number of attempts recorded in an Explanation.
	maxRecorded = 32
	// unusedRetention is how long an unused Explanation is kept if no request was sent for it.
	unusedRetention = 10 * time.Minute
)

// outageDelays lists the delays between attempts while the LLM service is unavailable. The number of retries is limited because the
// request itself may be causing the errors.
var outageDelays = []time.Duration{5 * time.Minute, time.Hour, 4 * time.Hour, 12 * time.Hour}

// Result is the outcome of an LLM request.
type Result struct {
	Hypotheses []candorv1alpha1.Hypothesis
	// Model is the name of the model that responded.
	Model string
	// Usage is the request's token usage. It is zero if the LLM service did not report usage.
	Usage llm.Usage
	// Err describes why the request failed. It is nil if the response contains hypotheses.
	Err *llm.Error
}

// Send sends the request to the given backend and parses the response. The call times out after model.TimeoutSeconds.
func Send(ctx context.Context, backend llm.Backend, model *candorv1alpha1.Model, request []byte) Result {
	ctx, cancel := context.WithTimeout(ctx, time.Duration(model.TimeoutSeconds)*time.Second)
	defer cancel()
	response, err := backend.Call(ctx, request)
	result := Result{Model: response.Model, Usage: response.Usage}
	if err == nil {
		result.Hypotheses, err = llm.Decode(response.Text)
	}
	if errors.As(err, &result.Err) && result.Usage == (llm.Usage{}) {
		result.Usage = result.Err.Usage
	}
	return result
}

// Outcome returns the error's reason if the request failed, and "Succeeded" otherwise.
func (r Result) Outcome() string {
	if r.Err != nil {
		return string(r.Err.Reason)
	}
	return "Succeeded"
}

// Price returns the cost of the request at the given prices. It returns zero if prices is nil.
func (r Result) Price(prices *candorv1alpha1.Prices) float64 {
	return float64(calculatePrice(r.Usage.InputTokens, r.Usage.OutputTokens, prices)) / 1_000_000
}

// StartAttempt records that a request is about to be sent and reserves its maximum cost.
func StartAttempt(e *candorv1alpha1.Explanation, namespace string, maxCost Cost, now, deadline time.Time) {
	removeOldAttempts(e, now)
	e.Status.Attempts = append(e.Status.Attempts, candorv1alpha1.ExplanationAttempt{
		StartTime: metav1.NewTime(now), DeadlineTime: metav1.NewTime(deadline),
		Namespace: namespace, Tokens: maxCost.Tokens, Cost: formatAmount(maxCost.Money),
	})
	setPending(e, candorv1alpha1.ReasonInProgress, "Waiting for the LLM to respond.", now)
	updateTotals(e)
}

// FinishAttempt records the result of the attempt that started at startTime. If the request failed and is known not to have been billed,
// the attempt is removed.
func FinishAttempt(e *candorv1alpha1.Explanation, startTime metav1.Time, result Result, prices *candorv1alpha1.Prices, now time.Time) {
	i := findAttempt(e, startTime)
	if i < 0 {
		return
	}
	attempt := &e.Status.Attempts[i]
	if result.Usage != (llm.Usage{}) {
		cost := calculateCost(result.Usage, prices)
		attempt.Tokens, attempt.Cost = cost.Tokens, formatAmount(cost.Money)
	}
	err := result.Err
	switch {
	case err == nil:
		attempt.Outcome = result.Outcome()
		e.Status.Hypotheses, e.Status.Model, e.Status.LastRetry = result.Hypotheses, result.Model, retryAnnotation(e)
		lifecycle.SetCondition(e, now, metav1.Condition{
			Type: candorv1alpha1.ConditionReady, Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonExplained, Message: "The LLM returned hypotheses.",
		})
	case err.Billed:
		attempt.Outcome, attempt.Message = result.Outcome(), findings.TruncateJSON(findings.Clean(err.Err.Error(), 512), 512)
	default:
		e.Status.Attempts = slices.Delete(e.Status.Attempts, i, i+1)
	}
	nextTime, hasNext := nextAttempt(e)
	switch {
	case err == nil:
	case !IsPending(e), attemptDeadline(e).After(now): // another leader is sending this request or has stored its response
	case err.Reason == llm.Truncated, err.Reason == llm.Refused: // the same request would probably fail in the same way
		setFailed(e, err.Error()+". Candor sends a new request when the model or a request setting changes", now)
	case !hasNext:
		setFailed(e, err.Error(), now)
	case nextTime.After(now):
		setPending(e, candorv1alpha1.ReasonPending, fmt.Sprintf("The request will be retried after %s. The latest attempt failed: %v.", nextTime.UTC().Format(time.RFC3339), err), now)
	default:
		setPending(e, candorv1alpha1.ReasonPending, fmt.Sprintf("The request will be retried. The latest attempt failed: %v.", err), now)
	}
	updateTotals(e)
}

// CancelAttempt removes the attempt that started at startTime. Call it only if the request was not sent.
func CancelAttempt(e *candorv1alpha1.Explanation, startTime metav1.Time, now time.Time) {
	if i := findAttempt(e, startTime); i >= 0 {
		e.Status.Attempts = slices.Delete(e.Status.Attempts, i, i+1)
		if IsPending(e) && !attemptDeadline(e).After(now) { // otherwise, another leader is sending this request or has stored its response
			setPending(e, candorv1alpha1.ReasonPending, "The latest attempt was canceled before the request was sent.", now)
		}
		updateTotals(e)
	}
}

func findAttempt(e *candorv1alpha1.Explanation, startTime metav1.Time) int {
	return slices.IndexFunc(e.Status.Attempts, func(a candorv1alpha1.ExplanationAttempt) bool {
		return a.Outcome == "" && a.StartTime.Equal(&startTime)
	})
}

// removeOldAttempts removes attempts that are too old to count towards any budget.
func removeOldAttempts(e *candorv1alpha1.Explanation, now time.Time) {
	e.Status.Attempts = slices.DeleteFunc(e.Status.Attempts, func(a candorv1alpha1.ExplanationAttempt) bool {
		return a.StartTime.Add(MaxWindow).Before(now)
	})
}

// UpdateReadyCondition updates the Ready condition. An update is needed if a user has changed the retry annotation or if Candor was stopped
// during the final attempt. The function returns the deadline of the attempt in progress, or the zero time if no attempt is in progress.
func UpdateReadyCondition(e *candorv1alpha1.Explanation, now time.Time) time.Time {
	removeOldAttempts(e, now)
	deadline := attemptDeadline(e)
	if deadline.After(now) {
		return deadline
	}
	if retry := retryAnnotation(e); retry != "" && retry != e.Status.LastRetry {
		e.Status.LastRetry = retry
		lifecycle.RemoveCondition(e, candorv1alpha1.ConditionReady) // earlier attempts no longer count; see nextAttempt
		setPending(e, candorv1alpha1.ReasonPending, "A retry was requested.", now)
	}
	if _, hasNext := nextAttempt(e); !hasNext && IsPending(e) {
		setFailed(e, "Candor was stopped before the response was stored", now)
	}
	return time.Time{}
}

// IsPending reports whether the Explanation is still waiting for a response.
func IsPending(e *candorv1alpha1.Explanation) bool {
	ready := meta.FindStatusCondition(e.Status.Conditions, candorv1alpha1.ConditionReady)
	return ready == nil || ready.Status == metav1.ConditionUnknown
}

// attemptDeadline returns the latest attempt's deadline, or the zero time if that attempt has finished.
func attemptDeadline(e *candorv1alpha1.Explanation) time.Time {
	if n := len(e.Status.Attempts); n > 0 && e.Status.Attempts[n-1].Outcome == "" {
		return e.Status.Attempts[n-1].DeadlineTime.Time
	}
	return time.Time{}
}

// nextAttempt returns the earliest time for the next attempt and reports whether another attempt is allowed. The time is zero if no delay
// is needed. Attempts made before the Ready condition's last transition are ignored, so the count restarts when a user requests a retry.
func nextAttempt(e *candorv1alpha1.Explanation) (time.Time, bool) {
	var since time.Time
	if ready := meta.FindStatusCondition(e.Status.Conditions, candorv1alpha1.ConditionReady); ready != nil {
		since = ready.LastTransitionTime.Time
	}
	var lastOutage time.Time
	attempts, outages := 0, 0
	for _, attempt := range e.Status.Attempts {
		switch {
		case attempt.StartTime.Time.Before(since):
		case attempt.Outcome == string(llm.Unavailable), attempt.Outcome == string(llm.Timeout):
			lastOutage = attempt.StartTime.Time
			outages++
		default:
			attempts++
		}
	}
	if attempts >= maxAttempts || attempts+outages > len(outageDelays) || len(e.Status.Attempts) >= maxRecorded {
		return time.Time{}, false
	}
	if deadline := attemptDeadline(e); !deadline.IsZero() || outages == 0 {
		return deadline, true
	}
	return lastOutage.Add(outageDelays[outages-1]), true
}

func setPending(e *candorv1alpha1.Explanation, reason, message string, now time.Time) {
	lifecycle.SetCondition(e, now, metav1.Condition{Type: candorv1alpha1.ConditionReady, Status: metav1.ConditionUnknown, Reason: reason, Message: message})
}

func setFailed(e *candorv1alpha1.Explanation, cause string, now time.Time) {
	lifecycle.SetCondition(e, now, metav1.Condition{
		Type: candorv1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: candorv1alpha1.ReasonFailed,
		Message: fmt.Sprintf("%s. To repeat this request, set the %s annotation to a new value.", cause, candorv1alpha1.AnnotationRetry),
	})
}

func updateTotals(e *candorv1alpha1.Explanation) {
	var total Cost
	for _, attempt := range e.Status.Attempts {
		total = total.plus(Cost{Tokens: attempt.Tokens, Money: attempt.Cost.Millionths()})
	}
	e.Status.Tokens, e.Status.Cost = total.Tokens, formatAmount(total.Money)
}

// ExpirationTime returns the time when e can be deleted, or the zero time if a Finding still uses e. Once a request has been
// sent, e is kept for MaxWindow after its last use. This ensures that its attempts count towards the budgets and that its response can be
// reused after a rollback.
func ExpirationTime(e *candorv1alpha1.Explanation) time.Time {
	lastUsed := e.Status.LastUsedTime.Time
	switch {
	case e.Status.Findings > 0:
		return time.Time{}
	case lastUsed.IsZero(): // a Finding refers to an Explanation only after it has been created
		lastUsed = e.CreationTimestamp.Time
		// The annotation comes from the manager's clock, which can be ahead of the API server's.
		if created, err := time.Parse(time.RFC3339, e.Annotations[candorv1alpha1.AnnotationCreationTime]); err == nil && created.After(lastUsed) {
			lastUsed = created
		}
	}
	if len(e.Status.Attempts) == 0 && len(e.Status.Hypotheses) == 0 {
		return lastUsed.Add(unusedRetention)
	}
	return lastUsed.Add(MaxWindow)
}
