// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/candor-dev/candor/internal/inspect/plugin"
)

// flagInText matches a flag in help text, such as -A, -o json or --dry-run=client, and the space before it.
var flagInText = regexp.MustCompile(`(\s)(-o \w+|--?[a-zA-Z][\w-]*(=[\w,]*\w)?)`)

func pluginPage() (string, error) {
	root := plugin.NewCommand("")
	var page strings.Builder
	page.WriteString("This page has the text of `kubectl candor COMMAND --help`. " +
		"To get started, see the [guide](../guides/findings/kubectl-plugin.md).\n")
	page.WriteString("\n## Output and selection\n" + describeCommand(root))
	for _, cmd := range root.Commands() {
		fmt.Fprintf(&page, "\n## %s\n\n```text\n%s\n```\n%s", cmd.Name(), cmd.UseLine(), describeCommand(cmd))
		for _, child := range cmd.Commands() {
			fmt.Fprintf(&page, "\n### %s %s\n\n```text\n%s\n```\n%s", cmd.Name(), child.Name(), child.UseLine(), describeCommand(child))
		}
	}
	return page.String(), nil
}

// describeCommand returns a command's help, aliases, examples and flags. Each part starts with an empty line.
func describeCommand(cmd *cobra.Command) string {
	text := "\n" + formatHelp(cmp.Or(cmd.Long, cmd.Short+".")) + "\n"
	for _, alias := range cmd.Aliases {
		text += "\nAlias: " + inlineCode(alias) + "\n"
	}
	if cmd.Example != "" {
		text += "\n```text" + strings.ReplaceAll("\n"+cmd.Example, "\n  ", "\n") + "\n```\n"
	}
	flags := table{{"Flag", "Default", "Meaning"}}
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if f.Hidden {
			return
		}
		name, value := inlineCode("--"+f.Name), f.DefValue
		if f.Shorthand != "" {
			name += ", " + inlineCode("-"+f.Shorthand)
		}
		if value == "[]" || value == "false" {
			value = ""
		}
		_, usage := pflag.UnquoteUsage(f)
		flags = append(flags, []string{name, inlineCode(value), formatHelp(usage)})
	})
	if len(flags) > 1 {
		text += "\n" + flags.String()
	}
	return text
}

func formatHelp(text string) string { return flagInText.ReplaceAllString(text, "$1`$2`") }
