// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/tenant"
	"github.com/candor-dev/candor/internal/fleet/wording"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=tenantpolicies,verbs=get;list;watch
// +kubebuilder:rbac:groups=fleetmanagement.grafana.com,resources=tenantpolicies/status,verbs=update
// +kubebuilder:rbac:groups="",resources=namespaces,verbs=get;list;watch

// TenantPolicySyncer validates TenantPolicies and reports how many subjects and namespaces each one covers. Enforcement is handled by
// Tenancy.
type TenantPolicySyncer struct {
	// Client reads from a cache.
	Client  client.Reader
	Clock   clock.PassiveClock
	Metrics *Metrics
	// Enforced reports whether TenantPolicy enforcement is enabled.
	Enforced bool
}

// SetupTenantPolicies adds the tenantpolicy controller to the manager.
func SetupTenantPolicies(mgr manager.Manager, options controller.Options, s *TenantPolicySyncer) error {
	b := builderFor(mgr, options, "tenantpolicy", &fleetmanagementv1alpha1.TenantPolicy{}).
		WatchesMetadata(&corev1.Namespace{}, s.namespaceHandler())
	r := reconcile.AsReconciler(mgr.GetClient(), &countingReconciler[*fleetmanagementv1alpha1.TenantPolicy]{
		kind: "TenantPolicy", metrics: s.Metrics, next: &lifecycle.Reconciler[*fleetmanagementv1alpha1.TenantPolicy]{
			Client: mgr.GetClient(), Recorder: mgr.GetEventRecorder("candor"), Syncer: s,
			Condition: fleetmanagementv1alpha1.ConditionValid, Summary: fleetmanagementv1alpha1.ConditionReady, Now: s.Clock.Now,
		},
	})
	return complete(b, r, "tenantpolicy")
}

// namespaceHandler returns an event handler that enqueues each policy that starts or stops selecting a namespace.
func (s *TenantPolicySyncer) namespaceHandler() handler.Funcs {
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q requestQueue) { s.enqueue(ctx, q, nil, e.Object) },
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q requestQueue) {
			s.enqueue(ctx, q, e.ObjectOld, e.ObjectNew)
		},
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q requestQueue) { s.enqueue(ctx, q, e.Object, nil) },
	}
}

func (s *TenantPolicySyncer) enqueue(ctx context.Context, q requestQueue, before, after client.Object) {
	var list fleetmanagementv1alpha1.TenantPolicyList
	if err := s.Client.List(ctx, &list, client.UnsafeDisableDeepCopy, client.DisableReadYourWritesConsistency); err != nil {
		logf.FromContext(ctx).Error(err, "Failed to list the TenantPolicies for a namespace")
		return
	}
	for i := range list.Items {
		policy, _ := tenant.Compile(&list.Items[i])
		selects := func(o client.Object) bool { return o != nil && policy.AppliesIn(o.GetLabels()) }
		if selects(before) != selects(after) {
			q.AddAfter(reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&list.Items[i])}, matchDelay)
		}
	}
}

// Sync implements lifecycle.Syncer.
func (s *TenantPolicySyncer) Sync(ctx context.Context, p *fleetmanagementv1alpha1.TenantPolicy) (lifecycle.SyncResult, error) {
	namespaces, err := listNamespaces(ctx, s.Client)
	if err != nil {
		return lifecycle.SyncResult{}, wrapReadError("listing the namespaces", err)
	}
	policy, err := tenant.Compile(p)
	matched := 0
	for i := range namespaces {
		if policy.AppliesIn(namespaces[i].Labels) {
			matched++
		}
	}
	p.Status.BoundSubjectCount = int32(len(p.Spec.Subjects)) //nolint:gosec // the CRD allows at most 1,000 subjects
	p.Status.MatchedNamespaces = int32(matched)              //nolint:gosec // a cluster has fewer than 2^31 objects
	if err != nil {
		return lifecycle.SyncResult{}, &fault.Fault{
			Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonParseError,
			Err: fmt.Errorf("the policy is invalid, so Candor will reject all requests from its subjects: %w", err),
		}
	}
	reason := fleetmanagementv1alpha1.ReasonValid
	if !s.Enforced {
		reason = fleetmanagementv1alpha1.ReasonNotEnforced
	}
	return lifecycle.SyncResult{Reason: reason, Message: s.formatMessage(p, matched)}, nil
}

func (s *TenantPolicySyncer) formatMessage(p *fleetmanagementv1alpha1.TenantPolicy, matched int) string {
	message := fmt.Sprintf("Applies to %s in %s", wording.Count(len(p.Spec.Subjects), "subject"), wording.Count(matched, "namespace"))
	if matched == 0 {
		message += " (spec.namespaceSelector matches no namespace)"
	}
	switch {
	case !s.Enforced:
		return message + ", but has no effect because --enable-tenant-policy-enforcement is false."
	case p.Spec.NamespaceSelector == nil:
		return message + ". Without spec.namespaceSelector, the policy does not apply to existing resources."
	default:
		return message + ", and to all existing resources there."
	}
}
