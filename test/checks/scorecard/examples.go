// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/json" // decodes integers as int64
)

const examplesAnnotation = "alm-examples"

// checkExamples checks that each kind in the bundle has an example with a spec. A status is an error, because users would see it in their
// editor. checkExamples also checks that the API server would accept every example without pruning fields.
func checkExamples(b *Bundle, n *notes) {
	validators, err := newValidators(b)
	if err != nil {
		n.errorf("%v", err)
		return
	}
	shown, err := b.Examples()
	if err != nil {
		n.errorf("%v", err)
	}
	complete := map[schema.GroupVersionKind]bool{}
	for _, object := range shown {
		kind := object.GroupVersionKind()
		if object.Object["spec"] != nil {
			complete[kind] = true
		}
		what := fmt.Sprintf("example %s %q", object.GetKind(), object.GetName())
		if object.Object["status"] != nil {
			n.errorf("%s has a status: remove it in config/manifests/examples", what)
		}
		n.checkExample(validators, object, what)
	}
	for kind := range validators {
		if !complete[kind] {
			n.errorf("%s has no example with a spec for %s: add one to config/manifests/examples", examplesAnnotation, kind.Kind)
		}
	}
}

func (n *notes) checkExample(validators map[schema.GroupVersionKind]resourceValidator, object unstructured.Unstructured, what string) {
	a, owned := validators[object.GroupVersionKind()]
	if !owned {
		n.errorf("%s has the kind %s, which the bundle does not own", what, object.GroupVersionKind())
		return
	}
	for _, problem := range a.validate(object) {
		n.errorf("%s: %s", what, problem)
	}
}

// Examples returns the objects in the alm-examples annotation.
func (b *Bundle) Examples() ([]unstructured.Unstructured, error) {
	var objects []unstructured.Unstructured
	var raw []map[string]any
	if err := json.Unmarshal([]byte(b.CSV.Annotations[examplesAnnotation]), &raw); err != nil {
		return nil, fmt.Errorf("the annotation %s is not a list of objects: %w", examplesAnnotation, err)
	}
	for _, object := range raw {
		objects = append(objects, unstructured.Unstructured{Object: object})
	}
	return objects, nil
}
