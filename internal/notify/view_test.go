// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"encoding/json"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
)

// backlog keeps a Finding CRITICAL, so that other IDs cause no event about the Finding as a whole.
const backlog = "CVE-0 CRITICAL libc6"

func onlyCritical(p *candorv1alpha1.SignalPolicy) { p.Spec.Sinks[0].MinSeverity = "CRITICAL" }

// summarize scans a workload before the sink's summary.
func (s *scanner) summarize(name string, entries ...string) *candorv1alpha1.Finding {
	now := s.now
	s.now = noon.Add(-2 * day)
	f := s.scan(name, entries...)
	s.now = now
	return f
}

func TestAFixThatIsPublishedWhileTheRatingIsLoweredIsAnnounced(t *testing.T) {
	forChatAndPrograms(t, func(s *scanner) {
		s.summarize("web", backlog, "CVE-1 CRITICAL unfixed")
		s.scan("web", backlog, "CVE-1 HIGH unfixed")
		s.expect("", "")
		s.scan("web", backlog, "CVE-1 HIGH")
		s.expect("CVE-1 FixAvailable", "CVE-1 FixAvailable")
		s.scan("web", backlog, "CVE-1 CRITICAL")
		s.expect("", "")
	}, onlyCritical)
}

func TestAnIDThatBlinksDuringAnOutageIsAnnouncedOnce(t *testing.T) {
	for name, blinked := range map[string][]string{"missing": nil, "lowered": {"CVE-1 HIGH"}} {
		t.Run(name, func(t *testing.T) {
			forChatAndPrograms(t, func(s *scanner) {
				s.summarize("web", backlog)
				s.scan("web", backlog, "CVE-1 CRITICAL")
				s.now = s.now.Add(time.Hour)
				s.scan("web", append(blinked, backlog, "CVE-2 CRITICAL")...)
				s.Expect(s.deliver()).To(ConsistOf("CVE-1 New", "CVE-2 New"))
				s.scan("web", backlog, "CVE-1 CRITICAL", "CVE-2 CRITICAL")
				s.expect("", "")
			}, onlyCritical)
		})
	}
}

func TestTheSummaryCountsAnIDThatIsLowered(t *testing.T) {
	forChatAndPrograms(t, func(s *scanner) {
		s.summarize("web", "CVE-1 CRITICAL")
		s.target.Policy.Status.Sinks = []candorv1alpha1.SinkStatus{{Name: "hook"}}
		s.scan("web", "CVE-1 HIGH")
		s.expect("", "")
		s.Expect(s.bodies).To(HaveExactElements(Or(ContainSubstring("1 open (1 critical,"), ContainSubstring(`"CRITICAL":1`))))
	}, onlyCritical)
}

func TestATeamsPolicyHidesNothingFromAnotherPolicy(t *testing.T) {
	teamPolicy := func(change func(*candorv1alpha1.SignalPolicySpec)) []candorv1alpha1.SignalPolicy {
		p := candorv1alpha1.SignalPolicy{Spec: candorv1alpha1.SignalPolicySpec{Providers: []string{"trivy"}}}
		change(&p.Spec)
		return []candorv1alpha1.SignalPolicy{p}
	}
	t.Run("an unrated ID is rated", func(t *testing.T) {
		forChatAndPrograms(t, func(s *scanner) {
			s.others = teamPolicy(func(p *candorv1alpha1.SignalPolicySpec) { p.UnknownSeverity = "CRITICAL" })
			s.summarize("web", backlog)
			s.scan("web", backlog, "CVE-1 UNKNOWN")
			s.expect("", "")
			s.scan("web", backlog, "CVE-1 CRITICAL")
			s.expect("CVE-1 New", "CVE-1 New")
		})
	})
	t.Run("an ID gets its fix", func(t *testing.T) {
		forChatAndPrograms(t, func(s *scanner) {
			s.others = teamPolicy(func(*candorv1alpha1.SignalPolicySpec) {})
			s.summarize("web", backlog)
			s.scan("web", backlog, "CVE-1 CRITICAL unfixed")
			s.expect("", "")
			s.scan("web", backlog, "CVE-1 CRITICAL")
			s.expect("CVE-1 New", "CVE-1 New")
		}, withEvents("Created", "NewEntries"), func(p *candorv1alpha1.SignalPolicy) { p.Spec.IgnoreUnfixed = true })
	})
	t.Run("a lower minimum selects an ID that was lowered long ago", func(t *testing.T) {
		forChatAndPrograms(t, func(s *scanner) {
			s.summarize("web", backlog, "CVE-1 CRITICAL")
			s.scan("web", backlog, "CVE-1 MEDIUM")
			s.deliverAfter(10 * day)
			s.others = teamPolicy(func(p *candorv1alpha1.SignalPolicySpec) { p.MinSeverity = "MEDIUM" })
			s.scan("web", backlog, "CVE-1 MEDIUM")
			s.expect("", "")
			s.scan("web", backlog, "CVE-1 CRITICAL")
			s.expect("CVE-1 New", "CVE-1 New")
		})
	})
}

func TestAnOwnerThatIsCorrectedWithinTheWindowIsAnnounced(t *testing.T) {
	test := func(s *scanner) {
		f := s.summarize("web", backlog)
		ownedBy("payments")(f)
		for _, owner := range []string{"billng", "billing"} {
			reassign(f, owner, s.now)
			s.change(f)
		}
		s.expect("CVE-0 New", "web Created")
		s.Expect(s.bodies).To(HaveExactElements(ContainSubstring("reassigned")))
		s.expect("", "")
	}
	forChatAndPrograms(t, test, forOwners("billng", "billing"))
	test(newScanner(t, sinkserver.Slack, forOwners("billng", "billing"), withEvents("NewEntries")))
}

func TestALostFactIsNewsAgainOnlyAfterSevenDays(t *testing.T) {
	for name, test := range map[string]struct {
		blinked       []string
		chat, program string
	}{
		"the ID":     {[]string{"CVE-2 HIGH"}, "CVE-1 New", "web Escalated, CVE-1 Returned"},
		"the rating": {[]string{"CVE-2 HIGH", "CVE-1 HIGH"}, "CVE-1 Escalated", "web Escalated, CVE-1 Escalated"},
		"the fix":    {[]string{"CVE-2 HIGH", "CVE-1 CRITICAL unfixed"}, "CVE-1 FixAvailable", "CVE-1 FixAvailable"},
	} {
		t.Run(name, func(t *testing.T) {
			forChatAndPrograms(t, func(s *scanner) {
				blink := func(d time.Duration) {
					s.scan("web", test.blinked...)
					s.Expect(append(s.deliver(), s.deliverAfter(d)...)).To(BeEmpty())
					s.scan("web", "CVE-2 HIGH", "CVE-1 CRITICAL")
				}
				s.summarize("web", "CVE-2 HIGH", "CVE-1 CRITICAL")
				for range 2 {
					blink(history.ReturnWindow - time.Hour)
					s.expect("", "")
				}
				blink(history.ReturnWindow + time.Hour)
				s.expect(test.chat, test.program)
			})
		})
	}
}

func TestARatingThatIsLoweredInTwoStepsIsHeldAfterTheSecond(t *testing.T) {
	forChatAndPrograms(t, func(s *scanner) {
		s.summarize("web", backlog, "CVE-1 CRITICAL")
		for _, severity := range []string{"HIGH", "MEDIUM", "HIGH"} {
			s.scan("web", backlog, "CVE-1 "+severity)
			s.Expect(s.deliverAfter(4 * day)).To(BeEmpty())
		}
	}, func(p *candorv1alpha1.SignalPolicy) { p.Spec.MinSeverity = "MEDIUM" })
}

// releasedHistory is a history from before ratingTimes, openedTime and exploitedTime. Its last changes are at 11:10 and 11:50.
const releasedHistory = `{"digest": "0123456789abcdef", "startTime": "2026-02-20T08:00:00Z", "changeTime": "2026-03-01T11:50:00Z", "total": 6,
"bySeverity": [
 {"severity": "CRITICAL", "open": 3, "deadlineStartTime": "2026-02-20T08:00:00Z", "changeTime": "2026-03-01T11:50:00Z"},
 {"severity": "HIGH", "open": 3, "changeTime": "2026-03-01T11:50:00Z", "fixAvailableTime": "2026-03-01T11:50:00Z"}],
"open": [
 {"ids": "CVE-1", "severity": "CRITICAL", "firstSeenTime": "2026-02-20T08:00:00Z", "change": "New", "changeTime": "2026-02-20T08:00:00Z"},
 {"ids": "CVE-2", "severity": "CRITICAL", "firstSeenTime": "2026-02-20T08:00:00Z", "change": "Escalated", "changeTime": "2026-03-01T11:10:00Z"},
 {"ids": "CVE-3", "severity": "CRITICAL", "firstSeenTime": "2026-02-20T08:00:00Z", "change": "Escalated", "changeTime": "2026-03-01T11:50:00Z"},
 {"ids": "CVE-4", "severity": "HIGH", "firstSeenTime": "2026-03-01T11:50:00Z", "change": "New", "changeTime": "2026-03-01T11:50:00Z"},
 {"ids": "CVE-5", "severity": "HIGH", "firstSeenTime": "2026-02-20T08:00:00Z", "fixAvailableTime": "2026-03-01T11:50:00Z"},
 {"ids": "CVE-6", "severity": "HIGH", "firstSeenTime": "2026-02-20T08:00:00Z", "loweredFrom": "CRITICAL", "loweredTime": "2026-02-28T08:00:00Z"}]}`

func TestAnUpgradeAnnouncesNothingAgainAndDeliversWhatWasWaiting(t *testing.T) {
	const (
		notified  = "CRITICAL/0//2026-03-01/2026-02-27!;entries=2026-03-01T11:50:00Z"
		olderIDs  = "CRITICAL/0//2026-03-01/2026-02-27!;entries=2026-03-01T11:10:00Z"
		noExploit = "CRITICAL/0///2026-02-27!;entries=2026-03-01T11:50:00Z"
		notLate   = "CRITICAL/0//2026-03-01/2026-02-27;entries=2026-03-01T11:50:00Z"
	)
	for state, want := range map[candorv1alpha1.NotifiedState]struct{ chat, program string }{
		notified:  {},
		olderIDs:  {"CVE-3 Escalated, CVE-4 New, CVE-5 FixAvailable", "CVE-3 Escalated, CVE-4 New, CVE-5 FixAvailable"},
		noExploit: {"CVE-1 Exploited", "web Exploited"},
		notLate:   {"CVE-1 Overdue, CVE-3 Overdue, CVE-2 Overdue", "web Overdue"},
	} {
		t.Run(string(state), func(t *testing.T) {
			forChatAndPrograms(t, func(s *scanner) {
				entries := []string{"CVE-1 CRITICAL exploited", "CVE-2 CRITICAL", "CVE-3 CRITICAL", "CVE-4 HIGH", "CVE-5 HIGH"}
				f, released := s.summarize("web", append(entries, "CVE-6 HIGH")...), &candorv1alpha1.History{}
				s.Expect(json.Unmarshal([]byte(releasedHistory), released)).To(Succeed())
				s.setHistory(f, released)
				s.change(f, s.withDeadline, withNotifiedState(state))
				s.expect(want.chat, want.program)
				s.scan("web", append(entries, "CVE-6 CRITICAL")...)
				s.expect("", "")
			}, withDeadlines)
		})
	}
}

func TestAnUpgradeAnnouncesNoEarlierFixInChat(t *testing.T) {
	s := newScanner(t, sinkserver.Slack)
	s.summarize("web", "CVE-1 HIGH", "CVE-2 HIGH", "CVE-3 HIGH")
	s.release("web", "CVE-1 HIGH", "CVE-2 HIGH")
	s.target.Policy.Status.Sinks[0].FixesStartTime = metav1.Time{}
	s.Expect(s.deliverAfter(time.Hour)).To(BeEmpty())
	s.Expect(s.writes).To(BeZero())
	s.release("web", "CVE-1 HIGH")
	s.Expect(s.deliver()).To(Equal([]string{"CVE-2 Fixed"}))
}

func TestAnotherIDEscalatesAFindingWhileARatingIsHeld(t *testing.T) {
	s := newScanner(t, sinkserver.Webhook, withEvents("Created", "Escalated"))
	s.scan("web", "CVE-1 CRITICAL")
	s.Expect(s.deliver()).To(Equal([]string{"web Created"}))
	s.scan("web", "CVE-1 HIGH")
	s.Expect(s.deliver()).To(BeEmpty())
	s.scan("web", "CVE-1 HIGH", "CVE-2 CRITICAL")
	s.Expect(s.deliver()).To(Equal([]string{"web Escalated"}))
	s.scan("web", "CVE-1 HIGH", "CVE-2 CRITICAL", "CVE-3 CRITICAL")
	s.Expect(s.deliver()).To(BeEmpty())
}

func TestChatReceivesAnIDThatARecreatedJobInheritsFromAnotherOwner(t *testing.T) {
	s := newScanner(t, sinkserver.Slack, forOwners("red"))
	ownedBy("red")(s.finding("run"))
	ownedBy("blue")(s.finding("web"))
	s.scan("run", "CVE-1 HIGH")
	s.remove("run")
	s.scan("web", "CVE-1 HIGH", "CVE-2 CRITICAL")
	s.Expect(s.deliver()).To(Equal([]string{"CVE-1 New"}))
	s.release("run", "CVE-1 HIGH", "CVE-2 CRITICAL")
	s.Expect(s.deliver()).To(Equal([]string{"CVE-2 New"}))
}

func TestARejectedDailyMessageIsSplitByItsLines(t *testing.T) {
	g, daily := NewWithT(t), newTarget().recipientAt(noon).newDigestMessage()
	daily.News = []sinkformat.NewsLine{{Change: sinkformat.NewsAdded}, {Change: sinkformat.NewsDeleted}}
	halves := daily.Split()
	g.Expect(halves).To(HaveExactElements(HaveField("News", daily.News[:1]), HaveField("News", daily.News[1:])))
	g.Expect(halves[0].Key).NotTo(Equal(halves[1].Key))
	g.Expect(halves[0].Split()).To(BeEmpty())
}

func TestARecreatedPolicyAnnouncesAnIDThatAppearedWithoutIt(t *testing.T) {
	for name, test := range map[string]struct{ findingAge, summaryDelay time.Duration }{
		"a young Finding": {findingAge: time.Minute},
		"a late summary":  {findingAge: day, summaryDelay: time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			forChatAndPrograms(t, func(s *scanner) {
				s.now = noon.Add(-test.findingAge)
				s.scan("web", backlog).Status.NotifiedStates = nil
				s.now = noon
				p := s.target.Policy
				p.Generation, p.CreationTimestamp, p.Status.Sinks = 1, s.time(), nil
				p.Status.Sinks = []candorv1alpha1.SinkStatus{StatusOf(p, "hook")}
				s.scan("web", backlog, "CVE-1 CRITICAL")
				s.Expect(s.deliverAfter(test.summaryDelay)).To(Equal([]string{"CVE-1 New"}))
			})
		})
	}
}
