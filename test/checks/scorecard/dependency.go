// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/json"
	"strings"

	"k8s.io/apimachinery/pkg/api/equality"
)

const (
	optionalType       = "candor.dev/optional-dependency"
	optionalAnnotation = "candor.dev/optional-dependencies"
)

// checkOptionalDependency checks that Trivy Operator is listed as an optional dependency and that the bundle has no mandatory dependencies.
func checkOptionalDependency(b *Bundle, n *notes) {
	for _, d := range b.Dependencies {
		n.errorf("metadata/dependencies.yaml has a dependency of type %s: remove the dependency because OLM would not install Candor without it", d.Type)
	}
	var listed []any
	for _, p := range b.Properties {
		switch {
		case p.Type == optionalType:
			var value any
			if err := json.Unmarshal(p.Value, &value); err != nil {
				n.errorf("metadata/properties.yaml: the value of %s: %v", optionalType, err)
			}
			listed = append(listed, value)
		case strings.HasSuffix(p.Type, ".required"), p.Type == "olm.constraint", p.Type == "olm.package", p.Type == "olm.gvk":
			n.errorf("metadata/properties.yaml has a property of type %s, which creates a mandatory dependency or makes OLM reject the bundle: use the type %s", p.Type, optionalType)
		}
	}
	spec := b.CSV.Spec
	for _, crd := range spec.CustomResourceDefinitions.Required {
		n.errorf("spec.customresourcedefinitions.required has %s, which makes its operator mandatory", crd.Name)
	}
	for _, api := range spec.APIServiceDefinitions.Required {
		n.errorf("spec.apiservicedefinitions.required has %s, which makes its operator mandatory", api.Name)
	}
	for _, kind := range spec.NativeAPIs {
		n.errorf("spec.nativeAPIs has %s: remove the entry because OLM would not install Candor in a cluster without this API", kind)
	}
	var annotated []any
	if err := json.Unmarshal([]byte(b.CSV.Annotations[optionalAnnotation]), &annotated); err != nil {
		n.errorf("the annotation %s is not valid JSON: %v", optionalAnnotation, err)
	}
	if !equality.Semantic.DeepEqual(listed, annotated) {
		n.errorf("the annotation %s is %v, but the properties of type %s are %v", optionalAnnotation, annotated, optionalType, listed)
	}
	if !strings.Contains(b.CSV.Annotations[optionalAnnotation], `"trivy-operator"`) {
		n.errorf("Trivy Operator is not listed: %s does not contain the package trivy-operator", optionalAnnotation)
	}
	for _, kind := range b.groupKinds() {
		if strings.HasPrefix(kind, "ServiceMonitor.") || strings.HasPrefix(kind, "PodMonitor.") || strings.HasPrefix(kind, "PrometheusRule.") {
			n.errorf("the bundle contains a %s, which makes Prometheus Operator mandatory", kind)
		}
	}
}

// groupKinds returns the kind and API group of each object in the bundle, in the form KIND.GROUP.
func (b *Bundle) groupKinds() []string {
	var kinds []string
	for _, o := range b.Objects {
		gvk := o.GroupVersionKind()
		kinds = append(kinds, gvk.Kind+"."+gvk.Group)
	}
	return kinds
}
