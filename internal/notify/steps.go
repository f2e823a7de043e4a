// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// maxSteps is the number of steps in a summary or a digest.
const maxSteps = 3

// describeTasks returns the steps of a summary or a digest.
func (c chatPlanner) describeTasks(tasks []*nextstep.Task) []sinkformat.Todo {
	var steps []sinkformat.Todo
	for _, t := range tasks {
		step := sinkformat.Todo{Task: t, Update: t.Step(), Workload: c.workloadOf(t.Finding, position{})}
		if t.Kind == nextstep.Inspect {
			step.Note = chatSummaryOf(t.Finding)
		} else {
			c.addIDs(&step)
		}
		steps = append(steps, step)
	}
	return steps
}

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

// AddAdvice adds the advice of the ImageUpdates without a proposal to the messages that have news about their Findings. Such an image gets
// no message of its own, and no message waits for its advice.
func AddAdvice(messages []Message, updates []candorv1alpha1.ImageUpdate, list []*candorv1alpha1.Finding) {
	if !slices.ContainsFunc(messages, func(m Message) bool { return len(m.News) > 0 }) {
		return
	}
	index, advice := nextstep.NewIndex(updates, time.Time{}), map[types.UID]nextstep.Sentences{}
	for _, f := range list {
		advice[f.UID] = index.For(f).AdviceFor(f)
	}
	for i := range messages {
		messages[i].Advice = advice
	}
}

// selectsRollout takes the severity from the running image if there is no offer, as during a chart's upgrade.
func (c chatPlanner) selectsRollout(u *candorv1alpha1.ImageUpdate) bool {
	if offer := imageupdate.WithLinkedOffer(u).Status.Offer(); offer != nil {
		return c.selectsProposal(offer)
	}
	return imageupdate.ScanUrgency(u).Worst.Rank >= findings.RankOf(string(c.Sink.MinSeverity))
}

// addUndeployed adds the merged fixes to a digest that are not deployed without a person. A rollout that is in progress needs no one.
func (c chatPlanner) addUndeployed(m *Message) {
	var undeployed []nextstep.Step
	for i := range c.Updates {
		u := &c.Updates[i]
		step := nextstep.Of(u)
		if step.RolloutKey() != "" && u.Status.State != candorv1alpha1.UpdateObsolete && c.selectsRollout(u) {
			undeployed = append(undeployed, step)
		}
	}
	slices.SortFunc(undeployed, func(a, b nextstep.Step) int {
		return cmp.Or(cmp.Compare(a.RolloutKey(), b.RolloutKey()), cmp.Compare(a.Summary, b.Summary))
	})
	undeployed = slices.CompactFunc(undeployed, func(a, b nextstep.Step) bool { return a.RolloutKey() == b.RolloutKey() })
	m.Overview.Undeployed = len(undeployed)
	for _, step := range undeployed[:min(len(undeployed), maxSteps)] {
		isListed := func(s sinkformat.Todo) bool { return s.Update != nil && s.Update.RolloutKey() == step.RolloutKey() }
		if !slices.ContainsFunc(m.Steps, isListed) {
			m.Steps = append(m.Steps, sinkformat.Todo{Update: &step})
		}
	}
}

// addWarnings adds the pull requests of other tools whose version is rejected to a digest, unless one of its steps names them. A warning
// can be about an image without any proposal or Finding, and then has no other message.
func (c chatPlanner) addWarnings(m *Message) {
	byURL := map[string]nextstep.OtherPullRequest{}
	for i := range c.Updates {
		for _, other := range nextstep.Of(&c.Updates[i]).Others {
			if other.IsRejected() {
				byURL[other.URL] = other
			}
		}
	}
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
