// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
)

var _ = Describe("Under load", func() {
	It("slow sinks in one namespace leave half of the workers to the other namespaces", func(ctx SpecContext) {
		var held atomic.Int32
		release := make(chan struct{})
		server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			held.Add(1)
			defer held.Add(-1)
			_, _ = io.Copy(io.Discard, r.Body)
			select {
			case <-release:
			case <-r.Context().Done():
			}
		}))
		defer server.Close()
		defer close(release)
		slow, quiet := newTeam(ctx), newTeam(ctx)
		slow.scan(ctx, "web", builder.Vulnerabilities(1, "HIGH"))
		quiet.scan(ctx, "web", builder.Vulnerabilities(1, "HIGH"))
		settle(ctx)
		quiet.allowSecrets(ctx, "alertmanager-sink")
		sinkType := candorv1alpha1.SinkAlertmanager
		slow.apply(ctx, builder.Policy(slow.name, "default", []string{"trivy"}, withoutExplanations, func(p *candorv1alpha1.SignalPolicy) {
			for i := range 8 {
				p.Spec.Sinks = append(p.Spec.Sinks, candorv1alpha1.Sink{Name: fmt.Sprint("sink-", i), Type: sinkType, URL: server.URL})
			}
		}))
		retried := func() int32 { // on a slow machine, the requests can time out
			clock.Step(time.Second)
			return held.Load()
		}
		Eventually(retried).Should(BeNumerically(">=", 4))
		quiet.addSinks(ctx, sinkType)
		Eventually(quiet.notifications(sinkserver.Alertmanager)).ShouldNot(BeEmpty())
		Eventually(retried).Should(BeEquivalentTo(4))
	})

	It("an escalation costs one status write for the change and one for the delivery", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.addSinks(ctx, candorv1alpha1.SinkWebhook)
		t.allowSecrets(ctx, "webhook-sink")
		t.scan(ctx, "web", builder.Vulnerabilities(1, "HIGH"))
		settle(ctx)
		t.waitForSinks(ctx, "True/Delivering")
		Expect(t.writesDuring(ctx, func() {
			t.scan(ctx, "web", builder.Vulnerabilities(1, "CRITICAL"))
			Eventually(t.notificationKinds(sinkserver.Webhook)).Should(ContainElement("FindingEscalated"))
		})).To(ConsistOf("patch findings", "update findings/status", "patch findings/status"))
	})

	It("Findings are listed without being copied", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(1, "HIGH"))
		settle(ctx)
		own, err := cache.ListFindings(ctx, manager.Client(), t.name)
		Expect(own, err).To(HaveLen(1))
		Expect(cache.ListFindings(ctx, manager.Client(), metav1.NamespaceAll)).To(ContainElement(BeIdenticalTo(own[0])))
	})

	It("a namespace keeps only its newest closed Findings", func(ctx SpecContext) {
		useManager(ctx, func(o *app.Options) { o.MaxClosedFindings = 2 })
		t := newTeam(ctx)
		t.scan(ctx, "open", builder.Vulnerabilities(1, "HIGH"))
		for _, name := range []string{"z", "y", "x"} {
			t.scan(ctx, name, builder.Vulnerabilities(1, "HIGH"))
			Eventually(outcome(t.finding(ctx, name))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
			t.fix(ctx, name, []any{})
			Eventually(outcome(t.finding(ctx, name))).Should(Equal(candorv1alpha1.OutcomeResolved))
			stepClock(ctx, 2*time.Minute)
		}
		settle(ctx)
		Expect(t.findings(ctx)).To(HaveLen(4), "sinks may not have been notified yet")
		stepClock(ctx, time.Hour)
		Eventually(t.finding(ctx, "z")).Should(BeNil())
		settle(ctx)
		Expect(t.findings(ctx)).To(HaveLen(3))
	})
})

var _ = Describe("A restore without the status", func() {
	It("keeps explanations, deadlines and the age of Suppressions", func(ctx SpecContext) {
		server := startLLM(ctx, func(s *candorv1alpha1.OperatingPolicySpec) {
			s.Suppression = &candorv1alpha1.SuppressionLimits{MaxDays: 3650}
		})
		t := newTeam(ctx)
		policy := builder.Policy(t.name, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.Deadlines = &candorv1alpha1.Deadlines{HighDays: 1}
			p.Spec.Explanations = &candorv1alpha1.ExplanationPolicy{Sharing: candorv1alpha1.SharingNone}
		})
		own := builder.Suppression(t.name, "accepted", "other")
		shared := &candorv1alpha1.ClusterSuppression{ObjectMeta: metav1.ObjectMeta{Name: t.name}}
		shared.Spec.SuppressionSpec = own.Spec
		t.apply(ctx, policy, own, shared)
		DeferCleanup(func(ctx SpecContext) { t.delete(ctx, shared) })
		settle(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(pollExplainedCondition(ctx, t, "web")).Should(Equal("True/Explained"))
		stepClock(ctx, 48*time.Hour)
		settleExplanations(ctx)
		f, e := t.finding(ctx, "web")(), &listExplanations(ctx)[0]
		describe := func() []any {
			for _, o := range []client.Object{f, own, shared} {
				Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(o), o)).To(Succeed())
			}
			return []any{
				server.Stats().Calls, f.Status.DueTime, f.DeepCopy().Status.Hypotheses, formatCondition(f, candorv1alpha1.ConditionOverdue),
				own.Status.ExpirationTime.DeepCopy(), shared.Status.ExpirationTime.DeepCopy(),
			}
		}
		before := describe()

		manager.Stop()
		for _, o := range []client.Object{f, e, policy, own, shared} {
			Expect(cluster.Client.Get(ctx, client.ObjectKeyFromObject(o), o)).To(Succeed())
			t.delete(ctx, o)
			o.SetResourceVersion("")
			o.SetUID("")
		}
		t.apply(ctx, f, e, shared) // the API server drops the status
		startManager(ctx)
		settle(ctx)
		t.apply(ctx, policy, own)
		Eventually(pollExplainedCondition(ctx, t, "web")).Should(Equal("True/Explained"))
		settleExplanations(ctx)
		Expect(describe()).To(Equal(before))
	})
})
