// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
)

var _ = Describe("A trade-off", Label("scenario"), func() {
	It("is a proposal only while its addition is suppressed, without another scan", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.allowScans(ctx)
		image := t.push("1.0.0", "CVE-2099-1", "CVE-2099-2", "CVE-2099-3")
		t.push("1.0.1", "CVE-2099-4")
		t.run(ctx, "web", image)
		u, _ := t.waitFor(ctx, image, candorv1alpha1.ReasonTradeOff, 0)
		Expect(u.Status).To(And(HaveField("State", candorv1alpha1.UpdateTradeOff), HaveField("Proposal", BeNil()), HaveField("Advice", BeNil())))
		t.awaitJobs(ctx).Should(BeEmpty())
		waitUntilIdle()
		writes := t.countWrites("jobs")

		accepted := builder.Suppression(t.name, "unused", "")
		accepted.Spec.VulnerabilityIDs = []string{"CVE-2099-4"}
		cluster.Create(ctx, accepted)
		u, _ = t.waitFor(ctx, image, candorv1alpha1.ReasonProposed, time.Second)
		Expect(u.Status).To(And(HaveField("TradeOff", BeNil()), HaveField("Proposal.AddedSuppressed.Total", int32(1))))
		Expect(cluster.Client.Delete(ctx, accepted)).To(Succeed())
		t.waitFor(ctx, image, candorv1alpha1.ReasonTradeOff, time.Second)
		Expect(t.countWrites("jobs")).To(Equal(writes))
	})
})
