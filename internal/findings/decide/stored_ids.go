// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/provider/fleet"
)

// keepStoredIDs gives configuration errors the IDs under which the Finding already tracks them.
func (s *step) keepStoredIDs() {
	if s.Type.Class != findings.ClassConfigurationError || s.spec.Evidence == nil || len(s.Report.Entries) == 0 {
		return
	}
	if (findings.Evidence{Entries: s.Report.Entries}).Matches(s.spec.Evidence) {
		return
	}
	if stored := s.stored(); stored != nil && stored.Spec.Evidence != nil {
		s.Report = new(fleet.KeepStoredIDs(*s.Report, &stored.Spec))
	}
}
