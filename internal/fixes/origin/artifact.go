// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origin

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// untraced is the problem of an origin whose source is an artifact that does not lead to Git.
func untraced(format string, values ...any) *Problem {
	problem := problemf(candorv1alpha1.ReasonOriginNotSupported, "%s %s", fmt.Sprintf(format, values...), RemedyGitOpsRepo)
	problem.IsArtifact = true
	return problem
}

// traceArtifact returns the place in Git from which a generator copies the directory that a Kustomization deploys.
func (f Finder) traceArtifact(ctx context.Context, o *Origin, artifact Ref, directory string) (Git, error) {
	refuse := func(cause string) (Git, error) {
		return Git{Path: cleanPath(directory)}, untraced("Candor cannot follow %s to Git, because %s.", artifact, cause)
	}

	resource, err := f.getGenerator(ctx, artifact)
	switch {
	case AsProblem(err) != nil:
		problem := AsProblem(err)
		problem.IsArtifact = true
		return Git{}, problem
	case err != nil:
		return Git{}, err
	case resource == nil:
		return refuse("no ArtifactGenerator creates that artifact")
	}

	ref := refOf(resource)
	if fields := deployer.Unfollowed[deployer.ArtifactGeneratorSpec](resource.Object["spec"]); len(fields) > 0 {
		return refuse(fmt.Sprintf("%s uses %s", ref, fields[0]))
	}

	generator := deployer.Read[deployer.ArtifactGenerator](resource.Object)
	source, original, err := generator.Trace(artifact.Namespace, artifact.Name, directory)
	if err != nil {
		return refuse(fmt.Sprintf("%s %v", ref, err))
	}
	if !hasGenerated(generator, source.Namespace) {
		return Git{}, notFetched(ref)
	}

	if generator.IsSuspended() {
		o.stages = slices.Insert(o.stages, 0, stage{Ref: ref, cause: candorv1alpha1.ObstacleSuspended})
	}
	o.annotate(render.AnnotationDirectory, original)

	git, err := f.readGitRepository(ctx, o, Ref{source.Kind, source.Namespace, source.Name})
	git.Path = cleanPath(original)
	return git, err
}

// getGenerator returns the ArtifactGenerator that an ExternalArtifact names, or nil.
func (f Finder) getGenerator(ctx context.Context, artifact Ref) (*unstructured.Unstructured, error) {
	resource, err := f.get(ctx, artifact)
	if resource == nil {
		return nil, err
	}

	creator := deployer.Read[deployer.ExternalArtifact](resource.Object).Spec.SourceRef
	if creator.Kind != deployer.KindArtifactGenerator {
		return nil, nil
	}
	return f.get(ctx, Ref{creator.Kind, cmp.Or(creator.Namespace, artifact.Namespace), creator.Name})
}

// hasGenerated reports whether Flux could use the source in the current spec of a generator.
func hasGenerated(generator deployer.ArtifactGenerator, sourceNamespace string) bool {
	ready := generator.Ready()
	switch {
	case isOutdated(ready.ObservedGeneration, generator.Metadata):
		return false
	case sourceNamespace != generator.Metadata.Namespace: // Flux can forbid the reference
		return ready.Status == "True"
	}
	return ready.Status != "False"
}
