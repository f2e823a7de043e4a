// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"context"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/findings"
)

// workloadsKey is the context's key for a *sync.Map from workloadIDs to workloads.
type workloadsKey struct{}

type workloadID struct {
	kind schema.GroupVersionKind
	key  client.ObjectKey
}

// RememberWorkloads returns a context for one reconciliation, in which GetLive reads each workload only once. Whole workloads are too
// large for the manager's cache, and several steps need different parts of the same one.
func RememberWorkloads(ctx context.Context) context.Context {
	return context.WithValue(ctx, workloadsKey{}, &sync.Map{})
}

// GetLive reads a resource from the API server, unless it is an unstructured workload that the context remembers.
func GetLive(ctx context.Context, api client.Reader, key client.ObjectKey, object client.Object) error {
	remembered, remembers := ctx.Value(workloadsKey{}).(*sync.Map)
	workload, isUnstructured := object.(*unstructured.Unstructured)
	kind := object.GetObjectKind().GroupVersionKind()
	if !remembers || !isUnstructured || findings.WorkloadKinds[kind.Kind] != kind {
		return api.Get(ctx, key, object)
	}

	id := workloadID{kind, key}
	if known, isKnown := remembered.Load(id); isKnown {
		known.(*unstructured.Unstructured).DeepCopyInto(workload)
		return nil
	}

	if err := api.Get(ctx, key, workload); err != nil {
		return err
	}
	remembered.Store(id, workload.DeepCopy())
	return nil
}
