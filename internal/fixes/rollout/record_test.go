// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"math/rand/v2"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

var start = time.Date(2027, time.January, 4, 12, 0, 0, 0, time.UTC)

const oldTag, newTag, laterTag = "1.0.0", "1.0.1", "1.0.2"

func newUpdate(namespace, kind string) *candorv1alpha1.ImageUpdate {
	u := &candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "web"}}
	u.Spec.ClusterPolicy = "platform"
	u.Spec.Image = candorv1alpha1.Artifact{Repository: "web", Tag: oldTag, Digest: "sha256:" + oldTag}
	u.Spec.Containers = []candorv1alpha1.AffectedContainer{{Kind: kind, Name: "web", Container: "app", Finding: "web"}}
	for _, tag := range []string{newTag, laterTag} {
		u.Status.Candidates = append(u.Status.Candidates, candorv1alpha1.Candidate{Tag: tag, Digest: "sha256:" + tag, Verdict: candorv1alpha1.VerdictBetter})
	}
	u.Status.SetOffer(u.Status.Candidates[0].DeepCopy())
	return u
}

// podSpec describes a Pod whose state began some time ago.
type podSpec struct {
	tag, state string
	age        time.Duration
}

func (s podSpec) build(now time.Time) *corev1.Pod {
	since := metav1.NewTime(now.Add(-s.age))
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{CreationTimestamp: since},
		Spec:       corev1.PodSpec{RestartPolicy: corev1.RestartPolicyAlways, Containers: []corev1.Container{{Name: "app", Image: "web:" + s.tag}}},
		Status:     corev1.PodStatus{Phase: corev1.PodRunning, StartTime: &since},
	}
	status := corev1.ContainerStatus{Name: "app", ImageID: "web@sha256:" + s.tag}
	wait := func(reason string) { status.State.Waiting = &corev1.ContainerStateWaiting{Reason: reason} }

	switch s.state {
	case "ready", "unready":
		status.Ready = s.state == "ready"
		status.State.Running = &corev1.ContainerStateRunning{StartedAt: since}
	case "crashing":
		wait("CrashLoopBackOff")
		status.RestartCount = 14
	case "crashed once":
		wait("CrashLoopBackOff")
		status.RestartCount = 1
	case "restarting all":
		wait("RestartingAllContainers")
		status.RestartCount = 14
	case "ended", "shut down":
		pod.Spec.Containers[0].RestartPolicy = new(corev1.ContainerRestartPolicyNever)
		pod.Status.Phase = corev1.PodFailed
		status.State.Terminated = &corev1.ContainerStateTerminated{ExitCode: 1, FinishedAt: since}
		if s.state == "shut down" {
			pod.Status.Reason = "Terminated"
		}
	case "unpullable":
		wait("ImagePullBackOff")
		status.ImageID = ""
	case "terminating":
		status.State.Terminated = &corev1.ContainerStateTerminated{ExitCode: 143}
		status.RestartCount = 14
		pod.DeletionTimestamp = &since
	case "unscheduled":
		pod.Status = corev1.PodStatus{Phase: corev1.PodPending}
		return pod
	case "succeeded":
		pod.Spec.RestartPolicy, pod.Status.Phase = corev1.RestartPolicyNever, corev1.PodSucceeded
	case "failed", "evicted":
		pod.Spec.RestartPolicy, pod.Status.Phase = corev1.RestartPolicyNever, corev1.PodFailed
		status.State.Terminated = &corev1.ContainerStateTerminated{ExitCode: 1, FinishedAt: since}
		if s.state == "evicted" {
			pod.Status.Reason = "Evicted"
		}
	}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{status}
	return pod
}

func observe(u *candorv1alpha1.ImageUpdate, now time.Time, pods ...podSpec) *Observation {
	o := NewObservation(u, u.Spec.Containers[0], now)
	for _, pod := range pods {
		o.AddPod(pod.build(now))
	}
	return o
}

// summarize returns a text such as "1.0.1 Failed Crash, ended".
func summarize(u *candorv1alpha1.ImageUpdate) string {
	var text string
	for _, r := range u.Status.Rollouts {
		text += r.Version() + " " + string(r.State)
		if r.State == candorv1alpha1.RolloutFailed || r.State == candorv1alpha1.RolloutBlocked {
			text += " " + string(r.Cause)
		}
		if !r.EndTime.IsZero() {
			text += ", ended"
		}
		text += ";"
	}
	return text
}

func TestRecord(t *testing.T) {
	type pods = []podSpec
	const hour = time.Hour
	old := podSpec{oldTag, "ready", hour}
	crash, works := podSpec{newTag, "crashing", hour}, podSpec{newTag, "ready", hour}
	oldCrash, ended := podSpec{oldTag, "crashing", hour}, podSpec{newTag, "ended", time.Second}

	for _, c := range []struct {
		name, kind string
		// readings are an hour apart.
		readings []pods
		want     string
	}{
		{"the old image", "Deployment", []pods{{old}}, ""},
		{"an earlier image", "Deployment", []pods{{{"0.9.9", "crashing", hour}}}, ""},
		{"a release that Candor has not found", "Deployment", []pods{{{"1.0.9", "crashing", hour}}}, "1.0.9 Failed Crash;"},
		{"a Pod that is being deleted", "Deployment", []pods{{old, {newTag, "terminating", hour}}}, ""},
		{"an old Pod that is being deleted", "Deployment", []pods{{works, {oldTag, "terminating", hour}}}, "1.0.1 Running;"},
		{"a crash beside a first attempt", "Deployment", []pods{{crash, {newTag, "unready", time.Minute}}}, "1.0.1 Starting;"},
		{"a crash beside an old Pod", "StatefulSet", []pods{{old, crash}}, "1.0.1 Failed Crash;"},
		{"a crash on one node", "DaemonSet", []pods{{works, crash}}, "1.0.1 Blocked Crash;"},
		{"a first back-off", "Deployment", []pods{{old, {newTag, "crashed once", time.Minute}}}, "1.0.1 Starting;"},
		{"one refused pull", "Deployment", []pods{{old, {newTag, "unpullable", time.Second}}}, "1.0.1 Starting;"},
		{"lasting refusals", "Deployment", []pods{{old, {newTag, "unpullable", hour}}}, "1.0.1 Blocked ImagePull;"},
		{"a slow start", "StatefulSet", []pods{{old, {newTag, "unready", hour / 2}}}, "1.0.1 Starting;"},
		{"a start without an end", "StatefulSet", []pods{{old, {newTag, "unready", hour}}}, "1.0.1 Failed Deadline;"},

		{"a lack of nodes", "StatefulSet", []pods{{old, {newTag, "unscheduled", 2 * hour}}}, "1.0.1 Blocked NoNode;"},
		{"a Pod that has just become ready", "Deployment", []pods{{{newTag, "ready", time.Second}}}, "1.0.1 Starting;"},
		{"a canary", "Deployment", []pods{{old, works}}, "1.0.1 Starting;"},
		{"ready Pods", "Deployment", []pods{{works, works}}, "1.0.1 Running;"},
		{"a failure between two back-offs", "Deployment", []pods{{crash}, {{newTag, "ready", time.Second}}}, "1.0.1 Failed Crash;"},
		{"a canary that heals", "Deployment", []pods{{old, crash}, {old, works}}, "1.0.1 Starting;"},
		{"a recovery", "Deployment", []pods{{crash}, {works}}, "1.0.1 Running;"},
		{"a way back", "Deployment", []pods{{old, crash}, {old}}, "1.0.1 Failed Crash, ended;"},
		{"a way forward", "Deployment", []pods{{crash}, {{laterTag, "ready", hour}}}, "1.0.1 Failed Crash, ended;1.0.2 Running;"},
		{"the replacement of the only Pod", "StatefulSet", []pods{{works}, {}}, "1.0.1 Running;"},
		{"an older failure", "StatefulSet", []pods{{{oldTag, "crashing", hour}}, {crash}}, "1.0.1 Blocked Crash;"},
		{"an older failure beside the new one", "StatefulSet", []pods{{{oldTag, "crashing", hour}, crash}}, "1.0.1 Blocked Crash;"},
		{"an older restart", "StatefulSet", []pods{{{oldTag, "crashing", time.Second}}, {crash}}, "1.0.1 Failed Crash;"},
		{"an older failure that had ended", "StatefulSet", []pods{{{oldTag, "crashing", hour}}, {old}, {crash}}, "1.0.1 Failed Crash;"},
		{"an older failure that the version cures", "StatefulSet", []pods{{{oldTag, "crashing", hour}}, {works}}, "1.0.1 Running;"},
		{"old Pods that begin to crash too", "Deployment", []pods{{old, {newTag, "unready", 0}}, {oldCrash, crash}}, "1.0.1 Blocked Crash;"},
		{"old Pods that are unready too", "Deployment", []pods{{{oldTag, "unready", time.Minute}, crash}}, "1.0.1 Blocked Crash;"},
		{"old Pods that recover first", "Deployment", []pods{{old, works}, {oldCrash, crash}, {old, crash}}, "1.0.1 Blocked Crash;"},
		{"the recovery of both versions", "Deployment", []pods{{old, works}, {oldCrash, crash}, {works}}, "1.0.1 Running;"},
		{"one old Pod that crashes too", "Deployment", []pods{{old, works}, {old, oldCrash, crash}}, "1.0.1 Failed Crash;"},
		{"an old Pod that has just moved", "Deployment", []pods{{{oldTag, "ready", 0}, crash}, {old, crash}}, "1.0.1 Failed Crash;"},
		{"an old Pod without a node", "Deployment", []pods{{{oldTag, "unscheduled", hour}, crash}}, "1.0.1 Failed Crash;"},
		{"restarts of all containers", "Deployment", []pods{{old, {newTag, "restarting all", hour}}}, "1.0.1 Failed Crash;"},
		{"an exit that ends the Pod", "Deployment", []pods{{old, ended}}, "1.0.1 Failed Crash;"},
		{"an ended Pod beside its replacement", "Deployment", []pods{{old, ended, {newTag, "ready", 0}}}, "1.0.1 Failed Crash;"},
		{"a replacement that works", "Deployment", []pods{{old, ended}, {{newTag, "ended", hour}, works}}, "1.0.1 Running;"},
		{"a Pod that its node has ended", "Deployment", []pods{{old, {newTag, "shut down", time.Second}}}, ""},
		{"a lasting crash beside a young one", "Deployment", []pods{{works}, {crash, {newTag, "crashing", time.Second}}}, "1.0.1 Running;"},
		{"one crashing Pod after a success", "Deployment", []pods{{works, works}, {works, crash}}, "1.0.1 Running;"},
		{"a short back-off after a success", "Deployment", []pods{{works}, {{newTag, "crashing", time.Second}}}, "1.0.1 Running;"},
		{"an outage on the first day", "Deployment", []pods{{works}, {crash}}, "1.0.1 Failed Crash;"},
		{"an outage after the first day", "Deployment", []pods{{{newTag, "ready", 24 * hour}}, {crash}}, "1.0.1 Running;"},
		{"a failed run after a success", "CronJob", []pods{{{newTag, "succeeded", 2 * hour}}, {{newTag, "failed", hour}}}, "1.0.1 Running;"},
		{"a run before its retry", "CronJob", []pods{{{newTag, "failed", time.Second}}}, "1.0.1 Starting;"},
		{"a retry that succeeds", "CronJob", []pods{{{newTag, "failed", 2 * hour}, {newTag, "succeeded", hour}}}, "1.0.1 Running;"},
		{"an eviction", "CronJob", []pods{{{newTag, "evicted", hour}}}, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			g, u := NewWithT(t), newUpdate("staging", c.kind)
			for i, reading := range c.readings {
				now := start.Add(time.Duration(i) * hour)
				o := observe(u, now, reading...)
				Record(u, o)

				first := u.DeepCopy()
				Record(u, o)
				g.Expect(u).To(Equal(first), "the same reading has caused a second write")
			}
			g.Expect(summarize(u)).To(Equal(c.want))
		})
	}
}

// observeWorkload is like observe for a workload with a template, and with a reason in its Progressing condition.
func observeWorkload(g Gomega, u *candorv1alpha1.ImageUpdate, now time.Time, tag, reason string, pods ...podSpec) *Observation {
	o := NewObservation(u, u.Spec.Containers[0], now)
	containers := []any{map[string]any{"name": "app", "image": "web:" + tag}}
	g.Expect(o.SetWorkload(&unstructured.Unstructured{Object: map[string]any{
		"kind":   o.Container.Kind,
		"spec":   map[string]any{"replicas": int64(1), "template": map[string]any{"spec": map[string]any{"containers": containers}}},
		"status": map[string]any{"conditions": []any{map[string]any{"type": "Progressing", "reason": reason}}},
	}})).To(Succeed())
	for _, pod := range pods {
		o.AddPod(pod.build(now))
	}
	return o
}

const timedOut = "ProgressDeadlineExceeded"

func TestAContainerGetsItsWorkloadsWholeDeadline(t *testing.T) {
	g, u, old := NewWithT(t), newUpdate("staging", "Deployment"), podSpec{oldTag, "ready", time.Hour}

	Record(u, observeWorkload(g, u, start, newTag, timedOut, old, podSpec{newTag, "unready", time.Minute}))
	g.Expect(summarize(u)).To(Equal("1.0.1 Starting;"), "the Pod has spent the deadline waiting for a node")

	Record(u, observeWorkload(g, u, start, newTag, timedOut, old, podSpec{newTag, "unready", 10 * time.Minute}))
	g.Expect(summarize(u)).To(Equal("1.0.1 Failed Deadline;"))
}

func TestADeploymentConfigThatHasGoneBack(t *testing.T) {
	old := podSpec{oldTag, "ready", time.Hour}
	for state, want := range map[string]string{"unready": "1.0.1 Failed Rejected;", "unscheduled": "1.0.1 Blocked Rejected;"} {
		g, u := NewWithT(t), newUpdate("staging", "DeploymentConfig")
		Record(u, observeWorkload(g, u, start, newTag, "ReplicationControllerUpdated", old, podSpec{newTag, state, time.Minute}))
		Record(u, observeWorkload(g, u, start.Add(10*time.Minute), newTag, timedOut, old))
		g.Expect(summarize(u)).To(Equal(want))
	}
}

func TestATemplateGetsItsDigestLater(t *testing.T) {
	g, u := NewWithT(t), newUpdate("staging", "StatefulSet")
	u.Status = candorv1alpha1.ImageUpdateStatus{}

	Record(u, observeWorkload(g, u, start, newTag, ""))
	g.Expect(IsFollowing(u, start.Add(7*24*time.Hour))).To(BeTrue())

	Record(u, observeWorkload(g, u, start.Add(7*24*time.Hour), newTag, "", podSpec{newTag, "crashing", time.Hour}))
	g.Expect(ListResults(u)).To(ConsistOf(And(HaveField("State", candorv1alpha1.RolloutFailed), HaveField("Digest", "sha256:"+newTag))))
}

func TestAFailureEndsAWeekAfterItsWorkload(t *testing.T) {
	g, u := NewWithT(t), newUpdate("staging", "Deployment")
	Record(u, observe(u, start, podSpec{newTag, "crashing", time.Hour}))
	Record(u, observe(u, start, podSpec{oldTag, "ready", time.Hour}))
	recordGone := func(days time.Duration) []Result {
		o := observe(u, start.Add(days*24*time.Hour))
		o.IsGone = true
		Record(u, o)
		return ListResults(u)
	}

	g.Expect(recordGone(30)).To(HaveLen(1))
	g.Expect(recordGone(36)).To(HaveLen(1))
	g.Expect(recordGone(37)).To(BeEmpty())
}

func TestTheRevertOfAnotherVersionEndsNoAlarm(t *testing.T) {
	u := newUpdate("staging", "Deployment")
	Record(u, observe(u, start, podSpec{laterTag, "crashing", time.Hour}))
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestReverted, Tag: newTag, Digest: "sha256:" + newTag}
	NewWithT(t).Expect(FindAlarm(u)).NotTo(BeNil())
}

func TestARunThatIsNeverReadyHasNoDeadline(t *testing.T) {
	u := newUpdate("staging", "CronJob")
	run := podSpec{newTag, "unready", 5 * time.Hour}.build(start)
	run.OwnerReferences = []metav1.OwnerReference{{APIVersion: "batch/v1", Kind: "Job", Name: "web-1", Controller: new(true)}}

	o := observe(u, start)
	o.AddPod(run)
	Record(u, o)
	NewWithT(t).Expect(summarize(u)).To(Equal("1.0.1 Starting;"))
}

func TestAFailingDeployerCountsOnlyAfterTheMerge(t *testing.T) {
	old := podSpec{oldTag, "ready", time.Hour}
	for name, c := range map[string]struct {
		change func(*candorv1alpha1.ImageUpdateStatus)
		pods   []podSpec
		want   string
	}{
		"a rollback without a start": {func(*candorv1alpha1.ImageUpdateStatus) {}, []podSpec{old}, ""},
		"a slow start":               {func(*candorv1alpha1.ImageUpdateStatus) {}, []podSpec{{newTag, "unready", time.Minute}}, "1.0.1 Starting;"},
		"an open pull request":       {func(s *candorv1alpha1.ImageUpdateStatus) { s.PullRequest.State = candorv1alpha1.PullRequestOpen }, []podSpec{old}, ""},
		"an older failure":           {func(s *candorv1alpha1.ImageUpdateStatus) { s.PullRequest.DeployerFailedBefore = true }, []podSpec{old}, ""},
		"a failing source":           {func(s *candorv1alpha1.ImageUpdateStatus) { s.Origin.Obstacle.Kind = "GitRepository" }, []podSpec{old}, ""},
		"a suspended deployer":       {func(s *candorv1alpha1.ImageUpdateStatus) { s.Origin.Obstacle.Cause = candorv1alpha1.ObstacleSuspended }, []podSpec{old}, ""},
		"a chart without offer":      {withUpgradingChart, []podSpec{old}, "7.1.0 Failed Deployer, ended;"},
	} {
		t.Run(name, func(t *testing.T) {
			u := newUpdate("staging", "Deployment")
			u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestMerged, Tag: newTag, Digest: "sha256:" + newTag}
			u.Status.Origin = &candorv1alpha1.Origin{Kind: "HelmRelease", Name: "web", Obstacle: &candorv1alpha1.Obstacle{
				Cause: candorv1alpha1.ObstacleRolledBack, Kind: "HelmRelease", Name: "web",
			}}
			c.change(&u.Status)

			Record(u, observe(u, start, c.pods...))
			NewWithT(t).Expect(summarize(u)).To(Equal(c.want))
		})
	}
}

func withUpgradingChart(s *candorv1alpha1.ImageUpdateStatus) {
	s.RegistryCheck = &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchChart}
	s.PullRequest.Tag = "7.1.0"
	s.Candidates, s.Proposal = nil, nil
}

func TestAFailureNeedsAUserUntilTheMergeIsReverted(t *testing.T) {
	g, u := NewWithT(t), newUpdate("staging", "Deployment")
	old := podSpec{oldTag, "ready", time.Hour}
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestMerged, Tag: newTag, Digest: "sha256:" + newTag}

	Record(u, observe(u, start, old, podSpec{newTag, "crashing", time.Hour}))
	Record(u, observe(u, start, old))
	g.Expect(FindAlarm(u)).NotTo(BeNil(), "the deployer has undone the rollout, but Git still has the version")

	u.Status.PullRequest.State = candorv1alpha1.PullRequestReverted
	g.Expect(FindAlarm(u)).To(BeNil())
	g.Expect(ListResults(u)).To(ContainElement(HaveField("State", candorv1alpha1.RolloutFailed)))
}

func TestAFullListMakesRoomOnlyForAFailure(t *testing.T) {
	g, u := NewWithT(t), newUpdate("staging", "Deployment")
	record := func(name, state string) {
		u.Spec.Containers[0].Name = name
		Record(u, observe(u, start, podSpec{newTag, state, time.Hour}))
	}
	for i := range candorv1alpha1.MaxRollouts {
		record(string(rune('A'+i)), "ready")
	}

	full := u.DeepCopy().Status
	record("working", "ready")
	g.Expect(u.Status).To(Equal(full))

	record("failing", "crashing")
	g.Expect(u.Status.Rollouts).To(HaveLen(candorv1alpha1.MaxRollouts))
	g.Expect(FindAlarm(u).Container.Name).To(Equal("failing"))
}

func TestRestartsAndProbesOfTenThousandPodsCauseNoReadingAndNoWrite(t *testing.T) {
	for name, tag := range map[string]string{"before the update": oldTag, "after the update": newTag} {
		t.Run(name, func(t *testing.T) {
			g, u, random := NewWithT(t), newUpdate("production", "Deployment"), rand.New(rand.NewPCG(1, 2))
			Record(u, observe(u, start, podSpec{tag, "ready", time.Hour}))
			before := u.DeepCopy()

			now := start.Add(time.Hour)
			o := observe(u, now)
			for range 10_000 {
				state := []string{"ready", "unready", "crashed once"}[random.IntN(3)]
				pod := podSpec{tag, state, time.Duration(random.IntN(600)) * time.Second}.build(now)
				if MayChange(u, o.Container, pod, now) {
					t.Fatalf("a Pod that is %s has caused a reading", state)
				}
				o.AddPod(pod)
			}

			Record(u, o)
			g.Expect(u).To(Equal(before))
			g.Expect(len(o.pods)).To(BeNumerically("<=", 4), "the memory for an Observation must not grow with the Pods")
		})
	}
}

func TestAYoungBackOffCausesASecondReadingAndNoFailure(t *testing.T) {
	for name, tag := range map[string]string{"before the update": oldTag, "after the update": newTag} {
		t.Run(name, func(t *testing.T) {
			g, u := NewWithT(t), newUpdate("staging", "Deployment")
			Record(u, observe(u, start, podSpec{tag, "ready", time.Hour}))
			before, recheck := u.DeepCopy(), Recheck(u, u.Spec.Containers[0], start)

			young := observe(u, start, podSpec{tag, "crashing", time.Second})
			Record(u, young)
			for i := range before.Status.Rollouts {
				before.Status.Rollouts[i].Trial = candorv1alpha1.Trial{Interrupted: true}
			}
			g.Expect(u).To(Equal(before))
			g.Expect(young.MaxAge(recheck)).To(Equal(settleTime))

			now := start.Add(settleTime)
			lasting := observe(u, now, podSpec{tag, "crashing", settleTime})
			Record(u, lasting)
			g.Expect(u).NotTo(Equal(before))
			g.Expect(lasting.MaxAge(recheck)).To(Equal(recheck))
		})
	}
}

func TestMayChange(t *testing.T) {
	g, u := NewWithT(t), newUpdate("staging", "Deployment")
	mayChange := func(tag, state string) bool {
		return MayChange(u, u.Spec.Containers[0], podSpec{tag, state, time.Hour}.build(start), start)
	}

	g.Expect(mayChange(newTag, "unscheduled")).To(BeTrue(), "the proposed image appears")
	g.Expect(mayChange(oldTag, "crashing")).To(BeTrue(), "the workload fails before its update")

	Record(u, observe(u, start, podSpec{newTag, "unready", time.Second}))
	g.Expect(mayChange(newTag, "unready")).To(BeFalse())
	g.Expect(mayChange(newTag, "crashing")).To(BeTrue())

	Record(u, observe(u, start, podSpec{newTag, "crashing", time.Hour}))
	g.Expect(mayChange(newTag, "crashing")).To(BeFalse(), "the failure is known")
}
