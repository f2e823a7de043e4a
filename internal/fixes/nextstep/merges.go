// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"cmp"
	"path"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/merge"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// This file is about the merges that Candor has made, and about their way back.

// Merge is a pull request that Candor has merged itself.
type Merge struct {
	Namespace, URL string
	// Version is a text such as "nginx 1.27.5" or "chart store 1.0.1".
	Version string
	Time    time.Time
}

// Sentences returns a text such as "nginx 1.27.5 in team-a: URL".
func (m Merge) Sentences() Sentences {
	return say(RoleAction, quote(m.Version), own(" in "), quote(m.Namespace), own(": "), linkTo(m.URL))
}

// ListMerges returns each of Candor's own merges once, oldest first.
func ListMerges(updates []candorv1alpha1.ImageUpdate) []Merge {
	var merges []Merge
	for i := range updates {
		u := &updates[i]
		for _, e := range u.Status.PullRequestHistory {
			if !e.Automatic {
				continue
			}

			name := path.Base(u.Spec.Image.Repository)
			if chart, _ := imageupdate.RunningChart(u); chart != "" && imageupdate.KindOf(u) == candorv1alpha1.SearchChart {
				name = "chart " + chart
			}
			merges = append(merges, Merge{Namespace: u.Namespace, URL: e.URL, Version: name + " " + e.Version, Time: e.Time.Time})
		}
	}
	slices.SortFunc(merges, func(a, b Merge) int {
		return cmp.Or(a.Time.Compare(b.Time), cmp.Compare(a.URL, b.URL), cmp.Compare(a.Version, b.Version))
	})

	isListed := map[string]bool{}
	return slices.DeleteFunc(merges, func(m Merge) bool { // several images can share a pull request
		isRepeated := isListed[m.URL]
		isListed[m.URL] = true
		return isRepeated
	})
}

// ListMergedURLs returns the addresses of Candor's own merges. Of the images that share a pull request, only one records that.
func ListMergedURLs(updates []candorv1alpha1.ImageUpdate) sets.Set[string] {
	addresses := sets.New[string]()
	for _, merged := range ListMerges(updates) {
		addresses.Insert(merged.URL)
	}
	return addresses
}

// MergesByFinding has the merged pull requests that have reached the container of each Finding.
type MergesByFinding map[types.NamespacedName][]candorv1alpha1.DeployedMerge

// IndexMerges returns the merges that the ImageUpdates of one cluster record.
func IndexMerges(updates []candorv1alpha1.ImageUpdate) MergesByFinding {
	automatic := ListMergedURLs(updates)
	index := MergesByFinding{}
	for i := range updates {
		u := &updates[i]
		for _, e := range u.Status.PullRequestHistory {
			merger := candorv1alpha1.MergerPerson
			if automatic.Has(e.URL) {
				merger = candorv1alpha1.MergerCandor
			}

			for _, r := range u.Status.Rollouts {
				if e.State == candorv1alpha1.PullRequestMerged && e.Version == r.Version() {
					key := types.NamespacedName{Namespace: u.Namespace, Name: r.Container.Finding}
					index[key] = append(index[key], candorv1alpha1.DeployedMerge{URL: e.URL, Merger: merger, Tag: r.Tag, Digest: r.Digest})
				}
			}
		}
	}
	return index
}

// ListFor returns the value for f's status.merges. A stored merge stays as it is, because the ImageUpdate that knew its merger can be gone.
func (m MergesByFinding) ListFor(f *candorv1alpha1.Finding) []candorv1alpha1.DeployedMerge {
	merges := slices.Clip(f.Status.Merges)
	for _, recorded := range m[types.NamespacedName{Namespace: f.Namespace, Name: f.Name}] {
		isSame := func(stored candorv1alpha1.DeployedMerge) bool {
			return stored.URL == recorded.URL && stored.Digest == recorded.Digest
		}
		if !slices.ContainsFunc(merges, isSame) {
			merges = append(merges, recorded)
		}
	}
	return merges[max(len(merges)-candorv1alpha1.MaxDeployedMerges, 0):]
}

// FindRevert returns the address of the open pull request that goes back from an Alarm's version, or an empty string.
func FindRevert(a rollout.Alarm) string {
	if m := merge.FindMerge(a.Update, a.Rollout); m != nil && m.RevertState == candorv1alpha1.PullRequestOpen {
		return m.RevertURL
	}
	return ""
}

// describeRevert returns the way back from one of Candor's own merges, or nothing unless its pull request is open or merged.
func describeRevert(m *candorv1alpha1.AutomaticMerge) Sentences {
	switch {
	case m == nil:
		return nil
	case m.RevertState == candorv1alpha1.PullRequestOpen:
		return say(RoleAction, own("To go back, merge "), linkTo(m.RevertURL), own(", unless the new version has changed the workload's data."))
	case m.RevertState == candorv1alpha1.PullRequestMerged:
		return say(RoleAction, own("Git has the previous version again, so check that "), linkTo(m.RevertURL), own(" is deployed."))
	default:
		return nil
	}
}

// describeAutomaticMerge tells a reader who has merged nothing where the version of a rollout with a problem came from.
func describeAutomaticMerge(u *candorv1alpha1.ImageUpdate, r *candorv1alpha1.Rollout) Sentences {
	m := merge.FindMerge(u, r)
	if m == nil {
		return nil
	}
	return say(RoleAction, own("Candor merged "), linkTo(m.URL),
		own(" at "+m.Time.UTC().Format(imageupdate.MinuteLayout)+", and has paused its merges in namespace "), quote(u.Namespace), own("."))
}

// findMergeOf returns Candor's own merge of an earlier alarm's version, and the ImageUpdate that records it. Both can be nil.
func findMergeOf(a candorv1alpha1.Alarm, updates []*candorv1alpha1.ImageUpdate) (*candorv1alpha1.AutomaticMerge, *candorv1alpha1.ImageUpdate) {
	for _, u := range updates {
		for i := range u.Status.Rollouts {
			r := &u.Status.Rollouts[i]
			m := merge.FindMerge(u, r)
			if m == nil {
				continue
			}

			if other := rollout.NewAlarm(u, r); rollout.IsSameWorkload(a, other.Alarm) && a.Version == other.Version {
				return m, u
			}
		}
	}
	return nil, nil
}
