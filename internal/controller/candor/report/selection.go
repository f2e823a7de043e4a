// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/watch/crdgate"
)

// SelectionReconciler keeps each provider's gate idle while no policy selects the provider.
type SelectionReconciler struct {
	Client client.Reader
	// Gates maps the name of each provider to its gate. The gates must initially be idle.
	Gates map[string]*crdgate.Gate
}

// Reconcile updates all gates.
func (r SelectionReconciler) Reconcile(ctx context.Context, _ reconcile.Request) (reconcile.Result, error) {
	policies, err := cache.LoadPolicies(ctx, r.Client, metav1.NamespaceAll, client.DisableReadYourWritesConsistency)
	if err != nil {
		return reconcile.Result{}, err
	}
	all := policies.All()
	for provider, gate := range r.Gates {
		_, isSelected := policy.FilterFor(all, provider)
		gate.SetIdle(!isSelected)
	}
	return reconcile.Result{}, nil
}

// SetupWithManager registers the report-selection controller.
func (r SelectionReconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	enqueue := handler.EnqueueRequestsFromMapFunc(func(context.Context, client.Object) []reconcile.Request { return []reconcile.Request{{}} })
	return builder.ControllerManagedBy(mgr).Named("report-selection").WithOptions(options).
		Watches(&candorv1alpha1.SignalPolicy{}, enqueue).Watches(&candorv1alpha1.ClusterSignalPolicy{}, enqueue).
		WithEventFilter(predicate.GenerationChangedPredicate{}).Complete(r)
}
