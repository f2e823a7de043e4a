// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/match"
)

func withManualSync(u candorv1alpha1.ImageUpdate) candorv1alpha1.ImageUpdate {
	obstacle := &candorv1alpha1.Obstacle{Cause: "ManualSync", Kind: "Application", Namespace: "argocd", Name: "web"}
	u.Status.Origin = &candorv1alpha1.Origin{Obstacle: obstacle}
	return u
}

func merged(u candorv1alpha1.ImageUpdate) candorv1alpha1.ImageUpdate {
	u.Status.NotifiedDigests, u.Status.PullRequest.State = nil, candorv1alpha1.PullRequestMerged
	u.Status.Conditions = append(u.Status.Conditions, metav1.Condition{
		Type: candorv1alpha1.ConditionPullRequest, Reason: candorv1alpha1.ReasonPullRequestMerged,
		Message: "Pull request " + u.Status.PullRequest.URL + " was merged.",
	})
	return u
}

func TestAProposalHasTheDeployersWarningAndTheLink(t *testing.T) {
	s := newChannel(t, []string{backlog})
	u := withManualSync(withPullRequest(s.finding("web"), 7))
	u.Status.NotifiedDigests = nil
	s.target.setUpdates(u)
	s.deliver()
	s.Expect(s.lastText()).To(match.Substrings("argocd app sync argocd/web", "Merge https://git.example.com/pulls/7"))
}

func TestOnlyAMergedFixThatNeedsAPersonIsInTheDigest(t *testing.T) {
	s := newChannel(t, []string{backlog})
	s.target.DigestInterval = day
	s.target.setUpdates(
		withManualSync(merged(withPullRequest(s.summarize("search", "CVE-3 HIGH"), 7))),
		withManualSync(merged(withPullRequest(s.summarize("index", "CVE-3 HIGH"), 7))),
		merged(withPullRequest(s.summarize("cache", "CVE-3 HIGH"), 8)),
	)
	s.deliver()
	s.Expect(s.bodies).To(BeEmpty(), "a merged update is no proposal")
	s.deliverAfter(day)
	s.Expect(s.lastText()).To(And(
		HavePrefix("prod: Digest for team-a: 1 fix merged but not deployed; "),
		MatchRegexp("Needs a person: .*\nPull request https://git.example.com/pulls/7 was merged."), Not(ContainSubstring("pulls/8")),
	))
	s.Expect(strings.Count(s.lastText(), "argocd app sync argocd/web")).To(Equal(1))
}

func TestADigestCallsAnOutageNoUndeployedFix(t *testing.T) {
	s := newChannel(t, []string{backlog})
	s.target.DigestInterval = day
	u := withPullRequest(s.summarize("search", "CVE-3 HIGH"), 7)
	crashed(&u)
	wentDown(&u.Status.Rollouts[0])
	s.target.setUpdates(u)
	s.deliver()

	s.release("web")
	s.deliverAfter(day)
	s.Expect(s.lastText()).To(And(match.Substrings("Digest for team-a: 1 failed update; ", "is down"), Not(ContainSubstring("not deployed"))))
}

func TestADigestDoesNotCutOffWhatAnUpdateAdds(t *testing.T) {
	s := newChannel(t, []string{backlog})
	s.target.DigestInterval = day
	u := withPullRequest(s.finding("web"), 7)
	u.Spec.Image.Repository = strings.Repeat("long-", 40) + "name"
	u.Status.Proposal.Added = &candorv1alpha1.VulnerabilitySet{Total: 4, BySeverity: candorv1alpha1.SeverityCounts{High: 4}}
	s.target.setUpdates(u)
	s.deliverAfter(day)
	s.Expect(s.lastText()).To(And(ContainSubstring("adds 4"), ContainSubstring(nextstep.Of(&u).Summary)))
}

func TestAProgramReceivesNoHashesOfRemovedIDs(t *testing.T) {
	s := newScanner(t, sinkserver.Webhook)
	u := withPullRequest(s.summarize("web", backlog), 7)
	u.Status.NotifiedDigests, u.Status.Proposal.RemovedHashes = nil, "AAAAAAAA"
	s.target.setUpdates(u)
	s.deliver()
	s.Expect(s.bodies).To(And(Not(BeEmpty()), HaveEach(And(ContainSubstring("1.27.5"), Not(ContainSubstring("AAAAAAAA"))))))
}

func TestAStuckUpgradeOfAChartIsInTheDigestWithoutItsProposal(t *testing.T) {
	s := newChannel(t, []string{backlog})
	s.target.DigestInterval = day
	u := withManualSync(merged(withPullRequest(s.summarize("search", "CVE-3 HIGH"), 7)))
	u.Spec.Urgency = candorv1alpha1.Urgency{Count: 1, Severity: "HIGH"}
	u.Status.SetOffer(nil)
	meta.SetStatusCondition(&u.Status.Conditions, metav1.Condition{Type: "Ready", Reason: candorv1alpha1.ReasonChartNotReproduced})
	s.target.setUpdates(u)
	s.deliver()
	s.deliverAfter(day)
	s.Expect(s.lastText()).To(match.Substrings("1 fix merged but not deployed", "argocd app sync argocd/web"))
}

func TestADigestWarnsOfAnotherToolsPullRequestWithoutAProposal(t *testing.T) {
	s := newChannel(t, []string{backlog})
	s.target.DigestInterval = day
	u := withPullRequest(s.summarize("search", "CVE-3 HIGH"), 7)
	u.Status.Proposal, u.Status.Candidates = nil, []candorv1alpha1.Candidate{imageupdate.Unpublished("2.0.0")}
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{
		Others: []candorv1alpha1.OtherPullRequest{
			{URL: "https://git.example.com/pulls/8", Version: "2.0.0", PlaceHash: "confirmed"},
			{URL: "https://git.example.com/pulls/9", Version: "2.0.0", PlaceHash: "confirmed"},
		},
	}
	s.target.setUpdates(u)
	s.deliverAfter(day)
	s.Expect(strings.Count(s.lastText(), "Do not merge https://git.example.com/pulls/8")).To(Equal(1))
	s.Expect(strings.Count(s.lastText(), "Do not merge https://git.example.com/pulls/9")).To(Equal(1))
}

func TestTheReleaseThatRemovesEveryExploitReplacesTheAdviceToRebuild(t *testing.T) {
	routine := findings.Entry{ID: "CVE-1", Rank: findings.High, Fixed: "2"}
	first := findings.Entry{ID: "CVE-2", Rank: findings.High, Fixed: "2", Exploit: &candorv1alpha1.ExploitedVulnerability{}}
	second := findings.Entry{ID: "CVE-3", Rank: findings.High, Fixed: "2", Exploit: &candorv1alpha1.ExploitedVulnerability{}}
	report := func(entries ...findings.Entry) *findings.Report {
		return &findings.Report{OSFamily: "alpine", Entries: entries}
	}
	running := imageupdate.Baseline{Report: report(routine, first, second), Wanted: sets.New("CVE-1", "CVE-2", "CVE-3")}

	for name, test := range map[string]struct {
		release      *findings.Report
		needsRebuild bool
	}{
		"no exploit remains":  {report(), false},
		"one exploit remains": {report(first), true},
	} {
		s := newScanner(t, sinkserver.Slack, waitingFor(0))
		u := withPullRequest(s.summarize("web", "CVE-1 HIGH", "CVE-2 HIGH exploited", "CVE-3 HIGH exploited"), 7)
		u.Status.PullRequest = nil
		u.Status.Candidates = []candorv1alpha1.Candidate{
			running.Judge(candorv1alpha1.Candidate{Tag: "1.0.1"}, report(first, second)),
			running.Judge(candorv1alpha1.Candidate{Tag: "2.0.0", BeyondScope: true}, test.release),
		}
		u.Status.Proposal = &u.Status.Candidates[0]
		s.target.setUpdates(u)

		s.deliverAfter(day)
		sent := strings.Join(s.bodies, "\n")
		s.Expect(sent).To(match.Substrings("The update to 1.0.1 leaves CVE-3", "2.0.0"), name)
		s.Expect(strings.Contains(sent, "Update or rebuild")).To(Equal(test.needsRebuild), name)
	}
}
