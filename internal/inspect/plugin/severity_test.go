// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestAVulnerabilityWithoutASeverityHasThatOfItsFinding(t *testing.T) {
	for name, score := range map[string]float64{"no score": 0, "a score that was higher before": 7.5} {
		t.Run(name, func(t *testing.T) {
			n := &scannedNamespace{WithT: NewWithT(t), t: t}
			p := builder.Policy("team-a", "default", []string{"trivy"})
			p.Spec.UnknownSeverity = "CRITICAL"
			n.store("SignalPolicy", "default", p)

			reported := builder.PackageVulnerability("CVE-2026-1000", "UNKNOWN", "deb", "zlib", "1.0-1", "1.0-2")
			reported["score"] = score
			f := n.scan("web", "web", []any{reported})

			entries := []findings.Entry{{ID: "CVE-2026-1000"}}
			scan := history.Scan{Entries: entries, Unsuppressed: entries, Filter: policy.Filter{UnknownRank: findings.Critical}}
			f.Spec.History = history.Update(nil, scan, noon.Add(-time.Hour)).History
			n.items = n.items[:len(n.items)-1]
			n.store("Finding", f.Name, f)

			n.Expect(findLine(n.runSearch(t, "zlib"), "zlib")).To(ContainSubstring("CRITICAL"))
			n.Expect(findLine(n.printPlan(f), "zlib")).To(ContainSubstring("CRITICAL"))
		})
	}
}

func TestARuleWithoutASeverityHasThatOfItsFinding(t *testing.T) {
	n := newScannedNamespace(t)
	n.items = append(n.items, *builder.KyvernoReport("team-a", "StatefulSet", "web", "labels=unrated"))
	n.Expect(n.runSearch(t, "labels")).To(ContainSubstring("labels (UNKNOWN)"))

	n.addFailing("web", "policyreport", []candorv1alpha1.Entry{{ID: "labels", Severity: "HIGH"}},
		func(f *candorv1alpha1.Finding) { f.Spec.Source.Container = "" })
	n.Expect(n.runSearch(t, "labels")).To(And(ContainSubstring("labels (HIGH)"), Not(ContainSubstring("UNKNOWN"))))
}
