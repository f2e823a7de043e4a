// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func newProposal(name string, at time.Time) candorv1alpha1.ImageUpdate {
	return candorv1alpha1.ImageUpdate{
		ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name, UID: types.UID(name)},
		Spec:       candorv1alpha1.ImageUpdateSpec{Image: candorv1alpha1.Artifact{Repository: "library/" + name, Tag: "1.27.1"}},
		Status: candorv1alpha1.ImageUpdateStatus{
			Conditions: []metav1.Condition{{Type: candorv1alpha1.ConditionReady, LastTransitionTime: metav1.NewTime(at)}},
			Proposal: &candorv1alpha1.Candidate{Tag: "1.27.5", Digest: "sha256:5", Removed: &candorv1alpha1.VulnerabilitySet{
				Total: 31, Exploited: 2, BySeverity: candorv1alpha1.SeverityCounts{High: 31},
			}},
		},
	}
}

func newUpdateTarget(sinkType candorv1alpha1.SinkType, now time.Time) Target {
	p := &candorv1alpha1.SignalPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "default"}}
	p.Spec.Providers, p.Status.Sinks = []string{"trivy"}, []candorv1alpha1.SinkStatus{{Name: "team", SummaryTime: metav1.NewTime(now)}}
	return Target{Policy: p, Sink: candorv1alpha1.Sink{Name: "team", Type: sinkType}, GroupingDelay: 30 * time.Second}
}

func TestEverySinkTypeReceivesTheProposal(t *testing.T) {
	g, now := NewWithT(t), time.Unix(1_800_000_000, 0)
	for _, sinkType := range []candorv1alpha1.SinkType{"Webhook", "Slack", "Teams", "Alertmanager", "CloudEvents"} {
		updates := []candorv1alpha1.ImageUpdate{newProposal("nginx", now.Add(-time.Minute)), newProposal("<!channel>", now)}
		messages := updateMessages(newUpdateTarget(sinkType, now), updates, now)
		g.Expect(messages).To(HaveLen(1))
		request, err := messages[0].Request()
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(request.Body).To(ContainSubstring("nginx 1.27.1 → 1.27.5 removes 31 vulnerabilities, 2 of them exploited, and adds none."))
		if sinkType == candorv1alpha1.SinkSlack {
			g.Expect(request.Body).NotTo(ContainSubstring("<!channel>"))
		}
	}
}

func TestProposalsWaitForOtherScansAndAreSentOnce(t *testing.T) {
	g, now := NewWithT(t), time.Unix(1_800_000_000, 0)
	target := newUpdateTarget(candorv1alpha1.SinkSlack, now)
	updates := []candorv1alpha1.ImageUpdate{newProposal("nginx", now), {Status: candorv1alpha1.ImageUpdateStatus{State: "Scanning"}}}
	countAfter := func(delay time.Duration) int {
		messages := updateMessages(target, updates, now.Add(delay))
		return len(messages)
	}
	g.Expect(countAfter(time.Minute)).To(BeZero())
	g.Expect(countAfter(maxScanDelay)).To(Equal(1))
	updates = updates[:1]
	g.Expect(countAfter(time.Second)).To(BeZero())
	g.Expect(countAfter(time.Minute)).To(Equal(1))
	target.Sink.MinSeverity = candorv1alpha1.SeverityCritical
	g.Expect(countAfter(time.Minute)).To(BeZero())
	target.Sink.MinSeverity, updates[0].Status.NotifiedDigests = "", map[string]string{"default/team": "sha256:5"}
	g.Expect(countAfter(time.Minute)).To(BeZero())
}

func (t *Target) setUpdates(updates ...candorv1alpha1.ImageUpdate) {
	t.Updates = updates
}

func updateMessages(t Target, updates []candorv1alpha1.ImageUpdate, now time.Time) []Message {
	t.setUpdates(updates...)
	return t.Plan(nil, now).Messages
}

func TestProgramsReceiveOnlyWhatTheyMayDeploy(t *testing.T) {
	g, now := NewWithT(t), time.Unix(1_800_000_000, 0)
	u := newProposal("nginx", now.Add(-time.Minute))
	sent := func(to candorv1alpha1.SinkType) []Message {
		return updateMessages(newUpdateTarget(to, now), []candorv1alpha1.ImageUpdate{u}, now)
	}
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{
		State: "Open", URL: "https://git.test/1",
		Judgments: []candorv1alpha1.PullRequestJudgment{{URL: "https://git.test/1", Version: "1.27.5", Objection: candorv1alpha1.ObjectionNone}},
	}
	g.Expect(sent("Webhook")[0].Updates[0].PullRequest).To(Equal("https://git.test/1"))
	u.Status.PullRequest.External = true
	g.Expect(sent("Webhook")[0].Updates[0].PullRequest).To(BeEmpty())

	u.Status.Proposal, u.Status.TradeOff = nil, u.Status.Proposal
	u.Status.PullRequest.Judgments[0].Objection = candorv1alpha1.ObjectionTradeOff
	g.Expect(slices.Concat(sent("Webhook"), sent("CloudEvents"))).To(BeEmpty())
	for _, readByPeople := range []candorv1alpha1.SinkType{"Slack", "Alertmanager"} {
		request, err := sent(readByPeople)[0].Request()
		g.Expect(string(request.Body), err).To(And(ContainSubstring("Needs a person"), ContainSubstring("https://git.test/1")))
	}

	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{DeclinedTags: []string{"1.27.5"}}
	g.Expect(sent("Slack")).To(BeEmpty())
}

func TestASecondOriginDoesNotRepeatAProposal(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	updates := []candorv1alpha1.ImageUpdate{newProposal("nginx", now), newProposal("nginx", now)}
	updates[0].Status.NotifiedDigests = map[string]string{"default/team": "sha256:5"}
	NewWithT(t).Expect(updateMessages(newUpdateTarget("Slack", now), updates, now.Add(time.Hour))).To(BeEmpty())
}

func TestChatReceivesTheCommandAtTheEndOfLongAdvice(t *testing.T) {
	const command = "kubectl patch installplan install-1"
	s := newChannel(t, []string{backlog})
	u := withPullRequest(s.finding("api"), 7)
	u.Status.PullRequest, u.Status.NotifiedDigests = nil, nil
	u.Status.Advice = &candorv1alpha1.Advice{Action: candorv1alpha1.AdviceApproveInstallPlan, Message: strings.Repeat("word ", 80) + command}
	now := s.time().Add(time.Hour)
	request, err := updateMessages(newUpdateTarget("Slack", now), []candorv1alpha1.ImageUpdate{u}, now)[0].Request()
	s.Expect(string(request.Body), err).To(ContainSubstring(command))

	u.Status.Proposal, s.target.DigestInterval = nil, day
	u.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionReady, Reason: candorv1alpha1.ReasonTagNotVersioned}}
	s.target.setUpdates(u)
	s.deliverAfter(day)
	s.Expect(s.lastText()).To(ContainSubstring(command))
}

func TestOnlyTheFixForANewExploitStopsWaitingForTheCheckInGit(t *testing.T) {
	g, now := NewWithT(t), time.Unix(1_800_000_000, 0)
	target, u := newUpdateTarget("Slack", now), newProposal("nginx", now)
	u.Status.Conditions = append(u.Status.Conditions, metav1.Condition{Type: "PullRequest", Reason: candorv1alpha1.ReasonNoProposal})
	updates := []candorv1alpha1.ImageUpdate{u}
	g.Expect(updateMessages(target, updates, now.Add(maxScanDelay))).To(BeEmpty())

	u.Status.Proposal.Urgency = candorv1alpha1.Urgency{Exploited: true, ExploitedDate: now.Format(time.DateOnly)}
	g.Expect(updateMessages(target, updates, now.Add(time.Minute))).To(BeEmpty())
	g.Expect(updateMessages(target, updates, now.Add(maxScanDelay))).To(HaveLen(1))
}

func TestOnlyChatReceivesAnotherToolsVersionOutsideTheScope(t *testing.T) {
	g, now := NewWithT(t), time.Unix(1_800_000_000, 0)
	u := newProposal("nginx", now.Add(-time.Minute))
	u.Spec.Containers = make([]candorv1alpha1.AffectedContainer, 1)
	u.Status.Candidates = []candorv1alpha1.Candidate{
		{Tag: "1.29.0", Digest: "sha256:9", Verdict: "Better", Removed: u.Status.Proposal.Removed}, imageupdate.Unpublished("2.0.0"),
	}
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{
		State: "Open", URL: "https://git.test/1", External: true, Tag: "1.29.0",
		Judgments: []candorv1alpha1.PullRequestJudgment{{URL: "https://git.test/1", Version: "1.29.0", Objection: candorv1alpha1.ObjectionNone}},
		Others: []candorv1alpha1.OtherPullRequest{
			{URL: "https://git.test/1", Version: "1.29.0", PlaceHash: "confirmed", Commit: "c", SingleUpdate: true},
			{URL: "https://git.test/2", Version: "2.0.0", PlaceHash: "confirmed"},
		},
	}
	body := func(to candorv1alpha1.SinkType) string {
		request, err := updateMessages(newUpdateTarget(to, now), []candorv1alpha1.ImageUpdate{u}, now)[0].Request()
		g.Expect(err).NotTo(HaveOccurred())
		return string(request.Body)
	}
	g.Expect(body("Slack")).To(MatchRegexp(`1\.29\.0.*Review and merge .*git.test/1.*Do not merge .*git.test/2`))
	g.Expect(body("Webhook")).To(And(ContainSubstring("1.27.5"), Not(ContainSubstring("1.29.0"))))

	t.Log("and not of Candor's own version after an upgrade")
	u.Status.NotifiedDigests = map[string]string{"default/team": "sha256:9"}
	u.Status.PullRequest.Judgments = nil
	g.Expect(updateMessages(newUpdateTarget("Slack", now), []candorv1alpha1.ImageUpdate{u}, now.Add(time.Hour))).To(BeEmpty())
}

func TestOnlyPeopleReceiveAProposalThatNeedsADecision(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	harmful, unversioned := newProposal("web", now), newProposal("web", now)
	harmful.Status.Proposal.Chart = &candorv1alpha1.ChartUpdate{
		Name: "web", Version: "1.0.1", Harms: []candorv1alpha1.Harm{{Type: candorv1alpha1.HarmDeleted, Kind: "Namespace", Name: "jobs"}},
	}
	unversioned.Spec.Image.Tag, unversioned.Status.Proposal.Tag = "latest", "latest"

	for warning, u := range map[string]candorv1alpha1.ImageUpdate{"deletes Namespace jobs with all its resources": harmful, "any version": unversioned} {
		g := NewWithT(t)
		messagesFor := func(sinkType candorv1alpha1.SinkType) []Message {
			return updateMessages(newUpdateTarget(sinkType, now), []candorv1alpha1.ImageUpdate{u}, now.Add(time.Hour))
		}
		for _, program := range []candorv1alpha1.SinkType{"Webhook", "CloudEvents"} {
			g.Expect(messagesFor(program)).To(BeEmpty(), "%s: %s", program, warning)
		}

		for _, sinkType := range []candorv1alpha1.SinkType{"Slack", "Alertmanager"} {
			messages := messagesFor(sinkType)
			g.Expect(messages).To(HaveLen(1), "%s: %s", sinkType, warning)
			g.Expect(messages[0].Request()).To(HaveField("Body", ContainSubstring(warning)))
		}
	}
}
