// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// overridden refuses an edit for an input that no rendering has read. Only one with the running version can keep that version in place.
func overridden(input, edited string, q Query) error {
	return refuse(NotEditable, "%s also has the running version, and can override %s. Change the image to %s yourself.", input, edited, q.Proposed)
}

// refuseLiveOverrides names the fields of the innermost resource, which have the highest precedence.
func refuseLiveOverrides(overrides []render.Override, q Query) error {
	resource := overrides[len(overrides)-1].Resource
	var fields []string
	for _, o := range overrides {
		if o.Resource == resource {
			fields = append(fields, o.Field)
		}
	}
	return refuse(NotFound, "%s overrides the version of %s in %s, which only the cluster has, so a merge would have no effect. "+
		"Remove the override, or move it to Git. If Git has already removed it, sync the parent.", resource, q.Current, enumerate(fields))
}

// hasVersion reports whether a text contains the tag or the digest of an image.
func hasVersion(text string, image Image) bool {
	change := newSubstitution(image, image)
	return slices.ContainsFunc(wordPattern.FindAllString(text, -1), func(word string) bool {
		_, isFound := change.apply(word)
		return isFound
	})
}

// findOverride returns the last link of a Source whose spec has the version of an image, or nil.
func findOverride(source render.Source, image Image) render.Resource {
	for _, link := range slices.Backward(source.Chain) {
		if setsVersion(link["spec"], image) {
			return link
		}
	}
	return nil
}

// findDownstreamOverride returns a resource whose spec has the version of an image, and that the rendering did not include, or nil.
func findDownstreamOverride(source render.Source, image Image) render.Resource {
	for _, link := range source.Downstream {
		isRendered := slices.ContainsFunc(source.Chain, func(other render.Resource) bool { return describeLink(other) == describeLink(link) })
		if !isRendered && setsVersion(link["spec"], image) {
			return link
		}
	}
	return nil
}

// setsVersion ignores the version of a chart, which often equals the tag.
func setsVersion(value any, image Image) bool {
	switch value := value.(type) {
	case map[string]any:
		for key, inner := range value {
			if key != "chart" && key != "targetRevision" && setsVersion(inner, image) {
				return true
			}
		}
		return false
	case []any:
		return slices.ContainsFunc(value, func(item any) bool { return setsVersion(item, image) })
	}
	return hasVersion(fmt.Sprint(value), image)
}

// checkOriginOverrides refuses an unverified edit if the spec of an origin has the version, unless the edit is in the origin's manifest.
func checkOriginOverrides(q Query, edited Place) error {
	for _, source := range append([]render.Source{{Chain: q.Downstream}}, q.Sources...) {
		isInOrigin := slices.ContainsFunc(source.Chain, func(link render.Resource) bool { return describeLink(link) == edited.Resource })
		if link := findOverride(source, q.Current); link != nil && !isInOrigin {
			return overridden(describeLink(link), edited.String(), q)
		}
	}
	return nil
}

// checkSourceFiles refuses an unverified edit if one of Argo CD's files of overrides in the same directory has the version.
func (e *experiment) checkSourceFiles(ctx context.Context, q Query, edited Place) error {
	directory, err := e.files.Read(ctx, path.Dir(edited.File))
	if err != nil {
		return err
	}
	for _, entry := range directory.Entries {
		if !strings.HasPrefix(entry.Name, ".argocd-source") {
			continue
		}
		file, err := e.files.Read(ctx, path.Join(directory.Path, entry.Name))
		if err != nil {
			return err
		}
		if file.Path != edited.File && len(findPlaces(file.Path, file.Content, newSubstitution(q.Current, q.Proposed))) > 0 {
			return overridden(file.Path, edited.String(), q)
		}
	}
	return nil
}

// checkUnrendered refuses a root that no Application was seen to deploy, if a file in the paths can be part of that Application.
func (s *search) checkUnrendered(ctx context.Context, r root) error {
	application := ""
	if i := len(r.source.Chain) - 1; i >= 0 {
		application = metadataOf(r.source.Chain[i]).Name
	}
	for _, updater := range s.findResources(deployer.KindImageUpdater) {
		r.Automated = append(r.Automated, deployer.Read[deployer.ImageUpdater](updater).ImagesOf(application)...)
	}
	if application != "" || s.isForChart {
		return nil
	}
	hasSet := false
	for _, set := range s.findResources(deployer.KindApplicationSet) {
		if !mayDeploy(set, r.source.Path) {
			continue
		}
		hasSet = true
		if setsVersion(set["spec"], s.query.Current) {
			return s.refuseRoot(describeLink(set), r)
		}
	}
	if !hasSet && r.source.ReleaseName == "" {
		return nil
	}
	for _, file := range s.listed {
		places := findPlaces(file, s.contents[file], newSubstitution(s.query.Current, s.query.Proposed))
		if s.deployed[file] || len(places) == 0 {
			continue
		}
		canOverride, err := s.isLooseValues(ctx, file)
		if canOverride && !hasSet { // a generator can read any file
			canOverride, err = s.changesImageAsValues(ctx, r, places)
		}
		if err != nil {
			return err
		}
		if canOverride {
			return s.refuseRoot(file, r)
		}
	}
	return nil
}

// changesImageAsValues reports whether an edit of a file would reach the containers, if the root's chart had that file as values.
func (s *search) changesImageAsValues(ctx context.Context, r root, places []Place) (bool, error) {
	source := r.source
	source.ValuesFiles = append(slices.Clone(source.ValuesFiles), places[0].File)
	edited, err := s.render(ctx, source, applyPlaces(places))
	if broken, isBroken := errors.AsType[*render.Error](err); isBroken && broken.Cause != render.TimeLimit {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	return slices.ContainsFunc(containerImages(edited), func(image Image) bool { return image.Selects(s.query.Proposed) }), nil
}

// refuseRoot lets the search fail in a way that allows an unverified edit, but only of a file that the root does not read.
func (s *search) refuseRoot(input string, r root) error {
	outcome := Ambiguous
	if slices.Contains(r.Files, s.query.File) {
		outcome = NotEditable
	}
	return refuse(outcome, "%s also has the running version, and can override %s. "+
		"List the values files that apply in gitOpsRepo.paths, or name the value in effect with path and yamlPath.", input, r)
}

// mayDeploy reports whether the template of an ApplicationSet can select a directory or a file.
func mayDeploy(set render.Resource, name string) bool {
	template := deployer.Read[deployer.ApplicationSet](set).Spec.Template.Spec
	return slices.ContainsFunc(deployer.Read[deployer.ApplicationSpec](template).AllSources(), func(source deployer.ApplicationSource) bool {
		return strings.Contains(source.Path, "{{") || source.Path != "" && isInAny(name, []string{path.Clean(source.Path)})
	})
}

// isLooseValues reports whether a file is no manifest, and belongs to no chart and no kustomization.
func (s *search) isLooseValues(ctx context.Context, file string) (bool, error) {
	if s.containsAny(map[string]bool{file: true}, "apiVersion") {
		return false, nil
	}
	chart, err := s.findChart(ctx, file)
	if chart != "" || err != nil {
		return false, err
	}
	kustomization, err := s.findIn(ctx, path.Dir(file), kustomizationNames...)
	return kustomization == "", err
}
