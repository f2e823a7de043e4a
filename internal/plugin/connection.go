// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"context"
	"io"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/watch/listwatch"
)

// resourceReader reads from one cluster with the user's permissions.
type resourceReader interface {
	client.Reader
	// OpenList returns one page of a list as JSON. The caller can skip fields, which client.Reader would decode several times.
	OpenList(ctx context.Context, kind schema.GroupVersionKind, namespace string, options metav1.ListOptions) (io.ReadCloser, error)
}

// connection can also write.
type connection interface {
	resourceReader
	client.Client
}

type connectFunc func(*rest.Config, *runtime.Scheme) (connection, error)

type apiConnection struct {
	client.Client
	rest rest.Interface
}

func newConnection(config *rest.Config, scheme *runtime.Scheme) (connection, error) {
	httpClient, err := rest.HTTPClientFor(config)
	if err != nil {
		return nil, err
	}
	typed, err := client.New(config, client.Options{Scheme: scheme, HTTPClient: httpClient})
	if err != nil {
		return nil, err
	}
	untyped, err := rest.UnversionedRESTClientForConfigAndClient(dynamic.ConfigFor(config), httpClient)
	return apiConnection{typed, untyped}, err
}

// OpenList implements resourceReader. It looks the kind up first, because the API server denies a request before it notices a missing CRD.
func (c apiConnection) OpenList(
	ctx context.Context, kind schema.GroupVersionKind, namespace string, options metav1.ListOptions,
) (io.ReadCloser, error) {
	mapping, err := c.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	if err != nil {
		return nil, err
	}
	return c.rest.Get().AbsPath(listwatch.PathOf(kind.GroupVersion())).
		NamespaceIfScoped(namespace, mapping.Scope.Name() == meta.RESTScopeNameNamespace).Resource(mapping.Resource.Resource).
		SpecificallyVersionedParams(&options, metav1.ParameterCodec, metav1.SchemeGroupVersion).
		SetHeader("Accept", runtime.ContentTypeJSON).Stream(ctx)
}
