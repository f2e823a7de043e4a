// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"context"
	"fmt"

	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// ListFindings returns the Findings in a namespace, or in all namespaces if namespace is empty. If reader is based on a SharingCache, the
// Findings are not copied, so the caller must not modify them. A FindingList would take more than 1 KB for each Finding.
func ListFindings(
	ctx context.Context, reader client.Reader, namespace string, options ...client.ListOption,
) ([]*candorv1alpha1.Finding, error) {
	var list candorv1alpha1.FindingList
	shared := &sharedFindings{}
	if err := reader.List(ctx, &list, append(options, client.InNamespace(namespace), client.UnsafeDisableDeepCopy, shared)...); err != nil {
		return nil, fmt.Errorf("listing Findings: %w", err)
	}
	return append(shared.items, Pointers(list.Items)...), nil
}

// Pointers returns a pointer to each item.
func Pointers[T any](items []T) []*T {
	pointers := make([]*T, len(items))
	for i := range items {
		pointers[i] = &items[i]
	}
	return pointers
}

// sharedFindings is a list option that receives the result from a SharingCache. Unlike direct access to the informer, an option passes
// through the client, which waits until the cache contains the manager's own writes.
type sharedFindings struct{ items []*candorv1alpha1.Finding }

func (*sharedFindings) ApplyToList(*client.ListOptions) {}

// SharingCache is a cache from which ListFindings and ListRules can read without copying.
type SharingCache struct {
	cache.Cache

	rules ruleSets
}

// List implements client.Reader.
func (c *SharingCache) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) (err error) {
	if len(options) > 0 {
		switch shared := options[len(options)-1].(type) {
		case *sharedFindings:
			return c.shareFindings(ctx, shared, list, options)
		case *sharedRules:
			shared.rules, err = c.rules.get(ctx, c.Cache, shared.query)
			return err
		}
	}
	return c.Cache.List(ctx, list, options...)
}

func (c *SharingCache) shareFindings(ctx context.Context, shared *sharedFindings, list client.ObjectList, options []client.ListOption) error {
	var err error
	switch o := (&client.ListOptions{}).ApplyOptions(options); {
	case o.FieldSelector != nil || o.LabelSelector != nil:
		err = c.Cache.List(ctx, list, options...)
	case o.Namespace == "":
		shared.items, err = ListCachedObjects(ctx, c.Cache, &candorv1alpha1.Finding{})
	default:
		shared.items, err = ListByInformerIndex(ctx, c.Cache, &candorv1alpha1.Finding{}, toolscache.NamespaceIndex, o.Namespace)
	}
	return err
}
