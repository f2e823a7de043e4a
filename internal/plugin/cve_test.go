// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/builder"
)

const xz = "CVE-2024-3094"

func newReport(kind, name string, ids ...string) *unstructured.Unstructured {
	entries := []any{}
	for _, id := range ids {
		entries = append(entries, builder.Vulnerability(id, "xz", "CRITICAL"))
	}
	return builder.VulnerabilityReport("team-a", kind, name, "app", entries)
}

// newFindingWithEntries returns a Finding for the "web" Deployment. The Finding's evidence lists the vulnerabilities with the given IDs.
func newFindingWithEntries(provider string, total int32, ids ...string) candorv1alpha1.Finding {
	return newFinding("web", "CRITICAL", func(f *candorv1alpha1.Finding) {
		f.Spec.Source.Provider, f.Spec.Evidence.Total = provider, total
		for _, id := range ids {
			f.Spec.Evidence.Top = append(f.Spec.Evidence.Top, candorv1alpha1.Entry{ID: id, Severity: "CRITICAL", Package: "xz", InstalledVersion: "5.6.0"})
		}
	})
}

func TestSearchFindsWorkloads(t *testing.T) {
	web := builder.Deployment("team-a", "web")
	web.UID = "web"
	for name, test := range map[string]struct {
		reports      []*unstructured.Unstructured
		findings     []candorv1alpha1.Finding
		want         []string
		inconclusive int
	}{
		"in a report, ignoring the case of the ID": {
			reports: []*unstructured.Unstructured{newReport("StatefulSet", "db", "cve-2024-3094", "CVE-1"), newReport("StatefulSet", "cache", "CVE-1")},
			want:    []string{"StatefulSet/db"},
		},
		"in the newest revision": {
			reports: []*unstructured.Unstructured{newReport("ReplicaSet", "web-1", "CVE-1"), newReport("ReplicaSet", "web-2", xz)},
			want:    []string{"Deployment/web"},
		},
		"not in an old revision": {
			reports: []*unstructured.Unstructured{newReport("ReplicaSet", "web-2", "CVE-1"), newReport("ReplicaSet", "web-1", xz)},
		},
		"in a Finding without a report": {
			findings: []candorv1alpha1.Finding{newFindingWithEntries("trivy", 1, xz)},
			want:     []string{"Deployment/web"},
		},
		"only once if both a report and a Finding list the ID": {
			reports:  []*unstructured.Unstructured{newReport("Deployment", "web", xz)},
			findings: []candorv1alpha1.Finding{newFindingWithEntries("trivy", 1, xz)},
			want:     []string{"Deployment/web"},
		},
		"not in an outdated Finding": {
			reports:  []*unstructured.Unstructured{newReport("Deployment", "web", "CVE-1")},
			findings: []candorv1alpha1.Finding{newFindingWithEntries("trivy", 1, xz)},
		},
		"in a Finding from another provider": {
			reports:  []*unstructured.Unstructured{newReport("Deployment", "web", "CVE-1")},
			findings: []candorv1alpha1.Finding{newFindingWithEntries("webhook", 1, xz)},
			want:     []string{"Deployment/web"},
		},
		"not in a Finding with truncated evidence": {
			findings:     []candorv1alpha1.Finding{newFindingWithEntries("trivy", 30, "CVE-1")},
			inconclusive: 1,
		},
	} {
		t.Run(name, func(t *testing.T) {
			g, search, inconclusive := NewWithT(t), NewSearch(xz), 0
			search.AddOwned("ReplicaSet", builder.ReplicaSet(web, "team-a", "web-1", 1))
			search.AddOwned("ReplicaSet", builder.ReplicaSet(web, "team-a", "web-2", 2))
			for _, report := range test.reports {
				g.Expect(search.AddReport(report)).To(BeTrue())
			}
			for i := range test.findings {
				if !search.AddFinding(&test.findings[i]) {
					inconclusive++
				}
			}
			var workloads []string
			for _, o := range search.Occurrences() {
				workloads = append(workloads, o.Workload)
				g.Expect(o).To(And(HaveField("Package", "xz"), HaveField("Container", "app"), HaveField("Installed", Not(BeEmpty()))))
			}
			g.Expect(workloads).To(Equal(test.want))
			g.Expect(inconclusive).To(Equal(test.inconclusive))
		})
	}
}

func TestAnInvalidReportIsNotSearched(t *testing.T) {
	report := newReport("StatefulSet", "db", xz)
	report.Object["report"] = "invalid"
	NewWithT(t).Expect(NewSearch(xz).AddReport(report)).To(BeFalse())
}

func TestSearchIncludesOldRevisionsThatStillHavePods(t *testing.T) {
	g, search, web := NewWithT(t), NewSearch(xz), builder.Deployment("team-a", "web")
	web.UID = "web"
	old := builder.ReplicaSet(web, "team-a", "web-1", 1)
	old.Status.Replicas = 3
	search.AddOwned("ReplicaSet", old)
	search.AddOwned("ReplicaSet", builder.ReplicaSet(web, "team-a", "web-2", 2))
	g.Expect(search.AddReport(newReport("ReplicaSet", "web-2", "CVE-1"))).To(BeTrue())
	g.Expect(search.AddReport(newReport("ReplicaSet", "web-1", xz))).To(BeTrue())
	g.Expect(search.Occurrences()).To(ConsistOf(HaveField("Workload", "Deployment/web")))
}
