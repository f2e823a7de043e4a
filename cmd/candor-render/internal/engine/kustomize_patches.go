// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package engine

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/provider"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/yaml"
)

// maxAbsent limits the number of omitted resources that can have a patch. Each one costs another build.
const maxAbsent = 32

// unmatchedPatch matches the error for a strategic merge patch without a resource. Kustomize has no type for it.
var unmatchedPatch = regexp.MustCompile(`no matches for Id (\S+); failed to find unique target for patch`)

// recordAbsent reports whether a build is worth repeating, because it has failed on a patch for a resource that may have been omitted.
func (f *fileSystem) recordAbsent(err error) bool {
	isComplete := f.incomplete == "" && !f.lacksSecrets
	if err == nil || isComplete || len(f.absent) == maxAbsent {
		return false
	}
	match := unmatchedPatch.FindStringSubmatch(err.Error())
	if match == nil || slices.Contains(f.absent, match[1]) {
		return false
	}
	f.absent = append(f.absent, match[1])
	return true
}

// relaxPatches gives the patches for absent resources a target, which Kustomize allows to match nothing. They are not deleted, because
// another kustomization of the build can have a local resource with the same ID.
func (f *fileSystem) relaxPatches(directory string, kustomization []byte) ([]byte, error) {
	if len(f.absent) == 0 {
		return kustomization, nil
	}
	var k types.Kustomization
	if err := k.Unmarshal(kustomization); err != nil {
		return nil, err
	}
	var relaxed []types.Patch
	for _, patch := range append(takeLegacyPatches(&k), k.Patches...) {
		relaxed = append(relaxed, f.relaxPatch(directory, patch)...)
	}
	k.Patches = relaxed
	return yaml.Marshal(k)
}

// takeLegacyPatches removes the entries of patchesStrategicMerge, which Kustomize applies just before those of patches.
//
//nolint:staticcheck // repositories still use the deprecated field
func takeLegacyPatches(k *types.Kustomization) []types.Patch {
	var patches []types.Patch
	for _, entry := range k.PatchesStrategicMerge {
		if text := string(entry); strings.ContainsAny(text, "{\n") {
			patches = append(patches, types.Patch{Patch: text})
		} else {
			patches = append(patches, types.Patch{Path: text})
		}
	}
	k.PatchesStrategicMerge = nil
	return patches
}

// relaxPatch returns one patch for each document, because a target applies to only one. It leaves an invalid patch for Kustomize to report.
func (f *fileSystem) relaxPatch(directory string, patch types.Patch) []types.Patch {
	content := []byte(patch.Patch)
	if patch.Path != "" {
		reply, _ := f.find(path.Join(directory, patch.Path), f.job.read)
		content = reply.Content
	}
	documents, err := provider.NewDefaultDepProvider().GetResourceFactory().SliceFromBytes(content)
	if patch.Target != nil || err != nil || len(documents) == 0 {
		return []types.Patch{patch}
	}
	var patches []types.Patch
	for _, document := range documents {
		single := types.Patch{Patch: document.MustString(), Options: patch.Options}
		if id := document.OrgId(); slices.Contains(f.absent, id.String()) {
			id.Name = regexp.QuoteMeta(id.Name)
			id.Namespace = id.EffectiveNamespace() // an empty one would select all namespaces
			single.Target = &types.Selector{ResId: id}
		}
		patches = append(patches, single)
	}
	return patches
}
