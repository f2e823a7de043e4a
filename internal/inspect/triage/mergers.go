// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// FixingMerge is the pull request that has deployed a fixing image.
type FixingMerge struct {
	PullRequest string                `json:"pullRequest"`
	Merger      candorv1alpha1.Merger `json:"merger"`
}

// FindFixingMerge returns the merge that has brought an image to f's container, or the zero value. fixedBy names the image as f's history
// does.
func FindFixingMerge(merges nextstep.MergesByFinding, f *candorv1alpha1.Finding, fixedBy string) FixingMerge {
	name, digest, hasDigest := strings.Cut(fixedBy, "@")

	for _, m := range slices.Backward(merges.ListFor(f)) {
		isSameImage := strings.HasSuffix(name, ":"+m.Tag)
		if hasDigest {
			isSameImage = digest == m.Digest
		}
		if isSameImage {
			return FixingMerge{m.URL, m.Merger}
		}
	}
	return FixingMerge{}
}
