// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestATerminalNeverSplitsAnIDOrAVersion(t *testing.T) {
	g := NewWithT(t)
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(texts ...string) string { return texts[random.IntN(len(texts))] }

	for range 300 {
		var occurrences []triage.Occurrence
		var problems []clusterProblem
		for i := range 2 + random.IntN(3) {
			o := triage.Occurrence{
				Namespace: pick("shop", "customer-billing-production"), Workload: pick("Job/a", "Deployment/prometheus-redis-exporter"),
				Owner: pick("payments", "data"), Package: pick("libc6", "golang.org/x/net"), Installed: "2.31-13+deb11u5",
				ID: fmt.Sprint(pick("CVE-2026-1000", "GHSA-m425-mq94-257"), i), IsExploited: random.IntN(2) == 0, Update: pick("", "7.0.15-alpine3.21"),
				Fixed: pick("1:2.9.14+dfsg-1.3~deb12u2", "0.0.0-20220906165146-f3363e06e74c", "1.2"),
			}
			reason := strings.Repeat("helm ", random.IntN(30)) + o.ID + " " + o.Fixed + " " + o.Update
			occurrences = append(occurrences, o)
			problems = append(problems, clusterProblem{Problem: triage.Problem{Namespace: o.Namespace, Workload: o.Workload, Reason: reason}})
		}

		width := 60 + random.IntN(80)
		var search, top strings.Builder
		g.Expect(printOccurrences(terminal{&search, width}, occurrences, noon)).To(Succeed())
		g.Expect(printProblems(terminal{&top, width}, problems)).To(Succeed())

		for _, out := range []string{search.String(), top.String()} {
			for line := range strings.SplitSeq(out, "\n") {
				g.Expect(len(line)).To(BeNumerically("<=", width), out)
			}
			for _, o := range occurrences {
				g.Expect(out).To(And(ContainSubstring(o.ID), ContainSubstring(o.Fixed), ContainSubstring(o.Update)))
			}
		}
	}
}

func TestANarrowTableStatesAConstantColumnOnce(t *testing.T) {
	g := NewWithT(t)
	var out strings.Builder
	rows := [][]string{{"NAMESPACE", "WORKLOAD"}, {"customer-billing", "Deployment/web"}, {"customer-billing", "Deployment/api"}}

	g.Expect(printTable(terminal{&out, 30}, rows)).To(Succeed())
	g.Expect(out.String()).To(Equal("NAMESPACE: customer-billing\n\nWORKLOAD\nDeployment/web\nDeployment/api\n"))
}

func TestACommandStaysOnOneLine(t *testing.T) {
	var out strings.Builder
	printLine(terminal{&out, 20}, "To restart it, run: kubectl rollout restart deployment/web -n shop")
	NewWithT(t).Expect(out.String()).To(Equal("To restart it, run:\nkubectl rollout restart deployment/web -n shop\n"))
}

func TestFixOmitsWhatAnUnreadableRuleSuppresses(t *testing.T) {
	n := newScannedNamespace(t)
	f := n.scan("web", "web", []any{debianVulnerability("CVE-1", "HIGH", "libc6", "1.0-2"), debianVulnerability("CVE-2", "HIGH", "libxml2", "1.0-3")})
	f.Spec.Evidence.SuppressedBy = []string{"ClusterSuppression/xml"}
	recordScan(f, 1, []findings.Entry{{ID: "CVE-1", Rank: findings.High}}, findings.Entry{ID: "CVE-2", Rank: findings.High})

	plan, err := n.plan(f)
	n.Expect(err).NotTo(HaveOccurred())
	n.Expect(plan.Steps).To(HaveExactElements(HaveField("Packages", ConsistOf("libc6"))))
	n.Expect(plan.Suppressed).To(Equal(1))
	n.Expect(plan.Warnings).To(BeEmpty())
}

func TestAnImageHasOneSeverityAndOneTargetVersion(t *testing.T) {
	n := newScannedNamespace(t)
	n.items = append(n.items, *builder.VulnerabilityReport("team-a", "Deployment", "web", "app", []any{
		debianVulnerability("CVE-3", "HIGH", "net", "1.0-17"), debianVulnerability("CVE-1", "CRITICAL", "zlib", ""),
		debianVulnerability("CVE-2", "HIGH", "stdlib", "1.0-2"), debianVulnerability("CVE-2", "MEDIUM", "net", "1.0-23"),
	}))
	f := newFinding("web", "CRITICAL")
	f.Spec.History = &candorv1alpha1.History{Open: []candorv1alpha1.EntryGroup{
		{IDs: "CVE-1", EntryDates: candorv1alpha1.EntryDates{Severity: "CRITICAL", NoFix: true, FirstSeenTime: f.Status.FirstSeenTime}},
		{IDs: "CVE-2 CVE-3", EntryDates: candorv1alpha1.EntryDates{Severity: "HIGH", FirstSeenTime: f.Status.FirstSeenTime}},
	}}
	u := &candorv1alpha1.ImageUpdate{ObjectMeta: f.ObjectMeta}
	u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Finding: f.Name}}
	u.Spec.Urgency = candorv1alpha1.Urgency{Count: 2, Severity: "HIGH"}
	n.put(t, load.Findings, &f)
	n.put(t, load.Updates, u)

	for command, want := range map[string]string{
		"top": `\nCRITICAL `, "updates": `\nCRITICAL `, "fix web": `\nnet .* 1\.0-17 `,
		"export -o=html": `(?s)problems actions">\s*<li>\s*<span class="severity critical".*Upgrade net to 1\.0-17,`,
	} {
		out, _ := n.run(t, strings.Fields(command+" -n=team-a")...)
		n.Expect(out).To(MatchRegexp(want), command)
	}
}
