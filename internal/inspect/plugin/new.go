// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

func (o *options) newNewCommand() *cobra.Command {
	var sinceFlag string
	var limit int
	var contexts []string
	cmd := &cobra.Command{
		Use: "new", Short: "Show new vulnerabilities and other recent changes", Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Show the open, unsuppressed entries, such as vulnerabilities, that are new, have
returned, have become more severe or can now be fixed. The order is that of top,
without deadlines.

Each row is one change to one entry: New, Returned, Escalated or FixAvailable.
WHEN is the earliest time of that change in any workload. An entry that both
appeared and got a fix within the period is listed only as New.

All entries of a new Finding are New, so the list has every open entry right
after you install Candor.`,
		Example: "  kubectl candor new -A\n  kubectl candor new -n team-a --since=36h -o json",
		RunE: func(cmd *cobra.Command, _ []string) error {
			since, err := triage.ParseSince("--since", sinceFlag, o.clock.Now())
			if err != nil {
				return err
			}
			return o.newNewsQuestion(cmd, since, limit).run(cmd, o, contexts)
		},
	}
	o.addContextsFlag(cmd, &contexts, "Name of the kubeconfig context to use. Repeat the flag to combine several clusters.")
	cmd.Flags().StringVar(&sinceFlag, "since", "7d",
		"Start of the period: a duration such as 36h, 7d or 2w, or a date in UTC such as 2026-12-01")
	cmd.Flags().IntVar(&limit, "limit", 50, "Maximum number of rows in the table. Set to 0 to show all rows.")
	o.addAllNamespacesFlag(cmd)
	o.addSelectorFlag(cmd)
	o.addOutputFlag(cmd, "json", "wide")
	return cmd
}

func (o *options) newNewsQuestion(cmd *cobra.Command, since time.Time, limit int) question[[]triage.News] {
	return question[[]triage.News]{
		topics:   []load.Topic{load.TopicPolicies, load.TopicOmissions, load.TopicExploits},
		requires: []*load.Kind{load.Findings}, keep: keepForBasis,
		ask: func(_ context.Context, c *cluster) ([]triage.News, error) {
			news, warnings := triage.ListNews(c.Findings, since)
			c.warnings = append(c.warnings, warnings...)
			for _, n := range news {
				for i := range n.Findings {
					n.Findings[i].Cluster = c.name
				}
			}
			return news, nil
		},
		print: func(parts [][]triage.News, g *grounds) error {
			news := triage.MergeNews(parts)
			switch {
			case o.output != "":
				return g.printJSON(cmd.OutOrStdout(), map[string]any{"items": news, "since": metav1.NewTime(since)})
			case len(news) == 0:
				g.printEmpty(cmd, "Nothing is new in %s since "+since.UTC().Format(time.RFC3339)+" among the selected, unsuppressed entries.",
					"To show older changes, increase --since.")
				return nil
			}
			news, printOmitted := limitRows(cmd, news, limit)
			defer printOmitted()
			isOneNamespace := len(g.sources) == 1 && len(g.sources[0].scope().Namespaces) == 1
			return printNews(cmd.OutOrStdout(), news, !isOneNamespace, o.clock.Now())
		},
	}
}

func printNews(w io.Writer, news []triage.News, withNamespaces bool, now time.Time) error {
	rows := [][]string{{"ID", "SEVERITY", "EXPLOITED", "CHANGE", "WHEN", "OWNERS", "WORKLOADS"}}
	for _, n := range news {
		var workloads, owners []string
		for _, f := range n.Findings {
			name := f.Workload
			if withNamespaces {
				name = withCluster(f.Cluster, f.Namespace) + "/" + name
			}
			workloads = triage.AddName(workloads, name)
			owners = triage.AddName(owners, f.Owner)
		}
		exploited := "-"
		if n.IsExploited {
			exploited = "yes"
		}
		rows = append(rows, []string{
			triage.NameCause(coverage.Cause(n.ID)), string(n.Severity), exploited, string(n.Change), triage.FormatAge(n.Time.Time, now),
			strings.Join(owners, ","), triage.FormatNames(workloads),
		})
	}
	if isNarrow(w) {
		return printTable(w, withoutEmpty(rows, "OWNERS"), "OWNERS", "WHEN")
	}
	return printTable(w, withoutEmpty(rows, "OWNERS"))
}
