// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

// Kind is the work that a Task requires.
type Kind int

// Kinds of Task.
const (
	// TakeStep is to take the Step of an Update.
	TakeStep Kind = iota
	// Rebuild is to update or rebuild an image, for the vulnerabilities that have a fix and that no Step removes.
	Rebuild
	// Mitigate is for the exploited vulnerabilities that have no fix.
	Mitigate
	// PassCheck is to correct the resources that fail a check.
	PassCheck
	// Inspect is for any other Finding.
	Inspect
)

// Task is something that a user can do.
type Task struct {
	Kind    Kind
	Urgency urgency.Group
	// Lead is the part of the Task in its most urgent Finding.
	Lead
	Findings []*candorv1alpha1.Finding
	// Images is empty unless the Task is about vulnerabilities. One Step can replace several images.
	Images sets.Set[string]

	name string
}

// Lead is the part of a Task that concerns one Finding.
type Lead struct {
	Finding *candorv1alpha1.Finding
	// Update is that of the Finding's image. It can be nil, unless the Kind is TakeStep.
	Update *Update
	// IDs holds the most urgent IDs that the Task removes, and Total counts all of them.
	IDs   []string
	Total int

	urgency urgency.Group
}

func (l *Lead) add(id string, e urgency.Entry) {
	entries := l.urgency.Entries
	if e.Compare(l.urgency.Worst) < 0 {
		l.IDs, entries = l.IDs[:0], 0
	}
	l.urgency.Add(e)
	if l.urgency.Entries > entries {
		l.IDs = append(l.IDs, id)
	}
	l.Total++
}

func (l *Lead) compare(other Lead) int {
	return cmp.Or(
		l.urgency.Worst.Compare(other.urgency.Worst), cmp.Compare(other.urgency.Entries, l.urgency.Entries),
		cmp.Compare(l.Finding.Name, other.Finding.Name), cmp.Compare(l.Finding.Namespace, other.Finding.Namespace))
}

// Step returns the Step that a user needs to know for the Task, or nil. For a rebuild, it explains why there is no update.
func (t *Task) Step() *Step {
	switch u := t.Update; {
	case t.Kind == TakeStep:
		return &u.Step
	case u == nil || t.isLeftOver():
		return nil
	case u.advice == candorv1alpha1.AdviceChangeBaseImage: // the remedy whether or not a package has a fix
		return &u.Step
	case (t.Kind == Mitigate) != imageupdate.LacksFix(u.advice): // only that advice is about vulnerabilities without a fix
		return nil
	default:
		return &u.Step
	}
}

// NeedsRebuild reports whether a complete search has found no update for the Task's image. Otherwise, an update may do as well.
func (t *Task) NeedsRebuild() bool {
	u := t.Update
	if u == nil || !slices.Contains(rebuildActions, u.advice) {
		return false
	}
	check := u.Resource.Status.RegistryCheck
	return check == nil || !check.PartialList
}

func (t *Task) isLeftOver() bool {
	return t.Kind != TakeStep && t.Update != nil && t.Update.target != nil && t.Update.State != Declined
}

// DescribeEndOfLife returns a sentence if the image's operating system gets no more fixes, unless the Task's Step has that advice.
func (t *Task) DescribeEndOfLife() string {
	plan, step := t.Finding.Spec.UpgradePlan, t.Step()
	isAdvised := step != nil && step.advice == candorv1alpha1.AdviceChangeBaseImage
	if plan == nil || isAdvised {
		return ""
	}
	return upgrade.DescribeEndOfLife(plan.EndOfLifeOS)
}

// Cause returns the most urgent vulnerability of a rebuild or a mitigation, and otherwise an empty string.
func (t *Task) Cause() string {
	if t.Kind != Rebuild && t.Kind != Mitigate {
		return ""
	}
	return slices.Max(t.IDs)
}

func (t *Task) hasSameCause(other *Task) bool {
	return t.Kind == other.Kind && t.Cause() != "" && t.Cause() == other.Cause()
}

// with returns a copy of t that also has the containers of other.
func (t *Task) with(other *Task) *Task {
	both := *t
	both.Findings = slices.Concat(t.Findings, other.Findings)
	both.Images = t.Images.Union(other.Images)
	return &both
}

// DescribeLeftOver returns nothing, unless the image has an update that is no remedy for the Task.
func (t *Task) DescribeLeftOver() Sentences {
	if !t.isLeftOver() {
		return nil
	}

	left := say(RoleAction, quote(t.nameLeftOver()))
	switch {
	case t.Kind == Rebuild && t.Urgency.Worst.IsExploited:
		return slices.Concat(left, t.Update.declinedFix, t.Update.later)
	case t.Kind == Rebuild:
		return slices.Concat(left, t.Update.later)
	default:
		return left
	}
}

// HasLaterFix reports whether DescribeLeftOver names a release that removes the Task's most urgent exploits.
func (t *Task) HasLaterFix() bool {
	if !t.isLeftOver() || !t.Urgency.Worst.IsExploited {
		return false
	}

	remains := func(id string) bool { return t.Update.LaterVersionWithout(id) == "" }
	return !slices.ContainsFunc(t.IDs, remains)
}

func (t *Task) nameLeftOver() string {
	version := t.Update.target.Version()
	for _, id := range slices.Backward(t.IDs) {
		if t.Update.remaining.Has(history.Key(id)) {
			return fmt.Sprintf("The update to %s leaves %s.", version, id)
		}
	}
	if !t.Update.hasRemovals && !isComplete(t.Update.target.Removed) {
		return fmt.Sprintf("The update to %s may leave %s.", version, slices.Max(t.IDs))
	}
	return fmt.Sprintf("No scan shows that the update to %s removes %s.", version, slices.Max(t.IDs))
}

// canWait is true for an update that needs no user, unless attackers exploit the image in the meantime.
func (t *Task) canWait() bool {
	return t.Kind == TakeStep && t.Update.State == Waiting && !t.Urgency.Worst.IsExploited
}

// CompareTasks defines the order of all lists of steps.
func CompareTasks(t, other *Task) int {
	switch {
	case t.canWait() == other.canWait(), t.Urgency.IsIdle != other.Urgency.IsIdle:
		return cmp.Or(t.Urgency.Compare(other.Urgency), cmp.Compare(t.Kind, other.Kind), cmp.Compare(t.name, other.name))
	case t.canWait():
		return 1
	default:
		return -1
	}
}

// isAboutSame reports whether two Tasks share an image, or would send a user to the same resource.
func (t *Task) isAboutSame(other *Task) bool {
	if len(t.Images) > 0 || len(other.Images) > 0 {
		return other.Images.HasAny(t.Images.UnsortedList()...)
	}
	a, b := t.Finding, other.Finding
	return a.Namespace == b.Namespace && a.Spec.Source.Kind == b.Spec.Source.Kind && a.Spec.Source.Name == b.Spec.Source.Name
}
