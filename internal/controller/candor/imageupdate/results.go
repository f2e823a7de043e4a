// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/memory/sizedcache"
)

const (
	// resultTTL is how long the report from a finished scan is reused.
	resultTTL = imageupdate.ProofLifetime
	// maxResultBytes limits the reports that are kept for reuse. The other two values are approximate sizes in memory.
	maxResultBytes, bytesPerResult, bytesPerEntry = 16 << 20, 1024, 256
)

// scanResult is the outcome of scanning one image.
type scanResult struct {
	// report is nil if the scan failed. failure then has the cause, if it is known.
	report  *findings.Report
	failure string
	started time.Time
	// inputs is the ScanHash of the ImageUpdate that requested the scan, and retry is its retry annotation.
	inputs, retry string
}

func (r scanResult) hasFailed() bool { return r.report == nil || r.report.IsPartial }

// resultKey has the namespace of the Job, because tenants can write reports, and the scanner's ignore policies differ between namespaces.
type resultKey struct {
	provider, namespace, image, annotations string
	isShared                                bool
	// sharedSecret is the Secret of a shared scan, because another ClusterSignalPolicy may have no access to the image.
	sharedSecret string
}

// results gives one ImageUpdate access to the finished scans in the namespace of its Jobs. The reports are deleted with their Jobs, so the
// results are kept in memory.
//
// The scanner's database changes between scans. A vulnerability that was published after a candidate's scan would look removed, so a result
// is reused only if it is known to cover the vulnerabilities of the running image.
type results struct {
	cache    *sizedcache.Cache[resultKey, scanResult]
	u        *candorv1alpha1.ImageUpdate
	settings *imageupdate.Settings
	workload workload
	// running is the newest of the workloads' own reports, or nil during their rescan.
	running *findings.Report
	now     time.Time
	// findStored is the result of storedScans.
	findStored func(digest string) *findings.Report
}

func (r *Reconciler) openResults(ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings) (results, error) {
	w, workloadErr := r.readFirstWorkload(ctx, u)
	running, reportErr := r.readNewestReleaseReport(ctx, u)
	return results{r.results, u, settings, w, running, r.Clock.Now(), r.storedScans(ctx, u)}, errors.Join(workloadErr, reportErr)
}

// hasSharedResults reports whether other namespaces have had all containers scanned, so that u needs no slot. An ImageUpdate that waits
// calls it often, so it reads the workload only if the results exist for one without annotations.
func (r *Reconciler) hasSharedResults(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, containers []string,
) (bool, error) {
	known := results{cache: r.results, u: u, settings: settings, now: r.Clock.Now(), findStored: r.storedScans(ctx, u)}
	if !settings.IsCluster() || !known.hasAll(containers) {
		return false, nil
	}
	stored, err := r.openResults(ctx, u, settings)
	return stored.hasAll(containers), err
}

func (s results) hasAll(containers []string) bool {
	return !slices.ContainsFunc(containers, func(container string) bool { return !s.has(container) })
}

func (s results) has(container string) bool {
	_, isReusable := s.get(container)
	return isReusable
}

func (s results) key(container string) resultKey {
	key := resultKey{
		provider: s.settings.Provider, namespace: s.settings.Namespace, image: imageupdate.Reference(imageupdate.Containers(s.u)[container]),
		annotations: imageupdate.Hash(fmt.Sprintf("%q", imageupdate.ScanAnnotations(s.u, s.workload.pod))),
	}
	if s.settings.IsCluster() {
		key.isShared, key.sharedSecret = true, s.settings.RegistrySecret
	}
	return key
}

// add completes a result from the running scan, and stores it.
func (s results) add(container string, result scanResult) scanResult {
	result.started = s.u.Status.Scan.StartTime.Time
	result.inputs = imageupdate.ScanHash(s.u)
	result.retry = s.u.Annotations[candorv1alpha1.AnnotationRetry]
	switch {
	case !imageupdate.IsScanCurrent(s.u):
	case !result.hasFailed():
		s.cache.Add(s.key(container), result, bytesPerResult+bytesPerEntry*len(result.report.Entries))
	case s.settings.IsCluster(): // otherwise, each namespace would wait for the same failure in turn
		s.cache.Add(s.key(container), scanResult{nil, result.failure, result.started, result.inputs, result.retry}, bytesPerResult)
	}
	return result
}

// get returns the result of an earlier scan. The boolean is false if the image must be scanned.
func (s results) get(container string) (scanResult, bool) {
	if result, isReusable := s.getRequested(container); isReusable {
		return result, true
	}
	return s.getStored(container)
}

// getRequested is like get for the scans that Candor has requested.
func (s results) getRequested(container string) (scanResult, bool) {
	result, exists := s.cache.Get(s.key(container))
	switch {
	case !exists || s.now.Sub(result.started) >= resultTTL:
		return result, false
	case result.hasFailed() && s.now.Sub(result.started) >= failedScanDelay:
		return result, false
	case result.inputs == imageupdate.ScanHash(s.u): // the running image's entries have not changed since
		return result, true
	case result.retry != s.u.Annotations[candorv1alpha1.AnnotationRetry]:
		return result, false
	case s.running == nil || s.running.Updated.IsZero():
		return result, false
	default:
		return result, s.running.Updated.Before(result.started)
	}
}

// findOutdated reports which of two results must be replaced before they can be compared. The earlier one is outdated if the later one has a
// vulnerability that may have been published in between.
func (s results) findOutdated(candidate, baseline scanResult) (isCandidateOutdated, isBaselineOutdated bool) {
	if candidate.report == nil || baseline.report == nil {
		return false, false
	}
	addsIDs := hasOtherIDs(candidate.report, baseline.report)
	if candidate.started.Before(baseline.started) && hasOtherIDs(baseline.report, candidate.report, s.running) {
		return true, addsIDs // one scan of both images keeps them from outdating each other in turn
	}
	return false, addsIDs && baseline.started.Before(candidate.started)
}

// hasOtherIDs reports whether report has an ID that is in none of the others, which may be nil.
func hasOtherIDs(report *findings.Report, others ...*findings.Report) bool {
	known := sets.New[string]()
	for _, other := range others {
		if other == nil {
			continue
		}
		for _, e := range other.Entries {
			known.Insert(e.ID)
		}
	}
	return slices.ContainsFunc(report.Entries, func(e findings.Entry) bool { return !known.Has(e.ID) })
}

// judge sets the missing verdicts. scanned has the results of the running scan, keyed by container. A candidate stays without a verdict
// if it needs another scan.
func (r *Reconciler) judge(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, settings *imageupdate.Settings, scanned map[string]scanResult,
) error {
	stored, err := r.openResults(ctx, u, settings)
	if err != nil {
		return err
	}
	stored.now = u.Status.Scan.StartTime.Time // the scan omits the images whose results were valid then
	available := map[string]scanResult{}
	for container := range imageupdate.Containers(u) {
		if result, isScanned := scanned[container]; isScanned {
			available[container] = stored.add(container, result)
		}
	}
	for container := range imageupdate.Containers(u) { // afterwards, because the new results can outdate a stored scan
		if _, isScanned := scanned[container]; isScanned {
			continue
		}
		if result, isReusable := stored.get(container); isReusable {
			available[container] = result
		}
	}
	for i, c := range u.Status.Candidates {
		if c.Verdict != "" || !r.Platforms.IsChecked(c) {
			continue
		}
		reports, isComparable := stored.selectReports(available, imageupdate.Pairs(c))
		if !isComparable {
			continue
		}
		judged, err := r.judgeCandidate(ctx, u, c, reports)
		if err != nil {
			return err
		}
		judged.ScanTime = earliestStart(available, imageupdate.Pairs(c))
		if cause := findFailure(available, imageupdate.Pairs(c)); cause != "" && imageupdate.HasFailedScan(judged) {
			judged.Message = findings.Clean(fmt.Sprintf("%s: %s.", strings.TrimSuffix(judged.Message, "."), strings.TrimSuffix(cause, ".")), 512)
		}
		u.Status.Candidates[i] = judged
		if judged.Verdict == candorv1alpha1.VerdictUnknown {
			r.retries.schedule(u, judged, r.Clock.Now())
		}
	}
	return nil
}

// findFailure returns the cause of the first failed scan, or an empty string.
func findFailure(available map[string]scanResult, pairs []imageupdate.Pair) string {
	for _, pair := range pairs {
		for _, container := range []string{pair.Current, pair.Candidate} {
			if result := available[container]; result.hasFailed() {
				return result.failure
			}
		}
	}
	return ""
}

func earliestStart(available map[string]scanResult, pairs []imageupdate.Pair) metav1.Time {
	var starts []time.Time
	for _, pair := range pairs {
		starts = append(starts, available[pair.Current].started, available[pair.Candidate].started)
	}
	return metav1.NewTime(slices.MinFunc(starts, time.Time.Compare))
}

// selectReports returns the reports for the pairs, keyed by container. The boolean is false if a result is missing or outdated. An outdated
// result is removed, so that its image is scanned again.
func (s results) selectReports(available map[string]scanResult, pairs []imageupdate.Pair) (map[string]*findings.Report, bool) {
	reports, isComparable := map[string]*findings.Report{}, true
	for _, pair := range pairs {
		current, hasCurrent := available[pair.Current]
		candidate, hasCandidate := available[pair.Candidate]
		isCandidateOutdated, isBaselineOutdated := s.findOutdated(candidate, current)
		if isCandidateOutdated {
			s.cache.Remove(s.key(pair.Candidate))
		}
		if isBaselineOutdated {
			s.cache.Remove(s.key(pair.Current))
		}
		if !hasCurrent || !hasCandidate || isCandidateOutdated || isBaselineOutdated {
			isComparable = false
		}
		reports[pair.Current], reports[pair.Candidate] = current.report, candidate.report
	}
	return reports, isComparable
}

// judgeCandidate returns c with its verdict. reports has a key for each container in c's pairs, with nil for a failed scan. Only the
// vulnerabilities in open Findings count as removed.
func (r *Reconciler) judgeCandidate(
	ctx context.Context, u *candorv1alpha1.ImageUpdate, c candorv1alpha1.Candidate, reports map[string]*findings.Report,
) (candorv1alpha1.Candidate, error) {
	var comparisons []imageupdate.Comparison
	changes := imageupdate.Changes(u.Spec.Image, c)
	for i, pair := range imageupdate.Pairs(c) {
		owner, err := r.getUpdateFor(ctx, u, changes[i].From)
		if err != nil {
			return c, err
		}
		baseline, err := r.newBaseline(ctx, owner, r.annotate(reports[pair.Current]))
		if err != nil {
			return c, err
		}
		baseline.Overdue, err = r.readOverdue(ctx, owner)
		if err != nil {
			return c, err
		}
		comparisons = append(comparisons, imageupdate.Comparison{Baseline: baseline, Report: r.annotate(reports[pair.Candidate])})
	}
	return r.judgeWithSuppressions(ctx, u, c, comparisons)
}
