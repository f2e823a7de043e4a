// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package reports lets tests parse scanner reports in the same way as the report controller does.
package reports

import (
	"bytes"
	"encoding/json"
	"reflect"
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/formats/sparse"
)

// Read returns one result for each subject of a report, except for those that are findings.Unusable. The error is the report's Drop.
func Read(reportType findings.ReportType, report *unstructured.Unstructured) ([]findings.Report, error) {
	results, drop := reportType.Read(report)
	results = slices.DeleteFunc(results, IsUnusable)
	if drop != nil {
		return results, drop
	}
	return results, nil
}

// IsUnusable reports whether a result has nothing but its subject and name.
func IsUnusable(r findings.Report) bool {
	return reflect.DeepEqual(r, findings.Unusable(r.Subject, r.Name))
}

// Subjects returns the resources that a report refers to. The error is the report's Drop.
func Subjects(reportType findings.ReportType, report *unstructured.Unstructured) ([]findings.Subject, error) {
	results, drop := reportType.Read(report)
	var subjects []findings.Subject
	for _, result := range results {
		subjects = append(subjects, result.Subject)
	}
	if drop != nil {
		return subjects, drop
	}
	return subjects, nil
}

// Decode returns the fields of a report that the manager decodes. It fails the test if they give another result than the whole report
// does, or if reportType.Read modifies its argument.
func Decode(t testing.TB, reportType findings.ReportType, report *unstructured.Unstructured) *unstructured.Unstructured {
	t.Helper()
	text, err := json.Marshal(report.Object)
	if err != nil {
		t.Fatal(err)
	}
	decode := func(paths ...string) *unstructured.Unstructured {
		value, err := sparse.Of(paths...).Decode(sparse.NewDecoder(bytes.NewReader(text)))
		if err != nil {
			t.Fatal(err)
		}
		return &unstructured.Unstructured{Object: value.(map[string]any)}
	}
	whole, selected := decode(), decode(append([]string{"apiVersion", "kind", "metadata"}, reportType.Fields...)...)
	want, wantDrop := reportType.Read(whole)
	if got, drop := reportType.Read(selected); !reflect.DeepEqual(got, want) || !reflect.DeepEqual(drop, wantDrop) {
		t.Errorf("the Fields give %v, %v; the whole report gives %v, %v", got, drop, want, wantDrop)
	}
	if !reflect.DeepEqual(whole, decode()) {
		t.Errorf("Read changed its input to %v", whole)
	}
	return selected
}
