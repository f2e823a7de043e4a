// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package migrate

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/explanation"
)

// MayWaitForBudget reports whether a Finding might still be waiting for the exhausted budget of a policy with the given conditions. A
// Finding of an earlier version refers to no Explanation until its status is migrated. Clearing BudgetExhausted in the meantime would
// announce the condition twice.
func MayWaitForBudget(conditions []metav1.Condition, findings []*candorv1alpha1.Finding) bool {
	return meta.IsStatusConditionTrue(conditions, candorv1alpha1.ConditionBudgetExhausted) &&
		slices.ContainsFunc(findings, func(f *candorv1alpha1.Finding) bool { return f.Status.FirstSeen != nil })
}

// HasUnmarkedInputs reports whether f refers to an Explanation that an earlier version requested for the current inputs, before the
// entries were marked as events. The response is still valid, but the request must not be sent, because it can contain command lines.
func HasUnmarkedInputs(f *candorv1alpha1.Finding, sharing candorv1alpha1.Sharing, model *candorv1alpha1.Model) bool {
	unmarked := *f
	unmarked.Spec.Evidence = nil
	return f.Status.Explanation != nil && f.Status.Explanation.InputsHash == explanation.InputsHash(&unmarked, sharing, model)
}
