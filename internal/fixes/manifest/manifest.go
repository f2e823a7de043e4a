// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package manifest finds the place where YAML files set an image, and changes the image's tag and digest without touching any other byte.
// It understands plain manifests, Kustomize images and Helm values. It renders nothing.
package manifest

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
)

// Image is a container image. Either Tag or Digest can be empty.
type Image struct{ Repository, Tag, Digest string }

// ParseImage splits an image reference into its parts.
func ParseImage(reference string) Image {
	var image Image
	image.Repository, image.Digest, _ = strings.Cut(reference, "@")
	if i := strings.LastIndex(image.Repository, ":"); i > strings.LastIndex(image.Repository, "/") {
		image.Repository, image.Tag = image.Repository[:i], image.Repository[i+1:]
	}
	return image
}

// Version returns the tag and the digest as they appear in an image reference.
func (i Image) Version() string { return strings.Trim(i.Tag+"@"+i.Digest, "@") }

// isSameRepository ignores the differences between the names of an image on Docker Hub.
func isSameRepository(a, b string) bool {
	normalize := func(name string) string {
		for _, prefix := range []string{"index.docker.io/", "registry-1.docker.io/", "docker.io/", "library/"} {
			name = strings.TrimPrefix(name, prefix)
		}
		return name
	}
	return normalize(a) == normalize(b)
}

// File is a file in a repository.
type File struct {
	Path    string
	Content []byte
}

// Container identifies a container of a running workload.
type Container struct{ Kind, Workload, Name string }

// Query describes a running image and its replacement. Both images have the same repository.
type Query struct {
	Current, Proposed Image
	// Namespace and Containers, if set, exclude the manifests of other workloads.
	Namespace  string
	Containers []Container
	// File and YAMLPath, if both are set, exclude all other values in that file. YAMLPath has a form such as image.tag.
	File, YAMLPath string
}

// Place is a place in a file that refers to the image's repository.
type Place struct {
	File string
	Line int
	// YAMLPath is the path of the value. If the document is a Kubernetes resource, Resource is its kind and name.
	Resource, YAMLPath string
	// Image has the tag and digest that the file sets.
	Image Image
	// Exclusion explains why the place does not apply to the running workloads. Obstacle explains why it cannot be edited.
	Exclusion, Obstacle string

	source *source
	// tag and digest are the values that hold each part. They can be the same value, and either can be nil.
	tag, digest *value
	// container is set if the place is a container of a workload's manifest.
	container *Container
	// overrides is the image name that the place overrides, if it is an item of a kustomization's images.
	overrides string
}

// String describes the place for users.
func (p Place) String() string {
	text := fmt.Sprintf("%s:%d", p.File, p.Line)
	details := slices.DeleteFunc([]string{p.Image.Version(), cmp.Or(p.Exclusion, p.Obstacle)}, func(s string) bool { return s == "" })
	if len(details) > 0 {
		text += " (" + strings.Join(details, "; ") + ")"
	}
	return text
}

// sets reports whether the place selects the given image.
func (p Place) sets(image Image) bool {
	if p.Image.Digest != "" && image.Digest != "" {
		return p.Image.Digest == image.Digest
	}
	return p.Image.Tag != "" && p.Image.Tag == image.Tag
}

// Outcome is the conclusion of a search.
type Outcome string

const (
	// Found means that exactly one place sets the running image, and that it can be edited.
	Found Outcome = "Found"
	// NotFound means that no place sets the running image.
	NotFound Outcome = "NotFound"
	// Ambiguous means that several places set the running image.
	Ambiguous Outcome = "Ambiguous"
	// NotEditable means that the only place has an Obstacle.
	NotEditable Outcome = "NotEditable"
	// AlreadyUpdated means that the files set the proposed image instead of the running image.
	AlreadyUpdated Outcome = "AlreadyUpdated"
	// NotPinned means that only the digest differs, and that the file has no digest.
	NotPinned Outcome = "NotPinned"
)

// Result is the result of Find.
type Result struct {
	Outcome Outcome
	// Places lists the places that led to the outcome. For NotFound, these are all places that refer to the repository.
	Places []Place
	// Edit is set if the outcome is Found.
	Edit *Edit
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
		return slices.ContainsFunc(places, func(p Place) bool { return p.Exclusion == "" && p.container != nil && *p.container == c })
	}
	for i, p := range places {
		if p.container == nil || p.Exclusion != "" || len(running) == 0 {
			continue
		}
		if !slices.ContainsFunc(running, func(c Container) bool {
			return c == *p.container || c.Kind == p.container.Kind && c.Name == p.container.Name &&
				strings.Contains("-"+c.Workload+"-", "-"+p.container.Workload+"-") && !hasManifest(c)
		}) {
			places[i].Exclusion = fmt.Sprintf("container %s of %s does not run this image", p.container.Name, p.Resource)
		}
	}
}
