// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/gobwas/glob"
	"helm.sh/helm/v4/pkg/strvals"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// secretsScheme matches the prefix with which the plugin helm-secrets decrypts a file whose keys are visible. It can name a private key.
var secretsScheme = regexp.MustCompile(`^secrets(://|\+(age|gpg)-import(-kubernetes)?://[^?]*\?)`)

// location tells where a file for Helm is.
type location int

const (
	inTree location = iota
	inDownloadedChart
	unavailable
)

// helmFile is an item of valueFiles or fileParameters, or one of the files that such an item matches.
type helmFile struct {
	location
	name string
}

func (j *job) renderArgoChart(a application, source deployer.ApplicationSource) ([]resource, error) {
	helm := source.Helm
	defer j.useCapabilities(helm.Capabilities)()
	r := &release{name: a.ReleaseName(source), namespace: cmp.Or(helm.Namespace, a.Spec.Destination.Namespace)}
	if source.IsChart() {
		r.remote = newChart(source.RemoteChart())
	} else {
		r.directory = inRepository(source.Path)
	}
	if err := j.load(r); err != nil {
		return nil, err
	}
	var own []string
	for _, file := range j.listValueFiles(a, source) {
		content, exists := j.readHelmFile(r, file)
		var err error
		switch {
		case file.location == unavailable:
			j.omitValues(r, nil, "the values file %s of Application %s", path.Base(file.name), a.name())
		case exists:
			err = j.addValues(r, content, file.name)
		case file.location == inTree && !helm.IgnoreMissingValueFiles:
			err = missing(file.name)
		}
		if err != nil {
			return nil, err
		}
		if exists && file.location == inTree {
			own = append(own, file.name)
		}
	}
	hasInlineValues := helm.ValuesObject != nil || helm.Values != "" || len(helm.Parameters)+len(helm.FileParameters) > 0
	j.ownChart(r.directory, own, hasInlineValues)
	if helm.ValuesObject != nil {
		r.merge(helm.ValuesObject)
	} else if err := j.addValues(r, []byte(helm.Values), "Application "+a.name()); err != nil {
		return nil, err
	}
	if err := j.addParameters(r, a, source); err != nil {
		return nil, err
	}

	all, err := j.renderChart(r)
	if !helm.SkipCrds {
		j.result.PackagedCRDs = append(j.result.PackagedCRDs, listPackagedCRDs(r.chart)...)
	}
	return all, err
}

func (j *job) addParameters(r *release, a application, source deployer.ApplicationSource) error {
	invalid := func(name string) error {
		return refuse(render.Invalid, "The parameter %s of Application %s is not valid. Correct it.", name, a.name())
	}
	for _, parameter := range source.Helm.Parameters {
		parse := strvals.ParseInto
		if parameter.ForceString {
			parse = strvals.ParseIntoString
		}
		value := a.expand(parameter.Value, a.name(), source)
		if !strings.HasPrefix(value, "{") {
			value = strings.ReplaceAll(strings.ReplaceAll(value, `\,`, ","), ",", `\,`)
		}
		if parse(parameter.Name+"="+value, r.values) != nil {
			return invalid(parameter.Name)
		}
	}
	for _, parameter := range source.Helm.FileParameters {
		file := j.locate(a, source, parameter.Path)
		content, exists := j.readHelmFile(r, file)
		target := r.values
		if !exists {
			target = map[string]any{}
		}
		if strvals.ParseLiteralInto(parameter.Name+"="+string(content), target) != nil {
			return invalid(parameter.Name)
		}
		if !exists {
			j.omitValues(r, target, "the file of parameter %s of Application %s", parameter.Name, a.name())
		}
	}
	return nil
}

// readHelmFile returns false if the file does not exist or is not available.
func (j *job) readHelmFile(r *release, file helmFile) ([]byte, bool) {
	switch file.location {
	case inTree:
		reply := j.read(file.name)
		return reply.Content, reply.Path != "" && !reply.IsDir
	case inDownloadedChart:
		return r.readPackaged(file.name)
	}
	return nil, false
}

// recordLooseValues records the values files in the Tree for a chart that is in another repository. It omits those that a file in that
// repository can override.
func (j *job) recordLooseValues(a application, source deployer.ApplicationSource) {
	var names []string
	for _, file := range j.listValueFiles(a, source) {
		if file.location != inTree {
			names = nil
		} else if found := j.read(file.name).Path; found != "" {
			names = append(names, found)
		}
	}
	j.result.LooseValues = append(j.result.LooseValues, names...)
}

// listValueFiles returns each file once. A file that is listed by name keeps that position, even if a pattern matches it too.
func (j *job) listValueFiles(a application, source deployer.ApplicationSource) []helmFile {
	var listed, files []helmFile
	for _, item := range source.Helm.ValueFiles {
		listed = append(listed, j.locate(a, source, item))
	}
	for _, item := range listed {
		matches := []helmFile{item}
		if item.location == inTree && isPattern(item.name) {
			matches = nil
			for _, name := range j.glob(".", strings.Split(item.name, "/")) {
				if match := (helmFile{inTree, name}); !slices.Contains(listed, match) {
					matches = append(matches, match)
				}
			}
		}
		for _, match := range matches {
			if !slices.Contains(files, match) {
				files = append(files, match)
			}
		}
	}
	return files
}

// locate resolves an item of valueFiles or fileParameters. The name can be a pattern.
func (j *job) locate(a application, source deployer.ApplicationSource, item string) helmFile {
	item = secretsScheme.ReplaceAllString(item, "")
	holder := source
	name := item
	if i := a.Spec.Referenced(item); i >= 0 {
		holder = a.Spec.AllSources()[i]
		name = strings.TrimPrefix(item, "$"+holder.Ref)
	}
	var file helmFile
	for _, instanceName := range a.instanceNames() {
		expanded := a.expand(name, instanceName, source)
		switch {
		case strings.Contains(expanded, "$") || strings.Contains(expanded, "://"):
			return helmFile{unavailable, strings.Split(item, "?")[0]} // a query can have a token
		case holder.IsChart() && !isPattern(expanded):
			file = helmFile{inDownloadedChart, expanded}
			continue
		case holder.IsChart() || !j.isInTree(holder):
			return helmFile{unavailable, item}
		}
		file = helmFile{inTree, deployer.ValuesPath(source.Path, expanded)}
		if len(j.glob(".", strings.Split(file.name, "/"))) > 0 {
			break
		}
	}
	return file
}

func isPattern(name string) bool { return strings.ContainsAny(name, "*?[") }

// glob returns the files below a directory that match the segments of a pattern. For "**", a directory's own files come first.
func (j *job) glob(directory string, segments []string) []string {
	if len(segments) == 0 {
		if reply := j.stat(directory); reply.Path == "" || reply.IsDir {
			return nil
		}
		return []string{directory}
	}
	first, rest := segments[0], segments[1:]
	if !isPattern(first) && !strings.Contains(first, "{") {
		return j.glob(path.Join(directory, first), rest)
	}
	if !j.stat(directory).IsDir {
		return nil
	}
	var files []string
	if first == "**" && len(rest) == 0 {
		return j.glob(directory, []string{"**", "*"})
	}
	if first == "**" {
		files = j.glob(directory, rest)
		rest = segments
	}
	for _, entry := range j.read(directory).Entries {
		isMatch := matchesName(first, entry.Name)
		if first == "**" {
			isMatch = entry.IsDir
		}
		if isMatch {
			files = append(files, j.glob(path.Join(directory, entry.Name), rest)...)
		}
	}
	return files
}

// matchesName supports alternatives such as *.{yaml,yml}, unlike path.Match.
func matchesName(pattern, name string) bool {
	compiled, err := glob.Compile(pattern)
	return err == nil && compiled.Match(name)
}
