// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package collectors

import (
	"slices"
	"time"

	"k8s.io/utils/ptr"

	"github.com/candor-dev/candor/internal/fleet/attributes"
	"github.com/candor-dev/candor/internal/fleet/client"
)

// findRecentChange returns State.RecentChange for the next version of a cached collector. known is empty if the collector was not cached.
// Only a visible change counts, because UpdatedAt can move for other reasons.
func findRecentChange(known, next *client.Collector, changedAt time.Time) *client.CollectorChange {
	if next.State.LastSeen.IsZero() {
		return nil
	}
	last := known.State.RecentChange
	if last != nil && next.State.Covers(last.Time) {
		last = nil
	}
	if next.State.Covers(changedAt) {
		return last
	}
	keys := attributes.ChangedKeys(known.RemoteAttributes, next.RemoteAttributes)
	switch {
	case known.ID == "" && !next.State.LastSeen.Before(changedAt): // a registration or a poll can have moved UpdatedAt
		return nil
	case known.ID == "", !ptr.Equal(known.Enabled, next.Enabled):
		keys = nil
	case len(keys) == 0:
		return last
	case last != nil && last.Keys == nil:
		keys = nil
	case last != nil:
		keys = append(keys, last.Keys...)
	}
	slices.Sort(keys)
	return &client.CollectorChange{Time: changedAt, Keys: slices.Compact(keys)}
}
