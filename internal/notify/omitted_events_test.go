// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/match"
)

// newDigestChannel returns a sink for the workloads api and web that lists Digest and the given events.
func newDigestChannel(t *testing.T, entries []string, events ...candorv1alpha1.EventType) *scanner {
	s := newChannel(t, entries, withEvents(append(events, candorv1alpha1.EventDigest)...))
	s.target.DigestInterval = day
	return s
}

// nextDigest checks that nothing is sent at once, and returns what the next digest names.
func (s *scanner) nextDigest() []string {
	sent := len(s.bodies)
	s.ExpectWithOffset(1, s.deliver()).To(BeEmpty())
	s.ExpectWithOffset(1, s.bodies).To(HaveLen(sent))
	s.restart()
	return s.deliverAfter(day)
}

func TestADigestNamesEachOmittedChangeOnce(t *testing.T) {
	s := newDigestChannel(t, []string{backlog})
	s.scan("api", backlog, "CVE-1 HIGH unfixed", "CVE-2 CRITICAL exploited curl")
	s.Expect(s.nextDigest()).To(Equal([]string{"CVE-2 New", "CVE-1 New"}))
	s.Expect(s.lastText()).To(And(
		HavePrefix("prod: Digest for team-a: 2 vulnerabilities (1 CRITICAL, 1 exploited) new; 3 open vulnerabilities (2 CRITICAL, 1 exploited)\n"),
		ContainSubstring("Changes (see also kubectl candor new -n team-a)\n\nCRITICAL curl: CVE-2 (known exploits) is new in 1 workload."),
	))
	s.scan("web", backlog, "CVE-1 HIGH unfixed")
	s.Expect(s.nextDigest()).To(Equal([]string{"CVE-1 Reached"}))
	s.scan("web", backlog, "CVE-1 HIGH")
	s.Expect(s.nextDigest()).To(Equal([]string{"CVE-1 FixAvailable"}))
	s.release("web", backlog)
	s.Expect(s.nextDigest()).To(Equal([]string{"CVE-1 FixedInSome"}))
	s.release("api", backlog)
	s.Expect(s.nextDigest()).To(ConsistOf("CVE-1 Fixed", "CVE-2 Fixed"))
	s.release("api", backlog, "CVE-1 HIGH")
	s.Expect(s.nextDigest()).To(Equal([]string{"CVE-1 Returned"}))
	writes := s.writes
	s.Expect(s.nextDigest()).To(BeEmpty())
	s.Expect(s.writes).To(Equal(writes))
}

func TestADigestNamesTheNewIDAmongTheKnownOnesOfANewWorkload(t *testing.T) {
	s := newDigestChannel(t, []string{backlog})
	s.scan("shop", backlog, "CVE-1 HIGH")
	s.scan("web", backlog, "CVE-1 HIGH")
	s.Expect(s.nextDigest()).To(ConsistOf("CVE-1 New", "CVE-0 Reached"))
	s.Expect(s.lastText()).To(ContainSubstring("CVE-1 is new in 2 workloads"))
}

func TestKnownIDsDoNotDisplaceANewOneInADigest(t *testing.T) {
	s := newDigestChannel(t, []string{backlog})
	entries := []string{backlog}
	for i := range 12 {
		entries = append(entries, fmt.Sprintf("CVE-1%d CRITICAL package%d", i, i))
	}
	s.summarize("shop", entries...)
	s.scan("web", append(entries, "CVE-2 HIGH")...)
	s.nextDigest()
	s.Expect(s.lastText()).To(And(HavePrefix("prod: Digest for team-a: CVE-2 (HIGH) new; "), ContainSubstring("team-a)\n\nHIGH zlib: CVE-2 is new")))
}

func TestADeletedJobDoesNotMakeAnIDKnown(t *testing.T) {
	s := newDigestChannel(t, []string{backlog})
	s.scan("build", "CVE-1 HIGH")
	s.deliver()
	s.remove("build")
	s.scan("web", backlog, "CVE-1 HIGH")
	s.Expect(s.nextDigest()).To(Equal([]string{"CVE-1 New"}))
}

func TestADigestNamesTheNewIDOfANightlyJobOnce(t *testing.T) {
	s := newDigestChannel(t, []string{backlog})
	for night, want := range [][]string{{"CVE-1 New"}, nil, nil} {
		name := fmt.Sprint("build-", night)
		s.scan(name, backlog, "CVE-1 CRITICAL exploited")
		s.deliver()
		s.remove(name)
		s.Expect(s.nextDigest()).To(Equal(want), name)
	}
	s.Expect(s.bodies[0]).To(ContainSubstring("since deleted"))
}

func TestADigestAfterAnOutageNamesWhatHappenedMeanwhile(t *testing.T) {
	s := newDigestChannel(t, []string{backlog})
	s.nextDigest()
	s.scan("api", backlog, "CVE-1 HIGH")
	s.Expect(s.deliverAfter(3 * day)).To(Equal([]string{"CVE-1 New"}))
	s.Expect(s.bodies).To(HaveLen(1))
}

func TestAChangeThatADigestCannotSeeYetIsInTheNextOne(t *testing.T) {
	s := newDigestChannel(t, []string{backlog})
	s.nextDigest()
	now := s.now
	s.now = s.target.Policy.Status.Sinks[0].LastDigestTime.Add(-time.Second)
	s.scan("api", backlog, "CVE-1 HIGH")
	s.now = now
	s.Expect(s.nextDigest()).To(Equal([]string{"CVE-1 New"}))
}

func TestADigestOmitsWhatTheSinkHasReceivedAtOnce(t *testing.T) {
	s := newDigestChannel(t, []string{backlog, "CVE-1 HIGH", "CVE-2 HIGH"}, candorv1alpha1.EventExploited, candorv1alpha1.EventCreated)
	s.scan("api", backlog, "CVE-1 HIGH exploited", "CVE-2 CRITICAL", "CVE-3 HIGH")
	s.scan("shop", "CVE-4 HIGH")
	s.Expect(s.deliver()).To(ConsistOf("CVE-1 Exploited", "CVE-4 New"))
	s.scan("web", backlog, "CVE-1 HIGH", "CVE-2 HIGH", "CVE-4 HIGH")
	s.Expect(s.nextDigest()).To(ConsistOf("CVE-2 Escalated", "CVE-3 New", "CVE-4 Reached"))
}

func TestADigestNamesEachDeadlineOnce(t *testing.T) {
	s := newChannel(t, []string{backlog}, withEvents(candorv1alpha1.EventDigest), withDeadlines)
	s.target.DigestInterval = day
	var named []string
	for range 10 {
		named = append(named, s.deliverAfter(day)...)
	}
	s.Expect(named).To(Equal([]string{"CVE-0 DueSoon", "CVE-0 Overdue"}))
}

func TestADigestNamesANewExposedSecretOnce(t *testing.T) {
	s := newScanner(t, sinkserver.Slack, aboutSecrets, withEvents(candorv1alpha1.EventDigest))
	s.target.DigestInterval = day
	s.scan("web", "token CRITICAL check")
	s.Expect(s.nextDigest()).To(Equal([]string{"web Created", "token New"}))
	s.Expect(s.lastText()).To(match.Substrings("token (CRITICAL) new", "Changes", "Title of token"))
	s.Expect(s.nextDigest()).To(BeEmpty())
	s.scan("api", "key HIGH check")
	s.release("web")
	parts := s.target.Plan(s.findings, s.now.Add(day)).Messages[0].Split()
	s.Expect(parts).To(HaveExactElements(HaveField("Events", BeEmpty()), HaveField("Events", HaveLen(2))))
	s.Expect(parts[1].StatesAfterDelivery()).To(HaveLen(2))
	s.Expect(parts[1].Split()).To(HaveLen(2))
}

func TestAnUpgradeNamesNothingThatEarlierDigestsHaveCounted(t *testing.T) {
	s := newDigestChannel(t, []string{backlog, "CVE-1 HIGH"})
	s.release("api", backlog, "CVE-2 HIGH")
	s.scan("shop", "CVE-3 HIGH")
	s.now = s.now.Add(30 * day)
	s.target.Policy.Status.Sinks[0].LastDigestTime = metav1.NewTime(s.now.Add(-time.Hour))
	s.Expect(s.nextDigest()).To(BeEmpty())
	s.Expect(s.writes).To(BeZero())
	s.scan("shop", "CVE-3 HIGH", "CVE-4 HIGH")
	s.scan("web", backlog, "CVE-1 HIGH", "CVE-3 HIGH")
	s.Expect(s.nextDigest()).To(ConsistOf("CVE-4 New", "CVE-3 Reached"))
}

func TestTheFixOfAnIDThatOnlyItsExploitSelectsIsAnnounced(t *testing.T) {
	forChatAndPrograms(t, func(s *scanner) {
		s.summarize("web", backlog, "CVE-1 MEDIUM exploited")
		s.release("web", backlog)
		s.expect("CVE-1 Fixed", "CVE-1 Fixed")
	}, withEvents("Resolved", "EntriesFixed"), func(p *candorv1alpha1.SignalPolicy) { p.Spec.ExploitedMinSeverity = "LOW" })
}
