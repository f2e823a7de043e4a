// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/match"
)

var _ = Describe("Suppressed events", func() {
	It("name the IDs that a team hides, but no existing Suppression", func(ctx SpecContext) {
		p := newPlatform(ctx, []string{"trivy"})
		t, messages := p.addTeam(ctx), (&team{name: p.Name}).notifications(sinkserver.Webhook)
		entries := []any{builder.Vulnerability("CVE-2035-0001", "zlib", "HIGH"), builder.Vulnerability("CVE-2035-0002", "curl", "HIGH")}
		t.apply(ctx, builder.Suppression(t.name, "compression", "", func(s *candorv1alpha1.Suppression) { s.Spec.Packages = []string{"zlib"} }))
		t.scan(ctx, "web", entries)
		settle(ctx)
		sink := p.admin.newSink(ctx, candorv1alpha1.SinkWebhook, p.Name)
		p.update(ctx, func(s *clusterPolicySpec) { s.Sinks = []candorv1alpha1.Sink{sink} })
		p.waitForStatus(ctx, haveCondition("Notifying", candorv1alpha1.ReasonDelivering))
		sink.Events = []candorv1alpha1.EventType{candorv1alpha1.EventSuppressed}
		p.update(ctx, func(s *clusterPolicySpec) { s.Sinks = []candorv1alpha1.Sink{sink} })
		p.waitForStatus(ctx, HaveField("Sinks", ConsistOf(HaveField("SuppressedEventsStartTime", Not(BeZero())))))
		earlier := len(messages())
		waitForMessage := func(n int) string {
			GinkgoHelper()
			Eventually(func() []*sinkserver.Request {
				clock.Step(10 * time.Second)
				return messages()[earlier:]
			}).WithPolling(200 * time.Millisecond).Should(HaveLen(n))
			return string(messages()[earlier+n-1].Body)
		}

		By("hiding a new ID with the existing Suppression")
		stepClock(ctx, time.Minute)
		t.scan(ctx, "web", append(entries, builder.Vulnerability("CVE-2035-0003", "zlib", "CRITICAL")))
		Expect(waitForMessage(1)).To(match.Substrings(`"kind":"FindingSuppressed"`, `"ids":["CVE-2035-0003"]`, `"name":"compression"`))

		By("suppressing the whole Finding")
		t.apply(ctx, builder.Suppression(t.name, "everything", t.finding(ctx, "web")().Status.Fingerprint))
		Expect(waitForMessage(2)).To(match.Substrings(`"ids":["CVE-2035-0002"]`, `"wholeFinding":true`, `"name":"everything"`))

		settle(ctx)
		restartManager(ctx)
		stepClock(ctx, time.Minute)
		settle(ctx)
		Expect(messages()[earlier:]).To(HaveLen(2))
	})
})
