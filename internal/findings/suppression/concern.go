// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// Concerns reports whether an entry-level rule can suppress a vulnerability in some version and type of a package.
func (r *Rule) Concerns(id, packageName string) bool {
	if r.Source != nil {
		isSame := func(other string) bool { return findings.NormalizeID(other) == findings.NormalizeID(id) }
		return slices.ContainsFunc(r.Source.Status.Statements, func(s candorv1alpha1.VEXStatement) bool {
			return slices.ContainsFunc(s.VulnerabilityIDs, isSame)
		})
	}
	selector := newEntrySelector(r.Spec, nil)
	for i := range selector.packages {
		selector.packages[i].Version = ""
	}
	entry := findings.Entry{ID: id, Package: packageName, Installed: "any"}
	return selector.matches(entry) || selector.needsPackage(entry)
}
