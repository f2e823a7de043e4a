// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package publishing converts Findings to an openreports.io Report, which tools such as Policy Reporter display.
//
// Each result represents a Finding instead of an entry, which keeps a Report within the API server's size limit.
package publishing

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/openreports"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/notify"
)

const (
	// maxResults is the maximum number of results in a Report. This limit keeps the Report below 1 MiB.
	maxResults = 500
	// maxPublishedMessageBytes is the maximum size of a result's message after JSON encoding.
	maxPublishedMessageBytes = 512
)

// NewReport returns an empty Report named "candor" in the given namespace.
func NewReport(namespace string) *unstructured.Unstructured {
	report := &unstructured.Unstructured{}
	report.SetGroupVersionKind(openreports.Reports().Kind)
	report.SetNamespace(namespace)
	report.SetName(openreports.OwnSource)
	report.SetLabels(map[string]string{"app.kubernetes.io/managed-by": openreports.OwnSource})
	return report
}

// IsManaged reports whether Candor created the Report.
func IsManaged(report *unstructured.Unstructured) bool {
	return report.GetLabels()["app.kubernetes.io/managed-by"] == openreports.OwnSource
}

// BuildReport returns a Report that lists a namespace's open Findings, or nil if there are none. The results are sorted by urgency and
// capped at maxResults. The counts in the Report's summary include any omitted results.
func BuildReport(namespace string, list []candorv1alpha1.Finding) *unstructured.Unstructured {
	sorted := make([]*candorv1alpha1.Finding, len(list))
	for i := range list {
		sorted[i] = &list[i]
	}
	slices.SortFunc(sorted, func(a, b *candorv1alpha1.Finding) int {
		return cmp.Or(cmp.Compare(urgency(b), urgency(a)), cmp.Compare(findings.RankOf(string(b.Status.Severity)), findings.RankOf(string(a.Status.Severity))), cmp.Compare(a.Name, b.Name))
	})
	var results []any
	summary := map[string]any{"pass": int64(0), "fail": int64(0), "warn": int64(0), "error": int64(0), "skip": int64(0)}
	for _, f := range sorted {
		result := ResultOf(f)
		if result == nil {
			continue
		}
		outcome := result["result"].(string)
		summary[outcome] = summary[outcome].(int64) + 1
		if len(results) < maxResults {
			results = append(results, result)
		}
	}
	if len(results) == 0 {
		return nil
	}
	report := NewReport(namespace)
	report.Object["source"], report.Object["summary"], report.Object["results"] = openreports.OwnSource, summary, results
	return report
}

// urgency returns a sort key that is highest for Findings with known exploits and lowest for suppressed Findings.
func urgency(f *candorv1alpha1.Finding) int {
	switch {
	case meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionSuppressed):
		return 0
	case f.Status.ExploitedDate == "":
		return 1
	default:
		return 2
	}
}

// ResultOf converts f to a Report result. Suppressed Findings are reported as "skip". ResultOf returns nil if f is not open. It also
// returns nil if f comes from a Report or PolicyReport, because other tools can read those reports directly.
func ResultOf(f *candorv1alpha1.Finding) map[string]any {
	source := f.Spec.Source
	isFromReport := source.Provider == openreports.Reports().Provider || source.Provider == openreports.PolicyReports().Provider
	if !verify.IsOpen(f.Status.VerificationOutcome) || isFromReport {
		return nil
	}
	outcome := "fail"
	if meta.IsStatusConditionTrue(f.Status.Conditions, candorv1alpha1.ConditionSuppressed) {
		outcome = "skip"
	}
	properties := map[string]any{
		// Policy Reporter sends a notification for each new resultID.
		"resultID": f.Name + "/" + string(notify.StateOf(&f.Status)),
	}
	if source.Container != "" {
		properties["container"] = source.Container
	}
	if !f.Status.DueTime.IsZero() {
		properties["due"] = f.Status.DueTime.UTC().Format(time.DateOnly)
	}
	if f.Spec.Evidence != nil && len(f.Spec.Evidence.Exploited) > 0 {
		var ids []string
		for _, vulnerability := range f.Spec.Evidence.Exploited {
			ids = append(ids, vulnerability.ID)
		}
		properties["exploited"] = strings.Join(ids, ", ")
		if total := f.Spec.Evidence.ExploitedTotal; total > 0 {
			properties["exploitedTotal"] = strconv.Itoa(int(total))
		}
	}
	resource := map[string]any{"kind": source.Kind, "name": source.Name, "namespace": f.Namespace}
	if source.ClusterScoped {
		delete(resource, "namespace")
	}
	if kind, isBuiltIn := findings.WorkloadKinds[source.Kind]; isBuiltIn {
		resource["apiVersion"] = kind.GroupVersion().String()
	}
	return map[string]any{
		"source": openreports.OwnSource, "policy": source.Provider, "rule": f.Name,
		"severity": strings.ToLower(string(f.Status.Severity)), "result": outcome,
		// Policy Reporter has a dashboard for each category. Without a category, these results would appear under "Other".
		"category":   "Findings",
		"message":    findings.TruncateJSON(f.Spec.Summary, maxPublishedMessageBytes),
		"timestamp":  map[string]any{"seconds": f.Status.LastChangeTime.Unix(), "nanos": int64(0)},
		"resources":  []any{resource},
		"properties": properties,
	}
}
