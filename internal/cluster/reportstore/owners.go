// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/metadata"
	toolscache "k8s.io/client-go/tools/cache"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

// ownerListTimeout is how long after its start a LabelWatch waits for its lists.
const ownerListTimeout = 30 * time.Second

// ReadLabel reads a label of a workload, or else of its pod template, from the API server. The value is empty if Candor cannot read the
// workload's kind.
func (c *Cluster) ReadLabel(ctx context.Context, namespace string, workload reader.Ref, key string) (string, reader.WorkloadState, error) {
	var object unstructured.Unstructured
	state, err := c.get(ctx, namespace, workload, findings.WorkloadKinds[workload.Kind], &object)
	template, _, _ := unstructured.NestedString(object.Object, "spec", "template", "metadata", "labels", key)
	jobTemplate, _, _ := unstructured.NestedString(object.Object, "spec", "jobTemplate", "spec", "template", "metadata", "labels", key)
	return cmp.Or(object.GetLabels()[key], template, jobTemplate), state, err
}

// ReadPodLabels reads a label of a workload's pods from the API server. The result has one value for each pod, which can be empty.
func (c *Cluster) ReadPodLabels(ctx context.Context, namespace string, workload reader.Ref, controllers []reader.Ref, key string) ([]string, error) {
	var values []string
	err := c.VisitPods(ctx, namespace, workload, func(pods []corev1.Pod) {
		for i := range pods {
			if slices.Contains(controllers, reader.ControllerOf(&pods[i])) {
				values = append(values, pods[i].Labels[key])
			}
		}
	})
	return values, err
}

// LabelWatch holds the value of one label for all workloads and their pods. The API server sends only the resources that have the label.
type LabelWatch struct {
	// Key is the key of the label.
	Key string
	// Stop ends the watch.
	Stop context.CancelFunc

	kinds map[string]*labelStore
	pods  *podLabels
	// overdue is closed when ownerListTimeout has passed.
	overdue <-chan struct{}
}

// WatchLabel starts a LabelWatch. It calls changed for each workload or controller of pods whose value changes after the first list.
func WatchLabel(ctx context.Context, client metadata.Interface, key string, changed func(namespace string, workload reader.Ref)) *LabelWatch {
	ctx, stop := context.WithCancel(ctx)
	listing, stopListing := context.WithTimeout(ctx, ownerListTimeout)
	w := &LabelWatch{Key: key, Stop: func() { stopListing(); stop() }, kinds: map[string]*labelStore{}, overdue: listing.Done()}
	w.pods = &podLabels{key: key, changed: changed}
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
		var store toolscache.ReflectorStore = w.kinds[kind]
		if kind == reader.PodKind {
			store = podStore{w.kinds[kind], w.pods}
		}
		go toolscache.NewReflectorWithOptions(source, &metav1.PartialObjectMetadata{}, store, options).RunWithContext(ctx)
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

// GetPodLabels is like Get for the pods of some controllers. It omits the pods without a value.
func (w *LabelWatch) GetPodLabels(namespace string, controllers []reader.Ref) ([]string, bool) {
	_, isListed := w.Get(namespace, reader.Ref{Kind: reader.PodKind})
	return w.pods.get(namespace, controllers), isListed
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
