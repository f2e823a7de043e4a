// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

// Action is the rebuild of the images that have the same most urgent vulnerability, or the mitigation of an exploited vulnerability that
// has no fix. One rebuild makes all upgrades of an image, so an image is in one rebuild only.
type Action struct {
	Trigger
	Images []string
	// Details holds the vulnerabilities that the Action is about. Those of a container are adjacent.
	Details []*Detail
	Urgency urgency.Group
}

// Trigger is the most urgent vulnerability of an Action. Package and Fixed are empty if neither a report nor the Finding lists the ID.
type Trigger struct {
	ID, Package, Fixed string
	HasFix             bool
}

// Name returns a text that identifies the Action, such as "rebuild for CVE-2024-3094 xz 5.6.2".
func (t Trigger) Name() string {
	prefix := "mitigate"
	if t.HasFix {
		prefix = "rebuild for"
	}
	return strings.TrimSpace(strings.Join([]string{prefix, t.ID, t.Package, t.Fixed}, " "))
}

func triggerOf(d *Detail) Trigger {
	t := Trigger{ID: d.ID, HasFix: !d.NoFix}
	for _, e := range d.Entries {
		if d.NoFix || e.Fixed != "" {
			t.Package, t.Fixed = e.Package, findings.SortVersions(e.Fixed)
			break
		}
	}
	return t
}

// ListActions returns the Actions for the open vulnerabilities in details, most urgent first. The details of a container must be adjacent.
func ListActions(details []*Detail, now time.Time) []*Action {
	var actions []*Action
	byTrigger := map[Trigger]*Action{}
	add := func(t Trigger, ofImage []*Detail) {
		if byTrigger[t] == nil {
			byTrigger[t] = &Action{Trigger: t}
			actions = append(actions, byTrigger[t])
		}
		byTrigger[t].add(ofImage, now)
	}
	var images []string
	fixable := map[string][]*Detail{}
	for ofFinding := range SplitByFinding(details) {
		f := ofFinding[0].Finding
		image := cmp.Or(ofFinding[0].Image.Name, f.Namespace+"/"+f.Name)
		for _, d := range ofFinding {
			switch {
			case d.HasFix():
				if fixable[image] == nil {
					images = append(images, image)
				}
				fixable[image] = append(fixable[image], d)
			case d.NoFix && d.IsExploited:
				add(triggerOf(d), []*Detail{d})
			}
		}
	}
	for _, image := range images {
		most := slices.MinFunc(fixable[image], func(a, b *Detail) int {
			return cmp.Or(a.urgencyAt(now).Compare(b.urgencyAt(now)), trueFirst(len(a.Entries) > 0, len(b.Entries) > 0), cmp.Compare(b.ID, a.ID))
		})
		if t := triggerOf(most); t.Package != "" || most.Image.Name != "" { // otherwise, there is nothing to name
			add(t, fixable[image])
		}
	}
	slices.SortStableFunc(actions, func(a, b *Action) int { return a.Urgency.Compare(b.Urgency) })
	return actions
}

func (a *Action) add(ofImage []*Detail, now time.Time) {
	a.Images = AddName(a.Images, ofImage[0].Image.Name)
	a.Details = append(a.Details, ofImage...)
	for ofFinding := range SplitByFinding(ofImage) {
		group := urgency.Group{Containers: 1, Since: ofFinding[0].Finding.Status.FirstSeenTime.Time}
		for _, d := range ofFinding {
			group.Add(d.urgencyAt(now))
		}
		a.Urgency.Merge(group)
	}
}

// Upgrades returns the version to which a rebuild takes the Trigger's package, and the number of other packages that have fixes. The version
// is empty if it differs between the images, or if versions cannot be compared.
func (a *Action) Upgrades() (version string, otherPackages int) {
	own, others := sets.New[findings.Entry](), sets.New[string]()
	for _, d := range a.Details {
		for _, e := range d.Entries {
			switch {
			case e.Fixed == "":
			case e.Package == a.Package:
				own.Insert(e)
			default:
				others.Insert(e.Package)
			}
		}
	}
	targets := sets.New[string]()
	for _, step := range upgrade.Compute(own.UnsortedList()).Steps {
		targets.Insert(step.TargetVersion)
	}
	if len(targets) == 1 {
		version, _ = targets.PopAny()
	}
	return version, len(others)
}
