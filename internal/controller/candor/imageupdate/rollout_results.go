// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	ctrlcache "sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// indexResult indexes ImageUpdates by the digests in their rollouts and their rollout.Results. Most have none.
const indexResult = "result"

// indexCandidate indexes ImageUpdates by the digests that their candidates would deploy.
const indexCandidate = "candidate"

func candidateKeys(u *candorv1alpha1.ImageUpdate) []string {
	digests := sets.New[string]()
	for i := range u.Status.Candidates {
		digests.Insert(rollout.ListDigests(u, &u.Status.Candidates[i])...)
	}
	if offer := u.Status.Offer(); offer != nil {
		digests.Insert(rollout.ListDigests(u, offer)...)
	}
	return digests.UnsortedList()
}

func resultKeys(u *candorv1alpha1.ImageUpdate) []string {
	digests := sets.New[string]()
	for _, result := range rollout.ListResults(u) {
		digests.Insert(result.Digest)
	}
	for _, r := range u.Status.Rollouts {
		digests.Insert(r.Digest)
	}
	return digests.UnsortedList()
}

// witnesses passes the results of rollouts between ImageUpdates.
type witnesses struct {
	cached ctrlcache.Cache
}

// joinedTo returns a function that reports whether a namespace learns from another one. It reads the policies only if it must.
func (w witnesses) joinedTo(ctx context.Context, namespace string) func(other string) bool {
	loadFilter := sync.OnceValue(func() func(string) bool {
		return cache.LoadCachedPolicies(ctx, w.cached, metav1.NamespaceAll).JoinedTo(namespace)
	})
	return func(other string) bool { return other == namespace || loadFilter()(other) }
}

// apply gives u's candidates their rolloutResult.
func (w witnesses) apply(ctx context.Context, u *candorv1alpha1.ImageUpdate, now time.Time) error {
	var others []*candorv1alpha1.ImageUpdate
	for _, digest := range candidateKeys(u) {
		updates, err := cache.ListByInformerIndex(ctx, w.cached, &candorv1alpha1.ImageUpdate{}, indexResult, digest)
		if err != nil {
			return fmt.Errorf("listing the ImageUpdates that have deployed an image: %w", err)
		}
		others = append(others, updates...)
	}

	learnsFrom := w.joinedTo(ctx, u.Namespace)
	rollout.ApplyResults(u, slices.DeleteFunc(others, func(other *candorv1alpha1.ImageUpdate) bool { return !learnsFrom(other.Namespace) }), now)
	return nil
}

// listReaders returns the other ImageUpdates that have a candidate about which o has a result.
func (w witnesses) listReaders(ctx context.Context, o client.Object) []reconcile.Request {
	witness := o.(*candorv1alpha1.ImageUpdate)
	results := rollout.ListResults(witness)
	teaches := w.joinedTo(ctx, witness.Namespace)

	var requests []reconcile.Request
	for _, digest := range resultKeys(witness) {
		updates, _ := cache.ListByInformerIndex(ctx, w.cached, &candorv1alpha1.ImageUpdate{}, indexCandidate, digest) // reading the cache does not fail
		for _, u := range updates {
			if u.UID != witness.UID && len(u.Spec.Containers) > 0 && rollout.Cites(u, results) && teaches(u.Namespace) {
				requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(u)})
			}
		}
	}
	return requests
}

// resultsChanged skips the creation of an ImageUpdate, which has no status then. At the start, all are reconciled anyway.
var resultsChanged = predicate.Funcs{
	CreateFunc: func(event.CreateEvent) bool { return false },
	UpdateFunc: func(e event.UpdateEvent) bool {
		before, after := e.ObjectOld.(*candorv1alpha1.ImageUpdate), e.ObjectNew.(*candorv1alpha1.ImageUpdate)
		return !slices.EqualFunc(rollout.ListResults(before), rollout.ListResults(after), rollout.Result.Equal)
	},
}
