// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/test/fakes/gitserver"
)

// openGroup opens one pull request for web 1.0.5 and db 1.0.6.
func (f *fixture) openGroup() { f.pushGroup(1, "web:1.0.5", "db:1.0.6") }

func (f *fixture) young(tag string) candorv1alpha1.Candidate {
	c := better(tag, 0)
	c.MinimumAgeTime = metav1.NewTime(f.clock.Now().Add(3 * day))
	return c
}

// addSearched returns an ImageUpdate whose search has found the candidates.
func (f *fixture) addSearched(namespace, image string, candidates ...candorv1alpha1.Candidate) *candorv1alpha1.ImageUpdate {
	u := f.addUpdate(namespace, image)
	u.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchTags}
	f.judge(u, candidates...)
	return u
}

func addingHigh(c candorv1alpha1.Candidate) candorv1alpha1.Candidate {
	c.Added = &candorv1alpha1.VulnerabilitySet{
		Total: 1, BySeverity: candorv1alpha1.SeverityCounts{High: 1}, Top: []candorv1alpha1.Vulnerability{{ID: "CVE-2026-77", Severity: "HIGH"}},
	}
	return c
}

func TestAnObjectionToOneImageHoldsForItsGroup(t *testing.T) {
	for step, candidate := range map[string]func(*fixture) candorv1alpha1.Candidate{
		"Do not merge before 2026-03-04 12:00 UTC, when `db 1.0.6`": func(f *fixture) candorv1alpha1.Candidate { return f.young("1.0.6") },
		"only if you accept the vulnerabilities that `db 1.0.6`":    func(*fixture) candorv1alpha1.Candidate { return tradeOff("1.0.6", 0) },
	} {
		f := newFixture(t)
		f.openGroup()
		web, db := f.addSearched("shop", "web", better("1.0.5", 0)), f.addSearched("shop", "db", candidate(f))
		f.expect(db, 0, "PullRequestOpen")
		f.Expect(f.expect(web, 0, "PullRequestOpen")).To(ContainSubstring("/pull/2 "))
		f.Expect(nextstep.Of(web).Describe(f.clock.Now())).To(MatchRegexp(`^Merge \S+/2 \(1.0.5\)\. Do not merge \S+/1 `))

		t.Log("and during a rescan")
		f.judge(db, imageupdate.WithoutVerdict(candidate(f)))
		f.reconcile(db, poll)
		f.reconcile(web, 0)
		f.Expect(nextstep.Of(web).Others).To(ConsistOf(HaveField("IsWarning", true)))
		f.expectComments(1, step, step)

		t.Log("but no longer than the objection")
		f.judge(db, better("1.0.6", 0))
		f.reconcile(db, 0)
		f.reconcile(web, 0)
		f.Expect(nextstep.Of(web).Others).To(ConsistOf(HaveField("IsWarning", false)))
		f.expectReview(db)
	}
}

func TestAnObjectionInAnotherNamespaceHoldsUpThePullRequestWithoutASecondOne(t *testing.T) {
	f := newFixture(t)
	f.addNamespace("late")
	f.openExternal("1.0.5")
	early, late := f.addSearched("shop", "web", better("1.0.5", 0)), f.addSearched("late", "web", f.young("1.0.5"))
	f.expect(late, 0, "PullRequestOpen")
	f.expect(early, 0, "PullRequestOpen")
	f.Expect(nextstep.Of(early).State).To(Equal(nextstep.Waiting))
	for _, c := range []candorv1alpha1.Candidate{imageupdate.WithoutVerdict(f.young("1.0.5")), rejected("1.0.5")} {
		f.judge(late, c)
		f.expect(early, day, "PullRequestOpen")
		f.Expect(nextstep.Of(early).State).To(Equal(nextstep.Waiting))
	}
	f.judge(late, better("1.0.5", 0))
	f.expect(early, 0, "PullRequestOpen")
	f.Expect(nextstep.Of(early).State).To(Equal(nextstep.Ready))
	f.expectStates("open")
}

func TestAGroupWaitsForTheVerdictOnEachImage(t *testing.T) {
	f := newFixture(t)
	f.openGroup()
	web, db := f.addSearched("shop", "web", better("1.0.5", 0)), f.addSearched("shop", "db")
	f.expect(db, 0, "NoProposal")
	f.expect(web, 0, "PullRequestOpen")
	f.Expect(nextstep.Of(web).Reason).To(Equal("OtherUpdate"))
	f.expectComments(1)

	unjudged := db.DeepCopy()
	f.judge(db, better("1.0.6", 0))
	f.expect(db, 0, "PullRequestOpen")
	f.Expect(judgment.ListChangedRows(unjudged, db, f.clock.Now())).To(ContainElement(web.Status.PullRequest.URL))
	f.expect(web, 0, "PullRequestOpen")
	f.expectReview(web)
	f.expectStates("open")
}

// openBoth opens Candor's pull request for 1.0.5, and then another tool's for 1.2.0.
func (f *fixture) openBoth() *candorv1alpha1.ImageUpdate {
	u := f.openFor(better("1.0.5", 0))
	f.openExternal("1.2.0")
	f.expect(u, poll, "PullRequestOpen")
	f.judge(u, better("1.0.5", 0), better("1.2.0", 0))
	f.expect(u, 0, "PullRequestOpen")
	return u
}

func TestACommentFollowsARollout(t *testing.T) {
	f := newFixture(t)
	u := f.openBoth()
	f.git.Merge(1)
	for range 2 {
		f.expect(u, poll, "PullRequestMerged")
	}
	f.expectComments(2, "instead", "/pull/1 (`1.0.5`) was merged")

	next := f.rollOut(u, better("1.0.5", 0))
	f.moveExternal(2, "1.2.0") // a rebase
	next.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchTags}
	f.judge(next)
	f.reconcile(next, poll)
	f.judge(next, addingHigh(better("1.2.0", 0)))
	f.reconcile(next, 0)
	f.reconcile(next, poll)
	f.expectComments(2, "instead", "was merged", "CVE-2026-77")
}

func TestACommentIsRetractedIfTheRolloutEndsBetweenTwoChecks(t *testing.T) {
	f := newFixture(t)
	u := f.openBoth()
	f.git.Merge(1)
	f.rollOut(u, better("1.0.5", 0))
	f.expectComments(2, "instead", "was merged")
}

func TestACommentIsRetractedAlthoughNoRecommendedPullRequestIsOpen(t *testing.T) {
	const file = "apps/east/kustomization.yaml"
	for name, setUp := range map[string]func(*testing.T) (*fixture, *candorv1alpha1.ImageUpdate){
		"SignalPolicy": func(t *testing.T) (*fixture, *candorv1alpha1.ImageUpdate) {
			f := newFixture(t)
			f.openExternal("2.0.0")
			return f, f.addUpdate("shop", "web")
		},
		"ClusterSignalPolicy": func(t *testing.T) (*fixture, *candorv1alpha1.ImageUpdate) {
			f := newClusterFixture(t)
			f.git.Open("renovate/web", "Update web to v2.0.0", map[string]string{file: strings.Replace(overlays[file], "1.0.0", "2.0.0", 1)})
			return f, f.deploy("east", "apps/east")
		},
	} {
		t.Run(name, func(t *testing.T) {
			f, u := setUp(t)
			u.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchTags}
			f.judge(u)
			f.expect(u, 0, "NoProposal")
			f.judge(u, better("2.0.0", 0))
			f.expect(u, 0, "NoProposal")
			f.expectComments(1, "major")

			f.edit(u, func() { u.Spec.Containers = nil })
			f.judge(u)
			f.git.Intercept(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) { w.WriteHeader(http.StatusBadGateway) })
			f.expect(u, 0, "NoProposal")
			f.expectComments(1, "major")
			f.git.Intercept(nil)
			f.expect(u, poll, "NoProposal")
			f.expectComments(1, "major", "is outdated")
			f.git.Edit(1, autoclose)
			f.expect(u, poll, "NoProposal")
			f.Expect(u.Status.PullRequest).To(And(HaveField("Others", BeEmpty()), HaveField("Judgments", BeEmpty())))
			f.Expect(f.countCheck(u, "NoProposal")).To(BeZero())
		})
	}
}

func TestACommentFollowsALaterScanAndALaterMinimumAge(t *testing.T) {
	f := newFixture(t)
	f.openExternal("1.2.0")
	u := f.addSearched("shop", "web", better("1.2.0", 0))
	addsLow := better("1.2.0", 0)
	addsLow.Added = &candorv1alpha1.VulnerabilitySet{Total: 1, BySeverity: candorv1alpha1.SeverityCounts{Low: 1}}
	for _, c := range []candorv1alpha1.Candidate{better("1.2.0", 0), better("1.2.0", 1), addsLow, f.young("1.2.0"), better("1.2.0", 0)} {
		f.judge(u, c)
		f.settle(0, u)
		f.expect(u, 0, "PullRequestOpen")
	}
	f.expectComments(1, "adds none", "adds 1 vulnerability (1 low)", "Do not merge before", "Review and merge")
}

func TestADescriptionFollowsAScanAtOnce(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0))
	f.judge(u, addingHigh(better("1.0.5", 0)))
	f.reconcile(u, time.Second)
	f.Expect(f.git.PullRequests()[0].Body).To(ContainSubstring("CVE-2026-77"))

	t.Log("and one that Candor must not change costs one check")
	f.git.Edit(1, func(p *gitserver.PullRequest) { p.Title = "Mine" })
	f.judge(u, better("1.0.5", 1))
	f.expect(u, time.Second, "PullRequestLeftAlone")
	requests := f.git.Requests()
	f.reconcile(u, time.Second)
	f.Expect(f.git.Requests()).To(Equal(requests))
}

func TestPullRequestsForOtherEnvironmentsDoNotHideTheOldestOne(t *testing.T) {
	const sites = 12
	f := newFixture(t)
	f.openExternal("1.0.5")
	for i := range sites - 1 {
		name := fmt.Sprint("site-", i)
		f.git.Open("renovate/"+name, "Update web to v1.0.5 ("+name+")", map[string]string{name + ".txt": "web:1.0.5"})
	}
	u := f.openFor(better("1.0.5", 0))
	f.Expect(f.git.PullRequests()).To(HaveLen(sites))
	f.expectComments(1, "Review and merge")
	f.Expect(f.countCheck(u, "PullRequestOpen")).To(Equal(costOfOpen))
}

func TestADescriptionFollowsTheProofFromStaging(t *testing.T) {
	f := newFixture(t)
	const evidence, warning = "all Pods were ready", "Do not merge this pull request yet"
	inStaging := func(state candorv1alpha1.StagingState) candorv1alpha1.Candidate {
		c := better("1.0.5", 0)
		c.StagingResult = &candorv1alpha1.StagingResult{State: state}
		return c
	}
	u := f.openFor(inStaging(candorv1alpha1.StagingProven))
	describe := func(state candorv1alpha1.StagingState) string {
		f.judge(u, inStaging(state))
		f.reconcile(u, 0)
		return f.git.PullRequests()[0].Body
	}

	f.Expect(describe(candorv1alpha1.StagingOnTrial)).To(And(ContainSubstring(warning), Not(ContainSubstring(evidence))))
	f.Expect(describe(candorv1alpha1.StagingProven)).To(And(ContainSubstring(evidence), Not(ContainSubstring(warning))))
	f.expectStates("open")
}
