// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manager_test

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
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/builder"
	. "github.com/candor-dev/candor/test/support/findingsuite"
)

var _ = Describe("Under load", Label("scenario"), func() {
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
		slow, quiet := NewTeam(ctx), NewTeam(ctx)
		slow.Scan(ctx, "web", builder.Vulnerabilities(1, "HIGH"))
		quiet.Scan(ctx, "web", builder.Vulnerabilities(1, "HIGH"))
		Settle(ctx)
		quiet.AllowSecrets(ctx, "alertmanager-sink")
		sinkType := candorv1alpha1.SinkAlertmanager
		slow.Apply(ctx, builder.Policy(slow.Name, "default", []string{"trivy"}, WithoutExplanations, func(p *candorv1alpha1.SignalPolicy) {
			for i := range 8 {
				p.Spec.Sinks = append(p.Spec.Sinks, candorv1alpha1.Sink{Name: fmt.Sprint("sink-", i), Type: sinkType, URL: server.URL})
			}
		}))
		retried := func() int32 { // on a slow machine, the requests can time out
			Clock.Step(time.Second)
			return held.Load()
		}
		Eventually(retried).Should(BeNumerically(">=", 4))
		quiet.AddSinks(ctx, sinkType)
		Eventually(quiet.Notifications(sinkserver.Alertmanager)).ShouldNot(BeEmpty())
		Eventually(retried).Should(BeEquivalentTo(4))
	})

	It("an escalation costs one status write for the change and one for the delivery", func(ctx SpecContext) {
		t := NewTeam(ctx)
		t.AddSinks(ctx, candorv1alpha1.SinkWebhook)
		t.AllowSecrets(ctx, "webhook-sink")
		t.Scan(ctx, "web", builder.Vulnerabilities(1, "HIGH"))
		Settle(ctx)
		t.WaitForSinks(ctx, "True/Delivering")
		Expect(t.WritesDuring(ctx, func() {
			t.Scan(ctx, "web", builder.Vulnerabilities(1, "CRITICAL"))
			Eventually(t.NotificationKinds(sinkserver.Webhook)).Should(ContainElement("FindingEscalated"))
		})).To(ConsistOf("patch findings", "update findings/status", "patch findings/status"))
	})

	It("Findings are listed without being copied", func(ctx SpecContext) {
		t := NewTeam(ctx)
		t.Scan(ctx, "web", builder.Vulnerabilities(1, "HIGH"))
		Settle(ctx)
		own, err := cache.ListFindings(ctx, Manager.Client(), t.Name)
		Expect(own, err).To(HaveLen(1))
		Expect(cache.ListFindings(ctx, Manager.Client(), metav1.NamespaceAll)).To(ContainElement(BeIdenticalTo(own[0])))
	})

	It("a namespace keeps only its newest closed Findings", func(ctx SpecContext) {
		UseManager(ctx, func(o *app.Options) { o.MaxClosedFindings = 2 })
		t := NewTeam(ctx)
		t.Scan(ctx, "open", builder.Vulnerabilities(1, "HIGH"))
		for _, name := range []string{"z", "y", "x"} {
			t.Scan(ctx, name, builder.Vulnerabilities(1, "HIGH"))
			Eventually(Outcome(t.Finding(ctx, name))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
			t.Fix(ctx, name, []any{})
			Eventually(Outcome(t.Finding(ctx, name))).Should(Equal(candorv1alpha1.OutcomeResolved))
			StepClock(ctx, 2*time.Minute)
		}
		Settle(ctx)
		Expect(t.Findings(ctx)).To(HaveLen(4), "sinks may not have been notified yet")
		ended := t.Finding(ctx, "z")().Spec.History.ChangeTime
		StepClock(ctx, time.Hour)
		Eventually(t.Finding(ctx, "z")).Should(BeNil())
		Settle(ctx)
		Expect(t.Findings(ctx)).To(HaveLen(3))
		Expect(t.Finding(ctx, "x")().Status.Retention.EvictedUntilTime).To(Equal(ended))
	})
})

var _ = Describe("A restore without the status", func() {
	It("keeps explanations, deadlines and the age of Suppressions", func(ctx SpecContext) {
		server := StartLLM(ctx, func(s *candorv1alpha1.OperatingPolicySpec) {
			s.Suppression = &candorv1alpha1.SuppressionLimits{MaxDays: 3650}
		})
		t := NewTeam(ctx)
		policy := builder.Policy(t.Name, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.Deadlines = &candorv1alpha1.Deadlines{HighDays: 1}
			p.Spec.Explanations = &candorv1alpha1.ExplanationPolicy{Sharing: candorv1alpha1.SharingNone}
		})
		own := builder.Suppression(t.Name, "accepted", "other")
		shared := &candorv1alpha1.ClusterSuppression{ObjectMeta: metav1.ObjectMeta{Name: t.Name}}
		shared.Spec.SuppressionSpec = own.Spec
		t.Apply(ctx, policy, own, shared)
		DeferCleanup(func(ctx SpecContext) { t.Delete(ctx, shared) })
		Settle(ctx)
		t.Scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(PollExplainedCondition(ctx, t, "web")).Should(Equal("True/Explained"))
		StepClock(ctx, 48*time.Hour)
		SettleExplanations(ctx)
		f, e := t.Finding(ctx, "web")(), &ListExplanations(ctx)[0]
		describe := func() []any {
			for _, o := range []client.Object{f, own, shared} {
				Expect(Cluster.Client.Get(ctx, client.ObjectKeyFromObject(o), o)).To(Succeed())
			}
			return []any{
				server.Stats().Calls, f.Status.DueTime, f.DeepCopy().Status.Hypotheses, FormatCondition(f, candorv1alpha1.ConditionOverdue),
				own.Status.ExpirationTime.DeepCopy(), shared.Status.ExpirationTime.DeepCopy(),
			}
		}
		before := describe()

		Manager.Stop()
		for _, o := range []client.Object{f, e, policy, own, shared} {
			Expect(Cluster.Client.Get(ctx, client.ObjectKeyFromObject(o), o)).To(Succeed())
			t.Delete(ctx, o)
			o.SetResourceVersion("")
			o.SetUID("")
		}
		t.Apply(ctx, f, e, shared) // the API server drops the status
		StartManager(ctx)
		Settle(ctx)
		t.Apply(ctx, policy, own)
		Eventually(PollExplainedCondition(ctx, t, "web")).Should(Equal("True/Explained"))
		SettleExplanations(ctx)
		Expect(describe()).To(Equal(before))
	})
})
