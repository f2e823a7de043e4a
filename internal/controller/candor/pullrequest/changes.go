// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"
	"errors"

	"github.com/candor-dev/candor/internal/cluster/gitaccess"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/gitops"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

// setsVersion reports whether a commit has an image's version in all places.
func setsVersion(ctx context.Context, tree *forge.Tree, places []manifest.Place, image manifest.Image) (bool, error) {
	for _, place := range places {
		content, err := tree.Find(ctx, place.File)
		if err != nil || !place.IsSetTo(content, image) {
			return false, err
		}
	}
	return true, nil
}

// changesOnly reports whether a pull request changes nothing but an image's version in the places. The image can be empty. Changes that
// stay unreadable need a review, and must not hold up a fix.
func changesOnly(ctx context.Context, git *gitaccess.Session, pull *forge.PullRequest, places []manifest.Place, image manifest.Image) (bool, error) {
	if image == (manifest.Image{}) {
		return false, nil
	}

	lines, err := git.Repository.ListChangedLines(ctx, pull)
	if forge.IsTemporary(err) && !errors.Is(err, egress.ErrBodyTooLarge) {
		return false, git.Explain("read the changes of pull request "+gitops.URL(pull), err)
	}
	return manifest.ChangesOnly(lines, places, image), nil
}
