// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package origin

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/candor-dev/candor/internal/fixes/deployer"
)

// readTemplate records what an Application can have in common with others, if the resource that declares it is an ApplicationSet.
func (o *Origin) readTemplate(declaring, application *unstructured.Unstructured) {
	if declaring.GetKind() != deployer.KindApplicationSet {
		return
	}
	set := deployer.Read[deployer.ApplicationSet](declaring.Object)
	if set.HasOneApplication() {
		return
	}
	o.SharedTemplate = declaring.GetName()
	template := deployer.Read[deployer.ApplicationSpec](set.Spec.Template.Spec)
	o.GeneratedPaths = listGeneratedPaths(template, deployer.Read[deployer.Application](application.Object).Spec)
}

// listGeneratedPaths returns the paths in a generated spec that its template does not have literally. The root is "".
func listGeneratedPaths(template, generated deployer.ApplicationSpec) []string {
	literal, sources := template.AllSources(), generated.AllSources()
	git := selectGitSource(generated)
	if git < 0 || len(literal) != len(sources) {
		return nil
	}
	if literal[git].RepoURL != sources[git].RepoURL || literal[git].TargetRevision != sources[git].TargetRevision {
		return []string{""}
	}
	var paths []string
	for i, source := range sources {
		if source.Path != literal[i].Path {
			paths = append(paths, cleanPath(source.Path))
		}
		for _, file := range source.Helm.ValueFiles {
			isGenerated := !slices.Contains(literal[i].Helm.ValueFiles, file)
			if isGenerated {
				paths = append(paths, cleanPath(deployer.ValuesPath(source.Path, file)))
			}
		}
	}
	return paths
}

// SharesThroughTemplate reports whether the other Applications of the origin's ApplicationSet can read a file too. o can be nil.
func (o *Origin) SharesThroughTemplate(file string) bool {
	if o == nil || o.SharedTemplate == "" {
		return false
	}
	return !slices.ContainsFunc(o.GeneratedPaths, func(name string) bool {
		return name == "" || name == file || strings.HasPrefix(file, name+"/")
	})
}
