// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/labels"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// newOwnedStates returns a cluster with Findings of two owners and of none. The unscanned pod is in a namespace of a third owner.
func newOwnedStates(t *testing.T, label string) []clusterState {
	snapshot := load.Snapshot{Time: march(28).Time, Ownership: triage.Ownership{Label: label, Namespaces: map[string]labels.Set{"vendor": {"team": "finance"}}}}
	for namespace, owner := range map[string]string{"shop": "payments", "blog": "web", "lab": ""} {
		f := newRecordedFinding(namespace, "trivy", group("CVE-"+namespace, 20, nil))
		f.Labels = map[string]string{candorv1alpha1.LabelOwner: owner, candorv1alpha1.LabelSeverity: "HIGH"}
		if owner == "payments" {
			f.Spec.History.Open = append(f.Spec.History.Open, group("CVE-late", 2, nil))
			f.Spec.History.Closed = []candorv1alpha1.EntryGroup{group("CVE-fixed", 3, func(d *candorv1alpha1.EntryDates) {
				d.Outcome, d.ClosedTime = candorv1alpha1.OutcomeResolved, march(9)
			})}
		}
		snapshot.Findings = append(snapshot.Findings, f)
	}
	e, err := NewExport(t.Context(), &storedSource{snapshot: snapshot}, time.Time{}, time.Time{})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return e.view.states
}

func renderForOwner(t *testing.T, states []clusterState, path, owner string) string {
	_, page, err := renderPage(t.Context(), path, url.Values{"owner": {owner}}, states, march(28).Time)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return string(page)
}

func TestTheOverviewHasATableOfOwners(t *testing.T) {
	_, table, _ := strings.Cut(renderForOwner(t, newOwnedStates(t, "team"), "", ""), `id="owners">`)
	table, _, _ = strings.Cut(table, "</table>")
	text := strings.Join(strings.Fields(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(table, " ")), " ")
	NewWithT(t).Expect(text).To(HaveSuffix("Open Exploited Overdue Suppressed New this week Fixed this week Median time to fix since Mar 1, 2026 " +
		"payments 2 in 1 container – 1 0 0 0 6 days No owner 1 in 1 container – 0 0 0 0 – web 1 in 1 container – 0 0 0 0 – " +
		"finance 1 container not scanned Unknown"))
	NewWithT(t).Expect(renderStored(t, "", newRecordedFinding("shop", "trivy", group("CVE-1", 5, nil)))).NotTo(ContainSubstring("wner"))
}

func TestPagesAndExportsFilterByOwner(t *testing.T) {
	g, states := NewWithT(t), newOwnedStates(t, "team")
	g.Expect(renderForOwner(t, states, "vulnerabilities", "web")).To(And(ContainSubstring("CVE-blog"), Not(MatchRegexp("CVE-(shop|lab)"))))
	g.Expect(renderForOwner(t, states, "findings", triage.NoOwner)).To(And(ContainSubstring("lab%2Fweb"), Not(ContainSubstring("shop%2Fweb"))))
	g.Expect(renderForOwner(t, states, "coverage", "finance")).To(ContainSubstring("Pod/erp"))
	g.Expect(renderForOwner(t, states, "coverage", "web")).NotTo(ContainSubstring("Pod/erp"))
	g.Expect(renderForOwner(t, newOwnedStates(t, ""), "coverage", "web")).To(ContainSubstring("Pod/erp"), "an unknown owner can be any")
	for _, p := range pages {
		if p.path == p.section {
			g.Expect(renderForOwner(t, states, p.path, "web")).To(ContainSubstring(`href="./findings?owner=web"`), "the tabs keep the owner")
		}
	}

	e, err := newExport(t.Context(), url.Values{"owner": {"web"}}, states, triage.Period{}, march(28).Time)
	g.Expect(err).NotTo(HaveOccurred())
	var table, report strings.Builder
	g.Expect(e.WriteCSV(&table)).To(Succeed())
	g.Expect(e.WriteHTML(&report)).To(Succeed())
	g.Expect(table.String()).To(HaveSuffix(",web,trivy,,,,\r\n"))
	g.Expect([]string{table.String(), report.String()}).To(HaveEach(
		And(ContainSubstring("CVE-blog"), ContainSubstring("Only one owner"), Not(MatchRegexp("CVE-(shop|lab)")))))
}

func TestThePageOfAVulnerabilityNamesTheOwnersAndOffersItsRows(t *testing.T) {
	g, pages, now := NewWithT(t), &Pages{newOwnedStates(t, "team")}, march(28).Time
	g.Expect(serve(pages, "vulnerability?id=CVE-late", now)).To(And(
		ContainSubstring(`owner=payments">payments</a> <b>1</b>`), ContainSubstring(`href="./vulnerabilities.csv?id=CVE-late"`)))
	g.Expect(serve(pages, "vulnerability?id=CVE-late&q=blog", now)).To(ContainSubstring("No container matches"))
	g.Expect(serve(pages, "vulnerabilities.csv?id=CVE-late", now)).To(And(HaveSuffix(",payments,trivy,,,,\r\n"), Not(ContainSubstring("CVE-shop"))))
}

func TestADownloadCoversTheChosenPeriod(t *testing.T) {
	g, pages, now := NewWithT(t), &Pages{newOwnedStates(t, "team")}, march(28).Time
	g.Expect(serve(pages, "vulnerabilities.csv?since=2026-03-10&until=2026-03-15", now)).To(And(
		ContainSubstring("CVE-late"), ContainSubstring("2026-03-15 23:59:59"), Not(MatchRegexp("CVE-(shop|fixed)"))))
	g.Expect(serve(pages, "report.html?since=&until=2026-03-15", now)).To(
		And(ContainSubstring("by owner today"), MatchRegexp(`finance</b>\s*<span[^>]*>1 container not scanned today`)))
	for _, query := range []string{"since=soon", "until=soon", "since=2026-04-01"} {
		g.Expect(serve(pages, "report.html?"+query, now)).To(MatchRegexp(`^400 .*the (first|last) day \(.*\) must be a date`), query)
	}
}
