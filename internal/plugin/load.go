// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"errors"
	"fmt"
	"reflect"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/pager"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/listwatch"
)

// pageSize is the maximum number of resources per page. The limit is low because a VulnerabilityReport can be as large as 1 MB.
const pageSize = 100

// loader reads resources from one namespace, or from all namespaces if namespace is empty.
type loader struct {
	client    client.Reader
	namespace string
	// selector, if set, limits the Findings.
	selector labels.Selector
	// lacksClusterPolicies is true if loadPolicies was not allowed to list the ClusterSignalPolicies.
	lacksClusterPolicies bool
	// skipped has a warning for each resource that could not be decoded.
	skipped []string
	// progress, if set, is called with the number of resources that list has read so far.
	progress func(int)
}

// visit calls visit for each resource of the given kind.
func (l *loader) visit(
	ctx context.Context, kind schema.GroupVersionKind, visit func(*unstructured.Unstructured), options ...client.ListOption,
) error {
	empty := &unstructured.UnstructuredList{}
	empty.SetGroupVersionKind(listKind(kind))
	return forEachItem(ctx, l.client, empty, visit, append(options, client.InNamespace(l.namespace))...)
}

func (l *loader) skip(err error) {
	l.skipped = append(l.skipped, fmt.Sprintf("Skipped a resource: %v.", err))
}

// object is a pointer to an API type.
type object[T any] interface {
	*T
	client.Object
}

// list returns the Candor resources of type T. It skips resources that cannot be decoded.
func list[T any, P object[T]](ctx context.Context, l *loader, options ...client.ListOption) ([]T, error) {
	return listAs[T, P](ctx, l, kindOf[T](), options...)
}

// listAs is like list for a kind in any API group.
func listAs[T any, P object[T]](ctx context.Context, l *loader, kind schema.GroupVersionKind, options ...client.ListOption) ([]T, error) {
	var items []T
	err := l.visit(ctx, kind, func(resource *unstructured.Unstructured) {
		if item, err := decode[T, P](resource); err != nil {
			l.skip(err)
		} else {
			items = append(items, *item)
		}
		if l.progress != nil {
			l.progress(len(items))
		}
	}, options...)
	return items, err
}

// get returns a cluster-scoped Candor resource. If the resource cannot be decoded, get skips it and returns nil.
func get[T any, P object[T]](ctx context.Context, l *loader, name string) (*T, error) {
	resource := &unstructured.Unstructured{}
	resource.SetGroupVersionKind(kindOf[T]())
	if err := l.client.Get(ctx, client.ObjectKey{Name: name}, resource); err != nil {
		return nil, err
	}
	item, err := decode[T, P](resource)
	if err != nil {
		l.skip(err)
	}
	return item, nil
}

// listFindings returns the Findings that match the selector. If onlyOpen is true, it omits those that are closed.
func listFindings(ctx context.Context, l *loader, onlyOpen bool) ([]candorv1alpha1.Finding, error) {
	selector := l.selector
	if selector == nil {
		selector = labels.Everything()
	}
	if onlyOpen {
		open, _ := labels.SelectorFromSet(labels.Set(openFindings)).Requirements()
		selector = selector.Add(open...)
	}
	return list[candorv1alpha1.Finding](ctx, l, client.MatchingLabelsSelector{Selector: selector})
}

// decode converts a resource to its API type. The error names the resource.
func decode[T any, P object[T]](resource *unstructured.Unstructured) (*T, error) {
	data, err := resource.MarshalJSON()
	var decoded client.Object
	if err == nil {
		decoded, err = listwatch.Unmarshal(data, P(new(T)))
	}
	if _, isNamed := errors.AsType[*listwatch.UndecodableError](err); isNamed {
		return nil, err
	} else if err != nil {
		return nil, fmt.Errorf("cannot decode %s %s: %w", resource.GetKind(), client.ObjectKeyFromObject(resource), err)
	}
	return decoded.(P), nil
}

// kindOf returns the kind of one of Candor's API types.
func kindOf[T any]() schema.GroupVersionKind {
	return candorv1alpha1.GroupVersion.WithKind(reflect.TypeFor[T]().Name())
}

// forEachItem lists resources page by page and calls visit for each resource. The empty argument determines the resource type and is not
// populated.
func forEachItem[T client.Object](
	ctx context.Context, c client.Reader, empty client.ObjectList, visit func(T), options ...client.ListOption,
) error {
	p := pager.New(func(ctx context.Context, page metav1.ListOptions) (runtime.Object, error) {
		items := empty.DeepCopyObject().(client.ObjectList)
		return items, c.List(ctx, items, append(options, client.Limit(page.Limit), client.Continue(page.Continue))...)
	})
	p.PageSize, p.PageBufferSize = pageSize, 1
	return p.EachListItem(ctx, metav1.ListOptions{}, func(o runtime.Object) error {
		visit(o.(T))
		return nil
	})
}

func listKind(kind schema.GroupVersionKind) schema.GroupVersionKind {
	return kind.GroupVersion().WithKind(kind.Kind + "List")
}
