// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/envsubst"
	"sigs.k8s.io/kustomize/api/types"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// variableUse matches a variable with its default. The group is its name.
var variableUse = regexp.MustCompile(`\$\{(\w+)[^}]*\}`)

// renderFluxKustomization follows kustomize-controller. live is the Kustomization in the cluster.
func (j *job) renderFluxKustomization(r, live resource) ([]resource, error) {
	spec, err := follow[deployer.KustomizationSpec](j, r)
	if err != nil {
		return nil, err
	}
	directory := inRepository(cmp.Or(live.annotation(render.AnnotationDirectory), spec.Path))
	j.own(directory)
	o, err := j.newOverlay(r, directory, spec.Overlay)
	if err != nil {
		return nil, err
	}
	o.namespace = spec.TargetNamespace
	o.images = fluxImages(spec.Images)
	all, err := j.buildFluxDirectory(directory, o)
	if err != nil {
		return nil, err
	}
	if spec.Force {
		for _, one := range all {
			one.annotate(recreatedAnnotation, "true")
		}
	}
	postBuild := spec.PostBuild
	if len(postBuild.Substitute)+len(postBuild.SubstituteFrom) > 0 || postBuild.SubstituteStrategy == "Always" {
		err = substitute(r, all, j.readVariables(postBuild, cmp.Or(r.namespace(), live.namespace()), all))
	}
	j.recordIgnoredByFlux(r, spec, all)
	return all, err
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
	}, func(string) error {
		// Flux fails on such a file, so its source usually excludes it, as with .sourceignore.
		j.omit("the files in %s that are not valid YAML", directory)
		return nil
	})
	if err != nil {
		return nil, err
	}
	return j.transform(directory, all, func(k *types.Kustomization) {
		k.Resources = append(k.Resources, nested...)
		o.apply(k)
	})
}

func substitute(kustomization resource, all []resource, variables map[string]string) error {
	const key = "kustomize.toolkit.fluxcd.io/substitute"
	for i, one := range all {
		if text(one.fields, "metadata", "labels", key) == "disabled" || one.annotation(key) == "disabled" {
			continue
		}
		substituted, err := envsubst.Eval(string(encodeResources(all[i:i+1])), func(name string) (string, bool) {
			return strings.ReplaceAll(variables[name], "\n", ""), true
		})
		parsed, parseErr := parseResources([]byte(substituted))
		if err != nil || parseErr != nil || len(parsed) != 1 {
			return refuse(render.Invalid, "The variables in %s %s cannot be substituted. Check postBuild of Kustomization %s.",
				one.kind(), one.name(), kustomization.name())
		}
		all[i].fields = parsed[0].fields
	}
	return nil
}

// readVariables returns the variables for the given resources.
func (j *job) readVariables(postBuild deployer.PostBuild, namespace string, all []resource) map[string]string {
	var sources []data
	variables := map[string]string{}
	// setBy has the index of the source whose value is in effect.
	setBy := map[string]int{}
	for i, reference := range postBuild.SubstituteFrom {
		sources = append(sources, j.readData(reference, namespace))
		for name, value := range sources[i].values {
			variables[name] = value
			setBy[name] = i
		}
	}
	for name, value := range postBuild.Substitute {
		variables[name] = value
		setBy[name] = len(sources)
	}
	uses := variableUse.FindAllStringSubmatch(string(encodeResources(all)), -1)
	for i, source := range sources {
		if source.values != nil {
			continue
		}
		var outranked []string
		for _, use := range uses {
			if name := use[1]; setBy[name] <= i && source.mayHave(name) {
				outranked = append(outranked, use[0], variables[name])
			}
		}
		j.omitAbove(outranked, "variables from %s", source.name)
	}
	return variables
}

// data is a ConfigMap or a Secret.
type data struct {
	name string
	// values is nil unless the resource is a known ConfigMap without encryption.
	values map[string]string
	// keys is set if the resource is in Git, because encryption does not hide its keys.
	keys []string
}

func (d data) mayHave(key string) bool { return d.keys == nil || slices.Contains(d.keys, key) }

func (j *job) readData(reference deployer.DataReference, namespace string) data {
	d := data{name: reference.Kind + " " + reference.Name}
	found := j.lookUp(reference.Kind, namespace, reference.Name)
	if found == nil {
		return d
	}
	d.keys = slices.Collect(maps.Keys(fieldsOf(found.fields, "data")))
	d.keys = slices.AppendSeq(d.keys, maps.Keys(fieldsOf(found.fields, "stringData")))
	switch {
	case found.fields["sops"] != nil:
		d.name += ", which is encrypted with SOPS"
	case reference.Kind == "ConfigMap":
		d.values = map[string]string{}
		for _, key := range d.keys {
			d.values[key] = text(found.fields, "data", key)
		}
	}
	return d
}
