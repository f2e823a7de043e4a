// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import "slices"

// Checks is the result of the server's checks, such as tests, for one commit.
type Checks struct {
	// Failed has the names of the checks that have failed.
	Failed []string
	// IsPending is true if a check has not ended or has an unknown state, or if the list of checks may be cut off.
	IsPending bool
	// HasPassed is true if at least one check has succeeded for this very commit. Others can have failed or be pending.
	HasPassed bool
}

// result is the state of a commit status, a check run or a pipeline.
type result struct{ name, state string }

// unknownResult stands for checks that Candor cannot see yet.
var unknownResult = result{state: "pending"}

// isSkipped reports whether a check has ended without a verdict.
func (r result) isSkipped() bool { return r.state == "skipped" || r.state == "neutral" }

// satisfiesRule reports whether a server accepts the result for a required check.
func (r result) satisfiesRule() bool { return r.state == "success" || r.isSkipped() }

func summarize(results []result) Checks {
	var c Checks
	for _, r := range results {
		switch r.state {
		case "success":
			c.HasPassed = true
		case "failure", "failed", "error", "cancelled", "canceled", "timed_out", "action_required", "startup_failure":
			if !slices.Contains(c.Failed, r.name) {
				c.Failed = append(c.Failed, r.name)
			}
		default:
			c.IsPending = c.IsPending || !r.isSkipped()
		}
	}
	return c
}

// markCutOff adds an unknownResult if the server has more checks than it has listed.
func markCutOff(results []result, listed, total int) []result {
	if total > listed {
		return append(results, unknownResult)
	}
	return results
}
