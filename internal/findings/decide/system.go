// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// The report about an image whose system the scanner cannot read looks like that about a clean one. A removal that is unconfirmed before
// an update is therefore no fix after its rollout.

// mayHideSystem reports whether all entries for system packages have vanished in a way that a rebuild does not explain. A rebuild keeps
// the major release, and clears no vulnerability that has no fix. A move to another distribution replaces all packages.
func (s *step) mayHideSystem() bool {
	former := s.spec.Tracking.System
	if former.Family == "" || slices.ContainsFunc(s.reported, isInSystem) {
		return false
	}
	return slices.ContainsFunc(s.Reports(), func(r findings.Report) bool {
		isLikeRebuild := r.OSMajor == former.Major && !former.Unfixed
		return r.OSFamily == former.Family && !isLikeRebuild
	})
}

func isInSystem(e findings.Entry) bool { return e.Part == findings.PartOS }

// trackSystem sets next.Tracking.System. The other fields must already have their new values.
func (s *step) trackSystem(next *candorv1alpha1.Finding, v verdict) {
	if s.Type.Class != findings.ClassVulnerability || v.action != replaceEvidence {
		return
	}

	var system candorv1alpha1.ScannedSystem
	for _, r := range s.Reports() {
		if r.OSFamily != "" && slices.ContainsFunc(r.Entries, isInSystem) {
			hasNoFix := slices.ContainsFunc(r.Entries, func(e findings.Entry) bool { return isInSystem(e) && e.Fixed == "" })
			system = candorv1alpha1.ScannedSystem{Family: r.OSFamily, Major: r.OSMajor, Unfixed: hasNoFix}
			break
		}
	}

	tracking := &next.Spec.Tracking
	switch {
	case system == tracking.System:
	case tracking.System.Family == "" && IsUnchanged(s.current, next):
		// The first value is not worth a write of its own, which every Finding from an earlier version would need.
	case tracking.System.Family != "" && v.closeAs == nil:
		// The IDs from the recorded system stay open.
	default:
		tracking.System = system
	}
}
