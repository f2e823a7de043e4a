// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

// Action is the upgrade of a package in all images that need the same version of it.
type Action struct {
	// Step has only the packages and their versions, and can list several installed versions.
	Step candorv1alpha1.UpgradeStep
	// Vulnerabilities starts with the most urgent.
	Vulnerabilities []*Vulnerability
	Tally           Tally
	Images          []string
	// Details holds what Tally counts.
	Details []*Detail
	Urgency urgency.Group
}

// HasFix is false if the Action is about exploited vulnerabilities without a fix.
func (a Action) HasFix() bool { return a.Step.TargetVersion != "" || a.Step.ReportedVersions != "" }

// Name returns a text that tells the Action apart from the others, such as "deb libssl3 3.0.9-1 to 3.0.11-1".
func (a Action) Name() string {
	s := a.Step
	return strings.TrimSpace(fmt.Sprintf(
		"%s %s %s to %s", s.Ecosystem, s.Packages[0], s.InstalledVersion, cmp.Or(s.TargetVersion, s.ReportedVersions, "no fix")))
}

// ListActions returns the Actions that remove the open vulnerabilities in details, most urgent first. The details of a container must be
// adjacent.
func ListActions(details []*Detail, now time.Time) []Action {
	type installed struct{ ecosystem, name, version string }
	positions, isListed := map[installed][]int{}, map[[5]string]bool{}
	var entries []findings.Entry
	for i, d := range details {
		for _, e := range d.Entries {
			if e.Package == "" || e.Fixed == "" && !d.IsExploited {
				continue
			}
			p := installed{e.Ecosystem.String(), e.Package, e.Installed}
			positions[p] = append(positions[p], i)
			if key := [5]string{p.ecosystem, p.name, p.version, e.ID, e.Fixed}; !isListed[key] {
				isListed[key], entries = true, append(entries, e)
			}
		}
	}
	plan := upgrade.Compute(entries)
	for _, group := range plan.Unfixed {
		plan.Steps = append(plan.Steps, upgrade.Step{Group: group})
	}
	var actions []Action
	for _, steps := range groupByTarget(plan.Steps) {
		var affected []int
		for _, step := range steps {
			ids := sets.New[string]()
			for _, id := range step.IDs {
				ids.Insert(history.Key(id))
			}
			for _, name := range step.Packages {
				for _, i := range positions[installed{step.Ecosystem, name, step.InstalledVersion}] {
					if ids.Has(history.Key(details[i].ID)) {
						affected = append(affected, i)
					}
				}
			}
		}
		slices.Sort(affected)
		var cleared []*Detail
		for _, i := range slices.Compact(affected) {
			cleared = append(cleared, details[i])
		}
		actions = append(actions, newAction(steps, cleared, now))
	}
	slices.SortStableFunc(actions, func(a, b Action) int { return a.Urgency.Compare(b.Urgency) })
	return actions
}

// groupByTarget groups the steps that take a package to the same version.
func groupByTarget(steps []upgrade.Step) [][]upgrade.Step {
	type target struct{ ecosystem, name, version string }
	var groups [][]upgrade.Step
	positions := map[target]int{}
	for _, step := range steps {
		version := cmp.Or(step.TargetVersion, strings.Join(step.ReportedVersions, "; "))
		position := len(groups)
		for _, name := range step.Packages {
			if known, isKnown := positions[target{step.Ecosystem, name, version}]; isKnown {
				position = known
			}
		}
		if position == len(groups) {
			groups = append(groups, nil)
		}
		groups[position] = append(groups[position], step)
		for _, name := range step.Packages {
			positions[target{step.Ecosystem, name, version}] = position
		}
	}
	return groups
}

func newAction(steps []upgrade.Step, cleared []*Detail, now time.Time) Action {
	merged := upgrade.Step{TargetVersion: steps[0].TargetVersion, ReportedVersions: steps[0].ReportedVersions}
	var versions []string
	for _, step := range steps {
		versions = AddName(versions, step.InstalledVersion)
		for _, name := range step.Packages {
			merged.Packages = AddName(merged.Packages, name)
		}
	}
	merged.Ecosystem, merged.InstalledVersion = steps[0].Ecosystem, FormatNames(versions)
	a := Action{Step: merged.Truncate(), Details: cleared}
	for ofFinding := range SplitByFinding(cleared) {
		a.Images = AddName(a.Images, ofFinding[0].Image.Name)
	}
	a.Vulnerabilities, a.Tally = ListVulnerabilities(cleared, now)
	a.Urgency = urgency.Group{Containers: a.Tally.Containers, Since: a.Vulnerabilities[0].FirstSeenTime}
	for _, v := range a.Vulnerabilities {
		a.Urgency.Add(v.urgency)
	}
	return a
}
