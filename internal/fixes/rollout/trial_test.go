// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Package staging plays whole weeks through these rules.

// beginTrial returns an ImageUpdate whose new version has worked for the hour before start.
func beginTrial() *candorv1alpha1.ImageUpdate {
	u := newUpdate("staging", "Deployment")
	Record(u, observe(u, start, podSpec{newTag, "ready", time.Hour}))
	return u
}

func lengthOfTrial(u *candorv1alpha1.ImageUpdate) time.Duration {
	trial := u.Status.Rollouts[0].Trial
	return trial.SeenTime.Sub(trial.StartTime.Time)
}

func TestATrialIsRenewedOnlyIfThatIsWorthAWrite(t *testing.T) {
	end := []time.Time{start.Add(2 * time.Hour)}
	for name, test := range map[string]struct {
		renewal   Renewal
		later     time.Duration
		isRenewed bool
	}{
		"nobody waits":             {Renewal{}, 7 * time.Hour, false},
		"before six hours":         {Renewal{IsAwaited: true}, RenewalTime - time.Second, false},
		"after six hours":          {Renewal{IsAwaited: true}, RenewalTime, true},
		"before the end of a wait": {Renewal{true, end}, time.Hour, false},
		"at the end of a wait":     {Renewal{true, end}, 2 * time.Hour, true},
		"after an end that is met": {Renewal{true, []time.Time{start}}, time.Hour, false},
	} {
		u := beginTrial()
		o := observe(u, start.Add(test.later), podSpec{newTag, "ready", time.Hour + test.later})
		o.Renewal = test.renewal
		Record(u, o)
		isRenewed := lengthOfTrial(u) > time.Hour
		NewWithT(t).Expect(isRenewed).To(Equal(test.isRenewed), name)
	}
}

func TestWhatOnePodAmongReadyOnesDoesToATrial(t *testing.T) {
	const later = 7 * time.Hour
	for state, want := range map[string]time.Duration{
		"unscheduled": time.Hour + later, "unpullable": time.Hour + later, "terminating": time.Hour + later,
		"crashed once": time.Hour, "crashing": 0, "ended": 30 * time.Minute,
	} {
		u := beginTrial()
		o := observe(u, start.Add(later), podSpec{newTag, "ready", time.Hour + later}, podSpec{newTag, state, 30 * time.Minute})
		o.Renewal.IsAwaited = true
		Record(u, o)
		NewWithT(t).Expect(lengthOfTrial(u)).To(Equal(want), state)
	}
}

func TestTheTrialOfAChartCoversItsWholeRelease(t *testing.T) {
	const later = 7 * time.Hour
	for name, test := range map[string]struct {
		state       string
		isInRelease bool
		want        time.Duration
	}{
		"another workload works":        {"ready", true, time.Hour + later},
		"another workload crashes":      {"crashing", true, 0},
		"another workload has no node":  {"unscheduled", true, 0},
		"a workload of another release": {"crashing", false, time.Hour + later},
	} {
		u, now := beginTrial(), start.Add(later)
		o := observe(u, now, podSpec{newTag, "ready", time.Hour + later})
		o.Renewal.IsAwaited = true
		o.AddOtherPod(podSpec{"other", test.state, time.Hour}.build(now), func() bool { return test.isInRelease })
		Record(u, o)
		NewWithT(t).Expect(lengthOfTrial(u)).To(Equal(test.want), name)
	}
}

func TestAReleaseIsReadOnlyIfATrialCanGainTime(t *testing.T) {
	for name, test := range map[string]struct {
		u               *candorv1alpha1.ImageUpdate
		tag             string
		isAwaited, want bool
	}{
		"before the upgrade":          {newUpdate("staging", "Deployment"), oldTag, false, false},
		"at the first sight":          {newUpdate("staging", "Deployment"), newTag, false, true},
		"in a trial that is awaited":  {beginTrial(), newTag, true, true},
		"in a trial that none awaits": {beginTrial(), newTag, false, false},
	} {
		test.u.Status.Origin = &candorv1alpha1.Origin{Kind: "HelmRelease", Name: "web"}
		o := observe(test.u, start, podSpec{test.tag, "ready", time.Hour})
		o.updatesWholePod = true
		o.Renewal.IsAwaited = test.isAwaited
		NewWithT(t).Expect(NeedsRelease(test.u, o)).To(Equal(test.want), name)
	}
}

func TestAThirdRestartCausesOneReading(t *testing.T) {
	g, u, now := NewWithT(t), beginTrial(), start.Add(48*time.Hour)
	pod := podSpec{newTag, "ready", time.Second}.build(now)
	mayChange := func(restarts int32) bool {
		pod.Status.ContainerStatuses[0].RestartCount = restarts
		return MayChange(u, u.Spec.Containers[0], pod, now)
	}

	g.Expect(mayChange(2)).To(BeFalse())
	g.Expect(mayChange(3)).To(BeTrue())
	u.Status.Rollouts[0].Trial.StartTime = metav1.Time{}
	g.Expect(mayChange(4)).To(BeFalse(), "the trial is already interrupted")
}

func TestTheTimeBetweenWeeklyRunsCounts(t *testing.T) {
	const week = 7 * 24 * time.Hour
	var trial candorv1alpha1.Trial
	for _, now := range []time.Time{start, start.Add(week)} {
		runs := pods{{works: true, isRun: true, isFinished: true, created: now}}
		trial = runs.sight(now).Continue(trial, Renewal{IsAwaited: true})
	}
	NewWithT(t).Expect(trial.SeenTime.Sub(trial.StartTime.Time)).To(Equal(week))
}

// The statuses are those that a node wrote for a container that ran out of memory every 150 seconds.
func TestTheThirdExitInterruptsATrialBeforeTheRestart(t *testing.T) {
	exit := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
		ExitCode: 137, Reason: "OOMKilled", StartedAt: metav1.NewTime(start.Add(-150 * time.Second)), FinishedAt: metav1.NewTime(start),
	}}
	backOff := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}}
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(start.Add(25 * time.Second))}}
	findAfter := func(restarts int32, state corev1.ContainerState) time.Time {
		return findCrash(corev1.ContainerStatus{RestartCount: restarts, State: state, LastTerminationState: exit}, start.Add(time.Minute))
	}

	g := NewWithT(t)
	g.Expect(findAfter(1, backOff)).To(BeZero())
	g.Expect(findAfter(2, running)).To(BeZero())
	g.Expect(findAfter(2, backOff)).To(Equal(start))
	g.Expect(findAfter(3, running)).To(Equal(running.Running.StartedAt.Time))
}
