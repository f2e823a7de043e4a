// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coveragecheck

import (
	"context"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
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
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

const (
	// longInterval is the minimum time between the checks that changes cause in one namespace. shortInterval applies instead to a report
	// that can resolve a Finding, or be the namespace's first.
	longInterval  = 5 * time.Minute
	shortInterval = 5 * time.Second
	// changeDelay combines changes that belong together into one check.
	changeDelay = 2 * time.Second
)

// interval is shorter than longInterval only if the grace period is too.
func (r *Reconciler) interval() time.Duration {
	return min(longInterval, max(r.Grace/2, shortInterval))
}

func requestFor(namespace string) reconcile.Request {
	return reconcile.Request{NamespacedName: types.NamespacedName{Namespace: namespace}}
}

// SetupWithManager registers the coverage controller. It must have one worker.
func (r *Reconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	r.index, r.namespaces = toolscache.NewIndexer(toolscache.MetaNamespaceKeyFunc, reportstore.ReportIndexers()), map[string]*namespace{}
	enqueue := func(namespaceOf func(client.Object) string) handler.EventHandler {
		return handler.EnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []reconcile.Request {
			return []reconcile.Request{requestFor(namespaceOf(o))}
		})
	}
	specChanged := builder.WithPredicates(predicate.GenerationChangedPredicate{})
	return builder.ControllerManagedBy(mgr).Named("coverage").WithOptions(options).
		WatchesRawSource(source.Func(r.watchProviders)).
		Watches(&candorv1alpha1.SignalPolicy{}, enqueue(client.Object.GetNamespace), specChanged).
		Watches(&candorv1alpha1.ClusterSignalPolicy{}, enqueue(client.Object.GetNamespace), specChanged).
		Watches(cache.NamespaceType(), enqueue(client.Object.GetName), builder.WithPredicates(predicate.LabelChangedPredicate{})).
		Watches(&candorv1alpha1.Finding{}, handler.Funcs{CreateFunc: r.handleNewFinding, UpdateFunc: r.handleChangedFinding}).
		Complete(r)
}

// handleNewFinding checks again, because the container may have been scanned before its Finding reached the cache.
func (r *Reconciler) handleNewFinding(_ context.Context, e event.CreateEvent, _ workqueue.TypedRateLimitingInterface[reconcile.Request]) {
	if f := e.Object.(*candorv1alpha1.Finding); !e.IsInInitialList && f.Spec.Source.Provider == coverage.Provider {
		r.HandleChange(f.Namespace)
	}
}

// handleChangedFinding counts again when a Suppression starts or ends.
func (r *Reconciler) handleChangedFinding(_ context.Context, e event.UpdateEvent, _ workqueue.TypedRateLimitingInterface[reconcile.Request]) {
	before, after := e.ObjectOld.(*candorv1alpha1.Finding), e.ObjectNew.(*candorv1alpha1.Finding)
	if after.Spec.Source.Provider == coverage.Provider && isGapAccepted(before) != isGapAccepted(after) {
		r.HandleChange(after.Namespace)
	}
}

func (r *Reconciler) watchProviders(_ context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
	r.mu.Lock()
	r.queue = queue
	r.mu.Unlock()
	r.Cluster.AddReportHandler(r.handleReport)
	r.Cluster.Pool.AddHandler(r.HandleChange)
	r.Cluster.AddStateHandler(func(provider string, _ crdgate.State) {
		if t, _ := r.Cluster.ReportTypes.ByProvider(provider); isScanner(t) {
			queue.Add(requestFor(metav1.NamespaceAll))
		}
	})
	queue.Add(requestFor(metav1.NamespaceAll))
	return nil
}

// HandleChange schedules a check of a namespace whose Pods have changed. An empty name stands for all namespaces.
func (r *Reconciler) HandleChange(name string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if name != metav1.NamespaceAll {
		r.scheduleAfter(name, r.interval())
		return
	}
	for other := range r.namespaces {
		r.scheduleAfter(other, r.interval())
	}
}

func (r *Reconciler) handleReport(t findings.ReportType, report *pool.Report) {
	if !isScanner(t) {
		return
	}
	name, scanned, subjects := report.GetNamespace(), report.Updated(), report.Subjects()
	digests := report.Digests()
	if now := r.Clock.Now(); scanned.After(now) {
		scanned = now
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lastScan = later(r.lastScan, scanned)
	interval := r.interval()
	if n := r.namespaces[name]; n != nil {
		n.lastReportChange = r.Clock.Now()
		if n.hasFindingFor(subjects) || n.awaitsFirstScan() {
			interval = shortInterval
		}
	}
	r.scheduleAfter(name, interval)
	for other, n := range r.namespaces {
		if n.wantedDigests.HasAny(digests...) {
			r.scheduleAfter(other, r.interval())
		}
	}
}

// hasFindingFor relies on revisions and Pods being named after their workload. A wrong result only changes the time of a check.
func (n *namespace) hasFindingFor(subjects []findings.Subject) bool {
	for id, g := range n.gaps {
		for _, subject := range subjects {
			if g.reported != "" && subject.Container == id.Container && strings.HasPrefix(subject.Name, id.Name) {
				return true
			}
		}
	}
	return false
}

// scheduleAfter schedules a check that keeps an interval from the last one, if the namespace is selected. The caller must hold mu.
func (r *Reconciler) scheduleAfter(name string, interval time.Duration) {
	if n := r.namespaces[name]; n != nil {
		r.schedule(name, later(n.checked.Add(interval), r.Clock.Now().Add(changeDelay)))
	}
}

// schedule moves a namespace's next check forward to t, unless t is zero. The caller must hold mu.
func (r *Reconciler) schedule(name string, t time.Time) {
	n := r.namespaces[name]
	if due := findings.Earliest(n.due, t); !due.Equal(n.due) {
		n.due = due
		r.queue.AddAfter(requestFor(name), lifecycle.UntilTime(due, r.Clock.Now()))
	}
}
