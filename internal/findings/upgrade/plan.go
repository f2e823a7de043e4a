// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package upgrade computes which package upgrades remove which vulnerabilities. It uses only the versions in a scanner's report, which says
// nothing about vulnerabilities that only a newer version has.
package upgrade

import (
	"cmp"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

// Plan holds every entry in one of its lists. Both lists are sorted by urgency. EPSS does not count, because it would change
// stored plans every day.
type Plan struct {
	// Steps has one step for each installed package. It has a second one if only some of the package's fixed versions can be compared.
	Steps []PackageUpgrade `json:"steps"`
	// Unfixed holds the vulnerabilities without a fix.
	Unfixed []Group `json:"unfixed"`
}

// Group is a set of vulnerabilities in one package, or in several operating system packages that have the same versions and IDs.
type Group struct {
	Packages         []string `json:"packages"`
	Ecosystem        string   `json:"ecosystem,omitempty"`
	InstalledVersion string   `json:"installedVersion,omitempty"`
	// Part is "os" or "application", and Files lists the paths of an application's package. Both are empty if the report lacks them.
	Part  string   `json:"part,omitempty"`
	Files []string `json:"files,omitempty"`
	// Severity is the highest severity of the vulnerabilities.
	Severity string `json:"severity"`
	// IDs is sorted and has no duplicates. Exploited holds those IDs that have known exploits.
	IDs       []string `json:"ids"`
	Exploited []string `json:"exploited,omitempty"`

	urgency urgency.Group
}

// PackageUpgrade is an upgrade that removes a Group. It has either TargetVersion or ReportedVersions.
type PackageUpgrade struct {
	Group
	// TargetVersion is the lowest reported version that removes the most entries.
	TargetVersion string `json:"targetVersion,omitempty"`
	// ReportedVersions holds the distinct fixed versions as the scanner wrote them, if they cannot be compared.
	ReportedVersions []string `json:"reportedVersions,omitempty"`
	// SameMajorVersion is the best upgrade within the installed major version, and removes SameMajorIDs. Both are set only if TargetVersion
	// has another major version.
	SameMajorVersion string   `json:"sameMajorVersion,omitempty"`
	SameMajorIDs     []string `json:"sameMajorIDs,omitempty"`
}

// Compute returns the plan for vulnerabilities in any order. It does not modify entries.
func Compute(entries []findings.Entry) Plan {
	plan := Plan{Steps: []PackageUpgrade{}, Unfixed: []Group{}}
	for _, installed := range groupByPackage(entries) {
		if installed.entries[0].Fixed == "" {
			group := newGroup(installed.entries)
			group.Packages = installed.names
			plan.Unfixed = append(plan.Unfixed, group)
			continue
		}
		step, incomparable := planPackage(installed.entries)
		if step != nil {
			step.Packages = installed.names
			plan.Steps = append(plan.Steps, *step)
		}
		if len(incomparable) > 0 {
			reported := PackageUpgrade{Group: newGroup(incomparable), ReportedVersions: distinct(incomparable, func(e findings.Entry) string { return e.Fixed })}
			reported.Packages = installed.names
			plan.Steps = append(plan.Steps, reported)
		}
	}
	slices.SortFunc(plan.Steps, func(a, b PackageUpgrade) int {
		return cmp.Or(compareGroups(a.Group, b.Group), cmp.Compare(b.TargetVersion, a.TargetVersion))
	})
	slices.SortFunc(plan.Unfixed, compareGroups)
	return plan
}

// installedPackage holds either the entries with a fix or those without one, for all packages in names.
type installedPackage struct {
	names   []string
	entries []findings.Entry
}

// groupByPackage groups entries by ecosystem, package, installed version and whether they have a fix. Reports do not name the source package
// that libssl3 and libcrypto3 share, so it merges operating system packages that have the same versions and IDs.
func groupByPackage(entries []findings.Entry) map[packageKey]installedPackage {
	byName := map[packageKey][]findings.Entry{}
	for _, e := range entries {
		key := packageKey{e.Ecosystem, e.Package, e.Installed, e.Fixed != ""}
		byName[key] = append(byName[key], e)
	}
	merged := map[packageKey]installedPackage{}
	for key, group := range byName {
		name := key.identity
		if key.ecosystem.IsOS() {
			key.identity = strings.Join(distinct(group, func(e findings.Entry) string { return e.ID + "\t" + e.Fixed }), "\n")
		}
		merged[key] = installedPackage{append(merged[key].names, name), append(merged[key].entries, group...)}
	}
	for _, installed := range merged {
		slices.Sort(installed.names)
	}
	return merged
}

type packageKey struct {
	ecosystem findings.Ecosystem
	// identity is the package's name. For merged packages, it consists of the IDs and fixed versions.
	identity, installed string
	hasFix              bool
}

// newGroup summarizes the entries of an installedPackage. It does not set Packages.
func newGroup(entries []findings.Entry) Group {
	rank, exploited := findings.Unknown, []findings.Entry{}
	var part findings.Part
	var files []string
	for _, e := range entries {
		rank, part = max(rank, e.Rank), max(part, e.Part)
		if e.File != "" {
			files = append(files, strings.Split(e.File, ", ")...)
		}
		if e.Exploit != nil {
			exploited = append(exploited, e)
		}
	}
	slices.Sort(files)
	id := func(e findings.Entry) string { return e.ID }
	return Group{
		Ecosystem: entries[0].Ecosystem.String(), InstalledVersion: entries[0].Installed, Severity: rank.String(),
		IDs: distinct(entries, id), Exploited: distinct(exploited, id), Part: part.String(), Files: slices.Compact(files),
		urgency: urgencyOf(entries),
	}
}

// urgencyOf counts an ID once, even if it is in several packages.
func urgencyOf(entries []findings.Entry) urgency.Group {
	byID := map[string]urgency.Entry{}
	for _, e := range entries {
		e.EPSSPercentile = 0
		byID[e.ID] = urgency.Most(urgency.OfVulnerability(e), byID[e.ID])
	}
	var group urgency.Group
	for _, e := range byID {
		group.Add(e)
	}
	return group
}

// distinct returns the sorted values of one field, without duplicates.
func distinct(entries []findings.Entry, field func(findings.Entry) string) []string {
	var values []string
	for _, e := range entries {
		values = append(values, field(e))
	}
	slices.Sort(values)
	return slices.Compact(values)
}

func compareGroups(a, b Group) int {
	return cmp.Or(
		a.urgency.Compare(b.urgency), cmp.Compare(len(b.IDs), len(a.IDs)),
		slices.Compare(a.Packages, b.Packages), cmp.Compare(a.InstalledVersion, b.InstalledVersion), cmp.Compare(a.Ecosystem, b.Ecosystem),
	)
}
