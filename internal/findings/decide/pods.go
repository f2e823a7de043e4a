// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/reader"
)

const (
	// shortRecheck is the delay before a terminating workload or a workload's Pods are first read again.
	shortRecheck = 15 * time.Second
	// LongRecheck is the delay between later checks. After an hour, the delay grows until it reaches maxRecheck.
	LongRecheck = 5 * time.Minute
	maxRecheck  = time.Hour
	// scanRecheck is the delay between checks whether a scan without reports was deleted. Scans are few, and are not watched.
	scanRecheck = 45 * time.Second
)

// The arguments for checkPods. See reader.View.CheckPods.
const needsProof, needsNoProof = true, false

// checkPods reads the workload's Pods, and sets the gap if one of them runs an image that the reports do not describe.
func (s *step) checkPods(isProofNeeded bool) {
	if s.podsByDigest != nil || s.spec.Evidence == nil {
		return
	}
	s.podsByDigest = map[string]string{}
	s.running = sets.New[reader.RunningImage]()
	s.containers = nil
	s.hasReadContainers = true
	if !s.CanHavePods() {
		return
	}

	named, earlier := s.spec.Evidence.Artifact, s.EarlierImages(s.spec)
	hasReadyPod, hasUnreadyPod := false, false
	s.lookedUp(s.Lookup.VisitPods(func(pods []corev1.Pod) {
		ready, unready := s.CountReady(pods)
		hasReadyPod = hasReadyPod || ready > 0
		hasUnreadyPod = hasUnreadyPod || unready > 0

		s.AddRunningPods(s.podsByDigest, pods)
		started := reader.StartedContainers(pods)
		s.containers = append(s.containers, started...)
		s.running.Insert(s.RunningImages(started)...)
		unknown := slices.DeleteFunc(slices.Clone(pods), s.runsRecordedImage)
		gap := s.CheckPods(s.Type, unknown, named, isProofNeeded, earlier...)
		switch {
		case s.gap == nil:
			s.gap = gap
		case gap != nil && gap.IsStillRunning && !s.gap.IsStillRunning:
			s.gap = gap
		}
	}))
	if s.gap == nil {
		s.gap = s.findUnknownBuild()
		s.hasUnknownBuild = s.gap != nil
	}

	// An image that does not work fixes nothing, and is likely to be taken back. This gap must therefore not expire.
	if s.gap == nil && hasUnreadyPod && !hasReadyPod && s.awaitsFix() {
		s.gap = &reader.Gap{IsStillRunning: true, Message: "No Pod with the new image is ready. If the Pods keep failing, revert the change."}
	}
}

// runsRecordedImage reports whether a Pod has the ID by which the nodes are known to run an image that the reports describe.
func (s *step) runsRecordedImage(pod corev1.Pod) bool {
	digest := reader.RunningDigest(&pod, s.ID.Container)
	return slices.ContainsFunc(s.spec.Tracking.ImageIDs, func(image candorv1alpha1.ImageID) bool {
		return image.ID == digest && s.HasScanned(image.ScannedDigest)
	})
}

// awaitsFix reports whether the reports about another image could close some of the Finding's vulnerabilities.
func (s *step) awaitsFix() bool {
	if !s.isAboutImage() || !s.isPending() || !s.hasUsableReport() {
		return false
	}
	return !s.isConfirmed() && !s.areImagesUnchanged()
}

// checkPodsIfImagesDiffer checks the Pods if the Finding could lose IDs, or name an image that does not run yet.
func (s *step) checkPodsIfImagesDiffer() {
	if s.gap != nil || s.spec.Evidence == nil || !s.canCompareWithPods() {
		return
	}
	scanned, named := s.Report.Artifact, s.spec.Evidence.Artifact
	isNewImage := scanned.Digest != named.Digest || scanned.Tag != named.Tag
	mayRunOthers := isNewImage || s.HasPodRevisions
	if !s.hasSelectedEntries() {
		if s.hasOpenIDs() || mayRunOthers {
			s.checkPods(needsProof)
		}
		return
	}
	isMovedTag := isNewImage && scanned.Tag == named.Tag
	mayRunOthers = mayRunOthers || len(s.spec.EarlierDigests) > 0
	mayLoseIDs := mayRunOthers && !s.isConfirmed()
	if isMovedTag || mayLoseIDs {
		s.checkPods(needsNoProof)
	}
}

func (s *step) checkPodsOfResolved() {
	if !s.hasUsableReport() || s.gap != nil || s.canCompareWithPods() {
		s.checkPods(needsProof)
	}
}

// canCompareWithPods reports whether the reports name the images or the Pods that were scanned.
func (s *step) canCompareWithPods() bool { return s.HasImages() || s.HasPodRevisions }

// findUnscannedPod returns a Pod that runs the image, unless a report describes that image.
func (s *step) findUnscannedPod(digest string) string {
	if digest == "" || s.HasScanned(digest) {
		return ""
	}
	if pod := s.podsByDigest[digest]; pod != "" {
		return pod
	}

	for _, c := range s.SelectContainers(s.containers) { // The nodes can know the image by another digest.
		isRecorded := slices.Contains(s.spec.Tracking.ImageIDs, candorv1alpha1.ImageID{ID: c.ImageID, ScannedDigest: digest})
		if isRecorded && c.MayRun(s.spec.Evidence.Artifact) && !s.HasScanned(c.ImageID) {
			return c.Pod
		}
	}
	return ""
}

// findReplacedRevision returns a revision from before the resolution that has replicas but no report.
func (s *step) findReplacedRevision() (reader.Ref, bool) {
	for _, revision := range s.Unreported() {
		if slices.Contains(s.spec.ReplacedRevisions, revision.Name) {
			return revision, true
		}
	}
	return reader.Ref{}, false
}

func (s *step) isRunning() bool {
	if s.IsContainerRemoved {
		return false
	}
	return s.HasReplicas || len(s.podsByDigest) > 0
}

func (s *step) canHaveOldPods() bool {
	if digestOf(s.spec) == "" {
		return false
	}
	if s.Report != nil {
		return true
	}
	if history.EndedSoon(s.spec) && s.Now.Sub(s.spec.History.ChangeTime.Time) > maxRecheck { // each start would read every deleted preview
		return false
	}
	return s.ID.Kind == "StatefulSet" || s.ID.Kind == "DaemonSet"
}

// workloadState assumes that a workload with a report exists, because the report is deleted along with it.
func (s *step) workloadState() reader.WorkloadState {
	if s.Report != nil {
		return reader.WorkloadExists
	}
	state, err := s.Lookup.WorkloadState()
	s.lookedUp(err)
	return state
}

// readPresence makes a request only for a workload that has no report and has not finished.
func (s *step) readPresence() presence {
	p := presence{
		state:              reader.WorkloadExists,
		isOver:             s.IsOver(s.Now),
		isContainerRemoved: s.IsContainerRemoved,
		isAboutPods:        isAboutPods(s.Type, s.spec),
		hasReport:          s.Report != nil,
		hasReportedPods:    s.HasPodRevisions,
		hasRevisions:       s.HasRevisions(),
		unprovenFor:        s.UnprovenFor,
		grace:              s.Grace,
	}
	if !p.isOver {
		p.state = s.workloadState()
	}
	return p
}

// podsConfirm reports whether the Pods agree that the workload has ended for a reason. The result is false if the reason is empty.
func (s *step) podsConfirm(reason candorv1alpha1.EndReason) bool {
	switch {
	case reason == "":
		return false
	case reason == candorv1alpha1.EndDeleted:
		return true
	case reason == candorv1alpha1.EndContainerRemoved && s.ID.Container == "":
		return false
	}

	s.checkPods(needsProof)
	if s.IsContainerRemoved { // a terminating Pod is no gap
		return s.gap == nil
	}
	return len(s.podsByDigest) == 0
}

// untilProofCheck returns the time until an unproven Finding must be checked again.
func (s *step) untilProofCheck() time.Duration {
	untilStale := s.Grace - s.UnprovenFor
	if untilStale <= 0 {
		untilStale = max(s.Grace, LongRecheck)
	}
	if s.gap == nil && !s.wasResolved() {
		return untilStale
	}
	untilPodCheck := max(shortRecheck, min(s.UnprovenFor, LongRecheck), min(s.UnprovenFor/12, maxRecheck))
	return min(untilStale, untilPodCheck)
}
