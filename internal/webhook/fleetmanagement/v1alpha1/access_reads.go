// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"context"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/util/validation/field"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/pipelines"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// Originals looks up the pipelines that mirrors show.
type Originals interface {
	// FindOriginal returns the Pipeline that manages a pipeline, or the zero Owner if none does. It returns a NotFound fault if Fleet
	// Management has no such pipeline.
	FindOriginal(ctx context.Context, original pipelines.Original) (pipelines.Owner, error)
}

var readAllPipelines = fleetPermission("get", "pipelines", "", "")

// secretAuthorizer returns a check that the author of a sync's source may read its Secret. That author chooses the server that receives the
// Secret's contents.
func secretAuthorizer(o Options) authorizeFunc[*fleetmanagementv1alpha1.ExternalAttributeSync] {
	if o.Access == nil {
		return nil
	}
	return func(ctx context.Context, old, s *fleetmanagementv1alpha1.ExternalAttributeSync) (field.ErrorList, error) {
		secret := s.Spec.Source.SecretRef
		isUnchanged := old != nil && equality.Semantic.DeepEqual(old.Spec.Source, s.Spec.Source)
		if secret == nil || isUnchanged {
			return nil, nil
		}

		read := permission{Verb: "get", Version: "v1", Resource: "secrets", Namespace: s.Namespace, Name: secret.Name}
		return require(ctx, o.Access, read, specPath.Child("source", "secretRef"), "request a Role for that Secret")
	}
}

// importAuthorizer returns a check that the author of a PipelineDiscovery may read all Pipelines. A discovery copies the pipelines of every
// namespace, including those that are created later.
func importAuthorizer(o Options) authorizeFunc[*fleetmanagementv1alpha1.PipelineDiscovery] {
	if o.Access == nil || o.AllowsAnyDiscovery {
		return nil
	}
	return func(ctx context.Context, old, d *fleetmanagementv1alpha1.PipelineDiscovery) (field.ErrorList, error) {
		if old != nil && equality.Semantic.DeepEqual(old.Spec, d.Spec) {
			return nil, nil
		}
		return require(ctx, o.Access, readAllPipelines, specPath, "request a ClusterRole for that, because a discovery copies the pipelines of all namespaces")
	}
}

// mirrorAuthorizer returns a check that the author of a mirror may read the Pipeline whose contents the mirror would show.
func mirrorAuthorizer(o Options) authorizeFunc[*fleetmanagementv1alpha1.Pipeline] {
	if o.Access == nil {
		return nil
	}
	return func(ctx context.Context, old, p *fleetmanagementv1alpha1.Pipeline) (field.ErrorList, error) {
		original := pipelines.OriginalOf(p)
		isUnchanged := old != nil && pipelines.IsMirror(old) && pipelines.OriginalOf(old) == original
		if !pipelines.IsMirror(p) || isUnchanged {
			return nil, nil
		}
		if o.Originals == nil { // the mirror would show its original unchecked once the controller is enabled
			return require(ctx, o.Access, readAllPipelines, specPath, "ask an administrator to enable the Pipeline controller, which finds the original of a read-only copy")
		}

		ctx, cancel := context.WithTimeout(ctx, authorizeTimeout)
		defer cancel()

		// The manager, administrators and most GitOps tools may read every Pipeline, so their requests do not depend on Fleet Management.
		_, mayReadAll, err := review(ctx, o.Access, readAllPipelines)
		if err != nil || mayReadAll {
			return nil, err
		}
		return requireOriginal(ctx, o, original)
	}
}

func requireOriginal(ctx context.Context, o Options, original pipelines.Original) (field.ErrorList, error) {
	owner, err := o.Originals.FindOriginal(ctx, original)
	switch {
	case err != nil && fault.Of(err, "").Kind == fault.NotFound:
		// Any namespace could create the pipeline later, and the mirror would then show it unchecked.
		return field.ErrorList{field.Forbidden(specPath, "the original of this read-only copy does not exist in Fleet Management: "+
			"correct its name or ID, or create it first")}, nil
	case err != nil:
		return nil, newCheckError("the original of this read-only copy", err)
	case owner.Name == "":
		// No Pipeline has the contents, so no permission in Kubernetes protects them.
		return nil, nil
	}

	// If the owner is in another cluster, the same namespace in this cluster stands for it.
	read := fleetPermission("get", "pipelines", owner.Namespace, owner.Name)
	return require(ctx, o.Access, read, specPath, "request a Role in that namespace, because a read-only copy would show that Pipeline")
}
