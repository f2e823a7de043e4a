// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/explanation/passage"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// planFailures is like planFinding for failed checks and exposed secrets, which need no vulnerability reports.
func planFailures(ctx context.Context, s *source, f *candorv1alpha1.Finding) (triage.FindingPlan, error) {
	snapshot, err := s.newLister().read(ctx, s.clock, load.TopicExceptions)
	if err != nil {
		return triage.FindingPlan{}, err
	}

	planner := snapshot.NewPlanner()
	plan, err := planner.Plan(ctx, f)
	if len(plan.Failures) > 0 && triage.NeedsRevisions(f) {
		s.readRevisions(ctx, f.Namespace, planner.Search)
	}
	planner.CompleteFailures(ctx, &plan, f, s)
	plan.Explanation = passage.Of(f)
	return plan, err
}

// readRevisions adds the resources to a Search that show which reports describe a workload now.
func (s *source) readRevisions(ctx context.Context, namespace string, search *triage.Search) {
	l := &lister{client: s.client, scope: load.Grant{Namespaces: []string{namespace}}}
	kinds := slices.DeleteFunc(slices.Clone(load.WorkloadKinds), func(k *load.Kind) bool { return !slices.Contains(reader.ObjectKinds, k.Kind) })
	for _, k := range append(kinds, load.Pods) {
		listing := l.List(ctx, k, func(i load.Item) {
			if part, isValid := i.Value.(triage.Part); isValid {
				search.Add(part)
			}
		})
		search.MarkListedIn(k.Kind, listing.Grant.Allows)
	}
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
		if location := cmp.Or(failure.File, failure.Resource); location != "" {
			title += " in " + location
		}
		if failure.IsLastKnown {
			title += " (last known)"
		}
		if due := failure.DueTime.Time; !due.IsZero() {
			title += ", " + describeDue(due, now)
		}
		fmt.Fprintln(w)
		if len(failure.Messages) == 1 {
			printLine("", title+": "+failure.Message)
		} else {
			printLine("", title)
			for _, message := range failure.Messages {
				printLine("  ", message)
			}
		}
		if failure.Remediation != "" {
			printLine("  ", "To fix: "+failure.Remediation)
		}
	}
	printOmittedEntries(w, plan)
}

func describeDue(due, now time.Time) string {
	if due.Before(now) {
		return "overdue since " + due.UTC().Format(time.DateOnly)
	}
	return "due " + due.UTC().Format(time.DateOnly)
}
