// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/explanation/passage"
	"github.com/candor-dev/candor/internal/load"
	"github.com/candor-dev/candor/internal/triage"
)

// planFailures is like planFinding for failed checks and exposed secrets, which need no workloads and no vulnerability reports.
func planFailures(ctx context.Context, s *source, f *candorv1alpha1.Finding) (triage.FindingPlan, error) {
	snapshot, err := s.newLister().read(ctx, s.clock, load.TopicExceptions)
	if err != nil {
		return triage.FindingPlan{}, err
	}
	plan, err := snapshot.NewPlanner().Plan(ctx, f)
	plan.AddRemediations(ctx, f, s)
	plan.Explanation = passage.Of(f)
	return plan, err
}

// ListReports implements triage.ReportLister.
func (s *source) ListReports(
	ctx context.Context, t findings.ReportType, namespace string, selector labels.Selector, token string,
) (*unstructured.UnstructuredList, error) {
	page := &unstructured.UnstructuredList{}
	page.SetGroupVersionKind(listKind(t.Kind))
	return page, s.client.List(ctx, page, client.InNamespace(namespace), client.MatchingLabelsSelector{Selector: selector},
		client.Limit(pageSize), client.Continue(token))
}

func printFailures(w io.Writer, f *candorv1alpha1.Finding, plan triage.FindingPlan, now time.Time) {
	printLine := func(indent, text string) { fmt.Fprintln(w, indent+findings.Clean(text, len(text))) }
	place := " in namespace " + plan.Namespace
	if f.Spec.Source.ClusterScoped {
		place = ""
	}
	if plan.Image != "" {
		printLine("", fmt.Sprintf("%s (%s%s, provider %s)", plan.Image, plan.Workload, place, f.Spec.Source.Provider))
	} else {
		printLine("", fmt.Sprintf("%s%s (provider %s)", plan.Workload, place, f.Spec.Source.Provider))
	}
	printExplanation(w, plan)
	if len(plan.Failures) == 0 {
		fmt.Fprintln(w, "\nNo entry is open and unsuppressed.")
	}
	for _, failure := range plan.Failures {
		title := failure.Severity + " " + failure.ID
		if failure.File != "" {
			title += " in " + failure.File
		}
		if due := failure.DueTime.Time; !due.IsZero() {
			title += ", " + describeDue(due, now)
		}
		fmt.Fprintln(w)
		printLine("", strings.TrimSuffix(title+": "+failure.Message, ": "))
		if failure.Remediation != "" {
			printLine("  ", "To fix: "+failure.Remediation)
		}
	}
	printSuppressed(w, plan)
}

func describeDue(due, now time.Time) string {
	if due.Before(now) {
		return "overdue since " + due.UTC().Format(time.DateOnly)
	}
	return "due " + due.UTC().Format(time.DateOnly)
}
