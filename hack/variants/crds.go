// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"math"
	"os"
	"path/filepath"

	"sigs.k8s.io/yaml"
)

const (
	// timePattern excludes the values that the date-time format accepts and metav1.Time does not: lowercase letters, any character before
	// the fraction, trailing text, and offsets that are out of range.
	timePattern = `^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$`
	// timeRule is equivalent to the date-time format combined with timePattern. CEL has no year 0, which has the same calendar as 2000.
	timeRule = `self.matches(r'` + timePattern + `') && timestamp(self.substring(0, 19).replace('0000', '2000') + 'Z').getFullYear() > 0`

	timeMessage = "must be a date and time with a time zone, for example 2027-03-31T00:00:00Z"
)

// restrictCRDs rewrites the CRDs that controller-gen generated, so that they accept only values that the Go types can decode.
func restrictCRDs() error {
	files, err := filepath.Glob("config/crd/bases/*.yaml")
	if err != nil {
		return err
	}
	for _, file := range files {
		content, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		var crd map[string]any
		if err := yaml.Unmarshal(content, &crd); err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
		kind := child(crd, "spec", "names")["kind"]
		hasUserSpec := kind != "Finding" && kind != "ImageUpdate" // rules would cost too much for the times in their lists
		versions, _ := child(crd, "spec")["versions"].([]any)
		for _, version := range versions {
			fields := child(version, "schema", "openAPIV3Schema", "properties")
			for name := range fields {
				restrictSchema(child(fields, name), name == "spec" && hasUserSpec)
			}
		}
		if content, err = yaml.Marshal(crd); err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
		if err := writeFile(file, append([]byte("---\n"), content...)); err != nil {
			return err
		}
	}
	return nil
}

// restrictSchema restricts the times and integers in schema and in its descendants.
func restrictSchema(schema map[string]any, isUserInput bool) {
	if schema == nil {
		return
	}
	switch format := schema["format"]; {
	case format == "date-time" && isUserInput:
		// Only a rule can show users an example, and the API server does not evaluate rules for a value that fails the format.
		delete(schema, "format")
		rules, _ := schema["x-kubernetes-validations"].([]any)
		schema["x-kubernetes-validations"] = append(rules, map[string]any{"rule": timeRule, "message": timeMessage})
	case format == "date-time":
		schema["pattern"] = timePattern
	case format == "int32":
		// Older API servers ignore this format.
		for keyword, limit := range map[string]int{"minimum": math.MinInt32, "maximum": math.MaxInt32} {
			if schema[keyword] == nil {
				schema[keyword] = limit
			}
		}
	}
	for name := range child(schema, "properties") {
		restrictSchema(child(schema, "properties", name), isUserInput)
	}
	restrictSchema(child(schema, "items"), isUserInput)
	restrictSchema(child(schema, "additionalProperties"), isUserInput)
}

// child returns the mapping at path, or nil if there is none.
func child(value any, path ...string) map[string]any {
	mapping, _ := value.(map[string]any)
	for _, key := range path {
		mapping, _ = mapping[key].(map[string]any)
	}
	return mapping
}
