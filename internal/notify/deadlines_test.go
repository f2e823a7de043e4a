// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/match"
)

var firstScan = noon.Add(-2 * day)

// newBacklog returns a chat sink with seven images whose first scans were some time apart.
func newBacklog(t *testing.T, pause time.Duration, change ...func(*candorv1alpha1.SignalPolicy)) *scanner {
	t.Helper()
	s := newScanner(t, sinkserver.Slack, append(change, withDeadlines)...)
	for i := range 7 {
		s.now = firstScan.Add(time.Duration(i) * pause)
		s.scan(fmt.Sprint("app", i), "CVE-1 CRITICAL", fmt.Sprintf("CVE-1%d CRITICAL lib%d", i, i/2), fmt.Sprintf("CVE-2%d HIGH lib%d", i, i))
	}
	return s
}

// deliverFrom delivers every two minutes, with a restart each time.
func (s *scanner) deliverFrom(start time.Time, period time.Duration) (announced []string) {
	for s.now = start; s.now.Before(start.Add(period)); s.restart() {
		announced = append(announced, s.deliverAfter(0)...)
	}
	return announced
}

func TestEachDeadlineOfABacklogIsOneMessage(t *testing.T) {
	s := newBacklog(t, 10*time.Minute)
	for i, age := range []time.Duration{7 * day * 4 / 5, 7 * day, 24 * day, 30 * day} {
		s.Expect(s.deliverFrom(firstScan.Add(age), 3*time.Hour)).To(HaveLen(8 - i/2))
		s.Expect(s.deliverAfter(day)).To(BeEmpty(), "nothing is left for the daily message")
		s.Expect(s.bodies).To(HaveLen(i + 1))
	}
}

func TestDeadlinesThatPassDuringAnOutageAreOneMessage(t *testing.T) {
	s := newBacklog(t, 10*time.Minute)
	for i, age := range []time.Duration{6 * day, 8 * day} {
		s.now = firstScan.Add(age)
		s.restart()
		for _, f := range s.findings[:3] {
			s.change(f, s.withDeadline)
		}
		s.Expect(s.deliver()).To(BeEmpty())
		s.Expect(s.deliverAfter(0)).To(HaveLen(8))
		s.Expect(s.bodies).To(HaveLen(i + 1))
	}
}

func TestAFindingThatCannotBeWrittenDelaysOtherDeadlinesOnlyBriefly(t *testing.T) {
	s := newBacklog(t, 10*time.Minute)
	s.now = firstScan.Add(8 * day)
	for _, f := range s.findings[1:] {
		s.change(f, s.withDeadline)
	}
	s.Expect(s.deliver()).To(BeEmpty())
	s.now = s.now.Add(maxStormDelay)
	s.Expect(s.deliver()).To(HaveLen(7))
	s.Expect(s.deliverAfter(time.Hour)).To(ConsistOf("CVE-10 Overdue"))
}

func TestAnOverdueBacklogIsListedByImage(t *testing.T) {
	s := newBacklog(t, time.Minute, withEvents("Overdue"))
	s.deliverFrom(firstScan.Add(7*day), time.Hour)
	s.Expect(s.bodies).To(HaveLen(1))
	s.Expect(s.lastText()).To(match.Substrings("8 vulnerabilities are overdue in 7 images. Was due 2026-03-06.",
		"shop/app0:1.0 in 1 workload: CVE-10, CVE-1.", "And 2 more images.", "kubectl candor top --overdue -n team-a"))
}

func TestWaitingDeadlinesDelayNoNewsAndLoseNothing(t *testing.T) {
	s := newBacklog(t, 10*time.Minute, withEvents("Overdue", "NewEntries"))
	s.deliverFrom(firstScan.Add(6*day), time.Minute)
	s.Expect(s.deliverFrom(firstScan.Add(7*day), 15*time.Minute)).To(BeEmpty())
	s.scan("app0", "CVE-1 CRITICAL", "CVE-10 CRITICAL lib0", "CVE-3 HIGH")
	s.Expect(s.deliver()).To(Equal([]string{"CVE-3 New"}))
	s.Expect(s.deliverFrom(s.now, time.Hour)).To(And(HaveLen(8), ContainElement("CVE-10 Overdue")))
}

func TestADeadlineWaitsForOthersForAtMostTwoHours(t *testing.T) {
	s := newBacklog(t, 50*time.Minute, withEvents("Overdue"))
	s.Expect(s.deliverFrom(firstScan.Add(7*day), 2*time.Hour)).To(ContainElement("CVE-10 Overdue"))
	s.Expect(s.deliverFrom(s.now, 4*time.Hour)).To(ContainElement("CVE-16 Overdue"))
}
