// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reports

import (
	"context"
	"fmt"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/metadata"
	toolscache "k8s.io/client-go/tools/cache"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// ownerListTimeout is how long after its start a LabelWatch waits for its lists.
const ownerListTimeout = 30 * time.Second

// ReadLabel reads a label of a workload from the API server. The value is empty if Candor cannot read the workload's kind.
func (c *Cluster) ReadLabel(ctx context.Context, namespace string, workload reader.Ref, key string) (string, reader.WorkloadState, error) {
	var object metav1.PartialObjectMetadata
	state, err := c.get(ctx, namespace, workload, findings.WorkloadKinds[workload.Kind], &object)
	return object.Labels[key], state, err
}

// LabelWatch holds the value of one label for all workloads. The API server sends only the resources that have the label.
type LabelWatch struct {
	// Key is the key of the label.
	Key string
	// Stop ends the watch.
	Stop context.CancelFunc

	kinds map[string]*labelStore
	// overdue is closed when ownerListTimeout has passed.
	overdue <-chan struct{}
}

// WatchLabel starts a LabelWatch. It calls changed for each workload whose value changes after the first list.
func WatchLabel(ctx context.Context, client metadata.Interface, key string, changed func(namespace string, workload reader.Ref)) *LabelWatch {
	ctx, stop := context.WithCancel(ctx)
	listing, stopListing := context.WithTimeout(ctx, ownerListTimeout)
	w := &LabelWatch{Key: key, Stop: func() { stopListing(); stop() }, kinds: map[string]*labelStore{}, overdue: listing.Done()}
	for kind, gvk := range findings.WorkloadKinds {
		resource, _ := meta.UnsafeGuessKindToResource(gvk)
		source := &toolscache.ListWatch{
			ListWithContextFunc: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
				options.LabelSelector = key
				return client.Resource(resource).List(ctx, options)
			},
			WatchFuncWithContext: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
				options.LabelSelector = key
				return client.Resource(resource).Watch(ctx, options)
			},
		}
		w.kinds[kind] = &labelStore{kind: kind, key: key, changed: changed, listed: make(chan struct{})}
		options := toolscache.ReflectorOptions{Name: fmt.Sprintf("%s with the label %s", resource.Resource, key)}
		go toolscache.NewReflectorWithOptions(source, &metav1.PartialObjectMetadata{}, w.kinds[kind], options).RunWithContext(ctx)
	}
	return w
}

// Get returns the value of a workload's label, which is empty if there is none. The boolean is false if the workload's kind could not be
// listed in time.
func (w *LabelWatch) Get(namespace string, workload reader.Ref) (string, bool) {
	store := w.kinds[workload.Kind]
	if store == nil {
		return "", true
	}
	select {
	case <-store.listed:
	case <-w.overdue:
	}
	store.mutex.Lock()
	defer store.mutex.Unlock()
	return store.values[toolscache.NewObjectName(namespace, workload.Name)], store.values != nil
}

// labelStore is the store of a reflector for one kind. It keeps only the label's values.
type labelStore struct {
	kind, key string
	changed   func(namespace string, workload reader.Ref)
	// listed is closed after the first list. Until then, values is nil.
	listed chan struct{}
	mutex  sync.Mutex
	values map[toolscache.ObjectName]string
}

// Transformer shrinks the objects that a reflector collects during a streaming list.
func (s *labelStore) Transformer() toolscache.TransformFunc {
	return func(item any) (any, error) {
		o := item.(*metav1.PartialObjectMetadata)
		o.ManagedFields, o.Annotations, o.Labels = nil, nil, map[string]string{s.key: o.Labels[s.key]}
		return o, nil
	}
}

// valueOf returns an empty value for the Pods and the revisions of a workload, which inherit its labels and are numerous.
func (s *labelStore) valueOf(o *metav1.PartialObjectMetadata) string {
	switch s.kind {
	case reader.PodKind, "ReplicaSet", "ReplicationController", "Job":
		if reader.ControllerOf(o) != (reader.Ref{}) {
			return ""
		}
	}
	return o.Labels[s.key]
}

func (s *labelStore) set(name toolscache.ObjectName, value string) {
	s.mutex.Lock()
	previous := s.values[name]
	if value == "" {
		delete(s.values, name)
	} else {
		s.values[name] = value
	}
	s.mutex.Unlock()
	if previous != value {
		s.changed(name.Namespace, reader.Ref{Kind: s.kind, Name: name.Name})
	}
}

func (s *labelStore) Add(item any) error {
	o := item.(*metav1.PartialObjectMetadata)
	s.set(toolscache.MetaObjectToName(o), s.valueOf(o))
	return nil
}

func (s *labelStore) Update(item any) error { return s.Add(item) }

func (s *labelStore) Delete(item any) error {
	s.set(toolscache.MetaObjectToName(item.(*metav1.PartialObjectMetadata)), "")
	return nil
}

func (s *labelStore) Replace(items []any, _ string) error {
	values := map[toolscache.ObjectName]string{}
	for _, item := range items {
		if o := item.(*metav1.PartialObjectMetadata); s.valueOf(o) != "" {
			values[toolscache.MetaObjectToName(o)] = s.valueOf(o)
		}
	}
	s.mutex.Lock()
	previous := s.values
	s.values = values
	s.mutex.Unlock()
	if previous == nil {
		close(s.listed)
		return nil
	}
	for _, names := range []map[toolscache.ObjectName]string{previous, values} {
		for name := range names {
			if previous[name] != values[name] {
				s.changed(name.Namespace, reader.Ref{Kind: s.kind, Name: name.Name})
			}
		}
	}
	return nil
}

func (*labelStore) Resync() error { return nil }
