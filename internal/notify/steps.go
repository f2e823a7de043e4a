// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// This file selects the steps that chat shows. A summary has the most urgent tasks. setProgress in overview.go fills a digest in this
// order: the most urgent task, up to maxLinks changed steps and fixes for new exploits (addDigestSteps), waiting steps if there are still
// fewer than maxSteps (addPullRequests), and up to maxSteps undeployed fixes (addUndeployed). It can then skip the whole digest.

// maxSteps is the maximum number of steps in a summary. A digest can have more.
const maxSteps = 3

// describeTasks returns the steps of a summary or a digest.
func (c chatPlanner) describeTasks(tasks []*nextstep.Task) []sinkformat.Todo {
	var steps []sinkformat.Todo
	for _, t := range tasks {
		step := sinkformat.Todo{Task: t, Update: t.Step(), Workload: c.workloadOf(t.Finding, position{})}
		if t.Kind == nextstep.Inspect { // Candor knows no remedy, so the Finding's summary describes the task
			step.Note = chatSummaryOf(t.Finding)
		} else {
			c.addIDs(&step)
		}
		steps = append(steps, step)
	}
	return steps
}

// addIDs adds the task's IDs to a step. If the reports cannot be read, the IDs only lack their packages and titles.
func (c chatPlanner) addIDs(step *sinkformat.Todo) {
	f := step.Task.Finding
	details, _ := c.readForLine(f)
	reported := details.entriesByKey()
	for _, id := range step.Task.IDs {
		named := c.ratedID(f, id, step.Task.Urgency.Worst)
		for _, entry := range reported[history.Key(id)] {
			named.AddEntry(entry)
			named.Title = titleOf(f, entry)
		}
		step.IDs = append(step.IDs, named)
	}
	slices.SortFunc(step.IDs, sinkformat.CompareIDs)
	step.Note = step.Task.DescribeEndOfLife()
}

func (c chatPlanner) ratedID(f *candorv1alpha1.Finding, id string, rated urgency.Entry) sinkformat.NewsID {
	return c.newsID(f, id, view{rank: rated.Rank, hasFix: rated.IsFixable, isExploited: rated.IsExploited})
}

// AddAdvice adds the advice of the ImageUpdates to the chat messages that have lines about their Findings. An image without an offer gets
// no message of its own, and no message waits for its advice. For an image with an offer, the advice is mostly about a later release. A
// message about a deadline also gets the pull requests that would meet it. The controller calls AddAdvice after Target.Plan.
func AddAdvice(messages []Message, updates []candorv1alpha1.ImageUpdate, list []*candorv1alpha1.Finding) {
	if !slices.ContainsFunc(messages, func(m Message) bool { return len(m.News) > 0 }) {
		return
	}
	index, advice := nextstep.NewIndex(updates, time.Time{}), map[types.UID]nextstep.Sentences{}
	ready := map[types.UID]*nextstep.Update{}
	for _, f := range list {
		u := index.For(f)
		advice[f.UID] = u.AdviceFor(f)
		if u != nil && u.State == nextstep.Ready {
			ready[f.UID] = u
		}
	}

	for i := range messages {
		messages[i].Advice = advice
		messages[i].ReadySteps = findReadySteps(messages[i].News, ready)
	}
}

// findReadySteps returns those of the ready pull requests that remove an ID whose deadline is news. Both maps are by the Finding's UID.
func findReadySteps(lines []sinkformat.NewsLine, ready map[types.UID]*nextstep.Update) map[types.UID]*nextstep.Step {
	steps := map[types.UID]*nextstep.Step{}
	for _, line := range lines {
		if !line.Change.IsAboutDeadline() {
			continue
		}

		for _, w := range line.Workloads {
			u := ready[w.UID]
			isRemoved := func(id sinkformat.NewsID) bool {
				kind, _ := u.KindFor(id.ID, id.Entry)
				return kind == nextstep.TakeStep
			}
			if u != nil && slices.ContainsFunc(line.IDs, isRemoved) {
				steps[w.UID] = &u.Step
			}
		}
	}
	return steps
}

// firstUpdateOf returns the ImageUpdate of the first step, or nil.
func firstUpdateOf(steps []sinkformat.Todo) *candorv1alpha1.ImageUpdate {
	if len(steps) == 0 || steps[0].Update == nil {
		return nil
	}
	return steps[0].Task.Update.Resource
}

// addDigestSteps adds the steps that have changed, and then the fixes for new exploits, which are repeated daily. It reports whether any
// step has changed.
func (c chatPlanner) addDigestSteps(m *Message, followUps []followUp) bool {
	// A step without a record counts as changed, unless the last digest is from a version that stored no records.
	changed := listChanged(followUps, parseStepRecords(c.status.NotifiedSteps), !c.predatesReminders())
	if c.predatesReminders() { // Earlier versions listed the first step every day, even if it was an ending.
		changed = slices.DeleteFunc(changed, func(f followUp) bool { return slices.ContainsFunc(m.Steps, f.todo.IsSame) })
	}

	limit := len(m.Steps) + maxLinks
	postponed := m.addFollowUps(changed, limit)
	m.PostponedSteps = len(postponed)

	urgent := slices.DeleteFunc(slices.Clone(followUps), func(f followUp) bool { return !f.isUrgent })
	m.addFollowUps(urgent, max(limit, len(m.Steps)+1)) // Routine changes must not displace the reminder of a new exploit.

	m.liveSubjects = c.listSubjects()
	for _, f := range followUps { // A step that did not fit keeps its old record, so that it is still a change in the next digest.
		if !f.isAlarm && !slices.ContainsFunc(postponed, func(other followUp) bool { return other.subject == f.subject }) {
			m.stepRecords = append(m.stepRecords, f.stepRecord)
		}
	}
	return len(changed) > 0
}

// addPullRequests counts the open pull requests in a digest. It fills the remaining places with those that are ready, and then with the
// other steps that wait for a person.
func (c chatPlanner) addPullRequests(m *Message, ready []*nextstep.Update, followUps []followUp) {
	var waiting []sinkformat.Todo
	for _, u := range ready {
		waiting = append(waiting, sinkformat.Todo{Update: &u.Step})
	}

	stuck := sets.New[string]()
	for _, f := range followUps {
		if !f.awaitsPerson {
			continue
		}

		waiting = append(waiting, f.todo)
		if step := f.todo.Update; step.State == nextstep.NeedsPerson && step.PullRequest != "" {
			stuck.Insert(step.PullRequest)
		}
	}
	m.Overview.PullRequests = len(ready)
	m.Overview.StuckPullRequests = len(stuck)

	for _, step := range waiting {
		if len(m.Steps) < maxSteps && !slices.ContainsFunc(m.Steps, step.IsSame) {
			m.Steps = append(m.Steps, step)
		}
	}
}

// addUndeployed adds to a digest the merged fixes that a person must deploy. A step has a RolloutKey only in that case, and the steps that
// one action deploys have the same key, so they count once. An update with an alarm counts as failed instead, because it was deployed.
func (c chatPlanner) addUndeployed(m *Message) {
	var failed, undeployed []nextstep.Step
	for i := range c.Updates {
		u := &c.Updates[i]
		step := nextstep.Of(u)
		switch {
		case u.Status.State == candorv1alpha1.UpdateObsolete, !c.selectsUpdate(u):
			// The update is not for this digest.
		case step.Alarm != nil:
			failed = append(failed, step)
		case step.RolloutKey() != "":
			undeployed = append(undeployed, step)
		}
	}
	slices.SortFunc(undeployed, func(a, b nextstep.Step) int {
		return cmp.Or(cmp.Compare(a.RolloutKey(), b.RolloutKey()), cmp.Compare(a.Summary, b.Summary))
	})
	undeployed = slices.CompactFunc(undeployed, func(a, b nextstep.Step) bool { return a.RolloutKey() == b.RolloutKey() })
	m.Overview.Failed, m.Overview.Undeployed = len(failed), len(undeployed)

	slices.SortFunc(failed, func(a, b nextstep.Step) int {
		return cmp.Or(a.Alarm.StartTime.Compare(b.Alarm.StartTime.Time), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Summary, b.Summary))
	})
	steps := slices.Concat(failed, undeployed)
	for _, step := range steps[:min(len(steps), maxSteps)] {
		if todo := (sinkformat.Todo{Update: &step}); !slices.ContainsFunc(m.Steps, todo.IsSame) {
			m.Steps = append(m.Steps, todo)
		}
	}
}

// mergeOverlap is how much older than the last digest a merge can be, if it had not reached the cache by then.
const mergeOverlap = 10 * time.Minute

// addMerges adds to a digest Candor's own merges since the last one, and counts the pull requests that are left to Candor. The sink's minimum
// severity does not apply, because a deployed update no longer shows what it has removed.
func (c chatPlanner) addMerges(m *Message) {
	received := parseStepRecords(c.status.NotifiedSteps)
	for _, merged := range nextstep.ListMerges(c.Updates) {
		record := stepRecord{hash(merged.URL)[:subjectLength], stateMerged}
		if merged.Time.After(c.status.LastDigestTime.Add(-mergeOverlap)) && received.stateOf(record.subject) == "" {
			m.Overview.Merges = append(m.Overview.Merges, merged)
		}

		// The next digest's period overlaps this one, and must not repeat the merge. That digest removes the record.
		if merged.Time.After(c.now.Add(-mergeOverlap - time.Second)) {
			m.stepRecords = slices.Insert(m.stepRecords, 0, record)
		}
	}

	automatic := sets.New[string]()
	for i := range c.Updates {
		if pr := c.Updates[i].Status.PullRequest; pr.IsOpen() && pr.MergePlan.IsByCandor() && nextstep.Of(&c.Updates[i]).IsLeftToCandor() {
			automatic.Insert(pr.URL)
		}
	}
	m.Overview.AutomaticPullRequests = len(automatic)
}

// listRejectedPullRequests returns the pull requests of other tools whose version is rejected, by URL. The sink's minimum
// severity does not apply.
func (c chatPlanner) listRejectedPullRequests() map[string]nextstep.OtherPullRequest {
	byURL := map[string]nextstep.OtherPullRequest{}
	for i := range c.Updates {
		for _, other := range nextstep.Of(&c.Updates[i]).Others {
			if other.IsRejected() {
				byURL[other.URL] = other
			}
		}
	}
	return byURL
}

// addWarnings adds the rejected pull requests to a digest, unless one of its steps names them. A warning can be about an image without any
// proposal or Finding, and then has no other message.
func (m *Message) addWarnings(rejected map[string]nextstep.OtherPullRequest) {
	byURL := maps.Clone(rejected)
	for _, step := range m.Steps {
		if step.Update == nil {
			continue
		}
		for _, other := range step.Update.Others {
			if other.IsWarning {
				delete(byURL, other.URL)
			}
		}
	}
	for _, url := range slices.Sorted(maps.Keys(byURL)) {
		m.Overview.Warnings = append(m.Overview.Warnings, byURL[url])
	}
}
