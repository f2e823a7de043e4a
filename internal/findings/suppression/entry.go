// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package suppression

import (
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// entrySelector holds a Suppression's IDs and packages in the form in which they are compared. An empty list selects all entries.
type entrySelector struct {
	ids, packages []string
	isUnfixedOnly bool
}

func newEntrySelector(spec *candorv1alpha1.SuppressionSpec) entrySelector {
	selector := entrySelector{isUnfixedOnly: spec.UntilFixAvailable}
	for _, id := range spec.VulnerabilityIDs {
		selector.ids = append(selector.ids, findings.NormalizeID(id))
	}
	for _, name := range spec.Packages {
		selector.packages = append(selector.packages, strings.TrimSpace(name))
	}
	return selector
}

// matches reports whether the selector matches an entry's ID and package. Truncated IDs and package names also match, because users might
// copy them from the Finding.
func (s entrySelector) matches(entry findings.Entry) bool {
	if s.isUnfixedOnly && (entry.Fixed != "" || entry.Installed == "") { // without a package version, a fix would never be reported
		return false
	}
	truncated := findings.TruncateEntry(entry)
	if len(s.ids) > 0 && !s.hasID(entry.ID) && (truncated.ID == entry.ID || !s.hasID(truncated.ID)) {
		return false
	}
	return len(s.packages) == 0 || entry.Package != "" && slices.ContainsFunc(s.packages, func(pattern string) bool {
		return matchesPackage(pattern, entry.Package, entry.Installed) || matchesPackage(pattern, truncated.Package, truncated.InstalledVersion)
	})
}

func (s entrySelector) hasID(id string) bool { return slices.Contains(s.ids, findings.NormalizeID(id)) }

// matchesPackage reports whether pattern is NAME or NAME@VERSION, in any letter case. The name itself can contain "@".
func matchesPackage(pattern, name, version string) bool {
	if len(pattern) < len(name) || !strings.EqualFold(pattern[:len(name)], name) {
		return false
	}
	rest := pattern[len(name):]
	wanted, hasVersion := strings.CutPrefix(rest, "@")
	return rest == "" || hasVersion && strings.EqualFold(trimV(wanted), trimV(version))
}

// trimV removes the "v" from a version such as v1.2.3.
func trimV(version string) string {
	if len(version) > 1 && (version[0] == 'v' || version[0] == 'V') && version[1] >= '0' && version[1] <= '9' {
		return version[1:]
	}
	return version
}
