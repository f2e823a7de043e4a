// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package listwatch provides a memory-efficient ListerWatcher for informers. It decodes and transforms each object as it arrives. Informers
// use a streaming list if the API server supports it, and fall back to a paginated list otherwise.
//
// The informers of client-go decode each whole object several times, which raises peak memory. Objects that cannot be decoded are skipped,
// because a failing list would stop the controllers for all namespaces.
package listwatch

import (
	"context"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"github.com/go-logr/logr"
	metainternalversion "k8s.io/apimachinery/pkg/apis/meta/internalversion"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/pager"
	"k8s.io/klog/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/candor-dev/candor/internal/formats/sparse"
)

// pageSize is the maximum number of objects in a list response. At 25 KB per object, fetching a page takes far less time than the API
// server's one-minute request timeout.
const pageSize = 500

// Source lists and watches objects of a single kind. It implements cache.ListerWatcher.
//
// If the decode function returns an *UndecodableError, the Source logs the object once and skips it. An informer sees an object that
// becomes undecodable as deleted, so its cache is the same as after a restart.
type Source struct {
	// Keep, if set, is called for each version of an undecodable object. The Source then passes on UndecodableError.Object instead of
	// skipping the object.
	Keep func(*UndecodableError)
	// Log receives the messages about undecodable objects.
	Log logr.Logger

	undecodable undecodableSet

	client    rest.Interface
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
	restClient, err := rest.RESTClientForConfigAndClient(config, httpClient)
	if err != nil {
		return nil, fmt.Errorf("creating a client for %s: %w", resource, err)
	}
	return &Source{
		client: restClient, resource: resource,
		decode: decode, transform: transform, Log: logf.Log.WithName("cache"),
	}, nil
}

// PathOf returns the path under which the API server serves a version of a group.
func PathOf(version schema.GroupVersion) string {
	if version.Group == "" {
		return "/api/" + version.Version
	}
	return "/apis/" + version.String()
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
	return s.client.Get().AbsPath(PathOf(s.resource.GroupVersion()), s.resource.Resource).VersionedParams(&options, metav1.ParameterCodec).
		SetHeader("Accept", runtime.ContentTypeJSON).SetHeader("Accept-Encoding", "identity").Stream(ctx)
}

func (s *Source) decodeList(d *jsontext.Decoder) (*metainternalversion.List, error) {
	var items []runtime.Object
	metadata, err := ReadList(d, func() error {
		event, err := s.decodeChange(watch.Added, d)
		if event.Object != nil {
			items = append(items, event.Object)
		}
		return err
	})
	return &metainternalversion.List{ListMeta: metadata, Items: items}, err
}

// ReadList reads a list response from d. It calls readItem for each item, which that function must consume.
func ReadList(d *jsontext.Decoder, readItem func() error) (metadata metav1.ListMeta, _ error) {
	hasItems := false
	err := sparse.EachField(d, func(name string) error {
		switch name {
		case "metadata":
			return decodeValue(d, &metadata)
		case "items":
			hasItems = true
			return sparse.EachItem(d, readItem)
		default:
			return d.SkipValue()
		}
	})
	if err == nil && !hasItems {
		err = errors.New(`the response has no "items" field`) // treating this as an empty list would clear a cache
	}
	return metadata, err
}

// decodeChange decodes and transforms the next object, and returns the event for the informer. The event is empty if the informer must not
// see the change.
func (s *Source) decodeChange(kind watch.EventType, d *jsontext.Decoder) (watch.Event, error) {
	object, err := s.decode(d)
	undecodable, isUndecodable := errors.AsType[*UndecodableError](err)
	if isUndecodable {
		object = undecodable.Object
	} else if err != nil {
		return watch.Event{}, err
	}
	isFirst := isUndecodable && s.undecodable.add(object.GetUID())
	if !isUndecodable || kind == watch.Deleted {
		s.undecodable.remove(object.GetUID())
	}
	if isFirst {
		s.logUndecodable(undecodable)
	}
	switch {
	case !isUndecodable:
	case s.Keep != nil:
		s.Keep(undecodable)
	case isFirst && kind != watch.Added: // the informer has the previous version
		kind = watch.Deleted
	default:
		return watch.Event{}, nil
	}
	transformed, err := s.transformObject(object)
	return watch.Event{Type: kind, Object: transformed}, err
}

func (s *Source) logUndecodable(e *UndecodableError) {
	message := "Skipping a resource that cannot be decoded"
	if s.Keep != nil && e.IsStatusOnly() {
		message = "Ignoring status fields that cannot be decoded"
	}
	s.Log.Error(e, message, e.kind(), klog.KObj(e.Object), "namespace", e.Object.GetNamespace(), "name", e.Object.GetName(),
		"field", strings.Join(e.Fields, ", "))
}

func (s *Source) transformObject(object client.Object) (runtime.Object, error) {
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
