// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/untrusted"
	"github.com/candor-dev/candor/test/support/reports"
)

var seeds = []string{
	`{}`,
	`{"metadata":null,"report":null}`,
	`{"metadata":{"namespace":"team-a","name":"r","labels":{"trivy-operator.resource.kind":"ReplicaSet","trivy-operator.resource.name":"web-7d9f","trivy-operator.container.name":"nginx"}},
	  "report":{"artifact":{"repository":"library/nginx","tag":"1","digest":"sha256:a"},"registry":{"server":"docker.io"},"updateTimestamp":"2026-11-01T10:00:00Z",
	  "vulnerabilities":[{"vulnerabilityID":"CVE-1","resource":"p","installedVersion":"1","fixedVersion":"2","severity":"HIGH","score":7.5}],
	  "checks":[{"checkID":"KSV014","severity":"LOW","success":false,"messages":["m"]}]}}`,
	`{"metadata":{"name":"r","annotations":{"trivy-operator.resource.name":"system:a"},"labels":{"trivy-operator.resource.kind":"Role"}},"report":{"checks":[{"checkID":"a\tb\nc","title":"\u202e"}]}}`,
	`{"metadata":{"ownerReferences":[{"kind":"Job","name":"scan-vulnerabilityreport-1","controller":true},1,null]},"report":{"vulnerabilities":[{}],"checks":[1]}}`,
	`{"metadata":{"ownerReferences":{"kind":"Job"},"labels":{"a":1},"generation":"x","creationTimestamp":5},"report":{"vulnerabilities":{},"checks":"x"}}`,
}

// FuzzAnyObject passes arbitrary JSON objects to each report type.
func FuzzAnyObject(f *testing.F) {
	for _, seed := range seeds {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		var object map[string]any
		if json.Unmarshal(text, &object) != nil || object == nil {
			t.Skip()
		}
		for _, reportType := range reportTypes {
			report := &unstructured.Unstructured{Object: object}
			report = report.DeepCopy()
			report.SetGroupVersionKind(reportType.Kind)
			expectValidResult(t, reportType, report)
		}
	})
}

// FuzzReport passes each report type a report with arbitrary text in its fields and arbitrary values in its entries.
func FuzzReport(f *testing.F) {
	f.Add("ReplicaSet", "web-7d9f8c6b5", "nginx", "0s", "severity", `"HIGH"`, "CVE-2026-1", uint8(3))
	f.Add("Role", "", "", "", "checkID", `7`, "system::leader\tlocking\n", uint8(1))
	f.Add("Job", "scan-vulnerabilityreport-1", "\x1b[31m", "24h", "messages", `["\u2028", 1]`, "\u202e\x00\xff", uint8(255))
	f.Add("", "", "", "", "success", `"true"`, "", uint8(0))
	f.Add("Pod", "a", "b", "c", "vulnerabilityID", `{"a":[null,1.5e300,-1]}`, "…", uint8(2))
	f.Fuzz(func(t *testing.T, kind, name, container, ttl, key, value, text string, repeat uint8) {
		var odd any
		if json.Unmarshal([]byte(value), &odd) != nil {
			odd = value
		}
		long := strings.Repeat(text, int(repeat))
		var entries []any
		for _, id := range []string{text, long, name + text, text} {
			e := map[string]any{"vulnerabilityID": id, "checkID": id, "ruleID": id, "target": long, "match": long, "resource": long, "installedVersion": container, "fixedVersion": ttl, "severity": kind, "title": long}
			e[key] = odd
			entries = append(entries, e)
		}
		for _, reportType := range reportTypes {
			report := &unstructured.Unstructured{Object: map[string]any{"report": map[string]any{
				"vulnerabilities": entries, "checks": entries, "secrets": entries, "updateTimestamp": text,
				"artifact": map[string]any{"repository": long, "tag": long, "digest": odd}, "registry": map[string]any{"server": long},
			}}}
			report.SetGroupVersionKind(reportType.Kind)
			report.SetNamespace("team-a")
			report.SetName(name)
			report.SetLabels(map[string]string{
				"trivy-operator.resource.kind": kind, "trivy-operator.resource.name": name, "trivy-operator.container.name": container,
			})
			report.SetAnnotations(map[string]string{"trivy-operator.resource.name": long, "trivy-operator.aquasecurity.github.io/report-ttl": ttl})
			expectValidResult(t, reportType, report)
		}
	})
}

func expectValidResult(t *testing.T, reportType findings.ReportType, report *unstructured.Unstructured) {
	t.Helper()
	reports.Decode(t, reportType, report)
	whole, err := readReport(reportType, report)
	var drop *findings.Drop
	switch {
	case errors.As(err, &drop) && drop.Reason != "" && drop.Detail != "" && drop.Count > 0 && !whole.IsPartial:
	case err != nil && !whole.IsPartial:
		t.Errorf("%v is not a valid drop reason", err)
	default:
		expectValidReport(t, whole)
	}
}

// expectValidReport checks the limits that a provider's callers rely on.
func expectValidReport(t *testing.T, report findings.Report) {
	t.Helper()
	s, a := report.Subject, report.Artifact
	if s.Kind == "" || len(s.Kind) > findings.MaxKind || s.Name == "" || len(s.Name) > findings.MaxName {
		t.Errorf("subject %+v is invalid", s)
	}
	if len(a.Registry) > 256 || len(a.Repository) > 256 || len(a.Tag) > 128 || len(a.Digest) > 160 {
		t.Errorf("artifact %+v is too long", a)
	}
	texts := []string{a.Registry, a.Repository, a.Tag, a.Digest}
	for i, e := range report.Entries {
		texts = append(texts, e.ID, e.Package, e.Installed, e.Fixed, e.Message)
		if e.ID == "" || e.Rank < findings.Unknown || e.Rank > findings.Critical {
			t.Errorf("entry %+v has no ID or no valid severity", e)
		}
		if i > 0 && e.Rank > report.Entries[i-1].Rank {
			t.Errorf("entry %+v is more severe than the previous one", e)
		}
	}
	for _, text := range texts {
		if len(text) > untrusted.MaxBytes || !utf8.ValidString(text) || strings.ContainsFunc(text, unicode.IsControl) {
			t.Errorf("%q is too long or contains invalid characters", text)
		}
	}
	unique := slices.Clone(report.Entries)
	for i := range unique {
		unique[i].Message = ""
	}
	if unique = slices.Compact(unique); len(unique) != len(report.Entries) {
		t.Errorf("%d of %d entries are duplicates", len(report.Entries)-len(unique), len(report.Entries))
	}
}
