// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
)

// The report about an image whose system the scanner cannot read looks like that about a clean one. A removal that is unconfirmed before
// an update is therefore no fix after its rollout, although it can end the Finding.

// mayHideSystem reports whether the new image's system may be unread. A move to another distribution replaces all of its packages.
func (s *step) mayHideSystem() bool {
	former := s.spec.Tracking.System
	return former.Family != "" && slices.ContainsFunc(s.Reports(), func(r findings.Report) bool {
		return r.OSFamily == former.Family && r.MayHideSystem(former)
	})
}

// isRemovalUnconfirmed reports whether an empty list of system entries is the only reason to doubt the fix of an ID.
func (s *step) isRemovalUnconfirmed(id string) bool {
	return !s.couldBeReported(id) && !s.hasUnsupportedOS() && !s.keepsAnyPackage(id)
}

// trackRemoval sets next.Tracking.UnconfirmedRemoval, which outlasts the fixes of the other IDs. next must have its new outcome and history.
func (s *step) trackRemoval(next *candorv1alpha1.FindingSpec, v verdict) {
	before, after := s.spec.History, next.History
	hasNewHistory := before != nil && after != nil && !before.ChangeTime.Equal(&after.ChangeTime)

	switch tracking := &next.Tracking; {
	case next.Observed == candorv1alpha1.OutcomeWorkloadGone: // No image is left to doubt.
		tracking.UnconfirmedRemoval = false
	case v.isUnconfirmed && next.Observed == candorv1alpha1.OutcomeResolved:
		tracking.UnconfirmedRemoval = true
	case tracking.UnconfirmedRemoval && s.readsSystemAgain(v):
		tracking.UnconfirmedRemoval = false
	case hasNewHistory: // The cache omits the IDs, so only a new history has them.
		hasJustRemoved := history.HasGroup(after.Closed, func(g candorv1alpha1.EntryGroup) bool {
			return g.Unconfirmed && g.ClosedTime.Equal(&after.ChangeTime)
		})
		isStillInDoubt := tracking.UnconfirmedRemoval && history.HasUnconfirmedRemoval(after)
		tracking.UnconfirmedRemoval = hasJustRemoved || isStillInDoubt
	}
}

// readsSystemAgain reports whether an open Finding's reports are complete, and each has an entry for a system package. They would then
// list the removed IDs too.
func (s *step) readsSystemAgain(v verdict) bool {
	isComplete := v.outcome == candorv1alpha1.OutcomeStillPresent && v.closeAs != nil && s.gap == nil && len(s.Reports()) > 0
	return isComplete && !slices.ContainsFunc(s.Reports(), func(r findings.Report) bool {
		_, isVulnerable := r.VulnerableSystem()
		return !isVulnerable
	})
}

// trackSystem sets next.Tracking.System. The other fields must already have their new values.
func (s *step) trackSystem(next *candorv1alpha1.Finding, v verdict) {
	if s.Type.Class != findings.ClassVulnerability || v.action != replaceEvidence {
		return
	}

	var system candorv1alpha1.ScannedSystem
	for _, r := range s.Reports() {
		if found, isVulnerable := r.VulnerableSystem(); isVulnerable && found.Family != "" {
			system = found
			break
		}
	}

	tracking := &next.Spec.Tracking
	isRollingOut := s.IsMoving || len(s.Unreported()) > 0 || len(s.Reports()) > 1
	switch {
	case system == tracking.System:
	case tracking.System.Family == "" && !isRollingOut && IsUnchanged(s.current, next):
		// Until a rollout begins, the first value is not worth a write of its own.
	case tracking.System.Family != "" && v.closeAs == nil:
		// The IDs from the recorded system stay open.
	default:
		tracking.System = system
	}
}
