// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/candor-dev/candor/internal/findings/reader"
)

// sharedListTTL is how long the workloads of a namespace share one list of its containers.
const sharedListTTL = 2 * time.Minute

// sharedListKey is a namespace as a key in Cluster.lookups.
type sharedListKey string

// StartedContainers returns the containers that may belong to a workload, as they were at some time within maxAge. If maxAge allows it, one
// list serves the whole namespace. The caller must not modify the result.
func (c *Cluster) StartedContainers(
	ctx context.Context, namespace string, workload reader.Ref, maxAge time.Duration,
) ([]reader.StartedContainer, error) {
	var started []reader.StartedContainer
	add := func(pods []corev1.Pod) { started = append(started, reader.StartedContainers(pods)...) }
	if maxAge <= sharedListTTL {
		err := c.VisitPods(ctx, namespace, workload, add)
		return started, err
	}
	shared, err, _ := c.sharedLists.Do(namespace, func() (any, error) {
		key := sharedListKey(namespace)
		if cached, isKnown := c.lookups.Get(key); isKnown {
			return cached, nil
		}
		if err := c.listPods(ctx, namespace, add); err != nil {
			return nil, err
		}
		c.lookups.Add(key, started, sharedListTTL)
		time.AfterFunc(sharedListTTL, func() { c.lookups.Remove(key) }) // the cache frees an expired entry only when it is read
		return started, nil
	})
	if err != nil {
		return nil, err
	}
	return shared.([]reader.StartedContainer), nil
}
