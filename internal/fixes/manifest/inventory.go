// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"bytes"
	"context"
	"maps"
	"path"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
	k8syaml "sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/internal/fixes/render"
)

// maxFiles limits both the YAML files and the directories in the paths that are searched.
const maxFiles = 500

var kustomizationNames = []string{"kustomization.yaml", "kustomization.yml", "Kustomization"}

func isKustomization(file string) bool { return slices.Contains(kustomizationNames, path.Base(file)) }

// inventory has the YAML files in the paths of a Query, and the files that their kustomizations refer to.
type inventory struct {
	files *render.Files
	// listed are the files in the paths, and named are those that are themselves one of the paths.
	listed, named []string
	contents      map[string][]byte
	directories   int
}

func refuseSubmodule(name string) error {
	return refuse(InvalidPaths, "%s is a Git submodule, which Candor does not read. To have its files changed, name its own repository in gitOpsRepo.", name)
}

// takeInventory lists all paths before it reads a file.
func takeInventory(ctx context.Context, files *render.Files, paths []string) (*inventory, error) {
	v := &inventory{files: files, contents: map[string][]byte{}}
	for _, name := range paths {
		reply, err := files.Stat(ctx, name)
		switch {
		case err != nil:
		case reply.Submodule != "":
			err = refuseSubmodule(reply.Submodule)
		case reply.Path == "":
			err = refuse(InvalidPaths, "The branch has no files at %q. Correct gitOpsRepo.paths or path.", name)
		case reply.IsDir:
			err = v.list(ctx, reply.Path)
		default:
			v.listed, v.named = append(v.listed, reply.Path), append(v.named, reply.Path)
		}
		if err != nil {
			return nil, err
		}
	}
	slices.Sort(v.listed)
	v.listed = slices.Compact(v.listed)
	for _, file := range v.listed {
		reply, err := files.Read(ctx, file)
		if err != nil {
			return nil, err
		}
		v.contents[file] = reply.Content
	}
	return v, nil
}

func (v *inventory) list(ctx context.Context, directory string) error {
	reply, err := v.files.Read(ctx, directory)
	if err != nil {
		return err
	}
	v.directories++
	for _, entry := range reply.Entries {
		name := path.Join(directory, entry.Name)
		switch {
		case entry.IsLink || strings.HasPrefix(entry.Name, "."):
		case entry.IsDir:
			err = v.list(ctx, name)
		case path.Ext(name) == ".yaml" || path.Ext(name) == ".yml" || isKustomization(name):
			v.listed = append(v.listed, name)
		}
		if err != nil {
			return err
		}
		if len(v.listed) > maxFiles || v.directories > maxFiles {
			return refuse(InvalidPaths, "The paths contain more than %d YAML files or directories. "+
				"Set gitOpsRepo.paths to the directories of this namespace.", maxFiles)
		}
	}
	return nil
}

// findIn returns the first of the names that exists in a directory, or "".
func (v *inventory) findIn(ctx context.Context, directory string, names ...string) (string, error) {
	for _, name := range names {
		if reply, err := v.files.Stat(ctx, path.Join(directory, name)); err != nil || reply.Path != "" {
			return path.Join(directory, name), err
		}
	}
	return "", nil
}

// findChart returns the outermost chart that contains a file, or "".
func (v *inventory) findChart(ctx context.Context, file string) (string, error) {
	chart := ""
	for directory := file; directory != "."; {
		directory = path.Dir(directory)
		found, err := v.findIn(ctx, directory, "Chart.yaml")
		if err != nil {
			return "", err
		}
		if found != "" {
			chart = directory
		}
	}
	return chart, nil
}

// include adds a file to a set. For a directory, it adds the kustomization and all that it refers to, or else the listed files below it.
func (v *inventory) include(ctx context.Context, name string, set map[string]bool) error {
	reply, err := v.files.Read(ctx, name)
	if err != nil || reply.Path == "" || set[reply.Path] {
		return err
	}
	set[reply.Path] = true
	if !reply.IsDir {
		v.contents[reply.Path] = reply.Content
		return nil
	}
	file, err := v.findIn(ctx, reply.Path, kustomizationNames...)
	if file == "" || err != nil {
		for _, listed := range v.listed {
			set[listed] = set[listed] || isInAny(listed, []string{reply.Path})
		}
		maps.DeleteFunc(set, func(_ string, isIncluded bool) bool { return !isIncluded })
		return err
	}
	if err := v.include(ctx, file, set); err != nil {
		return err
	}
	for _, document := range parseDocuments(v.contents[file]) {
		for _, reference := range findReferences(document, "") {
			if err := v.include(ctx, path.Join(reply.Path, reference), set); err != nil {
				return err
			}
		}
	}
	return nil
}

// findReferences returns the values in a kustomization that can be paths. The node is the value of key.
func findReferences(node *yaml.Node, key string) []string {
	var references []string
	for i, inner := range node.Content {
		if node.Kind == yaml.SequenceNode {
			references = append(references, findReferences(inner, key)...)
		} else if i%2 == 1 {
			references = append(references, findReferences(inner, node.Content[i-1].Value)...)
		}
	}
	isPath := slices.Contains([]string{
		"resources", "bases", "components", "path", "patchesStrategicMerge", "transformers", "generators", "files", "envs", "valuesFile",
		"additionalValuesFiles",
	}, key)
	if isPath && node.Kind == yaml.ScalarNode && node.Value != "" && !strings.Contains(node.Value, "\n") {
		references = append(references, node.Value[strings.Index(node.Value, "=")+1:])
	}
	return references
}

// containsAny reports whether one of a set of files contains one of the texts.
func (v *inventory) containsAny(set map[string]bool, texts ...string) bool {
	for file := range set {
		if slices.ContainsFunc(texts, func(text string) bool { return text != "" && bytes.Contains(v.contents[file], []byte(text)) }) {
			return true
		}
	}
	return false
}

// findResources returns the listed resources of the given kinds.
func (v *inventory) findResources(kinds ...string) []render.Resource {
	var resources []render.Resource
	for _, file := range v.listed {
		if !v.containsAny(map[string]bool{file: true}, kinds...) {
			continue
		}
		for _, document := range parseDocuments(v.contents[file]) {
			var resource render.Resource
			if slices.Contains(kinds, child(document, "kind").Value) && decodeResource(document, &resource) == nil {
				resources = append(resources, resource)
			}
		}
	}
	return resources
}

// decodeResource decodes a document as Kubernetes does, so that the result can be encoded as JSON.
func decodeResource(document *yaml.Node, resource *render.Resource) error {
	content, err := yaml.Marshal(document)
	if err != nil {
		return err
	}
	return k8syaml.Unmarshal(content, resource)
}
