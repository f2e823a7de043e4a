// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

import (
	"cmp"
	"context"

	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
)

// ListReplacements returns the versions that later commits have put in the place of the one that a merged pull request has set. The pull
// request can be for any branch of the session's repository. The result is empty if it or its branch no longer exists.
func (s *Session) ListReplacements(ctx context.Context, url string, image manifest.Image) ([]manifest.Image, error) {
	replacements, err := s.compareMerged(ctx, url, image)
	if err != nil && !forge.IsNotFound(err) {
		return nil, s.Explain("read the files of pull request "+url, err)
	}
	return replacements, nil
}

func (s *Session) compareMerged(ctx context.Context, url string, image manifest.Image) ([]manifest.Image, error) {
	pull, err := s.Repository.GetPullRequest(ctx, pullrequest.NumberIn(url))
	if err != nil || pullrequest.URL(pull) != url { // the policy can name another repository now
		return nil, err
	}
	head, err := s.Repository.GetHead(ctx, pull.Base)
	if err != nil {
		return nil, err
	}
	files, err := s.Repository.ListChangedFiles(ctx, pull.Number)
	if err != nil {
		return nil, err
	}

	merged, now := s.TreeAt(pull.Commit), s.TreeAt(head)
	var replacements []manifest.Image
	for _, name := range files {
		earlier, earlierErr := merged.Find(ctx, name)
		later, err := now.Find(ctx, name)
		if err := cmp.Or(earlierErr, err); err != nil {
			return nil, err
		}
		replacements = append(replacements, manifest.ListReplacements(earlier, later, image)...)
	}
	return replacements, nil
}
