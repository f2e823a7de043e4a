// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"net/url"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// changedSource changes the Snapshot of a fakeSource.
type changedSource struct {
	fakeSource
	change func(*Snapshot)
}

func (s *changedSource) Read(ctx context.Context, progress func(int)) (*Snapshot, error) {
	snapshot, err := s.fakeSource.Read(ctx, progress)
	s.change(snapshot)
	return snapshot, err
}

// renderChanged returns a page, and what an export lists as missing, for a Snapshot that has one Finding before the change.
func renderChanged(t *testing.T, change func(*Snapshot), path string, query url.Values) (content string, missing []string) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		export, err := NewExport(t.Context(), &changedSource{fakeSource{findings: 1}, change}, time.Time{}, time.Time{})
		g.Expect(err).NotTo(HaveOccurred())
		_, html, err := renderPage(t.Context(), path, query, export.view.states, time.Now())
		g.Expect(err).NotTo(HaveOccurred())
		content, missing = string(html), export.Missing
	})
	return content, missing
}

func TestUnreadPoliciesAreNotShownAsNoDeadlines(t *testing.T) {
	g := NewWithT(t)
	claims := []string{"Overdue<strong>0<", "No deadline", "spec.deadlines"}
	complete, _ := renderChanged(t, func(*Snapshot) {}, "", url.Values{})
	for name, change := range map[string]func(*Snapshot){
		"SignalPolicy": func(s *Snapshot) { s.LacksPolicies = true },
		"ClusterSignalPolicy": func(s *Snapshot) {
			s.Findings[0].Status.ClusterPolicies, s.Findings[0].Status.DueTime = []string{"default"}, metav1.Now()
		},
	} {
		overview, missing := renderChanged(t, change, "", url.Values{})
		for _, claim := range claims {
			g.Expect(complete).To(ContainSubstring(claim))
			g.Expect(overview).NotTo(ContainSubstring(claim), name)
		}
		g.Expect(missing).To(ContainElement(MatchRegexp(`read.*, so .*deadline`)), name)
		detail, _ := renderChanged(t, change, "vulnerability", url.Values{"id": {"CVE-2026-90000"}})
		g.Expect([]string{overview, detail}).To(HaveEach(ContainSubstring("Overdue<strong>Unknown<")), name)
	}
}

func TestUnreadImageUpdatesAreNotShownAsNone(t *testing.T) {
	for want, gaps := range map[string][]Gap{">None<": nil, ">None could be read<": {{TopicUpdates, "Forbidden."}}} {
		content, _ := renderChanged(t, func(s *Snapshot) {
			s.Gaps, s.Findings[0].Spec.Evidence.Artifact = gaps, candorv1alpha1.Artifact{Repository: "app", Tag: "1"}
		}, "images", url.Values{})
		NewWithT(t).Expect(content).To(ContainSubstring(want))
	}
}

func TestAnEmptyNamespaceIsNotBlamedOnTheScanner(t *testing.T) {
	g := NewWithT(t)
	content, missing := renderChanged(t, func(s *Snapshot) { s.Namespace, s.Findings = "typo", nil }, "", url.Values{})
	g.Expect(content).To(And(ContainSubstring("No Findings in test (namespace typo)"), Not(ContainSubstring("ClusterSignalPolicy"))))
	g.Expect(missing).To(And(ContainElement(MatchRegexp("namespace typo.*add -A")), Not(ContainElement(ContainSubstring("scanner")))))
}

func TestASearchWithoutResultsLinksToAllStates(t *testing.T) {
	g := NewWithT(t)
	resolve := func(s *Snapshot) {
		s.Findings[0].Spec.Observed, s.Findings[0].Status.VerificationOutcome = candorv1alpha1.OutcomeResolved, candorv1alpha1.OutcomeResolved
	}
	content, _ := renderChanged(t, resolve, "vulnerabilities", url.Values{"q": {"90000"}})
	g.Expect(content).To(ContainSubstring(`href="./vulnerabilities?q=90000&amp;state=all"`))
	content, _ = renderChanged(t, resolve, "vulnerabilities", url.Values{"q": {"90000"}, "state": {"all"}})
	g.Expect(content).To(ContainSubstring("CVE-2026-90000"))
}
