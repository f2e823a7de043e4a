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
	"github.com/candor-dev/candor/internal/load"
	"github.com/candor-dev/candor/internal/triage"
)

func (o *options) newTopCommand() *cobra.Command {
	var limit int
	var contexts []string
	cmd := &cobra.Command{
		Use: "top", Short: "Show what to fix first", Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Show open, unsuppressed Findings, starting with the most urgent. Findings in one
cluster that have the same provider and the same entries share a row. A
vulnerability in several packages is counted once.

A Finding's most urgent entry decides its position. A known exploit comes first,
then an entry that is at least HIGH and can be fixed, then a missed deadline,
and then the severity. Ties go to the higher EPSS percentile, more such entries,
more containers and the earlier detection.`,
		Example: "  kubectl candor top -A\n  kubectl candor top -n team-a -o json\n  kubectl candor top -A --context=production --context=staging",
		RunE:    func(cmd *cobra.Command, _ []string) error { return o.newTopQuestion(cmd, limit).run(cmd, o, contexts) },
	}
	o.addContextsFlag(cmd, &contexts, "Name of the kubeconfig context to use. Repeat the flag to rank several clusters together.")
	cmd.Flags().IntVar(&limit, "limit", 20, "Maximum number of rows in the table. Set to 0 to show all rows.")
	o.addAllNamespacesFlag(cmd)
	o.addSelectorFlag(cmd)
	o.addOutputFlag(cmd, "json", "wide")
	return cmd
}

// clusterProblem is a row of the top command. Cluster is empty if there is only one.
type clusterProblem struct {
	Cluster string `json:"cluster,omitempty"`
	triage.Problem
}

func (o *options) newTopQuestion(cmd *cobra.Command, limit int) question[[]clusterProblem] {
	return question[[]clusterProblem]{
		topics:   []load.Topic{load.TopicPolicies, load.TopicOmissions, load.TopicExploits},
		requires: []*load.Kind{load.Findings}, keep: keepForBasis, ask: rankProblems,
		print: func(parts [][]clusterProblem, g *grounds) error {
			problems := append([]clusterProblem{}, slices.Concat(parts...)...)
			slices.SortStableFunc(problems, func(a, b clusterProblem) int { return triage.CompareUrgency(&a.Problem, &b.Problem) })
			switch {
			case o.output != "":
				return g.printJSON(cmd.OutOrStdout(), map[string]any{"items": problems})
			case len(problems) == 0 && len(g.basis.Stale) > 0:
				printLine(cmd.ErrOrStderr(), "Vulnerabilities may remain in %s: top omits %s. To list all stale Findings, run: "+
					"kubectl get findings -A -l %s=stale",
					g.describePlace(), findings.FormatCount(len(g.basis.Stale), "stale Finding"), candorv1alpha1.LabelState)
				return nil
			case len(problems) == 0:
				g.printEmpty(cmd, "No open, unsuppressed Findings in %s.",
					"If you expect Findings, check that a policy exists: kubectl get clustersignalpolicies,signalpolicies -A")
				return nil
			}
			problems, printOmitted := limitRows(cmd, problems, limit)
			defer printOmitted()
			return printProblems(cmd.OutOrStdout(), problems)
		},
	}
}

func rankProblems(ctx context.Context, c *cluster) ([]clusterProblem, error) {
	problems := triage.RankProblems(c.Findings, c.Time)
	c.source.readUpdates(ctx).AddTo(problems)
	rows := make([]clusterProblem, len(problems))
	for i, p := range problems {
		rows[i] = clusterProblem{c.name, p}
	}
	return rows, nil
}

func printProblems(w io.Writer, problems []clusterProblem) error {
	rows := [][]string{{"CLUSTER", "SEVERITY", "NAMESPACE", "WORKLOAD", "OWNER", "FINDING", "REASON"}}
	for _, p := range problems {
		rows = append(rows, []string{p.Cluster, string(p.Severity), p.Namespace, p.Workload, p.Owner, p.Finding, p.Reason})
	}
	return printTable(w, withoutEmpty(rows, "CLUSTER", "OWNER"), "FINDING")
}
