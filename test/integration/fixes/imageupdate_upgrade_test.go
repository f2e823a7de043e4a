// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// storeAsVersion04 removes the fields that version 0.4.0 lacked, and puts the release back into the hash of the search.
func storeAsVersion04(ctx context.Context, u *candorv1alpha1.ImageUpdate) {
	check := u.Status.RegistryCheck
	u.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{NextTime: check.NextTime, InputsHash: check.InputsHash}
	if check.Kind == candorv1alpha1.SearchChart {
		u.Status.RegistryCheck.InputsHash += "." + check.ReleaseHash + "." + check.RevisionHash
		u.Status.Proposal.Chart.NotCompared = ""
		u.Status.Candidates[0].Chart.NotCompared = ""
	}
	Expect(cluster.Client.Status().Update(ctx, u)).To(Succeed())
}

var _ = It("keeps the proposals and pull requests of version 0.4.0 without a scan, a message or a write to Git", Label("scenario"), func(ctx SpecContext) {
	t := deploy(ctx, withFlux("HelmRepository", helmRepository, helmRelease+"  valuesFrom: [{kind: Secret, name: password}]\n"))
	tagged := t.push("1.0.0", "CVE-2099-1")
	t.push("1.0.1")
	t.commit(map[string]string{"web.yaml": manifest("apps/v1", "StatefulSet", "web",
		"spec: {template: {spec: {containers: [{name: app, image: '$REGISTRY/web:1.0.0'}]}}}\n")})
	t.run(ctx, "web", tagged)
	images := []candorv1alpha1.Artifact{t.front, t.worker, tagged}
	isSettled := And(haveCondition(candorv1alpha1.ConditionPullRequest, candorv1alpha1.ReasonPullRequestOpen, "Pull request http"),
		HaveField("Status.Scan.Jobs", BeEmpty()), HaveField("Status.State", candorv1alpha1.UpdatePullRequestOpen))
	for _, image := range images {
		t.waitUntil(ctx, image, 5*time.Second, isSettled)
	}
	await(5*time.Second, func() sets.Set[string] {
		var updates candorv1alpha1.ImageUpdateList
		Expect(cluster.Client.List(ctx, &updates, client.InNamespace(t.name))).To(Succeed())
		notified := sets.New[string]()
		for _, u := range updates.Items {
			notified.Insert(slices.Collect(maps.Values(u.Status.NotifiedDigests))...)
		}
		return notified
	}).Should(HaveLen(2), "the release and the tag")
	By("letting Candor make any revision of a description that is still due")
	checkGitAgain := func() {
		t.waitForSearch(ctx)
		for _, image := range images {
			t.waitUntil(ctx, image, time.Second, And(isSettled, HaveField("Status.PullRequest.NextCheckTime.Time", BeTemporally(">", clock.Now()))))
		}
	}
	checkGitAgain()
	running.Stop()
	running = nil
	stored := map[candorv1alpha1.Artifact]candorv1alpha1.ImageUpdateStatus{}
	for _, image := range images {
		u := t.waitUntil(ctx, image, 0, Not(BeNil()))
		stored[image] = *u.Status.DeepCopy()
		stored[image].RegistryCheck.PartialList = false // version 0.4.0 did not store these, and only a search can set them
		stored[image].RegistryCheck.NewestChartVersion = ""
		stored[image].RegistryCheck.NetworkHash = ""
		stored[image].RegistryCheck.FixableHash = ""
		storeAsVersion04(ctx, u)
	}
	Expect(stored[t.front].Proposal.Chart.NotCompared).NotTo(BeEmpty())
	cost := func() []int {
		return []int{t.countWrites("jobs"), len(t.proposals()), t.git.Writes(), t.registry.Requests(), t.charts.Requests()}
	}
	before := cost()

	restart(ctx, nil)
	for _, image := range images {
		u := t.waitUntil(ctx, image, 0, HaveField("Status.RegistryCheck", Equal(stored[image].RegistryCheck)))
		Expect(u.Status.Candidates).To(Equal(stored[image].Candidates))
		Expect(u.Status.Proposal).To(Equal(stored[image].Proposal))
	}
	fence(ctx)
	Expect(cost()).To(Equal(before))

	By("searching and checking Git again")
	checkGitAgain()
	Expect(cost()[:3]).To(Equal(before[:3]))
	Expect(t.git.PullRequests()).To(HaveExactElements(HaveField("State", "open"), HaveField("State", "open")))
})

var _ = It("compares the resources of a chart version that version 0.13.0 has proposed", Label("scenario"), func(ctx SpecContext) {
	t := deploy(ctx, withFlux("HelmRepository", helmRepository, helmRelease))
	isSettled := And(HaveField("Status.Scan.Jobs", BeEmpty()), HaveField("Status.State", candorv1alpha1.UpdatePullRequestOpen))
	t.waitUntil(ctx, t.worker, 5*time.Second, isSettled)
	t.waitUntil(ctx, t.front, 5*time.Second, isSettled)
	running.Stop()
	running = nil

	u := t.waitUntil(ctx, t.front, 0, Not(BeNil()))
	u.Status.RegistryCheck.InputsHash, _, _ = strings.Cut(u.Status.RegistryCheck.InputsHash, "-")
	u.Status.Proposal.Chart.ResourcesCompared = false
	u.Status.Candidates[0].Chart.ResourcesCompared = false
	Expect(cluster.Client.Status().Update(ctx, u)).To(Succeed())
	jobs := t.countWrites("jobs")

	restart(ctx, nil)
	t.waitUntil(ctx, t.front, 0, And(isSettled, HaveField("Status.Proposal.Chart.ResourcesCompared", BeTrue())))
	fence(ctx)
	Expect(t.countWrites("jobs")).To(Equal(jobs))
})
