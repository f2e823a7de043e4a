// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package merge

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/deployer"
	"github.com/candor-dev/candor/internal/fixes/judgment"
	"github.com/candor-dev/candor/internal/fixes/manifest"
)

const (
	day        = 24 * time.Hour
	production = "shop-production"
	fixed      = "1.0.1"
)

// tuesday is within the default schedule.
var tuesday = time.Date(2027, time.January, 5, 10, 0, 0, 0, time.UTC)

// fixture starts as a patch for production that meets all conditions.
type fixture struct {
	Facts
	edit Edit
	// tagCheck is what the registry and staging's Pods have shown at checkTime.
	tagCheck  judgment.TagCheck
	checkTime time.Time
	// late has the changes that follow the results of RiskOf and of the judgment.
	late []change
}

type (
	change = func(*fixture)
	// event changes an ImageUpdate.
	event = func(*candorv1alpha1.ImageUpdate)
)

func ago(d time.Duration) metav1.Time { return metav1.NewTime(tuesday.Add(-d)) }

func digestOf(image, tag string) string { return "sha256:" + image + tag }

// newUpdate returns an ImageUpdate that has an offer, and no pull request.
func newUpdate(namespace, image string, events ...event) *candorv1alpha1.ImageUpdate {
	u := &candorv1alpha1.ImageUpdate{Namespace: namespace, Name: image}
	u.Spec.Image = candorv1alpha1.Artifact{Repository: "shop/" + image, Tag: "1.0.0", Digest: digestOf(image, "1.0.0")}
	u.Spec.Containers = []candorv1alpha1.AffectedContainer{containerOf(u)}
	u.Status.Origin = &candorv1alpha1.Origin{
		Kind: deployer.KindKustomization, Namespace: "flux-system", Name: namespace, Repository: "https://git.example/deploy", Path: "apps/" + namespace,
	}
	u.Status.Candidates = []candorv1alpha1.Candidate{{
		Tag: fixed, Digest: digestOf(image, fixed), Verdict: candorv1alpha1.VerdictBetter, Removed: &candorv1alpha1.VulnerabilitySet{Total: 1},
	}}

	for _, apply := range events {
		apply(u)
	}
	return u
}

func containerOf(u *candorv1alpha1.ImageUpdate) candorv1alpha1.AffectedContainer {
	return candorv1alpha1.AffectedContainer{Kind: "Deployment", Name: u.Name, Container: "app"}
}

func opened(u *candorv1alpha1.ImageUpdate) {
	u.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionPullRequest, Status: metav1.ConditionTrue}}
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{
		State: candorv1alpha1.PullRequestOpen, URL: "https://git.example/deploy/pulls/" + u.Namespace + "-" + u.Name,
		Tag: fixed, Digest: digestOf(u.Name, fixed), Commit: "head", PlaceHash: u.Namespace + "/" + u.Name, OtherEnvironments: new(false),
		Checks: &candorv1alpha1.PullRequestChecks{Commit: "head", Passed: true, StartTime: ago(20 * time.Minute), Hold: candorv1alpha1.HoldNone},
	}
}

func planned(reason candorv1alpha1.MergeReason) event {
	return func(u *candorv1alpha1.ImageUpdate) {
		opened(u)
		u.Status.PullRequest.MergePlan = &candorv1alpha1.MergePlan{Merger: candorv1alpha1.MergerCandor, Reason: reason}
	}
}

func requested(u *candorv1alpha1.ImageUpdate) {
	opened(u)
	pr := u.Status.PullRequest
	pr.AutomaticMerge = &candorv1alpha1.AutomaticMerge{URL: pr.URL, Version: pr.Tag, Digests: []string{pr.Digest}, Time: ago(time.Second)}
}

func reaches(u *candorv1alpha1.ImageUpdate, state candorv1alpha1.PullRequestState, age time.Duration) {
	pr := u.Status.PullRequest
	pr.State = state
	u.Status.PullRequestHistory = append(u.Status.PullRequestHistory, candorv1alpha1.PullRequestEvent{
		State: state, URL: pr.URL, Version: pr.Tag, Time: ago(age), Automatic: state == candorv1alpha1.PullRequestMerged && pr.AutomaticMerge != nil,
	})
}

func mergedByCandor(age time.Duration) event {
	return func(u *candorv1alpha1.ImageUpdate) {
		requested(u)
		u.Status.PullRequest.AutomaticMerge.Confirmed = true
		reaches(u, candorv1alpha1.PullRequestMerged, age)
	}
}

func mergedByUser(age time.Duration) event {
	return func(u *candorv1alpha1.ImageUpdate) {
		opened(u)
		reaches(u, candorv1alpha1.PullRequestMerged, age)
	}
}

func reverted(u *candorv1alpha1.ImageUpdate) { reaches(u, candorv1alpha1.PullRequestReverted, 0) }

// obsolete is for an image that has lost its Findings.
func obsolete(u *candorv1alpha1.ImageUpdate) { u.Spec.Containers = nil }

func suspended(u *candorv1alpha1.ImageUpdate) {
	u.Status.Origin.Obstacle = &candorv1alpha1.Obstacle{Cause: candorv1alpha1.ObstacleSuspended}
}

// deployed adds a rollout of the fixed version that began some time ago.
func deployed(age time.Duration, steps ...func(*candorv1alpha1.Rollout)) event {
	return func(u *candorv1alpha1.ImageUpdate) {
		r := candorv1alpha1.Rollout{
			Container: containerOf(u), Tag: fixed, Digest: digestOf(u.Name, fixed), State: candorv1alpha1.RolloutStarting, StartTime: ago(age), WorkedBefore: true,
		}
		for _, step := range steps {
			step(&r)
		}
		u.Status.Rollouts = append(u.Status.Rollouts, r)
	}
}

func starts(r *candorv1alpha1.Rollout) { r.ContainerStartTime = r.StartTime }

func runs(r *candorv1alpha1.Rollout) {
	starts(r)
	r.State, r.ReadyTime = candorv1alpha1.RolloutRunning, r.StartTime
}

func restarts(r *candorv1alpha1.Rollout) { r.Trial.Interrupted = true }

func crashes(r *candorv1alpha1.Rollout) {
	starts(r)
	r.State, r.Cause, r.FailureTime = candorv1alpha1.RolloutFailed, candorv1alpha1.FailureCrash, r.StartTime
}

func findsNoNode(r *candorv1alpha1.Rollout) {
	r.State, r.Cause = candorv1alpha1.RolloutBlocked, candorv1alpha1.FailureNoNode
}

func isDown(r *candorv1alpha1.Rollout) { r.OutageTime = r.StartTime }

func ends(r *candorv1alpha1.Rollout) { r.EndTime = ago(time.Minute) }

func withTag(tag string) func(*candorv1alpha1.Rollout) {
	return func(r *candorv1alpha1.Rollout) { r.Tag, r.Digest = tag, digestOf(r.Container.Name, tag) }
}

func newFixture(changes ...change) *fixture {
	f := &fixture{tagCheck: judgment.TagCheck{HasReadStaging: true}, checkTime: tuesday}
	f.Facts = Facts{
		Update: newUpdate(production, "web", opened), Now: tuesday,
		Settings:   &Settings{Policy: &candorv1alpha1.MergePolicy{}, IsSelected: true, MinimumAge: 3 * day},
		LearnsFrom: func(namespace string) bool { return namespace != "other-tenant" },
	}
	f.edit = Edit{Base: "main", IsDiffComplete: true, Result: manifest.Result{
		IsVerified: true, Places: []manifest.Place{{File: "apps/" + production + "/kustomization.yaml"}},
		Workloads: []manifest.Workload{{Kind: "Deployment", HasProbe: true}},
	}}
	f.candidate().ScanTime = ago(time.Hour)
	stagingIs(candorv1alpha1.StagingProven)(f)

	all(changes...)(f)

	u := f.Update
	u.Status.SetOffer(f.candidate().DeepCopy())
	f.record().Risk = RiskOf(f.Facts, f.edit)
	*f.record() = judgment.Note(u, []*candorv1alpha1.ImageUpdate{u}, f.Now)
	u.Status.Readiness = judgment.NewReadiness(u, f.candidate(), f.tagCheck, f.checkTime)

	all(f.late...)(f)
	return f
}

func (f *fixture) record() *candorv1alpha1.PullRequestStatus { return f.Update.Status.PullRequest }

func (f *fixture) checks() *candorv1alpha1.PullRequestChecks { return f.record().Checks }

func (f *fixture) candidate() *candorv1alpha1.Candidate { return &f.Update.Status.Candidates[0] }

func all(changes ...change) change {
	return func(f *fixture) {
		for _, apply := range changes {
			apply(f)
		}
	}
}

func afterwards(late change) change { return func(f *fixture) { f.late = append(f.late, late) } }

func own(events ...event) change {
	return func(f *fixture) {
		for _, apply := range events {
			apply(f.Update)
		}
	}
}

func other(namespace, image string, events ...event) change {
	return func(f *fixture) { f.Others = append(f.Others, newUpdate(namespace, image, events...)) }
}

// neighbor adds another image of the namespace.
func neighbor(events ...event) change { return other(production, "api", events...) }

// elsewhere adds another team's production, which has the same image.
func elsewhere(events ...event) change { return other("mail-production", "web", events...) }

func inStaging(f *fixture) {
	f.Settings.IsStaging, f.tagCheck.HasReadStaging = true, false
	f.candidate().StagingResult = nil
}

func inStagingCluster(name, file string) change {
	return all(inStaging, func(f *fixture) { f.Settings.Cluster, f.edit.Places[0].File = name, file })
}

func stagingIs(state candorv1alpha1.StagingState) change {
	return func(f *fixture) { f.candidate().StagingResult = &candorv1alpha1.StagingResult{State: state} }
}

// at moves the clock, and the checks and scans with it.
func at(text string) change {
	now, err := time.Parse(time.RFC3339, text)
	if err != nil {
		panic(err)
	}
	return func(f *fixture) {
		f.Now, f.checkTime = now, now
		f.candidate().ScanTime, f.checks().StartTime = metav1.NewTime(now.Add(-time.Hour)), metav1.NewTime(now.Add(-time.Hour))
	}
}

func schedule(text, zone string) change {
	return func(f *fixture) { f.Settings.Policy.Schedule, f.Settings.Policy.TimeZone = text, zone }
}

func scopeMinor(f *fixture) { f.Settings.Policy.Scope = candorv1alpha1.UpdateScopeMinor }

func tags(from, to string) change {
	return func(f *fixture) { f.Update.Spec.Image.Tag, f.candidate().Tag, f.record().Tag = from, to, to }
}

// chart makes the update one from version 2.0.0 of a chart, which also has the image worker.
func chart(version, workerTag string) change {
	return func(f *fixture) {
		web := f.Update.Spec.Image
		web.Tag, web.Digest = fixed, digestOf("web", fixed)
		worker := func(tag string) candorv1alpha1.Artifact {
			return candorv1alpha1.Artifact{Repository: "shop/worker", Tag: tag, Digest: digestOf("worker", tag)}
		}

		f.record().Tag = version
		f.candidate().Chart = &candorv1alpha1.ChartUpdate{
			Name: "store", CurrentVersion: "2.0.0", Version: version, ResourcesCompared: true,
			Images: []candorv1alpha1.ImageChange{{From: f.Update.Spec.Image, To: web}, {From: worker("1.0.0"), To: worker(workerTag)}},
		}
	}
}

func workloads(list ...manifest.Workload) change { return func(f *fixture) { f.edit.Workloads = list } }

// checksAre sets the checks of a commit that is some time old.
func checksAre(age time.Duration, checks candorv1alpha1.PullRequestChecks) change {
	checks.Commit, checks.StartTime, checks.Hold = "head", ago(age), candorv1alpha1.HoldNone
	return func(f *fixture) { f.record().Checks = checks.DeepCopy() }
}

func hold(hold candorv1alpha1.MergeHold) change { return func(f *fixture) { f.checks().Hold = hold } }

func caveat(caveat candorv1alpha1.Caveat) change {
	return func(f *fixture) { f.record().Caveat = caveat }
}
