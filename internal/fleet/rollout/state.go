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
	silent
	loading
	rejecting
	running
)

// stateOf returns the state of a collector that receives a pipeline, which has the given matchers and was last changed at updated.
func stateOf(c *fleetclient.Collector, matchers []matcher.Matcher, updated, listed time.Time) state {
	age := c.State.LastSeen.Sub(updated)
	hasPolled := age >= 0 && !mayBeNewlySelected(c.State.Unpolled, matchers)
	switch {
	case hasPolled && hasRejected(c) && age >= failureDelay:
		return rejecting
	case hasPolled && hasRejected(c), hasPolled && c.State.Config == fleetclient.ConfigApplying:
		return loading // even if the collector is silent, because the pipeline may have stopped it
	case !c.State.LastSeen.IsZero() && listed.Sub(c.State.LastSeen) >= silence:
		return silent
	case c.State.Config == "":
		return notReported
	case hasPolled && c.State.Config == fleetclient.ConfigApplied:
		return running
	default:
		return loading
	}
}

func mayBeNewlySelected(change *fleetclient.CollectorChange, matchers []matcher.Matcher) bool {
	if change == nil {
		return false
	}
	return change.Keys == nil || slices.ContainsFunc(matchers, func(m matcher.Matcher) bool { return slices.Contains(change.Keys, m.Name()) })
}

// fetchError matches the error of a collector's own request to Fleet Management, which starts with a Connect code or an HTTP status. Alloy
// reports it in the same way as an invalid configuration.
var fetchError = regexp.MustCompile(`^(?:(?:unavailable|deadline_exceeded|canceled|resource_exhausted|unauthenticated|permission_denied|` +
	`unimplemented|internal|unknown): |(?:HTTP status )?[45]\d\d [A-Z])`)

func hasRejected(c *fleetclient.Collector) bool {
	return c.State.Config == fleetclient.ConfigFailed && !fetchError.MatchString(c.State.ConfigError)
}
