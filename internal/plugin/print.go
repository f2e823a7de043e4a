// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"github.com/candor-dev/candor/internal/findings"
)

// printJSON escapes the control and formatting characters that encoding/json leaves in place.
func printJSON(out io.Writer, value any) error {
	text, err := json.MarshalIndent(value, "", "  ")
	if err != nil {
		return err
	}
	var escaped []byte
	for _, r := range string(text) {
		if r <= '~' || !unicode.In(r, unicode.Cc, unicode.Cf) {
			escaped = utf8.AppendRune(escaped, r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			escaped = fmt.Appendf(escaped, `\u%04x`, unit)
		}
	}
	_, err = out.Write(append(escaped, '\n'))
	return err
}

// printLine prints a text that can quote resources.
func printLine(out io.Writer, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	fmt.Fprintln(out, findings.Clean(text, len(text)))
}

// formatExploited returns the cell for a number of exploited vulnerabilities. Without exploit data, a zero would be a false all-clear.
func formatExploited(n int, knowsExploits bool) string {
	if n == 0 && !knowsExploits {
		return "-"
	}
	return strconv.Itoa(n)
}

// incompleteList introduces a warning about a list or an export.
const incompleteList = "the result may be incomplete. "

// incompleteHistory introduces a warning about first-seen times, fixes and other changes.
const incompleteHistory = "the history may be incomplete. "

// printWarnings prints each warning on standard error. Warnings can quote resources, so control characters are removed.
func printWarnings(cmd *cobra.Command, prefix string, warnings []string) {
	for _, warning := range warnings {
		cmd.PrintErrf("Warning: %s%s\n", prefix, findings.Clean(warning, len(warning)))
	}
}
