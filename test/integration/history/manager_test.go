// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/llmsettings"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/controller/candor/explain"
	"github.com/candor-dev/candor/internal/controller/candor/finding"
	"github.com/candor-dev/candor/internal/controller/candor/notification"
	"github.com/candor-dev/candor/internal/controller/candor/report"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const groupingDelay = 30 * time.Second

var errCrashed = errors.New("the manager has crashed")

// manager runs the reconcilers one at a time, in a random order. Its queue replaces the watches.
type manager struct {
	reports       *report.Reconciler
	findings      reconcile.Reconciler
	limit         *finding.LimitReconciler
	notifications *notification.Reconciler
	queue         []task
	started       time.Time
	hasCrashed    bool
}

// task is a queued reconciliation. Its key is a *workload, the findings.Identity of a run, the client.ObjectKey of a Finding, the
// name of a namespace, or a *sink.
type task struct {
	key any
	due time.Time
}

func (s *simulation) startManager() {
	providers := &reportstore.Providers{ReportTypes: provider.ReportTypes(), Sources: map[string]reportstore.Source{
		"trivy":        servingGate{s.informers.byKind["VulnerabilityReport"]},
		"trivy/config": servingGate{s.informers.byKind["ConfigAuditReport"]},
	}}
	providers.Pool = s.reports
	live := countingReader{s.api.stored, &s.reads, s.finishedPodsError}
	cluster, recorder := reportstore.NewCluster(providers, s.informers, live, s.clock), &events.FakeRecorder{}
	s.manager = &manager{
		started: s.clock.Now(),
		reports: &report.Reconciler{
			Client: s.api, APIReader: live, Cluster: cluster, Clock: s.clock, Exploits: &s.exploits, Grace: day, Metrics: s.metrics,
			Retention: s.retention,
		},
		findings: reconcile.AsReconciler(s.api, &lifecycle.Reconciler[*candorv1alpha1.Finding]{
			Client: s.api, Recorder: recorder, Condition: candorv1alpha1.ConditionVerified, Now: s.clock.Now,
			Syncer: &finding.Reconciler{
				Client: s.api, Recorder: recorder, Clock: s.clock, Metrics: s.metrics, Retention: s.retention,
				Explanations: &explain.Requester{Client: s.api, Models: &llmsettings.Models{}, Clock: s.clock},
			},
		}),
		limit: &finding.LimitReconciler{Client: s.api, Clock: s.clock, MaxClosed: s.maxClosed, Retention: s.retention},
		notifications: &notification.Reconciler{
			Client: s.api, APIReader: live, Reports: cluster, Exploits: &s.exploits, Recorder: recorder, Clock: s.clock,
			Metrics: s.metrics, GroupingDelay: groupingDelay, DigestInterval: day,
			Sinks: &notification.SinkClient{HTTP: &http.Client{Transport: s}, Guard: &netguard.Guard{}, Clock: s.clock, Timeout: time.Hour},
		},
	}
	s.markProvidersAvailable()
	for _, f := range must(cache.ListFindings(s.t.Context(), s.api, ciNamespace)) {
		s.enqueueForCI(f, false)
	}
}

// markProvidersAvailable stands in for the controller that writes the status of policies.
func (s *simulation) markProvidersAvailable() {
	available := metav1.Condition{
		Type: candorv1alpha1.ConditionProviderAvailable, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(s.clock.Now()),
	}
	for _, p := range list[*candorv1alpha1.SignalPolicy](s.api.stored) {
		if meta.SetStatusCondition(&p.Status.Conditions, available) {
			s.api.updateStatus(p)
		}
	}
	for _, p := range list[*candorv1alpha1.ClusterSignalPolicy](s.api.stored) {
		if meta.SetStatusCondition(&p.Status.Conditions, available) {
			s.api.updateStatus(p)
		}
	}
	s.enqueueAffected(&candorv1alpha1.ClusterSignalPolicy{}, false)
}

func (s *simulation) stopManager(downtime time.Duration) {
	s.manager, s.restartTime = nil, s.clock.Now().Add(downtime)
}

// beforeWrite is called before each write to the API server and each request to a sink. After a crash, all of them fail.
func (s *simulation) beforeWrite() error {
	if s.manager.hasCrashed = s.manager.hasCrashed || s.hasFailures && s.random.IntN(60) == 0; s.manager.hasCrashed {
		return errCrashed
	}
	return nil
}

func (s *simulation) enqueue(key any, delay time.Duration) {
	if s.manager == nil {
		return
	}
	queue, due := s.manager.queue, s.clock.Now().Add(delay)
	if i := slices.IndexFunc(queue, func(t task) bool { return t.key == key }); i < 0 {
		s.manager.queue = append(s.manager.queue, task{key, due})
	} else if due.Before(queue[i].due) {
		queue[i].due = due
	}
}

func (s *simulation) enqueueAffected(o client.Object, isStatus bool) {
	f, isFinding := o.(*candorv1alpha1.Finding)
	if isFinding {
		s.enqueueForCI(f, isStatus)
	}
	concerns := func(namespace string) bool {
		return namespace == "" || o.GetNamespace() == "" || namespace == o.GetNamespace()
	}
	for _, w := range s.workloads {
		if !isStatus && concerns(w.namespace) && (!isFinding || w.key.Name == o.GetName()) {
			s.enqueue(w, 0)
			s.enqueue(w.key, 0)
		}
	}
	for _, to := range s.sinks {
		switch {
		case !to.exists || !concerns(to.namespace):
		case isFinding:
			s.enqueue(to, groupingDelay)
		case !isStatus:
			s.enqueue(to, 0)
		}
	}
}

// runFor advances the clock. It runs the reconciliations that are due before the new time, and restarts the manager when its downtime ends.
func (s *simulation) runFor(d time.Duration) {
	end := s.clock.Now().Add(d)
	defer s.advanceTo(end)
	for atSameTime := 0; ; atSameTime++ {
		if s.manager != nil && len(s.manager.queue) == 0 {
			return
		}
		next := s.restartTime
		if s.manager != nil {
			next = slices.MinFunc(s.manager.queue, func(a, b task) int { return a.due.Compare(b.due) }).due
		}
		if !next.Before(end) {
			return
		}
		if next.After(s.clock.Now()) {
			s.advanceTo(next)
			atSameTime = 0
		} else if atSameTime > 10000 {
			s.failf("the reconcilers do not settle")
		}
		if s.manager == nil {
			s.startManager()
			continue
		}
		queue := s.manager.queue
		s.random.Shuffle(len(queue), func(i, j int) { queue[i], queue[j] = queue[j], queue[i] })
		i := slices.IndexFunc(queue, func(t task) bool { return !t.due.After(next) })
		key := queue[i].key
		s.manager.queue = slices.Delete(queue, i, i+1)
		s.reconcile(logr.NewContext(s.t.Context(), logr.Discard()), key)
	}
}

func (s *simulation) advanceTo(t time.Time) {
	if s.manager != nil {
		s.uptime += t.Sub(s.clock.Now())
	}
	s.auditUntil(t)
	s.clock.SetTime(t)
}

func (s *simulation) reconcile(ctx context.Context, key any) {
	var result reconcile.Result
	var err error
	switch key := key.(type) {
	case *workload:
		if result, err = s.manager.reports.Reconcile(ctx, key.identity()); err == nil {
			s.observe(key)
		}
	case findings.Identity:
		result, err = s.manager.reports.Reconcile(ctx, key)
	case string:
		result, err = s.manager.limit.Reconcile(ctx, reconcile.Request{NamespacedName: client.ObjectKey{Namespace: key}})
	case client.ObjectKey:
		result, err = s.manager.findings.Reconcile(ctx, reconcile.Request{NamespacedName: key})
	case *sink:
		key.lastKeys, key.lastBeliefs, key.hasRejected = nil, nil, false
		result, err = s.manager.notifications.Reconcile(ctx, notification.SinkKey{Namespace: key.namespace, Policy: "default", Sink: key.name})
		if s.manager.hasCrashed {
			key.allowRepeats()
		}
	}
	switch {
	case s.manager.hasCrashed:
		s.counts["crash"]++
		s.stopManager(pick(s, 0, 0, 20*time.Second, 10*time.Minute, 9*time.Hour))
	case err != nil:
		s.failf("reconciling %v: %v", key, err)
	case result.RequeueAfter > 0:
		s.enqueue(key, result.RequeueAfter)
	}
}
