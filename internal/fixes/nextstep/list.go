// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"cmp"
	"iter"
	"maps"
	"path"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/urgency"
)

// List collects Tasks. The zero value is an empty list.
type List struct {
	// IsIdle is optional, and reports whether a Finding's workload has no Pods.
	IsIdle func(*candorv1alpha1.Finding) bool

	tasks map[taskKey]*Task
}

type taskKey struct {
	kind Kind
	name string
}

// KindFor returns the work that removes a vulnerability. The boolean is false if a user can do nothing. u can be nil.
func (u *Update) KindFor(id string, e urgency.Entry) (Kind, bool) {
	switch {
	case u.isRemedyFor(id, e):
		return TakeStep, true
	case e.IsFixable:
		return Rebuild, true
	default:
		return Mitigate, e.IsExploited
	}
}

// AddVulnerabilities adds the open vulnerabilities of a container, and returns its Tasks. u can be nil.
func (l *List) AddVulnerabilities(f *candorv1alpha1.Finding, u *Update, open iter.Seq2[string, urgency.Entry]) map[Kind]*Task {
	var parts [Mitigate + 1]Lead
	for id, e := range open {
		if kind, hasWork := u.KindFor(id, e); hasWork {
			parts[kind].add(id, e)
		}
	}
	// An update comes before the rebuild for equally urgent vulnerabilities, even if it removes fewer.
	if update, rest := &parts[TakeStep].urgency, parts[Rebuild].urgency; update.Worst.Compare(rest.Worst) == 0 {
		update.Entries += rest.Entries
	}
	tasks, image := map[Kind]*Task{}, imageOf(f)
	for i, part := range parts {
		if part.Total == 0 {
			continue
		}
		part.Finding, part.Update = f, u
		part.urgency.Worst.EPSSPercentile = uint8(evidenceOf(f).EPSSPercentile)
		key := taskKey{Kind(i), image}
		if key.kind == TakeStep {
			key.name = u.identify(image)
		}
		tasks[key.kind] = l.add(key, part)
		tasks[key.kind].Images.Insert(image)
	}
	return tasks
}

func imageOf(f *candorv1alpha1.Finding) string {
	image := evidenceOf(f).Artifact
	if image.Repository == "" {
		return f.Namespace + "/" + f.Name
	}
	return path.Join(image.Registry, image.Repository) + ":" + cmp.Or(image.Tag, image.Digest)
}

// identify returns the same text for all Updates that one action completes.
func (u *Update) identify(image string) string {
	switch c := u.Candidate; {
	case u.PullRequest != "":
		return join(u.PullRequest, string(u.State))
	case u.advice == candorv1alpha1.AdviceUpdateAddOn: // one upgrade of the cluster brings all of them
		return string(u.advice)
	case c == nil:
		return join(image, u.Message)
	case c.Chart != nil:
		return join(u.Resource.Namespace, c.Chart.Release, c.Version())
	default:
		return join(image, c.Version(), string(u.State), u.Message)
	}
}

// AddChecks adds the checks that a resource fails.
func (l *List) AddChecks(f *candorv1alpha1.Finding, failed iter.Seq2[string, urgency.Entry]) {
	for id, e := range failed {
		part := Lead{Finding: f}
		part.add(id, e)
		l.add(taskKey{PassCheck, history.Key(id)}, part)
	}
}

// AddFinding adds an open Finding that is about neither vulnerabilities nor checks.
func (l *List) AddFinding(f *candorv1alpha1.Finding, now time.Time) {
	part := Lead{Finding: f}
	part.urgency.Add(urgency.OfFinding(f, now).Worst)
	l.add(taskKey{Inspect, f.Namespace + "/" + f.Name}, part)
}

func (l *List) add(key taskKey, part Lead) *Task {
	if l.tasks == nil {
		l.tasks = map[taskKey]*Task{}
	}
	part.urgency.Containers, part.urgency.Since = 1, part.Finding.Status.FirstSeenTime.Time
	part.urgency.IsIdle = l.IsIdle != nil && l.IsIdle(part.Finding)
	t := l.tasks[key]
	if t == nil {
		t = &Task{Kind: key.kind, Lead: part, Images: sets.New[string](), name: key.name}
		l.tasks[key] = t
	}
	if part.compare(t.Lead) < 0 {
		t.Lead = part
	}
	t.Urgency.Merge(part.urgency)
	t.Findings = append(t.Findings, part.Finding)
	return t
}

// All returns the Tasks, most urgent first. Those that end without a user come last.
func (l *List) All() []*Task { return slices.SortedFunc(maps.Values(l.tasks), CompareTasks) }

// First returns up to n Tasks for a short plan, which has one Task for each image or resource. Operators' roles fail many critical checks
// by design, so checks get all places only if there is nothing else to do. The images that have the same Cause share a Task.
func (l *List) First(n int) []*Task {
	var plan []*Task
	isNoCheck := func(t *Task) bool { return t.Kind != PassCheck }
	for _, t := range l.All() {
		switch shared := slices.IndexFunc(plan, t.hasSameCause); {
		case slices.ContainsFunc(plan, t.isAboutSame):
		case shared >= 0:
			plan[shared] = plan[shared].with(t)
		case len(plan) < n:
			plan = append(plan, t)
		case n < 2 || slices.ContainsFunc(plan, isNoCheck):
		case isNoCheck(t):
			plan[n-1] = t
		}
	}
	return plan
}
