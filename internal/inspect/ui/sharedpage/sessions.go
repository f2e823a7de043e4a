// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
	"golang.org/x/time/rate"
	"k8s.io/utils/clock"
	"k8s.io/utils/lru"

	"github.com/candor-dev/candor/internal/inspect/ui"
	"github.com/candor-dev/candor/internal/memory/sizedcache"
)

const (
	// accessLifetime counts from the first question. After renewalAge, a request renews the answers in the background.
	accessLifetime, renewalAge = 50 * time.Second, 30 * time.Second
	reviewTimeout              = 20 * time.Second
	// failureLifetime keeps reloads from repeating a review that has failed.
	failureLifetime = 3 * time.Second
	minSessionBytes = 2048
	// maxSessionBytes and maxUsers limit the memory for answers and for rate limits.
	maxSessionBytes, maxUsers = 16 << 20, 10_000

	requestsPerSecond, maxBurst = 10, 100
	// exportCost and reviewCost are the numbers of requests that an export and the review of a token count as.
	exportCost, reviewCost = 20, 10
)

var errTooManyRequests = errors.New("too many requests")

// session is what the API server has said about a token.
type session struct {
	identity ui.User
	// user is the key of the rate limit.
	user      string
	access    access
	accessKey digest
	askedTime time.Time
	// err is set if the review failed.
	err error
}

// sessions remembers the API server's answers by the hash of the token.
type sessions struct {
	reviewer *reviewer
	store    store
	clock    clock.PassiveClock
	known    *sizedcache.Cache[digest, *session]
	reviews  singleflight.Group
	// mutex makes finding and adding a limiter one step.
	mutex    sync.Mutex
	limiters *lru.Cache
}

func newSessions(r *reviewer, s store, c clock.PassiveClock) *sessions {
	return &sessions{reviewer: r, store: s, clock: c, known: sizedcache.New[digest, *session](maxSessionBytes), limiters: lru.New(maxUsers)}
}

// get returns the session for a token.
func (s *sessions) get(ctx context.Context, token string) (*session, error) {
	hash := digest(sha256.Sum256([]byte(token)))
	known, isKnown := s.known.Get(hash)
	if isKnown && known.err != nil && s.clock.Since(known.askedTime) < failureLifetime {
		return nil, known.err
	}
	isKnown = isKnown && known.err == nil
	if isKnown && s.clock.Since(known.askedTime) < renewalAge {
		return known, nil
	}
	reviewed := s.reviews.DoChan(string(hash[:]), func() (any, error) {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), reviewTimeout)
		defer cancel()
		return s.review(ctx, token, hash)
	})
	if isKnown && s.clock.Since(known.askedTime) < accessLifetime {
		return known, nil
	}
	result := <-reviewed
	return result.Val.(*session), result.Err
}

func (s *sessions) review(ctx context.Context, token string, hash digest) (_ *session, err error) {
	defer func() {
		if err != nil {
			s.known.Add(hash, &session{askedTime: s.clock.Now(), err: err}, minSessionBytes)
		}
	}()
	result := &session{askedTime: s.clock.Now()}
	asker := asker{s.reviewer, token}
	if result.identity, err = asker.whoAmI(ctx); err != nil {
		return nil, err
	}
	if result.user = "user " + result.identity.Name; result.identity.Name == "" {
		result.user = fmt.Sprintf("token %x", hash)
	}
	if !s.allow(result.user, reviewCost) {
		return nil, errTooManyRequests
	}
	if result.access, err = asker.reviewAccess(ctx, s.store); err != nil {
		return nil, err
	}
	result.accessKey = result.access.key()
	size := minSessionBytes + 64*len(result.identity.Groups)
	for _, g := range result.access {
		size += 16 * cap(g.Namespaces)
	}
	s.known.Add(hash, result, size)
	return result, nil
}

// allow reports whether a user may send a number of requests now.
func (s *sessions) allow(user string, requests int) bool {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	limiter, isKnown := s.limiters.Get(user)
	if !isKnown {
		limiter = rate.NewLimiter(requestsPerSecond, maxBurst)
		s.limiters.Add(user, limiter)
	}
	return limiter.(*rate.Limiter).AllowN(s.clock.Now(), requests)
}
