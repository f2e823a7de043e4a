// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package renderer

import (
	"slices"
	"strings"
)

// recreatedAnnotation marks a resource that its deployer recreates if it cannot be changed. Unlike a Go field, it passes through Kustomize.
const recreatedAnnotation = "render.candor.dev/recreated"

// hashImmutable returns the value of render.Object.Immutable.
func hashImmutable(r resource) string {
	spec := r.fields["spec"]
	switch {
	case isFixedJob(r):
		return hashOf(field(spec, "template"))
	case r.group() == "apps" && !isRecreated(r):
		return hashOf(field(spec, "selector"), field(spec, "volumeClaimTemplates"), field(spec, "serviceName"))
	}
	return ""
}

// isFixedJob reports whether a resource is a Job that still exists when the next change is applied.
func isFixedJob(r resource) bool {
	isJob := r.group() == "batch" && r.kind() == "Job"
	return isJob && r.name() != "" && field(r.fields, "spec", "ttlSecondsAfterFinished") == nil && !isRecreated(r)
}

func isRecreated(r resource) bool {
	isHook := r.annotation("helm.sh/hook") != "" || r.annotation("argocd.argoproj.io/hook") != ""
	isForcedByFlux := r.isMarked("kustomize.toolkit.fluxcd.io/force", "enabled")
	return isHook || isForcedByFlux || r.annotation(recreatedAnnotation) != ""
}

// markForcedByArgo marks the resources whose sync options, together with those of their Application, make Argo CD recreate them.
func markForcedByArgo(all []resource, applicationOptions []string) {
	for _, r := range all {
		own := strings.Split(strings.ReplaceAll(r.annotation("argocd.argoproj.io/sync-options"), " ", ""), ",")
		if slices.Contains(own, "Force=true") || slices.Contains(applicationOptions, "Force=true") {
			r.annotate(recreatedAnnotation, "true")
		}
	}
}
