// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package merge_test

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/manifest"
	"github.com/candor-dev/candor/internal/fixes/merge"
	"github.com/candor-dev/candor/internal/fixes/pullrequest"
	"github.com/candor-dev/candor/internal/fixes/rollout"
	"github.com/candor-dev/candor/internal/fixes/staging"
)

// This file stands in for the controllers. It reads the company, calls the rules in the controllers' order, and does what they return.

const (
	minimumAge = 72 * time.Hour
	// idleInterval is longer than the controllers' intervals, because the company announces each change.
	idleInterval = day
)

var errKilled = errors.New("the manager was killed")

// update is the ImageUpdate for a release in a workload.
type update struct {
	*candorv1alpha1.ImageUpdate
	workload           *workload
	from               *release
	dueTime, lastInUse time.Duration
	// inputs describes what the last check has read. It is empty after a change in the company.
	inputs string
}

func (u *update) record() pullrequest.Record {
	return ptr.Deref(u.Status.PullRequest, pullrequest.Record{})
}

type manager struct {
	*company
	monitor   *monitor
	settings  *imageupdate.Settings
	operating candorv1alpha1.OperatingPolicy

	updates     []*update
	byImage     map[*image][]*update
	byNamespace map[string][]*update
	restartTime time.Duration
}

func newManager(c *company, watcher *monitor) *manager {
	selector := func(key, value string) *metav1.LabelSelector {
		return &metav1.LabelSelector{MatchLabels: labels.Set{key: value}}
	}

	return &manager{company: c, monitor: watcher, byImage: map[*image][]*update{}, byNamespace: map[string][]*update{}, settings: &imageupdate.Settings{
		ClusterPolicy: "all", Mode: candorv1alpha1.FixModePullRequest, Scope: candorv1alpha1.UpdateScopeMinor,
		Cluster: &candorv1alpha1.ClusterFixes{},
		After:   &candorv1alpha1.Staging{NamespaceSelector: selector("staging", "true")},
		Merge:   &candorv1alpha1.MergePolicy{NamespaceSelector: selector("merge", "true"), TimeZone: c.zone.String()},
	}}
}

// advance plays one tick.
func (m *manager) advance() {
	if m.now < m.restartTime {
		return
	}

	for _, w := range m.workloads {
		if w.hasChanged || m.now%day == 0 {
			m.catalog(w)
		}
	}

	for _, u := range m.updates {
		m.reconcile(u)
	}
}

func (m *manager) wake(updates []*update, matches func(*update) bool) {
	for _, u := range updates {
		if matches(u) {
			u.dueTime = min(u.dueTime, m.now)
		}
	}
}

func (m *manager) listNewer(from *release) []*release {
	return slices.DeleteFunc(slices.Clone(from.image.releases), func(r *release) bool { return !r.isAfter(from) || r.published > m.now })
}

// catalog gives each vulnerable release of a workload an ImageUpdate, and records the Pods.
func (m *manager) catalog(w *workload) {
	inUse := m.listReleases(w)
	for _, r := range inUse {
		isKnown := slices.ContainsFunc(m.byImage[w.image], func(u *update) bool { return u.workload == w && u.from == r })
		if !isKnown && len(m.listNewer(r)) > 0 {
			m.add(w, r)
		}
	}

	for _, u := range m.byImage[w.image] {
		if u.workload != w {
			continue
		}

		var containers []candorv1alpha1.AffectedContainer
		if slices.Contains(inUse, u.from) {
			containers = append(containers, containerOf(w))
		}
		if u.from == w.deployed && w.previous.isAfter(w.deployed) && len(u.Spec.Containers) == 0 { // the Finding has the rollback
			left := candorv1alpha1.TrackedImage{Repository: u.Spec.Image.Repository, Tag: w.previous.tag(), Digest: w.previous.digest()}
			u.Spec.Rollbacks = append(u.Spec.Rollbacks, candorv1alpha1.WorkloadRollback{From: left, Time: metav1.NewTime(m.clock())})
		}
		u.Spec.FormerContainers, u.Spec.Containers = rollout.ListFormer(&u.Spec, containers), containers

		if w.hasChanged {
			m.announce(u, func() { m.recordPods(u) })
			u.dueTime, u.inputs = m.now, ""
		}
	}
	w.hasChanged = false
}

func containerOf(w *workload) candorv1alpha1.AffectedContainer {
	return candorv1alpha1.AffectedContainer{Kind: "Deployment", Name: w.image.name, Container: "app"}
}

func (m *manager) add(w *workload, from *release) {
	name := w.image.name + "-" + from.tag()
	u := &update{workload: w, from: from, ImageUpdate: &candorv1alpha1.ImageUpdate{
		Namespace: w.namespace, Name: name, UID: types.UID(w.namespace + name), CreationTimestamp: metav1.NewTime(m.clock()),
	}}
	u.Spec.Owner, u.Spec.Image = w.team.name, candorv1alpha1.Artifact{Repository: "shop/" + w.image.name, Tag: from.tag(), Digest: from.digest()}
	u.Status.Origin = &candorv1alpha1.Origin{Kind: deployer.KindKustomization, Name: w.namespace, Repository: repository, Path: w.namespace}

	m.updates = append(m.updates, u)
	m.byImage[w.image], m.byNamespace[w.namespace] = append(m.byImage[w.image], u), append(m.byNamespace[w.namespace], u)
}

// announce makes a change to u, and wakes the ImageUpdates that watch it.
func (m *manager) announce(u *update, change func()) {
	before := *u.ImageUpdate
	before.Status.Rollouts = slices.Clone(u.Status.Rollouts)
	summary := staging.Summarize(&before)
	change()

	family, neighbors := m.byImage[u.workload.image], m.byNamespace[u.Namespace]
	if summary != staging.Summarize(u.ImageUpdate) || !slices.Equal(before.Status.Rollouts, u.Status.Rollouts) {
		m.wake(family, func(other *update) bool { return other != u })
	}
	if merge.MayEndWait(&before, u.ImageUpdate, m.clock()) {
		m.wake(slices.Concat(family, neighbors), func(other *update) bool { return merge.AwaitsOthers(other.ImageUpdate) })
	}
	if before.Status.PullRequest.IsOpen() && !u.Status.PullRequest.IsOpen() {
		m.wake(neighbors, func(other *update) bool { return other.record().Wait != nil })
	}
}

// listOthers returns the ImageUpdates in some lists, without u.
func listOthers(u *update, matches func(*workload) bool, lists ...[]*update) []*candorv1alpha1.ImageUpdate {
	var others []*candorv1alpha1.ImageUpdate
	for _, other := range slices.Concat(lists...) {
		if other != u && matches(other.workload) {
			others = append(others, other.ImageUpdate)
		}
	}
	return others
}

func anywhere(*workload) bool { return true }

func (m *manager) listFollowers(u *update) []*candorv1alpha1.ImageUpdate {
	return listOthers(u, func(w *workload) bool { return u.workload.isStaging && !w.isStaging }, m.byImage[u.workload.image])
}

func (m *manager) recordPods(u *update) {
	w := u.workload
	container := map[string]any{"name": "app", "image": u.Spec.Image.Repository + ":" + w.deployed.tag()}
	spec := map[string]any{"replicas": int64(1), "template": map[string]any{"spec": map[string]any{"containers": []any{container}}}}

	o := rollout.NewObservation(u.ImageUpdate, containerOf(w), m.clock())
	o.Renewal = staging.RenewalFor(u.ImageUpdate, m.listFollowers(u), m.settings.After)
	if err := o.SetWorkload(&unstructured.Unstructured{Object: map[string]any{"kind": "Deployment", "spec": spec}}); err != nil {
		panic(err)
	}
	for _, pod := range m.listPods(w) {
		o.AddPod(pod)
	}
	rollout.Record(u.ImageUpdate, o)
}

func (m *manager) reconcile(u *update) {
	if m.now < u.dueTime || m.now < m.restartTime {
		return
	}

	u.dueTime = m.now + idleInterval
	m.announce(u, func() {
		m.recordPods(u)
		m.judgeCandidates(u)
		m.renewReadiness(u)
		m.checkPull(u)

		// The two controllers answer each other within seconds.
		for range 2 {
			if m.now >= m.restartTime && m.renewReadiness(u) {
				m.checkPull(u)
			}
		}
	})

	if merge.NeedsRevert(u.ImageUpdate, nil) {
		m.monitor.noteRevert(u.workload)
	}
	m.retire(u)
}

func (m *manager) recheckAt(u *update, t time.Time) {
	if t.After(m.clock()) {
		u.dueTime = min(u.dueTime, t.Sub(installation))
	}
}

func (m *manager) judgeCandidates(u *update) {
	if len(u.Spec.Containers) == 0 {
		u.Status.SetOffer(nil)
		return
	}
	u.lastInUse, u.Status.Origin.Obstacle = m.now, nil
	if m.isSuspended(u.workload.team) {
		u.Status.Origin.Obstacle = &candorv1alpha1.Obstacle{Cause: candorv1alpha1.ObstacleSuspended}
	}

	for i, r := range m.listNewer(u.from) {
		if removed := int32(i + 1); i >= len(u.Status.Candidates) {
			published := metav1.NewTime(installation.Add(r.published))
			c := candorv1alpha1.Candidate{
				Tag: r.tag(), Digest: r.digest(), Verdict: candorv1alpha1.VerdictBetter, BuildDates: &candorv1alpha1.BuildDates{CandidateTime: published},
				Removed: &candorv1alpha1.VulnerabilitySet{Total: removed, BySeverity: candorv1alpha1.SeverityCounts{High: removed}},
			}
			if r.published > 0 {
				c.FirstSeenTime = published
			}
			u.Status.Candidates = slices.Insert(u.Status.Candidates, 0, c)
		}
	}
	for i := range u.Status.Candidates {
		u.Status.Candidates[i].ScanTime = metav1.NewTime(m.clock().Truncate(day))
	}

	m.settings.ApplyMinimumAge(&u.Status, m.clock())
	imageupdate.ApplyRollbacks(u.ImageUpdate, nil)
	rollout.ApplyResults(u.ImageUpdate, listOthers(u, anywhere, m.byImage[u.workload.image]), m.clock())

	if !u.workload.isStaging {
		end := m.readStaging(u).Apply(u.ImageUpdate)
		m.recheckAt(u, end)
		for _, witness := range m.byImage[u.workload.image] {
			m.recheckAt(witness, end)
		}
	}
	u.Status.SetOffer(imageupdate.ChooseFor(u.ImageUpdate, nil))
}

func (m *manager) readStaging(u *update) staging.Facts {
	facts := staging.Facts{
		After: m.settings.After, Now: m.clock(), Surveys: map[string]*rollout.Survey{},
		Witnesses: listOthers(u, func(w *workload) bool { return w.isStaging }, m.byImage[u.workload.image]),
	}

	for _, w := range u.workload.image.workloads {
		if w.isStaging {
			facts.Surveys[w.namespace] = rollout.NewSurvey(m.clock(), "team", w.team.name)
			for _, pod := range m.listPods(w) {
				facts.Surveys[w.namespace].AddPod(pod)
			}
		}
	}
	return facts
}

// renewReadiness reports whether the result can change the plan.
func (m *manager) renewReadiness(u *update) bool {
	claimed := judgment.FindClaimed(u.ImageUpdate)
	if claimed == nil {
		u.Status.Readiness = nil
		return false
	}

	check := judgment.TagCheck{HasReadStaging: merge.NeedsConfirmation(u.ImageUpdate, m.clock())}
	if !check.HasReadStaging && !judgment.IsTagCheckDue(u.ImageUpdate, claimed, m.clock()) {
		return false
	}

	if check.HasReadStaging = check.HasReadStaging || judgment.MustReadStagingAgain(u.ImageUpdate); check.HasReadStaging {
		facts := m.readStaging(u)
		check.HasTroubleInStaging = facts.HasTrouble(u.ImageUpdate, claimed)
		if slices.ContainsFunc(facts.ListUsers(u.ImageUpdate, claimed), m.isReverted) {
			check.StagingInGit = judgment.Reverted
		}
	}
	u.Status.Readiness = judgment.NewReadiness(u.ImageUpdate, claimed, check, m.clock())

	plan := u.record().MergePlan
	return plan.HasReason(candorv1alpha1.MergeNotReady) || plan.HasReason(candorv1alpha1.MergeConfirming)
}

func (m *manager) isReverted(user staging.User) bool {
	workloads := m.inNamespace[user.Namespace]
	w := workloads[slices.IndexFunc(workloads, func(w *workload) bool { return w.image.name == user.Container.Name })]
	return staging.IsReverted(user.Proven, []manifest.Image{{Tag: w.inGit.tag()}})
}

// retire deletes an obsolete ImageUpdate as early as the controller does.
func (m *manager) retire(u *update) {
	if m.now-u.lastInUse < day || u.Status.PullRequest.IsOpen() || rollout.IsFollowing(u.ImageUpdate, m.clock()) || staging.IsCited(u.ImageUpdate, m.listFollowers(u)) {
		return
	}

	results := rollout.ListResults(u.ImageUpdate)
	isReader := func(other *update) bool {
		return len(other.Spec.Containers) > 0 && rollout.Cites(other.ImageUpdate, results)
	}
	if slices.ContainsFunc(m.byImage[u.workload.image], isReader) {
		return
	}

	without := func(list []*update) []*update {
		return slices.DeleteFunc(slices.Clone(list), func(other *update) bool { return other == u })
	}
	m.updates, m.byImage[u.workload.image], m.byNamespace[u.Namespace] = without(m.updates), without(m.byImage[u.workload.image]), without(m.byNamespace[u.Namespace])
}

// check is one check of the pullrequest controller.
type check struct {
	*manager
	pullrequest.Facts
	u *update
}

func (m *manager) checkPull(u *update) {
	if u.Status.PullRequest == nil && u.Status.Offer() == nil {
		return
	}

	w := u.workload
	namespace := labels.Set{"staging": fmt.Sprint(w.isStaging), "merge": fmt.Sprint(w.team.optsIn)}
	c := &check{manager: m, u: u, Facts: pullrequest.Facts{
		Update: u.ImageUpdate, Settings: m.settings, Record: u.record(), IsAudit: m.isFrozen(), Now: m.clock(), PollInterval: tick,
		Surroundings: merge.Facts{ // all other ImageUpdates would only take time
			Settings: merge.SettingsFor(m.settings, "", namespace), LearnsFrom: func(string) bool { return true },
			Others: listOthers(u, anywhere, m.byImage[w.image], m.byNamespace[u.Namespace]),
		},
	}}

	offer := ptr.Deref(u.Status.Offer(), candorv1alpha1.Candidate{})
	inputs := fmt.Sprint(offer.Tag, imageupdate.StagingStateOf(&offer), imageupdate.HasBadRollout(&offer), c.IsAudit)
	if inputs == u.inputs && !pullrequest.IsDue(c.Facts) {
		m.recheckAt(u, c.Record.NextCheckTime.Time)
		return
	}

	u.inputs = ""
	result, err := c.performSteps()
	if err != nil {
		u.dueTime = m.now + tick
		return
	}

	u.inputs, c.Record.Wait = inputs, result.Wait.Status(u.record(), c.Now)
	c.Record = pullrequest.NoteJudgments(c.Facts)
	c.Record = pullrequest.NotePlan(c.Facts)
	u.Status.PullRequest = new(c.Record)
	m.operating.Status.DeclinedVersions = pullrequest.StoreDeclines(m.operating.Status.DeclinedVersions, u.Namespace, c.Record)
	meta.SetStatusCondition(&u.Status.Conditions, metav1.Condition{
		Type: candorv1alpha1.ConditionPullRequest, Status: metav1.ConditionTrue, Reason: result.Reason, LastTransitionTime: metav1.NewTime(c.Now),
	})

	m.recheckAt(u, c.Now.Add(pullrequest.MergeRecheck(c.Record, c.Now)))
	if wait := result.Wait; wait != nil && wait.Reason != candorv1alpha1.WaitOpenLimit {
		m.recheckAt(u, cmp.Or(wait.ResetTime, c.Now.Add(time.Hour)))
	}
	if c.IsAudit {
		m.recheckAt(u, c.Now.Truncate(day).Add(day))
	}
	u.Status.PullRequest.NextCheckTime = metav1.NewTime(installation.Add(u.dueTime))

	if c.Record.IsOpen() {
		m.monitor.notePlan(c.pull(), c.Record.MergePlan)
	}
}

func (c *check) pull() *pull { return c.pulls[c.Record.Number-1] }

func (c *check) performSteps() (*pullrequest.Result, error) {
	history, needsPlan := c.u.Status.PullRequestHistory, false
	for range 40 {
		if needsPlan {
			c.Record = pullrequest.NotePlan(c.Facts)
		}
		step, before := pullrequest.Next(c.Facts), c.Record
		needsPlan = step.Action == pullrequest.ReadChecks || step.Action == pullrequest.Refresh
		if err := c.perform(step); err != nil {
			return nil, err
		}

		history = pullrequest.NoteChange(history, before, c.Record, c.Now)
		if step.Result != nil {
			c.monitor.noteEvents(history[len(c.u.Status.PullRequestHistory):])
			c.u.Status.PullRequestHistory = history
			return step.Result, nil
		}
	}
	panic(fmt.Sprint("the check of ", c.u.Name, " repeats ", pullrequest.Next(c.Facts).Action))
}

func (c *check) perform(step pullrequest.Decision) error {
	switch step.Action {
	case pullrequest.Connect:
		c.Base, c.Disclosure = &pullrequest.Base{Name: "main"}, pullrequest.NamedAsPrivate
		c.HasTrackedOthers, c.HasReadOutcomes, c.HasSearchedReopened, c.Fit = true, true, true, pullrequest.Fits
	case pullrequest.Reread:
		c.Readings, c.Edit = pullrequest.Readings{IsFresh: true}, nil
	case pullrequest.Refresh:
		c.refresh()
	case pullrequest.FindEdit:
		c.findEdit()
	case pullrequest.ReadChecks:
		c.readChecks()
	case pullrequest.Propose:
		c.propose()
	case pullrequest.Revise:
		c.describe()
	case pullrequest.Close, pullrequest.Replace:
		c.close(step.Cause)
	case pullrequest.Decline:
		c.Record = pullrequest.Reverted(c.Update, c.Record)
	case pullrequest.Merge:
		return c.requestMerge()
	case pullrequest.Keep:
		c.Record.Caveat = step.Caveat
	case pullrequest.Pause:
		c.Record = pullrequest.Paused(c.Record)
	case pullrequest.Report, pullrequest.Preview:
	default:
		panic("the simulation lacks the action " + step.Action)
	}
	return nil
}

func (c *check) refresh() {
	c.Pull = new(c.pull().PullRequest)
	if c.Pull.State != forge.Open {
		c.Record = pullrequest.ObserveEnded(c.Update, c.Record, c.Pull)
		return
	}

	c.Record.Draft, c.Record.LeftAlone = c.Pull.IsDraft, c.Record.LeftAlone || c.Pull.Commit != c.Record.Commit
	c.Record = pullrequest.ObserveCommit(c.Record, c.Pull.Commit)
}

func (c *check) findEdit() {
	w, wanted := c.u.workload, pullrequest.Subject(c.Update)
	image := func(tag string) manifest.Image {
		return manifest.Image{Repository: c.Update.Spec.Image.Repository, Tag: tag}
	}

	if w.inGit != c.u.from {
		c.Edit = &manifest.Result{Outcome: manifest.AlreadyUpdated}
		return
	}
	c.Edit = &manifest.Result{
		Outcome: manifest.Found, Image: image(wanted.Tag), IsVerified: true, IsShared: w.sharesFile,
		Places:    []manifest.Place{{File: w.namespace + "/" + w.image.name + ".yaml", Image: image(w.inGit.tag())}},
		Workloads: []manifest.Workload{{Kind: "Deployment", HasProbe: w.hasProbe, HasClaim: w.hasClaim}},
	}

	c.Record.PlaceHash = pullrequest.PlaceHash("", c.Edit.Places[0])
	c.Record = pullrequest.InheritDeclines(c.Update, c.Record, c.operating.Status.DeclinedVersions)
}

func (c *check) readChecks() {
	p := c.pull()
	c.HasReadChecks = true
	c.Record = pullrequest.ObserveChecks(c.Facts, c.checksOf(p), true)
	c.Record = pullrequest.ObserveReviews(c.Facts, p.hasChangeRequest)

	hold := candorv1alpha1.HoldNone
	if p.workload.team.needsApproval && !p.isApproved {
		hold = candorv1alpha1.HoldApproval
	}
	c.Record = pullrequest.ObserveHold(c.Facts, hold, "")
}

func (c *check) propose() {
	offer, place := c.Update.Status.Offer(), c.Edit.Places[0]
	r := pullrequest.Forget(c.Record)
	r.Tag, r.Digest, r.ScanHash, r.PlaceHash = offer.Tag, offer.Digest, pullrequest.ScanHash(offer), pullrequest.PlaceHash("", place)
	r.Branch, r.OtherEnvironments = pullrequest.ChangeName("main", place, c.Edit.Image), new(pullrequest.ChangesOtherEnvironments(*c.Edit, nil))
	c.Record, c.Pull, c.HasReadChecks = r, nil, false
	c.Record = pullrequest.NoteRisk(c.Facts, nil)
	c.Record = pullrequest.NotePlan(c.Facts)

	if c.Wait = c.reserve(); c.Wait != nil {
		return
	}

	releases := c.u.workload.image.releases
	p := c.openPull(c.u.workload, releases[slices.IndexFunc(releases, func(r *release) bool { return r.tag() == offer.Tag })])
	c.Record.State, c.Record.Number, c.Record.URL, c.Record.Commit = candorv1alpha1.PullRequestOpen, p.Number, p.URL, p.Commit
	c.Record.Title = pullrequest.TitleOf(&p.PullRequest)
	c.describe()
}

// reserve applies the cluster's limits too, but does not order the teams, which would take most of the test's time.
func (c *check) reserve() *pullrequest.Wait {
	queue := pullrequest.Queue{Operating: &c.operating, Now: c.Now, SettingsFor: func(string) *imageupdate.Settings { return c.settings }}
	for _, u := range c.byNamespace[c.u.Namespace] {
		queue.Updates = append(queue.Updates, *u.ImageUpdate)
	}

	planned := c.withRecord()
	if wait := queue.Sort().WaitFor(planned, c.settings, c.Record.PlaceHash); wait != nil {
		return wait
	}
	return pullrequest.Reserve(&c.operating, c.settings, planned, c.Record.Branch, imageupdate.ProposalPriority(planned, c.Now), c.Now)
}

func (c *check) withRecord() *candorv1alpha1.ImageUpdate {
	u := *c.Update
	u.Status.PullRequest = new(c.Record)
	return &u
}

func (c *check) describe() {
	c.pull().Body = pullrequest.Body(pullrequest.Description{Merge: c.Settings.Merge, Update: c.withRecord()})
	c.refresh()
}

func (c *check) close(cause string) {
	p := c.pull()
	if p.hasChangeRequest || p.IsDraft {
		c.Record.LeftAlone = true
		return
	}

	p.State, p.Body = forge.Closed, pullrequest.ClosedBody(p.Body, cause, c.Now)
	c.refresh()
}

// requestMerge stores the request first. One in eight requests then meets a mishap.
func (c *check) requestMerge() error {
	c.Record = pullrequest.RequestMerge(c.Facts, "base")
	c.u.Status.PullRequest = new(c.Record)

	switch mishap := c.random.IntN(32); mishap {
	case 0: // before the request
		return c.kill()
	case 1: // before the result is stored
		c.monitor.merge(c.pull())
		return c.kill()
	case 2:
		c.monitor.merge(c.pull())
		c.monitor.lostResponses++
		return errors.New("the response was lost")
	case 3:
		c.Record.AutomaticMerge = nil
		c.Record = pullrequest.ObserveHold(c.Facts, candorv1alpha1.HoldPending, "The base branch was modified.")
	default:
		c.monitor.merge(c.pull())
		c.refresh()
	}
	return nil
}

func (c *check) kill() error {
	c.restartTime = c.now + c.between(tick, 30*time.Minute)
	c.monitor.kills++
	return errKilled
}
