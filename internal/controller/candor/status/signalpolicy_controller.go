// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package status writes the status of policies and Suppressions.
package status

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/fixsetup"
	"github.com/candor-dev/candor/internal/cluster/gitaccess"
	"github.com/candor-dev/candor/internal/cluster/llmsettings"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/controller/candor/coveragecheck"
	"github.com/candor-dev/candor/internal/controller/candor/report"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/explanation"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/validation"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/migrate"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

// +kubebuilder:rbac:groups=candor.dev,resources=signalpolicies/status,verbs=update

const (
	// recountDelay is a longer delay for counts that change often, such as a SignalPolicy's number of Findings. If these counts used
	// countDelay, status updates would account for much of the API server traffic during a scan.
	recountDelay = 30 * time.Second
)

// SignalPolicyReconciler writes the status of SignalPolicies: the state of the selected providers, the number of Findings, and the
// remaining LLM budget. The notification controller writes status.sinks and the Notifying condition.
type SignalPolicyReconciler struct {
	Client    client.Client
	Providers *reportstore.Providers
	Models    *llmsettings.Models
	Ledger    *migrate.Ledger
	Recorder  events.EventRecorder
	Clock     clock.PassiveClock
	// Receiver is nil if the signal receiver is disabled.
	Receiver *report.SignalReceiver
	Exploits *exploits.Store
	// Coverage is nil if the report controller is disabled.
	Coverage *coveragecheck.Reconciler
	// Installation is nil unless OLM has installed Candor.
	Installation *Installation
	// FixSetup can be nil.
	FixSetup *fixsetup.Checker
	// Git is nil if the pullrequest controller is disabled.
	Git *gitaccess.Prober
	// Retention is the value of --finding-retention.
	Retention time.Duration
	// Outage is the time without a manager before this one started. It is zero if that time is unknown.
	Outage candorv1alpha1.TimeSpan

	// decreasedSince maps SignalPolicies to the time since which a count in status.omitted has been too high.
	decreasedSince  sync.Map
	reportOmissions omissionCache
	reports         reportsMemory
}

// Sync implements lifecycle.Syncer.
func (r *SignalPolicyReconciler) Sync(ctx context.Context, p *candorv1alpha1.SignalPolicy) (lifecycle.SyncResult, error) {
	findings, err := cache.ListFindings(ctx, r.Client, p.Namespace, client.DisableReadYourWritesConsistency)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	r.recordOutage(p)
	pendingNames := r.updateFindingCounts(ctx, p, findings)
	budgetReset, budgetExhausted, err := r.updateBudget(ctx, p, findings, pendingNames)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	operatingPolicy, err := cache.GetOperatingPolicy(ctx, r.Client)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	updateFieldsWithoutEffect(p, append(validation.FieldsWithoutEffect(p), validation.FieldsWithoutExploitData(p, operatingPolicy)...), r.Clock.Now())
	r.Installation.updateCondition(p)
	reportsRecheck, err := r.updateReports(ctx, p, findings, p.Namespace)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	fixesRecheck, err := r.updateFixesBlocked(ctx, p, imageupdate.SettingsOf(p), operatingPolicy)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	omittedRecheck, err := r.updateOmitted(p, func() (policy.Omissions, error) { return r.countOmissions(ctx, p) })
	if err != nil {
		return lifecycle.SyncResult{}, err
	}
	receiver := r.checkReceiver(ctx, p)
	receiverFull := r.updateReceiver(ctx, p, receiver, findings)

	result := applyMemoryLimit(p, r.updateProviders(p, receiver.providerState(), r.updateCoverage(p, p.Namespace), nil))
	if problems := validation.PolicySelectors(p); len(problems) > 0 {
		result.Status, result.Reason, result.Message = metav1.ConditionFalse, candorv1alpha1.ReasonInvalidSelector, problems[0].Error()
	}
	result.PollAfter = lifecycle.Earliest(lifecycle.UntilTime(budgetReset, r.Clock.Now()), lifecycle.Earliest(receiver.recheckAfter, omittedRecheck))
	result.PollAfter = lifecycle.Earliest(result.PollAfter, lifecycle.Earliest(fixesRecheck, reportsRecheck))
	result.AfterStatusUpdate = func() {
		if receiverFull {
			lifecycle.RecordConditionEvent(r.Recorder, p, candorv1alpha1.ConditionReceiverFull)
		}
		if budgetExhausted {
			lifecycle.RecordConditionEvent(r.Recorder, p, candorv1alpha1.ConditionBudgetExhausted)
		}
	}
	return result, nil
}

// updateFindingCounts updates the counts of Findings and pending Explanations in p's status. It counts only the Findings that p selects. It
// returns the names of the pending Explanations.
func (r *SignalPolicyReconciler) updateFindingCounts(
	ctx context.Context, p *candorv1alpha1.SignalPolicy, list []*candorv1alpha1.Finding,
) sets.Set[string] {
	p.Status.Findings, p.Status.OpenFindings, p.Status.OverdueFindings = 0, 0, 0
	pending := sets.New[string]()
	for _, f := range list {
		minRank := policy.MinRankFor(p, f)
		if !slices.Contains(p.Spec.Providers, f.Spec.Source.Provider) || findings.RankOf(string(f.Spec.Severity)) < minRank {
			continue
		}
		if !lifecycle.IsLive(ctx, r.Client, f) {
			continue
		}
		p.Status.Findings++
		if !verify.IsOpen(f.Status.VerificationOutcome) || meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionSuppressed) {
			continue
		}
		if findings.RankOf(string(f.Status.Severity)) >= minRank {
			p.Status.OpenFindings++
			if meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionOverdue) {
				p.Status.OverdueFindings++
			}
		}
		if c := meta.FindStatusCondition(f.Status.Conditions, candorv1alpha1.ConditionExplained); c != nil && c.Reason == candorv1alpha1.ReasonPending && f.Status.Explanation != nil {
			pending.Insert(f.Status.Explanation.Name)
		}
	}
	p.Status.PendingExplanations = int32(len(pending))
	return pending
}

// updateBudget sets p's status.budget and BudgetExhausted condition. It returns the time when the budget resets and reports whether the
// condition became True.
func (r *SignalPolicyReconciler) updateBudget(ctx context.Context, p *candorv1alpha1.SignalPolicy, findings []*candorv1alpha1.Finding, pendingNames sets.Set[string]) (resetTime time.Time, becameExhausted bool, err error) {
	operatingPolicy, err := cache.GetOperatingPolicy(ctx, r.Client)
	if err != nil {
		return time.Time{}, false, err
	}
	m := r.Models.Get(operatingPolicy)
	if m == nil {
		p.Status.Budget = nil
		lifecycle.RemoveCondition(p, candorv1alpha1.ConditionBudgetExhausted)
		return time.Time{}, false, nil
	}
	var attempted candorv1alpha1.ExplanationList
	if err := r.Client.List(ctx, &attempted, client.MatchingFields{cache.IndexAttempted: "true"}, client.UnsafeDisableDeepCopy); err != nil {
		return time.Time{}, false, fmt.Errorf("listing Explanations: %w", err)
	}
	policies, err := cache.LoadPolicies(ctx, r.Client, p.Namespace)
	if err != nil {
		return time.Time{}, false, err
	}
	earlier, err := r.Ledger.Usage(ctx)
	if err != nil {
		return time.Time{}, false, err
	}
	now := r.Clock.Now()
	budgets := explanation.NewBudgets(operatingPolicy, policies, attempted.Items, now, earlier...)
	budget := budgets.Namespace(p.Namespace)[0]
	p.Status.Budget = budget.Status()
	pending := make([]candorv1alpha1.Explanation, 0, len(pendingNames))
	for name := range pendingNames {
		if e, err := cache.GetExplanation(ctx, r.Client, name); err != nil {
			return time.Time{}, false, err
		} else if e != nil {
			pending = append(pending, *e)
		}
	}
	byExplanation := map[string][]*candorv1alpha1.Finding{}
	for _, f := range findings {
		if e := f.Status.Explanation; e != nil && pendingNames.Has(e.Name) {
			byExplanation[e.Name] = append(byExplanation[e.Name], f)
		}
	}
	cost, isWaiting := explanation.PendingCost(pending, func(name string) []*candorv1alpha1.Finding { return byExplanation[name] }, budgets, m)
	isWaiting = (isWaiting || migrate.MayWaitForBudget(p.Status.Conditions, findings)) && !llmsettings.IsAuditMode(operatingPolicy)
	return budget.ResetTime, updateBudgetExhausted(p, isWaiting, budgets.FindExhausted(p.Namespace, cost), now), nil
}

// Priorities of provider states. The state with the highest priority determines the conditions.
const (
	priorityAvailable = iota
	priorityStarting
	priorityUnreachable
	priorityUnavailable
)

type providerState struct {
	priority        int
	status          metav1.ConditionStatus
	reason, message string
}

// updateProviders sets the ProviderAvailable condition and returns the SyncResult for the Ready condition. webhook and coverageState are the
// states of those providers. The optional report types are read in addition to p's providers if their CRDs are installed.
func (r *SignalPolicyReconciler) updateProviders(
	p *candorv1alpha1.SignalPolicy, webhook, coverageState providerState, optional findings.ReportTypes,
) lifecycle.SyncResult {
	mostSevere := providerState{status: metav1.ConditionTrue, reason: candorv1alpha1.ReasonAvailable}
	var messages, unknown []string
	add := func(state providerState) {
		messages = append(messages, state.message)
		if state.priority > mostSevere.priority {
			mostSevere = state
		}
	}
	for _, provider := range p.Spec.Providers {
		switch reportType, isKnown := r.Providers.ReportTypes.ByProvider(provider); {
		case provider == findings.ProviderWebhook:
			add(webhook)
		case provider == coverage.Provider:
			add(coverageState)
		case !isKnown || reportType.IsClusterScoped():
			unknown = append(unknown, provider)
		case r.readsOtherFormat(p, provider):
			add(describeOptionalCRD(reportType))
		default:
			add(r.checkProvider(reportType))
		}
	}
	for _, reportType := range optional {
		add(r.checkOptionalProvider(reportType))
	}
	if len(unknown) > 0 {
		messages = slices.Insert(messages, 0, fmt.Sprintf("Unknown providers: %s. Known providers: %s.", strings.Join(unknown, ", "), strings.Join(r.Providers.ReportTypes.AllProviders(), ", ")))
	}
	message := strings.Join(messages, " ")

	last := meta.FindStatusCondition(p.Status.Conditions, candorv1alpha1.ConditionReady)
	if mostSevere.reason == candorv1alpha1.ReasonProviderStarting && last != nil && last.ObservedGeneration == p.Generation {
		// After a restart, the reports are listed within seconds. In the meantime, keep the previous condition to avoid an unnecessary
		// status update.
		return lifecycle.SyncResult{Reason: last.Reason, Message: last.Message, Status: last.Status}
	}
	available := metav1.Condition{Type: candorv1alpha1.ConditionProviderAvailable, Status: mostSevere.status, Reason: mostSevere.reason, Message: message}
	if len(unknown) == len(p.Spec.Providers) {
		available.Status, available.Reason = metav1.ConditionFalse, candorv1alpha1.ReasonUnknownProvider
	}
	lifecycle.SetCondition(p, r.Clock.Now(), available)
	result := lifecycle.SyncResult{Reason: mostSevere.reason, Status: mostSevere.status, Message: message}
	if mostSevere.priority == priorityAvailable {
		result.Reason = candorv1alpha1.ReasonActive
	}
	if len(unknown) > 0 {
		result.Reason, result.Status = candorv1alpha1.ReasonUnknownProvider, metav1.ConditionFalse
	}
	return result
}

// readsOtherFormat reports whether p does not need a provider's missing CRD, because it also selects a format whose CRD is installed.
func (r *SignalPolicyReconciler) readsOtherFormat(p *candorv1alpha1.SignalPolicy, name string) bool {
	other := provider.OtherFormat(name)
	return other != "" && slices.Contains(p.Spec.Providers, other) && r.isAbsent(name) && !r.isAbsent(other)
}

func (r *SignalPolicyReconciler) isAbsent(name string) bool {
	state, isWatched := r.Providers.State(name)
	return isWatched && state.Phase == crdgate.Absent
}

func describeOptionalCRD(reportType findings.ReportType) providerState {
	message := fmt.Sprintf("The optional %s CRD is not installed.", reportType.Kind.Kind)
	return providerState{priorityAvailable, metav1.ConditionTrue, candorv1alpha1.ReasonAvailable, message}
}

func (r *SignalPolicyReconciler) checkProvider(reportType findings.ReportType) providerState {
	state, isWatched := r.Providers.State(reportType.Provider)
	kind := reportType.Kind.Kind
	switch {
	case !isWatched:
		return providerState{priorityUnavailable, metav1.ConditionFalse, candorv1alpha1.ReasonProviderUnavailable, fmt.Sprintf("%ss are not being read because the report controller is disabled. Set the manager's --enable-report-controller flag to true.", kind)}
	case reportType.Fetch != nil:
		return checkPolledProvider(reportType, state)
	case state.Phase == crdgate.Serving && state.Err == nil:
		return providerState{priorityAvailable, metav1.ConditionTrue, candorv1alpha1.ReasonAvailable, fmt.Sprintf("Watching %ss.", kind)}
	case state.Phase == crdgate.Absent:
		return providerState{priorityUnavailable, metav1.ConditionFalse, candorv1alpha1.ReasonProviderUnavailable, fmt.Sprintf("The %s CRD is not installed. To use the %s provider, %s.", kind, reportType.Provider, reportType.Install)}
	case state.Phase >= crdgate.Starting && state.Err != nil:
		return providerState{priorityUnavailable, metav1.ConditionFalse, candorv1alpha1.ReasonProviderUnavailable, fmt.Sprintf("Failed to watch %ss: %v. Check the CRD and the manager's permissions.", kind, state.Err)}
	case state.Err != nil:
		return providerState{priorityUnreachable, metav1.ConditionUnknown, candorv1alpha1.ReasonProviderUnreachable, fmt.Sprintf("Failed to check whether the %s CRD is installed: %v. Candor will retry.", kind, state.Err)}
	default:
		return providerState{priorityStarting, metav1.ConditionUnknown, candorv1alpha1.ReasonProviderStarting, fmt.Sprintf("Listing %ss.", kind)}
	}
}

func checkPolledProvider(reportType findings.ReportType, state crdgate.State) providerState {
	unavailable := func(message string) providerState {
		return providerState{priorityUnavailable, metav1.ConditionFalse, candorv1alpha1.ReasonProviderUnavailable, message}
	}
	switch kind := reportType.Kind.Kind; {
	case state.Err != nil:
		return unavailable(fmt.Sprintf("Failed to fetch %ss: %s. Candor will retry.", kind, findings.Clean(state.Err.Error(), 512)))
	case state.Phase == crdgate.Absent:
		return unavailable(fmt.Sprintf("The %s provider is not configured. To use it, %s.", reportType.Provider, reportType.Install))
	case state.Phase == crdgate.Serving:
		return providerState{priorityAvailable, metav1.ConditionTrue, candorv1alpha1.ReasonAvailable, fmt.Sprintf("Polling %ss.", kind)}
	default:
		return providerState{priorityStarting, metav1.ConditionUnknown, candorv1alpha1.ReasonProviderStarting, fmt.Sprintf("Fetching %ss.", kind)}
	}
}

func updateFieldsWithoutEffect(o lifecycle.Object, fields []string, now time.Time) {
	if len(fields) == 0 {
		lifecycle.RemoveCondition(o, candorv1alpha1.ConditionFieldsWithoutEffect)
		return
	}
	lifecycle.SetCondition(o, now, metav1.Condition{
		Type: candorv1alpha1.ConditionFieldsWithoutEffect, Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonNoEffect,
		Message: fmt.Sprintf("The following fields have no effect: %s.", strings.Join(fields, ", ")),
	})
}

// SetupWithManager registers the signalpolicy controller.
func (r *SignalPolicyReconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	allPolicies := func(ctx context.Context, _ client.Object) []reconcile.Request {
		return lifecycle.Requests(ctx, r.Client, &candorv1alpha1.SignalPolicyList{})
	}
	policiesInNamespace := func(ctx context.Context, o client.Object) []reconcile.Request {
		return lifecycle.Requests(ctx, r.Client, &candorv1alpha1.SignalPolicyList{}, client.InNamespace(o.GetNamespace()))
	}
	policiesWithoutFindings := func(ctx context.Context, o client.Object) []reconcile.Request {
		return slices.DeleteFunc(policiesInNamespace(ctx, o), func(request reconcile.Request) bool {
			var p candorv1alpha1.SignalPolicy
			err := r.Client.Get(ctx, request.NamespacedName, &p, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
			return err != nil || p.Status.Findings > 0
		})
	}
	countChanged, specChanged := builder.WithPredicates(findingCountChanged), builder.WithPredicates(predicate.GenerationChangedPredicate{})
	b := lifecycle.BuilderFor(mgr, options, "signalpolicy", &candorv1alpha1.SignalPolicy{}).
		Watches(&candorv1alpha1.Finding{}, lifecycle.EnqueueAfter(cache.CountDelay, policiesWithoutFindings), countChanged).
		Watches(&candorv1alpha1.Finding{}, lifecycle.EnqueueAfter(recountDelay, policiesInNamespace), countChanged).
		Watches(&candorv1alpha1.SignalPolicy{}, handler.EnqueueRequestsFromMapFunc(policiesInNamespace), specChanged). // budgets apply to the namespace
		Watches(&candorv1alpha1.ClusterSignalPolicy{}, lifecycle.EnqueueAfter(cache.CountDelay, allPolicies), specChanged).
		Watches(&candorv1alpha1.OperatingPolicy{}, lifecycle.EnqueueAfter(cache.CountDelay, allPolicies), specChanged).
		Watches(&candorv1alpha1.Explanation{}, lifecycle.EnqueueAfter(recountDelay, r.policiesForExplanation)).
		WatchesRawSource(r.watchProviders(allPolicies)).
		WatchesRawSource(r.Installation.watch(allPolicies)).
		WatchesRawSource(r.watchCoverage(cache.CountDelay, policiesInNamespace)).
		WatchesRawSource(r.watchAwaitedReports(cache.CountDelay, false, policiesInNamespace)).
		WatchesRawSource(r.watchOmissions(cache.CountDelay, func(ctx context.Context, namespace string) []reconcile.Request {
			if namespace == "" { // the report is cluster-scoped
				return nil
			}
			return lifecycle.Requests(ctx, r.Client, &candorv1alpha1.SignalPolicyList{}, client.InNamespace(namespace))
		}))
	return lifecycle.CompleteWithCondition(b, mgr, r.Clock, r, candorv1alpha1.ConditionReady)
}

// findingCountChanged matches the Finding events that can affect the counts in a SignalPolicy's status. It skips the initial list,
// because all SignalPolicies are reconciled at startup.
var findingCountChanged = predicate.Funcs{
	CreateFunc: func(e event.CreateEvent) bool { return !e.IsInInitialList },
	UpdateFunc: func(e event.UpdateEvent) bool {
		before, after := e.ObjectOld.(*candorv1alpha1.Finding), e.ObjectNew.(*candorv1alpha1.Finding)
		return before.Spec.Severity != after.Spec.Severity || before.Status.Severity != after.Status.Severity ||
			before.Status.VerificationOutcome != after.Status.VerificationOutcome ||
			before.Status.ExploitedDate != after.Status.ExploitedDate || !before.DeletionTimestamp.Equal(after.DeletionTimestamp) ||
			conditionReason(before, candorv1alpha1.ConditionOverdue) != conditionReason(after, candorv1alpha1.ConditionOverdue) ||
			conditionReason(before, candorv1alpha1.ConditionSuppressed) != conditionReason(after, candorv1alpha1.ConditionSuppressed) ||
			conditionReason(before, candorv1alpha1.ConditionExplained) != conditionReason(after, candorv1alpha1.ConditionExplained)
	},
}

// watchProviders returns a source that enqueues all policies whenever a provider's state changes.
func (r *SignalPolicyReconciler) watchProviders(allPolicies handler.MapFunc) source.Func {
	return func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		r.Providers.AddStateHandler(func(string, crdgate.State) {
			for _, request := range allPolicies(ctx, nil) {
				queue.Add(request)
			}
		})
		return nil
	}
}

func conditionReason(f *candorv1alpha1.Finding, condition string) string {
	if c := meta.FindStatusCondition(f.Status.Conditions, condition); c != nil {
		return c.Reason
	}
	return ""
}

// policiesForExplanation maps an Explanation to the SignalPolicies in each namespace that was charged for an attempt.
func (r *SignalPolicyReconciler) policiesForExplanation(ctx context.Context, o client.Object) []reconcile.Request {
	var requests []reconcile.Request
	namespaces := map[string]bool{}
	for _, attempt := range o.(*candorv1alpha1.Explanation).Status.Attempts {
		if !namespaces[attempt.Namespace] {
			namespaces[attempt.Namespace] = true
			requests = append(requests, lifecycle.Requests(ctx, r.Client, &candorv1alpha1.SignalPolicyList{}, client.InNamespace(attempt.Namespace))...)
		}
	}
	return requests
}
