// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package cache

import (
	"context"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/suppression"
)

// ruleQuery holds everything besides the resources that the rules of one kind depend on.
type ruleQuery struct {
	kind, namespace string
	maxAge          time.Duration
	// ignoredProviders is a space-separated list.
	ignoredProviders string
}

// sharedRules is a list option that receives the rules from a SharingCache, as sharedFindings does for Findings.
type sharedRules struct {
	query ruleQuery
	rules *suppression.Rules
}

func (*sharedRules) ApplyToList(*client.ListOptions) {}

// ruleTypes has an empty resource and an empty list for each kind. Every reconciliation asks for rules, so the resources are shared.
var ruleTypes = map[string]struct {
	object client.Object
	list   client.ObjectList
}{
	suppression.KindSuppression:        {&candorv1alpha1.Suppression{}, &candorv1alpha1.SuppressionList{}},
	suppression.KindClusterSuppression: {&candorv1alpha1.ClusterSuppression{}, &candorv1alpha1.ClusterSuppressionList{}},
	suppression.KindVEXSource:          {&candorv1alpha1.VEXSource{}, &candorv1alpha1.VEXSourceList{}},
}

// run returns the rules. If reader is based on a SharingCache, they are sorted and indexed only once until a resource of the kind changes.
func (q ruleQuery) run(ctx context.Context, reader client.Reader, options ...client.ListOption) (suppression.Rules, error) {
	list := ruleTypes[q.kind].list.DeepCopyObject().(client.ObjectList)
	shared := &sharedRules{query: q}
	if err := reader.List(ctx, list, append(options, client.InNamespace(q.namespace), shared)...); err != nil {
		return suppression.Rules{}, err
	}
	if shared.rules != nil {
		return *shared.rules, nil
	}

	var items []any
	err := meta.EachListItem(list, func(item runtime.Object) error {
		items = append(items, item)
		return nil
	})
	return q.build(items), err
}

func (q ruleQuery) build(items []any) suppression.Rules {
	list, ignored := make([]suppression.Rule, len(items)), strings.Fields(q.ignoredProviders)
	for i, item := range items {
		list[i] = suppression.RuleOf(item.(client.Object), q.maxAge)
		list[i].IgnoredProviders = ignored
	}
	return suppression.RulesOf(list...)
}

// ruleSets keeps the results of ruleQueries.
type ruleSets struct {
	mu     sync.Mutex
	byKind map[string]versionedRules
}

type versionedRules struct {
	version string
	results map[ruleQuery]*suppression.Rules
}

// get compares the version of the informer's store. An event handler could not discard the results in time, because another controller
// can receive the same event first.
func (s *ruleSets) get(ctx context.Context, c cache.Cache, q ruleQuery) (*suppression.Rules, error) {
	store, err := GetIndexer(ctx, c, ruleTypes[q.kind].object)
	if err != nil {
		return nil, err
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if s.byKind == nil {
		s.byKind = map[string]versionedRules{}
	}
	// The version is read before the items, so a result is never older than its version. It is empty if client-go does not track it.
	if version := store.LastStoreSyncResourceVersion(); version == "" || version != s.byKind[q.kind].version {
		s.byKind[q.kind] = versionedRules{version, map[ruleQuery]*suppression.Rules{}}
	}
	results := s.byKind[q.kind].results
	if results[q] != nil {
		return results[q], nil
	}

	var items []any
	if q.namespace == "" {
		items = store.List()
	} else if items, err = store.ByIndex(toolscache.NamespaceIndex, q.namespace); err != nil {
		return nil, err
	}
	results[q] = new(q.build(items))
	return results[q], nil
}
