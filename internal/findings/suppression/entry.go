// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"slices"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// entrySelector holds a Suppression's IDs and packages in the form in which they are compared. An empty list selects all entries.
type entrySelector struct {
	ids           []string
	packages      []candorv1alpha1.VEXPackage
	isUnfixedOnly bool
}

func newEntrySelector(spec *candorv1alpha1.SuppressionSpec, renamed []candorv1alpha1.RenamedID) entrySelector {
	selector := entrySelector{isUnfixedOnly: spec.UntilFixAvailable}
	for _, id := range spec.VulnerabilityIDs {
		selector.ids = append(selector.ids, findings.NormalizeID(id))
	}
	for _, r := range slices.Backward(renamed) { // oldest first, because an ID can be replaced twice
		if selector.hasID(r.FormerID) {
			selector.ids = append(selector.ids, findings.NormalizeID(r.ID))
		}
	}
	for _, name := range spec.Packages {
		selector.packages = append(selector.packages, ParsePackage(name))
	}
	return selector
}

// matches reports whether the selector matches an entry's ID and package. Truncated IDs and package names also match, because users might
// copy them from the Finding.
func (s entrySelector) matches(entry findings.Entry) bool {
	awaitsFix := entry.Fixed == "" && entry.Installed != "" // without a package version, a fix would never be reported
	if s.isUnfixedOnly && !awaitsFix {
		return false
	}

	truncated := findings.TruncateEntry(entry)
	if !s.matchesID(entry.ID, truncated.ID) {
		return false
	}
	if len(s.packages) == 0 || s.hasPackage(entry) {
		return true
	}
	isTruncated := truncated.Package != entry.Package || truncated.InstalledVersion != entry.Installed
	entry.Package, entry.Installed = truncated.Package, truncated.InstalledVersion
	return isTruncated && s.hasPackage(entry)
}

func (s entrySelector) matchesID(id, truncated string) bool {
	if len(s.ids) == 0 || s.hasID(id) {
		return true
	}
	return truncated != id && s.hasStartOf(id)
}

// needsPackage reports whether an entry has lost its package's name or type, and would match with the right one.
func (s entrySelector) needsPackage(entry findings.Entry) bool {
	if entry.Package == findings.Unnamed && len(s.packages) > 0 {
		s.packages = nil
		return s.matches(entry)
	}
	if entry.Ecosystem != findings.EcosystemUnknown || entry.Installed == "" {
		return false
	}
	return slices.ContainsFunc(s.packages, func(p candorv1alpha1.VEXPackage) bool {
		if p.Name != AnyName {
			return false
		}
		entry.Ecosystem = findings.EcosystemOf("pkg:" + p.Type + "/" + p.Name)
		return s.matches(entry)
	})
}

func (s entrySelector) hasID(id string) bool { return slices.Contains(s.ids, findings.NormalizeID(id)) }

func (s entrySelector) hasStartOf(id string) bool {
	return slices.ContainsFunc(s.ids, func(shown string) bool { return findings.StandsFor(shown, id) })
}

func (s entrySelector) hasPackage(entry findings.Entry) bool {
	return entry.Package != "" && slices.ContainsFunc(s.packages, func(p candorv1alpha1.VEXPackage) bool { return selectsPackage(p, entry) })
}
