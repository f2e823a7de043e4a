// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitaccess

import (
	"context"
	"strconv"
	"time"

	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
)

// maxCachedPulls is the size of the cache of open pull requests, and pullOverhead that of one without its description, in bytes.
const maxCachedPulls, pullOverhead = 8 << 20, 1 << 10

// unmarkedTTL is how long a repository counts as one that no named cluster uses.
const unmarkedTTL = 6 * time.Hour

// authorTTL is how long the permission of a pull request's author is not read again.
const authorTTL = time.Hour

type pullList struct {
	pulls []*forge.PullRequest
	time  time.Time
}

// ListOpen returns the open pull requests for the base branch, which the caller must not modify. If mayShare is true, the result can be
// one that another session has read within half of the PollInterval.
func (s *Session) ListOpen(ctx context.Context, mayShare bool) (pulls []*forge.PullRequest, isShared bool, err error) {
	isRecent := func(last pullList) bool { return mayShare && s.Clock.Since(last.time) < s.PollInterval/2 }
	return s.share(s.sharingKey(s.RepositoryHash), isRecent, func() ([]*forge.PullRequest, error) { return s.list(ctx, s.Base, forge.Open) })
}

// ListMarked returns the latest pull requests of named clusters in a state, for any base branch, with only their markers. It
// shares them like ListOpen. Most repositories serve one cluster, so an empty list is shared for much longer, unless expectsAny is true.
func (s *Session) ListMarked(ctx context.Context, state forge.State, mayShare, expectsAny bool) ([]*forge.PullRequest, error) {
	isRecent := func(last pullList) bool {
		if len(last.pulls) == 0 && !expectsAny {
			return mayShare && s.Clock.Since(last.time) < unmarkedTTL
		}
		return mayShare && s.Clock.Since(last.time) < s.PollInterval/2
	}

	pulls, _, err := s.share(s.sharingKey(s.RepositoryHash, string(state)), isRecent, func() ([]*forge.PullRequest, error) {
		return s.readMarked(ctx, state)
	})
	return pulls, err
}

// readMarked omits a pull request whose author may not write to the repository, because an author can always edit the description.
func (s *Session) readMarked(ctx context.Context, state forge.State) ([]*forge.PullRequest, error) {
	all, err := s.list(ctx, "", state)
	if err != nil {
		return nil, err
	}

	var marked []*forge.PullRequest
	for _, pull := range all {
		kept := pullrequest.KeepMarkers(pull)
		if kept == nil {
			continue
		}

		isTrusted, err := s.mayWrite(ctx, pull.Author)
		if err != nil {
			return nil, s.Explain("read the permission of the author of pull request "+pullrequest.URL(pull), err)
		}
		if isTrusted {
			marked = append(marked, kept)
		}
	}
	return marked, nil
}

func (s *Session) mayWrite(ctx context.Context, author forge.User) (bool, error) {
	key := s.sharingKey(s.RepositoryHash, strconv.FormatInt(author.ID, 10))
	if cached, isCached := s.caches().authors.Get(key); isCached {
		return cached.(bool), nil
	}

	mayWrite, err := s.Repository.MayWrite(ctx, author)
	if err == nil {
		s.caches().authors.Add(key, mayWrite, authorTTL)
	}
	return mayWrite, err
}

func (s *Session) share(
	key string, isRecent func(pullList) bool, read func() ([]*forge.PullRequest, error),
) (pulls []*forge.PullRequest, isShared bool, err error) {
	now := s.Clock.Now()
	if last, isCached := s.caches().pulls.Get(key); isCached && isRecent(last) {
		return last.pulls, true, nil
	}

	pulls, err = read()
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
	return s.list(ctx, s.Base, forge.Closed)
}

func (s *Session) list(ctx context.Context, base string, state forge.State) ([]*forge.PullRequest, error) {
	pulls, err := s.Repository.ListPullRequests(ctx, base, state)
	if err != nil {
		return nil, s.Explain("list the pull requests", err)
	}
	return pulls, nil
}
