// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"go.yaml.in/yaml/v3"

	"github.com/candor-dev/candor/internal/secrettext"
)

const obstacleTemplate = "the file is a template"

var (
	workloadKinds = []string{"Pod", "Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController", "Job", "CronJob"}
	containerPath = regexp.MustCompile(`[cC]ontainers\[\d+]\.image$`)
	overridePath  = regexp.MustCompile(`^(spec\.)?images\[\d+]$`)
	valuePrefix   = regexp.MustCompile(`^(!\S*\s+)?["']?`)

	errUnsafeEdit = errors.New("the value cannot be replaced without changing other text")
)

// match has the fields of a Place that only Find uses.
type match struct {
	Exclusion   string
	source      *source
	tag, digest *value
	container   *Container
	overrides   string
}

// File is a file in a repository.
type File struct {
	Path    string
	Content []byte
}

// sets reports whether the place selects the given image.
func (p Place) sets(image Image) bool {
	if p.Image.Digest != "" && image.Digest != "" {
		return p.Image.Digest == image.Digest
	}
	return p.Image.Tag != "" && p.Image.Tag == image.Tag
}

// Find searches the files for the one place that sets the running image, and computes the edit.
func Find(files []File, q Query) Result {
	var all []Place
	includes := map[string][]string{}
	for _, file := range files {
		s := newSource(file, q)
		all = append(all, s.findPlaces()...)
		if len(s.includes) > 0 {
			includes[path.Dir(file.Path)] = s.includes
		}
	}
	excludeOverridden(all, includes)
	excludeOtherWorkloads(all, q.Containers)
	placesOf := func(image Image) []Place {
		return slices.DeleteFunc(slices.Clone(all), func(p Place) bool { return p.Exclusion != "" || !p.sets(image) })
	}
	matches := placesOf(q.Current)
	switch updated := placesOf(q.Proposed); {
	case len(matches) == 0 && len(updated) > 0:
		return Result{Outcome: AlreadyUpdated, Places: updated}
	case len(matches) == 0:
		return Result{Outcome: NotFound, Places: all}
	case len(matches) > 1:
		return Result{Outcome: Ambiguous, Places: matches}
	case matches[0].sets(q.Proposed):
		return Result{Outcome: NotPinned, Places: matches}
	case matches[0].Obstacle != "":
		return Result{Outcome: NotEditable, Places: matches}
	}
	edit, err := newEdit(matches[0], q.Proposed)
	if err != nil {
		matches[0].Obstacle = err.Error()
		return Result{Outcome: NotEditable, Places: matches}
	}
	return Result{Outcome: Found, Places: matches, Edit: edit}
}

// excludeOtherWorkloads excludes the containers that are not among the running ones. Kustomize can add a prefix and a suffix to a name,
// so a partial name matches unless another manifest has the full name.
func excludeOtherWorkloads(places []Place, running []Container) {
	hasManifest := func(c Container) bool {
		return slices.ContainsFunc(places, func(p Place) bool {
			return p.Exclusion == "" && p.container != nil && p.container.Kind == c.Kind && p.container.Workload == c.Workload && p.container.Name == c.Name
		})
	}
	for i, p := range places {
		if p.container == nil || p.Exclusion != "" || len(running) == 0 {
			continue
		}
		if !slices.ContainsFunc(running, func(c Container) bool {
			return c.Kind == p.container.Kind && c.Name == p.container.Name && c.Workload == p.container.Workload || c.Kind == p.container.Kind && c.Name == p.container.Name &&
				strings.Contains("-"+c.Workload+"-", "-"+p.container.Workload+"-") && !hasManifest(c)
		}) {
			places[i].Exclusion = fmt.Sprintf("container %s of %s does not run this image", p.container.Name, p.Resource)
		}
	}
}

// position identifies a node by the place where it starts.
type position struct{ line, column int }

func newEdit(p Place, proposed Image) (*Edit, error) {
	image, values := p.Image, map[*yaml.Node]string{}
	if image.Tag != "" {
		if image.Tag = proposed.Tag; !tagPattern.MatchString(image.Tag) {
			return nil, errors.New("the file sets a tag, but the proposed image has no valid tag")
		}
		before, digest, hasDigest := strings.Cut(p.tag.node.Value, "@")
		values[p.tag.node] = strings.TrimSuffix(before, p.Image.Tag) + image.Tag
		if hasDigest {
			values[p.tag.node] += "@" + digest
		}
	}
	if image.Digest != "" {
		if image.Digest = proposed.Digest; !digestPattern.MatchString(image.Digest) {
			return nil, errors.New("the file sets a digest, but the proposed image has no valid digest")
		}
		current, isChanged := values[p.digest.node]
		if !isChanged {
			current = p.digest.node.Value
		}
		// Some charts expect a digest without the name of the algorithm.
		values[p.digest.node] = strings.TrimSuffix(current, strings.TrimPrefix(p.Image.Digest, "sha256:")) + image.Digest[len("sha256:"):]
	}

	before := p.source.text
	after, expected := before, map[position]string{}
	// Replace from the end, so that the remaining positions stay valid.
	for _, node := range slices.SortedFunc(maps.Keys(values), func(a, b *yaml.Node) int { return offsetOf(before, b) - offsetOf(before, a) }) {
		start := offsetOf(before, node)
		start += len(valuePrefix.FindString(before[start:]))
		if !strings.HasPrefix(before[start:], node.Value) {
			return nil, errUnsafeEdit
		}
		replacement := values[node]
		if node.Style == 0 && replacement != node.Value && !isString(replacement) {
			replacement = `"` + replacement + `"`
		}
		after = after[:start] + replacement + after[start+len(node.Value):]
		expected[position{node.Line, node.Column}] = values[node]
	}
	old, oldErr := parse(before)
	changed, err := parse(after)
	if errors.Join(oldErr, err) != nil || !differOnlyIn(old, changed, expected) {
		return nil, errUnsafeEdit
	}
	edit := &Edit{Image: image, Content: []byte(after), Diff: diff(p.File, before, after)}
	if strings.HasPrefix(string(p.source.Content), byteOrderMark) {
		edit.Content = []byte(byteOrderMark + after)
	}
	return edit, nil
}

// offsetOf returns the byte offset of a node. The parser counts columns in characters.
func offsetOf(text string, node *yaml.Node) int {
	offset := 0
	if breaks := lineBreak.FindAllStringIndex(text, node.Line-1); len(breaks) > 0 {
		offset = breaks[len(breaks)-1][1]
	}
	for range node.Column - 1 {
		_, size := utf8.DecodeRuneInString(text[offset:])
		offset += size
	}
	return offset
}

// differOnlyIn reports whether two lists of nodes are equal, except that the scalars at the given positions have the expected values.
func differOnlyIn(before, after []*yaml.Node, expected map[position]string) bool {
	return slices.EqualFunc(before, after, func(a, b *yaml.Node) bool {
		if value, isEdited := expected[position{a.Line, a.Column}]; isEdited && a.Kind == yaml.ScalarNode {
			return b.Kind == yaml.ScalarNode && b.Value == value
		}
		return a.Kind == b.Kind && a.Tag == b.Tag && a.Value == b.Value && differOnlyIn(a.Content, b.Content, expected)
	})
}

// source is a file that is being searched.
type source struct {
	File
	query Query
	// text is the content without a byte order mark.
	text string
	// includes is set if the file is a kustomization.
	includes []string
	// aliased holds the nodes that an alias refers to.
	aliased    map[*yaml.Node]bool
	isTemplate bool
	places     []Place
}

// value is a scalar in a file.
type value struct {
	node *yaml.Node
	// isShared is true if the value was reached through an alias.
	isShared bool
}

// scope describes the surroundings of a node.
type scope struct {
	path, kind, name, namespace, obstacle string
	isShared                              bool
}

func newSource(file File, q Query) *source {
	return &source{File: file, query: q, text: secrettext.Decode(file.Content), aliased: map[*yaml.Node]bool{}}
}

func (s *source) findPlaces() []Place {
	if !isKustomization(s.Path) && !strings.Contains(s.text, path.Base(s.query.Current.Repository)) {
		return nil
	}
	switch {
	case len(s.Content) > MaxFileSize:
		return s.findInText(s.text, 1, "the file is larger than 1 MiB")
	case !utf8.Valid(s.Content) || bytes.IndexByte(s.Content, 0) >= 0:
		return s.findInText(strings.ReplaceAll(s.text, "\x00", ""), 1, "the file is not encoded as UTF-8")
	}
	documents, err := parse(s.text)
	for _, root := range documents {
		s.inspect(root)
	}
	if s.isTemplate || err != nil && (strings.Contains(s.text, "{{") || strings.Contains(s.text, "{%")) {
		return s.findInText(s.text, 1, obstacleTemplate)
	} else if err != nil {
		return s.findInText(s.text, 1, "the file is not valid YAML: "+strings.TrimPrefix(err.Error(), "yaml: "))
	}
	for _, root := range documents {
		var at scope
		if isKustomization(s.Path) {
			s.includes = append(s.includes, readIncludes(s.Path, root)...)
			at.kind, at.namespace = "Kustomization", text(root, "namespace")
		}
		if lookUp(root, "sops") != nil {
			at.obstacle = "the file is encrypted with SOPS"
		} else if strings.HasPrefix(path.Base(s.Path), ".argocd-source") || strings.Contains(s.text, "argocd-image-updater.argoproj.io/") {
			at.obstacle = "Argo CD Image Updater manages the file"
		}
		s.walk(root, at)
	}
	return s.places
}

// inspect records the aliases below a node. It also detects templates, because "{{ x }}" is a valid map whose key is a map.
func (s *source) inspect(node *yaml.Node) {
	if node.Alias != nil {
		s.aliased[node.Alias] = true
	}
	for i, child := range node.Content {
		s.isTemplate = s.isTemplate || node.Kind == yaml.MappingNode && i%2 == 0 && child.Kind == yaml.MappingNode
		s.inspect(child)
	}
}

// findInText returns the references to the repository in text that cannot be edited.
func (s *source) findInText(text string, firstLine int, obstacle string) []Place {
	var places []Place
	for i, line := range lineBreak.Split(text, -1) {
		line, _, _ = strings.Cut(line, "#")
		for _, word := range wordPattern.FindAllString(line, -1) {
			isReference := strings.Contains(line, "image") || strings.Contains(line, "repository") || ParseImage(word).Version() != ""
			if image := ParseImage(word); isReference && isSameRepository(image.Repository, s.query.Current.Repository) {
				places = append(places, Place{File: s.Path, Line: firstLine + i, Image: image, Obstacle: obstacle})
			}
		}
	}
	return places
}

func (s *source) walk(node *yaml.Node, at scope) {
	at.isShared = at.isShared || s.aliased[node]
	switch node.Kind {
	case yaml.SequenceNode:
		for i, item := range node.Content {
			inner := at
			inner.path = fmt.Sprintf("%s[%d]", at.path, i)
			s.walk(item, inner)
		}
	case yaml.MappingNode:
		if metadata := lookUp(node, "metadata"); metadata != nil && text(node, "kind") != "" && text(node, "apiVersion") != "" {
			at.kind, at.name = text(node, "kind"), text(metadata.node, "name")
			if slices.Contains(workloadKinds, at.kind) { // the resources of Flux and Argo CD deploy to other namespaces
				at.namespace = text(metadata.node, "namespace")
			}
		}
		isSplit := s.matchSplitImage(node, at)
		for i := 0; i+1 < len(node.Content); i += 2 {
			key, inner := node.Content[i].Value, at
			inner.path = strings.TrimPrefix(at.path+"."+key, ".")
			if isSplit || !s.matchReference(node, key, inner) {
				s.walk(node.Content[i+1], inner)
			}
		}
	case yaml.ScalarNode:
		if node.Style&(yaml.LiteralStyle|yaml.FoldedStyle) != 0 {
			s.places = append(s.places, s.findInText(node.Value, node.Line+1, "the value is inside a block of text")...)
		}
	}
}

// matchReference records a value such as "image: nginx:1.27.1", and reports whether it did.
func (s *source) matchReference(parent *yaml.Node, key string, at scope) bool {
	if !strings.HasSuffix(strings.ToLower(key), "image") && s.query.YAMLPath != at.path {
		return false
	}
	v := lookUp(parent, key)
	if v == nil || v.node.Kind != yaml.ScalarNode {
		return false
	}
	p := Place{Image: ParseImage(strings.TrimSpace(v.node.Value)), match: match{tag: v, digest: v}}
	if !isSameRepository(p.Image.Repository, s.query.Current.Repository) {
		return false
	}
	if slices.Contains(workloadKinds, at.kind) && containerPath.MatchString(at.path) {
		p.container = &Container{Kind: at.kind, Workload: at.name, Name: text(parent, "name")}
	}
	s.add(p, at)
	return true
}

// matchSplitImage records a map that has separate values for the repository and the tag, and reports whether it did.
func (s *source) matchSplitImage(node *yaml.Node, at scope) bool {
	var p Place
	tagKeys := []string{"tag", "imageTag", "version"}
	if at.kind == "Kustomization" && overridePath.MatchString(at.path) {
		p.overrides, tagKeys = text(node, "name"), []string{"newTag"}
		p.Image.Repository = cmp.Or(text(node, "newName"), p.overrides)
	} else {
		p.Image.Repository = cmp.Or(text(node, "repository"), text(node, "repo"), text(node, "image"))
		if p.Image.Repository == "" && strings.HasSuffix(strings.ToLower(at.path), "image") {
			p.Image.Repository = text(node, "name")
		}
		if registry := text(node, "registry"); registry != "" {
			p.Image.Repository = strings.TrimSuffix(registry, "/") + "/" + p.Image.Repository
		}
	}
	if !isSameRepository(p.Image.Repository, s.query.Current.Repository) {
		return false
	}
	for _, key := range []string{"digest", "sha"} {
		if digest := text(node, key); digest != "" && p.digest == nil {
			p.digest, p.Image.Digest = lookUp(node, key), "sha256:"+strings.TrimPrefix(digest, "sha256:")
		}
	}
	key := "digest"
	if i := slices.IndexFunc(tagKeys, func(key string) bool { return text(node, key) != "" }); i >= 0 {
		key, p.tag = tagKeys[i], lookUp(node, tagKeys[i])
		tag, digest, hasDigest := strings.Cut(p.tag.node.Value, "@")
		if p.Image.Tag = tag; hasDigest {
			if p.digest != nil {
				at.obstacle = "the digest is set twice"
			}
			p.digest, p.Image.Digest = p.tag, digest
		}
	} else if p.digest == nil {
		if text(node, "image") != "" {
			return false
		}
		p.Line, at.obstacle = node.Line, "no tag is set"
	}
	at.path = strings.TrimPrefix(at.path+"."+key, ".")
	s.add(p, at)
	return true
}

// add completes a place and records it.
func (s *source) add(p Place, at scope) {
	p.source, p.File, p.YAMLPath, p.Obstacle = s, s.Path, at.path, at.obstacle
	if at.name != "" {
		p.Resource = at.kind + " " + at.name
	}
	for _, v := range []*value{p.digest, p.tag} {
		if v == nil {
			continue
		}
		p.Line = v.node.Line
		switch {
		case at.isShared || v.isShared || v.node.Anchor != "":
			p.Obstacle = "the value has a YAML anchor or alias"
		case v.node.Style&(yaml.LiteralStyle|yaml.FoldedStyle) != 0:
			p.Obstacle = "the value is inside a block of text"
		case strings.Contains(v.node.LineComment, "$imagepolicy"):
			p.Obstacle = "Flux image automation manages the value"
		case strings.ContainsAny(v.node.Value, "${"):
			p.Obstacle = "the value is a variable"
		}
	}
	q := s.query
	if q.Namespace != "" && at.namespace != "" && at.namespace != q.Namespace && !strings.ContainsAny(at.namespace, "${") {
		p.Exclusion = "for namespace " + at.namespace
	} else if q.File == s.Path && q.YAMLPath != "" && strings.TrimLeft(q.YAMLPath, "$.") != p.YAMLPath {
		p.Exclusion = "at " + p.YAMLPath + " instead of yamlPath"
	}
	s.places = append(s.places, p)
}

// lookUp returns the value of a key in a map, or nil. It follows aliases and merge keys.
func lookUp(node *yaml.Node, key string) *value {
	// The list of visited maps ends a search through maps that merge each other.
	for maps, next := []*yaml.Node{node}, 0; next < len(maps); next++ {
		m := maps[next]
		for i := 0; m.Kind == yaml.MappingNode && i+1 < len(m.Content); i += 2 {
			found := cmp.Or(m.Content[i+1].Alias, m.Content[i+1])
			switch m.Content[i].Value {
			case key:
				return &value{node: found, isShared: next > 0 || found != m.Content[i+1]}
			case "<<":
				merged := []*yaml.Node{found}
				if found.Kind == yaml.SequenceNode {
					merged = found.Content
				}
				for _, other := range merged {
					if other = cmp.Or(other.Alias, other); !slices.Contains(maps, other) {
						maps = append(maps, other)
					}
				}
			}
		}
	}
	return nil
}

// text returns the scalar value of a key in a map, or "".
func text(node *yaml.Node, key string) string {
	if v := lookUp(node, key); v != nil && v.node.Kind == yaml.ScalarNode && v.node.Tag != "!!null" {
		return v.node.Value
	}
	return ""
}

// readIncludes returns the paths of the files and directories that a kustomization includes.
func readIncludes(file string, root *yaml.Node) []string {
	var paths []string
	for _, key := range []string{"resources", "bases", "components", "patchesStrategicMerge", "patches"} {
		if list := lookUp(root, key); list != nil {
			for _, item := range list.node.Content {
				if name := item.Value + text(item, "path"); name != "" {
					paths = append(paths, path.Join(path.Dir(file), name))
				}
			}
		}
	}
	return paths
}

// excludeOverridden excludes the places whose image a kustomization replaces, because editing them would have no effect. The includes
// are keyed by the directory of each kustomization.
func excludeOverridden(places []Place, includes map[string][]string) {
	for _, override := range slices.Clone(places) {
		if override.overrides == "" || override.Exclusion != "" || override.Image.Version() == "" {
			continue
		}
		included := slices.Clone(includes[path.Dir(override.File)])
		for i := 0; i < len(included); i++ {
			for _, next := range includes[included[i]] {
				if !slices.Contains(included, next) {
					included = append(included, next)
				}
			}
		}
		for i, p := range places {
			isIncluded := slices.ContainsFunc(included, func(name string) bool {
				return name == p.File || name == path.Dir(p.File) && isKustomization(p.File)
			})
			// Kustomize does not change Helm values, which have no resource or are part of another tool's resource.
			isAffected := p.container != nil || p.overrides != "" || strings.HasSuffix(p.YAMLPath, "].image")
			if p.File != override.File && isIncluded && isAffected && isSameRepository(p.Image.Repository, override.overrides) {
				places[i].Exclusion = "overridden by " + override.File
			}
		}
	}
}
