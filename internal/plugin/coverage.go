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

	"github.com/spf13/cobra"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/triage"
)

func (o *options) newCoverageCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use: "coverage", Short: "Show which running containers are not scanned", Args: cobra.NoArgs, ValidArgsFunction: cobra.NoFileCompletions,
		Long: `Show the running containers that have no usable vulnerability report from the last 7 days for their image.

Each container has a cause, and each cause has a remedy.`,
		Example: "  kubectl candor coverage -A",
		RunE: func(cmd *cobra.Command, _ []string) error {
			l, err := o.newLoader()
			if err != nil {
				return err
			}
			list, _ := listFindings(cmd.Context(), l, true) // the pods and the reports are enough
			basis, err := loadBasis(cmd.Context(), l, loadScope(cmd.Context(), l, list, o.clock.Now()))
			if err != nil {
				return withHint(err)
			}
			printWarnings(cmd, "", slices.Concat(l.skipped, basis.Warnings()))
			if o.output != "" {
				return printJSON(cmd.OutOrStdout(), basis)
			}
			return printCoverage(cmd.OutOrStdout(), basis)
		},
	}
	o.addAllNamespacesFlag(cmd)
	o.addOutputFlag(cmd, "json", "wide")
	return cmd
}

// loadBasis reads the workloads and the reports only for a Basis.
func loadBasis(ctx context.Context, l *loader, scope triage.Scope) (triage.Basis, error) {
	search := triage.NewSearch(triage.Query{})
	// The first entries are the most severe. They are enough to notice a stopped manager, and need little memory.
	search.Keep = func(entries []findings.Entry) []findings.Entry { return slices.Clone(entries[:min(len(entries), 25)]) }
	if _, err := loadReports(ctx, l, search); err != nil {
		return triage.Basis{}, err
	}
	return search.Basis(ctx, scope)
}

// printBasis prints what an answer rests on to standard error.
func printBasis(cmd *cobra.Command, basis triage.Basis, namespace string) {
	text := basis.String()
	if unscanned := basis.Unscanned(); len(unscanned) > 0 {
		flags := "-A"
		if namespace != "" {
			flags = "-n " + namespace
		}
		if name := cmp.Or(unscanned[0].Cluster, strings.Trim(cmd.Flag("context").Value.String(), "[]")); name != "" {
			flags += " --context=" + name
		}
		text += " To list the others, run: kubectl candor coverage " + flags
	}
	printLine(cmd.ErrOrStderr(), "%s", text)
	printWarnings(cmd, "", basis.Warnings())
}

func printCoverage(w io.Writer, basis triage.Basis) error {
	rows := [][]string{{"NAMESPACE", "WORKLOAD", "CONTAINER", "CAUSE", "IMAGE"}}
	var remedies []string
	for _, c := range basis.Unscanned() {
		rows = append(rows, []string{c.Namespace, c.Workload(), c.Container.Container, string(c.Cause), c.Image})
		remedies = triage.AddName(remedies, string(c.Cause)+": "+c.Remedy)
	}
	if len(remedies) > 0 {
		if err := printTable(w, rows); err != nil {
			return err
		}
		fmt.Fprintf(w, "\n%s\n\n", strings.Join(remedies, "\n"))
	}
	printLine(w, "%s", basis)
	return nil
}
