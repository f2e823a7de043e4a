// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package lifecycle

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// BuilderFor returns a controller builder for the given object's kind. An update triggers a reconciliation only if it changes the
// generation or matches one of the predicates.
func BuilderFor(mgr manager.Manager, options controller.Options, name string, object client.Object, predicates ...predicate.Predicate) *builder.Builder {
	return ctrl.NewControllerManagedBy(mgr).Named(name).WithOptions(options).
		For(object, builder.WithPredicates(predicate.Or(append(predicates, predicate.GenerationChangedPredicate{})...))).
		Watches(object, handler.Funcs{DeleteFunc: endTimer})
}

// endTimer frees the timer of a deleted resource. A queue cannot cancel a timer, but keeps only the earliest one for each request. The
// delay lets a running reconciliation set its timer first.
func endTimer(_ context.Context, e event.DeleteEvent, queue requestQueue) {
	queue.AddAfter(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(e.Object)}, time.Second)
}

// Requests lists the objects that match options and returns a reconcile request for each. Errors are logged, because event handlers cannot
// return them.
func Requests(ctx context.Context, c client.Reader, list client.ObjectList, options ...client.ListOption) []reconcile.Request {
	options = append(options, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
	if err := c.List(ctx, list, options...); err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list the resources to reconcile")
		return nil
	}
	var all []reconcile.Request
	err := meta.EachListItem(list, func(o runtime.Object) error {
		all = append(all, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(o.(client.Object))})
		return nil
	})
	if err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list the resources to reconcile")
	}
	return all
}

// CompleteWithCondition builds a controller that sets a condition of the given type after each reconciliation.
func CompleteWithCondition[T Object](b *builder.Builder, mgr manager.Manager, c clock.PassiveClock, syncer Syncer[T], condition string) error {
	err := b.Complete(reconcile.AsReconciler(mgr.GetClient(), &Reconciler[T]{
		Client: mgr.GetClient(), Recorder: mgr.GetEventRecorder("candor"), Syncer: syncer, Condition: condition, Now: c.Now,
	}))
	if err != nil {
		return fmt.Errorf("setting up the controller: %w", err)
	}
	return nil
}
