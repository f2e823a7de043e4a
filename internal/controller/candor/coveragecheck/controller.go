// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package coveragecheck

import (
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/metrics"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

// Reconciler checks the namespaces in which a policy selects the coverage provider. It implements reportstore.Source. A request without a
// namespace stands for all namespaces.
type Reconciler struct {
	Client  client.Reader
	Cluster *reportstore.Cluster
	Clock   clock.PassiveClock
	Metrics *metrics.Metrics
	// Grace is how long a container can be uncovered before it gets a Finding.
	Grace time.Duration
	// OnChange is called for each report that has changed.
	OnChange func(context.Context, reportstore.ReportChange)

	index     toolscache.Indexer
	isServing atomic.Bool
	// unchecked holds the namespaces that the Starting phase waits for. It is nil until they are known. Only the single worker uses it.
	unchecked sets.Set[string]

	mu         sync.Mutex
	queue      workqueue.TypedRateLimitingInterface[reconcile.Request]
	namespaces map[string]*namespace
	// lastScan is the latest scan time in the vulnerability reports that have changed since the start.
	lastScan        time.Time
	stateHandlers   []func(crdgate.State)
	summaryHandlers []func(namespace string)
}

// Summary describes a set of namespaces.
type Summary struct {
	candorv1alpha1.Coverage
	// Checked counts the namespaces that have been checked. WithoutScanner counts those without an available vulnerability provider, and
	// Failed those whose last check has failed.
	Checked, WithoutScanner, Failed int
}

// Summarize adds up the summaries of the namespaces.
func (r *Reconciler) Summarize(namespaces []string) Summary {
	r.mu.Lock()
	defer r.mu.Unlock()
	var sum Summary
	for _, name := range namespaces {
		if n := r.namespaces[name]; n != nil {
			sum.Containers += n.summary.Containers
			sum.CoveredContainers += n.summary.CoveredContainers
			sum.SuppressedContainers += n.summary.SuppressedContainers
			sum.SkippedNamespaces += n.summary.SkippedNamespaces
			sum.Checked += n.summary.Checked
			sum.WithoutScanner += n.summary.WithoutScanner
			sum.Failed += n.summary.Failed
		}
	}
	return sum
}

// AddSummaryHandler registers a function to call after the Summary of a namespace has changed.
func (r *Reconciler) AddSummaryHandler(handler func(namespace string)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.summaryHandlers = append(r.summaryHandlers, handler)
}

// Reconcile checks a namespace if a check is due, or if its vulnerability providers have changed.
func (r *Reconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	defer r.serveIfReady()
	name := request.Namespace
	if name == metav1.NamespaceAll {
		return reconcile.Result{}, r.enqueueAll(ctx)
	}
	defer r.announceSummary(name, r.Summarize([]string{name}))
	policies, err := r.listPolicies(ctx, name)
	if err != nil {
		return reconcile.Result{}, err
	}
	if !selects(policies, coverage.Provider) {
		return reconcile.Result{}, r.forget(ctx, name)
	}
	scanners, areListed := r.findScanners(policies)
	if !areListed { // the provider's state handler enqueues the namespace again
		return reconcile.Result{}, nil
	}
	now := r.Clock.Now()
	if delay, isDue := r.startCheck(name, scanners.Providers(), now); !isDue {
		return reconcile.Result{RequeueAfter: delay}, nil
	}
	s, err := r.readSnapshot(ctx, name, policies, scanners, now)
	if err != nil {
		r.recordFailure(name, now)
		return reconcile.Result{}, err
	}
	if isFirstAfterStart := !r.isServing.Load() && r.Summarize([]string{name}).Checked == 0; isFirstAfterStart {
		s.selectedSince = findEarlierSelection(policies)
	}
	r.unchecked.Delete(name)
	return reconcile.Result{}, r.replaceReports(ctx, name, r.finishCheck(name, s, now))
}

// findEarlierSelection returns the creation time of the oldest policy whose status shows that its coverage was checked, or zero.
func findEarlierSelection(policies []candorv1alpha1.SignalPolicy) time.Time {
	var since time.Time
	for i := range policies {
		if p := &policies[i]; p.Status.Coverage != nil {
			since = findings.Earliest(since, p.CreationTimestamp.Time)
		}
	}
	return since
}

// enqueueAll enqueues the namespaces that are selected, or were so before.
func (r *Reconciler) enqueueAll(ctx context.Context) error {
	policies, err := cache.LoadPolicies(ctx, r.Client, metav1.NamespaceAll, client.DisableReadYourWritesConsistency)
	if err == nil && policies.Labels == nil && selects(policies.All(), coverage.Provider) {
		policies.Labels, err = cache.ListNamespaceLabels(ctx, r.Client)
	}
	if err != nil {
		return err
	}
	selected := sets.New[string]()
	for name := range policies.Labels {
		if selects(policies.For(findings.Identity{Provider: coverage.Provider, Namespace: name}), coverage.Provider) {
			selected.Insert(name)
		}
	}
	if r.unchecked == nil {
		r.unchecked = selected.Clone()
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	for name, n := range r.namespaces {
		selected.Insert(name)
		if n.summary.Checked > 0 {
			r.unchecked.Delete(name)
		}
	}
	for name := range selected {
		r.queue.Add(requestFor(name))
	}
	return nil
}

// listPolicies returns no policies for a Namespace that does not exist.
func (r *Reconciler) listPolicies(ctx context.Context, name string) ([]candorv1alpha1.SignalPolicy, error) {
	set, err := cache.LoadPolicies(ctx, r.Client, name, client.DisableReadYourWritesConsistency)
	if err == nil {
		_, err = cache.GetNamespaceLabels(ctx, r.Client, name)
	}
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	return set.For(findings.Identity{Provider: coverage.Provider, Namespace: name}), err
}

func selects(policies []candorv1alpha1.SignalPolicy, provider string) bool {
	_, isSelected := policy.FilterFor(policies, provider)
	return isSelected
}

func isScanner(t findings.ReportType) bool {
	return t.Class == findings.ClassVulnerability && !t.IsClusterScoped()
}

// findScanners returns the vulnerability providers that are selected and available. The boolean is false while one is being listed.
func (r *Reconciler) findScanners(policies []candorv1alpha1.SignalPolicy) (findings.ReportTypes, bool) {
	var scanners findings.ReportTypes
	for _, t := range r.Cluster.ReportTypes {
		state, _ := r.Cluster.State(t.Provider)
		switch {
		case !isScanner(t) || !selects(policies, t.Provider):
		case state.Phase == crdgate.Serving:
			scanners = append(scanners, t)
		case state.Phase != crdgate.Absent && state.Err == nil:
			return nil, false
		}
	}
	return scanners, true
}

func (r *Reconciler) forget(ctx context.Context, name string) error {
	r.unchecked.Delete(name)
	r.mu.Lock()
	delete(r.namespaces, name)
	r.mu.Unlock()
	return r.replaceReports(ctx, name, nil)
}

// startCheck records the start of a check. If none is due, it returns the time until the next one, or zero.
func (r *Reconciler) startCheck(name string, scanners []string, now time.Time) (delay time.Duration, isDue bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := r.namespaces[name]
	switch {
	case n == nil:
		n = &namespace{}
		r.namespaces[name] = n
	case !slices.Equal(n.scanners, scanners):
	case n.due.IsZero() || n.due.After(now):
		return lifecycle.UntilTime(n.due, now), false
	}
	n.scanners, n.checked, n.due = scanners, now, time.Time{}
	return 0, true
}

func (r *Reconciler) recordFailure(name string, now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := r.namespaces[name]
	n.due, n.summary.Failed = now, 1
}

// finishCheck applies a snapshot, schedules the next check, and returns the namespace's reports.
func (r *Reconciler) finishCheck(name string, s snapshot, now time.Time) []*unstructured.Unstructured {
	r.mu.Lock()
	defer r.mu.Unlock()
	n := r.namespaces[name]
	n.trackGaps(s, now, r.Grace)
	t := timing{now: now, lastScan: r.lastScan, outageEnd: findOutageEnd(r.namespaces, r.lastScan, r.Grace), grace: r.Grace, interval: r.interval()}
	for _, other := range r.namespaces {
		t.lastCatchUp = later(t.lastCatchUp, other.lastCatchUp)
	}
	next := n.updateSummary(t)
	if !s.nextExpiry.IsZero() {
		next = findings.Earliest(next, later(s.nextExpiry, now.Add(t.interval)))
	}
	for _, g := range n.gaps {
		next = findings.Earliest(next, g.advance(t))
	}
	r.schedule(name, next)
	return n.buildReports(s)
}

// announceSummary updates the metrics and calls the handlers if a namespace's Summary has changed.
func (r *Reconciler) announceSummary(name string, before Summary) {
	if r.Summarize([]string{name}) == before {
		return
	}
	r.mu.Lock()
	all, handlers := slices.Collect(maps.Keys(r.namespaces)), r.summaryHandlers
	r.mu.Unlock()
	r.Metrics.SetCoverage(r.Summarize(all).Coverage)
	for _, handler := range handlers {
		handler(name)
	}
}
