// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"bytes"
	"context"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"net/url"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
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
	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/watch/listwatch"
)

// pageSize is the maximum number of resources per page. The limit is low because a VulnerabilityReport can be as large as 1 MB.
const pageSize = 100

// lister implements load.Cluster with paged list requests.
type lister struct {
	client resourceReader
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

func (l *lister) read(ctx context.Context, c clock.PassiveClock, topics ...load.Topic) (*load.Snapshot, error) {
	snapshot, err := l.reader().Read(ctx, c, topics...)
	return snapshot, explainConnectionError(err)
}

// explainConnectionError explains the errors that a connection usually has. It returns other errors and nil unchanged.
func explainConnectionError(err error) error {
	requestErr, hasNoResponse := errors.AsType[*url.Error](err)
	switch {
	case hasNoResponse && !errors.Is(err, context.Canceled):
		return fmt.Errorf("the API server is unreachable: %w; check your connection, your login and the address in your kubeconfig file",
			requestErr.Err)
	case apierrors.IsUnauthorized(err):
		return errors.New("the API server rejected your credentials; log in again")
	default:
		return err
	}
}

// List implements load.Cluster.
func (l *lister) List(ctx context.Context, k *load.Kind, visit func(load.Item)) load.Listing {
	count := 0
	readItem := func(d *jsontext.Decoder) error {
		resource, value, err := k.Read(d)
		if err != nil {
			return err
		}
		visit(load.Item{Namespace: resource.GetNamespace(), Name: resource.GetName(), Value: value})
		if count++; k == load.Findings && l.progress != nil {
			l.progress(count)
		}
		return nil
	}
	var listing load.Listing
	for _, namespace := range l.listNamespaces(k) {
		switch err := l.request(ctx, k, namespace, readItem); {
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

// itemReader consumes the next resource of a decoder.
type itemReader func(*jsontext.Decoder) error

func (l *lister) request(ctx context.Context, k *load.Kind, namespace string, readItem itemReader) error {
	options := metav1.ListOptions{Limit: pageSize}
	switch {
	case k == load.OperatingPolicies:
		return l.get(ctx, k, readItem, k.Only)
	case k == load.Namespaces && !l.scope.IsEverywhere: // a RoleBinding can allow getting its namespace, but not listing namespaces
		return l.get(ctx, k, readItem, l.scope.Namespaces...)
	case k == load.Findings:
		options.LabelSelector = l.selectFindings().String()
	case k.Only != "":
		options.FieldSelector = fields.OneTermEqualSelector(metav1.ObjectNameField, k.Only).String()
	}
	for {
		page, err := l.readPage(ctx, k, namespace, options, readItem)
		if err != nil || page.Continue == "" {
			return err
		}
		options.Continue = page.Continue
	}
}

func (l *lister) readPage(
	ctx context.Context, k *load.Kind, namespace string, options metav1.ListOptions, readItem itemReader,
) (metav1.ListMeta, error) {
	body, err := l.client.OpenList(ctx, k.GroupVersionKind, namespace, options)
	if err != nil {
		return metav1.ListMeta{}, err
	}
	defer func() { _ = body.Close() }()
	d := sparse.NewDecoder(body)
	return listwatch.ReadList(d, func() error { return readItem(d) })
}

// get reads those of some cluster-scoped resources that exist.
func (l *lister) get(ctx context.Context, k *load.Kind, readItem itemReader, names ...string) error {
	var failure error
	for _, name := range names {
		d, err := getJSON(ctx, l.client, k, client.ObjectKey{Name: name})
		if err == nil {
			err = readItem(d)
		}
		if client.IgnoreNotFound(err) != nil {
			failure = err
		}
	}
	return failure
}

// getJSON returns a decoder for one resource.
func getJSON(ctx context.Context, c client.Reader, k *load.Kind, key client.ObjectKey) (*jsontext.Decoder, error) {
	resource := &unstructured.Unstructured{}
	resource.SetGroupVersionKind(k.GroupVersionKind)
	if err := c.Get(ctx, key, resource); err != nil {
		return nil, err
	}
	data, err := resource.MarshalJSON()
	return sparse.NewDecoder(bytes.NewBuffer(data)), err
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
