// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// A report describes what a tag named in the registry, which need not be what the Pods run. The nodes can also know an image by another
// digest than the scanner, and some reports have no digest. spec.tracking.imageIDs therefore records what ran with the Finding's entries.

// maxImageIDs is the limit of spec.tracking.imageIDs.
const maxImageIDs = 10

// runningImages returns the images that the Pods run, sorted by ID. It reads the Pods unless checkPods has.
func (s *step) runningImages() []reader.RunningImage {
	if s.running == nil && s.ID.Container != "" {
		s.running = sets.New(s.RunningImages(s.startedContainers())...)
	}
	return slices.SortedFunc(maps.Keys(s.running), func(a, b reader.RunningImage) int {
		return cmp.Or(cmp.Compare(a.ID, b.ID), cmp.Compare(a.Scanned.Digest, b.Scanned.Digest))
	})
}

// startedContainers returns the containers that may belong to the workload. It reads the Pods at most once.
func (s *step) startedContainers() []reader.StartedContainer {
	if !s.hasReadContainers {
		containers, err := s.Lookup.StartedContainers(s.maxPodAge())
		s.containers = containers
		s.hasReadContainers = true
		s.lookedUp(err)
	}
	return s.containers
}

// maxPodAge returns how old a list of Pods may be. A new Finding has no fix to prove, so any list from after its scan will do. That saves
// the first start two requests for each report.
func (s *step) maxPodAge() time.Duration {
	if s.spec.Evidence != nil || s.Latest == nil || s.Latest.Updated.IsZero() {
		return 0
	}
	return s.Now.Sub(s.Latest.Updated)
}

// isRebuilt reports whether the tag that the evidence names now stands for another image.
func (s *step) isRebuilt() bool {
	return s.Type.Class == findings.ClassVulnerability && s.spec.Evidence != nil && s.IsRebuilt(s.spec.Evidence.Artifact)
}

// mayRunSameImage stands in for the comparison of digests if the reports or the Finding have none.
func (s *step) mayRunSameImage() bool {
	if s.spec.Evidence == nil || s.Report == nil {
		return false
	}
	recorded, running := s.spec.Tracking.ImageIDs, s.runningImages()
	scanned, named := s.Report.Artifact, s.spec.Evidence.Artifact
	isSameTag := scanned.Repository == named.Repository && scanned.Tag == named.Tag
	switch {
	case len(recorded) == 0 || len(running) == 0: // only the tags can be compared
		return isSameTag
	case isSameTag && running[0].ID != running[len(running)-1].ID: // the report describes only one of the images
		return true
	default:
		return slices.ContainsFunc(running, func(image reader.RunningImage) bool { return hasImageID(recorded, image.ID) })
	}
}

// findUnknownBuild returns a gap if a Pod runs a scanned tag, and nothing shows that it has the scanned build.
func (s *step) findUnknownBuild() *reader.Gap {
	scanned := s.findScannedBuilds()
	for _, image := range s.runningImages() {
		if !hasRunningID(scanned, image.ID) && s.needsProofOfBuild(image) {
			gap := reader.UnknownBuild("A Pod", image.ID)
			gap.IsUnscanned = s.isIDComparable(image)
			return gap
		}
	}
	return nil
}

// needsProofOfBuild reports whether the tag is not enough to show that a Pod runs the scanned image.
func (s *step) needsProofOfBuild(image reader.RunningImage) bool {
	if image.Scanned.Tag == s.spec.Evidence.Artifact.Tag {
		return s.isRebuilt()
	}
	// The node can have an older build of a new tag too. If that tag is rebuilt after the fix, the Pods keep the build that proved it.
	return image.Scanned.Digest != "" && s.isIDComparable(image) && s.awaitsFix()
}

// findScannedBuilds returns the running images that the reports are known to describe.
func (s *step) findScannedBuilds() []reader.RunningImage {
	var scanned []reader.RunningImage
	for _, image := range s.runningImages() {
		isRecorded := slices.Contains(s.spec.Tracking.ImageIDs, candorv1alpha1.ImageID{ID: image.ID, ScannedDigest: image.Scanned.Digest})
		isProvenByTime := image.IsPulledWithScan && !s.isIDComparable(image)
		if image.IsScanned || isRecorded || isProvenByTime {
			scanned = append(scanned, image)
		}
	}
	return scanned
}

// isIDComparable reports whether an ID that differs from the scanner's digest proves another build. That takes a runtime that reports no
// digest by chance, and nodes that have known the Finding's images by the scanner's digests.
func (s *step) isIDComparable(image reader.RunningImage) bool {
	recorded := s.spec.Tracking.ImageIDs
	differs := func(earlier candorv1alpha1.ImageID) bool { return earlier.ID != earlier.ScannedDigest }
	return !image.IsIDAmbiguous && len(recorded) > 0 && !slices.ContainsFunc(recorded, differs)
}

// trackImageIDs sets next.Tracking.ImageIDs. The evidence must already have its new value. The Pods are read once for each image, so a
// rescan or a new vulnerability costs no request. Without digests, any change of the entries can be a new image.
func (s *step) trackImageIDs(next *candorv1alpha1.FindingSpec, v verdict) {
	if s.Type.Class != findings.ClassVulnerability || next.Evidence == nil {
		return
	}
	named := next.Evidence.Artifact
	isNewImage := s.spec.Evidence == nil || s.spec.Evidence.Artifact != named
	mayBeNewImage := named.Digest == "" && v.closeAs != nil && !isSameEvidence(s.spec.Evidence, next.Evidence)
	isPartlyReplaced := s.isRebuilt() && s.running != nil && s.gap != nil && s.gap.IsStillRunning
	switch {
	case named.Tag == "": // only a tag can come to stand for another image
		next.Tracking.ImageIDs = nil
	case isNewImage || mayBeNewImage:
		next.Tracking.ImageIDs = s.addImageIDs(nil, s.runningImages(), named)
	case isPartlyReplaced && len(next.Tracking.ImageIDs) > 0: // the newer Pods can outlive the next rebuild too
		next.Tracking.ImageIDs = s.addImageIDs(next.Tracking.ImageIDs, s.findScannedBuilds(), s.Latest.Artifact)
	case v.outcome == candorv1alpha1.OutcomeResolved && s.isRebuilt(): // the time of a pull proves nothing about the next scan
		provenByTime := slices.DeleteFunc(s.findScannedBuilds(), func(image reader.RunningImage) bool { return image.IsScanned })
		next.Tracking.ImageIDs = s.addImageIDs(next.Tracking.ImageIDs, provenByTime, s.Latest.Artifact)
	}
}

// addImageIDs adds the IDs under which the Pods run a scanned image. At the limit, it forgets the IDs that no longer run.
func (s *step) addImageIDs(
	recorded []candorv1alpha1.ImageID, images []reader.RunningImage, scanned candorv1alpha1.Artifact,
) []candorv1alpha1.ImageID {
	recorded = slices.Clone(recorded)
	for _, image := range images {
		if image.Scanned == scanned && !hasImageID(recorded, image.ID) {
			recorded = append(recorded, candorv1alpha1.ImageID{ID: image.ID, ScannedDigest: scanned.Digest})
		}
	}
	if len(recorded) > maxImageIDs {
		running := s.runningImages()
		recorded = slices.DeleteFunc(recorded, func(image candorv1alpha1.ImageID) bool { return !hasRunningID(running, image.ID) })
	}
	return firstOrNil(recorded, maxImageIDs)
}

func hasImageID(recorded []candorv1alpha1.ImageID, id string) bool {
	return slices.ContainsFunc(recorded, func(image candorv1alpha1.ImageID) bool { return image.ID == id })
}

func hasRunningID(images []reader.RunningImage, id string) bool {
	return slices.ContainsFunc(images, func(image reader.RunningImage) bool { return image.ID == id })
}
