// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
	"github.com/candor-dev/candor/test/support/match"
)

const (
	firstPull = "https://git.example.com/pulls/7"
	rejection = "Image 1.27.5 adds CVE-2024-3094 (CRITICAL, exploited)."
)

// textAfter lets time pass, and returns all that the sink receives then.
func (s *scanner) textAfter(d time.Duration) string {
	before := len(s.bodies)
	s.deliverAfter(d)

	var texts []string
	for _, body := range s.bodies[before:] {
		if s.target.Sink.Type == candorv1alpha1.SinkSlack {
			body = sinkserver.WithoutMarkup(bodies.Parse[bodies.SlackMessage]([]byte(body)).Text)
		}
		texts = append(texts, body)
	}
	return strings.Join(texts, "\n")
}

// propose adds a workload with a ready pull request that the sink has yet to receive.
func (s *scanner) propose(name string, number int) *candorv1alpha1.ImageUpdate {
	u := withPullRequest(s.summarize(name, "CVE-3 HIGH"), number)
	u.Status.NotifiedDigests = nil
	u.Status.Candidates = []candorv1alpha1.Candidate{*u.Status.Proposal}

	s.target.Updates = append(s.target.Updates, u)
	return &s.target.Updates[len(s.target.Updates)-1]
}

// newBusyChannel returns a sink whose most urgent step is an old one that nobody takes.
func newBusyChannel(t *testing.T, change ...func(*candorv1alpha1.SignalPolicy)) *scanner {
	s := newChannel(t, []string{"CVE-0 CRITICAL exploited"}, append(change, waitingFor(0))...)
	s.target.DigestInterval = day
	s.Expect(s.textAfter(0)).To(ContainSubstring("Findings in team-a"))
	return s
}

func withCaveat(caveat candorv1alpha1.Caveat) func(*candorv1alpha1.ImageUpdate) {
	return func(u *candorv1alpha1.ImageUpdate) {
		u.Status.PullRequest.Caveat = caveat
		condition := metav1.Condition{Type: "PullRequest", Status: "False", Message: "Cause: " + string(caveat)}
		meta.SetStatusCondition(&u.Status.Conditions, condition)
	}
}

func declined(u *candorv1alpha1.ImageUpdate) {
	pr := u.Status.PullRequest
	pr.State, pr.Tag, pr.DeclinedTags = candorv1alpha1.PullRequestDeclined, "1.27.5", []string{"1.27.5"}
}

func rejected(u *candorv1alpha1.ImageUpdate) {
	u.Status.Proposal, u.Status.PullRequest = nil, nil
	u.Status.Candidates[0].Verdict, u.Status.Candidates[0].Message = candorv1alpha1.VerdictRejected, rejection
}

func withoutVerdict(reason candorv1alpha1.VerdictReason) func(*candorv1alpha1.ImageUpdate) {
	return func(u *candorv1alpha1.ImageUpdate) {
		rejected(u)
		u.Status.Candidates[0].Verdict, u.Status.Candidates[0].Reason = candorv1alpha1.VerdictUnknown, reason
	}
}

func replacedByAnotherVersion(u *candorv1alpha1.ImageUpdate) {
	next := *u.Status.Proposal
	next.Tag, next.Digest = "1.28.0", "sha256:8"

	rejected(u)
	u.Status.Proposal, u.Status.Candidates = &next, append(u.Status.Candidates, next)
}

func TestASinkReceivesEachEndingOnceBesideAMoreUrgentStep(t *testing.T) {
	type update = candorv1alpha1.ImageUpdate
	const secondPull = "https://git.example.com/pulls/8"

	for name, test := range map[string]struct {
		end  func(*update)
		want []string
	}{
		"a failed check":        {withCaveat("ChecksFailed"), []string{firstPull, "ChecksFailed"}},
		"a conflict":            {withCaveat("Conflicting"), []string{firstPull, "Conflicting"}},
		"a declined fix":        {declined, []string{firstPull, "Declined"}},
		"a rejected image":      {rejected, []string{"1 proposal withdrawn", "Do not deploy search 1.27.5", rejection}},
		"another version":       {replacedByAnotherVersion, []string{"Do not deploy search 1.27.5", rejection}},
		"a merge that is stuck": {func(u *update) { *u = withManualSync(merged(*u)) }, []string{firstPull, "argocd app sync"}},
		"a replacement": {func(u *update) {
			u.Status.PullRequest.URL, u.Status.PullRequest.Judgments[0].URL = secondPull, secondPull
		}, []string{secondPull}},

		"a rollback": {func(u *update) {
			u.Status.PullRequest = nil
			u.Status.Proposal.Rollback = &candorv1alpha1.WorkloadRollback{Workload: "Deployment/search"}
		}, []string{"Declined", "Deployment/search", "deploy it yourself"}},
		"an unreadable image": {withoutVerdict("NotComparable"), []string{"Do not deploy search 1.27.5"}},

		"a suppression of all that it fixes": {func(u *update) {
			rejected(u)
			u.Status.Candidates[0].Removed, u.Status.Candidates[0].Added = &candorv1alpha1.VulnerabilitySet{}, &candorv1alpha1.VulnerabilitySet{}
		}, nil},
		"a scan that has failed":    {withoutVerdict("ScanFailed"), nil},
		"a declined routine update": {func(u *update) { declined(u); u.Status.Proposal.Removed.Exploited = 0 }, nil},
		"nothing is left to fix":    {func(u *update) { rejected(u); u.Status.State = candorv1alpha1.UpdateObsolete }, nil},
		"a scan with the same result": {func(u *update) {
			u.Status.Proposal.ScanTime = metav1.NewTime(noon.Add(day))
		}, nil},
	} {
		for sink, events := range map[string][]candorv1alpha1.EventType{
			"all events": nil, "no digests": {"NewEntries", "UpdateProposed"}, "only digests": {"Digest"},
		} {
			t.Run(name+" with "+sink, func(t *testing.T) {
				s := newBusyChannel(t, withEvents(events...))
				u := s.propose("search", 7)
				s.Expect(s.textAfter(day)).To(ContainSubstring(firstPull))
				s.Expect(s.textAfter(day)).To(BeEmpty())

				test.end(u)
				text := s.textAfter(time.Hour) + s.textAfter(day)
				if test.want == nil {
					s.Expect(text).To(BeEmpty())
				}
				for _, want := range test.want {
					s.Expect(text).To(ContainSubstring(want))
				}
				s.Expect(strings.Count(text, "Do not deploy")).To(BeNumerically("<=", 1), text)

				s.restart()
				s.Expect(s.textAfter(day)).To(BeEmpty())
			})
		}
	}
}

func TestAProposalWithoutAPullRequestIsTakenBack(t *testing.T) {
	for name, end := range map[string]func(*candorv1alpha1.ImageUpdate){"alone": rejected, "replaced": replacedByAnotherVersion} {
		s := newBusyChannel(t)
		u := s.propose("search", 7)
		u.Status.PullRequest = nil
		s.Expect(s.textAfter(time.Hour)).To(ContainSubstring("1.27.5"))
		s.Expect(s.textAfter(day)).To(BeEmpty(), "the proposal had its own message")

		end(u)
		s.Expect(s.textAfter(time.Hour)+s.textAfter(day)).To(match.Substrings("Do not deploy search 1.27.5", rejection), name)
	}
}

func TestARejectedVersionThatTheSinkNeverReceivedIsNoNews(t *testing.T) {
	s := newBusyChannel(t)
	rejected(s.propose("search", 7))
	s.Expect(s.textAfter(day)).To(BeEmpty())
}

func TestOnlyTheFirstTaskReportsThatUpdatesAreBlocked(t *testing.T) {
	g := NewWithT(t)
	f := followUp{awaitsPerson: true, isAnnounced: true}
	f.todo.Update = &nextstep.Step{State: nextstep.Blocked}
	g.Expect(f.isWorthFollowing(true)).To(BeTrue())
	g.Expect(f.isWorthFollowing(false)).To(BeFalse())

	f.todo.Update.State = nextstep.NeedsPerson
	g.Expect(f.isWorthFollowing(false)).To(BeTrue())
}

func TestProgramsReceiveNoWithdrawal(t *testing.T) {
	for _, format := range []sinkserver.Format{sinkserver.Webhook, sinkserver.CloudEvents} {
		s := newScanner(t, format)
		s.target.DigestInterval = day
		u := s.propose("search", 7)
		s.deliver()

		replacedByAnotherVersion(u)
		s.Expect(s.textAfter(day)).To(And(ContainSubstring("1.28.0"), Not(ContainSubstring("1.27.5"))))
		s.Expect(s.target.Policy.Status.Sinks[0]).To(And(HaveField("NotifiedSteps", ""), HaveField("LastOverviewTime", BeZero())))
	}
}

func TestAStepThatReturnsFromARepeatedScanIsNoChange(t *testing.T) {
	s := newBusyChannel(t)
	u := s.propose("search", 7)
	s.deliver()

	u.Status.PullRequest.Wait = &candorv1alpha1.PullRequestWait{Reason: candorv1alpha1.WaitScan}
	s.scan("api", "CVE-0 CRITICAL exploited", "CVE-1 HIGH")
	s.Expect(s.textAfter(day)).To(ContainSubstring("Digest for"))

	u.Status.PullRequest.Wait = nil
	s.Expect(s.textAfter(day)).To(BeEmpty())
}

func TestEndingsThatDoNotFitFollowInTheNextMessages(t *testing.T) {
	const total = 2*maxLinks + 1

	for name, end := range map[string]func(*candorv1alpha1.ImageUpdate){
		"Cause: ChecksFailed": withCaveat("ChecksFailed"), "Do not deploy": replacedByAnotherVersion,
	} {
		s := newBusyChannel(t)
		for i := range total {
			s.propose(fmt.Sprint("service-", i), 100+i)
		}
		s.deliver()

		for i := range s.target.Updates {
			end(&s.target.Updates[i])
		}
		text := s.textAfter(time.Hour) + s.textAfter(day)
		s.Expect(text).To(MatchRegexp(`\d more updates? ha(s|ve) changed`), name)

		text += s.textAfter(day) + s.textAfter(day)
		for i := range total {
			s.Expect(text).To(MatchRegexp(`pulls/%d|deploy service-%d 1\.27\.5`, 100+i, i), name)
		}
		s.Expect(s.textAfter(day)).To(BeEmpty(), name)
	}
}

func TestTheRecordsOfStepsFitIntoTheStatus(t *testing.T) {
	s := newBusyChannel(t)
	for i := range maxStepRecords + 80 {
		s.propose(fmt.Sprint("service-", i), 100+i)
	}
	s.deliver()

	s.Expect(len(s.target.Policy.Status.Sinks[0].NotifiedSteps)).To(BeNumerically("<=", 4096))
	s.deliverAfter(day) // The new Findings are a change.
	s.Expect(s.daysWithMessages(4)).To(BeEmpty())
}

func TestAProposalHasItsWarnings(t *testing.T) {
	s := newBusyChannel(t)
	u := s.propose("search", 7)
	u.Status.PullRequest, u.Status.Proposal.UnreadImages = nil, []string{"sidecar"}
	u.Status.Proposal.Unconfirmed = u.Status.Proposal.Removed

	s.Expect(s.textAfter(time.Hour)).To(match.Substrings("Not compared: sidecar", "Unconfirmed: the removal of"))
}

func TestALaterWarningIsAChangeButTheAgeOfAProposalIsNot(t *testing.T) {
	s := newBusyChannel(t)
	u := s.propose("search", 7)
	u.Status.PullRequest, u.Status.Proposal.ScanTime = nil, s.time()
	s.deliver()
	s.Expect(s.daysWithMessages(6)).To(BeEmpty())

	u.Status.Proposal.ScanTime = s.time()
	s.deliverAfter(day)
	s.Expect(s.textAfter(day)).To(BeEmpty())

	u.Status.Proposal.Unconfirmed = u.Status.Proposal.Removed
	s.Expect(s.textAfter(day)).To(ContainSubstring("Unconfirmed"))
}

func TestRoutineEndingsDoNotDisplaceTheFixForANewExploit(t *testing.T) {
	s := newBusyChannel(t)
	for i := range 2 * maxLinks {
		s.propose(fmt.Sprint("service-", i), 100+i)
	}
	forExploitOf(s.time().Time, s.propose("search", 7))
	s.deliver()

	for i := range 2 * maxLinks {
		withCaveat(candorv1alpha1.CaveatConflicting)(&s.target.Updates[i])
	}
	s.Expect(s.textAfter(day)).To(match.Substrings("Resolve the conflicts", firstPull))
}
