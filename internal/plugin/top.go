// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/triage"
)

func (o *options) newTopCommand() *cobra.Command {
	var limit int
	cmd := &cobra.Command{
		Use: "top", Short: "Show what to fix first", Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Show open, unsuppressed Findings, starting with the most urgent.

Findings are sorted by known exploits, overdue status, severity, EPSS percentile, fix availability, number of workloads, deadline and age.
Findings that have the same provider and the same entries are shown in a single row.`,
		Example: "  kubectl candor top -A\n  kubectl candor top -n team-a -o json",
		RunE: func(cmd *cobra.Command, _ []string) error {
			l, err := o.newLoader()
			if err != nil {
				return err
			}
			findings, err := listFindings(cmd.Context(), l, true)
			if err != nil {
				return withHint(err)
			}
			scope := loadScope(cmd.Context(), l, findings, o.clock.Now())
			basis, err := loadBasis(cmd.Context(), l, scope)
			if err != nil {
				basis.Unknown = []string{fmt.Sprintf("Reading the workloads failed: %v.", err)}
			}
			operatingPolicy, _ := get[candorv1alpha1.OperatingPolicy](cmd.Context(), l, candorv1alpha1.OperatingPolicyName)
			warnings := slices.Concat(l.skipped, triage.DescribeOmissions(scope.Policies.All()))
			defer printWarnings(cmd, incompleteList, warnings)
			if reason := triage.DescribeMissingExploitData(operatingPolicy); reason != "" {
				defer cmd.PrintErrf("Exploit information may be incomplete. %s\n", reason) // print this last so that it does not scroll out of view
			}
			problems := triage.RankProblems(findings, o.clock.Now())
			loadUpdates(cmd.Context(), l).AddTo(problems)
			if o.output != "" {
				return printJSON(cmd.OutOrStdout(), map[string]any{"items": problems, "warnings": append([]string{}, warnings...), "coverage": basis})
			}
			defer printBasis(cmd, basis, l.namespace)
			omitted := 0
			if limit > 0 && len(problems) > limit {
				omitted, problems = len(problems)-limit, problems[:limit]
			}
			if len(problems) == 0 {
				cmd.PrintErrf("No open, unsuppressed Findings in %s. %s\n", describeNamespace(l.namespace), suggestNextStep(l.namespace,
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
	cmd.Flags().IntVar(&limit, "limit", 20, "Maximum number of rows in the table. Set to 0 to show all rows.")
	o.addAllNamespacesFlag(cmd)
	o.addSelectorFlag(cmd)
	o.addOutputFlag(cmd, "json", "wide")
	return cmd
}

func printProblems(w io.Writer, problems []triage.Problem) error {
	rows := [][]string{{"SEVERITY", "NAMESPACE", "WORKLOAD", "FINDING", "REASON"}}
	for _, p := range problems {
		rows = append(rows, []string{string(p.Severity), p.Namespace, p.Workload, p.Finding, p.Reason})
	}
	return printTable(w, rows, "FINDING")
}
