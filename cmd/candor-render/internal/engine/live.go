// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"maps"
	"slices"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// withLiveFields returns a resource from Git with the fields that only its copy in the cluster has, as after argocd app set. The parent
// does not remove a field that it has never applied, so that field is still in effect after a merge.
func (j *job) withLiveFields(inGit, live resource) resource {
	if live.fields["spec"] == nil || inGit.kind() == deployer.KindApplicationSet { // its Applications are live already
		return inGit
	}
	m := liveMerger{record: func(path string, value any) {
		if j.summarizer.hasVersion(string(encodeResources([]resource{{fields: map[string]any{"value": value}}}))) {
			j.result.LiveOverrides = append(j.result.LiveOverrides, render.Override{Resource: inGit.kind() + " " + inGit.name(), Field: path})
		}
	}}
	inGit.fields = maps.Clone(inGit.fields)
	inGit.fields["spec"] = m.merge("spec", "spec", inGit.fields["spec"], live.fields["spec"])
	return inGit
}

// liveMerger calls record for each value that only the cluster has.
type liveMerger struct{ record func(path string, value any) }

// merge does not modify its arguments. key is the last key in path.
func (m liveMerger) merge(path, key string, inGit, live any) any {
	switch live := live.(type) {
	case map[string]any:
		if fields, isObject := inGit.(map[string]any); isObject || inGit == nil {
			return m.mergeFields(path, key, fields, live)
		}
	case []any:
		if items := list(inGit); key == "sources" && len(items) == len(live) {
			merged := slices.Clone(items)
			for i := range merged {
				merged[i] = m.merge(path, "source", items[i], live[i])
			}
			return merged
		}
	}
	return inGit
}

func (m liveMerger) mergeFields(path, parentKey string, inGit, live map[string]any) map[string]any {
	merged := map[string]any{}
	maps.Copy(merged, inGit)
	for _, key := range slices.Sorted(maps.Keys(live)) {
		inner := path + "." + key
		own, isInGit := inGit[key]
		switch {
		case isOverrideList(parentKey, key):
			merged[key] = m.mergeOverrides(inner, list(own), list(live[key]))
		case isInGit && own == nil: // in Helm's values, null removes a default
		case isInGit, fieldsOf(live[key]) != nil:
			merged[key] = m.merge(inner, key, own, live[key])
		default:
			merged[key] = live[key]
			m.record(inner, live[key])
		}
	}
	return merged
}

// isOverrideList reports whether argocd app set adds items to a list. Other lists come from Git as a whole.
func isOverrideList(parentKey, key string) bool {
	return slices.Contains([]string{"helm.parameters", "helm.fileParameters", "kustomize.images"}, parentKey+"."+key)
}

func (m liveMerger) mergeOverrides(path string, inGit, live []any) []any {
	nameOf := func(item any) string {
		if image, isImage := item.(string); isImage {
			return argoImage(image).Name
		}
		return text(item, "name")
	}
	merged := slices.Clone(inGit)
	for _, item := range live {
		if name := nameOf(item); !slices.ContainsFunc(inGit, func(own any) bool { return nameOf(own) == name }) {
			merged = append(merged, item)
			m.record(path+"["+name+"]", item)
		}
	}
	return merged
}

// recordUnwatched records the files that an Application's rendering has read, but whose changes Argo CD does not notice.
func (j *job) recordUnwatched(a deployer.Application, files []string) {
	// Argo CD renders a downloaded chart again after each commit to the repository of its values.
	if slices.ContainsFunc(a.Spec.AllSources(), deployer.ApplicationSource.IsChart) {
		return
	}
	for _, file := range files {
		if a.Watches(file) {
			continue
		}
		if j.result.Unwatched == nil {
			j.result.Unwatched = map[string]string{}
		}
		j.result.Unwatched[file] = a.Metadata.Name
	}
}
