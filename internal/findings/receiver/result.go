// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package receiver

// Result is the outcome of processing a signal.
type Result string

const (
	// Created means that the signal created a Finding.
	Created Result = "created"
	// Updated means that the signal updated or reopened a Finding.
	Updated Result = "updated"
	// Unchanged means that the Finding already matched the signal, or that there was no open Finding to resolve.
	Unchanged Result = "unchanged"
	// Filtered means that the SignalPolicy does not select the signal, for example because the signal refers to another namespace.
	Filtered Result = "filtered"
	// Resolved means that the signal resolved a Finding.
	Resolved Result = "resolved"
	// Full means that the signal was rejected because the SignalPolicy has reached its Finding limit.
	Full Result = "full"
	// Late means that a newer signal for the same Finding has already been received.
	Late Result = "late"
)
