// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// programPlanner serves Webhook and CloudEvents sinks. A program tracks each Finding, so it receives one event for each changed Finding.
type programPlanner struct{ *recipient }

// plan adds only new exploits until the sink has its summary. Target.Plan adds the messages about image updates afterward.
func (g programPlanner) plan(p *Plan, list []*candorv1alpha1.Finding) {
	if g.needsSummary() {
		if g.addEarlyExploits(p, list) {
			g.addSummary(p, list)
		}
		return
	}
	g.addEnds(p)
	g.addDeletedNamespaces(p, list)
	g.addChanges(p, list)
	g.addBudget(p)
	g.addDigest(p, list)
	g.addSuppressions(p, list)
	p.checkAfterDelivery()
}

// judge returns at most one event for all of f's changes since the last delivery. An event about the state, such as Escalated, takes
// precedence over one about entries, and carries the changed entries too. Other Findings with the same IDs make no difference.
func (g programPlanner) judge(f tracked) verdict {
	if excluded := g.whyNoEvents(f.Finding); excluded != noReason {
		return verdict{reason: excluded}
	}
	return g.combine(f, g.judgeState(f), g.judgeEntries(f, g.entriesNotifiedUntil(f)))
}

func (g programPlanner) recordAhead(f tracked) (record, bool) {
	return g.recordBefore(f, g.judge(f).event)
}

func (programPlanner) keepsStates() bool { return true }

func (g programPlanner) addSummary(p *Plan, list []*candorv1alpha1.Finding) {
	if p.waits(g.summaryDelay(list)) {
		return
	}
	p.add(g.summaryMessage(list))
	p.checkWithin(quietPeriod)
}

func (g programPlanner) addChanges(p *Plan, list []*candorv1alpha1.Finding) {
	pending := g.pendingEvents(list, g.judge)
	if p.waits(g.windowDelay(pending)) || p.waits(g.stormDelay(pending, list)) {
		return
	}
	for i := range pending {
		pending[i] = g.withoutInherited(pending[i], list)
	}
	g.addEvents(p, g.withDetails(p, pending))
}

// withoutInherited reduces an event about an inherited Finding to the changes that the sink does not know from the earlier Findings in
// list. A program tracks each Finding, so it still receives Created and Resolved. Their Inherited field marks them as routine, but on
// Resolved only if the workload is gone.
func (g programPlanner) withoutInherited(e pendingEvent, list []*candorv1alpha1.Finding) pendingEvent {
	if !e.isAboutInheritedState() {
		return e
	}

	switch {
	case e.Type == candorv1alpha1.EventResolved:
		e.Inherited = isInheritedAndGone(e.source)
	case e.known.isNew() && e.Type == candorv1alpha1.EventCreated:
		// Created records only the deadline that the sink already knows, so one that has passed since the last run gets its own event.
		e.current.deadline = g.inheritedState(e.source, list).deadline
		e = g.withKnownState(e, e.known)
		e.Inherited = true
	case e.known.isNew():
		// The sink does not subscribe to Created, so it receives only what differs from the earlier Findings.
		e = g.withKnownState(e, g.inheritedState(e.source, list))
		e.omitsReturned = true
	}
	return e
}

// addDigest adds a digest after each DigestInterval. Unlike chat, a program receives it on a day without changes too, unless it is empty.
func (g programPlanner) addDigest(p *Plan, list []*candorv1alpha1.Finding) {
	if !g.receivesDigests() || p.waits(g.digestDelay()) {
		return
	}

	since := g.status.LastDigestTime.Time
	removals := g.listPossibleRemovals(list, since)
	if g.isFailing() && len(p.Messages) > 0 && len(removals) == 0 {
		// The messages after an outage have all changes but those removals, so the delivery of the first one counts as the digest.
		p.Messages[0].receipt.LastDigestTime = metav1.NewTime(g.now)
		return
	}
	p.checkWithin(quietPeriod)

	m := g.newDigestMessage()
	m.Digest = g.buildDigest(list, since)
	switch g.buildPart(func() bool { return g.countEntries(m.Digest, list, since) }) {
	case partBuilt:
		p.add(m)
	case partTooSlow:
		m.Digest.Omitted = []string{"entryCounts"}
		setRemovals(m.Digest, removals) // No later digest covers this period.
		p.add(m)
	case partUnread:
		p.LacksMessage = true
	}
}
