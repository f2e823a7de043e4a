// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package reportstore

import (
	"context"
	"errors"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	toolscache "k8s.io/client-go/tools/cache"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/cluster"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pool"
	"github.com/candor-dev/candor/internal/formats/sparse"
	"github.com/candor-dev/candor/internal/watch/listwatch"
)

// resyncPeriod is the same as that of the manager's cache.
const resyncPeriod = 10 * time.Hour

// NewInformer returns an informer that stores the reports of one type in the Pool. It avoids API discovery, because discovery can still
// list a kind after its CRD has been deleted. onError is called whenever a list or watch request fails.
func (p *Providers) NewInformer(
	c cluster.Cluster, reportType findings.ReportType, onChange func(ReportChange), onError func(error),
) (toolscache.SharedIndexInformer, error) {
	resource, _ := meta.UnsafeGuessKindToResource(reportType.Kind)
	decode := listwatch.Unstructured(reportType.Kind, reportType.Fields, func(f sparse.Fields) { p.Pool.SkipKnownLists(reportType, f) })
	source, err := listwatch.New(c.GetConfig(), c.GetHTTPClient(), resource, decode, func(o any) (any, error) {
		return p.Pool.Add(reportType, o.(*unstructured.Unstructured)), nil
	})
	if err != nil {
		return nil, err
	}
	informer := source.Informer(nil, nil, resyncPeriod, ReportIndexers()) // without an example object, the informer accepts any type
	_, err = informer.AddEventHandler(toolscache.ResourceEventHandlerDetailedFuncs{
		AddFunc: func(added any, isInitial bool) {
			onChange(ReportChange{New: added.(*pool.Report), IsInitial: isInitial})
		},
		UpdateFunc: func(old, updated any) { onChange(ReportChange{Old: old.(*pool.Report), New: updated.(*pool.Report)}) },
		DeleteFunc: func(deleted any) {
			report := unwrapTombstone(deleted).(*pool.Report)
			p.Pool.Release(report)
			onChange(ReportChange{Old: report})
		},
	})
	return informer, errors.Join(err, informer.SetWatchErrorHandlerWithContext(func(ctx context.Context, r *toolscache.Reflector, err error) {
		onError(err)
		toolscache.DefaultWatchErrorHandler(ctx, r, err)
	}))
}

func unwrapTombstone(deleted any) any {
	if tombstone, ok := deleted.(toolscache.DeletedFinalStateUnknown); ok {
		return tombstone.Obj
	}
	return deleted
}

// CountOldRevisions counts the cached ReplicaSets and ReplicationControllers without replicas against the Pool's limit.
func (p *Providers) CountOldRevisions(ctx context.Context, c ctrlcache.Cache) error {
	count := func(o any) int {
		if o.(*CachedObject).Object.HasReplicas {
			return 0
		}
		return 1
	}
	for _, kind := range []string{"ReplicaSet", "ReplicationController"} {
		informer, err := c.GetInformer(ctx, ObjectType(kind), ctrlcache.BlockUntilSynced(false))
		if err == nil {
			_, err = informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
				AddFunc:    func(added any) { p.Pool.CountRevisions(count(added)) },
				UpdateFunc: func(old, updated any) { p.Pool.CountRevisions(count(updated) - count(old)) },
				DeleteFunc: func(deleted any) { p.Pool.CountRevisions(-count(unwrapTombstone(deleted))) },
			})
		}
		if err != nil {
			return fmt.Errorf("watching %ss: %w", kind, err)
		}
	}
	return nil
}
