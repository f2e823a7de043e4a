// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// maxScanLag is the longest time between a deployment and its first scan.
const maxScanLag = 2 * time.Hour

// deployedTime implements history.Scan.DeployedTime.
func (s *step) deployedTime() time.Time {
	if s.Latest == nil {
		return time.Time{}
	}
	isOpen := s.spec.History != nil && s.spec.History.Digest != ""
	isNextRun := s.ID.Kind == "Job" && s.spec.Observed == candorv1alpha1.OutcomeWorkloadGone
	isPreviousImageKnown := s.spec.Evidence != nil && (isOpen || isNextRun)
	switch {
	case !isPreviousImageKnown:
		return s.recentStartTime()
	case slices.ContainsFunc(s.Reports(), s.isAboutAnotherImage):
		return s.Now
	default:
		return time.Time{}
	}
}

func (s *step) isAboutAnotherImage(report findings.Report) bool {
	if digests := s.lastReportedDigests(); len(digests) > 0 && report.Artifact.Digest != "" {
		return !slices.Contains(digests, report.Artifact.Digest)
	}
	previous := s.spec.Evidence.Artifact
	return report.Artifact.Repository != previous.Repository || report.Artifact.Tag != previous.Tag
}

// recentStartTime returns the time since which Pods have run the image in the latest report, or the zero time if that was long before the
// scan. Candor stores nothing about an image without selected entries, so only the Pods can tell a deployment from a rescan.
func (s *step) recentStartTime() time.Time {
	if s.ID.Kind == "CronJob" { // its Pods are always new
		return time.Time{}
	}
	if isScaledToZero := s.HasRevisions() && !s.HasReplicas; isScaledToZero {
		return time.Time{}
	}
	containers := s.startedContainers()
	start := s.Now // a scan can be faster than the first Pod
	for i, container := range containers {
		images := s.RunningImages(containers[i : i+1])
		runsImage := len(images) > 0 && images[0].Scanned == s.Latest.Artifact
		if runsImage && container.PodCreated.Before(start) {
			start = container.PodCreated
		}
	}
	if s.Latest.Updated.Sub(start) > maxScanLag {
		return time.Time{}
	}
	return start
}
