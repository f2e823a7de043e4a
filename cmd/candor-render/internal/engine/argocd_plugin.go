// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"errors"
	"path"
	"regexp"
	"slices"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

var (
	// imageAssignment matches "WEB_TAG=<placeholder>" and "digest: ENC[...]", but not "image: {pullPolicy: Always}".
	imageAssignment = regexp.MustCompile(`(?i)(image|tag|digest)s?"?[:=] *[^\s{#]`)
	// valuesFile matches the name of a file, as in the argument "-f ../prod.yaml".
	valuesFile = regexp.MustCompile(`[\w./${}*-]+\.(ya?ml|json)\b`)
	// chartParts lists the entries of a chart that Helm uses without an argument, or that serve only the chart's tests.
	chartParts = []string{"Chart.yaml", "requirements.yaml", "values.yaml", "values.schema.json", "templates", "charts", "crds", "ci", "tests"}
)

// renderWithoutPlugin renders a source as if it had no plugin. Most plugins run Kustomize or Helm, and then fill in passwords.
func (j *job) renderWithoutPlugin(a application, source deployer.ApplicationSource) ([]resource, error) {
	needsPlugin := refuse(render.Plugin, "Application %s cannot be rendered without its plugin, which Candor does not run. "+
		"Set gitOpsRepo.path and yamlPath in a SignalPolicy, or change the image yourself.", a.name())
	if j.isStepOptional { // the cluster has the plugin's real result, whereas Git has placeholders
		return nil, needsPlugin
	}

	all, err := j.renderWithTool(a, source)
	if refusal, isRefusal := errors.AsType[*render.Error](err); isRefusal && refusal.Cause == render.Invalid {
		return nil, needsPlugin
	}
	if err != nil {
		return nil, err
	}

	j.result.LacksPlugin = true
	j.omit("the plugin of Application %s", a.name())

	directory := inRepository(source.Path)
	for _, input := range source.Plugin.Inputs() {
		if j.canSetImage(directory, input.Text()) {
			j.omitUnfollowed("%s in the plugin of Application %s", input.Name, a.name())
		}
	}

	if source.IsChart() || !j.isChart(directory) {
		return all, nil
	}
	return all, j.omitOtherValues(directory)
}

// canSetImage reports whether the input of a plugin, or a file that it names, can keep the running image in place.
func (j *job) canSetImage(directory, input string) bool {
	texts := []string{input}
	for _, name := range valuesFile.FindAllString(input, -1) {
		if path.Clean(name) == "values.yaml" && j.isChart(directory) { // the rendering has used it
			continue
		}

		file := j.read(path.Join(directory, name))
		if file.Path == "" {
			return true
		}
		texts = append(texts, string(file.Content))
	}
	return slices.ContainsFunc(texts, j.summarizer.hasVersion) || slices.ContainsFunc(texts, imageAssignment.MatchString)
}

// omitOtherValues records a chart's further values files that have the version. A plugin can choose values-prod.yaml without naming it.
func (j *job) omitOtherValues(chart string) error {
	mayHaveValues := func(name string, isDir bool) bool {
		if path.Dir(name) == chart && slices.Contains(chartParts, path.Base(name)) {
			return false
		}
		return isDir || valuesFile.MatchString(name)
	}

	return j.walk(chart, 0, mayHaveValues, func(name string, content []byte) error {
		if j.summarizer.hasVersion(string(content)) {
			j.omitUnfollowed("the plugin's use of %s", name)
		}
		return nil
	})
}
