// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"
)

const (
	// maxFileSize is the size of the largest file that is parsed, in bytes. Parsing takes about 50 times as much memory.
	maxFileSize = 1 << 20

	byteOrderMark     = "\ufeff"
	updaterAnnotation = "argocd-image-updater.argoproj.io/"
)

var (
	wordPattern = regexp.MustCompile(`[\w./:@+-]+`)
	hexDigest   = regexp.MustCompile(`[0-9a-f]{64}`)
	// properties matches the anchor and the tag between a node's position and its value.
	properties = regexp.MustCompile(`^([!&]\S*\s+)*`)
	sopsKey    = regexp.MustCompile(`(?m)^(sops:|\s*"sops":|sops_mac=)`)
	// beforePlain and afterPlain match the rest of a line in which a word is the whole value.
	beforePlain, afterPlain = regexp.MustCompile(`:\s+$`), regexp.MustCompile(`^(\s*$|\s+#)`)
)

// Place is a word in a file that contains the running version or digest.
type Place struct {
	File string
	Line int
	// YAMLPath is the path of the value. If the document is a Kubernetes resource, Resource is its kind and name. Both are empty in a template.
	Resource, YAMLPath string
	// Image has the tag and the digest that the repository sets before the edit.
	Image Image
	// Obstacle explains why the place must not be edited.
	Obstacle string

	// The word starts at the offset in the file's content.
	content           []byte
	offset            int
	word, replacement string
	// isPlain is true if the word is a whole value without quotes. isShared is true if the value or a node around it has an anchor.
	isPlain, isShared bool
	// parent is the map that has the value, if the word is a whole value.
	parent *yaml.Node
}

// String describes the place for users.
func (p Place) String() string { return fmt.Sprintf("%s:%d", p.File, p.Line) }

// isDigest reports whether the word is only a digest.
func (p Place) isDigest() bool {
	return digestPattern.MatchString("sha256:" + strings.TrimPrefix(p.word, "sha256:"))
}

// mentionsIn reports whether a key or a value in a map contains a text.
func mentionsIn(node *yaml.Node, text string) bool {
	return node != nil && slices.ContainsFunc(node.Content, func(n *yaml.Node) bool { return strings.Contains(n.Value, text) })
}

// scanner collects the places in one file.
type scanner struct {
	substitution
	file    string
	content []byte
	// lines has the offset of each line, and that of the end.
	lines  []int
	places []Place
}

// findPlaces returns the words in a file that a substitution applies to. It skips comments.
func findPlaces(file string, content []byte, change substitution) []Place {
	hasVersion := change.version != nil && change.version.Match(content)
	hasDigest := change.oldDigest != "" && bytes.Contains(content, []byte(change.oldDigest))
	if !hasVersion && !hasDigest || !utf8.Valid(content) {
		return nil
	}
	s := &scanner{substitution: change, file: file, content: content}
	s.lines = []int{len(content) - len(bytes.TrimPrefix(content, []byte(byteOrderMark)))}
	for _, at := range lineBreak.FindAllIndex(content, -1) {
		s.lines = append(s.lines, at[1])
	}
	s.lines = append(s.lines, len(content))
	documents := parseDocuments(content)
	for _, document := range documents {
		s.scanNode(document, nil, Place{})
	}
	if documents == nil {
		s.scanText()
	}
	return s.places
}

// parseDocuments returns nil for a template, an invalid file and a large file.
func parseDocuments(content []byte) []*yaml.Node {
	if len(content) > maxFileSize {
		return nil
	}
	documents, err := parse(strings.TrimPrefix(string(content), byteOrderMark))
	if err != nil || slices.ContainsFunc(documents, isTemplate) {
		return nil
	}
	return documents
}

func parse(text string) ([]*yaml.Node, error) {
	var documents []*yaml.Node
	for decoder := yaml.NewDecoder(strings.NewReader(text)); ; {
		document := &yaml.Node{}
		if err := decoder.Decode(document); errors.Is(err, io.EOF) {
			return documents, nil
		} else if err != nil {
			return nil, err
		}
		documents = append(documents, document.Content...)
	}
}

// isTemplate detects "{{ x }}", which is a valid map whose key is a map.
func isTemplate(node *yaml.Node) bool {
	for i, child := range node.Content {
		if node.Kind == yaml.MappingNode && i%2 == 0 && child.Kind == yaml.MappingNode || isTemplate(child) {
			return true
		}
	}
	return false
}

// child returns the value of a key in a map. It returns an empty node if there is none.
func child(node *yaml.Node, key string) *yaml.Node {
	for i := 0; node != nil && node.Kind == yaml.MappingNode && i+1 < len(node.Content); i += 2 {
		if node.Content[i].Value == key {
			return node.Content[i+1]
		}
	}
	return &yaml.Node{}
}

func (s *scanner) scanNode(node, parent *yaml.Node, at Place) {
	at.isShared = at.isShared || node.Anchor != ""
	switch node.Kind {
	case yaml.SequenceNode:
		for i, item := range node.Content {
			inner := at
			inner.YAMLPath = fmt.Sprintf("%s[%d]", at.YAMLPath, i)
			s.scanNode(item, nil, inner)
		}
	case yaml.MappingNode:
		kind, name := child(node, "kind").Value, child(child(node, "metadata"), "name").Value
		if kind != "" && name != "" && child(node, "apiVersion").Value != "" {
			at.Resource = kind + " " + name
		}
		for i := 0; i+1 < len(node.Content); i += 2 {
			inner := at
			inner.YAMLPath = strings.TrimPrefix(at.YAMLPath+"."+node.Content[i].Value, ".")
			s.scanNode(node.Content[i+1], node, inner)
		}
	case yaml.ScalarNode:
		s.scanScalar(node, parent, at)
	}
}

func (s *scanner) scanScalar(node, parent *yaml.Node, at Place) {
	isBlock := node.Style&(yaml.LiteralStyle|yaml.FoldedStyle) != 0
	words := slices.DeleteFunc(wordPattern.FindAllString(node.Value, -1), func(word string) bool {
		_, isFound := s.apply(word)
		return !isFound
	})
	if len(words) == 0 {
		return
	}
	offset := s.lines[node.Line]
	if !isBlock {
		// The parser counts columns in characters.
		offset = s.lines[node.Line-1]
		for range node.Column - 1 {
			_, size := utf8.DecodeRune(s.content[offset:])
			offset += size
		}
		offset += len(properties.Find(s.content[offset:]))
	}
	if words[0] == node.Value {
		at.parent = parent
		// A value with escapes differs from its text.
		if !bytes.HasPrefix(bytes.TrimLeft(s.content[offset:], `"'`), []byte(node.Value)) {
			at.parent = nil
		}
	}
	for _, word := range words {
		distance := bytes.Index(s.content[offset:], []byte(word))
		if distance < 0 {
			return
		}
		at.isPlain = node.Style == 0 && word == node.Value
		s.add(at, offset+distance, word, isBlock)
		offset += distance + len(word)
	}
}

func (s *scanner) scanText() {
	for i, start := range s.lines[:len(s.lines)-1] {
		line := s.content[start:s.lines[i+1]]
		if bytes.HasPrefix(bytes.TrimSpace(line), []byte("#")) {
			continue
		}
		line, _, _ = bytes.Cut(line, []byte(" #"))
		for _, at := range wordPattern.FindAllIndex(line, -1) {
			s.add(Place{}, start+at[0], string(line[at[0]:at[1]]), true)
		}
	}
}

// add records a word if the substitution applies to it. In text that was not parsed, the line shows whether the word is a whole value.
func (s *scanner) add(p Place, offset int, word string, isInText bool) {
	replacement, isFound := s.apply(word)
	if !isFound {
		return
	}
	p.File, p.content, p.offset, p.word, p.replacement = s.file, s.content, offset, word, replacement
	p.Line, _ = slices.BinarySearch(s.lines, offset+1)
	before, after := s.content[s.lines[p.Line-1]:offset], s.content[offset+len(word):s.lines[p.Line]]
	if isInText {
		p.isPlain = beforePlain.Match(before) && afterPlain.Match(after)
	}
	if bytes.Contains(after, []byte("$imagepolicy")) {
		p.Obstacle = "Flux image automation manages the value"
	}
	s.places = append(s.places, p)
}

// checkObstacles refuses the first place that must not be edited.
func checkObstacles(places []Place, version string) error {
	for _, p := range places {
		switch {
		case isGenerated(p.content): // the generator's next run would undo the merge
			return refuse(NotEditable, "Candor does not edit %s, because its header says that it is generated. "+
				"Change the version to %s in its source, and generate the file again. If you maintain the file by hand, remove that header.", p, version)
		case sopsKey.Match(p.content):
			p.Obstacle = "the file is encrypted with SOPS"
		case strings.HasPrefix(path.Base(p.File), ".argocd-source") || bytes.Contains(p.content, []byte(updaterAnnotation)):
			p.Obstacle = "Argo CD Image Updater manages the file"
		}
		if p.Obstacle != "" {
			return refuse(NotEditable, "Candor cannot edit %s, because %s. Change the version to %s yourself.", p, p.Obstacle, version)
		}
	}
	return nil
}
