// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// chatPlanner serves Slack, Teams and email. People want to read about a problem once, so a vulnerability or a failed check is compared
// with all of the sink's Findings. Other Findings are judged one by one, but share the message.
//
// judge only marks a Finding as pending. For IDs, dueNews and judgeChange decide what is sent at once: mainly an ID that is new to the
// sink, a gain, a deadline or an all-clear. A known ID in a further workload, or a fix in only some workloads, waits for the daily
// message. Target.Plan adds the messages about image updates.
type chatPlanner struct{ *recipient }

func (c chatPlanner) plan(p *Plan, list []*candorv1alpha1.Finding) {
	if c.needsSummary() {
		if c.addEarlyExploits(p, list) {
			c.addFirstMessage(p, list)
		}
		return
	}
	c.setStartTimes(&p.Status)
	c.addChanges(p, list)
	c.addBudget(p)
	c.addDigest(p, list)
	c.addSuppressions(p, list)
	p.checkAfterDelivery()
}

func (c chatPlanner) judge(f tracked) verdict {
	switch excluded := c.whyNoEvents(f.Finding); {
	case excluded != noReason:
		return verdict{reason: excluded}
	case isSentByID(f.Finding):
		return c.judgeByID(f)
	default:
		return c.judgeByFinding(f)
	}
}

// isSentByID reports whether a chat sink is notified about f's IDs instead of about f. An exposed secret, an event or a configuration error
// is a problem of its own in each place.
func isSentByID(f *candorv1alpha1.Finding) bool {
	class := provider.ClassOf(f.Spec.Source.Provider)
	hasEvents := f.Spec.Evidence != nil && f.Spec.Evidence.Events > 0
	if f.Spec.History == nil || hasEvents {
		return false
	}
	return class == findings.ClassVulnerability || class == findings.ClassCheck
}

// judgeByID decides whether anything has happened to f's vulnerabilities or failed checks. That is not yet a reason for a message, because
// the channel may know the same CVE from another workload. dueNews makes that comparison.
func (c chatPlanner) judgeByID(f tracked) verdict {
	v := c.combine(f, c.judgeState(f), c.judgeHistory(f))
	if v.event == nil { // A change that the sink does not subscribe to can still belong in its digest.
		v.event = c.judgeForDigest(f)
	}
	switch {
	case v.event != nil:
		v.reason = comparisonPending
	case f.record.deferral.isSet():
		v.reason = dailyPending
	}
	return v
}

// judgeHistory returns the most important change to f's IDs since the channel's last message about f. A team that subscribes to Escalated
// or Exploited expects to read about the CVE that is the cause, so it need not subscribe to NewEntries as well. The event type only marks f
// as pending: dueNews names the change to each ID.
func (c chatPlanner) judgeHistory(f tracked) entryChange {
	since := c.entriesNotifiedUntil(f)
	receivesGains := c.subscribesToAny(candorv1alpha1.EventNewEntries, candorv1alpha1.EventEscalated, candorv1alpha1.EventExploited)
	isOpenForSink := c.whyUncounted(f) == noReason
	bringsOlderIDs := c.isNewToSink(f) && isOpenForSink
	hidden := hiddenExploitTime(f.Finding)
	// The cache does not show which change was the removal. The removal that ends a Finding has its Resolved event.
	mayHaveRemoval := f.Spec.Tracking.UnconfirmedRemoval && f.current.isOpen() && EntriesTime(f.Finding).After(since)
	switch latest := c.entryTimesSince(f.Finding, since); {
	case latest.gained.After(since) && receivesGains:
		return entryChange{candorv1alpha1.EventNewEntries, since, latest.gained}
	case latest.fixPublished.After(since) && c.subscribesTo(candorv1alpha1.EventFixAvailable):
		return entryChange{candorv1alpha1.EventFixAvailable, since, latest.fixPublished}
	case latest.fixed.After(since) && c.receivesFixAt(f.Finding, latest.fixed):
		return entryChange{candorv1alpha1.EventEntriesFixed, since, latest.fixed}
	case hidden.After(since) && c.subscribesTo(candorv1alpha1.EventExploited): // a suppressed CVE is now exploited
		return entryChange{candorv1alpha1.EventNewEntries, since, hidden}
	case bringsOlderIDs && c.subscribesTo(candorv1alpha1.EventNewEntries): // the CVEs are old, but the channel has never seen this workload
		return entryChange{candorv1alpha1.EventNewEntries, since, f.Status.LastChangeTime.Time}
	case mayHaveRemoval && c.subscribesTo(candorv1alpha1.EventResolved):
		return entryChange{candorv1alpha1.EventEntriesFixed, since, EntriesTime(f.Finding)}
	default:
		return entryChange{}
	}
}

// receivesFixAt reports whether the sink is notified that some of f's IDs were fixed at a time.
func (c chatPlanner) receivesFixAt(f *candorv1alpha1.Finding, fixed time.Time) bool {
	switch {
	case c.subscribesTo(candorv1alpha1.EventEntriesFixed):
		return true
	case !c.subscribesTo(candorv1alpha1.EventResolved):
		return false
	case f.Spec.Observed == candorv1alpha1.OutcomeResolved && fixed.Equal(EntriesTime(f)):
		// This fix has resolved the whole Finding, which all versions have announced.
		return true
	default: // earlier versions did not announce partial fixes, and an upgrade must not send months of them
		start := c.status.FixesStartTime.Time
		if !isVulnerability(f) {
			start = c.status.ChecksStartTime.Time
		}
		return !start.IsZero() && !fixed.Before(start)
	}
}

// judgeByFinding is for a problem that people read about for each workload, such as an exposed secret. A Job that runs again with the same
// problem is no news, and neither is the end of that run.
func (c chatPlanner) judgeByFinding(f tracked) verdict {
	whole := c.judgeState(f)
	if isInheritedAndGone(f.Finding) {
		whole = stateChange{known: whole.known, reason: inheritedRun}
	}
	if f.Spec.Tracking.End.Late { // the workload stopped long ago, so its end is no news
		whole = stateChange{known: whole.known, reason: noLongerPresent}
	}
	v := c.combine(f, whole, c.judgeEntries(f, c.entriesNotifiedUntil(f)))
	// withoutInherited may yet drop the event, when it compares f with the earlier Findings.
	if v.event != nil && v.event.isAboutInheritedState() {
		v.reason = comparisonPending
	}
	return v
}

// recordAhead returns what the channel knows about f before a message is sent, so that a failed delivery loses no change.
func (c chatPlanner) recordAhead(f tracked) (record, bool) {
	e := c.judge(f).event
	// The zero state keeps the Finding new to the sink until a delivery is confirmed, whatever the type of the event.
	if e != nil && isSentByID(f.Finding) && c.isNewToSink(f) {
		return c.ifChanged(f, state{}, time.Time{})
	}
	return c.recordBefore(f, e)
}

func (chatPlanner) keepsStates() bool { return true }

// setStartTimes records from when the channel is notified of fixes and failed checks, so that it receives none from before an upgrade.
func (c chatPlanner) setStartTimes(status *candorv1alpha1.SinkStatus) {
	if !isPast(c.status.FixesStartTime, c.now) {
		status.FixesStartTime = metav1.NewTime(c.now)
	}
	isCheck := func(name string) bool { return provider.ClassOf(name) == findings.ClassCheck }
	if !isPast(c.status.ChecksStartTime, c.now) && slices.ContainsFunc(c.Policy.Spec.Providers, isCheck) {
		status.ChecksStartTime = metav1.NewTime(c.now)
	}
}

// addFirstMessage adds the summary. If that must wait or is empty, or if the sink is failing, a new sink receives one greeting instead,
// so that a wrong URL shows at once.
func (c chatPlanner) addFirstMessage(p *Plan, list []*candorv1alpha1.Finding) {
	summary, isDue := c.dueSummary(p, list)
	isUntried := c.status.GreetingTime.IsZero() && c.status.SummaryTime.IsZero()
	hasContent := isDue && !summary.IsEmpty()
	needsGreeting := !hasContent || c.isFailing() // a sink that rejects its summary may accept other messages
	switch {
	case isUntried && needsGreeting:
		greeting := c.newMessage(sinkformat.KindGreeting)
		if !hasContent { // The greeting replaces an empty summary, which is thus recorded only if the sink works.
			greeting.receipt = summary.receipt
		}
		greeting.receipt.GreetingTime = metav1.NewTime(c.now)
		greeting.isFirst = true
		p.add(greeting)
	case isDue:
		summary.isFirst = isUntried
		p.add(summary)
	}
}

// dueSummary waits for the first scans, so that a new channel gets one overview instead of a message for each workload. summaryDelay
// waits for the Findings to stop changing, and firstScanDelay for up to 2 hours for the scanner's first pass.
func (c chatPlanner) dueSummary(p *Plan, list []*candorv1alpha1.Finding) (Message, bool) {
	if p.waits(c.summaryDelay(list)) || p.waits(c.firstScanDelay(list)) {
		return Message{}, false
	}
	p.checkWithin(quietPeriod)
	m := c.summaryMessage(list)
	c.setStartTimes(&m.receipt)
	if !c.setFirstSteps(&m, list) {
		p.LacksMessage = true
		return Message{}, false
	}
	return m, true
}

// addChanges collects the changes of one notification window, so that a rollout or a rescan causes one message.
func (c chatPlanner) addChanges(p *Plan, list []*candorv1alpha1.Finding) {
	pending := c.pendingEvents(list, c.judge)
	if p.waits(c.windowDelay(pending)) {
		return
	}
	// A Finding without a report waits for no scan, so many of them can reopen in one pass, each with its own exploits and deadlines.
	// Likewise, an upgrade ends all Findings with an unconfirmed removal at once.
	inOnePass := slices.DeleteFunc(slices.Clone(pending), func(e pendingEvent) bool {
		return !e.source.Spec.Tracking.Unscanned && !history.EndedUnconfirmed(&e.source.Spec)
	})
	if p.waits(c.stormDelay(inOnePass, list)) {
		return
	}
	var byID, byFinding []pendingEvent
	for _, e := range pending {
		if isSentByID(e.source) {
			byID = append(byID, e)
		} else {
			byFinding = append(byFinding, e)
		}
	}
	// Of the other events, only these wait for a storm to end. An ID gets one line, however many Findings follow.
	if p.waits(c.stormDelay(byFinding, list)) {
		byFinding = nil
	}
	for i := range byFinding {
		byFinding[i] = c.withoutInherited(byFinding[i], list)
	}
	c.addNews(p, c.dueNews(byID, list), c.withDetails(p, byFinding))
}

// withoutInherited is for a workload that replaces an earlier one, such as the next run of a Job. The channel has read about the earlier
// workload's problems, so the event keeps only what is different now.
func (c chatPlanner) withoutInherited(e pendingEvent, list []*candorv1alpha1.Finding) pendingEvent {
	known := e.known
	switch {
	case !e.isAboutInheritedState(), e.Type == candorv1alpha1.EventResolved:
		return e
	case known.isNew():
		// The sink has received nothing about this Finding, but may know its state from the earlier ones.
		known = c.inheritedState(e.source, list)
	case known.isOpen() && known.recurrences != e.current.recurrences:
		// Chat does not receive the end of an inherited run, so the return of its workload is no recurrence.
		known.recurrences = e.current.recurrences
	default:
		return e
	}
	e = c.withKnownState(e, known)
	e.omitsReturned = true
	return e
}

// addDigest adds the digest, or the daily message for a sink that receives no digests. Unless isDigestNeeded finds a reason,
// setProgress leaves the digest empty, and Plan.add then records it without sending it.
func (c chatPlanner) addDigest(p *Plan, list []*candorv1alpha1.Finding) {
	if p.waits(c.dailyDelay(list)) {
		return
	}
	// The digest reads the deferrals from the Findings. After an outage, it would lack those that this plan has yet to store.
	if c.leavesChangesToDigest() && len(p.judged) > 0 {
		p.checkWithin(changingRecheck)
		return
	}
	p.checkWithin(quietPeriod)
	if c.receivesDigests() && c.Scanner != nil && c.Scanner.IsStarting() { // The count of scans would be too low.
		return
	}

	m := c.newDigestMessage()
	changes := c.buildPart(func() bool { return c.addDailyChanges(&m, list, p.Messages) })
	m.OmitsChanges = changes == partTooSlow
	switch {
	case changes == partUnread:
		p.LacksMessage = true
	case !c.receivesDigests():
		c.addEndings(&m)
		p.add(m)
	case c.setProgress(&m, list):
		p.add(m)
	default:
		p.LacksMessage = true
	}
}
