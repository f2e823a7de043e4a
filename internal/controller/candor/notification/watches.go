// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/notify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

type sinkQueue = workqueue.TypedRateLimitingInterface[SinkKey]

// SetupWithManager registers the notification controller, which serves the sinks of SignalPolicies.
func (r *Reconciler) SetupWithManager(mgr manager.Manager, options controller.TypedOptions[SinkKey]) error {
	r.Reports.AddReportHandler(r.recordReportChange) // the other controller shares the result
	return r.setUp(mgr, options, "notification", &candorv1alpha1.SignalPolicy{})
}

// SetupClusterWithManager registers the clusternotification controller, which serves the sinks of ClusterSignalPolicies. It has its own
// queue and workers, so that these sinks cannot delay the sinks of SignalPolicies.
func (r *Reconciler) SetupClusterWithManager(mgr manager.Manager, options controller.TypedOptions[SinkKey]) error {
	return r.setUp(mgr, options, "clusternotification", &candorv1alpha1.ClusterSignalPolicy{})
}

func (r *Reconciler) setUp(mgr manager.Manager, options controller.TypedOptions[SinkKey], name string, kind client.Object) error {
	options.LogConstructor = func(key *SinkKey) logr.Logger {
		log := mgr.GetLogger().WithValues("controller", name)
		if key == nil {
			return log
		}
		policyKind := "SignalPolicy"
		if key.Namespace == "" {
			policyKind = "ClusterSignalPolicy"
		}
		return log.WithValues(policyKind, klog.KRef(key.Namespace, key.Policy), "namespace", key.Namespace, "sink", key.Sink)
	}
	options.ReconciliationTimeout = reconcileTimeout
	_, isCluster := kind.(*candorv1alpha1.ClusterSignalPolicy)
	err := builder.TypedControllerManagedBy[SinkKey](mgr).Named(name).WithOptions(options).
		Watches(kind, handler.TypedEnqueueRequestsFromMapFunc(sinkKeys), builder.WithPredicates(policyChanged)).
		WatchesRawSource(source.TypedKind(mgr.GetCache(), &candorv1alpha1.Finding{}, handler.TypedFuncs[*candorv1alpha1.Finding, SinkKey]{
			UpdateFunc: func(ctx context.Context, e event.TypedUpdateEvent[*candorv1alpha1.Finding], queue sinkQueue) {
				r.enqueueSinks(ctx, e, queue, isCluster)
			},
			DeleteFunc: func(ctx context.Context, e event.TypedDeleteEvent[*candorv1alpha1.Finding], queue sinkQueue) {
				r.rememberDeleted(ctx, e.Object, queue, isCluster)
			},
		})).
		WatchesRawSource(r.watchUpdates(mgr, isCluster)).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the %s controller: %w", name, err)
	}

	return mgr.Add(manager.RunnableFunc(func(context.Context) error {
		r.electionTime.Store(r.Clock.Now().Unix())
		return nil
	}))
}

// policyChanged matches the changes to a policy that can make a message due.
var policyChanged = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	before, after := asSignalPolicy(e.ObjectOld), asSignalPolicy(e.ObjectNew)
	hasChanged := func(condition string) bool {
		return conditionStatus(before, condition) != conditionStatus(after, condition)
	}
	return before.Generation != after.Generation || !lastDeletion(e.ObjectOld).Equal(lastDeletion(e.ObjectNew)) ||
		hasChanged(candorv1alpha1.ConditionProviderAvailable) || hasChanged(candorv1alpha1.ConditionBudgetExhausted)
}}

// lastDeletion returns the latest time at which a ClusterSignalPolicy has recorded the deletion of a namespace, or the zero time.
func lastDeletion(o client.Object) time.Time {
	var last time.Time
	if p, isCluster := o.(*candorv1alpha1.ClusterSignalPolicy); isCluster {
		for _, record := range p.Status.NamespaceRecords.Items {
			if record.EndTime.After(last) {
				last = record.EndTime.Time
			}
		}
	}
	return last
}

func asSignalPolicy(o client.Object) *candorv1alpha1.SignalPolicy {
	if p, isCluster := o.(*candorv1alpha1.ClusterSignalPolicy); isCluster {
		return new(policy.FromCluster(p))
	}
	return o.(*candorv1alpha1.SignalPolicy)
}

func conditionStatus(p *candorv1alpha1.SignalPolicy, condition string) metav1.ConditionStatus {
	if c := meta.FindStatusCondition(p.Status.Conditions, condition); c != nil {
		return c.Status
	}
	return ""
}

// sinkKeys returns the keys of a policy's sinks. It includes sinks that have been removed from the spec but are still listed in the status,
// so that Reconcile can clean them up.
func sinkKeys(_ context.Context, o client.Object) []SinkKey {
	p := asSignalPolicy(o)
	var keys []SinkKey
	for _, sink := range notify.SinksOf(p) {
		keys = append(keys, SinkKey{p.Namespace, p.Name, sink.Name})
	}
	for _, sink := range p.Status.Sinks {
		keys = append(keys, SinkKey{p.Namespace, p.Name, sink.Name})
	}
	return keys
}

// enqueueSinks enqueues the sinks of a Finding's policies of one kind when the Finding's state, entries or owner change.
func (r *Reconciler) enqueueSinks(ctx context.Context, e event.TypedUpdateEvent[*candorv1alpha1.Finding], queue sinkQueue, isCluster bool) {
	before, after := &e.ObjectOld.Status, &e.ObjectNew.Status
	hasSameState := before.VerificationOutcome == after.VerificationOutcome && notify.StateOf(before) == notify.StateOf(after)
	hasSamePolicies := !isCluster || slices.Equal(before.ClusterPolicies, after.ClusterPolicies)
	hasSameEntries := notify.EntriesTime(e.ObjectOld).Equal(notify.EntriesTime(e.ObjectNew))
	isHistoryAdded := e.ObjectOld.Spec.History == nil && e.ObjectNew.Spec.History != nil
	hasSameSuppressions := !isCluster || notify.HaveSameSuppressions(e.ObjectOld, e.ObjectNew)
	owner, previousOwner := e.ObjectNew.Owner(), e.ObjectOld.Owner()
	if hasSameState && hasSamePolicies && hasSameEntries && hasSameSuppressions && !isHistoryAdded && owner == previousOwner {
		return
	}
	// Each reconciliation checks all of a sink's Findings, so wait until the change is due.
	delay := r.GroupingDelay
	if !before.LastChangeTime.Equal(&after.LastChangeTime) {
		delay -= max(r.Clock.Since(after.LastChangeTime.Time), 0)
	}
	for _, p := range cache.LoadCachedPolicies(ctx, r.Client, e.ObjectNew.Namespace).For(findings.IdentityOf(e.ObjectNew)) {
		if policy.IsCluster(&p) != isCluster {
			continue
		}
		for _, sink := range notify.SinksOf(&p) {
			if !notify.SelectsOwner(&p, &sink, owner) && !notify.SelectsOwner(&p, &sink, previousOwner) {
				continue
			}
			key := SinkKey{p.Namespace, p.Name, sink.Name}
			if sinkformat.FormatOf(sink).IsStateless {
				queue.AddAfter(key, r.GroupingDelay)
			} else {
				queue.AddAfter(key, delay)
			}
		}
	}
}
