// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package staging

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/rollout"
)

const (
	day               = 24 * time.Hour
	vulnerable, fixed = "1.0.0", "1.0.1"
	stagingPR         = "https://git.example/shop/deploy/pull/1"
)

var (
	now        = time.Date(2027, time.January, 4, 12, 0, 0, 0, time.UTC)
	container  = candorv1alpha1.AffectedContainer{Kind: "Deployment", Name: "web", Container: "app"}
	bySelector = &candorv1alpha1.Staging{NamespaceSelector: &metav1.LabelSelector{}}
)

type change = func(*candorv1alpha1.ImageUpdate)

func newUpdate(namespace string, changes ...change) *candorv1alpha1.ImageUpdate {
	u := &candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, UID: types.UID(namespace)}}
	u.Spec.Image = candorv1alpha1.Artifact{Repository: "shop/web", Tag: "1.0.0", Digest: "sha256:1.0.0"}
	u.Spec.Containers = []candorv1alpha1.AffectedContainer{container}
	u.Status.Origin = &candorv1alpha1.Origin{Path: namespace}
	publishes("1.0.1")(u)
	for _, apply := range changes {
		apply(u)
	}
	return u
}

func publishes(tag string) change {
	return func(u *candorv1alpha1.ImageUpdate) {
		removed := &candorv1alpha1.VulnerabilitySet{Total: int32(len(u.Status.Candidates) + 1)}
		u.Status.Candidates = slices.Insert(u.Status.Candidates, 0, candorv1alpha1.Candidate{Tag: tag, Digest: "sha256:" + tag, Verdict: candorv1alpha1.VerdictBetter, Removed: removed})
	}
}

func offers(u *candorv1alpha1.ImageUpdate) { u.Status.SetOffer(u.Status.Candidates[0].DeepCopy()) }

func has(state candorv1alpha1.PullRequestState) change {
	return func(u *candorv1alpha1.ImageUpdate) {
		u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{State: state, URL: stagingPR, Tag: "1.0.1", Digest: "sha256:1.0.1"}
		if state == candorv1alpha1.PullRequestDeclined || state == candorv1alpha1.PullRequestReverted {
			u.Status.PullRequest.DeclinedTags = []string{"1.0.1"}
		}
	}
}

// shows gives the update a rollout of 1.0.1 that reached its state some time ago. One that runs was seen to work until now.
func shows(state candorv1alpha1.RolloutState, ago time.Duration) change {
	return func(u *candorv1alpha1.ImageUpdate) {
		r := candorv1alpha1.Rollout{Container: container, Tag: fixed, Digest: u.Status.Candidates[0].Digest, State: state, StartTime: at(-ago), FailureTime: at(-ago)}
		if state == candorv1alpha1.RolloutRunning {
			r.ReadyTime, r.Trial = at(-ago), candorv1alpha1.Trial{StartTime: at(-ago), SeenTime: at(0)}
		}
		u.Status.Rollouts = []candorv1alpha1.Rollout{r}
	}
}

func runsFor(d time.Duration) change { return shows(candorv1alpha1.RolloutRunning, d) }

func isDown(u *candorv1alpha1.ImageUpdate) { u.Status.Rollouts[0].OutageTime = at(0) }

func movedOn(ago time.Duration) change {
	return func(u *candorv1alpha1.ImageUpdate) {
		u.Spec.Containers = nil
		u.Status.Rollouts[0].EndTime = at(-ago)
		u.Status.Rollouts[0].Trial.SeenTime = at(-ago)
	}
}

func ownedBy(owner string) change {
	return func(u *candorv1alpha1.ImageUpdate) { u.Spec.Owner = owner }
}

// copiedTo gives the image another repository, and its candidate a digest.
func copiedTo(repository, digest string) change {
	return func(u *candorv1alpha1.ImageUpdate) {
		u.Spec.Image.Repository = repository
		u.Status.Candidates[0].Digest = digest
	}
}

// newPod has been ready for two hours.
func newPod(image, digest string) *corev1.Pod {
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: at(-2 * hour)}}
	return &corev1.Pod{
		Spec:   corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: image}}},
		Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{Name: "app", Ready: true, ImageID: "image@" + digest, State: running}}},
	}
}

func surveyOf(pods ...*corev1.Pod) map[string]*rollout.Survey {
	survey := rollout.NewSurvey(now, "team", "")
	for _, pod := range pods {
		survey.AddPod(pod)
	}
	return map[string]*rollout.Survey{"staging": survey}
}

// follow applies the default policy to u, with the witnesses as staging.
func follow(u *candorv1alpha1.ImageUpdate, witnesses ...*candorv1alpha1.ImageUpdate) *candorv1alpha1.Candidate {
	facts := Facts{After: bySelector, Now: now, Witnesses: witnesses, Surveys: map[string]*rollout.Survey{}}
	for _, witness := range witnesses {
		facts.Surveys[witness.Namespace] = rollout.NewSurvey(now, "", "")
	}
	facts.Apply(u)
	return imageupdate.FindVersion(u, fixed)
}

func stateOf(u *candorv1alpha1.ImageUpdate) candorv1alpha1.StagingState {
	return imageupdate.StagingStateOf(imageupdate.FindVersion(u, "1.0.1"))
}

func TestWhatAnUpdateInStagingMeansForTheOthers(t *testing.T) {
	isBlocked := func(u *candorv1alpha1.ImageUpdate) {
		u.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionPullRequest, Reason: candorv1alpha1.ReasonImageNotEditable}}
	}
	hasBlocked := func(u *candorv1alpha1.ImageUpdate) {
		u.Status.Rollouts = append(u.Status.Rollouts, candorv1alpha1.Rollout{Digest: "sha256:1.0.1", State: candorv1alpha1.RolloutBlocked, StartTime: at(0)})
	}
	hasWorker := func(u *candorv1alpha1.ImageUpdate) {
		u.Spec.Containers = append(u.Spec.Containers, candorv1alpha1.AffectedContainer{Kind: "Deployment", Name: "worker"})
	}
	hasContainer := func(u *candorv1alpha1.ImageUpdate) { u.Spec.Containers = []candorv1alpha1.AffectedContainer{container} }
	followsDecline := func(u *candorv1alpha1.ImageUpdate) {
		u.Status.Candidates[0].StagingResult = &candorv1alpha1.StagingResult{State: candorv1alpha1.StagingDeclined}
	}
	editsBase := func(u *candorv1alpha1.ImageUpdate) { u.Status.PullRequest.OtherEnvironments = new(true) }
	open, merged := has(candorv1alpha1.PullRequestOpen), has(candorv1alpha1.PullRequestMerged)

	for name, test := range map[string]struct {
		staging  []change
		want     candorv1alpha1.StagingState
		hasOffer bool
	}{
		"a run of a day":                     {[]change{merged, runsFor(day)}, candorv1alpha1.StagingProven, true},
		"a run that has ended":               {[]change{runsFor(9 * day), movedOn(day)}, candorv1alpha1.StagingProven, true},
		"a shorter run":                      {[]change{merged, runsFor(time.Hour)}, candorv1alpha1.StagingOnTrial, false},
		"a run that ended early":             {[]change{runsFor(2 * day), movedOn(2*day - time.Hour)}, candorv1alpha1.StagingUnknown, false},
		"an outage":                          {[]change{runsFor(2 * day), isDown}, candorv1alpha1.StagingDown, false},
		"a run that ended early, a week ago": {[]change{runsFor(8 * day), movedOn(8*day - time.Hour)}, candorv1alpha1.StagingUnproven, true},
		"a run beside a blocked workload":    {[]change{runsFor(2 * day), hasBlocked}, candorv1alpha1.StagingPending, false},
		"a run beside an old workload":       {[]change{open, runsFor(2 * day), hasWorker}, candorv1alpha1.StagingPending, false},
		"a decline before staging":           {[]change{followsDecline}, candorv1alpha1.StagingDeclined, false},
		"a run that has gone back":           {[]change{runsFor(9 * day), movedOn(3 * day), hasContainer}, candorv1alpha1.StagingUnproven, true},
		"a queued update":                    {[]change{offers}, candorv1alpha1.StagingPending, false},
		"an open pull request":               {[]change{open}, candorv1alpha1.StagingPending, false},
		"an edit of a base":                  {[]change{open, editsBase}, candorv1alpha1.StagingMayBeShared, false},
		"a full node":                        {[]change{merged, shows(candorv1alpha1.RolloutBlocked, day)}, candorv1alpha1.StagingPending, false},
		"a crash":                            {[]change{merged, shows(candorv1alpha1.RolloutFailed, day)}, candorv1alpha1.StagingFailed, false},
		"a revert":                           {[]change{has(candorv1alpha1.PullRequestReverted)}, candorv1alpha1.StagingTakenBack, false},
		"a closed pull request":              {[]change{has(candorv1alpha1.PullRequestDeclined)}, candorv1alpha1.StagingDeclined, false},
		"a value without an edit":            {[]change{offers, isBlocked}, candorv1alpha1.StagingUnknown, false},
	} {
		t.Run(name, func(t *testing.T) {
			g, u := NewWithT(t), newUpdate("production")
			Facts{After: bySelector, Now: now, Witnesses: []*candorv1alpha1.ImageUpdate{newUpdate("staging", test.staging...)}}.Apply(u)
			g.Expect(stateOf(u)).To(Equal(test.want))
			g.Expect(imageupdate.Choose(&u.Status) != nil).To(Equal(test.hasOffer))
			g.Expect(Describe(&u.Status.Candidates[0], true)).NotTo(BeEmpty())
		})
	}
}

func TestWhatThePodsInStagingMeanForTheOthers(t *testing.T) {
	ofOtherTeam := newPod("shop/web:1.0.1", "sha256:1.0.1")
	ofOtherTeam.Labels = map[string]string{"team": "blog"}

	for name, test := range map[string]struct {
		pod  *corev1.Pod
		want string
	}{
		"a mirror":                    {newPod("mirror.example/hub/shop/web:1.0.1", "sha256:1.0.1"), "Proven "},
		"another name and tag":        {newPod("shop/web-dev:1.0.1-9f8e7d6", "sha256:1.0.1"), "Proven "},
		"the image of one platform":   {newPod("shop/web:1.0.1", "sha256:amd64"), "Proven "},
		"a copy with another digest":  {newPod("staging/web:1.0.1", "sha256:copy"), "Unproven OtherDigest"},
		"Docker's official image":     {newPod("web:1.0.1", "sha256:official"), "Absent "},
		"another team's Pod":          {ofOtherTeam, "Absent "},
		"another image":               {newPod("shop/db:1.0.1", "sha256:db"), "Absent "},
		"an earlier version":          {newPod("shop/web:0.9.0", "sha256:0.9.0"), "Unknown "},
		"a tag that can move":         {newPod("shop/web:latest", "sha256:0.9.0"), "Unknown "},
		"a tag that is not pulled":    {newPod("shop/web:1.0.1", ""), "Unknown "},
		"the next major version":      {newPod("shop/web:2.0.0", "sha256:2.0.0"), "Unproven OtherVersions"},
		"a build without any version": {newPod("shop/web:staging-9c83f27", "sha256:build"), "Unproven OtherVersions"},
	} {
		u := newUpdate("production", ownedBy("shop"))
		c := &u.Status.Candidates[0]
		c.ImageHashes = HashImages([]string{"sha256:amd64", "sha256:arm64"})

		Facts{After: &candorv1alpha1.Staging{Hours: new(int32(2))}, Now: now, Surveys: surveyOf(test.pod)}.Apply(u)
		NewWithT(t).Expect(fmt.Sprint(c.StagingResult.State, " ", c.StagingResult.Cause)).To(Equal(test.want), name)
	}
}

func TestNarrowingRemovesOnlyOtherImagesAndChangesNoResult(t *testing.T) {
	inChart := newPod("shop/worker:7.0.1", "sha256:worker")
	inChart.Labels = map[string]string{"helm.sh/chart": "store-2.0.0"}
	isChart := func(u *candorv1alpha1.ImageUpdate) {
		u.Status.Candidates[0].Chart = &candorv1alpha1.ChartUpdate{Name: "store", Version: "2.0.0"}
	}

	for name, test := range map[string]struct {
		pod     *corev1.Pod
		changes []change
		kept    int
	}{
		"the version":              {pod: newPod("shop/web:1.0.1", "sha256:1.0.1"), kept: 1},
		"an earlier version":       {pod: newPod("staging/web:0.9.0", "sha256:0.9.0"), kept: 1},
		"a copy with another name": {pod: newPod("shop/web-dev:9f8e7d6", "sha256:1.0.1"), kept: 1},
		"an image of its chart":    {pod: inChart, changes: []change{isChart}, kept: 1},
		"an image of other charts": {pod: inChart},
	} {
		all := Facts{After: bySelector, Now: now, Surveys: surveyOf(test.pod)}
		all.Surveys["blog"] = surveyOf(newPod("blog/db:1.0.1", "sha256:db"))["staging"]
		g, want, got := NewWithT(t), newUpdate("production", test.changes...), newUpdate("production", test.changes...)

		narrow := all.NarrowTo(got)

		g.Expect(narrow.Surveys).To(HaveLen(test.kept), name)
		g.Expect(all.Surveys).To(HaveLen(2), name)
		g.Expect(narrow.Apply(got)).To(Equal(all.Apply(want)), name)
		g.Expect(got.Status).To(Equal(want.Status), name)
		g.Expect(narrow.FindVersion(got)).To(Equal(all.FindVersion(want)), name)
		g.Expect(narrow.DependsOnPods(got, &got.Status.Candidates[0])).To(Equal(all.DependsOnPods(want, &want.Status.Candidates[0])), name)
	}
}

func TestNoVersionGetsAReviewWhileStagingTriesALaterOne(t *testing.T) {
	u := newUpdate("production", publishes("1.0.2"))
	u.Status.Candidates[0].Verdict = "" // it awaits its scan
	Facts{After: bySelector, Now: now, Surveys: surveyOf(newPod("shop/web:1.0.2", "sha256:1.0.2"))}.Apply(u)
	NewWithT(t).Expect(imageupdate.Choose(&u.Status)).To(BeNil())
}

func TestOtherHoursApplyAtOnce(t *testing.T) {
	for name, facts := range map[string]Facts{
		"an ImageUpdate": {Witnesses: []*candorv1alpha1.ImageUpdate{newUpdate("staging", runsFor(2*hour))}},
		"only Pods":      {Surveys: surveyOf(newPod("shop/web:1.0.1", "sha256:1.0.1"))},
	} {
		g, u := NewWithT(t), newUpdate("production")
		apply := func(hours int32, later time.Duration) candorv1alpha1.StagingState {
			facts.After, facts.Now = &candorv1alpha1.Staging{Hours: &hours}, now.Add(later)
			facts.Apply(u)
			return stateOf(u)
		}

		g.Expect(apply(24, 0)).To(Equal(candorv1alpha1.StagingOnTrial), name)
		g.Expect(apply(2, 0)).To(Equal(candorv1alpha1.StagingProven), name)
		g.Expect(apply(3, day)).To(Equal(candorv1alpha1.StagingOnTrial), name+": the clock adds nothing")
	}
}

func TestZeroHoursStillNeedAWorkingVersion(t *testing.T) {
	u, witness := newUpdate("production"), newUpdate("staging", runsFor(hour))
	witness.Status.Rollouts[0].Trial = candorv1alpha1.Trial{Interrupted: true}
	Facts{After: &candorv1alpha1.Staging{Hours: new(int32(0))}, Now: now, Witnesses: []*candorv1alpha1.ImageUpdate{witness}}.Apply(u)
	NewWithT(t).Expect(Describe(&u.Status.Candidates[0], true)).To(HavePrefix("The update waits, because this version keeps restarting"))
}

func TestAReviewFollowsSevenDaysAfterTheEarliestEndOfATrial(t *testing.T) {
	c := follow(newUpdate("production"), newUpdate("staging", runsFor(hour)))
	NewWithT(t).Expect(c.StagingResult.ReviewTime).To(Equal(at(23*hour + 7*day)))
}

func TestAProofOutlastsItsStaging(t *testing.T) {
	g := NewWithT(t)
	for digest, want := range map[string]candorv1alpha1.StagingState{"sha256:1.0.1": candorv1alpha1.StagingProven, "sha256:copy": candorv1alpha1.StagingUnproven} {
		u := newUpdate("production")
		follow(u, newUpdate("staging", copiedTo("staging/web", digest), runsFor(day)))
		g.Expect(follow(u).StagingResult.State).To(Equal(want))
	}
}

func TestTheTrialOfAnotherBuildDoesNotCountForThisOne(t *testing.T) {
	u := newUpdate("production")
	earlier := newPod("shop/web:1.0.1", "sha256:earlier")
	earlier.Status.ContainerStatuses[0].State.Running.StartedAt = at(-day)
	Facts{After: bySelector, Now: now, Surveys: surveyOf(earlier)}.Apply(u)
	Facts{After: bySelector, Now: now, Surveys: surveyOf(newPod("shop/web:1.0.1", "sha256:1.0.1"))}.Apply(u)
	NewWithT(t).Expect(stateOf(u)).To(Equal(candorv1alpha1.StagingOnTrial))
}

func TestOneNamespaceLendsItsTrialToNoOther(t *testing.T) {
	g, u, proven := NewWithT(t), newUpdate("production"), newUpdate("east", runsFor(day))
	g.Expect(follow(u, proven).StagingResult.State).To(Equal(candorv1alpha1.StagingProven))

	Facts{After: bySelector, Now: now, Witnesses: []*candorv1alpha1.ImageUpdate{proven}, Surveys: surveyOf(newPod("shop/web:1.0.1", "sha256:1.0.1"))}.Apply(u)
	g.Expect(stateOf(u)).To(Equal(candorv1alpha1.StagingOnTrial))

	follow(u, proven, newUpdate("west", has(candorv1alpha1.PullRequestDeclined)))
	g.Expect(follow(u).StagingResult.State).To(Equal(candorv1alpha1.StagingUnknown), "a decline does not turn into a proof")
}

func TestAVersionThatLosesItsProofGetsAWeekToRegainIt(t *testing.T) {
	g, u, witness := NewWithT(t), newUpdate("production"), newUpdate("staging", runsFor(30*day))
	follow(u, witness)
	witness.Status.Rollouts[0].Trial = candorv1alpha1.Trial{Interrupted: true}

	for _, later := range []time.Duration{0, 6 * day, 7 * day} {
		Facts{After: bySelector, Now: now.Add(later), Witnesses: []*candorv1alpha1.ImageUpdate{witness}}.Apply(u)
		g.Expect(imageupdate.AwaitsStaging(&u.Status.Candidates[0])).To(Equal(later < 7*day), "after %s", later)
	}
}

func TestOneOutcomeProvesAllImagesOfARelease(t *testing.T) {
	artifact := func(repository string) candorv1alpha1.Artifact {
		return candorv1alpha1.Artifact{Repository: repository, Digest: "sha256:" + repository}
	}
	web := func(u *candorv1alpha1.ImageUpdate) {
		u.Status.Candidates[0].Companions = []candorv1alpha1.ImageChange{{To: artifact("shop/api")}}
	}
	witness := newUpdate("staging", web, has(candorv1alpha1.PullRequestMerged), runsFor(day))
	witness.Status.PullRequest.Outcomes = NoteMerge(nil, "staging", stagingPR, rollout.FindMergedID(witness))
	u := newUpdate("production", copiedTo("shop/api", "sha256:shop/api"))
	c, g := &u.Status.Candidates[0], NewWithT(t)
	g.Expect(compare(u, c, DueOutcomes(witness, nil, nil)[0].ReleaseIdentity)).To(Equal(same))

	c.Chart = &candorv1alpha1.ChartUpdate{Version: "2.0.0", Images: []candorv1alpha1.ImageChange{{To: artifact("shop/api")}, {To: artifact("shop/web")}}}
	g.Expect(compare(u, c, identify("shop/web", fixed, "sha256:shop/web", "2.0.0"))).To(Equal(same))
}

func TestOnlyAClusterThatCanBeStagingRenewsALongTrial(t *testing.T) {
	after := &candorv1alpha1.Staging{Clusters: []string{"staging"}}
	for cluster, want := range map[string]bool{"staging": true, "production": false} {
		witness := newUpdate("shop", has(candorv1alpha1.PullRequestMerged), runsFor(day))
		witness.Status.PullRequest.Outcomes = NoteMerge(nil, cluster, stagingPR, "release")
		NewWithT(t).Expect(RenewalFor(witness, nil, after).IsAwaited).To(Equal(want), cluster)
	}
}

func TestAnotherTeamNeitherVouchesNorVetoes(t *testing.T) {
	g := NewWithT(t)
	open, fails := has(candorv1alpha1.PullRequestOpen), shows(candorv1alpha1.RolloutFailed, 0)
	shop := func(namespace string, changes ...change) *candorv1alpha1.ImageUpdate {
		return newUpdate(namespace, append(changes, ownedBy("shop"))...)
	}
	blog := func(c change) *candorv1alpha1.ImageUpdate { return newUpdate("blog-staging", ownedBy("blog"), c) }

	waiting := follow(shop("production"), shop("staging", open), blog(runsFor(9*day)))
	g.Expect(Describe(waiting, true)).To(Equal("The update waits until this version has run in staging. See " + stagingPR + "."))
	g.Expect(follow(shop("production"), shop("staging", runsFor(day)), blog(fails)).StagingResult.State).To(Equal(candorv1alpha1.StagingProven))
	g.Expect(follow(shop("production"), blog(runsFor(day))).StagingResult.State).To(Equal(candorv1alpha1.StagingAbsent))

	for _, production := range []*candorv1alpha1.ImageUpdate{newUpdate("production"), shop("production")} {
		c := follow(production, shop("staging", runsFor(day)), newUpdate("blog-staging", open))
		g.Expect(c.StagingResult.State).To(Equal(candorv1alpha1.StagingPending))
		g.Expect(Describe(c, true)).To(ContainSubstring("ownerLabel"))
	}
}

func TestTheOrderOfTheWitnessesChangesNothing(t *testing.T) {
	kinds := [][]change{
		{runsFor(hour)},
		{runsFor(day)},
		{runsFor(2 * day)},
		{runsFor(2 * day), movedOn(hour)},
		{runsFor(2 * day), movedOn(47 * hour)},
		{runsFor(day), isDown},
		{offers},
		{has(candorv1alpha1.PullRequestOpen)},
		{copiedTo("copy/web", "sha256:copy"), runsFor(day)},
	}
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 0))
		var witnesses []*candorv1alpha1.ImageUpdate
		for range 4 {
			witnesses = append(witnesses, newUpdate(fmt.Sprint("staging-", random.IntN(2)), kinds[random.IntN(len(kinds))]...))
		}

		u := newUpdate("production")
		want := *follow(u, witnesses...).StagingResult
		slices.Reverse(witnesses)
		NewWithT(t).Expect(*follow(u, witnesses...).StagingResult).To(Equal(want), "seed %d", seed)
	}
}

func TestACopyHearsOfAFailureAndAnOpenPullRequest(t *testing.T) {
	for name, isCopy := range map[string]change{
		"a mirror with other digests":    copiedTo("mirror/shop/web", "sha256:copy"),
		"a project for each environment": copiedTo("staging/web", "sha256:copy"),
		"a repository without a project": copiedTo("web", "sha256:copy"),
		"another name":                   copiedTo("shop/web-dev", "sha256:1.0.1"),
	} {
		g, u := NewWithT(t), newUpdate("production")
		witness := newUpdate("staging", isCopy, has(candorv1alpha1.PullRequestOpen))
		g.Expect(IsRelated(u, witness)).To(BeTrue(), name)
		g.Expect(Describe(follow(u, witness), true)).To(ContainSubstring(stagingPR), name)

		shows(candorv1alpha1.RolloutFailed, 0)(witness)
		c := follow(u, witness)
		g.Expect(c.StagingResult.State).To(Equal(candorv1alpha1.StagingFailed), name)
		g.Expect(imageupdate.ListDoubts(u, c)).NotTo(BeEmpty(), "a pull request that is already open needs a review")
	}
}

func TestACorrectedBuildOfATagIsJudgedByItself(t *testing.T) {
	broken := newUpdate("staging", copiedTo("shop/web", "sha256:broken"), shows(candorv1alpha1.RolloutFailed, 2*day))
	c := follow(newUpdate("production"), broken, newUpdate("staging", runsFor(day)))
	NewWithT(t).Expect(c.StagingResult.State).To(Equal(candorv1alpha1.StagingProven))
}

func TestWhetherTwoReleasesAreTheSame(t *testing.T) {
	hasPlatforms := func(digests ...string) change {
		return func(u *candorv1alpha1.ImageUpdate) { u.Status.Candidates[0].ImageHashes = HashImages(digests) }
	}
	inChart := func(version string) change {
		return func(u *candorv1alpha1.ImageUpdate) {
			c := &u.Status.Candidates[0]
			c.Chart = &candorv1alpha1.ChartUpdate{Version: version, Images: imageupdate.Changes(u.Spec.Image, *c)}
		}
	}
	isRebuild := func(u *candorv1alpha1.ImageUpdate) { u.Spec.Image.Tag = fixed }
	other := copiedTo("shop/web", "sha256:other")

	for name, test := range map[string]struct {
		own, theirs []change
		want        likeness
	}{
		"a copy of one platform":         {[]change{other}, []change{hasPlatforms("sha256:other")}, same},
		"two indexes share one platform": {[]change{hasPlatforms("a", "b")}, []change{other, hasPlatforms("a", "c")}, alike},
		"a rebuild of the running tag":   {[]change{isRebuild}, []change{other}, different},
		"Docker's official image":        {nil, []change{copiedTo("library/web", "sha256:other")}, different},
		"a copy of the official image":   {[]change{copiedTo("web", "sha256:copy")}, []change{copiedTo("library/web", "sha256:other")}, alike},
		"the same chart":                 {[]change{inChart("2.0.0")}, []change{inChart("2.0.0")}, same},
		"another chart with the image":   {[]change{inChart("2.0.0")}, []change{inChart("2.0.1")}, different},
		"the image without the chart":    {[]change{inChart("2.0.0")}, nil, part},
		"the image within a chart":       {nil, []change{inChart("2.0.0")}, same},
	} {
		u, witness := newUpdate("production", test.own...), newUpdate("staging", test.theirs...)
		got := compare(u, &u.Status.Candidates[0], IdentityOf(witness, &witness.Status.Candidates[0]))
		NewWithT(t).Expect(got).To(Equal(test.want), name)
	}
}

func TestThePodsOfAChartAreTriedTogether(t *testing.T) {
	u := newUpdate("production")
	c := &u.Status.Candidates[0]
	c.Chart = &candorv1alpha1.ChartUpdate{Name: "store", Version: "2.0.0", Images: imageupdate.Changes(u.Spec.Image, *c)}
	web, worker := newPod("shop/web:1.0.1", "sha256:1.0.1"), newPod("shop/worker:3.0", "sha256:worker")
	worker.Status.ContainerStatuses[0].RestartCount = 9
	worker.Status.ContainerStatuses[0].State.Running.StartedAt = at(-10 * minute)
	stateWith := func(chart string, pods ...*corev1.Pod) candorv1alpha1.StagingState {
		for _, pod := range pods {
			pod.Labels = map[string]string{"helm.sh/chart": chart}
		}
		c.StagingResult = nil
		Facts{After: &candorv1alpha1.Staging{Hours: new(int32(1))}, Now: now, Surveys: surveyOf(pods...)}.Apply(u)
		return c.StagingResult.State
	}

	g := NewWithT(t)
	g.Expect(stateWith("store-2.0.0", web)).To(Equal(candorv1alpha1.StagingProven))
	g.Expect(stateWith("store-2.0.0", web, worker)).To(Equal(candorv1alpha1.StagingOnTrial))
	g.Expect(stateWith("store-1.9.0", web)).To(Equal(candorv1alpha1.StagingUnknown))
	g.Expect(stateWith("store-3.0.0", web)).To(Equal(candorv1alpha1.StagingUnproven))
}

func TestAnInvalidSelectorLetsNothingThrough(t *testing.T) {
	u := newUpdate("production")
	misspelled := &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "environment", Operator: "in"}}}
	for _, later := range []time.Duration{0, 30 * day} {
		Facts{After: &candorv1alpha1.Staging{NamespaceSelector: misspelled}, Now: now.Add(later)}.Apply(u)
		NewWithT(t).Expect(imageupdate.Choose(&u.Status)).To(BeNil())
		NewWithT(t).Expect(Describe(&u.Status.Candidates[0], true)).To(ContainSubstring("Correct the selector"))
	}
}

func TestATagThatOnlyStagingHasMustBeCopied(t *testing.T) {
	g, u := NewWithT(t), newUpdate("production")
	u.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchTags}
	findMissing := func(tag string) string {
		running := Facts{Surveys: surveyOf(newPod("staging/web:"+tag, "sha256:"+tag))}.FindRunning(u)
		return imageupdate.FindMissingTag(u, running, candorv1alpha1.UpdateScopePatch)
	}

	g.Expect(findMissing(fixed)).To(BeEmpty(), "it is a candidate")
	u.Status.Candidates = nil
	g.Expect(findMissing("1.1.0")).To(BeEmpty(), "it is beyond the scope")
	g.Expect(findMissing(vulnerable)).To(BeEmpty())

	advice := imageupdate.AdviseWithoutOffer(u, imageupdate.Situation{IsSearched: true, MissingTag: findMissing(fixed)})
	g.Expect(advice.Action).To(Equal(candorv1alpha1.AdviceCopyTag))
	g.Expect(advice.Message).To(HavePrefix("Copy the tag 1.0.1 to shop/web"))
}

func TestAWaitForNothingEndsInAReview(t *testing.T) {
	g, u := NewWithT(t), newUpdate("production")
	for days, want := range []candorv1alpha1.StagingState{0: candorv1alpha1.StagingUnknown, 6: candorv1alpha1.StagingUnknown, 7: candorv1alpha1.StagingUnproven, 8: candorv1alpha1.StagingUnproven} {
		if want != "" {
			Facts{After: &candorv1alpha1.Staging{Clusters: []string{"staging"}}, Now: now.Add(time.Duration(days) * day)}.Apply(u)
			g.Expect(stateOf(u)).To(Equal(want), "after %d days", days)
		}
	}
	g.Expect(imageupdate.ListDoubts(u, imageupdate.Choose(&u.Status))).To(ConsistOf(HaveField("Objection", candorv1alpha1.ObjectionUnproven)))
}

func TestANewExploitWaitsOnlyAfterAFailure(t *testing.T) {
	isExploited := func(u *candorv1alpha1.ImageUpdate) {
		u.Status.Candidates[0].Urgency = candorv1alpha1.Urgency{Exploited: true, ExploitedDate: now.Format(time.DateOnly)}
	}

	g, u, witness := NewWithT(t), newUpdate("production", isExploited), newUpdate("staging", has(candorv1alpha1.PullRequestOpen))
	for _, later := range []time.Duration{0, 10 * day} {
		Facts{After: bySelector, Now: now.Add(later), Witnesses: []*candorv1alpha1.ImageUpdate{witness}}.Apply(u)
		g.Expect(stateOf(u)).To(Equal(candorv1alpha1.StagingUrgent))
	}

	shows(candorv1alpha1.RolloutFailed, 0)(witness)
	Facts{After: bySelector, Now: now, Witnesses: []*candorv1alpha1.ImageUpdate{witness}}.Apply(u)
	g.Expect(imageupdate.Choose(&u.Status)).To(BeNil())
}

func TestNewReleasesNeitherOvertakeNorDelayTheOneInStaging(t *testing.T) {
	for seed := range uint64(20) {
		g, random := NewWithT(t), rand.New(rand.NewPCG(seed, 0))
		u, witness, merge := newUpdate("production"), newUpdate("staging", has(candorv1alpha1.PullRequestOpen)), 1+random.IntN(40)

		for today := range merge + 20 {
			if random.IntN(4) == 0 {
				publishes(fmt.Sprint("1.0.", today+2))(u)
			}
			if today == merge {
				runsFor(-time.Duration(today) * day)(witness)
			}
			if today >= merge {
				witness.Status.Rollouts[0].Trial.SeenTime = at(time.Duration(today) * day)
			}
			Facts{After: bySelector, Now: now.Add(time.Duration(today) * day), Witnesses: []*candorv1alpha1.ImageUpdate{witness}}.Apply(u)

			if today <= merge {
				g.Expect(imageupdate.Choose(&u.Status)).To(BeNil(), "seed %d, day %d", seed, today)
				g.Expect(imageupdate.Awaited(&u.Status).Tag).To(Equal("1.0.1"))
			} else {
				g.Expect(imageupdate.Choose(&u.Status)).To(HaveField("Tag", "1.0.1"), "seed %d, day %d", seed, today)
			}
		}
	}
}

func TestWhatTheOutcomesOfOtherClustersMean(t *testing.T) {
	type outcome = candorv1alpha1.ClusterOutcome
	trial := candorv1alpha1.Trial{StartTime: at(-day), SeenTime: at(0)}
	runs := outcome{State: candorv1alpha1.StagingRunning, Cluster: "eu-staging", Trial: trial, URL: "2"}
	with := func(edit func(*outcome)) outcome { o := runs; edit(&o); return o }
	closed := func(source string) outcome {
		return outcome{State: candorv1alpha1.StagingDeclined, Cluster: runs.Cluster, SourceHash: source, URL: "1"}
	}

	for name, test := range map[string]struct {
		outcomes []outcome
		want     candorv1alpha1.StagingState
	}{
		"a trial of a day":                  {[]outcome{runs}, candorv1alpha1.StagingProven},
		"a trial that was seen once":        {[]outcome{with(func(o *outcome) { o.Trial.SeenTime = trial.StartTime })}, candorv1alpha1.StagingOnTrial},
		"a cluster that is not listed":      {[]outcome{with(func(o *outcome) { o.Cluster = "lab" })}, candorv1alpha1.StagingUnknown},
		"a state of a later Candor":         {[]outcome{with(func(o *outcome) { o.State = "Proven" })}, candorv1alpha1.StagingUnknown},
		"the team's own outcome":            {[]outcome{with(func(o *outcome) { o.OwnerHash = HashOwner("shop") })}, candorv1alpha1.StagingProven},
		"another team's outcome":            {[]outcome{with(func(o *outcome) { o.OwnerHash = HashOwner("blog") })}, candorv1alpha1.StagingUnknown},
		"a second pull request":             {[]outcome{closed(""), runs}, candorv1alpha1.StagingProven},
		"a decline in a second environment": {[]outcome{closed("other"), runs}, candorv1alpha1.StagingDeclined},
	} {
		u := newUpdate("production", ownedBy("shop"))
		for i := range test.outcomes {
			test.outcomes[i].ReleaseIdentity = IdentityOf(u, &u.Status.Candidates[0])
		}
		u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{OtherOutcomes: WithRead(u, nil, test.outcomes)}

		Facts{After: &candorv1alpha1.Staging{Clusters: []string{"eu staging"}}, Now: now}.Apply(u)
		NewWithT(t).Expect(stateOf(u)).To(Equal(test.want), name)
	}
}

func TestAFullListOfOutcomesKeepsTheTeamsOwn(t *testing.T) {
	u := newUpdate("production", ownedBy("shop"))
	identity := IdentityOf(u, &u.Status.Candidates[0])
	read := []candorv1alpha1.ClusterOutcome{{State: candorv1alpha1.StagingRunning, ReleaseIdentity: identity, OwnerHash: HashOwner("shop")}}
	for team := range candorv1alpha1.MaxOutcomes {
		read = append(read, candorv1alpha1.ClusterOutcome{State: candorv1alpha1.StagingPending, ReleaseIdentity: identity, OwnerHash: fmt.Sprint(team)})
	}
	NewWithT(t).Expect(WithRead(u, nil, read)).To(And(HaveLen(candorv1alpha1.MaxOutcomes), ContainElement(read[0])))
}

func TestEachChangeOfAnOutcomeIsDueOnce(t *testing.T) {
	g, u := NewWithT(t), newUpdate("staging", has(candorv1alpha1.PullRequestMerged))
	pr := u.Status.PullRequest
	pr.Outcomes = NoteMerge(nil, "staging", pr.URL, rollout.FindMergedID(u))
	write := func() (states []candorv1alpha1.StagingState) {
		for _, outcome := range DueOutcomes(u, nil, nil) {
			pr.Outcomes, states = WithWritten(pr.Outcomes, outcome), append(states, outcome.State)
		}
		return states
	}

	g.Expect(write()).To(BeEmpty())
	shows(candorv1alpha1.RolloutStarting, 0)(u)
	g.Expect(write()).To(BeEmpty())

	for _, state := range []candorv1alpha1.RolloutState{candorv1alpha1.RolloutFailed, candorv1alpha1.RolloutRunning, candorv1alpha1.RolloutFailed} {
		shows(state, 0)(u)
		g.Expect(write()).To(ConsistOf(BeEquivalentTo(state)))
		g.Expect(write()).To(BeEmpty())
	}

	u.Status.Rollouts = nil
	g.Expect(write()).To(ConsistOf(candorv1alpha1.StagingUnknown), "the failure has ended with its workload")
}

func TestAnOutcomeIsRenewedAtTheEndOfItsTrialAndEverMoreRarely(t *testing.T) {
	u := newUpdate("staging", has(candorv1alpha1.PullRequestMerged), runsFor(0))
	pr := u.Status.PullRequest
	pr.Outcomes = NoteMerge(nil, "staging", pr.URL, rollout.FindMergedID(u))

	var written []int
	for hours := range 80 {
		u.Status.Rollouts[0].Trial.SeenTime = at(time.Duration(hours) * hour)
		for _, outcome := range DueOutcomes(u, nil, &candorv1alpha1.Staging{Hours: new(int32(20))}) {
			pr.Outcomes, written = WithWritten(pr.Outcomes, outcome), append(written, hours)
		}
	}
	NewWithT(t).Expect(written).To(Equal([]int{0, 6, 12, 18, 20, 26, 33, 42, 53, 67}))
}

func TestAllNamespacesOfOneSourceWriteTheGravestOutcome(t *testing.T) {
	var updates []candorv1alpha1.ImageUpdate
	for namespace, state := range map[string]candorv1alpha1.RolloutState{"east": candorv1alpha1.RolloutRunning, "west": candorv1alpha1.RolloutFailed} {
		u := newUpdate(namespace, has(candorv1alpha1.PullRequestMerged), shows(state, 0))
		u.Status.Origin.Path = "base"
		u.Status.PullRequest.Outcomes = NoteMerge(nil, "staging", stagingPR, rollout.FindMergedID(u))
		updates = append(updates, *u)
	}
	for i := range updates {
		NewWithT(t).Expect(DueOutcomes(&updates[i], updates, nil)).To(ConsistOf(HaveField("State", candorv1alpha1.StagingFailed)))
	}
}

func TestAProvenVersionReplacesAnOpenPullRequestThatStagingHolds(t *testing.T) {
	u := newUpdate("production", publishes("1.0.2"))
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestOpen, Tag: "1.0.2"}
	Facts{After: bySelector, Now: now, Witnesses: []*candorv1alpha1.ImageUpdate{newUpdate("staging", runsFor(2*day))}}.Apply(u)
	NewWithT(t).Expect(imageupdate.Choose(&u.Status)).To(HaveField("Tag", "1.0.1"))
}

func TestAnotherToolsPullRequestIsSharedOnlyIfItSetsOneValue(t *testing.T) {
	setsAt := func(place string) change {
		return func(u *candorv1alpha1.ImageUpdate) {
			u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{Others: []candorv1alpha1.OtherPullRequest{{URL: stagingPR, Version: "1.0.1", PlaceHash: place}}}
		}
	}
	for place, want := range map[string]candorv1alpha1.StagingState{"base": candorv1alpha1.StagingShared, "overlay": candorv1alpha1.StagingPending} {
		u := newUpdate("production", setsAt(place))
		Facts{After: bySelector, Now: now, Witnesses: []*candorv1alpha1.ImageUpdate{newUpdate("staging", setsAt("base"))}}.Apply(u)
		NewWithT(t).Expect(stateOf(u)).To(Equal(want))
	}
}

func TestTheLastLookFindsOnlyTroubleThatTheTrialLacks(t *testing.T) {
	restartedAt := func(d time.Duration) func(*corev1.ContainerStatus) {
		return func(s *corev1.ContainerStatus) { s.RestartCount, s.State.Running.StartedAt = 3, at(d) }
	}

	for name, test := range map[string]struct {
		change func(*corev1.ContainerStatus)
		want   bool
	}{
		"the Pod works":               {func(*corev1.ContainerStatus) {}, false},
		"the Pod is not ready":        {func(s *corev1.ContainerStatus) { s.Ready = false }, true},
		"it has crashed just now":     {restartedAt(-time.Minute), true},
		"it crashed before the trial": {restartedAt(-48 * hour), false},
		"its image is not pulled yet": {func(s *corev1.ContainerStatus) { s.Ready, s.ImageID = false, "" }, false},
	} {
		u, pod := newUpdate("production"), newPod("shop/web:1.0.1", "sha256:1.0.1")
		c := &u.Status.Candidates[0]
		c.StagingResult = &candorv1alpha1.StagingResult{State: candorv1alpha1.StagingProven, Trial: candorv1alpha1.Trial{StartTime: at(-25 * hour)}}
		test.change(&pod.Status.ContainerStatuses[0])

		NewWithT(t).Expect(Facts{After: bySelector, Now: now, Surveys: surveyOf(pod)}.HasTrouble(u, c)).To(Equal(test.want), name)
	}
}
