// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/upgrade"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// This file is for an Alertmanager sink that sets the alerts field. With alerts.tickets, a receiver such as Jira keeps a ticket open while
// its alerts fire. An alert's labels are its identity, so a changed label starts another alert, and the old one must be resolved.

// AlertMemory holds what a sink with alert options knows from earlier deliveries. The zero value is ready to use.
//
// An alert that is not resolved keeps its ticket open for its whole lifetime. A Finding records only its previous severity and owner, so
// the memory resolves the other outdated alerts: after several quick changes, a change of image, or the deletion of the Finding.
// The lifetime is alerts.lifetimeHours, or else 30 minutes. A restart loses the memory, and those alerts then fire until they expire.
type AlertMemory struct {
	// DeliveredTime is the time when the latest alerts that the sink has accepted were built. The caller sets it.
	DeliveredTime time.Time
	// sent maps the identity of each alert that has fired within its lifetime to its labels.
	sent map[string]sentAlert
	// plans maps the hashes of upgrade plans to their descriptions, which saves a request for each alert. usedPlans collects those of the
	// current delivery and then replaces plans, so that unused ones are forgotten.
	plans, usedPlans map[string]string
}

type sentAlert struct {
	labels map[string]string
	// lastFiring is the last time when the alert was sent as firing.
	lastFiring time.Time
}

func identityOf(a sinkformat.Alert) string { return hash(fmt.Sprintf("%q", a.Labels)) } // fmt sorts the keys

// complete adds a resolved alert for each earlier alert that is missing from alerts. The firing alerts come first. Otherwise, an
// Alertmanager that has just started could close a ticket before it has received the ticket's firing alerts.
func (m *AlertMemory) complete(alerts []sinkformat.Alert, lifetime time.Duration, now time.Time) []sinkformat.Alert {
	if m.sent == nil {
		m.sent = map[string]sentAlert{}
	}
	m.plans, m.usedPlans = m.usedPlans, nil
	var firing, resolved []sinkformat.Alert
	isListed := map[string]bool{}
	for _, a := range alerts {
		id := identityOf(a)
		isListed[id] = true
		if a.IsFiring() {
			firing, m.sent[id] = append(firing, a), sentAlert{a.Labels, now}
		} else if !m.hasDelivered(a.EndsAt) {
			resolved = append(resolved, a)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(m.sent)) {
		switch earlier := m.sent[id]; {
		case now.Sub(earlier.lastFiring) > lifetime, !isListed[id] && m.hasDelivered(earlier.lastFiring):
			// The alert has expired in Alertmanager, or all replicas have received its end.
			delete(m.sent, id)
		case !isListed[id]:
			resolved = append(resolved, sinkformat.ResolvedAlert(earlier.labels, nil, earlier.lastFiring, now))
		}
	}
	return append(firing, resolved...)
}

// hasDelivered reports whether an alert that ended at the given time has been resent for long enough to reach all replicas. That is
// 30 minutes, whatever the sink's lifetimeHours.
func (m *AlertMemory) hasDelivered(end time.Time) bool {
	return m.DeliveredTime.Sub(end) > sinkformat.AlertLifetime
}

// hasOwnerLabel reports whether the sink's alerts have the label owner. A new label changes the identity of existing alerts, so only a sink
// that sets the alerts field gets it, and only if it has tickets or selects by owner.
func (a alertPlanner) hasOwnerLabel() bool {
	if a.Sink.Alerts == nil {
		return false
	}
	return a.hasTickets() || SelectsByOwner(&a.Sink)
}

func (a alertPlanner) hasTickets() bool { return a.Sink.Alerts != nil && a.Sink.Alerts.Tickets }

// imageRepository omits the tag, so that a ticket continues with the next version if that is still vulnerable. While the Finding names no
// image, the ticket continues with the last one.
func imageRepository(f *candorv1alpha1.Finding) string {
	return cmp.Or(findings.RepositoryOf(f.Spec.Evidence), f.Spec.Tracking.Repository)
}

// previousOwnerAlerts resolves the alert that f had before its owner changed.
func (a alertPlanner) previousOwnerAlerts(f *candorv1alpha1.Finding) []sinkformat.Alert {
	previous, changed := ownerChange(f)
	isRecent := !changed.IsZero() && timeRemaining(changed, a.findingLifetime(), a.now) > 0
	// Two sinks for different owners can share an Alertmanager. Without the label owner, this sink would resolve the other's alert.
	hadOwnAlert := a.hasOwnerLabel() && previous != f.Owner() && a.selectsOwner(previous)
	if !isRecent || !hadOwnAlert || findings.RankOf(string(f.Status.Severity)) < a.minRank(f) {
		return nil
	}
	labels := a.findingLabels(f, f.Status.Severity)
	delete(labels, "owner")
	if previous != "" {
		labels["owner"] = previous
	}
	return []sinkformat.Alert{sinkformat.ResolvedAlert(labels, findingAnnotations(f), changed, a.now)}
}

// withTicketDetails adds the annotations for a ticket to f's firing alert. Alertmanager ignores a changed annotation until the route's
// repeat_interval ends, but it notifies the receiver of each newly resolved alert. For 30 minutes after a change, the result therefore has
// a second alert, which is already resolved so that it cannot keep the ticket open. The first alert of a ticket waits for f's owner.
func (a alertPlanner) withTicketDetails(alert sinkformat.Alert, f *candorv1alpha1.Finding) []sinkformat.Alert {
	if !a.hasTickets() {
		return []sinkformat.Alert{alert}
	}
	if _, hasFired := a.Alerts.sent[identityOf(alert)]; a.awaitsOwner(f) && !hasFired {
		return nil // the owner is not known yet, and its label would replace this alert and close the ticket at once
	}
	plan, isRead := a.describePlan(f)
	if plan != "" {
		alert.Annotations["upgrade"] = plan
	}
	if e := f.Spec.Evidence; e != nil && e.Artifact.Tag != "" {
		alert.Annotations["tag"] = e.Artifact.Tag
	}
	changed := later(f.Status.LastChangeTime.Time, EntriesTime(f))
	if a.now.Sub(changed) > sinkformat.AlertLifetime || !isRead {
		// The change has been resent for long enough, or the ticket would be updated without its plan.
		return []sinkformat.Alert{alert}
	}
	labels := maps.Clone(alert.Labels)
	labels["alertname"], labels["key"] = "CandorFindingChanged", hash(fmt.Sprintf("%q", alert.Annotations))
	return []sinkformat.Alert{alert, sinkformat.ResolvedAlert(labels, nil, changed, a.now)}
}

// describePlan returns f's upgrade plan with one step per line. If the plan cannot be read now, it returns the command that shows it.
func (a alertPlanner) describePlan(f *candorv1alpha1.Finding) (text string, isRead bool) {
	if f.Spec.UpgradePlan == nil {
		return "", true
	}
	m, key := a.Alerts, f.Spec.UpgradePlan.Hash
	text, isKnown := m.usedPlans[key]
	if !isKnown {
		text, isKnown = m.plans[key]
	}
	if !isKnown {
		details, isRead := a.Read(f)
		if !isRead || details.Finding.Spec.UpgradePlan == nil {
			return fmt.Sprintf("To list the upgrades, run: kubectl candor fix %s -n %s", f.Name, f.Namespace), false
		}
		text = describeSteps(details.Finding.Spec.UpgradePlan)
		if key == "" || !strings.HasPrefix(details.Finding.Spec.UpgradePlan.Hash, key) {
			// The cached Finding has no hash, or that of an older plan, so the text must not be remembered under it.
			return text, true
		}
	}
	if m.usedPlans == nil {
		m.usedPlans = map[string]string{}
	}
	m.usedPlans[key] = text
	return text, true
}

func describeSteps(plan *candorv1alpha1.UpgradePlan) string {
	lines := []string{upgrade.DescribeEndOfLife(plan.EndOfLifeOS)}
	for _, step := range plan.Steps {
		lines = append(lines, upgrade.Describe(step))
	}
	if more := int(plan.TotalSteps) - len(plan.Steps); more > 0 {
		lines = append(lines, fmt.Sprintf("kubectl candor fix lists %d more.", more))
	}
	return strings.TrimSpace(strings.Join(lines, "\n"))
}
