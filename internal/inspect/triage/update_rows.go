// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/urgency"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

// UpdateRow is an image or a chart in the list of updates.
type UpdateRow struct {
	// Either Image or Chart is set. Neither includes the version.
	Image          string `json:"image,omitempty"`
	Chart          string `json:"chart,omitempty"`
	CurrentVersion string `json:"currentVersion,omitempty"`
	// Version and the three sets describe the Candidate, if there is one. For a tag that was pushed again, Version ends with the digest.
	Version   string                           `json:"version,omitempty"`
	Removed   *candorv1alpha1.VulnerabilitySet `json:"removed,omitempty"`
	Added     *candorv1alpha1.VulnerabilitySet `json:"added,omitempty"`
	Remaining *candorv1alpha1.VulnerabilitySet `json:"remaining,omitempty"`
	// UpdateType is set together with Version.
	UpdateType imageupdate.UpdateType `json:"updateType,omitempty"`
	// IsNew is true if the Candidate is younger than the minimum age, and does not wait because it removes an exploited vulnerability.
	IsNew bool `json:"new,omitempty"`
	// ImageSeverity is that of the most severe Finding. Tables show it, so that they agree with the list of Findings.
	ImageSeverity string `json:"imageSeverity"`
	// Severity, IsExploited and IsOverdue describe the most urgent vulnerability that the update is for.
	Severity    string `json:"severity"`
	IsExploited bool   `json:"exploited,omitempty"`
	IsOverdue   bool   `json:"overdue,omitempty"`
	// These five fields are set only if the pull request is ready. The state applies to that commit, base branch and title, until that time.
	// IsVerified is true if a rendering has shown the effect of the edit.
	Commit           string    `json:"commit,omitempty"`
	Base             string    `json:"base,omitempty"`
	PullRequestTitle string    `json:"title,omitempty"`
	ReadyUntil       time.Time `json:"readyUntil,omitzero"`
	IsVerified       bool      `json:"verified,omitempty"`
	// IsDown is true if a workload has no working Pod since its update.
	IsDown bool `json:"down,omitempty"`
	nextstep.Step
	// ImageUpdates holds NAMESPACE/NAME, and Workloads holds NAMESPACE/KIND/NAME. All four lists are sorted.
	Namespaces   []string `json:"namespaces"`
	ImageUpdates []string `json:"imageUpdates"`
	Workloads    []string `json:"workloads"`
	Owners       []string `json:"owners,omitempty"`
	// ChangesOtherEnvironments is true if the pull request edits a file that other environments can use, or if Candor has not checked that.
	ChangesOtherEnvironments bool `json:"otherEnvironments,omitempty"`

	Findings []*candorv1alpha1.Finding `json:"-"`
	Urgency  urgency.Group             `json:"-"`

	// task is the first Task for the Findings, which can be for a vulnerability that the update leaves. It is nil if there is none.
	task *nextstep.Task
}

// NewUpdateRow describes one ImageUpdate with its step, without its Findings and its urgency.
func NewUpdateRow(u *candorv1alpha1.ImageUpdate, step nextstep.Step) *UpdateRow {
	row := &UpdateRow{Step: step, IsDown: step.Alarm != nil && step.Alarm.Down}
	if nextstep.HasPullRequest(u) {
		row.ChangesOtherEnvironments = ptr.Deref(u.Status.PullRequest.OtherEnvironments, true)
	}
	if row.State == nextstep.Ready {
		pr := u.Status.PullRequest
		row.Commit = judgment.JudgedCommit(pr)
		row.Base = pr.JudgedBranch
		row.PullRequestTitle = pr.Title
		row.ReadyUntil = judgment.ReadRecorded(u).ReadyUntil()
		row.IsVerified = pr.Verified
	}

	image, proposal := u.Spec.Image, row.Candidate
	if chart := chartOf(u, row.Step); chart != nil {
		row.Chart, row.CurrentVersion = chart.Name, chart.CurrentVersion
	} else {
		row.Image = formatImage(candorv1alpha1.Artifact{Registry: image.Registry, Repository: image.Repository})
		row.CurrentVersion = cmp.Or(image.Tag, image.Digest)
	}
	if proposal == nil {
		return row
	}
	row.Version, row.Removed, row.Added, row.Remaining = proposal.Version(), proposal.Removed, proposal.Added, proposal.Remaining
	row.UpdateType = imageupdate.TypeOf(u, proposal)
	row.IsNew = imageupdate.IsProposedEarly(proposal)
	// The tag was pushed again, so only the digest tells the versions apart.
	if row.Version == row.CurrentVersion {
		row.Version += "@" + proposal.Digest
	}
	return row
}

// chartOf returns the chart that a row is about, or nil if the row is about an image. Advice, such as to rebuild, is about one image. So if
// there is advice and no version for the whole Helm release, each of the release's images has a row of its own.
func chartOf(u *candorv1alpha1.ImageUpdate, step nextstep.Step) *candorv1alpha1.ChartUpdate {
	switch {
	case step.Candidate != nil:
		return step.Candidate.Chart
	case step.IsAdvice(), step.HasInterimAdvice():
		return nil
	default:
		return imageupdate.ReleaseOf(u)
	}
}

// ListUpdates returns the rows for the ImageUpdates that name one of the selected Findings and are not obsolete, with or without a better
// version. The images of a chart's release share a row, with the exceptions in chartOf. So do the namespaces that run an image, unless
// their updateKeys differ. A row's position follows the first Task of its Findings, not the row's own Severity (CompareUpdates).
//
// witnesses has the ImageUpdates in which a failure elsewhere is traced, if the reader may see more than updates.
func ListUpdates(updates []candorv1alpha1.ImageUpdate, selected []*candorv1alpha1.Finding, now time.Time, witnesses ...candorv1alpha1.ImageUpdate) []*UpdateRow {
	if len(witnesses) == 0 {
		witnesses = updates
	}
	traced := func(u *candorv1alpha1.ImageUpdate) nextstep.Step {
		return nextstep.At(u, now).WithNeighbors(updates).WithWitness(u, witnesses)
	}
	return listUpdates(updates, selected, traced, now)
}

func listUpdates(
	updates []candorv1alpha1.ImageUpdate, selected []*candorv1alpha1.Finding, stepOf func(*candorv1alpha1.ImageUpdate) nextstep.Step, now time.Time,
) []*UpdateRow {
	byName := make(map[types.NamespacedName]*candorv1alpha1.Finding, len(selected))
	for _, f := range selected {
		byName[types.NamespacedName{Namespace: f.Namespace, Name: f.Name}] = f
	}
	var rows []*UpdateRow
	byKey := map[updateKey]*UpdateRow{}
	for _, u := range sortManagingFirst(updates) {
		var own []*candorv1alpha1.Finding
		for _, c := range listContainers(u) {
			if f := byName[types.NamespacedName{Namespace: u.Namespace, Name: c.Finding}]; f != nil {
				own = append(own, f)
			}
		}
		if len(own) == 0 || u.Status.State == candorv1alpha1.UpdateObsolete {
			continue
		}
		row := NewUpdateRow(u, stepOf(u))
		key := row.key(u)
		if byKey[key] == nil {
			byKey[key] = row
			rows = append(rows, row)
		}
		byKey[key].add(u, own, now)
		byKey[key].ChangesOtherEnvironments = byKey[key].ChangesOtherEnvironments || row.ChangesOtherEnvironments
	}
	if len(rows) > 0 {
		assignTasks(rows, nextstep.NewIndex(updates, now), selected, now)
	}
	slices.SortFunc(rows, CompareUpdates)
	return rows
}

// listContainers also returns the containers that have lost the vulnerable image, but have a problem with the new one.
func listContainers(u *candorv1alpha1.ImageUpdate) []candorv1alpha1.AffectedContainer {
	containers := slices.Clip(u.Spec.Containers)
	for _, r := range rollout.ListProblems(u) {
		if !slices.Contains(containers, r.Container) {
			containers = append(containers, r.Container)
		}
	}
	return containers
}

// sortManagingFirst puts the ImageUpdates with an alarm first, and then those with an open pull request. The first ImageUpdate of a Helm
// release provides the step of its row, and only one of them manages the release's pull request.
func sortManagingFirst(updates []candorv1alpha1.ImageUpdate) []*candorv1alpha1.ImageUpdate {
	sorted := make([]*candorv1alpha1.ImageUpdate, len(updates))
	for i := range updates {
		sorted[i] = &updates[i]
	}
	slices.SortFunc(sorted, func(a, b *candorv1alpha1.ImageUpdate) int {
		return cmp.Or(
			trueFirst(rollout.FindAlarm(a) != nil, rollout.FindAlarm(b) != nil),
			trueFirst(a.Status.PullRequest.IsOpen(), b.Status.PullRequest.IsOpen()), cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return sorted
}

// updateKey is equal for the ImageUpdates that share a row.
type updateKey struct {
	subject, from, to    string
	state                nextstep.State
	message, pullRequest string
	waitUntil            time.Time
	// The other fields differ if the namespaces have other policies or Suppressions.
	removed, added candorv1alpha1.SeverityCounts
	isNew          bool
	isVerified     bool
}

func (r *UpdateRow) key(u *candorv1alpha1.ImageUpdate) updateKey {
	if chart := chartOf(u, r.Step); chart != nil {
		return updateKey{subject: u.Namespace + " " + chart.Release, to: r.Version}
	}
	key := updateKey{subject: r.Image, from: r.CurrentVersion, to: r.Version, state: r.State, pullRequest: r.PullRequest}
	key.message = r.Key()
	if r.Removed != nil {
		key.removed = r.Removed.BySeverity
	}
	if r.Added != nil {
		key.added = r.Added.BySeverity
	}
	key.waitUntil, key.isNew = r.WaitUntil, r.IsNew
	key.isVerified = r.IsVerified
	return key
}

func (r *UpdateRow) add(u *candorv1alpha1.ImageUpdate, own []*candorv1alpha1.Finding, now time.Time) {
	r.Namespaces = AddName(r.Namespaces, u.Namespace)
	r.ImageUpdates = AddName(r.ImageUpdates, u.Namespace+"/"+u.Name)
	r.Findings = append(r.Findings, own...)
	for _, f := range own {
		r.Workloads = AddName(r.Workloads, f.Namespace+"/"+f.Spec.Source.Kind+"/"+f.Spec.Source.Name)
		r.Owners = AddName(r.Owners, f.Owner())
	}

	// An update is as urgent as the vulnerabilities that it is for. If it is for none, the row is as urgent as its Findings.
	if fixable := imageupdate.UrgencyOf(u); fixable.Entries > 0 {
		r.Urgency.Merge(fixable)
	} else {
		for _, f := range own {
			r.Urgency.Merge(urgency.OfFinding(f, now))
		}
	}
	worst := r.Urgency.Worst
	r.ImageSeverity = cmp.Or(highestRank(r.Findings), worst.Rank).String() // a new Finding has no status yet
	r.Severity = worst.Rank.String()
	r.IsExploited = worst.IsExploited
	r.IsOverdue = worst.IsOverdue
}

// CompareUpdates puts the alarms first, and then follows the order of the rows' Tasks, which is by urgency. However, an update that continues
// without a user comes after the other Tasks, unless it is for an exploited vulnerability. Tasks without Pods follow, and rows without a
// Task come last.
func CompareUpdates(a, b *UpdateRow) int {
	if a.Alarm != nil && b.Alarm != nil {
		return rollout.CompareAlarms(*a.Alarm, *b.Alarm)
	}

	byTask := trueFirst(a.task != nil, b.task != nil)
	if a.task != nil && b.task != nil {
		byTask = nextstep.CompareTasks(a.task, b.task)
	}
	return cmp.Or(trueFirst(a.Alarm != nil, b.Alarm != nil), byTask, a.Urgency.Compare(b.Urgency), slices.Compare(a.ImageUpdates, b.ImageUpdates))
}

// assignTasks gives each row the most urgent Task of its Findings. It computes the Tasks from all selected Findings, even those without a
// row, because each container of an image adds to the urgency of its rebuild.
func assignTasks(rows []*UpdateRow, index nextstep.Index, selected []*candorv1alpha1.Finding, now time.Time) {
	var list nextstep.List
	byFinding := map[*candorv1alpha1.Finding]map[nextstep.Kind]*nextstep.Task{}
	for _, f := range selected {
		if HasPackages(f) {
			byFinding[f] = list.AddVulnerabilities(f, index.For(f), urgency.OfOpenIDs(f, now))
		}
	}
	for _, row := range rows {
		var tasks []*nextstep.Task
		for _, f := range row.Findings {
			tasks = slices.AppendSeq(tasks, maps.Values(byFinding[f]))
		}
		if len(tasks) > 0 {
			row.task = slices.MinFunc(tasks, nextstep.CompareTasks)
		}
	}
}

// DescribeMissingProof returns why the reports no longer confirm one of the row's Findings, or an empty string. Between a rollout and its
// scan, the step still asks for the update, and only the Finding shows that the container runs another image.
func (r *UpdateRow) DescribeMissingProof() string {
	for _, f := range r.Findings {
		// An alarm's step already has the cause, and firmer advice.
		alarm, source := r.Alarm, f.Spec.Source
		hasAlarm := alarm != nil && alarm.Namespace == f.Namespace && alarm.Kind == source.Kind && alarm.Name == source.Name
		if f.Spec.ObservedReason != "" && !hasAlarm {
			return fmt.Sprintf("%s/%s/%s: %s", f.Namespace, f.Spec.Source.Kind, f.Spec.Source.Name, f.Spec.ObservedReason)
		}
	}
	return ""
}

// Title returns a text such as "nginx 1.27.1 → 1.27.5" or "chart store 1.0.0".
func (r *UpdateRow) Title() string {
	name := path.Base(r.Image)
	if r.Chart != "" {
		name = "chart " + r.Chart
	}
	title := name + " " + shortenDigest(r.CurrentVersion)
	if r.Version != "" {
		title += " → " + shortenDigest(r.Version)
	}
	return title
}

// Heading is like Title, but ends with the reason why Candor does not recommend the version, if there is one.
func (r *UpdateRow) Heading() string {
	return strings.TrimSpace(r.Title() + " " + r.DescribeObjection())
}

// CountRemedied returns the number of the row's containers, or zero if Candor does not recommend its version.
func (r *UpdateRow) CountRemedied() int {
	if r.DescribeObjection() != "" {
		return 0
	}
	return len(r.Findings)
}

func shortenDigest(version string) string {
	if tag, hash, hasDigest := strings.Cut(version, "sha256:"); hasDigest {
		return fmt.Sprintf("%ssha256:%.12s", tag, hash)
	}
	return version
}

// DescribeSevere counts the most severe of the removed vulnerabilities, as in "2 critical, 3 high". Removed must be set.
func (r *UpdateRow) DescribeSevere() string { return describeSevere(r.Removed) }

// DescribeSevereAdded is like DescribeSevere for the added vulnerabilities. Added must be set.
func (r *UpdateRow) DescribeSevereAdded() string { return describeSevere(r.Added) }

func describeSevere(set *candorv1alpha1.VulnerabilitySet) string {
	severe := candorv1alpha1.SeverityCounts{Critical: set.BySeverity.Critical, High: set.BySeverity.High}
	return findings.Brief(&candorv1alpha1.Evidence{BySeverity: severe})
}

// CountExploitsLeft returns the number of exploited vulnerabilities that the proposal does not remove.
func (r *UpdateRow) CountExploitsLeft() int32 {
	if r.Remaining == nil {
		return 0
	}
	return r.Remaining.Exploited
}

// NeedsRebuild reports whether Candor has searched for an update of each of the Action's images, and found none.
func (a *Action) NeedsRebuild() bool {
	return !slices.ContainsFunc(a.Tasks, func(t *nextstep.Task) bool { return !t.NeedsRebuild() })
}
