// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/formats/imagename"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

// stepRoom is the length in bytes up to which a row keeps the details of its step.
const stepRoom = 320

// maxCompleted is the number of completed updates below the table.
const maxCompleted = 5

func (o *options) newUpdatesCommand() *cobra.Command {
	var limit int
	var contexts []string
	cmd := &cobra.Command{
		Use: "updates", Short: "Show the pull requests to merge, and the other updates", Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Show each image or chart for which a policy enables fixes, starting with the
most urgent. A workload that has failed with an update comes first, and JSON
sets down if none of its Pods works. Namespaces share an image's row if they
have the same next step. Each row has one of these states:

- ReadyToMerge: a pull request changes nothing but one update, and a recent scan
  shows that its image is better. This is advice to the person who merges. In
  JSON, commit, base and title say what was judged, and readyUntil is the time
  when that result ends. otherEnvironments is true if the pull request can also
  change other environments.
- Waiting: the update continues without you, for example after a scan, or once
  the image has reached the policy's minimum age.
- Blocked: Candor continues once you have removed the cause.
- NeedsPerson: you have to rebuild, restart, edit Git or weigh a trade-off.
- Declined: a user closed or reverted the pull request, the workload was rolled
  back, or the policy ignores the image.

If the policy has fixes.merge, the step says who merges the pull request. JSON
has that in merger (Candor or Person), and the cause in mergeReason. A pull
request that Candor merges is never ReadyToMerge.

The output ends with the images that have fixed vulnerabilities in the last 24
hours. JSON has all of them in completed.

SEVERITY is that of the running image, as in top. JSON has it in imageSeverity,
while severity is that of the most urgent vulnerability that the update is for.

In JSON, message has the step, or the obstacle and its remedy. If the search has
found no better image, cause says why. If the search is held up, cause has the
advice for the meantime.`,
		Example: "  kubectl candor updates -A\n  kubectl candor updates -n team-a -o json",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return o.newUpdatesQuestion(cmd, limit).run(cmd, o, contexts)
		},
	}
	o.addContextsFlag(cmd, &contexts, "Name of the kubeconfig context to use. Repeat the flag to rank several clusters together.")
	cmd.Flags().IntVar(&limit, "limit", 20, "Maximum number of rows in the table. Set to 0 to show all rows.")
	o.addAllNamespacesFlag(cmd)
	o.addSelectorFlag(cmd)
	o.addOutputFlag(cmd, "json", "wide")
	return cmd
}

// clusterUpdate is a row of the updates command. Cluster is empty if there is only one.
type clusterUpdate struct {
	Cluster string `json:"cluster,omitempty"`
	*triage.UpdateRow
}

// updateList is the result of the updates command for one cluster.
type updateList struct {
	rows        []clusterUpdate
	completed   []*triage.CompletedUpdate
	areFixesOff bool
	// lacksPolicies is true if the user cannot tell whether fixes are off.
	lacksPolicies bool
}

// updatesOutput is the JSON output of the updates command.
type updatesOutput struct {
	Coverage  triage.Basis              `json:"coverage"`
	Items     []clusterUpdate           `json:"items"`
	Warnings  []string                  `json:"warnings"`
	Completed []*triage.CompletedUpdate `json:"completed"`
}

func (o *options) newUpdatesQuestion(cmd *cobra.Command, limit int) question[updateList] {
	return question[updateList]{
		topics:   []load.Topic{load.TopicPolicies, load.TopicOmissions, load.TopicExploits, load.TopicUpdates},
		requires: []*load.Kind{load.Findings, load.Updates}, needsEnded: true, keep: keepForBasis, ask: rankUpdates,
		print: func(parts []updateList, g *grounds) error {
			list := mergeUpdates(parts)
			if o.output != "" {
				g.isSummarized = true
				return printJSON(cmd.OutOrStdout(), updatesOutput{g.basis, list.rows, g.warnings, list.completed})
			}

			// Scripts read each line of the standard output as a row.
			defer printCompleted(fitTerminal(cmd.ErrOrStderr()), list.completed, o.clock.Now())
			if len(list.rows) == 0 {
				printNoUpdates(cmd, g, list)
				return nil
			}
			updates, printOmitted := limitRows(cmd, list.rows, limit)
			defer printOmitted()
			return printUpdates(cmd, updates, o.clock.Now())
		},
	}
}

func rankUpdates(ctx context.Context, c *cluster) (updateList, error) {
	var all, current []*candorv1alpha1.Finding
	failing := triage.FindFailedRollouts(c.Updates)
	for i := range c.Findings {
		f := &c.Findings[i]
		all = append(all, f)
		if isOpenOrStale(f) || failing.Has(f) {
			current = append(current, f)
		}
	}

	list := updateList{completed: triage.ListCompletedUpdates(c.Updates, all, c.Time), areFixesOff: c.AreFixesOff(""), lacksPolicies: c.LacksPolicies()}
	for _, u := range list.completed {
		u.Cluster = c.name
	}
	for _, row := range triage.ListUpdates(c.Updates, current, c.Time, c.source.readWitnesses(ctx, c.Updates)...) {
		list.rows = append(list.rows, clusterUpdate{c.name, row})
	}
	return list, nil
}

func mergeUpdates(parts []updateList) updateList {
	list := updateList{rows: []clusterUpdate{}, completed: []*triage.CompletedUpdate{}, areFixesOff: true}
	for _, part := range parts {
		list.rows = append(list.rows, part.rows...)
		list.completed = append(list.completed, part.completed...)
		list.areFixesOff = list.areFixesOff && part.areFixesOff
		list.lacksPolicies = list.lacksPolicies || part.lacksPolicies
	}

	slices.SortStableFunc(list.rows, func(a, b clusterUpdate) int { return triage.CompareUpdates(a.UpdateRow, b.UpdateRow) })
	slices.SortStableFunc(list.completed, triage.CompareCompletedUpdates)
	return list
}

func printNoUpdates(cmd *cobra.Command, g *grounds, list updateList) {
	const hint = "To list the vulnerable images, run: kubectl candor images -A"
	switch {
	case list.areFixesOff:
		printLine(fitTerminal(cmd.ErrOrStderr()), "There are no updates in %s, because fixes are off. "+
			"To have Candor search for better images, set spec.fixes.mode to Suggest in your policy.", g.describePlace())
	case list.lacksPolicies:
		g.printEmpty(cmd, "There are no updates in %s. Not all policies could be read. "+
			"Updates need a policy that sets spec.fixes.mode to Suggest or PullRequest.", hint)
	default:
		g.printEmpty(cmd, "There are no updates in %s.", hint)
	}
}

func printCompleted(w io.Writer, completed []*triage.CompletedUpdate, now time.Time) {
	if len(completed) == 0 {
		return
	}

	fmt.Fprintln(w, "\nCompleted in the last 24 hours:")
	for i, u := range completed {
		if i == maxCompleted {
			printIndented(w, 2, fmt.Sprintf("To list %d more, add -o json.", len(completed)-i))
			break
		}

		noun := "vulnerabilities"
		if u.Fixed == 1 {
			noun = "vulnerability"
		}
		place := withCluster(u.Cluster, triage.FormatNames(u.Workloads))
		image := imagename.DescribeBuild(u.FixedBy)
		text := fmt.Sprintf("%s fixed %d %s in %s (%s). %s", image, u.Fixed, noun, place, triage.FormatAge(u.FixedTime, now), u.DescribeMergers())
		printIndented(w, 2, strings.TrimSpace(text))
	}
}

func printUpdates(cmd *cobra.Command, updates []clusterUpdate, now time.Time) error {
	rows := [][]string{{"CLUSTER", "SEVERITY", "NAMESPACE", "UPDATE", "OWNERS", "REMOVES", "STATE", "NEXT STEP"}}
	causes := nextstep.Causes{}
	var shortened *candorv1alpha1.Finding
	for _, u := range updates {
		severity := u.ImageSeverity
		if u.IsExploited {
			severity += ", exploited"
		} else if u.IsOverdue {
			severity += ", overdue"
		}
		sentences, isCut := causes.Shorten(u.Step, u.Title()).Sentences(now).Fit(stepRoom)
		step := sentences.String()
		if isCut {
			step, shortened = step+" …", cmp.Or(shortened, u.Findings[0])
		}
		rows = append(rows, []string{
			u.Cluster, severity, triage.FormatNames(u.Namespaces), u.Title(), strings.Join(u.Owners, ","), describeRemoved(u.UpdateRow),
			string(u.State), step,
		})
	}
	err := printTableWithNotes(cmd.OutOrStdout(), withoutEmpty(rows, "CLUSTER", "OWNERS"), "OWNERS")
	for _, u := range updates {
		if text := u.DescribeMissingProof(); text != "" {
			printLine(fitTerminal(cmd.ErrOrStderr()), "%s", withCluster(u.Cluster, text))
		}
	}
	if shortened != nil {
		printLine(cmd.ErrOrStderr(), "A step that ends with … has more to it. For the first such step, run: kubectl candor fix %s -n %s",
			shortened.Name, shortened.Namespace)
	}
	return err
}

func describeRemoved(u *triage.UpdateRow) string {
	if u.Removed == nil {
		return "-"
	}
	text := fmt.Sprint(u.Removed.Total)
	if severe := u.DescribeSevere(); severe != "" {
		text += " (" + severe + ")"
	}
	if u.Added == nil || u.Added.Total == 0 {
		return text
	}
	text += fmt.Sprint(", adds ", u.Added.Total)
	if severe := u.DescribeSevereAdded(); severe != "" {
		text += " (" + severe + ")"
	}
	return text
}
