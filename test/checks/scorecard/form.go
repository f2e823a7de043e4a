// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"maps"
	"slices"

	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
)

// submitForm returns what OpenShift's console sends if a user opens the form for an example and clicks Create.
func submitForm(example unstructured.Unstructured, kind *structuralschema.Structural) unstructured.Unstructured {
	request := example.DeepCopy()
	specSchema := kind.Properties["spec"]
	fillForm(request.Object["spec"], &specSchema)
	request.Object["spec"] = dropEmptyValues(request.Object["spec"], example.Object["spec"])
	return *request
}

// fillForm sets the missing defaults in value. Unlike the API server, the form also creates each missing object to set the defaults in it.
// A null is not missing.
func fillForm(value any, s *structuralschema.Structural) {
	switch value := value.(type) {
	case []any:
		for _, item := range value {
			if s.Items != nil {
				fillForm(item, s.Items)
			}
		}
	case map[string]any:
		for name, field := range s.Properties {
			_, isSet := value[name]
			switch {
			case isSet:
			case field.Default.Object != nil:
				value[name] = runtime.DeepCopyJSONValue(field.Default.Object)
			case len(field.Properties) > 0:
				value[name] = map[string]any{}
			}
			fillForm(value[name], &field)
		}
	}
}

// dropEmptyValues removes the nulls from value, and the other empty values unless the example has them too.
func dropEmptyValues(value, example any) any {
	switch value := value.(type) {
	case []any:
		for i, item := range value {
			value[i] = dropEmptyValues(item, nil)
		}
		return slices.DeleteFunc(value, isEmpty)
	case map[string]any:
		exampleFields, _ := example.(map[string]any)
		for name := range value {
			original := exampleFields[name]
			value[name] = dropEmptyValues(value[name], original)
			isEmptyInExample := original != nil && isEmpty(original)
			if isEmpty(value[name]) && !isEmptyInExample {
				delete(value, name)
			}
		}
	}
	return value
}

func isEmpty(value any) bool {
	switch value := value.(type) {
	case []any:
		return len(value) == 0
	case map[string]any:
		return len(value) == 0
	default:
		return value == nil || value == ""
	}
}

// listAddedFields returns the paths of the fields that only the request has.
func listAddedFields(path string, example, request any) []string {
	if example == nil {
		return []string{path}
	}
	var added []string
	switch request := request.(type) {
	case []any:
		items, _ := example.([]any)
		for i := range min(len(items), len(request)) {
			added = append(added, listAddedFields(path+"[]", items[i], request[i])...)
		}
	case map[string]any:
		fields, _ := example.(map[string]any)
		for _, name := range slices.Sorted(maps.Keys(request)) {
			added = append(added, listAddedFields(path+"."+name, fields[name], request[name])...)
		}
	}
	return added
}
