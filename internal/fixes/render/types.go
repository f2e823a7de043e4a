// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package render renders manifests with Kustomize and Helm, as Flux and Argo CD do. Templates are not trusted, so a second program does the
// work. This package starts that program, passes it the files and charts that it requests, and receives the image references.
//
// The program, candor-render, is started for each rendering. Its only environment variable is its memory limit.
package render

import (
	"context"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"
)

// OmittedLookups is the entry of Rendering.Omitted for a chart that calls lookup.
const OmittedLookups = "cluster lookups"

// KindValues is the kind of the Object that stands for a release whose chart is not available. Its Images are those that the release's
// values name. They can lack the registry or the whole repository, which the chart adds.
const KindValues = "HelmValues"

// AnnotationDirectory is set on a Kustomization in a Chain whose spec.path is in an artifact. It has the same directory's path in the Tree.
const AnnotationDirectory = "render.candor.dev/directory"

// PluginAnnotation returns the annotation that an Application in a Chain has if Argo CD has discovered a plugin for the source with an index.
func PluginAnnotation(index int) string { return fmt.Sprint("render.candor.dev/plugin-", index) }

// Resource is a Kubernetes resource in the form of unstructured.Unstructured.Object.
type Resource = map[string]any

// Source describes what to render. Set Chain, Path or Chart. Path can be followed by a Chain.
type Source struct {
	// Chain has the Flux Kustomizations, HelmReleases, ApplicationSets and Applications that lead to a workload, outermost first. If the
	// rendering of one contains the next, that version from Git replaces the given one, which keeps only the fields that Git lacks.
	Chain []Resource
	// Optional is the number of links at the start of Chain that the rest does not need. One that cannot be rendered is omitted.
	Optional int `json:",omitempty"`
	// Unfollowed names the fields outside Chain and Related that can change the result.
	Unfollowed []string `json:",omitempty"`
	// Related has the HelmRepositories, OCIRepositories, HelmCharts and ConfigMaps that the Chain refers to. Versions from Git replace them.
	Related []Resource
	// RepoURL, if set, is the repoURL by which an Application refers to the Tree. Its sources in other Git repositories are omitted.
	RepoURL string
	// IsChartElsewhere is true if the HelmRelease in Chain takes its chart from another Git repository or revision than the Tree.
	IsChartElsewhere bool `json:",omitempty"`
	// Downstream has the resources of Flux or Argo CD that deploy something built from this Source, such as an artifact. They are not rendered.
	Downstream []Resource `json:",omitempty"`

	// Path is a kustomization's directory, a chart's directory, a directory of manifests or one manifest. The root is ".".
	Path string
	// Chart is a chart to download.
	Chart *Chart
	// ReleaseName, Namespace, ValuesFiles and Values apply to the chart in Path or Chart. ValuesFiles are paths in the Tree.
	ReleaseName, Namespace string
	ValuesFiles            []string
	Values                 map[string]any

	// KubeVersion is the cluster's version, such as v1.34.2. It defaults to the version that Helm was built for.
	KubeVersion string
	// APIVersions are added to the built-in APIs in a chart's .Capabilities.
	APIVersions []string
}

// Chart identifies a chart in a chart repository or an OCI registry.
type Chart struct {
	// Repository is an https:// URL with an index.yaml, or an oci:// URL without the chart's name.
	Repository, Name string
	// Version is a version, an OCI tag or a range. It is empty for the latest version. Digest, if set, is the digest of an OCI manifest.
	Version, Digest string
	// Secret is the namespace/name of the secretRef of a Flux source, if any.
	Secret string
}

// FetchChart returns the archive of a chart.
type FetchChart func(ctx context.Context, chart Chart) ([]byte, error)

// Tree reads one commit of a repository. Paths have no leading slash, and the root is "".
type Tree interface {
	// List returns the entries of one directory. It is only called for the root and for directories that it has returned.
	List(ctx context.Context, directory string) ([]Entry, error)
	// Read returns the content of a file, or the target of a symbolic link. It is only called for entries that List has returned.
	Read(ctx context.Context, path string) ([]byte, error)
}

// Entry is a file, a directory, a symbolic link or a submodule.
type Entry struct {
	// Name has no slash.
	Name          string
	IsDir, IsLink bool
	// IsSubmodule is set only by a Tree. Files omits such entries.
	IsSubmodule bool `json:"-"`
}

// Rendering is the result of rendering a Source. Manifests can contain secrets, so it has only names, image references and hashes.
type Rendering struct {
	// Objects are the resources that the last step of the Source yields. Parents are those of the earlier steps.
	Objects, Parents []Object
	// PackagedCRDs names the CRDs that Argo CD applies from the crds directories of charts. They are not among the Objects.
	PackagedCRDs []string `json:",omitempty"`
	// Files are the paths of the files that were read, after following symbolic links.
	Files []string
	// Charts are the charts that were downloaded.
	Charts []Chart
	// Own has the directories and files that belong to this Source. Other environments can use the rest.
	Own []string
	// Frozen has the directories of charts that Flux deploys only if their version changes.
	Frozen []string
	// Omitted describes the inputs that were not available, such as "values from Secret db" or "cluster lookups".
	Omitted []string
	// LacksPlugin is true if an Application was rendered without its plugin, so Argo CD can get another result.
	LacksPlugin bool `json:",omitempty"`
	// Outranked maps inputs, such as those in Omitted, to a hash of the values that they can override. An edit that changes a hash may have no effect.
	Outranked map[string]string
	// LiveOverrides has the fields with one of the request's versions that a resource has in the cluster, but not in Git.
	LiveOverrides []Override `json:",omitempty"`
	// Unwatched maps the files that are outside the manifest-generate-paths of an Application to that Application's name.
	Unwatched map[string]string `json:",omitempty"`
	// Remote has the URLs that kustomizations list as resources, without credentials. Omitted describes them too.
	Remote []string
	// LooseValues are the values files of a chart in another Git repository, which cannot be rendered.
	LooseValues []string
	// Automated has the image lists of Argo CD Image Updater.
	Automated []string
	// SchemaErrors names the values that a chart's schema rejects, without their content. Omitted values can be the cause.
	SchemaErrors []string
	// CPUTime is the time that the program has used.
	CPUTime time.Duration
}

// Override names a field, such as spec.source.helm.parameters[image.tag] of "Application web".
type Override struct{ Resource, Field string }

// Object summarizes a rendered resource.
type Object struct {
	// Namespace is empty if neither the manifest nor the Source sets it.
	APIVersion, Kind, Namespace, Name string
	// Images has the image of each container, and the other references to an image with one of the request's versions.
	Images []Image
	// Operands has the images that a custom resource tells its operator to run. Their Container is the field's path, such as spec.image.
	Operands []Image
	// Arguments has the references that are a container's whole argument or variable. Such a text can also be a password, so show it only
	// if an image of that repository runs.
	Arguments []string `json:",omitempty"`
	// ImageHints has the other values that can select an image.
	ImageHints []ImageHint
	// Controllers maps a container to the API group or the URL of its CRDs, if the Source also applies them.
	Controllers map[string]string `json:",omitempty"`
	// Hash covers the whole resource, except for the request's versions and for checksums.
	Hash string
	// Immutable maps the fields in ImmutableKinds to hashes of their values. It is nil for other kinds, and if the resource is recreated.
	Immutable map[string]string
	// Claims names the PersistentVolumeClaims that a workload mounts. For a StatefulSet, it has those of the first Pod.
	Claims []string `json:",omitempty"`
	// HasClaim is true if the Pods of any kind of workload mount a volume claim.
	HasClaim bool `json:",omitempty"`
	// Probed names the containers that have a readiness probe.
	Probed []string `json:",omitempty"`
	// IsKept is true if the deployer would not delete the resource when a later rendering lacks it.
	IsKept bool `json:",omitempty"`
	// HasVersion is true if the resource contains one of the request's versions. IsEncrypted is true if it is encrypted with SOPS.
	HasVersion, IsEncrypted bool
	// IsHook is true if the deployer runs the resource as a hook.
	IsHook bool `json:",omitempty"`
	// Chart is the downloaded chart whose template yielded the resource, if any.
	Chart *Chart
	// Deploys is set for a Flux Kustomization, a HelmRelease, an Application and an ApplicationSet.
	Deploys *Target
}

// Key identifies a resource in the cluster.
type Key struct{ Group, Kind, Namespace, Name string }

// clusterScoped lists the kinds in ImmutableKinds and dataHolders whose metadata.namespace has no meaning.
var clusterScoped = []string{
	"ClusterRoleBinding", "CSIDriver", "CustomResourceDefinition", "IngressClass", "Namespace", "PersistentVolume", "PriorityClass", "RuntimeClass",
	"StorageClass",
}

// dataHolders lists the kinds whose deletion loses data.
var dataHolders = []Key{
	{Group: "apiextensions.k8s.io", Kind: "CustomResourceDefinition"}, {Kind: "Namespace"}, {Kind: "PersistentVolume"}, {Kind: "PersistentVolumeClaim"},
}

// Key returns the same value for a resource in all renderings.
func (o Object) Key() Key {
	key := Key{groupOf(o.APIVersion), o.Kind, o.Namespace, o.Name}
	if slices.Contains(clusterScoped, o.Kind) {
		key.Namespace = ""
	}
	return key
}

// HoldsData reports whether deleting the resource loses data.
func (o Object) HoldsData() bool {
	return slices.Contains(dataHolders, Key{Group: groupOf(o.APIVersion), Kind: o.Kind})
}

// Image is a reference to an image in a resource.
type Image struct {
	// Container is empty if the reference is not the image of a container.
	Container, Reference string
	// Version is the value of a field "version" next to the reference, if it is one of the request's versions.
	Version string
}

// ImageHint is a value outside a container that can select an image, such as a reference in an argument.
type ImageHint struct {
	// Name is the repository in a reference, or the path of a field such as spec.version.
	Name string
	// Hash is the HashValue of the reference or the field. A text that only looks like a reference can have a password in place of the tag.
	Hash string
}

// HashValue returns the Hash of an ImageHint.
func HashValue(value string) string { return fmt.Sprintf("%.16x", sha256.Sum256([]byte(value))) }

// Target describes what a resource of Flux or Argo CD deploys.
type Target struct {
	// Namespace is empty if it is not known.
	Namespace string
	// Paths are the directories and values files in Git.
	Paths []string
	// Hash covers the resource and the ConfigMaps and the chart source that it refers to, including the request's versions.
	Hash string
}

// Cause is the reason why a Source cannot be rendered.
type Cause string

// The causes of an Error.
const (
	// Invalid means that Kustomize or Helm rejected the files.
	Invalid Cause = "Invalid"
	// RemoteBase means that a kustomization needs the content of a URL.
	RemoteBase Cause = "RemoteBase"
	// Plugin means that the Source needs a plugin of Kustomize or Argo CD.
	Plugin Cause = "Plugin"
	// Environment means that a template reads environment variables.
	Environment Cause = "Environment"
	// LinkOutside means that a symbolic link leaves the repository.
	LinkOutside Cause = "LinkOutside"
	// NotInRepository means that the Source needs a file from a submodule or from Git LFS.
	NotInRepository Cause = "NotInRepository"
	// TimeLimit, MemoryLimit and SizeLimit mean that the rendering exceeded a limit. SizeLimit covers the input and the output.
	TimeLimit   Cause = "TimeLimit"
	MemoryLimit Cause = "MemoryLimit"
	SizeLimit   Cause = "SizeLimit"
	// ChartUnavailable means that a chart's repository is not known, or that FetchChart failed.
	ChartUnavailable Cause = "ChartUnavailable"
	// ValuesRejected means that a chart's templates failed with values that its schema rejects.
	ValuesRejected Cause = "ValuesRejected"
	// KubeVersion means that a chart does not support Source.KubeVersion.
	KubeVersion Cause = "KubeVersion"
)

// Error means that a Source cannot be rendered.
type Error struct {
	Cause Cause
	// Message states the cause and the remedy. It contains no values and no rendered text.
	Message string
	// Err is the error of FetchChart, if any.
	Err error `json:"-"`
	// Files lists the files that the rendering has read.
	Files []string `json:"-"`
}

// NeedsRemote returns the Error for a kustomization that needs the content of a URL.
func NeedsRemote(kustomization string, files ...string) error {
	return &Error{Cause: RemoteBase, Files: files, Message: kustomization + " refers to a remote base or file, which Candor does not download. " +
		"Copy it into the repository, or set gitOpsRepo.path and yamlPath."}
}

func (e *Error) Error() string { return e.Message }

// Unwrap returns the error of FetchChart.
func (e *Error) Unwrap() error { return e.Err }
