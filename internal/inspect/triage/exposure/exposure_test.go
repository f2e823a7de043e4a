// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package exposure

import (
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

var noon = time.Date(2026, 6, 30, 12, 0, 0, 0, time.UTC)

type entries = candorv1alpha1.EntryGroup

func seen(ids string, severity candorv1alpha1.Severity, hoursAgo int, changes ...func(*entries)) entries {
	g := entries{IDs: ids, EntryDates: candorv1alpha1.EntryDates{
		Severity: severity, Change: candorv1alpha1.ChangeNew, FirstSeenTime: metav1.NewTime(noon.Add(-time.Duration(hoursAgo) * time.Hour)),
	}}
	for _, change := range changes {
		change(&g)
	}
	return g
}

func newFinding(provider, workload string, open ...entries) *candorv1alpha1.Finding {
	return &candorv1alpha1.Finding{Spec: candorv1alpha1.FindingSpec{
		Source:   candorv1alpha1.Source{Provider: provider, Kind: "Deployment", Name: workload, Container: "app"},
		Evidence: &candorv1alpha1.Evidence{}, History: &candorv1alpha1.History{Open: open},
	}}
}

func count(list ...*candorv1alpha1.Finding) (rows []string) {
	summaries := make([]*Summary, len(list))
	for i, f := range list {
		summaries[i] = Summarize(f)
	}
	for _, v := range Count(summaries, noon) {
		row := fmt.Sprintf("%s %s x%d %.0fh", v.ID, v.Rank, v.Containers, noon.Sub(v.FirstSeenTime()).Hours())
		for i, isSet := range []bool{v.IsExploited, !v.HasFix, v.IsBacklog()} {
			if isSet {
				row += []string{" exploited", " unfixable", " backlog"}[i]
			}
		}
		rows = append(rows, row)
	}
	return rows
}

func TestAContainerCountsOnceForEachOpenUnsuppressedID(t *testing.T) {
	noFix := func(g *entries) { g.NoFix = true }
	gone := newFinding("trivy", "gone", seen("CVE-1 CVE-9", "CRITICAL", 900))
	gone.Spec.Observed = candorv1alpha1.OutcomeWorkloadGone
	NewWithT(t).Expect(count(gone,
		newFinding("trivy", "web", seen("CVE-1 CVE-2", "HIGH", 5, noFix)),
		newFinding("trivy", "api", seen("CVE-1 CVE-2", "HIGH", 9, noFix)),
		newFinding("rhacs", "api", seen("CVE-1", "CRITICAL", 2)),
		newFinding("trivy", "db", seen("CVE-2 CVE-3", "CRITICAL", 50, func(g *entries) { g.Suppressed = true })),
		newFinding("trivy-config", "db", seen("KSV001", "HIGH", 1)),
	)).To(Equal([]string{"CVE-1 CRITICAL x2 9h", "CVE-2 HIGH x2 9h unfixable"}))
}

func TestTheFirstDayOfAScannerAndAWiderPolicyAreBacklog(t *testing.T) {
	NewWithT(t).Expect(count(
		newFinding("trivy", "first", seen("CVE-1", "HIGH", 30), seen("CVE-2", "HIGH", 5), seen("CVE-3", "HIGH", 4, func(g *entries) { g.Change = "" })),
		newFinding("trivy", "scanned-late", seen("CVE-4", "HIGH", 7)),
		newFinding("trivy", "deployed-today", seen("CVE-1", "HIGH", 1)),
		newFinding("trivy", "inherited", seen("CVE-2", "HIGH", 5, func(g *entries) { g.Change = "" })),
		newFinding("rhacs", "first", seen("CVE-5", "HIGH", 2)),
	)).To(ConsistOf("CVE-1 HIGH x2 30h backlog", "CVE-2 HIGH x2 5h", "CVE-3 HIGH x1 4h backlog", "CVE-4 HIGH x1 7h backlog", "CVE-5 HIGH x1 2h backlog"))
}

func TestExploitedIDsComeFirstThenCriticalThenRecentThenSevere(t *testing.T) {
	f := newFinding("trivy", "web", seen("CVE-1 CVE-2", "LOW", 900), seen("CVE-3", "CRITICAL", 200), seen("CVE-4", "MEDIUM", 100),
		seen("CVE-5", "HIGH", 200), seen("CVE-6", "CRITICAL", 100))
	f.Spec.Evidence.Exploited = []candorv1alpha1.ExploitedVulnerability{{ID: "CVE-1"}}
	NewWithT(t).Expect(count(f)).To(Equal([]string{
		"CVE-1 LOW x1 900h exploited backlog", "CVE-6 CRITICAL x1 100h", "CVE-3 CRITICAL x1 200h",
		"CVE-4 MEDIUM x1 100h", "CVE-5 HIGH x1 200h", "CVE-2 LOW x1 900h backlog",
	}))
}

// summarizeCluster returns Findings with 200 IDs in 20 groups. Each Finding has its own times.
func summarizeCluster(workloads, images int) []*Summary {
	summaries := make([]*Summary, workloads)
	for i := range summaries {
		groups := make([]entries, 20)
		for g := range groups {
			ids := make([]string, 10)
			for n := range ids {
				ids[n] = fmt.Sprintf("CVE-2026-%05d", (i%images*7+g*10+n)%5000)
			}
			groups[g] = seen(strings.Join(ids, " "), "HIGH", i+g)
		}
		summaries[i] = Summarize(newFinding("trivy", fmt.Sprint("app-", i), groups...))
	}
	return summaries
}

func TestIDsAreVisitedOnceForEachImage(t *testing.T) {
	NewWithT(t).Expect(combineByImage(summarizeCluster(300, 3))).To(And(HaveLen(3), HaveEach(
		WithTransform(func(i *image) int { return i.containers }, Equal(100)))))
}

func BenchmarkCount(b *testing.B) {
	heap := func() float64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return float64(stats.HeapAlloc) / (1 << 20)
	}
	before := heap()
	summaries := summarizeCluster(10_000, 1000)
	size := heap() - before
	for b.Loop() {
		Count(summaries, noon)
	}
	b.ReportMetric(size, "MiB-summaries")
}
