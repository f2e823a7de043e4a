// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"slices"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/inspect/plugin"
)

// Examples are exempt, so that users can copy each as one line.
func TestPluginHelpFitsATerminal(t *testing.T) {
	root := plugin.NewCommand("")
	commands := append(slices.Clone(root.Commands()), root)
	for _, cmd := range root.Commands() {
		commands = append(commands, cmd.Commands()...)
	}
	for _, cmd := range commands {
		_, flags, hasFlags := strings.Cut(cmd.UsageString(), "Flags:\n")
		NewWithT(t).Expect(hasFlags).To(BeTrue(), cmd.Name())
		for line := range strings.SplitSeq(cmd.Long+"\n"+flags, "\n") {
			if len(line) > 80 {
				t.Errorf("the help of %s has a line with more than 80 characters: %s", cmd.Name(), line)
			}
		}
	}
}
