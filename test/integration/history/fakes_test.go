// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history_test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

// objects holds resources by type and by "namespace/name". It implements client.Reader.
type objects map[reflect.Type]map[string]client.Object

func (s objects) put(o client.Object) {
	kind := reflect.TypeOf(o).Elem()
	if s[kind] == nil {
		s[kind] = map[string]client.Object{}
	}
	s[kind][client.ObjectKeyFromObject(o).String()] = o
}

func (s objects) Get(_ context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	switch o.(type) {
	case *unstructured.Unstructured, *metav1.PartialObjectMetadata:
		return s.getWorkload(key, o)
	}
	stored, exists := s[reflect.TypeOf(o).Elem()][key.String()]
	if _, isPod := o.(*corev1.Pod); isPod && !exists { // a Pod that is a workload
		return s.getWorkload(key, o)
	}
	if !exists {
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	reflect.ValueOf(o).Elem().Set(reflect.ValueOf(stored.DeepCopyObject()).Elem())
	return nil
}

// getWorkload reads the labels of a workload. Any resource exists unless it is stored with a deletion time.
func (s objects) getWorkload(key client.ObjectKey, o client.Object) error {
	stored, isStored := s[reflect.TypeFor[metav1.PartialObjectMetadata]()][key.String()]
	switch {
	case !isStored:
	case stored.GetDeletionTimestamp() != nil:
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	default:
		o.SetLabels(stored.GetLabels())
	}
	return nil
}

func (s objects) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	applied := (&client.ListOptions{}).ApplyOptions(options)
	stored := s[reflect.ValueOf(list).Elem().FieldByName("Items").Type().Elem()]
	var items []runtime.Object
	for _, key := range slices.Sorted(maps.Keys(stored)) {
		switch {
		case applied.Namespace != "" && stored[key].GetNamespace() != applied.Namespace:
		case isExcludedByPhase(stored[key], applied.FieldSelector):
		case applied.UnsafeDisableDeepCopy != nil:
			items = append(items, stored[key])
		default:
			items = append(items, stored[key].DeepCopyObject())
		}
	}
	return meta.SetList(list, items)
}

func isExcludedByPhase(o client.Object, selector fields.Selector) bool {
	pod, isPod := o.(*corev1.Pod)
	if !isPod || selector == nil {
		return false
	}
	return !selector.Matches(fields.Set{"status.phase": string(cmp.Or(pod.Status.Phase, corev1.PodPending))})
}

// countingReader counts the requests that bypass the manager's cache.
type countingReader struct {
	objects
	count             *int
	finishedPodsError error
}

func (r countingReader) Get(ctx context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	*r.count++
	return r.objects.Get(ctx, key, o)
}

func (r countingReader) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	*r.count++

	_, isPods := list.(*corev1.PodList)
	running := &corev1.Pod{Status: corev1.PodStatus{Phase: corev1.PodRunning}}
	isFinishedPods := isPods && isExcludedByPhase(running, (&client.ListOptions{}).ApplyOptions(options).FieldSelector)
	if isFinishedPods && r.finishedPodsError != nil {
		return r.finishedPodsError
	}
	return r.objects.List(ctx, list, options...)
}

// apiServer is a client.Client that reads from a cache like the manager's. The fake client of controller-runtime is too slow for the
// thousands of writes in a year, and has no cache.
type apiServer struct {
	client.Client
	stored, cached objects
	version        int
	// beforeWrite can reject a write. afterWrite receives the written resource.
	beforeWrite func() error
	afterWrite  func(o client.Object, isStatus bool)
}

func (s *apiServer) Get(ctx context.Context, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
	return s.cached.Get(ctx, key, o)
}

func (s *apiServer) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	return s.cached.List(ctx, list, options...)
}

func (s *apiServer) Create(_ context.Context, o client.Object, _ ...client.CreateOption) error {
	if err := s.beforeWrite(); err != nil {
		return err
	}
	s.create(o)
	return nil
}

// create stores o under a new UID and without its status.
func (s *apiServer) create(o client.Object) {
	o.SetUID(types.UID(fmt.Sprint("uid-", s.version)))
	o.SetGeneration(1)
	statusOf(o).SetZero()
	s.save(decode(o, must(json.Marshal(o))), false)
}

func (s *apiServer) Delete(_ context.Context, o client.Object, _ ...client.DeleteOption) error {
	if err := s.beforeWrite(); err != nil {
		return err
	}
	s.remove(o)
	return nil
}

func (s *apiServer) remove(o client.Object) {
	kind, key := reflect.TypeOf(o).Elem(), client.ObjectKeyFromObject(o).String()
	delete(s.stored[kind], key)
	delete(s.cached[kind], key)
	s.afterWrite(o, false)
}

func (s *apiServer) Patch(_ context.Context, o client.Object, patch client.Patch, _ ...client.PatchOption) error {
	return s.patch(o, patch, false)
}

func (s *apiServer) patch(o client.Object, patch client.Patch, isStatus bool) error {
	if err := s.beforeWrite(); err != nil {
		return err
	}
	if !isStatus {
		s.save(decode(o, mergePatch(must(json.Marshal(s.current(o))), must(patch.Data(o)))), false)
		return nil
	}
	// Most patches are about the status, and encoding the spec would take longer than everything else.
	status := must(json.Marshal(map[string]any{"status": statusOf(s.current(o)).Interface()}))
	s.setStatus(o, decode(o, mergePatch(status, must(patch.Data(o)))))
	return nil
}

// mergePatch applies a JSON merge patch. It decodes only the objects that the patch changes.
func mergePatch(original, patch json.RawMessage) json.RawMessage {
	if patch[0] != '{' {
		return patch
	}
	fields, changes := map[string]json.RawMessage{}, map[string]json.RawMessage{}
	if len(original) > 0 && original[0] == '{' {
		must(0, json.Unmarshal(original, &fields))
	}
	must(0, json.Unmarshal(patch, &changes))
	for name, change := range changes {
		if fields[name] = mergePatch(fields[name], change); string(change) == "null" {
			delete(fields, name)
		}
	}
	return must(json.Marshal(fields))
}

func (s *apiServer) updateStatus(o client.Object) {
	s.setStatus(o, decode(o, must(json.Marshal(map[string]any{"status": statusOf(o).Interface()}))))
}

func (s *apiServer) setStatus(o, from client.Object) {
	updated := s.current(o).DeepCopyObject().(client.Object)
	statusOf(updated).Set(statusOf(from))
	s.save(updated, true)
}

func (s *apiServer) current(o client.Object) client.Object {
	return s.stored[reflect.TypeOf(o).Elem()][client.ObjectKeyFromObject(o).String()]
}

func (s *apiServer) save(o client.Object, isStatus bool) {
	s.version++
	o.SetResourceVersion(fmt.Sprint(s.version))
	s.stored.put(o)
	s.cached.put(must(cache.TransformFinding(o.DeepCopyObject())).(client.Object))
	s.afterWrite(o, isStatus)
}

func (s *apiServer) Status() client.SubResourceWriter { return statusWriter{server: s} }

type statusWriter struct {
	client.SubResourceWriter
	server *apiServer
}

func (w statusWriter) Update(_ context.Context, o client.Object, _ ...client.SubResourceUpdateOption) error {
	if o.GetResourceVersion() != w.server.current(o).GetResourceVersion() {
		return apierrors.NewConflict(schema.GroupResource{}, o.GetName(), nil)
	}
	if err := w.server.beforeWrite(); err != nil {
		return err
	}
	w.server.updateStatus(o)
	return nil
}

func (w statusWriter) Patch(_ context.Context, o client.Object, patch client.Patch, _ ...client.SubResourcePatchOption) error {
	return w.server.patch(o, patch, true)
}

func statusOf(o client.Object) reflect.Value { return reflect.ValueOf(o).Elem().FieldByName("Status") }

// decode returns a new resource of the same type as o.
func decode(o client.Object, data []byte) client.Object {
	decoded := reflect.New(reflect.TypeOf(o).Elem()).Interface().(client.Object)
	must(0, json.Unmarshal(data, decoded))
	return decoded
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// informers is a cache.Cache that holds an index for each kind.
type informers struct {
	ctrlcache.Cache
	byKind map[string]index
}

func (c informers) GetInformer(_ context.Context, o client.Object, _ ...ctrlcache.InformerGetOption) (ctrlcache.Informer, error) {
	return informer{items: c.byKind[o.GetObjectKind().GroupVersionKind().Kind]}, nil
}

type servingGate struct{ reports index }

func (g servingGate) Indexer() toolscache.Indexer {
	return informer{items: g.reports}.GetIndexer()
}

func (servingGate) State() crdgate.State                { return crdgate.State{Phase: crdgate.Serving} }
func (servingGate) AddEventHandler(func(crdgate.State)) {}

type informer struct {
	toolscache.SharedIndexInformer
	items index
}

func (informer) HasSynced() bool                  { return true }
func (i informer) GetIndexer() toolscache.Indexer { return indexer{items: i.items} }

// index maps keys to resources.
type index map[string]any

type indexer struct {
	toolscache.Indexer
	items index
}

func (i indexer) GetByKey(key string) (any, bool, error) {
	item, exists := i.items[key]
	return item, exists, nil
}

// ByIndex returns all resources, because the callers filter the result.
func (i indexer) ByIndex(_, _ string) ([]any, error) {
	return slices.Collect(maps.Values(i.items)), nil
}

func (i indexer) List() []any { return slices.Collect(maps.Values(i.items)) }
