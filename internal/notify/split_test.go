// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
)

// splitUntil returns the parts of m that a sink accepts.
func splitUntil(m Message, accepts func(Message) bool) []Message {
	if accepts(m) {
		return []Message{m}
	}

	var parts []Message
	for _, half := range m.Split() {
		parts = append(parts, splitUntil(half, accepts)...)
	}
	return parts
}

func TestASinkWithASmallLimitGetsEachPullRequestOnce(t *testing.T) {
	const pullRequests, namespaces, discordLimit = 18, 3, 2000
	g, now := NewWithT(t), time.Unix(1_800_000_000, 0)

	var updates []candorv1alpha1.ImageUpdate
	var links []string
	for i := range pullRequests {
		url := fmt.Sprint("https://git.example.com/shop/deployments/pull/", i)
		links = append(links, url)

		for k := range namespaces {
			u := newProposal(fmt.Sprint(k, "-", i), now.Add(-time.Hour))
			u.Spec.Image.Repository = fmt.Sprint("app-", i)
			u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{
				State: "Open", URL: url, Judgments: []candorv1alpha1.PullRequestJudgment{{URL: url, Version: "1.27.5", Objection: "None"}},
			}
			updates = append(updates, u)
		}
	}

	whole := updateMessages(newUpdateTarget("Slack", now), updates, now)[0]
	parts := splitUntil(whole, func(m Message) bool { return len(bodies.Slack(m.Message).Text) <= discordLimit })

	server := sinkserver.Start(sinkserver.Options{})
	defer server.Close()
	g.Expect(bodies.Post(t, server, sinkserver.Slack, parts)).To(BeEmpty())

	var received []string
	keys := sets.New(whole.Key)
	for _, request := range server.Requests() {
		received = append(received, request.Links...)
		keys.Insert(request.Key())
	}
	g.Expect(received).To(ConsistOf(links))
	g.Expect(keys).To(HaveLen(len(parts)+1), "each part has a key of its own")

	singles := splitUntil(whole, func(m Message) bool { return len(m.Updates) == 1 })
	g.Expect(singles).To(HaveLen(len(updates)), "even the updates of one pull request can be divided")
	g.Expect(singles[0].Split()).To(BeEmpty())
}

func TestADividedPlanKeepsTheEndOfALongAction(t *testing.T) {
	s := newScanner(t, sinkserver.Slack, waitingFor(0))
	u := withPullRequest(s.summarize("search", "CVE-3 HIGH"), 7)
	u.Status.PullRequest = nil
	u.Status.Advice = &candorv1alpha1.Advice{Action: candorv1alpha1.AdviceChangeResource, Message: strings.Repeat("A cause. ", 40) + "The remedy."}
	s.target.setUpdates(u)

	steps := s.target.Plan(s.findings, s.now).Messages[0].Split()[1]
	s.Expect(bodies.ChatText(steps.Message)).To(ContainSubstring("The remedy."))
}

func TestADividedDigestWithEventsKeepsItsSteps(t *testing.T) {
	g := NewWithT(t)
	digest := Message{pending: make([]pendingEvent, 2)}
	digest.Kind, digest.Events, digest.Steps = sinkformat.KindDigest, make([]sinkformat.Event, 2), make([]sinkformat.Todo, 2)

	var steps, events int
	for _, part := range splitUntil(digest, func(m Message) bool { return len(m.Steps)+len(m.Events) == 1 }) {
		isDigest := part.Kind == sinkformat.KindDigest
		g.Expect(isDigest).To(Equal(len(part.Steps) == 1), "only a digest prints steps")
		steps, events = steps+len(part.Steps), events+len(part.pending)
	}
	g.Expect([]int{steps, events}).To(HaveEach(2))
}

func TestAStepThatIsTooLongForDiscordIsShortened(t *testing.T) {
	const url = "https://git.example.com/shop/deployments/pull/7"
	now := time.Unix(1_800_000_000, 0)
	filler := strings.Repeat("A cause. ", 105)

	u := newProposal("web", now.Add(-time.Hour))
	list := updateMessages(newUpdateTarget("Slack", now), []candorv1alpha1.ImageUpdate{u}, now)[0]

	u.Status.Advice = &candorv1alpha1.Advice{Action: candorv1alpha1.AdviceChangeResource, Message: "The advice. " + filler}
	u.Status.Conditions = []metav1.Condition{{Type: "PullRequest", Reason: "RenderFailed", Message: filler + "The remedy."}}
	step := nextstep.Of(&u)
	step.PullRequest = url
	list.Updates[0].Step = step

	digest := list
	digest.Kind = sinkformat.KindDigest
	digest.Updates = nil
	digest.Digest = &sinkformat.Digest{}
	digest.Steps = []sinkformat.Todo{{Update: &step}}

	g := NewWithT(t)
	for _, whole := range []Message{list, digest} {
		parts := splitUntil(whole, func(m Message) bool { return utf8.RuneCountInString(bodies.Slack(m.Message).Text) <= 2000 })
		g.Expect(parts).To(HaveLen(1))

		short := parts[0]
		for _, text := range []string{"The advice.", "The remedy.", "<" + url + ">", "This message is shortened."} {
			g.Expect(bodies.Slack(short.Message).Text).To(ContainSubstring(text))
		}
		g.Expect(short.Key).NotTo(Equal(whole.Key))
		g.Expect(short.Split()).To(BeEmpty())
	}
}
