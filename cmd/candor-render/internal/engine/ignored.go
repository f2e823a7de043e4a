// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/candor-dev/candor/internal/fixes/deployer"
)

var (
	// imageField matches a JSON pointer or a jq path that leads to an image.
	imageField = regexp.MustCompile(`[/.]image$|[/.](containers|initContainers)(/\d+|\[[^]]*\]\??)?$`)
	// pathSegment matches a key or an index in a JSON pointer or a simple jq path.
	pathSegment = regexp.MustCompile(`[^/.[\]?]+`)
)

// recordIgnored records what a rule of r keeps Flux or Argo CD from applying to the selected resources.
func (j *job) recordIgnored(r resource, rule string, paths []string, selected []resource) {
	name := fmt.Sprintf("%s of %s %s", rule, r.kind(), r.name())
	if slices.ContainsFunc(paths, imageField.MatchString) {
		j.omitAbove(encodeResources(selected), "%s", name)
		j.result.LooseValues = nil
	}
	// Any field of a resource of Flux or Argo CD can select a version.
	for _, one := range selected {
		if targetOf(one) == nil {
			continue
		}
		for _, ignored := range paths {
			j.outrank(valueAt(one.fields, pathSegment.FindAllString(ignored, -1)), name)
		}
	}
}

// valueAt returns a nested value. If a list has no index in the path, the rest of the path applies to each item.
func valueAt(value any, segments []string) any {
	if len(segments) == 0 {
		return value
	}
	items, isList := value.([]any)
	if !isList {
		return valueAt(field(value, segments[0]), segments[1:])
	}
	var values []any
	index, err := strconv.Atoi(segments[0])
	for i, item := range items {
		switch {
		case err != nil:
			values = append(values, valueAt(item, segments))
		case i == index:
			return valueAt(item, segments[1:])
		}
	}
	return values
}

// recordIgnoredByArgo applies the rules in ignoreDifferences to an Application's resources.
func (j *job) recordIgnoredByArgo(a application, all []resource) {
	for _, rule := range a.Spec.IgnoreDifferences {
		selected := slices.DeleteFunc(slices.Clone(all), func(r resource) bool {
			isKind, _ := path.Match(rule.Kind, r.kind())
			isOtherKind := rule.Kind != "" && !isKind
			return isOtherKind || rule.Name != "" && rule.Name != r.name()
		})
		j.recordIgnored(a.resource, "spec.ignoreDifferences", slices.Concat(rule.JSONPointers, rule.JQPathExpressions), selected)
	}
}

// recordIgnoredByFlux applies the rules in spec.ignore to a Kustomization's resources, and records those that Flux never updates.
func (j *job) recordIgnoredByFlux(r resource, spec deployer.KustomizationSpec, all []resource) {
	for _, rule := range spec.Ignore {
		j.recordIgnored(r, "spec.ignore", rule.Paths, all)
	}
	for _, one := range all {
		if key := findFluxOptOut(one); key != "" {
			j.outrank(one.fields, fmt.Sprintf("%s of %s %s", key, one.kind(), one.name()))
		}
	}
}

// findFluxOptOut returns the annotation or label that keeps Flux from updating a resource, or "".
func findFluxOptOut(r resource) string {
	const apply, reconcile = "kustomize.toolkit.fluxcd.io/ssa", "kustomize.toolkit.fluxcd.io/reconcile"
	switch {
	case r.isMarked(apply, "IfNotPresent"), r.isMarked(apply, "Ignore"):
		return apply
	case r.isMarked(reconcile, "disabled"):
		return reconcile
	}
	return ""
}

// isMarked reports whether a resource has a label or an annotation. Flux accepts both, and ignores the case of the value.
func (r resource) isMarked(key, value string) bool {
	return strings.EqualFold(r.annotation(key), value) || strings.EqualFold(text(r.fields, "metadata", "labels", key), value)
}
