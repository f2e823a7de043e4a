// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/test/fakes/gitserver"
)

// webWith returns web.yaml with another version, and with the same line endings.
func webWith(version string) string { return strings.Replace(files["web.yaml"], "1.0.0", version, 1) }

func (f *fixture) openExternal(tag string) {
	f.git.Open("renovate/web", "Update web to v"+tag, map[string]string{"web.yaml": webWith(tag)})
}

// moveExternal acts as Renovate does for a newer version: it keeps the branch, and changes the title.
func (f *fixture) moveExternal(number int64, value string) {
	tag, _, _ := strings.Cut(value, "@")
	f.git.Commit("renovate/web", map[string]string{"web.yaml": webWith(value)})
	f.git.Edit(number, func(p *gitserver.PullRequest) { p.Title = "Update web to v" + tag })
}

// autoclose acts as Renovate does for a pull request that it no longer needs.
func autoclose(p *gitserver.PullRequest) { p.Title, p.State = p.Title+" - autoclosed", "closed" }

// expectComments takes a part of each comment on a pull request.
func (f *fixture) expectComments(number int, parts ...string) {
	var want []any
	for _, part := range parts {
		want = append(want, ContainSubstring(part))
	}
	f.ExpectWithOffset(1, f.git.PullRequests()[number-1].Comments).To(HaveExactElements(want...))
}

// addWithoutProposal returns an ImageUpdate whose search has found no tag within the scope.
func (f *fixture) addWithoutProposal() *candorv1alpha1.ImageUpdate {
	u := f.addUpdate("shop", "web")
	u.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchTags}
	f.judge(u)
	return u
}

func TestAVersionOutsideTheScopeIsScannedBeforeCandorOpensAPullRequest(t *testing.T) {
	f := newFixture(t)
	f.openExternal("1.2.0")
	u := f.addUpdate("shop", "web")
	f.judge(u, better("1.0.5", 0))
	f.Expect(f.expect(u, 0, "NoProposal")).To(ContainSubstring("waiting for the scan"))
	f.Expect(imageupdate.OtherVersions(&u.Status)).To(HaveExactElements("1.2.0"))
	f.judge(u, better("1.0.5", 0), better("1.2.0", 0))
	f.Expect(f.expect(u, 0, "PullRequestOpen")).To(ContainSubstring("/pull/1 "))
	f.expectComments(1, "`1.0.5` is a smaller update")
	f.judge(u, u.Status.Candidates...)
	f.Expect(u.Status.Proposal.Tag).To(Equal("1.0.5"))
	f.Expect(f.countCheck(u, "PullRequestOpen")).To(Equal(costOfOpen))

	f.git.Merge(1)
	for range 2 {
		f.expect(u, poll, "PullRequestMerged")
	}
	f.git.Commit("main", files)
	f.expect(u, poll, "PullRequestOpen")
	f.Expect(u.Status.PullRequest).To(And(HaveField("Tag", "1.0.5"), HaveField("DeclinedTags", ConsistOf("1.2.0"))))
}

func TestAVersionThatCannotBeScannedHoldsUpNoFix(t *testing.T) {
	f := newFixture(t)
	f.openExternal("1.2.0")
	u := f.addUpdate("shop", "web")
	f.expect(u, 0, "NoProposal")
	f.Expect(f.expect(u, poll, "PullRequestOpen")).To(ContainSubstring("/pull/2 "))
	f.expectComments(1)
}

func TestAnotherPullRequestCanBeTheFixForAnImageWithoutAProposal(t *testing.T) {
	f := newFixture(t)
	u := f.addWithoutProposal()
	f.expect(u, 0, "NoProposal")
	f.Expect(f.countCheck(u, "NoProposal")).To(BeZero())
	f.openExternal("1.2.0")
	f.expect(u, 6*time.Hour, "NoProposal")
	f.judge(u, better("1.2.0", 1))
	f.expect(u, 0, "PullRequestOpen")
	f.expectComments(1, "removes 2")
	f.Expect(u.Status.Proposal).To(BeNil())

	f.git.Merge(1)
	for range 2 {
		f.expect(u, poll, "PullRequestMerged")
	}
	f.git.Commit("main", files)
	f.Expect(f.expect(u, poll, "PullRequestDeclined")).To(ContainSubstring("reverted"))
}

func TestAnImageWithoutAProposalReportsNoFailedSearch(t *testing.T) {
	f := newFixture(t)
	f.git.Intercept(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) { w.WriteHeader(http.StatusNotFound) })
	u := f.addWithoutProposal()
	f.expect(u, 0, "NoProposal")
	f.Expect(f.countCheck(u, "NoProposal")).To(BeZero())
}

func TestAPullRequestForAnotherEnvironmentIsNoCandidateForLong(t *testing.T) {
	f := newFixture(t)
	f.git.Open("renovate/staging", "Update web to v1.2.0", map[string]string{"staging.txt": "web:1.2.0"})
	u := f.addWithoutProposal()
	f.expect(u, 0, "NoProposal")
	f.judge(u, rejected("1.2.0"))
	for range 2 {
		f.expect(u, day, "NoProposal")
		f.Expect(imageupdate.OtherVersions(&u.Status)).To(BeEmpty())
		f.judge(u)
		f.git.Commit("renovate/staging", map[string]string{"rebased.txt": f.clock.Now().String()})
	}
	f.expectComments(1)
}

func TestACommentFollowsItsPullRequest(t *testing.T) {
	f := newFixture(t)
	f.openExternal("1.0.5")
	u := f.openFor(better("1.0.5", 0))
	f.moveExternal(1, "1.0.5")
	f.expect(u, poll, "PullRequestOpen")
	f.expectComments(1, "web 1.0.5")

	f.moveExternal(1, "1.0.6")
	f.expect(u, poll, "NoProposal")
	f.judge(u, better("1.0.6", 0), better("1.0.5", 0))
	f.expect(u, 0, "PullRequestOpen")

	rebuilt := better("1.0.6", 0)
	rebuilt.Digest = otherDigest
	f.moveExternal(1, "1.0.6@"+otherDigest)
	f.expect(u, poll, "NoProposal")
	f.Expect(imageupdate.OtherInputs(&u.Status)).To(ContainElement(otherDigest))
	f.judge(u, rebuilt, better("1.0.5", 0))
	f.expect(u, 0, "PullRequestOpen")
	f.expectStates("open")

	f.judge(u, better("1.0.5", 0), imageupdate.Unpublished("1.0.6"))
	f.Expect(f.expect(u, 0, "PullRequestOpen")).To(ContainSubstring("/pull/2 "))
	f.expectComments(1, "web 1.0.5", "web 1.0.6", otherDigest[:19], "is not in the registry")
	f.Expect(f.countCheck(u, "PullRequestOpen")).To(Equal(costOfOpen))
}

func TestAPinnedDigestThatIsNotTheTagsGetsAWarning(t *testing.T) {
	f := newFixture(t)
	f.openExternal("1.0.5")
	f.moveExternal(1, "1.0.5@"+otherDigest)
	u := f.addUpdate("shop", "web")
	f.expect(u, 0, "NoProposal")
	for range 2 {
		f.Expect(f.expect(u, poll, "PullRequestOpen")).To(ContainSubstring("/pull/2 "))
	}
	f.expectComments(1, "Do not merge this pull request: it pins")
}

func TestAMajorVersionAndCandorsPullRequestNameEachOther(t *testing.T) {
	f := newFixture(t)
	f.openExternal("2.0.0")
	f.openFor(better("1.0.5", 0), better("2.0.0", 1))
	f.expectComments(1, f.git.URL+"/shop/deploy/pull/2 ")
	f.Expect(f.git.PullRequests()[1].Body).To(ContainSubstring("/pull/1 changes the same value"))
}

func TestCandorsPullRequestStaysUnlessALaterOneDoesMore(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0))
	f.openExternal("1.2.0")
	f.expect(u, poll, "PullRequestOpen")
	f.judge(u, better("1.0.5", 0), better("1.2.0", 0))
	f.Expect(f.expect(u, 0, "PullRequestOpen")).To(ContainSubstring("/pull/1 "))
	f.expectComments(2, "instead")

	f.judge(u, better("1.0.5", 0), better("1.2.0", 1))
	f.Expect(f.expect(u, 0, "PullRequestOpen")).To(ContainSubstring("/pull/2 "))
	f.expectStates("closed", "open")
	f.expectComments(2, "instead", "replaces Candor's earlier comments")
}

func TestAGroupWithARejectedImageIsNoFixForTheOthers(t *testing.T) {
	f := newFixture(t)
	f.openGroup()
	web, db := f.openFor(better("1.0.5", 0)), f.addUpdate("shop", "db")
	db.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchTags}
	f.judge(db, rejected("1.0.6"))
	f.expect(db, 0, "NoProposal")
	f.Expect(f.expect(web, 0, "PullRequestOpen")).To(ContainSubstring("/pull/2 "))

	t.Log("keeps the warning during a rescan")
	f.judge(db, imageupdate.WithoutVerdict(rejected("1.0.6")))
	f.expect(db, poll, "NoProposal")
	f.expect(web, 0, "PullRequestOpen")
	f.expectComments(1, "Review all changes", "has rejected `db 1.0.6`")
}

func TestAUsersRefusalCountsEvenIfCandorNeverSawThePullRequest(t *testing.T) {
	for name, test := range map[string]struct {
		end    func(*fixture)
		reason string
	}{
		"closed":     {func(f *fixture) { f.git.Close(1) }, "PullRequestDeclined"},
		"autoclosed": {func(f *fixture) { f.git.Edit(1, autoclose) }, "PullRequestOpen"},
		"reverted":   {func(f *fixture) { f.git.Merge(1); f.git.Commit("main", files) }, "PullRequestDeclined"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.openExternal("1.0.5")
			test.end(f)
			u := f.addUpdate("shop", "web")
			for range 2 {
				f.expect(u, poll, test.reason)
			}
		})
	}
}

func TestAClosedPullRequestDeclinesItsVersionUntilItIsReopened(t *testing.T) {
	f := newFixture(t)
	f.openExternal("1.0.5")
	u := f.openFor(better("1.0.5", 0))
	f.git.Close(1)
	f.expect(u, poll, "PullRequestDeclined")
	f.Expect(f.countCheck(u, "PullRequestDeclined")).To(Equal(cost{requests: 2}))
	f.git.Reopen(1)
	f.expect(u, poll, "PullRequestOpen")
	f.expectStates("open")
	f.expectComments(1, "removes")
}

func TestLongDescriptionsOnGitLabHideNoMergeRequest(t *testing.T) {
	f := newFixture(t)
	f.git = gitserver.StartGitLab(t, files)
	f.useServer("gitlab", f.git.URL)
	f.openExternal("1.0.5")
	for i := range int64(9) {
		f.git.Open(fmt.Sprint("renovate/other-", i), "Update other", nil)
		f.git.Edit(i+2, func(p *gitserver.PullRequest) { p.Body = strings.Repeat("x", 1_000_000) })
	}
	f.Expect(f.expect(f.addUpdate("shop", "web"), 0, "PullRequestOpen")).To(ContainSubstring("/merge_requests/1 "))
}

func TestAGuestsTokenOnGitLabIsNamed(t *testing.T) {
	f := newFixture(t)
	f.git = gitserver.StartGitLab(t, files)
	f.useServer("gitlab", f.git.URL)
	f.git.Intercept(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) { w.WriteHeader(http.StatusForbidden) })
	f.Expect(f.expect(f.addUpdate("shop", "web"), 0, "GitRefused")).To(ContainSubstring("role Developer"))
}

func TestAnExternalPullRequestGetsOneCommentDespiteACrash(t *testing.T) {
	edits := newEdits()
	for steps, hasCrashed := 0, true; hasCrashed; steps++ {
		f, isPublic := newCrashFixture(t, edits), steps%2 == 0
		f.edit(f.policy, func() { f.policy.Spec.GitOpsRepo.OmitVulnerabilities = &isPublic })
		f.openExternal("1.0.5")
		u := f.addUpdate("shop", "web")
		f.steps = steps
		f.reconcile(u, 0)
		hasCrashed, f.steps = f.steps == 0, -1
		f.expect(u, poll, "PullRequestOpen")
		f.expectStates("open")
		comments := f.git.PullRequests()[0].Comments
		f.Expect(comments).To(ConsistOf(ContainSubstring("Candor has checked only")))
		f.Expect(strings.Contains(comments[0], "CVE")).To(Equal(!isPublic))
	}
}

func TestAuditModeNamesAnExternalPullRequestWithoutAComment(t *testing.T) {
	f := newFixture(t)
	f.edit(f.operating, func() { f.operating.Spec.Mode = candorv1alpha1.ModeAudit })
	f.openExternal("1.0.5")
	u := f.openFor(better("1.0.5", 0))
	f.Expect(f.git.Writes()).To(BeZero())
	f.edit(f.operating, func() { f.operating.Spec.Mode = candorv1alpha1.ModeActive })
	f.expect(u, 0, "PullRequestOpen")
	f.Expect(f.git.PullRequests()).To(ConsistOf(HaveField("Comments", HaveLen(1))))
}

func TestNoWeakerPullRequestFollowsAClosedDuplicate(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0), better("1.0.4", 0))
	f.openExternal("1.0.5")
	f.git.Close(1)
	for range 2 {
		f.Expect(f.expect(u, day, "PullRequestOpen")).To(ContainSubstring("/pull/2 "))
		f.judge(u, u.Status.Candidates...)
	}
	f.git.Merge(2)
	f.expect(u, poll, "PullRequestMerged")
	f.git.Commit("main", files)
	f.openExternal("1.0.5")
	f.Expect(f.expect(u, poll, "PullRequestDeclined")).To(ContainSubstring("user reverted"))
}

func TestAClosedDuplicateLeadsToTheUsersPullRequest(t *testing.T) {
	for _, isExploited := range []bool{false, true} {
		for _, isGroup := range []bool{false, true} {
			for _, isNoticed := range []bool{false, true} {
				t.Run(fmt.Sprintf("exploited %t, group %t, noticed %t", isExploited, isGroup, isNoticed), func(t *testing.T) {
					f := newFixture(t)
					best, weaker := better("1.0.5", 2), better("1.0.4", 1)
					best.Urgency.Exploited, weaker.Urgency.Exploited = isExploited, isExploited
					u := f.openFor(best, weaker)

					changes := map[string]string{"web.yaml": webWith("1.0.5")}
					if isGroup {
						changes["notes.txt"] = "The update needs a new setting."
					}
					f.git.Open("update-web", "Update web to 1.0.5", changes)
					if isNoticed {
						f.expect(u, day, "PullRequestOpen")
					}

					f.git.Close(1)
					for range 3 {
						f.Expect(f.expect(u, day, "PullRequestOpen")).To(ContainSubstring("/pull/2 "))
						f.judge(u, u.Status.Candidates...)
					}
					f.expectStates("closed", "open")
					f.Expect(u.Status.PullRequest.DeclinedTags).To(BeEmpty())
					f.Expect(f.countCheck(u, "PullRequestOpen").renderings).To(BeZero())
				})
			}
		}
	}
}

func TestAnExternalPullRequestEndsWithItsProof(t *testing.T) {
	f := newFixture(t)
	f.openExternal("1.0.5")
	u := f.openFor(better("1.0.5", 0))
	f.judge(u, rejected("1.0.5"))
	f.expect(u, 0, "NoProposal")
	f.Expect(f.git.PullRequests()[0].Comments).To(ContainElement(ContainSubstring("rejected")))

	f.judge(u, better("1.0.5", 0))
	f.Expect(f.expect(u, 0, "PullRequestOpen")).To(ContainSubstring("/pull/1 "))
	f.git.Commit("renovate/web", map[string]string{"web.yaml": deployment("web", "web:edge")})
	f.Expect(f.expect(u, poll, "PullRequestOpen")).To(ContainSubstring("/pull/2 "))
	f.expectStates("open", "open")
	f.expectComments(1, "removes", "Do not merge", "removes", "no longer sets")
}

func TestAWaitingProposalFindsALaterExternalPullRequest(t *testing.T) {
	f := newFixture(t)
	f.setBudget(1, 7*86400)
	f.storeAttempts(1, 0)
	u := f.addUpdate("shop", "web")
	f.expect(u, 0, "PullRequestLimitReached")
	f.clock.Step(day)
	f.Expect(f.countCheck(u, "PullRequestLimitReached")).To(Equal(cost{requests: 3}), "the head, the open pull requests and the outcomes")
	f.openExternal("1.0.5")
	f.expect(u, day, "PullRequestOpen")
	f.Expect(u.Status.PullRequest).To(And(HaveField("External", true), HaveField("Wait", BeNil())))
}

func TestAnExternalPullRequestThatBecomesATradeOffGetsOneCorrection(t *testing.T) {
	f := newFixture(t)
	f.openExternal("1.0.5")
	u := f.openFor(better("1.0.5", 1))
	for exploited := range int32(2) {
		f.judge(u, tradeOff("1.0.5", exploited+1))
		f.git.Commit("main", map[string]string{"a": strings.Repeat("b", int(exploited)+1)})
		f.expect(u, poll, "PullRequestOpen")
	}
	f.Expect(f.git.PullRequests()[0].Comments).To(ConsistOf(ContainSubstring("adds none"), ContainSubstring("only if you accept")))
}

func TestAVersionCountsBeforeTheTitleNamesIt(t *testing.T) {
	f := newFixture(t)
	f.openExternal("1.0.5")
	u := f.openFor(better("1.0.5", 0))

	f.git.Commit("renovate/web", map[string]string{"web.yaml": deployment("web", "web:1.0.6")})
	f.Expect(f.expect(u, poll, "NoProposal")).To(ContainSubstring("sets 1.0.6"))
	f.judge(u, better("1.0.6", 0), better("1.0.5", 0))
	f.expect(u, 0, "PullRequestOpen")
	f.expectStates("open")
	f.expectComments(1, "web 1.0.5", "web 1.0.6")
}

func TestACommentIsFoundAfterAHundredOthers(t *testing.T) {
	f := newFixture(t)
	f.openExternal("1.0.5")
	f.git.Edit(1, func(p *gitserver.PullRequest) { p.Comments = slices.Repeat([]string{"A reply"}, 100) })
	u := f.openFor(better("1.0.5", 0))

	f.editStatus(u, func() { u.Status.PullRequest = nil })
	f.expect(u, poll, "PullRequestOpen")
	f.Expect(f.git.PullRequests()[0].Comments).To(HaveLen(101))
}
