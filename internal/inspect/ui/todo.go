// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"maps"
	"path"
	"slices"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/inspect/triage"
)

const (
	// maxTasks and maxProblems are the numbers of tasks and of other Findings in the overview.
	maxTasks, maxProblems = 5, 3
	// maxNamed is the number of vulnerabilities that a task names, and of its notes.
	maxNamed = 2
)

// todoSection is the body of the template "todo".
type todoSection struct{ Todo todo }

// todo lists what to do now.
type todo struct {
	// Alarms holds the most urgent workloads that have failed with an update, and OtherAlarms counts the rest.
	Alarms      []alarm
	OtherAlarms int
	Tasks       []*task
	// Rebuilds holds the advice to rebuild an image. It is nearly the same for each image, so the page folds it into one line.
	Rebuilds []note
	// SharedExploits holds the exploits that need a step although no Finding in the scope has them.
	SharedExploits []*sharedExploit
	// Problems holds the Findings that no upgrade resolves.
	Problems []problemRow
}

// NameRebuilds returns the names of the images in Rebuilds.
func (t todo) NameRebuilds() string {
	var names []string
	for _, n := range t.Rebuilds {
		names = triage.AddName(names, n.Image)
	}
	return triage.FormatNames(names)
}

// task has either an Update or an Action.
type task struct {
	Update *update
	Action *triage.Action
	Rank   findings.Rank
	Named  []*triage.Vulnerability
	Tally  triage.Tally
	// OtherImages counts the images that the Update covers in addition to the one that it names.
	OtherImages int
	// Upgrades is set for a rebuild.
	Upgrades string
	// Notes explains why no update takes the place of the Action.
	Notes []note
}

// note has an Update, or says what an update leaves.
type note struct {
	// Image is set if the Action has several, and for the advice to rebuild.
	Image  string
	Update *update
	Left   nextstep.Sentences
	// EndOfLife can be empty.
	EndOfLife string
}

func (n note) advisesRebuild() bool {
	return n.Update != nil && n.Update.IsAdvice() && n.Update.Reason == string(candorv1alpha1.AdviceRebuild)
}

// isRoutine reports whether the page can fold the note. It must not hide a pull request.
func (n note) isRoutine() bool { return n.advisesRebuild() && n.Update.Rival() == nil }

// AreFixesOff reports whether the page should explain how to enable fixes.
func (v *view) AreFixesOff() bool {
	mayHaveFixes := func(x *index) bool { return !x.AreFixesOff(v.Namespace) }
	return !v.IsPreview() && !slices.ContainsFunc(v.indexes, mayHaveFixes)
}

func (v *view) listActions() []*triage.Action {
	updateOf := func(d *triage.Detail) *nextstep.Update { return v.indexOf(d.Record).updates.For(d.Finding) }
	isIdle := func(f *candorv1alpha1.Finding) bool {
		return slices.ContainsFunc(v.indexes, func(x *index) bool { return x.running.IsIdle(f) && x.recordsOf(f) != nil })
	}
	return triage.ListActions(v.listOpen(), updateOf, isIdle, v.Now)
}

// LinkToAction returns the address of an action's rows. The parameter "within" names the limits under which the action was computed.
func (v *view) LinkToAction(a *triage.Action) string {
	return v.URL("vulnerabilities", "action", a.Name(), "within", strings.Join(slices.Sorted(maps.Keys(v.ScopeParameters())), ","))
}

// selectAction returns the open vulnerabilities of the action in the address. It ignores the limits that were added after the link to the
// action, because the same containers can be grouped differently in a narrower scope.
func (v *view) selectAction() []*triage.Detail {
	origin, within := *v, strings.Split(v.query.Get("within"), ",")
	if !slices.Contains(within, "namespace") {
		origin.Namespace = ""
	}
	if !slices.Contains(within, "owner") {
		origin.Owner = ""
	}
	if !slices.Contains(within, "cluster") {
		origin.indexes = nil
		for _, s := range v.states {
			if s.index != nil {
				origin.indexes = append(origin.indexes, s.index)
			}
		}
	}

	for _, a := range origin.listActions() {
		if a.ID != "" && a.Name() == v.Action() {
			return a.Details
		}
	}
	return nil
}

func (v *view) listTodo() todo {
	var tasks []*task
	var rebuilds []note
	actions, causes := v.listActions(), nextstep.Causes{}
	if !v.IsPreview() { // a preview has no page of updates that could list the others
		actions = actions[:min(len(actions), maxTasks)]
	}

	for _, a := range actions {
		t := &task{Rank: a.Rank()}
		t.Named, t.Tally = triage.ListVulnerabilities(a.Details, v.Now)
		t.Named = t.Named[:min(len(t.Named), maxNamed)]
		if first := a.Tasks[0]; first.Kind == nextstep.TakeStep {
			t.Update = v.newTaskUpdate(first, causes)
			t.Update.Locations, t.Update.Others = v.locateFirst(v.indexOf(a.Details[0].Record), first.Findings)
			if t.Update.Chart == "" {
				t.OtherImages = len(first.Images) - 1
			}
		} else {
			t.Action = a
			for _, n := range v.listNotes(a, causes) {
				if n.isRoutine() {
					rebuilds = append(rebuilds, n)
				} else {
					t.Notes = append(t.Notes, n)
				}
			}
		}
		if a.HasFix {
			t.Upgrades = describeUpgrades(a)
		}
		tasks = append(tasks, t)
	}

	alarms := v.listAlarms()
	shown := min(len(alarms), maxTasks)
	return todo{alarms[:shown], len(alarms) - shown, tasks, rebuilds, v.listSharedExploits(), v.listOtherProblems(len(tasks) > 0)}
}

func (v *view) newTaskUpdate(t *nextstep.Task, causes nextstep.Causes) *update {
	row := triage.NewUpdateRow(t.Update.Resource, t.Update.Step)
	row.Step, row.Findings = causes.Shorten(row.Step, row.Title()), t.Findings
	for _, f := range t.Findings {
		row.Namespaces = triage.AddName(row.Namespaces, f.Namespace)
	}
	return &update{UpdateRow: row, now: v.Now}
}

func (v *view) listNotes(a *triage.Action, causes nextstep.Causes) []note {
	var notes []note
	for _, t := range a.Tasks {
		if len(notes) == maxNamed {
			break
		}
		n := note{Left: t.DescribeLeftOver()}
		if t.Kind == nextstep.Mitigate && t.Step() == nil {
			n.EndOfLife = t.DescribeEndOfLife()
		}
		if t.Step() != nil {
			n.Update = v.newTaskUpdate(t, causes)
		}
		if n.Update == nil && n.Left == nil && n.EndOfLife == "" {
			continue
		}
		if len(a.Images) > 1 || n.advisesRebuild() {
			n.Image = path.Base(t.Finding.Spec.Evidence.Artifact.Repository)
		}
		notes = append(notes, n)
	}
	return notes
}

// describeUpgrades returns a text such as "zlib to 1.3.1".
func describeUpgrades(a *triage.Action) string {
	if a.Package == "" {
		return "the packages"
	}

	version, others := a.Upgrades()
	text := a.Package
	if version != "" {
		text += " to " + version
	}
	if others > 0 {
		text += ", and " + formatCount(others, "more package") + ","
	}
	return text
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
