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
		return f.isRecorded || known.rank() >= r.minRank(f.Finding)
	case f.isRecorded && known == unconfirmedRecurrence:
		// The sink may have accepted the Recurred event without a response, and would then never see the problem end.
		return true
	default:
		return r.isRelevant(f.Finding)
	}
}

func (r *recipient) whyNoStateChange(f tracked) reason {
	switch {
	case eventSince(r.lastNotifiedState(f), f.Finding, allEvents) != "":
		return notSubscribed
	case !f.record.state.isNew():
		return upToDate
	default:
		return cmp.Or(r.whyUncounted(f), inSummary)
	}
}

// whyUncounted returns the reason why a selected Finding is not open for the sink, if any.
func (r *recipient) whyUncounted(f tracked) reason {
	switch {
	case f.current == suppressedState:
		return wholeSuppressed
	case f.current.isNew():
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
	hasRecordedDelivery := f.isRecorded && !f.record.state.isNew()
	hasArrivedSinceSummary := f.Status.FirstSeenTime.After(r.summarized) || r.isReassigned(f.Finding)
	return hasArrivedSinceSummary && !hasRecordedDelivery
}

// lastNotifiedState returns the last state of f that the sink is assumed to have received.
func (r *recipient) lastNotifiedState(f tracked) state {
	isUnconfirmed := f.record.state.isNew() || f.record.state == suppressedState
	switch {
	case f.isRecorded && isUnconfirmed && verify.HasEnded(f.Status.VerificationOutcome):
		// The sink may have received the Created or SuppressionEnded event even though the delivery was never confirmed.
		return state{status: string(f.Status.Severity)}
	case f.isRecorded:
		return f.record.state
	case r.isNewToSink(f) && f.current.isOpen():
		return state{}
	default:
		return previousStateOf(f.Finding) // no notification was sent, but the summary may have included the Finding
	}
}

// entriesNotifiedUntil returns the time up to which the sink is assumed to know the changes to f's entries.
func (r *recipient) entriesNotifiedUntil(f tracked) time.Time {
	if !f.record.entriesTime.IsZero() {
		return later(f.record.entriesTime, r.digested)
	}
	return sinceFirstScan(f.Finding, later(entriesSummarizedUntil(f.Finding, r.status.StartTime.Time, r.summarized), r.digested))
}

// entriesSummarizedUntil returns the time up to which a summary stands for f's entries. It stands for the first scans, but not for the
// latest changes to an older Finding: a restored or recreated policy records the changes that it has missed just before its summary.
func entriesSummarizedUntil(f *candorv1alpha1.Finding, policyCreated, summarized time.Time) time.Time {
	switch h := f.Spec.History; {
	case h == nil:
		return summarized
	case h.StartTime.Time.Before(policyCreated) && h.StartTime.Time.Before(summarized):
		// The Finding is older than its policy, which was recreated. Its changes since shortly before then are news, however late the
		// summary is.
		return later(h.StartTime.Time, earlier(policyCreated, summarized).Add(-maxSummaryDelay))
	case h.StartTime.Time.Before(summarized.Add(-maxSummaryDelay)):
		// The summary did not wait for this Finding's first scan, so a change during the wait can be one that a restore has caught up on.
		return summarized.Add(-maxSummaryDelay)
	default:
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
		if rank >= r.minExploitedRank() { // after a fix, the Finding no longer shows that the ID was exploited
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
	var events []pendingEvent
	for _, e := range pending {
		if r.addDetails(&e) {
			events = append(events, e)
		} else {
			p.checkWithin(changingRecheck)
		}
	}
	return events
}
