// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"io"
	"slices"

	"github.com/spf13/cobra"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

func (o *options) newTopCommand() *cobra.Command {
	var limit int
	var onlyOverdue bool
	var contexts []string
	cmd := &cobra.Command{
		Use: "top", Short: "Show what to fix first", Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Show open, unsuppressed Findings, starting with the most urgent. Findings in one
cluster that have the same provider and the same entries share a row. A
vulnerability in several packages is counted once.

A Finding's most urgent entry decides its position. An exploited vulnerability
comes first. Next is an entry that is at least HIGH and can be fixed, and then
one that has missed its deadline. After that, the higher severity decides.

Among equally urgent Findings, the command prefers a higher EPSS percentile,
then more entries of that urgency, then more containers, and then an earlier
detection. Workloads without Pods come last.`,
		Example: "  kubectl candor top -A\n  kubectl candor top -n team-a --overdue\n  kubectl candor top -A --context=production --context=staging",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return o.newTopQuestion(cmd, limit, onlyOverdue).run(cmd, o, contexts)
		},
	}
	o.addContextsFlag(cmd, &contexts, "Name of the kubeconfig context to use. Repeat the flag to rank several clusters together.")
	cmd.Flags().IntVar(&limit, "limit", 20, "Maximum number of rows in the table. Set to 0 to show all rows.")
	cmd.Flags().BoolVar(&onlyOverdue, "overdue", false, "Show only the Findings that have missed a deadline, with their images and overdue IDs")
	o.addAllNamespacesFlag(cmd)
	o.addSelectorFlag(cmd)
	o.addOutputFlag(cmd, "json", "wide")
	return cmd
}

// clusterProblem is a row of the top command. Cluster is empty if there is only one.
type clusterProblem struct {
	Cluster string `json:"cluster,omitempty"`
	triage.Problem
	// Image and OverdueIDs are set only with --overdue.
	Image      string   `json:"image,omitempty"`
	OverdueIDs []string `json:"overdueIDs,omitempty"`
}

// ranking is the result of the top command for one cluster, or for all.
type ranking struct {
	problems []clusterProblem
	// suppressedExploits lists the exploited IDs that the problems omit.
	suppressedExploits []string
}

func (o *options) newTopQuestion(cmd *cobra.Command, limit int, onlyOverdue bool) question[ranking] {
	return question[ranking]{
		topics:   []load.Topic{load.TopicPolicies, load.TopicOmissions, load.TopicExploits},
		requires: []*load.Kind{load.Findings}, keep: keepForBasis,
		ask: func(ctx context.Context, c *cluster) (ranking, error) { return rankProblems(ctx, c, onlyOverdue), nil },
		print: func(parts []ranking, g *grounds) error {
			r := mergeRankings(parts)
			if o.output != "" {
				return g.printJSON(cmd.OutOrStdout(), map[string]any{"items": r.problems, "suppressedExploited": r.suppressedExploits})
			}
			if len(r.suppressedExploits) > 0 {
				defer printLine(fitTerminal(cmd.ErrOrStderr()), "Exploited, but suppressed: %s. For the reasons, run: kubectl candor suppressions%s",
					triage.FormatNames(r.suppressedExploits), g.namespaceFlag(cmd))
			}
			if len(r.problems) == 0 {
				printNoProblems(cmd, g, onlyOverdue)
				return nil
			}
			problems, printOmitted := limitRows(cmd, r.problems, limit)
			defer printOmitted()
			return printProblems(cmd.OutOrStdout(), problems)
		},
	}
}

func rankProblems(ctx context.Context, c *cluster, onlyOverdue bool) ranking {
	list := c.Findings
	if onlyOverdue { // before grouping, because Findings with the same entries can have different deadlines
		list = slices.DeleteFunc(slices.Clone(list), func(f candorv1alpha1.Finding) bool { return !triage.IsOverdue(&f, c.Time) })
	}
	problems := triage.RankProblems(list, c.reports.Basis.Running(), c.Time)
	triage.AddUpdates(problems, c.source.readUpdates(ctx, c.Time))
	r := ranking{suppressedExploits: triage.ListSuppressedExploits(c.Findings)}
	for _, p := range problems {
		row := clusterProblem{Cluster: c.name, Problem: p}
		if onlyOverdue {
			row.Image = triage.ImageOf(p.Resource())
			row.OverdueIDs = triage.ListOverdueIDs(p.Resource(), c.Policies, c.Time)
		}
		r.problems = append(r.problems, row)
	}
	return r
}

func mergeRankings(parts []ranking) ranking {
	r := ranking{[]clusterProblem{}, []string{}}
	for _, part := range parts {
		r.problems = append(r.problems, part.problems...)
		for _, id := range part.suppressedExploits {
			r.suppressedExploits = triage.AddName(r.suppressedExploits, id)
		}
	}
	slices.SortStableFunc(r.problems, func(a, b clusterProblem) int { return triage.CompareUrgency(&a.Problem, &b.Problem) })
	return r
}

func printNoProblems(cmd *cobra.Command, g *grounds, onlyOverdue bool) {
	switch {
	case len(g.basis.Stale) > 0:
		scope := g.namespaceFlag(cmd)
		if len(g.sources[0].scope().Namespaces) > 1 { // kubectl accepts only one namespace
			scope = " -n " + g.basis.Stale[0].Namespace
		}
		printLine(cmd.ErrOrStderr(), "Vulnerabilities may remain in %s, because this list omits %s. To list stale Findings, run: "+
			"kubectl get findings%s -l %s=stale",
			g.describePlace(), findings.FormatCount(len(g.basis.Stale), "stale Finding"), scope, candorv1alpha1.LabelState)
	case onlyOverdue:
		g.printEmpty(cmd, "No open, unsuppressed Finding in %s has missed a deadline.", "Deadlines come from spec.deadlines in a policy.")
	default:
		g.printEmpty(cmd, "There are no open, unsuppressed Findings in %s.", "If you expect Findings, run: kubectl candor check")
	}
}

func printProblems(w io.Writer, problems []clusterProblem) error {
	rows := [][]string{{"CLUSTER", "SEVERITY", "NAMESPACE", "WORKLOAD", "OWNER", "FINDING", "IMAGE", "OVERDUE", "REASON"}}
	for _, p := range problems {
		rows = append(rows, []string{
			p.Cluster, string(p.Severity), p.Namespace, p.Workload, p.Owner, p.Finding, p.Image, triage.FormatNames(p.OverdueIDs), p.Reason,
		})
	}
	return printTableWithNotes(w, withoutEmpty(rows, "CLUSTER", "OWNER", "IMAGE", "OVERDUE"), "FINDING", "IMAGE")
}
