// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/formats/imagename"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// maxTimelineRows is the maximum number of changes in the timeline table.
const maxTimelineRows = 20

func (o *options) newWhyCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use: "why (FINDING | KIND/NAME)", Short: "Show what happened to a Finding, and why", Args: requireTarget,
		ValidArgsFunction: o.completeFinding,
		Long: `Show when a Finding was detected, whether notifications were sent, and whether
the Finding was explained or suppressed. Each step has a reason, such as the pod
that still runs an old image. The output also has the entries that are due
first, up to 10 events, and the successor of a Replaced Finding.

For an image, the last steps are its pull requests, their merges, and any failed
rollout or revert, for as long as the ImageUpdate exists. If a better version is
waiting, the last step has the cause, such as staging. If the policy has
fixes.merge, the last step also says who merges.

A Finding that has ended starts with its outcome, and with the image that fixed
it. If a workload also has open Findings, the ended ones are only named.

A timeline shows the last 20 changes to the entries. JSON output has all of
them.

- Detected: Candor first saw the entry. An entry that is older than the history
  gets the date of its Finding.
- Returned, Escalated: the entry was reported again, or became more severe. Only
  the latest of these changes is shown.
- FixAvailable: a fixed version was published.
- Suppressed, SuppressionEnded: a suppression started or ended. Only the latest
  of these changes is shown.
- Fixed: a scan proved that the entry is gone.
- WorkloadGone, OutOfPolicy, Stale: the entry was closed without proof of a fix.`,
		Example: "  kubectl candor why deployment/web -n team-a",
		RunE: func(cmd *cobra.Command, args []string) error {
			return o.forEachTarget(cmd, joinTarget(args), nil, func(s *source, f *candorv1alpha1.Finding) error {
				history, missing, err := readHistory(cmd.Context(), s, f)
				if err != nil {
					return err
				}
				now := o.clock.Now()
				steps, timeline, gaps := history.Steps(now), triage.Timeline(f), triage.DescribeHistoryGaps(*f)
				updateSteps := triage.ListUpdateSteps(f, s.readWitnesses(cmd.Context(), history.Updates), now)
				if wait, isWaiting := triage.FindUpdateWait(f, history.Updates, now); isWaiting {
					updateSteps = append(updateSteps, wait)
				}
				defer printWarnings(cmd, incompleteHistory, gaps)
				printWarnings(cmd, "some reasons may be missing. ", missing)
				if o.output != "" {
					return printJSON(cmd.OutOrStdout(), whyOutput{history.DueFirst(), gaps, steps, updateSteps, timeline, triage.EndingOf(f)})
				}
				if err := printSteps(cmd.OutOrStdout(), f, steps, updateSteps...); err != nil {
					return err
				}
				return printTimeline(cmd.OutOrStdout(), timeline, now)
			})
		},
	}
	o.addAllNamespacesFlag(cmd)
	o.addOutputFlag(cmd, "json", "wide")
	return cmd
}

// whyOutput is the JSON output of the why command.
type whyOutput struct {
	DueFirst    []string               `json:"dueFirst"`
	HistoryGaps []string               `json:"historyGaps"`
	Items       []triage.WhyRow        `json:"items"`
	Updates     []triage.UpdateStep    `json:"updates"`
	Timeline    []triage.TimelineEntry `json:"timeline"`
	Ending      *triage.Ending         `json:"ending,omitempty"`
}

// readHistory reads the resources that explain the state of a Finding, and describes those that are missing. Few users may read the
// cluster-scoped ones, so the steps only say what is unknown without them.
func readHistory(ctx context.Context, s *source, f *candorv1alpha1.Finding) (*triage.History, []string, error) {
	topics := []load.Topic{load.TopicPolicies, load.TopicExceptions}
	if triage.HasPackages(f) {
		topics = append(topics, load.TopicUpdates)
	}

	snapshot, err := s.newLister().read(ctx, s.clock, topics...)
	if err != nil {
		return nil, nil, err
	}
	h := &triage.History{
		Finding: f, Policies: snapshot.Policies.For(findings.IdentityOf(f)), Rules: snapshot.Rules.In(f.Namespace), Updates: snapshot.Updates,
		OperatingPolicy: snapshot.OperatingPolicy, LacksOperatingPolicy: snapshot.LacksOperatingPolicy, LacksPolicies: snapshot.LacksPolicies(),
	}
	missing := load.SelectGaps(snapshot.Gaps, topics...)
	check := func(kinds string, err error) {
		if apierrors.IsForbidden(err) {
			missing = append(missing, fmt.Sprintf("You do not have permission to list %s in namespace %s.", kinds, f.Namespace))
		} else if err != nil {
			missing = append(missing, fmt.Sprintf("Listing %s failed: %v.", kinds, err))
		}
	}
	var events corev1.EventList
	check("events", s.client.List(ctx, &events, client.InNamespace(f.Namespace), client.MatchingFields{"involvedObject.uid": string(f.UID)}))
	h.Events = events.Items
	if f.Spec.Observed == candorv1alpha1.OutcomeReplaced {
		h.Others, err = listValid[candorv1alpha1.Finding](ctx, s, load.Findings)
		check(load.Findings.String(), err)
	}
	var explanation candorv1alpha1.Explanation
	if ref := f.Status.Explanation; ref != nil && s.client.Get(ctx, client.ObjectKey{Name: ref.Name}, &explanation) == nil {
		h.Explanation = &explanation
	}
	return h, missing, nil
}

// printHeading names a Finding, and says how it has ended or what it has.
func printHeading(w io.Writer, f *candorv1alpha1.Finding) {
	workload := findings.Clean(f.Spec.Source.Kind+"/"+f.Spec.Source.Name, 320)
	owner := ""
	if f.Owner() != "" {
		owner = ", owner " + f.Owner()
	}
	printLine(w, "%s (%s in namespace %s%s)", f.Name, workload, f.Namespace, owner)

	content := triage.SummaryOf(f)
	if triage.HasPackages(f) && f.Spec.History != nil && len(f.Spec.History.Open) > 0 { // the summary also counts each further package
		content = strings.TrimSuffix(strings.Join(triage.DescribeEntries(f), "; ")+"; image "+triage.ImageOf(f), "; image ")
	}

	label := string(f.Status.Severity)
	if ending := triage.EndingOf(f); ending != nil {
		printLine(w, "%s", ending)
		label = "Last reported"
	}
	printLine(w, "%s: %s", label, findings.Clean(content, 1024))
}

func printSteps(w io.Writer, f *candorv1alpha1.Finding, steps []triage.WhyRow, updates ...triage.UpdateStep) error {
	printHeading(w, f)
	fmt.Fprintln(w)
	rows := [][]string{{"STEP", "RESULT", "REASON"}}
	for _, s := range steps {
		rows = append(rows, []string{s.Name, s.Result, s.Reason})
	}
	for _, s := range updates {
		rows = append(rows, []string{s.Name, s.Result, strings.TrimSpace(s.Reason + " " + s.URL)})
	}
	return printTable(w, rows)
}

func printTimeline(w io.Writer, timeline []triage.TimelineEntry, now time.Time) error {
	if len(timeline) == 0 {
		return nil
	}
	fmt.Fprintln(w)
	if earlier := len(timeline) - maxTimelineRows; earlier > 0 {
		fmt.Fprintf(w, "The table omits %s. To show all changes and IDs, add -o json.\n", findings.FormatCount(earlier, "earlier change"))
		timeline = timeline[earlier:]
	}
	rows := [][]string{{"WHEN", "CHANGE", "COUNT", "IDS"}}
	for _, e := range timeline {
		ids := triage.FormatNames(e.IDs)
		if e.FixedBy != "" {
			ids += " (by " + imagename.DescribeBuild(e.FixedBy) + ")"
		}
		rows = append(rows, []string{triage.FormatAge(e.Time.Time, now), string(e.Change), strconv.Itoa(len(e.IDs)), ids})
	}
	return printTable(w, rows)
}
