// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/findings/validation"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// +kubebuilder:rbac:groups=candor.dev,resources=clustersuppressions/status,verbs=update

// ClusterSuppressionReconciler is like SuppressionReconciler for ClusterSuppressions.
type ClusterSuppressionReconciler struct {
	Client client.Client
	Clock  clock.PassiveClock
}

// Sync implements lifecycle.Syncer.
func (r *ClusterSuppressionReconciler) Sync(ctx context.Context, s *candorv1alpha1.ClusterSuppression) (lifecycle.SyncResult, error) {
	result, err := syncSuppression(ctx, r.Client, s, &s.Status, nil, r.Clock.Now())
	s.Status.RecentReasons = suppression.NextRecentReasons(s.Status.RecentReasons, s.Spec.Reason)
	if problems := validation.NamespaceSelector(s.Spec.NamespaceSelector); len(problems) > 0 {
		result.Status, result.Reason, result.Message = metav1.ConditionFalse, candorv1alpha1.ReasonInvalidSelector, problems[0].Error()
	}
	// Events about cluster-scoped resources are stored in the default namespace, whose users must not learn about other namespaces.
	result.Silent = true
	return result, err
}

// SetupWithManager registers the clustersuppression controller.
func (r *ClusterSuppressionReconciler) SetupWithManager(mgr manager.Manager, options controller.Options) error {
	all := handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, _ client.Object) []reconcile.Request {
		return lifecycle.Requests(ctx, r.Client, &candorv1alpha1.ClusterSuppressionList{})
	})
	specChanged := builder.WithPredicates(predicate.GenerationChangedPredicate{})
	b := lifecycle.BuilderFor(mgr, options, "clustersuppression", &candorv1alpha1.ClusterSuppression{},
		predicate.AnnotationChangedPredicate{}).
		Watches(&candorv1alpha1.Finding{}, lifecycle.EnqueueAfter(cache.CountDelay, r.requestsForFinding),
			builder.WithPredicates(cache.AfterInitialList, predicate.GenerationChangedPredicate{})).
		Watches(&candorv1alpha1.OperatingPolicy{}, all, specChanged).
		Watches(cache.NamespaceType(), all, builder.WithPredicates(cache.NamespaceRelabeled))
	return lifecycle.CompleteWithCondition(b, mgr, r.Clock, r, candorv1alpha1.ConditionReady)
}

// requestsForFinding returns a request for each ClusterSuppression that may match the Finding or any of its entries.
func (r *ClusterSuppressionReconciler) requestsForFinding(ctx context.Context, o client.Object) []reconcile.Request {
	return cache.RequestsForRules(ctx, r.Client, o.(*candorv1alpha1.Finding), suppression.KindClusterSuppression)
}
