// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings_test

import (
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/builder"
	. "github.com/candor-dev/candor/test/support/findingsuite"
	"github.com/candor-dev/candor/test/support/match"
	"github.com/candor-dev/candor/test/support/suite"
)

var _ = Describe("Notifications", func() {
	It("require the URL to be in a Secret if the sink has credentials", func(ctx SpecContext) {
		t := NewTeam(ctx)
		for _, sink := range []candorv1alpha1.Sink{{TokenKey: "token"}, {HeadersKey: "headers"}} {
			policy := builder.Policy(t.Name, "credentials", []string{"trivy"}, WithoutExplanations)
			sink.Name, sink.Type, sink.URL = "hook", candorv1alpha1.SinkWebhook, Sinks.URL(sinkserver.Webhook, t.Name)
			policy.Spec.Sinks = []candorv1alpha1.Sink{sink}
			Expect(Cluster.Client.Create(ctx, policy)).To(MatchError(ContainSubstring("require urlSecretRef")))
			policy.Spec.Sinks[0].URL, policy.Spec.Sinks[0].URLSecretRef = "", &candorv1alpha1.SecretKeyReference{Name: "hook"}
			Expect(Cluster.Client.Create(ctx, policy, client.DryRunAll)).To(Succeed())
		}
	})

	It("start with a summary and report each change once in every format", func(ctx SpecContext) {
		t := NewTeam(ctx)
		t.AddSinks(ctx, candorv1alpha1.SinkWebhook, candorv1alpha1.SinkSlack, candorv1alpha1.SinkTeams, candorv1alpha1.SinkCloudEvents,
			candorv1alpha1.SinkAlertmanager)
		policy := builder.Policy(t.Name, "default", nil)
		Eventually(Condition(ctx, policy, candorv1alpha1.ConditionNotifying)).Should(Equal("False/SinkMisconfigured"))
		Eventually(func() ([]candorv1alpha1.SinkStatus, error) {
			err := Cluster.Client.Get(ctx, client.ObjectKeyFromObject(policy), policy)
			return policy.Status.Sinks, err
		}).Should(HaveEach(HaveField("Conditions", ConsistOf(HaveField("Message", ContainSubstring("kubectl -n "+t.Name+" create role"))))))
		t.AllowSecrets(ctx, "webhook-sink", "slack-sink", "teams-sink", "cloudevents-sink", "alertmanager-sink")
		t.Scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		t.Scan(ctx, "db", builder.Vulnerabilities(2, "CRITICAL"))
		Eventually(Outcome(t.Finding(ctx, "db"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		Eventually(Outcome(t.Finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		t.WaitForSummaries(ctx)
		Expect(t.NotificationKinds(sinkserver.Webhook)()).To(Equal([]string{"Summary"}))
		Expect(t.Writes()).NotTo(ContainElement("patch findings/status"), "the first scan does not update each Finding")

		t.Fix(ctx, "web", []any{})
		StepClock(ctx, Options.Notify.GroupingDelay)
		Eventually(t.NotificationKinds(sinkserver.Webhook)).Should(Equal([]string{"Summary", "FindingResolved"}))
		Eventually(t.NotificationKinds(sinkserver.CloudEvents)).Should(Equal([]string{"dev.candor.policy.summary.v1", "FindingResolved"}))
		for _, chat := range []sinkserver.Format{sinkserver.Slack, sinkserver.Teams} {
			Eventually(t.NotificationKinds(chat)).Should(HaveExactElements(
				match.Substrings("prod-eu", "Findings", t.Name), match.Substrings("prod-eu", " no longer found in "+t.Name)))
		}
		Eventually(func() []sinkserver.Event {
			all := t.Notifications(sinkserver.Alertmanager)()
			return all[len(all)-1].Events
		}).Should(ConsistOf(
			And(HaveField("Finding", ContainSubstring("db")), HaveField("IsFiring", true)), And(HaveField("Finding", ContainSubstring("web")), HaveField("IsFiring", false)),
		))

		Eventually(func() int { return len(t.Finding(ctx, "web")().Status.NotifiedStates) }).Should(Equal(4))
		t.Fix(ctx, "web", []any{})
		RestartManager(ctx)
		StepClock(ctx, time.Minute)
		Settle(ctx)
		Expect(t.NotificationKinds(sinkserver.Webhook)()).To(HaveLen(2), "neither a scan nor a restart repeats a notification")
	})

	It("continue after a sink has rejected the summary", func(ctx SpecContext) {
		t := NewTeam(ctx)
		t.AddSinks(ctx, candorv1alpha1.SinkWebhook)
		t.AllowSecrets(ctx, "webhook-sink")
		Sinks.RespondTo(func(r *sinkserver.Request) sinkserver.Response {
			if r.Kind == "Summary" && strings.HasSuffix(r.Path, "/"+t.Name) {
				return sinkserver.Status(http.StatusBadRequest)
			}
			return nil
		})
		DeferCleanup(func() { Sinks.Respond(nil) })
		t.Scan(ctx, "db", builder.Vulnerabilities(2, "HIGH"))
		Settle(ctx)
		t.WaitForSinks(ctx, "True/Delivering")
		t.Scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(func() []string {
			Clock.Step(30 * time.Second)
			return t.NotificationKinds(sinkserver.Webhook)()
		}).WithPolling(500 * time.Millisecond).Should(Equal([]string{"Summary", "FindingCreated"}))
	})

	It("do not expose a sink's URL, token or signing key", func(ctx SpecContext) {
		log := gbytes.NewBuffer()
		GinkgoWriter.TeeTo(log)
		DeferCleanup(GinkgoWriter.ClearTeeWriters)
		t := NewTeam(ctx)
		t.AddSinks(ctx, candorv1alpha1.SinkWebhook)
		t.AllowSecrets(ctx, "webhook-sink")
		Sinks.RespondTo(func(r *sinkserver.Request) sinkserver.Response {
			if strings.HasSuffix(r.Path, "/"+t.Name) {
				return sinkserver.Drop()
			}
			return nil
		})
		DeferCleanup(func() { Sinks.Respond(nil) })
		t.Scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(Outcome(t.Finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		t.WaitForSinks(ctx, "False/DeliveryFailed")
		Eventually(func() []string { return Cluster.EventNotes(ctx, t.Name, candorv1alpha1.ReasonDeliveryFailed) }).ShouldNot(BeEmpty())
		metrics, err := Manager.Registry.Gather()
		Expect(err).NotTo(HaveOccurred())
		visible, err := json.Marshal([]any{t.WaitForSinks(ctx, "False/DeliveryFailed").Status, t.Finding(ctx, "web")(), Cluster.Events(ctx, t.Name), metrics})
		Expect(err).NotTo(HaveOccurred())
		host := strings.TrimPrefix(strings.TrimSuffix(Sinks.URL(""), "/?token="+SinkToken), "https://")
		for _, secret := range []string{SinkToken, SinkSigningKey, host} {
			Expect(string(visible)).NotTo(ContainSubstring(secret))
			Expect(string(log.Contents())).NotTo(ContainSubstring(secret))
		}
	})

	It("report a ClusterSignalPolicy's failing sink in the log, and in an event without details", func(ctx SpecContext) {
		log := gbytes.NewBuffer()
		GinkgoWriter.TeeTo(log)
		DeferCleanup(GinkgoWriter.ClearTeeWriters)
		NewPlatform(ctx, []string{"trivy"}).Update(ctx, func(spec *ClusterPolicySpec) {
			spec.Sinks = []candorv1alpha1.Sink{emailSink("security-team", "team@example.com")}
		})
		Eventually(log).Should(gbytes.Say("A sink is failing.*Secret security-team"))
		Eventually(func() []string { return Cluster.EventNotes(ctx, "default", candorv1alpha1.ReasonSinkMisconfigured) }).
			Should(HaveEach(And(ContainSubstring("kubectl candor check"), Not(ContainSubstring("security-team")))))
	})

	It("tell a program that a deleted namespace has ended its Findings", func(ctx SpecContext) {
		p := NewPlatform(ctx, []string{"trivy"})
		inbox := &Team{Name: p.Name}
		p.Update(ctx, func(spec *ClusterPolicySpec) {
			spec.Sinks = []candorv1alpha1.Sink{p.Admin.NewSink(ctx, candorv1alpha1.SinkWebhook, inbox.Name)}
			spec.Sinks[0].Events = nil
		})
		p.Admin.AllowSecrets(ctx, inbox.Name)
		retired, kept := p.AddTeam(ctx), p.AddTeam(ctx)
		retired.Scan(ctx, "batch", builder.Vulnerabilities(1, "HIGH"))
		kept.Scan(ctx, "web", builder.Vulnerabilities(1, "HIGH"))
		Settle(ctx)
		p.WaitForStatus(ctx, HaveCondition(candorv1alpha1.ConditionNotifying, candorv1alpha1.ReasonDelivering))
		for range 3 { // The sink gets no end of a Finding that it never knew.
			StepClock(ctx, time.Minute)
		}

		ended := retired.Finding(ctx, "batch")()
		Expect(Cluster.Client.Delete(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: retired.Name}})).To(Succeed())
		Expect(Cluster.Client.Delete(ctx, ended)).To(Succeed())
		Expect(Cluster.Client.Delete(ctx, kept.Finding(ctx, "web")())).To(Succeed())
		Settle(ctx)
		for range 3 {
			StepClock(ctx, time.Minute)
		}

		var resolved []string
		for _, r := range inbox.Notifications(sinkserver.Webhook)() {
			for _, e := range r.Events {
				if !e.IsFiring {
					resolved = append(resolved, e.Finding)
				}
			}
		}
		Expect(resolved).To(ConsistOf(ended.Name))
	})

	It("tell a program once about a namespace that was deleted while the manager was down", Label("scenario"), func(ctx SpecContext) {
		p := NewPlatform(ctx, []string{"trivy"})
		inbox := &Team{Name: p.Name}
		p.Update(ctx, func(spec *ClusterPolicySpec) {
			spec.Sinks = []candorv1alpha1.Sink{p.Admin.NewSink(ctx, candorv1alpha1.SinkWebhook, inbox.Name)}
			spec.Sinks[0].Events = []candorv1alpha1.EventType{candorv1alpha1.EventCreated, candorv1alpha1.EventResolved}
		})
		p.Admin.AllowSecrets(ctx, inbox.Name)
		retired := p.AddTeam(ctx)
		p.Update(ctx, func(spec *ClusterPolicySpec) { // A deleted namespace has no other labels.
			spec.NamespaceSelector.MatchLabels = map[string]string{corev1.LabelMetadataName: retired.Name}
		})
		retired.Scan(ctx, "batch", builder.Vulnerabilities(1, "HIGH"))
		Settle(ctx)
		p.WaitForStatus(ctx, HaveCondition(candorv1alpha1.ConditionNotifying, candorv1alpha1.ReasonDelivering))
		StepClock(ctx, time.Minute)

		Manager.Stop()
		Expect(Cluster.Client.Delete(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: retired.Name}})).To(Succeed())
		Expect(Cluster.Client.Delete(ctx, retired.Finding(ctx, "batch")())).To(Succeed())
		StartManager(ctx)
		for range 2 {
			Settle(ctx)
			StepClock(ctx, time.Minute)
			StepClock(ctx, time.Minute)

			count := 0
			for _, r := range inbox.Notifications(sinkserver.Webhook)() {
				count += strings.Count(string(r.Body), `{"name":"`+retired.Name+`","time"`)
			}
			Expect(count).To(Equal(1))
			RestartManager(ctx)
		}
	})

	It("tell a program about a namespace that is deleted with the sink's policy and Secret", func(ctx SpecContext) {
		t := NewTeam(ctx)
		t.AddSinks(ctx, candorv1alpha1.SinkWebhook)
		t.AllowSecrets(ctx, "webhook-sink")
		t.Scan(ctx, "batch", builder.Vulnerabilities(1, "HIGH"))
		Settle(ctx)
		t.WaitForSummaries(ctx)

		for _, deleted := range []client.Object{
			&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: t.Name}},
			&corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: t.Name, Name: "webhook-sink"}},
			builder.Policy(t.Name, "default", nil),
			t.Finding(ctx, "batch")(),
		} {
			Expect(Cluster.Client.Delete(ctx, deleted)).To(Succeed())
			Settle(ctx)
		}
		for range 3 {
			StepClock(ctx, time.Minute)
		}
		Expect(t.NotificationKinds(sinkserver.Webhook)()).To(Equal([]string{"Summary", "FindingResolved"}))
	})

	It("accept only Slack's own syntax as a mention", func(ctx SpecContext) {
		t := NewTeam(ctx)
		for mention, isValid := range map[string]bool{
			"<!here>": true, "<!subteam^S0123> <@U0123> <@&42>": true, "@on-call": false, "<!here> <https://example.com>": false, "<!here> now": false,
		} {
			policy := builder.Policy(t.Name, "chat", []string{"trivy"})
			policy.Spec.Sinks = []candorv1alpha1.Sink{{Name: "chat", Type: candorv1alpha1.SinkSlack, URL: "https://example.com", Mention: mention}}
			if err := Cluster.Client.Create(ctx, policy, client.DryRunAll); isValid {
				Expect(err).NotTo(HaveOccurred())
			} else {
				Expect(err).To(MatchError(ContainSubstring("<!subteam^GROUP_ID>")))
			}
		}
	})

	It("deliver the latest state even if the manager is killed 100 times", Label("long"), func(ctx SpecContext) {
		t := NewTeam(ctx)
		t.AddSinks(ctx, candorv1alpha1.SinkWebhook)
		t.AllowSecrets(ctx, "webhook-sink")
		t.WaitForSinks(ctx, "True/Delivering")

		// As soon as the sink receives the latest state, kill the manager so that the delivery is never recorded.
		var isKilled, isOpen atomic.Bool
		Sinks.RespondTo(func(r *sinkserver.Request) sinkserver.Response {
			if len(r.Events) > 0 && r.Events[0].IsFiring == isOpen.Load() {
				isKilled.Store(true)
			}
			return nil
		})
		DeferCleanup(func() { Sinks.Respond(nil) })
		for run := range 100 {
			Manager.Stop()
			isKilled.Store(false)
			isOpen.Store(run%2 == 0)
			Manager = Cluster.StartManager(ctx, Options, app.Dependencies{Clock: Clock}, Requests.Wrap, func(next http.RoundTripper) http.RoundTripper {
				return suite.RoundTrip(func(r *http.Request) (*http.Response, error) {
					if isKilled.Load() {
						return nil, errors.New("the manager was killed")
					}
					return next.RoundTrip(r)
				})
			})
			entries := []any{}
			if isOpen.Load() {
				entries = builder.Vulnerabilities(1, "HIGH")
			}
			t.Fix(ctx, "web", entries)
			Eventually(isKilled.Load).WithTimeout(time.Minute).Should(BeTrue(), "run %d", run)
		}

		events := map[string]sinkserver.Event{}
		for _, r := range t.Notifications(sinkserver.Webhook)() {
			for _, e := range r.Events {
				if sent, isRepeated := events[e.Key]; isRepeated {
					Expect(e).To(Equal(sent))
				}
				events[e.Key] = e
			}
		}
		Expect(events).To(HaveLen(100), "each change has its own key")
		RestartManager(ctx)
	})
})
