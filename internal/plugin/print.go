// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"github.com/candor-dev/candor/internal/findings"
)

// printTable prints rows in the style of `kubectl get`. The first row is the header. Control characters are removed so that users who can
// edit a Finding cannot inject terminal escape sequences.
func printTable(out io.Writer, rows [][]string) error {
	w := tabwriter.NewWriter(out, 0, 0, 3, ' ', 0)
	for _, row := range rows {
		cells := make([]string, len(row))
		for i, cell := range row {
			cells[i] = findings.Clean(cell, len(cell))
		}
		fmt.Fprintln(w, strings.Join(cells, "\t"))
	}
	return w.Flush()
}

func printJSON(out io.Writer, value any) error {
	encoder := json.NewEncoder(out)
	encoder.SetIndent("", "  ")
	return encoder.Encode(value)
}

// incompleteList introduces a warning about a list of results.
const incompleteList = "the list may be incomplete. "

// incompleteHistory introduces a warning about first-seen times, fixes and other changes.
const incompleteHistory = "the history may be incomplete. "

// printWarnings prints each warning on standard error. Warnings can quote resources, so control characters are removed.
func printWarnings(cmd *cobra.Command, prefix string, warnings []string) {
	for _, warning := range warnings {
		cmd.PrintErrf("Warning: %s%s\n", prefix, findings.Clean(warning, len(warning)))
	}
}
