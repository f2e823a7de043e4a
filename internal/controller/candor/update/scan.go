// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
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

	waitingMessage = "The candidates are waiting for a scan. The most urgent images are scanned first."
)

func hasVerdict(u *candorv1alpha1.ImageUpdate, verdict candorv1alpha1.Verdict) bool {
	return slices.ContainsFunc(u.Status.Candidates, func(c candorv1alpha1.Candidate) bool { return c.Verdict == verdict })
}

// scanCandidates requests the missing scans, and judges the candidates whose reports have arrived.
func (r *Reconciler) scanCandidates(ctx context.Context, p *progress) (err error) {
	p.result, p.isJudged, err = r.syncScan(ctx, p.u, p.settings)
	switch {
	case err != nil:
	case p.result.Reason != candorv1alpha1.ReasonScanning:
		p.u.Status.ScanRequestTime = metav1.Time{}
	case p.u.Status.ScanRequestTime.IsZero():
		p.u.Status.ScanRequestTime = metav1.NewTime(r.Clock.Now())
	}
	return err
}

// syncScan advances the scan by one step, and reports whether all candidates have a current verdict. Each step is stored before the next
// one starts: the Jobs' names before the Jobs are created, and the verdicts before they are deleted. A restart therefore repeats no scan.
func (r *Reconciler) syncScan(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) (lifecycle.SyncResult, bool, error) {
	if scan := u.Status.Scan; scan != nil && scan.Namespace != sharedNamespace(settings) { // the other kind of policy applies now
		if err := r.cancelScan(ctx, u); err != nil {
			return lifecycle.SyncResult{}, false, err
		}
		scan.Job, scan.Jobs, scan.Namespace = "", nil, sharedNamespace(settings)
	}
	if imageupdate.IsScanRunning(u) {
		return r.continueScan(ctx, u, settings)
	}
	if err := r.deleteJobs(ctx, u); err != nil {
		r.slots.leave(u)
		result, err := describeRefusal(settings, err)
		return result, false, err
	}
	pollAfter := r.retries.expire(u, r.Clock.Now())
	due, err := r.planScan(ctx, u)
	if err != nil {
		return lifecycle.SyncResult{}, false, err
	}
	if len(due) == 0 {
		r.slots.leave(u)
		return lifecycle.SyncResult{PollAfter: pollAfter}, true, nil
	}
	result, err := r.reserveScan(ctx, u, settings, due)
	return result, false, err
}

// planScan updates the verdicts that need no scan, and returns the indexes of the candidates to scan next.
func (r *Reconciler) planScan(ctx context.Context, u *candorv1alpha1.ImageUpdate) ([]int, error) {
	others, err := r.listRelease(ctx, u)
	if err != nil {
		return nil, err
	}
	r.Platforms.Expire(u.Status.Candidates)
	plan := imageupdate.PlanScan(u, others, r.Clock.Now())
	u.Status.Candidates = plan.Candidates
	return plan.Due, nil
}

// reserveScan records a scan for the candidates with the given indexes, if its Jobs can be created and deleted, and if the limits allow it.
// An image that has a recent result gets no Job.
func (r *Reconciler) reserveScan(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, due []int,
) (lifecycle.SyncResult, error) {
	if obstacle, isDelayed := r.obstacles.Get(newObstacleKey(u, settings)); isDelayed {
		r.slots.leave(u)
		return obstacle.(lifecycle.SyncResult), nil
	}
	containers, now := containersFor(u, due), r.Clock.Now()
	var jobs []string
	if isKnown, err := r.hasSharedResults(ctx, u, settings, containers); err != nil {
		return lifecycle.SyncResult{}, err
	} else if !isKnown {
		if isFree, err := r.slots.acquire(ctx, u); !isFree || err != nil {
			return waitingForSlot(u), err
		}
		jobs, err = r.planJobs(ctx, u, settings, containers)
		if err != nil {
			r.slots.leave(u)
			return describeRefusal(settings, err)
		}
	}
	if err := r.inspectImages(ctx, u, settings, due, jobs); err != nil {
		r.slots.leave(u)
		return r.describeObstacle(u, settings, err)
	}
	if slices.ContainsFunc(due, func(i int) bool { return u.Status.Candidates[i].MissingPlatforms != "" }) { // the plan has changed
		r.slots.join(u)
		return scanning(waitingMessage, time.Second), nil
	}
	u.Status.Scan = &candorv1alpha1.CandidateScan{
		Jobs: jobs, Namespace: sharedNamespace(settings), StartTime: metav1.NewTime(now),
		InputsHash: imageupdate.ScanHash(u), FixableHash: imageupdate.FixableHash(u),
	}
	if len(jobs) == 0 {
		return scanning("Candor is comparing the reports from earlier scans.", time.Second), nil
	}
	u.Status.Scan.Job = jobs[0]
	return scanningJobs(u, time.Second), nil
}

// containersFor returns the distinct containers that the candidates with the given indexes need.
func containersFor(u *candorv1alpha1.ImageUpdate, indexes []int) []string {
	containers := sets.New[string]()
	for _, i := range indexes {
		for _, pair := range imageupdate.Pairs(u.Status.Candidates[i]) {
			containers.Insert(pair.Current, pair.Candidate)
		}
	}
	return sets.List(containers)
}

// waitingForSlot keeps a refusal, because the next attempt will probably get the same one.
func waitingForSlot(u *candorv1alpha1.ImageUpdate) lifecycle.SyncResult {
	if ready := meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionReady); ready != nil && isRefusal(ready.Reason) {
		return lifecycle.SyncResult{Status: ready.Status, Reason: ready.Reason, Message: ready.Message, PollAfter: waitRecheck}
	}
	return scanning(waitingMessage, waitRecheck)
}

// planJobs returns the names of the Jobs for those containers that have no recent result, after a dry run of each.
func (r *Reconciler) planJobs(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, containers []string,
) ([]string, error) {
	stored, err := r.openResults(ctx, u, settings)
	if err != nil {
		return nil, err
	}
	scanID := imageupdate.Hash(u.Namespace, u.Name, stored.now.String())
	var names []string
	for _, container := range containers {
		if _, isReusable := stored.get(container); isReusable {
			continue
		}
		job := newJob(u, settings, imageupdate.JobName(scanID, container), stored.workload)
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
func (r *Reconciler) continueScan(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) (lifecycle.SyncResult, bool, error) {
	r.slots.leave(u) // the cache now counts the scan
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
		if err := r.ensureJobs(ctx, u, settings, waiting); err != nil {
			result, err := describeRefusal(settings, err) // the scan stays, because an earlier request may have created a Job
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
	if err := r.judge(ctx, u, settings, reports); err != nil {
		return lifecycle.SyncResult{}, false, err
	}
	scan.EndTime = metav1.NewTime(now)
	if len(reports) > 0 {
		r.Metrics.countScan(len(waiting) == 0)
	}
	due, err := r.planScan(ctx, u)
	if err != nil {
		return lifecycle.SyncResult{}, false, err
	}
	if len(due) > 0 {
		r.slots.join(u)
		return scanning(waitingMessage, time.Second), false, nil
	}
	return lifecycle.SyncResult{PollAfter: time.Second}, true, nil
}

func scanning(message string, pollAfter time.Duration) lifecycle.SyncResult {
	return lifecycle.SyncResult{Status: metav1.ConditionUnknown, Reason: candorv1alpha1.ReasonScanning, Message: message, PollAfter: pollAfter}
}

func scanningJobs(u *candorv1alpha1.ImageUpdate, pollAfter time.Duration) lifecycle.SyncResult {
	jobs, where := strings.Join(u.Status.Scan.Jobs, ", "), ""
	if namespace := u.Status.Scan.Namespace; namespace != "" {
		where = " in namespace " + namespace
	}
	return scanning(fmt.Sprintf("Candor is waiting for %s's reports about these Jobs%s: %s.", imageupdate.Scanner.Name, where, jobs), pollAfter)
}
