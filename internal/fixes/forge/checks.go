// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import "slices"

// Checks is the result of the server's checks, such as tests, for one commit.
type Checks struct {
	// Failed has the names of the checks that have failed.
	Failed []string
	// IsPending is true if a check has not ended.
	IsPending bool
}

// add takes a state of a commit status, a check run or a pipeline. Other states, such as "skipped" and "manual", show nothing.
func (c *Checks) add(name, state string) {
	switch state {
	case "failure", "failed", "error", "cancelled", "canceled", "timed_out", "action_required", "startup_failure":
		if !slices.Contains(c.Failed, name) {
			c.Failed = append(c.Failed, name)
		}
	case "pending", "queued", "in_progress", "waiting", "created", "preparing", "running", "waiting_for_resource":
		c.IsPending = true
	}
}
