// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/reader"
)

func TestAHookKeepsARunInEveryMonthWithoutReachingTheLimitOfStates(t *testing.T) {
	const oneDay = 24 * time.Hour
	entries := []findings.Entry{{ID: "CVE-1", Rank: findings.High}}
	deletion := Scan{Close: func(item Item) Item {
		item.Outcome = candorv1alpha1.OutcomeWorkloadGone
		return item
	}}
	run := Scan{Entries: entries, Unsuppressed: entries, Filter: policy.Filter{MinRank: findings.High}, Close: deletion.Close}

	g := NewWithT(t)
	for _, interval := range []time.Duration{6 * time.Hour, oneDay, 4 * oneDay} {
		first := time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC)
		var h *candorv1alpha1.History
		for now := first; now.Sub(first) < 150*oneDay; now = now.Add(interval) {
			h = Update(h, run, now).History
			h = Update(h, deletion, now.Add(time.Minute)).History
		}

		g.Expect(TruncatedUntil(h)).To(BeZero())
		absences := Absences(&h.Closed[0].EntryDates)
		g.Expect(len(absences)).To(BeElementOf(maxStates-1, maxStates), "the oldest state can have just expired")
		for _, absence := range absences {
			g.Expect(absence.End.Sub(absence.Start)).To(BeNumerically("<", 28*oneDay))
			g.Expect(absence.End.Sub(first)%interval).To(BeZero(), "each absence ends with a true run")
		}
	}
}

func TestRunsHaveTheSameDigestIfOnlyTheirDatesDiffer(t *testing.T) {
	type group = candorv1alpha1.EntryGroup
	digestWith := func(suppressedBy string, change func(*group)) string {
		closed := group{IDs: "CVE-1 CVE-2", EntryDates: candorv1alpha1.EntryDates{Severity: "HIGH", Outcome: candorv1alpha1.OutcomeWorkloadGone}}
		change(&closed)
		return RunDigest(&candorv1alpha1.History{Closed: []group{closed}}, suppressedBy)
	}

	g := NewWithT(t)
	plain := digestWith("", func(*group) {})
	g.Expect(digestWith("", func(c *group) { c.ClosedTime = metav1.Unix(1, 0) })).To(Equal(plain))
	g.Expect(digestWith("", func(c *group) { c.IDs = "CVE-1" })).NotTo(Equal(plain))
	g.Expect(digestWith("", func(c *group) { c.Suppressed = true })).NotTo(Equal(plain))
	g.Expect(digestWith("", func(c *group) { c.Exploited = true })).NotTo(Equal(plain))
	g.Expect(digestWith("accepted", func(*group) {})).NotTo(Equal(plain))
	g.Expect(digestWith("", func(c *group) { c.Outcome = candorv1alpha1.OutcomeResolved })).To(BeEmpty())
}

func TestOnlyWorkWithAGeneratedOrNumberedNameMayBeARun(t *testing.T) {
	for workload, want := range map[string]bool{
		"Job/migrate-41":                    true,
		"Job/migrate-x7kqp":                 true,
		"Job/migrate-a1b2c3d":               true,
		"Pod/runner-project-1-concurrent-0": true,
		"TaskRun/release-xkqpw-build":       true,
		"Workflow/report-1767225600":        true,
		"PyTorchJob/train-3":                true,
		"Job/migrate":                       false,
		"Job/build-arm64":                   false,
		"Job/rotate-sha256":                 false,
		"Job/restore-pg16-prod":             false,
		"Job/s3-backup":                     false,
		"Job/k8s-oauth2-setup":              false,
		"Job/pgsql-migrate":                 false,
		"Pod/httpd":                         false,
		"Pod/jupyter-alice":                 false,
		"TaskRun/nightly":                   false,
		"Cluster/pg-16":                     false,
		"StrimziPodSet/kafka-2":             false,
		"StatefulSet/shard-0":               false,
		"Deployment/preview-123":            false,
		"CronJob/report-2":                  false,
		"ScaledJob/consumer-2":              false,
	} {
		kind, name, _ := strings.Cut(workload, "/")
		NewWithT(t).Expect(MayBeRun(reader.Ref{Kind: kind, Name: name})).To(Equal(want), workload)
	}
}

func TestAProofFixesOnlyAnIDThatWasClosedWithoutAFix(t *testing.T) {
	deleted := scanOf()
	deleted.Close = func(item Item) Item {
		item.Outcome = candorv1alpha1.OutcomeWorkloadGone
		return item
	}
	reported := scanOf("A:HIGH")
	inherited := reported
	inherited.Inherited = OpenEntries(Update(nil, reported, onDay(-5)).History)

	for name, test := range map[string]struct {
		scans []Scan
		want  []string
		fixes int
	}{
		"closed without a fix": {[]Scan{reported, deleted, scanOf()}, []string{"A HIGH 0 New@0 Resolved@20"}, 1},
		"already fixed":        {[]Scan{reported, scanOf(), scanOf()}, []string{"A HIGH 0 New@0 Resolved@10"}, 0},
		"reported again":       {[]Scan{reported, deleted, reported}, []string{"A HIGH 0 Returned@20"}, 0},
		"open again with the dates of another Finding": {
			[]Scan{reported, deleted, inherited}, []string{"A HIGH -5", "A HIGH 0 New@0 WorkloadGone@10"}, 0,
		},
		"never reported": {
			[]Scan{scanOf("B:HIGH"), deleted, scanOf()}, []string{"B HIGH 0 New@0 WorkloadGone@10"}, 0,
		},
	} {
		t.Run(name, func(t *testing.T) {
			test.scans[2].Fixed = []string{"A"}
			var result Result
			for i, scan := range test.scans {
				result = Update(result.History, scan, onDay(10*i))
			}

			g := NewWithT(t)
			g.Expect(describe(result.History)).To(Equal(test.want), legend)
			g.Expect(result.Fixed).To(HaveLen(test.fixes))
		})
	}
}
