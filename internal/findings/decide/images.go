// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
)

// The limits of spec.earlierDigests, spec.replacedRevisions and spec.tracking.digests. By default, a Deployment keeps 10 old ReplicaSets.
const (
	maxEarlierDigests    = 5
	maxReplacedRevisions = 10
	maxTrackedDigests    = 10
)

// areImagesUnchanged reports whether the reports still describe every image in which the Finding's entries were last reported.
func (s *step) areImagesUnchanged() bool {
	if !s.areEntriesInImage() {
		return false
	}
	digests := s.lastReportedDigests()
	if len(digests) == 0 || !s.HasDigests() {
		return s.mayRunSameImage()
	}
	isReplaced := func(digest string) bool { return !s.HasScanned(digest) }
	return !slices.ContainsFunc(digests, isReplaced)
}

// areEntriesInImage reports whether only another image can fix the Finding's entries.
func (s *step) areEntriesInImage() bool {
	return s.Type.Class == findings.ClassVulnerability || s.Type.Class == findings.ClassSecret
}

func (s *step) lastReportedDigests() []string {
	spec := s.spec
	if s.current == nil && s.stored() != nil {
		spec = &s.stored().Spec
	}
	if len(spec.Tracking.Digests) > 0 || digestOf(spec) == "" {
		return spec.Tracking.Digests
	}
	return []string{digestOf(spec)}
}

// trackDigests sets next.Tracking.Digests. The evidence and the history must already have their new values. An ordinary rollout changes the
// field only together with one of them, so it costs no write of its own.
func (s *step) trackDigests(next *candorv1alpha1.FindingSpec, v verdict) {
	if !s.areEntriesInImage() || !s.hasUsableReport() || !s.IsGoverned {
		return
	}

	// Earlier versions did not set the field for secrets, and it is not worth a write after an upgrade.
	isUntrackedSecret := s.Type.Class == findings.ClassSecret && len(s.spec.Tracking.Digests) == 0
	needsOtherChange := s.gap != nil || isUntrackedSecret
	if needsOtherChange && next.History == s.spec.History {
		return
	}

	digests := s.findReportingDigests(digestOf(next))
	if len(digests) == 0 {
		return
	}
	if s.gap != nil && v.closeAs == nil { // the IDs that the reports lack stay open
		digests = sets.List(sets.New(digests...).Insert(s.lastReportedDigests()...))
	}
	next.Tracking.Digests = firstOrNil(digests, maxTrackedDigests)
	if slices.Equal(digests, []string{digestOf(next)}) {
		next.Tracking.Digests = nil
	}
}

// findReportingDigests returns enough images to account for all IDs that are selected, or else for the known IDs that are still reported.
// It prefers the image that the evidence names.
func (s *step) findReportingDigests(named string) []string {
	reports := s.Reports()
	if len(reports) == 1 && s.hasSelectedEntries() {
		return withoutEmpty([]string{reports[0].Artifact.Digest})
	}
	missing := history.Keys(s.selected.Entries)
	if !s.hasSelectedEntries() && s.isPending() {
		for _, item := range s.knownIDs() {
			missing.Insert(history.Key(item.ID))
		}
	}
	isNamed := func(r findings.Report) bool { return r.Artifact.Digest == named }
	if i := slices.IndexFunc(reports, isNamed); i > 0 {
		reports = slices.Concat(reports[i:i+1], reports)
	}
	digests := sets.New[string]()
	for _, report := range reports {
		if found := missing.Intersection(history.Keys(report.Entries)); len(found) > 0 {
			digests.Insert(report.Artifact.Digest)
			missing = missing.Difference(found)
		}
	}
	return withoutEmpty(sets.List(digests))
}

// recordReplaced sets the fields of next that reveal a later rollback. The other fields must already have their new values. An ordinary
// rollout changes the recorded fields only together with another field, so they cost no write of their own.
func (s *step) recordReplaced(next *candorv1alpha1.FindingSpec) {
	next.WasResolved = s.wasResolved() && (next.Observed == candorv1alpha1.OutcomeStale || !s.IsGoverned)
	next.ReplacedDigest, next.ReplacedRevisions = "", nil
	digests := s.listEarlierDigests(next)
	if next.Observed == candorv1alpha1.OutcomeResolved || next.WasResolved {
		replaced, revisions := digestOf(s.spec), s.IdleRevisions
		if s.wasResolved() {
			replaced, revisions = s.spec.ReplacedDigest, s.spec.ReplacedRevisions
		}
		// A clean report outweighs the record, because an advisory can be withdrawn.
		if !s.HasScanned(replaced) {
			next.ReplacedDigest = replaced
		}
		digests = slices.DeleteFunc(digests, s.HasScanned)
		revisions = slices.DeleteFunc(slices.Clone(revisions), func(name string) bool {
			return slices.ContainsFunc(s.Reports(), func(r findings.Report) bool { return r.Subject.Name == name })
		})
		next.ReplacedRevisions = firstOrNil(revisions, maxReplacedRevisions)
	}
	next.EarlierDigests = firstOrNil(digests, maxEarlierDigests)
}

// listEarlierDigests returns the images that are known to have had selected entries, except the one in next's evidence.
func (s *step) listEarlierDigests(next *candorv1alpha1.FindingSpec) []string {
	var digests []string
	add := func(digest string) {
		if digest != "" && digest != digestOf(next) && !slices.Contains(digests, digest) {
			digests = append(digests, digest)
		}
	}
	if next.ObservedReason != "" || next.Summary != s.spec.Summary {
		for _, report := range slices.Backward(s.Reports()) {
			if slices.ContainsFunc(s.Exploits.Annotated(report.Entries, s.spec.Evidence), s.Filter.Matches) {
				add(report.Artifact.Digest)
			}
		}
	}
	if wasScannedClean := s.wasResolved() && s.spec.ReplacedDigest == ""; !wasScannedClean {
		add(digestOf(s.spec))
	}
	for _, digest := range s.spec.EarlierDigests {
		add(digest)
	}
	return digests
}

// ReturningDigests returns the images that change the outcome of an ended Finding as soon as a Pod runs one of them.
func ReturningDigests(spec *candorv1alpha1.FindingSpec) []string {
	digests := listAffectedDigests(spec)
	for _, image := range spec.Tracking.ImageIDs {
		if image.ID != image.ScannedDigest && slices.Contains(digests, image.ScannedDigest) {
			digests = append(digests, image.ID)
		}
	}
	return digests
}

// listAffectedDigests is like ReturningDigests, but has only the scanner's digests.
func listAffectedDigests(spec *candorv1alpha1.FindingSpec) []string {
	switch {
	case spec.Observed == candorv1alpha1.OutcomeResolved:
		return withoutEmpty(append([]string{spec.ReplacedDigest}, spec.EarlierDigests...))
	case spec.WasResolved:
		return withoutEmpty([]string{spec.ReplacedDigest})
	case spec.Observed == candorv1alpha1.OutcomeWorkloadGone:
		return withoutEmpty([]string{digestOf(spec)})
	default:
		return nil
	}
}

func digestOf(spec *candorv1alpha1.FindingSpec) string {
	if spec.Evidence == nil {
		return ""
	}
	return spec.Evidence.Artifact.Digest
}

func withoutEmpty(digests []string) []string {
	return slices.DeleteFunc(digests, func(digest string) bool { return digest == "" })
}

// firstOrNil returns up to n items. The result is nil instead of empty, so that it equals a field that the API server has returned.
func firstOrNil[T any](items []T, n int) []T {
	if len(items) == 0 {
		return nil
	}
	return items[:min(n, len(items))]
}
