// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
)

// resourceValidator runs the API server's validation code on custom resources of one kind.
type resourceValidator struct {
	structural *structuralschema.Structural
	schema     validation.SchemaValidator
	rules      *cel.Validator
}

// newValidators returns a validator for each version of each CRD in the bundle.
func newValidators(b *Bundle) (map[schema.GroupVersionKind]resourceValidator, error) {
	validators := map[schema.GroupVersionKind]resourceValidator{}
	for _, crd := range b.V1CRDs {
		for _, version := range crd.Spec.Versions {
			a, err := newValidator(version.Schema)
			if err != nil {
				return nil, fmt.Errorf("CRD %s: %w", crd.Name, err)
			}
			validators[schema.GroupVersionKind{Group: crd.Spec.Group, Version: version.Name, Kind: crd.Spec.Names.Kind}] = a
		}
	}
	return validators, nil
}

func newValidator(crdValidation *apiextensionsv1.CustomResourceValidation) (resourceValidator, error) {
	var internal apiextensions.CustomResourceValidation
	if err := apiextensionsv1.Convert_v1_CustomResourceValidation_To_apiextensions_CustomResourceValidation(crdValidation, &internal, nil); err != nil {
		return resourceValidator{}, err
	}
	structural, err := structuralschema.NewStructural(internal.OpenAPIV3Schema)
	if err != nil {
		return resourceValidator{}, err
	}
	validator, _, err := validation.NewSchemaValidator(internal.OpenAPIV3Schema)
	if err != nil {
		return resourceValidator{}, err
	}
	return resourceValidator{structural, validator, cel.NewValidator(structural, true, celconfig.PerCallLimit)}, nil
}

// withDefaults returns a copy of an object in which, as in the API server, the nulls are removed and the defaults are set.
func (a resourceValidator) withDefaults(object unstructured.Unstructured) unstructured.Unstructured {
	stored := object.DeepCopy()
	defaulting.PruneNonNullableNullsWithoutDefaults(stored.Object, a.structural)
	defaulting.Default(stored.Object, a.structural)
	return *stored
}

// validate returns an object's validation errors and any fields that the API server would prune.
func (a resourceValidator) validate(object unstructured.Unstructured) []string {
	var found []string
	unknown := structuralschema.UnknownFieldPathOptions{TrackUnknownFieldPaths: true}
	for _, path := range pruning.PruneWithOptions(object.DeepCopy().Object, a.structural, true, unknown) {
		found = append(found, path+" is not a field of this kind")
	}
	object = a.withDefaults(object)
	errs := append(validation.ValidateCustomResource(nil, object.Object, a.schema),
		listtype.ValidateListSetsAndMaps(nil, a.structural, object.Object)...)
	if len(errs) == 0 { // the validation rules expect an object that matches the schema
		var broken field.ErrorList
		broken, _ = a.rules.Validate(context.Background(), nil, a.structural, object.Object, nil, celconfig.RuntimeCELCostBudget)
		errs = broken
	}
	for _, problem := range errs {
		found = append(found, problem.Error())
	}
	return found
}
