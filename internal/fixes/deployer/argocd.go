// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package deployer

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"
)

// AnnotationGeneratePaths lists the paths whose changes make Argo CD render an Application again.
const AnnotationGeneratePaths = "argocd.argoproj.io/manifest-generate-paths"

// Application is an Argo CD Application.
type Application struct {
	Metadata Metadata
	Spec     ApplicationSpec
	Status   ApplicationStatus
}

// ApplicationStatus is the status of an Application.
type ApplicationStatus struct {
	Conditions []Condition
	// ReconciledAt is the time of the last comparison with Git, which Argo CD repeats every few minutes.
	ReconciledAt time.Time
	Resources    []struct {
		Member
		// Status is Synced or OutOfSync. A hook has neither.
		Status                string
		RequiresPruning, Hook bool
	}
	Sync struct {
		Revisioned
		Status     string
		ComparedTo *ApplicationSpec
	}
	// OperationState describes the running sync, or else the last one.
	OperationState struct {
		Phase      string
		StartedAt  time.Time
		RetryCount int
		SyncResult struct {
			Revisioned
			Resources []Member
		}
	}
	// SourceType is the tool that renders spec.source: Helm, Kustomize, Directory or Plugin. SourceTypes is for spec.sources, even with one item.
	SourceType     string
	SourceTypes    []string
	SourceHydrator struct {
		CurrentOperation        struct{ Phase string }
		LastSuccessfulOperation struct{ SourceHydrator SourceHydrator }
	}
}

// Revisioned has the commit or the chart version of an Application's only source, or those of all its sources.
type Revisioned struct {
	Revision  string
	Revisions []string
}

// Members returns the resources that the Application applies, including its hooks.
func (a Application) Members() []Member {
	var members, hooks []Member
	namespaces := []string{a.Spec.Destination.Namespace}
	for _, r := range a.Status.Resources {
		// Argo CD lists any resource that has its label. It marks those that are not in Git for pruning, but also all hooks.
		switch {
		case r.Hook:
			hooks = append(hooks, r.Member)
		case !r.RequiresPruning:
			members = append(members, r.Member)
			namespaces = append(namespaces, r.Namespace)
		}
	}
	// Any team can annotate a resource as a hook, so a hook counts only where the Application deploys.
	return append(members, slices.DeleteFunc(hooks, func(hook Member) bool { return !slices.Contains(namespaces, hook.Namespace) })...)
}

// Watches reports whether a commit that changes only the given file makes Argo CD render the Application again.
func (a Application) Watches(file string) bool {
	items := strings.FieldsFunc(a.Metadata.Annotations[AnnotationGeneratePaths], func(r rune) bool { return r == ';' })
	for _, item := range items {
		item = strings.TrimSpace(item) // as Argo CD does since version 3.4
		for _, source := range a.Spec.AllSources() {
			pattern := path.Join("/", source.Path, item)
			if path.IsAbs(item) {
				pattern = path.Clean(item)
			}
			isMatch, _ := path.Match(pattern, "/"+file)
			if isMatch || strings.HasPrefix("/"+file+"/", strings.TrimSuffix(pattern, "/")+"/") {
				return true
			}
		}
	}
	return len(items) == 0
}

// sourceType returns the tool that Argo CD reports for the source with an index in AllSources, or "". With a source hydrator, that is the tool
// for the hydrated branch. The status does not name the one for the dry source.
func (a Application) sourceType(index int) string {
	switch {
	case a.Spec.SourceHydrator != nil, len(a.Spec.Sources) == 0:
		return a.Status.SourceType
	case index < len(a.Status.SourceTypes):
		return a.Status.SourceTypes[index]
	}
	return ""
}

// HasDiscoveredPlugin reports whether Argo CD renders the source with an index in AllSources with a plugin that the spec does not name.
func (a Application) HasDiscoveredPlugin(index int) bool {
	return a.sourceType(index) == "Plugin" && a.Spec.AllSources()[index].Plugin == nil
}

// DeploysArtifact reports whether the only source is an OCI artifact with manifests. In the spec, such a source looks like a chart.
func (a Application) DeploysArtifact() bool {
	sources := a.Spec.AllSources()
	tool := a.sourceType(0)
	hasManifests := tool == "Kustomize" || tool == "Directory"
	return hasManifests && len(sources) == 1 && sources[0].IsChart()
}

// ReleaseName returns the name with which Argo CD renders the chart of a source.
func (a Application) ReleaseName(source ApplicationSource) string {
	return cmp.Or(source.Helm.ReleaseName, a.Metadata.Name)
}

// ApplicationSpec is the spec of an Application.
type ApplicationSpec struct {
	Source         ApplicationSource
	Sources        []ApplicationSource
	SourceHydrator *SourceHydrator
	Destination    struct{ Server, Name, Namespace string }
	Project        string
	SyncPolicy     struct {
		SyncOptions []string
		// Automated is nil for manual sync.
		Automated *struct {
			Enabled  *bool
			SelfHeal bool
			Prune    bool

			_ struct{} `inert:"*"`
		}

		_ struct{} `inert:"*"`
	}
	IgnoreDifferences []struct {
		// Kind can be a pattern.
		Kind, Name                      string
		JSONPointers, JQPathExpressions []string

		_ struct{} `inert:"group managedFieldsManagers namespace"`
	}

	_ struct{} `inert:"info revisionHistoryLimit"`
}

// SourceHydrator makes Argo CD commit the rendering of DrySource to another branch, and deploy that branch.
type SourceHydrator struct {
	DrySource ApplicationSource

	_ struct{} `inert:"hydrateTo syncSource"`
}

// AllSources returns the sources that users edit, which is at least one.
func (s ApplicationSpec) AllSources() []ApplicationSource {
	switch {
	case s.SourceHydrator != nil:
		return []ApplicationSource{s.SourceHydrator.DrySource}
	case len(s.Sources) > 0:
		return s.Sources
	}
	return []ApplicationSource{s.Source}
}

// Referenced returns the index in AllSources of the source that a values file of the form $ref/path names, or -1.
func (s ApplicationSpec) Referenced(file string) int {
	return slices.IndexFunc(s.AllSources(), func(source ApplicationSource) bool {
		return source.Ref != "" && strings.HasPrefix(file, "$"+source.Ref+"/")
	})
}

// ApplicationSource is a directory in Git, or a chart.
type ApplicationSource struct {
	RepoURL, TargetRevision, Path, Chart, Ref string

	Helm      HelmOptions
	Kustomize KustomizeOptions
	Directory DirectoryOptions
	Plugin    *Plugin

	_ struct{} `inert:"name tagPrefix"`
}

// Merge returns the source with the overrides from an .argocd-source file. Objects are merged, and other values are replaced.
func (s ApplicationSource) Merge(overrides map[string]any) (ApplicationSource, error) {
	return Decode[ApplicationSource](merge(Read[any](s), overrides))
}

// merge ignores the case of keys, because the structs have no JSON tags.
func merge(base, override any) any {
	merged, isObject := base.(map[string]any)
	fields, isOverriddenByObject := override.(map[string]any)
	if !isObject || !isOverriddenByObject {
		return override
	}
	for key, value := range fields {
		for existing := range merged {
			if strings.EqualFold(existing, key) {
				key = existing
			}
		}
		merged[key] = merge(merged[key], value)
	}
	return merged
}

// IsChart reports whether the source is a chart outside Git.
func (s ApplicationSource) IsChart() bool {
	return s.Chart != "" || strings.HasPrefix(s.RepoURL, "oci://")
}

// RemoteChart returns the chart of a source for which IsChart is true.
func (s ApplicationSource) RemoteChart() Chart {
	chart := Chart{Repository: strings.TrimRight(s.RepoURL, "/"), Name: s.Chart, Version: s.TargetRevision}
	switch {
	case !strings.Contains(s.RepoURL, "://"): // Argo CD writes the registry of a chart without a scheme
		chart.Repository = "oci://" + chart.Repository
	case strings.HasPrefix(s.RepoURL, "oci://") && (s.Chart == "" || strings.HasSuffix(chart.Repository, "/"+s.Chart)):
		chart.Repository, chart.Name = splitChartURL(s.RepoURL)
	}
	return chart
}

// ValuesPath returns the path in its repository of a values file of the source in a directory. A name that starts with $ref/ or / is relative
// to the root.
func ValuesPath(directory, file string) string {
	if strings.HasPrefix(file, "$") || strings.HasPrefix(file, "/") {
		_, file, _ = strings.Cut(file, "/")
		return path.Clean("./" + file)
	}
	return path.Clean("./" + path.Join(directory, file))
}

// Capabilities replace the version and the APIs of the cluster in a rendering.
type Capabilities struct {
	KubeVersion string
	APIVersions []string
}

// HelmOptions are the arguments of helm template. Each of ValueFiles, the values, Parameters and FileParameters overrides those before it.
type HelmOptions struct {
	Capabilities
	ReleaseName, Namespace  string
	ValueFiles              []string
	IgnoreMissingValueFiles bool
	// ValuesObject, if set, replaces Values.
	Values       string
	ValuesObject map[string]any
	Parameters   []struct {
		Name, Value string
		ForceString bool
	}
	FileParameters []struct{ Name, Path string }
	// SkipCrds omits the chart's crds directory.
	SkipCrds bool

	_ struct{} `inert:"passCredentials skipSchemaValidation skipTests version"`
}

// KustomizeOptions are the changes that Argo CD makes to a kustomization.
type KustomizeOptions struct {
	Overlay
	Capabilities
	Namespace string
	// Images have the form [name=]newName[:tag][@digest].
	Images []string

	_ struct{} `inert:"commonAnnotations commonAnnotationsEnvsubst commonLabels forceCommonAnnotations forceCommonLabels labelIncludeTemplates labelWithoutSelector replicas version"`
}

// DirectoryOptions select the manifests in a directory.
type DirectoryOptions struct {
	Recurse          bool
	Include, Exclude string
	Jsonnet          any
}

// Plugin selects a config management plugin, and has its inputs.
type Plugin struct {
	Env, Parameters []PluginInput

	_ struct{} `inert:"name"`
}

// Inputs returns the variables and the parameters.
func (p Plugin) Inputs() []PluginInput { return slices.Concat(p.Env, p.Parameters) }

// PluginInput is a variable, which has a Value, or a parameter, which has the fields after it.
type PluginInput struct {
	Name, Value string
	String      string
	Array       []string
	Map         map[string]string
}

// Text returns the input in the form "name= values". The values can be secret.
func (i PluginInput) Text() string {
	return fmt.Sprintln(i.Name+"=", i.Value, i.String, i.Array, i.Map)
}

// ApplicationSet is an Argo CD ApplicationSet.
type ApplicationSet struct {
	Metadata Metadata
	Spec     ApplicationSetSpec
}

// HasOneApplication reports whether the generators can yield only one Application. The status is no proof, because Argo CD writes it before
// it creates an Application.
func (s ApplicationSet) HasOneApplication() bool {
	generators := Read[[]struct {
		List struct {
			Elements     []any
			ElementsYaml string
		}
	}](s.Spec.Generators)
	return len(generators) == 1 && len(generators[0].List.Elements) == 1 && generators[0].List.ElementsYaml == ""
}

// StartsSyncs reports whether the ApplicationSet syncs its Applications itself, in which case it disables their automated sync.
func (s ApplicationSet) StartsSyncs() bool { return s.Spec.Strategy.Type == "RollingSync" }

// ApplicationSetSpec is the spec of an ApplicationSet.
type ApplicationSetSpec struct {
	Template struct {
		// Spec is that of an Application, with placeholders in its strings.
		Spec any

		_ struct{} `inert:"metadata"`
	}
	// The other fields can keep a value in Template from reaching an Application.
	Generators, IgnoreApplicationDifferences any
	TemplatePatch                            string
	SyncPolicy                               struct {
		ApplicationsSync string

		_ struct{} `inert:"preserveResourcesOnDeletion"`
	}
	Strategy struct {
		Type string

		_ struct{} `inert:"deletionOrder rollingSync"`
	}

	_ struct{} `inert:"applyNestedSelectors goTemplate goTemplateOptions preservedFields"`
}

// KindImageUpdater is the kind that configures Argo CD Image Updater since version 1.0.
const KindImageUpdater = "ImageUpdater"

// ImageUpdater lists the images that Argo CD Image Updater manages.
type ImageUpdater struct {
	Spec struct {
		ApplicationRefs []struct {
			NamePattern string
			Images      []struct{ ImageName string }
		}
	}
}

// ImagesOf returns the images that are managed for an Application, or for any Application if the name is empty.
func (u ImageUpdater) ImagesOf(application string) []string {
	var images []string
	for _, ref := range u.Spec.ApplicationRefs {
		if isMatch, _ := path.Match(ref.NamePattern, application); !isMatch && application != "" {
			continue
		}
		for _, image := range ref.Images {
			images = append(images, image.ImageName)
		}
	}
	return images
}
