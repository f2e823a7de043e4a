// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// rescanTime is how long a count in status.omitted must stay lower before it is updated. Scanners delete a report when they scan again.
const rescanTime = 5 * time.Minute

// countOmissions returns the omissions in p's namespace.
func (r *SignalPolicyReconciler) countOmissions(ctx context.Context, p *candorv1alpha1.SignalPolicy) (policy.Omissions, error) {
	policies, err := cache.LoadPolicies(ctx, r.Client, p.Namespace)
	if err != nil {
		return nil, err
	}
	return r.countOmissionsIn(ctx, policies, p.Namespace, p.Spec.Providers)
}

// countOmissionsIn returns the omissions of the given providers in a namespace. For cluster-scoped reports, the namespace is empty.
func (r *SignalPolicyReconciler) countOmissionsIn(
	ctx context.Context, policies policy.Set, namespace string, providers []string,
) (policy.Omissions, error) {
	omissions := policy.Omissions{}
	for _, reportType := range r.Providers.ReportTypes {
		if !slices.Contains(providers, reportType.Provider) {
			continue
		}
		reports, err := r.Providers.List(ctx, reportType, toolscache.NamespaceIndex, namespace)
		if err != nil {
			return nil, err
		}
		filter, _ := policy.FilterFor(policies.For(findings.Identity{Provider: reportType.Provider, Namespace: namespace}), reportType.Provider)
		omissions.Add(r.reportOmissions.count(reportType, reports, filter, r.Exploits.Get()))
	}
	for _, rejection := range r.Providers.Rejections.List(cmp.Or(namespace, r.Providers.ClusterNamespace)) {
		if slices.Contains(providers, rejection.Provider) {
			omissions.AddRejection(rejection)
		}
	}
	return omissions, nil
}

// updateOmitted sets p's status.omitted to the result of count, once the reports have been listed. It returns the time until a postponed
// decrease is due, or zero.
func (r *SignalPolicyReconciler) updateOmitted(
	p *candorv1alpha1.SignalPolicy, count func() (policy.Omissions, error),
) (time.Duration, error) {
	if slices.ContainsFunc(p.Spec.Providers, r.Providers.IsStarting) {
		return 0, nil // watchProviders enqueues p again
	} else if !r.Exploits.Get().ReadAttempted {
		return cache.CountDelay, nil
	}
	omissions, err := count()
	if err != nil {
		return 0, err
	}
	defer r.updateMemoryLimit(p)
	key, now := client.ObjectKeyFromObject(p), r.Clock.Now()
	hasDecreased := slices.ContainsFunc(p.Status.Omitted, func(o candorv1alpha1.Omission) bool { return omissions[o.Reason].Count < o.Count })
	if hasDecreased && p.Status.ObservedGeneration == p.Generation {
		since, _ := r.decreasedSince.LoadOrStore(key, now)
		if remaining := rescanTime - now.Sub(since.(time.Time)); remaining > 0 {
			for _, previous := range p.Status.Omitted {
				if omissions[previous.Reason].Count < previous.Count {
					omissions[previous.Reason] = previous
				}
			}
			p.Status.Omitted = omissions.Sorted()
			return remaining, nil
		}
	}
	r.decreasedSince.Delete(key)
	p.Status.Omitted = omissions.Sorted()
	return 0, nil
}

// updateMemoryLimit derives the MemoryLimitReached condition from p's status.omitted.
func (r *SignalPolicyReconciler) updateMemoryLimit(p *candorv1alpha1.SignalPolicy) {
	i := slices.IndexFunc(p.Status.Omitted, func(o candorv1alpha1.Omission) bool {
		return o.Reason == candorv1alpha1.ReasonClusterLimit || o.Reason == candorv1alpha1.ReasonNamespaceLimit
	})
	if i < 0 {
		lifecycle.RemoveCondition(p, candorv1alpha1.ConditionMemoryLimitReached)
		return
	}
	lifecycle.SetCondition(p, r.Clock.Now(), metav1.Condition{
		Type: candorv1alpha1.ConditionMemoryLimitReached, Status: metav1.ConditionTrue, Reason: p.Status.Omitted[i].Reason,
		Message: "Candor omits the least severe entries to save memory, and cannot resolve the affected Findings. " + p.Status.Omitted[i].Remedy,
	})
}

// applyMemoryLimit returns the result for the Ready condition. A policy that misses entries is not ready.
func applyMemoryLimit(p *candorv1alpha1.SignalPolicy, result lifecycle.SyncResult) lifecycle.SyncResult {
	limit := meta.FindStatusCondition(p.Status.Conditions, candorv1alpha1.ConditionMemoryLimitReached)
	if limit != nil && result.Reason == candorv1alpha1.ReasonActive {
		result.Status, result.Reason, result.Message = metav1.ConditionFalse, limit.Reason, limit.Message
	}
	return result
}

// watchOmissions returns a source that enqueues a namespace's policies when the API server rejects or accepts a Finding again, when a
// memory limit takes effect or ends, and when a report that may have omitted entries changes. None of these necessarily changes a Finding.
func (r *SignalPolicyReconciler) watchOmissions(
	delay time.Duration, policiesFor func(ctx context.Context, namespace string) []reconcile.Request,
) source.Func {
	return func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
		enqueue := func(requests []reconcile.Request) {
			for _, request := range requests {
				queue.AddAfter(request, delay)
			}
		}
		r.Providers.Rejections.AddHandler(func(namespace string) { enqueue(policiesFor(ctx, namespace)) })
		r.Providers.Pool.AddHandler(func(namespace string) { enqueue(policiesFor(ctx, namespace)) })
		r.Providers.AddReportHandler(func(reportType findings.ReportType, report *pool.Report) {
			requests, omissions := policiesFor(ctx, report.GetNamespace()), policy.Omissions{}
			if len(requests) == 0 {
				return
			}
			omissions.AddReport(reportType, report, policy.Filter{MinRank: findings.Low}, func([]findings.Entry) {})
			if len(omissions) > 0 || len(listBuiltInRoles(reportType, report)) > 0 {
				enqueue(requests)
			}
		})
		return nil
	}
}
