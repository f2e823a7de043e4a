// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"strings"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// FixingMerge is the pull request that has deployed a fixing image.
type FixingMerge struct {
	PullRequest string                `json:"pullRequest"`
	Merger      candorv1alpha1.Merger `json:"merger"`
}

// Mergers finds out who has merged a fix. Only the ImageUpdate records that, so the answer ends with it.
type Mergers map[types.NamespacedName][]mergedRollout

type mergedRollout struct {
	FixingMerge
	tag, digest string
}

// NewMergers indexes the ImageUpdates of one cluster.
func NewMergers(updates []candorv1alpha1.ImageUpdate) Mergers {
	mergers, automatic := Mergers{}, listAutomaticMerges(updates)
	for i := range updates {
		u := &updates[i]
		for _, e := range u.Status.PullRequestHistory {
			merged := FixingMerge{e.URL, candorv1alpha1.MergerPerson}
			if automatic.Has(e.URL) {
				merged.Merger = candorv1alpha1.MergerCandor
			}

			for _, r := range u.Status.Rollouts {
				if e.State == candorv1alpha1.PullRequestMerged && e.Version == r.Version() {
					key := types.NamespacedName{Namespace: u.Namespace, Name: r.Container.Finding}
					mergers[key] = append(mergers[key], mergedRollout{merged, r.Tag, r.Digest})
				}
			}
		}
	}
	return mergers
}

// Find returns the merge that has brought an image to f's container, or the zero value. fixedBy names the image as f's history does.
func (m Mergers) Find(f *candorv1alpha1.Finding, fixedBy string) FixingMerge {
	name, digest, hasDigest := strings.Cut(fixedBy, "@")

	var found FixingMerge
	for _, r := range m[types.NamespacedName{Namespace: f.Namespace, Name: f.Name}] {
		isSameImage := strings.HasSuffix(name, ":"+r.tag)
		if hasDigest {
			isSameImage = digest == r.digest
		}
		if isSameImage {
			found = r.FixingMerge
		}
	}
	return found
}

// listAutomaticMerges returns the addresses of Candor's own merges. Of the images that share a pull request, only one records that.
func listAutomaticMerges(updates []candorv1alpha1.ImageUpdate) sets.Set[string] {
	addresses := sets.New[string]()
	for _, merged := range nextstep.ListMerges(updates) {
		addresses.Insert(merged.URL)
	}
	return addresses
}
