// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/triage"
)

func (o *options) newTopCommand() *cobra.Command {
	var limit int
	var contexts []string
	cmd := &cobra.Command{
		Use: "top", Short: "Show what to fix first", Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Show open, unsuppressed Findings, starting with the most urgent.

Findings are sorted by known exploits, overdue status, severity, EPSS percentile, fix availability, number of workloads, deadline and age.
Findings that have the same provider and the same entries are shown in a single row for each cluster.`,
		Example: "  kubectl candor top -A\n  kubectl candor top -n team-a -o json\n  kubectl candor top -A --context=production --context=staging",
		RunE: func(cmd *cobra.Command, _ []string) error {
			sources, err := o.newSources(contexts)
			if err != nil {
				return err
			}
			parts, failed, err := readClusters(sources, func(s *source, cluster string) (ranking, error) {
				return rankProblems(cmd.Context(), s.newLoader(), cluster, o.clock.Now())
			})
			if err != nil {
				return err
			}
			r := mergeRankings(parts, failed)
			defer printWarnings(cmd, incompleteList, r.warnings)
			for _, reason := range slices.Backward(r.missingExploitData) {
				defer cmd.PrintErrf("Exploit information may be incomplete. %s\n", reason) // print this last so that it does not scroll out of view
			}
			if o.output != "" {
				return printJSON(cmd.OutOrStdout(), map[string]any{"items": r.problems, "warnings": r.warnings, "coverage": r.basis})
			}
			defer printBasis(cmd, r.basis, namespaceOfUnscanned(sources, r.basis))
			problems, omitted := r.problems, 0
			if limit > 0 && len(problems) > limit {
				omitted, problems = len(problems)-limit, problems[:limit]
			}
			if len(problems) == 0 {
				cmd.PrintErrf("No open, unsuppressed Findings in %s. %s\n", describePlace(sources, failed), suggestNextStep(sources[0].namespace,
					"If you expect Findings, check that a policy exists: kubectl get clustersignalpolicies,signalpolicies -A"))
				return nil
			}
			if err := printProblems(cmd.OutOrStdout(), problems); err != nil {
				return err
			}
			if omitted > 0 {
				cmd.PrintErrf("%d more not shown. To show all rows, add --limit=0.\n", omitted)
			}
			return nil
		},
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

// ranking is the result of the top command for one cluster, or for all.
type ranking struct {
	cluster                      string
	problems                     []clusterProblem
	basis                        triage.Basis
	warnings, missingExploitData []string
}

func rankProblems(ctx context.Context, l *loader, cluster string, now time.Time) (ranking, error) {
	r := ranking{cluster: cluster}
	findings, err := listFindings(ctx, l, true)
	if err != nil {
		return r, err
	}
	scope := loadScope(ctx, l, findings, now)
	if r.basis, err = loadBasis(ctx, l, scope); err != nil {
		r.basis.Unknown = []string{fmt.Sprintf("Reading the workloads failed: %v.", err)}
	}
	operatingPolicy, _ := get[candorv1alpha1.OperatingPolicy](ctx, l, candorv1alpha1.OperatingPolicyName)
	r.warnings = slices.Concat(l.skipped, triage.DescribeOmissions(scope.Policies.All()))
	if reason := triage.DescribeMissingExploitData(operatingPolicy); reason != "" {
		r.missingExploitData = []string{reason}
	}
	problems := triage.RankProblems(findings, now)
	loadUpdates(ctx, l).AddTo(problems)
	for _, p := range problems {
		r.problems = append(r.problems, clusterProblem{cluster, p})
	}
	return r, nil
}

func mergeRankings(parts []ranking, failed failures) ranking {
	r := ranking{problems: []clusterProblem{}, warnings: []string{}}
	for _, part := range parts {
		r.problems = append(r.problems, part.problems...)
		r.warnings = append(r.warnings, triage.InCluster(part.cluster, part.warnings)...)
		r.missingExploitData = append(r.missingExploitData, triage.InCluster(part.cluster, part.missingExploitData)...)
		r.basis.Add(part.basis, part.cluster, "")
	}
	if len(parts) > 1 {
		slices.SortStableFunc(r.problems, func(a, b clusterProblem) int { return triage.CompareUrgency(&a.Problem, &b.Problem) })
	}
	r.warnings, r.basis.Unknown = append(r.warnings, failed.describe("read")...), append(r.basis.Unknown, failed.describe("read")...)
	return r
}

// printProblems prints at least one problem.
func printProblems(w io.Writer, problems []clusterProblem) error {
	rows := [][]string{prependCluster(problems[0].Cluster, "CLUSTER", "SEVERITY", "NAMESPACE", "WORKLOAD", "FINDING", "REASON")}
	for _, p := range problems {
		rows = append(rows, prependCluster(p.Cluster, p.Cluster, string(p.Severity), p.Namespace, p.Workload, p.Finding, p.Reason))
	}
	return printTable(w, rows, "FINDING")
}
