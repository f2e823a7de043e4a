// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llmserver

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// unsupportedKeywords lists, for each schema type, the keywords that the Messages API does not support.
var unsupportedKeywords = map[string][]string{
	"integer": {"exclusiveMaximum", "exclusiveMinimum", "maximum", "minimum", "multipleOf"},
	"number":  {"exclusiveMaximum", "exclusiveMinimum", "maximum", "minimum", "multipleOf"},
	"string":  {"maxLength", "minLength"},
	"array":   {"maxItems", "uniqueItems", "contains", "prefixItems"},
	"object":  {"maxProperties", "minProperties", "patternProperties"},
}

// checkAnthropicSchema returns the error that the Messages API reports for a schema, or an empty string if the schema is valid.
func checkAnthropicSchema(schema object) string {
	kind, _ := schema["type"].(string)
	var rejected []string
	for name := range schema {
		tooMany := name == "minItems" && schema[name] != 0.0 && schema[name] != 1.0
		if slices.Contains(unsupportedKeywords[kind], name) || tooMany {
			rejected = append(rejected, name)
		}
	}
	slices.Sort(rejected)
	switch {
	case len(rejected) == 1:
		return fmt.Sprintf("For '%s' type, property '%s' is not supported", kind, rejected[0])
	case len(rejected) > 1:
		return fmt.Sprintf("For '%s' type, properties %s are not supported", kind, strings.Join(rejected, ", "))
	case schema["oneOf"] != nil || schema["not"] != nil:
		return "Schema type 'oneOf' is not supported"
	case kind == "object" && schema["additionalProperties"] != false:
		return "For 'object' type, 'additionalProperties' must be explicitly set to false"
	}
	return checkSubschemas(schema, checkAnthropicSchema)
}

// checkStrictSchema returns the error that OpenAI reports for a structured output schema in strict mode, or an empty string if the schema
// is valid.
func checkStrictSchema(schema object, path []string) string {
	context := "In context=(" + strings.Join(path, ", ") + "), "
	properties, _ := schema["properties"].(object)
	if schema["type"] == "object" || properties != nil {
		if schema["additionalProperties"] != false {
			return context + "'additionalProperties' is required to be supplied and to be false."
		}
		required := toStrings(schema["required"])
		for _, name := range slices.Sorted(maps.Keys(properties)) {
			if !slices.Contains(required, name) {
				return context + "'required' is required to be supplied and to be an array including every key in properties. Missing '" + name + "'."
			}
		}
		for _, name := range required {
			if properties[name] == nil {
				return context + "'required' is required to be supplied and to be an array including every key in properties. Extra required key '" + name + "' supplied."
			}
		}
	}
	for _, name := range []string{"allOf", "dependentRequired", "else", "if", "not", "oneOf", "then"} {
		if schema[name] != nil {
			return context + "'" + name + "' is not permitted."
		}
	}
	for _, name := range slices.Sorted(maps.Keys(properties)) {
		child, _ := properties[name].(object)
		if message := checkStrictSchema(child, append(slices.Clone(path), "'properties'", "'"+name+"'")); message != "" {
			return message
		}
	}
	if items, ok := schema["items"].(object); ok {
		return checkStrictSchema(items, append(slices.Clone(path), "'items'"))
	}
	return ""
}

func toStrings(list any) []string {
	items, _ := list.([]any)
	found := make([]string, 0, len(items))
	for _, item := range items {
		name, _ := item.(string)
		found = append(found, name)
	}
	return found
}

// checkSubschemas runs the check function on each subschema under "properties" and "items", and returns the first error message.
func checkSubschemas(schema object, check func(object) string) string {
	properties, _ := schema["properties"].(object)
	for _, name := range slices.Sorted(maps.Keys(properties)) {
		child, _ := properties[name].(object)
		if message := check(child); message != "" {
			return message
		}
	}
	if items, ok := schema["items"].(object); ok {
		return check(items)
	}
	return ""
}
