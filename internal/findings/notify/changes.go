// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/sinkformat"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// changeSet combines the changes to the same ID in several Findings, so that a large update needs little memory.
type changeSet struct {
	target Target
	byKey  map[changeKey]*sharedChange
}

type changeKey struct {
	// id is the history.Key of the ID.
	id     string
	change sinkformat.NewsChange
	view
	// packages lists the names of the affected packages, separated by idSeparator.
	packages string
}

type sharedChange struct {
	id        sinkformat.NewsID
	workloads []*sinkformat.Workload
	dueTime   time.Time
}

func newChangeSet(t Target) *changeSet {
	return &changeSet{target: t, byKey: map[changeKey]*sharedChange{}}
}

// addChanges adds the changes to a Finding since a position. See changeIn for hasEvent.
func (s *changeSet) addChanges(details Details, told position, hasEvent bool, now time.Time) {
	f := details.Finding
	v := s.target.viewerOf(f, now)
	workload := s.add(details, now, func(item history.Item) sinkformat.NewsChange { return s.target.changeIn(f, v, item, told, hasEvent) })
	if previous, reassigned := ownerChange(f); told.isNew && !reassigned.IsZero() {
		workload.IsReassigned = true
		workload.PreviousOwner = previous
	}
}

// add adds each ID of a Finding for which changeOf returns a change.
func (s *changeSet) add(details Details, now time.Time, changeOf func(history.Item) sinkformat.NewsChange) *sinkformat.Workload {
	t, f := s.target, details.Finding
	workload, v := t.workloadOf(f), t.viewerOf(f, now)
	reported, policies := details.entriesByKey(), t.Policies.For(findings.IdentityOf(f))
	for _, item := range latestItems(f.Spec.History) {
		change := changeOf(item)
		if change == "" {
			continue
		}
		key := changeKey{id: history.Key(item.ID), change: change, view: v.current(item)}
		entries := reported[key.id]
		key.packages = packageNames(entries)
		if s.byKey[key] == nil {
			s.byKey[key] = &sharedChange{id: t.newsID(item, key.view)}
		}
		shared := s.byKey[key]
		shared.workloads = append(shared.workloads, workload)
		for _, entry := range entries {
			shared.id.AddEntry(entry)
		}
		if item.Outcome == "" {
			shared.dueTime = earlier(shared.dueTime, deadline.PeriodForItem(policies, f, item).Due)
		}
	}
	return workload
}

func packageNames(entries []findings.Entry) string {
	names := sets.New[string]()
	for _, entry := range entries {
		names.Insert(findings.TruncateEntry(entry).Package)
	}
	return strings.Join(sets.List(names.Delete("")), idSeparator)
}

func (t Target) newsID(item history.Item, seen view) sinkformat.NewsID {
	id := findings.Clean(item.ID, findings.MaxName)
	return sinkformat.NewsID{ID: id, URL: t.Page.Vulnerability(id), Rank: seen.rank, IsExploited: seen.isExploited, HasFix: seen.hasFix}
}

func (t Target) workloadOf(f *candorv1alpha1.Finding) *sinkformat.Workload {
	w := &sinkformat.Workload{
		UID: f.UID, Resource: t.resourceOf(f), URL: t.Page.Finding(f.Namespace, f.Name),
		IsDeleted: f.Spec.Observed == candorv1alpha1.OutcomeWorkloadGone,
	}
	if f.Spec.Evidence != nil && f.Spec.Observed != candorv1alpha1.OutcomeResolved { // a resolved Finding names the image that was replaced
		w.Image = f.Spec.Evidence.Artifact
	}
	return w
}

func (s *changeSet) ids() []string {
	ids := make([]string, 0, len(s.byKey))
	for key := range s.byKey {
		ids = append(ids, key.id)
	}
	return ids
}

// keep gives each change the name that judge returns, and removes it if that is empty. It returns the Findings that have lost a change.
func (s *changeSet) keep(judge func(changeKey) sinkformat.NewsChange) sets.Set[types.UID] {
	kept, removed := map[changeKey]*sharedChange{}, sets.New[types.UID]()
	for key, shared := range s.byKey {
		key.change = judge(key)
		switch other := kept[key]; {
		case key.change == "":
			for _, w := range shared.workloads {
				removed.Insert(w.UID)
			}
		case other != nil:
			other.workloads = append(other.workloads, shared.workloads...)
			other.dueTime = earlier(other.dueTime, shared.dueTime)
			other.id.Merge(shared.id)
		default:
			kept[key] = shared
		}
	}
	s.byKey = kept
	return removed
}

// lines returns one line for each package and change, the most urgent first.
func (s *changeSet) lines() []sinkformat.NewsLine {
	type lineKey struct {
		change   sinkformat.NewsChange
		packages string
	}
	byLine := map[lineKey][]*sharedChange{}
	for key, shared := range s.byKey {
		line := lineKey{key.change, key.packages}
		if key.change.IsAboutWorkloads() {
			line.packages = ""
		}
		byLine[line] = append(byLine[line], shared)
	}
	var lines []sinkformat.NewsLine
	for key, changes := range byLine {
		line := sinkformat.NewsLine{Change: key.change}
		if key.packages != "" {
			line.Packages = strings.Split(key.packages, idSeparator)
		}
		workloads := sets.New[*sinkformat.Workload]()
		for _, shared := range changes {
			line.IDs = append(line.IDs, shared.id)
			line.DueTime = earlier(line.DueTime, shared.dueTime)
			workloads.Insert(shared.workloads...)
		}
		line.Workloads = workloads.UnsortedList()
		lines = append(lines, line)
	}
	return sinkformat.SortNews(lines)
}

// countAwaitedRescans counts for each new vulnerability the other containers that run one of the affected images.
func countAwaitedRescans(lines []sinkformat.NewsLine, list []*candorv1alpha1.Finding) {
	if len(lines) == 0 {
		return
	}
	running := map[string]int{}
	for _, f := range list {
		if f.Spec.Evidence != nil && verify.IsOpen(f.Status.VerificationOutcome) {
			running[f.Spec.Evidence.Artifact.Digest]++
		}
	}
	for i, line := range lines {
		named := map[string]int{}
		for _, w := range line.Workloads {
			if line.Change == sinkformat.NewsNew && w.Image.Digest != "" && !w.IsDeleted {
				named[w.Image.Digest]++
			}
		}
		for digest, count := range named {
			lines[i].AwaitedRescans += max(running[digest]-count, 0)
		}
	}
}

// splitNews divides the lines between two halves of a message. The second half gets the workloads of its events.
func splitNews(lines []sinkformat.NewsLine, secondEvents []sinkformat.Event) (first, second []sinkformat.NewsLine) {
	uids := sets.New[types.UID]()
	for _, e := range secondEvents {
		uids.Insert(e.UID)
	}
	limited := func(lines []sinkformat.NewsLine, line sinkformat.NewsLine, isSecond bool) []sinkformat.NewsLine {
		line.Workloads = slices.DeleteFunc(slices.Clone(line.Workloads), func(w *sinkformat.Workload) bool { return uids.Has(w.UID) != isSecond })
		if len(line.Workloads) == 0 {
			return lines
		}
		return append(lines, line)
	}
	for _, line := range lines {
		first = limited(first, line, false)
		second = limited(second, line, true)
	}
	return first, second
}
