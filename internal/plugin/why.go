// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/triage"
)

// maxTimelineRows is the maximum number of changes in the timeline table.
const maxTimelineRows = 20

func (o *options) newWhyCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use: "why (FINDING | KIND/NAME)", Short: "Show what happened to a Finding, and why", Args: requireTarget,
		ValidArgsFunction: o.completeFinding,
		Long: `Show when a Finding was detected, whether notifications were sent, and whether the Finding was explained or suppressed.

The output includes the reason for each step and the IDs that are due first. A timeline shows when each ID appeared,
changed and was fixed.`,
		Example: "  kubectl candor why deployment/web -n team-a",
		RunE: func(cmd *cobra.Command, args []string) error {
			return o.forEachTarget(cmd, args[0], false, func(l *loader, f *candorv1alpha1.Finding) error {
				history, unreadable, err := readHistory(cmd.Context(), l, f)
				if err != nil {
					return err
				}
				now := o.clock.Now()
				steps, timeline, gaps := history.Steps(now), triage.Timeline(f), triage.DescribeHistoryGaps(*f)
				defer printWarnings(cmd, incompleteHistory, gaps)
				if len(unreadable) > 0 {
					cmd.PrintErrf("Warning: some reasons may be missing because you do not have permission to read %s.\n", joinWithOr(unreadable))
				}
				printWarnings(cmd, "some reasons may be missing. ", l.skipped)
				if o.output != "" {
					return printJSON(cmd.OutOrStdout(), map[string]any{
						"items": steps, "timeline": timeline, "dueFirst": history.DueFirst(), "historyGaps": gaps,
					})
				}
				if err := printSteps(cmd.OutOrStdout(), f, steps); err != nil {
					return err
				}
				return printTimeline(cmd.OutOrStdout(), timeline, now)
			})
		},
	}
	o.addOutputFlag(cmd, "json", "wide")
	return cmd
}

// readHistory reads the resources that explain the state of a Finding. It also returns the resource types that the user is not allowed to
// read.
func readHistory(ctx context.Context, l *loader, f *candorv1alpha1.Finding) (*triage.History, []string, error) {
	h := &triage.History{Finding: f}
	reads := map[string]func() error{
		"SignalPolicies": func() error {
			policies, err := loadPolicies(ctx, l)
			h.Policies = policies.For(findings.IdentityOf(f))
			return err
		},
		"Suppressions": func() error {
			rules, err := loadRules(ctx, l)
			h.Rules = rules.In(f.Namespace)
			return err
		},
		"Events": func() error {
			var events corev1.EventList
			err := l.client.List(ctx, &events, client.InNamespace(f.Namespace), client.MatchingFields{"involvedObject.uid": string(f.UID)})
			h.Events = events.Items
			return err
		},
		"the OperatingPolicy": func() (err error) {
			h.OperatingPolicy, err = get[candorv1alpha1.OperatingPolicy](ctx, l, candorv1alpha1.OperatingPolicyName)
			return err
		},
	}
	if f.Status.Explanation != nil {
		reads["Explanations"] = func() (err error) {
			h.Explanation, err = get[candorv1alpha1.Explanation](ctx, l, f.Status.Explanation.Name)
			return err
		}
	}
	if f.Spec.Observed == candorv1alpha1.OutcomeReplaced {
		reads["other Findings"] = func() (err error) {
			h.Others, err = list[candorv1alpha1.Finding](ctx, l)
			return err
		}
	}
	var unreadable []string
	for _, name := range slices.Sorted(maps.Keys(reads)) {
		if err := reads[name](); apierrors.IsForbidden(err) {
			unreadable = append(unreadable, name)
		} else if client.IgnoreNotFound(err) != nil {
			return nil, nil, err
		}
	}
	return h, unreadable, nil
}

func printSteps(w io.Writer, f *candorv1alpha1.Finding, steps []triage.Step) error {
	workload := findings.Clean(f.Spec.Source.Kind+"/"+f.Spec.Source.Name, 320)
	fmt.Fprintf(w, "%s (%s in namespace %s)\n%s: %s\n\n", f.Name, workload, f.Namespace, f.Status.Severity, findings.Clean(f.Spec.Summary, 1024))
	rows := [][]string{{"STEP", "RESULT", "REASON"}}
	for _, s := range steps {
		rows = append(rows, []string{s.Name, s.Result, s.Reason})
	}
	return printTable(w, rows)
}

func printTimeline(w io.Writer, timeline []triage.TimelineEntry, now time.Time) error {
	if len(timeline) == 0 {
		return nil
	}
	fmt.Fprintln(w)
	if earlier := len(timeline) - maxTimelineRows; earlier > 0 {
		fmt.Fprintf(w, "%s not shown. To show all changes and IDs, add -o json.\n", findings.FormatCount(earlier, "earlier change"))
		timeline = timeline[earlier:]
	}
	rows := [][]string{{"WHEN", "CHANGE", "COUNT", "IDS"}}
	for _, e := range timeline {
		rows = append(rows, []string{triage.FormatAge(e.Time.Time, now), string(e.Change), strconv.Itoa(len(e.IDs)), triage.FormatNames(e.IDs)})
	}
	return printTable(w, rows)
}
