// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"maps"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/tenant"
)

// listRequests returns a reconcile request for each object of a controller's kind in the given namespace.
type listRequests func(ctx context.Context, namespace string) []reconcile.Request

// watch adds TenantPolicy and Namespace watches to b. The objects in a namespace are reconciled when the policies that apply to it change.
// If t is nil, watch returns b unchanged.
func (t *Tenancy) watch(b *builder.Builder, list listRequests) *builder.Builder {
	if t == nil {
		return b
	}
	return b.
		Watches(&fleetmanagementv1alpha1.TenantPolicy{}, t.policyHandler(list), builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		WatchesMetadata(&corev1.Namespace{}, t.namespaceHandler(list))
}

type requestQueue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// policyHandler returns an event handler that enqueues the objects in every namespace selected by the old or new version of a TenantPolicy.
func (t *Tenancy) policyHandler(list listRequests) handler.EventHandler {
	enqueue := func(ctx context.Context, q requestQueue, objects ...client.Object) {
		namespaces, err := listNamespaces(ctx, t.Client)
		if err != nil {
			logf.FromContext(ctx).Error(err, "Failed to list the namespaces for a TenantPolicy")
			return
		}
		for _, o := range objects {
			policy, _ := tenant.Compile(o.(*fleetmanagementv1alpha1.TenantPolicy)) // an invalid policy still applies to its namespaces
			for i := range namespaces {
				if policy.AppliesToExisting(namespaces[i].Labels) {
					addRequests(q, list(ctx, namespaces[i].Name))
				}
			}
		}
	}
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q requestQueue) { enqueue(ctx, q, e.Object) },
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q requestQueue) {
			enqueue(ctx, q, e.ObjectOld, e.ObjectNew)
		},
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q requestQueue) { enqueue(ctx, q, e.Object) },
	}
}

// namespaceHandler returns an event handler that enqueues a namespace's objects when a label change affects which TenantPolicies select it.
// Create events are ignored, because reconciliation fails and is retried until the namespace is in the cache.
func (t *Tenancy) namespaceHandler(list listRequests) handler.EventHandler {
	return handler.Funcs{UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q requestQueue) {
		before, after := e.ObjectOld.GetLabels(), e.ObjectNew.GetLabels()
		if maps.Equal(before, after) {
			return
		}
		policies, err := t.listPolicies(ctx)
		if err != nil {
			logf.FromContext(ctx).Error(err, "Failed to list the TenantPolicies for a namespace")
			return
		}
		for _, policy := range policies {
			if policy.AppliesToExisting(before) != policy.AppliesToExisting(after) {
				addRequests(q, list(ctx, e.ObjectNew.GetName()))
				return
			}
		}
	}}
}

func addRequests(q requestQueue, all []reconcile.Request) {
	for _, request := range all {
		q.Add(request)
	}
}

// listNamespaces returns the metadata of all namespaces. The results belong to the cache and must not be modified.
func listNamespaces(ctx context.Context, reader client.Reader) ([]metav1.PartialObjectMetadata, error) {
	var list metav1.PartialObjectMetadataList
	list.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("NamespaceList"))
	err := reader.List(ctx, &list, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency)
	return list.Items, err
}

// CompactNamespace is a cache transform that reduces a Namespace's metadata to its name, UID, resourceVersion, labels and timestamps.
func CompactNamespace(o any) (any, error) {
	if namespace, ok := o.(*metav1.PartialObjectMetadata); ok {
		namespace.ObjectMeta = metav1.ObjectMeta{
			Name: namespace.Name, UID: namespace.UID, ResourceVersion: namespace.ResourceVersion, Labels: namespace.Labels,
			CreationTimestamp: namespace.CreationTimestamp, DeletionTimestamp: namespace.DeletionTimestamp,
		}
	}
	return o, nil
}
