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

// maxCachedPulls is the size of the cache of pull requests, and pullOverhead that of one without its description, in bytes.
const maxCachedPulls, pullOverhead = 8 << 20, 1 << 10

// unmarkedTTL is how long a repository counts as one that no named cluster uses.
const unmarkedTTL = 6 * time.Hour

// authorTTL is how long the permission of a pull request's author is not read again.
const authorTTL = time.Hour

// BurstAge is the age up to which the pull requests that open together share their lists.
const BurstAge = 30 * time.Second

// PullList is a list of pull requests, which sessions share. Callers must not modify it.
type PullList struct {
	Pulls []*forge.PullRequest

	time time.Time
	// serial orders the lists of open pull requests. A list of closed ones has the serial of the latest that was read before it.
	serial uint64
}

// ListOpen returns the open pull requests for the base branch. The result can be one that another session has read within maxAge.
func (s *Session) ListOpen(ctx context.Context, maxAge time.Duration) (PullList, error) {
	isRecent := func(last PullList) bool { return maxAge > 0 && s.Clock.Since(last.time) < maxAge }

	return s.share(ctx, s.sharingKey(s.RepositoryHash), isRecent, func() (PullList, error) {
		pulls, err := s.list(ctx, s.Base, forge.Open)
		return PullList{Pulls: pulls, serial: s.lists.Add(1)}, err
	})
}

// ListClosed returns the pull requests for the base branch that were recently closed or merged. The result was read after open, because
// a pull request that a user closes in between would otherwise be in neither list.
func (s *Session) ListClosed(ctx context.Context, open PullList) ([]*forge.PullRequest, error) {
	isRecent := func(last PullList) bool { return last.serial >= open.serial && s.Clock.Since(last.time) < BurstAge }

	closed, err := s.share(ctx, s.sharingKey(s.RepositoryHash, "ended"), isRecent, func() (PullList, error) {
		serial := s.lists.Load()
		pulls, err := s.list(ctx, s.Base, forge.Closed)
		return PullList{Pulls: pulls, serial: serial}, err
	})
	return closed.Pulls, err
}

// ListMarked returns the latest pull requests of named clusters in a state, for any base branch, with only their markers. If mayShare
// is true, the result can be half a PollInterval old. Most repositories serve one cluster, so an empty list is shared for much longer,
// unless expectsAny is true.
func (s *Session) ListMarked(ctx context.Context, state forge.State, mayShare, expectsAny bool) ([]*forge.PullRequest, error) {
	isRecent := func(last PullList) bool {
		if len(last.Pulls) == 0 && !expectsAny {
			return mayShare && s.Clock.Since(last.time) < unmarkedTTL
		}
		return mayShare && s.Clock.Since(last.time) < s.PollInterval/2
	}

	marked, err := s.share(ctx, s.sharingKey(s.RepositoryHash, string(state)), isRecent, func() (PullList, error) {
		pulls, err := s.readMarked(ctx, state)
		return PullList{Pulls: pulls}, err
	})
	return marked.Pulls, err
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

func (s *Session) share(ctx context.Context, key string, isRecent func(PullList) bool, read func() (PullList, error)) (PullList, error) {
	if last, isCached := s.caches().pulls.Get(key); isCached && isRecent(last) {
		return last, nil
	}

	unlock, err := s.lock(ctx, key)
	if err != nil {
		return PullList{}, s.Explain("list the pull requests", err)
	}
	defer unlock()
	if last, isCached := s.caches().pulls.Get(key); isCached && isRecent(last) { // the session that held the lock has read it
		return last, nil
	}

	start := s.Clock.Now()
	list, err := read()
	if err != nil {
		return PullList{}, err
	}
	list.time = start

	size := pullOverhead
	for _, pull := range list.Pulls {
		size += pullOverhead + len(pull.Body)
	}
	s.caches().pulls.Add(key, list, size)
	return list, nil
}

func (s *Session) list(ctx context.Context, base string, state forge.State) ([]*forge.PullRequest, error) {
	pulls, err := s.Repository.ListPullRequests(ctx, base, state)
	if err != nil {
		return nil, s.Explain("list the pull requests", err)
	}
	return pulls, nil
}
