// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/gitops"
)

// readVetoes sets c.vetoes, if another pull request concerns the image.
func (c *check) readVetoes(ctx context.Context) error {
	if !slices.ContainsFunc(c.record.Others, func(o gitops.Other) bool { return o.Version != "" }) {
		return nil
	}
	var list candorv1alpha1.ImageUpdateList
	if err := c.Client.List(ctx, &list, client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("listing ImageUpdates: %w", err)
	}
	c.vetoes = gitops.ListVetoes(c.update, list.Items, c.Clock.Now())
	return nil
}

// enqueueGroup enqueues the ImageUpdates for the other images in a pull request to which an objection has changed.
func (r *Reconciler) enqueueGroup(ctx context.Context, e event.UpdateEvent, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) {
	changed := gitops.ListChangedVetoes(e.ObjectOld.(*candorv1alpha1.ImageUpdate), e.ObjectNew.(*candorv1alpha1.ImageUpdate))
	if len(changed) == 0 {
		return
	}
	hasChanged := func(o gitops.Other) bool { return slices.Contains(changed, o.URL) }
	var list candorv1alpha1.ImageUpdateList
	_ = r.Client.List(ctx, &list, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency) // reading the cache does not fail
	for i := range list.Items {
		pr := list.Items[i].Status.PullRequest
		if pr != nil && slices.ContainsFunc(pr.Others, hasChanged) {
			queue.Add(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&list.Items[i])})
		}
	}
}
