// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package preview

import (
	"bytes"
	"fmt"

	yamlv3 "go.yaml.in/yaml/v3"
	"sigs.k8s.io/yaml"
)

// maxYAMLBytes is about twice the YAML of the largest resource that etcd stores by default.
const maxYAMLBytes = 4 << 20

var errYAMLTooLarge = fmt.Errorf("a resource in YAML is limited to %d MiB and about 500,000 values, with its aliases expanded", maxYAMLBytes>>20)

// convertYAML returns the JSON for a YAML document, or errYAMLTooLarge before it has used much memory.
func convertYAML(text []byte) ([]byte, error) {
	size := resourceSize{bytes: len(text), values: countSeparators(text)}
	if size.exceeds(maxYAMLBytes) {
		return nil, errYAMLTooLarge
	}

	if mayHaveAliases := bytes.ContainsRune(text, '&') && bytes.ContainsRune(text, '*'); mayHaveAliases {
		var document yamlv3.Node // a Node refers to an anchor's value instead of copying it
		if err := yamlv3.Unmarshal(text, &document); err != nil {
			return nil, err
		}
		if measureExpanded(&document).exceeds(maxYAMLBytes) {
			return nil, errYAMLTooLarge
		}
	}

	return yaml.YAMLToJSONStrict(text) // a repeated key means that two documents were joined without a marker
}

// countSeparators estimates the number of values without parsing them. Each item and each field needs one of these characters.
func countSeparators(text []byte) int {
	count := 0
	for _, separator := range []byte("-:?,[{") {
		count += bytes.Count(text, []byte{separator})
	}
	return count
}

// measureExpanded stops at the limit, so it also ends if an anchor contains itself.
func measureExpanded(document *yamlv3.Node) resourceSize {
	var size resourceSize
	pending := []*yamlv3.Node{document}
	for len(pending) > 0 && !size.exceeds(maxYAMLBytes) {
		node := pending[0]
		if node.Kind == yamlv3.AliasNode {
			node = node.Alias
		}

		size.bytes += len(node.Value)
		size.values += len(node.Content)
		pending = append(pending[1:], node.Content...)
	}
	return size
}
