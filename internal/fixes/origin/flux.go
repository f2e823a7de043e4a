// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origin

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"path"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// maxReleaseName is the length of the longest name that Helm accepts.
const maxReleaseName = 53

// sourceFailures lists the reasons with which a Kustomization or HelmRelease reports that it cannot use its source.
var sourceFailures = []string{"AccessDenied", "ArtifactFailed"}

// getLabeled returns the Kustomization or HelmRelease that the labels of o name, or nil.
func (f Finder) getLabeled(ctx context.Context, kind string, o *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	labels, group := o.GetLabels(), apis[kind].group
	owner, err := f.get(ctx, Ref{kind, labels[group+"/namespace"], labels[group+"/name"]})
	if owner != nil && field[any](owner.Object, "spec", "kubeConfig") != nil {
		return nil, notConfirmed(o, owner, "that resource deploys to another cluster")
	}
	return owner, err
}

func isInInventory(o, owner *unstructured.Unstructured) bool {
	return slices.ContainsFunc(objects(owner.Object, "status", "inventory", "entries"), func(entry map[string]any) bool {
		parts := strings.Split(text(entry, "id"), "_")
		return len(parts) == 4 && isMember(o, member{namespace: parts[0], name: parts[1], group: parts[2], kind: parts[3]})
	})
}

// readKustomization returns the Kustomization that applies o, as an origin and as a resource.
func (f Finder) readKustomization(ctx context.Context, o *unstructured.Unstructured) (*Origin, *unstructured.Unstructured, error) {
	kustomization, err := f.getLabeled(ctx, KindKustomization, o)
	if kustomization == nil {
		return nil, nil, err
	}
	if !isInInventory(o, kustomization) {
		return nil, nil, notConfirmed(o, kustomization, "its status.inventory does not list the "+o.GetKind())
	}
	found, spec := newOrigin(kustomization)
	if !hasAcceptedSource(kustomization) {
		return found, kustomization, notFetched(found.Ref)
	}
	found.Git, err = f.readGitRepository(ctx, found.Ref, sourceRef(found.Ref, spec, "sourceRef"))
	found.Git.Path = cleanPath(text(spec, "path"))
	return found, kustomization, err
}

// findKustomization also looks for the Kustomization that applies the origin, because the origin's own spec can set an image.
func (f Finder) findKustomization(ctx context.Context, o *unstructured.Unstructured) (*Origin, error) {
	found, resource, err := f.readKustomization(ctx, o)
	if found == nil || err != nil {
		return found, err
	}
	parent, _, err := f.readKustomization(ctx, resource)
	switch {
	case AsProblem(err) != nil:
	case err != nil:
		return nil, err
	case parent != nil && parent.Ref != found.Ref && parent.Git.isOnBranchOf(found.Git):
		found.Applier = parent.Source.Chain[0]
	}
	return found, nil
}

func readyCondition(o *unstructured.Unstructured) map[string]any {
	for _, condition := range objects(o.Object, "status", "conditions") {
		if text(condition, "type") == "Ready" {
			return condition
		}
	}
	return nil
}

// isOutdated reports whether a status or a condition describes an earlier spec.
func isOutdated(o *unstructured.Unstructured, status map[string]any) bool {
	observed, isSet, _ := unstructured.NestedNumberAsFloat64(status, "observedGeneration")
	return isSet && int64(observed) != o.GetGeneration()
}

// hasAcceptedSource reports whether Flux could use the source in the current spec of a Kustomization or HelmRelease. Flux can forbid a
// reference to another namespace, and the rest of the status then still describes an earlier spec.
func hasAcceptedSource(o *unstructured.Unstructured) bool {
	ready := readyCondition(o)
	if isOutdated(o, ready) || slices.Contains(sourceFailures, text(ready, "reason")) {
		return false
	}
	// A HelmRelease reports progress before it checks the reference, but records an attempt only after it has loaded the chart.
	attempted, hasAttempted, _ := unstructured.NestedNumberAsFloat64(o.Object, "status", "lastAttemptedGeneration")
	return !hasAttempted || int64(attempted) == o.GetGeneration()
}

// hasFetched reports whether Flux could read the current URL of a GitRepository. Its CRD defaults status.observedGeneration to -1.
func hasFetched(source *unstructured.Unstructured) bool {
	ready := readyCondition(source)
	return text(ready, "status") != "False" && !isOutdated(source, ready) && !isOutdated(source, field[map[string]any](source.Object, "status"))
}

func sourceRef(user Ref, spec map[string]any, names ...string) Ref {
	ref := field[map[string]any](spec, names...)
	return Ref{text(ref, "kind"), cmp.Or(text(ref, "namespace"), user.Namespace), text(ref, "name")}
}

func (f Finder) getSource(ctx context.Context, user, source Ref) (render.Resource, error) {
	o, err := f.get(ctx, source)
	if err != nil {
		return nil, err
	}
	if o == nil {
		return nil, problemf(candorv1alpha1.ReasonOriginNotFound, "%s, the source of %s, does not exist. Create it, or correct the reference.", source, user)
	}
	if source.Kind == kindGitRepository && !hasFetched(o) {
		return nil, notFetched(source)
	}
	return declared(o), nil
}

func (f Finder) readGitRepository(ctx context.Context, user, source Ref) (Git, error) {
	if source.Kind != kindGitRepository {
		return Git{}, problemf(candorv1alpha1.ReasonOriginNotSupported, "The source of %s is %s instead of a GitRepository. %s", user, source, RemedyGitOpsRepo)
	}
	resource, err := f.getSource(ctx, user, source)
	if err != nil {
		return Git{}, err
	}
	repository, err := repositoryOf(source, text(resource, "spec", "url"))
	if err != nil {
		return Git{}, err
	}
	git, ref := Git{Repository: repository}, field[map[string]any](resource, "spec", "ref")
	for _, name := range []string{"commit", "name", "semver", "tag"} { // in Flux's order of precedence
		value := text(ref, name)
		branch, isBranch := strings.CutPrefix(value, "refs/heads/")
		switch {
		case name == "name" && isBranch:
			git.Branch = branch
			return git, nil
		case value != "":
			return git, Pinned(source, "spec.ref."+name, value)
		}
	}
	git.Branch = cmp.Or(text(ref, "branch"), "master")
	return git, nil
}

// releaseName returns the name under which Flux installs a HelmRelease.
func releaseName(ref Ref, spec map[string]any) string {
	name := cmp.Or(text(spec, "releaseName"), strings.TrimPrefix(text(spec, "targetNamespace")+"-"+ref.Name, "-"))
	if len(name) > maxReleaseName {
		return fmt.Sprintf("%.40s-%.6x", name, sha256.Sum256([]byte(name)))
	}
	return name
}

func (f Finder) findHelmRelease(ctx context.Context, o *unstructured.Unstructured) (*Origin, error) {
	resource, err := f.getLabeled(ctx, KindHelmRelease, o)
	if resource == nil {
		return nil, err
	}
	found, spec := newOrigin(resource)
	ref := found.Ref
	release := &Release{
		Name: releaseName(ref, spec), Namespace: cmp.Or(text(spec, "targetNamespace"), ref.Namespace), Values: field[map[string]any](spec, "values"),
		HasOtherValues: len(objects(spec, "valuesFrom"))+len(field[[]any](spec, "chart", "spec", "valuesFiles")) > 0,
	}
	// Helm annotates the resources that it creates, but not those that an operator creates from them.
	installedAs := o.GetAnnotations()["meta.helm.sh/release-name"]
	isInRelease := installedAs == release.Name || installedAs == "" && metav1.GetControllerOf(o) != nil
	if !isInRelease || o.GetNamespace() != release.Namespace {
		return nil, notConfirmed(o, resource, "the "+o.GetKind()+" is not part of its release")
	}
	if !hasAcceptedSource(resource) {
		return found, notFetched(ref)
	}
	found.Release = release
	chartGit, err := f.readChart(ctx, found, spec)
	if history := objects(resource.Object, "status", "history"); len(history) > 0 {
		release.Chart.Deployed = text(history[0], "chartVersion")
	}
	if release.Chart.VersionIn.Kind == kindOCIRepository { // Flux appends the digest
		release.Chart.Deployed, _, _ = strings.Cut(release.Chart.Deployed, "+")
	}
	if err != nil {
		return found, err
	}
	parent, err := f.findKustomization(ctx, resource)
	if parent != nil {
		found.appliedBy(parent)
	}
	switch {
	case err != nil:
		return found, err
	case parent == nil:
		return found, problemf(candorv1alpha1.ReasonOriginNotFound, "No Kustomization applies %s from Git. %s", ref, RemedyGitOpsRepo)
	case chartGit != nil && !chartGit.isOnBranchOf(found.Git):
		return found, problemf(candorv1alpha1.ReasonOriginNotSupported,
			"The chart of %s is in another Git repository or branch than the HelmRelease. Change the image yourself.", ref)
	}
	return found, nil
}

// readChart sets the chart of a HelmRelease. If the chart is in Git, it returns that place.
func (f Finder) readChart(ctx context.Context, o *Origin, releaseSpec map[string]any) (*Git, error) {
	chart, template := &o.Release.Chart, field[map[string]any](releaseSpec, "chart", "spec")
	source := sourceRef(o.Ref, template, "sourceRef")
	if template == nil {
		source = sourceRef(o.Ref, releaseSpec, "chartRef")
	}
	chart.Name = text(template, "chart")
	if source.Kind == kindGitRepository {
		chart.Name, chart.Path = path.Base(chart.Name), cmp.Or(cleanPath(chart.Name), ".")
		git, err := f.readGitRepository(ctx, o.Ref, source)
		return &git, err
	}
	if source.Kind != kindHelmRepository && source.Kind != kindOCIRepository {
		return nil, problemf(candorv1alpha1.ReasonOriginNotSupported, "Candor cannot read the chart of %s from a %s. Change the image yourself.", o.Ref, source.Kind)
	}
	resource, err := f.getSource(ctx, o.Ref, source)
	if err != nil {
		return nil, err
	}
	o.Source.Related = append(o.Source.Related, resource)
	spec := field[map[string]any](resource, "spec")
	chart.Repository = strings.TrimRight(text(spec, "url"), "/")
	if name := text(spec, "secretRef", "name"); name != "" {
		chart.Secret = Ref{"Secret", source.Namespace, name}
	}
	if source.Kind == kindHelmRepository {
		chart.Version, chart.VersionIn, chart.VersionField = cmp.Or(text(template, "version"), "*"), o.Ref, "spec.chart.spec.version"
		return nil, nil
	}
	directory, name := path.Split(chart.Repository)
	chart.Repository, chart.Name, chart.Digest = strings.TrimSuffix(directory, "/"), name, text(spec, "ref", "digest")
	chart.Version, chart.VersionIn, chart.VersionField = cmp.Or(text(spec, "ref", "tag"), "latest"), source, "spec.ref.tag"
	if constraint := text(spec, "ref", "semver"); constraint != "" {
		chart.Version, chart.VersionField = constraint, "spec.ref.semver"
	}
	return nil, nil
}
