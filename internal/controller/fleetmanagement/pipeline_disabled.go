// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle"
)

// SetupDisabledPipelines takes the place of SetupPipelines, and only reports in each Pipeline's Ready condition that the controller is
// disabled. GitOps tools do not show the webhook's warning.
func SetupDisabledPipelines(mgr manager.Manager, options controller.Options, c clock.PassiveClock) error {
	r := &disabledPipelineReconciler{client: mgr.GetClient(), clock: c}
	return complete(builderFor(mgr, options, "pipeline", &fleetmanagementv1alpha1.Pipeline{}), reconcile.AsReconciler(r.client, r), "pipeline")
}

// disabledPipelineReconciler is no lifecycle.Syncer, because status.observedGeneration would then claim that the spec has been applied.
type disabledPipelineReconciler struct {
	client client.Client
	clock  clock.PassiveClock
}

// Reconcile implements reconcile.ObjectReconciler.
func (r *disabledPipelineReconciler) Reconcile(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) (reconcile.Result, error) {
	if wasMirror(p) { // the reason prevents an accidental adoption
		return reconcile.Result{}, nil
	}
	err := lifecycle.WriteCondition(ctx, r.client, p, r.clock.Now(), metav1.Condition{
		Type: fleetmanagementv1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: fleetmanagementv1alpha1.ReasonControllerDisabled,
		Message: "The pipeline controller is disabled. Set CANDOR_ENABLE_PIPELINE_CONTROLLER to true in the ConfigMap candor-settings and " +
			"restart the manager or, with Helm, set controllers.pipeline.enabled.",
	})
	if apierrors.IsConflict(err) {
		return reconcile.Result{RequeueAfter: minBackoff}, nil
	}
	return reconcile.Result{}, client.IgnoreNotFound(err)
}
