// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package publish publishes Findings in the formats of other tools.
package publish

import (
	"context"
	"fmt"
	"reflect"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/notify/publishing"
)

// +kubebuilder:rbac:groups=openreports.io,resources=reports,verbs=get;create;update;delete

const (
	// publishDelay is how long the controller batches changes to Findings before it updates the namespace's Report.
	publishDelay = 30 * time.Second
	// publishRetryDelay is the retry delay for problems that an administrator has to fix, such as a missing CRD.
	publishRetryDelay = 10 * time.Minute
)

// OpenReportsReconciler publishes open Findings for tools such as Policy Reporter. It writes one openreports.io Report per namespace.
type OpenReportsReconciler struct {
	Client client.Client
	// APIReader is used to read Reports, because cached Reports are stripped of their results.
	APIReader client.Reader
}

// Reconcile creates, updates or deletes a namespace's Report to match the open Findings. request.Name is the name of the namespace.
func (r *OpenReportsReconciler) Reconcile(ctx context.Context, request reconcile.Request) (ctrl.Result, error) {
	namespace := request.Name
	var findings candorv1alpha1.FindingList
	if err := r.Client.List(ctx, &findings, client.InNamespace(namespace), client.UnsafeDisableDeepCopy); err != nil {
		return ctrl.Result{}, fmt.Errorf("listing the Findings in namespace %s: %w", namespace, err)
	}
	desired, current := publishing.BuildReport(namespace, findings.Items), publishing.NewReport(namespace)
	err := r.APIReader.Get(ctx, client.ObjectKeyFromObject(current), current)
	switch {
	case meta.IsNoMatchError(err):
		logf.FromContext(ctx).Info("Cannot publish Findings because the Report CRD is not installed. Install the CRD from https://openreports.io")
		return ctrl.Result{RequeueAfter: publishRetryDelay}, nil
	case client.IgnoreNotFound(err) != nil:
		return ctrl.Result{}, fmt.Errorf("reading the Report in namespace %s: %w", namespace, err)
	case err != nil && desired == nil:
		return ctrl.Result{}, nil
	case err != nil:
		err = r.Client.Create(ctx, desired)
	case !publishing.IsManaged(current):
		logf.FromContext(ctx).Info("Cannot publish Findings because another tool has already created a Report named candor. Rename or delete that Report")
		return ctrl.Result{RequeueAfter: publishRetryDelay}, nil
	case desired == nil:
		err = client.IgnoreNotFound(r.Client.Delete(ctx, current))
	case reflect.DeepEqual(current.Object["results"], desired.Object["results"]) && reflect.DeepEqual(current.Object["summary"], desired.Object["summary"]):
		return ctrl.Result{}, nil
	default:
		desired.Object["metadata"] = current.Object["metadata"]
		err = r.Client.Update(ctx, desired)
	}
	if err != nil && !apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		return ctrl.Result{}, fmt.Errorf("writing the Report in namespace %s: %w", namespace, err)
	}
	return ctrl.Result{}, nil
}

// SetupWithManager registers the openreports controller.
func (r *OpenReportsReconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	resultChanged := builder.WithPredicates(predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		before, after := e.ObjectOld.(*candorv1alpha1.Finding), e.ObjectNew.(*candorv1alpha1.Finding)
		return !reflect.DeepEqual(publishing.ResultOf(before), publishing.ResultOf(after))
	}})
	err := ctrl.NewControllerManagedBy(mgr).Named("openreports").WithOptions(options).
		Watches(&candorv1alpha1.Finding{}, lifecycle.EnqueueAfter(publishDelay, func(_ context.Context, o client.Object) []reconcile.Request {
			return []reconcile.Request{{NamespacedName: client.ObjectKey{Name: o.GetNamespace()}}}
		}), resultChanged).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the openreports controller: %w", err)
	}
	return nil
}
