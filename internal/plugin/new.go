// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/prometheus/common/model"
	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/triage"
)

func (o *options) newNewCommand() *cobra.Command {
	var sinceFlag string
	var limit int
	cmd := &cobra.Command{
		Use: "new", Short: "Show new vulnerabilities and other recent changes", Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Show the open, unsuppressed IDs, such as CVEs, that are new, have returned, have become more severe or can now be fixed.

Each row is one type of change to one ID. IDs with known exploits come first, followed by the most severe.`,
		Example: "  kubectl candor new -A\n  kubectl candor new -n team-a --since=36h -o json",
		RunE: func(cmd *cobra.Command, _ []string) error {
			now := o.clock.Now()
			since, err := parseSince(sinceFlag, now)
			if err != nil {
				return err
			}
			if limit < 0 {
				return fmt.Errorf("--limit=%d: must be a number of rows, or 0 to show all rows", limit)
			}
			l, err := o.newLoader()
			if err != nil {
				return err
			}
			findings, err := listFindings(cmd.Context(), l, true)
			if err != nil {
				return withHint(err)
			}
			// The policies only add warnings, so the list does not depend on the permission to read them.
			policies, _ := loadPolicies(cmd.Context(), l)
			operatingPolicy, _ := get[candorv1alpha1.OperatingPolicy](cmd.Context(), l, candorv1alpha1.OperatingPolicyName)
			news, gaps := triage.ListNews(findings, since)
			warnings := append([]string{}, slices.Concat(l.skipped, gaps, triage.DescribeOmissions(policies.All()))...)
			defer printWarnings(cmd, incompleteList, warnings)
			if reason := triage.DescribeMissingExploitData(operatingPolicy); reason != "" && len(news) > 0 {
				defer cmd.PrintErrf("Exploit information may be incomplete. %s\n", reason)
			}
			if o.output != "" {
				return printJSON(cmd.OutOrStdout(), map[string]any{"items": news, "since": metav1.NewTime(since), "warnings": warnings})
			}
			if len(news) == 0 {
				cmd.PrintErrf("Nothing is new in %s since %s. %s\n", describeNamespace(l.namespace), since.UTC().Format(time.RFC3339),
					suggestNextStep(l.namespace, "To show older changes, increase --since."))
				return nil
			}
			if limit > 0 && len(news) > limit {
				defer cmd.PrintErrf("%d more not shown. To show all rows, add --limit=0.\n", len(news)-limit)
				news = news[:limit]
			}
			return printNews(cmd.OutOrStdout(), news, l.namespace == "", now)
		},
	}
	cmd.Flags().StringVar(&sinceFlag, "since", "7d",
		"Start of the period: a duration such as 36h, 7d or 2w, or a date in UTC such as 2026-12-01")
	cmd.Flags().IntVar(&limit, "limit", 50, "Maximum number of rows in the table. Set to 0 to show all rows.")
	o.addAllNamespacesFlag(cmd)
	o.addSelectorFlag(cmd)
	o.addOutputFlag(cmd, "json", "wide")
	return cmd
}

// parseSince returns the time that the value of --since refers to.
func parseSince(text string, now time.Time) (time.Time, error) {
	since, err := time.Parse(time.DateOnly, text)
	if d, durationErr := model.ParseDuration(text); durationErr == nil {
		since, err = now.Add(-time.Duration(d)), nil
	}
	switch {
	case err != nil:
		return time.Time{}, fmt.Errorf("--since=%s: must be a duration such as 36h, 7d or 2w, or a date such as 2026-12-01", text)
	case !since.Before(now):
		return time.Time{}, fmt.Errorf("--since=%s: must be in the past", text)
	default:
		return since.Truncate(time.Second), nil
	}
}

func printNews(w io.Writer, news []triage.News, withNamespaces bool, now time.Time) error {
	rows := [][]string{{"ID", "SEVERITY", "EXPLOITED", "CHANGE", "WHEN", "WORKLOADS"}}
	for _, n := range news {
		workloads := make([]string, len(n.Findings))
		for i, f := range n.Findings {
			if workloads[i] = f.Workload; withNamespaces {
				workloads[i] = f.Namespace + "/" + f.Workload
			}
		}
		slices.Sort(workloads)
		exploited := "-"
		if n.IsExploited {
			exploited = "yes"
		}
		rows = append(rows, []string{
			n.ID, string(n.Severity), exploited, string(n.Change), triage.FormatAge(n.Time.Time, now), triage.FormatNames(slices.Compact(workloads)),
		})
	}
	return printTable(w, rows)
}
