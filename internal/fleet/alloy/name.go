// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package alloy

import (
	"fmt"
	"slices"
	"strings"

	"github.com/grafana/alloy/syntax/ast"

	"github.com/candor-dev/candor/internal/fleet/lint"
)

// reservedNames lists the blocks that Alloy recognizes by their name alone, so that they are never components. It finds the services among
// localBlocks, such as http, by their name and label, so a pipeline can have their names.
var reservedNames = []string{"argument", "declare", "export", "foreach", "logging", "tracing"}

// CheckName returns a problem if a pipeline's name hides one of Alloy's blocks. Fleet Management wraps each pipeline in a declare block
// with that name, and Alloy then treats each component whose type starts with the name as a use of that block.
func CheckName(name, contents string) *lint.Problem {
	const format = "Alloy rejects its entire remote configuration because the pipeline's name %q hides the block %s: choose another name"
	if slices.Contains(reservedNames, name) {
		return &lint.Problem{Message: fmt.Sprintf(format, name, name)}
	}

	if !strings.Contains(contents, name) { // saves parsing most pipelines
		return nil
	}
	if hidden := findHidden(parseModule(contents), name); hidden != nil {
		return &lint.Problem{Message: fmt.Sprintf(format, name, lint.Shorten(hidden.GetBlockName(), maxKeyLength))}
	}
	return nil
}

// findHidden returns the first component whose type starts with name. It returns nil if the module itself declares or imports that name.
func findHidden(module ast.Body, name string) *ast.BlockStmt {
	blocks := blocksOf(module)
	definesName := func(b *ast.BlockStmt) bool {
		return b.Label == name && slices.Contains([]string{"declare", "import"}, b.Name[0])
	}
	if slices.ContainsFunc(blocks, definesName) {
		return nil
	}

	for _, block := range blocks {
		switch block.Name[0] {
		case "import": // not a component
		case "declare":
			if hidden := findHidden(block.Body, name); hidden != nil {
				return hidden
			}
		case name:
			return block
		}
	}
	return nil
}
