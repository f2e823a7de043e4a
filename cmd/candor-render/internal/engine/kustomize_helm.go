// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"cmp"
	"path"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/kustomize/api/konfig"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/candor-dev/candor/internal/fixes/render"
)

// helmGenerator is a HelmChartInflationGenerator, for which an item of helmCharts is a shorthand.
type helmGenerator struct {
	types.HelmGlobals
	types.HelmChart
}

func isHelmGenerator(r resource) bool {
	return text(r.fields, "apiVersion") == konfig.BuiltinPluginApiVersion && r.kind() == "HelmChartInflationGenerator"
}

// takeCharts removes the charts from a kustomization's helmCharts and generators, and returns them.
func (j *job) takeCharts(directory string, k *types.Kustomization) ([]helmGenerator, error) {
	var charts []helmGenerator
	for _, chart := range k.HelmCharts {
		chart.Namespace = cmp.Or(chart.Namespace, k.Namespace)
		charts = append(charts, helmGenerator{ptr.Deref(k.HelmGlobals, types.HelmGlobals{}), chart})
	}
	k.HelmCharts = nil

	for _, g := range j.takeGenerators(directory, k, isHelmGenerator) {
		chart, err := decode[helmGenerator](g, g.fields)
		if err != nil {
			return nil, err
		}
		charts = append(charts, chart)
	}
	return charts, nil
}

// inflate renders a chart. Its paths are relative to the kustomization's directory.
func (j *job) inflate(directory string, chart helmGenerator) ([]resource, error) {
	home := cmp.Or(chart.ChartHome, types.HelmDefaultHome)
	r := &release{name: chart.ReleaseName, namespace: chart.Namespace, apiVersions: chart.ApiVersions}
	r.directory = path.Join(directory, home, chart.Name)
	if chart.Repo != "" && chart.Version != "" {
		r.directory = path.Join(directory, home, chart.Name+"-"+chart.Version, chart.Name)
	}
	if chart.Repo != "" && !j.isChart(r.directory) {
		r.remote = &render.Chart{Repository: chart.Repo, Name: chart.Name, Version: chart.Version}
	}
	if err := j.load(r); err != nil {
		return nil, err
	}
	if chart.ValuesMerge == "merge" {
		r.merge(chart.ValuesInline)
	}
	if chart.ValuesFile != "" && (chart.ValuesMerge != "replace" || len(chart.ValuesInline) == 0) {
		if err := j.addValuesFile(r, path.Join(directory, chart.ValuesFile)); err != nil {
			return nil, err
		}
	}
	if chart.ValuesMerge != "merge" {
		r.merge(chart.ValuesInline)
	}
	for _, file := range chart.AdditionalValuesFiles {
		if err := j.addValuesFile(r, path.Join(directory, file)); err != nil {
			return nil, err
		}
	}
	return j.renderChart(r)
}
