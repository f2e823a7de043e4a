// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetmanagement

import (
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// mirrorOwner is the field manager used when copying a pipeline into a mirror's spec.
const mirrorOwner = client.FieldOwner("candor-mirror")

// syncMirror copies a pipeline from Fleet Management into a mirror's spec. If the mirror previously managed the pipeline, syncMirror also
// removes the ownership metadata in Fleet Management.
func (s *PipelineSyncer) syncMirror(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) (lifecycle.SyncResult, error) {
	for _, condition := range []string{fleetmanagementv1alpha1.ConditionPaused, fleetmanagementv1alpha1.ConditionDrifted, fleetmanagementv1alpha1.ConditionValidated} {
		lifecycle.RemoveCondition(p, condition)
	}
	p.Status.ManagedElsewhere = nil
	p.Status.Inherited = false
	if err := s.Inventory.Ensure(ctx); err != nil {
		return lifecycle.SyncResult{}, err
	}
	if controllerutil.ContainsFinalizer(p, fleetmanagementv1alpha1.PipelineFinalizer) {
		if err := s.rereadPipeline(ctx, p); err != nil {
			return lifecycle.SyncResult{}, err
		}
		input := s.buildInput(ctx, p)
		for _, live := range pipelines.Managed(input) {
			if err := s.releasePipeline(ctx, input, live); err != nil {
				return lifecycle.SyncResult{}, err
			}
		}
		if err := lifecycle.RemoveFinalizer(ctx, s.Client, p, fleetmanagementv1alpha1.PipelineFinalizer); err != nil {
			return lifecycle.SyncResult{}, err
		}
	}
	live, exists := s.findMirrored(p)
	if !exists {
		return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonReadOnly, Status: metav1.ConditionFalse, Message: s.missingMessage(p)}, nil
	}
	// Check the live matchers, because the copy in the spec may be outdated.
	if err := s.Tenancy.checkMatchers(ctx, p.Namespace, live.Matchers); err != nil {
		return lifecycle.SyncResult{}, err
	}
	local, remote := s.desiredPipeline(p), live
	local.Source, remote.Source = nil, nil
	if len(pipelines.Diff(local, remote)) == 0 {
		p.Status.SyncedHash, p.Status.Adopted = pipelines.Hash(remote), true
		recordPipeline(&p.Status, live)
		return lifecycle.SyncResult{Reason: fleetmanagementv1alpha1.ReasonReadOnly, Message: "The spec is a copy of Fleet Management pipeline " + live.ID + "."}, nil
	}
	if last := p.Status.SyncedHash; last != "" && last != pipelines.Hash(local) && last != pipelines.Hash(pipelines.Desired(p, p.Status.SyncedName)) {
		return lifecycle.SyncResult{
			Reason: fleetmanagementv1alpha1.ReasonMirrorEdited, Status: metav1.ConditionFalse,
			Message: "The spec was edited, but changes to a read-only copy are not applied to Fleet Management. Revert the edit, or set the " +
				fleetmanagementv1alpha1.AnnotationImportMode + " annotation to " + fleetmanagementv1alpha1.ImportModeAdopt + " to manage the pipeline.",
		}, nil
	}
	return lifecycle.SyncResult{}, s.copySpec(ctx, p, live)
}

// asMirrorFault gives any error from syncMirror the reason by which wasMirror recognizes a mirror. It keeps the message and the kind of
// retry, and returns nil if err is nil.
func asMirrorFault(err error) error {
	if err == nil {
		return nil
	}

	f := *fault.Of(err, "")
	f.Reason, f.Err = fleetmanagementv1alpha1.ReasonReadOnly, err
	return &f
}

// checkFormerMirror returns a fault if p used to be a mirror, unless its import mode is explicitly set to "adopt". Without this check,
// removing the import-mode annotation would be enough to adopt the pipeline, because a mirror's spec already matches the pipeline.
func checkFormerMirror(p *fleetmanagementv1alpha1.Pipeline) error {
	if !wasMirror(p) || p.Annotations[fleetmanagementv1alpha1.AnnotationImportMode] == fleetmanagementv1alpha1.ImportModeAdopt {
		return nil
	}
	return &fault.Fault{Kind: fault.Terminal, Reason: fleetmanagementv1alpha1.ReasonMirrorEdited, Err: fmt.Errorf(
		"this Pipeline was previously a read-only copy: set its %s annotation to %s to manage the pipeline, or to %s to restore the copy",
		fleetmanagementv1alpha1.AnnotationImportMode, fleetmanagementv1alpha1.ImportModeAdopt, fleetmanagementv1alpha1.ImportModeReadOnly)}
}

// wasMirror reports whether p's Ready condition records that p is or was a mirror.
func wasMirror(p *fleetmanagementv1alpha1.Pipeline) bool {
	ready := meta.FindStatusCondition(p.Status.Conditions, fleetmanagementv1alpha1.ConditionReady)
	if ready == nil {
		return false
	}
	return ready.Reason == fleetmanagementv1alpha1.ReasonReadOnly || ready.Reason == fleetmanagementv1alpha1.ReasonMirrorEdited
}

// findMirrored returns the pipeline that p mirrors.
func (s *PipelineSyncer) findMirrored(p *fleetmanagementv1alpha1.Pipeline) (fleetclient.Pipeline, bool) {
	original := pipelines.OriginalOf(p)
	if original.ID != "" {
		return s.Inventory.Get(original.ID)
	}
	if named := s.Inventory.Named(original.Name); len(named) > 0 {
		return named[0], true
	}
	return fleetclient.Pipeline{}, false
}

func (s *PipelineSyncer) missingMessage(p *fleetmanagementv1alpha1.Pipeline) string {
	annotation := fleetmanagementv1alpha1.AnnotationPipelineID
	if id := cmp.Or(p.Annotations[annotation], p.Status.ID); id != "" {
		return fmt.Sprintf("No pipeline with ID %q exists in Fleet Management. Correct the %s annotation, or delete the Pipeline.", id, annotation)
	}
	return fmt.Sprintf("No pipeline named %q exists in Fleet Management. Set the %s annotation to the pipeline's ID.", s.effectiveName(p), annotation)
}

// copySpec copies the live pipeline into p's spec. The change triggers another reconciliation, which updates the status.
func (s *PipelineSyncer) copySpec(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline, live fleetclient.Pipeline) error {
	matchers := make([]any, 0, len(live.Matchers))
	for _, m := range live.Matchers {
		matchers = append(matchers, m)
	}
	o := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{
		"contents": live.Contents, "matchers": matchers, "enabled": live.Enabled, "configType": string(live.ConfigType), "name": live.Name,
	}}}
	o.SetGroupVersionKind(fleetmanagementv1alpha1.GroupVersion.WithKind("Pipeline"))
	o.SetNamespace(p.Namespace)
	o.SetName(p.Name)
	o.SetUID(p.UID) // without the UID, a mirror that was just deleted would be recreated
	if err := s.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(o), mirrorOwner, client.ForceOwnership); err != nil {
		f := &fault.Fault{Err: fmt.Errorf("cannot copy the pipeline from Fleet Management into the spec: %w", err)}
		if apierrors.IsInvalid(err) || apierrors.IsRequestEntityTooLargeError(err) {
			f.Kind, f.Err = fault.Terminal, fmt.Errorf("the API server rejected the imported spec (fix the pipeline in Grafana): %w", err)
		}
		return f
	}
	lifecycle.RecordEvent(s.Recorder, p, corev1.EventTypeNormal, fleetmanagementv1alpha1.EventMirrorUpdated,
		fmt.Sprintf("Copied pipeline %s into the spec.", live.ID))
	return lifecycle.ErrPending
}
