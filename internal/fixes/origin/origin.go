// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package origin follows the links of Flux and Argo CD from a workload to the place in Git that defines it. Anyone can set a label, so
// a link counts only if the resource that it names confirms it.
package origin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"reflect"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// The kinds of an origin.
const (
	KindKustomization = deployer.KindKustomization
	KindHelmRelease   = deployer.KindHelmRelease
	KindApplication   = deployer.KindApplication
)

// The groups of the resources from which OLM creates operators. Their images come from catalogs instead of Git.
const (
	groupOLM   = "operators.coreos.com"
	GroupOLMv1 = "olm.operatorframework.io"
)

const (
	kindNamespace = "Namespace"
	// maxOwners limits the length of a chain of owners.
	maxOwners = 3
)

// apis has the group and the supported versions of each kind, newest first.
var apis = map[string]struct {
	group    string
	versions []string
}{
	KindKustomization:           {deployer.GroupKustomize, []string{"v1"}},
	KindHelmRelease:             {deployer.GroupHelm, []string{"v2", "v2beta2", "v2beta1"}},
	KindApplication:             {deployer.GroupArgo, []string{"v1alpha1"}},
	deployer.KindApplicationSet: {deployer.GroupArgo, []string{"v1alpha1"}},
	kindNamespace:               {"", []string{"v1"}},
	deployer.KindGitRepository:  {deployer.GroupSource, []string{"v1"}},
	deployer.KindHelmRepository: {deployer.GroupSource, []string{"v1", "v1beta2"}},
	deployer.KindOCIRepository:  {deployer.GroupSource, []string{"v1", "v1beta2"}},

	deployer.KindExternalArtifact:  {deployer.GroupSource, []string{"v1"}},
	deployer.KindArtifactGenerator: {deployer.GroupSourceExtensions, []string{"v1beta1"}},
}

// Ref identifies a resource.
type Ref struct{ Kind, Namespace, Name string }

// String formats r for messages, such as "Kustomization flux-system/apps".
func (r Ref) String() string { return r.Kind + " " + r.Namespace + "/" + r.Name }

func refOf(o *unstructured.Unstructured) Ref { return Ref{o.GetKind(), o.GetNamespace(), o.GetName()} }

// Origin is the Flux or Argo CD resource that deploys a workload.
type Origin struct {
	// Ref is zero if no resource has confirmed that it deploys the workload.
	Ref
	// Git is the place that defines the workload. It is zero if the workload is not deployed from Git.
	Git Git
	// Release is set if the workload comes from a Helm chart in a chart repository, or from a HelmRelease.
	Release *Release
	// Source is what to render. Its resources have no status, so it changes only if a user changes them.
	Source render.Source
	// Revision changes when the resource deploys other values or another commit. It is no input of a rendering, so hashes omit it.
	Revision string `json:"-"`
	// Applier has the links that apply the first link of Source from the same branch.
	Applier []render.Resource
	// ChartApplier, if set, is another Kustomization that applies the OCIRepository of the release from the same branch.
	ChartApplier render.Resource `json:",omitempty"`
	// AssumedDefault is set if the optional links are on the same branch only if the repository's default branch has this name.
	AssumedDefault string `json:",omitempty"`
	// SharedTemplate is the name of the ApplicationSet that generates the origin, unless its generators can yield nothing else.
	SharedTemplate string `json:",omitempty"`
	// GeneratedPaths has the files and directories that the generators of SharedTemplate select for this origin.
	GeneratedPaths []string `json:",omitempty"`
	// Owner is set if the origin deploys this owner of the workload, which has not passed its labels on.
	Owner Ref `json:",omitzero"`
	// Problem, if set, explains why the origin cannot get a pull request.
	Problem *Problem

	// stages ends with the origin's own. They follow the deployer's status, so hashes must not include them.
	stages []stage
}

// Git is a directory on a branch.
type Git struct {
	Repository Repository
	// Branch is empty for the repository's default branch. In an Application, it can also be the name of a tag.
	Branch string
	// Path is empty for the root.
	Path string
}

// Release is an installation of a Helm chart.
type Release struct {
	Name, Namespace string
	Chart           Chart
	// Values has the values that the HelmRelease or Application itself contains.
	Values map[string]any
	// HasOtherValues is true if files, parameters, ConfigMaps or Secrets add to Values.
	HasOtherValues bool
}

// Chart identifies a Helm chart.
type Chart struct {
	// Repository is the URL of the directory that has index.yaml, or an oci:// URL without the chart's name. It is empty if the chart is in
	// Git, or if its source is unknown.
	Repository string
	Name       string
	// Path is the chart's directory, if the chart is in Git.
	Path string
	// Version is the version or range as it is written, and Deployed is the version that runs, if it is known. Digest is set if an
	// OCIRepository pins one.
	Version, Deployed, Digest string
	// VersionIn is the resource that has Version, and VersionField is the field, such as "spec.chart.spec.version".
	VersionIn    Ref
	VersionField string
	// Secret has the credentials for Repository. It is zero if there are none.
	Secret Ref
}

// locate sets the fields of a chart outside Git.
func (c *Chart) locate(remote deployer.Chart, versionIn Ref, versionField string) {
	c.Repository = remote.Repository
	c.Name = remote.Name
	c.Version = remote.Version
	c.Digest = remote.Digest
	c.VersionIn = versionIn
	c.VersionField = versionField
}

// Problem is the reason and the message of a condition.
type Problem struct {
	Reason, Message string
	// IsDenied is true if Candor was not allowed to read a resource, so the origin may still exist. Stored hashes omit it.
	IsDenied bool `json:"-"`
	// IsArtifact is true if the origin deploys an artifact that Candor cannot follow to Git.
	IsArtifact bool `json:"-"`
}

// Error implements error.
func (p *Problem) Error() string { return p.Message }

// AsProblem returns the Problem in an error, or nil.
func AsProblem(err error) *Problem {
	problem, _ := errors.AsType[*Problem](err)
	return problem
}

func problemf(reason, format string, values ...any) *Problem {
	return &Problem{Reason: reason, Message: fault.OneLine(fmt.Sprintf(format, values...), 1024)}
}

// Finder finds origins.
type Finder struct {
	// Get reads a resource. It returns nil if the resource or its CRD does not exist. An error that is a *Problem becomes the origin's.
	Get func(ctx context.Context, kind schema.GroupVersionKind, namespace, name string) (*unstructured.Unstructured, error)
	// ArgoNamespaces lists the namespaces in which Argo CD may run.
	ArgoNamespaces []string
	// OpenHub is nil unless an Argo CD in another cluster deploys to this one. It is called only if no origin in this cluster is known to
	// deploy to it.
	OpenHub func() (*Hub, error)
	// Now is the current time. Only obstacles depend on it.
	Now time.Time
}

// Hub is an Argo CD in another cluster.
type Hub struct {
	// Finder reads that cluster.
	Finder
	// Destinations has the names and URLs by which the hub knows this cluster.
	Destinations []string
}

// Find returns the origin of a workload, of which it needs only the type and the metadata. The result is nil if the workload names no
// resource that exists in this cluster.
func (f Finder) Find(ctx context.Context, workload *unstructured.Unstructured) (*Origin, error) {
	found, err := f.findNamed(ctx, workload)
	for owned, depth := workload, 0; found == nil && err == nil && depth < maxOwners; depth++ {
		owned, err = f.getOwner(ctx, owned)
		if problem := AsProblem(err); problem != nil {
			return &Origin{Problem: problem}, nil
		}
		if owned == nil {
			break
		}
		found, err = f.findNamed(ctx, owned)
		if found != nil {
			found.Owner = refOf(owned)
		}
	}
	return found, err
}

// getOwner returns the custom resource that controls o, or nil. Anyone can write an owner reference, so the owner must be in o's namespace.
func (f Finder) getOwner(ctx context.Context, o *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	reference := metav1.GetControllerOf(o)
	if reference == nil {
		return nil, nil
	}
	kind := schema.FromAPIVersionAndKind(reference.APIVersion, reference.Kind)
	isBuiltIn := !strings.Contains(kind.Group, ".") || strings.HasSuffix(kind.Group, ".k8s.io")
	if isBuiltIn || kind.Group == groupOLM || kind.Group == GroupOLMv1 {
		return nil, nil
	}
	owner, err := f.Get(ctx, kind, o.GetNamespace(), reference.Name)
	switch {
	case AsProblem(err) != nil:
		problem := problemf(candorv1alpha1.ReasonOriginNotFound, "%s names no origin, and Candor is not allowed to read its owner, %s %s. "+
			"If that resource is in Git, give Candor the permission to get %s.", refOf(o), kind.Kind, reference.Name, kind.GroupKind())
		problem.IsDenied = true
		return nil, problem
	case owner == nil || owner.GetNamespace() != o.GetNamespace():
		return nil, err
	}
	return owner, nil
}

// findNamed returns the origin that the metadata of a resource names, or nil.
func (f Finder) findNamed(ctx context.Context, workload *unstructured.Unstructured) (*Origin, error) {
	var unconfirmed *Origin
	// A workload can keep the labels of a tool that deployed it earlier.
	for _, find := range []func(context.Context, *unstructured.Unstructured) (*Origin, error){
		f.findHelmRelease, f.findKustomization, f.findApplication, f.findInHub,
	} {
		o, err := find(ctx, workload)
		switch problem := AsProblem(err); {
		case problem != nil && o != nil:
			o.Problem = problem
			return o, nil
		case problem != nil && unconfirmed == nil:
			unconfirmed = &Origin{Problem: problem}
		case problem == nil && (o != nil || err != nil):
			return o, err
		}
	}
	return unconfirmed, nil
}

// get returns nil if the resource does not exist in any supported version.
func (f Finder) get(ctx context.Context, ref Ref) (*unstructured.Unstructured, error) {
	api := apis[ref.Kind]
	for _, version := range api.versions {
		o, err := f.Get(ctx, schema.GroupVersionKind{Group: api.group, Version: version, Kind: ref.Kind}, ref.Namespace, ref.Name)
		if o != nil || err != nil {
			return o, err
		}
	}
	return nil, nil
}

// newOrigin returns an origin whose Source has only the given resource.
func newOrigin(o *unstructured.Unstructured) *Origin {
	// The hashes of Revision are stored, so its form must not change.
	return &Origin{Ref: refOf(o), Source: render.Source{Chain: []render.Resource{declared(o)}}, Revision: "[]"}
}

// declared returns the parts of a resource that a rendering depends on.
func declared(o *unstructured.Unstructured) render.Resource {
	annotations := map[string]any{}
	for key, value := range o.GetAnnotations() {
		if key == deployer.AnnotationGeneratePaths || strings.HasPrefix(key, "argocd-image-updater.argoproj.io/") {
			annotations[key] = value
		}
	}
	metadata := map[string]any{"namespace": o.GetNamespace(), "name": o.GetName()}
	if len(annotations) > 0 {
		metadata["annotations"] = annotations
	}
	return render.Resource{"apiVersion": o.GetAPIVersion(), "kind": o.GetKind(), "metadata": metadata, "spec": o.Object["spec"]}
}

// annotate passes a fact that the spec lacks to the renderer. The origin must not have a parent yet.
func (o *Origin) annotate(key, value string) {
	_ = unstructured.SetNestedField(o.Source.Chain[0], value, "metadata", "annotations", key) // declared has created the metadata
}

// appliedBy puts the resource that applies o from Git at the start of the chain.
func (o *Origin) appliedBy(parent *Origin) {
	o.Source.Chain = append(parent.Source.Chain, o.Source.Chain...)
	o.Source.RepoURL = cmp.Or(o.Source.RepoURL, parent.Source.RepoURL)
	o.Source.Unfollowed = append(o.Source.Unfollowed, parent.Source.Unfollowed...)
	o.Applier = parent.Applier
	if o.Git == (Git{}) {
		o.Git = parent.Git
	}
}

// SourceFor returns what to render for a change to one of the versions, which can be empty. It includes the Applier only if the spec that
// the Applier applies has a version, because an Applier's directory is often the whole cluster.
func (o *Origin) SourceFor(versions ...string) render.Source {
	if o.Applier == nil {
		return o.Source
	}
	spec := fmt.Sprint(o.Source.Chain[0]["spec"])
	if slices.ContainsFunc(versions, func(version string) bool { return version != "" && strings.Contains(spec, version) }) {
		return withOptional(o.Applier, o.Source)
	}
	return o.Source
}

// SourceForChart is like SourceFor, for a change to the given version of a chart.
func (o *Origin) SourceForChart(version string) render.Source {
	source := o.SourceFor(strings.TrimPrefix(version, "v"))
	isIncluded := slices.ContainsFunc(source.Chain, func(link render.Resource) bool { return reflect.DeepEqual(link, o.ChartApplier) })
	if o.ChartApplier == nil || isIncluded {
		return source
	}
	return withOptional([]render.Resource{o.ChartApplier}, source)
}

func withOptional(links []render.Resource, source render.Source) render.Source {
	source.Chain = slices.Concat(links, source.Chain)
	source.Optional += len(links)
	return source
}

func memberOf(o *unstructured.Unstructured) deployer.Member {
	return deployer.Member{Group: o.GroupVersionKind().Group, Kind: o.GetKind(), Namespace: o.GetNamespace(), Name: o.GetName()}
}

// isMember reports whether o or its controller is one of the members. Operators copy labels from their custom resources to workloads.
func isMember(o *unstructured.Unstructured, members []deployer.Member) bool {
	m := memberOf(o)
	if slices.Contains(members, m) {
		return true
	}
	owner := metav1.GetControllerOf(o)
	if owner == nil {
		return false
	}
	m.Group = schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind).Group
	m.Kind = owner.Kind
	m.Name = owner.Name
	return slices.Contains(members, m)
}

// notConfirmed repeats nothing about the claimed resource but its name, because o can belong to another team.
func notConfirmed(o, claimed *unstructured.Unstructured, cause string) *Problem {
	return problemf(candorv1alpha1.ReasonOriginNotConfirmed, "The metadata of %s names %s, but %s. "+
		"Check that the %s has been applied, or correct the labels and annotations.", refOf(o), refOf(claimed), cause, claimed.GetKind())
}

// notFetched is the problem of a resource whose spec can name a repository that its author is not allowed to read. The inventory would
// still list the workloads of the earlier spec.
func notFetched(ref Ref) *Problem {
	return problemf(candorv1alpha1.ReasonOriginNotConfirmed,
		"The status of %s does not show that its current source was fetched. Check its conditions, and that it is not suspended.", ref)
}

// Status returns the origin as an ImageUpdate shows it, without the result of FindObstacle. o may be nil.
func (o *Origin) Status() *candorv1alpha1.Origin {
	if o == nil {
		return nil
	}
	status := &candorv1alpha1.Origin{
		Kind: o.Kind, Namespace: o.Namespace, Name: o.Name, Repository: fault.OneLine(o.Git.Repository.String(), 1024),
		Branch: fault.OneLine(o.Git.Branch, 253), Path: fault.OneLine(o.Git.Path, 1024),
	}
	if o.Release != nil {
		status.Chart, status.ChartVersion = fault.OneLine(o.Release.Chart.Name, 253), fault.OneLine(o.Release.Chart.Deployed, 128)
	}
	if o.Problem != nil {
		status.Message = o.Problem.Message
	}
	return status
}

func cleanPath(name string) string { return path.Clean("/" + name)[1:] }
