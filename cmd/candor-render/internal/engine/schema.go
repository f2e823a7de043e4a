// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"bytes"
	"errors"
	"slices"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/santhosh-tekuri/jsonschema/v6/kind"
	chartv2 "helm.sh/helm/v4/pkg/chart/v2"
)

const schemaURL = "file:///values.schema.json"

// noSchemas fails to load any schema. Helm's own validation would follow references to files and URLs.
type noSchemas struct{}

func (noSchemas) Load(string) (any, error) { return nil, errors.ErrUnsupported }

// validateValues returns the paths of the values that the schemas of a chart and its dependencies reject, each with the violated keyword.
// It skips a schema that refers to another document.
func validateValues(chart *chartv2.Chart, values map[string]any, prefix string) []string {
	var rejected []string
	var invalid *jsonschema.ValidationError
	if schema := compileSchema(chart.Schema); schema != nil && errors.As(schema.Validate(values), &invalid) {
		rejected = describeViolations(invalid, prefix)
	}
	for _, dependency := range chart.Dependencies() {
		if inner := fieldsOf(values, dependency.Name()); inner != nil {
			rejected = append(rejected, validateValues(dependency, inner, prefix+dependency.Name()+".")...)
		}
	}
	slices.Sort(rejected)
	return slices.Compact(rejected)
}

func compileSchema(content []byte) *jsonschema.Schema {
	document, err := jsonschema.UnmarshalJSON(bytes.NewReader(content))
	compiler := jsonschema.NewCompiler()
	compiler.UseLoader(noSchemas{})
	if err != nil || compiler.AddResource(schemaURL, document) != nil {
		return nil
	}
	schema, _ := compiler.Compile(schemaURL)
	return schema
}

func describeViolations(invalid *jsonschema.ValidationError, prefix string) []string {
	var all []string
	for _, cause := range invalid.Causes {
		all = append(all, describeViolations(cause, prefix)...)
	}
	if len(all) > 0 {
		return all
	}
	paths := [][]string{invalid.InstanceLocation}
	var keys []string
	switch violation := invalid.ErrorKind.(type) {
	case *kind.Required:
		paths, keys = nil, violation.Missing
	case *kind.AdditionalProperties:
		paths, keys = nil, violation.Properties
	}
	for _, key := range keys {
		paths = append(paths, append(slices.Clone(invalid.InstanceLocation), key))
	}
	for _, location := range paths {
		all = append(all, prefix+strings.Join(location, ".")+" ("+strings.Join(invalid.ErrorKind.KeywordPath(), ".")+")")
	}
	return all
}
