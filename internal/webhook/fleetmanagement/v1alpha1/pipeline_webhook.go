// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"cmp"
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/fleet/validation"
)

// +kubebuilder:webhook:path=/validate-fleetmanagement-grafana-com-v1alpha1-pipeline,mutating=false,failurePolicy=fail,sideEffects=None,timeoutSeconds=5,groups=fleetmanagement.grafana.com,resources=pipelines,verbs=create,versions=v1alpha1,name=vpipeline-v1alpha1.fleetmanagement.grafana.com,admissionReviewVersions=v1
// +kubebuilder:webhook:path=/validate-fleetmanagement-grafana-com-v1alpha1-pipeline,mutating=false,failurePolicy=fail,sideEffects=None,timeoutSeconds=5,groups=fleetmanagement.grafana.com,resources=pipelines,verbs=update,versions=v1alpha1,name=vpipeline-update.fleetmanagement.grafana.com,admissionReviewVersions=v1,patch=`{"matchConditions":[{"name":"not-being-deleted","expression":"!has(object.metadata.deletionTimestamp)"}]}`

// Names looks up Pipeline resources by their Fleet Management name.
type Names interface {
	// FindDuplicate returns the namespace and name of another Pipeline in this cluster that has the same Fleet Management name as p. It
	// returns an empty string if there is no such Pipeline.
	FindDuplicate(ctx context.Context, p *fleetmanagementv1alpha1.Pipeline) (duplicate string, err error)
}

// SetupPipelineWebhook registers the validating webhook for Pipelines.
func SetupPipelineWebhook(mgr manager.Manager, o Options) error {
	return pipelineValidator(o).register(mgr, &fleetmanagementv1alpha1.Pipeline{})
}

func pipelineValidator(o Options) validator[*fleetmanagementv1alpha1.Pipeline] {
	return validator[*fleetmanagementv1alpha1.Pipeline]{
		kind: "Pipeline", disabledBy: o.DisabledBy,
		validate: func(old, obj *fleetmanagementv1alpha1.Pipeline) ([]string, field.ErrorList) {
			return validation.Pipeline(old, obj, o.Options)
		},
		authorize: []authorizeFunc[*fleetmanagementv1alpha1.Pipeline]{pipelineTenancy.authorizer(o), mirrorAuthorizer(o)},
		validateExternal: func(ctx context.Context, old, obj *fleetmanagementv1alpha1.Pipeline) ([]string, field.ErrorList) {
			warnings, errs := validateRemotely(ctx, old, obj, o)
			return append(warnings, checkName(ctx, old, obj, o.Names)...), errs
		},
	}
}

// checkName returns a warning if another Pipeline has p's name in Fleet Management. Duplicates are allowed because they occur briefly when
// a user renames or moves a Pipeline, and when a copy previews a change. The names argument can be nil.
func checkName(ctx context.Context, old, p *fleetmanagementv1alpha1.Pipeline, names Names) []string {
	keepsName := old != nil && sameName(old, p) && !pipelines.IsMirror(old)
	if names == nil || keepsName || pipelines.IsMirror(p) || pipelines.IsDryRun(p) {
		return nil
	}
	duplicate, err := names.FindDuplicate(ctx, p)
	if err != nil {
		log.FromContext(ctx).V(1).Info("Failed to check whether a Pipeline's name is in use", "error", err.Error())
		return nil
	}
	if duplicate == "" {
		return nil
	}
	return []string{fmt.Sprintf("spec.name: Pipeline %s already uses this name in Fleet Management, "+
		"so this Pipeline takes effect only after that one is deleted: unless you are renaming or moving it, choose a different name", duplicate)}
}

func sameName(a, b *fleetmanagementv1alpha1.Pipeline) bool {
	scope := fleetmanagementv1alpha1.AnnotationNameScope
	return pipelineName(a) == pipelineName(b) && a.Annotations[scope] == b.Annotations[scope]
}

func pipelineName(p *fleetmanagementv1alpha1.Pipeline) string { return cmp.Or(p.Spec.Name, p.Name) }
