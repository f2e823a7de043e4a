// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// A scanner that reports only failures writes the same report whether a check has passed or has not run. The absence of a failure is
// therefore a fix only under the set of checks that last reported it.

// hasOtherChecks reports whether a report comes from other checks than those that last reported the Finding's failures.
func (s *step) hasOtherChecks() bool {
	recorded := s.spec.Tracking.CheckSet
	return recorded != "" && !s.hasOnlyCheckSet(recorded)
}

func (s *step) hasOnlyCheckSet(checkSet string) bool {
	return !slices.ContainsFunc(s.Reports(), func(r findings.Report) bool { return r.CheckSet != checkSet })
}

// trackCheckSet sets next.Tracking.CheckSet once the same checks have confirmed all failures.
func (s *step) trackCheckSet(next *candorv1alpha1.FindingSpec, v verdict) {
	if s.Latest != nil && !v.isUnproven && s.hasOnlyCheckSet(s.Latest.CheckSet) {
		next.Tracking.CheckSet = s.Latest.CheckSet
	}
}
