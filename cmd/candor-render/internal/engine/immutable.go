// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// recreatedAnnotation marks a resource that its deployer recreates if it cannot be changed. Unlike a Go field, it passes through Kustomize.
const recreatedAnnotation = "render.candor.dev/recreated"

const (
	helmHook  = deployer.AnnotationHelmHook
	argoHook  = deployer.AnnotationArgoHook
	fluxForce = "kustomize.toolkit.fluxcd.io/force"
	// maxJobTTLSeconds is the longest time that a finished Job may block a change before it is deleted.
	maxJobTTLSeconds = 3600
)

// ignoredAnnotations lists, for each kind of deployer, the annotations that make only other deployers recreate a resource.
var ignoredAnnotations = map[string][]string{
	deployer.KindKustomization: {helmHook, argoHook},
	deployer.KindHelmRelease:   {argoHook, fluxForce},
	deployer.KindApplication:   {fluxForce},
}

// hashImmutable returns the value of render.Object.Immutable.
func hashImmutable(r resource, holdsData bool) map[string]string {
	switch {
	case holdsData && !r.isHook(): // a forced replacement would lose the data, so it is no way around a refusal
		return render.HashImmutable(r.fields)
	case isRecreated(r), r.kind() == "Job" && !isFixedJob(r):
		return nil
	default:
		return render.HashImmutable(r.fields)
	}
}

// isFixedJob reports whether a resource is a Job that still exists when the next change is applied.
func isFixedJob(r resource) bool {
	isJob := r.group() == "batch" && r.kind() == "Job"
	return isJob && r.name() != "" && !expiresSoon(r) && !isRecreated(r)
}

func expiresSoon(job resource) bool {
	seconds, err := strconv.ParseFloat(fmt.Sprint(field(job.fields, "spec", "ttlSecondsAfterFinished")), 64)
	return err == nil && seconds <= maxJobTTLSeconds
}

func (r resource) isHook() bool { return r.annotation(helmHook) != "" || r.annotation(argoHook) != "" }

func isRecreated(r resource) bool {
	isForcedByFlux := r.isMarked(fluxForce, "enabled")
	return r.isHook() || isForcedByFlux || r.annotation(recreatedAnnotation) != ""
}

// markForcedByArgo marks the resources whose sync options, together with those of their Application, make Argo CD recreate them.
func markForcedByArgo(all []resource, applicationOptions []string) {
	for _, r := range all {
		if r.hasSyncOption("Force=true") || slices.Contains(applicationOptions, "Force=true") {
			r.annotate(recreatedAnnotation, "true")
		}
	}
}

// hasSyncOption reports whether a resource itself sets a sync option of Argo CD.
func (r resource) hasSyncOption(option string) bool {
	options := strings.ReplaceAll(r.annotation("argocd.argoproj.io/sync-options"), " ", "")
	return slices.Contains(strings.Split(options, ","), option)
}

// removeIgnoredAnnotations removes the annotations that do not make a kind of deployer recreate its resources.
func removeIgnoredAnnotations(all []resource, deployerKind string) {
	for _, r := range all {
		for _, key := range ignoredAnnotations[deployerKind] {
			delete(fieldsOf(r.fields, "metadata", "annotations"), key)
		}
	}
}
