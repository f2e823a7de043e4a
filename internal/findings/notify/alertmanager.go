// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/sinkformat"
	"github.com/candor-dev/candor/internal/findings/verify"
)

const (
	// alertInterval is the interval at which all alerts are resent.
	alertInterval = 5 * time.Minute
	// maxClockSkew is how far Alertmanager's clock may lag behind the manager's. Resolved alerts are backdated by up to this amount,
	// because an alert keeps firing until its end time.
	maxClockSkew = time.Minute
	// staleAlertPeriod is how long the alert of a Stale Finding keeps firing, so that a short scanner outage does not resolve it.
	staleAlertPeriod = 24 * time.Hour
	// maxAlerts is the maximum number of alerts in a request.
	maxAlerts = 200
)

// alertMessages returns the messages for an Alertmanager sink. They contain the firing alerts and any alerts resolved within their
// lifetime. Alerts resolved before then have already expired in Alertmanager.
func (t Target) alertMessages(findings []*candorv1alpha1.Finding, now time.Time) []Message {
	var alerts []sinkformat.Alert
	for _, f := range findings {
		if t.selectsProvider(f) && t.subscribesTo(candorv1alpha1.EventCreated) {
			alerts = append(alerts, sinkformat.WithURL(t.findingAlerts(f, now), t.Page.Finding(f.Namespace, f.Name))...)
		}
	}
	if t.Sink.Alerts != nil {
		alerts = t.Alerts.complete(alerts, t.findingLifetime(), now)
	}
	exhausted := meta.FindStatusCondition(t.Policy.Status.Conditions, candorv1alpha1.ConditionBudgetExhausted)
	if exhausted != nil && t.subscribesTo(candorv1alpha1.EventBudgetExhausted) {
		labels := sinkformat.AddCommonLabels("CandorBudgetExhausted", t.Cluster, map[string]string{
			"namespace": t.Policy.Namespace, "policy": t.Policy.Name, "severity": "warning",
		})
		annotations := map[string]string{"summary": "The LLM budget for namespace " + t.Policy.Namespace + " is exhausted."}
		changed := exhausted.LastTransitionTime.Time
		if exhausted.Status == metav1.ConditionTrue {
			alerts = append(alerts, sinkformat.FiringAlert(labels, annotations, changed, now))
		} else if timeRemaining(changed, sinkformat.AlertLifetime, now) > 0 {
			alerts = append(alerts, resolvedAlert(labels, annotations, changed, now))
		}
	}

	var messages []Message
	for batch := range slices.Chunk(alerts, maxAlerts) {
		m := t.newMessage(sinkformat.KindAlerts, now, formatTime(now), fmt.Sprint(len(messages)))
		m.Alerts = batch
		messages = append(messages, m)
	}
	return messages
}

// findingAlerts returns f's alert, and the resolved alerts for the labels that f had before.
func (t Target) findingAlerts(f *candorv1alpha1.Finding, now time.Time) []sinkformat.Alert {
	alerts := t.previousOwnerAlerts(f, now)
	if !t.selectsOwner(f.Owner()) {
		return alerts
	}
	var severity candorv1alpha1.Severity
	if outcome := f.Status.VerificationOutcome; t.isRelevant(f) && (verify.IsOpen(outcome) || outcome == candorv1alpha1.OutcomeStale) {
		severity = stateOf(&f.Status).severity()
	}
	changed, lifetime := f.Status.LastChangeTime.Time, t.findingLifetime()
	switch end := changed.Add(max(staleAlertPeriod, lifetime)); {
	case severity == "":
	case f.Status.VerificationOutcome != candorv1alpha1.OutcomeStale || now.Before(end):
		alert := sinkformat.FiringAlert(t.findingLabels(f, severity), findingAnnotations(f), changed, now)
		alert.EndsAt = now.Add(lifetime).UTC()
		alerts = append(alerts, t.withTicketDetails(alert, f, now)...)
	case timeRemaining(end, lifetime, now) > 0:
		alerts = append(alerts, resolvedAlert(t.findingLabels(f, severity), findingAnnotations(f), end, now))
	}
	// The severity is a label, so a change in severity creates a new alert. The alert with the previous severity must be resolved.
	previous := previousStateOf(f).severity()
	if previous != "" && previous != severity && timeRemaining(changed, lifetime, now) > 0 {
		alerts = append(alerts, resolvedAlert(t.findingLabels(f, previous), findingAnnotations(f), changed, now))
	}
	return alerts
}

// findingLifetime is like AlertLifetime for the alerts of Findings.
func (t Target) findingLifetime() time.Duration {
	if o := t.Sink.Alerts; o != nil && o.LifetimeHours > 0 {
		return time.Duration(o.LifetimeHours) * time.Hour
	}
	return sinkformat.AlertLifetime
}

func resolvedAlert(labels, annotations map[string]string, end, now time.Time) sinkformat.Alert {
	if latest := now.Add(-maxClockSkew); end.After(latest) {
		end = latest
	}
	return sinkformat.Alert{Labels: labels, Annotations: annotations, EndsAt: end.UTC()}
}

func (t Target) findingLabels(f *candorv1alpha1.Finding, severity candorv1alpha1.Severity) map[string]string {
	source := f.Spec.Source
	labels := map[string]string{
		"namespace": f.Namespace, "finding": f.Name, "severity": strings.ToLower(string(severity)), "provider": source.Provider,
		"resource_kind": source.Kind, "resource_name": source.Name, "container": source.Container,
	}
	if t.hasOwnerLabel() {
		labels["owner"] = f.Owner()
	}
	if t.hasTickets() {
		labels["image"] = imageRepository(f)
	}
	return sinkformat.AddCommonLabels("CandorFinding", t.Cluster, labels)
}

func findingAnnotations(f *candorv1alpha1.Finding) map[string]string {
	annotations := map[string]string{
		"summary": findings.Clean(f.Spec.Summary, maxSummary), "outcome": string(f.Status.VerificationOutcome), "fingerprint": f.Status.Fingerprint,
	}
	if evidence := f.Spec.Evidence; evidence != nil && len(evidence.Exploited) > 0 {
		var ids []string
		for _, v := range evidence.Exploited {
			ids = append(ids, v.ID)
		}
		annotations["exploited"] = strings.Join(ids, ", ")
		if evidence.ExploitedTotal > 0 {
			annotations["exploited_total"] = strconv.Itoa(int(evidence.ExploitedTotal))
		}
	}
	if !f.Status.DueTime.IsZero() {
		annotations["due"] = formatTime(f.Status.DueTime.Time)
	}
	if f.Owner() != "" {
		annotations["owner"] = f.Owner()
	}
	addDeprecatedAnnotations(annotations, f)
	return annotations
}
