// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

const day = 24 * time.Hour

func (t team) pushBuilt(tag string, age time.Duration, ids ...string) candorv1alpha1.Artifact {
	image := imageWith(ids...)
	image.Created = clock.Now().Add(-age)
	return t.pushImage(tag, image)
}

func (t team) setMinimumAge(ctx context.Context) {
	policy := &candorv1alpha1.SignalPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: t.name, Name: "default"}}
	patch := `{"spec": {"fixes": {"rules": {"minimumAgeHours": 12}}}}`
	Expect(cluster.Client.Patch(ctx, policy, client.RawPatch(types.MergePatchType, []byte(patch)))).To(Succeed())
}

var _ = Describe("The age of a candidate", Label("scenario"), func() {
	It("counts from its first sight, also after a restart and a retry", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.allowScans(ctx)
		t.setMinimumAge(ctx)
		image := t.pushBuilt("1.0.0", 60*day, "CVE-2099-1")
		t.run(ctx, "web", image)
		u, message := t.waitFor(ctx, image, candorv1alpha1.ReasonNoCandidates, 0)
		Expect(message).To(ContainSubstring("lists only the running tag"))

		retry := func(value string) {
			patch := `{"metadata": {"annotations": {"candor.dev/retry": "` + value + `"}}}`
			Expect(cluster.Client.Patch(ctx, u, client.RawPatch(types.MergePatchType, []byte(patch)))).To(Succeed())
		}
		t.pushBuilt("1.0.1", 30*day)
		end := clock.Now().Add(12 * time.Hour)
		retry("1")
		t.waitFor(ctx, image, candorv1alpha1.ReasonTooNew, 0)
		Expect(runPlugin(ctx, "updates", "-n", t.name)).To(MatchRegexp("1.0.0 → 1.0.1.*Waiting"))

		clock.Step(11 * time.Hour)
		restart(ctx, nil)
		retry("2")
		fence(ctx)
		u, _ = t.waitFor(ctx, image, candorv1alpha1.ReasonTooNew, 0)
		Expect(u.Status).To(And(HaveField("State", candorv1alpha1.UpdateTooNew), HaveField("Proposal", BeNil())))
		Expect(u.Status.Candidates).To(ConsistOf(HaveField("MinimumAgeTime.Time", BeTemporally("~", end, time.Second))))
		Expect(t.proposals()).To(BeEmpty())

		clock.Step(time.Hour)
		t.finish(ctx, image, "1.0.1")
	})

	It("is read for the verdicts of version 0.7.0", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.allowScans(ctx)
		image := t.pushBuilt("1.0.0", 60*day, "CVE-2099-1")
		t.pushBuilt("1.0.1", 30*day)
		t.pushBuilt("1.0.11", 900*day)
		t.run(ctx, "web", image)
		u := t.finish(ctx, image, "1.0.1")
		Expect(u.Status.Candidates[0]).To(And(HaveField("Verdict", candorv1alpha1.VerdictRejected), HaveField("Removed", BeNil())))

		running.Stop()
		running = nil
		u, _ = t.waitFor(ctx, image, candorv1alpha1.ReasonProposed, 0)
		stray, better := u.Status.Candidates[0], u.Status.Candidates[1]
		better.BuildDates = nil
		mistyped := better
		mistyped.Tag, mistyped.Digest = stray.Tag, stray.Digest
		u.Status.Candidates, u.Status.Proposal = []candorv1alpha1.Candidate{mistyped, better}, &mistyped
		Expect(cluster.Client.Status().Update(ctx, u)).To(Succeed())
		restart(ctx, nil)
		u = t.finish(ctx, image, "1.0.1")
		Expect(u.Status.Candidates[0]).To(And(HaveField("Verdict", candorv1alpha1.VerdictRejected), HaveField("Removed", BeNil())))
	})

	It("closes a pull request while its tag refers to a new image", Label("scenario"), func(ctx SpecContext) {
		t := deploy(ctx, withFlux("HelmRepository", helmRepository, helmRelease))
		isOpen := HaveField("Status.State", candorv1alpha1.UpdatePullRequestOpen)
		t.waitUntil(ctx, t.front, 5*time.Second, isOpen)
		t.waitUntil(ctx, t.worker, 5*time.Second, isOpen)
		t.setMinimumAge(ctx)
		t.pushTo("worker", "7.0.1", "CVE-2099-2")
		clock.Step(6 * time.Hour)
		t.waitUntil(ctx, t.front, 5*time.Second, HaveField("Status.State", candorv1alpha1.UpdateTooNew))
		t.waitUntil(ctx, t.worker, 5*time.Second, HaveField("Status.State", candorv1alpha1.UpdateTooNew))
		await(5*time.Second, t.git.PullRequests).Should(HaveExactElements(
			And(HaveField("State", "closed"), HaveField("Body", ContainSubstring("minimumAgeHours")))))

		clock.Step(12 * time.Hour)
		t.waitUntil(ctx, t.front, 5*time.Second, isOpen)
		Expect(t.git.PullRequests()).To(ContainElement(And(HaveField("State", "open"), HaveField("Body", ContainSubstring("first saw")))))
	})
})
