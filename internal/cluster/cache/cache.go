// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package cache reads Findings, policies and rules from the manager's cache, and keeps the cached objects small.
package cache

import (
	"context"
	"fmt"
	"hash/maphash"
	"strconv"

	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/explanation"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

// Indexes on the manager's cache. Each distinct key takes almost 1 KB, so avoid indexes with one key per Finding.
const (
	// IndexSuppressedBy indexes Findings by the rules that hide some of their entries, and by unnamedRules.
	IndexSuppressedBy = "suppressedBy"
	// IndexExplanation indexes Findings by the name of their Explanation.
	IndexExplanation = "explanation"
	// IndexReceiverPolicy indexes the webhook provider's Findings by the name of the SignalPolicy that received the signal.
	IndexReceiverPolicy = "receiverPolicy"
	// IndexExploited has a single key, "true", which selects the Findings with known exploits.
	IndexExploited = "exploited"
	// IndexUnmigrated has a single key, "true", which selects the Findings whose status is still in the format of an earlier version.
	IndexUnmigrated = "unmigrated"
	// IndexAttempted has a single key, "true", which selects the Explanations with at least one attempt. Other Explanations do not count
	// towards a budget.
	IndexAttempted = "attempted"
	// IndexWorkload indexes Findings and ImageUpdates by the BucketKey of their workloads.
	IndexWorkload = "workload"
)

// unnamedRules is the key in IndexSuppressedBy for the Findings that lack room to name all of their rules.
const unnamedRules = "*"

var bucketSeed = maphash.MakeSeed()

// BucketKey returns one of 1,024 index keys for a resource. A key for each resource would need ten times as much memory. The caller must
// filter the objects that it finds under the key.
func BucketKey(namespace, name string) string {
	return strconv.Itoa(int(maphash.Comparable(bucketSeed, [2]string{namespace, name}) % 1024))
}

// AddIndexes adds the indexes on Findings and Explanations.
func AddIndexes(ctx context.Context, c cache.Cache) error {
	add := func(object client.Object, name string, keys client.IndexerFunc) error {
		if err := c.IndexField(ctx, object, name, keys); err != nil {
			return fmt.Errorf("indexing %T by %s: %w", object, name, err)
		}
		return nil
	}
	if err := AddInformerIndex(ctx, c, &candorv1alpha1.Finding{}, IndexWorkload, func(f *candorv1alpha1.Finding) []string {
		return []string{BucketKey(f.Namespace, f.Spec.Source.Name)}
	}); err != nil {
		return fmt.Errorf("indexing Findings by workload: %w", err)
	}
	for name, keys := range map[string]func(*candorv1alpha1.Finding) []string{
		IndexSuppressedBy: func(f *candorv1alpha1.Finding) []string {
			hiding := history.HidingOf(f)
			if len(hiding.UnattributedIDs) > 0 {
				return append(hiding.References, unnamedRules)
			}
			return hiding.References
		},
		IndexExplanation: func(f *candorv1alpha1.Finding) []string {
			if f.Status.Explanation == nil {
				return nil
			}
			return []string{f.Status.Explanation.Name}
		},
		IndexExploited:  func(f *candorv1alpha1.Finding) []string { return boolIndexKeys(exploits.LatestDate(f) != "") },
		IndexUnmigrated: func(f *candorv1alpha1.Finding) []string { return boolIndexKeys(f.Status.FirstSeen != nil) },
		IndexReceiverPolicy: func(f *candorv1alpha1.Finding) []string {
			if name := findings.IdentityOf(f).Policy(); name != "" {
				return []string{name}
			}
			return nil
		},
	} {
		if err := add(&candorv1alpha1.Finding{}, name, func(o client.Object) []string { return keys(o.(*candorv1alpha1.Finding)) }); err != nil {
			return err
		}
	}
	return add(&candorv1alpha1.Explanation{}, IndexAttempted, func(o client.Object) []string {
		return boolIndexKeys(len(o.(*candorv1alpha1.Explanation).Status.Attempts) > 0)
	})
}

// AddInformerIndex adds an index for use with ListByInformerIndex. Keys must include the namespace. IndexField would use twice as much
// memory, because it stores every key both with and without the namespace.
func AddInformerIndex[T client.Object](ctx context.Context, c cache.Cache, object T, index string, keys func(T) []string) error {
	informer, err := c.GetInformer(ctx, object, cache.BlockUntilSynced(false))
	if err != nil {
		return err
	}
	return informer.AddIndexers(toolscache.Indexers{index: func(o any) ([]string, error) { return keys(o.(T)), nil }})
}

// ListByInformerIndex returns the cached objects that have the given key in an informer index. The caller must not modify them.
func ListByInformerIndex[T client.Object](ctx context.Context, c cache.Cache, object T, index, key string) ([]T, error) {
	return ListByIndex[T](ctx, c, object, index, key)
}

// ListByIndex is like ListByInformerIndex for an informer whose items have another type than object.
func ListByIndex[T client.Object](ctx context.Context, c cache.Cache, object client.Object, index, key string) ([]T, error) {
	indexer, err := GetIndexer(ctx, c, object)
	if err != nil {
		return nil, err
	}
	items, err := indexer.ByIndex(index, key)
	return AsObjects[T](items), err
}

// ListCachedObjects returns all cached objects of a kind. The caller must not modify them. Client.List would copy the objects, and the
// copies would take several megabytes in a large cluster.
func ListCachedObjects[T client.Object](ctx context.Context, c cache.Cache, object T) ([]T, error) {
	indexer, err := GetIndexer(ctx, c, object)
	if err != nil {
		return nil, err
	}
	return AsObjects[T](indexer.List()), nil
}

// GetIndexer returns the store of the informer for object's kind.
func GetIndexer(ctx context.Context, c cache.Cache, object client.Object) (toolscache.Indexer, error) {
	informer, err := c.GetInformer(ctx, object)
	if err != nil {
		return nil, err
	}
	shared, ok := informer.(toolscache.SharedIndexInformer)
	if !ok || !shared.HasSynced() {
		return nil, fmt.Errorf("the cache for %T is not available", object)
	}
	return shared.GetIndexer(), nil
}

// AsObjects converts the items of an informer's store.
func AsObjects[T client.Object](items []any) []T {
	objects := make([]T, len(items))
	for i, item := range items {
		objects[i] = item.(T)
	}
	return objects
}

func boolIndexKeys(condition bool) []string {
	if condition {
		return []string{"true"}
	}
	return nil
}

// TransformFinding shrinks a Finding before it is cached. It replaces the entries in evidence.top with a single placeholder that contains a
// hash of the entries. The hash is enough to detect changes. It also drops the history's IDs and most of its exceptions, and shares equal
// content between Findings.
func TransformFinding(object any) (any, error) {
	f, ok := object.(*candorv1alpha1.Finding)
	if !ok {
		return object, nil
	}
	f.ManagedFields = nil
	upgrade.Shrink(f.Spec.UpgradePlan)
	if h := f.Spec.History; h != nil {
		h.Exceptions = append(history.ShrinkExceptions(f), history.ListStatementReasons(h)...)
		h.Open, h.Closed = nil, nil
	}
	if f.Spec.Tracking.InstalledPackages != "" {
		f.Spec.Tracking.InstalledPackages = "-" // without a placeholder, a patch could remove all of spec.tracking
	}
	if evidence := f.Spec.Evidence; evidence != nil {
		evidence.Top = findings.TopPlaceholder(evidence.Top)
		evidence.Urgent = urgency.ShrinkList(evidence.Urgent)
	}
	shareContent(f)
	return f, nil
}

// TransformExplanation shrinks an Explanation before it is cached. It drops spec.request and keeps only the request's size. The explanation
// controller still gets the full request, because the API server returns the whole Explanation after a status update.
func TransformExplanation(object any) (any, error) {
	if e, ok := object.(*candorv1alpha1.Explanation); ok {
		e.ManagedFields = nil
		explanation.OmitRequest(e)
		explanation.OmitBackup(e)
	}
	return object, nil
}
