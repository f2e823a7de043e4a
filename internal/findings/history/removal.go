// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// HasUnconfirmedRemoval reports whether an ID has left with an unconfirmed removal since the Finding last opened, and has not returned.
// h must have its open and closed fields.
func HasUnconfirmedRemoval(h *candorv1alpha1.History) bool {
	openSince := h.ChangeTime.Time
	for group := range Groups(h.Open) {
		openSince = findings.Earliest(openSince, group.FirstSeenTime.Time)
	}

	for group := range Groups(h.Closed) { // The newest come first.
		if group.ClosedTime.Time.Before(openSince) { // No ID was open in between, so the rest belongs to an earlier problem.
			return false
		}
		if group.Unconfirmed {
			return true
		}
		openSince = findings.Earliest(openSince, group.FirstSeenTime.Time)
	}
	return false
}

// EndedUnconfirmed reports whether a Finding was resolved, although not all of its IDs were fixed.
func EndedUnconfirmed(spec *candorv1alpha1.FindingSpec) bool {
	isResolved := spec.Observed == candorv1alpha1.OutcomeResolved || spec.WasResolved
	return isResolved && spec.Tracking.UnconfirmedRemoval
}

// IsUnconfirmedRemoval reports whether an ID of a Finding has left with its image, without a proof of its fix.
func IsUnconfirmedRemoval(spec *candorv1alpha1.FindingSpec, d *candorv1alpha1.EntryDates) bool {
	if d.Unconfirmed {
		return true
	}
	if d.Outcome != candorv1alpha1.OutcomeStale || !EndedUnconfirmed(spec) || spec.History == nil || HasUnconfirmedRemoval(spec.History) {
		return false
	}

	// The IDs have no mark of their own if the Finding was already stale when its image left, or if version 0.15.0 has closed them. They
	// are then the last that became stale. Any earlier ID has left for another reason, such as a withdrawn advisory.
	return !HasGroup(spec.History.Closed, func(g candorv1alpha1.EntryGroup) bool {
		return g.Outcome == candorv1alpha1.OutcomeStale && g.ClosedTime.After(d.ClosedTime.Time)
	})
}
