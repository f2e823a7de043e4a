// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package otelcol

import "go.yaml.in/yaml/v3"

// Format normalizes contents by sorting keys, removing comments, and resolving anchors and merge keys. It returns false if contents is
// invalid. If two configurations produce the same output, they are equivalent.
func Format(contents string) (string, bool) {
	root, problem := parse(contents)
	if problem != nil {
		return "", false
	}
	var values any
	if err := root.Decode(&values); err != nil {
		return "", false
	}
	text, err := yaml.Marshal(values)
	return string(text), err == nil
}
