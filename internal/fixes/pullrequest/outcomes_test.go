// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"cmp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

func newMerged(body string) *forge.PullRequest {
	return &forge.PullRequest{URL: "https://git.test/1", State: forge.Merged, Commit: "c0ffee", Body: body}
}

func newOutcome(cluster string, state candorv1alpha1.StagingState) candorv1alpha1.ClusterOutcome {
	outcome := candorv1alpha1.ClusterOutcome{Cluster: cluster, State: state, Release: rollout.ReleaseID("b", ""), Time: metav1.Unix(1e9, 0)}
	if state == candorv1alpha1.StagingRunning {
		outcome.Trial = candorv1alpha1.Trial{StartTime: outcome.Time, SeenTime: metav1.Unix(1e9+7200, 0)}
	}
	return outcome
}

func readStates(pull *forge.PullRequest) (states []string) {
	for _, o := range ListOutcomes(newFacts("").Update, []*forge.PullRequest{cmp.Or(KeepMarkers(pull), pull)}, "production") {
		states = append(states, o.Cluster+" "+string(o.State))
	}
	return states
}

func TestADescriptionHasTheLatestOutcomeOfEachCluster(t *testing.T) {
	g, pull := NewWithT(t), newMerged("Update web\n\nRelease notes")
	for _, outcome := range []candorv1alpha1.ClusterOutcome{
		newOutcome("staging", candorv1alpha1.StagingFailed), newOutcome("lab", candorv1alpha1.StagingFailed), newOutcome("production", candorv1alpha1.StagingFailed),
		newOutcome("staging", candorv1alpha1.StagingRunning),
	} {
		pull.Body = strings.ReplaceAll(strings.ReplaceAll(WithOutcome(pull, outcome), "\r\n", "\n"), "\n", "\r\n") // as after an edit in a browser
		g.Expect(HasOutcome(pull, outcome)).To(BeTrue())
	}

	g.Expect(readStates(pull)).To(ConsistOf("staging Running", "lab Failed"))
	g.Expect(strings.Count(pull.Body, "In cluster")).To(Equal(3))
	g.Expect(pull.Body).To(HaveSuffix("\r\n\r\nUpdate web\r\n\r\nRelease notes"))
}

func TestTheMarkerOfAnOutcomeStaysReadable(t *testing.T) {
	g := NewWithT(t)
	g.Expect(WithOutcome(newMerged("Text"), newOutcome("staging", candorv1alpha1.StagingRunning))).To(Equal(
		"<!-- candor outcome staging 1e57b933b0a78203 Running 1000000000 c0ffee 1000007200 -->\n" +
			"**In cluster `staging`, all Pods were ready with this update at 2001-09-09 01:46 UTC, and have worked for 2 hours.**\n\nText"))
	g.Expect(readStates(newMerged("<!-- candor outcome staging 1 Failed 1 c0ffee later=field -->"))).To(ConsistOf("staging Failed"))
}

func TestAGroupHasAnOutcomeForEachReleaseAndSource(t *testing.T) {
	web := newOutcome("staging", candorv1alpha1.StagingRunning)
	web.SourceHash = "01"
	api, otherTeam := web, web
	api.Release, otherTeam.SourceHash = "0a", "02"

	pull := newMerged("")
	for _, outcome := range []candorv1alpha1.ClusterOutcome{newOutcome("staging", candorv1alpha1.StagingFailed), web, api, otherTeam, web} {
		pull.Body = WithOutcome(pull, outcome)
	}
	NewWithT(t).Expect(listWritten(pull)).To(ConsistOf(web, api, otherTeam))
}

func TestAMarkerCarriesTheWholeOutcome(t *testing.T) {
	g := NewWithT(t)
	renewed := newOutcome("staging", candorv1alpha1.StagingRunning)
	renewed.OwnerHash, renewed.SourceHash, renewed.NameHashes, renewed.ImageHashes = "01", "02", "03,04", "05,06"
	interrupted := renewed
	interrupted.Left = true
	interrupted.Time, interrupted.Trial = metav1.Time{}, candorv1alpha1.Trial{Interrupted: true}

	for _, outcome := range []candorv1alpha1.ClusterOutcome{renewed, interrupted} {
		g.Expect(listWritten(newMerged(WithOutcome(newMerged(""), outcome)))).To(ConsistOf(outcome))
	}

	old := newMerged("<!-- candor outcome staging 1 Running 1000000000 c0ffee -->")
	g.Expect(listWritten(old)).To(ConsistOf(HaveField("Trial", candorv1alpha1.Trial{StartTime: renewed.Time, SeenTime: renewed.Time})))
	g.Expect(HasOutcome(old, renewed)).To(BeFalse())

	oversized := newMerged("<!-- candor outcome staging 1 Failed 99999999999999 c0ffee 0 owner=" + strings.Repeat("a", 65) + " -->")
	g.Expect(listWritten(oversized)).To(ConsistOf(candorv1alpha1.ClusterOutcome{Cluster: "staging", Release: "1", State: candorv1alpha1.StagingFailed}))
}

func TestAnOutcomeCountsOnlyInTheMergedPullRequestThatItWasWrittenFor(t *testing.T) {
	g := NewWithT(t)
	body := WithOutcome(newMerged(""), newOutcome("staging", candorv1alpha1.StagingRunning))

	copied, unmerged := newMerged(body), newMerged(body)
	copied.Commit = "other"
	unmerged.State = forge.Closed
	g.Expect(readStates(copied)).To(BeEmpty())
	g.Expect(readStates(unmerged)).To(BeEmpty())
	g.Expect(readStates(newMerged("Quoted: " + body))).To(BeEmpty())
}

func TestAnOutcomeIsLostIfItsPullRequestShowsAnotherOrNone(t *testing.T) {
	const pending, running, failed = candorv1alpha1.StagingPending, candorv1alpha1.StagingRunning, candorv1alpha1.StagingFailed
	for name, c := range map[string]struct {
		written candorv1alpha1.StagingState
		url     string
		shown   candorv1alpha1.ClusterOutcome
		isLost  bool
	}{
		"the same outcome":            {failed, "https://git.test/1", newOutcome("staging", failed), false},
		"an earlier outcome":          {failed, "https://git.test/1", newOutcome("staging", running), true},
		"only another cluster's":      {failed, "https://git.test/1", newOutcome("lab", failed), true},
		"no outcome was written yet":  {pending, "https://git.test/1", newOutcome("lab", failed), false},
		"a pull request that is gone": {failed, "https://git.test/2", newOutcome("lab", failed), false},
	} {
		own := candorv1alpha1.OwnOutcome{ClusterOutcome: newOutcome("staging", c.written)}
		own.URL = c.url
		pull := newMerged(WithOutcome(newMerged(""), c.shown))

		lost := ListLostOutcomes([]candorv1alpha1.OwnOutcome{own}, []*forge.PullRequest{pull})
		isLost := len(lost) > 0
		NewWithT(t).Expect(isLost).To(Equal(c.isLost), name)
	}
}

func TestAnOutcomeOutlastsALaterBranchOfTheSameName(t *testing.T) {
	pull := newMerged("")
	pull.MergeCommit = "decaf"
	pull.Body = WithOutcome(pull, newOutcome("staging", candorv1alpha1.StagingFailed))

	pull.Commit = "later"
	NewWithT(t).Expect(readStates(pull)).To(ConsistOf("staging Failed"))
}

func TestAPullRequestOfANamedClusterShowsWhatAnUpdateWaitsFor(t *testing.T) {
	u := newFacts("").Update
	u.Status.Origin = &candorv1alpha1.Origin{Path: "staging"}
	for state, want := range map[forge.State]string{forge.Open: "Pending", forge.Merged: "Unknown", forge.Closed: "Declined"} {
		pull := &forge.PullRequest{State: state, Branch: newFacts("").Record.Branch, Body: Body(Description{Update: u, Cluster: "staging"})}
		NewWithT(t).Expect(readStates(pull)).To(ConsistOf("staging " + want))
	}

	deleted := &forge.PullRequest{State: forge.Merged, Branch: "refs/pull/1/head", Body: Body(Description{Update: u, Cluster: "staging"})}
	NewWithT(t).Expect(readStates(deleted)).To(ConsistOf("staging Unknown"), "Gitea's name for a deleted branch")
}

func TestTheNamespacesOfOneReleaseShareAnAttempt(t *testing.T) {
	g, operating := NewWithT(t), &candorv1alpha1.OperatingPolicy{}
	operating.Spec.PullRequestRateLimit = &candorv1alpha1.PullRequestBudget{MaxPullRequests: 2}
	reserve := func(namespace, digest, id string) *Wait {
		f := newFacts("")
		f.Update.Namespace, f.Update.Status.Proposal.Digest = namespace, digest
		return Reserve(operating, f.Settings, f.Update, id, imageupdate.PriorityRoutine, f.Now)
	}

	g.Expect(reserve("a-staging", "a", "1")).To(BeNil())
	g.Expect(reserve("b-staging", "b", "2")).To(BeNil())
	g.Expect(reserve("a-production", "a", "3")).To(BeNil())
	g.Expect(reserve("c-staging", "c", "4")).NotTo(BeNil())
	g.Expect(reserve("a-production", "a", "5")).NotTo(BeNil(), "a replacement counts again")
}

func TestAQueuedUpdatePollsOnlyIfItKnowsOfOtherClusters(t *testing.T) {
	for name, c := range map[string]struct {
		change change
		polls  bool
	}{
		"a cluster on its own":   {func(*Facts) {}, false},
		"a cluster with a name":  {func(f *Facts) { f.Cluster = "production" }, true},
		"a staging cluster":      {func(f *Facts) { f.Settings.After = &candorv1alpha1.Staging{Clusters: []string{"staging"}} }, true},
		"an outcome of another":  {func(f *Facts) { f.Record.OtherOutcomes = make([]candorv1alpha1.ClusterOutcome, 1) }, true},
		"a name without a queue": {func(f *Facts) { f.Cluster, f.Record.Wait = "production", nil }, false},
	} {
		f := newFacts("")
		f.Record.Wait = &candorv1alpha1.PullRequestWait{Reason: candorv1alpha1.WaitBudget}
		f.Record.NextCheckTime = metav1.NewTime(f.Now.Add(5 * f.PollInterval))
		c.change(&f)

		NewWithT(t).Expect(!NextPoll(f).IsZero()).To(Equal(c.polls), name)
	}
}
