// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
)

func TestNewsHasTheAdviceForImagesWithoutAProposal(t *testing.T) {
	const advice = "Rebuild <!channel>."
	for name, test := range map[string]struct {
		entries []string
		change  func(*candorv1alpha1.ImageUpdate)
		want    int
	}{
		"a fix":             {entries: []string{"CVE-1 HIGH"}, want: 1},
		"two packages":      {entries: []string{"CVE-1 HIGH", "CVE-2 HIGH curl"}, want: 1},
		"no fix":            {entries: []string{"CVE-1 HIGH unfixed"}},
		"a proposal":        {entries: []string{"CVE-1 HIGH"}, change: func(u *candorv1alpha1.ImageUpdate) { u.Status.Proposal = &candorv1alpha1.Candidate{} }},
		"a running scan":    {entries: []string{"CVE-1 HIGH"}, change: func(u *candorv1alpha1.ImageUpdate) { u.Status.Advice = nil }},
		"outdated advice":   {entries: []string{"CVE-1 HIGH"}, change: func(u *candorv1alpha1.ImageUpdate) { u.Status.Advice.Action = "AwaitFix" }},
		"another namespace": {entries: []string{"CVE-1 HIGH"}, change: func(u *candorv1alpha1.ImageUpdate) { u.Namespace = "other" }},
		"an earlier image":  {entries: []string{"CVE-1 HIGH"}, change: func(u *candorv1alpha1.ImageUpdate) { u.Spec.Image.Digest = "sha256:old" }},
		"its own resource":  {entries: []string{"CVE-1 HIGH"}, change: func(u *candorv1alpha1.ImageUpdate) { u.Status.Advice.Action = "ChangeResource" }, want: 1},
		"another workload's resource": {entries: []string{"CVE-1 HIGH"}, change: func(u *candorv1alpha1.ImageUpdate) {
			u.Status.Advice.Action = "ChangeResource"
			u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Finding: "web"}, {Finding: "api"}}
		}},
		"another workload": {entries: []string{"CVE-1 HIGH"}, change: func(u *candorv1alpha1.ImageUpdate) { u.Spec.Containers[0].Finding = "web" }},
	} {
		t.Run(name, func(t *testing.T) {
			s := newChannel(t, []string{backlog})
			f := s.scan("api", append(test.entries, backlog)...)
			var u candorv1alpha1.ImageUpdate
			u.Namespace, u.Spec.Image = f.Namespace, f.Spec.Evidence.Artifact
			u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Finding: f.Name}}
			u.Status.Advice = &candorv1alpha1.Advice{Action: candorv1alpha1.AdviceRebuild, Message: advice}
			if test.change != nil {
				test.change(&u)
			}
			messages := s.target.Plan(s.findings, s.now.Add(time.Hour)).Messages
			AddAdvice(messages, []candorv1alpha1.ImageUpdate{u}, s.findings)
			s.Expect(messages).To(HaveLen(1))
			request, err := messages[0].Request()
			s.Expect(err).NotTo(HaveOccurred())
			var body struct{ Text string }
			s.Expect(json.Unmarshal(request.Body, &body)).To(Succeed())
			s.Expect(body.Text).To(And(ContainSubstring("CVE-1"), Not(ContainSubstring("<!channel>"))))
			s.Expect(strings.Count(body.Text, "Next step for `shop/api:1.0`: `Rebuild ")).To(Equal(test.want))
			s.Expect(strings.Count(body.Text, "Next step")).To(Equal(1), "without advice, the command is the step")
			s.Expect(body.Text).To(HaveSuffix("`kubectl candor fix api -n team-a`"))
		})
	}
}

func TestTheCommandNamesAFindingThatHasTheNamedID(t *testing.T) {
	s := newChannel(t, []string{backlog})
	s.scan("api", backlog, "CVE-1 HIGH")
	s.scan("web", backlog, "CVE-2 HIGH")
	s.deliver()

	s.Expect(s.lastText()).To(And(ContainSubstring("CVE-2, CVE-1 are new"),
		HaveSuffix("remove CVE-2, run kubectl candor fix web -n team-a")))
}

func TestADeadlineLinksThePullRequestThatWouldMeetIt(t *testing.T) {
	backlogOf := []string{"CVE-3 CRITICAL", "CVE-4 CRITICAL curl", "CVE-5 CRITICAL xz", "CVE-6 CRITICAL bash"}

	for name, test := range map[string]struct {
		entries  []string
		caveat   candorv1alpha1.Caveat
		isLinked bool
	}{
		"one package":               {entries: backlogOf[:1], isLinked: true},
		"a backlog":                 {entries: backlogOf, isLinked: true},
		"an ID that it leaves":      {entries: backlogOf[1:2]},
		"a pull request that fails": {entries: backlogOf[:1], caveat: candorv1alpha1.CaveatChecksFailed},
	} {
		s := newScanner(t, sinkserver.Slack, withDeadlines)
		u := withPullRequest(s.summarize("web", test.entries...), 7)
		u.Status.PullRequest.Caveat = test.caveat
		s.target.setUpdates(u)
		s.deliver()
		s.deliverAfter(4 * day)

		text := s.textAfter(2 * day)
		s.Expect(text).To(ContainSubstring("overdue in team-a"), name)
		s.Expect(strings.Contains(text, "Next step for shop/web:1.0: Merge "+firstPull)).To(Equal(test.isLinked), name+": "+text)
	}
}
