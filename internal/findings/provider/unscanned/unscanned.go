// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package unscanned defines the reports of the coverage provider. The manager creates them in memory.
package unscanned

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
)

// Containers returns the report type for the "coverage" provider.
func Containers() findings.ReportType {
	return findings.ReportType{
		Provider: coverage.Provider, Kind: schema.GroupVersionKind{Kind: "CoverageCheck"}, IsInternal: true, Class: findings.ClassCheck,
		Install: "also select a vulnerability provider, such as trivy or rhacs", One: "missing scan", Many: "missing scans",
		Read: func(object *unstructured.Unstructured) ([]findings.Report, *findings.Drop) {
			report, _ := object.Object["report"].(findings.Report)
			return []findings.Report{report}, nil
		},
	}
}

// NewReport returns the report about a container. If cause is empty, the report has no entry.
func NewReport(id findings.Identity, cause coverage.Cause, image candorv1alpha1.Artifact) *unstructured.Unstructured {
	report := findings.Report{Subject: findings.Subject{Namespace: id.Namespace, Kind: id.Kind, Name: id.Name, Container: id.Container}}
	if cause != "" {
		report.Entries = []findings.Entry{{Rank: findings.High, ID: string(cause), Message: cause.Describe()}}
		// Never change the wording: it is part of the fingerprint, and CauseOf parses it.
		report.Summary = string(cause) + ": no current vulnerability report describes the image of container " + id.Container
		report.Artifact = image
	}
	object := &unstructured.Unstructured{Object: map[string]any{"report": report}}
	object.SetNamespace(id.Namespace)
	object.SetName(id.FindingName())
	return object
}

// CauseOf returns the cause in a Finding of this provider. It reads the summary, because cached Findings have no entries.
func CauseOf(f *candorv1alpha1.Finding) coverage.Cause {
	cause, _, _ := strings.Cut(f.Spec.Summary, ":")
	return coverage.Cause(cause)
}
