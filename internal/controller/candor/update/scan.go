// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const (
	// scanTimeout is how long Candor waits for reports. The scanner writes neither a report nor an error if a scan fails.
	scanTimeout = 15 * time.Minute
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

// jobsOf returns the Jobs of the most recent scan that have not been deleted.
func jobsOf(u *candorv1alpha1.ImageUpdate) []string {
	switch scan := u.Status.Scan; {
	case scan == nil || scan.Job == "":
		return nil
	case len(scan.Jobs) == 0: // earlier versions put all images in one Job
		return []string{scan.Job}
	default:
		return scan.Jobs
	}
}

// syncScan advances the scan by one step, and reports whether all candidates have a current verdict. Each step is stored before the next
// one starts: the Jobs' names before the Jobs are created, and the verdicts before they are deleted. A restart therefore repeats no scan.
func (r *Reconciler) syncScan(ctx context.Context, u *candorv1alpha1.ImageUpdate) (lifecycle.SyncResult, bool, error) {
	if isScanRunning(u) {
		return r.continueScan(ctx, u)
	}
	if err := r.deleteJobs(ctx, u); err != nil {
		result, err := describeRefusal(u, err)
		return result, false, err
	}
	var due []string
	var pollAfter time.Duration
	for _, c := range u.Status.Candidates {
		switch remaining, isNeeded := r.timeUntilScan(u, c, r.Clock.Now()); {
		case isNeeded && remaining > 0:
			pollAfter = lifecycle.Earliest(pollAfter, remaining)
		case isNeeded:
			due = append(due, imageupdate.ContainerFor(c))
		}
	}
	if len(due) == 0 {
		return lifecycle.SyncResult{PollAfter: pollAfter}, true, nil
	}
	result, err := r.reserveScan(ctx, u, due)
	return result, false, err
}

// timeUntilScan returns the time until a candidate needs another verdict. The boolean is false if its verdict does not expire.
func (r *Reconciler) timeUntilScan(u *candorv1alpha1.ImageUpdate, c candorv1alpha1.Candidate, now time.Time) (time.Duration, bool) {
	switch {
	case c.MissingPlatforms != "":
		return 0, false
	case c.Verdict == "" || !imageupdate.IsScanCurrent(u):
		return 0, true
	case c.Verdict == candorv1alpha1.VerdictUnknown:
		return r.retries.due(u, c).Sub(now), true
	default:
		return 0, false
	}
}

// reserveScan records a scan for the candidates with the given containers, if its Jobs can be created and deleted, and if the limits allow
// it. An image that has a recent result gets no Job.
func (r *Reconciler) reserveScan(ctx context.Context, u *candorv1alpha1.ImageUpdate, due []string) (lifecycle.SyncResult, error) {
	now := r.Clock.Now()
	if isFree, err := r.slots.acquire(ctx, r.Client, u, now); !isFree || err != nil {
		if ready := meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionReady); ready != nil && isRefusal(ready.Reason) {
			return lifecycle.SyncResult{Status: ready.Status, Reason: ready.Reason, Message: ready.Message, PollAfter: waitRecheck}, err
		}
		return scanning("The candidates are waiting for other scans to end.", waitRecheck), err
	}
	jobs, err := r.planJobs(ctx, u, append([]string{imageupdate.CurrentContainer}, due...), imageupdate.Hash(u.Name, now.String()))
	if err != nil {
		r.slots.release(u)
		return describeRefusal(u, err)
	}
	clearVerdicts(u, due)
	u.Status.Scan = &candorv1alpha1.CandidateScan{Jobs: jobs, StartTime: metav1.NewTime(now), InputsHash: imageupdate.ScanHash(u)}
	if len(jobs) == 0 {
		return scanning("Candor is comparing the reports from earlier scans.", time.Second), nil
	}
	u.Status.Scan.Job = jobs[0]
	return scanningJobs(u, time.Second), nil
}

// planJobs returns the names of the Jobs for those containers that have no recent result, after a dry run of each.
func (r *Reconciler) planJobs(ctx context.Context, u *candorv1alpha1.ImageUpdate, containers []string, scanID string) ([]string, error) {
	stored, err := r.openResults(ctx, u)
	if err != nil {
		return nil, err
	}
	var names []string
	for _, container := range containers {
		if _, isReusable := stored.get(container); isReusable {
			continue
		}
		job := imageupdate.NewJob(u, imageupdate.JobName(scanID, container), stored.workload.pod)
		names = append(names, job.Name)
		if err := r.Client.Create(ctx, job, client.DryRunAll, uncached); err != nil {
			return nil, err
		}
		if err := r.Client.Delete(ctx, job, withDependents, client.DryRunAll, uncached); client.IgnoreNotFound(err) != nil {
			return nil, err
		}
	}
	return names, nil
}

// continueScan ends the scan once all reports have arrived or the time is up.
func (r *Reconciler) continueScan(ctx context.Context, u *candorv1alpha1.ImageUpdate) (lifecycle.SyncResult, bool, error) {
	r.slots.release(u) // the cache now counts the scan
	scan, now := u.Status.Scan, r.Clock.Now()
	if len(scan.Jobs) == 0 && scan.Job != "" { // earlier versions put all images in one Job
		scan.EndTime = metav1.NewTime(now)
		return scanning("Candor is replacing a scan that an earlier version started.", time.Second), false, nil
	}
	reports, err := r.readScanReports(ctx, u)
	if err != nil {
		return lifecycle.SyncResult{}, false, err
	}
	waiting := slices.DeleteFunc(slices.Clone(scan.Jobs), func(job string) bool { return reports[imageupdate.ContainerOf(job)] != nil })
	if remaining := scan.StartTime.Add(scanTimeout).Sub(now); len(waiting) > 0 && remaining > 0 {
		if err := r.ensureJobs(ctx, u, waiting); err != nil {
			result, err := describeRefusal(u, err) // the scan stays, because an earlier request may have created a Job
			return result, false, err
		}
		return scanningJobs(u, remaining), false, nil
	}
	for _, job := range waiting {
		if exists, err := r.hasJob(ctx, u, job); err != nil {
			return lifecycle.SyncResult{}, false, err
		} else if exists { // otherwise, the scanner was never asked
			reports[imageupdate.ContainerOf(job)] = nil
		}
	}
	if err := r.judge(ctx, u, reports); err != nil {
		return lifecycle.SyncResult{}, false, err
	}
	scan.EndTime = metav1.NewTime(now)
	if len(reports) > 0 {
		r.Metrics.countScan(len(waiting) == 0)
	}
	if hasVerdict(u, "") {
		return scanning("Some images have no current report, so their scans are requested again.", time.Second), false, nil
	}
	return lifecycle.SyncResult{PollAfter: time.Second}, true, nil
}

// clearVerdicts removes the verdicts of the candidates that have the given containers.
func clearVerdicts(u *candorv1alpha1.ImageUpdate, containers []string) {
	for i, c := range u.Status.Candidates {
		if slices.Contains(containers, imageupdate.ContainerFor(c)) {
			u.Status.Candidates[i] = candorv1alpha1.Candidate{Tag: c.Tag, Digest: c.Digest}
		}
	}
}

func (r *Reconciler) hasJob(ctx context.Context, u *candorv1alpha1.ImageUpdate, name string) (bool, error) {
	_, exists, err := r.Cluster.Object(ctx, u.Namespace, reader.Ref{Kind: jobKind, Name: name})
	return exists, err
}

// ensureJobs creates those of the named Jobs that do not exist.
func (r *Reconciler) ensureJobs(ctx context.Context, u *candorv1alpha1.ImageUpdate, names []string) error {
	readWorkload := sync.OnceValues(func() (workload, error) { return r.readFirstWorkload(ctx, u) })
	for _, name := range names {
		if exists, err := r.hasJob(ctx, u, name); err != nil {
			return err
		} else if exists {
			continue
		}
		w, err := readWorkload()
		if err != nil {
			return err
		}
		if err := r.Client.Create(ctx, imageupdate.NewJob(u, name, w.pod), uncached); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
	}
	return nil
}

// deleteJobs deletes the Jobs of a scan that has ended. The scanner's reports are deleted with them.
func (r *Reconciler) deleteJobs(ctx context.Context, u *candorv1alpha1.ImageUpdate) error {
	for _, name := range jobsOf(u) {
		job := &batchv1.Job{ObjectMeta: metav1.ObjectMeta{Namespace: u.Namespace, Name: name}}
		if err := r.Client.Delete(ctx, job, withDependents, uncached); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	if u.Status.Scan != nil {
		u.Status.Scan.Job, u.Status.Scan.Jobs = "", nil
	}
	return nil
}

func scanning(message string, pollAfter time.Duration) lifecycle.SyncResult {
	return lifecycle.SyncResult{Status: metav1.ConditionUnknown, Reason: candorv1alpha1.ReasonScanning, Message: message, PollAfter: pollAfter}
}

func scanningJobs(u *candorv1alpha1.ImageUpdate, pollAfter time.Duration) lifecycle.SyncResult {
	jobs := strings.Join(u.Status.Scan.Jobs, ", ")
	return scanning(fmt.Sprintf("Candor is waiting for %s's reports about these Jobs: %s.", imageupdate.Scanner.Name, jobs), pollAfter)
}

// isRefused reports whether RBAC, a quota or an admission policy rejected a request.
func isRefused(err error) bool {
	return apierrors.IsForbidden(err) || apierrors.IsInvalid(err) || apierrors.IsBadRequest(err)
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
	if !isRefused(err) {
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
