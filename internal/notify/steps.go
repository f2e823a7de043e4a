// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// maxSteps is the number of steps in a summary, and of pull requests in a digest.
const maxSteps = 3

// todoList collects what the reader of a summary can do: update an image, pass a check, or look at another Finding.
type todoList struct {
	chatPlanner
	// tasks is indexed by the name of an image, a check or a Finding.
	tasks              map[string]*task
	exploited          map[string]sinkformat.NewsID
	exploitedWorkloads []*sinkformat.Workload
}

type task struct {
	name    string
	urgency urgency.Group
	// finding is the most urgent of the task's Findings, and ids holds its most urgent IDs.
	finding *candorv1alpha1.Finding
	ids     []string
}

func newTodoList(c chatPlanner) *todoList {
	return &todoList{chatPlanner: c, tasks: map[string]*task{}, exploited: map[string]sinkformat.NewsID{}}
}

// addIDs adds Findings that have the same IDs.
func (l *todoList) addIDs(alike []*candorv1alpha1.Finding, groups []ratedGroup) {
	groups = slices.DeleteFunc(groups, func(g ratedGroup) bool { return g.Outcome != "" })
	for _, f := range alike {
		l.addExploited(f, groups)
		if isVulnerability(f) {
			l.addImage(f, groups)
		} else {
			l.addChecks(f, groups)
		}
	}
}

func (l *todoList) addExploited(f *candorv1alpha1.Finding, groups []ratedGroup) {
	isAffected := false
	for _, g := range groups {
		if !g.urgency.IsExploited {
			continue
		}
		isAffected = true
		for _, id := range l.ratedIDs(f, g.ids, g.urgency) {
			id.Merge(l.exploited[id.Key])
			l.exploited[id.Key] = id
		}
	}
	if isAffected {
		l.exploitedWorkloads = append(l.exploitedWorkloads, l.workloadOf(f, position{}))
	}
}

// addImage adds the vulnerabilities that have a fix or need a mitigation.
func (l *todoList) addImage(f *candorv1alpha1.Finding, groups []ratedGroup) {
	var worst urgency.Entry
	var ids []string
	for _, g := range groups {
		switch order := g.urgency.Compare(worst); {
		case !g.urgency.IsFixable && !g.urgency.IsExploited:
		case order < 0:
			worst, ids = g.urgency, slices.Clone(g.ids)
		case order == 0:
			ids = append(ids, g.ids...)
		}
	}
	if len(ids) == 0 {
		return
	}
	if f.Spec.Evidence != nil {
		worst.EPSSPercentile = uint8(f.Spec.Evidence.EPSSPercentile)
	}
	l.add(cmp.Or(l.workloadOf(f, position{}).ImageName(), l.resourceOf(f).String()), f, ids, worst)
}

func (l *todoList) addChecks(f *candorv1alpha1.Finding, groups []ratedGroup) {
	for _, g := range groups {
		for i, key := range g.keys {
			l.add(checkPrefix+key, f, g.ids[i:i+1], g.urgency)
		}
	}
}

func (l *todoList) addFinding(f *candorv1alpha1.Finding) {
	l.add(f.Namespace+"/"+f.Name, f, nil, urgency.OfFinding(f, l.now).Worst)
}

func (l *todoList) add(name string, f *candorv1alpha1.Finding, ids []string, worst urgency.Entry) {
	group := urgency.Group{Worst: worst, Entries: max(len(ids), 1), Containers: 1, Since: f.Status.FirstSeenTime.Time}
	t := l.tasks[name]
	if t == nil {
		l.tasks[name] = &task{name: name, urgency: group, finding: f, ids: ids}
		return
	}
	if cmp.Or(worst.Compare(t.urgency.Worst), cmp.Compare(t.urgency.Entries, group.Entries), cmp.Compare(f.Name, t.finding.Name)) < 0 {
		t.finding, t.ids = f, ids
	}
	t.urgency.Merge(group)
}

func (l *todoList) ratedIDs(f *candorv1alpha1.Finding, ids []string, rated urgency.Entry) []sinkformat.NewsID {
	named := make([]sinkformat.NewsID, len(ids))
	for i, id := range ids {
		named[i] = l.newsID(f, id, view{rank: rated.Rank, hasFix: rated.IsFixable, isExploited: rated.IsExploited})
	}
	return named
}

func (l *todoList) exploitedLine() sinkformat.NewsLine {
	slices.SortFunc(l.exploitedWorkloads, sinkformat.CompareWorkloads)
	return sinkformat.NewsLine{IDs: slices.SortedFunc(maps.Values(l.exploited), sinkformat.CompareIDs), Workloads: l.exploitedWorkloads}
}

// firstSteps returns the most urgent tasks.
func (l *todoList) firstSteps() []sinkformat.Step {
	tasks := slices.SortedFunc(maps.Values(l.tasks), func(a, b *task) int { return cmp.Or(a.urgency.Compare(b.urgency), cmp.Compare(a.name, b.name)) })
	var steps []sinkformat.Step
	for _, t := range tasks[:min(len(tasks), maxSteps)] {
		steps = append(steps, l.stepFor(t))
	}
	return steps
}

func (l *todoList) stepFor(t *task) sinkformat.Step {
	f := t.finding
	if len(t.ids) == 0 {
		return sinkformat.Step{Subject: l.resourceOf(f).String(), Action: chatSummaryOf(f), Command: commandFor("why", f)}
	}
	details, isRead := l.readForLine(f)
	step := sinkformat.Step{IDs: l.ratedIDs(f, t.ids, t.urgency.Worst), Findings: t.urgency.Containers}
	reported := details.entriesByKey()
	for i, id := range t.ids {
		for _, entry := range reported[history.Key(id)] {
			step.IDs[i].AddEntry(entry)
			step.IDs[i].Title = titleOf(f, entry)
		}
	}
	slices.SortFunc(step.IDs, sinkformat.CompareIDs)
	if !isVulnerability(f) {
		step.Command = fmt.Sprintf("kubectl describe finding %s -n %s", f.Name, f.Namespace)
		return step
	}
	step.Subject, step.Command = t.name, commandFor("fix", f)
	switch u := l.updateOf(f); {
	case !t.urgency.Worst.IsFixable:
		step.Action = "There is no fix yet, so mitigate the vulnerability."
	case u != nil && u.Status.Proposal != nil:
		step.Action, step.PullRequest = findings.Clean(imageupdate.DescribeWithAdvice(u), maxSummary), readyPullRequest(u)
	case u != nil && slices.ContainsFunc(advisedContainers(u), isContainerOf(f)):
		step.Action = findings.Clean(u.Status.Advice.Message, maxSummary)
	case isRead:
		step.Action = l.describeRebuild(details.Finding)
	}
	return step
}

// describeRebuild names no package, because one upgrade seldom removes all of a step's IDs, and a vendor's image allows none.
func (c chatPlanner) describeRebuild(f *candorv1alpha1.Finding) string {
	fixable := 0
	for _, g := range c.selectedGroups(f) {
		if g.Outcome == "" && g.urgency.IsFixable {
			fixable += len(g.ids)
		}
	}
	action := fmt.Sprintf("Update or rebuild the image. That can remove %d of its vulnerabilities.", fixable)
	if plan := f.Spec.UpgradePlan; plan != nil {
		action += " " + upgrade.DescribeEndOfLife(plan.EndOfLifeOS)
	}
	return findings.Clean(action, maxSummary)
}

func commandFor(command string, f *candorv1alpha1.Finding) string {
	return fmt.Sprintf("kubectl candor %s %s -n %s", command, f.Name, f.Namespace)
}

// updateOf returns the ImageUpdate for f's current image, or nil.
func (c chatPlanner) updateOf(f *candorv1alpha1.Finding) *candorv1alpha1.ImageUpdate {
	for i := range c.Updates {
		u := &c.Updates[i]
		isSameImage := f.Spec.Evidence != nil && f.Spec.Evidence.Artifact.Digest == u.Spec.Image.Digest
		if u.Namespace == f.Namespace && isSameImage && slices.ContainsFunc(u.Spec.Containers, isContainerOf(f)) {
			return u
		}
	}
	return nil
}

func isContainerOf(f *candorv1alpha1.Finding) func(candorv1alpha1.AffectedContainer) bool {
	return func(c candorv1alpha1.AffectedContainer) bool { return c.Finding == f.Name }
}

// readyPullRequest returns the address of u's pull request if that is ready to merge.
func readyPullRequest(u *candorv1alpha1.ImageUpdate) string {
	pr, proposal := u.Status.PullRequest, u.Status.Proposal
	if !pr.IsOpen() || pr.Caveat != "" || proposal == nil || pr.Digest != proposal.Digest {
		return ""
	}
	return pr.URL
}

// waitingPullRequests returns each pull request that is ready to merge, most urgent first.
func (c chatPlanner) waitingPullRequests() []sinkformat.Step {
	var open []*candorv1alpha1.ImageUpdate
	for i := range c.Updates {
		if u := &c.Updates[i]; readyPullRequest(u) != "" && c.selectsProposal(u.Status.Proposal) {
			open = append(open, u)
		}
	}
	slices.SortFunc(open, func(a, b *candorv1alpha1.ImageUpdate) int {
		return cmp.Or(imageupdate.UrgencyOf(a).Compare(imageupdate.UrgencyOf(b)), cmp.Compare(a.UID, b.UID))
	})
	var steps []sinkformat.Step
	listed := sets.New[string]()
	for _, u := range open {
		if address := readyPullRequest(u); !listed.Has(address) {
			listed.Insert(address)
			steps = append(steps, sinkformat.Step{Subject: findings.Clean(imageupdate.DescribeWithAdvice(u), maxSummary), PullRequest: address})
		}
	}
	return steps
}
