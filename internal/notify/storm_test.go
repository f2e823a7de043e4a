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
	"github.com/candor-dev/candor/test/support/bodies"
)

func TestOneCVEInManyWorkloadsIsOneMessageInEveryFormat(t *testing.T) {
	workloads := 5000
	if testing.Short() {
		workloads = maxEvents + 1
	}
	for format, sink := range bodies.Sinks {
		t.Run(string(format), func(t *testing.T) {
			messages := rescan(workloads, knownEntries()[:1], append(knownEntries()[:1], zlibCVE)).deliver(sink)
			NewWithT(t).Expect(messages).To(HaveLen(1))
			NewWithT(t).Expect(messages[0].Events).To(HaveLen(workloads))
		})
	}
}

func TestMessageWaitsForTheEndOfAStorm(t *testing.T) {
	for name, test := range map[string]struct {
		findings       int
		oldest, newest time.Duration
		wantMessages   int
	}{
		"a few changes":             {5, time.Minute, time.Second, 1},
		"a storm":                   {100, 2 * time.Minute, time.Second, 0},
		"a storm that has ended":    {100, 2 * time.Minute, 30 * time.Second, 1},
		"a storm that does not end": {100, 5 * time.Minute, time.Second, 1},
	} {
		t.Run(name, func(t *testing.T) {
			findings := []*candorv1alpha1.Finding{newFinding("first", "HIGH", withLastChange(test.oldest))}
			for i := range test.findings {
				findings = append(findings, newFinding(fmt.Sprint("f", i), "HIGH", withLastChange(test.newest)))
			}
			messages, wait := messagesAndWait(newTarget().Plan(findings, noon))
			NewWithT(t).Expect(messages).To(HaveLen(test.wantMessages))
			NewWithT(t).Expect(wait).To(BeNumerically("<=", 30*time.Second))
		})
	}
}

func TestChatWaitsForTheEndOfAStormOfFindingsThatReopenWithoutAReport(t *testing.T) {
	for isUnscanned, wantMessages := range map[bool]int{true: 0, false: 1} {
		s := newScanner(t, sinkserver.Slack)
		for i := range 60 { // The manager reaches one Finding in a second.
			name, entry := fmt.Sprint("web-", i), fmt.Sprintf("CVE-%d HIGH", i)
			s.summarize(name, entry)
			s.now = s.now.Add(time.Second)
			s.scan(name, entry+" exploited").Spec.Tracking.Unscanned = isUnscanned
		}

		s.Expect(s.target.Plan(s.findings, s.now).Messages).To(HaveLen(wantMessages))
		s.Expect(s.deliver()).To(HaveLen(60))
		s.Expect(s.bodies).To(HaveLen(1))
	}
}

func TestStormIsNotSplitByAFindingWhoseStatusIsBehind(t *testing.T) {
	g, w := NewWithT(t), rescan(100, knownEntries(), append(knownEntries(), zlibCVE))
	fingerprint := w.findings[99].Status.Fingerprint
	w.findings[99].Status.Fingerprint = "outdated"
	g.Expect(w.deliver(bodies.Sinks[sinkserver.Webhook])).To(BeEmpty())
	w.findings[99].Status.Fingerprint = fingerprint
	g.Expect(w.deliver(bodies.Sinks[sinkserver.Webhook])).To(HaveLen(1))
}

func TestOwnersSinkWaitsForTheEndOfAStormAmongAllOwners(t *testing.T) {
	for name, test := range map[string]struct {
		others       int
		own, theirs  time.Duration
		wantMessages int
	}{
		"a few changes":             {5, time.Minute, time.Second, 1},
		"a storm":                   {100, time.Minute, time.Second, 0},
		"a storm that has ended":    {100, time.Minute, 30 * time.Second, 1},
		"a storm that does not end": {100, 5 * time.Minute, time.Second, 1},
	} {
		t.Run(name, func(t *testing.T) {
			findings := []*candorv1alpha1.Finding{newFinding("own", "HIGH", withLastChange(test.own), ownedBy("blue"))}
			for i := range test.others {
				findings = append(findings, newFinding(fmt.Sprint("f", i), "HIGH", withLastChange(test.theirs), ownedBy("red")))
			}
			messages, wait := messagesAndWait(newTarget(forOwners("blue")).Plan(findings, noon))
			NewWithT(t).Expect(messages).To(HaveLen(test.wantMessages))
			NewWithT(t).Expect(wait).To(BeNumerically("<=", 30*time.Second))
		})
	}
}
