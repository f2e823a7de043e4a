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
)

// Action is the upgrade of a package in all images that have the same version of it.
type Action struct {
	// Step has no version to upgrade to if the Action is about exploited vulnerabilities without a fix.
	Step candorv1alpha1.UpgradeStep
	// Vulnerabilities starts with the most urgent.
	Vulnerabilities []*Vulnerability
	Tally           Tally
	Images          []string
	// Details holds what Tally counts.
	Details []*Detail
}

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
	actions := make([]Action, 0, len(plan.Steps))
	for _, step := range plan.Steps {
		var affected []int
		for _, name := range step.Packages {
			affected = append(affected, positions[installed{step.Ecosystem, name, step.InstalledVersion}]...)
		}
		slices.Sort(affected)
		a, ids := Action{Step: step.Truncate()}, sets.New[string]()
		for _, id := range step.IDs {
			ids.Insert(history.Key(id))
		}
		var cleared []*Detail
		for _, i := range slices.Compact(affected) {
			d := details[i]
			if !ids.Has(history.Key(d.ID)) {
				continue
			}
			if len(cleared) == 0 || cleared[len(cleared)-1].Image != d.Image {
				a.Images = AddName(a.Images, d.Image.Name)
			}
			cleared = append(cleared, d)
		}
		a.Details = cleared
		a.Vulnerabilities, a.Tally = ListVulnerabilities(cleared, now)
		actions = append(actions, a)
	}
	slices.SortStableFunc(actions, func(a, b Action) int {
		return cmp.Or(a.Vulnerabilities[0].urgency(now).compare(b.Vulnerabilities[0].urgency(now)), cmp.Compare(b.Tally.Containers, a.Tally.Containers))
	})
	return actions
}
