// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"maps"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

const apiIntroduction = "This page lists the fields of all custom resources. `kubectl explain` shows the same descriptions and also " +
	"covers the fields of standard Kubernetes types. In a field path, `[]` denotes the items of a list. " +
	"A type that occurs in several places is described under [Shared types](#shared-types).\n\n" +
	"This page omits the fields that `kubectl explain` describes as internal to Candor. Do not edit them or use them in scripts.\n"

// customResource pairs a CRD, which has the descriptions and the validation, with its Go type, which shows the fields that share a type.
type customResource struct {
	goType       reflect.Type
	root         schema
	introduction string
}

func apiPage() (string, error) {
	resources, err := readCustomResources()
	if err != nil {
		return "", err
	}

	reference := newTypeReference(resources)

	body := apiIntroduction
	for _, r := range resources {
		kind := r.goType.Name()
		body += fmt.Sprintf("\n## %s\n\n%s\n\n%s", kind, r.introduction, reference.tables[kind])
	}

	body += "\n## Shared types\n"
	for _, name := range slices.Sorted(maps.Values(reference.sharedNames)) {
		body += fmt.Sprintf("\n### %s\n\n%s", name, reference.tables[name])
	}
	return body, nil
}

func readCustomResources() ([]customResource, error) {
	scheme := runtime.NewScheme()
	builder := runtime.NewSchemeBuilder(candorv1alpha1.AddToScheme, fleetmanagementv1alpha1.AddToScheme)
	if err := builder.AddToScheme(scheme); err != nil {
		return nil, err
	}

	goTypes := scheme.KnownTypes(candorv1alpha1.GroupVersion)
	maps.Copy(goTypes, scheme.KnownTypes(fleetmanagementv1alpha1.GroupVersion))

	files, err := filepath.Glob("config/crd/bases/*.yaml")
	if err != nil {
		return nil, err
	}

	var resources []customResource
	for _, file := range files {
		var crd schema
		if err := readYAML(file, &crd); err != nil {
			return nil, err
		}

		spec := crd.object("spec")
		names := spec.object("names")
		version := schema(spec["versions"].([]any)[0].(map[string]any))
		root := version.object("schema").object("openAPIV3Schema")

		goType, isKnown := goTypes[names.text("kind")]
		if !isKnown {
			return nil, fmt.Errorf("%s has no Go type: add the kind to groupversion_info.go", file)
		}

		introduction := fmt.Sprintf("%s\n\nAPI version: `%s/%s`. Scope: %s. To list these resources, run %s.",
			singleLine(root.text("description")), spec["group"], version["name"], spec["scope"], formatGetCommand(names))
		resources = append(resources, customResource{goType: goType, root: root, introduction: introduction})
	}
	return resources, nil
}

// formatGetCommand returns the "kubectl get" command for a kind, followed by the kind's short name if it has one.
func formatGetCommand(names schema) string {
	command := "`kubectl get " + names.text("plural") + "`"
	if short, ok := names["shortNames"].([]any); ok {
		command += fmt.Sprintf(" (short name: `%s`)", short[0])
	}
	return command
}

// schema is an OpenAPI schema or any other JSON object in a CRD.
type schema map[string]any

func (s schema) text(key string) string { value, _ := s[key].(string); return value }

func (s schema) object(key string) schema { value, _ := s[key].(map[string]any); return value }

// isInternal reports whether Candor stores a property, with the fields below it, only for its own use. Such a field's comment has the
// sentence "This field is internal to Candor." or "The format is internal to Candor.", which kubectl explain also shows.
func (s schema) isInternal() bool {
	return strings.Contains(singleLine(s.text("description")), " is internal to Candor.")
}

// validationRules returns a description of each constraint on a property. Descriptions of schema constraints start with prefix.
func (s schema) validationRules(prefix string) []string {
	var all []string
	for _, key := range []string{"enum", "format", "minimum", "maximum", "minLength", "maxLength", "minItems", "maxItems"} {
		value, ok := s[key]
		if number, isFloat := value.(float64); isFloat {
			value = strconv.FormatFloat(number, 'f', -1, 64)
		}
		if ok && !slices.Contains([]any{"int32", "int64", "-2147483648", "2147483647"}, value) { // these only restate the type
			all = append(all, prefix+key+" "+strings.Trim(fmt.Sprint(value), "[]"))
		}
	}
	if pattern := s.text("pattern"); pattern != "" && s.text("format") != "date-time" {
		all = append(all, prefix+"pattern "+inlineCode(pattern))
	}
	rules, _ := s["x-kubernetes-validations"].([]any)
	for _, rule := range rules {
		rule := schema(rule.(map[string]any))
		message := rule.text("message")
		if field := strings.TrimPrefix(rule.text("fieldPath"), "."); field != "" {
			message = inlineCode(field) + ": " + message
		}
		all = append(all, message)
	}
	return all
}
