// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"errors"
	"fmt"
	"html"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/builder"
)

// changedSource changes the Snapshot of a fakeSource.
type changedSource struct {
	fakeSource
	change func(*load.Snapshot)
}

func (s *changedSource) Read(ctx context.Context, progress func(int)) (*load.Snapshot, error) {
	snapshot, err := s.fakeSource.Read(ctx, progress)
	s.change(snapshot)
	return snapshot, err
}

// renderChanged returns a page, and what an export lists as missing, for a Snapshot that has one Finding before the change.
func renderChanged(t *testing.T, change func(*load.Snapshot), path string, query url.Values) (content string, missing []string) {
	synctest.Test(t, func(t *testing.T) {
		g := NewWithT(t)
		export, err := NewExport(t.Context(), &changedSource{fakeSource{findings: 1}, change}, time.Time{}, time.Time{})
		g.Expect(err).NotTo(HaveOccurred())
		_, page, err := renderPage(t.Context(), path, query, export.view.states, time.Now())
		g.Expect(err).NotTo(HaveOccurred())
		content, missing = string(page), slices.Concat(export.Missing, export.Notes)
	})
	return content, missing
}

func TestUnreadPoliciesAreNotShownAsNoDeadlines(t *testing.T) {
	g := NewWithT(t)
	claims := []string{"Overdue<strong>0<", "No deadline", "spec.deadlines"}
	complete, _ := renderChanged(t, func(*load.Snapshot) {}, "", url.Values{})
	lacksPolicies := func(s *load.Snapshot) { s.Lacks = sets.New(load.Policies) }

	overview, missing := renderChanged(t, lacksPolicies, "", url.Values{})
	for _, claim := range claims {
		g.Expect(complete).To(ContainSubstring(claim))
		g.Expect(overview).NotTo(ContainSubstring(claim))
	}
	g.Expect(missing).To(ContainElement(MatchRegexp(`read.*, so .*deadline`)))

	detail, _ := renderChanged(t, lacksPolicies, "vulnerability", url.Values{"id": {"CVE-2026-90000"}})
	g.Expect(overview).To(ContainSubstring("Overdue<strong>Unknown<"))
	g.Expect(detail).To(ContainSubstring("Deadlines unknown"))
}

func TestUnreadImageUpdatesAreNotShownAsNone(t *testing.T) {
	content, _ := renderChanged(t, func(s *load.Snapshot) {
		s.Gaps = load.NewGaps(load.TopicUpdates, "Forbidden.")
		s.Findings[0].Spec.Evidence.Artifact = candorv1alpha1.Artifact{Repository: "app", Tag: "1"}
	}, "images", url.Values{})
	NewWithT(t).Expect(content).To(And(ContainSubstring("app:1"), ContainSubstring("Forbidden."), Not(ContainSubstring("Proposed update"))))
}

func TestAnEmptyNamespaceIsNotBlamedOnTheScanner(t *testing.T) {
	g := NewWithT(t)
	content, missing := renderChanged(t, func(s *load.Snapshot) { s.IsLimited, s.Namespaces, s.Findings = true, []string{"typo"}, nil }, "", url.Values{})
	g.Expect(content).To(And(ContainSubstring("No Findings in test (namespace typo)"), Not(ContainSubstring("ClusterSignalPolicy"))))
	g.Expect(missing).To(And(ContainElement(MatchRegexp("namespace typo.*add -A")), Not(ContainElement(ContainSubstring("scanner")))))
}

func TestASearchWithoutResultsLinksToAllStates(t *testing.T) {
	g := NewWithT(t)
	resolve := func(s *load.Snapshot) {
		s.Findings[0].Spec.Observed, s.Findings[0].Status.VerificationOutcome = candorv1alpha1.OutcomeResolved, candorv1alpha1.OutcomeResolved
	}
	content, _ := renderChanged(t, resolve, "vulnerabilities", url.Values{"q": {"90000"}})
	g.Expect(content).To(ContainSubstring(`href="./vulnerabilities?q=90000&amp;state=all"`))
	content, _ = renderChanged(t, resolve, "vulnerabilities", url.Values{"q": {"90000"}, "state": {"all"}})
	g.Expect(content).To(ContainSubstring("CVE-2026-90000"))
}

func TestAClusterThatWasNotReadIsPartOfTheBasis(t *testing.T) {
	g, now := NewWithT(t), march(9).Time
	first, err := NewExport(t.Context(), &storedSource{snapshot: load.Snapshot{Time: now}}, time.Time{}, time.Time{})
	g.Expect(err).NotTo(HaveOccurred())
	for _, other := range []clusterState{{context: "asia"}, {context: "asia", err: errors.New("connection refused")}} {
		states := []clusterState{first.view.states[0], other}
		_, page, err := renderPage(t.Context(), "", url.Values{}, states, now)
		g.Expect(string(page), err).To(ContainSubstring("Coverage is unknown. Cluster asia has not been read."))
		e, err := newExport(t.Context(), url.Values{}, states, triage.Period{}, now)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(e.describeBasis()).To(ContainSubstring("Cluster asia has not been read."))
		g.Expect(e.Missing).To(ContainElement(HavePrefix("Cluster asia")))
	}
}

// renderStored returns a page for the Findings, as a user sees it who cannot read the policies.
func renderStored(t *testing.T, address string, list ...candorv1alpha1.Finding) string {
	g, now := NewWithT(t), march(9).Time
	e, err := NewExport(t.Context(), &storedSource{snapshot: load.Snapshot{Time: now, Findings: list, Lacks: sets.New(load.Policies)}}, time.Time{}, time.Time{})
	g.Expect(err).NotTo(HaveOccurred())
	target, err := url.Parse(address)
	g.Expect(err).NotTo(HaveOccurred())
	_, page, err := renderPage(t.Context(), target.Path, target.Query(), e.view.states, now)
	g.Expect(err).NotTo(HaveOccurred())
	return string(page)
}

func TestAnActionOpensTheListThatItCounts(t *testing.T) {
	g, shop, blog := NewWithT(t), newRecordedFinding("shop", "trivy", group("CVE-1", 5, nil)), newRecordedFinding("blog", "trivy", group("CVE-3", 5, nil))
	shop.Spec.History.Open = append(shop.Spec.History.Open, group("CVE-2", 5, func(d *candorv1alpha1.EntryDates) { d.NoFix = true }))
	shop.Spec.Evidence.Top = []candorv1alpha1.Entry{
		{ID: "CVE-1", Severity: "HIGH", Package: "zlib", InstalledVersion: "1.2", FixedVersion: "1.3"},
		{ID: "CVE-2", Severity: "HIGH", Package: "zlib", InstalledVersion: "1.2"},
	}
	blog.Spec.Evidence.Top = []candorv1alpha1.Entry{{ID: "CVE-3", Severity: "HIGH", Package: "zlib", InstalledVersion: "1.2.5", FixedVersion: "1.4"}}
	links := regexp.MustCompile(`href="\./(vulnerabilities\?action=[^"]+)">([^<]+)<`).FindAllStringSubmatch(renderStored(t, "", shop, blog), -1)
	g.Expect(links).To(HaveLen(2))
	for _, link := range links {
		g.Expect(link[2]).To(Equal("1 vulnerability in 1 container"))
		g.Expect(renderStored(t, html.UnescapeString(link[1]), shop, blog)).To(And(ContainSubstring(link[2]), ContainSubstring(`id="containers"`), Not(ContainSubstring("CVE-2"))))
	}
}

func TestTheNamespaceTableDoesNotShowUnknownAsZero(t *testing.T) {
	f := newRecordedFinding("shop", "trivy", group("CVE-1", 5, nil))
	f.Status.Deadlines = nil
	NewWithT(t).Expect(renderStored(t, "", f)).To(ContainSubstring(`data-label="Overdue" class="number">Unknown<`))
}

func TestThePageOfAVulnerabilityShowsWhatWasNotSearched(t *testing.T) {
	NewWithT(t).Expect(renderStored(t, "vulnerability?id=CVE-2026-90001")).To(ContainSubstring("Show the 1 not scanned"))
}

func TestAnExceptionLinksToWhatItHides(t *testing.T) {
	hide := func(d *candorv1alpha1.EntryDates) { d.Suppressed, d.SuppressionTime = true, march(6) }
	g, f := NewWithT(t), newRecordedFinding("shop", "trivy", group("CVE-1 CVE-2", 5, hide), group("CVE-3", 5, nil))
	var resources suppression.Resources
	for name, id := range map[string]string{"first": "CVE-1", "second": "CVE-2"} {
		s := builder.Suppression("shop", name, "", func(s *candorv1alpha1.Suppression) { s.Spec.VulnerabilityIDs = []string{id} })
		s.CreationTimestamp = march(6)
		resources.Suppressions = append(resources.Suppressions, *s)
	}
	pages, err := ReadPages(t.Context(), &storedSource{snapshot: load.Snapshot{
		Time: march(9).Time, Findings: []candorv1alpha1.Finding{f}, Rules: triage.NewRuleSet(resources),
	}})
	g.Expect(err).NotTo(HaveOccurred())
	page := serve(pages, "exceptions?q=second", march(9).Time)
	link := regexp.MustCompile(`href="\./(vulnerabilities\?[^"]+)">1 vulnerability in 1 container<`).FindStringSubmatch(page)
	g.Expect(page).To(ContainSubstring("Mar 6, 2026"))
	g.Expect(link).To(HaveLen(2))
	g.Expect(serve(pages, html.UnescapeString(link[1]), march(9).Time)).To(And(ContainSubstring("CVE-2"), Not(MatchRegexp("CVE-[13]"))))
}

// serve returns the status and the content of a page or an export.
func serve(pages *Pages, address string, now time.Time) string {
	w, r := httptest.NewRecorder(), httptest.NewRequest("GET", "/"+address, nil)
	pages.Serve(w, r, r.URL.Path[1:], Visit{Time: now})
	return fmt.Sprint(w.Code, " ", w.Body)
}
