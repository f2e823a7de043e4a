// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/support/builder"
)

// These parts of the simulated weeks play the kubelet for two environments, in which releases crash, start slowly or work.

// podState is what a Pod of the simulation truly does.
type podState int

const (
	podReady podState = iota
	podStarting
	podCrashing
)

// trial has two environments that each have their own tag in Git.
type trial struct {
	*weeks
	first, second *service
	// failed holds the tags that have crashed in a workload that worked before.
	failed sets.Set[string]
}

func startTrial(ctx context.Context, seed uint64) *trial {
	w, pay := startWeeks(ctx, seed), newProduct("pay")
	for _, name := range []string{"pay/staging", "pay/production"} {
		s := &service{team: w.join(ctx), product: pay, manifest: name + "/app.yaml", takenBack: sets.New[string]()}
		if len(pay.releases) == 0 {
			w.publish(s)
		}
		s.running = pay.tags[s.newest()]
		w.git.Commit("main", map[string]string{s.manifest: statefulSetWith(s.running.Artifact)})
		s.deployPathWithArgo(ctx, w.git, s.running.Artifact, name)
		w.environments = append(w.environments, s)

		runPod(ctx, s, 0, s.running, podReady)
		runPod(ctx, s, 1, s.running, podReady)
	}
	return &trial{weeks: w, first: w.environments[0], second: w.environments[1], failed: sets.New[string]()}
}

func runPod(ctx context.Context, s *service, ordinal int, b *build, state podState) {
	s.runPod(ctx, ordinal, b.Artifact, state)
}

// runPod replaces a Pod of the StatefulSet that is named like the image.
func (t team) runPod(ctx context.Context, ordinal int, image candorv1alpha1.Artifact, state podState) {
	workload := builder.StatefulSet(t.name, image.Repository)
	Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(workload), workload)).To(Succeed())

	repository := image.Registry + "/" + image.Repository
	pod := builder.Pod(t.name, fmt.Sprint(workload.Name, "-", ordinal), workload, "StatefulSet")
	pod.Labels = workload.Spec.Selector.MatchLabels
	pod.Spec.Containers = []corev1.Container{{Name: "app", Image: repository + ":" + image.Tag}}
	Expect(client.IgnoreNotFound(cluster.Client.Delete(ctx, pod.DeepCopy(), client.GracePeriodSeconds(0)))).To(Succeed())
	Expect(cluster.Client.Create(ctx, pod)).To(Succeed())

	now := metav1.NewTime(clock.Now())
	status := corev1.ContainerStatus{Name: "app", ImageID: repository + "@" + image.Digest, Ready: state == podReady}
	if state == podCrashing {
		status.RestartCount = 5
		status.State.Waiting = &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff"}
	} else {
		status.State.Running = &corev1.ContainerStateRunning{StartedAt: now}
	}
	pod.Status = corev1.PodStatus{Phase: corev1.PodRunning, StartTime: &now, ContainerStatuses: []corev1.ContainerStatus{status}}
	Expect(cluster.Client.Status().Update(ctx, pod)).To(Succeed())
}

// updateRow is a row of "kubectl candor updates -o json".
type updateRow struct {
	Version, State, Message, PullRequest string
	Namespaces                           []string
}

func listUpdateRows(ctx context.Context, s *service) []updateRow {
	var updates struct{ Items []updateRow }
	Expect(json.Unmarshal([]byte(runPlugin(ctx, "updates", "-n", s.name, "-o", "json")), &updates)).To(Succeed())
	return updates.Items
}

// await lets seconds pass until an environment has a matching row. Nothing shows when the manager has received a change to a Pod.
func (t *trial) await(ctx context.Context, s *service, matcher OmegaMatcher) {
	GinkgoHelper()
	Eventually(func() []updateRow {
		t.pass(ctx, 5*time.Second)
		return listUpdateRows(ctx, s)
	}).Should(HaveExactElements(matcher))
}

// live lets time pass, and checks that no environment is told to merge a version that has failed.
func (t *trial) live(ctx context.Context, d time.Duration) {
	GinkgoHelper()
	t.pass(ctx, d)
	for _, s := range t.environments {
		for _, row := range listUpdateRows(ctx, s) {
			Expect(row.State == "ReadyToMerge" && t.failed.Has(row.Version)).To(BeFalse(), "%s is ready in %s", row.Version, s.manifest)
		}
	}
}

// findPull returns an environment's open pull request.
func (t *trial) findPull(s *service) gitserver.PullRequest {
	GinkgoHelper()
	pulls := slices.DeleteFunc(t.listOpen(s), func(p gitserver.PullRequest) bool { return t.tagIn(p.Branch, s) != s.newest() })
	Expect(pulls).To(HaveLen(1))
	return pulls[0]
}

// release publishes a fix, and merges it in the first environment, whose last Pod gets it.
func (t *trial) release(ctx context.Context, state podState) *build {
	t.discloseAndFix(ctx, t.first)
	for _, d := range []time.Duration{24 * time.Hour, pollTime, pollTime} {
		t.live(ctx, d)
	}
	t.expectReady(ctx)

	fix := t.first.tags[t.first.newest()]
	t.git.Merge(t.findPull(t.first).Number)
	runPod(ctx, t.first, 1, fix, state)
	return fix
}

func (t *trial) expectReady(ctx context.Context) {
	GinkgoHelper()
	Expect(listUpdateRows(ctx, t.second)).To(HaveExactElements(And(HaveField("Version", t.second.newest()), HaveField("State", "ReadyToMerge"))))
}

// finish gives all Pods of both environments the newest release.
func (t *trial) finish(ctx context.Context) {
	for _, s := range t.environments {
		t.setTag(s, s.newest())
		runPod(ctx, s, 0, s.tags[s.newest()], podReady)
		runPod(ctx, s, 1, s.tags[s.newest()], podReady)
	}
	t.live(ctx, pollTime)
	t.live(ctx, pollTime)
}

// playCrash lets a release crash, and has it reverted, or replaced by a correction after some days.
func (t *trial) playCrash(ctx context.Context, isReverted bool) {
	earlier := t.first.running
	fix := t.release(ctx, podCrashing)
	t.await(ctx, t.first, HaveField("Message", MatchRegexp(`has failed .* Revert `)))
	t.failed.Insert(fix.Tag)
	t.live(ctx, time.Second)
	Expect(t.findPull(t.second).Body).To(And(ContainSubstring("has failed in another namespace"), Not(ContainSubstring(t.first.name))))

	if isReverted {
		t.setTag(t.first, earlier.Tag)
		runPod(ctx, t.first, 1, earlier, podReady)
		t.live(ctx, pollTime)
		t.await(ctx, t.first, HaveField("State", "Declined"))
	}
	t.live(ctx, time.Duration(1+t.random.IntN(48))*time.Hour)

	correction := t.publish(t.first)
	t.setTag(t.first, correction.Tag)
	runPod(ctx, t.first, 0, correction, podReady)
	runPod(ctx, t.first, 1, correction, podReady)
	for range 5 { // the first environment's ImageUpdate is obsolete for longer than its retention, and the correction reaches its age
		t.live(ctx, 25*time.Hour)
	}
	Expect(listUpdateRows(ctx, t.second)).To(HaveExactElements(HaveField("Message", ContainSubstring("later release "+correction.Tag))))
}

// playSlowStart lets a release take half an hour to start, and then run.
func (t *trial) playSlowStart(ctx context.Context) {
	fix := t.release(ctx, podStarting)
	t.await(ctx, t.first, HaveField("Message", ContainSubstring("was merged")))
	for range 2 {
		t.live(ctx, pollTime)
		t.expectReady(ctx)
		Expect(listUpdateRows(ctx, t.first)).To(HaveExactElements(HaveField("State", "Waiting")))
	}

	runPod(ctx, t.first, 0, fix, podReady)
	runPod(ctx, t.first, 1, fix, podReady)
	t.live(ctx, pollTime)
	t.live(ctx, pollTime)
	t.expectReady(ctx)
	Expect(t.findPull(t.second).Body).To(ContainSubstring("all Pods were ready with this version at"))

	t.expectNoWriteForRestarts(ctx, fix)
}

func (t *trial) expectNoWriteForRestarts(ctx context.Context, fix *build) {
	listRollouts := func() (rollouts []candorv1alpha1.Rollout) {
		var updates candorv1alpha1.ImageUpdateList
		Expect(cluster.Client.List(ctx, &updates, client.InNamespace(t.first.name))).To(Succeed())
		for _, u := range updates.Items {
			rollouts = append(rollouts, u.Status.Rollouts...)
		}
		return rollouts
	}

	rollouts, writes := listRollouts(), t.git.Writes()
	for _, state := range []podState{podStarting, podReady, podStarting, podReady} {
		runPod(ctx, t.first, 1, fix, state)
		t.live(ctx, 2*pollTime)
	}
	Expect(listRollouts()).To(Equal(rollouts))
	Expect(t.git.Writes()).To(Equal(writes))
}

// playHeadStart lets the first environment run a release for days before anyone knows that it is a fix.
func (t *trial) playHeadStart(ctx context.Context) {
	fix := t.publish(t.first)
	t.setTag(t.first, fix.Tag)
	runPod(ctx, t.first, 0, fix, podReady)
	runPod(ctx, t.first, 1, fix, podReady)
	since := clock.Now().UTC().Format("2006-01-02 15:04")
	t.live(ctx, 48*time.Hour)

	t.disclose(t.second.running)
	t.second.run(ctx, t.second.image, t.second.running.Artifact)
	for _, d := range []time.Duration{24 * time.Hour, pollTime, pollTime} {
		t.live(ctx, d)
	}
	t.expectReady(ctx)
	Expect(t.findPull(t.second).Body).To(ContainSubstring("all Pods were ready with this version at " + since))
}

// playOlderFailure merges a release into a workload that is already crashing.
func (t *trial) playOlderFailure(ctx context.Context) {
	runPod(ctx, t.first, 1, t.first.running, podCrashing)
	t.release(ctx, podCrashing)
	t.await(ctx, t.first, HaveField("Message", ContainSubstring("is blocked")))

	for range 5 {
		t.live(ctx, pollTime)
		t.expectReady(ctx)
	}
}

var _ = DescribeTable("A version that has failed is ready nowhere, and nothing else holds a fix back", Label("scenario"), func(ctx SpecContext, seed int) {
	t := startTrial(ctx, uint64(seed))
	plays := []func(context.Context){
		func(ctx context.Context) { t.playCrash(ctx, true) },
		func(ctx context.Context) { t.playCrash(ctx, false) },
		t.playSlowStart,
		t.playHeadStart,
		t.playOlderFailure,
	}
	t.random.Shuffle(len(plays), func(i, j int) { plays[i], plays[j] = plays[j], plays[i] })

	for _, play := range plays {
		play(ctx)
		t.finish(ctx)
	}
}, Entry("with the seed 1", 1), Entry("with the seed 2", Label("long"), 2))
