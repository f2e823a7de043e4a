// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/match"
)

// setSinks replaces the SignalPolicy's sinks.
func (n *notificationTest) setSinks(sinks ...candorv1alpha1.Sink) {
	n.Helper()
	p := n.policy()
	p.Spec.Sinks = sinks
	n.Expect(n.Client.Update(n.Context(), p)).To(Succeed())
}

// setSecret creates or replaces the Secret named "hook".
func (n *notificationTest) setSecret(data map[string]string) {
	n.Helper()
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "hook"}, Data: map[string][]byte{}}
	for key, value := range data {
		secret.Data[key] = []byte(value)
	}
	n.Expect(client.IgnoreNotFound(n.Client.Delete(n.Context(), secret))).To(Succeed())
	n.Expect(n.Client.Create(n.Context(), secret)).To(Succeed())
}

func sinkWithSecret(sinkType candorv1alpha1.SinkType, tokenKey, headersKey string) candorv1alpha1.Sink {
	return candorv1alpha1.Sink{
		Name: "hook", Type: sinkType, URLSecretRef: &candorv1alpha1.SecretKeyReference{Name: "hook"}, TokenKey: tokenKey, HeadersKey: headersKey,
	}
}

func TestTheURLInASecretCanBeInQuotationMarks(t *testing.T) {
	n := newNotificationTest(t, 1)
	server := sinkserver.Start(sinkserver.Options{})
	defer server.Close()
	n.setSinks(sinkWithSecret(candorv1alpha1.SinkAlertmanager, "", ""))
	n.setSecret(map[string]string{"url": `"` + server.URL(sinkserver.Alertmanager) + "\" \r\n"})
	n.reconcileAfter(time.Minute)
	n.Expect(server.Requests()).NotTo(BeEmpty())
}

func TestAlertmanagerBehindAnAuthenticatingProxyReceivesAlerts(t *testing.T) {
	n := newNotificationTest(t, 1)
	proxy := sinkserver.Start(sinkserver.Options{BearerToken: "valid-token"})
	defer proxy.Close()
	n.setSinks(sinkWithSecret(candorv1alpha1.SinkAlertmanager, "token", ""))
	n.setSecret(map[string]string{"url": proxy.URL(sinkserver.Alertmanager), "token": "expired-token"})
	n.reconcileAfter(time.Minute)
	n.Expect(n.notifyingCondition()).To(match.Substrings("DeliveryFailed: ", "401", "tokenKey"))
	n.Expect(n.notifyingCondition()).NotTo(ContainSubstring("expired-token"))

	n.setSecret(map[string]string{"url": proxy.URL(sinkserver.Alertmanager), "token": "valid-token\n"})
	n.reconcileAfter(time.Minute)
	n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering:"))
	n.Expect(proxy.Requests()[1].Events).To(ConsistOf(HaveField("Finding", "f0")))
}

func TestOnlyTheCredentialsThatTheSinkNamesAreSent(t *testing.T) {
	n := newNotificationTest(t, 1)
	n.setSinks(sinkWithSecret(candorv1alpha1.SinkWebhook, "", "headers"))
	n.setSecret(map[string]string{
		"url": n.server.URL(sinkserver.Webhook), "token": "for-another-purpose", "headers": "x-api-key: a:b\r\n\r\nX-Scope-OrgID:team-a\n",
	})
	n.reconcileAfter(time.Minute)
	n.Expect(n.receivedMessages()).To(Equal([]string{"Summary"}))
	header := n.server.Requests()[0].Header
	n.Expect(header.Values("X-Api-Key")).To(Equal([]string{"a:b"}))
	n.Expect(header.Values("X-Scope-OrgID")).To(Equal([]string{"team-a"}))
	n.Expect(header).NotTo(HaveKey("Authorization"))
}

func TestByteOrderMarksInASecretAreNotSent(t *testing.T) {
	n := newNotificationTest(t, 1)
	n.setSinks(sinkWithSecret(candorv1alpha1.SinkWebhook, "token", "headers"))
	n.setSecret(map[string]string{"url": "\ufeff" + n.server.URL(sinkserver.Webhook), "token": "\ufeffa\r\n", "headers": "\ufeffX-Api-Key: b"})
	n.reconcileAfter(time.Minute)
	n.Expect(n.receivedMessages()).To(Equal([]string{"Summary"}))
	header := n.server.Requests()[0].Header
	n.Expect(header.Get("Authorization")).To(Equal("Bearer a"))
	n.Expect(header.Get("X-Api-Key")).To(Equal("b"))
}

func TestCredentialsDoNotFollowRedirects(t *testing.T) {
	n := newNotificationTest(t, 1)
	other := sinkserver.Start(sinkserver.Options{})
	defer other.Close()
	n.server.Respond(sinkserver.Status(http.StatusTemporaryRedirect, "Location", other.URL(sinkserver.Webhook)))
	n.setSinks(sinkWithSecret(candorv1alpha1.SinkWebhook, "token", "headers"))
	n.setSecret(map[string]string{"url": n.server.URL(sinkserver.Webhook), "token": "a", "headers": "X-Api-Key: b"})
	n.reconcileAfter(time.Minute)
	n.Expect(n.notifyingCondition()).To(match.Substrings("DeliveryFailed: ", "redirect"))
	n.Expect(other.Requests()).To(BeEmpty())
}

func TestInvalidCredentialsAreReportedWithoutTheirContent(t *testing.T) {
	for name, test := range map[string]struct{ user, token, headers string }{
		"no token":                  {headers: "A: hunter2"},
		"no headers":                {token: "hunter2"},
		"a blank token":             {token: " \n", headers: "A: hunter2"},
		"a token with a scheme":     {token: "Bearer hunter2", headers: "A: b"},
		"a control character":       {token: "hunter2\x00", headers: "A: b"},
		"a line without a name":     {token: "a", headers: "A: b\nhunter2"},
		"a name with a space":       {token: "a", headers: "Bearer hunter2: b"},
		"a carriage return":         {token: "a", headers: "A: hunter2\rB: c"},
		"the host":                  {token: "a", headers: "host: hunter2"},
		"the signature":             {token: "a", headers: "X-Candor-Signature: hunter2"},
		"two Authorization headers": {token: "a", headers: "Authorization: Basic hunter2"},
		"a token and a password":    {user: "user:hunter2@", token: "a", headers: "A: b"},
	} {
		t.Run(name, func(t *testing.T) {
			n := newNotificationTest(t, 1)
			n.setSinks(sinkWithSecret(candorv1alpha1.SinkWebhook, "token", "headers"))
			address := strings.Replace(n.server.URL(sinkserver.Webhook), "//", "//"+test.user, 1)
			n.setSecret(map[string]string{"url": address, "token": test.token, "headers": test.headers})
			n.reconcileAfter(time.Minute)
			n.Expect(n.notifyingCondition()).To(And(HavePrefix("SinkMisconfigured: "), golden.Message(t)))
			n.Expect(strings.ToLower(n.notifyingCondition())).NotTo(ContainSubstring("hunter2"))
			n.Expect(n.server.Requests()).To(BeEmpty())
		})
	}
}

func TestRefusedURLsAndCredentialsGetAdviceAndAreRetriedSoon(t *testing.T) {
	for format, sinkType := range map[sinkserver.Format]candorv1alpha1.SinkType{
		sinkserver.Webhook: candorv1alpha1.SinkWebhook, sinkserver.Slack: candorv1alpha1.SinkSlack,
		sinkserver.Teams: candorv1alpha1.SinkTeams, sinkserver.Alertmanager: candorv1alpha1.SinkAlertmanager,
	} {
		for _, status := range []int{401, 403, 404, 410} {
			t.Run(fmt.Sprint(format, " ", status), func(t *testing.T) {
				n := newNotificationTest(t, 1)
				n.setSinks(candorv1alpha1.Sink{Name: "hook", Type: sinkType, URL: n.server.URL(format)})
				n.server.Respond(sinkserver.Status(status))
				n.reconcileAfter(time.Minute)
				n.Expect(n.reconcileAfter(time.Hour)).To(Equal(5 * time.Minute))
				n.Expect(n.notifyingCondition()).To(And(Not(ContainSubstring("will retry")), golden.Message(t)))
			})
		}
	}
}

// Alertmanager's replicas do not share alerts, and they deduplicate notifications only for alerts with the same labels.
func TestAlertmanagerReplicasWithASinkEachReceiveTheSameAlerts(t *testing.T) {
	n := newNotificationTest(t, 2)
	replica := sinkserver.Start(sinkserver.Options{})
	defer replica.Close()
	n.setSinks(
		candorv1alpha1.Sink{Name: "hook", Type: candorv1alpha1.SinkAlertmanager, URL: n.server.URL(sinkserver.Alertmanager)},
		candorv1alpha1.Sink{Name: "replica", Type: candorv1alpha1.SinkAlertmanager, URL: replica.URL(sinkserver.Alertmanager)},
	)
	resend := func() {
		n.reconcileAfter(5 * time.Minute)
		n.Expect(n.Reconcile(n.Context(), SinkKey{"team-a", "default", "replica"})).To(HaveField("RequeueAfter", 5*time.Minute))
	}
	n.server.Respond(sinkserver.Status(503))
	resend()
	n.Expect(replica.Requests()).To(ConsistOf(HaveField("Events", HaveLen(2))))
	n.Expect(n.notifyingCondition()).To(HavePrefix("DeliveryFailed: Sink hook:"))

	n.server.Respond(nil)
	resend()
	n.Expect(n.server.Requests()[1].Body).To(MatchJSON(replica.Requests()[1].Body))
	n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering:"))
}

func TestSummaryIsSentOnceWhileOtherSinksUpdateTheStatus(t *testing.T) {
	n := newNotificationTest(t, 1)
	conflicts := 8 // one for each of the other sinks
	n.Client = interceptor.NewClient(n.Client.(client.WithWatch), interceptor.Funcs{
		SubResourceUpdate: func(ctx context.Context, c client.Client, name string, o client.Object, options ...client.SubResourceUpdateOption) error {
			if conflicts--; conflicts >= 0 {
				return apierrors.NewConflict(schema.GroupResource{}, o.GetName(), errors.New("modified"))
			}
			return c.SubResource(name).Update(ctx, o, options...)
		},
	})
	n.reconcileAfter(time.Minute)
	n.reconcileAfter(time.Minute)
	n.Expect(n.receivedMessages()).To(Equal([]string{"Summary"}))
}
