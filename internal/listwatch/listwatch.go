// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package listwatch provides a memory-efficient ListerWatcher for informers. It decodes and transforms each object as it arrives. Informers
// use a streaming list if the API server supports it, and fall back to a paginated list otherwise.
package listwatch

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/go-json-experiment/json/jsontext"
	metainternalversion "k8s.io/apimachinery/pkg/apis/meta/internalversion"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/pager"

	"github.com/candor-dev/candor/internal/sparse"
)

// pageSize is the maximum number of objects in a list response. At 25 KB per object, fetching a page takes far less time than the API
// server's one-minute request timeout.
const pageSize = 500

// Source lists and watches objects of a single kind. It implements cache.ListerWatcher.
type Source struct {
	client    rest.Interface
	path      []string
	resource  schema.GroupVersionResource
	decode    Decode
	transform toolscache.TransformFunc
}

// New returns a Source that lists and watches the given resource in all namespaces. The Source decodes each object with the decode function
// and then passes it to the transform function.
func New(
	config *rest.Config, httpClient *http.Client, resource schema.GroupVersionResource, decode Decode, transform toolscache.TransformFunc,
) (*Source, error) {
	config = dynamic.ConfigFor(config)
	config.GroupVersion = &schema.GroupVersion{}
	client, err := rest.RESTClientForConfigAndClient(config, httpClient)
	if err != nil {
		return nil, fmt.Errorf("creating a client for %s: %w", resource, err)
	}
	return &Source{
		client: client, path: []string{"/apis", resource.Group, resource.Version, resource.Resource}, resource: resource,
		decode: decode, transform: transform,
	}, nil
}

// Informer returns an informer that uses s to list and watch objects. Assign this method to cache.Options.NewInformer.
func (s *Source) Informer(_ toolscache.ListerWatcher, object runtime.Object, resync time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
	return toolscache.NewSharedIndexInformer(s, object, resync, indexers)
}

// List implements cache.ListerWatcher.
func (s *Source) List(options metav1.ListOptions) (runtime.Object, error) {
	return s.ListWithContext(context.Background(), options)
}

// Watch implements cache.ListerWatcher.
func (s *Source) Watch(options metav1.ListOptions) (watch.Interface, error) {
	return s.WatchWithContext(context.Background(), options)
}

// ListWithContext implements cache.ListerWatcherWithContext. It ignores the requested resourceVersion, because sending a resourceVersion
// would stop the API server from paginating the list.
func (s *Source) ListWithContext(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
	options.ResourceVersion, options.ResourceVersionMatch = "", ""
	pages := pager.New(s.listPage)
	pages.PageSize = pageSize
	list, _, err := pages.ListWithAlloc(ctx, options)
	return list, err
}

func (s *Source) listPage(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
	body, err := s.get(ctx, options)
	if err != nil {
		return nil, err
	}
	defer func() { _ = body.Close() }()
	list, err := s.decodeList(sparse.NewDecoder(body))
	if err != nil {
		return nil, fmt.Errorf("reading a list of %s: %w", s.resource.Resource, err)
	}
	return list, nil
}

// get sends a list or watch request and returns the response body. It disables compression to save CPU time.
func (s *Source) get(ctx context.Context, options metav1.ListOptions) (io.ReadCloser, error) {
	return s.client.Get().AbsPath(s.path...).VersionedParams(&options, metav1.ParameterCodec).
		SetHeader("Accept", runtime.ContentTypeJSON).SetHeader("Accept-Encoding", "identity").Stream(ctx)
}

func (s *Source) decodeList(d *jsontext.Decoder) (*metainternalversion.List, error) {
	list, hasItems := &metainternalversion.List{}, false
	err := sparse.EachField(d, func(name string) error {
		switch name {
		case "metadata":
			return decodeValue(d, &list.ListMeta)
		case "items":
			hasItems = true
			return sparse.EachItem(d, func() error {
				object, err := s.decodeObject(d)
				list.Items = append(list.Items, object)
				return err
			})
		default:
			return d.SkipValue()
		}
	})
	if err == nil && !hasItems {
		err = errors.New(`the response has no "items" field`) // treating this as an empty list would clear the cache
	}
	return list, err
}

// decodeObject decodes and transforms the next object.
func (s *Source) decodeObject(d *jsontext.Decoder) (runtime.Object, error) {
	object, err := s.decode(d)
	if err != nil {
		return nil, err
	}
	transformed, err := s.transform(object)
	if err != nil {
		return nil, err
	}
	result, ok := transformed.(runtime.Object)
	if !ok {
		return nil, fmt.Errorf("the transform function for %s returned %T", s.resource.Resource, transformed)
	}
	return result, nil
}
