// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manifest

import (
	"cmp"
	"context"
	"errors"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/fixes/render"
)

// listedURL matches the YAMLPath of an item that can be a URL in a kustomization.
var listedURL = regexp.MustCompile(`^(resources|bases|components)\[\d+\]$`)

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
	read := root{Rendering: &render.Rendering{Files: slices.DeleteFunc(slices.Clone(files), func(file string) bool { return !isKustomization(file) })}}
	places, err := e.findPlaces(ctx, []root{read}, newSubstitution(q.Current, q.Proposed), path.Base(q.Current.Repository))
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
	slices.SortFunc(places, func(a, b Place) int { return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line)) })
	return refuse(NotEditable, "A URL in a kustomization has the running version, and Candor does not download it. "+
		"If that URL installs the image, change the version to %s in %s.", q.Proposed.Tag, enumerate(places))
}
