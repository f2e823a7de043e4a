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

// findUnpolled returns State.Unpolled for the next version of a cached collector. known is empty if the collector was not cached. Only a
// visible change counts, because UpdatedAt can move for other reasons.
func findUnpolled(known, next *client.Collector, changedAt time.Time) *client.CollectorChange {
	if next.State.LastSeen.IsZero() {
		return nil
	}
	last := known.State.Unpolled
	if last != nil && !next.State.LastSeen.Before(last.Time) {
		last = nil
	}
	if next.State.LastSeen.After(changedAt) {
		return last
	}
	keys := attributes.ChangedKeys(known.RemoteAttributes, next.RemoteAttributes)
	switch {
	case known.ID == "" && next.State.LastSeen.Equal(changedAt): // the collector has just registered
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
