// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origin

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/formats/imagename"
)

// byUrgency lists the causes in the order in which a person must remove them.
var byUrgency = []candorv1alpha1.ObstacleCause{
	candorv1alpha1.ObstacleSuspended, candorv1alpha1.ObstacleHydrationFailed, candorv1alpha1.ObstacleRolledBack, candorv1alpha1.ObstacleFailed,
	candorv1alpha1.ObstacleNotReady, candorv1alpha1.ObstacleSyncPaused, candorv1alpha1.ObstacleOutOfSync, candorv1alpha1.ObstacleManualSync,
	candorv1alpha1.ObstacleOnlyHooks,
}

// stage is a resource that must act before a commit runs: the origin, or one of its parents.
type stage struct {
	// Ref is that resource, or a dependency that it waits for.
	Ref
	// cause is empty if the resource acts without a person.
	cause     candorv1alpha1.ObstacleCause
	isSyncing bool
	// isUnhealthy is true if any of the resources that a Kustomization has applied fails its health check.
	isUnhealthy bool
	// appliedSpec is set for a parent that matters only if the version is in this spec, which the parent applies.
	appliedSpec any
}

func (s stage) hasFailed() bool {
	return s.cause == candorv1alpha1.ObstacleFailed || s.cause == candorv1alpha1.ObstacleRolledBack
}

// addStages puts the stages of a parent before the origin's own. appliedSpec can be nil.
func (o *Origin) addStages(parent *Origin, appliedSpec any) {
	stages := slices.Clone(parent.stages)
	for i := range stages {
		if stages[i].appliedSpec == nil {
			stages[i].appliedSpec = appliedSpec
		}
	}
	o.stages = append(stages, o.stages...)
}

func readArgoStage(resource *unstructured.Unstructured, sync deployer.Sync) stage {
	application := deployer.Read[deployer.Application](resource.Object)
	return stage{Ref: refOf(resource), cause: application.Obstacle(sync), isSyncing: application.IsSyncing()}
}

// readFluxStage returns the stage of a Kustomization or HelmRelease. Waiting for a dependency is part of each rollout, so the
// dependency's own obstacle comes first. visited has the resources that the walk has reached, because they can wait for each other.
func (f Finder) readFluxStage(ctx context.Context, resource *unstructured.Unstructured, visited sets.Set[Ref]) (stage, error) {
	own, isDependency := stage{Ref: refOf(resource)}, len(visited) > 0
	visited.Insert(own.Ref)
	var dependencies []deployer.Reference
	if own.Kind == KindHelmRelease {
		release := deployer.Read[deployer.HelmRelease](resource.Object)
		own.cause, dependencies = release.Obstacle(f.Now), release.Spec.DependsOn
	} else {
		k := deployer.Read[deployer.Kustomization](resource.Object)
		own.cause, dependencies = k.Obstacle(), k.Spec.DependsOn
		own.isUnhealthy = k.IsUnhealthy()
	}
	if isDependency && own.isUnhealthy {
		own.cause = cmp.Or(own.cause, candorv1alpha1.ObstacleFailed)
	}
	isWaiting := deployer.Read[deployer.FluxStatus](resource.Object["status"]).AwaitsDependency()
	hasOwnCause := own.cause != "" && own.cause != candorv1alpha1.ObstacleNotReady
	if hasOwnCause || !isWaiting {
		return own, nil
	}
	for _, reference := range dependencies {
		ref := Ref{own.Kind, cmp.Or(reference.Namespace, own.Namespace), reference.Name}
		if visited.Has(ref) {
			continue
		}
		visited.Insert(ref)
		dependency, err := f.get(ctx, ref)
		switch {
		case AsProblem(err) != nil:
			continue
		case err != nil:
			return own, err
		case dependency == nil: // the wait has no end
			own.cause = candorv1alpha1.ObstacleFailed
			return own, nil
		}
		if other, err := f.readFluxStage(ctx, dependency, visited); other.cause != "" || err != nil {
			return other, err
		}
	}
	return own, nil
}

// addSource puts a source that has an obstacle before the origin's other stages. appliedSpec is nil if each change passes through the source.
func (o *Origin) addSource(source *unstructured.Unstructured, appliedSpec any, now time.Time) {
	cause := deployer.Read[deployer.Source](source.Object).Obstacle(now)
	if cause == "" {
		return
	}

	// Flux applies not even new values while the OCIRepository of a release is not ready.
	if cause == candorv1alpha1.ObstacleNotReady && source.GetKind() == deployer.KindOCIRepository {
		appliedSpec = nil
	}
	o.stages = slices.Insert(o.stages, 0, stage{Ref: refOf(source), cause: cause, appliedSpec: appliedSpec})
}

// Container is a container that has a Finding.
type Container struct {
	Workload *unstructured.Unstructured
	Name     string
}

// RunsAsHook reports whether the origin runs a workload as a hook. o can be nil.
func (o *Origin) RunsAsHook(workload *unstructured.Unstructured) bool {
	return o != nil && deployer.IsHook(o.Kind, workload.GetAnnotations())
}

// FindObstacle returns the reason why a commit that changes the image of the origin's containers needs a person, or nil.
func (o *Origin) FindObstacle(u *candorv1alpha1.ImageUpdate, containers []Container) *candorv1alpha1.Obstacle {
	if len(o.stages) == 0 {
		return nil
	}
	isApplied := len(containers) > 0 && !slices.ContainsFunc(containers, func(c Container) bool { return c.mayHave(u.Spec.Image) })
	var stages []stage
	if isApplied {
		stages = o.listFailures(containers)
	} else {
		stages = o.listPending(u, containers)
	}
	for _, cause := range byUrgency {
		if i := slices.IndexFunc(stages, func(s stage) bool { return s.cause == cause }); i >= 0 {
			return &candorv1alpha1.Obstacle{Cause: cause, Kind: stages[i].Kind, Namespace: stages[i].Namespace, Name: stages[i].Name}
		}
	}
	return nil
}

// listFailures is for workloads that already have another image. Only a failure can keep their old Pods running.
func (o *Origin) listFailures(containers []Container) []stage {
	var failures []stage
	own := o.stages[len(o.stages)-1]
	if own.hasFailed() {
		failures = append(failures, own)
	}
	for _, c := range containers {
		conditions := deployer.Read[struct{ Conditions []deployer.Condition }](c.Workload.Object["status"]).Conditions
		if slices.ContainsFunc(conditions, func(c deployer.Condition) bool { return c.Reason == "ProgressDeadlineExceeded" }) {
			failures = append(failures, stage{Ref: refOf(c.Workload), cause: candorv1alpha1.ObstacleFailed})
		}
		// Only a Deployment reports its own failure, so for other kinds, Flux's health check is the best evidence.
		if own.isUnhealthy && c.Workload.GetKind() != "Deployment" {
			failures = append(failures, stage{Ref: own.Ref, cause: candorv1alpha1.ObstacleFailed})
		}
	}
	return failures
}

// listPending returns the stages that a change to the image has yet to pass.
func (o *Origin) listPending(u *candorv1alpha1.ImageUpdate, containers []Container) []stage {
	offer := u.Status.Offer()
	isChart := offer != nil && offer.Chart != nil
	versions := []string{u.Spec.Image.Tag, u.Spec.Image.Digest}
	if isChart {
		versions = []string{offer.Chart.CurrentVersion}
	}
	stages := slices.DeleteFunc(slices.Clone(o.stages), func(s stage) bool {
		return s.appliedSpec != nil && !hasWholeVersion(s.appliedSpec, versions)
	})
	hasOnlyHooks := len(containers) > 0 && !slices.ContainsFunc(containers, func(c Container) bool { return !o.RunsAsHook(c.Workload) })
	// A new version of a chart changes other resources too, which starts a sync.
	if hasOnlyHooks && !isChart && o.Kind == KindApplication {
		stages = append(stages, stage{Ref: o.Ref, cause: candorv1alpha1.ObstacleOnlyHooks, isSyncing: o.stages[len(o.stages)-1].isSyncing})
	}
	if u.Status.PullRequest.IsOpen() { // a running sync does not have the change, so it will take another one
		return stages
	}
	return slices.DeleteFunc(stages, func(s stage) bool { return s.isSyncing && !s.hasFailed() })
}

// versionWord matches a tag, the version of a chart, or the hash in a digest.
var versionWord = regexp.MustCompile(`[\w.+-]+`)

// hasWholeVersion does not take the interval 10m for the tag 10.
func hasWholeVersion(spec any, versions []string) bool {
	words := versionWord.FindAllString(fmt.Sprint(spec), -1)
	return slices.ContainsFunc(versions, func(version string) bool {
		version = strings.TrimPrefix(strings.TrimPrefix(version, "sha256:"), "v")
		return slices.Contains(words, version) || slices.Contains(words, "v"+version)
	})
}

// mayHave reports whether the workload's spec still has an image, or does not show the container.
func (c Container) mayHave(image candorv1alpha1.Artifact) bool {
	_, tag, digest := imagename.Split(findImage(c.Workload.Object["spec"], c.Name))
	if digest != "" && image.Digest != "" {
		return digest == image.Digest
	}
	return tag == "" || tag == image.Tag
}

// findImage returns the image of a container in the spec of any kind of workload, or "".
func findImage(spec any, container string) string {
	fields, _ := spec.(map[string]any)
	for _, key := range []string{"containers", "initContainers"} {
		for _, c := range deployer.Read[[]struct{ Name, Image string }](fields[key]) {
			if c.Name == container {
				return c.Image
			}
		}
	}
	for _, key := range []string{"jobTemplate", "template", "spec"} {
		if inner, exists := fields[key]; exists {
			return findImage(inner, container)
		}
	}
	return ""
}
