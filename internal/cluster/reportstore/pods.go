// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"context"
	"fmt"
	"regexp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/findings/reader"
)

// generatedPodName matches pod names with a random suffix. Unlike the names of StatefulSet pods, these names are never reused.
var generatedPodName = regexp.MustCompile(`-[bcdfghjklmnpqrstvwxz2456789]{5}$`)

// finishedPods excludes the other phases, because a field selector has no "or".
var finishedPods = fields.ParseSelectorOrDie("status.phase!=Pending,status.phase!=Running,status.phase!=Unknown")

// knownPod is what a Cluster remembers about a pod. It is zero for a pod that does not exist.
type knownPod struct {
	controller reader.Ref
	lifetime   reader.Lifetime
	exists     bool
}

func newKnownPod(pod *corev1.Pod) knownPod {
	return knownPod{controller: reader.ControllerOf(pod), lifetime: reader.LifetimeOf(pod), exists: true}
}

// PodController implements reader.Cluster.
func (c *Cluster) PodController(ctx context.Context, namespace, name string) (reader.Ref, bool, error) {
	pod, err := c.readPod(ctx, namespace, name)
	return pod.controller, pod.exists, err
}

// PodLifetime implements reader.Cluster.
func (c *Cluster) PodLifetime(ctx context.Context, namespace, name string) (reader.Lifetime, error) {
	pod, err := c.readPod(ctx, namespace, name)
	return pod.lifetime, err
}

func (c *Cluster) readPod(ctx context.Context, namespace, name string) (knownPod, error) {
	key := types.NamespacedName{Namespace: namespace, Name: name}
	if cached, isKnown := c.lookups.Get(key); isKnown {
		return cached.(knownPod), nil
	}

	var pod corev1.Pod
	err := c.live.Get(ctx, key, &pod)
	if client.IgnoreNotFound(err) != nil {
		return knownPod{}, fmt.Errorf("reading pod %s: %w", key, err)
	}

	var known knownPod
	if err == nil {
		known = newKnownPod(&pod)
	}
	if known.exists || generatedPodName.MatchString(name) { // reports can refer to hundreds of deleted pods
		c.lookups.Add(key, known, lookupTTL)
	}
	return known, nil
}

// IsPodCached reports whether PodController needs no request for a pod.
func (c *Cluster) IsPodCached(namespace, name string) bool {
	_, isKnown := c.lookups.Get(types.NamespacedName{Namespace: namespace, Name: name})
	return isKnown
}

// ForgetChangedPod drops a pod from the cache if the pod has finished since it was read, or a new pod has the name of a finished one.
func (c *Cluster) ForgetChangedPod(key types.NamespacedName, hasFinished bool) {
	cached, isKnown := c.lookups.Get(key)
	if !isKnown {
		return
	}
	if hadFinished := !cached.(knownPod).lifetime.Finished.IsZero(); hadFinished != hasFinished {
		c.lookups.Remove(key)
	}
}

// loadFinishedPods caches those of the named pods that have finished. CI can leave thousands, so they share one list.
func (c *Cluster) loadFinishedPods(ctx context.Context, namespace string, names sets.Set[string]) error {
	isWanted := func(name string) bool { return names.Has(name) && !c.IsPodCached(namespace, name) }
	if !slices.ContainsFunc(names.UnsortedList(), isWanted) {
		return nil
	}

	remember := func(pods []corev1.Pod) {
		for i := range pods {
			if pod := &pods[i]; isWanted(pod.Name) {
				c.lookups.Add(client.ObjectKeyFromObject(pod), newKnownPod(pod), lookupTTL)
			}
		}
	}
	return c.listPods(ctx, namespace, remember, client.MatchingFieldsSelector{Selector: finishedPods})
}
