// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package alloy

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/grafana/alloy/syntax/ast"
	"github.com/grafana/alloy/syntax/parser"

	"github.com/candor-dev/candor/internal/fleet/lint"
)

// localBlocks lists the blocks that configure Alloy itself. Alloy rejects them in a module, and it loads remote configuration as a module.
var localBlocks = []string{"http", "livedebugging", "logging", "remotecfg", "tracing"}

// CheckModule returns a problem if contents has blocks that are valid only in a collector's local configuration, defines a component
// twice, or refers to a component that it lacks. It returns nil if contents cannot be parsed.
func CheckModule(contents string) *lint.Problem {
	module := parseModule(contents)
	var names []string
	line := 0
	for _, block := range findLocalBlocks(module) {
		if slices.Contains(names, block.GetBlockName()) {
			continue
		}
		if names = append(names, block.GetBlockName()); line == 0 {
			line = block.NamePos.Position().Line
		}
	}
	if len(names) == 0 {
		return cmp.Or(findDuplicate(module), findUndefined(module))
	}
	return &lint.Problem{Line: line, Message: fmt.Sprintf(
		"Alloy rejects its entire remote configuration if a pipeline contains %s blocks: "+
			"move them to the collector's local configuration", strings.Join(names, " or "))}
}

// parseModule returns nil if contents cannot be parsed.
func parseModule(contents string) ast.Body {
	src := []byte(contents)
	if scan(src).tooComplex != nil {
		return nil
	}
	file, err := parser.ParseFile("", src)
	if err != nil {
		return nil
	}
	return file.Body
}

func blocksOf(body ast.Body) []*ast.BlockStmt {
	var blocks []*ast.BlockStmt
	for _, statement := range body {
		if block, isBlock := statement.(*ast.BlockStmt); isBlock {
			blocks = append(blocks, block)
		}
	}
	return blocks
}

// blockID returns the name by which references select a block, such as "loki.write.cloud".
func blockID(block *ast.BlockStmt) string {
	return strings.TrimSuffix(block.GetBlockName()+"."+block.Label, ".")
}

// findLocalBlocks also searches declare blocks, each of which is a module.
func findLocalBlocks(body ast.Body) []*ast.BlockStmt {
	var found []*ast.BlockStmt
	for _, block := range blocksOf(body) {
		switch {
		case block.GetBlockName() == "declare":
			found = append(found, findLocalBlocks(block.Body)...)
		case slices.Contains(localBlocks, block.GetBlockName()):
			found = append(found, block)
		}
	}
	return found
}

// findDuplicate returns the first block that has the name and the label of an earlier one in the same module.
func findDuplicate(body ast.Body) *lint.Problem {
	lines := map[string]int{}
	for _, block := range blocksOf(body) {
		id, line := blockID(block), block.NamePos.Position().Line
		if first, exists := lines[id]; exists {
			return &lint.Problem{Line: line, Message: fmt.Sprintf(
				"Alloy rejects its entire remote configuration because %s is already defined on line %d: change one of the labels",
				lint.Shorten(id, maxKeyLength), first)}
		}
		lines[id] = line
		if block.GetBlockName() != "declare" {
			continue
		}
		if problem := findDuplicate(block.Body); problem != nil {
			return problem
		}
	}
	return nil
}
