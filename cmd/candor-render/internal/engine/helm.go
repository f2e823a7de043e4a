// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"bytes"
	"cmp"
	"context"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"helm.sh/helm/v4/pkg/chart/common"
	commonutil "helm.sh/helm/v4/pkg/chart/common/util"
	"helm.sh/helm/v4/pkg/chart/loader/archive"
	chartv2 "helm.sh/helm/v4/pkg/chart/v2"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	chartutil "helm.sh/helm/v4/pkg/chart/v2/util"
	"helm.sh/helm/v4/pkg/engine"
	"helm.sh/helm/v4/pkg/ignore"

	"github.com/candor-dev/candor/internal/fixes/render"
)

var (
	templatePosition = regexp.MustCompile(`[\w./-]+/templates/[\w./-]+(:\d+)?`)
	readsEnvironment = regexp.MustCompile(`function "(env|expandenv)" not defined`)
)

// release has the arguments of helm template.
type release struct {
	name, namespace string
	// remote is the chart, or else directory contains it.
	remote      *render.Chart
	directory   string
	values      map[string]any
	apiVersions []string

	// load sets chart, and downloaded, which maps the aliases of dependencies to their charts.
	chart      *chartv2.Chart
	downloaded map[string]*render.Chart
}

func (r *release) merge(values map[string]any) { r.values = loader.MergeMaps(r.values, values) }

// readPackaged returns a file of the chart. The boolean is false if there is none.
func (r *release) readPackaged(name string) ([]byte, bool) {
	for _, file := range r.chart.Raw {
		if file.Name == path.Clean(name) {
			return file.Data, true
		}
	}
	return nil, false
}

func (j *job) isChart(directory string) bool {
	return j.stat(path.Join(directory, "Chart.yaml")).Path != ""
}

func (j *job) addValuesFile(r *release, file string) error {
	reply := j.read(file)
	if reply.Path == "" || reply.IsDir {
		return missing(file)
	}
	return j.addValues(r, reply.Content, file)
}

func (j *job) addValues(r *release, content []byte, description string) error {
	values, err := loader.LoadValues(bytes.NewReader(content))
	switch {
	case err != nil:
		return refuse(render.Invalid, "The values in %s are not valid YAML in UTF-8. Correct them.", description)
	case field(values, "sops", "mac") != nil:
		j.omitValues(r, values, "%s, which is encrypted with SOPS", description)
	default:
		r.merge(values)
	}
	return nil
}

// renderChart returns the resources of a loaded release, without its tests.
func (j *job) renderChart(r *release) ([]resource, error) {
	r.merge(nil)
	if chartutil.ProcessDependencies(r.chart, r.values) != nil {
		return nil, valuesDoNotFit(r.chart)
	}
	j.packagedGroups = append(j.packagedGroups, listPackagedGroups(r.chart)...)
	all, err := j.renderRevision(r, 1)
	if err != nil || !slices.ContainsFunc(all, isFixedJob) {
		return all, err
	}
	// A chart can name a Job after the revision, the time or a random number. Each upgrade then creates another Job.
	upgraded, err := j.renderRevision(r, 2)
	for _, one := range all {
		if err == nil && isFixedJob(one) && findResource(upgraded, one.kind(), one.namespace(), one.name(), one.group()) == nil {
			one.annotate(recreatedAnnotation, "true")
		}
	}
	return all, nil
}

func valuesDoNotFit(chart *chartv2.Chart) error {
	return refuse(render.Invalid, "The values do not fit chart %s. Run helm template to see the error.", chart.Name())
}

func (j *job) renderRevision(r *release, revision int) ([]resource, error) {
	chart := r.chart
	capabilities, err := j.capabilities(chart, r.apiVersions)
	if err != nil {
		return nil, err
	}
	options := common.ReleaseOptions{
		Name: cmp.Or(r.name, "release-name"), Namespace: cmp.Or(r.namespace, "default"), Revision: revision, IsInstall: revision == 1, IsUpgrade: revision > 1,
	}
	values, err := commonutil.ToRenderValuesWithSchemaValidation(chart, r.values, options, capabilities, true)
	if err != nil {
		return nil, valuesDoNotFit(chart)
	}
	coalesced, _ := values["Values"].(common.Values)
	rejected := validateValues(chart, coalesced, "")
	if options.IsInstall {
		j.result.SchemaErrors = append(j.result.SchemaErrors, rejected...)
	}
	files, err := engine.Engine{CustomTemplateFuncs: j.templateFunctions(revision)}.RenderWithContext(context.Background(), chart, values)
	switch {
	case err == nil:
	case readsEnvironment.MatchString(err.Error()):
		return nil, refuse(render.Environment, "The template %s reads the environment, which Helm does not allow. Use a value instead.",
			templatePosition.FindString(err.Error()))
	case len(rejected) > 0:
		return nil, refuse(render.ValuesRejected, "The schema of chart %s rejects %s. Correct the values.", chart.Name(), strings.Join(rejected, ", "))
	default:
		return nil, j.templateError(cmp.Or(templatePosition.FindString(err.Error()), "chart "+chart.Name()))
	}
	var all []resource
	for _, file := range slices.Sorted(maps.Keys(files)) {
		if path.Base(file) == "NOTES.txt" {
			continue
		}
		found, err := parseResources([]byte(files[file]))
		if err != nil {
			return nil, j.templateError(file)
		}
		delete(files, file)
		for _, one := range found {
			one.chart = cmp.Or(r.remote, remoteDependency(file, r.downloaded))
			if !strings.HasPrefix(text(one.fields, "metadata", "annotations", "helm.sh/hook"), "test") {
				all = append(all, one)
			}
		}
	}
	setDefaultNamespace(all, r.namespace)
	return all, nil
}

func (j *job) templateError(position string) error {
	if len(j.result.Omitted) > 0 {
		position += " without " + strings.Join(j.result.Omitted, " and ")
	}
	return refuse(render.Invalid, "Helm cannot render %s. Run helm template to see the error.", position)
}

// remoteDependency returns the downloaded dependency that contains a template, or nil.
func remoteDependency(template string, remote map[string]*render.Chart) *render.Chart {
	for _, part := range strings.Split(template, "/charts/")[1:] {
		if name, _, _ := strings.Cut(part, "/"); remote[name] != nil {
			return remote[name]
		}
	}
	return nil
}

func (j *job) capabilities(chart *chartv2.Chart, apiVersions []string) (*common.Capabilities, error) {
	capabilities := common.DefaultCapabilities.Copy()
	capabilities.APIVersions = slices.Concat(capabilities.APIVersions, j.APIVersions, apiVersions)
	if j.KubeVersion == "" {
		return capabilities, nil
	}
	version, err := common.ParseKubeVersion(j.KubeVersion)
	if err != nil {
		return nil, refuse(render.KubeVersion, "The Kubernetes version %q is not valid.", j.KubeVersion)
	}
	if required := chart.Metadata.KubeVersion; required != "" && !chartutil.IsCompatibleRange(required, version.String()) {
		return nil, refuse(render.KubeVersion, "Chart %s %s requires Kubernetes %s, but the cluster runs %s. Use another version of the chart.",
			chart.Name(), chart.Metadata.Version, required, j.KubeVersion)
	}
	capabilities.KubeVersion = *version
	return capabilities, nil
}

// load reads or downloads the chart of a release. Call it before adding values.
func (j *job) load(r *release) (err error) {
	r.downloaded = map[string]*render.Chart{}
	if r.remote != nil {
		r.chart, err = j.download(r.remote)
	} else {
		r.chart, err = j.loadDirectory(r.directory, 0, r.downloaded)
	}
	return err
}

func (j *job) download(remote *render.Chart) (*chartv2.Chart, error) {
	remote.Repository = strings.TrimSuffix(remote.Repository, "/")
	chart, err := loader.LoadArchive(bytes.NewReader(j.ask(render.Message{Chart: remote}).Content))
	if err != nil {
		return nil, refuse(render.Invalid, "The archive of %s %s is not a valid chart. Check the chart repository.", remote.Name, remote.Version)
	}
	return chart, nil
}

// loadDirectory loads a chart and adds the dependencies that it does not contain. It records those that it downloads, by their alias.
func (j *job) loadDirectory(directory string, depth int, remote map[string]*render.Chart) (*chartv2.Chart, error) {
	rules, err := ignore.Parse(bytes.NewReader(j.read(path.Join(directory, ignore.HelmIgnore)).Content))
	if err != nil {
		return nil, refuse(render.Invalid, "The .helmignore in %s is not valid. Correct it.", directory)
	}
	rules.AddDefaults()
	relative := func(name string) string { return strings.TrimPrefix(name, path.Clean(directory)+"/") }
	var files []*archive.BufferedFile
	err = j.walk(directory, depth, func(name string, isDir bool) bool {
		return !rules.Ignore(relative(name), fileInfo{isDir: isDir})
	}, func(name string, content []byte) error {
		files = append(files, &archive.BufferedFile{Name: relative(name), Data: content})
		return nil
	})
	if err != nil {
		return nil, err
	}
	chart, err := loader.LoadFiles(files)
	if err != nil {
		return nil, refuse(render.Invalid, "The chart in %[1]s is not valid. Run helm lint %[1]s to see the error.", directory)
	}
	for _, dependency := range chart.Metadata.Dependencies {
		wanted := &render.Chart{Repository: strings.TrimSuffix(dependency.Repository, "/"), Name: dependency.Name, Version: lockedVersion(chart, dependency)}
		local, isLocal := strings.CutPrefix(dependency.Repository, "file://")
		isPresent := slices.ContainsFunc(chart.Dependencies(), func(c *chartv2.Chart) bool {
			return c.Name() == dependency.Name && (dependency.Repository == "" || chartutil.IsCompatibleRange(cmp.Or(wanted.Version, "*"), c.Metadata.Version))
		})
		var loaded *chartv2.Chart
		switch {
		case isPresent:
			remote[cmp.Or(dependency.Alias, dependency.Name)] = remote[dependency.Repository+" "+dependency.Name]
			continue
		case isLocal:
			loaded, err = j.loadDirectory(path.Join(directory, local), depth+1, remote)
		case dependency.Repository == "" && j.stat(path.Join(directory, "charts", dependency.Name)).Submodule != "":
			err = missing(path.Join(directory, "charts", dependency.Name))
		case !strings.Contains(dependency.Repository, "://"):
			err = refuse(render.ChartUnavailable, "The dependency %s of %s has no repository URL. Set one in Chart.yaml.", dependency.Name, directory)
		default:
			loaded, err = j.download(wanted)
			remote[cmp.Or(dependency.Alias, dependency.Name)], remote[dependency.Repository+" "+dependency.Name] = wanted, wanted
		}
		if err != nil {
			return nil, err
		}
		// Helm ignores the alias and the condition unless the versions match. The manager can substitute another version.
		dependency.Version = loaded.Metadata.Version
		chart.AddDependency(loaded)
	}
	return chart, nil
}

// lockedVersion returns the version that helm dependency build would download.
func lockedVersion(chart *chartv2.Chart, dependency *chartv2.Dependency) string {
	if chart.Lock == nil {
		return dependency.Version
	}
	for _, locked := range chart.Lock.Dependencies {
		if locked != nil && locked.Name == dependency.Name && chartutil.IsCompatibleRange(dependency.Version, locked.Version) {
			return locked.Version
		}
	}
	return dependency.Version
}

// fileInfo has the one method that Helm's ignore rules call.
type fileInfo struct {
	fs.FileInfo
	isDir bool
}

func (f fileInfo) IsDir() bool { return f.isDir }
