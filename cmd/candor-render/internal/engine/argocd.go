// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"cmp"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/gobwas/glob"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// urlDecoration matches the parts in which the URLs of one Git repository can differ.
var urlDecoration = regexp.MustCompile(`^(\w+://)?([^/@]+@)?|:\d+\b|(\.git)?/?$`)

// application is an Application with its manifest.
type application struct {
	deployer.Application
	resource
}

// instanceNames returns the names by which Argo CD can know the Application. The first applies outside Argo CD's own namespace, which a
// manifest does not show. Files with that name exist only in that case.
func (a application) instanceNames() []string {
	return []string{a.namespace() + "_" + a.name(), a.name()}
}

// expand replaces Argo CD's variables, except for those that Candor does not know, such as the commit.
func (a application) expand(text, instanceName string, source deployer.ApplicationSource) string {
	variables := map[string]string{
		"$":                                 "$",
		"ARGOCD_APP_NAME":                   instanceName,
		"ARGOCD_APP_NAMESPACE":              a.Spec.Destination.Namespace,
		"ARGOCD_APP_PROJECT_NAME":           a.Spec.Project,
		"ARGOCD_APP_SOURCE_PATH":            source.Path,
		"ARGOCD_APP_SOURCE_REPO_URL":        source.RepoURL,
		"ARGOCD_APP_SOURCE_TARGET_REVISION": source.TargetRevision,
	}
	return os.Expand(text, func(name string) string { return cmp.Or(variables[name], "$"+name) })
}

// isInTree reports whether a source of an Application is in the repository that is rendered.
func (j *job) isInTree(source deployer.ApplicationSource) bool {
	normalize := func(url string) string {
		return strings.ToLower(strings.Replace(urlDecoration.ReplaceAllString(url, ""), ":", "/", 1))
	}
	isSameURL := j.RepoURL == "" || normalize(j.RepoURL) == normalize(source.RepoURL)
	return isSameURL && j.stat(".").Path != ""
}

// renderApplication follows Argo CD's repository server. live is the Application in the cluster.
func (j *job) renderApplication(r, live resource) ([]resource, error) {
	spec, err := follow[deployer.ApplicationSpec](j, r)
	if err != nil {
		return nil, err
	}
	a := application{deployer.Application{Metadata: deployer.Metadata{Namespace: r.namespace(), Name: r.name()}, Spec: spec}, r}
	a.Metadata.Annotations = map[string]string{
		deployer.AnnotationGeneratePaths: cmp.Or(live.annotation(deployer.AnnotationGeneratePaths), r.annotation(deployer.AnnotationGeneratePaths)),
	}
	firstFile := len(j.readFiles)
	var all []resource
	for i, source := range spec.AllSources() {
		if source.Plugin == nil && live.annotation(render.PluginAnnotation(i)) != "" {
			source.Plugin = &deployer.Plugin{}
		}

		var found []resource
		switch {
		case source.IsChart():
			found, err = j.renderArgoSource(a, source)
		case source.Path == "" && source.Ref != "":
		case j.isInTree(source):
			found, err = j.renderArgoPath(a, source)
		default:
			// Of two resources with the same name, Argo CD applies that of the later source.
			j.omitAbove(encodeResources(all), "the sources of Application %s in other repositories", a.name())
			j.recordLooseValues(a, source)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	setDefaultNamespace(all, spec.Destination.Namespace)
	markForcedByArgo(all, spec.SyncPolicy.SyncOptions)
	markKeptByArgo(all, spec)
	j.recordIgnoredByArgo(a, all)
	j.recordUnwatched(a.Application, j.readFiles[firstFile:])
	j.recordAutomation(a, slices.Concat(j.rendered, all))
	return all, nil
}

// recordAutomation records the images that Argo CD Image Updater manages for an Application.
func (j *job) recordAutomation(a application, all []resource) {
	if images := a.annotation("argocd-image-updater.argoproj.io/image-list"); images != "" {
		j.result.Automated = append(j.result.Automated, images)
	}
	for _, r := range all {
		if r.kind() == deployer.KindImageUpdater {
			j.result.Automated = append(j.result.Automated, deployer.Read[deployer.ImageUpdater](r.fields).ImagesOf(a.name())...)
		}
	}
}

// renderArgoPath renders a source in the Tree.
func (j *job) renderArgoPath(a application, source deployer.ApplicationSource) ([]resource, error) {
	merged, err := j.applySourceFiles(a, inRepository(source.Path), source)
	if err != nil {
		return nil, err
	}

	// Argo CD does not let these files select another source.
	merged.RepoURL, merged.Path, merged.Chart = source.RepoURL, source.Path, source.Chart
	return j.renderArgoSource(a, merged)
}

func (j *job) renderArgoSource(a application, source deployer.ApplicationSource) ([]resource, error) {
	if source.Plugin != nil {
		return j.renderWithoutPlugin(a, source)
	}
	return j.renderWithTool(a, source)
}

// renderWithTool renders a source with the tool that its options or its files select.
func (j *job) renderWithTool(a application, source deployer.ApplicationSource) ([]resource, error) {
	directory := inRepository(source.Path)
	switch {
	case source.IsChart():
		return j.renderArgoChart(a, source)
	case hasOptions(source.Directory):
		return j.renderArgoDirectory(a, directory, source.Directory)
	case hasOptions(source.Helm) && j.isChart(directory):
		return j.renderArgoChart(a, source)
	case j.findKustomization(directory) != "":
		return j.renderArgoKustomization(a, directory, source)
	case j.isChart(directory):
		return j.renderArgoChart(a, source)
	}
	return j.renderArgoDirectory(a, directory, source.Directory)
}

func hasOptions(options any) bool { return !deployer.IsEmpty(deployer.Read[any](options)) }

// applySourceFiles returns a source with the overrides in its directory.
func (j *job) applySourceFiles(a application, directory string, source deployer.ApplicationSource) (deployer.ApplicationSource, error) {
	files := []string{path.Join(directory, ".argocd-source.yaml")}
	for _, name := range a.instanceNames() {
		if file := path.Join(directory, ".argocd-source-"+name+".yaml"); j.stat(file).Path != "" {
			files = append(files, file)
			break
		}
	}
	for _, file := range files {
		var overrides map[string]any
		err := yaml.Unmarshal(j.read(file).Content, &overrides)
		if err == nil {
			source, err = source.Merge(overrides)
		}
		if err != nil {
			return source, invalidYAML(file)
		}
		if len(deployer.Unfollowed[deployer.ApplicationSource](overrides)) > 0 {
			j.omitUnfollowed("the unknown fields in %s", file)
		}
	}
	return source, nil
}

func (j *job) renderArgoDirectory(a application, directory string, options deployer.DirectoryOptions) ([]resource, error) {
	j.own(directory)
	include, includeErr := glob.Compile(cmp.Or(options.Include, "*"))
	exclude, excludeErr := glob.Compile(options.Exclude)
	if includeErr != nil || excludeErr != nil {
		return nil, refuse(render.Invalid, "The include or exclude pattern of Application %s is not valid. Correct it.", a.name())
	}
	return j.readManifests(directory, func(name string, isDir bool) bool {
		if isDir {
			return options.Recurse
		}
		name = strings.TrimPrefix(name, directory+"/")
		isSelected := include.Match(name) && !exclude.Match(name)
		if isSelected && path.Ext(name) == ".jsonnet" {
			j.omit("the Jsonnet files in %s", directory)
		}
		return isSelected
	}, invalidYAML)
}

func (j *job) renderArgoKustomization(a application, directory string, source deployer.ApplicationSource) ([]resource, error) {
	j.own(directory)
	options := source.Kustomize
	defer j.useCapabilities(options.Capabilities)()
	o, err := j.newOverlay(a.resource, directory, options.Overlay)
	if err != nil {
		return nil, err
	}
	o.namespace = options.Namespace
	for _, argument := range options.Images {
		o.images = append(o.images, argoImage(a.expand(argument, a.name(), source)))
	}
	return j.kustomize(directory, o.apply)
}

// useCapabilities replaces the cluster's version and APIs with those that a source sets, until the result is called.
func (j *job) useCapabilities(c deployer.Capabilities) (restore func()) {
	original := j.Source
	j.KubeVersion = cmp.Or(c.KubeVersion, j.KubeVersion)
	if len(c.APIVersions) > 0 {
		j.APIVersions = c.APIVersions
	}
	return func() { j.Source = original }
}
