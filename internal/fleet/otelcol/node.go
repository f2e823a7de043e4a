// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package otelcol

import "go.yaml.in/yaml/v3"

// maxNodes is the maximum number of nodes in a document after its aliases are expanded. A 1 MiB document without aliases stays below this
// limit.
const maxNodes = 1 << 20

// expandedSize counts the nodes that n would have if its aliases were expanded. If the count exceeds maxNodes or an alias is recursive,
// expandedSize returns maxNodes+1.
func expandedSize(n *yaml.Node, known map[*yaml.Node]int) int {
	if n.Kind == yaml.AliasNode {
		anchor := n.Alias
		if _, seen := known[anchor]; !seen {
			known[anchor] = maxNodes + 1 // a recursive alias hits this placeholder and exceeds the limit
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
