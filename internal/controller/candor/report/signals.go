// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"fmt"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/cache"
	"github.com/candor-dev/candor/internal/controller/candor/reports"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// reconcileSignal reconciles a Finding that belongs to the webhook provider. It reevaluates the Finding against the current SignalPolicy
// and Suppressions, and detects when the sender has stopped repeating the signal.
func (r *Reconciler) reconcileSignal(ctx context.Context, id findings.Identity) (ctrl.Result, error) {
	finding, err := cache.GetFinding(ctx, r.Client, id)
	if finding == nil || err != nil {
		return ctrl.Result{}, err
	}
	desired, requeueAfter := finding.DeepCopy(), time.Duration(0)
	if !verify.HasEnded(finding.Spec.Observed) {
		var observed candorv1alpha1.Outcome
		if observed, requeueAfter, err = r.observeSignal(ctx, id, finding); err != nil {
			return ctrl.Result{}, err
		}
		setObserved(desired, observed)
	}
	evidence := findings.WebhookEvidence(id, findings.RankOf(string(finding.Spec.Severity)))
	nextExpiration, err := suppressEntries(ctx, r.Client, desired, evidence, policy.Filter{MinRank: evidence.MaxRank}, r.Clock.Now())
	if err != nil {
		return ctrl.Result{}, err
	}
	changes, expiration, err := recorder{r.Client, r.APIReader, r.Clock.Now()}.record(ctx, finding, desired, scanForSignal(id, desired))
	if err != nil {
		return ctrl.Result{}, err
	}
	for _, t := range []time.Time{nextExpiration, expiration} {
		requeueAfter = lifecycle.Earliest(requeueAfter, lifecycle.UntilTime(t, r.Clock.Now()))
	}
	if isUnchanged(finding, desired) {
		return ctrl.Result{RequeueAfter: requeueAfter}, nil
	}
	err = r.Client.Patch(ctx, desired, client.MergeFromWithOptions(finding, client.MergeFromWithOptimisticLock{}))
	if apierrors.IsConflict(err) {
		return ctrl.Result{RequeueAfter: time.Second}, nil // a signal arrived in the meantime
	}
	if client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, fmt.Errorf("writing the Finding for %s: %w", id, err)
	}
	r.Metrics.CountEntries(changes)
	return ctrl.Result{RequeueAfter: requeueAfter}, nil
}

// observeSignal returns the new value of f.Spec.Observed and the time until the next check.
func (r *Reconciler) observeSignal(ctx context.Context, id findings.Identity, f *candorv1alpha1.Finding) (candorv1alpha1.Outcome, time.Duration, error) {
	var p candorv1alpha1.SignalPolicy
	err := r.Client.Get(ctx, types.NamespacedName{Namespace: id.Namespace, Name: id.Policy()}, &p)
	if client.IgnoreNotFound(err) != nil {
		return "", 0, fmt.Errorf("reading the SignalPolicy for %s: %w", id, err)
	}
	if err != nil || !policy.Receives(&p) || findings.RankOf(string(f.Spec.Severity)) < policy.MinRank(&p) {
		return candorv1alpha1.OutcomeOutOfPolicy, 0, nil
	}
	now, staleAfter := r.Clock.Now(), policy.StaleAfter(&p)
	lastSignal := signalTime(f, now)
	if lastSignal.IsZero() {
		lastSignal = f.CreationTimestamp.Time
	}
	if remaining := lastSignal.Add(staleAfter).Sub(now); remaining > 0 {
		return candorv1alpha1.OutcomeStillPresent, remaining, nil
	}
	state, err := r.Cluster.ReadState(ctx, id.Namespace, reader.Ref{Kind: id.Kind, Name: id.Name}, schema.GroupVersionKind{})
	switch {
	case err != nil:
		return "", 0, err
	case state == reports.WorkloadGone:
		return candorv1alpha1.OutcomeWorkloadGone, 0, nil
	case state == reports.WorkloadTerminating:
		return candorv1alpha1.OutcomeStale, shortRecheck, nil
	default:
		return candorv1alpha1.OutcomeStale, staleAfter, nil
	}
}
