// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pipelines

import (
	"cmp"
	"slices"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
)

// IsMirror reports whether a Pipeline is a read-only copy of a pipeline in Fleet Management. Pipelines whose source is Grafana are always
// mirrors.
func IsMirror(p *fleetmanagementv1alpha1.Pipeline) bool {
	return p.Spec.Source != nil && p.Spec.Source.Type == fleetmanagementv1alpha1.SourceGrafana ||
		p.Annotations[fleetmanagementv1alpha1.AnnotationImportMode] == fleetmanagementv1alpha1.ImportModeReadOnly
}

// EffectiveName returns a Pipeline's name with the prefix of its scope. defaultScope applies to Pipelines without the name-scope
// annotation. The names of mirrors and imported Pipelines are never prefixed.
func EffectiveName(p *fleetmanagementv1alpha1.Pipeline, defaultScope, clusterID string) string {
	name := cmp.Or(p.Spec.Name, p.Name)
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

// IsScoped reports whether name, which must be p's EffectiveName, has a prefix that Candor added.
func IsScoped(p *fleetmanagementv1alpha1.Pipeline, name string) bool {
	return name != cmp.Or(p.Spec.Name, p.Name)
}

// RemoteName returns a Pipeline's name in Fleet Management. That is `name`, which must be p's EffectiveName, unless Fleet Management has
// refused the scoped name. Backups usually lack the status, so a pipeline of the same Pipeline in any cluster also shows a refusal.
func RemoteName(p *fleetmanagementv1alpha1.Pipeline, name string, live Live) string {
	if !IsScoped(p, name) || len(live.Named(name)) > 0 {
		return name
	}
	identifier := fleetclient.Identifier(name)
	belongsToP := func(other fleetclient.Pipeline) bool {
		owner, _ := OwnerOf(other)
		return owner.Namespace == p.Namespace && owner.Name == p.Name
	}
	if p.Status.RefusedName == name || slices.ContainsFunc(live.Named(identifier), belongsToP) {
		return identifier
	}
	return name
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
