// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
)

// Action is a step of an update, the rebuild of the images that have the same most urgent vulnerability, or the mitigation of an exploited
// vulnerability that has no fix. One rebuild makes all upgrades of an image, so an image is in one rebuild only.
type Action struct {
	// Trigger is zero for the step of an update.
	Trigger
	// Tasks starts with the most urgent one, which decides the Action's position.
	Tasks  []*nextstep.Task
	Images []string
	// Details holds the vulnerabilities that the Action is about. Those of a container are adjacent.
	Details []*Detail
}

// Trigger is the most urgent vulnerability of an Action. Package and Fixed are empty if neither a report nor the Finding lists the ID.
type Trigger struct {
	ID, Package, Fixed string
	HasFix             bool
}

// Name returns a text that identifies a rebuild or a mitigation, such as "rebuild for CVE-2024-3094 xz 5.6.2". It does not apply to the
// step of an update.
func (t Trigger) Name() string {
	prefix := "mitigate"
	if t.HasFix {
		prefix = "rebuild for"
	}
	return strings.TrimSpace(strings.Join([]string{prefix, t.ID, t.Package, t.Fixed}, " "))
}

// triggerOf names the first package that has a fix, or the first package at all if the vulnerability has no fix.
func triggerOf(d *Detail) Trigger {
	t := Trigger{ID: d.ID, HasFix: !d.NoFix}
	for _, e := range d.SelectedEntries() {
		if d.NoFix || e.Fixed != "" {
			t.Package, t.Fixed = e.Package, findings.SortVersions(e.Fixed)
			break
		}
	}
	return t
}

// ListActions returns the things to do for the pages and for `kubectl candor preview`, in the order of nextstep.CompareTasks.
// nextstep.Update.KindFor assigns each vulnerability to the first of these that applies: the update's step if that is its remedy, a
// rebuild if it has a fix, or a mitigation if it is exploited. Any other vulnerability is in no Action.
//
// details must hold only open vulnerabilities, and those of a container must be adjacent. updateOf returns nil if the image has no
// ImageUpdate. isIdle reports whether a Finding's workload has no Pods.
func ListActions(details []*Detail, updateOf func(*Detail) *nextstep.Update, isIdle func(*candorv1alpha1.Finding) bool, now time.Time) []*Action {
	var actions []*Action
	byTrigger := map[Trigger]*Action{}
	add := func(t Trigger, task *nextstep.Task, own []*Detail) {
		if byTrigger[t] == nil {
			byTrigger[t] = &Action{Trigger: t}
			actions = append(actions, byTrigger[t])
		}
		a := byTrigger[t]
		if !slices.Contains(a.Tasks, task) {
			a.Tasks = append(a.Tasks, task)
		}
		a.Images = AddName(a.Images, own[0].Image.Name)
		a.Details = append(a.Details, own...)
	}
	tasks, byTask := listTasks(nextstep.List{IsIdle: isIdle}, details, updateOf, now)
	for _, task := range tasks {
		switch own := byTask[task]; task.Kind {
		case nextstep.TakeStep:
			actions = append(actions, &Action{Tasks: []*nextstep.Task{task}, Details: own})
		case nextstep.Mitigate:
			// A mitigation is about one vulnerability, so each vulnerability gets its own Action.
			for i, d := range own {
				add(triggerOf(d), task, own[i:i+1])
			}
		default:
			// A rebuild is named after its most urgent vulnerability. Among equals, one whose package is known gives the better name.
			most := slices.MinFunc(own, func(a, b *Detail) int {
				return cmp.Or(a.urgencyAt(now).Compare(b.urgencyAt(now)), trueFirst(len(a.Entries) > 0, len(b.Entries) > 0), cmp.Compare(b.ID, a.ID))
			})
			if t := triggerOf(most); t.Package != "" || most.Image.Name != "" { // otherwise, there is nothing to name
				add(t, task, own)
			}
		}
	}
	return actions
}

// listTasks returns the Tasks in order, and the details that each is about.
func listTasks(
	list nextstep.List, details []*Detail, updateOf func(*Detail) *nextstep.Update, now time.Time,
) ([]*nextstep.Task, map[*nextstep.Task][]*Detail) {
	byTask := map[*nextstep.Task][]*Detail{}
	for all := range SplitByFinding(details) {
		update := updateOf(all[0])
		// If a tool reports no versions, it is unknown whether a vulnerability has a fix, and so which Task it needs.
		known := slices.DeleteFunc(slices.Clone(all), func(d *Detail) bool { return !d.NoFix && !d.HasFix() })
		tasks := list.AddVulnerabilities(all[0].Finding, update, func(yield func(string, urgency.Entry) bool) {
			for _, d := range known {
				if !yield(d.ID, d.urgencyAt(now)) {
					return
				}
			}
		})
		for _, d := range known {
			if kind, hasWork := update.KindFor(d.ID, d.urgencyAt(now)); hasWork {
				task := tasks[kind]
				byTask[task] = append(byTask[task], d)
			}
		}
	}
	return list.All(), byTask
}

// Rank returns the highest severity among the Action's vulnerabilities. If an image has an ImageUpdate, its step has the severity of
// the whole image, as in the list of updates.
func (a *Action) Rank() findings.Rank {
	rank := findings.Unknown
	for _, d := range a.Details {
		rank = max(rank, d.Rank)
	}
	for _, t := range a.Tasks {
		if t.Update != nil && t.Kind != nextstep.Mitigate {
			rank = max(rank, highestRank(t.Findings))
		}
	}
	return rank
}

func highestRank(list []*candorv1alpha1.Finding) findings.Rank {
	rank := findings.Unknown
	for _, f := range list {
		rank = max(rank, findings.RankOf(string(f.Status.Severity)))
	}
	return rank
}

// Upgrades returns the version to which a rebuild takes the Trigger's package, and the number of other packages that have fixes. The version
// is empty if it differs between the images, or if versions cannot be compared.
func (a *Action) Upgrades() (version string, otherPackages int) {
	own, others := sets.New[findings.Entry](), sets.New[string]()
	for _, d := range a.Details {
		for _, e := range d.SelectedEntries() {
			if e.Fixed == "" {
				continue
			}
			if e.Package == a.Package {
				own.Insert(e)
			} else {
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
