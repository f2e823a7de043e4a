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

// minReferenceNames is the number of names in a reference that can only mean a component. The standard library uses at most two.
const minReferenceNames = 3

// findUndefined returns the first reference to a component that its module lacks. It skips the code that Alloy might never evaluate:
// foreach blocks, whose collection can be empty, and declare blocks that no component uses.
func findUndefined(module ast.Body) *lint.Problem {
	blocks := blocksOf(module)
	// Fleet Management adds arguments to each pipeline.
	defined := map[string]bool{"argument": true}
	used := map[string]bool{}
	for _, block := range blocks {
		defined[blockID(block)] = true
		used[block.GetBlockName()] = true
	}

	for _, block := range blocks {
		var problem *lint.Problem
		switch name := block.GetBlockName(); {
		case name == "declare" && used[block.Label]:
			problem = findUndefined(block.Body)
		case name != "declare" && name != "foreach":
			problem = checkReferences(block, defined)
		}
		if problem != nil {
			return problem
		}
	}
	return nil
}

// checkReferences returns the first reference in a block that starts with none of the defined IDs.
func checkReferences(block *ast.BlockStmt, defined map[string]bool) *lint.Problem {
	var found references
	ast.Walk(&found, block.Body)

	for _, r := range found {
		if len(r.names) < minReferenceNames || r.startsWithAny(defined) {
			continue
		}
		return &lint.Problem{Line: r.line, Message: fmt.Sprintf(
			"Alloy rejects its entire remote configuration because the component of %s is not defined in the same pipeline or declare block: "+
				"add the component, or correct the reference", lint.Shorten(strings.Join(r.names, "."), maxKeyLength))}
	}
	return nil
}

// reference is an expression such as loki.write.cloud.receiver.
type reference struct {
	names []string
	line  int
}

func (r reference) startsWithAny(ids map[string]bool) bool {
	// The limit keeps a very long reference cheap. The IDs of Alloy's components have at most five names.
	const maxIDNames = 16
	for length := 1; length <= min(len(r.names), maxIDNames); length++ {
		if ids[strings.Join(r.names[:length], ".")] {
			return true
		}
	}
	return false
}

// references collects the references in a syntax tree, except the names of functions.
type references []reference

// Visit implements ast.Visitor.
func (r *references) Visit(node ast.Node) ast.Visitor {
	switch n := node.(type) {
	case *ast.CallExpr:
		for _, argument := range n.Args {
			ast.Walk(r, argument)
		}
		return nil
	case *ast.AccessExpr:
		r.addAccess(n)
		return nil
	default:
		return r
	}
}

// addAccess adds a chain of field accesses if it starts with an identifier. Otherwise, it searches the expression at the start.
func (r *references) addAccess(e ast.Expr) {
	var names []string
	for {
		switch n := e.(type) {
		case *ast.AccessExpr:
			names = append(names, n.Name.Name)
			e = n.Value
		case *ast.IdentifierExpr:
			names = append(names, n.Ident.Name)
			slices.Reverse(names)
			*r = append(*r, reference{names: names, line: n.Ident.NamePos.Position().Line})
			return
		default:
			ast.Walk(r, e)
			return
		}
	}
}
