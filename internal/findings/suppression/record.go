// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Suppressing returns the active rules that apply to f as a whole, or that f names as hiding some of its entries.
func (rules Rules) Suppressing(f *candorv1alpha1.Finding, now time.Time) []*Rule {
	suppressing := rules.CoveringWhole(f, now)
	if f.Spec.Evidence == nil {
		return suppressing
	}
	for _, reference := range f.Spec.Evidence.SuppressedBy {
		if r := rules.Find(reference); r != nil && r.IsActive(now) && !slices.Contains(suppressing, r) {
			suppressing = append(suppressing, r)
		}
	}
	return suppressing
}
