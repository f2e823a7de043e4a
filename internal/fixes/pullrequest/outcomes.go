// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/fixes/staging"
)

// Between clusters, a pull request carries the outcome of its update. A named cluster marks its own pull requests, and writes a line into
// the description of each merged one. Only its author and the users with write access can edit that, but another tool can copy a
// stranger's release notes into it. An outcome therefore has one of the pull request's commits, which such notes cannot know.
//
// Other versions of Candor read these markers, so they can only gain fields at the end.

var (
	// updateLine has the cluster, the release, and a staging.SourceHash or anySource.
	updateLine = regexp.MustCompile(`(?m)^<!-- candor update ([\w.-]{1,253}) (\w{1,64}) (\w+)[^>]*-->`)
	// outcomeLine has the cluster, the release, the state, its time and the commit. The sentence for people follows in the same paragraph.
	outcomeLine = regexp.MustCompile(`(?m)^<!-- candor outcome ([\w.-]{1,253}) (\w{1,64}) (\w{1,64}) (-?\d+) (\w+)[^>]*-->(?:\r?\n.*)?(?:\r?\n)*`)
)

// ownBranch matches the end of a result of ChangeName or NthBranch.
var ownBranch = regexp.MustCompile(`-[0-9a-f]{10}(-\d+)?$`)

// anySource marks an edit of a file that other environments can use.
const anySource = "any"

// updateMarker is empty for a cluster without a name.
func (d Description) updateMarker() string {
	if d.Cluster == "" {
		return ""
	}
	source := staging.SourceHash(d.Update)
	if ChangesOtherEnvironments(d.Edit, d.Origin) {
		source = anySource
	}
	return fmt.Sprintf("<!-- candor update %s %s %s -->\n\n", staging.NameOf(d.Cluster), rollout.IDOf(d.Update.Status.Offer()), source)
}

// WithOutcome returns the description of a merged pull request with a cluster's outcome at its start, in the place of an earlier one.
func WithOutcome(pull *forge.PullRequest, outcome candorv1alpha1.ClusterOutcome) string {
	body := outcomeLine.ReplaceAllStringFunc(pull.Body, func(line string) string {
		if outcomeLine.FindStringSubmatch(line)[1] == outcome.Cluster {
			return ""
		}
		return line
	})

	commit := cmp.Or(pull.MergeCommit, pull.Commit) // a server that has a MergeCommit can list another Commit later
	return fmt.Sprintf("<!-- candor outcome %s %s %s %d %s -->\n**In cluster %s, %s.**\n\n%s",
		outcome.Cluster, outcome.Release, outcome.State, outcome.Time.Unix(), commit, code(outcome.Cluster), describeOutcome(outcome), body)
}

// HasOutcome reports whether another ImageUpdate or an earlier check has written an outcome's state.
func HasOutcome(pull *forge.PullRequest, outcome candorv1alpha1.ClusterOutcome) bool {
	return slices.ContainsFunc(listWritten(pull), func(o candorv1alpha1.ClusterOutcome) bool {
		return o.Cluster == outcome.Cluster && o.State == outcome.State
	})
}

// ListLostOutcomes returns the outcomes that this cluster has written, but that their pull requests lack. Each edit replaces the whole
// description, so another cluster can undo one. A pull request that is not among pulls counts as unchanged.
func ListLostOutcomes(own []candorv1alpha1.OwnOutcome, pulls []*forge.PullRequest) []candorv1alpha1.ClusterOutcome {
	var lost []candorv1alpha1.ClusterOutcome
	for _, outcome := range own {
		lacksIt := func(pull *forge.PullRequest) bool {
			return URL(pull) == outcome.URL && !HasOutcome(pull, outcome.ClusterOutcome)
		}
		if IsWritten(outcome) && slices.ContainsFunc(pulls, lacksIt) {
			lost = append(lost, outcome.ClusterOutcome)
		}
	}
	return lost
}

// IsWritten is false for a merged pull request that has yet to get its first outcome.
func IsWritten(outcome candorv1alpha1.OwnOutcome) bool {
	return outcome.State != candorv1alpha1.StagingPending
}

func describeOutcome(outcome candorv1alpha1.ClusterOutcome) string {
	when := outcome.Time.UTC().Format(imageupdate.MinuteLayout)
	switch outcome.State {
	case candorv1alpha1.StagingRunning:
		return "all Pods were ready with this update at " + when
	case candorv1alpha1.StagingFailed:
		return "this update has failed at " + when
	case candorv1alpha1.StagingTakenBack:
		return "this update was taken back"
	case candorv1alpha1.StagingDown:
		return "a workload is down with this update"
	default:
		return "this update has no result now"
	}
}

func listWritten(pull *forge.PullRequest) []candorv1alpha1.ClusterOutcome {
	var outcomes []candorv1alpha1.ClusterOutcome
	for _, match := range outcomeLine.FindAllStringSubmatch(pull.Body, -1) {
		seconds, err := strconv.ParseInt(match[4], 10, 64)
		isUndated := seconds <= 0 && match[3] == string(candorv1alpha1.StagingRunning)
		isCopied := match[5] != pull.Commit && match[5] != pull.MergeCommit
		if err != nil || isUndated || isCopied || pull.State != forge.Merged {
			continue
		}
		outcome := candorv1alpha1.ClusterOutcome{Cluster: match[1], Release: match[2], State: candorv1alpha1.StagingState(match[3])}
		if seconds > 0 {
			outcome.Time = metav1.Unix(seconds, 0)
		}
		outcomes = append(outcomes, outcome)
	}
	return outcomes
}

// KeepMarkers returns a pull request with only the text that ListOutcomes reads, or nil if it has none.
func KeepMarkers(pull *forge.PullRequest) *forge.PullRequest {
	markers := slices.Concat(outcomeLine.FindAllString(pull.Body, -1), updateLine.FindAllString(pull.Body, 1))
	if len(markers) == 0 || (pull.State == forge.Closed && IsClosedBody(pull.Body)) { // Candor has withdrawn it
		return nil
	}
	kept := *pull
	kept.Body = strings.Join(markers, "\n")
	return &kept
}

// ListOutcomes returns what some pull requests show about the updates of other clusters than the named one.
func ListOutcomes(u *candorv1alpha1.ImageUpdate, pulls []*forge.PullRequest, cluster string) []candorv1alpha1.ClusterOutcome {
	var all []candorv1alpha1.ClusterOutcome
	for _, pull := range pulls {
		outcomes := listWritten(pull)
		// Gitea forgets the name of a deleted branch. A merge without an outcome only adds a link, so a copied marker can do no harm.
		isOwn := ownBranch.MatchString(pull.Branch) || pull.State == forge.Merged
		if match := updateLine.FindStringSubmatch(pull.Body); match != nil && isOwn {
			opened := candorv1alpha1.ClusterOutcome{Cluster: match[1], Release: match[2], State: candorv1alpha1.StagingPending}
			switch {
			case pull.State == forge.Closed:
				opened.State = candorv1alpha1.StagingDeclined
			case pull.State == forge.Merged: // its cluster may never report
				opened.State = candorv1alpha1.StagingUnknown
			case match[3] == anySource, match[3] == staging.SourceHash(u):
				opened.State = candorv1alpha1.StagingMayBeShared
			}
			if !slices.ContainsFunc(outcomes, func(o candorv1alpha1.ClusterOutcome) bool { return o.Cluster == opened.Cluster }) {
				outcomes = append(outcomes, opened)
			}
		}

		for _, outcome := range outcomes {
			outcome.URL = URL(pull)
			if outcome.Cluster != staging.NameOf(cluster) {
				all = append(all, outcome)
			}
		}
	}
	return all
}

// NoteOutcomes returns the Record with what some pull requests show. It keeps the unfinished ones only for a staging cluster, so that an
// update that waits for none is not written for them.
func NoteOutcomes(f Facts, pulls []*forge.PullRequest) Record {
	read := slices.DeleteFunc(ListOutcomes(f.Update, pulls, f.Cluster), func(o candorv1alpha1.ClusterOutcome) bool {
		isStaging := f.Settings.After != nil && staging.ListsCluster(f.Settings.After, o.Cluster)
		isKnown := slices.ContainsFunc(f.Record.OtherOutcomes, func(stored candorv1alpha1.ClusterOutcome) bool { return stored.URL == o.URL })
		return !isStaging && !isKnown && !rollout.IsResult(o)
	})
	f.Record.OtherOutcomes = staging.WithRead(f.Update, f.Record.OtherOutcomes, read)
	return f.Record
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
	return f.Record.Wait != nil && (f.Cluster != "" || listsCluster || len(f.Record.OtherOutcomes) > 0)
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
	return !f.HasReadOutcomes && f.WantsOthers() && (f.Record.IsOpen() || f.hasOthers() || f.awaitsCluster() || f.Record.Wait != nil)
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
