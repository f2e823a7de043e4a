// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"bytes"
	"encoding/json"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/bodies"
	"github.com/candor-dev/candor/test/support/needs"
)

func alertmanagerTarget(change ...func(*candorv1alpha1.SignalPolicy)) Target {
	target := newTarget(change...)
	target.Sink.Type = candorv1alpha1.SinkAlertmanager
	return target
}

// describeAlerts returns a description of each alert in messages, for example "web high firing".
func describeAlerts(messages []Message) []string {
	alerts := []string{}
	for _, m := range messages {
		for _, a := range m.Alerts {
			state := " resolved"
			if a.StartsAt != nil {
				state = " firing"
			}
			alerts = append(alerts, a.Labels["finding"]+" "+a.Labels["severity"]+state)
		}
	}
	return alerts
}

func TestAnAlertFiresWhileTheFindingIsOpen(t *testing.T) {
	for name, test := range map[string]struct {
		finding *candorv1alpha1.Finding
		want    []string
	}{
		"open":                 {newFinding("f", "HIGH"), []string{"f high firing"}},
		"open for a long time": {newFinding("f", "HIGH", withPreviousState("MEDIUM/0"), withLastChange(time.Hour)), []string{"f high firing"}},
		"more severe":          {newFinding("f", "CRITICAL", withPreviousState("HIGH/0")), []string{"f critical firing", "f high resolved"}},
		"less severe":          {newFinding("f", "MEDIUM", withPreviousState("HIGH/0")), []string{"f high resolved"}},
		"resolved":             {newFinding("f", "HIGH", withPreviousState("HIGH/0"), withOutcome(candorv1alpha1.OutcomeResolved)), []string{"f high resolved"}},
		"resolved long ago":    {newFinding("f", "HIGH", withPreviousState("HIGH/0"), withOutcome(candorv1alpha1.OutcomeResolved), withLastChange(time.Hour)), []string{}},
		"suppressed": {newFinding("f", "HIGH", withPreviousState("HIGH/0"), func(f *candorv1alpha1.Finding) {
			f.Status.Conditions = suppressedCondition(metav1.ConditionTrue, candorv1alpha1.ReasonSuppressed)
		}), []string{"f high resolved"}},
		"out of policy": {newFinding("f", "HIGH", withPreviousState("HIGH/0"), withOutcome(candorv1alpha1.OutcomeOutOfPolicy), func(f *candorv1alpha1.Finding) {
			f.Status.PreviousOutcome = candorv1alpha1.OutcomeStillPresent
		}), []string{"f high resolved"}},
		"stale": {newFinding("f", "HIGH", withPreviousState("HIGH/0"), withOutcome(candorv1alpha1.OutcomeStale)), []string{"f high firing"}},
		"stale for a day": {
			newFinding("f", "HIGH", withPreviousState("HIGH/0"), withOutcome(candorv1alpha1.OutcomeStale), withLastChange(24*time.Hour)),
			[]string{"f high resolved"},
		},
		"stale for two days": {
			newFinding("f", "HIGH", withPreviousState("HIGH/0"), withOutcome(candorv1alpha1.OutcomeStale), withLastChange(48*time.Hour)),
			[]string{},
		},
	} {
		t.Run(name, func(t *testing.T) {
			messages, wait := messagesAndWait(alertmanagerTarget(withoutSummary).Plan([]*candorv1alpha1.Finding{test.finding}, noon))
			NewWithT(t).Expect(describeAlerts(messages)).To(Equal(test.want))
			NewWithT(t).Expect(wait).To(Equal(alertInterval))
		})
	}
}

func TestAnExhaustedBudgetFiresAnAlert(t *testing.T) {
	g := NewWithT(t)
	target := alertmanagerTarget(func(p *candorv1alpha1.SignalPolicy) {
		p.Status.Conditions = append(p.Status.Conditions, metav1.Condition{
			Type: candorv1alpha1.ConditionBudgetExhausted, Status: metav1.ConditionTrue, LastTransitionTime: timeAgo(time.Minute),
		})
	})
	messages := target.Plan(nil, noon).Messages
	g.Expect(describeAlerts(messages)).To(Equal([]string{" warning firing"}))
	target.Policy.Status.Conditions[1].Status = metav1.ConditionFalse
	messages = target.Plan(nil, noon).Messages
	g.Expect(describeAlerts(messages)).To(Equal([]string{" warning resolved"}))
	target.Sink.Events = []candorv1alpha1.EventType{candorv1alpha1.EventCreated}
	messages = target.Plan(nil, noon).Messages
	g.Expect(messages).To(BeEmpty())
}

func TestNoAlertHasATimeInTheFuture(t *testing.T) {
	g := NewWithT(t)
	messages := alertmanagerTarget().Plan([]*candorv1alpha1.Finding{newFinding("f", "CRITICAL", withPreviousState("HIGH/0"), withLastChange(-time.Hour))}, noon).Messages
	g.Expect(describeAlerts(messages)).To(Equal([]string{"f critical firing"}))
	g.Expect(*messages[0].Alerts[0].StartsAt).To(BeTemporally("<=", noon), "Alertmanager would reject the request")
}

// startAlertmanager starts Alertmanager and returns its URL.
func startAlertmanager(t *testing.T) string {
	t.Helper()
	binary := needs.Program(t, "alertmanager", "prometheus-alertmanager")
	g := NewWithT(t)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	g.Expect(err).NotTo(HaveOccurred())
	address := listener.Addr().String()
	g.Expect(listener.Close()).To(Succeed())
	config := filepath.Join(t.TempDir(), "alertmanager.yml")
	g.Expect(os.WriteFile(config, []byte("route: {receiver: none}\nreceivers: [{name: none}]\n"), 0o600)).To(Succeed())
	var log bytes.Buffer
	command := exec.CommandContext(t.Context(), binary, "--config.file="+config, "--storage.path="+t.TempDir(), "--web.listen-address="+address, "--cluster.listen-address=")
	command.Stdout, command.Stderr = &log, &log
	g.Expect(command.Start()).To(Succeed())
	t.Cleanup(func() {
		_ = command.Wait() // the test's context has been canceled
		if t.Failed() {
			t.Log(log.String())
		}
	})
	g.Eventually(func() (int, error) {
		response, err := http.Get("http://" + address + "/-/ready")
		if err != nil {
			return 0, err
		}
		return response.StatusCode, response.Body.Close()
	}).WithTimeout(time.Minute).Should(Equal(http.StatusOK))
	return "http://" + address
}

func TestAlertmanagerFiresForOpenFindings(t *testing.T) {
	address := startAlertmanager(t)
	g := NewWithT(t)
	sink, err := url.Parse(address)
	g.Expect(err).NotTo(HaveOccurred())
	now := time.Now().Add(20 * time.Second) // Alertmanager's clock is behind
	send := func(findings ...*candorv1alpha1.Finding) {
		for i := range findings {
			findings[i].Status.LastChangeTime = metav1.NewTime(now.Add(-30 * time.Second))
		}
		messages := alertmanagerTarget().Plan(findings, now).Messages
		for _, m := range messages {
			content, err := m.Request()
			g.Expect(err).NotTo(HaveOccurred())
			response, err := http.Post(content.URL(sink).String(), content.ContentType, bytes.NewReader(content.Body))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(response).To(HaveHTTPStatus(http.StatusOK), string(content.Body))
			g.Expect(response.Body.Close()).To(Succeed())
		}
	}
	firing := func() ([]string, error) {
		response, err := http.Get(address + "/api/v2/alerts?active=true")
		if err != nil {
			return nil, err
		}
		defer func() { _ = response.Body.Close() }()
		var alerts []struct{ Labels map[string]string }
		err = json.NewDecoder(response.Body).Decode(&alerts)
		var names []string
		for _, a := range alerts {
			names = append(names, a.Labels["finding"]+" "+a.Labels["severity"])
		}
		slices.Sort(names)
		return names, err
	}

	send(newFinding("ends", "HIGH"), newFinding("falls", "CRITICAL"), newFinding("rises", "HIGH"), newFinding("stays", "HIGH"))
	g.Eventually(firing).Should(Equal([]string{"ends high", "falls critical", "rises high", "stays high"}))
	send(
		newFinding("ends", "HIGH", withPreviousState("HIGH/0"), withOutcome(candorv1alpha1.OutcomeResolved)), newFinding("falls", "HIGH", withPreviousState("CRITICAL/0")),
		newFinding("rises", "CRITICAL", withPreviousState("HIGH/0")), newFinding("stays", "HIGH"),
	)
	g.Eventually(firing).Should(Equal([]string{"falls high", "rises critical", "stays high"}))
	send(newFinding("ends", "HIGH", withPreviousState("Resolved/0")), newFinding("falls", "CRITICAL", withPreviousState("HIGH/0")))
	g.Eventually(firing).Should(Equal([]string{"ends high", "falls critical", "rises critical", "stays high"}))
}

func TestAlertsShowExploitsAndTheDeadline(t *testing.T) {
	f := newFinding("f", "HIGH")
	f.Spec.Evidence = &candorv1alpha1.Evidence{Exploited: []candorv1alpha1.ExploitedVulnerability{{ID: "CVE-2024-3094"}, {ID: "CVE-2021-44228"}}}
	f.Status.DueTime = metav1.NewTime(noon)
	messages := alertmanagerTarget().Plan([]*candorv1alpha1.Finding{f}, noon).Messages
	NewWithT(t).Expect(messages[0].Alerts[0].Annotations).To(And(
		HaveKeyWithValue("exploited", "CVE-2024-3094, CVE-2021-44228"), HaveKeyWithValue("due", noon.Format(time.RFC3339))))
}

func TestNotificationsCountTheExploitsThatAFindingOmits(t *testing.T) {
	g, f := NewWithT(t), newFinding("f", "HIGH", withPreviousState("HIGH/0"))
	f.Status.ExploitedDate = "2026-02-27"
	f.Spec.Evidence = &candorv1alpha1.Evidence{ExploitedTotal: 18, Exploited: []candorv1alpha1.ExploitedVulnerability{
		{ID: "CVE-2024-3094", DateAdded: "2026-02-27"}, {ID: "CVE-2021-44228", DateAdded: "2021-12-10"},
	}}
	g.Expect(findingAnnotations(f)).To(HaveKeyWithValue("exploited_total", "18"))

	allNew := alertmanagerTarget().recipientAt(noon).newEvent(f, candorv1alpha1.EventExploited, parseState("HIGH/0"), parseState("HIGH/0//2026-02-27"))
	g.Expect(allNew.ExploitedTotal).To(BeEquivalentTo(18))
	g.Expect(bodies.ChatText(messageWith(allNew.Event).Message)).To(ContainSubstring("has 18 vulnerabilities"))

	oneNew := alertmanagerTarget().recipientAt(noon).newEvent(f, candorv1alpha1.EventExploited, parseState("HIGH/0//2021-12-10"), parseState("HIGH/0//2026-02-27"))
	g.Expect(oneNew.ExploitedTotal).To(BeZero())
	g.Expect(bodies.TeamsLines(messageWith(oneNew.Event).Message)).To(HaveLen(2), "the title and one ID")
}

func alertsAt(t Target, now time.Time) alertPlanner { return alertPlanner{t.recipientAt(now)} }
