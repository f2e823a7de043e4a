// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/upgrade"
)

// SelectUpgraded returns the details that a package's upgrade removes. name is a text such as "deb libssl3 3.0.9-1 to 3.0.11-1". Versions
// before 0.6.0 put such names into links, which users have saved. The pages call it only if no Action has the name. The upgrades are
// computed from the given details, so a saved name matches nothing once its target version has changed.
func SelectUpgraded(details []*Detail, name string) []*Detail {
	entries := sets.New[findings.Entry]()
	for _, d := range details {
		for _, e := range d.Entries {
			if isActionable(d, e) {
				entries.Insert(findings.Entry{ID: e.ID, Ecosystem: e.Ecosystem, Package: e.Package, Installed: e.Installed, Fixed: e.Fixed})
			}
		}
	}
	plan := upgrade.Compute(entries.UnsortedList())
	// A link can also name an exploited package that has no fix. Its name ends with "to no fix".
	for _, group := range plan.Unfixed {
		plan.Steps = append(plan.Steps, upgrade.PackageUpgrade{Group: group})
	}
	var selected []*Detail
	for _, step := range plan.Steps {
		if nameUpgrade(step) != name {
			continue
		}
		for _, d := range details {
			if slices.ContainsFunc(d.Entries, func(e findings.Entry) bool { return isActionable(d, e) && isInStep(e, step) }) {
				selected = append(selected, d)
			}
		}
	}
	return selected
}

// isActionable reports whether an entry is in a step: an upgrade, or the mitigation of an exploit that has no fix.
func isActionable(d *Detail, e findings.Entry) bool {
	needsWork := e.Fixed != "" || d.IsExploited
	return e.Package != "" && needsWork
}

func isInStep(e findings.Entry, step upgrade.PackageUpgrade) bool {
	isSameVersion := e.Installed == step.InstalledVersion && e.Ecosystem.String() == step.Ecosystem
	return isSameVersion && slices.Contains(step.Packages, e.Package) && slices.Contains(step.IDs, e.ID)
}

func nameUpgrade(step upgrade.PackageUpgrade) string {
	s := step.Truncate()
	target := cmp.Or(s.TargetVersion, s.ReportedVersions, "no fix")
	return strings.TrimSpace(fmt.Sprintf("%s %s %s to %s", s.Ecosystem, s.Packages[0], s.InstalledVersion, target))
}
