// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package explain

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings/explanation"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// +kubebuilder:rbac:groups=candor.dev,resources=explanations,verbs=delete;patch

// RetentionReconciler counts the Findings that use each Explanation and deletes unused Explanations once they expire. It also
// handles the candor.dev/retry annotation, and marks an Explanation as failed if too many of the Explanation's LLM requests are
// interrupted. It copies the status to an annotation, and back after a restore.
type RetentionReconciler struct {
	Client client.Client
	Clock  clock.PassiveClock
}

// Reconcile implements reconcile.ObjectReconciler.
func (r *RetentionReconciler) Reconcile(ctx context.Context, e *candorv1alpha1.Explanation) (ctrl.Result, error) {
	var findings candorv1alpha1.FindingList
	if err := r.Client.List(ctx, &findings, client.MatchingFields{cache.IndexExplanation: e.Name}, client.UnsafeDisableDeepCopy); err != nil {
		return ctrl.Result{}, fmt.Errorf("listing the Findings that use the Explanation: %w", err)
	}
	now, previous, count := r.Clock.Now(), e.Status.DeepCopy(), int32(len(findings.Items))
	lost := explanation.LostStatus(e)
	if lost != nil {
		e.Status = *lost
	}
	if count > 0 {
		e.Status.LastUsedTime = metav1.Time{}
	} else if previous.Findings > 0 {
		e.Status.LastUsedTime = metav1.NewTime(now)
	}
	e.Status.Findings = count
	deadline := explanation.UpdateReadyCondition(e, now)

	var err error
	expiration := explanation.ExpirationTime(e)
	isExpired := !expiration.IsZero() && !expiration.After(now)
	if isExpired {
		err = r.Client.Delete(ctx, e, client.Preconditions{UID: &e.UID, ResourceVersion: &e.ResourceVersion})
	} else if !equality.Semantic.DeepEqual(previous, &e.Status) {
		err = r.Client.Status().Update(ctx, e)
	}
	if lost != nil && apierrors.IsInvalid(err) {
		logf.FromContext(ctx).Error(err, "Discarding an invalid annotation", "annotation", candorv1alpha1.AnnotationStatusBackup)
		e.Status, err = *previous, nil
	}
	if backup, isChanged := explanation.NextBackup(e, now); isChanged && !isExpired && err == nil {
		err = lifecycle.SetAnnotation(ctx, r.Client, e, candorv1alpha1.AnnotationStatusBackup, backup)
	}
	if apierrors.IsConflict(err) {
		return ctrl.Result{RequeueAfter: time.Second}, nil
	} else if client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, fmt.Errorf("updating or deleting the Explanation: %w", err)
	}
	return ctrl.Result{RequeueAfter: lifecycle.Earliest(lifecycle.UntilTime(expiration, now), lifecycle.UntilTime(deadline, now))}, nil
}

// SetupWithManager registers the explanation-retention controller.
func (r *RetentionReconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	requestsForFinding := func(_ context.Context, o client.Object) []reconcile.Request {
		if name := explanationName(o.(*candorv1alpha1.Finding)); name != "" {
			return []reconcile.Request{{NamespacedName: client.ObjectKey{Name: name}}}
		}
		return nil
	}
	err := ctrl.NewControllerManagedBy(mgr).Named("explanation-retention").WithOptions(options).
		For(&candorv1alpha1.Explanation{}).
		Watches(&candorv1alpha1.Finding{}, lifecycle.EnqueueAfter(cache.CountDelay, requestsForFinding), builder.WithPredicates(explanationReferenceChanged)).
		Complete(reconcile.AsReconciler(r.Client, r))
	if err != nil {
		return fmt.Errorf("setting up the explanation-retention controller: %w", err)
	}
	return nil
}
