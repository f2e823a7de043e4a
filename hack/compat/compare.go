// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"reflect"
	"slices"
	"strings"
)

// decodable lists, for each format, the constraints that reject only values that Go cannot decode. The tests in test/checks/decoding check this.
var decodable = map[any]map[string]any{
	"int32":     {"minimum": float64(math.MinInt32), "maximum": float64(math.MaxInt32)},
	"date-time": {"pattern": `^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d([.,]\d+)?(Z|[+-]([01]\d|2[0-4]):([0-5]\d|60))$`},
}

// compare returns the incompatible changes from released to current, sorted by key.
func compare(released, current surface) []string {
	var changes []string
	for _, key := range slices.Sorted(maps.Keys(released)) {
		before, after := released[key], current[key]
		if after == nil {
			if parent := strings.LastIndexAny(key, "/.[{"); parent < 0 || current[key[:parent]] != nil {
				changes = append(changes, key+": removed")
			}
			continue
		}
		properties := maps.Clone(before)
		maps.Copy(properties, after)
		for _, property := range slices.Sorted(maps.Keys(properties)) {
			if implied := decodable[before["format"]][property]; implied != nil && before[property] == nil && implied == after[property] {
				continue
			}
			for _, change := range compareProperty(property, before[property], after[property]) {
				changes = append(changes, key+": "+change)
			}
		}
	}
	return changes
}

// compareProperty returns the incompatible changes to one property. Nil means that the property is not set. Any change to an unknown
// property counts as incompatible.
func compareProperty(property string, before, after any) []string {
	oldLimit, hadLimit := before.(float64)
	newLimit, _ := after.(float64)
	isCompatible := false
	switch property {
	case "categories", "shortNames", "subresources", "selectableFields":
		return describeMissing(property+" lost", before, after)
	case "required", "rules":
		return describeMissing(property+" gained", after, before)
	case "enum":
		if before != nil && after != nil {
			return describeMissing("enum lost", before, after)
		}
		isCompatible = after == nil
	case "maximum", "maxLength", "maxItems", "maxProperties":
		isCompatible = after == nil || hadLimit && newLimit >= oldLimit
	case "minimum":
		isCompatible = after == nil || hadLimit && newLimit <= oldLimit
	case "minLength", "minItems", "minProperties":
		isCompatible = newLimit <= oldLimit
	case "pattern", "multipleOf", "exclusiveMinimum", "exclusiveMaximum":
		isCompatible = after == nil
	case "nullable", "x-kubernetes-preserve-unknown-fields":
		isCompatible = after == true
	}
	if isCompatible || reflect.DeepEqual(before, after) {
		return nil
	}
	return []string{fmt.Sprintf("%s changed from %s to %s", property, describe(before), describe(after))}
}

// describeMissing returns a line for each item that is in the first list but not in the second.
func describeMissing(prefix string, first, second any) []string {
	var lines []string
	for _, item := range asList(first) {
		if !slices.ContainsFunc(asList(second), func(other any) bool { return reflect.DeepEqual(item, other) }) {
			lines = append(lines, prefix+" "+describe(item))
		}
	}
	return lines
}

func describe(value any) string {
	if value == nil || value == "" {
		return "none"
	}
	if text, ok := value.(string); ok {
		return text
	}
	text, _ := json.Marshal(value) // the value was decoded from JSON
	return string(text)
}

func asList(value any) []any {
	list, _ := value.([]any)
	return list
}
