// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"slices"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	toolscache "k8s.io/client-go/tools/cache"

	"github.com/candor-dev/candor/internal/findings/reader"
)

type controllerKey struct {
	namespace string
	reader.Ref
}

type podLabel struct {
	controller controllerKey
	value      string
}

// podLabels holds the values of one label on the pods that have a controller.
type podLabels struct {
	key string
	// changed is called for a controller whose pods have gained or lost a value.
	changed func(namespace string, controller reader.Ref)

	mutex sync.Mutex
	pods  map[toolscache.ObjectName]podLabel
	// values has one element for each pod.
	values map[controllerKey][]string
}

func (l *podLabels) get(namespace string, controllers []reader.Ref) []string {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	var values []string
	for _, controller := range controllers {
		values = append(values, l.values[controllerKey{namespace, controller}]...)
	}
	return values
}

// labelOf returns the zero podLabel for a pod without a value or a controller.
func (l *podLabels) labelOf(pod *metav1.PartialObjectMetadata) podLabel {
	controller, value := reader.ControllerOf(pod), pod.Labels[l.key]
	if value == "" || controller == (reader.Ref{}) {
		return podLabel{}
	}
	return podLabel{controllerKey{pod.Namespace, controller}, value}
}

// set stores a pod's label, or removes it if it is zero.
func (l *podLabels) set(pod toolscache.ObjectName, label podLabel) {
	l.mutex.Lock()
	changed := l.store(pod, label)
	l.mutex.Unlock()
	l.announce(changed)
}

// replace stores the labels of all pods. The first call announces nothing.
func (l *podLabels) replace(pods []any) {
	listed := map[toolscache.ObjectName]podLabel{}
	for _, item := range pods {
		pod := item.(*metav1.PartialObjectMetadata)
		listed[toolscache.MetaObjectToName(pod)] = l.labelOf(pod)
	}
	l.mutex.Lock()
	isFirst := l.pods == nil
	if isFirst {
		l.pods, l.values = map[toolscache.ObjectName]podLabel{}, map[controllerKey][]string{}
	}
	for pod := range l.pods {
		if _, exists := listed[pod]; !exists {
			listed[pod] = podLabel{}
		}
	}
	var changed []controllerKey
	for pod, label := range listed {
		changed = append(changed, l.store(pod, label)...)
	}
	l.mutex.Unlock()
	if !isFirst {
		l.announce(changed)
	}
}

// store returns the controllers that have gained or lost a value. The caller must hold the mutex.
func (l *podLabels) store(pod toolscache.ObjectName, label podLabel) (changed []controllerKey) {
	previous := l.pods[pod]
	if previous == label {
		return nil
	}
	if previous != (podLabel{}) {
		values := l.values[previous.controller]
		i := slices.Index(values, previous.value)
		values = slices.Delete(values, i, i+1)
		if !slices.Contains(values, previous.value) {
			changed = append(changed, previous.controller)
		}
		l.values[previous.controller] = values
		if len(values) == 0 {
			delete(l.values, previous.controller)
		}
		delete(l.pods, pod)
	}
	if label != (podLabel{}) {
		if !slices.Contains(l.values[label.controller], label.value) {
			changed = append(changed, label.controller)
		}
		l.values[label.controller] = append(l.values[label.controller], label.value)
		l.pods[pod] = label
	}
	return changed
}

func (l *podLabels) announce(controllers []controllerKey) {
	for _, controller := range controllers {
		l.changed(controller.namespace, controller.Ref)
	}
}

// podStore is the store of the reflector for pods. A pod is either a workload or belongs to one.
type podStore struct {
	*labelStore
	controlled *podLabels
}

func (s podStore) Add(item any) error {
	pod := item.(*metav1.PartialObjectMetadata)
	s.controlled.set(toolscache.MetaObjectToName(pod), s.controlled.labelOf(pod))
	return s.labelStore.Add(item)
}

func (s podStore) Update(item any) error { return s.Add(item) }

func (s podStore) Delete(item any) error {
	s.controlled.set(toolscache.MetaObjectToName(item.(*metav1.PartialObjectMetadata)), podLabel{})
	return s.labelStore.Delete(item)
}

func (s podStore) Replace(items []any, resourceVersion string) error {
	s.controlled.replace(items)
	return s.labelStore.Replace(items, resourceVersion)
}
