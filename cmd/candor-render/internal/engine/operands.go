// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/formats/imagename"
)

var (
	containerImagePath = regexp.MustCompile(`\.(containers|initContainers)\[\d+\]\.image$`)
	argumentPath       = regexp.MustCompile(`\.(containers|initContainers)\[\d+\]\.((args|command)\[\d+\]|env\[\d+\]\.value)$`)
	operandPath        = regexp.MustCompile(`^spec\.(.*\.)?(image|imageName)$`)
	// selectorPath matches the fields from which an operator can derive an image.
	selectorPath = regexp.MustCompile(`^spec\.(?i:.*image(s|name)?(\.(registry|repository|name|digest|sha))?|.*version|.*tag)$`)
)

// findOperands returns the values of render.Object.Operands and ImageHints.
func findOperands(r resource) (operands []render.Image, hints []render.ImageHint) {
	if r.kind() == "Secret" || r.kind() == "CustomResourceDefinition" {
		return nil, nil
	}
	isBuiltIn := !strings.Contains(strings.Trim(r.group(), "."), ".") || strings.HasSuffix(r.group(), ".k8s.io")
	hasOperator := !isBuiltIn && targetOf(r) == nil
	visit := func(name, value string) {
		switch {
		case containerImagePath.MatchString(name):
		case hasOperator && isVersionedReference(value) && operandPath.MatchString(name):
			operands = append(operands, render.Image{Container: name, Reference: value})
		case !isBuiltIn && selectorPath.MatchString(name):
			hints = append(hints, render.ImageHint{Name: name, Hash: render.HashValue(value)})
		case strings.Contains(value, "/"):
			for _, found := range versionedReference.FindAllString(value, -1) {
				if strings.Contains(found, "/") { // unlike an address with a port
					repository, _, _ := imagename.Split(found)
					hints = append(hints, render.ImageHint{Name: repository, Hash: render.HashValue(found)})
				}
			}
		}
	}
	visitScalars("spec", r.fields["spec"], visit)
	visitScalars("data", r.fields["data"], visit)
	return operands, hints
}

// findArguments returns the value of render.Object.Arguments.
func findArguments(r resource) []string {
	var references []string
	visitScalars("spec", r.fields["spec"], func(name, value string) {
		if !strings.Contains(value, "/") || !argumentPath.MatchString(name) { // an address with a port has no slash
			return
		}
		if strings.HasPrefix(value, "-") {
			_, value, _ = strings.Cut(value, "=")
		}
		if isVersionedReference(value) && !slices.Contains(references, value) {
			references = append(references, value)
		}
	})
	return references
}

func isVersionedReference(value string) bool {
	return reference.MatchString(value) && versionedReference.FindString(value) == value
}

// visitScalars passes the path and the text of each scalar to visit. It skips labels and annotations.
func visitScalars(name string, value any, visit func(name, value string)) {
	switch value := value.(type) {
	case nil:
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			if key != "labels" && key != "matchLabels" && key != "annotations" {
				visitScalars(name+"."+key, value[key], visit)
			}
		}
	case []any:
		for i, item := range value {
			visitScalars(fmt.Sprintf("%s[%d]", name, i), item, visit)
		}
	default:
		visit(name, fmt.Sprint(value))
	}
}
