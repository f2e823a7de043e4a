// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"context"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
)

// +kubebuilder:rbac:groups="",resources=namespaces,verbs=get;list;watch

// NamespaceType returns the value with which to watch or get Namespaces. The cache holds only their metadata.
func NamespaceType() client.Object {
	namespace := &metav1.PartialObjectMetadata{}
	namespace.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Namespace"))
	return namespace
}

// GetNamespaceLabels returns the labels of a Namespace. It returns a NotFound error if the cache lacks the Namespace, because empty labels
// would match a NotIn selector.
func GetNamespaceLabels(ctx context.Context, reader client.Reader, name string) (labels.Set, error) {
	namespace := NamespaceType()
	if err := reader.Get(ctx, client.ObjectKey{Name: name}, namespace); err != nil {
		return nil, fmt.Errorf("reading Namespace %s: %w", name, err)
	}
	return namespace.GetLabels(), nil
}

// ListNamespaces returns the metadata of all Namespaces. The caller must not modify it.
func ListNamespaces(ctx context.Context, reader client.Reader) ([]metav1.PartialObjectMetadata, error) {
	var list metav1.PartialObjectMetadataList
	list.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("NamespaceList"))
	if err := reader.List(ctx, &list, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("listing Namespaces: %w", err)
	}
	return list.Items, nil
}

// ListNamespaceLabels returns the labels of all Namespaces, keyed by name.
func ListNamespaceLabels(ctx context.Context, reader client.Reader) (map[string]labels.Set, error) {
	namespaces, err := ListNamespaces(ctx, reader)
	if err != nil {
		return nil, err
	}
	all := make(map[string]labels.Set, len(namespaces))
	for i := range namespaces {
		all[namespaces[i].Name] = namespaces[i].Labels
	}
	return all, nil
}

// NamespaceAddedOrRelabeled is like NamespaceRelabeled, but also matches the Namespaces that are created after the initial list.
var NamespaceAddedOrRelabeled = predicate.Funcs{
	CreateFunc: func(e event.CreateEvent) bool { return !e.IsInInitialList },
	DeleteFunc: NamespaceRelabeled.DeleteFunc, UpdateFunc: NamespaceRelabeled.UpdateFunc,
}

// NamespaceRelabeled matches only the updates that change the labels of a Namespace.
var NamespaceRelabeled = predicate.Funcs{
	CreateFunc: func(event.CreateEvent) bool { return false },
	DeleteFunc: func(event.DeleteEvent) bool { return false },
	UpdateFunc: func(e event.UpdateEvent) bool { return !maps.Equal(e.ObjectOld.GetLabels(), e.ObjectNew.GetLabels()) },
}
