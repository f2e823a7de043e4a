// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"path"
	"slices"

	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// The coupling is what Git deploys together with an image: its companions, and CRDs. The pullrequest controller finds it in a rendering.

// CouplingOf returns u's status.coupling, which is empty until a rendering has shown any.
func CouplingOf(u *candorv1alpha1.ImageUpdate) candorv1alpha1.Coupling {
	return ptr.Deref(u.Status.Coupling, candorv1alpha1.Coupling{})
}

// HasSameTag reports whether two images have the same repository and tag.
func HasSameTag(a, b candorv1alpha1.Artifact) bool {
	return a.Registry == b.Registry && a.Repository == b.Repository && a.Tag == b.Tag
}

// isCompanion reports whether an image gets its tag from the same value in Git as u's.
func isCompanion(u *candorv1alpha1.ImageUpdate, image candorv1alpha1.Artifact) bool {
	return slices.ContainsFunc(CouplingOf(u).Companions, func(other candorv1alpha1.Artifact) bool { return HasSameTag(image, other) })
}

// NameCompanions returns a phrase such as "worker and scheduler". u must have companions.
func NameCompanions(u *candorv1alpha1.ImageUpdate) string {
	var names []string
	for _, image := range CouplingOf(u).Companions {
		names = append(names, path.Base(image.Repository))
	}
	return nameFirst(names)
}

// WithCompanions returns c with the given companions. It keeps the verdict only if they are unchanged. Otherwise, c needs a new scan,
// or is rejected without one if the registry lacks a companion's new tag.
func WithCompanions(c candorv1alpha1.Candidate, companions []candorv1alpha1.ImageChange) candorv1alpha1.Candidate {
	if slices.Equal(c.Companions, companions) {
		return c
	}
	c = candorv1alpha1.Candidate{Tag: c.Tag, Digest: c.Digest, Companions: companions}
	if i := slices.IndexFunc(companions, isUnpublished); i >= 0 {
		c.Verdict = candorv1alpha1.VerdictRejected
		c.Message = findings.Clean(fmt.Sprintf("%s needs %s, which the registry does not have.", c.Tag, DescribeImage(companions[i].To)), maxMessage)
	}
	return c
}

// isUnpublished reports whether the registry lacks a companion's new tag, for which the search then stores no digest.
func isUnpublished(change candorv1alpha1.ImageChange) bool { return change.To.Digest == "" }

// NeedsNewCRDs reports whether the origin applies the CRDs of u's controller, and tag is neither the running tag nor a newer patch. It
// compares no CRDs. Such a version can fail to start with the old ones. If that happens to Flux, it cannot even fetch the revert.
// ChooseFor therefore ranks the tag like a declined one, Candor makes no edit for it, and AdviseInstallation names the remedy.
func NeedsNewCRDs(u *candorv1alpha1.ImageUpdate, tag string) bool {
	// ReleaseOf is nil unless the candidates are versions of a chart. This rule is only for an edit that changes a tag.
	if CouplingOf(u).CRDs == "" || ReleaseOf(u) != nil || tag == u.Spec.Image.Tag {
		return false
	}
	return len(NewerTags(u.Spec.Image, []string{tag}, candorv1alpha1.UpdateScopePatch)) == 0
}

// PreferPatches reorders the result of NewerTags, so that tags that need new CRDs do not displace the patches that Candor can propose. Two
// of those tags still come early, because their scans show whether an update of the whole installation would help.
func PreferPatches(u *candorv1alpha1.ImageUpdate, tags []string) []string {
	var patches, minors []string
	for _, tag := range tags {
		if NeedsNewCRDs(u, tag) {
			minors = append(minors, tag)
		} else {
			patches = append(patches, tag)
		}
	}
	first := min(len(patches), MaxCandidates-1)
	tried := min(len(minors), 2)
	return slices.Concat(patches[:first], minors[:tried], patches[first:], minors[tried:])
}
