// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"path"
	"slices"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/fixes/staging"
)

// This file decides when an update reads the outcomes of other clusters, which markers.go parses.

// NoteOutcomes returns the Record with what some pull requests show. It keeps the unfinished ones only for a staging cluster, so that an
// update that waits for none is not written for them.
func NoteOutcomes(f Facts, pulls []*forge.PullRequest) Record {
	read := slices.DeleteFunc(ListOutcomes(f.Update, pulls, f.Cluster), func(o candorv1alpha1.ClusterOutcome) bool {
		isKnown := slices.ContainsFunc(f.Record.OtherOutcomes, func(stored candorv1alpha1.ClusterOutcome) bool { return stored.URL == o.URL })
		return !f.listsCluster(o.Cluster) && !isKnown && !rollout.IsResult(o)
	})
	for i, o := range read {
		if !f.listsCluster(o.Cluster) {
			read[i].Trial = candorv1alpha1.Trial{} // each renewal would cost a write
		}
	}
	f.Record.OtherOutcomes = staging.WithRead(f.Update, f.Record.OtherOutcomes, read)
	return f.Record
}

// NumberIn returns the number of the pull request at an address. Each server ends the address with it.
func NumberIn(url string) int64 {
	number, _ := strconv.ParseInt(path.Base(url), 10, 64)
	return number
}

func (f Facts) listsCluster(name string) bool {
	return f.Settings.After != nil && staging.ListsCluster(f.Settings.After, name)
}

// awaited returns the candidate that staging holds back, or nil.
func (f Facts) awaited() *candorv1alpha1.Candidate {
	if c := imageupdate.Awaited(&f.Update.Status); f.proposal() == nil && imageupdate.IsHeldByStaging(c) && !f.IsObsolete() {
		return c
	}
	return nil
}

// awaitsCluster reports whether only Git can end the update's wait.
func (f Facts) awaitsCluster() bool {
	return f.awaited() != nil && f.Settings.After != nil && len(f.Settings.After.Clusters) > 0
}

// isQueuedBesideClusters reports whether another cluster can report a failure while the proposal waits for a limit. By its turn, that
// cluster's pull request may no longer be among the latest ones.
func (f Facts) isQueuedBesideClusters() bool {
	listsCluster := f.Settings.After != nil && len(f.Settings.After.Clusters) > 0
	hasOtherClusters := f.Cluster != "" || listsCluster || len(f.Record.OtherOutcomes) > 0
	return f.Record.Wait != nil && hasOtherClusters
}

// NextPoll returns the time when a waiting update next reads the outcomes of other clusters, or else zero. These polls are not stored,
// which would cost a write for each. They are whole PollIntervals before the stored check, so a restart does not move them.
func NextPoll(f Facts) time.Time {
	remaining := f.Record.NextCheckTime.Sub(f.Now)
	if remaining <= f.PollInterval {
		return time.Time{}
	}

	// A fault has its own delay. It also ends the wait for a limit.
	awaitsWithoutFault := f.awaitsCluster() && Condition(f.Update).Reason == f.reportRecord().Result.Reason
	if !awaitsWithoutFault && !f.isQueuedBesideClusters() {
		return time.Time{}
	}
	return f.Record.NextCheckTime.Add(-(remaining - 1).Truncate(f.PollInterval))
}

// mustReadOutcomes reports whether a pull request or a wait depends on what other clusters have written.
func (f Facts) mustReadOutcomes() bool {
	dependsOnOutcomes := f.Record.IsOpen() || f.hasOthers() || f.awaitsCluster() || f.Record.Wait != nil
	return !f.HasReadOutcomes && f.WantsOthers() && dependsOnOutcomes
}

// hasNewOutcomes reports whether the imageupdate controller has yet to see what this check has read.
func (f Facts) hasNewOutcomes() bool {
	stored := recordOf(f.Update)
	return !equality.Semantic.DeepEqual(f.Record.OtherOutcomes, stored.OtherOutcomes) || !slices.Equal(f.Record.Comparisons, stored.Comparisons)
}

// mustCompareWithStaging reports whether only the edit can show that staging's pull request changes this update's value too.
func (f Facts) mustCompareWithStaging() bool {
	c := f.awaited()
	if imageupdate.StagingStateOf(c) != candorv1alpha1.StagingMayBeShared || f.Base.Refusal != nil || Subject(f.Update) == nil {
		return false
	}
	return staging.FindComparison(&f.Record, c, c.StagingResult.URL) == nil
}

// NoteSharing returns the Record with a comparison of the edit and staging's pull request, if that is among the open ones.
func NoteSharing(f Facts, open []*forge.PullRequest) Record {
	c := f.awaited()
	comparison := candorv1alpha1.EditComparison{URL: c.StagingResult.URL, Release: rollout.IDOf(c)}
	comparison.Shared = f.hasEdit() && slices.ContainsFunc(open, func(pull *forge.PullRequest) bool {
		return URL(pull) == comparison.URL && IsBranchFor(pull.Branch, ChangeNameFor(f.Base.Name, *f.Edit, c.Version(), c.Digest))
	})

	earlier := f.Record.Comparisons
	f.Record.Comparisons = append(slices.Clone(earlier[max(len(earlier)+1-candorv1alpha1.MaxOutcomes, 0):]), comparison)
	return f.Record
}
