// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package openreports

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

// FuzzAnyObject passes arbitrary JSON objects to each report type.
func FuzzAnyObject(f *testing.F) {
	for _, seed := range []string{
		`{}`,
		`{"metadata":null,"scope":null,"results":null}`,
		`{"metadata":{"namespace":"team-a","name":"r"},"source":"kyverno","scope":{"kind":"Deployment","name":"web","namespace":"team-a"},
		  "results":[{"policy":"p","rule":"autogen-r","result":"fail","severity":"high","message":"m","resources":[{"kind":"Pod","name":"web-1"}]}]}`,
		`{"scope":[],"results":[{"policy":"p","resources":[null,1,{"kind":"a/b","name":".."}]},{"policy":7},null]}`,
		`{"scope":{"kind":{},"name":[]},"results":{}}`,
		`{"results":[{"source":"CANDOR","policy":"p"},{"source":"Trivy Vulnerability","policy":"p\n@\tq"}],"scope":{"kind":"Pod","name":"a"}}`,
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		var object map[string]any
		if json.Unmarshal(text, &object) != nil || object == nil {
			t.Skip()
		}
		for _, reportType := range reportTypes {
			report := (&unstructured.Unstructured{Object: object}).DeepCopy()
			report.SetGroupVersionKind(reportType.Kind)
			expectValidResult(t, reportType, report)
		}
	})
}

// FuzzReport passes each report type a report with arbitrary text in its fields and an arbitrary JSON value in one field.
func FuzzReport(f *testing.F) {
	f.Add("Deployment", "web", "kyverno", "fail", "severity", `"high"`, "require-limits", uint8(3))
	f.Add("Pod", "..", "candor", "warn", "resources", `[{"kind":"Pod","name":"a"},{}]`, "@\tPod\tb\tc\n", uint8(2))
	f.Add("", "", "", "", "policy", `null`, "\x00\xff\u202e", uint8(255))
	f.Add("Job", "a", "trivy", "error", "result", `[1.5e300,{"a":null}]`, "…", uint8(200))
	f.Fuzz(func(t *testing.T, kind, name, source, outcome, key, value, text string, repeat uint8) {
		var odd any
		if json.Unmarshal([]byte(value), &odd) != nil {
			odd = value
		}
		long := strings.Repeat(text, int(repeat))
		reference := map[string]any{"kind": kind, "name": name, "namespace": source}
		var results []any
		for _, policy := range []string{text, long, name + text} {
			result := map[string]any{"policy": policy, "rule": long, "result": outcome, "severity": kind, "source": source, "message": long}
			results = append(results, result)
		}
		results[1].(map[string]any)[key] = odd
		results[2].(map[string]any)["resources"] = []any{reference, map[string]any{"kind": kind, "name": name}}
		for _, reportType := range reportTypes {
			report := &unstructured.Unstructured{Object: map[string]any{"results": results, "scope": reference, "source": text}}
			report.SetGroupVersionKind(reportType.Kind)
			report.SetNamespace("team-a")
			report.SetName(name)
			expectValidResult(t, reportType, report)
		}
	})
}

// reasons lists the valid drop reasons for these reports.
var reasons = []string{
	findings.DropMalformed, findings.DropNoResourceName, findings.DropOtherNamespace, findings.DropTooManyResources, findings.DropOwnReport,
}

func expectValidResult(t *testing.T, reportType findings.ReportType, report *unstructured.Unstructured) {
	t.Helper()
	reports.Decode(t, reportType, report)
	whole, err := reports.Read(reportType, report)
	var drop *findings.Drop
	if err != nil && (!errors.As(err, &drop) || !slices.Contains(reasons, drop.Reason) || drop.Detail == "" || drop.Count < 1) {
		t.Errorf("%v is not a valid drop reason", err)
	}
	seen := map[findings.Subject]bool{}
	for _, one := range whole {
		if seen[one.Subject] || !findings.ValidObject(one.Subject.Kind, one.Subject.Name) || one.Subject.Namespace != report.GetNamespace() {
			t.Errorf("subject %+v is invalid or a duplicate", one.Subject)
		}
		seen[one.Subject] = true
		expectValidEntries(t, one.Entries)
	}
}

func expectValidEntries(t *testing.T, entries []findings.Entry) {
	t.Helper()
	for i, e := range entries {
		if e.ID == "" || e.Rank < findings.Unknown || e.Rank > findings.Critical || len(e.Message) > maxMessageBytes || strings.EqualFold(e.Source, "candor") {
			t.Errorf("entry %+v is invalid", e)
		}
		if i > 0 && e.Rank > entries[i-1].Rank {
			t.Errorf("entry %+v is more severe than the previous one", e)
		}
		for _, text := range []string{e.ID, e.Source, e.Message} {
			if len(text) > untrusted.MaxBytes || !utf8.ValidString(text) || strings.ContainsFunc(text, unicode.IsControl) {
				t.Errorf("%q is too long or contains invalid characters", text)
			}
		}
	}
}
