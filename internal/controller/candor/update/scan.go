// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const (
	// scanTimeout is how long Candor waits for reports. Trivy Operator writes neither a report nor an error if a scan fails.
	scanTimeout = 15 * time.Minute
	// rescanDelay is the time until a scan with an Unknown verdict is repeated.
	rescanDelay = 24 * time.Hour
	// blockedRecheck is the time until Candor checks again whether a Role, quota or Secret has been fixed.
	blockedRecheck = 2 * time.Minute
	// waitRecheck is the time until Candor checks again whether a scan can start.
	waitRecheck = 15 * time.Second
)

// uncached is required for each write of a Job. Without it, the client starts an informer for all Jobs in the cluster, and rejects the
// response to a dry run, which has no resource version.
var uncached = client.DisableReadYourWritesConsistency

// withDependents is needed because the API server orphans the dependents of a Job by default.
const withDependents = client.PropagationPolicy(metav1.DeletePropagationBackground)

func isScanRunning(u *candorv1alpha1.ImageUpdate) bool {
	return u.Status.Scan != nil && u.Status.Scan.EndTime.IsZero()
}

func hasVerdict(u *candorv1alpha1.ImageUpdate, verdict candorv1alpha1.Verdict) bool {
	return slices.ContainsFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool { return c.Verdict == verdict })
}

// syncScan advances the scan by one step, and reports whether all candidates have a current verdict. Each step is stored before the next
// one starts: the Job's name before the Job is created, and the verdicts before it is deleted. A restart therefore repeats no scan.
func (r *Reconciler) syncScan(ctx context.Context, u *candorv1alpha1.ImageUpdate) (lifecycle.SyncResult, bool, error) {
	if isScanRunning(u) {
		return r.continueScan(ctx, u)
	}
	if err := r.deleteJob(ctx, u); err != nil {
		result, err := describeRefusal(u, err)
		return result, false, err
	}
	if len(imageupdate.Containers(u)) == 0 {
		return lifecycle.SyncResult{}, true, nil
	}
	if last := u.Status.Scan; last != nil && last.InputsHash == imageupdate.ScanHash(u) && !hasVerdict(u, "") {
		if !hasVerdict(u, candorv1alpha1.VerdictUnknown) {
			return lifecycle.SyncResult{}, true, nil
		} else if remaining := last.EndTime.Add(rescanDelay).Sub(r.Clock.Now()); remaining > 0 {
			return lifecycle.SyncResult{PollAfter: remaining}, true, nil
		}
	}
	result, err := r.reserveScan(ctx, u)
	return result, false, err
}

// reserveScan records a scan if its Job can be created and deleted, and if the limits allow it.
func (r *Reconciler) reserveScan(ctx context.Context, u *candorv1alpha1.ImageUpdate) (lifecycle.SyncResult, error) {
	now := r.Clock.Now()
	if isFree, err := r.slots.acquire(ctx, r.Client, u, now); !isFree || err != nil {
		if ready := meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionReady); ready != nil && isRefusal(ready.Reason) {
			return lifecycle.SyncResult{Status: ready.Status, Reason: ready.Reason, Message: ready.Message, PollAfter: waitRecheck}, err
		}
		return scanning("The candidates are waiting for other scans to end.", waitRecheck), err
	}
	name := imageupdate.JobPrefix + imageupdate.Hash(u.Name, now.String())
	job, err := r.buildJob(ctx, u, name)
	if err == nil {
		err = r.Client.Create(ctx, job, client.DryRunAll, uncached)
	}
	if err == nil {
		err = client.IgnoreNotFound(r.Client.Delete(ctx, job, withDependents, client.DryRunAll, uncached))
	}
	if err != nil {
		r.slots.release(u)
		return describeRefusal(u, err)
	}
	u.Status.Scan = &candorv1alpha1.CandidateScan{Job: name, StartTime: metav1.NewTime(now), InputsHash: imageupdate.ScanHash(u)}
	return scanningJob(u, time.Second), nil
}

func (r *Reconciler) continueScan(ctx context.Context, u *candorv1alpha1.ImageUpdate) (lifecycle.SyncResult, bool, error) {
	r.slots.release(u) // the cache now counts the scan
	scan, now := u.Status.Scan, r.Clock.Now()
	reports, err := r.readScanReports(ctx, u)
	if err != nil {
		return lifecycle.SyncResult{}, false, err
	}
	isComplete, remaining := len(reports) == len(imageupdate.Containers(u)), scan.StartTime.Add(scanTimeout).Sub(now)
	if !isComplete && remaining > 0 {
		if err := r.ensureJob(ctx, u); err != nil {
			result, err := describeRefusal(u, err) // the scan stays, because an earlier request may have created the Job
			return result, false, err
		}
		return scanningJob(u, remaining), false, nil
	}
	if exists, err := r.hasJob(ctx, u); err != nil {
		return lifecycle.SyncResult{}, false, err
	} else if !exists && !isComplete { // the scanner was never asked
		scan.EndTime, scan.InputsHash = metav1.NewTime(now), ""
		return scanning("The scan did not start, and is requested again.", time.Second), false, nil
	}
	baseline, err := r.newBaseline(ctx, u, reports[imageupdate.CurrentContainer])
	if err != nil {
		return lifecycle.SyncResult{}, false, err
	}
	for i, c := range u.Status.Candidates {
		u.Status.Candidates[i] = baseline.Judge(c, reports[imageupdate.ContainerFor(c)])
	}
	scan.EndTime = metav1.NewTime(now)
	r.Metrics.countScan(isComplete)
	return lifecycle.SyncResult{PollAfter: time.Second}, true, nil
}

func (r *Reconciler) hasJob(ctx context.Context, u *candorv1alpha1.ImageUpdate) (bool, error) {
	_, exists, err := r.Cluster.Object(ctx, u.Namespace, reader.Ref{Kind: jobKind, Name: u.Status.Scan.Job})
	return exists, err
}

// ensureJob creates the Job of a running scan if it does not exist.
func (r *Reconciler) ensureJob(ctx context.Context, u *candorv1alpha1.ImageUpdate) error {
	if exists, err := r.hasJob(ctx, u); exists || err != nil {
		return err
	}
	job, err := r.buildJob(ctx, u, u.Status.Scan.Job)
	if err != nil {
		return err
	}
	return client.IgnoreAlreadyExists(r.Client.Create(ctx, job, uncached))
}

// deleteJob deletes the Job of a scan that has ended. Trivy Operator's reports are deleted with it.
func (r *Reconciler) deleteJob(ctx context.Context, u *candorv1alpha1.ImageUpdate) error {
	if u.Status.Scan == nil || u.Status.Scan.Job == "" {
		return nil
	}
	job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: u.Namespace, Name: u.Status.Scan.Job}}
	if err := r.Client.Delete(ctx, job, withDependents, uncached); client.IgnoreNotFound(err) != nil {
		return err
	}
	u.Status.Scan.Job = ""
	return nil
}

// buildJob reads the credentials' names from the first workload that still exists.
func (r *Reconciler) buildJob(ctx context.Context, u *candorv1alpha1.ImageUpdate, name string) (*batchv1.Job, error) {
	for _, container := range u.Spec.Containers {
		resource := reader.Ref{Kind: container.Kind, Name: container.Name}
		if _, hasTemplate := findings.WorkloadKinds[resource.Kind]; !hasTemplate {
			report, err := r.readRunningReport(ctx, u.Namespace, container, u.Spec.Image)
			if err != nil {
				return nil, err
			} else if report == nil {
				continue
			}
			resource = reader.Ref{Kind: report.Subject.Kind, Name: report.Subject.Name}
		}
		if pod, exists, err := r.Cluster.ReadPodSpec(ctx, u.Namespace, resource); exists || err != nil {
			return imageupdate.NewJob(u, name, pod), err
		}
	}
	return imageupdate.NewJob(u, name, corev1.PodSpec{}), nil
}

func scanning(message string, pollAfter time.Duration) lifecycle.SyncResult {
	return lifecycle.SyncResult{Status: metav1.ConditionUnknown, Reason: candorv1alpha1.ReasonScanning, Message: message, PollAfter: pollAfter}
}

func scanningJob(u *candorv1alpha1.ImageUpdate, pollAfter time.Duration) lifecycle.SyncResult {
	return scanning(fmt.Sprintf("Candor is waiting for Trivy Operator's reports about Job %s.", u.Status.Scan.Job), pollAfter)
}

func isRefusal(reason string) bool {
	return reason == candorv1alpha1.ReasonScanForbidden || reason == candorv1alpha1.ReasonScanRefused
}

var (
	// missingPermission matches the API server's message if RBAC denies a request.
	missingPermission = regexp.MustCompile(`"system:serviceaccount:([a-z0-9-]+:[a-z0-9.-]+)" cannot`)
	jobName           = regexp.MustCompile(imageupdate.JobPrefix + `[0-9a-f]+`)
)

// describeRefusal converts an error that a user must fix to a result. It returns other errors unchanged.
func describeRefusal(u *candorv1alpha1.ImageUpdate, err error) (lifecycle.SyncResult, error) {
	if !apierrors.IsForbidden(err) && !apierrors.IsInvalid(err) && !apierrors.IsBadRequest(err) {
		return lifecycle.SyncResult{}, fmt.Errorf("managing the Job for a scan: %w", err)
	}
	// Each attempt has another name, which would cause a status update.
	cause := fault.OneLine(jobName.ReplaceAllString(err.Error(), imageupdate.JobPrefix+"*"), 600)
	result := lifecycle.SyncResult{
		Status: metav1.ConditionFalse, Reason: candorv1alpha1.ReasonScanRefused, PollAfter: blockedRecheck,
		Message: fmt.Sprintf("The API server refused the Job that requests the scan: %s. Raise the quota, or exempt the Job from the policy.", cause),
	}
	if match := missingPermission.FindStringSubmatch(cause); match != nil {
		result.Reason, result.Message = candorv1alpha1.ReasonScanForbidden, fmt.Sprintf(
			"Candor is not allowed to request scans. With OLM, an administrator must first apply the admission policy in config/scan-jobs. "+
				"To grant access, run: "+
				"kubectl -n %[1]s create role candor-scan --verb=create,delete --resource=jobs.batch "+
				"&& kubectl -n %[1]s create rolebinding candor-scan --role=candor-scan --serviceaccount=%[2]s", u.Namespace, match[1])
	}
	return result, nil
}
