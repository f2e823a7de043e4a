// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"cmp"
	"context"
	"path"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/candor-dev/candor/internal/fixes/render"
)

var imageTagPath = regexp.MustCompile(`(?i)image\.?tag$`)

// onlyValues means that the paths have nothing to render. Their values files can belong to a chart in another repository.
type onlyValues struct {
	error
	files []string
	// isOfRelease is true if the files are known to belong to the workload's release, so that a tag need not name its image.
	isOfRelease bool
}

func (o *onlyValues) Unwrap() error { return o.error }

// editYAMLPath edits the value that the Query names, without verification.
func (e *experiment) editYAMLPath(ctx context.Context, q Query) (Result, error) {
	reply, err := e.files.Stat(ctx, q.File)
	if err != nil {
		return Result{}, err
	}
	if reply.Submodule != "" {
		return Result{}, refuseSubmodule(reply.Submodule)
	}
	notFound := refuse(NotFound, "The value at %s in %s does not set %s. Correct gitOpsRepo.path and yamlPath.", q.YAMLPath, q.File, q.Current)
	return e.editUnverified(ctx, []string{q.File}, q, notFound, func(p Place, written Image) bool {
		return q.isYAMLPath(p) && mayBeRepository(cmp.Or(written.Repository, namedRepository(p)), q.Current.Repository)
	})
}

// mayBeRepository reports whether a name in the values, which can be empty, fits the running image. A chart can add the registry.
func mayBeRepository(name, repository string) bool {
	return name == "" || isSameRepository(name, repository) || strings.HasSuffix(repository, "/"+name)
}

// completeValues adds what a chart would add to the name of the running image in a release's values. A tag without a name counts only if
// nothing else can be that image.
func completeValues(objects []render.Object, repository string) {
	for _, o := range objects {
		if o.Kind != render.KindValues {
			continue
		}
		var fitting []*render.Image
		for i, image := range o.Images {
			if mayBeRepository(ParseImage(image.Reference).Repository, repository) {
				fitting = append(fitting, &o.Images[i])
			}
		}
		for _, image := range fitting {
			if name := ParseImage(image.Reference).Repository; name != "" || len(fitting) == 1 {
				image.Reference = repository + strings.TrimPrefix(image.Reference, name)
			}
		}
	}
}

// namedRepository returns the repository that the values next to a tag name, or "".
func namedRepository(p Place) string {
	keys := []string{"newName", "repository", "repo", "image"}
	if strings.Contains(strings.ToLower(p.YAMLPath), "image") {
		keys = append(keys, "name")
	}
	for _, key := range keys {
		if name := child(p.parent, key).Value; name != "" {
			return path.Join(child(p.parent, "registry").Value, name)
		}
	}
	return ""
}

// editValues edits the only value that names the image in the values files, without verification.
func (e *experiment) editValues(ctx context.Context, bare *onlyValues, q Query) (Result, error) {
	return e.editUnverified(ctx, bare.files, q, bare.error, func(p Place, written Image) bool {
		if written.Repository != "" {
			return isSameRepository(written.Repository, q.Current.Repository)
		}
		if bare.isOfRelease && imageTagPath.MatchString(p.YAMLPath) && mayBeRepository(namedRepository(p), q.Current.Repository) {
			return true
		}
		return slices.ContainsFunc(p.parent.Content, func(sibling *yaml.Node) bool {
			return isSameRepository(path.Join(child(p.parent, "registry").Value, sibling.Value), q.Current.Repository)
		})
	})
}

// editUnverified edits the one selected value that sets the running image, and the digest next to it.
func (e *experiment) editUnverified(ctx context.Context, files []string, q Query, notFound error, isSelected func(Place, Image) bool) (Result, error) {
	var running, updated, all []Place
	for _, file := range files {
		reply, err := e.files.Read(ctx, file)
		if err != nil {
			return Result{}, err
		}
		places := findPlaces(reply.Path, reply.Content, newSubstitution(q.Current, q.Proposed))
		all, running = append(all, places...), append(running, selectPlaces(places, q.Current, isSelected)...)
		updated = append(updated, selectPlaces(findPlaces(reply.Path, reply.Content, newSubstitution(q.Proposed, q.Current)), q.Proposed, isSelected)...)
	}
	updated = slices.DeleteFunc(updated, func(p Place) bool { return p.Image.Selects(q.Current) })
	switch {
	case len(running) == 0 && len(updated) > 0:
		return Result{}, alreadyUpdated(enumerate(updated))
	case len(running) == 0:
		return Result{}, notFound
	case len(running)+len(updated) > 1:
		return Result{}, refuse(Ambiguous, "Several values set %s, and Candor has no chart to render: %s. Select one with gitOpsRepo.paths, "+
			"or with path and yamlPath.", q.Current.Repository, enumerate(slices.Concat(running, updated)))
	case running[0].Image.Selects(q.Proposed):
		return Result{}, notPinned(enumerate(running))
	}
	places, first := running, running[0]
	if q.Current.Digest == "" && first.Image.Digest != "" {
		// Some scanners report no digest.
		q.Current.Digest = first.Image.Digest
		return e.editUnverified(ctx, files, q, notFound, isSelected)
	}
	if err := e.checkSourceFiles(ctx, q, first); err != nil {
		return Result{}, err
	}
	if first.isShared {
		places[0].Obstacle = "the value has a YAML anchor, and Candor cannot render its uses"
	}
	for _, p := range all {
		if p.parent == first.parent && p.isDigest() && p.offset != first.offset {
			places = append(places, p)
		}
	}
	after := first.Image.replacedBy(q.Proposed)
	if after.Digest == "" && first.Image.Digest != "" {
		places[0].Obstacle = "the proposed image has no digest"
	}
	return Result{Outcome: Found, Places: places, Edits: newEdits(places), Image: after}, checkObstacles(places, after.Version())
}

// selectPlaces returns the whole values that set an image, each with the Image that it sets together with the digest next to it.
func selectPlaces(places []Place, image Image, isSelected func(Place, Image) bool) []Place {
	var selected []Place
	for _, p := range places {
		if p.parent == nil {
			continue
		}
		written := ParseImage(p.word)
		if p.isDigest() {
			written = Image{}
		} else if written.Tag == "" && !strings.Contains(written.Repository, "/") && written.Repository == image.Tag {
			written.Repository, written.Tag = "", written.Repository
		}
		for _, sibling := range p.parent.Content {
			if written.Digest == "" && (Place{word: sibling.Value}).isDigest() {
				written.Digest = "sha256:" + strings.TrimPrefix(sibling.Value, "sha256:")
			}
		}
		p.Image = Image{image.Repository, written.Tag, written.Digest}
		// A digest next to a tag belongs to the tag's place.
		hasTag := slices.ContainsFunc(places, func(other Place) bool { return other.parent == p.parent && !other.isDigest() })
		if p.Image.Selects(image) && (!p.isDigest() || !hasTag) && isSelected(p, written) {
			selected = append(selected, p)
		}
	}
	return selected
}
