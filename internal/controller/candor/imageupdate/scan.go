// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/clock"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/scan"
	"github.com/candor-dev/candor/internal/lifecycle"
)

const (
	// blockedRecheck is the time until Candor checks again whether a Role, quota or Secret has been fixed.
	blockedRecheck = 2 * time.Minute
	// waitRecheck is the time until Candor checks again whether a scan can start.
	waitRecheck = 15 * time.Second

	waitingMessage = "The candidates are waiting for a scan. The most urgent images are scanned first."
)

// scans takes each ImageUpdate's scan from the queue to the verdicts. Package scan has the rules.
type scans struct {
	slots     *scanSlots
	results   resultReader
	inspector inspector
	scanners  scanners
	judge     judge
	retries   scan.Retries
	releases  releases
	platforms imageupdate.Platforms
	metrics   *Metrics
	clock     clock.PassiveClock
}

// scanCandidates requests the missing scans, and judges the candidates whose reports have arrived.
func (s *scans) scanCandidates(ctx context.Context, p *progress) (err error) {
	p.result, p.isJudged, err = s.advance(ctx, p.u, p.settings)
	switch {
	case err != nil:
	case p.result.Reason != candorv1alpha1.ReasonScanning:
		p.u.Status.ScanRequestTime = metav1.Time{}
	case p.u.Status.ScanRequestTime.IsZero():
		p.u.Status.ScanRequestTime = metav1.NewTime(s.clock.Now())
	}
	return err
}

// advance takes the next step of the scan, and reports whether all candidates have a current verdict. Each step is stored before the next
// one starts: the requests before they are sent, and the verdicts before the results are released. A restart repeats no comparison.
func (s *scans) advance(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings,
) (lifecycle.SyncResult, bool, error) {
	if scan.IsForOtherPolicy(u, settings) {
		if err := s.cancel(ctx, u); err != nil {
			return lifecycle.SyncResult{}, false, err
		}
		scan.Adopt(u, settings)
	}

	if imageupdate.IsScanRunning(u) {
		return s.resume(ctx, u, settings)
	}
	if err := s.scanners.release(ctx, u); err != nil {
		s.slots.leave(u)
		result, err := describeRefusal(err)
		return result, false, err
	}

	pollAfter := s.retries.Expire(u, s.clock.Now())
	due, err := s.plan(ctx, u, settings)
	if err != nil {
		return lifecycle.SyncResult{}, false, err
	}
	if len(due) == 0 {
		result, err := s.renewOffer(ctx, u, settings)
		if err != nil || imageupdate.IsScanRunning(u) {
			return result, false, err
		}

		s.slots.leave(u)
		return lifecycle.SyncResult{PollAfter: lifecycle.Earliest(pollAfter, result.PollAfter)}, true, nil
	}

	result, err := s.reserve(ctx, u, settings, due)
	if hasAllResults := imageupdate.IsScanRunning(u) && !scan.HoldsSlot(u); hasAllResults && err == nil { // there is no request to store first
		return s.resume(ctx, u, settings)
	}
	return result, false, err
}

// plan updates the verdicts that need no scan, and returns the indexes of the candidates to scan next.
func (s *scans) plan(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) ([]int, error) {
	others, err := s.releases.listOthers(ctx, u)
	if err != nil {
		return nil, err
	}
	s.platforms.Expire(u.Status.Candidates)
	settings.ApplyMinimumAge(&u.Status, s.clock.Now()) // the build dates and the verdicts can be new
	plan := imageupdate.PlanScan(u, others, s.clock.Now())
	u.Status.Candidates = plan.Candidates
	return plan.Due, nil
}

// reserve records a scan for the candidates with the given indexes, if the scanner and the limits allow it.
// An image that has a recent result is not scanned.
func (s *scans) reserve(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, due []int,
) (lifecycle.SyncResult, error) {
	if obstacle, isDelayed := s.inspector.findObstacle(u, settings); isDelayed {
		s.slots.leave(u)
		return obstacle, nil
	}

	now := s.clock.Now()
	containers := scan.ContainersFor(u, due)
	areShared, err := s.results.areShared(ctx, u, settings, containers)
	if err != nil {
		return lifecycle.SyncResult{}, err
	}

	var planned candorv1alpha1.CandidateScan
	var unscanned []string
	if !areShared {
		if isFree, err := s.slots.acquire(ctx, u); !isFree || err != nil {
			return waitingForSlot(u), err
		}
		results, err := s.results.read(ctx, u, settings)
		if err == nil {
			unscanned = results.Missing(containers, s.clock.Now())
			planned, err = s.scanners.of(u.Spec.Provider).plan(ctx, u, settings, results.Workload, unscanned)
		}
		if err != nil {
			s.slots.leave(u)
			return describeRefusal(err)
		}
	}

	if err := s.inspector.inspect(ctx, u, settings, due, unscanned); err != nil {
		s.slots.leave(u)
		return s.inspector.recordObstacle(u, settings, err)
	}
	stillDue, err := s.plan(ctx, u.DeepCopy(), settings)
	if err != nil {
		s.slots.leave(u)
		return lifecycle.SyncResult{}, err
	}
	if !sets.New(stillDue...).HasAll(due...) { // the platforms or the dates have changed the plan
		s.slots.join(u)
		return scanning(waitingMessage, time.Second), nil
	}

	scan.Begin(u, settings, planned, now)
	return scanning(scan.DescribeWait(u), time.Second), nil
}

// waitingForSlot keeps a refusal, because the next attempt will probably get the same one.
func waitingForSlot(u *candorv1alpha1.ImageUpdate) lifecycle.SyncResult {
	if ready := meta.FindStatusCondition(u.Status.Conditions, candorv1alpha1.ConditionReady); ready != nil && isRefusal(ready.Reason) {
		return lifecycle.SyncResult{Status: ready.Status, Reason: ready.Reason, Message: ready.Message, PollAfter: waitRecheck}
	}
	return scanning(waitingMessage, waitRecheck)
}

// resume ends the scan once all reports have arrived or the time is up.
func (s *scans) resume(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings,
) (lifecycle.SyncResult, bool, error) {
	s.slots.leave(u) // the cache now counts the scan
	now := s.clock.Now()

	scanner := s.scanners.of(u.Status.Scan.Provider)
	state, err := scanner.read(ctx, u)
	if err != nil {
		return lifecycle.SyncResult{}, false, err
	}

	remaining := state.Deadline(u.Status.Scan).Sub(now)
	if len(state.Unrequested) > 0 && remaining > 0 {
		if err := scanner.start(ctx, u, settings, state.Unrequested); err != nil {
			result, err := describeRefusal(err) // the scan stays, because an earlier request may have succeeded
			return result, false, err
		}
	}
	if !state.IsComplete() && remaining > 0 {
		return scanning(scan.DescribeWait(u), remaining), false, nil
	}

	scanned := state.FinalResults()
	if err := s.setVerdicts(ctx, u, settings, scanned); err != nil {
		return lifecycle.SyncResult{}, false, err
	}
	u.Status.Scan.EndTime = metav1.NewTime(now)
	if len(scanned) > 0 {
		s.metrics.countScan(state.IsComplete())
	}

	due, err := s.plan(ctx, u, settings)
	if err != nil {
		return lifecycle.SyncResult{}, false, err
	}
	if len(due) > 0 {
		s.slots.join(u)
		return scanning(waitingMessage, time.Second), false, nil
	}
	return lifecycle.SyncResult{PollAfter: time.Second}, true, nil
}

// setVerdicts takes the results of the running scan, keyed by container. A candidate stays without a verdict if it needs another scan.
func (s *scans) setVerdicts(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, scanned map[string]scan.Result,
) error {
	results, err := s.results.read(ctx, u, settings)
	if err != nil {
		return err
	}
	available := results.Collect(scanned)

	for i, c := range u.Status.Candidates {
		if c.Verdict != "" || !s.platforms.IsChecked(c) {
			continue
		}
		evidence, isComparable := results.SelectEvidence(c, available)
		if !isComparable {
			continue
		}

		judged, err := s.judge.compare(ctx, u, c, evidence)
		if err != nil {
			return err
		}
		if offer := u.Status.Offer(); u.Status.Scan.Renewal && imageupdate.HasFailedScan(judged) && imageupdate.IsSame(&c, offer) {
			u.Status.Candidates[i] = *offer.DeepCopy() // a failure is no other result, and the step keeps the old date
			continue
		}

		u.Status.Candidates[i] = evidence.Annotate(judged)
		if judged.Verdict == candorv1alpha1.VerdictUnknown {
			s.retries.Schedule(u, judged, s.clock.Now())
		}
	}
	return nil
}

// cancel ends a running scan and releases its requests, if that is allowed.
func (s *scans) cancel(ctx context.Context, u *candorv1alpha1.ImageUpdate) error {
	scan.Cancel(u, s.clock.Now())
	if err := s.scanners.release(ctx, u); !isRefused(err) { // the garbage collector deletes the Jobs with their owner
		return err
	}
	return nil
}

// dequeue withdraws u's request for a scan.
func (s *scans) dequeue(u *candorv1alpha1.ImageUpdate) {
	u.Status.ScanRequestTime = metav1.Time{}
	s.slots.leave(u)
}

func scanning(message string, pollAfter time.Duration) lifecycle.SyncResult {
	return lifecycle.SyncResult{Status: metav1.ConditionUnknown, Reason: candorv1alpha1.ReasonScanning, Message: message, PollAfter: pollAfter}
}
