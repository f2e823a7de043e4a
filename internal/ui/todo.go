// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/triage"
)

const (
	// maxTasks and maxProblems are the numbers of tasks and of other Findings in the overview.
	maxTasks, maxProblems = 5, 3
	// maxNamed is the number of vulnerabilities that a task names.
	maxNamed = 2
)

// todoSection is the body of the template "todo".
type todoSection struct{ Todo todo }

// todo lists what to do now.
type todo struct {
	Tasks []*task
	// Problems holds the Findings that no upgrade resolves.
	Problems []problemRow
}

// task has either an Update or an Action.
type task struct {
	Update  *update
	Action  *triage.Action
	Urgency urgency.Group
	Named   []*triage.Vulnerability
	Tally   triage.Tally
	// Upgrades is set for a rebuild.
	Upgrades string

	details []*triage.Detail
}

func (v *view) listTodo() todo {
	tasks, toRebuild := v.splitByUpdate()
	for _, a := range triage.ListActions(toRebuild, v.Now) {
		tasks = append(tasks, &task{Action: a, Urgency: a.Urgency, details: a.Details})
	}
	slices.SortStableFunc(tasks, func(a, b *task) int { return a.Urgency.Compare(b.Urgency) })
	var actionable, waiting []*task
	for _, t := range tasks {
		if t.canWait() {
			waiting = append(waiting, t)
		} else {
			actionable = append(actionable, t)
		}
	}
	tasks = slices.Concat(actionable, waiting)[:min(len(tasks), maxTasks)]
	named := sets.New[string]()
	for _, t := range tasks {
		t.Named, t.Tally = triage.ListVulnerabilities(t.details, v.Now)
		t.Named = t.Named[:min(len(t.Named), maxNamed)]
		if t.Action != nil && t.Action.HasFix {
			t.Upgrades = describeUpgrades(t.Action, named)
		}
	}
	return todo{slices.Clone(tasks), v.listOtherProblems(len(tasks) > 0)} // the overview is cached, and must not keep the other tasks
}

// describeUpgrades returns a text such as "zlib to 1.3.1". It adds that upgrade to those that are named, and repeats none.
func describeUpgrades(a *triage.Action, named sets.Set[string]) string {
	version, others := a.Upgrades()
	text := a.Package
	if version != "" {
		text += " to " + version
	}
	switch {
	case a.Package == "":
		return "the packages"
	case named.Has(text):
		return formatCount(others+1, "package")
	}
	named.Insert(text)
	if others > 0 {
		text += ", and " + formatCount(others, "more package") + ","
	}
	return text
}

// canWait is true for an update that needs no user, unless attackers exploit the image in the meantime.
func (t *task) canWait() bool {
	return t.Update != nil && t.Update.State == nextstep.Waiting && !t.Urgency.Worst.IsExploited
}

// splitByUpdate returns a task for each update that takes the place of a rebuild, and the open vulnerabilities that are left to packages.
func (v *view) splitByUpdate() (tasks []*task, toRebuild []*triage.Detail) {
	byFinding := map[*candorv1alpha1.Finding]*task{}
	byPullRequest := map[string]*task{}
	for _, row := range v.listUpdates() {
		if !row.item.ReplacesRebuild() {
			continue
		}
		t := byPullRequest[row.item.PullRequest]
		if t == nil || row.item.PullRequest == "" {
			t = &task{Update: v.newUpdate(row), Urgency: row.item.Urgency}
			tasks = append(tasks, t)
			byPullRequest[row.item.PullRequest] = t
		} else { // the images share a tag in Git
			t.Update.Findings = append(t.Update.Findings, row.item.Findings...)
		}
		for _, f := range row.item.Findings {
			byFinding[f] = t
		}
	}
	for _, d := range v.listOpen() {
		switch t := byFinding[d.Finding]; {
		case t == nil:
			toRebuild = append(toRebuild, d)
		case t.Update.removes(d):
			t.details = append(t.details, d)
		case d.NoFix:
			toRebuild = append(toRebuild, d)
		case d.IsExploited: // the task is the only place where the overview can show it
			t.Urgency.Add(urgency.Entry{IsExploited: true, IsFixable: true, Rank: d.Rank})
			t.details = append(t.details, d)
		}
	}
	return tasks, toRebuild
}

// removes reports whether the proposal is known to remove an ID. Without a proposal, it reports whether an update could.
func (u *update) removes(d *triage.Detail) bool {
	if u.Removed == nil {
		return !d.NoFix
	}
	return slices.ContainsFunc(u.Removed.Top, func(removed candorv1alpha1.Vulnerability) bool { return removed.ID == d.ID })
}

func (v *view) listOtherProblems(omitsPackages bool) []problemRow {
	var problems []inCluster[*triage.Problem]
	for _, x := range v.indexes {
		ranked := triage.GroupProblems(slices.DeleteFunc(slices.Clone(x.ranked), func(p *triage.Problem) bool {
			hasTask := omitsPackages && triage.HasPackages(p.Resource())
			return hasTask || !v.includes(p.Resource())
		}), x.Time)
		for i := range ranked {
			problems = append(problems, inCluster[*triage.Problem]{x, &ranked[i]})
		}
	}
	slices.SortStableFunc(problems, compareUrgency)
	var rows []problemRow
	for _, p := range problems[:min(len(problems), maxProblems)] {
		rows = append(rows, v.newProblemRow(p))
	}
	return rows
}
