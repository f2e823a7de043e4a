// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package builder

import (
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Component returns a package for an SbomReport. An empty version is omitted. The keys of properties are Trivy's, such as SrcName.
func Component(purlType, name, version string, properties map[string]string) map[string]any {
	purl := strings.TrimSuffix("pkg:"+purlType+"/"+name+"@"+version, "@")
	list := []any{}
	for _, key := range slices.Sorted(maps.Keys(properties)) {
		list = append(list, map[string]any{"name": "aquasecurity:trivy:" + key, "value": properties[key]})
	}

	component := map[string]any{"bom-ref": purl, "purl": purl, "type": "library", "name": name, "properties": list, "supplier": map[string]any{}}
	if version != "" {
		component["version"] = version
	}
	return component
}

// SBOMReport returns a Trivy Operator SbomReport for the given container. The component with the reference of a key in dependencies
// depends on those in its value.
func SBOMReport(namespace, kind, name, container, digest string, components []any, dependencies map[string][]any) *unstructured.Unstructured {
	list := []any{}
	for _, ref := range slices.Sorted(maps.Keys(dependencies)) {
		list = append(list, map[string]any{"ref": ref, "dependsOn": dependencies[ref]})
	}

	report := Report("SbomReport", namespace, kind, name, map[string]any{
		"artifact":   map[string]any{"repository": "library/nginx", "tag": "1.27", "digest": digest},
		"registry":   map[string]any{"server": "index.docker.io"},
		"components": map[string]any{"bomFormat": "CycloneDX", "specVersion": "1.6", "components": components, "dependencies": list},
	})
	report.SetName(report.GetName() + "-" + container)
	setLabel(report, "trivy-operator.container.name", container)
	return report
}
