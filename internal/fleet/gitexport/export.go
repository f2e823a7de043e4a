// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package gitexport turns imported Pipelines and Collectors into manifests for Git. It neither reads the cluster nor writes files.
//
// An import is the content of one namespace: read-only copies of pipelines, Collectors, and the discoveries that create them. Applying the
// exported manifests changes nothing in Fleet Management but the ownership metadata, and deleting them changes nothing either. Finish ends
// that trial, and makes the manifests the only source.
//
// The package is part of the plugin, so it must not import the client for Fleet Management.
package gitexport

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/fleet/wording"
)

// These paths are relative to the directory of an export. The subdirectories hold only manifests, so "kubectl apply -f" accepts them.
const (
	KustomizationFile  = "kustomization.yaml"
	PipelineDirectory  = "pipelines"
	CollectorDirectory = "collectors"
)

// Options controls the manifests of the Pipelines. The manifest of a Collector keeps the name and namespace of the imported one.
type Options struct {
	// PipelineNamespace is the namespace of the exported Pipelines.
	PipelineNamespace string
	// Existing has the Pipelines that are already in PipelineNamespace, by their names.
	Existing map[string]*fleetmanagementv1alpha1.Pipeline
	// IgnoresNameScope is true if the pipelines must keep their names although the manager has a name scope.
	IgnoresNameScope bool
}

// Export is the result of Import.Export.
type Export struct {
	// Files is sorted by path, except that the Kustomization is last.
	Files []File
	// Pipelines and Collectors count the manifests.
	Pipelines, Collectors int
	// Skipped has a sentence about each group of resources without a manifest.
	Skipped []string
	// Gaps has a sentence about each part of the stack that the import does not cover.
	Gaps []string
}

// File is one file of an export.
type File struct {
	// Path has forward slashes.
	Path string
	Data []byte
	// SecretLines has the numbers of the lines that look like a password or token, starting at 1.
	SecretLines []int
	// DefeatsKustomize is true if the file has a text that Kustomize changes or rejects, however it is quoted.
	DefeatsKustomize bool
	// Source is set if another tool manages the pipeline.
	Source *fleetmanagementv1alpha1.ObservedSource
}

// Export returns the manifests, or an error if the import is incomplete or a manifest would replace an unrelated Pipeline.
func (i *Import) Export(options Options) (*Export, error) {
	if err := i.checkComplete(); err != nil {
		return nil, err
	}
	export := &Export{Pipelines: len(i.pipelines), Collectors: len(i.collectors), Skipped: i.describeSkipped(), Gaps: i.describeGaps()}

	var names []naming
	for _, p := range i.pipelines {
		names = append(names, naming{remote: p.Status.SyncedName, resource: p.Name})
	}
	var taken []string
	for n, name := range chooseNames(names) {
		if existing := options.Existing[name]; existing != nil && !managesOriginal(existing, i.pipelines[n]) {
			taken = append(taken, name)
		}
		file := renderPipeline(i.pipelines[n], name, options)
		file.Path = filePath(PipelineDirectory, name)
		export.Files = append(export.Files, file)
	}
	if len(taken) > 0 {
		return nil, fmt.Errorf("the manifests would replace these Pipelines in namespace %s, which are read-only copies or belong to other "+
			"pipelines: %s. Select another namespace with --pipeline-namespace", options.PipelineNamespace, wording.Join(taken))
	}

	for n, name := range chooseNames(i.collectorNames) {
		file := i.collectors[n]
		file.Path = filePath(CollectorDirectory, name)
		export.Files = append(export.Files, file)
	}

	slices.SortFunc(export.Files, func(a, b File) int { return strings.Compare(a.Path, b.Path) })
	export.Files = append(export.Files, renderKustomization(export.Files))
	return export, nil
}

// managesOriginal reports whether an existing Pipeline is meant for the pipeline of an imported copy, as it is after an earlier export. A
// copy is not, because it keeps its annotation when a manifest is applied, and Candor would never send that manifest.
func managesOriginal(existing, imported *fleetmanagementv1alpha1.Pipeline) bool {
	switch {
	case isCopy(existing):
		return false
	case existing.Status.ID != "": // with a name scope, equal names do not mean the same pipeline
		return existing.Status.ID == imported.Status.ID
	default:
		return cmp.Or(existing.Spec.Name, existing.Name) == imported.Status.SyncedName
	}
}

// naming has the name or ID of a pipeline or collector, and the name of its imported resource, which usually ends with a hash.
type naming struct{ remote, resource string }

// maxPlainLength leaves room for the extension in a file's name.
const maxPlainLength = 200

// chooseNames returns a distinct name for each item. That is the remote name in lowercase and with hyphens, unless two would be equal.
func chooseNames(items []naming) []string {
	isSeparator := func(r rune) bool { return (r < 'a' || r > 'z') && (r < '0' || r > '9') }
	names := make([]string, len(items))
	for n, item := range items {
		words := strings.FieldsFunc(strings.ToLower(item.remote[:min(len(item.remote), maxPlainLength)]), isSeparator)
		names[n] = cmp.Or(strings.Join(words, "-"), item.resource)
	}

	// The resources' names are distinct, but one of them can be the plain name of a third item.
	for isSettled := false; !isSettled; {
		uses := make(map[string]int, len(names))
		for _, name := range names {
			uses[name]++
		}

		isSettled = true
		for n, item := range items {
			if uses[names[n]] > 1 && names[n] != item.resource {
				names[n], isSettled = item.resource, false
			}
		}
	}
	return names
}

// reservedName matches the names of files that Kustomize treats specially, or that Git cannot check out on Windows.
var reservedName = regexp.MustCompile(`^(kustomization|con|prn|aux|nul|com\d|lpt\d)$`)

func filePath(directory, name string) string {
	if reservedName.MatchString(name) {
		name += "_" // no resource's name has this character
	}
	return directory + "/" + name + ".yaml"
}
