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
		application, err := f.get(ctx, Ref{KindApplication, namespace, name})
		switch {
		case err != nil:
			return nil, err
		case application == nil:
		case isTrackedOnlyByChartLabel(o) && !isForThisCluster(application):
		case isInResources(o, application):
			return application, nil
		case isTrackedOnlyByChartLabel(o):
		default:
			unconfirmed = notConfirmed(o, application, "its status.resources does not list the "+o.GetKind())
		}
	}
	return nil, unconfirmed
}

// isTrackedOnlyByChartLabel reports whether the name came from app.kubernetes.io/instance, which charts set without Argo CD too.
func isTrackedOnlyByChartLabel(o *unstructured.Unstructured) bool {
	return o.GetAnnotations()["argocd.argoproj.io/tracking-id"]+o.GetLabels()["argocd.argoproj.io/instance"] == ""
}

// isForThisCluster can be false for this cluster too, if it is registered under its external address.
func isForThisCluster(application *unstructured.Unstructured) bool {
	destination := field[map[string]any](application.Object, "spec", "destination")
	return slices.Contains([]string{"", "in-cluster", "https://kubernetes.default.svc"},
		strings.TrimSuffix(cmp.Or(text(destination, "server"), text(destination, "name")), "/"))
}

// hasCompared reports whether Argo CD could read the current sources of an Application.
func hasCompared(application *unstructured.Unstructured) bool {
	hasFailed := slices.ContainsFunc(objects(application.Object, "status", "conditions"), func(condition map[string]any) bool {
		return text(condition, "type") == "ComparisonError" || text(condition, "type") == "InvalidSpecError"
	})
	compared := field[map[string]any](application.Object, "status", "sync", "comparedTo")
	if hasFailed || compared == nil {
		return !hasFailed
	}
	return slices.EqualFunc(sourcesOf(compared), sourcesOf(field[map[string]any](application.Object, "spec")), func(a, b map[string]any) bool {
		return text(a, "repoURL") == text(b, "repoURL") && text(a, "path") == text(b, "path")
	})
}

func isInResources(o, application *unstructured.Unstructured) bool {
	return slices.ContainsFunc(objects(application.Object, "status", "resources"), func(r map[string]any) bool {
		// Argo CD lists any resource that has its label, but marks those that are not in Git for pruning.
		return !field[bool](r, "requiresPruning") && isMember(o, member{text(r, "group"), text(r, "kind"), text(r, "namespace"), text(r, "name")})
	})
}

// sourcesOf returns the sources of an Application.
func sourcesOf(spec map[string]any) []map[string]any {
	if sources := objects(spec, "sources"); len(sources) > 0 {
		return sources
	}
	return []map[string]any{field[map[string]any](spec, "source")}
}

func isChartSource(source map[string]any) bool {
	return text(source, "chart") != "" || strings.HasPrefix(text(source, "repoURL"), "oci://")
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
func readApplication(application *unstructured.Unstructured) (*Origin, error) {
	o, spec := newOrigin(application)
	if !hasCompared(application) {
		return o, notFetched(o.Ref)
	}
	sources := sourcesOf(spec)
	if i := slices.IndexFunc(sources, isChartSource); i >= 0 {
		o.Release = readRelease(application, sources[i], i)
	}
	i := slices.IndexFunc(sources, func(source map[string]any) bool { return !isChartSource(source) })
	if i < 0 {
		return o, nil
	}
	var err error
	o.Source.RepoURL = text(sources[i], "repoURL")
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

func readGitSource(application Ref, source map[string]any) (Git, error) {
	repository, err := repositoryOf(application, text(source, "repoURL"))
	if err != nil {
		return Git{}, err
	}
	git, revision := Git{Repository: repository, Path: cleanPath(text(source, "path"))}, strings.TrimPrefix(text(source, "targetRevision"), "refs/heads/")
	if pinnedRevision.MatchString(revision) {
		return git, Pinned(application, "targetRevision", revision)
	}
	if revision != "HEAD" {
		git.Branch = revision
	}
	return git, nil
}

func readRelease(application *unstructured.Unstructured, source map[string]any, index int) *Release {
	helm := field[map[string]any](source, "helm")
	release := &Release{
		Name: cmp.Or(text(helm, "releaseName"), application.GetName()), Namespace: text(application.Object, "spec", "destination", "namespace"),
		Chart: chartOf(source), Values: field[map[string]any](helm, "valuesObject"),
		HasOtherValues: len(field[[]any](helm, "valueFiles"))+len(objects(helm, "parameters"))+len(objects(helm, "fileParameters")) > 0,
	}
	if release.Values == nil && yaml.Unmarshal([]byte(text(helm, "values")), &release.Values) != nil {
		release.HasOtherValues = true
	}
	chart := &release.Chart
	chart.VersionIn, chart.VersionField = refOf(application), "spec.source.targetRevision"
	chart.Deployed = text(application.Object, "status", "sync", "revision")
	if len(objects(application.Object, "spec", "sources")) > 0 {
		chart.VersionField = fmt.Sprintf("spec.sources[%d].targetRevision", index)
	}
	if revisions := field[[]any](application.Object, "status", "sync", "revisions"); index < len(revisions) {
		chart.Deployed, _ = revisions[index].(string)
	}
	if strings.HasPrefix(chart.Deployed, "sha256:") { // the revision of an oci:// source
		chart.Deployed = ""
	}
	return release
}

func chartOf(source map[string]any) Chart {
	chart := Chart{Repository: strings.TrimRight(text(source, "repoURL"), "/"), Name: text(source, "chart"), Version: text(source, "targetRevision")}
	switch {
	case !strings.Contains(chart.Repository, "://"): // Argo CD writes the registry of a chart without a scheme
		chart.Repository = "oci://" + chart.Repository
	case strings.HasPrefix(chart.Repository, "oci://"): // and with a scheme, the URL includes the chart
		i := strings.LastIndex(chart.Repository, "/")
		chart.Repository, chart.Name = chart.Repository[:i], chart.Repository[i+1:]
	}
	return chart
}
