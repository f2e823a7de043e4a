// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package report writes the spec of Findings, based on reports and signals.
package report

import (
	"context"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/controller/candor/cache"
	"github.com/candor-dev/candor/internal/controller/candor/metrics"
	"github.com/candor-dev/candor/internal/controller/candor/reports"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// +kubebuilder:rbac:groups=candor.dev,resources=findings,verbs=get;list;watch;create;patch;delete
// +kubebuilder:rbac:groups=candor.dev,resources=suppressions;operatingpolicies,verbs=get;list;watch

// Reconciler writes the spec of Findings. Its work queue holds identities instead of reports. An identity consists of a report's
// provider, workload and container. Reports are replaced on every scan and rollout, but the identity and its Finding stay the same.
type Reconciler struct {
	Client client.Client
	// APIReader is used to read a Finding's entries, because the cache omits them.
	APIReader client.Reader
	Cluster   *reports.Cluster
	Clock     clock.PassiveClock
	Exploits  *exploits.Store
	// Grace is how long the reports can fail to confirm or resolve a Finding before the Finding becomes stale.
	Grace   time.Duration
	Metrics *metrics.Metrics

	queue identityQueue
	// unprovenSince maps identities to the time of the first of consecutive unproven decisions. The times are not persisted, because a
	// report might have existed while the manager was down.
	unprovenSince sync.Map
	// origins maps the identities of combined reports to the []reader.Origin of their entries. Storing all of them in the Finding would cost a
	// write for each rollout.
	origins sync.Map
	scans   scanWaits
}

// Reconcile evaluates the reports for id against the namespace's SignalPolicies, and creates or patches the Finding as needed.
func (r *Reconciler) Reconcile(ctx context.Context, id findings.Identity) (ctrl.Result, error) {
	defer r.Exploits.StartUpdate(id)()
	if err := r.migrateLegacyFinding(ctx, id); err != nil {
		return ctrl.Result{}, err
	}
	if id.Provider == findings.ProviderWebhook {
		return r.reconcileSignal(ctx, id)
	}
	reportType, isKnown := r.Cluster.ReportTypes.ByProvider(id.Provider)
	if !isKnown {
		return ctrl.Result{}, nil
	}
	if wait, err := r.waitForScan(ctx, reportType, id); wait > 0 || err != nil {
		return ctrl.Result{RequeueAfter: wait}, err
	}
	finding, err := cache.GetFinding(ctx, r.Client, id)
	if err != nil {
		return ctrl.Result{}, err
	}
	snapshot, isReady, err := r.readSnapshot(ctx, reportType, id, finding)
	if !isReady || err != nil {
		return ctrl.Result{}, err
	}
	requeueAfter, err := r.confirmSnapshot(ctx, reportType, id, finding, &snapshot)
	if err != nil {
		return ctrl.Result{}, err
	}
	decision := verify.Observe(snapshot)
	requeueAfter = lifecycle.Earliest(requeueAfter, r.scheduleRecheck(id, snapshot, decision))
	r.recordOrigins(reportType, id, snapshot, decision)

	result := metrics.ResultFiltered
	if decision.Observed != "" {
		desired, nextExpiration, err := r.buildFinding(ctx, reportType, id, finding, snapshot, decision)
		if err != nil {
			return ctrl.Result{}, err
		}
		var changes history.Result
		if !decision.KeepsContent || decision.RecheckAfter == 0 { // a postponed change is recorded when it is made
			var expiration time.Time
			changes, expiration, err = recorder{r.Client, r.APIReader, snapshot.Now}.record(ctx, finding, desired, scanFor(reportType, snapshot, decision))
			if err != nil {
				return ctrl.Result{}, err
			}
			requeueAfter = lifecycle.Earliest(requeueAfter, lifecycle.UntilTime(expiration, snapshot.Now))
		}
		if result, err = r.writeFinding(ctx, finding, desired); err != nil {
			return ctrl.Result{}, err
		}
		if result != metrics.ResultFiltered {
			r.Metrics.CountEntries(changes)
		}
		requeueAfter = lifecycle.Earliest(requeueAfter, lifecycle.UntilTime(nextExpiration, snapshot.Now))
	} else {
		r.Cluster.Rejections.Forget(id)
	}
	if snapshot.Report == nil {
		return ctrl.Result{RequeueAfter: requeueAfter}, nil
	}
	r.Metrics.CountReport(id.Provider, result)
	if result != metrics.ResultFiltered || decision.Observed == "" && snapshot.Gap == nil {
		err = r.endFormerFindings(ctx, id, snapshot.FormerWorkloads)
	}
	if err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{RequeueAfter: requeueAfter}, nil
}

// buildFinding applies a decision to a copy of current, which may be nil. It also returns the time when the next Suppression expires.
func (r *Reconciler) buildFinding(
	ctx context.Context, reportType findings.ReportType, id findings.Identity, current *candorv1alpha1.Finding, s verify.Snapshot, d verify.Decision,
) (desired *candorv1alpha1.Finding, nextExpiration time.Time, err error) {
	desired = copyOrNewFinding(current, id)
	if d.Observed == candorv1alpha1.OutcomeStillPresent && !d.KeepsContent {
		report, replaces := *s.Report, desired.Spec.Replaces
		if stored := evidenceOf(current); stored != nil && s.Gap != nil && s.Gap.IsStillRunning && !verify.HasEnded(current.Spec.Observed) && !s.IsResolved() {
			isOtherRepository := report.Artifact.Repository != stored.Artifact.Repository
			if report.Artifact = stored.Artifact; isOtherRepository && !d.Evidence.Matches(stored) {
				report.Artifact = candorv1alpha1.Artifact{} // the entries come from two repositories
			}
		}
		if current == nil {
			if replaces, err = r.findFormerFindings(ctx, id, s.FormerWorkloads); err != nil {
				return nil, time.Time{}, err
			}
		}
		desired.Spec = findings.Spec(reportType, id, report, d.Evidence)
		desired.Spec.Replaces = replaces
		findings.KeepFingerprint(current, &desired.Spec)
	}
	setObserved(desired, d.Observed)
	if desired.Spec.ObservedReason = d.Reason; d.Reason != "" && s.Gap != nil {
		desired.Spec.MissingReport = s.Gap.MissingReport
	}
	s.RecordReplaced(&desired.Spec)
	if d.IsIncomplete {
		nextExpiration, err = endSuppressions(ctx, r.Client, desired, d.Evidence, s.Filter, s.Now)
	} else if len(d.Evidence.Entries) > 0 {
		nextExpiration, err = suppressEntries(ctx, r.Client, desired, d.Evidence, s.Filter, s.Now)
	}
	if err == nil {
		err = r.setUpgradePlan(ctx, current, desired, s, d)
	}
	return desired, nextExpiration, err
}

// writeFinding patches current to match desired, or creates desired if current is nil. It returns the value of the "result" label for
// candor_reports_ingested_total.
func (r *Reconciler) writeFinding(ctx context.Context, current, desired *candorv1alpha1.Finding) (string, error) {
	var err error
	defer func() { r.Cluster.Rejections.Record(desired, err) }()
	result := metrics.ResultCreated
	if current == nil {
		err = r.Client.Create(ctx, desired)
		if apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
			return metrics.ResultFiltered, nil
		}
	} else {
		if desired.Spec.Evidence != nil {
			cache.ReusePlaceholder(current, desired.Spec.Evidence)
		}
		if isUnchanged(current, desired) {
			return metrics.ResultUnchanged, nil
		}
		result = metrics.ResultUpdated
		// Omit the resourceVersion so that the patch cannot conflict with status updates.
		err = client.IgnoreNotFound(r.Client.Patch(ctx, desired, client.MergeFrom(current)))
	}
	if apierrors.IsInvalid(err) {
		// Do not retry, because the API server would reject the Finding again. The next change to a report or policy triggers another
		// attempt.
		logf.FromContext(ctx).Error(err, "The API server rejected a Finding")
		r.Metrics.CountDroppedReport(desired.Spec.Source.Provider, findings.DropRejected)
		return metrics.ResultFiltered, nil
	}
	if err != nil {
		return "", fmt.Errorf("writing Finding %s/%s: %w", desired.Namespace, desired.Name, err)
	}
	return result, nil
}
