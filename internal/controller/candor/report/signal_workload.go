// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/types"
	lru "k8s.io/apimachinery/pkg/util/cache"

	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/findings/reader"
	"github.com/candor-dev/candor/internal/findings/receiver"
)

const (
	// missingPodTTL is short, because a new pod can have the name of a missing one.
	missingPodTTL  = 10 * time.Second
	maxMissingPods = 1024
)

// findWorkload returns the workload that a signal is about. It calls allow before it requests a pod from the API server.
func (r *SignalReceiver) findWorkload(ctx context.Context, namespace string, object reader.Ref, allow func() bool) (reader.Ref, error) {
	r.initMissingPods.Do(func() { r.missingPods = lru.NewLRUExpireCacheWithClock(maxMissingPods, r.Clock) })
	resolver := reader.Reader{Cluster: limitedCluster{r.Cluster, r.missingPods, allow}}
	workload, exists, err := resolver.Resolve(ctx, namespace, object)
	switch {
	case err != nil || exists:
		return workload, err
	case object.Kind == reader.PodKind:
		return resolver.ResolveDeletedPod(ctx, namespace, object.Name)
	default:
		return object, nil
	}
}

// limitedCluster counts the requests for pods towards the receiver's rate, and makes none for a repeated signal.
type limitedCluster struct {
	*reportstore.Cluster
	missingPods *lru.LRUExpireCache
	allow       func() bool
}

// PodController implements reader.Cluster.
func (c limitedCluster) PodController(ctx context.Context, namespace, name string) (reader.Ref, bool, error) {
	key := types.NamespacedName{Namespace: namespace, Name: name}
	if _, isMissing := c.missingPods.Get(key); isMissing {
		return reader.Ref{}, false, nil
	}
	if !c.IsPodCached(namespace, name) && !c.allow() {
		return reader.Ref{}, false, receiver.ErrRateLimited
	}
	controller, exists, err := c.Cluster.PodController(ctx, namespace, name)
	if err == nil && !exists {
		c.missingPods.Add(key, nil, missingPodTTL)
	}
	return controller, exists, err
}
