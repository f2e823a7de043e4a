// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const (
	// minBackoff and maxBackoff bound the delay after a failed reconciliation. The delay doubles with each consecutive failure for the same
	// object.
	minBackoff = time.Second
	maxBackoff = 5 * time.Minute
)

// builderFor returns a controller builder for the given object's kind. The controller reconciles a resource when its spec or one of its
// cached annotations changes.
func builderFor(mgr manager.Manager, options controller.Options, name string, object client.Object) *builder.Builder {
	if options.RateLimiter == nil {
		options.RateLimiter = workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](minBackoff, maxBackoff)
	}
	return lifecycle.BuilderFor(mgr, options, name, object, predicate.AnnotationChangedPredicate{})
}

// reconcilerFor wraps s in a reconciler that counts reconciliations by reason. The optional timestamp function returns the reference time
// for fleet_resource_sync_age_seconds.
func reconcilerFor[T lifecycle.Object](mgr manager.Manager, c clock.PassiveClock, s lifecycle.Syncer[T], kind, finalizer string, m *Metrics,
	timestamp func(T) *metav1.Time,
) reconcile.Reconciler {
	return reconcile.AsReconciler(mgr.GetClient(), &countingReconciler[T]{kind: kind, metrics: m, clock: c, timestamp: timestamp, next: &lifecycle.Reconciler[T]{
		Client: mgr.GetClient(), Recorder: mgr.GetEventRecorder("candor"), Syncer: s,
		Condition: fleetmanagementv1alpha1.ConditionSynced, Summary: fleetmanagementv1alpha1.ConditionReady, Finalizer: finalizer, Now: c.Now,
	}})
}

func complete(b *builder.Builder, r reconcile.Reconciler, name string) error {
	if err := b.Complete(r); err != nil {
		return fmt.Errorf("setting up the %s controller: %w", name, err)
	}
	return nil
}

// countingReconciler wraps a reconciler and counts its reconciliations by reason.
type countingReconciler[T lifecycle.Object] struct {
	kind    string
	metrics *Metrics
	clock   clock.PassiveClock
	// timestamp, if set, returns the reference time for fleet_resource_sync_age_seconds. Depending on the kind, this is the time of the
	// last remote change, heartbeat, successful fetch or successful discovery.
	timestamp func(T) *metav1.Time
	next      reconcile.ObjectReconciler[T]
}

// Reconcile implements reconcile.ObjectReconciler.
func (c *countingReconciler[T]) Reconcile(ctx context.Context, obj T) (ctrl.Result, error) {
	before := obj.GetResourceVersion()
	result, err := c.next.Reconcile(ctx, obj)
	if written := obj.GetResourceVersion() != before; written && c.timestamp != nil {
		if at := c.timestamp(obj); at != nil {
			c.metrics.recordAge(c.kind, c.clock.Since(at.Time))
		}
	}
	conditions := *obj.StatusConditions()
	condition := meta.FindStatusCondition(conditions, fleetmanagementv1alpha1.ConditionSynced)
	if condition == nil {
		condition = meta.FindStatusCondition(conditions, fleetmanagementv1alpha1.ConditionReady)
	}
	if condition != nil {
		c.metrics.recordReconciliation(c.kind, condition.Reason)
	}
	return result, withoutResponse(err)
}

// queueRef gives a syncer access to its controller's work queue. Requests added before the controller starts are dropped, which is safe
// because the controller reconciles everything at startup.
type queueRef struct {
	queue atomic.Pointer[requestQueue]
}

func (o *queueRef) source() source.Source {
	return source.Func(func(_ context.Context, q requestQueue) error {
		o.queue.Store(&q)
		return nil
	})
}

func (o *queueRef) add(key client.ObjectKey) { o.addAfter(key, 0) }

func (o *queueRef) addAfter(key client.ObjectKey, wait time.Duration) {
	if q := o.queue.Load(); q != nil {
		(*q).AddAfter(reconcile.Request{NamespacedName: key}, wait)
	}
}

// hasBacklog reports whether requests are waiting for a worker.
func (o *queueRef) hasBacklog() bool {
	q := o.queue.Load()
	return q != nil && (*q).Len() > 0
}

// addAll enqueues every object of one kind. list must be an empty list of that kind.
func (o *queueRef) addAll(c client.Reader, list client.ObjectList) {
	if o.queue.Load() == nil {
		return
	}
	for _, request := range lifecycle.Requests(context.Background(), c, list) {
		o.add(request.NamespacedName)
	}
}

// signal performs a non-blocking send on c, which must have a buffer size of one.
func signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// isOlder reports whether a was created before b. If both were created in the same second, isOlder compares their UIDs.
func isOlder(a, b client.Object) bool {
	createdA, createdB := a.GetCreationTimestamp(), b.GetCreationTimestamp()
	if !createdA.Equal(&createdB) {
		return createdA.Before(&createdB)
	}
	return a.GetUID() < b.GetUID()
}
