// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitexport

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

// Finish edits the Pipelines and Collectors in a file so that deleting one deletes its pipeline or attributes, and no other tool is their
// source. It changes only the lines of those fields, so the users' comments and edits stay. A policy that a manifest sets stays too.
func Finish(text []byte) ([]byte, error) {
	documents, err := parseDocuments(text)
	if err != nil {
		return nil, err
	}

	e := &editor{lines: slices.Collect(strings.Lines(string(text)))}
	for _, document := range documents {
		e.finish(document.Content[0])
	}

	// The lines of a reformatted manifest can hold more than one field.
	edited := []byte(strings.Join(e.lines, ""))
	if !hasValues(edited, documents) {
		return nil, errors.New("the fields cannot be edited line by line: put each field on a line of its own")
	}
	return edited, nil
}

// ListClearedSources returns the sources that Finish removes from a file. It returns nil for a file that Finish cannot parse.
func ListClearedSources(text []byte) []fleetmanagementv1alpha1.SourceType {
	documents, _ := parseDocuments(text)

	var sources []fleetmanagementv1alpha1.SourceType
	for _, document := range documents {
		manifest := document.Content[0]
		isPipeline := valueOf(manifest, "apiVersion").Value == fleetmanagementv1alpha1.GroupVersion.String() &&
			valueOf(manifest, "kind").Value == "Pipeline"
		if tool := findTool(valueOf(manifest, "spec")); isPipeline && tool != "" {
			sources = append(sources, tool)
		}
	}
	return sources
}

// findTool returns the source in a Pipeline's spec if it is another tool, and otherwise an empty string.
func findTool(spec *yaml.Node) fleetmanagementv1alpha1.SourceType {
	source := fleetmanagementv1alpha1.SourceType(valueOf(valueOf(spec, "source"), "type").Value)
	if source != fleetmanagementv1alpha1.SourceGit && source != fleetmanagementv1alpha1.SourceTerraform {
		return ""
	}
	return source
}

func parseDocuments(text []byte) ([]*yaml.Node, error) {
	var documents []*yaml.Node
	for decoder := yaml.NewDecoder(bytes.NewReader(text)); ; {
		document := &yaml.Node{}
		switch err := decoder.Decode(document); {
		case errors.Is(err, io.EOF):
			return documents, nil
		case err != nil:
			return nil, fmt.Errorf("%w: correct the file", err)
		}
		documents = append(documents, document)
	}
}

// hasValues reports whether a text means the same as the expected documents.
func hasValues(text []byte, expected []*yaml.Node) bool {
	actual, err := parseDocuments(text)
	return err == nil && slices.EqualFunc(actual, expected, func(a, b *yaml.Node) bool {
		var first, second any
		return a.Decode(&first) == nil && b.Decode(&second) == nil && reflect.DeepEqual(first, second)
	})
}

// editor makes each change both in the lines and in the nodes. A line keeps its index, so it can be empty or hold an inserted one.
type editor struct{ lines []string }

func (e *editor) finish(manifest *yaml.Node) {
	spec := valueOf(manifest, "spec")
	if valueOf(manifest, "apiVersion").Value != fleetmanagementv1alpha1.GroupVersion.String() || len(spec.Content) == 0 {
		return
	}

	switch valueOf(manifest, "kind").Value {
	case "Pipeline":
		e.remove(valueOf(valueOf(manifest, "metadata"), "annotations"), fleetmanagementv1alpha1.AnnotationExportedVersion)
		if findTool(spec) != "" {
			e.remove(spec, "source")
			e.add(spec, "source: {type: "+string(fleetmanagementv1alpha1.SourceUnspecified)+"}")
		}
		if indexOf(spec, "deletionPolicy") < 0 {
			e.add(spec, "deletionPolicy: "+string(fleetmanagementv1alpha1.DeletionDelete))
		}
	case "Collector":
		if indexOf(spec, "releasePolicy") >= 0 { // after an earlier call, Fail is the user's choice
			return
		}
		if valueOf(spec, "conflictPolicy").Value == string(fleetmanagementv1alpha1.ConflictFail) {
			e.remove(spec, "conflictPolicy")
		}
		e.add(spec, "releasePolicy: "+string(fleetmanagementv1alpha1.ReleaseRemove))
	}
}

// add inserts a field before a mapping's last one, which is the long one in an exported manifest.
func (e *editor) add(mapping *yaml.Node, field string) {
	if len(mapping.Content) < 2 {
		return
	}
	var parsed yaml.Node
	_ = yaml.Unmarshal([]byte(field), &parsed) // the fields are constants

	at := len(mapping.Content) - 2
	last := mapping.Content[at]
	mapping.Content = slices.Insert(mapping.Content, at, parsed.Content[0].Content...)

	ending := "\n"
	if strings.HasSuffix(e.lines[0], "\r\n") {
		ending = "\r\n"
	}
	if last.Line <= len(e.lines) {
		e.lines[last.Line-1] = strings.Repeat(" ", last.Column-1) + field + ending + e.lines[last.Line-1]
	}
}

func (e *editor) remove(mapping *yaml.Node, key string) {
	at := indexOf(mapping, key)
	if at < 0 {
		return
	}

	end := mapping.Content[at+1]
	for len(end.Content) > 0 {
		end = end.Content[len(end.Content)-1]
	}
	if end.Line <= len(e.lines) { // YAML also breaks lines at characters such as U+2028
		clear(e.lines[mapping.Content[at].Line-1 : end.Line])
	}

	mapping.Content = slices.Delete(mapping.Content, at, at+2)
	if len(mapping.Content) == 0 { // a key without lines below it has no value
		*mapping = yaml.Node{Kind: yaml.ScalarNode, Tag: "!!null"}
	}
}

// indexOf returns the index of a key in a mapping's Content, or -1.
func indexOf(mapping *yaml.Node, key string) int {
	for at := 0; mapping.Kind == yaml.MappingNode && at < len(mapping.Content); at += 2 {
		if mapping.Content[at].Value == key {
			return at
		}
	}
	return -1
}

// valueOf returns an empty node if the key is missing.
func valueOf(mapping *yaml.Node, key string) *yaml.Node {
	if at := indexOf(mapping, key); at >= 0 {
		return mapping.Content[at+1]
	}
	return &yaml.Node{}
}
