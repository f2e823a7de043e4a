// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/client-go/tools/pager"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/formats/sparse"
	"github.com/candor-dev/candor/internal/load"
	"github.com/candor-dev/candor/internal/watch/listwatch"
)

// pageSize is the maximum number of resources per page. The limit is low because a VulnerabilityReport can be as large as 1 MB.
const pageSize = 100

// lister implements load.Cluster with paged list requests.
type lister struct {
	client client.Reader
	scope  load.Grant
	// selector, if set, limits the Findings. If omitsEnded is true, they are also limited to those that are open or stale.
	selector   labels.Selector
	omitsEnded bool
	// progress, if set, is called with the number of Findings read so far.
	progress func(int)
	// workloadErr is set if listing pods or workloads has failed although the user has the permission.
	workloadErr error
}

func (l *lister) reader() load.Reader {
	return load.Reader{Cluster: l, Scope: l.scope, Selector: l.selector}
}

// read explains the errors that a connection usually has.
func (l *lister) read(ctx context.Context, c clock.PassiveClock, topics ...load.Topic) (*load.Snapshot, error) {
	snapshot, err := l.reader().Read(ctx, c, topics...)
	networkErr, isUnreachable := errors.AsType[*net.OpError](err)
	switch {
	case isUnreachable:
		return nil, fmt.Errorf("the API server is unreachable: %w; check your connection and the address in your kubeconfig file", networkErr)
	case apierrors.IsUnauthorized(err):
		return nil, errors.New("the API server rejected your credentials; log in again")
	default:
		return snapshot, err
	}
}

// List implements load.Cluster.
func (l *lister) List(ctx context.Context, k *load.Kind, visit func(load.Item)) load.Listing {
	count := 0
	add := func(resource *unstructured.Unstructured) {
		visit(load.Item{Namespace: resource.GetNamespace(), Name: resource.GetName(), Value: convert(k, resource)})
		if count++; k == load.Findings && l.progress != nil {
			l.progress(count)
		}
	}
	var listing load.Listing
	for _, namespace := range l.listNamespaces(k) {
		switch err := l.request(ctx, k, namespace, add); {
		case apierrors.IsForbidden(err):
			listing.Err = err
		case meta.IsNoMatchError(err), apierrors.IsNotFound(err):
			return load.Listing{State: load.NotInstalled, Err: err}
		case err != nil:
			if k == load.Pods || slices.Contains(load.WorkloadKinds, k) {
				l.workloadErr = fmt.Errorf("listing %s: %w", k, err)
			}
			return load.Listing{State: load.Failed, Err: err}
		case namespace != metav1.NamespaceAll:
			listing.Grant.Namespaces = append(listing.Grant.Namespaces, namespace)
		default:
			listing.Grant.IsEverywhere = true
		}
	}
	return listing
}

// listNamespaces returns the namespace of each request for a kind.
func (l *lister) listNamespaces(k *load.Kind) []string {
	if k.IsClusterWide || l.scope.IsEverywhere {
		return []string{metav1.NamespaceAll}
	}
	return l.scope.Namespaces
}

func (l *lister) request(ctx context.Context, k *load.Kind, namespace string, add func(*unstructured.Unstructured)) error {
	options := []client.ListOption{client.InNamespace(namespace)}
	switch {
	case k == load.OperatingPolicies:
		return l.get(ctx, k, add, k.Only)
	case k == load.Namespaces && !l.scope.IsEverywhere: // a RoleBinding can allow getting its namespace, but not listing namespaces
		return l.get(ctx, k, add, l.scope.Namespaces...)
	case k == load.Findings:
		options = append(options, client.MatchingLabelsSelector{Selector: l.selectFindings()})
	case k.Only != "":
		options = append(options, client.MatchingFields{metav1.ObjectNameField: k.Only})
	}
	empty := &unstructured.UnstructuredList{}
	empty.SetGroupVersionKind(listKind(k.GroupVersionKind))
	return forEachItem(ctx, l.client, empty, add, options...)
}

// get reads those of some cluster-scoped resources that exist.
func (l *lister) get(ctx context.Context, k *load.Kind, add func(*unstructured.Unstructured), names ...string) error {
	var failure error
	for _, name := range names {
		resource := &unstructured.Unstructured{}
		resource.SetGroupVersionKind(k.GroupVersionKind)
		if err := l.client.Get(ctx, client.ObjectKey{Name: name}, resource); err == nil {
			add(resource)
		} else if !apierrors.IsNotFound(err) {
			failure = err
		}
	}
	return failure
}

func (l *lister) selectFindings() labels.Selector {
	selector := l.selector
	if selector == nil {
		selector = labels.Everything()
	}
	if !l.omitsEnded {
		return selector
	}
	states := []string{verify.StateLabel(candorv1alpha1.OutcomeStillPresent), verify.StateLabel(candorv1alpha1.OutcomeStale)}
	isCurrent, _ := labels.NewRequirement(candorv1alpha1.LabelState, selection.In, states)
	return selector.Add(*isCurrent)
}

// convert returns the value of a load.Item.
func convert(k *load.Kind, resource *unstructured.Unstructured) any {
	var value any
	var err error
	if k.Convert != nil {
		value, err = k.Convert(resource)
	} else {
		value, err = decode(k.Decode, resource)
	}
	if err != nil {
		return err
	}
	return value
}

// decode converts a resource to its API type. The error names the resource.
func decode(typed listwatch.Decode, resource *unstructured.Unstructured) (client.Object, error) {
	data, err := resource.MarshalJSON()
	var decoded client.Object
	if err == nil {
		decoded, err = typed(sparse.NewDecoder(bytes.NewBuffer(data)))
	}
	if _, isNamed := errors.AsType[*listwatch.UndecodableError](err); err != nil && !isNamed {
		return nil, fmt.Errorf("cannot decode %s %s: %w", resource.GetKind(), client.ObjectKeyFromObject(resource), err)
	}
	return decoded, err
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
