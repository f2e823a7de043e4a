// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/cache"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// +kubebuilder:rbac:groups=candor.dev,resources=imageupdates,verbs=get;list;watch;create;patch;delete

// inventoryDelay is how long changes to Findings are collected before the namespace is reconciled.
const inventoryDelay = 2 * time.Second

// InventoryReconciler writes the spec of a namespace's ImageUpdates.
type InventoryReconciler struct{ Client client.Client }

// Reconcile creates an ImageUpdate for each vulnerable image in the request's namespace, and empties the spec of the others.
func (r *InventoryReconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	desired, err := r.buildSpecs(ctx, request.Namespace)
	if err != nil {
		return ctrl.Result{}, err
	}
	var existing candorv1alpha1.ImageUpdateList
	if err := r.Client.List(ctx, &existing, client.InNamespace(request.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return ctrl.Result{}, fmt.Errorf("listing ImageUpdates: %w", err)
	}
	var errs []error
	for i := range existing.Items {
		current := &existing.Items[i]
		spec, isNeeded := desired[current.Name]
		if !isNeeded { // the policy stays, so that an open pull request can be closed
			spec = candorv1alpha1.ImageUpdateSpec{Image: current.Spec.Image, Policy: current.Spec.Policy}
		}
		delete(desired, current.Name)
		if !equality.Semantic.DeepEqual(current.Spec, spec) {
			updated := current.DeepCopy()
			updated.Spec = spec
			errs = append(errs, r.Client.Patch(ctx, updated, client.MergeFrom(current)))
		}
	}
	for name, spec := range desired {
		u := &candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: request.Namespace, Name: name}, Spec: spec}
		if err := r.Client.Create(ctx, u); !apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
			errs = append(errs, err)
		}
	}
	if err := errors.Join(errs...); err != nil {
		return ctrl.Result{}, fmt.Errorf("writing ImageUpdates: %w", err)
	}
	return ctrl.Result{}, nil
}

func (r *InventoryReconciler) buildSpecs(ctx context.Context, namespace string) (map[string]candorv1alpha1.ImageUpdateSpec, error) {
	p, err := getPolicy(ctx, r.Client, namespace)
	if p == nil {
		return nil, err
	}
	findings, err := cache.ListFindings(ctx, r.Client, namespace)
	return imageupdate.Specs(p.Name, findings), err
}

// getPolicy returns the SignalPolicy that enables fixes in a namespace, or nil. The caller must not modify it.
func getPolicy(ctx context.Context, c client.Reader, namespace string, options ...client.ListOption) (*candorv1alpha1.SignalPolicy, error) {
	var policies candorv1alpha1.SignalPolicyList
	if err := c.List(ctx, &policies, append(options, client.InNamespace(namespace), client.UnsafeDisableDeepCopy)...); err != nil {
		return nil, fmt.Errorf("listing SignalPolicies: %w", err)
	}
	return imageupdate.PolicyFor(policies.Items), nil
}

// SetupWithManager registers the imageupdate-inventory controller.
func (r *InventoryReconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	namespaceOf := func(_ context.Context, o client.Object) []reconcile.Request {
		return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: o.GetNamespace()}}}
	}
	namespaceIfEnabled := func(ctx context.Context, o client.Object) []reconcile.Request {
		if p, err := getPolicy(ctx, r.Client, o.GetNamespace(), client.DisableReadYourWritesConsistency); p == nil && err == nil {
			return nil
		}
		return namespaceOf(ctx, o)
	}
	afterStart := predicate.Funcs{CreateFunc: func(e event.CreateEvent) bool { return !e.IsInInitialList }}
	specChanged := builder.WithPredicates(predicate.GenerationChangedPredicate{})
	err := ctrl.NewControllerManagedBy(mgr).Named("imageupdate-inventory").WithOptions(options).
		Watches(&candorv1alpha1.Finding{}, lifecycle.EnqueueAfter(inventoryDelay, namespaceIfEnabled), builder.WithPredicates(afterStart)).
		Watches(&candorv1alpha1.SignalPolicy{}, handler.EnqueueRequestsFromMapFunc(namespaceOf), specChanged).
		Watches(&candorv1alpha1.ImageUpdate{}, lifecycle.EnqueueAfter(inventoryDelay, namespaceOf), specChanged).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the imageupdate-inventory controller: %w", err)
	}
	return nil
}
