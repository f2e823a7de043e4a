// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origin

import (
	"cmp"
	"context"
	"path"
	"reflect"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/deployer"
)

// sourceFailures lists the reasons with which a Kustomization or HelmRelease reports that it cannot use its source.
var sourceFailures = []string{"AccessDenied", "ArtifactFailed"}

// uneditableSources lists the reasons of the problems with a GitRepository that Flux can use, but Candor cannot edit.
var uneditableSources = []string{candorv1alpha1.ReasonSourcePinned, candorv1alpha1.ReasonOriginNotSupported}

// getLabeled returns the Kustomization or HelmRelease that the labels of o name, or nil.
func (f Finder) getLabeled(ctx context.Context, kind string, o *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	labels, group := o.GetLabels(), apis[kind].group
	return f.get(ctx, Ref{kind, labels[group+"/namespace"], labels[group+"/name"]})
}

// readKustomization returns the Kustomization that applies o, as an origin and as a resource.
func (f Finder) readKustomization(ctx context.Context, o *unstructured.Unstructured) (*Origin, *unstructured.Unstructured, error) {
	resource, err := f.getLabeled(ctx, KindKustomization, o)
	if resource == nil {
		return nil, nil, err
	}
	k := deployer.Read[deployer.Kustomization](resource.Object)
	if k.Spec.KubeConfig != nil || !isMember(o, k.Status.Members()) {
		return nil, nil, notConfirmed(o, resource, "its status.inventory does not list the "+o.GetKind()+" in this cluster")
	}
	found := newOrigin(resource)
	own, err := f.readFluxStage(ctx, resource, sets.New[Ref]())
	if err != nil {
		return nil, nil, err
	}
	found.stages = []stage{own}
	source := Ref{k.Spec.SourceRef.Kind, cmp.Or(k.Spec.SourceRef.Namespace, found.Namespace), k.Spec.SourceRef.Name}
	if !hasAcceptedSource(k.Metadata, k.Status, k.Spec.Suspend, source.Namespace) {
		return found, resource, notFetched(found.Ref)
	}
	if source.Kind == deployer.KindExternalArtifact {
		found.Git, err = f.traceArtifact(ctx, found, source, k.Spec.Path)
		return found, resource, err
	}
	found.Git, err = f.readGitRepository(ctx, found, source)
	found.Git.Path = cleanPath(k.Spec.Path)
	return found, resource, err
}

// findKustomization also looks for the Kustomization that applies the origin, because the origin's own spec can set an image.
func (f Finder) findKustomization(ctx context.Context, o *unstructured.Unstructured) (*Origin, error) {
	found, resource, err := f.readKustomization(ctx, o)
	if err != nil {
		return found, err
	}
	if found == nil {
		return nil, checkResourceSet(o)
	}
	parent, _, err := f.readKustomization(ctx, resource)
	switch {
	case AsProblem(err) != nil:
	case err != nil:
		return nil, err
	case parent != nil && parent.Ref != found.Ref && parent.Git.isOnBranchOf(found.Git):
		found.Applier = parent.Source.Chain
		found.addStages(parent, resource.Object["spec"])
	}
	return found, nil
}

// checkResourceSet returns a problem if the labels of o name a ResourceSet of Flux Operator, whose templates Candor cannot render. The
// labels need no confirmation, because they lead to no repository.
func checkResourceSet(o *unstructured.Unstructured) error {
	const prefix = "resourceset.fluxcd.controlplane.io/"
	set := Ref{"ResourceSet", o.GetLabels()[prefix+"namespace"], o.GetLabels()[prefix+"name"]}
	if set.Name == "" {
		return nil
	}
	return problemf(candorv1alpha1.ReasonOriginNotSupported,
		"Change the version in the resources or inputs of %s yourself. It generates %s, and Candor cannot edit a ResourceSet.", set, refOf(o))
}

// isOutdated reports whether a generation in a status is set, and belongs to an earlier spec.
func isOutdated(generation *int64, metadata deployer.Metadata) bool {
	return generation != nil && *generation != metadata.Generation
}

// hasAcceptedSource reports whether Flux could use the source in the current spec of a Kustomization or HelmRelease. Flux can forbid a
// reference to another namespace, and the rest of the status then still describes an earlier spec.
func hasAcceptedSource(metadata deployer.Metadata, status deployer.FluxStatus, isSuspended bool, sourceNamespace string) bool {
	ready := status.Ready()
	isAllowedNamespace := sourceNamespace == metadata.Namespace || strings.HasPrefix(status.HelmChart, sourceNamespace+"/")
	switch {
	case slices.Contains(sourceFailures, ready.Reason):
		return false
	case isSuspended && isAllowedNamespace: // a suspension changes the spec, and Flux does not update the conditions for it
		return true
	case isOutdated(ready.ObservedGeneration, metadata):
		return false
	case status.AwaitsDependency() && isAllowedNamespace: // Flux records no attempt until the dependency is ready
		return true
	}
	// A HelmRelease reports progress before it checks the reference, but records an attempt only after it has loaded the chart.
	return !isOutdated(status.LastAttemptedGeneration, metadata)
}

// hasFetched reports whether Flux could read the current URL of a GitRepository. Its CRD defaults status.observedGeneration to -1.
func hasFetched(source deployer.Source) bool {
	ready := source.Status.Ready()
	return ready.Status != "False" && !isOutdated(ready.ObservedGeneration, source.Metadata) &&
		!isOutdated(source.Status.ObservedGeneration, source.Metadata)
}

func (f Finder) getSource(ctx context.Context, user, source Ref) (*unstructured.Unstructured, error) {
	o, err := f.get(ctx, source)
	if o == nil && err == nil {
		return nil, problemf(candorv1alpha1.ReasonOriginNotFound, "%s, the source of %s, does not exist. Create it, or correct the reference.", source, user)
	}
	return o, err
}

func (f Finder) readGitRepository(ctx context.Context, user *Origin, ref Ref) (Git, error) {
	if ref.Kind != deployer.KindGitRepository {
		return Git{}, untraced("The source of %s is %s instead of a GitRepository.", user.Ref, ref)
	}
	resource, err := f.getSource(ctx, user.Ref, ref)
	if err != nil {
		return Git{}, err
	}
	source := deployer.Read[deployer.Source](resource.Object)
	if !hasFetched(source) {
		return Git{}, notFetched(ref)
	}
	if user.Kind == KindKustomization { // a HelmRelease gets this stage from the Kustomization that has the edited files
		user.addSource(resource, nil, f.Now)
	}
	for _, field := range deployer.Unfollowed[deployer.SourceSpec](resource.Object["spec"]) {
		user.Source.Unfollowed = append(user.Source.Unfollowed, field+" of GitRepository "+ref.Name)
	}
	repository, err := repositoryOf(ref, source.Spec.URL)
	git := Git{Repository: repository}
	selected := source.Spec.Ref
	branch, isBranch := strings.CutPrefix(selected.Name, "refs/heads/")
	switch { // in Flux's order of precedence
	case err != nil:
		return git, err
	case selected.Commit != "":
		return git, Pinned(ref, "spec.ref.commit", selected.Commit)
	case isBranch:
		git.Branch = branch
	case selected.Name != "":
		return git, Pinned(ref, "spec.ref.name", selected.Name)
	case selected.SemVer != "":
		return git, Pinned(ref, "spec.ref.semver", selected.SemVer)
	case selected.Tag != "":
		return git, Pinned(ref, "spec.ref.tag", selected.Tag)
	default:
		git.Branch = cmp.Or(selected.Branch, "master")
	}
	return git, nil
}

// isInRelease reports whether a HelmRelease installs o in this cluster.
func isInRelease(o *unstructured.Unstructured, release deployer.HelmRelease) bool {
	installedAs := o.GetAnnotations()["meta.helm.sh/release-name"]
	switch {
	case release.Spec.KubeConfig != nil:
		return false
	case isMember(o, release.Status.Members()):
		return true
	// The inventory omits hooks, and earlier versions of Flux have none.
	case o.GetNamespace() != release.ReleaseNamespace():
		return false
	case installedAs == "": // Helm annotates neither hooks nor the resources that an operator creates from those of the release
		return metav1.GetControllerOf(o) != nil || deployer.IsHook(KindHelmRelease, o.GetAnnotations())
	}
	return installedAs == release.ReleaseName()
}

func (f Finder) findHelmRelease(ctx context.Context, o *unstructured.Unstructured) (*Origin, error) {
	resource, err := f.getLabeled(ctx, KindHelmRelease, o)
	if resource == nil {
		return nil, err
	}
	release := deployer.Read[deployer.HelmRelease](resource.Object)
	if !isInRelease(o, release) {
		return nil, notConfirmed(o, resource, "the "+o.GetKind()+" is not part of its release in this cluster")
	}
	found := newOrigin(resource)
	own, err := f.readFluxStage(ctx, resource, sets.New[Ref]())
	if err != nil {
		return nil, err
	}
	found.stages = []stage{own}
	deployed := ""
	if history := release.Status.History; len(history) > 0 {
		deployed = history[0].ChartVersion
		found.Revision = deployed + " " + history[0].ConfigDigest
	}
	if !hasAcceptedSource(release.Metadata, release.Status, release.Spec.Suspend, release.ChartSource().Namespace) {
		return found, notFetched(found.Ref)
	}
	found.Release = &Release{
		Name: release.ReleaseName(), Namespace: release.ReleaseNamespace(), Chart: Chart{Deployed: deployed}, Values: release.Spec.Values,
		HasOtherValues: len(release.Spec.ValuesFrom)+len(release.Spec.Chart.Spec.ValuesFiles) > 0,
	}
	chartGit, err := f.readChart(ctx, found, release)
	if err != nil {
		return found, err
	}
	parent, err := f.findKustomization(ctx, resource)
	if parent != nil {
		found.appliedBy(parent)
		found.addStages(parent, nil)
	}
	switch {
	case err != nil:
		return found, err
	case parent == nil:
		return found, problemf(candorv1alpha1.ReasonOriginNotFound, "No Kustomization applies %s from Git. %s", found.Ref, RemedyGitOpsRepo)
	}
	found.Source.IsChartElsewhere = chartGit != nil && !chartGit.isOnBranchOf(found.Git)
	return found, f.findChartApplier(ctx, found)
}

// findChartApplier looks for the Kustomization that applies the resource with the chart's version, if that is not the HelmRelease.
func (f Finder) findChartApplier(ctx context.Context, o *Origin) error {
	ref := o.Release.Chart.VersionIn
	if ref.Kind != deployer.KindOCIRepository {
		return nil
	}
	source, err := f.getSource(ctx, o.Ref, ref)
	if err != nil {
		return err
	}
	applier, _, err := f.readKustomization(ctx, source)
	switch {
	case AsProblem(err) != nil:
		return nil
	case applier == nil || err != nil:
		return err
	}
	if link := applier.Source.Chain[0]; applier.Git.isOnBranchOf(o.Git) && !reflect.DeepEqual(link, o.Source.Chain[0]) {
		o.ChartApplier = link
		o.addStages(applier, source.Object["spec"])
	}
	return nil
}

// readChart sets the chart of a HelmRelease. If the chart is in Git, it returns that place, which is zero unless Candor can edit it.
func (f Finder) readChart(ctx context.Context, o *Origin, release deployer.HelmRelease) (*Git, error) {
	chart := &o.Release.Chart
	template := release.Spec.Chart.Spec
	reference := release.ChartSource()
	ref := Ref{reference.Kind, reference.Namespace, reference.Name}
	chart.Name = template.Chart
	if release.HasInlineSource() {
		chart.Secret = secretOf(template.SourceSpec, ref.Namespace)
		chart.locateOCI(template.SourceSpec, o.Ref, "spec.chart.spec")
		return nil, nil
	}
	if ref.Kind == deployer.KindGitRepository {
		chart.Name = path.Base(template.Chart)
		chart.Path = cmp.Or(cleanPath(template.Chart), ".")
		git, err := f.readGitRepository(ctx, o, ref)
		if problem := AsProblem(err); problem != nil && slices.Contains(uneditableSources, problem.Reason) {
			return &Git{}, nil // the release's values can still be edited
		}
		return &git, err
	}
	if ref.Kind != deployer.KindHelmRepository && ref.Kind != deployer.KindOCIRepository {
		problem := problemf(candorv1alpha1.ReasonOriginNotSupported, "Candor cannot read the chart of %s from %s. Change the image yourself.", o.Ref, ref)
		problem.IsArtifact = true
		return nil, problem
	}
	resource, err := f.getSource(ctx, o.Ref, ref)
	if err != nil {
		return nil, err
	}
	o.Source.Related = append(o.Source.Related, declared(resource))
	source := deployer.Read[deployer.Source](resource.Object).Spec
	chart.Secret = secretOf(source, ref.Namespace)
	if ref.Kind == deployer.KindHelmRepository {
		if !strings.HasPrefix(source.URL, "oci://") { // Flux keeps no index of a registry, and ignores the suspension
			o.addSource(resource, template.Version, f.Now)
		}
		chart.locate(source.HelmChart(template.HelmChartSpec), o.Ref, "spec.chart.spec.version")
		chart.Version = cmp.Or(chart.Version, "*")
		return nil, nil
	}
	o.addSource(resource, source.Ref.Tag, f.Now)
	chart.locateOCI(source, ref, "spec")
	return nil, nil
}

// secretOf returns the zero value if a source has no credentials.
func secretOf(source deployer.SourceSpec, namespace string) Ref {
	if source.SecretRef.Name == "" {
		return Ref{}
	}
	return Ref{"Secret", namespace, source.SecretRef.Name}
}

// locateOCI sets the fields of a chart from the spec of an OCIRepository, which is in the given resource and field.
func (c *Chart) locateOCI(source deployer.SourceSpec, resource Ref, field string) {
	versionField := field + ".ref.tag"
	if source.Ref.SemVer != "" {
		versionField = field + ".ref.semver"
	}

	c.locate(source.OCIChart(), resource, versionField)
	c.Version = cmp.Or(c.Version, "latest")

	// Flux reports the version with a part of the digest in the place of its build metadata, which a tag has after an underscore.
	c.Deployed, _, _ = strings.Cut(c.Deployed, "+")
	if version, build, hasBuild := strings.Cut(c.Version, "_"); hasBuild && strings.TrimPrefix(version, "v") == strings.TrimPrefix(c.Deployed, "v") {
		c.Deployed += "+" + build
	}
}
