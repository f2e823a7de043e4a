// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package renderer

import (
	"cmp"
	"maps"
	"path"
	"strings"

	"github.com/fluxcd/pkg/envsubst"
	"helm.sh/helm/v4/pkg/strvals"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// renderFluxKustomization follows kustomize-controller. The namespace applies if the resource has none.
func (j *job) renderFluxKustomization(r resource, namespace string) ([]resource, error) {
	spec, err := decode[deployer.KustomizationSpec](r, r.fields["spec"])
	if err != nil {
		return nil, err
	}
	o, err := newOverlay(r, spec.Overlay, spec.TargetNamespace, spec.Images)
	if err != nil {
		return nil, err
	}
	directory := inRepository(spec.Path)
	j.own(directory)
	all, err := j.buildFluxDirectory(directory, o)
	if err != nil {
		return nil, err
	}
	variables := j.readVariables(spec.PostBuild, cmp.Or(r.namespace(), namespace))
	if len(variables) == 0 {
		return all, nil
	}
	for i, one := range all {
		const key = "kustomize.toolkit.fluxcd.io/substitute"
		if text(one.fields, "metadata", "labels", key) == "disabled" || text(one.fields, "metadata", "annotations", key) == "disabled" {
			continue
		}
		substituted, err := envsubst.Eval(string(encodeResources(all[i:i+1])), func(name string) (string, bool) { return variables[name], true })
		parsed, parseErr := parseResources([]byte(substituted))
		if err != nil || parseErr != nil || len(parsed) != 1 {
			return nil, refuse(render.Invalid, "The variables in %s %s cannot be substituted. Check postBuild of Kustomization %s.", one.kind(), one.name(), r.name())
		}
		all[i].fields = parsed[0].fields
	}
	return all, nil
}

// buildFluxDirectory builds a directory. If it has no kustomization, Flux generates one that lists the manifests and kustomizations below it.
func (j *job) buildFluxDirectory(directory string, o overlay) ([]resource, error) {
	if j.findKustomization(directory) != "" {
		return j.kustomize(directory, o.apply)
	}
	var nested []string
	all, err := j.readManifests(directory, func(name string, isDir bool) bool {
		if isDir && j.findKustomization(name) != "" {
			nested = append(nested, strings.TrimPrefix(name, directory+"/"))
			return false
		}
		return isDir || path.Ext(name) != ".json"
	})
	if err != nil {
		return nil, err
	}
	return j.transform(directory, all, func(k *types.Kustomization) {
		k.Resources = append(k.Resources, nested...)
		o.apply(k)
	})
}

func (j *job) readVariables(postBuild deployer.PostBuild, namespace string) map[string]string {
	all := map[string]string{}
	for _, reference := range postBuild.SubstituteFrom {
		data := j.readData(reference, namespace, "variables")
		for name := range data {
			all[name] = text(data, name)
		}
	}
	maps.Copy(all, postBuild.Substitute)
	variables := map[string]string{}
	for name, value := range all {
		variables[name] = strings.ReplaceAll(value, "\n", "")
	}
	if len(postBuild.SubstituteFrom) > 0 {
		variables[""] = "" // Flux substitutes even if Candor can read none of the variables
	}
	return variables
}

// readData returns the data of a ConfigMap. It returns nil for a Secret, and for a ConfigMap that is not known.
func (j *job) readData(reference deployer.DataReference, namespace, purpose string) map[string]any {
	kind, name := reference.Kind, reference.Name
	found := j.lookUp(kind, namespace, name)
	switch {
	case found != nil && found.fields["sops"] != nil:
		j.omit("%s from %s %s, which is encrypted with SOPS", purpose, kind, name)
	case found == nil || kind != "ConfigMap":
		j.omit("%s from %s %s", purpose, kind, name)
	default:
		return fieldsOf(found.fields, "data")
	}
	return nil
}

// renderHelmRelease follows helm-controller. The namespace applies if the resource has none.
func (j *job) renderHelmRelease(hr resource, namespace string) ([]resource, error) {
	typed, err := decode[deployer.HelmRelease](hr, hr.fields)
	if err != nil {
		return nil, err
	}
	typed.Metadata.Namespace = cmp.Or(hr.namespace(), namespace)
	spec := typed.Spec
	r := release{name: typed.ReleaseName(), namespace: typed.ReleaseNamespace()}
	if err := j.findFluxChart(&r, typed); err != nil {
		return nil, err
	}
	var assignments []string
	for _, reference := range spec.ValuesFrom {
		content := text(j.readData(reference, typed.Metadata.Namespace, "values"), cmp.Or(reference.ValuesKey, "values.yaml"))
		if reference.TargetPath != "" && content != "" {
			assignments = append(assignments, reference.TargetPath+"="+content)
		} else if err := j.addValues(&r, []byte(content), "ConfigMap "+reference.Name); err != nil {
			return nil, err
		}
	}
	r.merge(spec.Values)
	// A value with a targetPath overrides the inline values too.
	for _, assignment := range assignments {
		if strvals.ParseInto(assignment, r.values) != nil {
			return nil, refuse(render.Invalid, "A targetPath of HelmRelease %s or its value is not valid. Correct it.", hr.name())
		}
	}
	if hr.fields["sops"] != nil {
		j.omit("the values of HelmRelease %s that are encrypted with SOPS", hr.name())
	}
	all, err := j.renderChart(r)
	if err != nil {
		return nil, err
	}
	for _, postRenderer := range spec.PostRenderers {
		o, err := newOverlay(hr, deployer.Overlay{Patches: postRenderer.Kustomize.Patches}, "", postRenderer.Kustomize.Images)
		if err != nil {
			return nil, err
		}
		all, err = j.transform("postRenderers", all, o.apply)
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

// findFluxChart sets the chart of a release.
func (j *job) findFluxChart(r *release, hr deployer.HelmRelease) error {
	reference := hr.ChartSource()
	spec := hr.Spec.Chart.Spec
	if reference.Kind == deployer.KindHelmChart {
		var err error
		spec, err = readSource[deployer.HelmChartSpec](j, hr, reference)
		if err != nil {
			return err
		}
		reference.Kind = spec.SourceRef.Kind
		reference.Name = spec.SourceRef.Name
	}
	r.defaults = spec.ValuesFiles
	if reference.Kind != deployer.KindGitRepository {
		source, err := readSource[deployer.SourceSpec](j, hr, reference)
		r.remote = newChart(source.HelmChart(spec))
		if reference.Kind == deployer.KindOCIRepository {
			r.remote = newChart(source.OCIChart())
		}
		if name := source.SecretRef.Name; name != "" {
			r.remote.Secret = reference.Namespace + "/" + name
		}
		return err
	}
	r.directory = inRepository(spec.Chart)
	if spec.ReconcileStrategy != "Revision" {
		j.result.Frozen = append(j.result.Frozen, j.stat(r.directory).Path)
	}
	for _, file := range r.defaults {
		if spec.IgnoreMissingValuesFiles && j.stat(file).Path == "" {
			continue
		}
		if err := j.addValuesFile(r, inRepository(file)); err != nil {
			return err
		}
	}
	j.ownChart(r.directory, r.defaults, true)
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
	return decode[Spec](*found, found.fields["spec"])
}

func newChart(c deployer.Chart) *render.Chart {
	return &render.Chart{Repository: c.Repository, Name: c.Name, Version: c.Version, Digest: c.Digest}
}
