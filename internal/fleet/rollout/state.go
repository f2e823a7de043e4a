// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"regexp"
	"slices"
	"time"

	fleetclient "github.com/candor-dev/candor/internal/fleet/client"
	"github.com/candor-dev/candor/internal/fleet/matcher"
)

// silence is the time without a heartbeat after which a rollout stops waiting for a collector. Fleet Management takes hours to mark the
// collector of a deleted Pod as inactive.
const silence = 15 * time.Minute

// state is how far a collector is with one pipeline.
type state int

const (
	notReported state = iota
	inactive
	silent
	loading
	// obscured means that the collector reports a failed poll, which can hide a success or a rejection.
	obscured
	rejecting
	running
)

// stateOf returns the state of a collector that a pipeline selects. changed is the result of lastChange.
func stateOf(c *fleetclient.Collector, changed, listed time.Time) state {
	hasPolled := !c.State.LastSeen.Before(changed)
	isCurrent := c.State.Covers(changed)
	switch {
	case !c.MarkedInactiveAt.IsZero():
		return inactive
	case isCurrent && hasRejected(c):
		return rejecting
	case hasPolled && hasRejected(c), hasPolled && c.State.Config == fleetclient.ConfigApplying:
		return loading // even if the collector is silent, because the pipeline may have stopped it
	case isSilent(c, listed):
		return silent
	case c.State.Config == "":
		return notReported
	case isCurrent && c.State.Config == fleetclient.ConfigApplied:
		return running
	case isCurrent && hasFailedPoll(c):
		return obscured
	default:
		return loading
	}
}

func isSilent(c *fleetclient.Collector, listed time.Time) bool {
	return !c.State.LastSeen.IsZero() && listed.Sub(c.State.LastSeen) >= silence
}

// lastChange returns the time since which c may have received the current version of a pipeline. The pipeline has the given matchers, and
// was last changed at updated.
func lastChange(c *fleetclient.Collector, matchers []matcher.Matcher, updated time.Time) time.Time {
	change := c.State.RecentChange
	if change == nil {
		return updated
	}
	isChanged := func(m matcher.Matcher) bool { return slices.Contains(change.Keys, m.Name()) }
	if change.Keys == nil || slices.ContainsFunc(matchers, isChanged) {
		return later(updated, change.Time)
	}
	return updated
}

func later(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// fetchError matches the error of a collector's own request to Fleet Management, which starts with a Connect code or an HTTP status. Alloy
// reports it in the same way as an invalid configuration.
var fetchError = regexp.MustCompile(`^(?:(?:unavailable|deadline_exceeded|canceled|resource_exhausted|unauthenticated|permission_denied|` +
	`unimplemented|internal|unknown): |(?:HTTP status )?[45]\d\d [A-Z])`)

func hasRejected(c *fleetclient.Collector) bool {
	return c.State.Config == fleetclient.ConfigFailed && !fetchError.MatchString(c.State.ConfigError)
}

func hasFailedPoll(c *fleetclient.Collector) bool {
	return c.State.Config == fleetclient.ConfigFailed && fetchError.MatchString(c.State.ConfigError)
}
