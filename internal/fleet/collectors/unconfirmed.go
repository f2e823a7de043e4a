// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package collectors

import (
	"context"
	"time"
)

// settleTime is how long Fleet Management gets to finish a request after its response was lost, for example in a gateway's timeout.
const settleTime = 10 * time.Second

// lostResponse is a failed request that Fleet Management may have applied.
type lostResponse struct {
	err  error
	time time.Time
}

// Confirm returns nil if the cached collector reflects every request that was sent for it. After a lost response, that takes a new list,
// which all callers share. Until the list succeeds, Confirm returns the error of the lost response.
func (c *Cache) Confirm(ctx context.Context, id string) error {
	lost := c.getLostResponse(id)
	if lost != nil && c.Clock.Since(lost.time) >= settleTime && c.Refresh(ctx, settleTime) == nil {
		lost = c.getLostResponse(id)
	}
	if lost != nil {
		return lost.err
	}
	return nil
}

func (c *Cache) getLostResponse(id string) *lostResponse {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.unconfirmed[id]
}

func (c *Cache) markUnconfirmed(ids []string, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.unconfirmed == nil {
		c.unconfirmed = map[string]*lostResponse{}
	}
	lost := &lostResponse{err, c.Clock.Now()}
	for _, id := range ids {
		c.unconfirmed[id] = lost
	}
}

// confirmListed adds the collectors that a list has confirmed to changed. The caller must hold c.mu.
func (c *Cache) confirmListed(started time.Time, changed map[string]bool) {
	for id, lost := range c.unconfirmed {
		if started.Sub(lost.time) >= settleTime {
			delete(c.unconfirmed, id)
			changed[id] = true
		}
	}
}
