// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package fakecache provides a manager's cache without an API server. It counts the objects that are read from it.
package fakecache

import (
	"context"
	"fmt"
	"reflect"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/watch/crdgate"
)

// Cache implements cache.Cache for a single goroutine. It ignores field indexes and field selectors.
type Cache struct {
	cache.Cache
	// Reads is the number of objects that have been returned.
	Reads    int
	indexers map[string]toolscache.Indexer
}

// New returns an empty Cache.
func New() *Cache { return &Cache{indexers: map[string]toolscache.Indexer{}} }

// Add stores an object in the informer that kind selects.
func (c *Cache) Add(kind client.Object, object any) {
	if err := c.indexer(kind).Add(object); err != nil {
		panic(err)
	}
}

func (c *Cache) indexer(kind runtime.Object) toolscache.Indexer {
	key := fmt.Sprintf("%T %s", kind, kind.GetObjectKind().GroupVersionKind().Kind)
	if c.indexers[key] == nil {
		c.indexers[key] = countingIndexer{reads: &c.Reads, Indexer: toolscache.NewIndexer(toolscache.MetaNamespaceKeyFunc,
			toolscache.Indexers{toolscache.NamespaceIndex: toolscache.MetaNamespaceIndexFunc})}
	}
	return c.indexers[key]
}

// GetInformer implements cache.Cache.
func (c *Cache) GetInformer(_ context.Context, kind client.Object, _ ...cache.InformerGetOption) (cache.Informer, error) {
	return informer{indexer: c.indexer(kind)}, nil
}

// IndexField implements cache.Cache.
func (c *Cache) IndexField(context.Context, client.Object, string, client.IndexerFunc) error {
	return nil
}

// Get implements client.Reader.
func (c *Cache) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	item, exists, _ := c.indexer(into).GetByKey(toolscache.NewObjectName(key.Namespace, key.Name).String())
	if !exists {
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	c.Reads++
	reflect.ValueOf(into).Elem().Set(reflect.ValueOf(item).Elem())
	return nil
}

// List implements client.Reader.
func (c *Cache) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	kind := reflect.New(reflect.ValueOf(list).Elem().FieldByName("Items").Type().Elem()).Interface().(client.Object)
	if gvk := list.GetObjectKind().GroupVersionKind(); gvk.Kind != "" {
		kind.GetObjectKind().SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind[:len(gvk.Kind)-len("List")]))
	}
	var items []runtime.Object
	err := toolscache.ListAllByNamespace(c.indexer(kind), (&client.ListOptions{}).ApplyOptions(options).Namespace, labels.Everything(),
		func(item any) { items = append(items, item.(runtime.Object)) })
	if err != nil {
		return err
	}
	return meta.SetList(list, items)
}

// Client returns a client that can only read from c.
func (c *Cache) Client() client.Client { return readOnlyClient{cache: c} }

// Source is a reports.Source that is always serving.
type Source struct{ indexer toolscache.Indexer }

// Source returns a source for the objects in the informer that kind selects. It adds the indexers that the informer lacks.
func (c *Cache) Source(kind client.Object, indexers toolscache.Indexers) Source {
	delete(indexers, toolscache.NamespaceIndex)
	if err := c.indexer(kind).AddIndexers(indexers); err != nil {
		panic(err)
	}
	return Source{c.indexer(kind)}
}

// Indexer returns the source's objects.
func (s Source) Indexer() toolscache.Indexer { return s.indexer }

// State returns the Serving phase.
func (Source) State() crdgate.State { return crdgate.State{Phase: crdgate.Serving} }

// AddEventHandler does nothing, because the state never changes.
func (Source) AddEventHandler(func(crdgate.State)) {}

type readOnlyClient struct {
	client.Client
	cache *Cache
}

func (c readOnlyClient) Get(ctx context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	return c.cache.Get(ctx, key, into)
}

func (c readOnlyClient) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	return c.cache.List(ctx, list, options...)
}

type informer struct {
	toolscache.SharedIndexInformer
	indexer toolscache.Indexer
}

func (informer) HasSynced() bool                  { return true }
func (i informer) GetIndexer() toolscache.Indexer { return i.indexer }
func (i informer) AddIndexers(indexers toolscache.Indexers) error {
	return i.indexer.AddIndexers(indexers)
}

type countingIndexer struct {
	toolscache.Indexer
	reads *int
}

func (i countingIndexer) count(items []any, err error) ([]any, error) {
	*i.reads += len(items)
	return items, err
}

func (i countingIndexer) List() []any {
	items, _ := i.count(i.Indexer.List(), nil)
	return items
}

func (i countingIndexer) ByIndex(index, key string) ([]any, error) {
	return i.count(i.Indexer.ByIndex(index, key))
}

func (i countingIndexer) Index(index string, o any) ([]any, error) {
	return i.count(i.Indexer.Index(index, o))
}
