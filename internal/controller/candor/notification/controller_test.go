// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/metrics"
	"github.com/candor-dev/candor/internal/cluster/reportstore"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/internal/notify"
	"github.com/candor-dev/candor/test/fakes/fakeclient"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/match"
)

// notificationTest is a test fixture that runs a Reconciler against a fake API server and a sink.
type notificationTest struct {
	*testing.T
	WithT
	*Reconciler
	clock  *clocktesting.FakeClock
	server *sinkserver.Server
	// writes is the number of writes to Findings.
	writes int
	// failAfter is the number of writes to allow. Later writes fail, as if the manager had been killed. A negative value means no limit.
	failAfter int
	// isPolicyReadOnly makes updates to the SignalPolicy's status fail.
	isPolicyReadOnly bool
}

// newNotificationTest creates a SignalPolicy whose sink is named "hook". It also creates the given number of HIGH severity Findings, named
// f0, f1 and so on.
func newNotificationTest(t *testing.T, findings int) *notificationTest {
	t.Helper()
	n := &notificationTest{
		T: t, WithT: *NewWithT(t), clock: clocktesting.NewFakeClock(time.Date(2026, time.March, 1, 12, 0, 0, 0, time.UTC)),
		server: sinkserver.Start(sinkserver.Options{}), failAfter: -1,
	}
	t.Cleanup(n.server.Close)
	scheme := runtime.NewScheme()
	n.Expect(candorv1alpha1.AddToScheme(scheme)).To(Succeed())
	n.Expect(corev1.AddToScheme(scheme)).To(Succeed())
	c := fakeclient.NewBuilder(scheme).WithStatusSubresource(&candorv1alpha1.Finding{}, &candorv1alpha1.SignalPolicy{}).
		WithInterceptorFuncs(interceptor.Funcs{
			SubResourcePatch: func(ctx context.Context, c client.Client, name string, o client.Object, patch client.Patch, options ...client.SubResourcePatchOption) error {
				if n.failAfter == 0 {
					return errors.New("the manager was killed")
				}
				n.failAfter--
				n.writes++
				return c.SubResource(name).Patch(ctx, o, patch, options...)
			},
			SubResourceUpdate: func(ctx context.Context, c client.Client, name string, o client.Object, options ...client.SubResourceUpdateOption) error {
				if _, isPolicy := o.(*candorv1alpha1.SignalPolicy); isPolicy && n.isPolicyReadOnly {
					return errors.New("the manager was killed")
				}
				return c.SubResource(name).Update(ctx, o, options...)
			},
		}).Build()
	guard, err := netguard.New(netguard.Tenant, netguard.Options{Allow: []string{"127.0.0.0/8"}})
	n.Expect(err).NotTo(HaveOccurred())
	http, err := egress.NewClient(egress.Options{Guard: guard, CABundle: n.server.CA(), MaxBody: MaxSinkResponse})
	n.Expect(err).NotTo(HaveOccurred())
	n.Reconciler = &Reconciler{
		Client: c, APIReader: c, Recorder: events.NewFakeRecorder(100), Clock: n.clock, Metrics: metrics.NewMetrics(nil), Cluster: "prod",
		GroupingDelay: 30 * time.Second, DigestInterval: 24 * time.Hour,
		Reports: &reportstore.Cluster{Providers: &reportstore.Providers{}}, Exploits: &exploits.Store{},
		Sinks: &SinkClient{HTTP: http, Guard: guard, AllowSetting: "ALLOW", Secrets: secrets.NewSecrets(c, n.clock), Clock: n.clock, Timeout: 10 * time.Second},
	}

	policy := &candorv1alpha1.SignalPolicy{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "default"},
		Spec: candorv1alpha1.SignalPolicySpec{
			Providers: []string{"trivy"}, Sinks: []candorv1alpha1.Sink{{Name: "hook", Type: candorv1alpha1.SinkWebhook, URL: n.server.URL(sinkserver.Webhook)}},
		},
		Status: candorv1alpha1.SignalPolicyStatus{Conditions: []metav1.Condition{
			{Type: candorv1alpha1.ConditionProviderAvailable, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(n.clock.Now())},
		}},
	}
	n.Expect(c.Create(t.Context(), policy)).To(Succeed())
	for i := range findings {
		n.createFinding(fmt.Sprint("f", i))
	}
	return n
}

func (n *notificationTest) createFinding(name string) {
	n.Helper()
	n.Expect(n.Client.Create(n.Context(), &candorv1alpha1.Finding{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: name, UID: types.UID(name)},
		Spec:       candorv1alpha1.FindingSpec{Source: candorv1alpha1.Source{Provider: "trivy", Kind: "Deployment", Name: name}, Summary: "1 HIGH vulnerability"},
	})).To(Succeed())
	n.updateFinding(name, func(s *candorv1alpha1.FindingStatus) {
		s.VerificationOutcome, s.Severity = candorv1alpha1.OutcomeStillPresent, candorv1alpha1.SeverityHigh
	})
}

// updateFinding updates the named Finding's status as the finding controller would.
func (n *notificationTest) updateFinding(name string, change func(*candorv1alpha1.FindingStatus)) {
	n.Helper()
	var f candorv1alpha1.Finding
	n.Expect(n.Client.Get(n.Context(), client.ObjectKey{Namespace: "team-a", Name: name}, &f)).To(Succeed())
	f.Status.PreviousState, f.Status.LastChangeTime = notify.StateOf(&f.Status), metav1.NewTime(n.clock.Now())
	if f.Status.FirstSeenTime.IsZero() {
		f.Status.FirstSeenTime = f.Status.LastChangeTime
	}
	change(&f.Status)
	// Only the states for failing sinks are kept, so that the reconciler has to store the others.
	notify.KeepNotifiedStates(&f, []candorv1alpha1.SignalPolicy{*n.policy()}, false)
	n.Expect(n.Client.Status().Update(n.Context(), &f)).To(Succeed())
}

func setOutcome(outcome candorv1alpha1.Outcome) func(*candorv1alpha1.FindingStatus) {
	return func(s *candorv1alpha1.FindingStatus) { s.VerificationOutcome = outcome }
}

// reconcileAfter advances the clock, reconciles the sink, and returns the delay until the next reconciliation.
func (n *notificationTest) reconcileAfter(d time.Duration) time.Duration {
	n.clock.Step(d)
	result, _ := n.Reconcile(n.Context(), SinkKey{"team-a", "default", "hook"})
	return result.RequeueAfter
}

// receivedMessages returns one string for each message that the sink received. The string lists the message's events, such as "f0
// FindingCreated". If the message has no events, the string is the message's kind.
func (n *notificationTest) receivedMessages() []string {
	var messages []string
	for _, r := range n.server.Requests() {
		var parts []string
		for _, e := range r.Events {
			parts = append(parts, e.Finding+" "+e.Kind)
		}
		if len(parts) == 0 {
			parts = []string{r.Kind}
		}
		messages = append(messages, strings.Join(parts, ", "))
		n.Expect(r.Problems).To(BeEmpty())
	}
	return messages
}

func (n *notificationTest) policy() *candorv1alpha1.SignalPolicy {
	n.Helper()
	var p candorv1alpha1.SignalPolicy
	n.Expect(n.Client.Get(n.Context(), client.ObjectKey{Namespace: "team-a", Name: "default"}, &p)).To(Succeed())
	return &p
}

func (n *notificationTest) notifyingCondition() string {
	c := meta.FindStatusCondition(n.policy().Status.Conditions, candorv1alpha1.ConditionNotifying)
	if c == nil {
		return ""
	}
	return c.Reason + ": " + c.Message
}

func TestFirstScanSendsOneSummaryWithoutUpdatingFindings(t *testing.T) {
	n := newNotificationTest(t, 500)
	n.Expect(n.reconcileAfter(0)).To(Equal(30 * time.Second))
	n.Expect(n.notifyingCondition()).To(MatchRegexp("^SummaryPending: .*hook"))
	n.reconcileAfter(time.Minute)
	n.reconcileAfter(time.Hour)
	n.Expect(n.receivedMessages()).To(Equal([]string{"Summary"}))
	n.Expect(n.writes).To(BeZero())
	n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering:"))
}

func TestConstantlyChangingFindingsDoNotBlockTheSummary(t *testing.T) {
	n := newNotificationTest(t, 1)
	for range 40 {
		n.updateFinding("f0", func(*candorv1alpha1.FindingStatus) {})
		n.reconcileAfter(20 * time.Second)
	}
	n.Expect(n.receivedMessages()).To(ContainElement("Summary"))
}

func TestSinkReceivesTheLatestStatesInOneMessageAfterAnOutage(t *testing.T) {
	n := newNotificationTest(t, 4)
	n.reconcileAfter(time.Minute)
	n.server.Respond(sinkserver.Status(503))
	n.updateFinding("f0", setOutcome(candorv1alpha1.OutcomeResolved))
	n.updateFinding("f1", func(s *candorv1alpha1.FindingStatus) { s.Severity = candorv1alpha1.SeverityCritical })
	n.updateFinding("f2", func(s *candorv1alpha1.FindingStatus) { s.Severity = candorv1alpha1.SeverityCritical })
	n.createFinding("new")
	for range 23 {
		n.reconcileAfter(time.Hour)
	}
	n.Expect(n.notifyingCondition()).To(match.Substrings("DeliveryFailed: ", "hook", "503"))
	n.updateFinding("f2", func(s *candorv1alpha1.FindingStatus) { s.Severity = candorv1alpha1.SeverityHigh })
	n.reconcileAfter(time.Hour)

	n.server.Respond(nil)
	failed := len(n.server.Requests())
	n.reconcileAfter(time.Hour)
	n.reconcileAfter(time.Hour)
	n.Expect(n.receivedMessages()[failed:]).To(Equal([]string{"f1 FindingEscalated, f0 FindingResolved, new FindingCreated"}))
	n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering:"))
}

func TestMessageResentAfterACrashHasTheSameKeys(t *testing.T) {
	n := newNotificationTest(t, 2)
	n.reconcileAfter(time.Minute)
	n.updateFinding("f0", setOutcome(candorv1alpha1.OutcomeResolved))
	n.updateFinding("f1", setOutcome(candorv1alpha1.OutcomeResolved))
	n.failAfter = 2 // the previous states are stored, but the delivery is not
	n.reconcileAfter(time.Minute)
	n.restart()
	n.failAfter = -1
	n.reconcileAfter(time.Minute)
	n.reconcileAfter(time.Minute)
	requests := n.server.Requests()[1:]
	n.Expect(requests).To(HaveLen(2))
	n.Expect(requests[0].Key()).To(Equal(requests[1].Key()))
	n.Expect(requests[0].Events).To(Equal(requests[1].Events))
}

func TestRetriesBackOffExponentially(t *testing.T) {
	n := newNotificationTest(t, 1)
	n.server.Respond(sinkserver.Status(500))
	wait := n.reconcileAfter(time.Minute)
	var waits []time.Duration
	for range 10 {
		waits = append(waits, wait)
		wait = n.reconcileAfter(wait)
	}
	s, m := time.Second, time.Minute
	n.Expect(waits).To(Equal([]time.Duration{30 * s, 30 * s, m, 2 * m, 4 * m, 8 * m, 16 * m, 32 * m, time.Hour, time.Hour}))
}

func TestRetryAfterHeaderIsHonored(t *testing.T) {
	n := newNotificationTest(t, 1)
	n.server.Respond(sinkserver.Status(429, "Retry-After", "120"))
	n.Expect(n.reconcileAfter(time.Minute)).To(Equal(2 * time.Minute))
}

func TestRejectedFindingDoesNotBlockOtherNotifications(t *testing.T) {
	n := newNotificationTest(t, 20)
	n.reconcileAfter(time.Minute)
	n.server.RespondTo(func(r *sinkserver.Request) sinkserver.Response {
		if strings.Contains(string(r.Body), `"f7"`) {
			return sinkserver.Status(400)
		}
		return nil
	})
	for i := range 20 {
		n.updateFinding(fmt.Sprint("f", i), setOutcome(candorv1alpha1.OutcomeResolved))
	}
	n.reconcileAfter(time.Minute)
	n.Expect(n.writes).To(Equal(39), "20 previous states and 19 deliveries")
	n.Expect(n.notifyingCondition()).To(match.Substrings("DeliveryFailed: ", "hook", "400"))
	n.server.Respond(nil)
	before := len(n.server.Requests())
	n.reconcileAfter(time.Minute)
	n.Expect(n.receivedMessages()[before:]).To(Equal([]string{"f7 FindingResolved"}))
}

func TestMisconfiguredSinkReportsTheMissingSecret(t *testing.T) {
	n := newNotificationTest(t, 1)
	p := n.policy()
	p.Spec.Sinks[0].URL, p.Spec.Sinks[0].URLSecretRef = "", &candorv1alpha1.SecretKeyReference{Name: "hook"}
	n.Expect(n.Client.Update(n.Context(), p)).To(Succeed())
	n.Expect(n.reconcileAfter(time.Minute)).To(Equal(time.Minute))
	n.Expect(n.notifyingCondition()).To(And(HavePrefix("SinkMisconfigured: "), golden.Message(t)))
	n.Expect(n.Recorder.(*events.FakeRecorder).Events).To(Receive(HavePrefix("Warning SinkMisconfigured")))
	n.Expect(n.Client.Create(n.Context(), &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "hook"}, Data: map[string][]byte{"url": []byte(n.server.URL(sinkserver.Webhook) + "\n")},
	})).To(Succeed())
	n.reconcileAfter(time.Minute)
	n.Expect(n.receivedMessages()).To(Equal([]string{"Summary"}))
	n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering:"))
}

func TestSinkWhoseOwnersMatchNoFindingReportsThem(t *testing.T) {
	g, sink := NewWithT(t), candorv1alpha1.Sink{Name: "chat", Type: candorv1alpha1.SinkSlack}
	status := candorv1alpha1.SinkStatus{Name: sink.Name, SummaryTime: metav1.Unix(1, 0)}
	status.Conditions = []metav1.Condition{readyCondition(sink, status, nil, []string{"billng", "serach"})}
	g.Expect(notify.NotifyingCondition([]candorv1alpha1.SinkStatus{status})).To(And(
		HaveField("Status", metav1.ConditionTrue), HaveField("Reason", candorv1alpha1.ReasonOwnerNotFound),
		HaveField("Message", ContainSubstring("billng or serach"))))
}

func TestStateOfARemovedSinkIsDeleted(t *testing.T) {
	n := newNotificationTest(t, 1)
	n.reconcileAfter(time.Minute)
	n.updateFinding("f0", func(s *candorv1alpha1.FindingStatus) {
		s.VerificationOutcome, s.NotifiedStates = candorv1alpha1.OutcomeResolved, map[string]candorv1alpha1.NotifiedState{"default/removed": "HIGH/0"}
	})
	n.reconcileAfter(time.Minute)
	var f candorv1alpha1.Finding
	n.Expect(n.Client.Get(n.Context(), client.ObjectKey{Namespace: "team-a", Name: "f0"}, &f)).To(Succeed())
	n.Expect(f.Status.NotifiedStates).To(Equal(map[string]candorv1alpha1.NotifiedState{"default/hook": "Resolved/0"}))

	p := n.policy()
	p.Spec.Sinks = nil
	n.Expect(n.Client.Update(n.Context(), p)).To(Succeed())
	n.reconcileAfter(0)
	n.Expect(n.policy().Status.Sinks).To(BeEmpty())
	n.Expect(n.notifyingCondition()).To(BeEmpty())
}

func TestAlertmanagerReceivesAlertsEveryFiveMinutes(t *testing.T) {
	n := newNotificationTest(t, 2)
	p := n.policy()
	p.Spec.Sinks[0].Type, p.Spec.Sinks[0].URL = candorv1alpha1.SinkAlertmanager, n.server.URL(sinkserver.Alertmanager)
	n.Expect(n.Client.Update(n.Context(), p)).To(Succeed())
	n.updateFinding("f0", setOutcome(candorv1alpha1.OutcomeResolved))
	n.Expect(n.reconcileAfter(time.Second)).To(Equal(5 * time.Minute))
	n.reconcileAfter(5 * time.Minute)
	n.reconcileAfter(time.Hour)
	var alerts []string
	for _, r := range n.server.Requests() {
		for _, e := range r.Events {
			alerts = append(alerts, fmt.Sprintf("%s firing=%t", e.Finding, e.IsFiring))
		}
	}
	n.Expect(alerts).To(Equal([]string{"f0 firing=false", "f1 firing=true", "f0 firing=false", "f1 firing=true", "f1 firing=true"}))
	n.Expect(n.writes).To(BeZero())
	n.Expect(n.notifyingCondition()).To(HavePrefix("Delivering:"))
}

func setSeverity(severity candorv1alpha1.Severity) func(*candorv1alpha1.FindingStatus) {
	return func(s *candorv1alpha1.FindingStatus) { s.Severity = severity }
}

func TestEachEscalationIsSentWithItsOwnKey(t *testing.T) {
	n := newNotificationTest(t, 1)
	n.reconcileAfter(time.Minute)
	for _, severity := range []candorv1alpha1.Severity{"CRITICAL", "HIGH", "CRITICAL", "LOW"} {
		n.updateFinding("f0", setSeverity(severity))
		n.reconcileAfter(time.Minute)
		n.reconcileAfter(time.Minute)
	}
	n.updateFinding("f0", setOutcome(candorv1alpha1.OutcomeResolved))
	n.reconcileAfter(time.Minute)
	n.Expect(n.receivedMessages()).To(Equal([]string{"Summary", "f0 FindingEscalated", "f0 FindingEscalated", "f0 FindingResolved"}))
	n.Expect(n.server.Requests()[1].Key()).NotTo(Equal(n.server.Requests()[2].Key()))
	n.Expect(n.writes).To(Equal(6), "the state from the summary, and one write per change")
}

func TestEscalationAfterAnotherEscalationHasItsOwnKey(t *testing.T) {
	n := newNotificationTest(t, 1)
	n.reconcileAfter(time.Minute)
	for _, severity := range []candorv1alpha1.Severity{"CRITICAL", "MEDIUM", "HIGH", "CRITICAL"} {
		n.updateFinding("f0", setSeverity(severity))
		n.reconcileAfter(time.Minute)
	}
	n.Expect(n.receivedMessages()).To(Equal([]string{"Summary", "f0 FindingEscalated", "f0 FindingEscalated", "f0 FindingEscalated"}))
	n.Expect(n.server.Requests()[3].Key()).NotTo(Equal(n.server.Requests()[1].Key()))
}

func TestLeaderThatWasSuspendedDuringADeliveryDoesNotRecordIt(t *testing.T) {
	n := newNotificationTest(t, 0)
	n.reconcileAfter(time.Minute)
	n.createFinding("f0")
	n.clock.Step(time.Minute)
	n.Watchdog = &lifecycle.Watchdog{Clock: n.clock, MaxSuspension: 30 * time.Second}
	n.server.RespondTo(func(*sinkserver.Request) sinkserver.Response {
		n.clock.Step(time.Hour)
		return nil
	})
	n.reconcileAfter(0)
	n.Expect(n.receivedMessages()).To(Equal([]string{"f0 FindingCreated"}))
	n.Expect(n.writes).To(Equal(1), "only the state before the delivery is stored")
}

func TestResentEscalationKeepsItsKeyIfTheFindingWasBrieflyStale(t *testing.T) {
	n := newNotificationTest(t, 1)
	n.reconcileAfter(time.Minute)
	n.server.Respond(sinkserver.Status(504))
	n.updateFinding("f0", setSeverity(candorv1alpha1.SeverityCritical))
	n.reconcileAfter(time.Minute)
	n.server.Respond(nil)
	n.updateFinding("f0", setOutcome(candorv1alpha1.OutcomeStale))
	n.updateFinding("f0", setOutcome(candorv1alpha1.OutcomeStillPresent))
	n.reconcileAfter(time.Hour)
	n.Expect(n.receivedMessages()).To(Equal([]string{"Summary", "f0 FindingEscalated", "f0 FindingEscalated"}))
	n.Expect(n.server.Requests()[1].Key()).To(Equal(n.server.Requests()[2].Key()))
}

func TestSuspendedLeaderSendsNoNotifications(t *testing.T) {
	n := newNotificationTest(t, 1)
	n.reconcileAfter(time.Minute)
	n.updateFinding("f0", setOutcome(candorv1alpha1.OutcomeResolved))
	n.Watchdog = &lifecycle.Watchdog{Clock: n.clock, MaxSuspension: 30 * time.Second}
	n.Expect(n.Watchdog.Check()).To(Succeed())
	n.reconcileAfter(time.Hour)
	n.Expect(n.receivedMessages()).To(Equal([]string{"Summary"}))
}

func TestChangesBetweenRetriesAreSentWithTheNextRetry(t *testing.T) {
	n := newNotificationTest(t, 2)
	n.updateFinding("f1", setSeverity("MEDIUM"))
	n.reconcileAfter(time.Minute)
	n.server.Respond(sinkserver.Status(429, "Retry-After", "3600"))
	n.updateFinding("f0", setOutcome(candorv1alpha1.OutcomeResolved))
	n.reconcileAfter(time.Minute)
	n.server.Respond(nil)

	n.updateFinding("f1", setSeverity("CRITICAL"))
	n.Expect(n.reconcileAfter(time.Minute)).To(Equal(59 * time.Minute))
	n.updateFinding("f1", setSeverity("HIGH"))
	n.reconcileAfter(time.Hour)
	n.Expect(n.receivedMessages()[2:]).To(Equal([]string{"f0 FindingResolved, f1 FindingEscalated"}))
}

func TestSinkInBackoffListsNoFindings(t *testing.T) {
	n := newNotificationTest(t, 3)
	n.reconcileAfter(time.Minute)
	n.server.Respond(sinkserver.Status(429, "Retry-After", "3600"))
	n.updateFinding("f0", setSeverity("CRITICAL"))
	n.reconcileAfter(time.Minute)
	lists := 0
	n.Client = interceptor.NewClient(n.Client.(client.WithWatch), interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if _, isFindings := list.(*candorv1alpha1.FindingList); isFindings {
				lists++
			}
			return c.List(ctx, list, options...)
		},
	})
	for _, name := range []string{"f1", "f2"} {
		n.updateFinding(name, setOutcome(candorv1alpha1.OutcomeResolved))
		n.reconcileAfter(time.Minute)
	}
	n.Expect(lists).To(BeZero())

	n.server.Respond(nil)
	n.reconcileAfter(time.Hour)
	n.Expect(n.receivedMessages()[2:]).To(Equal([]string{"f0 FindingEscalated, f1 FindingResolved, f2 FindingResolved"}))
}

func TestSinkThatRejectsEverythingIsNotFlooded(t *testing.T) {
	n := newNotificationTest(t, 0)
	n.reconcileAfter(time.Minute)
	n.server.Respond(sinkserver.Status(400))
	for i := range 100 {
		n.createFinding(fmt.Sprint("f", i))
	}
	n.reconcileAfter(time.Minute)
	n.Expect(n.server.Requests()).To(HaveLen(maxConsecutiveRejections))
	n.Expect(n.notifyingCondition()).To(HavePrefix(candorv1alpha1.ReasonDeliveryFailed))
}

func TestManyRejectedFindingsDoNotBlockLessSevereOnes(t *testing.T) {
	n := newNotificationTest(t, 0)
	n.reconcileAfter(time.Minute)
	n.server.RespondTo(func(r *sinkserver.Request) sinkserver.Response {
		if strings.Contains(string(r.Body), "CRITICAL") {
			return sinkserver.Status(400)
		}
		return nil
	})
	for i := range 20 {
		n.createFinding(fmt.Sprint("f", i))
		n.updateFinding(fmt.Sprint("f", i), setSeverity("CRITICAL"))
	}
	n.createFinding("high")
	for range 30 {
		n.reconcileAfter(5 * time.Minute)
	}
	n.Expect(n.receivedMessages()).To(ContainElement("high FindingCreated"))
}

func TestFindingThatCannotBeUpdatedDoesNotBlockOthers(t *testing.T) {
	n := newNotificationTest(t, 0)
	n.reconcileAfter(time.Minute)
	n.createFinding("bad")
	n.createFinding("good")
	n.Client = interceptor.NewClient(n.Client.(client.WithWatch), interceptor.Funcs{
		SubResourcePatch: func(ctx context.Context, c client.Client, name string, o client.Object, p client.Patch, options ...client.SubResourcePatchOption) error {
			if o.GetName() == "bad" {
				return errors.New("etcdserver: request is too large")
			}
			return c.SubResource(name).Patch(ctx, o, p, options...)
		},
	})
	for range 5 {
		n.reconcileAfter(time.Hour)
	}
	n.Expect(n.receivedMessages()).To(ContainElement(ContainSubstring("good FindingCreated")), n.notifyingCondition())
}

func TestRecurrencesBelowTheMinimumSeverityAreNotSent(t *testing.T) {
	n := newNotificationTest(t, 1)
	n.reconcileAfter(time.Minute)
	n.updateFinding("f0", setOutcome(candorv1alpha1.OutcomeResolved))
	n.reconcileAfter(time.Minute)
	for range 3 {
		n.updateFinding("f0", func(s *candorv1alpha1.FindingStatus) {
			s.VerificationOutcome, s.Severity, s.TimesRecurred = candorv1alpha1.OutcomeRecurred, "LOW", s.TimesRecurred+1
		})
		n.reconcileAfter(time.Minute)
		n.updateFinding("f0", setOutcome(candorv1alpha1.OutcomeResolved))
		n.reconcileAfter(time.Minute)
	}
	n.Expect(n.receivedMessages()).To(Equal([]string{"Summary", "f0 FindingResolved"}))
}

func TestTwoChangesWithinTheGroupingDelayAreSentAsOne(t *testing.T) {
	n := newNotificationTest(t, 1)
	n.updateFinding("f0", setSeverity("LOW"))
	n.reconcileAfter(time.Minute)
	n.updateFinding("f0", setSeverity("CRITICAL"))
	n.reconcileAfter(10 * time.Second)
	n.updateFinding("f0", setSeverity("HIGH"))
	n.reconcileAfter(time.Hour)
	n.Expect(n.receivedMessages()).To(ContainElement("f0 FindingEscalated"))
}

func TestFailedWriteDoesNotResetTheBackoff(t *testing.T) {
	n := newNotificationTest(t, 0)
	n.reconcileAfter(time.Minute)
	n.server.Respond(sinkserver.Status(503))
	n.createFinding("a")
	n.reconcileAfter(time.Minute)
	n.Expect(n.reconcileAfter(time.Hour)).To(BeNumerically(">", 5*time.Second))
	sent := len(n.server.Requests())
	n.createFinding("b")
	n.failAfter = 0
	n.reconcileAfter(time.Second)
	n.failAfter = -1
	n.reconcileAfter(time.Second)
	n.Expect(n.server.Requests()).To(HaveLen(sent))
}

// restart discards the reconciler's in-memory state.
func (n *notificationTest) restart() { n.memories.Clear() }

func TestTerminatingFindingStaysLiveUnlessItsNamespaceIsTerminating(t *testing.T) {
	n := newNotificationTest(t, 1)
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "team-a", Finalizers: []string{"example.com/hold"}}}
	n.Expect(n.Client.Create(n.Context(), namespace)).To(Succeed())
	n.reconcileAfter(time.Minute)
	f := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: "f0"}}
	hold := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":["example.com/hold"]}}`))
	n.Expect(n.Client.Patch(n.Context(), f, hold)).To(Succeed())
	n.Expect(n.Client.Delete(n.Context(), f)).To(Succeed())
	n.updateFinding("f0", func(s *candorv1alpha1.FindingStatus) { s.Severity = candorv1alpha1.SeverityCritical })
	n.reconcileAfter(time.Minute)
	n.Expect(n.Client.Delete(n.Context(), namespace)).To(Succeed())
	n.updateFinding("f0", func(s *candorv1alpha1.FindingStatus) { s.ExploitedDate = "2026-03-01" })
	n.reconcileAfter(time.Minute)
	n.Expect(n.receivedMessages()).To(Equal([]string{"Summary", "f0 FindingEscalated"}))
}
