// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const (
	// DefaultMaxOpen is the default maximum number of open pull requests for a namespace.
	DefaultMaxOpen = 5

	defaultNamespaceBudget, defaultClusterBudget = 1, 5
	defaultWindow                                = 24 * time.Hour
	// maxAttempts is the number of attempts that an OperatingPolicy can store.
	maxAttempts = 1000
)

// BudgetError means that a budget is exhausted.
type BudgetError struct {
	// Field is the setting that limits the number of pull requests.
	Field     string
	ResetTime time.Time
}

// Error implements error.
func (e *BudgetError) Error() string {
	return fmt.Sprintf("%s allows no pull request until %s", e.Field, e.ResetTime.UTC().Format(time.RFC3339))
}

// Reserve records an attempt in the OperatingPolicy's status if both rolling budgets have room. An earlier attempt with the same ID is
// replaced, so that a retry counts once, at the time of the retry.
func Reserve(operating *candorv1alpha1.OperatingPolicy, policy *candorv1alpha1.SignalPolicy, id string, now time.Time) *BudgetError {
	attempts := slices.DeleteFunc(slices.Clone(operating.Status.PullRequestAttempts), func(a candorv1alpha1.PullRequestAttempt) bool {
		return a.ID == id || !now.Before(a.ExpiryTime.Time)
	})
	if len(attempts) >= maxAttempts {
		return &BudgetError{Field: "The limit of 1000 recorded attempts", ResetTime: attempts[0].ExpiryTime.Time}
	}
	var longest time.Duration
	for _, b := range []struct {
		field, namespace string
		budget           *candorv1alpha1.PullRequestBudget
		limit            int
	}{
		{"The SignalPolicy's pullRequestBudget", policy.Namespace, policy.Spec.PullRequestBudget, defaultNamespaceBudget},
		{"The OperatingPolicy's pullRequestRateLimit", "", operating.Spec.PullRequestRateLimit, defaultClusterBudget},
	} {
		window := defaultWindow
		if b.budget != nil {
			b.limit, window = max(int(b.budget.MaxPullRequests), 1), cmp.Or(time.Duration(b.budget.WindowSeconds)*time.Second, window)
		}
		longest = max(longest, window)
		counted := slices.DeleteFunc(slices.Clone(attempts), func(a candorv1alpha1.PullRequestAttempt) bool {
			return b.namespace != "" && a.Namespace != b.namespace || !now.Before(a.Time.Add(window))
		})
		if len(counted) >= b.limit {
			return &BudgetError{Field: b.field, ResetTime: counted[len(counted)-b.limit].Time.Add(window)}
		}
	}
	attempts = append(attempts, candorv1alpha1.PullRequestAttempt{
		Namespace: policy.Namespace, ID: id, Time: metav1.NewTime(now), ExpiryTime: metav1.NewTime(now.Add(longest)),
	})
	operating.Status.PullRequestAttempts = attempts
	return nil
}

// Release removes an attempt that certainly opened no pull request.
func Release(operating *candorv1alpha1.OperatingPolicy, id string) {
	operating.Status.PullRequestAttempts = slices.DeleteFunc(operating.Status.PullRequestAttempts,
		func(a candorv1alpha1.PullRequestAttempt) bool { return a.ID == id })
}
