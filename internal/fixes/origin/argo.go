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
)

// pinnedRevision matches a commit, a reference that is not a branch, or a range of versions. A plain tag looks like a branch.
var pinnedRevision = regexp.MustCompile(`^[0-9a-f]{40,64}$|^refs/|[*^~<>= ]`)

// getTracking returns the Application that the tracking annotation or label of o names, or nil.
func (f Finder) getTracking(ctx context.Context, o *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	name, _, _ := strings.Cut(o.GetAnnotations()["argocd.argoproj.io/tracking-id"], ":")
	name = cmp.Or(name, o.GetLabels()["argocd.argoproj.io/instance"], o.GetLabels()["app.kubernetes.io/instance"])
	// An instance of Argo CD that manages one namespace usually runs in it.
	namespaces := slices.Compact(append(slices.Clone(f.ArgoNamespaces), o.GetNamespace()))
	if namespace, rest, hasNamespace := strings.Cut(name, "_"); hasNamespace {
		namespaces, name = []string{namespace}, rest
	}
	var unconfirmed error
	for _, namespace := range namespaces {
		resource, err := f.get(ctx, Ref{KindApplication, namespace, name})
		if err != nil {
			return nil, err
		}
		if resource == nil {
			continue
		}
		switch application := deployer.Read[deployer.Application](resource.Object); {
		case isTrackedOnlyByChartLabel(o) && !isForThisCluster(application):
		case isMember(o, application.Members()):
			return resource, nil
		case isTrackedOnlyByChartLabel(o):
		default:
			unconfirmed = notConfirmed(o, resource, "its status.resources does not list the "+o.GetKind())
		}
	}
	return nil, unconfirmed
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
	return slices.EqualFunc(compared.AllSources(), application.Spec.AllSources(), func(a, b deployer.ApplicationSource) bool {
		return a.RepoURL == b.RepoURL && a.Path == b.Path
	})
}

func (f Finder) findApplication(ctx context.Context, o *unstructured.Unstructured) (*Origin, error) {
	application, err := f.getTracking(ctx, o)
	if application == nil {
		return nil, err
	}
	found, err := readApplication(application)
	if err != nil {
		return found, err
	}
	// The Application's own values and overrides are in the files of the Application that applies it.
	parent, err := f.findParent(ctx, application)
	hasGit := found.Git != Git{}
	switch {
	case err != nil:
		return nil, err
	case parent != nil && !hasGit, parent != nil && parent.Source.RepoURL == found.Source.RepoURL && parent.Git.Branch == found.Git.Branch:
		found.appliedBy(parent)
	case !hasGit:
		return found, problemf(candorv1alpha1.ReasonOriginNotFound,
			"%s has no source in Git, and no Application applies it from a branch. %s", found.Ref, RemedyGitOpsRepo)
	}
	return found, nil
}

// findParent returns the Application that applies another one from a branch, or nil.
func (f Finder) findParent(ctx context.Context, application *unstructured.Unstructured) (*Origin, error) {
	resource, err := f.getTracking(ctx, application)
	if AsProblem(err) != nil {
		return nil, nil
	}
	if resource == nil {
		return nil, err
	}
	parent, problem := readApplication(resource)
	// An Application that an ApplicationSet generates is not in Git, even if the parent lists its owner.
	if problem != nil || parent.Git == (Git{}) || len(application.GetOwnerReferences()) > 0 {
		return nil, nil
	}
	return parent, nil
}

// readApplication takes Git from the first source in Git, and Release from the first chart. An error is a *Problem.
func readApplication(resource *unstructured.Unstructured) (*Origin, error) {
	application := deployer.Read[deployer.Application](resource.Object)
	o := newOrigin(resource)
	o.Revision = fmt.Sprint(application.Status.Sync.Revision, application.Status.Sync.Revisions)
	if !hasCompared(application) {
		return o, notFetched(o.Ref)
	}
	sources := application.Spec.AllSources()
	if i := slices.IndexFunc(sources, deployer.ApplicationSource.IsChart); i >= 0 {
		o.Release = readRelease(o.Ref, application, i)
	}
	i := slices.IndexFunc(sources, func(source deployer.ApplicationSource) bool { return !source.IsChart() })
	if i < 0 {
		return o, nil
	}
	var err error
	o.Source.RepoURL = sources[i].RepoURL
	o.Git, err = readGitSource(o.Ref, sources[i])
	if err != nil {
		return o, err
	}
	for _, source := range sources[i+1:] {
		other, err := readGitSource(o.Ref, source)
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
