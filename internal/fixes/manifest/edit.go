// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"
	k8syaml "sigs.k8s.io/yaml"
)

var (
	tagPattern    = regexp.MustCompile(`^\w[\w.-]{0,127}$`)
	digestPattern = regexp.MustCompile(`^sha256:[0-9a-f]{64}$`)
	// valuePrefix matches the text between a node's position and its value.
	valuePrefix = regexp.MustCompile(`^(!\S*\s+)?["']?`)

	errUnsafeEdit = errors.New("the value cannot be replaced without changing other text")
)

// Edit is a change to one file.
type Edit struct {
	// Image has the tag and digest that the file sets after the edit.
	Image Image
	// Content is the new content of the file.
	Content []byte
	// Diff shows the changed lines in the unified format, without context. Other lines could contain secrets.
	Diff string
}

// position identifies a node by the place where it starts.
type position struct{ line, column int }

func newEdit(p Place, proposed Image) (*Edit, error) {
	image, values := p.Image, map[*yaml.Node]string{}
	if image.Tag != "" {
		if image.Tag = proposed.Tag; !tagPattern.MatchString(image.Tag) {
			return nil, errors.New("the file sets a tag, but the proposed image has no valid tag")
		}
		before, digest, hasDigest := strings.Cut(p.tag.node.Value, "@")
		values[p.tag.node] = strings.TrimSuffix(before, p.Image.Tag) + image.Tag
		if hasDigest {
			values[p.tag.node] += "@" + digest
		}
	}
	if image.Digest != "" {
		if image.Digest = proposed.Digest; !digestPattern.MatchString(image.Digest) {
			return nil, errors.New("the file sets a digest, but the proposed image has no valid digest")
		}
		current, isChanged := values[p.digest.node]
		if !isChanged {
			current = p.digest.node.Value
		}
		// Some charts expect a digest without the name of the algorithm.
		values[p.digest.node] = strings.TrimSuffix(current, strings.TrimPrefix(p.Image.Digest, "sha256:")) + image.Digest[len("sha256:"):]
	}

	before := p.source.text
	after, expected := before, map[position]string{}
	// Replace from the end, so that the remaining positions stay valid.
	for _, node := range slices.SortedFunc(maps.Keys(values), func(a, b *yaml.Node) int { return offsetOf(before, b) - offsetOf(before, a) }) {
		start := offsetOf(before, node)
		start += len(valuePrefix.FindString(before[start:]))
		if !strings.HasPrefix(before[start:], node.Value) {
			return nil, errUnsafeEdit
		}
		replacement := values[node]
		if node.Style == 0 && replacement != node.Value && !isString(replacement) {
			replacement = `"` + replacement + `"`
		}
		after = after[:start] + replacement + after[start+len(node.Value):]
		expected[position{node.Line, node.Column}] = values[node]
	}
	old, oldErr := parse(before)
	changed, err := parse(after)
	if errors.Join(oldErr, err) != nil || !differOnlyIn(old, changed, expected) {
		return nil, errUnsafeEdit
	}
	edit := &Edit{Image: image, Content: []byte(after), Diff: diff(p.File, before, after)}
	if strings.HasPrefix(string(p.source.Content), byteOrderMark) {
		edit.Content = []byte(byteOrderMark + after)
	}
	return edit, nil
}

// isString reports whether Helm and kubectl read an unquoted value as a string. They read 1.20 as the number 1.2.
func isString(plain string) bool {
	var decoded any
	return k8syaml.Unmarshal([]byte(plain), &decoded) == nil && decoded == plain && (&yaml.Node{Kind: yaml.ScalarNode, Value: plain}).ShortTag() == "!!str"
}

// offsetOf returns the byte offset of a node. The parser counts columns in characters.
func offsetOf(text string, node *yaml.Node) int {
	offset := 0
	if breaks := lineBreak.FindAllStringIndex(text, node.Line-1); len(breaks) > 0 {
		offset = breaks[len(breaks)-1][1]
	}
	for range node.Column - 1 {
		_, size := utf8.DecodeRuneInString(text[offset:])
		offset += size
	}
	return offset
}

// differOnlyIn reports whether two lists of nodes are equal, except that the scalars at the given positions have the expected values.
func differOnlyIn(before, after []*yaml.Node, expected map[position]string) bool {
	return slices.EqualFunc(before, after, func(a, b *yaml.Node) bool {
		if value, isEdited := expected[position{a.Line, a.Column}]; isEdited && a.Kind == yaml.ScalarNode {
			return b.Kind == yaml.ScalarNode && b.Value == value
		}
		return a.Kind == b.Kind && a.Tag == b.Tag && a.Value == b.Value && differOnlyIn(a.Content, b.Content, expected)
	})
}

func diff(file, before, after string) string {
	result := fmt.Sprintf("--- a/%[1]s\n+++ b/%[1]s\n", file)
	changed := lineBreak.Split(after, -1)
	for i, line := range lineBreak.Split(before, -1) {
		if line != changed[i] {
			result += fmt.Sprintf("@@ -%[1]d +%[1]d @@\n-%s\n+%s\n", i+1, line, changed[i])
		}
	}
	return result
}
