// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"cmp"
	"crypto/sha256"
	"maps"
	"sync"
	"time"
)

// defaultPause applies if the server does not specify a delay. GitHub requires at least a minute.
const defaultPause = time.Minute

// account is a hash of a server and of credentials.
type account [sha256.Size]byte

// Pauses records the credentials that have reached a rate limit, because GitHub can ban a client that continues. The zero value is ready to
// use. Pauses is safe for concurrent use.
type Pauses struct {
	mu        sync.Mutex
	byAccount map[account]pause
}

type pause struct {
	cause Error
	until time.Time
}

func (p *Pauses) begin(a account, cause Error, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.byAccount == nil {
		p.byAccount = map[account]pause{}
	}
	maps.DeleteFunc(p.byAccount, func(_ account, old pause) bool { return !now.Before(old.until) })
	if until := now.Add(cmp.Or(cause.RetryAfter, defaultPause)); until.After(p.byAccount[a].until) {
		p.byAccount[a] = pause{cause, until}
	}
}

// find returns the response that paused an account, with the remaining delay. It returns nil if the account is not paused.
func (p *Pauses) find(a account, now time.Time) *Error {
	p.mu.Lock()
	defer p.mu.Unlock()
	current := p.byAccount[a]
	if !now.Before(current.until) {
		return nil
	}
	current.cause.RetryAfter = current.until.Sub(now)
	return &current.cause
}
