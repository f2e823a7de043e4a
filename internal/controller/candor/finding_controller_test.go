// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/suite"
)

var _ = Describe("Finding controller", func() {
	It("records an event when a problem is resolved or recurs, but not for a new Finding", func(ctx SpecContext) {
		t := newTeam(ctx)
		for _, entries := range [][]any{builder.Vulnerabilities(3, "HIGH"), {}, builder.Vulnerabilities(3, "HIGH")} {
			t.fix(ctx, "web", entries)
			settle(ctx)
		}
		Eventually(func() []string {
			var reasons []string
			for _, e := range cluster.Events(ctx, t.name) {
				if e.Regarding.Kind == "Finding" {
					reasons = append(reasons, e.Reason)
				}
			}
			return reasons
		}).Should(ConsistOf("Resolved", "Recurred"))
	})

	It("summarizes the outcome and the Suppressed condition in status.state, without additional writes", func(ctx SpecContext) {
		t := newTeam(ctx)
		expectState := func(state candorv1alpha1.FindingState, change func()) {
			GinkgoHelper()
			var statusWrites []string
			Expect(t.writesDuring(ctx, change)).To(ContainElement(HaveSuffix("/status"), &statusWrites))
			Expect(statusWrites).To(HaveLen(1))
			Expect(t.finding(ctx, "web")().Status.State).To(Equal(state))
		}
		expectState("Open", func() { t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH")) })
		suppression := builder.Suppression(t.name, "accepted", t.finding(ctx, "web")().Status.Fingerprint)
		expectState("Suppressed", func() { t.apply(ctx, suppression) })
		expectState("Resolved", func() { t.fix(ctx, "web", []any{}) })
		t.delete(ctx, suppression)
		settle(ctx)
		expectState("Open", func() { t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH")) })
	})

	It("adds status.state to a stored Finding with one write and no event", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		settle(ctx)
		before := t.finding(ctx, "web")()
		writes := t.writesDuring(ctx, func() {
			manager.Stop()
			stored := before.DeepCopy()
			stored.Status.State = ""
			Expect(cluster.Client.Status().Update(ctx, stored)).To(Succeed())
			startManager(ctx)
		})
		Expect(writes).To(HaveLen(1))
		Expect(t.finding(ctx, "web")().Status).To(Equal(before.Status))
		Expect(cluster.Events(ctx, t.name)).NotTo(ContainElement(HaveField("Regarding.Kind", "Finding")))
	})

	It("deletes a resolved Finding after the retention period", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		t.scan(ctx, "open", builder.Vulnerabilities(3, "HIGH"))
		settle(ctx)
		t.fix(ctx, "web", []any{})
		Eventually(outcome(t.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeResolved))
		stepClock(ctx, options.FindingRetention-time.Minute)
		settle(ctx)
		Expect(t.finding(ctx, "web")()).NotTo(BeNil())
		stepClock(ctx, 2*time.Minute)
		Eventually(t.finding(ctx, "web")).Should(BeNil())
		Expect(t.finding(ctx, "open")()).NotTo(BeNil())
	})

	It("reports NotManaged for a Finding that another client created", func(ctx SpecContext) {
		t := newTeam(ctx)
		f := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: t.name, Name: "manual"}, Spec: candorv1alpha1.FindingSpec{
			Source:   candorv1alpha1.Source{Provider: "trivy", Kind: "StatefulSet", Name: "web", RefKind: "VulnerabilityReport", RefName: "web"},
			Severity: candorv1alpha1.SeverityHigh, Summary: "Written by hand",
		}}
		t.apply(ctx, f)
		Eventually(condition(ctx, f, candorv1alpha1.ConditionVerified)).Should(Equal("False/NotManaged"))
		stepClock(ctx, options.FindingRetention+time.Minute)
		Expect(t.writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())
		Expect(t.findings(ctx)).To(HaveLen(1), "the Finding is not deleted")
	})

	It("reports in the Explained condition that an Explanation could not be created, and retries", func(ctx SpecContext) {
		startLLM(ctx)
		var isRefusing atomic.Bool
		isRefusing.Store(true)
		manager.Stop()
		startManagerWith(ctx, func(next http.RoundTripper) http.RoundTripper {
			return suite.RoundTrip(func(r *http.Request) (*http.Response, error) {
				if isRefusing.Load() && r.Method == http.MethodPost && strings.HasSuffix(r.URL.Path, "/explanations") {
					return nil, errors.New("the quota is exceeded")
				}
				return next.RoundTrip(r)
			})
		})
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(pollExplainedCondition(ctx, t, "web")).Should(Equal("False/Pending"))
		f := t.finding(ctx, "web")()
		Expect(formatCondition(f, candorv1alpha1.ConditionVerified)).To(Equal("True/StillPresent"))
		Expect(f.Status.Conditions).To(ContainElement(HaveField("Message", ContainSubstring("the quota is exceeded"))))

		isRefusing.Store(false)
		Eventually(pollExplainedCondition(ctx, t, "web")).Should(Equal("True/Explained"))
	})

	It("recovers from a crash between writing the spec and the status", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		settle(ctx)
		before := t.finding(ctx, "web")()
		manager.Stop()
		crashed := before.DeepCopy()
		crashed.Status = candorv1alpha1.FindingStatus{}
		Expect(cluster.Client.Status().Update(ctx, crashed)).To(Succeed())
		startManager(ctx)
		Eventually(outcome(t.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		Expect(t.finding(ctx, "web")().Status.Fingerprint).To(Equal(before.Status.Fingerprint))
	})
})
