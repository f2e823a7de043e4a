// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package renderer

import (
	"cmp"
	"path"
	"reflect"
	"regexp"
	"strings"

	"github.com/gobwas/glob"
	"helm.sh/helm/v4/pkg/strvals"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// urlDecoration matches the parts in which the URLs of one Git repository can differ.
var urlDecoration = regexp.MustCompile(`^(\w+://)?([^/@]+@)?|:\d+\b|(\.git)?/?$`)

// isInTree reports whether a source of an Application is in the repository that is rendered.
func (j *job) isInTree(source deployer.ApplicationSource) bool {
	normalize := func(url string) string {
		return strings.ToLower(strings.Replace(urlDecoration.ReplaceAllString(url, ""), ":", "/", 1))
	}
	return j.RepoURL == "" || normalize(j.RepoURL) == normalize(source.RepoURL)
}

// valuesPath resolves an item of valueFiles. An item that starts with a slash or with $ref is relative to the root.
func valuesPath(directory, file string) string {
	if strings.HasPrefix(file, "$") || strings.HasPrefix(file, "/") {
		_, file, _ = strings.Cut(file, "/")
		return inRepository(file)
	}
	return inRepository(path.Join(directory, file))
}

// application is an Application with its manifest.
type application struct {
	deployer.Application
	resource
}

// renderApplication follows Argo CD's repository server.
func (j *job) renderApplication(r resource) ([]resource, error) {
	typed, err := decode[deployer.Application](r, r.fields)
	if err != nil {
		return nil, err
	}
	a := application{typed, r}
	if images := text(r.fields, "metadata", "annotations", "argocd-image-updater.argoproj.io/image-list"); images != "" {
		j.result.Automated = append(j.result.Automated, images)
	}
	var all []resource
	for _, source := range a.Spec.AllSources() {
		found, err := j.renderArgoSource(a, source)
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	setDefaultNamespace(all, a.Spec.Destination.Namespace)
	return all, nil
}

func (j *job) renderArgoSource(a application, source deployer.ApplicationSource) ([]resource, error) {
	directory := inRepository(source.Path)
	switch {
	case source.IsChart():
		return j.renderArgoChart(a, source)
	case source.Path == "" && source.Ref != "":
		return nil, nil
	case !j.isInTree(source):
		j.omit("the sources of Application %s in other repositories", a.name())
		return nil, nil
	}
	for _, name := range []string{".argocd-source.yaml", ".argocd-source-" + a.name() + ".yaml"} {
		if yaml.Unmarshal(j.read(path.Join(directory, name)).Content, &source) != nil {
			return nil, refuse(render.Invalid, "The file %s is not valid YAML in UTF-8. Correct it.", path.Join(directory, name))
		}
	}
	if source.Plugin != nil {
		return nil, refuse(render.Plugin, "Application %s needs a plugin, which Candor does not run. Set gitOpsRepo.path and yamlPath.", a.name())
	}
	if j.isChart(directory) && reflect.ValueOf(source.Kustomize).IsZero() {
		return j.renderArgoChart(a, source)
	}
	j.own(directory)
	if j.findKustomization(directory) != "" {
		return j.renderArgoKustomization(a, directory, source.Kustomize)
	}
	return j.renderArgoDirectory(a, directory, source.Directory)
}

func (j *job) renderArgoDirectory(a application, directory string, options deployer.DirectoryOptions) ([]resource, error) {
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
		return include.Match(name) && !exclude.Match(name)
	})
}

func (j *job) renderArgoKustomization(a application, directory string, options deployer.KustomizeOptions) ([]resource, error) {
	var images []deployer.Image
	for _, item := range options.Images {
		var image deployer.Image
		name, replacement, isRenamed := strings.Cut(item, "=")
		image.NewName, image.Digest, _ = strings.Cut(cmp.Or(replacement, name), "@")
		if i := strings.LastIndex(image.NewName, ":"); i > strings.LastIndex(image.NewName, "/") {
			image.NewName, image.NewTag = image.NewName[:i], image.NewName[i+1:]
		}
		image.Name = image.NewName
		if isRenamed {
			image.Name = name
		}
		images = append(images, image)
	}
	o, err := newOverlay(a.resource, options.Overlay, options.Namespace, images)
	if err != nil {
		return nil, err
	}
	return j.kustomize(directory, o.apply)
}

func (j *job) renderArgoChart(a application, source deployer.ApplicationSource) ([]resource, error) {
	helm := source.Helm
	r := release{name: a.ReleaseName(source), namespace: cmp.Or(helm.Namespace, a.Spec.Destination.Namespace), apiVersions: helm.APIVersions}
	if source.IsChart() {
		r.remote = newChart(source.RemoteChart())
	} else {
		r.directory = inRepository(source.Path)
	}
	var files []string
	for _, name := range helm.ValueFiles {
		file := valuesPath(r.directory, name)
		switch {
		case strings.Contains(name, "://") || strings.HasPrefix(name, "$") && !j.isReferenceInTree(a, name):
			j.omit("the values file %s of Application %s", path.Base(file), a.name())
		case r.remote != nil && !strings.HasPrefix(name, "$"):
			r.defaults = append(r.defaults, "values.yaml", name)
		case !helm.IgnoreMissingValueFiles || j.stat(file).Path != "":
			files = append(files, file)
		}
	}
	for _, file := range files {
		if err := j.addValuesFile(&r, file); err != nil {
			return nil, err
		}
	}
	j.ownChart(r.directory, files, helm.ValuesObject != nil || helm.Values != "" || helm.Parameters != nil)
	if helm.ValuesObject != nil {
		r.merge(helm.ValuesObject)
	} else if err := j.addValues(&r, []byte(helm.Values), "Application "+a.name()); err != nil {
		return nil, err
	}
	r.merge(nil)
	for _, parameter := range helm.Parameters {
		parse, value := strvals.ParseInto, parameter.Value
		if parameter.ForceString {
			parse = strvals.ParseIntoString
		}
		if !strings.HasPrefix(value, "{") {
			value = strings.ReplaceAll(strings.ReplaceAll(value, `\,`, ","), ",", `\,`)
		}
		if parse(parameter.Name+"="+value, r.values) != nil {
			return nil, refuse(render.Invalid, "The parameter %s of Application %s is not valid. Correct it.", parameter.Name, a.name())
		}
	}
	return j.renderChart(r)
}

// isReferenceInTree reports whether a values file of the form $ref/path is in the repository that is rendered.
func (j *job) isReferenceInTree(a application, file string) bool {
	i := a.Spec.Referenced(file)
	return i >= 0 && j.isInTree(a.Spec.AllSources()[i]) && j.stat(".").Path != ""
}
