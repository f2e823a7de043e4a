// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

// IsMirror reports whether a Pipeline is a read-only copy of a pipeline in Fleet Management. Pipelines whose source is Grafana are always
// mirrors.
func IsMirror(p *fleetmanagementv1alpha1.Pipeline) bool {
	return p.Spec.Source != nil && p.Spec.Source.Type == fleetmanagementv1alpha1.SourceGrafana ||
		p.Annotations[fleetmanagementv1alpha1.AnnotationImportMode] == fleetmanagementv1alpha1.ImportModeReadOnly
}

// EffectiveName returns a Pipeline's name in Fleet Management. defaultScope applies to Pipelines without the name-scope annotation. The
// names of mirrors and imported Pipelines are never prefixed.
func EffectiveName(p *fleetmanagementv1alpha1.Pipeline, defaultScope, clusterID string) string {
	name := p.Spec.Name
	if name == "" {
		name = p.Name
	}
	if IsMirror(p) || p.Annotations[fleetmanagementv1alpha1.AnnotationPipelineID] != "" {
		return name
	}
	switch NameScope(p, defaultScope) {
	case fleetmanagementv1alpha1.NameScopeNamespace:
		return p.Namespace + "." + name
	case fleetmanagementv1alpha1.NameScopeCluster:
		return clusterID + "." + p.Namespace + "." + name
	default:
		return name
	}
}

// NameScope returns the value of p's name-scope annotation. If the annotation is missing or invalid, NameScope returns defaultScope.
func NameScope(p *fleetmanagementv1alpha1.Pipeline, defaultScope string) string {
	switch scope := p.Annotations[fleetmanagementv1alpha1.AnnotationNameScope]; scope {
	case fleetmanagementv1alpha1.NameScopeNamespace, fleetmanagementv1alpha1.NameScopeNone:
		return scope
	default:
		return defaultScope
	}
}
