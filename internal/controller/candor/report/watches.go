// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/metrics"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

type identityQueue = workqueue.TypedRateLimitingInterface[findings.Identity]

// SetupWithManager registers the report controller. It does not watch reports, because their CRDs may be missing. Call WatchReports when a
// CRD is installed.
func (r *Reconciler) SetupWithManager(mgr manager.Manager, options controller.TypedOptions[findings.Identity]) error {
	// Create the queue up front. Report watches start and stop independently of the controller, as CRDs are installed and removed.
	r.queue = options.NewQueue("report", workqueue.NewTypedItemExponentialFailureRateLimiter[findings.Identity](5*time.Millisecond, 15*time.Minute))
	options.NewQueue = func(string, workqueue.TypedRateLimiter[findings.Identity]) identityQueue { return r.queue }
	log := mgr.GetLogger().WithValues("controller", "report")
	options.LogConstructor = func(id *findings.Identity) logr.Logger {
		if id == nil {
			return log
		}
		return log.WithValues("identity", id.String())
	}
	b := builder.TypedControllerManagedBy[findings.Identity](mgr).Named("report").WithOptions(options).
		WatchesRawSource(source.TypedFunc[findings.Identity](r.watchProviders)).
		WatchesRawSource(source.TypedFunc[findings.Identity](r.watchExploitData)).
		WatchesRawSource(r.followWorkloads(mgr)).
		WatchesRawSource(r.watchFindings(mgr)).
		WatchesRawSource(r.watchOwnerLabel(mgr)).
		WatchesRawSource(watchKind(mgr, &candorv1alpha1.SignalPolicy{}, r.identitiesForPolicy, generationChanged)).
		WatchesRawSource(watchKind(mgr, &candorv1alpha1.ClusterSignalPolicy{}, r.identitiesForClusterPolicy, generationChanged)).
		WatchesRawSource(watchRules(mgr, &candorv1alpha1.Suppression{}, r.identitiesForRule, cache.RuleChanged)).
		WatchesRawSource(watchRules(mgr, &candorv1alpha1.ClusterSuppression{}, r.identitiesForRule, cache.RuleChanged)).
		WatchesRawSource(watchRules(mgr, &candorv1alpha1.VEXSource{}, r.identitiesForRule, vexSourceChanged)).
		Watches(cache.NamespaceType(), handler.TypedEnqueueRequestsFromMapFunc(r.identitiesForNamespace),
			builder.WithPredicates(cache.NamespaceAddedOrRelabeled)).
		WatchesRawSource(watchRules(mgr, &candorv1alpha1.OperatingPolicy{}, r.identitiesForOperatingPolicy, maxAgeChanged))
	for _, kind := range reader.ObjectKinds {
		b = b.WatchesRawSource(source.TypedKind(mgr.GetCache(), reportstore.ObjectType(kind), handler.TypedEnqueueRequestsFromMapFunc(r.identitiesForObject), objectChanged))
	}
	if err := b.Complete(r); err != nil {
		return fmt.Errorf("setting up the report controller: %w", err)
	}
	return nil
}

// watchFindings enqueues a Finding whose spec, state label or ownership has changed, and remembers a lost history first.
func (r *Reconciler) watchFindings(mgr manager.Manager) source.TypedSource[findings.Identity] {
	type finding = *candorv1alpha1.Finding
	return source.TypedKind(mgr.GetCache(), &candorv1alpha1.Finding{}, handler.TypedEnqueueRequestsFromMapFunc(r.identitiesForFinding), predicate.TypedFuncs[finding]{
		UpdateFunc: func(e event.TypedUpdateEvent[finding]) bool {
			if e.ObjectNew.Spec.History == nil {
				r.lost.add(e.ObjectOld, e.ObjectNew.ResourceVersion, true)
			}
			hasSameState := e.ObjectOld.Labels[candorv1alpha1.LabelState] == e.ObjectNew.Labels[candorv1alpha1.LabelState]
			return generationChanged(e.ObjectOld, e.ObjectNew) || !hasSameState || ownershipOf(e.ObjectOld) != ownershipOf(e.ObjectNew)
		},
		DeleteFunc: func(e event.TypedDeleteEvent[finding]) bool {
			r.lost.add(e.Object, e.Object.ResourceVersion, !e.DeleteStateUnknown)
			return true
		},
	})
}

// objectChanged matches the events that can affect which revisions count. It skips the initial list, because all reports and Findings are
// enqueued at startup anyway.
var objectChanged = predicate.Funcs{
	CreateFunc: func(e event.CreateEvent) bool { return !e.IsInInitialList },
	UpdateFunc: func(e event.UpdateEvent) bool {
		return e.ObjectOld.(*reportstore.CachedObject).Object != e.ObjectNew.(*reportstore.CachedObject).Object
	},
}

// watchKind returns a source that watches objects of type T and enqueues the affected identities. Updates are filtered by isRelevant.
func watchKind[T client.Object](mgr manager.Manager, object T, identities func(context.Context, T) []findings.Identity, isRelevant func(before, after T) bool) source.TypedSource[findings.Identity] {
	return source.TypedKind(mgr.GetCache(), object, handler.TypedEnqueueRequestsFromMapFunc(identities), predicate.TypedFuncs[T]{
		UpdateFunc: func(e event.TypedUpdateEvent[T]) bool { return isRelevant(e.ObjectOld, e.ObjectNew) },
	})
}

// watchRules is like watchKind, but skips the initial list. A rule affects only existing Findings, which are enqueued at startup anyway.
func watchRules(
	mgr manager.Manager, object client.Object, identities func(context.Context, client.Object) []findings.Identity,
	isRelevant func(before, after client.Object) bool,
) source.TypedSource[findings.Identity] {
	return source.TypedKind(mgr.GetCache(), object, handler.TypedEnqueueRequestsFromMapFunc(identities), cache.AfterInitialList, predicate.Funcs{
		UpdateFunc: func(e event.UpdateEvent) bool { return isRelevant(e.ObjectOld, e.ObjectNew) },
	})
}

func maxAgeChanged(before, after client.Object) bool {
	return suppression.MaxAge(before.(*candorv1alpha1.OperatingPolicy)) != suppression.MaxAge(after.(*candorv1alpha1.OperatingPolicy))
}

func generationChanged[T client.Object](before, after T) bool {
	return before.GetGeneration() != after.GetGeneration()
}

// vexSourceChanged ignores changes to the counts, which would otherwise cause a loop.
func vexSourceChanged(before, after client.Object) bool {
	a, b := &before.(*candorv1alpha1.VEXSource).Status, &after.(*candorv1alpha1.VEXSource).Status
	return generationChanged(before, after) || !a.ExpirationTime.Equal(b.ExpirationTime) ||
		!equality.Semantic.DeepEqual(a.Statements, b.Statements)
}

// HandleReportChange enqueues the identities that a change to a report affects.
func (r *Reconciler) HandleReportChange(ctx context.Context, reportType findings.ReportType, change reportstore.ReportChange) {
	if change.New != nil {
		r.recordDroppedReport(ctx, reportType, change.New)
		r.Cluster.IndexPods(change.New)
	}
	if change.IsInitial { // watchProviders enqueues all identities once the list is complete
		return
	}
	if r.isUnchangedRescan(reportType, change) {
		r.Metrics.CountReport(reportType.Provider, metrics.ResultUnchanged)
		return
	}
	for _, report := range []*pool.Report{change.Old, change.New} {
		if report == nil {
			continue
		}
		for _, id := range r.resolveSubjects(ctx, reportType, report.Subjects()) {
			if reportType.Scan == nil {
				r.queue.Add(id)
			} else {
				r.scans.recordChange(id, r.Clock.Now())
				r.queue.AddAfter(id, scanQuietTime)
			}
		}
		r.Cluster.CallReportHandlers(reportType, report)
	}
}

// isUnchangedRescan reports whether a tool has rewritten only what Candor does not read, such as the times in a PolicyReport. If a provider
// reads the time of the scan, a new time is a change, because it can make a stale Finding current.
func (r *Reconciler) isUnchangedRescan(reportType findings.ReportType, change reportstore.ReportChange) bool {
	isResync := change.Old == change.New
	switch {
	case change.New == nil, isResync, !change.New.Equal(change.Old):
		return false
	case reportType.Scan != nil: // each write shows that the scan is still running
		return false
	default: // a rescan retries the Findings that the API server has rejected
		return len(r.Cluster.Rejections.List(cmp.Or(change.New.GetNamespace(), r.Cluster.ClusterNamespace))) == 0
	}
}

// recordDroppedReport logs and counts a report that Candor fully or partially ignores.
func (r *Reconciler) recordDroppedReport(ctx context.Context, reportType findings.ReportType, report *pool.Report) {
	drop := cmp.Or(report.Omitted(), report.Drop())
	if drop == nil {
		return
	}
	r.Metrics.CountDroppedReport(reportType.Provider, drop.Reason)
	log := logf.FromContext(ctx).WithValues(reportType.Kind.Kind, klog.KObj(report))
	if drop.Reason == findings.DropScanJob || drop.Reason == findings.DropOwnReport || drop.Reason == findings.DropClusterLimit {
		log = log.V(1) // these reports are routine, or too many
	}
	log.Info("Ignoring all or part of a report", "reason", drop.Reason, "cause", drop.Detail)
}

// watchProviders enqueues a provider's identities when its reports have been listed, its CRD has been removed, or it has failed. Each of these
// ends the wait in waitForReports.
func (r *Reconciler) watchProviders(ctx context.Context, _ identityQueue) error {
	r.Cluster.AddStateHandler(func(provider string, state crdgate.State) {
		if state.Phase == crdgate.Serving || state.Phase == crdgate.Absent || state.Err != nil {
			r.enqueueProvider(ctx, provider)
		}
	})
	return nil
}

// enqueueProvider enqueues all of a provider's identities behind any changed report.
func (r *Reconciler) enqueueProvider(ctx context.Context, provider string) {
	for _, id := range r.identitiesForProviders(ctx, provider) {
		lifecycle.AddWithLowPriority(r.queue, id)
	}
}

// watchExploitData enqueues the identities that can have vulnerabilities when the exploit data changes. Only those with a newly
// exploited ID have the priority of a changed report.
func (r *Reconciler) watchExploitData(ctx context.Context, _ identityQueue) error {
	catalog := r.Exploits.Get().KEV
	r.Exploits.AddEventHandler(func() {
		previous := catalog
		catalog = r.Exploits.Get().KEV
		isAdded := func(id string) bool { return catalog.Adds(id, previous) }
		mayHaveAdditions := previous != nil && catalog != previous

		for _, reportType := range r.Cluster.ReportTypes {
			if !reportType.CanContainCVEs() {
				continue
			}
			for _, id := range r.identitiesForProviders(ctx, reportType.Provider) {
				r.Exploits.MarkOutdated(id)
				lifecycle.AddWithLowPriority(r.queue, id)
			}
			if !mayHaveAdditions {
				continue
			}
			for _, id := range r.resolveSubjects(ctx, reportType, r.Cluster.Pool.FindSubjects(reportType.Provider, isAdded)) {
				r.queue.Add(id)
			}
		}
	})
	return nil
}
