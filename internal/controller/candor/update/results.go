// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/sizedcache"
)

const (
	// resultTTL is how long the report from a finished scan is reused.
	resultTTL = 24 * time.Hour
	// maxResultBytes limits the reports that are kept for reuse. The other two values are approximate sizes in memory.
	maxResultBytes, bytesPerResult, bytesPerEntry = 16 << 20, 1024, 256
)

// scanResult is the outcome of scanning one image.
type scanResult struct {
	// report is nil if the scan failed.
	report  *findings.Report
	started time.Time
	// inputs is the ScanHash of the ImageUpdate that requested the scan, and retry is its retry annotation.
	inputs, retry string
}

// resultKey has a namespace, because tenants can write reports, and the scanner's ignore policies differ between namespaces.
type resultKey struct{ namespace, image, annotations string }

// results gives one ImageUpdate access to the finished scans in its namespace. The reports are deleted with their Jobs, so the results are
// kept in memory.
//
// The scanner's database changes between scans. A vulnerability that was published after a candidate's scan would look removed, so a result
// is reused only if it is known to cover the vulnerabilities of the running image.
type results struct {
	cache    *sizedcache.Cache[resultKey, scanResult]
	u        *candorv1alpha1.ImageUpdate
	workload workload
	// running is the newest of the workloads' own reports, or nil during their rescan.
	running *findings.Report
	now     time.Time
}

func (r *Reconciler) openResults(ctx context.Context, u *candorv1alpha1.ImageUpdate) (results, error) {
	w, workloadErr := r.readFirstWorkload(ctx, u)
	running, reportErr := r.readNewestRunningReport(ctx, u)
	return results{r.results, u, w, running, r.Clock.Now()}, errors.Join(workloadErr, reportErr)
}

func (s results) key(container string) resultKey {
	return resultKey{
		s.u.Namespace, imageupdate.Reference(imageupdate.Containers(s.u)[container]),
		imageupdate.Hash(fmt.Sprintf("%q", imageupdate.ScanAnnotations(s.workload.pod))),
	}
}

// add stores a report from the running scan, and returns its result.
func (s results) add(container string, report *findings.Report) scanResult {
	result := scanResult{report, s.u.Status.Scan.StartTime.Time, imageupdate.ScanHash(s.u), s.u.Annotations[candorv1alpha1.AnnotationRetry]}
	if report != nil && !report.IsPartial && imageupdate.IsScanCurrent(s.u) {
		s.cache.Add(s.key(container), result, bytesPerResult+bytesPerEntry*len(report.Entries))
	}
	return result
}

// get returns the result of an earlier scan. The boolean is false if the image must be scanned.
func (s results) get(container string) (scanResult, bool) {
	result, exists := s.cache.Get(s.key(container))
	switch {
	case !exists || s.now.Sub(result.started) >= resultTTL:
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

// judge sets the missing verdicts. scanned has the reports from the running scan, keyed by container, and nil for each failed scan. A
// candidate stays without a verdict if it needs another scan.
func (r *Reconciler) judge(ctx context.Context, u *candorv1alpha1.ImageUpdate, scanned map[string]*findings.Report) error {
	stored, err := r.openResults(ctx, u)
	if err != nil {
		return err
	}
	available := map[string]scanResult{}
	for container := range imageupdate.Containers(u) {
		if report, isScanned := scanned[container]; isScanned {
			available[container] = stored.add(container, report)
		} else if result, isReusable := stored.get(container); isReusable {
			available[container] = result
		}
	}
	current, hasBaseline := available[imageupdate.CurrentContainer]
	if !hasBaseline {
		return nil
	}
	baseline, err := r.newBaseline(ctx, u, r.annotate(current.report))
	if err != nil {
		return err
	}
	for i, c := range u.Status.Candidates {
		container := imageupdate.ContainerFor(c)
		result, isAvailable := available[container]
		if c.Verdict != "" || !isAvailable {
			continue
		}
		isCandidateOutdated, isBaselineOutdated := stored.findOutdated(result, current)
		if isCandidateOutdated {
			stored.cache.Remove(stored.key(container))
		}
		if isBaselineOutdated {
			stored.cache.Remove(stored.key(imageupdate.CurrentContainer))
		}
		if isCandidateOutdated || isBaselineOutdated {
			continue
		}
		u.Status.Candidates[i] = baseline.Judge(c, r.annotate(result.report))
		if u.Status.Candidates[i].Verdict == candorv1alpha1.VerdictUnknown {
			r.retries.schedule(u, u.Status.Candidates[i], stored.now)
		}
	}
	return nil
}
