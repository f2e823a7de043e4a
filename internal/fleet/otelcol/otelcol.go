// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package otelcol formats OpenTelemetry Collector configurations and checks their syntax.
package otelcol

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/candor-dev/candor/internal/fleet/lint"
)

const (
	// maxNesting is the maximum depth of a document. Real configurations are far below this limit.
	maxNesting = 100
	// maxSeparators is the maximum number of YAML separators in a document. It limits the parser's memory usage. Each parsed value takes up
	// to 350 bytes, and a realistic 1 MiB configuration has up to 90,000 separators.
	maxSeparators = 100_000
	// maxKeys caps the number of keys in a mapping because the parser's check for duplicates takes quadratic time.
	maxKeys = 2000
)

// Check returns the first syntax error in contents, or nil if there is none. It does not validate components or their settings, which vary
// between collector versions.
func Check(contents string) *lint.Problem {
	_, problem := parse(contents)
	if problem == nil {
		return nil
	}
	if at := alloyBlock.FindStringIndex(contents); at != nil {
		line := strings.Count(contents[:at[0]], "\n") + 1
		return problemf(line, 0, "found an Alloy block, but spec.configType is OpenTelemetryCollector: set spec.configType to Alloy, or write the contents in YAML")
	}
	return problem
}

// countSeparators estimates the number of values in contents by counting YAML separators, including those inside strings and comments.
func countSeparators(contents string) int {
	count := 0
	for _, separator := range []string{":", ",", "[", "{", "- ", "-\t", "? "} {
		count += strings.Count(contents, separator)
	}
	return count
}

func problemf(line, column int, format string, args ...any) *lint.Problem {
	return &lint.Problem{Line: line, Column: column, Message: fmt.Sprintf(format, args...)}
}

var (
	// alloyBlock matches the start of an Alloy block. It never matches a line of a YAML mapping.
	alloyBlock = regexp.MustCompile(`(?m)^[A-Za-z_]\w*(\.[A-Za-z_]\w*)*([ \t]+"\w*")?[ \t]*\{`)
	// yamlLine matches the prefix of a parser error and captures the line number, if any.
	yamlLine = regexp.MustCompile(`^yaml: (?:line (\d+): )?`)
)

// parse returns the root mapping of the document, or a problem if the document is invalid.
func parse(contents string) (*yaml.Node, *lint.Problem) {
	if countSeparators(contents) > maxSeparators {
		return nil, problemf(0, 0, "has more than %d values: split the pipeline", maxSeparators)
	}
	decoder := yaml.NewDecoder(strings.NewReader(contents))
	var document yaml.Node
	switch err := decoder.Decode(&document); {
	case errors.Is(err, io.EOF):
		return nil, problemf(0, 0, "is empty or contains only comments: add a collector configuration")
	case err != nil:
		return nil, syntaxError(contents, err)
	}
	var second yaml.Node
	switch err := decoder.Decode(&second); {
	case err == nil:
		return nil, problemf(second.Line, second.Column, "found a second YAML document, but only one is allowed")
	case !errors.Is(err, io.EOF):
		return nil, syntaxError(contents, err)
	}
	root := document.Content[0]
	if root.Kind != yaml.MappingNode {
		return nil, problemf(root.Line, root.Column, "the configuration must be a YAML mapping with keys such as receivers and service")
	}
	if at := findTooDeep(root, maxNesting); at != nil {
		return nil, problemf(at.Line, at.Column, "the value is nested too deeply: the maximum is %d levels", maxNesting)
	}
	if expandedSize(root, map[*yaml.Node]int{}) > maxNodes {
		return nil, problemf(0, 0,
			"has recursive aliases, or aliases that expand to too many values: replace the aliases with their values")
	}
	if problem := checkKeys(root); problem != nil {
		return nil, problem
	}
	return root, nil
}

func syntaxError(contents string, err error) *lint.Problem {
	text, line := err.Error(), 1 // the parser omits the line number for errors on line 1
	if match := yamlLine.FindStringSubmatch(text); match != nil {
		text = text[len(match[0]):]
		if match[1] != "" {
			line, _ = strconv.Atoi(match[1])
		}
	}
	if strings.HasPrefix(text, "unknown anchor") {
		return problemf(0, 0, "YAML syntax error: %s: define the anchor, or replace the alias with its value", lint.Shorten(text, 200))
	}
	if strings.HasPrefix(text, "did not find expected") { // the line number refers to the start of the block
		return problemf(line, 0, "YAML syntax error: %s in the block that starts on this line: check its indentation", lint.Shorten(text, 200))
	}
	problem := problemf(line, 0, "YAML syntax error: %s", lint.Shorten(text, 200))
	problem.Excerpt = lint.Excerpt(contents, line)
	return problem
}

// checkKeys returns a problem if a mapping in the document has a duplicate key or too many keys.
func checkKeys(n *yaml.Node) *lint.Problem {
	if n.Kind == yaml.MappingNode {
		if len(n.Content) > 2*maxKeys {
			return problemf(n.Line, n.Column, "the mapping has more than %d keys: split the pipeline", maxKeys)
		}
		lines := make(map[string]int, len(n.Content)/2)
		for i := 0; i < len(n.Content); i += 2 {
			key := n.Content[i]
			if line, exists := lines[key.Value]; exists && key.Kind == yaml.ScalarNode {
				return problemf(key.Line, key.Column, "duplicate key %q, first defined on line %d: remove one of the definitions", lint.Shorten(key.Value, 100), line)
			}
			lines[key.Value] = key.Line
		}
	}
	for _, child := range n.Content {
		if problem := checkKeys(child); problem != nil {
			return problem
		}
	}
	return nil
}

// findTooDeep returns the first node whose depth exceeds the given number of levels, or nil if there is none. The root, n, is at depth 1.
func findTooDeep(n *yaml.Node, levels int) *yaml.Node {
	if levels == 0 {
		return n
	}
	for _, child := range n.Content {
		if at := findTooDeep(child, levels-1); at != nil {
			return at
		}
	}
	return nil
}
