// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/source"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/notify"
)

// +kubebuilder:rbac:groups=candor.dev,resources=imageupdates/status,verbs=patch

// listUpdates returns the ImageUpdates that p governs, with the deliveries that are not recorded yet.
func (r *Reconciler) listUpdates(
	ctx context.Context, p *storedPolicy, sink string, all policy.Set, m *sinkMemory,
) ([]candorv1alpha1.ImageUpdate, error) {
	if provider.ScannerAmong(p.Spec.Providers) == "" {
		return nil, nil
	}
	var list candorv1alpha1.ImageUpdateList
	if err := r.Client.List(ctx, &list, client.InNamespace(p.Namespace), client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("listing ImageUpdates: %w", err)
	}
	governs := p.namespaceFilter(all)
	updates := slices.DeleteFunc(list.Items, func(u candorv1alpha1.ImageUpdate) bool {
		return !governs(u.Namespace) || !slices.Contains(p.Spec.Providers, imageupdate.ProviderOf(&u))
	})

	for i := range updates {
		if delivered, isUnrecorded := m.updates[updates[i].UID]; isUnrecorded {
			updates[i].Status.NotifiedDigests = map[string]string{notify.StateKey(&p.SignalPolicy, sink): notify.DeliveryKey(delivered)}
		}
	}
	return updates, nil
}

// recordUpdates stores m's delivered proposals in the ImageUpdates. Later calls retry those that it cannot store.
func (r *Reconciler) recordUpdates(ctx context.Context, target notify.Target, m *sinkMemory) error {
	for uid, update := range m.updates {
		digests := map[string]string{notify.StateKey(target.Policy, target.Sink.Name): notify.DeliveryKey(update)}
		patch, err := json.Marshal(map[string]any{"status": map[string]any{"notifiedDigests": digests}})
		if err == nil {
			u := &candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: update.Namespace, Name: update.Name}}
			err = r.Client.Status().Patch(ctx, u, client.RawPatch(types.MergePatchType, patch)) //nolint:forbidigo // the notification controller owns this field
		}
		if client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("recording the notification for ImageUpdate %s/%s: %w", update.Namespace, update.Name, err)
		}
		delete(m.updates, uid)
	}
	return nil
}

// watchUpdates returns a source that enqueues the sinks of one kind of policy when a change to an ImageUpdate can make a message due.
func (r *Reconciler) watchUpdates(mgr manager.Manager, isCluster bool) source.TypedSource[SinkKey] {
	enqueue := func(ctx context.Context, before, after *candorv1alpha1.ImageUpdate, queue sinkQueue) {
		if !notify.MayCauseMessage(before, after, r.Clock.Now()) {
			return
		}

		delay := r.GroupingDelay
		if notify.HasNewRevert(before, after) {
			delay = 0
		}

		// A deleted namespace has no labels that could select a ClusterSignalPolicy, so a sink's own alarms count too.
		policies := cache.LoadCachedPolicies(ctx, r.Client, before.Namespace)
		governing := policies.For(findings.Identity{Provider: imageupdate.ProviderOf(before), Namespace: before.Namespace})
		withAlarms := slices.DeleteFunc(policies.All(), func(p candorv1alpha1.SignalPolicy) bool {
			return !slices.ContainsFunc(p.Status.Sinks, func(s candorv1alpha1.SinkStatus) bool { return len(s.Alarms) > 0 })
		})

		for _, p := range slices.Concat(governing, withAlarms) {
			for _, sink := range notify.SinksOf(&p) {
				if policy.IsCluster(&p) == isCluster {
					queue.AddAfter(SinkKey{p.Namespace, p.Name, sink.Name}, delay)
				}
			}
		}
	}

	return source.TypedKind(mgr.GetCache(), &candorv1alpha1.ImageUpdate{}, handler.TypedFuncs[*candorv1alpha1.ImageUpdate, SinkKey]{
		UpdateFunc: func(ctx context.Context, e event.TypedUpdateEvent[*candorv1alpha1.ImageUpdate], queue sinkQueue) {
			enqueue(ctx, e.ObjectOld, e.ObjectNew, queue)
		},
		DeleteFunc: func(ctx context.Context, e event.TypedDeleteEvent[*candorv1alpha1.ImageUpdate], queue sinkQueue) {
			enqueue(ctx, e.Object, &candorv1alpha1.ImageUpdate{}, queue)
		},
	})
}
