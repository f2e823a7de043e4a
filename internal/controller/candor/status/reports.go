// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// surveyInterval is the interval at which Candor looks for reports that have aged or disappeared. Reacting to each report would recount
// a policy's Findings throughout every rescan.
const surveyInterval = time.Hour

// reportsMemory is what status.reports needs between reconciliations. The zero value is ready for concurrent use.
type reportsMemory struct {
	// worseSince maps policyProviders to the time since which the stored state has been too good.
	worseSince sync.Map
	// awaited holds the awaitedReports.
	awaited sync.Map
}

type policyProvider struct {
	policy   types.NamespacedName
	provider string
}

// awaitedReport stands for the reports that can improve the state of a policy. The namespace is empty for a ClusterSignalPolicy.
type awaitedReport struct {
	isCluster           bool
	namespace, provider string
}

// updateReports sets p's status.reports from the reports in its namespaces, and returns the time until the next check, or zero. list
// holds p's Findings.
func (r *SignalPolicyReconciler) updateReports(
	ctx context.Context, p *candorv1alpha1.SignalPolicy, list []*candorv1alpha1.Finding, namespaces ...string,
) (time.Duration, error) {
	var all []candorv1alpha1.ProviderReports
	var recheck time.Duration
	for _, reportType := range r.Providers.ReportTypes {
		name := reportType.Provider
		if reportType.IsInternal || reportType.IsClusterScoped() || !slices.Contains(p.Spec.Providers, name) {
			continue
		}
		gate, _ := r.Providers.State(name)
		isUnread := r.Providers.IsStarting(name) || gate.Err != nil
		if isUnread && policy.PredatesReports(&p.Status) { // watchProviders enqueues p again
			return 0, nil
		}
		state := policy.StateOfReports(&p.Status, name)
		if r.isAbsent(name) {
			state = candorv1alpha1.ReportsNone
		} else if !isUnread {
			found, err := r.surveyReports(ctx, p, name, list, namespaces)
			if err != nil {
				return 0, err
			}
			var delay time.Duration
			state, delay = r.postponeWorseState(p, name, found)
			recheck = lifecycle.Earliest(recheck, delay)
		}
		if state == "" {
			state = candorv1alpha1.ReportsNone
		}
		all = append(all, candorv1alpha1.ProviderReports{Provider: name, State: state})
	}
	p.Status.Reports = all
	return recheck, nil
}

// surveyReports returns the current state of a provider's reports, including its cluster-scoped ones if p selects them.
func (r *SignalPolicyReconciler) surveyReports(
	ctx context.Context, p *candorv1alpha1.SignalPolicy, name string, list []*candorv1alpha1.Finding, namespaces []string,
) (candorv1alpha1.ReportsState, error) {
	awaited := awaitedReport{policy.IsCluster(p), p.Namespace, name}
	if awaitsReport(policy.StateOfReports(&p.Status, name)) { // before reading, so that no report is missed
		r.reports.awaited.Store(awaited, true)
	}
	var survey policy.Survey
	for _, reportType := range r.Providers.ReportTypes {
		if provider.SelectedBy(reportType.Provider) != name || !slices.Contains(p.Spec.Providers, reportType.Provider) {
			continue
		}
		places := namespaces
		if reportType.IsClusterScoped() {
			places = []string{""}
		}
		for _, namespace := range places {
			reports, err := r.Providers.List(ctx, reportType, toolscache.NamespaceIndex, namespace)
			if err != nil {
				return "", err
			}
			for _, report := range reports {
				survey.Add(reportType, report, r.Clock.Now())
			}
		}
	}
	state := survey.State(p, name, list)
	if awaitsReport(state) {
		r.reports.awaited.Store(awaited, true)
	}
	return state, nil
}

// awaitsReport reports whether any new report ends a state. The other states can last through many rescans.
func awaitsReport(state candorv1alpha1.ReportsState) bool {
	return state == "" || state == candorv1alpha1.ReportsNone || state == candorv1alpha1.ReportsOutdated
}

// postponeWorseState returns the state to store, and the time until the next check. Scanners delete a report when they scan again, so a
// worse state must last until the next survey.
func (r *SignalPolicyReconciler) postponeWorseState(
	p *candorv1alpha1.SignalPolicy, name string, state candorv1alpha1.ReportsState,
) (candorv1alpha1.ReportsState, time.Duration) {
	key, now := policyProvider{client.ObjectKeyFromObject(p), name}, r.Clock.Now()
	stored := policy.StateOfReports(&p.Status, name)
	if policy.IsWorse(state, stored) && p.Status.ObservedGeneration == p.Generation {
		since, _ := r.reports.worseSince.LoadOrStore(key, now)
		if remaining := surveyInterval - now.Sub(since.(time.Time)); remaining > 0 {
			return stored, remaining
		}
	}
	r.reports.worseSince.Delete(key)
	return state, surveyInterval
}

// watchAwaitedReports returns a source that enqueues the policies of one kind whose status.reports a changed report can improve.
func (r *SignalPolicyReconciler) watchAwaitedReports(
	delay time.Duration, isCluster bool, policiesFor handler.MapFunc,
) source.Func {
	return func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		r.Providers.AddReportHandler(func(reportType findings.ReportType, report *pool.Report) {
			awaited := awaitedReport{isCluster: isCluster, provider: provider.SelectedBy(reportType.Provider)}
			if !isCluster {
				awaited.namespace = report.GetNamespace()
			}
			if _, isAwaited := r.reports.awaited.LoadAndDelete(awaited); !isAwaited {
				return
			}
			for _, request := range policiesFor(ctx, report) {
				queue.AddAfter(request, delay)
			}
		})
		return nil
	}
}
