// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"slices"
	"strings"

	operatorsv1alpha1 "github.com/operator-framework/api/pkg/operators/v1alpha1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/yaml"
)

const (
	// internalAnnotation is the key of the annotation that removes kinds from the operator's page in the console.
	internalAnnotation = "operators.operatorframework.io/internal-objects"
	internalObjects    = `["explanations.candor.dev"]`
	findingsCRD        = "findings.candor.dev"

	initializationAnnotation = "operatorframework.io/initialization-resource"
)

// checkConsole checks that OpenShift's console shows Findings first and with their state, and that its YAML samples and forms work.
func checkConsole(b *Bundle, n *notes) {
	if got := b.CSV.Annotations[internalAnnotation]; got != internalObjects {
		n.errorf("the annotation %s is %s, want %s", internalAnnotation, got, internalObjects)
	}
	owned := b.CSV.Spec.CustomResourceDefinitions.Owned
	if len(owned) == 0 || owned[0].Name != findingsCRD {
		n.errorf("the first owned CRD is not %s: reorder config/crd/kustomization.yaml", findingsCRD)
	} else if !slices.ContainsFunc(owned[0].StatusDescriptors, func(d operatorsv1alpha1.StatusDescriptor) bool { return d.Path == "state" }) {
		n.errorf("%s has no descriptor for status.state, which the console shows in the Status column", findingsCRD)
	}
	for _, crd := range owned {
		if len(crd.StatusDescriptors) == 0 { // Operator SDK checks this only for an example with a status
			n.errorf("%s has no status descriptors: add +operator-sdk:csv markers to its type", crd.Name)
		}
	}
	for i := 1; i < len(owned); i++ {
		if strings.HasSuffix(owned[i].Name, ".candor.dev") && !strings.HasSuffix(owned[i-1].Name, ".candor.dev") {
			n.errorf("%s comes after %s: reorder config/crd/kustomization.yaml", owned[i].Name, owned[i-1].Name)
		}
	}
	validators, err := newValidators(b)
	if err != nil {
		n.errorf("%v", err)
		return
	}
	checkYAMLSamples(b, validators, n)
	checkForms(b, validators, n)
}

// checkForms checks the form of each example, and that of the resource that the console offers after the installation. That resource must
// be cluster-scoped, because the console would create a SignalPolicy in the operator's namespace.
func checkForms(b *Bundle, validators map[schema.GroupVersionKind]resourceValidator, n *notes) {
	examples, err := b.Examples()
	if err != nil {
		n.errorf("%v", err)
	}
	for _, example := range examples {
		n.checkForm(validators, example, "the form for "+example.GetKind())
	}
	var first unstructured.Unstructured
	if err := first.UnmarshalJSON([]byte(b.CSV.Annotations[initializationAnnotation])); err != nil || first.GetKind() != "ClusterSignalPolicy" {
		n.errorf("the annotation %s must contain a ClusterSignalPolicy in JSON", initializationAnnotation)
		return
	}
	n.checkForm(validators, first, "the form for "+initializationAnnotation)
}

// checkForm checks that the unchanged form creates the example. An added object can be valid and still enable a feature.
func (n *notes) checkForm(validators map[schema.GroupVersionKind]resourceValidator, example unstructured.Unstructured, what string) {
	validator, isOwned := validators[example.GroupVersionKind()]
	if !isOwned {
		n.errorf("%s has the kind %s, which the bundle does not own", what, example.GroupVersionKind())
		return
	}
	request := submitForm(example, validator.structural)
	n.checkExample(validators, request, what)
	for _, path := range listAddedFields("spec", validator.withDefaults(example).Object["spec"], request.Object["spec"]) {
		n.errorf("%s adds %s: set that field to null in the example", what, path)
	}
}

func checkYAMLSamples(b *Bundle, validators map[schema.GroupVersionKind]resourceValidator, n *notes) {
	for _, o := range b.Objects {
		if o.GetKind() != "ConsoleYAMLSample" {
			continue
		}
		what := fmt.Sprintf("ConsoleYAMLSample %q", o.GetName())
		text, _, _ := unstructured.NestedString(o.Object, "spec", "yaml")
		var sample unstructured.Unstructured
		if err := yaml.Unmarshal([]byte(text), &sample.Object); err != nil {
			n.errorf("%s: spec.yaml: %v", what, err)
			continue
		}
		target, _, _ := unstructured.NestedStringMap(o.Object, "spec", "targetResource")
		if target["apiVersion"] != sample.GetAPIVersion() || target["kind"] != sample.GetKind() {
			n.errorf("%s: spec.targetResource must have the apiVersion and kind of spec.yaml", what)
		}
		n.checkExample(validators, sample, what)
	}
}
