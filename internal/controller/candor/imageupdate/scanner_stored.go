// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// maxStoredScanAge is the age up to which a scanner's own scan of a running image is compared. RHACS rescans every four hours. The limit
// leaves half of a verdict's lifetime.
const maxStoredScanAge = imageupdate.ProofLifetime / 2

// storedScans returns a function that finds the complete scan of a digest that runs in u's namespace, or nil. Only a scanner that takes
// requests uses the same settings for workloads and candidates, so other scanners have no stored scans.
func (r *Reconciler) storedScans(ctx context.Context, u *candorv1alpha1.ImageUpdate) func(digest string) *findings.Report {
	if imageupdate.ScannerOf(u).API == nil {
		return nil
	}
	return func(digest string) *findings.Report {
		described := r.Cluster.Pool.DescribeImage(imageupdate.ProviderOf(u), digest)
		described = slices.DeleteFunc(described, func(d findings.Report) bool { return d.IsPartial || d.Subject.Namespace != u.Namespace })
		if len(described) == 0 {
			return nil
		}
		subject := slices.MaxFunc(described, func(a, b findings.Report) int { return a.Updated.Compare(b.Updated) }).Subject
		// After an error, the image is scanned instead.
		reports, _ := r.Cluster.Reports(ctx, r.reportType(u), u.Namespace, reader.Ref{Kind: subject.Kind, Name: subject.Name})
		for _, report := range reports {
			if report.Artifact.Digest == digest && !report.IsPartial {
				return &report
			}
		}
		return nil
	}
}

// getStored returns the scanner's own scan of a running image, which saves a request that would rewrite its record. The boolean is false if
// that scan is old, or if a candidate has a vulnerability that may have been published since.
func (s results) getStored(container string) (scanResult, bool) {
	candidates := imageupdate.CandidatesOf(s.u, container)
	if s.findStored == nil || len(candidates) == 0 {
		return scanResult{}, false
	}
	report := s.findStored(imageupdate.Containers(s.u)[container].Digest)
	if report == nil || s.now.Sub(report.Updated) >= maxStoredScanAge {
		return scanResult{}, false
	}
	// The scanner's clock can be ahead.
	result := scanResult{report: report, started: slices.MinFunc([]time.Time{report.Updated, s.now}, time.Time.Compare)}
	for _, name := range candidates {
		candidate, _ := s.cache.Get(s.key(name))
		if _, isOutdated := s.findOutdated(candidate, result); isOutdated {
			return scanResult{}, false
		}
	}
	return result, true
}
