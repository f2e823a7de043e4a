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
	day       = 24 * time.Hour
	stagingPR = "https://git.example/shop/deploy/pull/1"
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

// shows gives the update a rollout of 1.0.1 that reached its state some time ago.
func shows(state candorv1alpha1.RolloutState, ago time.Duration) change {
	return func(u *candorv1alpha1.ImageUpdate) {
		then := metav1.NewTime(now.Add(-ago))
		u.Status.Rollouts = []candorv1alpha1.Rollout{{Container: container, Tag: "1.0.1", Digest: "sha256:1.0.1", State: state, ReadyTime: then, FailureTime: then}}
	}
}

func isDown(u *candorv1alpha1.ImageUpdate) { u.Status.Rollouts[0].OutageTime = metav1.NewTime(now) }

func movedOn(ago time.Duration) change {
	return func(u *candorv1alpha1.ImageUpdate) {
		u.Spec.Containers = nil
		u.Status.Rollouts[0].EndTime = metav1.NewTime(now.Add(-ago))
	}
}

func surveyOf(images ...string) *rollout.Survey {
	survey, started := rollout.NewSurvey(now), metav1.NewTime(now.Add(-2*time.Hour))
	for _, image := range images {
		survey.AddPod(&corev1.Pod{
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: image}}},
			Status: corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{
				{Name: "app", Ready: true, State: corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: started}}},
			}},
		})
	}
	return survey
}

func stateOf(u *candorv1alpha1.ImageUpdate) candorv1alpha1.StagingState {
	return imageupdate.StagingStateOf(imageupdate.FindVersion(u, "1.0.1"))
}

func TestWhatAnUpdateInStagingMeansForTheOthers(t *testing.T) {
	isBlocked := func(u *candorv1alpha1.ImageUpdate) {
		u.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionPullRequest, Reason: candorv1alpha1.ReasonImageNotEditable}}
	}
	hasBlocked := func(u *candorv1alpha1.ImageUpdate) {
		u.Status.Rollouts = append(u.Status.Rollouts, candorv1alpha1.Rollout{Digest: "sha256:1.0.1", State: candorv1alpha1.RolloutBlocked})
	}
	editsBase := func(u *candorv1alpha1.ImageUpdate) { u.Status.PullRequest.OtherEnvironments = new(true) }
	open, merged := has(candorv1alpha1.PullRequestOpen), has(candorv1alpha1.PullRequestMerged)

	for name, test := range map[string]struct {
		staging  []change
		want     candorv1alpha1.StagingState
		hasOffer bool
	}{
		"a run of a day":                     {[]change{merged, shows(candorv1alpha1.RolloutRunning, day)}, candorv1alpha1.StagingProven, true},
		"a run that has ended":               {[]change{shows(candorv1alpha1.RolloutRunning, 9*day), movedOn(day)}, candorv1alpha1.StagingProven, true},
		"a shorter run":                      {[]change{merged, shows(candorv1alpha1.RolloutRunning, time.Hour)}, candorv1alpha1.StagingOnTrial, false},
		"a run that ended early":             {[]change{shows(candorv1alpha1.RolloutRunning, 2*day), movedOn(2*day - time.Hour)}, candorv1alpha1.StagingUnknown, false},
		"an outage":                          {[]change{shows(candorv1alpha1.RolloutRunning, 2*day), isDown}, candorv1alpha1.StagingDown, false},
		"a run that ended early, a week ago": {[]change{shows(candorv1alpha1.RolloutRunning, 8*day), movedOn(8*day - time.Hour)}, candorv1alpha1.StagingUnproven, true},
		"a run beside a blocked workload":    {[]change{shows(candorv1alpha1.RolloutRunning, 2*day), hasBlocked}, candorv1alpha1.StagingPending, false},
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
	for image, want := range map[string]candorv1alpha1.StagingState{
		"mirror.example/hub/shop/web:1.0.1": candorv1alpha1.StagingOnTrial,
		"promoted/web@sha256:1.0.1":         candorv1alpha1.StagingOnTrial,
		"other-team/web:1.0.1":              candorv1alpha1.StagingAbsent,
		"shop/web:0.9.0":                    candorv1alpha1.StagingUnknown,
		"shop/db:1.0.1":                     candorv1alpha1.StagingAbsent,
	} {
		u := newUpdate("production")
		Facts{After: bySelector, Now: now, Survey: surveyOf(image)}.Apply(u)
		NewWithT(t).Expect(stateOf(u)).To(Equal(want), image)
	}
}

func TestARestartInStagingDoesNotBeginTheTrialAgain(t *testing.T) {
	g, u := NewWithT(t), newUpdate("production")
	g.Expect(Facts{After: bySelector, Now: now, Survey: surveyOf("web:1.0.1")}.Apply(u)).To(BeTemporally("==", now.Add(22*time.Hour)))

	restarted := rollout.NewSurvey(now.Add(22 * time.Hour))
	restarted.AddPod(&corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{CreationTimestamp: metav1.NewTime(restarted.Time)},
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: "web:1.0.1"}}},
	})
	Facts{After: bySelector, Now: restarted.Time, Survey: restarted}.Apply(u)
	g.Expect(stateOf(u)).To(Equal(candorv1alpha1.StagingProven))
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
				shows(candorv1alpha1.RolloutRunning, -time.Duration(today)*day)(witness)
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

func TestOnlyAListedClusterEndsAWait(t *testing.T) {
	for cluster, want := range map[string]candorv1alpha1.StagingState{"eu-staging": candorv1alpha1.StagingProven, "lab": candorv1alpha1.StagingUnknown} {
		u := newUpdate("production")
		u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{OtherOutcomes: []candorv1alpha1.ClusterOutcome{{
			State: candorv1alpha1.StagingRunning, Cluster: cluster, Release: rollout.IDOf(&u.Status.Candidates[0]), Time: metav1.NewTime(now),
		}}}
		Facts{After: &candorv1alpha1.Staging{Clusters: []string{"eu staging"}, Hours: new(int32(0))}, Now: now}.Apply(u)
		NewWithT(t).Expect(stateOf(u)).To(Equal(want))
	}
}

func TestEachChangeOfAnOutcomeIsDueOnce(t *testing.T) {
	g, u := NewWithT(t), newUpdate("staging", has(candorv1alpha1.PullRequestMerged))
	pr := u.Status.PullRequest
	pr.Outcomes = NoteMerge(nil, "staging", pr.URL, rollout.FindMergedID(u))
	write := func() (states []candorv1alpha1.StagingState) {
		for _, outcome := range DueOutcomes(u, nil) {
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

func TestAllNamespacesOfASharedPullRequestWriteTheGravestOutcome(t *testing.T) {
	var updates []candorv1alpha1.ImageUpdate
	for namespace, state := range map[string]candorv1alpha1.RolloutState{"east": candorv1alpha1.RolloutRunning, "west": candorv1alpha1.RolloutFailed} {
		u := newUpdate(namespace, has(candorv1alpha1.PullRequestMerged), shows(state, 0))
		u.Status.PullRequest.Outcomes = NoteMerge(nil, "staging", stagingPR, rollout.FindMergedID(u))
		updates = append(updates, *u)
	}
	for i := range updates {
		NewWithT(t).Expect(DueOutcomes(&updates[i], updates)).To(ConsistOf(HaveField("State", candorv1alpha1.StagingFailed)))
	}
}

func TestAProvenVersionReplacesAnOpenPullRequestThatStagingHolds(t *testing.T) {
	u := newUpdate("production", publishes("1.0.2"))
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestOpen, Tag: "1.0.2"}
	Facts{After: bySelector, Now: now, Witnesses: []*candorv1alpha1.ImageUpdate{newUpdate("staging", shows(candorv1alpha1.RolloutRunning, 2*day))}}.Apply(u)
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
