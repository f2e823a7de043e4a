// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"slices"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/verify"
)

// This file finds the pending event of one Finding, in three steps:
//
//  1. judgeState compares the Finding's state with the one that the sink knows: from its record, or else from its summary. eventBetween
//     in state.go lists the transitions, such as Created, Escalated and Resolved, and selects the first that the sink subscribes to.
//  2. judgeEntries searches the Finding's history for changes to entries after the time up to which the sink knows them.
//  3. combine makes one event of both. It has the type from the first step, if there is one.
//
// By default, a new CRITICAL CVE in a HIGH Finding is one Escalated event that lists the CVE. A new HIGH CVE is a NewEntries event.
//
// Programs use all three steps, and so does chat, except that judgeHistory replaces judgeEntries for a Finding that is sent by ID.
// Alertmanager skips judgeState. The planners first exclude Findings with whyNoEvents, and can delay, reduce or drop an event
// afterwards. f.current is the Finding's state now, and f.record is zero unless f.isRecorded is true.

// stateChange is the event about a Finding as a whole, or the reason why there is none.
type stateChange struct {
	event  candorv1alpha1.EventType
	reason reason
	// known is the last state that the sink was notified about.
	known state
}

// entryChange is the most important type of change to a Finding's entries after since. It follows from the cached history, so the views of
// the IDs can still turn out to be equal.
type entryChange struct {
	event       candorv1alpha1.EventType
	since, time time.Time
}

// judgeState compares f's state with the last one that the sink was notified about.
func (r *recipient) judgeState(f tracked) stateChange {
	if r.isInSummary(f) {
		return stateChange{reason: cmp.Or(r.whyUncounted(f), inSummary)}
	}
	// A record keeps the severity of a held ID. That must not hide an escalation that another ID has caused.
	known := withoutHeldRank(r.lastNotifiedState(f), f.Finding, r.entriesNotifiedUntil(f))
	event := eventSince(known, f.Finding, r.subscribesTo)
	if event == "" && !f.isRecorded {
		// A sink that does not subscribe to Created has no record of a new Finding, but must still receive its later changes.
		known = previousStateOf(f.Finding)
		event = eventSince(known, f.Finding, r.subscribesTo)
	}
	switch {
	case event == "":
		return stateChange{known: known, reason: r.whyNoStateChange(f)}
	case event == candorv1alpha1.EventResolved && r.mayKnowProblem(f, known):
		// A sink that has received a problem also receives its end, even if the severity has since fallen below the sink's minimum.
		return stateChange{known: known, event: event}
	case event == candorv1alpha1.EventResolved, !r.isRelevant(f.Finding):
		return stateChange{known: known, reason: belowMinimum}
	default:
		return stateChange{known: known, event: event}
	}
}

// mayKnowProblem reports whether an event or the summary may have included f before it was resolved.
func (r *recipient) mayKnowProblem(f tracked, known state) bool {
	switch {
	case known.isOpen():
		// Without a record, only the summary can have included f, and it counts no Finding below the minimum severity.
		return f.isRecorded || known.rank() >= r.minRank(f.Finding)
	case f.isRecorded && known == unconfirmedRecurrence:
		// The sink may have accepted the Recurred event without a response, and would then never see the problem end.
		return true
	default:
		// The problem came and went between two deliveries, so known has no severity, and f's last one decides.
		return r.isRelevant(f.Finding)
	}
}

// whyNoStateChange returns the reason why judgeState has found no event.
func (r *recipient) whyNoStateChange(f tracked) reason {
	switch {
	case eventSince(r.lastNotifiedState(f), f.Finding, allEvents) != "":
		return notSubscribed
	case !f.record.state.isNew():
		return upToDate
	default:
		// The sink has confirmed no event about f, so it knows f from its summary or not at all.
		return cmp.Or(r.whyUncounted(f), inSummary)
	}
}

// whyUncounted returns the reason why a selected Finding is not open for the sink, if any.
func (r *recipient) whyUncounted(f tracked) reason {
	switch {
	case f.current == suppressedState:
		return wholeSuppressed
	case f.current.isNew():
		// A Finding has the zero state until the finding controller has verified it.
		return notVerified
	case !f.current.isOpen():
		return noLongerPresent
	case !r.isRelevant(f.Finding):
		return belowMinimum
	default:
		return noReason
	}
}

// isInSummary reports whether the sink's summary stands for f's current state. A record can be older than the summary if the policy was
// recreated, and the summary does not replace the events since that record.
func (r *recipient) isInSummary(f tracked) bool {
	return !f.isRecorded && !f.Status.LastChangeTime.After(r.summarized) && !r.isReassigned(f.Finding)
}

// isNewToSink reports whether f was created or got its owner after the summary, and no delivery has been confirmed.
func (r *recipient) isNewToSink(f tracked) bool {
	if f.isRecorded && r.digested.IsZero() {
		return f.record.state.isNew()
	}
	// If digested is set, summarized has moved up to the last digest. That digest stands for an older Finding even if its record has the
	// zero state.
	hasRecordedDelivery := f.isRecorded && !f.record.state.isNew()
	hasArrivedSinceSummary := f.Status.FirstSeenTime.After(r.summarized) || r.isReassigned(f.Finding)
	return hasArrivedSinceSummary && !hasRecordedDelivery
}

// lastNotifiedState returns the last state of f that the sink is assumed to have received.
func (r *recipient) lastNotifiedState(f tracked) state {
	// These two states are recorded before a Created or SuppressionEnded event is sent, and stay until its delivery is confirmed.
	isUnconfirmed := f.record.state.isNew() || f.record.state == suppressedState
	switch {
	case f.isRecorded && isUnconfirmed && verify.HasEnded(f.Status.VerificationOutcome):
		// The sink may have received the Created or SuppressionEnded event even though the delivery was never confirmed.
		// Assuming an open state lets it receive Resolved.
		return state{status: string(f.Status.Severity)}
	case f.isRecorded:
		return f.record.state
	case r.isNewToSink(f) && f.current.isOpen():
		return state{}
	default:
		return previousStateOf(f.Finding) // no notification was sent, but the summary may have included the Finding
	}
}

// entriesNotifiedUntil returns the time up to which the sink is assumed to know the changes to f's entries. Without a recorded time, the
// summary decides, and changes from before f's first scan are inherited and count as known.
func (r *recipient) entriesNotifiedUntil(f tracked) time.Time {
	if !f.record.entriesTime.IsZero() {
		return later(f.record.entriesTime, r.digested)
	}
	return sinceFirstScan(f.Finding, later(entriesSummarizedUntil(f.Finding, r.status.StartTime.Time, r.summarized), r.digested))
}

// entriesSummarizedUntil returns the time up to which a summary stands for f's entries. It stands for the first scans, but not for the
// latest changes to an older Finding. After a restore from a backup, or after a policy was recreated, Candor records the changes that
// it has missed just before it sends a new summary. The changes from maxSummaryDelay before that summary, or before the policy's
// creation, are therefore sent as news. This margin is the same for chat, whose summary can wait longer.
func entriesSummarizedUntil(f *candorv1alpha1.Finding, policyCreated, summarized time.Time) time.Time {
	switch h := f.Spec.History; {
	case h == nil:
		return summarized
	case h.StartTime.Time.Before(policyCreated) && h.StartTime.Time.Before(summarized):
		// The Finding is older than its policy, which was recreated. Its changes since shortly before then are news, however late the
		// summary is.
		return later(h.StartTime.Time, findings.Earliest(policyCreated, summarized).Add(-maxSummaryDelay))
	case h.StartTime.Time.Before(summarized.Add(-maxSummaryDelay)):
		// The first scan was over maxSummaryDelay before the summary, so a change within that margin can be one that Candor had missed.
		return summarized.Add(-maxSummaryDelay)
	default:
		// The first scan is one that the summary has waited for, or a later one.
		return summarized
	}
}

// entryTimes holds the latest times at which entries in the sink's view gained a fact, got a fix, and were fixed.
type entryTimes struct{ gained, fixPublished, fixed time.Time }

// entryTimesSince returns the zero value if f is suppressed or its history has not changed.
func (r *recipient) entryTimesSince(f *candorv1alpha1.Finding, since time.Time) entryTimes {
	var latest entryTimes
	if !EntriesTime(f).After(since) || f.Spec.History == nil || isSuppressed(f) {
		return latest
	}
	for _, s := range f.Spec.History.BySeverity {
		rank := findings.RankOf(string(s.Severity))
		if rank >= r.minRank(f) {
			latest.gained = later(latest.gained, s.ChangeTime.Time)
			latest.fixPublished = later(latest.fixPublished, s.FixAvailableTime.Time)
		}
		// A fix uses the lower minimum for exploited IDs, because the Finding no longer shows whether a fixed ID was exploited.
		if rank >= r.minExploitedRank() {
			latest.fixed = later(latest.fixed, s.FixedTime.Time)
		}
	}
	if r.Policy.Spec.IgnoreUnfixed { // the fix brings the ID into the view
		latest.gained = later(latest.gained, latest.fixPublished)
	}
	return latest
}

// judgeEntries returns the change to f's entries for a sink that receives each Finding separately.
func (r *recipient) judgeEntries(f tracked, since time.Time) entryChange {
	switch latest := r.entryTimesSince(f.Finding, since); {
	case latest.gained.After(since) && r.subscribesTo(candorv1alpha1.EventNewEntries):
		return entryChange{candorv1alpha1.EventNewEntries, since, latest.gained}
	case latest.fixPublished.After(since) && r.subscribesTo(candorv1alpha1.EventFixAvailable):
		return entryChange{candorv1alpha1.EventFixAvailable, since, latest.fixPublished}
	case latest.fixed.After(since) && r.subscribesTo(candorv1alpha1.EventEntriesFixed):
		return entryChange{candorv1alpha1.EventEntriesFixed, since, latest.fixed}
	default:
		return entryChange{}
	}
}

// combine returns a verdict with at most one event, which covers both changes.
func (r *recipient) combine(f tracked, whole stateChange, entries entryChange) verdict {
	if whole.event == "" && entries.event == "" {
		return verdict{reason: whole.reason}
	}
	e := r.newEvent(f.Finding, cmp.Or(whole.event, entries.event), whole.known, f.current)
	e.entriesSince, e.deferral = entries.since, f.record.deferral
	switch {
	case whole.event == "":
		e.Time = entries.time.UTC()
	case whole.event == candorv1alpha1.EventCreated && whole.known.isNew() && r.isNewOnlyToOwner(f.Finding):
		// The workload is not new, so the event must name the change of owner as its cause.
		e = e.asReassigned()
	}
	return verdict{reason: eventPending, event: &e}
}

// pendingEvents returns the events of all verdicts, most severe first.
func (r *recipient) pendingEvents(list []*candorv1alpha1.Finding, judge func(tracked) verdict) []pendingEvent {
	var events []pendingEvent
	for _, f := range list {
		if !r.selects(f) {
			continue
		}
		if v := judge(r.track(f)); v.event != nil {
			events = append(events, *v.event)
		}
	}
	slices.SortStableFunc(events, compareSeverity)
	return events
}

// compareSeverity puts the most severe event first.
func compareSeverity(a, b pendingEvent) int {
	return cmp.Compare(findings.RankOf(string(b.Severity)), findings.RankOf(string(a.Severity)))
}

// withDetails returns the events whose details can be read now. The others wait for the next check.
func (r *recipient) withDetails(p *Plan, pending []pendingEvent) []pendingEvent {
	events := r.keepReadable(pending, pendingEvent.needsDetails, r.addDetails)
	if len(events) < len(pending) {
		p.checkWithin(changingRecheck)
		p.LacksMessage = p.LacksMessage || len(events) == 0
	}
	return events
}
