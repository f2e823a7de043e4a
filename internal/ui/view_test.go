// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"errors"
	"html"
	"net/url"
	"regexp"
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
		_, page, err := renderPage(t.Context(), path, query, export.view.states, time.Now())
		g.Expect(err).NotTo(HaveOccurred())
		content, missing = string(page), export.Missing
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

func TestAClusterThatWasNotReadIsPartOfTheBasis(t *testing.T) {
	g, now := NewWithT(t), march(9).Time
	first, err := NewExport(t.Context(), &storedSource{snapshot: Snapshot{Time: now}}, time.Time{}, time.Time{})
	g.Expect(err).NotTo(HaveOccurred())
	for _, other := range []clusterState{{context: "asia"}, {context: "asia", err: errors.New("connection refused")}} {
		states := []clusterState{first.view.states[0], other}
		_, page, err := renderPage(t.Context(), "", url.Values{}, states, now)
		g.Expect(string(page), err).To(ContainSubstring("Coverage is unknown. Cluster asia has not been read."))
		e, err := newExport(t.Context(), url.Values{}, states, time.Time{}, time.Time{}, now)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(e.describeBasis()).To(ContainSubstring("Cluster asia has not been read."))
		g.Expect(e.Missing).To(ContainElement(HavePrefix("Cluster asia")))
	}
}

// renderStored returns a page for the Findings, as a user sees it who cannot read the policies.
func renderStored(t *testing.T, address string, list ...candorv1alpha1.Finding) string {
	g, now := NewWithT(t), march(9).Time
	e, err := NewExport(t.Context(), &storedSource{snapshot: Snapshot{Time: now, Findings: list, LacksPolicies: true}}, time.Time{}, time.Time{})
	g.Expect(err).NotTo(HaveOccurred())
	target, err := url.Parse(address)
	g.Expect(err).NotTo(HaveOccurred())
	_, page, err := renderPage(t.Context(), target.Path, target.Query(), e.view.states, now)
	g.Expect(err).NotTo(HaveOccurred())
	return string(page)
}

func TestAnActionOpensTheListThatItCounts(t *testing.T) {
	g, shop, blog := NewWithT(t), newRecordedFinding("shop", "trivy", group("CVE-1 CVE-2", 5, nil)), newRecordedFinding("blog", "trivy", group("CVE-3", 5, nil))
	shop.Spec.Evidence.Top = []candorv1alpha1.Entry{
		{ID: "CVE-1", Severity: "HIGH", Package: "zlib", InstalledVersion: "1.2", FixedVersion: "1.3"},
		{ID: "CVE-2", Severity: "HIGH", Package: "zlib", InstalledVersion: "1.2"},
	}
	blog.Spec.Evidence.Top = []candorv1alpha1.Entry{{ID: "CVE-3", Severity: "HIGH", Package: "zlib", InstalledVersion: "1.2.5", FixedVersion: "1.4"}}
	links := regexp.MustCompile(`href="\./(vulnerabilities\?action=[^"]+)">([^<]+)<`).FindAllStringSubmatch(renderStored(t, "", shop, blog), -1)
	g.Expect(links).To(HaveLen(2))
	for _, link := range links {
		g.Expect(link[2]).To(Equal("1 vulnerability in 1 container"))
		g.Expect(renderStored(t, html.UnescapeString(link[1]), shop, blog)).To(And(ContainSubstring(link[2]), Not(ContainSubstring("CVE-2"))))
	}
}

func TestTheNamespaceTableDoesNotShowUnknownAsZero(t *testing.T) {
	f := newRecordedFinding("shop", "trivy", group("CVE-1", 5, nil))
	f.Status.Deadlines = nil
	NewWithT(t).Expect(renderStored(t, "", f)).To(ContainSubstring(`data-label="Overdue" class="number">Unknown<`))
}

func TestThePageOfAVulnerabilityShowsWhatWasNotSearched(t *testing.T) {
	NewWithT(t).Expect(renderStored(t, "vulnerability?id=CVE-2026-90001")).To(MatchRegexp(`may be incomplete.*Pod/erp in namespace vendor`))
}
