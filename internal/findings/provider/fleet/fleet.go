// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package fleet reads collector errors from the status of Pipelines. It treats Pipelines like third-party reports, so the packages that
// handle Findings do not depend on the Fleet Management packages.
package fleet

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/packed"
)

var kind = schema.GroupVersionKind{Group: "fleetmanagement.grafana.com", Version: "v1alpha1", Kind: "Pipeline"}

// maxSummaryBytes is the maximum length, in bytes, of the error message quoted in a summary.
const maxSummaryBytes = 256

// Pipelines returns the report type for the "fleet" provider. Each entry is an error from a collector that rejects the Pipeline.
func Pipelines() findings.ReportType {
	return findings.ReportType{
		Provider: "fleet", Kind: kind, CRD: "pipelines." + kind.Group, Install: "install Candor with Fleet Management enabled",
		One: "configuration error", Many: "configuration errors", Class: findings.ClassConfigurationError,
		Fields: []string{
			"status.collectors.errors.message", "status.collectors.applied", "status.conditions.type", "status.conditions.status",
			"status.conditions.reason",
		},
		Compact: packed.Transform(kind, compactErrors), Subjects: subjects, Translate: translate,
	}
}

// compactErrors encodes the collector errors in a Pipeline's status as a header followed by one entry per error.
//
// If the status cannot be parsed or if it lists no errors but collectors could still reject the Pipeline, the header holds the reason. The
// number of affected collectors is omitted to avoid updating the Finding every time that number changes.
func compactErrors(pipeline *unstructured.Unstructured) string {
	errors, _, err := unstructured.NestedSlice(pipeline.Object, "status", "collectors", "errors")
	if err != nil {
		return packed.Header(err.Error())
	}
	var entries []findings.Entry
	for _, item := range errors {
		object, _ := item.(map[string]any)
		message, _ := object["message"].(string)
		message = packed.Clean(message)
		hash := sha256.Sum256([]byte(message))
		entries = append(entries, findings.Entry{Rank: findings.High, ID: "error-" + hex.EncodeToString(hash[:6]), Message: message})
	}
	if len(entries) == 0 && isPending(pipeline) {
		return packed.Header(pendingDetail)
	}
	return packed.Header("") + packed.Lines(entries)
}

// pendingDetail is the detail reported when a Pipeline has no errors but its Finding cannot be resolved yet.
const pendingDetail = "the collectors have not yet reported whether they are running the pipeline"

// isPending reports whether collectors could still reject a Pipeline. Errors are considered resolved only after the collectors have applied
// the updated configuration. Collectors that do not report their state are ignored, unless no collector reports one.
func isPending(pipeline *unstructured.Unstructured) bool {
	conditions, _, _ := unstructured.NestedSlice(pipeline.Object, "status", "conditions")
	_, hasState, _ := unstructured.NestedFieldNoCopy(pipeline.Object, "status", "collectors", "applied")
	return slices.ContainsFunc(conditions, func(item any) bool {
		condition, _ := item.(map[string]any)
		isSettled := condition["status"] == "True" || condition["reason"] == "NoMatch" ||
			condition["reason"] == "StateNotReported" && hasState
		return condition["type"] == "Applied" && !isSettled
	})
}

// readEntries returns a Pipeline's collector errors as entries. It accepts both full and compacted Pipelines.
func readEntries(pipeline *unstructured.Unstructured) ([]findings.Entry, *findings.Drop) {
	text, compacted := packed.Text(pipeline)
	if !compacted && pipeline.GroupVersionKind() == kind {
		text = compactErrors(pipeline)
	}
	header, lines, valid := packed.ReadHeader(text, 1)
	entries, complete := packed.Entries(lines)
	switch {
	case !valid || !complete:
		return nil, &findings.Drop{Reason: findings.DropMalformed, Count: 1, Detail: "the resource is not a " + kind.Kind}
	case header[0] != "":
		return nil, &findings.Drop{Reason: findings.DropMalformed, Count: 1, Detail: header[0]}
	}
	return entries, nil
}

func subjects(pipeline *unstructured.Unstructured) ([]findings.Subject, error) {
	subjects := []findings.Subject{{Namespace: pipeline.GetNamespace(), Kind: kind.Kind, Name: pipeline.GetName()}}
	if _, drop := readEntries(pipeline); drop != nil && drop.Detail != pendingDetail {
		return subjects, drop
	}
	return subjects, nil
}

func translate(pipeline *unstructured.Unstructured, subject findings.Subject) (findings.Report, error) {
	entries, drop := readEntries(pipeline)
	if drop != nil {
		return findings.Report{}, drop
	}
	report := findings.Report{Subject: subject, Name: pipeline.GetName(), Entries: entries}
	if len(entries) > 0 {
		report.Summary = "Collectors rejected the pipeline: " + findings.Truncate(entries[0].Message, maxSummaryBytes)
	}
	if more := len(entries) - 1; more > 0 {
		report.Summary += fmt.Sprintf(" (and %d more)", more)
	}
	return report, nil
}
