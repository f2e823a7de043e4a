// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"cmp"
	"context"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/planner"
)

// matchDelay is the delay between a change to a Collector or namespace and the reconciliation of the resources that select it. The delay
// coalesces a burst of changes into one reconciliation.
const matchDelay = time.Second

// enqueueSelecting returns an event handler that enqueues each object whose selector starts or stops matching a Collector, or whose
// attributes on a Collector may have changed. list must be an empty list of the kind to enqueue, and factsOf returns what that kind's
// selectors read.
func enqueueSelecting(selectors *planner.Selectors, reader client.Reader, list client.ObjectList,
	factsOf func(*fleetmanagementv1alpha1.Collector) planner.Facts,
) handler.Funcs {
	enqueue := func(ctx context.Context, q requestQueue, before, after *fleetmanagementv1alpha1.Collector) {
		oldFacts, newFacts := factsOf(before), factsOf(after)
		namespace, progressed := cmp.Or(before.Namespace, after.Namespace), hasProgressed(before, after)
		if oldFacts.Equal(newFacts) && !progressed {
			return
		}
		objects := list.DeepCopyObject().(client.ObjectList)
		err := reader.List(ctx, objects, client.InNamespace(namespace), client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
		if err == nil {
			err = meta.EachListItem(objects, func(item runtime.Object) error {
				o := item.(client.Object)
				selector, err := selectors.Get(o)
				if err != nil {
					return nil //nolint:nilerr // the object reports its invalid selector
				}
				matches := selector.Matches(newFacts)
				isAffected := matches != selector.Matches(oldFacts)
				if progressed && !isAffected {
					// A Collector that has never been synced has no facts, but an ExternalAttributeSync can select it.
					isAffected = matches || ownsAttribute(o, before) || ownsAttribute(o, after) || !newFacts.Registered
				}
				if isAffected {
					q.AddAfter(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(o)}, matchDelay+countDelay(expectedCollectors(o)))
				}
				return nil
			})
		}
		if err != nil {
			logf.FromContext(ctx).Error(err, "Failed to list the resources that select a Collector")
		}
	}
	collector := func(o client.Object) *fleetmanagementv1alpha1.Collector {
		return o.(*fleetmanagementv1alpha1.Collector)
	}
	absent := &fleetmanagementv1alpha1.Collector{}
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q requestQueue) {
			enqueue(ctx, q, absent, collector(e.Object))
		},
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q requestQueue) {
			enqueue(ctx, q, collector(e.ObjectOld), collector(e.ObjectNew))
		},
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q requestQueue) {
			enqueue(ctx, q, collector(e.Object), absent)
		},
	}
}
