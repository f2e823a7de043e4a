// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package compaction checks that implementations of findings.ReportType.Compact honor the method's contract.
package compaction

import (
	"reflect"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/findings"
)

// Slim returns the result of reportType.Compact(report). It fails the test if Compact modifies its argument or is not idempotent.
func Slim(t testing.TB, reportType findings.ReportType, report *unstructured.Unstructured) *unstructured.Unstructured {
	t.Helper()
	before := report.DeepCopy()
	once, err := reportType.Compact(report)
	if err != nil {
		t.Fatalf("Compact failed: %v", err)
	}
	if !reflect.DeepEqual(report, before) {
		t.Errorf("Compact changed its input to %v", report)
	}
	slim := once.(*unstructured.Unstructured)
	if twice, err := reportType.Compact(slim.DeepCopy()); err != nil || !reflect.DeepEqual(twice, slim) {
		t.Errorf("Compact is not idempotent: got %v, %v; want %v", twice, err, slim)
	}
	return slim
}
