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
		containers, err := s.Lookup.StartedContainers(s.maxPodAge())
		s.lookedUp(err)
		s.running = sets.New(s.RunningImages(containers)...)
	}
	return slices.SortedFunc(maps.Keys(s.running), func(a, b reader.RunningImage) int {
		return cmp.Or(cmp.Compare(a.ID, b.ID), cmp.Compare(a.Scanned.Digest, b.Scanned.Digest))
	})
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
	switch {
	case len(recorded) == 0 && len(running) == 0: // nothing is known to have run
		return false
	case len(recorded) == 0 || len(running) == 0: // only the tags can be compared
		return s.Report.Artifact.Tag == s.spec.Evidence.Artifact.Tag
	default:
		return slices.ContainsFunc(running, func(image reader.RunningImage) bool { return hasImageID(recorded, image.ID) })
	}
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
		next.Tracking.ImageIDs = s.addImageIDs(nil, named)
	case isPartlyReplaced && len(next.Tracking.ImageIDs) > 0: // the newer Pods can outlive the next rebuild too
		next.Tracking.ImageIDs = s.addImageIDs(next.Tracking.ImageIDs, s.Latest.Artifact)
	}
}

// addImageIDs adds the IDs under which the Pods run a scanned image. At the limit, it forgets the IDs that no longer run.
func (s *step) addImageIDs(recorded []candorv1alpha1.ImageID, scanned candorv1alpha1.Artifact) []candorv1alpha1.ImageID {
	recorded = slices.Clone(recorded)
	running := sets.New[string]()
	for _, image := range s.runningImages() {
		running.Insert(image.ID)
		if image.Scanned == scanned && !hasImageID(recorded, image.ID) {
			recorded = append(recorded, candorv1alpha1.ImageID{ID: image.ID, ScannedDigest: scanned.Digest})
		}
	}
	if len(recorded) > maxImageIDs {
		recorded = slices.DeleteFunc(recorded, func(image candorv1alpha1.ImageID) bool { return !running.Has(image.ID) })
	}
	return firstOrNil(recorded, maxImageIDs)
}

func hasImageID(recorded []candorv1alpha1.ImageID, id string) bool {
	return slices.ContainsFunc(recorded, func(image candorv1alpha1.ImageID) bool { return image.ID == id })
}
