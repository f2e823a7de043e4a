// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"cmp"

	"helm.sh/helm/v4/pkg/strvals"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// renderHelmRelease follows helm-controller. The namespace applies if the resource has none.
func (j *job) renderHelmRelease(manifest resource, namespace string) ([]resource, error) {
	spec, err := follow[deployer.HelmReleaseSpec](j, manifest)
	if err != nil {
		return nil, err
	}
	hr := deployer.HelmRelease{Metadata: deployer.Metadata{Namespace: cmp.Or(manifest.namespace(), namespace), Name: manifest.name()}, Spec: spec}
	r := &release{name: hr.ReleaseName(), namespace: hr.ReleaseNamespace()}
	if j.IsChartElsewhere {
		return j.renderValues(r, hr)
	}
	if err := j.loadFluxChart(r, hr); err != nil {
		return nil, err
	}
	if spec.Upgrade.PreserveValues {
		j.omitAbove(r.chart.Values, "the earlier values that spec.upgrade.preserveValues of HelmRelease %s keeps", manifest.name())
	}
	if err := j.addFluxValues(r, hr); err != nil {
		return nil, err
	}
	if manifest.fields["sops"] != nil {
		j.omit("the values of HelmRelease %s that are encrypted with SOPS", manifest.name())
	}
	all, err := j.renderChart(r)
	if err != nil {
		return nil, err
	}
	for _, postRenderer := range spec.PostRenderers {
		o, err := j.newOverlay(manifest, "", deployer.Overlay{Patches: postRenderer.Kustomize.Patches})
		if err != nil {
			return nil, err
		}
		o.images = postRenderer.Kustomize.Images
		all, err = j.transform("postRenderers", all, o.apply)
		if err != nil {
			return nil, err
		}
	}
	markKeptByHelm(all)
	return all, nil
}

// addFluxValues merges the references without a targetPath, then the inline values, and then the other references.
func (j *job) addFluxValues(r *release, hr deployer.HelmRelease) error {
	var targeted []deployer.DataReference
	for _, reference := range hr.Spec.ValuesFrom {
		if reference.TargetPath != "" {
			targeted = append(targeted, reference)
			continue
		}
		source := j.readData(reference, hr.Metadata.Namespace)
		if source.values == nil {
			j.omitValues(r, nil, "values from %s", source.name)
		} else if err := j.addValues(r, []byte(source.values[valuesKey(reference)]), source.name); err != nil {
			return err
		}
	}
	r.merge(hr.Spec.Values)
	for _, reference := range targeted {
		source := j.readData(reference, hr.Metadata.Namespace)
		parse := strvals.ParseInto
		if reference.Literal {
			parse = strvals.ParseLiteralInto
		}
		var err error
		if source.values == nil {
			keys := map[string]any{}
			err = parse(reference.TargetPath+"=value", keys)
			j.omitValues(r, keys, "values from %s", source.name)
		} else if value := source.values[valuesKey(reference)]; value != "" {
			err = parse(reference.TargetPath+"="+value, r.values)
		}
		if err != nil {
			return refuse(render.Invalid, "A targetPath of HelmRelease %s or its value is not valid. Correct it.", hr.Metadata.Name)
		}
	}
	return nil
}

func valuesKey(reference deployer.DataReference) string {
	return cmp.Or(reference.ValuesKey, "values.yaml")
}

// loadFluxChart loads the chart of a release as source-controller packages it.
func (j *job) loadFluxChart(r *release, hr deployer.HelmRelease) error {
	reference := hr.ChartSource()
	spec := hr.Spec.Chart.Spec.HelmChartSpec
	var err error
	if reference.Kind == deployer.KindHelmChart {
		spec, err = readSource[deployer.HelmChartSpec](j, hr, reference)
		if err != nil {
			return err
		}
		reference.Kind = spec.SourceRef.Kind
		reference.Name = spec.SourceRef.Name
	}
	if reference.Kind == deployer.KindGitRepository {
		r.directory = inRepository(spec.Chart)
		j.ownChart(r.directory, spec.ValuesFiles, true)
		if spec.ReconcileStrategy != "Revision" {
			j.result.Frozen = append(j.result.Frozen, j.stat(r.directory).Path)
		}
	} else if r.remote, err = j.findRemoteChart(hr, reference, spec); err != nil {
		return err
	}
	if err := j.load(r); err != nil {
		return err
	}
	return j.replaceDefaults(r, spec)
}

func (j *job) findRemoteChart(hr deployer.HelmRelease, reference deployer.Reference, spec deployer.HelmChartSpec) (*render.Chart, error) {
	source := hr.Spec.Chart.Spec.SourceSpec
	if !hr.HasInlineSource() {
		var err error
		source, err = readSource[deployer.SourceSpec](j, hr, reference)
		if err != nil {
			return nil, err
		}
	}

	chart := newChart(source.HelmChart(spec))
	if reference.Kind == deployer.KindOCIRepository {
		chart = newChart(source.OCIChart())
	}
	if name := source.SecretRef.Name; name != "" {
		chart.Secret = reference.Namespace + "/" + name
	}
	return chart, nil
}

// replaceDefaults replaces the chart's values.yaml with its valuesFiles, if it has any.
func (j *job) replaceDefaults(r *release, spec deployer.HelmChartSpec) error {
	if len(spec.ValuesFiles) == 0 {
		return nil
	}
	for _, file := range spec.ValuesFiles {
		var err error
		switch {
		case r.remote != nil:
			content, _ := r.readPackaged(file)
			err = j.addValues(r, content, file)
		case !spec.IgnoreMissingValuesFiles || j.stat(file).Path != "":
			err = j.addValuesFile(r, inRepository(file))
		}
		if err != nil {
			return err
		}
	}
	r.chart.Values = r.values
	r.values = nil
	return nil
}

// readSource returns the spec of a resource that leads to the chart of a HelmRelease.
func readSource[Spec any](j *job, hr deployer.HelmRelease, reference deployer.Reference) (Spec, error) {
	found := j.lookUp(reference.Kind, reference.Namespace, reference.Name)
	if found == nil {
		var none Spec
		return none, refuse(render.ChartUnavailable, "Candor cannot find %s %s, which has the chart of HelmRelease %s. "+
			"If Flux runs in another cluster, add its file to gitOpsRepo.paths.", reference.Kind, reference.Name, hr.Metadata.Name)
	}
	return follow[Spec](j, *found)
}

func newChart(c deployer.Chart) *render.Chart {
	return &render.Chart{Repository: c.Repository, Name: c.Name, Version: c.Version, Digest: c.Digest}
}
