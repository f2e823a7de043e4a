// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// A container has moved to an image once it runs no other one, so a canary or an unfinished rollout is no move. spec.tracking.images lists
// these images. The first is the current image, and the others are the replaced images.
//
// A rollback begins as soon as a replaced image runs again, because the Finding can then name that image, and an update of it can be
// proposed. It takes back all images that came later. Versions are not compared here, so a move to an image that was taken back counts as
// a rollback too.

// The limits of spec.tracking.images and spec.tracking.rollbacks.
const (
	maxImages    = 6
	maxRollbacks = 5
)

// followImages adds the moves and rollbacks to the result of apply. It also runs if the verdict leaves the Finding as it is.
func (s *step) followImages(result Result, err error) (Result, error) {
	decided := result.Finding
	if decided == nil && s.isTracked() {
		decided = s.current
	}
	hasImage := s.Type.Class == findings.ClassVulnerability && s.ID.Container != ""
	if err != nil || decided == nil || !hasImage || !s.IsGoverned {
		return result, err
	}

	next := *decided
	s.trackImages(&next)
	result.IsMoving = s.noteAwaitedScan(&next.Spec)
	if s.err != nil {
		return Result{}, s.err
	}

	if result.Finding != nil || !IsUnchanged(s.current, &next) {
		result.Finding = copyForUpdate(&next)
	}
	return result, nil
}

// trackImages sets spec.tracking.images and spec.tracking.rollbacks. The other fields must already have their new values.
func (s *step) trackImages(next *candorv1alpha1.Finding) {
	tracking := &next.Spec.Tracking
	if s.isDeleted(&next.Spec) { // A later workload with this name returns to nothing.
		tracking.Images = nil
		return
	}

	images := s.knownImages(&next.Spec)
	if len(images) == 0 {
		return
	}

	tracking.Rollbacks = addRollbacks(tracking.Rollbacks, images[:s.findReturn(images, tracking.Rollbacks)], s.Now)
	if image, hasMoved := s.findMove(images, tracking); hasMoved {
		images = moveToFront(images, image)
		tracking.Rollbacks = withoutImage(tracking.Rollbacks, image)
	}

	isImplied := isOpen(&next.Spec) && slices.Equal(images, []candorv1alpha1.Artifact{next.Spec.Evidence.Artifact})
	switch {
	case isImplied:
		tracking.Images = nil
	case tracking.Images == nil && IsUnchanged(s.current, next):
		// The first list is not worth a write of its own.
	default:
		tracking.Images = images
	}
}

// isDeleted reports whether the workload is gone. A resolved Finding stays resolved then, so its outcome does not show that.
func (s *step) isDeleted(spec *candorv1alpha1.FindingSpec) bool {
	if spec.Observed == candorv1alpha1.OutcomeWorkloadGone {
		return true
	}

	hasImagesToForget := s.wasResolved() && len(spec.Tracking.Images) > 0
	return hasImagesToForget && s.workloadState() == reader.WorkloadGone
}

func isOpen(spec *candorv1alpha1.FindingSpec) bool {
	hasOpenIDs := spec.History != nil && spec.History.Digest != ""
	return hasOpenIDs && spec.Evidence != nil
}

// knownImages returns spec.tracking.images, or else what the Finding and the reports imply.
func (s *step) knownImages(spec *candorv1alpha1.FindingSpec) []candorv1alpha1.Artifact {
	if len(spec.Tracking.Images) > 0 {
		return spec.Tracking.Images
	}

	var images []candorv1alpha1.Artifact
	for _, report := range s.Reports() {
		images = append(images, report.Artifact)
	}

	switch {
	case isOpen(s.spec):
		images = []candorv1alpha1.Artifact{s.spec.Evidence.Artifact}
	case s.spec.ReplacedDigest != "" && s.spec.Evidence != nil: // An earlier version has resolved the Finding.
		affected := s.spec.Evidence.Artifact
		fixed := slices.DeleteFunc(images, func(image candorv1alpha1.Artifact) bool { return image.Digest == affected.Digest })
		images = append(firstOrNil(fixed, 1), affected)
	default: // The newer revisions may be canaries.
		images = firstOrNil(images, 1)
	}
	return slices.DeleteFunc(images, func(image candorv1alpha1.Artifact) bool { return image.Tag == "" && image.Digest == "" })
}

// findReturn returns the index of the oldest of the images that runs again, or 0 if no replaced image does.
func (s *step) findReturn(images []candorv1alpha1.Artifact, rollbacks []candorv1alpha1.Rollback) int {
	if len(images) == 1 {
		return 0
	}

	oldest := 0
	for _, report := range s.Reports() {
		i := findImage(images, report.Artifact)
		if i <= 0 {
			continue
		}

		// A revision keeps its tag, whereas a report about the workload or about a moving tag can flap while the Pods stay the same.
		isOtherRevision := report.Subject.Kind != s.ID.Kind && !hasSameName(report.Artifact, images[0])
		if isOtherRevision || len(s.ownContainers()) == 0 {
			oldest = max(oldest, i)
		}
	}

	if s.hasReadContainers || s.IsMoving || isTakenBack(rollbacks, images[0]) {
		for _, container := range s.ownContainers() {
			// Under the current tag, a node can use its own copy of an earlier build, which no user has chosen.
			if isNodesChoice := container.PinnedDigest == "" && container.Tag == images[0].Tag; !isNodesChoice {
				oldest = max(oldest, findImageOf(images, container))
			}
		}
	}
	return oldest
}

// findMove returns the only image that the container runs. The boolean is false if there is none, or if that changes nothing.
func (s *step) findMove(images []candorv1alpha1.Artifact, tracking *candorv1alpha1.Tracking) (candorv1alpha1.Artifact, bool) {
	reports := s.Reports()
	if len(reports) == 0 || s.Gap != nil {
		return candorv1alpha1.Artifact{}, false
	}

	image := reports[len(reports)-1].Artifact
	isAboutAnother := func(r findings.Report) bool { return findImage([]candorv1alpha1.Artifact{image}, r.Artifact) < 0 }
	runsAnother := func(c reader.StartedContainer) bool {
		isEarlierBuild := func(id candorv1alpha1.ImageID) bool { return id.ID == c.ImageID && id.ScannedDigest != image.Digest }
		isKnown := slices.ContainsFunc(images, c.Runs) || slices.ContainsFunc(tracking.ImageIDs, isEarlierBuild)
		return !c.MayRun(image) || isKnown && !c.Runs(image)
	}

	switch {
	case findImage(images, image) == 0 && !isTakenBack(tracking.Rollbacks, image): // Nothing has moved, and no Pod needs to be read.
		return image, false
	case image.Tag == "" && image.Digest == "", slices.ContainsFunc(reports, isAboutAnother):
		return image, false
	default:
		return image, !slices.ContainsFunc(s.ownContainers(), runsAnother)
	}
}

func (s *step) ownContainers() []reader.StartedContainer {
	return s.SelectContainers(s.startedContainers())
}

// findImage returns the index of a scanned image, or -1. A tag can be rebuilt before a container returns to it, so the tag suffices, unless
// it is the current one.
func findImage(images []candorv1alpha1.Artifact, image candorv1alpha1.Artifact) int {
	hasDigest := func(other candorv1alpha1.Artifact) bool { return image.Digest != "" && other.Digest == image.Digest }
	if i := slices.IndexFunc(images, hasDigest); i >= 0 {
		return i
	}

	i := slices.IndexFunc(images, func(other candorv1alpha1.Artifact) bool { return hasSameName(image, other) })
	if isRebuild := i == 0 && image.Digest != "" && images[0].Digest != ""; isRebuild {
		return -1
	}
	return i
}

// findImageOf is like findImage for the image that a container runs.
func findImageOf(images []candorv1alpha1.Artifact, container reader.StartedContainer) int {
	if i := slices.IndexFunc(images, container.Runs); i >= 0 {
		return i
	}
	return slices.IndexFunc(images, func(image candorv1alpha1.Artifact) bool { return image.Tag != "" && image.Tag == container.Tag })
}

func moveToFront(images []candorv1alpha1.Artifact, image candorv1alpha1.Artifact) []candorv1alpha1.Artifact {
	replaced := slices.Clone(images)
	if i := findImage(images, image); i >= 0 {
		replaced = slices.Delete(replaced, i, i+1)
	}
	return firstOrNil(slices.Insert(replaced, 0, image), maxImages)
}

// addRollbacks returns rollbacks with an item for each of the images that the container has left. Existing items keep their times.
func addRollbacks(rollbacks []candorv1alpha1.Rollback, left []candorv1alpha1.Artifact, now time.Time) []candorv1alpha1.Rollback {
	var added []candorv1alpha1.Rollback
	for _, image := range left {
		if !isTakenBack(rollbacks, image) {
			added = append(added, candorv1alpha1.Rollback{From: image, Time: metav1.NewTime(now.Truncate(time.Second))})
		}
	}
	rollbacks = append(added, rollbacks...)

	// At the limit, the oldest items of other rollbacks go. An item of this one would be added again by the next call.
	for i := len(rollbacks) - 1; i >= 0 && len(rollbacks) > maxRollbacks; i-- {
		if !slices.ContainsFunc(left, func(image candorv1alpha1.Artifact) bool { return isFrom(rollbacks[i], image) }) {
			rollbacks = slices.Delete(rollbacks, i, i+1)
		}
	}
	return firstOrNil(rollbacks, maxRollbacks)
}

func withoutImage(rollbacks []candorv1alpha1.Rollback, image candorv1alpha1.Artifact) []candorv1alpha1.Rollback {
	remaining := slices.DeleteFunc(slices.Clone(rollbacks), func(r candorv1alpha1.Rollback) bool { return isFrom(r, image) })
	return firstOrNil(remaining, maxRollbacks)
}

func isTakenBack(rollbacks []candorv1alpha1.Rollback, image candorv1alpha1.Artifact) bool {
	return slices.ContainsFunc(rollbacks, func(r candorv1alpha1.Rollback) bool { return isFrom(r, image) })
}

func isFrom(rollback candorv1alpha1.Rollback, image candorv1alpha1.Artifact) bool {
	return findImage([]candorv1alpha1.Artifact{rollback.From}, image) == 0
}
