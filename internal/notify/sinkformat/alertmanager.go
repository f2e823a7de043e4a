// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/findings"
)

const (
	// AlertLifetime is the time after which Alertmanager resolves an alert that has not been resent.
	AlertLifetime = 30 * time.Minute
	// maxClockSkew is how far Alertmanager's clock may lag behind the manager's. Resolved alerts are backdated by up to this amount,
	// because an alert keeps firing until its end time.
	maxClockSkew = time.Minute
	// maxAlertIDs is the maximum number of IDs in the annotation ids.
	maxAlertIDs = 100
)

// Alert is an alert in the Alertmanager API v2 format. Alertmanager identifies alerts by their labels.
type Alert struct {
	Labels      map[string]string `json:"labels"`
	Annotations map[string]string `json:"annotations,omitempty"`
	StartsAt    *time.Time        `json:"startsAt,omitempty"`
	EndsAt      time.Time         `json:"endsAt"`
}

// IsFiring is false for a resolved alert.
func (a Alert) IsFiring() bool { return a.StartsAt != nil }

// alertsBody returns m's alerts. Any other message becomes one short-lived alert, because a changed annotation on a Finding's own alert
// would notify no one. The key label makes each message a new alert.
func (m Message) alertsBody() []Alert {
	if m.Kind == KindAlerts {
		return m.ListAlerts()
	}
	wording := m.describe(maxChatItems)
	wording.quoteCode() // Alertmanager's templates for Slack escape nothing
	annotations := map[string]string{"summary": m.alertSummary(), "description": wording.text()}
	name, severity := "CandorUpdateProposed", "info" // proposals and Suppressions page no one
	switch m.Kind {
	case KindEvents:
		name = "CandorSuppressed"
	case KindEntries:
		var ids []string
		var highest findings.Rank
		for _, c := range GroupEntries(m.Events).Entries {
			ids, highest = append(ids, c.ID), max(highest, findings.RankOf(string(c.Severity)))
		}
		name, severity = "CandorEntriesChanged", strings.ToLower(highest.String())
		annotations["ids"] = strings.Join(ids[:min(len(ids), maxAlertIDs)], ", ")
	}
	labels := AddCommonLabels(name, m.Cluster, map[string]string{"namespace": m.Namespace, "severity": severity, "key": m.Key})
	return WithURL([]Alert{FiringAlert(labels, annotations, m.Time, m.Time)}, m.Page.Overview(m.Namespace))
}

// ListAlerts returns the alerts in a message of KindAlerts, and none for another kind.
func (m Message) ListAlerts() []Alert {
	if m.Kind != KindAlerts {
		return nil
	}
	return slices.Concat(m.Alerts, m.alarmAlerts())
}

// alertSummary returns a text such as "CVE-2026-1234 new in team-a". Unlike a chat title, it is read by programs, and the alert's label has
// the severity.
func (m Message) alertSummary() string {
	var parts []string
	switch m.Kind {
	case KindUpdates:
		parts = []string{findings.FormatCount(len(m.Updates), "image update")}
	case KindEvents:
		parts = []string{fmt.Sprint(len(m.Events), " suppressed")}
	default:
		entries := GroupEntries(m.Events)
		for _, change := range changeOrder {
			if ids := entries.idsWith(change); len(ids) > 0 {
				parts = append(parts, describeEntryIDs(ids)+" "+changeNames[change].title)
			}
		}
	}
	return m.withCluster(strings.Join(parts, ", ") + " in " + m.scope())
}

// WithURL adds the annotation url to finished alerts, because the label of a ticket's change is a hash of the other annotations.
func WithURL(alerts []Alert, address string) []Alert {
	for _, a := range alerts {
		if address != "" && a.Annotations != nil {
			a.Annotations["url"] = address
		}
	}
	return alerts
}

// FiringAlert returns an alert that ends after AlertLifetime.
func FiringAlert(labels, annotations map[string]string, since, now time.Time) Alert {
	if since.After(now) {
		since = now // Alertmanager rejects alerts that end before they start
	}
	since = since.UTC()
	return Alert{Labels: labels, Annotations: annotations, StartsAt: &since, EndsAt: now.Add(AlertLifetime).UTC()}
}

// ResolvedAlert returns an alert that has ended.
func ResolvedAlert(labels, annotations map[string]string, end, now time.Time) Alert {
	if latest := now.Add(-maxClockSkew); end.After(latest) {
		end = latest
	}
	return Alert{Labels: labels, Annotations: annotations, EndsAt: end.UTC()}
}

// AddCommonLabels adds the alertname and cluster labels, and drops any label with an empty value.
func AddCommonLabels(name, cluster string, labels map[string]string) map[string]string {
	labels["alertname"], labels["cluster"] = name, cluster
	maps.DeleteFunc(labels, func(_, value string) bool { return value == "" })
	return labels
}
