// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package renderer

import (
	"cmp"
	"path"
	"regexp"
	"strings"

	"github.com/gobwas/glob"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	"helm.sh/helm/v4/pkg/strvals"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/internal/fixes/render"
)

// urlDecoration matches the parts in which the URLs of one Git repository can differ.
var urlDecoration = regexp.MustCompile(`^(\w+://)?([^/@]+@)?|:\d+\b|(\.git)?/?$`)

func sourcesOf(application resource) []any {
	if sources := list(application.fields, "spec", "sources"); len(sources) > 0 {
		return sources
	}
	return []any{field(application.fields, "spec", "source")}
}

// isInTree reports whether a source of an Application is in the repository that is rendered.
func (j *job) isInTree(source any) bool {
	normalize := func(url string) string {
		return strings.ToLower(strings.Replace(urlDecoration.ReplaceAllString(url, ""), ":", "/", 1))
	}
	return j.RepoURL == "" || normalize(j.RepoURL) == normalize(text(source, "repoURL"))
}

// valuesPath resolves an item of valueFiles. An item that starts with a slash or with $ref is relative to the root.
func valuesPath(directory, file string) string {
	if strings.HasPrefix(file, "$") || strings.HasPrefix(file, "/") {
		_, file, _ = strings.Cut(file, "/")
		return inRepository(file)
	}
	return inRepository(path.Join(directory, file))
}

// renderApplication follows Argo CD's repository server.
func (j *job) renderApplication(application resource) ([]resource, error) {
	if images := text(application.fields, "metadata", "annotations", "argocd-image-updater.argoproj.io/image-list"); images != "" {
		j.result.Automated = append(j.result.Automated, images)
	}
	var all []resource
	for _, source := range sourcesOf(application) {
		found, err := j.renderArgoSource(application, fieldsOf(source))
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	setDefaultNamespace(all, text(application.fields, "spec", "destination", "namespace"))
	return all, nil
}

func (j *job) renderArgoSource(application resource, source map[string]any) ([]resource, error) {
	url, directory := text(source, "repoURL"), inRepository(text(source, "path"))
	switch {
	case text(source, "chart") != "" || strings.HasPrefix(url, "oci://"):
		return j.renderArgoChart(application, source)
	case text(source, "path") == "" && text(source, "ref") != "":
		return nil, nil
	case !j.isInTree(source):
		j.omit("the sources of Application %s in other repositories", application.name())
		return nil, nil
	}
	for _, name := range []string{".argocd-source.yaml", ".argocd-source-" + application.name() + ".yaml"} {
		var overrides map[string]any
		if yaml.Unmarshal(j.read(path.Join(directory, name)).Content, &overrides) != nil {
			return nil, refuse(render.Invalid, "The file %s is not valid YAML in UTF-8. Correct it.", path.Join(directory, name))
		}
		source = loader.MergeMaps(source, overrides)
	}
	if source["plugin"] != nil {
		return nil, refuse(render.Plugin, "Application %s needs a plugin, which Candor does not run. Set gitOpsRepo.path and yamlPath.", application.name())
	}
	if j.isChart(directory) && source["kustomize"] == nil {
		return j.renderArgoChart(application, source)
	}
	j.own(directory)
	if j.findKustomization(directory) != "" {
		return j.renderArgoKustomization(application, directory, source["kustomize"])
	}
	include, includeErr := glob.Compile(cmp.Or(text(source, "directory", "include"), "*"))
	exclude, excludeErr := glob.Compile(text(source, "directory", "exclude"))
	if includeErr != nil || excludeErr != nil {
		return nil, refuse(render.Invalid, "The include or exclude pattern of Application %s is not valid. Correct it.", application.name())
	}
	return j.readManifests(directory, func(name string, isDir bool) bool {
		if isDir {
			return field(source, "directory", "recurse") == true
		}
		name = strings.TrimPrefix(name, directory+"/")
		return include.Match(name) && !exclude.Match(name)
	})
}

func (j *job) renderArgoKustomization(application resource, directory string, options any) ([]resource, error) {
	var spec struct {
		Namespace, NamePrefix, NameSuffix string
		Components, Images                []string
		Patches                           []types.Patch
	}
	if err := decodeSpec(application, options, &spec); err != nil {
		return nil, err
	}
	o := overlay{TargetNamespace: spec.Namespace, NamePrefix: spec.NamePrefix, NameSuffix: spec.NameSuffix, Components: spec.Components, Patches: spec.Patches}
	for _, item := range spec.Images {
		// An item has the form [name=]newName[:tag][@digest].
		var image types.Image
		name, replacement, isRenamed := strings.Cut(item, "=")
		image.NewName, image.Digest, _ = strings.Cut(cmp.Or(replacement, name), "@")
		if i := strings.LastIndex(image.NewName, ":"); i > strings.LastIndex(image.NewName, "/") {
			image.NewName, image.NewTag = image.NewName[:i], image.NewName[i+1:]
		}
		image.Name = image.NewName
		if isRenamed {
			image.Name = name
		}
		o.Images = append(o.Images, image)
	}
	return j.kustomize(directory, o.apply)
}

func (j *job) renderArgoChart(application resource, source map[string]any) ([]resource, error) {
	helm, url := source["helm"], text(source, "repoURL")
	r := release{
		name:      cmp.Or(text(helm, "releaseName"), application.name()),
		namespace: cmp.Or(text(helm, "namespace"), text(application.fields, "spec", "destination", "namespace")),
	}
	switch name, version := text(source, "chart"), text(source, "targetRevision"); {
	case name != "" && !strings.Contains(url, "://"):
		r.remote = &render.Chart{Repository: "oci://" + url, Name: name, Version: version}
	case name != "":
		r.remote = &render.Chart{Repository: url, Name: name, Version: version}
	case strings.HasPrefix(url, "oci://"):
		r.remote = &render.Chart{Version: version}
		r.remote.Repository, r.remote.Name = path.Split(strings.TrimSuffix(url, "/"))
	default:
		r.directory = inRepository(text(source, "path"))
	}
	for _, version := range list(helm, "apiVersions") {
		r.apiVersions = append(r.apiVersions, text(version))
	}
	var files []string
	for _, item := range list(helm, "valueFiles") {
		name := text(item)
		file := valuesPath(r.directory, name)
		switch {
		case strings.Contains(name, "://") || strings.HasPrefix(name, "$") && !j.isReferenceInTree(application, name):
			j.omit("the values file %s of Application %s", path.Base(file), application.name())
		case r.remote != nil && !strings.HasPrefix(name, "$"):
			r.defaults = append(r.defaults, "values.yaml", name)
		case field(helm, "ignoreMissingValueFiles") != true || j.stat(file).Path != "":
			files = append(files, file)
		}
	}
	for _, file := range files {
		if err := j.addValuesFile(&r, file); err != nil {
			return nil, err
		}
	}
	j.ownChart(r.directory, files, field(helm, "valuesObject") != nil || field(helm, "values") != nil || field(helm, "parameters") != nil)
	if values := fieldsOf(helm, "valuesObject"); values != nil {
		r.merge(values)
	} else if err := j.addValues(&r, []byte(text(helm, "values")), "Application "+application.name()); err != nil {
		return nil, err
	}
	r.merge(nil)
	for _, parameter := range list(helm, "parameters") {
		parse, value := strvals.ParseInto, text(parameter, "value")
		if field(parameter, "forceString") == true {
			parse = strvals.ParseIntoString
		}
		if !strings.HasPrefix(value, "{") {
			value = strings.ReplaceAll(strings.ReplaceAll(value, `\,`, ","), ",", `\,`)
		}
		if parse(text(parameter, "name")+"="+value, r.values) != nil {
			return nil, refuse(render.Invalid, "The parameter %s of Application %s is not valid. Correct it.", text(parameter, "name"), application.name())
		}
	}
	return j.renderChart(r)
}

// isReferenceInTree reports whether a values file of the form $ref/path is in the repository that is rendered.
func (j *job) isReferenceInTree(application resource, file string) bool {
	reference, _, _ := strings.Cut(file[1:], "/")
	for _, source := range sourcesOf(application) {
		if text(source, "ref") == reference {
			return j.isInTree(source) && j.stat(".").Path != ""
		}
	}
	return false
}
