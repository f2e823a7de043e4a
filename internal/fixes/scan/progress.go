// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"maps"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Timeout is how long Candor waits for reports. If the scan of a Job fails, there is neither a report nor an error.
const Timeout = 15 * time.Minute

// Progress divides the containers of a running scan by their state.
type Progress struct {
	Unrequested, Running []string
	Finished             map[string]Result
	// LastRequest is set if the requests wait for each other. It is the current time while one of them has not been sent.
	LastRequest time.Time
}

// IsComplete reports whether each container has a result.
func (p Progress) IsComplete() bool { return len(p.Unrequested) == 0 && len(p.Running) == 0 }

// Deadline returns the time at which the running containers have failed.
func (p Progress) Deadline(scan *candorv1alpha1.CandidateScan) time.Time {
	if p.LastRequest.After(scan.StartTime.Time) {
		return p.LastRequest.Add(Timeout)
	}
	return scan.StartTime.Add(Timeout)
}

// FinalResults returns the results of a scan that ends now. A running container has failed, unlike one that was never requested.
func (p Progress) FinalResults() map[string]Result {
	results := map[string]Result{}
	maps.Copy(results, p.Finished)
	for _, container := range p.Running {
		results[container] = Result{}
	}
	return results
}
