// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explanation

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/llm"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/test/support/golden"
)

var (
	start  = time.Date(2026, 12, 17, 0, 0, 0, 0, time.UTC)
	model  = &candorv1alpha1.Model{Provider: candorv1alpha1.ModelProviderAnthropic, Name: "m", MaxOutputTokens: 1000}
	prices = &candorv1alpha1.Prices{InputPerMillionTokens: "1.00", OutputPerMillionTokens: "5"}
)

// newExplanation returns an Explanation with a 100-byte request.
func newExplanation(name string) *candorv1alpha1.Explanation {
	e := &candorv1alpha1.Explanation{ObjectMeta: metav1.ObjectMeta{Name: name}}
	e.Spec.Request = fmt.Sprintf("%100s", name)
	return e
}

// newFinding returns an open Finding that is waiting for an Explanation.
func newFinding(namespace, name string, severity candorv1alpha1.Severity, explanation string) *candorv1alpha1.Finding {
	f := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, UID: types.UID(namespace + name)}}
	f.Status.Severity, f.Status.VerificationOutcome = severity, candorv1alpha1.OutcomeStillPresent
	f.Spec.Source.Provider = "trivy"
	f.Status.Explanation = &candorv1alpha1.FindingExplanation{Name: explanation, InputsHash: InputsHash(f, candorv1alpha1.SharingCluster, model)}
	return f
}

func policySet(policies ...candorv1alpha1.SignalPolicy) policy.Set {
	return policy.Set{Namespaced: policies}
}

func newPolicy(namespace string, budget *candorv1alpha1.Budget) candorv1alpha1.SignalPolicy {
	return candorv1alpha1.SignalPolicy{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace}, Spec: candorv1alpha1.SignalPolicySpec{Providers: []string{"trivy"}, Budget: budget},
	}
}

// newAttemptedExplanation returns an Explanation with an attempt that used 1,000 tokens.
func newAttemptedExplanation(namespace string, at time.Time) candorv1alpha1.Explanation {
	e := newExplanation("attempted")
	StartAttempt(e, namespace, Cost{Calls: 1, Tokens: 1000}, at, at)
	FinishAttempt(e, metav1.NewTime(at), Result{}, nil, at)
	return *e
}

func readyReason(e *candorv1alpha1.Explanation) string {
	return meta.FindStatusCondition(e.Status.Conditions, candorv1alpha1.ConditionReady).Reason
}

func TestAmountsAreExact(t *testing.T) {
	g := NewWithT(t)
	for text, millionths := range map[candorv1alpha1.Amount]int64{
		"": 0, "2": 2_000_000, "2.5": 2_500_000, "0.0021": 2_100, "0.000001": 1, "999999999.999999": candorv1alpha1.MaxMillionths,
	} {
		g.Expect(text.Millionths()).To(Equal(millionths), string(text))
		g.Expect(formatAmount(millionths)).To(Equal(text))
	}
	g.Expect(candorv1alpha1.Amount("2.00").Millionths()).To(BeEquivalentTo(2_000_000))
	g.Expect(formatAmount(candorv1alpha1.MaxMillionths + 1)).To(BeEquivalentTo("999999999.999999"))
}

func TestPricesAreRoundedUp(t *testing.T) {
	g := NewWithT(t)
	g.Expect(calculatePrice(1000, 200, prices)).To(BeEquivalentTo(2000), "1000 tokens at 1.00 and 200 tokens at 5.00 per million")
	g.Expect(calculatePrice(1, 0, &candorv1alpha1.Prices{InputPerMillionTokens: "0.01", OutputPerMillionTokens: "0"})).To(BeEquivalentTo(1))
	g.Expect(calculatePrice(1000, 200, nil)).To(BeZero())
	expensive := &candorv1alpha1.Prices{InputPerMillionTokens: "999999999", OutputPerMillionTokens: "999999999"}
	g.Expect(calculatePrice(1<<31, 1<<31, expensive)).To(BeEquivalentTo(candorv1alpha1.MaxMillionths))
}

func TestClusterBudget(t *testing.T) {
	spent := []candorv1alpha1.Explanation{newAttemptedExplanation("a", start), newAttemptedExplanation("b", start.Add(time.Hour))}
	for name, test := range map[string]struct {
		budget *candorv1alpha1.Budget
		now    time.Time
		status candorv1alpha1.BudgetStatus
	}{
		"has default limits": {
			now:    start.Add(2 * time.Hour),
			status: candorv1alpha1.BudgetStatus{Calls: 2, CallsLeft: 198, Tokens: 2000, TokensLeft: 998_000, ResetTime: &metav1.Time{Time: start.Add(24 * time.Hour)}},
		},
		"uses the default for omitted limits": {
			budget: &candorv1alpha1.Budget{MaxCalls: ptr.To[int32](5)}, now: start.Add(2 * time.Hour),
			status: candorv1alpha1.BudgetStatus{Calls: 2, CallsLeft: 3, Tokens: 2000, TokensLeft: 998_000, ResetTime: &metav1.Time{Time: start.Add(24 * time.Hour)}},
		},
		"counts only the attempts in its time window": {
			budget: &candorv1alpha1.Budget{WindowSeconds: 3600}, now: start.Add(time.Hour),
			status: candorv1alpha1.BudgetStatus{Calls: 1, CallsLeft: 199, Tokens: 1000, TokensLeft: 999_000, ResetTime: &metav1.Time{Time: start.Add(2 * time.Hour)}},
		},
		"has nothing left if usage exceeds the limit": {
			budget: &candorv1alpha1.Budget{MaxCalls: ptr.To[int32](1), MaxTokens: ptr.To[int64](1)}, now: start.Add(2 * time.Hour),
			status: candorv1alpha1.BudgetStatus{Calls: 2, Tokens: 2000, ResetTime: &metav1.Time{Time: start.Add(24 * time.Hour)}},
		},
		"counts attempts dated in the future": {
			now:    start.Add(-time.Hour),
			status: candorv1alpha1.BudgetStatus{Calls: 2, CallsLeft: 198, Tokens: 2000, TokensLeft: 998_000, ResetTime: &metav1.Time{Time: start.Add(24 * time.Hour)}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			policy := &candorv1alpha1.OperatingPolicy{Spec: candorv1alpha1.OperatingPolicySpec{Budget: test.budget}}
			NewWithT(t).Expect(*NewBudgets(policy, policySet(), spent, test.now).Cluster().Status()).To(Equal(test.status))
		})
	}
}

func TestNamespaceBudget(t *testing.T) {
	calls := func(n int32) *candorv1alpha1.Budget { return &candorv1alpha1.Budget{MaxCalls: ptr.To(n)} }
	for name, test := range map[string]struct {
		defaults  *candorv1alpha1.Budget
		policies  []candorv1alpha1.SignalPolicy
		callsLeft []int64
	}{
		"has default limits":                                    {nil, nil, []int64{49}},
		"defaults to the OperatingPolicy's value":               {calls(10), []candorv1alpha1.SignalPolicy{newPolicy("a", nil)}, []int64{9}},
		"can exceed the default":                                {calls(10), []candorv1alpha1.SignalPolicy{newPolicy("a", calls(100))}, []int64{99}},
		"is enforced separately for each SignalPolicy":          {calls(1), []candorv1alpha1.SignalPolicy{newPolicy("a", calls(20)), newPolicy("a", calls(5))}, []int64{4, 19}},
		"does not depend on policies in other namespaces":       {nil, []candorv1alpha1.SignalPolicy{newPolicy("b", calls(1))}, []int64{49}},
		"inherits maxCalls from the OperatingPolicy if omitted": {calls(10), []candorv1alpha1.SignalPolicy{newPolicy("a", &candorv1alpha1.Budget{MaxTokens: ptr.To[int64](9)})}, []int64{9}},
	} {
		t.Run(name, func(t *testing.T) {
			policy := &candorv1alpha1.OperatingPolicy{Spec: candorv1alpha1.OperatingPolicySpec{DefaultNamespaceBudget: test.defaults}}
			spent := []candorv1alpha1.Explanation{newAttemptedExplanation("a", start), newAttemptedExplanation("b", start)}
			var left []int64
			for _, budget := range NewBudgets(policy, policySet(test.policies...), spent, start).Namespace("a") {
				left = append(left, budget.Status().CallsLeft)
			}
			NewWithT(t).Expect(left).To(Equal(test.callsLeft))
		})
	}
}

func TestNamespaceBudgetInheritsTheDefaultWindow(t *testing.T) {
	const day = 24 * time.Hour
	operatingPolicy := &candorv1alpha1.OperatingPolicy{}
	operatingPolicy.Spec.DefaultNamespaceBudget = &candorv1alpha1.Budget{WindowSeconds: int32(7 * day / time.Second)}
	policies := []candorv1alpha1.SignalPolicy{newPolicy("a", &candorv1alpha1.Budget{MaxCalls: ptr.To[int32](5)})}
	spent := []candorv1alpha1.Explanation{newAttemptedExplanation("a", start)}
	for age, callsLeft := range map[time.Duration]int64{6 * day: 4, 8 * day: 5} {
		budget := NewBudgets(operatingPolicy, policySet(policies...), spent, start.Add(age)).Namespace("a")[0]
		NewWithT(t).Expect(budget.Status().CallsLeft).To(Equal(callsLeft), "after %s", age)
	}
}

func TestMaxCostAppliesOnlyIfPricesAreSet(t *testing.T) {
	g := NewWithT(t)
	policy := &candorv1alpha1.OperatingPolicy{}
	policy.Spec.Budget = &candorv1alpha1.Budget{MaxCost: ptr.To[candorv1alpha1.Amount]("0.01")}
	budgets := NewBudgets(policy, policySet(), nil, start)
	g.Expect(budgets.FindExhausted("a", MaxCost(5000, 1000, prices))).To(BeNil(), "5000 tokens at 1.00 and 1000 tokens at 5.00 per million cost exactly 0.01")
	g.Expect(budgets.FindExhausted("a", MaxCost(5001, 1000, prices)).String()).To(golden.Message(t))
	g.Expect(budgets.FindExhausted("a", MaxCost(5001, 1000, nil))).To(BeNil(), "there are no prices")
}

func TestNextRequest(t *testing.T) {
	high, critical := candorv1alpha1.SeverityHigh, candorv1alpha1.SeverityCritical
	oneCall := &candorv1alpha1.Budget{MaxCalls: ptr.To[int32](1)}
	inProgress := newExplanation("first")
	StartAttempt(inProgress, "a", Cost{Calls: 1}, start, start.Add(time.Minute))
	for name, test := range map[string]struct {
		explanations []candorv1alpha1.Explanation
		findings     []*candorv1alpha1.Finding
		policies     []candorv1alpha1.SignalPolicy
		want, payer  string
		recheck      time.Time
	}{
		"is the most severe": {
			explanations: []candorv1alpha1.Explanation{*newExplanation("first"), *newExplanation("second")},
			findings:     []*candorv1alpha1.Finding{newFinding("a", "x", high, "first"), newFinding("b", "y", critical, "second")},
			want:         "second", payer: "b",
		},
		"skips Explanations that no Finding is waiting for": {
			explanations: []candorv1alpha1.Explanation{*newExplanation("first")},
		},
		"is charged to another namespace if the first one has exhausted its budget": {
			explanations: []candorv1alpha1.Explanation{newAttemptedExplanation("a", start), *newExplanation("first")},
			findings:     []*candorv1alpha1.Finding{newFinding("a", "x", critical, "first"), newFinding("b", "y", high, "first")},
			policies:     []candorv1alpha1.SignalPolicy{newPolicy("a", oneCall)},
			want:         "first", payer: "b",
		},
		"waits until the budget resets": {
			explanations: []candorv1alpha1.Explanation{newAttemptedExplanation("a", start.Add(-time.Hour)), *newExplanation("first")},
			findings:     []*candorv1alpha1.Finding{newFinding("a", "x", critical, "first")},
			policies:     []candorv1alpha1.SignalPolicy{newPolicy("a", oneCall)},
			recheck:      start.Add(23 * time.Hour),
		},
		"skips an attempt in progress until its deadline": {
			explanations: []candorv1alpha1.Explanation{*inProgress},
			findings:     []*candorv1alpha1.Finding{newFinding("a", "x", critical, "first")},
			recheck:      start.Add(time.Minute),
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			policies := slices.Concat(test.policies, []candorv1alpha1.SignalPolicy{newPolicy("a", nil), newPolicy("b", nil)})
			next, recheck := Next(test.explanations, test.findings, NewBudgets(nil, policySet(policies...), test.explanations, start), model, nil)
			g.Expect(recheck).To(BeTemporally("==", test.recheck))
			if test.want == "" {
				g.Expect(next).To(BeNil())
				return
			}
			g.Expect(next.Explanation.Name).To(Equal(test.want))
			g.Expect(next.Finding.Namespace).To(Equal(test.payer))
			g.Expect(next.MaxCost).To(Equal(Cost{Calls: 1, Tokens: 1100}), "100 bytes and 1000 output tokens")
		})
	}
}

func TestFailedAttempts(t *testing.T) {
	failure := func(reason llm.ErrorReason, billed bool) *llm.Error {
		return &llm.Error{Reason: reason, Billed: billed, Err: errors.New("no")}
	}
	for name, test := range map[string]struct {
		err      *llm.Error
		attempts int // number of attempts until the Explanation fails
		recorded int
	}{
		"stop after 2 billed failures":                         {failure(llm.InvalidOutput, true), 2, 2},
		"stop after 5 timeouts":                                {failure(llm.Timeout, true), 5, 5},
		"stop after 5 server errors that may have been billed": {failure(llm.Unavailable, true), 5, 5},
		"stop after a truncated response":                      {failure(llm.Truncated, true), 1, 1},
		"stop after a refusal":                                 {failure(llm.Refused, true), 1, 1},
		"stop if a content filter blocks the request":          {failure(llm.Refused, false), 1, 0},
		"continue while the LLM service rejects the request":   {failure(llm.ConfigInvalid, false), 100, 0},
		"continue while requests are rate-limited":             {failure(llm.RateLimited, false), 100, 0},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			e, attempts := newExplanation("x"), 0
			for now := start; IsPending(e) && attempts < 100; now = now.Add(time.Minute) {
				attempts++
				StartAttempt(e, "a", Cost{Calls: 1, Tokens: 10}, now, now)
				FinishAttempt(e, metav1.NewTime(now), Result{Err: test.err}, nil, now)
			}
			g.Expect(attempts).To(Equal(test.attempts))
			g.Expect(e.Status.Attempts).To(HaveLen(test.recorded))
			g.Expect(e.Status.Tokens).To(BeEquivalentTo(10 * test.recorded))
		})
	}
}

func TestATruncatedResponseNamesBothWaysToRetry(t *testing.T) {
	e := newExplanation("x")
	StartAttempt(e, "a", Cost{Calls: 1, Tokens: 10}, start, start)
	FinishAttempt(e, metav1.NewTime(start), Result{Err: &llm.Error{Reason: llm.Truncated, Billed: true, Err: errors.New("no")}}, nil, start)
	NewWithT(t).Expect(e.Status.Conditions).To(ConsistOf(
		HaveField("Message", And(ContainSubstring("setting changes"), ContainSubstring(candorv1alpha1.AnnotationRetry)))))
}

func TestFinishedAttemptHasTheReportedCost(t *testing.T) {
	g := NewWithT(t)
	e := newExplanation("x")
	StartAttempt(e, "a", Cost{Calls: 1, Tokens: 9999, Money: 9_000_000}, start, start.Add(time.Minute))
	g.Expect(readyReason(e)).To(Equal(candorv1alpha1.ReasonInProgress))
	g.Expect(e.Status.Cost).To(BeEquivalentTo("9"))

	result := Result{Hypotheses: []candorv1alpha1.Hypothesis{{Cause: "old image"}}, Model: "m-2", Usage: llm.Usage{InputTokens: 1000, OutputTokens: 200}}
	FinishAttempt(e, metav1.NewTime(start), result, prices, start)
	g.Expect(readyReason(e)).To(Equal(candorv1alpha1.ReasonExplained))
	g.Expect(e.Status.Hypotheses).To(Equal(result.Hypotheses))
	g.Expect(e.Status.Tokens).To(BeEquivalentTo(1200))
	g.Expect(e.Status.Cost).To(BeEquivalentTo("0.002"))
}

func TestCanceledAttemptCostsNothing(t *testing.T) {
	g := NewWithT(t)
	e := newExplanation("x")
	StartAttempt(e, "a", Cost{Calls: 1, Tokens: 10}, start, start)
	CancelAttempt(e, metav1.NewTime(start), start)
	g.Expect(e.Status.Attempts).To(BeEmpty())
	g.Expect(e.Status.Tokens).To(BeZero())
	g.Expect(readyReason(e)).To(Equal(candorv1alpha1.ReasonPending))
}

func TestRequestsAlternateDuringAnOutage(t *testing.T) {
	g := NewWithT(t)
	explanations := []candorv1alpha1.Explanation{*newExplanation("critical"), *newExplanation("low")}
	findings := []*candorv1alpha1.Finding{newFinding("a", "x", candorv1alpha1.SeverityCritical, "critical"), newFinding("a", "y", candorv1alpha1.SeverityLow, "low")}
	now, minutes := start, map[string][]float64{}
	for {
		next, recheck := Next(explanations, findings, NewBudgets(nil, policySet(newPolicy("a", nil)), explanations, now), model, nil)
		if next == nil && recheck.IsZero() {
			break
		} else if next == nil {
			now = recheck
			continue
		}
		StartAttempt(next.Explanation, "a", next.MaxCost, now, now)
		FinishAttempt(next.Explanation, metav1.NewTime(now), Result{Err: &llm.Error{Reason: llm.Timeout, Billed: true, Err: errors.New("no")}}, nil, now)
		minutes[next.Explanation.Name] = append(minutes[next.Explanation.Name], now.Sub(start).Minutes())
		now = now.Add(time.Minute)
	}
	g.Expect(minutes).To(Equal(map[string][]float64{"critical": {0, 5, 65, 305, 1025}, "low": {1, 6, 66, 306, 1026}}))
	g.Expect(readyReason(&explanations[0])).To(Equal(candorv1alpha1.ReasonFailed))
}

func TestInterruptedAttemptsCount(t *testing.T) {
	g := NewWithT(t)
	e := newExplanation("x")
	for i := range 2 {
		now := start.Add(time.Duration(i) * time.Hour)
		UpdateReadyCondition(e, now)
		g.Expect(IsPending(e)).To(BeTrue())
		StartAttempt(e, "a", Cost{Calls: 1}, now, now.Add(time.Minute)) // the process crashes here
	}
	UpdateReadyCondition(e, start.Add(time.Hour))
	g.Expect(IsPending(e)).To(BeTrue(), "the response can still arrive")
	UpdateReadyCondition(e, start.Add(2*time.Hour))
	g.Expect(readyReason(e)).To(Equal(candorv1alpha1.ReasonFailed))
}

func TestRetryAnnotationAllowsFurtherAttempts(t *testing.T) {
	g := NewWithT(t)
	spent := newAttemptedExplanation("a", start)
	e := &spent
	e.Annotations = map[string]string{candorv1alpha1.AnnotationRetry: "1"}
	later := start.Add(time.Hour)
	UpdateReadyCondition(e, later)
	g.Expect(IsPending(e)).To(BeTrue())
	g.Expect(e.Status.Attempts).To(HaveLen(1), "the first attempt still counts towards the budgets")

	StartAttempt(e, "a", Cost{Calls: 1}, later, later)
	FinishAttempt(e, metav1.NewTime(later), Result{}, nil, later)
	UpdateReadyCondition(e, later.Add(time.Hour))
	g.Expect(IsPending(e)).To(BeFalse(), "each annotation value triggers only one retry")
}

func TestRetryAnnotationDuringAnAttempt(t *testing.T) {
	for name, test := range map[string]struct {
		result Result
		want   string
	}{
		"has no effect if the attempt succeeds": {Result{}, candorv1alpha1.ReasonExplained},
		"triggers a retry if the attempt fails": {Result{Err: &llm.Error{Reason: llm.Unavailable, Billed: true, Err: errors.New("no")}}, candorv1alpha1.ReasonPending},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			e := newExplanation("x")
			StartAttempt(e, "a", Cost{Calls: 1}, start, start.Add(time.Minute))
			e.Annotations = map[string]string{candorv1alpha1.AnnotationRetry: "1"}
			UpdateReadyCondition(e, start)
			FinishAttempt(e, metav1.NewTime(start), test.result, nil, start)
			UpdateReadyCondition(e, start.Add(time.Second))
			g.Expect(readyReason(e)).To(Equal(test.want))
			if test.result.Err != nil {
				next, _ := nextAttempt(e)
				g.Expect(next).To(BeZero(), "there is no delay")
			}
		})
	}
}

func TestRetryAnnotationSkipsTheDelayAfterAnOutage(t *testing.T) {
	g := NewWithT(t)
	e := newExplanation("x")
	StartAttempt(e, "a", Cost{Calls: 1}, start, start)
	FinishAttempt(e, metav1.NewTime(start), Result{Err: &llm.Error{Reason: llm.Unavailable, Billed: true, Err: errors.New("no")}}, nil, start)
	next, _ := nextAttempt(e)
	g.Expect(next).To(Equal(start.Add(5 * time.Minute)))
	e.Annotations = map[string]string{candorv1alpha1.AnnotationRetry: "1"}
	UpdateReadyCondition(e, start.Add(time.Minute))
	next, _ = nextAttempt(e)
	g.Expect(next).To(BeZero())
}

func TestExplanationNames(t *testing.T) {
	name := func(f *candorv1alpha1.Finding, sharing candorv1alpha1.Sharing) string {
		return New(f, sharing, model, []byte("request")).Name
	}
	a, b := newFinding("a", "x", "", ""), newFinding("b", "y", "", "")
	sameNamespace := newFinding("a", "z", "", "")
	g := NewWithT(t)
	g.Expect(name(a, candorv1alpha1.SharingCluster)).To(MatchRegexp("^e[0-9a-f]{20}$"))
	g.Expect(name(a, candorv1alpha1.SharingCluster)).To(Equal(name(b, candorv1alpha1.SharingCluster)))
	g.Expect(name(a, candorv1alpha1.SharingNamespace)).To(Equal(name(sameNamespace, candorv1alpha1.SharingNamespace)))
	g.Expect(name(a, candorv1alpha1.SharingNamespace)).NotTo(Equal(name(b, candorv1alpha1.SharingNamespace)))
	g.Expect(name(a, candorv1alpha1.SharingNone)).NotTo(Equal(name(sameNamespace, candorv1alpha1.SharingNone)))

	b.Annotations = map[string]string{candorv1alpha1.AnnotationRetry: "1"}
	g.Expect(name(b, candorv1alpha1.SharingCluster)).NotTo(Equal(name(a, candorv1alpha1.SharingCluster)), "a retry does not change the explanations in other namespaces")
}

func TestInputsHashChangesWithModelSettings(t *testing.T) {
	g := NewWithT(t)
	f, changed := newFinding("a", "x", "", ""), *model
	before := InputsHash(f, candorv1alpha1.SharingCluster, model)
	g.Expect(InputsHash(f, candorv1alpha1.SharingCluster, model)).To(Equal(before))
	changed.ReasoningEffort = candorv1alpha1.ReasoningEffortLow
	g.Expect(InputsHash(f, candorv1alpha1.SharingCluster, &changed)).NotTo(Equal(before))
	changed = *model
	changed.MaxOutputTokens++
	g.Expect(InputsHash(f, candorv1alpha1.SharingCluster, &changed)).NotTo(Equal(before))
	g.Expect(InputsHash(f, candorv1alpha1.SharingNone, model)).NotTo(Equal(before))
	f.Spec.Summary = "other"
	g.Expect(InputsHash(f, candorv1alpha1.SharingCluster, model)).NotTo(Equal(before))
}

func TestOmittedRequestKeepsItsCost(t *testing.T) {
	g := NewWithT(t)
	e := newExplanation("x")
	OmitRequest(e)
	OmitRequest(e)
	g.Expect(len(e.Spec.Request)).To(BeNumerically("<", 20))
	g.Expect(MaxCost(requestBytes(e), model.MaxOutputTokens, model.Prices)).To(Equal(Cost{Calls: 1, Tokens: 1100}))
}

func TestIsRequested(t *testing.T) {
	policies := []candorv1alpha1.SignalPolicy{newPolicy("a", nil)}
	for name, change := range map[string]func(*candorv1alpha1.Finding){
		"a resolved Finding":                     func(f *candorv1alpha1.Finding) { f.Status.VerificationOutcome = candorv1alpha1.OutcomeResolved },
		"a Finding that is about to be resolved": func(f *candorv1alpha1.Finding) { f.Spec.Observed = candorv1alpha1.OutcomeResolved },
		"a suppressed Finding": func(f *candorv1alpha1.Finding) {
			f.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionSuppressed, Status: metav1.ConditionTrue}}
		},
		"a Finding whose content has changed": func(f *candorv1alpha1.Finding) { f.Spec.Summary = "other" },
		"a Finding without an Explanation":    func(f *candorv1alpha1.Finding) { f.Status.Explanation = nil },
		"an unselected provider":              func(f *candorv1alpha1.Finding) { f.Spec.Source.Provider = "trivy/config" },
	} {
		t.Run("not for "+name, func(t *testing.T) {
			g := NewWithT(t)
			f := newFinding("a", "x", candorv1alpha1.SeverityHigh, "first")
			g.Expect(IsRequested(f, policies, model)).To(BeTrue())
			change(f)
			g.Expect(IsRequested(f, policies, model)).To(BeFalse())
		})
	}
	t.Run("not in Audit mode", func(t *testing.T) {
		audit := newPolicy("a", nil)
		audit.Spec.Explanations = &candorv1alpha1.ExplanationPolicy{Mode: candorv1alpha1.ExplanationModeAudit}
		NewWithT(t).Expect(IsRequested(newFinding("a", "x", candorv1alpha1.SeverityHigh, "first"), append(policies, audit), model)).To(BeFalse())
	})
}

func TestExpirationTime(t *testing.T) {
	g := NewWithT(t)
	paid, unpaid := newAttemptedExplanation("a", start), *newExplanation("x")
	paid.Status.Findings, unpaid.CreationTimestamp = 1, metav1.NewTime(start)
	g.Expect(ExpirationTime(&paid)).To(BeZero(), "a Finding uses it")
	paid.Status.Findings, paid.Status.LastUsedTime = 0, metav1.NewTime(start)
	g.Expect(ExpirationTime(&paid)).To(Equal(start.Add(31 * 24 * time.Hour)))
	g.Expect(ExpirationTime(&unpaid)).To(Equal(start.Add(10 * time.Minute)))
	paid.Status.Attempts, paid.Status.Hypotheses = nil, []candorv1alpha1.Hypothesis{{Cause: "The base image is outdated."}}
	g.Expect(ExpirationTime(&paid)).To(Equal(start.Add(31*24*time.Hour)), "the response is kept after its attempts have been pruned")
}
