// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package merge_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/candor-dev/candor/internal/fixes/forge"
)

// This file models a company: its publishers, its workloads, its Git server and its people. It knows nothing of Candor's rules. Each time
// is the duration since Candor's installation.

const (
	teamCount, imageCount, backlogCount = 30, 300, 257

	repository = "https://git.example/deploy"

	tick  = 5 * time.Minute
	day   = 24 * time.Hour
	week  = 7 * day
	never = 1000 * week
)

// installation is a Monday, 20 days before summer time begins in the company's zone.
var installation = time.Date(2027, time.March, 8, 0, 0, 0, 0, time.UTC)

type defect int

const (
	sound defect = iota
	crashesAtOnce
	// diesLater keeps crashing after some hours, and leaks restarts whenever they have passed.
	diesLater
	leaks
)

type release struct {
	image        *image
	minor, patch int
	published    time.Duration
	defect       defect
	delay        time.Duration
	// sparesStaging is true if the defect needs production's load or data.
	sparesStaging bool

	// hasFailed is true once a container has crashed three times, and isTakenBack once a user has gone back from the release.
	hasFailed, isTakenBack bool
}

func (r *release) tag() string { return fmt.Sprintf("1.%d.%d", r.minor, r.patch) }

func (r *release) digest() string { return "sha256:" + r.image.name + "-" + r.tag() }

func (r *release) isAfter(other *release) bool { return r.published > other.published }

type image struct {
	name string
	// releases includes the future ones. Each removes a vulnerability from all earlier ones.
	releases  []*release
	workloads []*workload
}

type team struct {
	name                         string
	optsIn, hasCI, needsApproval bool
	// suspension is the start of three days in which Flux deploys nothing.
	suspension time.Duration
}

type workload struct {
	team      *team
	image     *image
	namespace string
	isStaging bool
	// staging can be nil in production too.
	staging                        *workload
	hasProbe, hasClaim, sharesFile bool

	// Flux deploys inGit at syncTime, and has deployed the other at deployTime. lastGood is where a user goes back to.
	inGit, deployed, previous, lastGood *release
	syncTime, deployTime                time.Duration
	isByCandor                          bool
	// revertTime is when a user goes back, at the earliest.
	revertTime time.Duration
	trials     map[*release]*trial
	// refused is the last release that a user has refused, until that one or a later one is merged.
	refused *release

	// phase changes with anything that a watch on the Pods would show.
	phase      int
	hasChanged bool
}

// trial is what has happened to a release in a workload.
type trial struct {
	runTime                          time.Duration
	hasCrashed, isRefused, hadPerson bool
	mergesByCandor                   int
}

func (w *workload) trialOf(r *release) *trial {
	if w.trials[r] == nil {
		w.trials[r] = &trial{}
	}
	return w.trials[r]
}

func (w *workload) defectOf(r *release) defect {
	if w.isStaging && r.sparesStaging {
		return sound
	}
	return r.defect
}

type objection int

const (
	noObjection objection = iota
	closes
	requestsChanges
	makesDraft
	pushesCommit
)

type pull struct {
	forge.PullRequest
	workload *workload
	release  *release
	opened   time.Duration

	ciStart, ciEnd time.Duration
	failsCI        bool
	objection      objection
	objectionTime  time.Duration

	hasObjection, hasChangeRequest, isApproved bool
	// askTime is when Candor has asked a person to merge.
	askTime time.Duration
}

type company struct {
	random *rand.Rand
	zone   *time.Location
	now    time.Duration

	images      []*image
	workloads   []*workload
	inNamespace map[string][]*workload
	pulls, open []*pull
}

func (c *company) clock() time.Time { return installation.Add(c.now) }

func (c *company) happens(percent int) bool { return c.random.IntN(100) < percent }

func (c *company) between(least, most time.Duration) time.Duration {
	return (least + time.Duration(c.random.Int64N(int64(most-least)))).Truncate(tick)
}

// isBetween reports whether the local time is within some hours, from Monday to a last day.
func (c *company) isBetween(start, end int, last time.Weekday) bool {
	local := c.clock().In(c.zone)
	return local.Hour() >= start && local.Hour() < end && local.Weekday() >= time.Monday && local.Weekday() <= last
}

// isFrozen is true on the first Wednesday.
func (c *company) isFrozen() bool { return c.now/day == 2 }

func (c *company) isSuspended(t *team) bool {
	return c.now >= t.suspension && c.now < t.suspension+3*day
}

func newCompany(seed uint64, zone *time.Location) *company {
	c := &company{random: rand.New(rand.NewPCG(seed, 0)), zone: zone, inNamespace: map[string][]*workload{}}

	var teams []*team
	for i := range teamCount {
		teams = append(teams, &team{name: fmt.Sprint("team", i), optsIn: i != 0, needsApproval: i == 1, hasCI: i%6 != 2, suspension: never})
	}
	teams[3].suspension = day

	backlog := c.random.Perm(imageCount)[:backlogCount]
	for i := range imageCount {
		img := &image{name: fmt.Sprint("app", i)}
		c.images = append(c.images, img)
		c.planReleases(img, slices.Contains(backlog, i), i%37 == 0)

		users := 1
		if i%19 == 0 { // a database or a proxy
			users = 2 + c.random.IntN(4)
		}
		for j := range users {
			c.addWorkloads(teams[(i+7*j)%teamCount], img)
		}
	}
	return c
}

// planReleases gives the company about 20 releases in a week. A week after a defect, another one follows.
func (c *company) planReleases(img *image, isInBacklog, isWeekly bool) {
	img.releases = []*release{{image: img, published: -20 * week}}
	publish := func(t time.Duration) *release {
		last := img.releases[len(img.releases)-1]
		r := &release{image: img, minor: last.minor, patch: last.patch + 1, published: t}
		if c.happens(5) {
			r.minor, r.patch = last.minor+1, 0
		}
		if c.happens(10) {
			r.defect, r.sparesStaging = defect(1+c.random.IntN(3)), c.happens(35)
			r.delay = map[defect]time.Duration{diesLater: c.between(time.Hour, 20*time.Hour), leaks: c.between(time.Hour, 6*time.Hour)}[r.defect]
		}
		img.releases = append(img.releases, r)
		return r
	}

	needsCorrection := isInBacklog && publish(-c.between(week, 10*week)).defect != sound
	for t := c.between(tick, week); t < 4*week; t += week {
		if needsCorrection || isWeekly || c.happens(3) {
			needsCorrection = publish(t).defect != sound
		}
	}
}

func (c *company) addWorkloads(t *team, img *image) {
	hasProbe, hasClaim := !c.happens(6), c.happens(8)
	add := func(environment string) *workload {
		first := img.releases[0]
		w := &workload{
			team: t, image: img, namespace: t.name + "-" + environment, isStaging: environment == "staging", hasProbe: hasProbe, hasClaim: hasClaim,
			sharesFile: c.happens(1), inGit: first, deployed: first, previous: first, lastGood: first, deployTime: -week, revertTime: never,
			trials: map[*release]*trial{}, hasChanged: true,
		}
		c.workloads, img.workloads, c.inNamespace[w.namespace] = append(c.workloads, w), append(img.workloads, w), append(c.inNamespace[w.namespace], w)
		return w
	}

	var staging *workload
	if !c.happens(4) {
		staging = add("staging")
	}
	add("production").staging = staging
}

// advance plays one tick.
func (c *company) advance() {
	c.now += tick
	isAtWork := c.isBetween(9, 17, time.Friday)

	for _, w := range c.workloads {
		if isAtWork && c.now >= w.revertTime {
			w.refused, w.trialOf(w.inGit).isRefused = w.inGit, true
			c.commit(w, w.lastGood, false)
			if w.isStaging && !c.keepsCrashing(w) { // without an outage, it can take days until a user notices that Flux is stuck
				w.syncTime = c.now + c.between(2*tick, 3*day)
			}
		}
		if w.inGit != w.deployed && c.now >= w.syncTime && !c.isSuspended(w.team) {
			c.deploy(w)
		}
		if c.now == w.team.suspension || c.now == w.team.suspension+3*day {
			w.hasChanged = true
		}
		if w.deployTime >= 0 {
			c.runPods(w)
		}
	}

	for _, p := range c.open {
		if c.now == p.ciStart || c.now == p.ciEnd {
			p.workload.hasChanged = true
		}
		if isAtWork && p.State == forge.Open {
			c.attendTo(p)
		}
	}
	c.open = slices.DeleteFunc(c.open, func(p *pull) bool { return p.State != forge.Open })
}

func (c *company) commit(w *workload, r *release, isByCandor bool) {
	if w.defectOf(w.inGit) == sound && r != w.lastGood {
		w.lastGood = w.inGit
	}
	w.inGit, w.syncTime, w.isByCandor, w.revertTime, w.hasChanged = r, c.now+2*tick, isByCandor, never, true
}

// deploy also decides when a user will notice a defect, or will dislike a sound version in staging.
func (c *company) deploy(w *workload) {
	// Other teams learn of a revert only now. The team's own production must heed the commit.
	if w.deployed.isAfter(w.inGit) {
		w.deployed.isTakenBack = true
	}

	if w.defectOf(w.deployed) != crashesAtOnce {
		w.previous = w.deployed
	}
	w.deployed, w.deployTime, w.phase = w.inGit, c.now, -1

	switch {
	case w.deployed == w.lastGood:
	case w.defectOf(w.deployed) == leaks:
		w.revertTime = c.now + c.between(day, 4*day)
	case w.defectOf(w.deployed) != sound:
		w.revertTime = c.now + w.deployed.delay + c.between(time.Hour, day)
	case w.isStaging && c.happens(3):
		w.revertTime = c.now + c.between(time.Hour, 2*day)
	}
}

func (c *company) runPods(w *workload) {
	crashes, t := c.countCrashes(w), w.trialOf(w.deployed)
	t.runTime = c.now - w.deployTime
	t.hasCrashed = t.hasCrashed || crashes > 0
	w.deployed.hasFailed = w.deployed.hasFailed || crashes >= 3

	if phase := min(int(t.runTime/tick), 1) + min(crashes, 20); phase != w.phase {
		w.phase, w.hasChanged = phase, true
	}
}

func (c *company) countCrashes(w *workload) int {
	switch age := c.now - w.deployTime; {
	case w.defectOf(w.deployed) == leaks:
		return int(age / w.deployed.delay)
	case c.keepsCrashing(w):
		return 5
	default:
		return 0
	}
}

func (c *company) keepsCrashing(w *workload) bool {
	d := w.defectOf(w.deployed)
	return (d == crashesAtOnce || d == diesLater) && c.now-w.deployTime > w.deployed.delay
}

// isRollingOut reports whether Git has a version whose Pods have yet to show anything.
func (c *company) isRollingOut(w *workload) bool {
	return w.inGit != w.deployed || c.now == w.deployTime
}

// listReleases returns the release of the newest Pod first. A rolling update keeps the old Pod until a new one is ready.
func (c *company) listReleases(w *workload) []*release {
	if w.previous != w.deployed && (c.now == w.deployTime || w.defectOf(w.deployed) == crashesAtOnce) {
		return []*release{w.deployed, w.previous}
	}
	return []*release{w.deployed}
}

func (c *company) listPods(w *workload) []*corev1.Pod {
	at := func(t time.Duration) metav1.Time { return metav1.NewTime(installation.Add(t)) }

	var pods []*corev1.Pod
	for i, r := range c.listReleases(w) {
		created, crashes := w.deployTime, c.countCrashes(w)
		if i > 0 {
			created, crashes = -week, 0
		}

		changed := created + time.Duration(crashes)*r.delay
		status := corev1.ContainerStatus{Name: "app", ImageID: r.image.name + "@" + r.digest(), RestartCount: int32(crashes)}
		ready := corev1.ConditionFalse
		switch {
		case i == 0 && c.keepsCrashing(w):
			changed = created + r.delay
			status.State.Waiting = &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}
			status.LastTerminationState.Terminated = &corev1.ContainerStateTerminated{ExitCode: 1, StartedAt: at(c.now - time.Second), FinishedAt: at(c.now)}
		case created == c.now:
			status.ImageID, status.State.Waiting = "", &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}
		default:
			ready, status.Ready, status.State.Running = corev1.ConditionTrue, true, &corev1.ContainerStateRunning{StartedAt: at(changed)}
		}

		pods = append(pods, &corev1.Pod{
			Name: r.tag(), CreationTimestamp: at(created), OwnerReferences: []metav1.OwnerReference{{Name: r.image.name, Controller: new(true)}},
			Spec: corev1.PodSpec{RestartPolicy: corev1.RestartPolicyAlways, Containers: []corev1.Container{{Name: "app", Image: "shop/" + r.image.name + ":" + r.tag()}}},
			Status: corev1.PodStatus{
				Phase: corev1.PodRunning, StartTime: new(at(created)), ContainerStatuses: []corev1.ContainerStatus{status},
				Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: ready, LastTransitionTime: at(changed)}},
			},
		})
	}
	return pods
}

func (c *company) openPull(w *workload, r *release) *pull {
	number := int64(len(c.pulls) + 1)
	p := &pull{
		Number: number, URL: fmt.Sprint(repository, "/pulls/", number), State: forge.Open, Commit: "edit", Base: "main", UpdateTime: c.clock(),
		workload: w, release: r, opened: c.now, askTime: never, failsCI: w.team.hasCI && c.happens(4),
	}
	c.startCI(p)

	if c.happens(5) {
		p.objection, p.objectionTime = objection(1+c.random.IntN(4)), c.now+c.between(0, time.Hour)
	}
	c.pulls, c.open = append(c.pulls, p), append(c.open, p)
	return p
}

// startCI can leave a commit without any check for 40 minutes.
func (c *company) startCI(p *pull) {
	p.ciStart = c.now + c.between(0, 45*time.Minute)
	p.ciEnd = p.ciStart + c.between(tick, 45*time.Minute)
}

func (c *company) checksOf(p *pull) forge.Checks {
	switch {
	case !p.workload.team.hasCI, c.now < p.ciStart:
		return forge.Checks{}
	case c.now < p.ciEnd:
		return forge.Checks{IsPending: true}
	case p.failsCI:
		return forge.Checks{Failed: []string{"test"}, HasPassed: true}
	default:
		return forge.Checks{HasPassed: true}
	}
}

func (c *company) hasPassedCI(p *pull) bool {
	return !p.workload.team.hasCI || (c.now >= p.ciEnd && !p.failsCI)
}

// attendTo lets the team act on a pull request. It merges only if Candor has asked it to, and never a version that is known to fail.
func (c *company) attendTo(p *pull) {
	const delay = 4 * time.Hour
	w := p.workload

	switch {
	case p.objection != noObjection && !p.hasObjection && c.now >= p.objectionTime:
		c.object(p)
	case p.hasObjection && p.objection != pushesCommit && c.now >= p.objectionTime+2*day:
		c.refuse(p)
	case p.failsCI && c.now >= p.ciEnd+delay && c.happens(50): // the test was flaky
		p.failsCI, p.ciEnd = false, c.now+3*tick
	case p.failsCI && c.now >= p.ciEnd+delay:
		c.refuse(p)
	case w.team.needsApproval && !p.isApproved && c.now >= p.opened+delay:
		p.isApproved = true
	case c.now < p.askTime+delay, p.hasChangeRequest, p.IsDraft, !c.hasPassedCI(p), c.isFrozen():
		return
	case p.release.hasFailed || p.release.isTakenBack:
		c.refuse(p)
	default:
		c.merge(p, false)
	}
	w.trialOf(p.release).hadPerson, w.hasChanged, p.UpdateTime = true, true, c.clock()
}

func (c *company) object(p *pull) {
	p.hasObjection = true
	p.hasChangeRequest, p.IsDraft = p.objection == requestsChanges, p.objection == makesDraft

	if p.objection == closes {
		c.refuse(p)
	}
	if p.objection == pushesCommit {
		p.Commit = "pushed"
		c.startCI(p)
	}
}

func (c *company) refuse(p *pull) {
	p.State, p.workload.refused = forge.Closed, p.release
	if p.workload.inGit != p.release { // otherwise, the user closes a duplicate
		p.workload.trialOf(p.release).isRefused = true
	}
}

func (c *company) merge(p *pull, isByCandor bool) {
	p.State = forge.Merged
	if w := p.workload; w.refused != nil && !w.refused.isAfter(p.release) {
		w.refused = nil
	}
	p.workload.trialOf(p.release).isRefused = false // a user can take a version after all
	c.commit(p.workload, p.release, isByCandor)
}
