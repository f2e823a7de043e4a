// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package gitopscrds has stand-ins for the CRDs of Flux and Argo CD. They accept any fields, and no controller acts on them.
package gitopscrds

import (
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

var apiVersions = map[string]string{
	"Kustomization": "kustomize.toolkit.fluxcd.io/v1", "HelmRelease": "helm.toolkit.fluxcd.io/v2", "Application": "argoproj.io/v1alpha1",
	"ApplicationSet": "argoproj.io/v1alpha1", "ArtifactGenerator": "source.extensions.fluxcd.io/v1beta1", "ExternalArtifact": "source.toolkit.fluxcd.io/v1",
	"GitRepository": "source.toolkit.fluxcd.io/v1", "HelmRepository": "source.toolkit.fluxcd.io/v1", "OCIRepository": "source.toolkit.fluxcd.io/v1",
}

// For returns the CRDs of the given kinds. They have no status subresource, so a test can create a resource with its status.
func For(kinds ...string) []*apiextensionsv1.CustomResourceDefinition {
	var crds []*apiextensionsv1.CustomResourceDefinition
	for _, kind := range kinds {
		group, version, _ := strings.Cut(apiVersions[kind], "/")
		plural := strings.Replace(strings.ToLower(kind)+"s", "ys", "ies", 1)
		crds = append(crds, &apiextensionsv1.CustomResourceDefinition{
			TypeMeta:   metav1.TypeMeta{APIVersion: "apiextensions.k8s.io/v1", Kind: "CustomResourceDefinition"},
			ObjectMeta: metav1.ObjectMeta{Name: plural + "." + group},
			Spec: apiextensionsv1.CustomResourceDefinitionSpec{
				Group: group, Scope: apiextensionsv1.NamespaceScoped, Names: apiextensionsv1.CustomResourceDefinitionNames{Kind: kind, Plural: plural},
				Versions: []apiextensionsv1.CustomResourceDefinitionVersion{{
					Name: version, Served: true, Storage: true, Schema: &apiextensionsv1.CustomResourceValidation{
						OpenAPIV3Schema: &apiextensionsv1.JSONSchemaProps{Type: "object", XPreserveUnknownFields: new(true)},
					},
				}},
			},
		})
	}
	return crds
}

// New returns a resource of one of the kinds. fields is YAML with its spec and status, and can have metadata. New panics if it is not valid.
func New(kind, namespace, name, fields string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(fields), &o.Object); err != nil {
		panic(err)
	}
	o.SetAPIVersion(apiVersions[kind])
	o.SetKind(kind)
	o.SetNamespace(namespace)
	o.SetName(name)
	return o
}
