// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"fmt"
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// MayHaveMoved reports whether a container runs another image than the current one of its open Finding. The reports alone do not show that,
// because a report that is missing after a rollout looks like one that the scanner is replacing.
func MayHaveMoved(spec *candorv1alpha1.FindingSpec, container reader.StartedContainer) bool {
	isAboutImage := provider.ClassOf(spec.Source.Provider) == findings.ClassVulnerability
	if !isAboutImage || !isOpen(spec) || container.Name != spec.Source.Container {
		return false
	}

	images := spec.Tracking.Images
	if len(images) == 0 {
		return !container.MayRun(spec.Evidence.Artifact)
	}
	return !container.MayRun(images[0]) || findImageOf(images, container) > 0
}

// noteAwaitedScan sets next.ObservedReason between a rollout or a rollback and its scan. next.Tracking must already have its new value. The
// result is true while a container runs an image that awaits its scan.
//
// The reason for a rollout costs a write, so it is given only after the last Pod has left the scanned image.
func (s *step) noteAwaitedScan(next *candorv1alpha1.FindingSpec) (isMoving bool) {
	images := next.Tracking.Images
	isRollingBack := len(images) > 0 && isTakenBack(next.Tracking.Rollbacks, images[0])
	if isRollingBack && s.noteAwaitedRollback(next) {
		return true
	}

	isExplained := s.gap != nil && next.ObservedReason != ""
	wouldLoseReason := s.spec.ObservedReason != "" && next.ObservedReason == "" // A restart forgets Input.IsMoving.
	switch {
	case next.Observed != candorv1alpha1.OutcomeStillPresent, next.Evidence == nil, isExplained:
		return false
	case !s.IsMoving && !wouldLoseReason:
		return false
	}

	containers := s.ownContainers()
	unscanned := slices.DeleteFunc(slices.Clone(containers), func(c reader.StartedContainer) bool {
		return c.MayRun(next.Evidence.Artifact) || s.mayBeScanned(c)
	})
	if len(unscanned) > 0 && len(unscanned) == len(containers) {
		next.ObservedReason = "The container runs another image now, and Candor awaits its scan. If none comes, check the scanner's log."
	}
	return len(unscanned) > 0
}

// noteAwaitedRollback replaces the reason of a gap with the rollback that causes it, and reports whether it did.
func (s *step) noteAwaitedRollback(next *candorv1alpha1.FindingSpec) bool {
	images := next.Tracking.Images
	oldest := 0
	for _, container := range s.ownContainers() {
		// Under the current tag, a node can use its own copy of an earlier build. The gap's advice to use a digest is right for that.
		if !container.MayRun(images[0]) && !s.mayBeScanned(container) {
			oldest = max(oldest, findImageOf(images, container))
		}
	}

	isUndecided := next.Observed == candorv1alpha1.OutcomeStillPresent || next.WasResolved
	if oldest == 0 || !isUndecided {
		return false
	}

	name := nameImage(images[oldest], candorv1alpha1.Artifact{})
	if hasSameName(images[oldest], images[0]) {
		name = "an earlier build of " + name
	}
	next.ObservedReason = fmt.Sprintf("The container runs %s again, and Candor awaits its scan.", name)
	return true
}

func (s *step) mayBeScanned(container reader.StartedContainer) bool {
	return slices.ContainsFunc(s.Reports(), func(r findings.Report) bool { return container.MayRun(r.Artifact) })
}
