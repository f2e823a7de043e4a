// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package history

import (
	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// RestoreExceptions sets the Exception of entries that were read from spec, whose evidence does not store it.
func RestoreExceptions(entries []findings.Entry, spec *candorv1alpha1.FindingSpec) {
	if !hasExceptions(spec.History) {
		return
	}

	exceptions := map[string]candorv1alpha1.ScannerException{}
	for _, item := range Latest(spec) {
		exceptions[Key(item.ID)] = item.Exception
	}
	for i := range entries {
		entries[i].Exception = exceptions[Key(entries[i].ID)]
	}
}

func hasExceptions(h *candorv1alpha1.History) bool {
	if h == nil {
		return false
	}

	isExcepted := func(g candorv1alpha1.EntryGroup) bool { return g.Exception != "" }
	return HasGroup(h.Open, isExcepted) || HasGroup(h.Closed, isExcepted)
}
