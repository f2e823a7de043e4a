// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const (
	// scanTimeout is how long Candor waits for reports. If the scan of a Job fails, there is neither a report nor an error.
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
// one starts: the requests before they are sent, and the verdicts before the results are released. A restart repeats no comparison.
func (r *Reconciler) syncScan(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) (lifecycle.SyncResult, bool, error) {
	if scan := u.Status.Scan; scan != nil && isForOtherPolicy(u, settings) {
		if err := r.cancelScan(ctx, u); err != nil {
			return lifecycle.SyncResult{}, false, err
		}
		scan.Job, scan.Jobs, scan.Namespace = "", nil, sharedNamespace(settings)
		scan.Provider = u.Spec.Provider
	}
	if imageupdate.IsScanRunning(u) {
		return r.continueScan(ctx, u, settings)
	}
	if err := r.releaseScan(ctx, u); err != nil {
		r.slots.leave(u)
		result, err := describeRefusal(err)
		return result, false, err
	}
	pollAfter := r.retries.expire(u, r.Clock.Now())
	due, err := r.planScan(ctx, u, settings)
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

// isForOtherPolicy reports whether the most recent scan was for another scanner, or for the other kind of policy.
func isForOtherPolicy(u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) bool {
	return u.Status.Scan.Provider != u.Spec.Provider || u.Status.Scan.Namespace != sharedNamespace(settings)
}

// planScan updates the verdicts that need no scan, and returns the indexes of the candidates to scan next.
func (r *Reconciler) planScan(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) ([]int, error) {
	others, err := r.listRelease(ctx, u)
	if err != nil {
		return nil, err
	}
	r.Platforms.Expire(u.Status.Candidates)
	settings.ApplyMinimumAge(&u.Status, r.Clock.Now()) // the build dates and the verdicts can be new
	plan := imageupdate.PlanScan(u, others, r.Clock.Now())
	u.Status.Candidates = plan.Candidates
	return plan.Due, nil
}

// reserveScan records a scan for the candidates with the given indexes, if the scanner and the limits allow it.
// An image that has a recent result is not scanned.
func (r *Reconciler) reserveScan(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, due []int,
) (lifecycle.SyncResult, error) {
	if obstacle, isDelayed := r.obstacles.Get(newObstacleKey(u, settings)); isDelayed {
		r.slots.leave(u)
		return obstacle.(lifecycle.SyncResult), nil
	}
	containers, now := containersFor(u, due), r.Clock.Now()
	var scan candorv1alpha1.CandidateScan
	var unscanned []string
	if isKnown, err := r.hasSharedResults(ctx, u, settings, containers); err != nil {
		return lifecycle.SyncResult{}, err
	} else if !isKnown {
		if isFree, err := r.slots.acquire(ctx, u); !isFree || err != nil {
			return waitingForSlot(u), err
		}
		stored, err := r.openResults(ctx, u, settings)
		if err == nil {
			unscanned = slices.DeleteFunc(containers, stored.has)
			scan, err = r.scannerFor(u.Spec.Provider).plan(ctx, u, settings, stored.workload, unscanned)
		}
		if err != nil {
			r.slots.leave(u)
			return describeRefusal(err)
		}
	}
	if err := r.inspectImages(ctx, u, settings, due, unscanned); err != nil {
		r.slots.leave(u)
		return r.describeObstacle(u, settings, err)
	}
	stillDue, err := r.planScan(ctx, u.DeepCopy(), settings)
	if err != nil {
		r.slots.leave(u)
		return lifecycle.SyncResult{}, err
	}
	if !sets.New(stillDue...).HasAll(due...) { // the platforms or the dates have changed the plan
		r.slots.join(u)
		return scanning(waitingMessage, time.Second), nil
	}
	scan.Provider, scan.Namespace = u.Spec.Provider, sharedNamespace(settings)
	scan.InputsHash, scan.FixableHash = imageupdate.ScanHash(u), imageupdate.FixableHash(u)
	scan.StartTime = metav1.NewTime(now)
	u.Status.Scan = &scan
	if len(unscanned) == 0 {
		return scanning("Candor is comparing the reports from earlier scans.", time.Second), nil
	}
	return awaitingReports(u, time.Second), nil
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

// continueScan ends the scan once all reports have arrived or the time is up.
func (r *Reconciler) continueScan(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) (lifecycle.SyncResult, bool, error) {
	r.slots.leave(u) // the cache now counts the scan
	scan, now := u.Status.Scan, r.Clock.Now()
	if len(scan.Jobs) == 0 && scan.Job != "" { // earlier versions put all images in one Job
		scan.EndTime = metav1.NewTime(now)
		return scanning("Candor is replacing a scan that an earlier version started.", time.Second), false, nil
	}
	s := r.scannerFor(scan.Provider)
	state, err := s.read(ctx, u)
	if err != nil {
		return lifecycle.SyncResult{}, false, err
	}
	remaining := state.deadline(scan).Sub(now)
	if len(state.unrequested) > 0 && remaining > 0 {
		if err := s.start(ctx, u, settings, state.unrequested); err != nil {
			result, err := describeRefusal(err) // the scan stays, because an earlier request may have succeeded
			return result, false, err
		}
	}
	isComplete := len(state.unrequested) == 0 && len(state.running) == 0
	if !isComplete && remaining > 0 {
		return awaitingReports(u, remaining), false, nil
	}
	for _, container := range state.running { // an image that was never requested has not failed
		state.finished[container] = scanResult{}
	}
	if err := r.judge(ctx, u, settings, state.finished); err != nil {
		return lifecycle.SyncResult{}, false, err
	}
	scan.EndTime = metav1.NewTime(now)
	if len(state.finished) > 0 {
		r.Metrics.countScan(isComplete)
	}
	due, err := r.planScan(ctx, u, settings)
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

func awaitingReports(u *candorv1alpha1.ImageUpdate, pollAfter time.Duration) lifecycle.SyncResult {
	name := imageupdate.ScannerOf(u).Name
	if len(u.Status.Scan.Jobs) == 0 {
		return scanning(fmt.Sprintf("Candor is waiting for %s to scan %s.", name, findings.FormatCount(len(u.Status.Scan.Requests), "image")), pollAfter)
	}
	jobs, where := strings.Join(u.Status.Scan.Jobs, ", "), ""
	if namespace := u.Status.Scan.Namespace; namespace != "" {
		where = " in namespace " + namespace
	}
	return scanning(fmt.Sprintf("Candor is waiting for %s's reports about these Jobs%s: %s.", name, where, jobs), pollAfter)
}
