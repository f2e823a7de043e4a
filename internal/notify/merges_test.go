// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/match"
)

const revertPull = "https://git.example.com/pulls/31"

func planned(merger candorv1alpha1.Merger, reason candorv1alpha1.MergeReason) func(*candorv1alpha1.ImageUpdate) {
	return func(u *candorv1alpha1.ImageUpdate) {
		u.Status.PullRequest.Tag = u.Status.Proposal.Tag
		u.Status.PullRequest.MergePlan = &candorv1alpha1.MergePlan{Merger: merger, Reason: reason}
	}
}

func held(hold candorv1alpha1.MergeHold) func(*candorv1alpha1.ImageUpdate) {
	return func(u *candorv1alpha1.ImageUpdate) {
		planned("Candor", "Rules")(u)
		u.Status.PullRequest.Checks = &candorv1alpha1.PullRequestChecks{Hold: hold}
	}
}

func mergedByCandor(u *candorv1alpha1.ImageUpdate, at time.Time) {
	pr, stored := u.Status.PullRequest, metav1.NewTime(at).Rfc3339Copy()
	*u = merged(*u)
	pr.MergePlan = nil
	pr.AutomaticMerge = &candorv1alpha1.AutomaticMerge{URL: pr.URL, Version: "1.27.5", Time: stored, Confirmed: true}
	u.Status.PullRequestHistory = []candorv1alpha1.PullRequestEvent{{State: "Merged", URL: pr.URL, Version: "1.27.5", Time: stored, Automatic: true}}
}

func TestChatHearsOfCandorsPullRequestOnlyIfItNeedsAPerson(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*candorv1alpha1.ImageUpdate)
		want   string
	}{
		"a refusal":             {planned("Person", "Refused"), "yourself, because"},
		"a required review":     {held("Approval"), "Review and approve"},
		"a request for changes": {withCaveat("ChangesRequested"), "Settle the request"},
	} {
		for sink, events := range map[string][]candorv1alpha1.EventType{"all events": nil, "no digests": {"UpdateProposed"}, "only digests": {"Digest"}} {
			for _, isExploit := range []bool{false, true} {
				t.Run(fmt.Sprint(name, " with ", sink, " and an exploit: ", isExploit), func(t *testing.T) {
					s := newBusyChannel(t, withEvents(events...))
					u := s.propose("search", 7)
					planned("Candor", "Checks")(u)
					if isExploit {
						u.Status.Proposal.Urgency = candorv1alpha1.Urgency{Exploited: true, ExploitedDate: s.now.Format(time.DateOnly)}
					}

					text := s.textAfter(time.Hour)
					s.Expect(strings.Contains(text, "Candor merges "+firstPull)).To(Equal(isExploit && sink != "only digests"), text)
					planned("Candor", "Schedule")(u)
					s.Expect(s.textAfter(day)).NotTo(ContainSubstring(firstPull))

					before := u.DeepCopy()
					test.change(u)
					s.Expect(MayCauseMessage(before, u, s.now)).To(BeTrue())
					wait := time.Minute
					if sink == "only digests" {
						wait = day
					}
					text = s.textAfter(wait)
					t.Log(text)
					s.Expect(text).To(match.Substrings(firstPull, test.want))

					s.restart()
					s.Expect(s.textAfter(time.Hour)).To(BeEmpty())
					u.Status.PullRequest, u.Status.Conditions = before.Status.PullRequest, before.Status.Conditions
					s.Expect(s.textAfter(time.Hour) + s.textAfter(day)).NotTo(ContainSubstring(firstPull))
				})
			}
		}
	}
}

func TestAnotherRuleAfterTheApprovalIsNews(t *testing.T) {
	s := newBusyChannel(t)
	u := s.propose("search", 7)
	held("Approval")(u)
	s.Expect(s.textAfter(time.Hour)).To(ContainSubstring("Review and approve"))
	s.Expect(s.textAfter(day)).To(BeEmpty())

	held("Behind")(u)
	s.Expect(s.textAfter(day)).To(ContainSubstring("meet the Git server's rules"))
}

func TestAProposalBehindCandorsPullRequestsNeedsNoMessage(t *testing.T) {
	s := newBusyChannel(t)
	planned("Candor", "Schedule")(s.propose("search", 7))
	s.propose("index", 8).Status.PullRequest = &candorv1alpha1.PullRequestStatus{Wait: &candorv1alpha1.PullRequestWait{Reason: "OpenLimit"}}
	s.Expect(s.textAfter(time.Hour) + s.textAfter(day)).To(BeEmpty())

	planned("Person", "Refused")(&s.target.Updates[0])
	s.Expect(s.textAfter(time.Minute)).To(match.Substrings(firstPull, "Close or merge"))
}

func TestEachOfCandorsMergesIsInOneDigest(t *testing.T) {
	// The merge is this much later than a digest, which may not have seen it.
	for _, offset := range []time.Duration{-time.Hour, -5 * time.Minute, -time.Second, 0, time.Second, time.Hour} {
		for _, isSeen := range []bool{false, true} {
			if (isSeen && offset > 0) || (!isSeen && offset < -mergeOverlap) {
				continue
			}

			s := newBusyChannel(t)
			planned("Candor", "Schedule")(s.propose("index", 8))
			u := s.propose("search", 7)
			planned("Candor", "Due")(u)
			mergeTime := s.now.Add(day + time.Minute + offset)
			merge := func() {
				mergedByCandor(u, mergeTime)
				u.Status.State = candorv1alpha1.UpdateObsolete
			}

			if isSeen {
				merge()
			}
			text := s.textAfter(day)
			merge()
			for range 3 {
				s.restart()
				text += s.textAfter(day)
			}

			t.Log(text)
			s.Expect(text).To(match.Substrings("1 fix merged by Candor", "search 1.27.5 in team-a", "1 left to Candor"), "%v %v", offset, isSeen)
			s.Expect(strings.Count(text, firstPull)).To(Equal(1), "%v %v", offset, isSeen)
		}
	}
}

func TestADigestCountsTheMergesThatItCannotList(t *testing.T) {
	s := newBusyChannel(t)
	for i := range 30 {
		mergedByCandor(s.propose(fmt.Sprint("app-", i), i), s.now)
	}
	s.Expect(s.textAfter(day)).To(match.Substrings("30 pull requests", "And 22 more"))
}

// crashedAfterCandorsMerge returns the merge, which has no revert yet.
func crashedAfterCandorsMerge(u *candorv1alpha1.ImageUpdate) *candorv1alpha1.AutomaticMerge {
	crashed(u)
	mergedByCandor(u, noon.Add(-time.Hour))
	wentDown(&u.Status.Rollouts[0])
	return u.Status.PullRequest.AutomaticMerge
}

func TestTheAlarmForCandorsMergeGetsItsWayBackAndItsEnd(t *testing.T) {
	type update = candorv1alpha1.ImageUpdate
	recovered := func(u *update) { u.Status.Rollouts[0].State = candorv1alpha1.RolloutRunning }

	for name, test := range map[string]struct {
		revert candorv1alpha1.PullRequestState
		end    func(*update)
		want   []string
	}{
		"a recovery":                {"Open", recovered, []string{"do not revert", "Do not merge", revertPull, "no longer pauses"}},
		"a recovery after a revert": {"Merged", recovered, []string{"is about to leave it", revertPull}},
		"a revert that was deployed": {"Merged", func(u *update) {
			u.Status.Rollouts[0].EndTime = metav1.NewTime(noon)
			u.Spec.Containers = []candorv1alpha1.AffectedContainer{u.Status.Rollouts[0].Container}
		}, []string{"its outage has ended"}},
	} {
		for _, sinkType := range allSinkTypes {
			t.Run(fmt.Sprint(sinkType, " gets ", name), func(t *testing.T) {
				p := newPager(t, sinkType)
				u := p.propose("search", 7)
				m := crashedAfterCandorsMerge(u)
				p.Expect(p.hear()).To(match.Substrings("is down", "Candor merged", firstPull, "has paused its merges"))

				before := u.DeepCopy()
				m.RevertURL, m.RevertState = revertPull, candorv1alpha1.PullRequestOpen
				p.Expect(MayCauseMessage(before, u, p.now) && HasNewRevert(before, u)).To(BeTrue())
				if sinkType == candorv1alpha1.SinkAlertmanager {
					p.Expect(p.send()[0].ListAlerts()[0].Annotations).To(HaveKeyWithValue("revert", revertPull))
				} else {
					text := p.hear()
					t.Log(text)
					p.Expect(text).To(match.Substrings("To go back, merge", revertPull))
				}
				p.Expect(p.hear()).To(BeEmpty())

				m.RevertState = test.revert
				p.Expect(p.hear()).To(BeEmpty())

				u.Status.Rollouts[0].OutageTime = metav1.Time{}
				test.end(u)
				text := p.hear()
				t.Log(text)
				p.Expect(text).To(match.Substrings(test.want...))
				p.Expect(p.hear()).To(BeEmpty())
				p.Expect(p.firing).To(BeEmpty())
			})
		}
	}
}

func TestOnlyTheFirstMessageAboutAnAlarmHasTheMention(t *testing.T) {
	for _, isLinkLate := range []bool{false, true} {
		p := newPager(t, candorv1alpha1.SinkSlack)
		p.target.Sink.Mention = "<!here>"
		m := crashedAfterCandorsMerge(p.propose("search", 7))

		var text string
		if isLinkLate {
			text = p.hear()
		}
		m.RevertURL, m.RevertState = revertPull, candorv1alpha1.PullRequestOpen
		text += p.hear() + p.hear()

		p.Expect(text).To(ContainSubstring(revertPull))
		p.Expect(strings.Count(text, "!here")).To(Equal(2), "in the text and in a block of one message")
	}
}
