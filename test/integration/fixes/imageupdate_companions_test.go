// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"context"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

var _ = Describe("Two images that share a tag", Label("scenario"), func() {
	const shared = "{registry: '$REGISTRY', images: {front: &tag 3.0.0, worker: *tag }}"
	deployBoth := func(ctx context.Context, t *store) {
		t.worker = t.pushTo("worker", "3.0.0", "CVE-2099-3")
		withArgoCD(map[string]string{
			"shop/Chart.yaml": "{apiVersion: v2, name: shop, version: 0.1.0}", "shop/templates/all.yaml": workloads, "shop/values.yaml": shared,
		})(ctx, t)
		t.enable(ctx, candorv1alpha1.FixModePullRequest)
	}

	It("get one pull request, which neither repeats once it is declined", func(ctx SpecContext) {
		t := newStore(ctx)
		t.pushTo("worker", "3.0.1")
		deployBoth(ctx, t)
		waitForBoth := func(matcher OmegaMatcher) {
			t.waitUntil(ctx, t.front, 5*time.Second, matcher)
			t.waitUntil(ctx, t.worker, 5*time.Second, matcher)
		}
		waitForBoth(HaveField("Status.State", candorv1alpha1.UpdatePullRequestOpen))
		Expect(t.git.PullRequests()).To(HaveExactElements(HaveField("Body", And(
			ContainSubstring("get the same tag"), ContainSubstring("CVE-2099-1"), ContainSubstring("CVE-2099-3")))))
		t.git.Close(1)
		for range 2 { // the first check of one image can precede that of the other
			clock.Step(15 * time.Minute)
			waitUntilIdle()
		}
		waitForBoth(haveCondition(candorv1alpha1.ConditionPullRequest, candorv1alpha1.ReasonPullRequestDeclined, ""))
		Expect(t.git.PullRequests()).To(HaveLen(1))
	})

	It("get none while one lacks the tag, until Git separates them", func(ctx SpecContext) {
		t := newStore(ctx)
		deployBoth(ctx, t)
		t.waitUntil(ctx, t.front, 5*time.Second, And(beReady(candorv1alpha1.ReasonNoBetterImage, "worker:3.0.1"),
			haveCondition(candorv1alpha1.ConditionPullRequest, candorv1alpha1.ReasonNoProposal, "no image")))
		Expect(t.git.Writes()).To(BeZero())
		t.commit(map[string]string{"shop/values.yaml": strings.Replace(shared, "*tag", "3.0.0", 1)})
		clock.Step(15 * time.Minute)
		t.waitUntil(ctx, t.front, 5*time.Second, And(HaveField("Status.State", candorv1alpha1.UpdatePullRequestOpen), HaveField("Status.Coupling", BeNil())))
	})
})
