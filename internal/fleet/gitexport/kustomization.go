// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitexport

import (
	"bytes"
	"errors"
	"path"

	"go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/util/sets"
)

// ExtendKustomization returns an existing Kustomization with the export's manifests among its resources. It removes nothing, because Flux
// and Argo CD would prune a resource that is no longer listed. If no manifest is missing, the text is unchanged. It also returns the paths
// that it has added.
func (e *Export) ExtendKustomization(text []byte) (_ []byte, added []string, _ error) {
	documents, err := parseDocuments(text)
	if err != nil {
		return nil, nil, err
	}
	if len(documents) != 1 || documents[0].Content[0].Kind != yaml.MappingNode {
		return nil, nil, errors.New("the file is not a Kustomization: correct it, or export into another directory")
	}
	kustomization := documents[0].Content[0]

	listed := sets.New[string]()
	for _, item := range valueOf(kustomization, "resources").Content {
		listed.Insert(path.Clean(item.Value))
	}
	var missing []*yaml.Node
	for _, file := range e.Files {
		if file.Path != KustomizationFile && !listed.Has(file.Path) {
			missing = append(missing, &yaml.Node{Kind: yaml.ScalarNode, Value: file.Path})
			added = append(added, file.Path)
		}
	}
	if len(missing) == 0 {
		return text, nil, nil
	}

	for _, field := range []string{"namespace", "namePrefix", "nameSuffix"} {
		if valueOf(kustomization, field).Value != "" {
			return nil, nil, errors.New("the field " + field + " would move or rename the exported resources: export into another directory")
		}
	}

	if indexOf(kustomization, "resources") < 0 {
		kustomization.Content = append(kustomization.Content,
			&yaml.Node{Kind: yaml.ScalarNode, Value: "resources"}, &yaml.Node{Kind: yaml.SequenceNode})
	}
	resources := valueOf(kustomization, "resources")
	if resources.Kind != yaml.SequenceNode && resources.Tag != "!!null" {
		return nil, nil, errors.New("the field resources is not a list: correct it, or export into another directory")
	}
	resources.Kind, resources.Tag, resources.Value, resources.Style = yaml.SequenceNode, "!!seq", "", 0
	resources.Content = append(resources.Content, missing...)

	var extended bytes.Buffer
	encoder := yaml.NewEncoder(&extended)
	encoder.SetIndent(2)
	encoder.CompactSeqIndent()
	if err := errors.Join(encoder.Encode(documents[0]), encoder.Close()); err != nil {
		return nil, nil, err
	}
	return extended.Bytes(), added, nil
}
