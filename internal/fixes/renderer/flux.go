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

	"github.com/candor-dev/candor/internal/fixes/render"
)

// overlay has the fields that a Flux Kustomization and a HelmRelease's post renderer add to a kustomization.
type overlay struct {
	TargetNamespace, NamePrefix, NameSuffix string
	Components                              []string
	Images                                  []types.Image
	Patches                                 []types.Patch
}

func (o overlay) apply(k *types.Kustomization) {
	k.Namespace = cmp.Or(o.TargetNamespace, k.Namespace)
	k.NamePrefix, k.NameSuffix = cmp.Or(o.NamePrefix, k.NamePrefix), cmp.Or(o.NameSuffix, k.NameSuffix)
	k.Components, k.Patches = append(k.Components, o.Components...), append(k.Patches, o.Patches...)
	setImages(k, o.Images)
}

// renderFluxKustomization follows kustomize-controller. The namespace applies if the resource has none.
func (j *job) renderFluxKustomization(r resource, namespace string) ([]resource, error) {
	var o overlay
	if err := decodeSpec(r, r.fields["spec"], &o); err != nil {
		return nil, err
	}
	directory := inRepository(text(r.fields, "spec", "path"))
	j.own(directory)
	all, err := j.buildFluxDirectory(directory, o)
	if err != nil {
		return nil, err
	}
	variables := j.readVariables(field(r.fields, "spec", "postBuild"), cmp.Or(r.namespace(), namespace))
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

func (j *job) readVariables(postBuild any, namespace string) map[string]string {
	all := map[string]any{}
	for _, reference := range list(postBuild, "substituteFrom") {
		maps.Copy(all, j.readData(reference, namespace, "variables"))
	}
	maps.Copy(all, fieldsOf(postBuild, "substitute"))
	variables := map[string]string{}
	for name := range all {
		variables[name] = strings.ReplaceAll(text(all, name), "\n", "")
	}
	if len(list(postBuild, "substituteFrom")) > 0 {
		variables[""] = "" // Flux substitutes even if Candor can read none of the variables
	}
	return variables
}

// readData returns the data of a ConfigMap. It returns nil for a Secret, and for a ConfigMap that is not known.
func (j *job) readData(reference any, namespace, purpose string) map[string]any {
	kind, name := text(reference, "kind"), text(reference, "name")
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
	spec, namespace := hr.fields["spec"], cmp.Or(hr.namespace(), namespace)
	target := text(spec, "targetNamespace")
	r := release{name: cmp.Or(text(spec, "releaseName"), strings.TrimPrefix(target+"-"+hr.name(), "-")), namespace: cmp.Or(target, namespace)}
	if err := j.findFluxChart(&r, hr, namespace); err != nil {
		return nil, err
	}
	var assignments []string
	for _, reference := range list(spec, "valuesFrom") {
		content := text(j.readData(reference, namespace, "values"), cmp.Or(text(reference, "valuesKey"), "values.yaml"))
		if targetPath := text(reference, "targetPath"); targetPath != "" && content != "" {
			assignments = append(assignments, targetPath+"="+content)
		} else if err := j.addValues(&r, []byte(content), "ConfigMap "+text(reference, "name")); err != nil {
			return nil, err
		}
	}
	r.merge(fieldsOf(spec, "values"))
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
	for _, postRenderer := range list(spec, "postRenderers") {
		var o overlay
		if err := decodeSpec(hr, field(postRenderer, "kustomize"), &o); err != nil {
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
func (j *job) findFluxChart(r *release, hr resource, namespace string) error {
	follow := func(reference any) (*resource, error) {
		namespace = cmp.Or(text(reference, "namespace"), namespace)
		if found := j.lookUp(text(reference, "kind"), namespace, text(reference, "name")); found != nil {
			return found, nil
		}
		return nil, refuse(render.ChartUnavailable, "Candor cannot find %s %s, which has the chart of HelmRelease %s. "+
			"If Flux runs in another cluster, add its file to gitOpsRepo.paths.", text(reference, "kind"), text(reference, "name"), hr.name())
	}
	spec := field(hr.fields, "spec", "chart", "spec")
	if reference := field(hr.fields, "spec", "chartRef"); reference != nil {
		source, err := follow(reference)
		if err != nil {
			return err
		}
		spec = source.fields["spec"]
		if source.kind() == "OCIRepository" {
			repository, name := path.Split(strings.TrimSuffix(text(spec, "url"), "/"))
			r.remote = &render.Chart{
				Repository: repository, Name: name, Version: cmp.Or(text(spec, "ref", "semver"), text(spec, "ref", "tag")),
				Digest: text(spec, "ref", "digest"), Secret: secretOf(spec, namespace),
			}
			return nil
		}
	}
	for _, file := range list(spec, "valuesFiles") {
		r.defaults = append(r.defaults, text(file))
	}
	if text(spec, "sourceRef", "kind") != "GitRepository" {
		source, err := follow(field(spec, "sourceRef"))
		if err != nil {
			return err
		}
		r.remote = &render.Chart{
			Repository: text(source.fields, "spec", "url"), Name: text(spec, "chart"), Version: text(spec, "version"),
			Secret: secretOf(source.fields["spec"], namespace),
		}
		return nil
	}
	r.directory = inRepository(text(spec, "chart"))
	if text(spec, "reconcileStrategy") != "Revision" {
		j.result.Frozen = append(j.result.Frozen, j.stat(r.directory).Path)
	}
	for _, file := range r.defaults {
		if field(spec, "ignoreMissingValuesFiles") == true && j.stat(file).Path == "" {
			continue
		}
		if err := j.addValuesFile(r, inRepository(file)); err != nil {
			return err
		}
	}
	j.ownChart(r.directory, r.defaults, true)
	return nil
}

func secretOf(spec any, namespace string) string {
	if name := text(spec, "secretRef", "name"); name != "" {
		return namespace + "/" + name
	}
	return ""
}
