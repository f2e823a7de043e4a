// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"os"
	"path/filepath"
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
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/match"
	"github.com/candor-dev/candor/test/suite"
)

const (
	sinkToken      = "token-in-the-url-of-the-sink"
	sinkSigningKey = "signing-key-of-the-sink"
)

// sinks is the server that receives the notifications for all specs. Each sink's URL path includes the spec's namespace.
var sinks *sinkserver.Server

// startSinks starts the server and allows the manager to send notifications to it.
func startSinks(o *app.NotifyOptions) {
	GinkgoHelper()
	sinks = sinkserver.Start(sinkserver.Options{Token: sinkToken, SigningKey: sinkSigningKey})
	DeferCleanup(sinks.Close)
	o.ClusterName, o.GroupingDelay, o.AllowCIDRs, o.CABundle = "prod-eu", time.Second, "127.0.0.0/8", filepath.Join(GinkgoT().TempDir(), "ca.pem")
	Expect(os.WriteFile(o.CABundle, sinks.CA(), 0o600)).To(Succeed())
}

// addSinks adds one sink of each given type to the default SignalPolicy. It creates a Secret named after each sink but does not grant
// Candor access to the Secrets.
func (t *team) addSinks(ctx context.Context, types ...candorv1alpha1.SinkType) {
	GinkgoHelper()
	policy := builder.Policy(t.name, "default", []string{"trivy"}, withoutExplanations)
	for _, sinkType := range types {
		name := strings.ToLower(string(sinkType)) + "-sink"
		t.apply(ctx, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: t.name, Name: name},
			StringData: map[string]string{"url": sinks.URL(sinkserver.Format(strings.ToLower(string(sinkType))), t.name), "secret": sinkSigningKey},
		})
		ref := &candorv1alpha1.SecretKeyReference{Name: name}
		policy.Spec.Sinks = append(policy.Spec.Sinks, candorv1alpha1.Sink{Name: name, Type: sinkType, URLSecretRef: ref, SigningKeySecretRef: ref})
	}
	t.apply(ctx, policy)
}

// notifications returns a function that lists the requests received by t's sinks. Only requests in the given format are included.
func (t *team) notifications(format sinkserver.Format) func() []*sinkserver.Request {
	return func() []*sinkserver.Request {
		var all []*sinkserver.Request
		for _, r := range sinks.Requests(format) {
			if strings.HasSuffix(r.Path, "/"+t.name) {
				Expect(r.Problems).To(BeEmpty(), string(r.Body))
				all = append(all, r)
			}
		}
		return all
	}
}

// notificationKinds is like notifications, but lists the kind of each event. For a message without events, it lists the kind of the
// message.
func (t *team) notificationKinds(format sinkserver.Format) func() []string {
	return func() []string {
		var kinds []string
		for _, r := range t.notifications(format)() {
			if len(r.Events) == 0 {
				kinds = append(kinds, r.Kind)
			}
			for _, e := range r.Events {
				kinds = append(kinds, e.Kind)
			}
		}
		return kinds
	}
}

// waitForSinks advances the clock until the default SignalPolicy's Notifying condition has the given status and reason.
func (t *team) waitForSinks(ctx context.Context, want string) *candorv1alpha1.SignalPolicy {
	GinkgoHelper()
	policy := builder.Policy(t.name, "default", nil)
	Eventually(func() string {
		clock.Step(30 * time.Second)
		return condition(ctx, policy, candorv1alpha1.ConditionNotifying)()
	}).WithPolling(500 * time.Millisecond).Should(Equal(want))
	return policy
}

var _ = Describe("Notifications", func() {
	It("require the URL to be in a Secret if the sink has credentials", func(ctx SpecContext) {
		t := newTeam(ctx)
		for _, sink := range []candorv1alpha1.Sink{{TokenKey: "token"}, {HeadersKey: "headers"}} {
			policy := builder.Policy(t.name, "credentials", []string{"trivy"}, withoutExplanations)
			sink.Name, sink.Type, sink.URL = "hook", candorv1alpha1.SinkWebhook, sinks.URL(sinkserver.Webhook, t.name)
			policy.Spec.Sinks = []candorv1alpha1.Sink{sink}
			Expect(cluster.Client.Create(ctx, policy)).To(MatchError(ContainSubstring("require urlSecretRef")))
			policy.Spec.Sinks[0].URL, policy.Spec.Sinks[0].URLSecretRef = "", &candorv1alpha1.SecretKeyReference{Name: "hook"}
			Expect(cluster.Client.Create(ctx, policy, client.DryRunAll)).To(Succeed())
		}
	})

	It("start with a summary and report each change once in every format", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.addSinks(ctx, candorv1alpha1.SinkWebhook, candorv1alpha1.SinkSlack, candorv1alpha1.SinkTeams, candorv1alpha1.SinkCloudEvents,
			candorv1alpha1.SinkAlertmanager)
		policy := builder.Policy(t.name, "default", nil)
		Eventually(condition(ctx, policy, candorv1alpha1.ConditionNotifying)).Should(Equal("False/SinkMisconfigured"))
		Expect(policy.Status.Sinks[0].Conditions[0].Message).To(ContainSubstring("kubectl -n " + t.name + " create role"))
		t.allowSecrets(ctx, "webhook-sink", "slack-sink", "teams-sink", "cloudevents-sink", "alertmanager-sink")
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		t.scan(ctx, "db", builder.Vulnerabilities(2, "CRITICAL"))
		Eventually(outcome(t.finding(ctx, "db"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		Eventually(outcome(t.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		t.waitForSinks(ctx, "True/Delivering")
		Expect(t.notificationKinds(sinkserver.Webhook)()).To(Equal([]string{"Summary"}))
		Expect(t.writes()).NotTo(ContainElement("patch findings/status"), "the first scan does not update each Finding")

		t.fix(ctx, "web", []any{})
		stepClock(ctx, options.Notify.GroupingDelay)
		Eventually(t.notificationKinds(sinkserver.Webhook)).Should(Equal([]string{"Summary", "FindingResolved"}))
		Eventually(t.notificationKinds(sinkserver.CloudEvents)).Should(Equal([]string{"dev.candor.policy.summary.v1", "FindingResolved"}))
		for _, chat := range []sinkserver.Format{sinkserver.Slack, sinkserver.Teams} {
			Eventually(t.notificationKinds(chat)).Should(HaveExactElements(
				match.Substrings("prod-eu", "Findings", t.name), match.Substrings("prod-eu", " fixed in "+t.name)))
		}
		Eventually(func() []sinkserver.Event {
			all := t.notifications(sinkserver.Alertmanager)()
			return all[len(all)-1].Events
		}).Should(ConsistOf(
			And(HaveField("Finding", ContainSubstring("db")), HaveField("IsFiring", true)), And(HaveField("Finding", ContainSubstring("web")), HaveField("IsFiring", false)),
		))

		Eventually(func() int { return len(t.finding(ctx, "web")().Status.NotifiedStates) }).Should(Equal(4))
		t.fix(ctx, "web", []any{})
		restartManager(ctx)
		stepClock(ctx, time.Minute)
		settle(ctx)
		Expect(t.notificationKinds(sinkserver.Webhook)()).To(HaveLen(2), "neither a scan nor a restart repeats a notification")
	})

	It("continue after a sink has rejected the summary", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.addSinks(ctx, candorv1alpha1.SinkWebhook)
		t.allowSecrets(ctx, "webhook-sink")
		sinks.RespondTo(func(r *sinkserver.Request) sinkserver.Response {
			if r.Kind == "Summary" && strings.HasSuffix(r.Path, "/"+t.name) {
				return sinkserver.Status(http.StatusBadRequest)
			}
			return nil
		})
		DeferCleanup(func() { sinks.Respond(nil) })
		t.scan(ctx, "db", builder.Vulnerabilities(2, "HIGH"))
		settle(ctx)
		t.waitForSinks(ctx, "True/Delivering")
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(func() []string {
			clock.Step(30 * time.Second)
			return t.notificationKinds(sinkserver.Webhook)()
		}).WithPolling(500 * time.Millisecond).Should(Equal([]string{"Summary", "FindingCreated"}))
	})

	It("do not expose a sink's URL, token or signing key", func(ctx SpecContext) {
		log := gbytes.NewBuffer()
		GinkgoWriter.TeeTo(log)
		DeferCleanup(GinkgoWriter.ClearTeeWriters)
		t := newTeam(ctx)
		t.addSinks(ctx, candorv1alpha1.SinkWebhook)
		t.allowSecrets(ctx, "webhook-sink")
		sinks.RespondTo(func(r *sinkserver.Request) sinkserver.Response {
			if strings.HasSuffix(r.Path, "/"+t.name) {
				return sinkserver.Drop()
			}
			return nil
		})
		DeferCleanup(func() { sinks.Respond(nil) })
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(outcome(t.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		t.waitForSinks(ctx, "False/DeliveryFailed")
		Eventually(func() []string { return cluster.EventNotes(ctx, t.name, candorv1alpha1.ReasonDeliveryFailed) }).ShouldNot(BeEmpty())
		metrics, err := manager.Registry.Gather()
		Expect(err).NotTo(HaveOccurred())
		visible, err := json.Marshal([]any{t.waitForSinks(ctx, "False/DeliveryFailed").Status, t.finding(ctx, "web")(), cluster.Events(ctx, t.name), metrics})
		Expect(err).NotTo(HaveOccurred())
		host := strings.TrimPrefix(strings.TrimSuffix(sinks.URL(""), "/?token="+sinkToken), "https://")
		for _, secret := range []string{sinkToken, sinkSigningKey, host} {
			Expect(string(visible)).NotTo(ContainSubstring(secret))
			Expect(string(log.Contents())).NotTo(ContainSubstring(secret))
		}
	})

	It("deliver the latest state even if the manager is killed 100 times", Label("long"), func(ctx SpecContext) {
		t := newTeam(ctx)
		t.addSinks(ctx, candorv1alpha1.SinkWebhook)
		t.allowSecrets(ctx, "webhook-sink")
		t.waitForSinks(ctx, "True/Delivering")

		// As soon as the sink receives the latest state, kill the manager so that the delivery is never recorded.
		var isKilled, isOpen atomic.Bool
		sinks.RespondTo(func(r *sinkserver.Request) sinkserver.Response {
			if len(r.Events) > 0 && r.Events[0].IsFiring == isOpen.Load() {
				isKilled.Store(true)
			}
			return nil
		})
		DeferCleanup(func() { sinks.Respond(nil) })
		for run := range 100 {
			manager.Stop()
			isKilled.Store(false)
			isOpen.Store(run%2 == 0)
			manager = cluster.StartManager(ctx, options, app.Dependencies{Clock: clock}, requests.Wrap, func(next http.RoundTripper) http.RoundTripper {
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
			t.fix(ctx, "web", entries)
			Eventually(isKilled.Load).WithTimeout(time.Minute).Should(BeTrue(), "run %d", run)
		}

		events := map[string]sinkserver.Event{}
		for _, r := range t.notifications(sinkserver.Webhook)() {
			for _, e := range r.Events {
				if sent, isRepeated := events[e.Key]; isRepeated {
					Expect(e).To(Equal(sent))
				}
				events[e.Key] = e
			}
		}
		Expect(events).To(HaveLen(100), "each change has its own key")
		restartManager(ctx)
	})
})
