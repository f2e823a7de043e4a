// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/vex"
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/inspect/triage"
	"github.com/candor-dev/candor/internal/inspect/ui"
)

func (o *options) newExportCommand() *cobra.Command {
	var author, since, until string
	var contexts []string
	// formats maps each value of --output to the function that writes the format.
	formats := map[string]func(*cobra.Command, []*source) error{
		"openvex": func(cmd *cobra.Command, sources []*source) error {
			return o.exportOpenVEX(cmd, sources, author)
		},
		"csv":  func(cmd *cobra.Command, sources []*source) error { return o.exportHistory(cmd, sources, since, until) },
		"html": func(cmd *cobra.Command, sources []*source) error { return o.exportHistory(cmd, sources, since, until) },
	}
	cmd := &cobra.Command{
		Use: "export -o FORMAT", Short: "Write data for audits and other tools", Args: cobra.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Write data for audits and other tools to standard output. The formats are:

- csv: a row for each vulnerability, failed check, exposed secret or signal in
  each container or resource, with its dates and its Suppression.
- html: one self-contained file for printing, with a summary and the tables.
- openvex: a statement for each vulnerability that a Suppression or
  ClusterSuppression covers in an open Finding. Findings from RHACS are omitted
  with a warning.

If the period has ended, csv and html describe its end. Values from the time of
the export are marked as such.

An OpenVEX statement has the status not_affected for the categories NotAffected
and FalsePositive, and for a justification without a category. Otherwise, the
status is affected.`,
		Example: "  kubectl candor export -A -o csv --since=2026-11-01 --until=2026-11-30 > november.csv\n" +
			"  kubectl candor export -A -o html > report.html\n" +
			"  kubectl candor export -A -o openvex --author='Example Corp' > candor.openvex.json",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if o.output == "" {
				return errors.New("set --output to " + joinWithOr(slices.Sorted(maps.Keys(formats))))
			}
			if o.output == "openvex" && since+until != "" {
				return errors.New("--since and --until apply only to csv and html: remove them")
			}
			if o.output != "openvex" && cmd.Flags().Changed("author") {
				return errors.New("--author applies only to openvex: remove it")
			}
			if o.output == "openvex" && sets.New(contexts...).Len() > 1 { // clusters can disagree about an image
				contexts = contexts[len(contexts)-1:]
				printWarnings(cmd, "", []string{fmt.Sprintf(
					"An OpenVEX document covers one cluster, so only %s is read. Run the command once for each context.", contexts[0])})
			}
			sources, err := o.newSources(contexts)
			if err != nil {
				return err
			}
			return formats[o.output](cmd, sources)
		},
	}
	o.addContextsFlag(cmd, &contexts, "The `name` of the kubeconfig context to use. For csv and html, repeat the flag to export several clusters.")
	cmd.Flags().StringVar(&author, "author", "Candor", "Author of the OpenVEX document")
	cmd.Flags().StringVar(&since, "since", "",
		"Start of the period: a duration such as 30d, or a date in UTC such as 2026-11-01. Defaults to the start of the history.")
	cmd.Flags().StringVar(&until, "until", "",
		"End of the period: a duration such as 2w, or its last day in UTC such as 2026-11-30. Defaults to now.")
	o.addAllNamespacesFlag(cmd)
	o.addSelectorFlag(cmd)
	o.addOutputFlag(cmd, slices.Sorted(maps.Keys(formats))...)
	return cmd
}

// exportHistory writes the csv or the html format.
func (o *options) exportHistory(cmd *cobra.Command, sources []*source, since, until string) error {
	period, err := triage.ParsePeriod("--", since, until, o.clock.Now())
	if err != nil {
		return err
	}
	if slices.ContainsFunc(sources, func(s *source) bool { return s.namespace != sources[0].namespace }) {
		return errors.New("--context: the contexts have different namespaces; select one with -n, or add -A")
	}
	_, err = answer(cmd, sources, question[ui.ExportPart]{
		topics: ui.ExportTopics, requires: []*load.Kind{load.Findings}, needsEnded: true,
		ask: func(ctx context.Context, c *cluster) (ui.ExportPart, error) {
			return ui.NewExportPart(ctx, c.source.context, c.Snapshot, c.reports)
		},
		print: func(parts []ui.ExportPart, g *grounds) error {
			export, err := ui.CombineExport(cmd.Context(), parts, g.failed, period)
			if err != nil {
				return err
			}
			cmd.PrintErrf("The export covers %s from %s to %s.\n",
				g.describePlace(), export.Start.UTC().Format(time.RFC3339), export.End.UTC().Format(time.RFC3339))
			g.add(export.Missing)
			if o.output == "csv" {
				return export.WriteCSV(cmd.OutOrStdout())
			}
			return export.WriteHTML(cmd.OutOrStdout())
		},
	})
	return err
}

func (o *options) exportOpenVEX(cmd *cobra.Command, sources []*source, author string) error {
	if strings.TrimSpace(author) == "" {
		return errors.New("--author must not be blank")
	}
	_, err := answer(cmd, sources, question[[]vex.Assessment]{
		topics:   []load.Topic{load.TopicPolicies, load.TopicExceptions, load.TopicReports},
		requires: []*load.Kind{load.Findings, load.Policies, load.Suppressions},
		ask: func(ctx context.Context, c *cluster) ([]vex.Assessment, error) {
			assessments, gaps, err := c.reports.Planner.Assess(ctx, c.Findings)
			c.warnings = append(c.warnings, gaps...)
			isNotAffected := func(a vex.Assessment) bool { return a.Status == candorv1alpha1.VEXNotAffected }
			if !o.allNamespaces && slices.ContainsFunc(assessments, isNotAffected) {
				c.warnings = append(c.warnings, "The status not_affected applies to an image wherever it runs, but only one namespace was read. "+
					"To compare all workloads, add -A.")
			}
			return assessments, err
		},
		print: func(parts [][]vex.Assessment, g *grounds) error {
			if len(parts[0]) == 0 {
				g.printEmpty(cmd, "No suppressed vulnerabilities were exported from %s.", "Statements from VEXSources are not exported.")
			}
			return vex.Write(cmd.OutOrStdout(), parts[0], author, o.clock.Now())
		},
	})
	return err
}
