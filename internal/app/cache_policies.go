// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/watch/listwatch"
)

// policyGuard is a cache that fails closed if the spec of a policy cannot be decoded. Omitting such a policy would lift its restrictions.
// Instead, the informer holds the decodable part, and reads that depend on the policy return an error.
type policyGuard struct {
	cache.Cache

	// faults maps a specVersion to its error. Entries are never removed, because an informer may still hold the version.
	faults    sync.Map
	hasFaults atomic.Bool
}

type specVersion struct {
	uid        types.UID
	generation int64
}

// record implements listwatch.Source.Keep. A policy with an undecodable status stays in force, and its controller rewrites the status.
func (g *policyGuard) record(e *listwatch.UndecodableError) {
	if !e.IsStatusOnly() {
		g.faults.Store(specVersion{e.Object.GetUID(), e.Object.GetGeneration()}, e.Error())
		g.hasFaults.Store(true)
	}
}

func (g *policyGuard) check(object client.Object) error {
	if message, found := g.faults.Load(specVersion{object.GetUID(), object.GetGeneration()}); found {
		return errors.New(message.(string))
	}
	return nil
}

// Get implements client.Reader.
func (g *policyGuard) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	if err := g.Cache.Get(ctx, key, object, options...); err != nil || !g.hasFaults.Load() {
		return err
	}
	return g.check(object)
}

// List implements client.Reader. A namespaced policy fails only the lists of its own namespace, so that it does not affect other teams.
func (g *policyGuard) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	if err := g.Cache.List(ctx, list, options...); err != nil || !g.hasFaults.Load() {
		return err
	}
	namespace := (&client.ListOptions{}).ApplyOptions(options).Namespace
	return meta.EachListItem(list, func(item runtime.Object) error {
		if object, ok := item.(client.Object); ok && object.GetNamespace() == namespace {
			return g.check(object)
		}
		return nil
	})
}
