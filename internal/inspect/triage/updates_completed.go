// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// completedPeriod is the time for which the list of updates names a completed one. The plugin and the page print it as "24 hours".
const completedPeriod = 24 * time.Hour

// CompletedUpdate is an image that has recently fixed vulnerabilities, whether or not Candor proposed it.
type CompletedUpdate struct {
	// Cluster is set by the caller if there are several.
	Cluster string `json:"cluster,omitempty"`
	FixedBy string `json:"fixedBy"`
	// Fixed is the number of distinct, unsuppressed vulnerabilities, and FixedTime is the time of the latest proof.
	Fixed     int       `json:"fixed"`
	FixedTime time.Time `json:"fixedTime"`
	// Workloads is sorted, and holds NAMESPACE/KIND/NAME.
	Workloads []string `json:"workloads"`
	// Merges lists the pull requests that have deployed the image, as far as Candor has followed them.
	Merges []FixingMerge `json:"merges,omitempty"`

	Findings []*candorv1alpha1.Finding `json:"-"`
}

// ListCompletedUpdates returns one element for each image that has fixed vulnerabilities within completedPeriod, the latest first. It omits
// IDs that are open again, and fixes that name no image. It reads the Findings, because an ImageUpdate does not record why it became
// obsolete. The updates only exclude the workloads whose Pods fail, and say who merged.
func ListCompletedUpdates(updates []candorv1alpha1.ImageUpdate, selected []*candorv1alpha1.Finding, now time.Time) []*CompletedUpdate {
	isRecent := func(d candorv1alpha1.EntryDates) bool {
		return d.FixedBy != "" && now.Sub(d.ClosedTime.Time) <= completedPeriod
	}
	byImage := map[string]*CompletedUpdate{}
	ids := map[string]sets.Set[string]{}
	failing := FindFailedRollouts(updates)
	merges := nextstep.IndexMerges(updates)

	for _, f := range selected {
		if failing.Has(f) {
			continue
		}
		// The history of a replaced Finding continues in its successor, which has the same fixes.
		if !HasPackages(f) || outcomeOf(f) == candorv1alpha1.OutcomeReplaced {
			continue
		}

		for _, item := range listFixedItems(f, isRecent) {
			if item.Suppressed {
				continue
			}
			if byImage[item.FixedBy] == nil {
				byImage[item.FixedBy] = &CompletedUpdate{FixedBy: item.FixedBy}
				ids[item.FixedBy] = sets.New[string]()
			}

			u := byImage[item.FixedBy]
			u.Fixed = ids[item.FixedBy].Insert(history.Key(item.ID)).Len()
			u.add(f, item.ClosedTime.UTC())
			if merged := FindFixingMerge(merges, f, item.FixedBy); merged.Merger != "" && !slices.Contains(u.Merges, merged) {
				u.Merges = append(u.Merges, merged)
			}
		}
	}
	return slices.SortedFunc(maps.Values(byImage), CompareCompletedUpdates)
}

// FailedRollouts has the containers that have a problem with a new version.
type FailedRollouts sets.Set[types.NamespacedName]

// FindFailedRollouts returns the containers whose rollout still needs a user.
func FindFailedRollouts(updates []candorv1alpha1.ImageUpdate) FailedRollouts {
	failed := sets.New[types.NamespacedName]()
	for i := range updates {
		for _, r := range rollout.ListProblems(&updates[i]) {
			failed.Insert(types.NamespacedName{Namespace: updates[i].Namespace, Name: r.Container.Finding})
		}
	}
	return FailedRollouts(failed)
}

// Has reports whether a Finding is about one of the containers.
func (r FailedRollouts) Has(f *candorv1alpha1.Finding) bool {
	_, isFailing := r[types.NamespacedName{Namespace: f.Namespace, Name: f.Name}]
	return isFailing
}

// add requires that the calls for one Finding are adjacent.
func (u *CompletedUpdate) add(f *candorv1alpha1.Finding, fixedTime time.Time) {
	if fixedTime.After(u.FixedTime) {
		u.FixedTime = fixedTime
	}
	if len(u.Findings) == 0 || u.Findings[len(u.Findings)-1] != f {
		u.Findings = append(u.Findings, f)
		u.Workloads = AddName(u.Workloads, f.Namespace+"/"+f.Spec.Source.Kind+"/"+f.Spec.Source.Name)
	}
}

// DescribeMergers returns a sentence if Candor has merged one of the pull requests itself.
func (u *CompletedUpdate) DescribeMergers() string {
	automatic := slices.DeleteFunc(slices.Clone(u.Merges), func(m FixingMerge) bool { return m.Merger != candorv1alpha1.MergerCandor })
	switch {
	case len(automatic) == 0:
		return ""
	case len(automatic) < len(u.Merges):
		return fmt.Sprintf("Candor merged %d of the %d pull requests.", len(automatic), len(u.Merges))
	default:
		return "Candor merged " + findings.FormatCount(len(automatic), "pull request") + " for it."
	}
}

// CompareCompletedUpdates puts the latest first.
func CompareCompletedUpdates(a, b *CompletedUpdate) int {
	return cmp.Or(b.FixedTime.Compare(a.FixedTime), cmp.Compare(a.FixedBy, b.FixedBy), cmp.Compare(a.Cluster, b.Cluster))
}
