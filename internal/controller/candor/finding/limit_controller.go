// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package finding

import (
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/klog/v2"
	"k8s.io/utils/clock"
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
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const (
	// minEndedRetention is how long a Finding whose problem has ended is kept despite the limit, so that the sinks can be notified.
	minEndedRetention = time.Hour
	// repeatRetention is how long a repeated run is kept below the limit, so that the daily messages include it. While a sink fails, it is
	// kept for outageRetention.
	repeatRetention = 24 * time.Hour
	outageRetention = 7 * 24 * time.Hour
	// limitDelay is how long closed Findings can accumulate between two checks of a namespace.
	limitDelay = time.Minute
	// maxDeletions is the number of deletions after which another namespace gets its turn.
	maxDeletions = 100
)

// LimitReconciler deletes the Findings of repeated runs, and other closed Findings if a namespace has too many.
type LimitReconciler struct {
	Client client.Client
	Clock  clock.PassiveClock
	// MaxClosed applies separately to the Findings whose problem has ended and to those whose problem may still exist.
	MaxClosed int
	// Retention is the value of --finding-retention.
	Retention time.Duration
}

// Reconcile enforces the limit in the request's namespace.
func (r *LimitReconciler) Reconcile(ctx context.Context, request reconcile.Request) (ctrl.Result, error) {
	list, err := cache.ListFindings(ctx, r.Client, request.Namespace)
	if err != nil {
		return ctrl.Result{}, err
	}
	policies, err := cache.ListPolicies(ctx, r.Client, findings.Identity{Namespace: request.Namespace})
	if err != nil {
		return ctrl.Result{}, client.IgnoreNotFound(err) // the namespace was deleted
	}

	retention := repeatRetention
	if slices.ContainsFunc(policies, hasFailingSink) {
		retention = outageRetention
	}
	deleted := selectExcess(list, r.MaxClosed, retention, r.Clock.Now()).first(maxDeletions)

	err = r.recordEviction(ctx, list, deleted)
	if apierrors.IsConflict(err) {
		return ctrl.Result{RequeueAfter: time.Second}, nil
	}
	if err != nil {
		return ctrl.Result{}, fmt.Errorf("recording the deletion of Findings in namespace %s: %w", request.Namespace, err)
	}

	repeatsWait, err := r.deleteAll(ctx, deleted.repeats, "they repeat other runs of the same image")
	if err != nil {
		return ctrl.Result{}, err
	}
	lossesWait, err := r.deleteAll(ctx, deleted.losses, "the namespace has more closed Findings than --max-closed-findings allows")
	if err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: lifecycle.Earliest(deleted.wait, lifecycle.Earliest(repeatsWait, lossesWait))}, nil
}

// deleteAll logs one line for the Findings that it deletes. If one has changed, it returns the time until the next check.
func (r *LimitReconciler) deleteAll(ctx context.Context, list []*candorv1alpha1.Finding, cause string) (wait time.Duration, _ error) {
	var deleted []klog.ObjectRef
	images := sets.New[string]()
	defer func() {
		if len(deleted) > 0 {
			logf.FromContext(ctx).Info("Deleted Findings", "count", len(deleted), "Findings", lifecycle.FirstItems(deleted),
				"images", sets.List(images.Delete("")), "cause", cause)
		}
	}()

	for _, f := range list {
		switch err := r.Client.Delete(ctx, f.DeepCopy(), client.Preconditions{UID: &f.UID, ResourceVersion: &f.ResourceVersion}); {
		case err == nil:
			deleted = append(deleted, klog.KObj(f))
			images.Insert(imageOf(f))
		case apierrors.IsConflict(err):
			wait = limitDelay
		case !apierrors.IsNotFound(err):
			return 0, fmt.Errorf("deleting Finding %s/%s: %w", f.Namespace, f.Name, err)
		}
	}
	return wait, nil
}

func hasFailingSink(p candorv1alpha1.SignalPolicy) bool {
	return slices.ContainsFunc(p.Status.Sinks, func(sink candorv1alpha1.SinkStatus) bool {
		return meta.IsStatusConditionFalse(sink.Conditions, candorv1alpha1.ConditionReady)
	})
}

// recordEviction sets status.retention.evictedUntilTime in the remaining Finding that has changed last. That Finding is kept for as long as
// the excess would have been, unless a later eviction replaces the record.
func (r *LimitReconciler) recordEviction(ctx context.Context, all []*candorv1alpha1.Finding, deleted excess) error {
	until := lostUntil(deleted, r.Clock.Now())
	remaining := slices.DeleteFunc(slices.Clone(all), sets.New(deleted.all()...).Has)
	if until.IsZero() || len(remaining) == 0 {
		return nil
	}

	newest := slices.MaxFunc(remaining, compareLastChange)
	retention := history.NextRetention(&newest.Status, r.Retention, r.Clock.Now())
	if !until.After(retention.EvictedUntilTime.Time) {
		return nil
	}

	retention.EvictedUntilTime = until
	return lifecycle.StoreIntent(ctx, r.Client, newest.DeepCopy(), func(f *candorv1alpha1.Finding) { f.Status.Retention = retention })
}

// minRetention returns how long a closed Finding is kept despite the limit. It returns zero if the limit does not apply to f.
func minRetention(f *candorv1alpha1.Finding) time.Duration {
	switch outcome := f.Status.VerificationOutcome; {
	case outcome == "", verify.IsOpen(outcome), !f.DeletionTimestamp.IsZero():
		return 0
	case f.Spec.Observed == "" || f.Spec.Observed == candorv1alpha1.OutcomeStillPresent: // the status is about to open again
		return 0
	case outcome == candorv1alpha1.OutcomeStale, outcome == candorv1alpha1.OutcomeOutOfPolicy:
		return history.ReturnWindow // a scanner outage or a deleted policy must not reset the deadlines
	default:
		return minEndedRetention
	}
}

// SetupWithManager registers the finding-limit controller.
func (r *LimitReconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	namespaceOf := func(_ context.Context, o client.Object) []reconcile.Request {
		return []reconcile.Request{{NamespacedName: client.ObjectKey{Namespace: o.GetNamespace()}}}
	}
	retentionOf := func(o client.Object) time.Duration { return minRetention(o.(*candorv1alpha1.Finding)) }
	err := ctrl.NewControllerManagedBy(mgr).Named("finding-limit").WithOptions(options).
		Watches(&candorv1alpha1.Finding{}, lifecycle.EnqueueAfter(limitDelay, namespaceOf), builder.WithPredicates(predicate.Funcs{
			CreateFunc: func(e event.CreateEvent) bool { return retentionOf(e.Object) > 0 },
			UpdateFunc: func(e event.UpdateEvent) bool { return retentionOf(e.ObjectOld) != retentionOf(e.ObjectNew) },
			DeleteFunc: func(event.DeleteEvent) bool { return false },
		})).
		Complete(r)
	if err != nil {
		return fmt.Errorf("setting up the finding-limit controller: %w", err)
	}
	return nil
}
