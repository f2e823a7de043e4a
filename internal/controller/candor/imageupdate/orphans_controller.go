// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"errors"
	"fmt"

	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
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
	"github.com/candor-dev/candor/internal/fixes/scan"
)

// OrphanReconciler deletes the shared scan Jobs whose ImageUpdate was deleted. An ImageUpdate cannot own a Job in another namespace.
type OrphanReconciler struct {
	// Client must read its own writes, and APIReader must read from the API server.
	Client    client.Client
	APIReader client.Reader
	// ClusterNamespace holds the Jobs. It can be empty.
	ClusterNamespace string
}

// Reconcile deletes the Jobs of ClusterSignalPolicies that no ImageUpdate lists.
func (r *OrphanReconciler) Reconcile(ctx context.Context, _ ctrl.Request) (ctrl.Result, error) {
	// A Job's name is stored before the Job is created, so the Jobs must be listed first.
	var jobs metav1.PartialObjectMetadataList
	jobs.SetGroupVersionKind(batchv1.SchemeGroupVersion.WithKind("JobList"))
	if err := r.APIReader.List(ctx, &jobs, client.InNamespace(r.ClusterNamespace)); err != nil {
		return ctrl.Result{}, fmt.Errorf("listing the scan Jobs: %w", err)
	}
	var updates candorv1alpha1.ImageUpdateList
	if err := r.Client.List(ctx, &updates, client.UnsafeDisableDeepCopy); err != nil {
		return ctrl.Result{}, fmt.Errorf("listing ImageUpdates: %w", err)
	}
	listed := sets.New[string]()
	for i := range updates.Items {
		listed.Insert(scan.JobsOf(&updates.Items[i])...)
	}
	var errs []error
	for i := range jobs.Items {
		if job := &jobs.Items[i]; scan.IsSharedJob(job) && !listed.Has(job.Name) {
			orphan := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: job.Namespace, Name: job.Name}}
			errs = append(errs, client.IgnoreNotFound(r.Client.Delete(ctx, orphan, withDependents, uncached)))
		}
	}
	if err := errors.Join(errs...); err != nil {
		return ctrl.Result{}, fmt.Errorf("deleting the scan Jobs of deleted ImageUpdates: %w", err)
	}
	return ctrl.Result{}, nil
}

// SetupWithManager registers the imageupdate-orphans controller.
func (r *OrphanReconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	if r.ClusterNamespace == "" {
		return nil
	}
	enqueue := handler.EnqueueRequestsFromMapFunc(func(context.Context, client.Object) []reconcile.Request {
		return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: r.ClusterNamespace}}}
	})
	hadSharedScan := predicate.NewPredicateFuncs(func(client.Object) bool { return false })
	hadSharedScan.DeleteFunc = func(e event.DeleteEvent) bool {
		u := e.Object.(*candorv1alpha1.ImageUpdate)
		return len(scan.JobsOf(u)) > 0 && u.Status.Scan.Namespace != ""
	}
	// The initial list of policies covers the deletions while the manager was down.
	hasFixes := predicate.NewPredicateFuncs(func(o client.Object) bool { return o.(*candorv1alpha1.ClusterSignalPolicy).Spec.Fixes != nil })
	err := ctrl.NewControllerManagedBy(mgr).Named("imageupdate-orphans").WithOptions(options).
		Watches(&candorv1alpha1.ImageUpdate{}, enqueue, builder.WithPredicates(hadSharedScan)).
		Watches(&candorv1alpha1.ClusterSignalPolicy{}, enqueue, builder.WithPredicates(hasFixes, predicate.GenerationChangedPredicate{})).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the imageupdate-orphans controller: %w", err)
	}
	return nil
}
