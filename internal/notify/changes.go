// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// changeSet turns the changes in a chat sink's Findings into lines, both for dueNews and for the daily message: add collects them, keep
// applies the caller's decision about each, and lines groups them. It combines the same change to an ID in several Findings, so that a
// large update needs little memory. For example, two new HIGH CVEs with a fix in one package are one line with the workloads of both. A
// CVE with another severity, or without a fix, gets another line.
type changeSet struct {
	planner chatPlanner
	byKey   map[changeKey]*sharedChange
}

// changeKey holds all that judgeChange needs to know about a change, so the Findings with equal keys get the same decision.
type changeKey struct {
	// id is the newsKey of the ID.
	id     string
	change sinkformat.NewsChange
	view
	// deployedTime is set if a deployment or a rollback has brought an exploited ID.
	deployedTime time.Time
	// isNewWorkload is true if the Finding is new to the sink, and not because of its owner.
	isNewWorkload bool
	// isDeleted is true if the Finding's workload was deleted.
	isDeleted bool
}

// sharedChange is what a line shows about one changeKey. dueTime is the earliest deadline among the workloads.
type sharedChange struct {
	id        sinkformat.NewsID
	packages  sets.Set[string]
	workloads []*sinkformat.Workload
	dueTime   time.Time
}

func (c *sharedChange) merge(other *sharedChange) {
	c.id.Merge(other.id)
	maps.Copy(c.packages, other.packages)
	c.workloads = append(c.workloads, other.workloads...)
	c.dueTime = findings.Earliest(c.dueTime, other.dueTime)
}

func newChangeSet(c chatPlanner) *changeSet {
	return &changeSet{planner: c, byKey: map[changeKey]*sharedChange{}}
}

// readForLine is like Read, but does without the entries if the reports cannot be read. The line then names no package.
func (c chatPlanner) readForLine(f *candorv1alpha1.Finding) (Details, bool) {
	if details, isRead := c.Read(f); isRead {
		return details, true
	}
	whole, isRead := c.ReadFinding(f)
	return Details{Finding: whole}, isRead
}

// add adds changes to the IDs of a Finding. notified is the sink's position in that Finding.
func (s *changeSet) add(details Details, notified position, changes []itemChange) {
	c, f := s.planner, details.Finding
	workload := c.workloadOf(f, notified)
	v := c.viewerOf(f)
	keyOf := newsKey(f)
	policies := c.Policies.For(findings.IdentityOf(f))
	byID := make(map[string]*sharedChange, len(changes))
	byFixingImage := map[string]*sinkformat.Workload{"": workload}
	for _, changed := range changes {
		item, image := changed.item, changed.fixedBy()
		// A daily message can cover several releases of one workload, so each image that brought a fix needs its own copy.
		if byFixingImage[image] == nil {
			byFixingImage[image] = new(*workload)
			byFixingImage[image].FixedBy = image
		}

		key := changeKey{id: keyOf(item.ID), change: changed.change, view: v.current(item)}
		key.isNewWorkload = notified.isNew && !workload.IsReassigned
		key.exploitHiddenBy, key.isDeleted = v.exploitHiddenBy(item, v.now), workload.IsDeleted
		// After a change of owner, an ID is new only to the sink, and no deployment has brought it.
		isNewInWorkload := item.AppearanceTime().After(notified.time) && !workload.IsReassigned
		if changed.change == sinkformat.NewsNew && isNewInWorkload {
			key.deployedTime = item.DeployedTime.Time
		}
		if s.byKey[key] == nil {
			s.byKey[key] = &sharedChange{id: c.newsID(f, item.ID, key.view), packages: sets.New[string]()}
		}
		shared := s.byKey[key]
		shared.workloads = append(shared.workloads, byFixingImage[image])
		if isOpen := item.Outcome == ""; isOpen {
			shared.dueTime = findings.Earliest(shared.dueTime, deadline.PeriodForItem(policies, f, item).Due)
			shared.id.IsOverdue = isPast(metav1.NewTime(shared.dueTime), c.now)
		}
		byID[key.id] = shared
	}
	for _, entry := range details.Entries {
		if shared := byID[keyOf(entry.ID)]; shared != nil {
			shared.addEntry(f, entry)
		}
	}
}

func (c *sharedChange) addEntry(f *candorv1alpha1.Finding, entry findings.Entry) {
	c.id.AddEntry(entry)
	c.id.Title = cmp.Or(c.id.Title, titleOf(f, entry))
	if name := findings.TruncateEntry(entry).Package; name != "" {
		c.packages.Insert(name)
	}
}

func (c chatPlanner) newsID(f *candorv1alpha1.Finding, id string, seen view) sinkformat.NewsID {
	n := sinkformat.NewsID{ID: findings.Clean(id, findings.MaxName), Key: newsKey(f)(id), IsCheck: !isVulnerability(f)}
	n.Rank, n.IsExploited, n.IsFixable = seen.rank, seen.isExploited || seen.exploitHiddenBy != "", seen.hasFix
	n.IsMissingScan = isMissingScan(f)
	if !n.IsCheck {
		n.URL = cmp.Or(c.Page.Vulnerability(n.ID), findings.AdvisoryURL(n.ID))
	}
	return n
}

func (c chatPlanner) workloadOf(f *candorv1alpha1.Finding, notified position) *sinkformat.Workload {
	w := &sinkformat.Workload{
		UID: f.UID, Resource: c.resourceOf(f), URL: c.Page.Finding(f.Namespace, f.Name),
		Finding: types.NamespacedName{Namespace: f.Namespace, Name: f.Name}, IsDeleted: f.Spec.Observed == candorv1alpha1.OutcomeWorkloadGone,
	}
	if f.Spec.Evidence != nil && f.Spec.Observed != candorv1alpha1.OutcomeResolved { // a resolved Finding names the image that was replaced
		w.Image = f.Spec.Evidence.Artifact
	}
	if previous, reassigned := ownerChange(f); notified.isNew && !reassigned.IsZero() {
		w.IsReassigned = true
		w.PreviousOwner = previous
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

// keep gives each change the name that judge returns, and removes it if that is empty. It then merges the changes that a line need not
// distinguish, and returns the Findings that have lost a change. dueNews leaves those to the daily message.
func (s *changeSet) keep(judge func(changeKey) sinkformat.NewsChange) sets.Set[types.UID] {
	kept, removed := map[changeKey]*sharedChange{}, sets.New[types.UID]()
	for key, shared := range s.byKey {
		judged := changeKey{id: key.id, change: judge(key)}
		// A line about open IDs states their severity, fix and Suppression, which must be true for each of its workloads.
		if judged.change.IsAboutOpenIDs() {
			judged.view = view{rank: key.rank, hasFix: key.hasFix, exploitHiddenBy: key.exploitHiddenBy}
		}
		switch other := kept[judged]; {
		case judged.change == "":
			for _, w := range shared.workloads {
				removed.Insert(w.UID)
			}
		case other != nil:
			other.merge(shared)
		default:
			kept[judged] = shared
		}
	}
	s.byKey = kept
	return removed
}

// lineKey is what all IDs and workloads in a line have in common.
type lineKey struct {
	change sinkformat.NewsChange
	// subject is a package, or a check.
	subject, suppression string
	rank                 findings.Rank
	hasFix, isCheck      bool
}

func lineOf(key changeKey, shared *sharedChange) lineKey {
	line := lineKey{change: key.change, suppression: key.exploitHiddenBy, rank: shared.id.Rank, hasFix: key.hasFix, isCheck: shared.id.IsCheck}
	switch {
	case key.change.IsAboutWorkloads():
		// One line lists all added workloads, and one all deleted ones, whatever their IDs.
		return lineKey{change: key.change}
	case shared.id.IsMissingScan:
		// Each cause of a missing scan has its own line, even when it has ended.
		line.subject = key.id
	case !key.change.IsAboutOpenIDs():
		// No report has a fixed ID, so its package is unknown. The fixes of one severity share a line, and checks have their own.
	case shared.id.IsCheck:
		line.subject = key.id
	case len(shared.packages) > 0:
		line.subject = slices.MinFunc(shared.packages.UnsortedList(), comparePackages)
	}
	return line
}

// lines returns one line for each lineKey, the most urgent first.
func (s *changeSet) lines() []sinkformat.NewsLine {
	// This removes no change, but merges those that were added since the last call to keep.
	s.keep(func(key changeKey) sinkformat.NewsChange { return key.change })
	byLine := map[lineKey][]*sharedChange{}
	for key, shared := range s.byKey {
		line := lineOf(key, shared)
		byLine[line] = append(byLine[line], shared)
	}
	var lines []sinkformat.NewsLine
	for key, changes := range byLine {
		line := sinkformat.NewsLine{Change: key.change, Suppression: key.suppression}
		packages, workloads := sets.New[string](), sets.New[*sinkformat.Workload]()
		for _, shared := range changes {
			line.AddID(shared.id, shared.workloads)
			line.DueTime = findings.Earliest(line.DueTime, shared.dueTime)
			maps.Copy(packages, shared.packages)
			workloads.Insert(shared.workloads...)
		}
		line.Packages = slices.SortedFunc(maps.Keys(packages), comparePackages)
		line.Workloads = workloads.UnsortedList()
		lines = append(lines, line)
	}
	return sinkformat.SortNews(lines)
}

// comparePackages puts the shortest name first, because a line is named after it: libc6 stands for libc6-dev and libc-bin.
func comparePackages(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }

// countAwaitedRescans counts for each line about new vulnerabilities the other open Findings for one of the affected images. It assumes
// that the scanner has not reached their containers yet. They will get no message of their own when it does.
func countAwaitedRescans(lines []sinkformat.NewsLine, list []*candorv1alpha1.Finding) {
	if len(lines) == 0 {
		return
	}
	running := map[string]int{}
	for _, f := range list {
		if f.Spec.Evidence != nil && isVulnerability(f) && verify.IsOpen(f.Status.VerificationOutcome) {
			running[f.Spec.Evidence.Artifact.Digest]++
		}
	}
	for i, line := range lines {
		named := map[string]int{}
		for _, w := range line.Workloads {
			if line.Change == sinkformat.NewsNew && !line.HasMoreWorkloads && w.Image.Digest != "" && !w.IsDeleted {
				named[w.Image.Digest]++
			}
		}
		for digest, count := range named {
			lines[i].AwaitedRescans += max(running[digest]-count, 0)
		}
	}
}
