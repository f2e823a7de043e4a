// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/render"
)

// listedURL matches the YAMLPath of an item that can be a URL in a kustomization.
var listedURL = regexp.MustCompile(`^(resources|bases|components)\[\d+\]$`)

// sourceRevision matches the YAMLPath of the revision in a source of Flux or Argo CD.
var sourceRevision = regexp.MustCompile(`^spec\.ref\.(tag|name|semver)$|\.(source|sources\[\d+\])\.targetRevision$`)

// needsRemote reports whether a rendering has failed for lack of a URL's content.
func needsRemote(failure Result) bool {
	return failure.Err != nil && failure.Err.Cause == render.RemoteBase
}

// editRemote is for a workload whose manifest can come from a URL. It edits only a value that the user has named, because another URL
// also changes permissions, CRDs and images that no scan has covered.
func (e *experiment) editRemote(ctx context.Context, failure *render.Error, q Query) (Result, error) {
	var cause error = failure
	if q.File != "" && q.YAMLPath != "" {
		result, err := e.editYAMLPath(ctx, q)
		if refused, isRefused := errors.AsType[*refusal](err); !isRefused || refused.Outcome != NotFound {
			return result, err
		}
		cause = err
	}
	return Result{}, cmp.Or(e.explainURL(ctx, failure.Files, q), cause)
}

// explainURL returns a refusal that names the lines to change. It returns nil unless a URL in one of the files has the running version.
func (e *experiment) explainURL(ctx context.Context, files []string, q Query) error {
	kustomizations := slices.DeleteFunc(slices.Clone(files), func(file string) bool { return !isKustomization(file) })
	places, err := e.findVersionLines(ctx, kustomizations, q)
	if err != nil {
		return err
	}

	isURL := func(p Place) bool { return listedURL.MatchString(p.YAMLPath) }
	isTag := func(p Place) bool {
		return strings.HasSuffix(p.YAMLPath, ".newTag") && mayBeRepository(namedRepository(p), q.Current.Repository)
	}
	if !slices.ContainsFunc(places, isURL) {
		return nil
	}

	places = slices.DeleteFunc(places, func(p Place) bool { return !isURL(p) && !isTag(p) })
	return refuse(NotEditable, "A URL in a kustomization has the running version, and Candor does not download it. "+
		"If that URL installs the image, change the version to %s in %s.", q.Proposed.Tag, enumerate(places))
}

// explainGitTag is like explainURL for the sources that Flux or Argo CD pin to a Git tag.
func (e *experiment) explainGitTag(ctx context.Context, files []string, q Query) error {
	places, err := e.findVersionLines(ctx, files, q)
	if err != nil {
		return err
	}

	var lines []string
	for _, p := range places {
		if isGitRevision(p) {
			lines = append(lines, fmt.Sprintf("%s (%s of %s)", p, p.YAMLPath, p.Resource))
		}
	}
	if len(lines) == 0 {
		return nil
	}
	return refuse(NotEditable, "A source is pinned to a Git tag with the running version, %s, and Candor does not download it. "+
		"If that source installs the image, change the version to %s in %s.", q.Current.Tag, q.Proposed.Tag, enumerate(lines))
}

// isGitRevision is false for a chart or an artifact, whose version is in a field of the same name.
func isGitRevision(p Place) bool {
	if p.parent == nil || !sourceRevision.MatchString(p.YAMLPath) {
		return false
	}
	if strings.HasPrefix(p.Resource, deployer.KindApplication) {
		return child(p.parent, "chart").Value == "" && !strings.HasPrefix(child(p.parent, "repoURL").Value, "oci://")
	}
	return strings.HasPrefix(p.Resource, deployer.KindGitRepository)
}

// findVersionLines returns the places that have the running version, sorted by file and line.
func (e *experiment) findVersionLines(ctx context.Context, files []string, q Query) ([]Place, error) {
	read := root{Rendering: &render.Rendering{Files: files}}
	places, err := e.findPlaces(ctx, []root{read}, newSubstitution(q.Current, q.Proposed), path.Base(q.Current.Repository))

	slices.SortFunc(places, func(a, b Place) int { return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line)) })
	return places, err
}
