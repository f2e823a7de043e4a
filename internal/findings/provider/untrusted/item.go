// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package untrusted reads the fields of reports, which can have any type and any text.
package untrusted

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// MaxBytes is the maximum length of a string read from a report.
const MaxBytes = 512

// Clean collapses text to one line, removes control characters and truncates the result to MaxBytes.
func Clean(text string) string { return findings.Clean(text, MaxBytes) }

// Artifact cleans the parts of an image's name, and truncates them to the limits of a Finding.
func Artifact(registry, repository, tag, digest string) candorv1alpha1.Artifact {
	return candorv1alpha1.Artifact{
		Registry: findings.Clean(registry, 256), Repository: findings.Clean(repository, 256),
		Tag: findings.Clean(tag, 128), Digest: findings.Clean(digest, 160),
	}
}

// Item reads the fields of an object in a report and records the first invalid field.
type Item struct {
	object  map[string]any
	problem *string
}

// NewItem returns an Item for an object in a report.
func NewItem(object map[string]any) Item { return Item{object: object, problem: new(string)} }

// Problem returns a description of the first invalid field, or an empty string if all fields were valid.
func (i Item) Problem() string { return *i.problem }

func (i Item) fail(key, problem string) {
	if *i.problem == "" {
		*i.problem = key + " " + problem
	}
}

// Text reads an optional string.
func (i Item) Text(key string) string {
	value, ok := i.object[key]
	if !ok || value == nil {
		return ""
	}
	text, ok := value.(string)
	if !ok {
		i.fail(key, "is not a string")
	}
	return Clean(text)
}

// Hint reads a string as it is. A value of another type counts as missing, and does not make the item invalid.
func (i Item) Hint(key string) string {
	text, _ := i.object[key].(string)
	return text
}

// Number reads a number. A value of another type counts as 0, and does not make the item invalid.
func (i Item) Number(key string) float64 {
	if integer, ok := i.object[key].(int64); ok {
		return float64(integer)
	}
	number, _ := i.object[key].(float64)
	return number
}

// Required reads a string that must not be empty.
func (i Item) Required(key string) string {
	text := i.Text(key)
	if text == "" {
		i.fail(key, "is empty")
	}
	return text
}

// Flag reads an optional boolean.
func (i Item) Flag(key string) bool {
	value, ok := i.object[key]
	if !ok || value == nil {
		return false
	}
	flag, ok := value.(bool)
	if !ok {
		i.fail(key, "is not a boolean")
	}
	return flag
}

// First returns the first item in an optional list of strings, or an empty string if the list is empty or missing.
func (i Item) First(key string) string {
	if list, ok := i.object[key].([]any); ok && len(list) > 0 {
		text, _ := list[0].(string)
		return Clean(text)
	}
	return ""
}

// List reads an optional list.
func (i Item) List(key string) []any {
	value, ok := i.object[key]
	if !ok || value == nil {
		return nil
	}
	list, ok := value.([]any)
	if !ok {
		i.fail(key, "is not a list")
	}
	return list
}
