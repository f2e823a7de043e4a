// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/llmsettings"
	"github.com/candor-dev/candor/internal/findings/explanation"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/validation"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/migrate"
)

// OperatingPolicyReconciler writes the OperatingPolicy's status. It reports the LLM's readiness, the cluster's remaining budget and the
// vulnerabilities with known exploits. Other controllers set the LLMPaused and ExploitDataAvailable conditions.
type OperatingPolicyReconciler struct {
	Client   client.Client
	Models   *llmsettings.Models
	Ledger   *migrate.Ledger
	Exploits *exploits.Store
	Recorder events.EventRecorder
	Clock    clock.PassiveClock
}

// Sync implements lifecycle.Syncer.
func (r *OperatingPolicyReconciler) Sync(ctx context.Context, p *candorv1alpha1.OperatingPolicy) (lifecycle.SyncResult, error) {
	now := r.Clock.Now()
	mode, err := r.Models.ObserveMode(ctx, p)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	p.Status.ObservedMode = string(mode)
	updateFieldsWithoutEffect(p, validation.OperatingFieldsWithoutEffect(p), now)

	// List the Findings before the Explanations, so that the Explanations include those of all migrated Findings.
	unmigrated, err := r.listByIndex(ctx, cache.IndexUnmigrated, "true", client.Limit(1))
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	var explanations candorv1alpha1.ExplanationList
	if err := r.Client.List(ctx, &explanations, client.UnsafeDisableDeepCopy); err != nil {
		return lifecycle.SyncResult{}, fmt.Errorf("listing Explanations: %w", err)
	}
	policies, err := cache.LoadPolicies(ctx, r.Client, metav1.NamespaceAll)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	earlier, err := r.Ledger.Usage(ctx)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	budgets := explanation.NewBudgets(p, policies, explanations.Items, now, earlier...)
	budget := budgets.Cluster()
	p.Status.Budget = budget.Status()
	result := lifecycle.SyncResult{Reason: candorv1alpha1.ReasonActive, Message: "No model is configured, so Findings will not be explained."}
	becameExhausted := false
	var recheck time.Duration
	if m := r.Models.Get(p); m == nil {
		lifecycle.RemoveCondition(p, candorv1alpha1.ConditionBudgetExhausted)
	} else {
		recheck = llmsettings.KeyCheckInterval
		result.Message = fmt.Sprintf("Findings will be explained by %s (%s API).", m.Name, m.Provider)
		var exhausted *explanation.Budget
		isWaiting := false
		if !llmsettings.IsAuditMode(p) {
			if exhausted, isWaiting, err = r.checkBudget(ctx, explanations.Items, budgets, m); err != nil {
				return lifecycle.SyncResult{}, err
			}
			isWaiting = isWaiting || migrate.MayWaitForBudget(p.Status.Conditions, unmigrated)
		}
		becameExhausted = updateBudgetExhausted(p, isWaiting, exhausted, now)
		if reason, message := r.Models.CheckModel(m); reason != "" {
			result = lifecycle.SyncResult{Status: metav1.ConditionFalse, Reason: reason, Message: message}
		} else if message := describeRejectedModel(p); message != "" {
			result = lifecycle.SyncResult{Status: metav1.ConditionFalse, Reason: candorv1alpha1.ReasonModelInvalid, Message: message}
		}
	}
	if llmsettings.IsAuditMode(p) {
		result = lifecycle.SyncResult{Reason: candorv1alpha1.ReasonAudit, Message: "Audit mode is enabled, so no requests will be sent to the LLM. Explanations contain the requests that would be sent in Active mode."}
	}
	if r.Models.Get(p) != nil && result.Status != metav1.ConditionFalse && !enablesExplanations(policies) {
		result.Message = "No policy enables explanations, so Findings will not be explained. " +
			"Set spec.explanations to {} in a ClusterSignalPolicy or SignalPolicy."
	}
	var findings candorv1alpha1.FindingList
	isConsistent := r.Exploits.ReadConsistently(func() {
		err = r.Client.List(ctx, &findings, client.MatchingFields{cache.IndexExploited: "true"}, client.UnsafeDisableDeepCopy)
	})
	if err != nil {
		return lifecycle.SyncResult{}, fmt.Errorf("listing Findings: %w", err)
	}
	newExploitsMessage := ""
	if isConsistent {
		exploited, isIncomplete := exploits.CountWorkloads(findings.Items)
		newExploitsMessage = exploits.DescribeNew(p.Status.ExploitedVulnerabilities, exploited, isIncomplete)
		p.Status.ExploitedVulnerabilities, p.Status.ExploitedVulnerabilitiesIncomplete = exploited, isIncomplete
	} else { // some Findings lack the current exploit data
		recheck = lifecycle.Earliest(recheck, recountDelay)
	}

	result.PollAfter = lifecycle.Earliest(recheck, lifecycle.UntilTime(budget.ResetTime, now))
	result.AfterStatusUpdate = func() {
		if becameExhausted {
			lifecycle.RecordConditionEvent(r.Recorder, p, candorv1alpha1.ConditionBudgetExhausted)
		}
		if newExploitsMessage != "" {
			lifecycle.RecordEvent(r.Recorder, p, corev1.EventTypeWarning, string(candorv1alpha1.EventExploited), newExploitsMessage)
		}
	}
	return result, nil
}

// enablesExplanations reports whether any policy by itself enables explanations for one of its providers.
func enablesExplanations(policies policy.Set) bool {
	all := policies.All()
	for i := range all {
		for _, provider := range all[i].Spec.Providers {
			if mode, _ := policy.ExplanationSettings(all[i:i+1], provider); mode != candorv1alpha1.ExplanationModeDisabled {
				return true
			}
		}
	}
	return false
}

// checkBudget returns the cluster's budget if it does not cover the largest waiting request, and reports whether a Finding is waiting.
func (r *OperatingPolicyReconciler) checkBudget(
	ctx context.Context, explanations []candorv1alpha1.Explanation, budgets *explanation.Budgets, model *candorv1alpha1.Model,
) (exhausted *explanation.Budget, isWaiting bool, err error) {
	findingsOf := func(name string) (findings []*candorv1alpha1.Finding) {
		if err == nil {
			findings, err = r.listByIndex(ctx, cache.IndexExplanation, name)
		}
		return findings
	}
	cost, isWaiting := explanation.PendingCost(explanations, findingsOf, budgets, model)
	if budget := budgets.Cluster(); !budget.Allows(cost) {
		return &budget, isWaiting, err
	}
	if isWaiting {
		// Ignore Findings that are blocked by their namespace's budget. Counting them would prevent the OperatingPolicy's
		// BudgetExhausted condition from clearing.
		isBlocked := func(f *candorv1alpha1.Finding) bool { return budgets.FindExhausted(f.Namespace, cost) != nil }
		_, isWaiting = explanation.PendingCost(explanations, func(name string) []*candorv1alpha1.Finding {
			return slices.DeleteFunc(findingsOf(name), isBlocked)
		}, budgets, model)
	}
	return nil, isWaiting, err
}

func (r *OperatingPolicyReconciler) listByIndex(
	ctx context.Context, index, key string, options ...client.ListOption,
) ([]*candorv1alpha1.Finding, error) {
	options = append(options, client.MatchingFields{index: key}, client.DisableReadYourWritesConsistency)
	return cache.ListFindings(ctx, r.Client, metav1.NamespaceAll, options...)
}

// describeRejectedModel returns the message of the LLMPaused condition if the pause is caused by the configuration. For other pauses, such
// as during an outage, it returns an empty string.
func describeRejectedModel(p *candorv1alpha1.OperatingPolicy) string {
	reasons := []string{candorv1alpha1.ReasonAuthFailed, candorv1alpha1.ReasonModelNotFound, candorv1alpha1.ReasonConfigInvalid}
	c := meta.FindStatusCondition(p.Status.Conditions, candorv1alpha1.ConditionLLMPaused)
	if c != nil && slices.Contains(reasons, c.Reason) {
		return c.Message
	}
	return ""
}

// SetupWithManager registers the operatingpolicy controller.
func (r *OperatingPolicyReconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	requestsForPolicy := func(context.Context, client.Object) []reconcile.Request {
		return []reconcile.Request{{NamespacedName: types.NamespacedName{Name: candorv1alpha1.OperatingPolicyName}}}
	}
	rejectionChanged := predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		before, after := e.ObjectOld.(*candorv1alpha1.OperatingPolicy), e.ObjectNew.(*candorv1alpha1.OperatingPolicy)
		return describeRejectedModel(before) != describeRejectedModel(after)
	}}
	specChanged := builder.WithPredicates(predicate.GenerationChangedPredicate{})
	b := lifecycle.BuilderFor(mgr, options, "operatingpolicy", &candorv1alpha1.OperatingPolicy{}, rejectionChanged).
		Watches(&candorv1alpha1.SignalPolicy{}, lifecycle.EnqueueAfter(cache.CountDelay, requestsForPolicy), specChanged).
		Watches(&candorv1alpha1.ClusterSignalPolicy{}, lifecycle.EnqueueAfter(cache.CountDelay, requestsForPolicy), specChanged).
		Watches(&candorv1alpha1.Explanation{}, lifecycle.EnqueueAfter(cache.CountDelay, requestsForPolicy)).
		Watches(&candorv1alpha1.Finding{}, lifecycle.EnqueueAfter(recountDelay, requestsForPolicy), builder.WithPredicates(exploitedChanged))
	return lifecycle.CompleteWithCondition(b, mgr, r.Clock, r, candorv1alpha1.ConditionReady)
}

// exploitedChanged matches the Finding events that can affect the OperatingPolicy's status.exploitedVulnerabilities.
var exploitedChanged = predicate.Funcs{
	CreateFunc: func(e event.CreateEvent) bool { return exploits.LatestDate(e.Object.(*candorv1alpha1.Finding)) != "" },
	UpdateFunc: func(e event.UpdateEvent) bool {
		before, after := e.ObjectOld.(*candorv1alpha1.Finding), e.ObjectNew.(*candorv1alpha1.Finding)
		if exploits.LatestDate(before) == "" && exploits.LatestDate(after) == "" {
			return false
		}
		return before.Generation != after.Generation || before.Status.VerificationOutcome != after.Status.VerificationOutcome ||
			conditionReason(before, candorv1alpha1.ConditionSuppressed) != conditionReason(after, candorv1alpha1.ConditionSuppressed)
	},
	DeleteFunc: func(e event.DeleteEvent) bool { return exploits.LatestDate(e.Object.(*candorv1alpha1.Finding)) != "" },
}

// updateBudgetExhausted sets the BudgetExhausted condition and reports whether it became True. Once True, the condition stays True as long
// as requests are waiting. This prevents the condition from flapping each time the budget allows another request.
func updateBudgetExhausted(o lifecycle.Object, isWaiting bool, exhausted *explanation.Budget, now time.Time) bool {
	condition := metav1.Condition{
		Type: candorv1alpha1.ConditionBudgetExhausted, Status: metav1.ConditionFalse, Reason: candorv1alpha1.ReasonWithinBudget,
		Message: "No explanations are waiting for the budget to reset.",
	}
	if isWaiting && exhausted != nil {
		condition.Status, condition.Reason = metav1.ConditionTrue, candorv1alpha1.ReasonLimitReached
		condition.Message = fmt.Sprintf("Budget exhausted for %s. LLM requests will resume when the budget resets or is increased.", exhausted)
	} else if isWaiting && meta.IsStatusConditionTrue(*o.StatusConditions(), condition.Type) {
		return false
	}
	return lifecycle.SetCondition(o, now, condition) && condition.Status == metav1.ConditionTrue
}
