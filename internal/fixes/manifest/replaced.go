// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// ListReplacements returns the versions that the later content of a file has in the places where the earlier one had the version of an
// image. It needs no rendering, and so also serves files that another cluster deploys.
func ListReplacements(earlier, later []byte, image Image) []Image {
	before, after := listWords(earlier), listWords(later)

	var replacements []Image
	for _, place := range slices.Sorted(maps.Keys(before)) {
		for _, old := range before[place] {
			if slices.Contains(after[place], old) {
				continue
			}

			for _, word := range after[place] {
				if replacement, isFound := readReplacement(old, word, image); isFound && !slices.Contains(before[place], word) {
					replacements = append(replacements, replacement)
				}
			}
		}
	}
	return replacements
}

// readReplacement returns the version that a word has where an old one has the image's tag or digest.
func readReplacement(old, word string, image Image) (Image, bool) {
	oldName, _, _ := strings.Cut(old, "@")
	name, digest, _ := strings.Cut(word, "@")

	// A chart's version and a template's input can differ from the tag in the prefix v.
	if prefix, hasTag := strings.CutSuffix(oldName, strings.TrimPrefix(image.Tag, "v")); hasTag && image.Tag != "" && isBeforeTag(prefix) {
		version, hasPrefix := strings.CutPrefix(name, prefix)
		if strings.HasPrefix(image.Tag, "v") {
			version = "v" + version
		}
		return Image{Tag: version, Digest: digest}, hasPrefix
	}

	oldDigest, newDigest := hexDigest.FindString(old), hexDigest.FindString(word)
	return Image{Tag: image.Tag, Digest: "sha256:" + newDigest}, image.Digest == "sha256:"+oldDigest && newDigest != ""
}

// isBeforeTag keeps 11.0.5 from counting as 1.0.5.
func isBeforeTag(prefix string) bool {
	prefix = strings.TrimSuffix(prefix, "v")
	return prefix == "" || strings.HasSuffix(prefix, ":")
}

// listWords returns the words of each value in a file. The keys prefer names to positions, which change when a commit adds an item. A
// template counts as one value.
func listWords(content []byte) map[string][]string {
	documents := parseDocuments(content)
	if documents == nil {
		return map[string][]string{"": wordPattern.FindAllString(string(content), -1)}
	}

	words := map[string][]string{}
	addWords(words, "", &yaml.Node{Kind: yaml.SequenceNode, Content: documents})
	return words
}

func addWords(words map[string][]string, place string, node *yaml.Node) {
	switch node.Kind {
	case yaml.SequenceNode:
		for i, item := range node.Content {
			name := child(item, "kind").Value + cmp.Or(child(item, "name").Value, child(child(item, "metadata"), "name").Value)
			addWords(words, place+"/"+cmp.Or(name, strconv.Itoa(i)), item)
		}
	case yaml.MappingNode:
		for pair := range slices.Chunk(node.Content, 2) {
			addWords(words, place+"/"+pair[0].Value, pair[1])
		}
	case yaml.ScalarNode:
		words[place] = append(words[place], wordPattern.FindAllString(node.Value, -1)...)
	}
}
