// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	lru "k8s.io/apimachinery/pkg/util/cache"
	"k8s.io/klog/v2"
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
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/cluster/origins"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/migrate"
)

// +kubebuilder:rbac:groups=candor.dev,resources=imageupdates,verbs=get;list;watch;create;patch;delete

// inventoryDelay is how long changes to Findings are collected before the namespace is reconciled.
const inventoryDelay = 2 * time.Second

// InventoryReconciler writes the spec of a namespace's ImageUpdates.
type InventoryReconciler struct {
	Sources
	Origins *origins.Reader

	// origins maps workloadKeys to workloadOrigins.
	origins *lru.LRUExpireCache
}

// Reconcile creates an ImageUpdate for each vulnerable image and origin in the request's namespace, and empties the spec of the others.
func (r *InventoryReconciler) Reconcile(ctx context.Context, request ctrl.Request) (ctrl.Result, error) {
	var existing candorv1alpha1.ImageUpdateList
	if err := r.Client.List(ctx, &existing, client.InNamespace(request.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return ctrl.Result{}, fmt.Errorf("listing ImageUpdates: %w", err)
	}
	origins := &originLookup{InventoryReconciler: r, namespace: request.Namespace}
	desired, err := r.buildSpecs(ctx, request.Namespace, existing.Items, origins)
	if err != nil {
		return ctrl.Result{}, err
	}
	for _, spec := range desired {
		if r.isStarting(imageupdate.ProviderOf(&candorv1alpha1.ImageUpdate{Spec: spec})) {
			return ctrl.Result{RequeueAfter: inventoryDelay}, nil
		}
	}
	var errs []error
	for i := range existing.Items {
		current := &existing.Items[i]
		spec, isNeeded := desired[current.Name]
		if isNeeded {
			errs = append(errs, r.assess(ctx, request.Namespace, &spec, migrate.ImageUpdateSpec(current.Spec)))
		} else { // the policy stays, so that an open pull request can be closed
			spec = candorv1alpha1.ImageUpdateSpec{Image: current.Spec.Image, Policy: current.Spec.Policy, ClusterPolicy: current.Spec.ClusterPolicy}
			spec.Provider = current.Spec.Provider
			spec.Owner = current.Spec.Owner
		}
		spec.FormerContainers = rollout.ListFormer(&current.Spec, spec.Containers)
		delete(desired, current.Name)
		if !equality.Semantic.DeepEqual(current.Spec, spec) {
			updated := current.DeepCopy()
			updated.Spec = spec
			errs = append(errs, client.IgnoreNotFound(r.Client.Patch(ctx, updated, client.MergeFrom(current))))
		}
	}
	for name, spec := range desired {
		errs = append(errs, r.assess(ctx, request.Namespace, &spec, candorv1alpha1.ImageUpdateSpec{}))
		u := &candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: request.Namespace, Name: name}, Spec: spec}
		if err := r.Client.Create(ctx, u); !apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
			errs = append(errs, err)
		}
	}
	if err := errors.Join(errs...); err != nil {
		return ctrl.Result{}, fmt.Errorf("writing ImageUpdates: %w", err)
	}
	return ctrl.Result{RequeueAfter: origins.recheck}, nil
}

func (r *InventoryReconciler) buildSpecs(
	ctx context.Context, namespace string, existing []candorv1alpha1.ImageUpdate, origins *originLookup,
) (map[string]candorv1alpha1.ImageUpdateSpec, error) {
	settings, err := cache.GetFixes(ctx, r.Client, namespace, "")
	if settings == nil {
		return nil, client.IgnoreNotFound(err) // the namespace was deleted, or its creation will cause another reconciliation
	}
	findings, err := cache.ListFindings(ctx, r.Client, namespace)
	migrate.ImageTags(findings)
	originOf := func(workload candorv1alpha1.WorkloadReference) string { return origins.find(ctx, workload) }
	return imageupdate.Inventory{Settings: settings, Findings: findings, Existing: existing, OriginOf: originOf}.Specs(), err
}

// assess sets the fields of spec that need the image's vulnerabilities. While the report is missing, the Findings supply the urgency.
func (r *InventoryReconciler) assess(ctx context.Context, namespace string, spec *candorv1alpha1.ImageUpdateSpec, stored candorv1alpha1.ImageUpdateSpec) error {
	spec.Urgency = stored.Urgency
	if spec.EntriesHash == stored.EntriesHash {
		spec.FixableHash = stored.FixableHash
	}
	if spec.UrgencyHash == stored.UrgencyHash {
		return nil
	}
	u := &candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: namespace}, Spec: *spec}
	report, err := r.readNewestRunningReport(ctx, u)
	hasReport := report != nil
	if !hasReport && err == nil {
		spec.UrgencyHash = imageupdate.Hash(spec.UrgencyHash) // another value, so that the next report is assessed too
		if spec.UrgencyHash == stored.UrgencyHash {
			return nil
		}
		report, err = r.readLastKnownReport(ctx, u)
	}
	if err != nil {
		spec.UrgencyHash = ""
	}
	if report == nil {
		return err
	}

	baseline, baselineErr := r.newBaseline(ctx, u, report)
	overdue, overdueErr := r.readOverdue(ctx, u)
	if err := errors.Join(baselineErr, overdueErr); err != nil {
		spec.UrgencyHash = ""
		return err
	}
	baseline.Overdue = overdue
	urgency, fixableHash := baseline.Assess()
	spec.Urgency = urgency
	if hasReport {
		spec.FixableHash = fixableHash
	}
	return nil
}

// allNamespaces returns a request for each namespace, if a ClusterSignalPolicy sets spec.fixes.
func (r *InventoryReconciler) allNamespaces(ctx context.Context, policy client.Object) []reconcile.Request {
	if policy.(*candorv1alpha1.ClusterSignalPolicy).Spec.Fixes == nil {
		return nil
	}
	namespaces, err := cache.ListNamespaceLabels(ctx, r.Client)
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list the namespaces of a ClusterSignalPolicy", "ClusterSignalPolicy", klog.KObj(policy))
	}
	requests := make([]reconcile.Request, 0, len(namespaces))
	for namespace := range namespaces {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKey{Namespace: namespace}})
	}
	return requests
}

// scannerChanged matches the changes to a policy's status that can give the fixes to another scanner.
var scannerChanged = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	return !slices.Equal(reportsOf(e.ObjectOld), reportsOf(e.ObjectNew))
}}

func reportsOf(policy client.Object) []candorv1alpha1.ProviderReports {
	if cluster, isCluster := policy.(*candorv1alpha1.ClusterSignalPolicy); isCluster {
		return cluster.Status.Reports
	}
	return policy.(*candorv1alpha1.SignalPolicy).Status.Reports
}

// SetupWithManager registers the imageupdate-inventory controller.
func (r *InventoryReconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	r.origins = lru.NewLRUExpireCacheWithClock(maxCachedOrigins, r.Clock)
	namespaceOf := func(_ context.Context, o client.Object) []reconcile.Request {
		return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: o.GetNamespace()}}}
	}
	namespaceIfEnabled := func(ctx context.Context, o client.Object) []reconcile.Request {
		policies, err := cache.LoadPolicies(ctx, r.Client, o.GetNamespace(), client.DisableReadYourWritesConsistency)
		if err == nil && imageupdate.SettingsFor(policies, o.GetNamespace(), "") == nil {
			return nil
		}
		return namespaceOf(ctx, o)
	}
	namespaceItself := func(_ context.Context, namespace client.Object) []reconcile.Request {
		return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: namespace.GetName()}}}
	}
	afterStart := predicate.Funcs{CreateFunc: func(e event.CreateEvent) bool { return !e.IsInInitialList }}
	specChanged := builder.WithPredicates(predicate.GenerationChangedPredicate{})
	fixesChanged := builder.WithPredicates(predicate.Or(predicate.GenerationChangedPredicate{}, scannerChanged))
	err := ctrl.NewControllerManagedBy(mgr).Named("imageupdate-inventory").WithOptions(options).
		Watches(&candorv1alpha1.Finding{}, lifecycle.EnqueueAfter(inventoryDelay, namespaceIfEnabled), builder.WithPredicates(afterStart)).
		Watches(&candorv1alpha1.SignalPolicy{}, handler.EnqueueRequestsFromMapFunc(namespaceOf), fixesChanged).
		Watches(&candorv1alpha1.ClusterSignalPolicy{}, handler.EnqueueRequestsFromMapFunc(r.allNamespaces), fixesChanged).
		Watches(cache.NamespaceType(), handler.EnqueueRequestsFromMapFunc(namespaceItself), builder.WithPredicates(cache.NamespaceAddedOrRelabeled)).
		Watches(&candorv1alpha1.ImageUpdate{}, lifecycle.EnqueueAfter(inventoryDelay, namespaceOf), specChanged).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the imageupdate-inventory controller: %w", err)
	}
	return nil
}
