// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

import (
	"context"
	"errors"
	"time"

	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/fixes/forge"
)

// maxCachedPulls is the size of the cache of open pull requests, and pullOverhead that of one without its description, in bytes.
const maxCachedPulls, pullOverhead = 8 << 20, 1 << 10

type pullList struct {
	pulls []*forge.PullRequest
	time  time.Time
}

// ListOpen returns the open pull requests for the base branch, which the caller must not modify. If mayShare is true, the result can be
// one that another session has read within half of the PollInterval.
func (s *Session) ListOpen(ctx context.Context, mayShare bool) (pulls []*forge.PullRequest, isShared bool, err error) {
	key, now := s.sharingKey(s.RepositoryHash), s.Clock.Now()
	if last, isCached := s.caches().pulls.Get(key); isCached && mayShare && now.Sub(last.time) < s.PollInterval/2 {
		return last.pulls, true, nil
	}
	pulls, err = s.list(ctx, forge.Open)
	if err != nil {
		return nil, false, err
	}
	size := pullOverhead
	for _, pull := range pulls {
		size += pullOverhead + len(pull.Body)
	}
	s.caches().pulls.Add(key, pullList{pulls, now}, size)
	return pulls, false, nil
}

// ListClosed returns the pull requests for the base branch that were recently closed or merged.
func (s *Session) ListClosed(ctx context.Context) ([]*forge.PullRequest, error) {
	return s.list(ctx, forge.Closed)
}

// list returns no pull requests if their descriptions are too long to read, because those must not hold up a fix.
func (s *Session) list(ctx context.Context, state forge.State) ([]*forge.PullRequest, error) {
	pulls, err := s.Repository.ListPullRequests(ctx, s.Base, state)
	if err != nil && !errors.Is(err, egress.ErrBodyTooLarge) {
		return nil, s.Explain("list the pull requests", err)
	}
	return pulls, nil
}
