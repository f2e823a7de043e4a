// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/origin"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// findOrigin returns nil if the case has no origin.
func (c *testCase) findOrigin(ctx context.Context, q manifest.Query) (*origin.Origin, error) {
	if c.WorkloadLabels != nil {
		if err := c.deployOwner(q); err != nil {
			return nil, err
		}
	}
	switch {
	case c.Workload != nil:
		finder := origin.Finder{Get: c.get, ArgoNamespaces: []string{"argocd", "openshift-gitops"}}
		return finder.Find(ctx, &unstructured.Unstructured{Object: c.Workload})
	case c.Chain != nil:
		return &origin.Origin{Source: render.Source{Chain: slices.Concat(c.appliersOfRelated(), c.Chain), Related: c.Related}}, nil
	}
	return nil, nil
}

func (c *testCase) get(_ context.Context, kind schema.GroupVersionKind, namespace, name string) (*unstructured.Unstructured, error) {
	for _, fields := range c.Cluster {
		o := &unstructured.Unstructured{Object: fields}
		if o.GroupVersionKind() == kind && o.GetNamespace() == namespace && o.GetName() == name {
			return o, nil
		}
	}
	return nil, nil
}

// findInGit returns a manifest and its file, or nil.
func (c *testCase) findInGit(kind, name string) (*unstructured.Unstructured, string) {
	for _, file := range slices.Sorted(maps.Keys(c.files)) {
		for document := range strings.SplitSeq(c.files[file], "\n---") {
			o := &unstructured.Unstructured{}
			if yaml.Unmarshal([]byte(document), &o.Object) == nil && o.GetKind() == kind && o.GetName() == name {
				return o, file
			}
		}
	}
	return nil, ""
}

// appliersOfRelated stands in for the labels with which a source names its Kustomization, which a case without a cluster does not have.
func (c *testCase) appliersOfRelated() []render.Resource {
	var appliers []render.Resource
	for _, fields := range c.Related {
		source := unstructured.Unstructured{Object: fields}
		if found, file := c.findInGit(source.GetKind(), source.GetName()); found != nil {
			appliers = append(appliers, render.Resource{
				"apiVersion": "kustomize.toolkit.fluxcd.io/v1", "kind": "Kustomization", "metadata": map[string]any{"name": "sources"},
				"spec": map[string]any{"path": path.Dir(file)},
			})
		}
	}
	return appliers
}

// deployOwner sets Workload and Cluster to the resources that Flux and an operator would create.
func (c *testCase) deployOwner(q manifest.Query) error {
	if len(c.Chain) == 0 || len(c.Owners) == 0 || len(q.Containers) == 0 {
		return errors.New("case.json: WorkloadLabels needs Chain, Owners and Containers")
	}
	container := q.Containers[0]
	owner, _ := c.findInGit(container.Owners[0].Kind, container.Owners[0].Name)
	if owner == nil {
		return fmt.Errorf("case.json: Owners: the repository has no %s", c.Owners[0])
	}
	applier := &unstructured.Unstructured{Object: c.Chain[0]}
	entry := strings.Join([]string{c.Namespace, owner.GetName(), owner.GroupVersionKind().Group, owner.GetKind()}, "_")
	applier.Object["status"] = map[string]any{"inventory": map[string]any{"entries": []any{map[string]any{"id": entry}}}}
	owner.SetNamespace(c.Namespace)
	owner.SetLabels(map[string]string{
		"kustomize.toolkit.fluxcd.io/namespace": applier.GetNamespace(), "kustomize.toolkit.fluxcd.io/name": applier.GetName(),
	})
	sourceName, _, _ := unstructured.NestedString(applier.Object, "spec", "sourceRef", "name")
	source := newResource("source.toolkit.fluxcd.io/v1", "GitRepository", applier.GetNamespace(), sourceName)
	source.Object["spec"] = map[string]any{"url": "https://git.example.com/shop/deploy"}
	workload := newResource("apps/v1", container.Kind, c.Namespace, container.Workload)
	workload.SetLabels(c.WorkloadLabels)
	workload.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(owner, owner.GroupVersionKind())})
	c.Workload = workload.Object
	c.Cluster = append(c.Cluster, applier.Object, source.Object, owner.Object)
	return nil
}

func newResource(apiVersion, kind, namespace, name string) *unstructured.Unstructured {
	return &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": apiVersion, "kind": kind, "metadata": map[string]any{"namespace": namespace, "name": name},
	}}
}
