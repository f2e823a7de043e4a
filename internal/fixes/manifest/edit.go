// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
	k8syaml "sigs.k8s.io/yaml"
)

var (
	tagPattern    = regexp.MustCompile(`^\w[\w.-]{0,127}$`)
	digestPattern = regexp.MustCompile(`^sha256:[0-9a-f]{64}$`)
	numberPattern = regexp.MustCompile(`\d+([._]\d+)*`)
	// lineBreak matches everything that the YAML parser counts as the end of a line.
	lineBreak = regexp.MustCompile("\r\n|[\r\n\u0085\u2028\u2029]")
)

// Edit is a change to one file.
type Edit struct {
	File string
	// Content is the new content of the file.
	Content []byte
	// Diff shows the changed lines in the unified format, without context. Other lines could contain secrets.
	Diff string
}

// substitution replaces a version and a digest in a word.
type substitution struct {
	// version finds the old version. Its first and last groups are the characters around it.
	version    *regexp.Regexp
	newVersion string
	// Some charts expect a digest without the name of the algorithm, so both digests lack it.
	oldDigest, newDigest string
}

func newSubstitution(from, to Image) substitution {
	var s substitution
	if digestPattern.MatchString(from.Digest) && digestPattern.MatchString(to.Digest) {
		s.oldDigest, s.newDigest = from.Digest[len("sha256:"):], to.Digest[len("sha256:"):]
	}
	if from.Tag == "" || to.Tag == "" {
		return s
	}
	// A template can add the parts that both tags have, as in v{{ .Chart.AppVersion }}-alpine.
	old := from.Tag
	s.newVersion = to.Tag
	oldNumber, newNumber := numberPattern.FindString(from.Tag), numberPattern.FindString(to.Tag)
	if oldNumber != "" && strings.Replace(from.Tag, oldNumber, newNumber, 1) == to.Tag {
		old, s.newVersion = oldNumber, newNumber
	}
	s.version = regexp.MustCompile(`(^|[^\d.])` + regexp.QuoteMeta(old) + `($|[^\d.])`)
	return s
}

// apply returns the changed word, and whether the word contains the old version or the old digest.
func (s substitution) apply(word string) (string, bool) {
	name, digest, hasDigest := strings.Cut(word, "@")
	if hasDigest {
		digest = "@" + digest
	} else if hexDigest.MatchString(word) {
		name, digest = "", word
	}
	isFound := s.oldDigest != "" && strings.Contains(digest, s.oldDigest)
	if isFound {
		digest = strings.Replace(digest, s.oldDigest, s.newDigest, 1)
	}
	if s.version == nil {
		return name + digest, isFound
	}
	tagStart := strings.LastIndex(name, ":") + 1
	if at := s.version.FindStringSubmatchIndex(name[tagStart:]); at != nil {
		return name[:tagStart+at[3]] + s.newVersion + name[tagStart+at[4]:] + digest, true
	}
	return name + digest, isFound
}

// applyPlaces returns the new content of each file.
func applyPlaces(places []Place) map[string][]byte {
	edited := map[string][]byte{}
	// Replace from the end, so that the remaining offsets stay valid.
	for _, p := range slices.SortedFunc(slices.Values(places), func(a, b Place) int { return b.offset - a.offset }) {
		content, isEdited := edited[p.File]
		if !isEdited {
			content = p.content
		}
		replacement := p.replacement
		if p.isPlain && replacement != p.word && !isString(replacement) {
			replacement = `"` + replacement + `"`
		}
		edited[p.File] = slices.Concat(content[:p.offset], []byte(replacement), content[p.offset+len(p.word):])
	}
	return edited
}

func newEdits(places []Place) []Edit {
	var edits []Edit
	edited := applyPlaces(places)
	for _, file := range slices.Sorted(maps.Keys(edited)) {
		before := places[slices.IndexFunc(places, func(p Place) bool { return p.File == file })].content
		edits = append(edits, Edit{File: file, Content: edited[file], Diff: diff(file, string(before), string(edited[file]))})
	}
	return edits
}

// isString reports whether Helm and kubectl read an unquoted value as a string. They read 1.20 as the number 1.2.
func isString(plain string) bool {
	var decoded any
	return k8syaml.Unmarshal([]byte(plain), &decoded) == nil && decoded == plain && (&yaml.Node{Kind: yaml.ScalarNode, Value: plain}).ShortTag() == "!!str"
}

func diff(file, before, after string) string {
	result := fmt.Sprintf("--- a/%[1]s\n+++ b/%[1]s\n", file)
	changed := lineBreak.Split(strings.TrimPrefix(after, byteOrderMark), -1)
	for i, line := range lineBreak.Split(strings.TrimPrefix(before, byteOrderMark), -1) {
		if line != changed[i] {
			result += fmt.Sprintf("@@ -%[1]d +%[1]d @@\n-%s\n+%s\n", i+1, line, changed[i])
		}
	}
	return result
}
