// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package otelcol

import "go.yaml.in/yaml/v3"

// maxNodes is the maximum number of nodes in a document after its aliases are expanded. A 1 MiB document without aliases stays below this
// limit.
const maxNodes = 1 << 20

// expandedSize returns the number of nodes in a tree after its aliases are expanded, or maxNodes+1 if the tree is larger or contains a
// recursive alias.
func expandedSize(n *yaml.Node, known map[*yaml.Node]int) int {
	if n.Kind == yaml.AliasNode {
		anchor := n.Alias
		if _, seen := known[anchor]; !seen {
			known[anchor] = maxNodes + 1 // the size of a recursive alias
			known[anchor] = expandedSize(anchor, known)
		}
		return known[anchor]
	}
	total := 1
	for _, child := range n.Content {
		total = min(total+expandedSize(child, known), maxNodes+1)
	}
	return total
}
