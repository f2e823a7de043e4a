// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

const (
	// alertInterval is the longest time between two plans, each of which resends the alerts for Findings and for the budget.
	alertInterval = 5 * time.Minute
	// maxClockSkew is how far another clock may be ahead of the manager's.
	maxClockSkew = time.Minute
	// staleAlertPeriod is how long the alert of a Stale Finding keeps firing, so that a short scanner outage does not resolve it. A
	// longer findingLifetime replaces it.
	staleAlertPeriod = 24 * time.Hour
	// maxAlerts is the maximum number of alerts in a request.
	maxAlerts = 200
)

// alertPlanner serves Alertmanager, which resolves an alert that is not resent. The sink receives no summary, digest or event about a
// Finding's state. If it subscribes to Created, each open Finding that meets its minimum severity and is not suppressed has a
// CandorFinding alert instead. Changes to entries, Suppressions and image updates (Target.Plan adds those) become short-lived alerts,
// which are sent once and expire after sinkformat.AlertLifetime, 30 minutes.
type alertPlanner struct{ *recipient }

func (a alertPlanner) plan(p *Plan, list []*candorv1alpha1.Finding) {
	p.Messages = a.alertMessages(list)
	p.checkWithin(alertInterval)
	a.setExploitsStartTime(&p.Status)
	if a.needsSummary() { // The first alerts stand for the summary, so only later changes to entries get an alert of their own.
		a.setSummaryTimes(&p.Status)
		return
	}
	a.addChanges(p, list)
	a.addSuppressions(p, list)
}

// judge decides about f's own alert, which stands for the Created event. A Finding is Stale if no current report confirms it.
func (a alertPlanner) judge(f tracked) verdict {
	excluded := cmp.Or(a.whyUnselected(f.Finding), a.whyUncounted(f))
	end := f.Status.LastChangeTime.Add(max(staleAlertPeriod, a.findingLifetime()))
	switch outcome := f.Status.VerificationOutcome; {
	case excluded != noReason:
		return verdict{reason: excluded}
	case !a.subscribesTo(candorv1alpha1.EventCreated):
		return verdict{reason: notSubscribed}
	case verify.IsOpen(outcome):
		return verdict{reason: alertFires}
	case outcome != candorv1alpha1.OutcomeStale:
		return verdict{reason: noLongerPresent}
	case a.now.Before(end):
		return verdict{reason: staleAlertFires, alertEnd: end}
	default:
		return verdict{reason: staleAlertEnded, alertEnd: end}
	}
}

// judgeChanges decides about the short-lived alert for changes to f's entries.
func (a alertPlanner) judgeChanges(f tracked) verdict {
	if excluded := a.whyNoEvents(f.Finding); excluded != noReason {
		return verdict{reason: excluded}
	}
	since := a.entriesNotifiedUntil(f)
	isFirstChange := f.record.entriesTime.IsZero()
	if isFirstChange && a.subscribesTo(candorv1alpha1.EventCreated) {
		since = later(since, firstScanTime(f.Finding)) // the Finding's own alert announces its first entries
	}

	entries := a.judgeEntries(f, since)
	if gained := a.findExploitGain(f.Finding, a.exploitsNotifiedUntil(f)); entries.event == "" && !gained.IsZero() {
		entries = entryChange{candorv1alpha1.EventNewEntries, since, gained}
	}
	return a.combine(f, stateChange{reason: upToDate}, entries)
}

// recordAhead stores nothing, because each alert is resent anyway, and the history keeps the times of changes to entries.
func (alertPlanner) recordAhead(tracked) (record, bool) { return record{}, false }

func (alertPlanner) keepsStates() bool { return false }

func (a alertPlanner) addChanges(p *Plan, list []*candorv1alpha1.Finding) {
	pending := a.pendingEvents(list, a.judgeChanges)
	if p.waits(a.windowDelay(pending)) || p.waits(a.stormDelay(pending, list)) {
		return
	}
	a.addEvents(p, a.withNewExploits(p, a.withDetails(p, pending), list))
}

// alertMessages returns the messages for an Alertmanager sink. They contain the firing alerts and any alerts resolved within their
// lifetime. Alerts resolved before then have already expired in Alertmanager.
func (a alertPlanner) alertMessages(findings []*candorv1alpha1.Finding) []Message {
	var alerts []sinkformat.Alert
	for _, f := range findings {
		if a.selectsProvider(f) && a.subscribesTo(candorv1alpha1.EventCreated) {
			alerts = append(alerts, sinkformat.WithURL(a.findingAlerts(f), a.Page.Finding(f.Namespace, f.Name))...)
		}
	}
	// Only a sink with alert options has a.Alerts, which remembers the alerts that were sent and resolves those that are missing now.
	if a.Sink.Alerts != nil {
		alerts = a.Alerts.complete(alerts, a.findingLifetime(), a.now)
	}
	exhausted := meta.FindStatusCondition(a.Policy.Status.Conditions, candorv1alpha1.ConditionBudgetExhausted)
	if exhausted != nil && a.subscribesTo(candorv1alpha1.EventBudgetExhausted) {
		labels := sinkformat.AddCommonLabels("CandorBudgetExhausted", a.Cluster, map[string]string{
			"namespace": a.Policy.Namespace, "policy": a.Policy.Name, "severity": "warning",
		})
		annotations := map[string]string{"summary": "The LLM budget for namespace " + a.Policy.Namespace + " is exhausted."}
		changed := exhausted.LastTransitionTime.Time
		if exhausted.Status == metav1.ConditionTrue {
			alerts = append(alerts, sinkformat.FiringAlert(labels, annotations, changed, a.now))
		} else if timeRemaining(changed, sinkformat.AlertLifetime, a.now) > 0 {
			alerts = append(alerts, sinkformat.ResolvedAlert(labels, annotations, changed, a.now))
		}
	}

	var messages []Message
	for batch := range slices.Chunk(alerts, maxAlerts) {
		m := a.newMessage(sinkformat.KindAlerts, formatTime(a.now), fmt.Sprint(len(messages)))
		m.Alerts = batch
		messages = append(messages, m)
	}
	return messages
}

// findingAlerts returns f's alert, and the resolved alerts for the labels that f had before.
func (a alertPlanner) findingAlerts(f *candorv1alpha1.Finding) []sinkformat.Alert {
	alerts := a.previousOwnerAlerts(f)
	if !a.selectsOwner(f.Owner()) {
		return alerts
	}
	// severity stays empty if f has ended or is no longer selected, so that its last alert is resolved below.
	var severity candorv1alpha1.Severity
	changed, lifetime := f.Status.LastChangeTime.Time, a.findingLifetime()
	switch v := a.judge(a.track(f)); v.reason {
	case alertFires, staleAlertFires:
		severity = f.Status.Severity
		alert := sinkformat.FiringAlert(a.findingLabels(f, severity), findingAnnotations(f), changed, a.now)
		alert.EndsAt = a.now.Add(lifetime).UTC()
		alerts = append(alerts, a.withTicketDetails(alert, f)...)
	case staleAlertEnded:
		severity = f.Status.Severity
		if timeRemaining(v.alertEnd, lifetime, a.now) > 0 { // After a lifetime, the firing alert has expired by itself.
			alerts = append(alerts, sinkformat.ResolvedAlert(a.findingLabels(f, severity), findingAnnotations(f), v.alertEnd, a.now))
		}
	}
	// The severity is a label, so a change in severity creates a new alert. The alert with the previous severity must be resolved.
	previous := previousStateOf(f).severity()
	if previous != "" && previous != severity && timeRemaining(changed, lifetime, a.now) > 0 {
		alerts = append(alerts, sinkformat.ResolvedAlert(a.findingLabels(f, previous), findingAnnotations(f), changed, a.now))
	}
	return alerts
}

// findingLifetime returns the time after which a Finding's alert expires unless it is resent.
func (a alertPlanner) findingLifetime() time.Duration {
	if o := a.Sink.Alerts; o != nil && o.LifetimeHours > 0 {
		return time.Duration(o.LifetimeHours) * time.Hour
	}
	return sinkformat.AlertLifetime
}

func (a alertPlanner) findingLabels(f *candorv1alpha1.Finding, severity candorv1alpha1.Severity) map[string]string {
	source := f.Spec.Source
	labels := map[string]string{
		"namespace": f.Namespace, "finding": f.Name, "severity": strings.ToLower(string(severity)), "provider": source.Provider,
		"resource_kind": source.Kind, "resource_name": source.Name, "container": source.Container,
	}
	if a.hasOwnerLabel() {
		labels["owner"] = f.Owner()
	}
	// Alertmanager groups by this label to keep one ticket for each image.
	if a.hasTickets() {
		labels["image"] = imageRepository(f)
	}
	return sinkformat.AddCommonLabels("CandorFinding", a.Cluster, labels)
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
		if evidence.ExploitedTotal > 0 { // The total is set only if the list is incomplete.
			annotations["exploited_total"] = strconv.Itoa(int(evidence.ExploitedTotal))
		}
	}
	if !f.Status.DueTime.IsZero() {
		annotations["due"] = formatTime(f.Status.DueTime.Time)
	}
	if f.Spec.Tracking.UnconfirmedRemoval {
		annotations["unconfirmed"] = findings.UnconfirmedRemoval
	}
	if f.Owner() != "" {
		annotations["owner"] = f.Owner()
	}
	return annotations
}
