// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"context"

	ctrl "sigs.k8s.io/controller-runtime"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/gitaccess"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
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

// changesOnly reports whether a pull request changes nothing but an image's version in the places. The image can be empty.
func changesOnly(ctx context.Context, git *gitaccess.Session, pull *forge.PullRequest, places []manifest.Place, image manifest.Image) (bool, error) {
	if image == (manifest.Image{}) {
		return false, nil
	}

	lines, err := git.Repository.ListChangedLines(ctx, pull)
	if err != nil {
		return false, explainUnreadChanges(ctx, git, pull, err)
	}
	return manifest.ChangesOnly(lines, places, image), nil
}

// explainUnreadChanges lets the next check repeat a failed request. It returns nil for changes that stay unreadable, so that they need a
// review instead of holding up Candor's own fix.
func explainUnreadChanges(ctx context.Context, git *gitaccess.Session, pull *forge.PullRequest, err error) error {
	failure := git.Explain("read the changes of pull request "+pullrequest.URL(pull), err)
	isFirstOutage := failure.Reason == candorv1alpha1.ReasonGitUnavailable && pullrequest.Condition(git.Update).Reason != failure.Reason
	if isFirstOutage || failure.Reason == candorv1alpha1.ReasonGitRateLimited {
		return failure
	}

	ctrl.LoggerFrom(ctx).Error(err, "Failed to read the changes of a pull request, so it needs a review",
		"url", withoutSecrets(pullrequest.URL(pull)))
	return nil
}
