// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explanation

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/llm"
	"github.com/candor-dev/candor/internal/findings/policy"
)

// unlimited is the value of Limit.Money for budgets that do not set maxCost.
const unlimited = math.MaxInt64

// MaxWindow is the longest possible budget window. Attempts are retained for this long.
const MaxWindow = 31 * 24 * time.Hour

// Cost measures LLM usage in calls, tokens and money. Budget limits are also expressed as a Cost.
type Cost struct {
	Calls, Tokens int64
	// Money is measured in millionths of a currency unit. If the model has no prices, every request costs zero.
	Money int64
}

// MaxCost returns an upper bound on the cost of a request. The token count is not known in advance, so each byte of the request counts as
// one token.
func MaxCost(requestBytes int, maxOutputTokens int32, prices *candorv1alpha1.Prices) Cost {
	return calculateCost(llm.Usage{InputTokens: int64(requestBytes), OutputTokens: int64(maxOutputTokens)}, prices)
}

func calculateCost(usage llm.Usage, prices *candorv1alpha1.Prices) Cost {
	return Cost{Calls: 1, Tokens: usage.InputTokens + usage.OutputTokens, Money: calculatePrice(usage.InputTokens, usage.OutputTokens, prices)}
}

func (c Cost) plus(other Cost) Cost {
	return Cost{c.Calls + other.Calls, c.Tokens + other.Tokens, c.Money + other.Money}
}

func (c Cost) fits(limit Cost) bool {
	return c.Calls <= limit.Calls && c.Tokens <= limit.Tokens && c.Money <= limit.Money
}

// Budget tracks usage against a limit over a sliding time window.
type Budget struct {
	// Owner is the scope of the budget, for example "the cluster" or "namespace team-a".
	Owner       string
	Limit, Used Cost
	Window      time.Duration
	// ResetTime is the time when the oldest attempt stops counting towards the budget. It is zero if the window contains no attempts.
	ResetTime time.Time
}

// Allows reports whether the remaining budget covers the given cost.
func (b Budget) Allows(cost Cost) bool { return b.Used.plus(cost).fits(b.Limit) }

// String returns a description of the budget, for example "the cluster: 200 requests and 1000000 tokens per 24h".
func (b Budget) String() string {
	requests, window := findings.FormatCount(b.Limit.Calls, "request"), duration.HumanDuration(b.Window)
	if b.Limit.Money == unlimited {
		return fmt.Sprintf("%s: %s and %d tokens per %s", b.Owner, requests, b.Limit.Tokens, window)
	}
	return fmt.Sprintf("%s: %s, %d tokens and a cost of %s per %s", b.Owner, requests, b.Limit.Tokens, cmp.Or(formatAmount(b.Limit.Money), "0"), window)
}

// Status returns the budget as it appears in a policy's status.
func (b Budget) Status() *candorv1alpha1.BudgetStatus {
	status := &candorv1alpha1.BudgetStatus{
		Calls: b.Used.Calls, CallsLeft: max(0, b.Limit.Calls-b.Used.Calls),
		Tokens: b.Used.Tokens, TokensLeft: max(0, b.Limit.Tokens-b.Used.Tokens),
		Cost: formatAmount(b.Used.Money),
	}
	if !b.ResetTime.IsZero() {
		resetTime := metav1.NewTime(b.ResetTime)
		status.ResetTime = &resetTime
	}
	return status
}

// EarlierUsage is LLM usage that an earlier version of Candor recorded without an Explanation.
type EarlierUsage struct {
	// Namespace is the namespace whose budget is charged. If it is empty, only the cluster's budget is charged.
	Namespace string
	// Time is no earlier than the last of the requests.
	Time time.Time
	Cost Cost
}

// Budgets computes budget usage from the attempts recorded in Explanations.
type Budgets struct {
	attempts []candorv1alpha1.ExplanationAttempt
	earlier  []EarlierUsage
	now      time.Time
	cluster  Budget
	// namespaceDefault holds the default limits for a namespace. It does not track usage.
	namespaceDefault Budget
	policies         policy.Set
	namespaces       map[string][]Budget
}

// NewBudgets returns the budgets as of the given time. The operatingPolicy argument may be nil.
func NewBudgets(
	operatingPolicy *candorv1alpha1.OperatingPolicy, policies policy.Set, explanations []candorv1alpha1.Explanation,
	now time.Time, earlier ...EarlierUsage,
) *Budgets {
	b := &Budgets{
		earlier:          earlier,
		now:              now,
		cluster:          Budget{Owner: "the cluster", Limit: Cost{Calls: 200, Tokens: 1_000_000, Money: unlimited}, Window: 24 * time.Hour},
		namespaceDefault: Budget{Limit: Cost{Calls: 50, Tokens: 250_000, Money: unlimited}, Window: 24 * time.Hour},
		policies:         policies, namespaces: map[string][]Budget{},
	}
	if operatingPolicy != nil {
		b.cluster = b.cluster.override(operatingPolicy.Spec.Budget)
		b.namespaceDefault = b.namespaceDefault.override(operatingPolicy.Spec.DefaultNamespaceBudget)
	}
	for i := range explanations {
		status := cmp.Or(LostStatus(&explanations[i]), &explanations[i].Status)
		b.attempts = append(b.attempts, status.Attempts...)
	}
	b.cluster = b.addUsage(b.cluster, "")
	return b
}

// Cluster returns the cluster-wide budget.
func (b *Budgets) Cluster() Budget { return b.cluster }

// Namespace returns a namespace's budgets, starting with the one closest to its limit. If none of the namespace's SignalPolicies sets a
// budget, the result contains only the default budget.
func (b *Budgets) Namespace(namespace string) []Budget {
	if budgets, ok := b.namespaces[namespace]; ok {
		return budgets
	}
	budgetFor := func(limits *candorv1alpha1.Budget) Budget {
		budget := b.namespaceDefault.override(limits)
		budget.Owner = "namespace " + namespace
		return b.addUsage(budget, namespace)
	}
	var budgets []Budget
	for _, p := range b.policies.For(findings.Identity{Namespace: namespace}) {
		if p.Spec.Budget != nil && p.DeletionTimestamp.IsZero() {
			budgets = append(budgets, budgetFor(p.Spec.Budget))
		}
	}
	if len(budgets) == 0 {
		budgets = []Budget{budgetFor(nil)}
	}
	slices.SortStableFunc(budgets, func(x, y Budget) int { return cmp.Compare(y.shareUsed(), x.shareUsed()) })
	b.namespaces[namespace] = budgets
	return budgets
}

// FindExhausted returns the first budget that cannot cover the given cost, or nil if every budget can. It checks the cluster budget before
// the namespace's budgets.
func (b *Budgets) FindExhausted(namespace string, cost Cost) *Budget {
	for _, budget := range append([]Budget{b.cluster}, b.Namespace(namespace)...) {
		if !budget.Allows(cost) {
			return &budget
		}
	}
	return nil
}

// override returns a copy of b with the given limits applied. Limits that are not set keep their values from b.
func (b Budget) override(limits *candorv1alpha1.Budget) Budget {
	if limits == nil {
		return b
	}
	if limits.MaxCalls != nil {
		b.Limit.Calls = int64(*limits.MaxCalls)
	}
	if limits.MaxTokens != nil {
		b.Limit.Tokens = *limits.MaxTokens
	}
	if limits.MaxCost != nil {
		b.Limit.Money = limits.MaxCost.Millionths()
	}
	if limits.WindowSeconds > 0 {
		b.Window = min(time.Duration(limits.WindowSeconds)*time.Second, MaxWindow)
	}
	return b
}

// addUsage returns a copy of the given budget that includes the cost of the namespace's attempts in the current window. If namespace is
// empty, all namespaces are included. Attempts dated in the future also count, so setting the clock back does not free up budget.
func (b *Budgets) addUsage(budget Budget, namespace string) Budget {
	start := b.now.Add(-budget.Window)
	charge := func(cost Cost, at time.Time) {
		budget.Used = budget.Used.plus(cost)
		if end := at.Add(budget.Window); budget.ResetTime.IsZero() || end.Before(budget.ResetTime) {
			budget.ResetTime = end
		}
	}
	for _, attempt := range b.attempts {
		if (namespace == "" || attempt.Namespace == namespace) && attempt.StartTime.After(start) {
			charge(Cost{Calls: 1, Tokens: attempt.Tokens, Money: attempt.Cost.Millionths()}, attempt.StartTime.Time)
		}
	}
	for _, usage := range b.earlier {
		if usage.Namespace == namespace && usage.Time.After(start) {
			charge(usage.Cost, usage.Time)
		}
	}
	return budget
}

// shareUsed returns the highest ratio of usage to limit across calls, tokens and cost.
func (b Budget) shareUsed() float64 {
	share := func(used, limit int64) float64 {
		if limit <= 0 {
			return 1
		}
		return float64(used) / float64(limit)
	}
	return max(share(b.Used.Calls, b.Limit.Calls), share(b.Used.Tokens, b.Limit.Tokens), share(b.Used.Money, b.Limit.Money))
}
