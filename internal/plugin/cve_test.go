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

func scanned(kind, name string, ids ...string) *unstructured.Unstructured {
	entries := []any{}
	for _, id := range ids {
		entries = append(entries, builder.Vulnerability(id, "xz", "CRITICAL"))
	}
	return builder.VulnerabilityReport("team-a", kind, name, "app", entries)
}

// showing returns a Finding for the web Deployment. Its evidence lists the vulnerabilities with the given IDs.
func showing(provider string, total int32, ids ...string) candorv1alpha1.Finding {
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
		reports  []*unstructured.Unstructured
		findings []candorv1alpha1.Finding
		want     []string
		hidden   int
	}{
		"in a report, whatever the case of the ID": {
			reports: []*unstructured.Unstructured{scanned("StatefulSet", "db", "cve-2024-3094", "CVE-1"), scanned("StatefulSet", "cache", "CVE-1")},
			want:    []string{"StatefulSet/db"},
		},
		"in the newest revision": {
			reports: []*unstructured.Unstructured{scanned("ReplicaSet", "web-1", "CVE-1"), scanned("ReplicaSet", "web-2", xz)},
			want:    []string{"Deployment/web"},
		},
		"not in an old revision": {
			reports: []*unstructured.Unstructured{scanned("ReplicaSet", "web-2", "CVE-1"), scanned("ReplicaSet", "web-1", xz)},
		},
		"in a Finding without a report": {
			findings: []candorv1alpha1.Finding{showing("trivy", 1, xz)},
			want:     []string{"Deployment/web"},
		},
		"once if both contain it": {
			reports:  []*unstructured.Unstructured{scanned("Deployment", "web", xz)},
			findings: []candorv1alpha1.Finding{showing("trivy", 1, xz)},
			want:     []string{"Deployment/web"},
		},
		"not in an outdated Finding": {
			reports:  []*unstructured.Unstructured{scanned("Deployment", "web", "CVE-1")},
			findings: []candorv1alpha1.Finding{showing("trivy", 1, xz)},
		},
		"in a Finding of another tool": {
			reports:  []*unstructured.Unstructured{scanned("Deployment", "web", "CVE-1")},
			findings: []candorv1alpha1.Finding{showing("webhook", 1, xz)},
			want:     []string{"Deployment/web"},
		},
		"unless a Finding does not show it": {
			findings: []candorv1alpha1.Finding{showing("trivy", 30, "CVE-1")},
			hidden:   1,
		},
	} {
		t.Run(name, func(t *testing.T) {
			g, search, hidden := NewWithT(t), NewSearch(xz), 0
			search.AddOwned("ReplicaSet", builder.ReplicaSet(web, "team-a", "web-1", 1))
			search.AddOwned("ReplicaSet", builder.ReplicaSet(web, "team-a", "web-2", 2))
			for _, report := range test.reports {
				g.Expect(search.AddReport(report)).To(BeTrue())
			}
			for i := range test.findings {
				if !search.AddFinding(&test.findings[i]) {
					hidden++
				}
			}
			var workloads []string
			for _, o := range search.Occurrences() {
				workloads = append(workloads, o.Workload)
				g.Expect(o).To(And(HaveField("Package", "xz"), HaveField("Container", "app"), HaveField("Installed", Not(BeEmpty()))))
			}
			g.Expect(workloads).To(Equal(test.want))
			g.Expect(hidden).To(Equal(test.hidden))
		})
	}
}

func TestAnInvalidReportIsNotSearched(t *testing.T) {
	report := scanned("StatefulSet", "db", xz)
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
	g.Expect(search.AddReport(scanned("ReplicaSet", "web-2", "CVE-1"))).To(BeTrue())
	g.Expect(search.AddReport(scanned("ReplicaSet", "web-1", xz))).To(BeTrue())
	g.Expect(search.Occurrences()).To(ConsistOf(HaveField("Workload", "Deployment/web")))
}
