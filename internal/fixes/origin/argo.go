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

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// pinnedRevision matches a commit, a reference that is not a branch, or a range of versions. A plain tag looks like a branch.
var pinnedRevision = regexp.MustCompile(`^[0-9a-f]{40,64}$|^refs/|[*^~<>= ]`)

// managedByLabel is the label with which OpenShift GitOps assigns a namespace to the Argo CD in another one.
const managedByLabel = "argocd.argoproj.io/managed-by"

// kargoAnnotation lists the stages that may update an Application, in the form "project:stage,project:stage".
const kargoAnnotation = "kargo.akuity.io/authorized-stage"

// trackedBy returns the Application that the tracking annotation or label of o names. The namespace is empty for that of Argo CD itself.
func trackedBy(o *unstructured.Unstructured) (namespace, name string) {
	name, _, _ = strings.Cut(o.GetAnnotations()["argocd.argoproj.io/tracking-id"], ":")
	name = cmp.Or(name, o.GetLabels()["argocd.argoproj.io/instance"], o.GetLabels()["app.kubernetes.io/instance"])
	if namespace, rest, hasNamespace := strings.Cut(name, "_"); hasNamespace {
		return namespace, rest
	}
	return "", name
}

// getTracking returns the Application in o's cluster that o names and that confirms it, or nil.
func (f Finder) getTracking(ctx context.Context, o *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	// An instance of Argo CD that manages one namespace usually runs in it.
	namespaces := append(slices.Clone(f.ArgoNamespaces), o.GetNamespace())
	return f.getConfirming(ctx, o, namespaces, func(application deployer.Application) bool {
		return !isTrackedOnlyByChartLabel(o) || isForThisCluster(application)
	})
}

// getConfirming returns the Application that o names in one of Argo CD's namespaces, or nil. It ignores those that are not eligible.
func (f Finder) getConfirming(
	ctx context.Context, o *unstructured.Unstructured, namespaces []string, isEligible func(deployer.Application) bool,
) (*unstructured.Unstructured, error) {
	own, name := trackedBy(o)
	if own != "" {
		namespaces = []string{own}
	}
	var unconfirmed error
	for _, namespace := range slices.Compact(namespaces) {
		resource, err := f.get(ctx, Ref{KindApplication, namespace, name})
		if err != nil {
			return nil, err
		}
		if resource == nil {
			continue
		}
		switch application := deployer.Read[deployer.Application](resource.Object); {
		case !isEligible(application):
		case isMember(o, application.Members()) && isLeftOver(o, application):
			unconfirmed = problemf(candorv1alpha1.ReasonOriginNotConfirmed, "%s is a hook from an earlier sync of %s, so no commit changes it. "+
				"Delete it, and give the hook a deletion policy.", refOf(o), refOf(resource))
		case isMember(o, application.Members()):
			return resource, nil
		case !isTrackedOnlyByChartLabel(o):
			unconfirmed = notConfirmed(o, resource, "its status.resources does not list the "+o.GetKind())
		}
	}
	return nil, unconfirmed
}

// isLeftOver reports whether o is a hook with a generated name, and a later sync has not run it. Argo CD lists such hooks while they exist.
func isLeftOver(o *unstructured.Unstructured, application deployer.Application) bool {
	synced := application.Status.OperationState.SyncResult.Resources
	isGeneratedHook := o.GetGenerateName() != "" && deployer.IsHook(KindApplication, o.GetAnnotations())
	return isGeneratedHook && len(synced) > 0 && !slices.Contains(synced, memberOf(o))
}

// isTrackedOnlyByChartLabel reports whether the name came from app.kubernetes.io/instance, which charts set without Argo CD too.
func isTrackedOnlyByChartLabel(o *unstructured.Unstructured) bool {
	return o.GetAnnotations()["argocd.argoproj.io/tracking-id"]+o.GetLabels()["argocd.argoproj.io/instance"] == ""
}

// isForThisCluster can be false for this cluster too, if it is registered under its external address.
func isForThisCluster(application deployer.Application) bool {
	destination := application.Spec.Destination
	return slices.Contains([]string{"", "in-cluster", "https://kubernetes.default.svc"}, strings.TrimSuffix(cmp.Or(destination.Server, destination.Name), "/"))
}

// hasCompared reports whether Argo CD could read the current sources of an Application.
func hasCompared(application deployer.Application) bool {
	hasFailed := slices.ContainsFunc(application.Status.Conditions, func(c deployer.Condition) bool {
		return c.Type == "ComparisonError" || c.Type == "InvalidSpecError"
	})
	compared := application.Status.Sync.ComparedTo
	if hasFailed || compared == nil {
		return !hasFailed
	}
	if hydrator := application.Spec.SourceHydrator; hydrator != nil {
		// Argo CD compares the hydrated branch, which can be in another repository.
		hydrated := application.Status.SourceHydrator.LastSuccessfulOperation.SourceHydrator.DrySource
		return hydrator.DrySource.RepoURL == compared.Source.RepoURL || hydrator.DrySource.RepoURL == hydrated.RepoURL
	}
	return slices.EqualFunc(compared.AllSources(), application.Spec.AllSources(), func(a, b deployer.ApplicationSource) bool {
		return a.RepoURL == b.RepoURL && a.Path == b.Path
	})
}

func (f Finder) findApplication(ctx context.Context, o *unstructured.Unstructured) (*Origin, error) {
	if _, name := trackedBy(o); name == "" {
		return nil, nil
	}
	namespace, err := f.get(ctx, Ref{Kind: kindNamespace, Name: o.GetNamespace()})
	if err != nil {
		return nil, err
	}
	if namespace != nil && namespace.GetLabels()[managedByLabel] != "" {
		f.ArgoNamespaces = append([]string{namespace.GetLabels()[managedByLabel]}, f.ArgoNamespaces...)
	}
	application, err := f.getTracking(ctx, o)
	if application == nil {
		return nil, err
	}
	// Another destination can be this cluster's external address, but also a cluster whose workload has the same name.
	if !isForThisCluster(deployer.Read[deployer.Application](application.Object)) {
		if found, err := f.findInHub(ctx, o); found != nil || err != nil {
			return found, err
		}
	}
	return f.followApplication(ctx, application, o)
}

// findInHub ignores the hub's Applications for other clusters, which can list workloads with the same name.
func (f Finder) findInHub(ctx context.Context, o *unstructured.Unstructured) (*Origin, error) {
	if _, name := trackedBy(o); f.OpenHub == nil || name == "" {
		return nil, nil
	}
	h, err := f.OpenHub()
	if err != nil {
		return nil, err
	}
	application, err := h.getConfirming(ctx, o, h.ArgoNamespaces, func(application deployer.Application) bool {
		destination := application.Spec.Destination
		return slices.Contains(h.Destinations, strings.TrimSuffix(cmp.Or(destination.Server, destination.Name), "/"))
	})
	if application == nil {
		return nil, err
	}
	return h.followApplication(ctx, application, o)
}

// followApplication returns the origin for a member of an Application. The Application's own values and overrides are in the files of the
// resource that applies it.
func (f Finder) followApplication(ctx context.Context, application, member *unstructured.Unstructured) (*Origin, error) {
	found, err := readApplication(application)
	if err != nil {
		return found, err
	}
	applied, err := f.getDeclaring(ctx, application)
	sync := deployer.Sync{Member: memberOf(member)}
	var parent *Origin
	if applied != nil {
		sync.IsStartedBySet = deployer.Read[deployer.ApplicationSet](applied.Object).StartsSyncs()
		found.readTemplate(applied, application)
		parent, err = f.findApplier(ctx, applied)
	}
	found.stages = []stage{readArgoStage(application, sync)}
	problem := AsProblem(err)
	hasGit := found.Git != Git{}
	switch {
	case err != nil && problem == nil:
		return nil, err
	case parent != nil && problem == nil:
		found.addApplier(parent, applied)
	case parent != nil && problem.Reason == candorv1alpha1.ReasonPromotionRequired && parent.Git.isOnBranchOf(found.Git):
		return found, problem
	case hasGit:
	case problem != nil && problem.Reason != candorv1alpha1.ReasonOriginNotConfirmed:
		return found, problem
	default:
		return found, problemf(candorv1alpha1.ReasonOriginNotFound, "%s has no source in Git, and no Application or Kustomization applies %s from a branch. %s",
			found.Ref, refOf(cmp.Or(applied, application)), RemedyGitOpsRepo)
	}
	return found, nil
}

// getDeclaring returns the resource whose manifest has an Application's spec: its ApplicationSet, or else the Application itself. The result
// is nil if another controller generates the Application.
func (f Finder) getDeclaring(ctx context.Context, application *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	switch owners := application.GetOwnerReferences(); {
	case len(owners) == 0:
		return application, nil
	case owners[0].Kind == deployer.KindApplicationSet:
		return f.get(ctx, Ref{deployer.KindApplicationSet, application.GetNamespace(), owners[0].Name})
	}
	return nil, nil
}

// findApplier returns the Application or Kustomization that applies a resource from Git, or nil. With an error, it cannot be edited.
func (f Finder) findApplier(ctx context.Context, resource *unstructured.Unstructured) (*Origin, error) {
	application, err := f.getTracking(ctx, resource)
	var parent *Origin
	switch {
	case application != nil:
		parent, err = readApplication(application)
		parent.stages = []stage{readArgoStage(application, deployer.Sync{Member: memberOf(resource)})}
	case err == nil:
		parent, _, err = f.readKustomization(ctx, resource)
	}
	if parent == nil || parent.Git == (Git{}) {
		return nil, err
	}
	return parent, err
}

// addApplier adds the parent that applies an Application or its ApplicationSet, unless the Application deploys another branch.
func (o *Origin) addApplier(parent *Origin, applied *unstructured.Unstructured) {
	hasGit := o.Git != Git{}
	mayBeSameBranch := o.Git.Branch == parent.Git.Branch || o.Git.Branch == "" || parent.Git.Branch == ""
	if hasGit && (!mayBeSameBranch || !o.Git.Repository.Is(parent.Git.Repository)) {
		return
	}
	o.addStages(parent, applied.Object["spec"])
	isGenerated := applied.GetKind() == deployer.KindApplicationSet
	if isGenerated {
		parent.Source.Chain = append(parent.Source.Chain, declared(applied))
	}
	if !hasGit {
		o.appliedBy(parent)
		return
	}
	if o.Git.Branch != parent.Git.Branch {
		o.AssumedDefault = cmp.Or(o.Git.Branch, parent.Git.Branch)
	}
	if isGenerated || parent.Kind == KindKustomization {
		o.Applier = parent.Source.Chain
		return
	}
	// An app of apps is small, and can also configure Argo CD Image Updater.
	o.Source = withOptional(parent.Source.Chain, o.Source)
}

// selectGitSource returns the index of the source whose repository gets pull requests, or -1. The last values file that another source
// provides overrides the chart and the other files.
func selectGitSource(spec deployer.ApplicationSpec) int {
	sources := spec.AllSources()
	selected := slices.IndexFunc(sources, func(source deployer.ApplicationSource) bool { return !source.IsChart() })
	for _, source := range sources {
		for _, file := range source.Helm.ValueFiles {
			if i := spec.Referenced(file); i >= 0 && !sources[i].IsChart() {
				selected = i
			}
		}
	}
	return selected
}

// readApplication returns an Application as an origin. An error is a *Problem.
func readApplication(resource *unstructured.Unstructured) (*Origin, error) {
	o, err := readSources(resource)

	// The remedies for other problems do not apply, because Kargo itself can pin a commit or build an artifact.
	if stages := strings.TrimSpace(resource.GetAnnotations()[kargoAnnotation]); stages != "" {
		names := strings.FieldsFunc(stages, func(r rune) bool { return r == ',' })
		return o, problemf(candorv1alpha1.ReasonPromotionRequired, "Kargo manages %s, so a promotion to %.260s could undo a merge. "+
			"If no Warehouse subscribes to the image or chart, change the version in the files that Kargo promotes.", o.Ref, strings.Join(names, " or "))
	}
	return o, err
}

// readSources takes Git from selectGitSource, and Release from the first chart.
func readSources(resource *unstructured.Unstructured) (*Origin, error) {
	application := deployer.Read[deployer.Application](resource.Object)
	o := newOrigin(resource)
	o.Revision = fmt.Sprint(application.Status.Sync.Revision, application.Status.Sync.Revisions)
	if !hasCompared(application) {
		return o, notFetched(o.Ref)
	}
	if application.DeploysArtifact() {
		return o, untraced("The source of %s is an OCI artifact instead of a Git repository.", o.Ref)
	}
	sources := application.Spec.AllSources()
	for i := range sources {
		if application.HasDiscoveredPlugin(i) {
			o.annotate(render.PluginAnnotation(i), "true")
		}
	}
	if i := slices.IndexFunc(sources, deployer.ApplicationSource.IsChart); i >= 0 {
		o.Release = readRelease(o.Ref, application, i)
	}
	i := selectGitSource(application.Spec)
	if i < 0 {
		return o, nil
	}
	var err error
	o.Source.RepoURL = sources[i].RepoURL
	o.Git, err = readGitSource(o.Ref, sources[i])
	if err != nil {
		return o, err
	}
	for _, source := range sources {
		other, err := readGitSource(o.Ref, source)
		if other.Repository.Is(o.Git.Repository) {
			o.Git.Path = cmp.Or(o.Git.Path, other.Path)
		}
		if other.Repository.Is(o.Git.Repository) && (err != nil || other.Branch != o.Git.Branch) {
			return o, problemf(candorv1alpha1.ReasonOriginNotSupported,
				"%s deploys several revisions of %s. Use one branch, or change the image yourself.", o.Ref, o.Git.Repository)
		}
	}
	return o, nil
}

func readGitSource(application Ref, source deployer.ApplicationSource) (Git, error) {
	repository, err := repositoryOf(application, source.RepoURL)
	git := Git{Repository: repository, Path: cleanPath(source.Path)}
	if err != nil {
		return git, err
	}
	revision := strings.TrimPrefix(source.TargetRevision, "refs/heads/")
	if pinnedRevision.MatchString(revision) {
		return git, Pinned(application, "targetRevision", revision)
	}
	if revision != "HEAD" {
		git.Branch = revision
	}
	return git, nil
}

// readRelease describes the chart that is the source with the given index.
func readRelease(ref Ref, application deployer.Application, index int) *Release {
	source := application.Spec.AllSources()[index]
	helm := source.Helm
	release := &Release{
		Name: application.ReleaseName(source), Namespace: application.Spec.Destination.Namespace, Values: helm.ValuesObject,
		HasOtherValues: len(helm.ValueFiles)+len(helm.Parameters)+len(helm.FileParameters) > 0,
	}
	if release.Values == nil && yaml.Unmarshal([]byte(helm.Values), &release.Values) != nil {
		release.HasOtherValues = true
	}
	field := "spec.source.targetRevision"
	if len(application.Spec.Sources) > 0 {
		field = fmt.Sprintf("spec.sources[%d].targetRevision", index)
	}
	release.Chart.locate(source.RemoteChart(), ref, field)
	deployed := application.Status.Sync.Revision
	if revisions := application.Status.Sync.Revisions; index < len(revisions) {
		deployed = revisions[index]
	}
	if !strings.HasPrefix(deployed, "sha256:") { // the revision of an oci:// source
		release.Chart.Deployed = deployed
	}
	return release
}
