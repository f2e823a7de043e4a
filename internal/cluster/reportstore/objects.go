// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"context"
	"encoding/json/jsontext"
	"fmt"
	"net/http"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/watch/listwatch"
)

// +kubebuilder:rbac:groups=apps,resources=deployments;replicasets,verbs=get;list;watch
// +kubebuilder:rbac:groups=batch,resources=jobs,verbs=get;list;watch
// +kubebuilder:rbac:groups="",resources=replicationcontrollers,verbs=get;list;watch

// indexOwner indexes CachedObjects by the BucketKey of their owner.
const indexOwner = "owner"

// CachedObject is the form in which the manager's cache holds the reader.ObjectKinds. Metadata would lack the number of replicas, and the
// full types would use several times as much memory.
type CachedObject struct {
	// PartialObjectMetadata provides the methods of client.Object. All objects share one empty value, because a value of their own would
	// triple their size.
	*metav1.PartialObjectMetadata
	Object                     reader.Object
	namespace, resourceVersion string
}

var emptyMetadata = &metav1.PartialObjectMetadata{}

// NewCachedObject returns the cached form of an object.
func NewCachedObject(namespace, resourceVersion string, object reader.Object) *CachedObject {
	return &CachedObject{emptyMetadata, object, namespace, resourceVersion}
}

// GetNamespace implements client.Object.
func (o *CachedObject) GetNamespace() string { return o.namespace }

// GetName implements client.Object.
func (o *CachedObject) GetName() string { return o.Object.Name }

// GetResourceVersion implements client.Object.
func (o *CachedObject) GetResourceVersion() string { return o.resourceVersion }

// DeepCopyObject implements runtime.Object.
func (o *CachedObject) DeepCopyObject() runtime.Object {
	return &CachedObject{o.DeepCopy(), o.Object, o.namespace, o.resourceVersion}
}

// ObjectType returns the value that selects the informer for one of the reader.ObjectKinds in the manager's cache. The informer holds
// CachedObjects, so it cannot be read through a client. Every lookup needs the value, so it is shared and must not be modified.
func ObjectType(kind string) client.Object { return objectTypes[kind] }

var objectTypes = newObjectTypes()

func newObjectTypes() map[string]client.Object {
	byKind := map[string]client.Object{}
	for kind, gvk := range findings.WorkloadKinds {
		object := &metav1.PartialObjectMetadata{}
		object.SetGroupVersionKind(gvk)
		byKind[kind] = object
	}
	return byKind
}

// NewObjectInformer returns a function that creates the informer for one of the reader.ObjectKinds.
func NewObjectInformer(cfg *rest.Config, httpClient *http.Client, kind string) (func(time.Duration, toolscache.Indexers) toolscache.SharedIndexInformer, error) {
	gvk := findings.WorkloadKinds[kind]
	resource, _ := meta.UnsafeGuessKindToResource(gvk)
	fields := reader.ObjectFields
	if kind == "Job" {
		fields = slices.Concat(fields, reader.JobFields)
	}
	decodeFields := listwatch.Unstructured(gvk, fields)
	decode := func(d *jsontext.Decoder) (client.Object, error) {
		full, err := decodeFields(d)
		if err != nil {
			return nil, err
		}
		o := NewCachedObject(full.GetNamespace(), full.GetResourceVersion(), reader.ObjectOf(full.(*unstructured.Unstructured)))
		if o.GetName() == "" { // an annotation on a bookmark marks the end of the initial list
			o.PartialObjectMetadata = &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Annotations: full.GetAnnotations()}}
		}
		return o, nil
	}
	source, err := listwatch.New(cfg, httpClient, resource, decode, func(o any) (any, error) { return o, nil })
	return func(resync time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
		delete(indexers, toolscache.NamespaceIndex) // unused
		return source.Informer(nil, &CachedObject{PartialObjectMetadata: emptyMetadata}, resync, indexers)
	}, err
}

// AddObjectIndexes adds the index that Cluster.Owned needs.
func AddObjectIndexes(ctx context.Context, c ctrlcache.Cache) error {
	for _, kind := range reader.ObjectKinds {
		err := cache.AddInformerIndex(ctx, c, ObjectType(kind), indexOwner, func(o client.Object) []string {
			if owner := o.(*CachedObject).Object.Owner; owner != (reader.Ref{}) {
				return []string{cache.BucketKey(o.GetNamespace(), owner.Name)}
			}
			return nil
		})
		if err != nil {
			return fmt.Errorf("indexing %ss: %w", kind, err)
		}
	}
	return nil
}

// IndexKey returns the key of a resource in an informer index.
func IndexKey(namespace string, resource reader.Ref) string {
	return namespace + "/" + resource.Kind + "/" + resource.Name
}

// Object implements reader.Cluster.
func (c *Cluster) Object(ctx context.Context, namespace string, resource reader.Ref) (reader.Object, bool, error) {
	indexer, err := cache.GetIndexer(ctx, c.cache, ObjectType(resource.Kind))
	if err != nil {
		return reader.Object{}, false, err
	}
	item, exists, err := indexer.GetByKey(namespace + "/" + resource.Name)
	if !exists || err != nil {
		return reader.Object{}, false, err
	}
	return item.(*CachedObject).Object, true, nil
}

// Owned implements reader.Cluster.
func (c *Cluster) Owned(ctx context.Context, namespace string, owner reader.Ref) ([]reader.Object, error) {
	var objects []reader.Object
	key := cache.BucketKey(namespace, owner.Name)
	for _, kind := range reader.ObjectKinds {
		owned, err := cache.ListByInformerIndex(ctx, c.cache, ObjectType(kind), indexOwner, key)
		if err != nil {
			return nil, fmt.Errorf("listing the %ss owned by %s in namespace %s: %w", kind, owner, namespace, err)
		}
		objects = slices.Grow(objects, len(owned))
		for _, o := range owned {
			if o := o.(*CachedObject); o.namespace == namespace && o.Object.Owner == owner {
				objects = append(objects, o.Object)
			}
		}
	}
	return objects, nil
}
