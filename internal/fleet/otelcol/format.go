// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package otelcol

import "go.yaml.in/yaml/v3"

// Format sorts a configuration's keys, removes comments, and resolves anchors and merge keys. It returns false if the configuration is
// invalid. Configurations with the same formatted text are equivalent.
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
