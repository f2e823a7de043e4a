// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/pageurl"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/provider"
	"github.com/candor-dev/candor/internal/findings/sinkformat"
	"github.com/candor-dev/candor/internal/findings/suppression"
	"github.com/candor-dev/candor/internal/findings/verify"
)

const (
	// quietPeriod is how long Findings must stay unchanged before the first scan of a namespace is considered complete.
	quietPeriod = 30 * time.Second
	// maxSummaryDelay is the maximum time to wait before sending the first summary, even if Findings are still changing.
	maxSummaryDelay = 10 * time.Minute
	// budgetInterval is the minimum time between notifications about an exhausted budget. Budgets use a sliding window, so a budget can be
	// exhausted many times a day.
	budgetInterval = 24 * time.Hour
	// changingRecheck is the time to wait for a Finding that is changing while a message is built.
	changingRecheck = 5 * time.Second
	// maxWait is the maximum time to wait before checking again whether any messages are due.
	maxWait = 24 * time.Hour
)

// Target holds one of a policy's sinks and the settings needed to build messages for that sink. Pass its methods only the Findings that the
// policy governs.
type Target struct {
	// Cluster is the cluster name shown in messages. It may be empty.
	Cluster string
	// Page is the address of the shared page. It may be empty, and it is part of no key or label.
	Page   pageurl.Base
	Policy *candorv1alpha1.SignalPolicy
	Sink   candorv1alpha1.Sink
	// GroupingDelay is how long to collect changes before sending them in one message.
	GroupingDelay time.Duration
	// DigestInterval is the time between digests. Zero disables digests.
	DigestInterval time.Duration
	// HasOwners is true if the OperatingPolicy sets spec.ownerLabel.
	HasOwners bool
	// Alerts is required if the sink has alert options. Pass the same value for as long as the sink exists.
	Alerts *AlertMemory
	// News saves reading the Findings again for each message to a chat sink. Pass the same value for as long as the policy is unchanged.
	News *NewsMemory
	// Policies holds all policies that govern the Findings. They determine the deadlines.
	Policies policy.Set
	// Read is called for the Findings in a message that is due. If it returns false, the changes are postponed.
	Read func(*candorv1alpha1.Finding) (Details, bool)
	// ReadFinding is like Read, but omits the entries of the reports. It is called for the Findings that News lacks.
	ReadFinding func(*candorv1alpha1.Finding) (*candorv1alpha1.Finding, bool)
	// Rules returns the rules that apply in a namespace. It is called only for Suppressed events. If it returns false, they are postponed.
	Rules func(namespace string) (suppression.Rules, bool)
}

// DueMessages returns the messages to send now and the time to wait before checking again. A new sink first receives a summary of the open
// Findings. From then on, the sink is notified of changes.
func (t Target) DueMessages(findings []*candorv1alpha1.Finding, now time.Time) ([]Message, time.Duration) {
	status := StatusOf(t.Policy, t.Sink.Name)
	needsSummary := status.SummaryTime.IsZero() || status.SummaryTime.After(now) // a time in the future means that the clock was wrong
	isStateless := sinkformat.FormatOf(t.Sink).IsStateless
	if needsSummary && isStateless { // an empty summary is not sent, but it sets the time after which entries are new
		return append([]Message{t.summaryMessage(nil, now)}, t.alertMessages(findings, now)...), alertInterval
	}
	if needsSummary {
		ready := meta.FindStatusCondition(status.Conditions, candorv1alpha1.ConditionReady)
		isOverdue := ready != nil && now.Sub(ready.LastTransitionTime.Time) > maxSummaryDelay
		if isOverdue && SelectsByOwner(&t.Sink) && ready.Reason == candorv1alpha1.ReasonSinkMisconfigured {
			isOverdue = false // the sink may have waited for spec.ownerLabel, and the Findings are being labeled only now
		}
		wait := t.summaryDelay(findings, now)
		awaitsProvider, awaitsQuiet := wait > quietPeriod, wait > 0 && !isOverdue
		if awaitsProvider || awaitsQuiet {
			return nil, wait
		}
		return []Message{t.summaryMessage(findings, now)}, quietPeriod
	}

	messages, wait := t.dueEventMessages(findings, status, now)
	suppressed, suppressedWait := t.dueSuppressedMessages(findings, status, now)
	wait = min(wait, suppressedWait)
	if isStateless {
		return slices.Concat(t.alertMessages(findings, now), messages, suppressed), min(wait, alertInterval)
	}
	if exhausted := t.unannouncedExhaustion(status, now); !exhausted.IsZero() {
		messages = append(messages, t.budgetMessage(exhausted, now))
	}
	messages, digestWait := t.withDigest(messages, findings, status, now)
	wait = min(wait, digestWait)
	messages = append(messages, suppressed...)
	if len(messages) > 0 {
		wait = min(wait, quietPeriod) // Findings can change during delivery
	}
	return messages, wait
}

// withDigest adds the digest or the daily message if it is due. It also returns the time until the next check.
func (t Target) withDigest(
	messages []Message, findings []*candorv1alpha1.Finding, status candorv1alpha1.SinkStatus, now time.Time,
) ([]Message, time.Duration) {
	last := status.LastDigestTime.Time
	build, delay := t.digestMessage, timeRemaining(last, t.DigestInterval, now)
	if !t.receivesDigests() {
		build, delay = t.dailyMessage, t.dailyDelay(findings, last, now)
	}
	if delay > 0 {
		return messages, delay
	}
	isFailing := meta.IsStatusConditionFalse(status.Conditions, candorv1alpha1.ConditionReady)
	coversDigest := len(messages) > 0 && !messages[0].IsEmpty() && !sinkformat.FormatOf(t.Sink).IsChat
	if isFailing && coversDigest {
		messages[0].replacesDigest = true
		return messages, maxWait
	}
	digest, isComplete := build(findings, last, now)
	if !isComplete {
		return messages, quietPeriod
	}
	return append(messages, digest), maxWait
}

// unannouncedExhaustion returns the time when the LLM budget was exhausted, or the zero time if no message about it is due.
func (t Target) unannouncedExhaustion(status candorv1alpha1.SinkStatus, now time.Time) time.Time {
	exhausted := meta.FindStatusCondition(t.Policy.Status.Conditions, candorv1alpha1.ConditionBudgetExhausted)
	if exhausted == nil || exhausted.Status != metav1.ConditionTrue || !t.subscribesTo(candorv1alpha1.EventBudgetExhausted) {
		return time.Time{}
	}
	current, announced := exhausted.LastTransitionTime.Time, status.BudgetExhaustedTime.Time
	wasClockWrong := announced.After(now) && announced.After(current)
	if current.Sub(announced) < budgetInterval && !wasClockWrong {
		return time.Time{}
	}
	return current
}

// dueEventMessages is like DueMessages for the changes to Findings.
func (t Target) dueEventMessages(
	findings []*candorv1alpha1.Finding, status candorv1alpha1.SinkStatus, now time.Time,
) ([]Message, time.Duration) {
	pending := t.pendingEvents(findings, status)
	if delay := t.windowDelay(pending, now); delay > 0 {
		return nil, delay
	}
	var byVulnerability, byFinding []pendingEvent
	for _, e := range pending {
		if t.receivesNews(e.source) {
			byVulnerability = append(byVulnerability, e)
		} else {
			byFinding = append(byFinding, e)
		}
	}
	events, wait := t.dueFindingEvents(byFinding, findings, now)
	if !sinkformat.FormatOf(t.Sink).IsChat {
		return t.eventMessages(events, now), wait
	}
	news := t.dueNews(byVulnerability, findings, status, now)
	messages := t.newsMessages(news, events, now)
	if len(messages) == 0 && !isPast(status.FixesStartTime, now) {
		messages = append(messages, t.newMessage(sinkformat.KindEntries, now)) // an empty message is not sent, but it sets that time
	}
	return messages, min(wait, news.wait)
}

// dueFindingEvents returns those of the pending events that can be sent now, with their details, and the time until the next check.
func (t Target) dueFindingEvents(pending []pendingEvent, findings []*candorv1alpha1.Finding, now time.Time) ([]pendingEvent, time.Duration) {
	if delay := t.stormDelay(pending, findings, now); delay > 0 {
		return nil, delay
	}
	var events []pendingEvent
	wait := maxWait
	for _, e := range pending {
		e = t.withoutInherited(e, findings)
		if t.addDetails(&e, now) {
			events = append(events, e)
		} else {
			wait = changingRecheck
		}
	}
	return events, wait
}

// summaryDelay returns the time to wait for the first scan of the namespace to finish.
func (t Target) summaryDelay(findings []*candorv1alpha1.Finding, now time.Time) time.Duration {
	available := meta.FindStatusCondition(t.Policy.Status.Conditions, candorv1alpha1.ConditionProviderAvailable)
	isStarting := available == nil || available.Status == metav1.ConditionUnknown
	hasNoScanner := !isStarting && available.Status == metav1.ConditionFalse && len(findings) == 0
	if isStarting || hasNoScanner {
		return maxWait // a condition change or the first Finding triggers the next check
	}
	lastChange := available.LastTransitionTime
	for _, f := range findings {
		if SelectsByOwner(&t.Sink) && t.awaitsOwner(f) {
			return quietPeriod
		}
		if !t.selects(f) {
			continue
		}
		changed := f.Status.LastChangeTime
		if changed.IsZero() {
			return quietPeriod
		}
		if _, reassigned := ownerChange(f); SelectsByOwner(&t.Sink) && reassigned.After(changed.Time) {
			changed.Time = reassigned
		}
		if lastChange.Before(&changed) {
			lastChange = changed
		}
	}
	return timeRemaining(lastChange.Time, quietPeriod, now)
}

// pendingEvents returns the events that the sink has not been notified about yet, most severe first. A Finding has at most one event, which
// also covers the changes to its entries.
func (t Target) pendingEvents(list []*candorv1alpha1.Finding, status candorv1alpha1.SinkStatus) []pendingEvent {
	summarized := summarizedUntil(status)
	var events []pendingEvent
	for _, f := range list {
		outcome := f.Status.VerificationOutcome
		isCertain := verify.IsOpen(outcome) || verify.HasEnded(outcome)
		if !isCertain || !t.selects(f) {
			continue
		}
		since := t.entriesNotifiedUntil(f, summarized)
		entryEvent, changed := t.pendingEntryEvent(f, since)
		if entryEvent == "" && t.bringsOlderIDs(f, summarized) {
			entryEvent, changed = candorv1alpha1.EventNewEntries, f.Status.LastChangeTime.Time
		}
		event, known := t.pendingFindingEvent(f, summarized)
		if event == "" && entryEvent == "" {
			continue
		}
		e := t.newEvent(f, cmp.Or(event, entryEvent), known, stateOf(&f.Status))
		if entryEvent != "" {
			e.entriesSince = since
		}
		if event == "" {
			e.Time = changed.UTC()
		}
		if event == candorv1alpha1.EventCreated && known.isNew() && t.isNewOnlyToOwner(f, summarized) {
			e = e.asReassigned()
		}
		events = append(events, e)
	}
	slices.SortStableFunc(events, compareSeverity)
	return events
}

// summarizedUntil returns the time up to which the sink's summary stands for all changes. The summary is sent after a quiet period, and
// might not include the changes since that period began.
func summarizedUntil(status candorv1alpha1.SinkStatus) time.Time {
	return status.SummaryTime.Add(-quietPeriod)
}

// compareSeverity puts the most severe event first.
func compareSeverity(a, b pendingEvent) int {
	return cmp.Compare(findings.RankOf(string(b.Severity)), findings.RankOf(string(a.Severity)))
}

// pendingFindingEvent returns the event about f as a whole that the sink has not been notified about yet, if any. It also returns the last
// state that the sink was notified about.
func (t Target) pendingFindingEvent(f *candorv1alpha1.Finding, summarized time.Time) (candorv1alpha1.EventType, state) {
	// A stored state can be older than the summary if the policy was recreated. The summary does not replace the events since that state.
	known, isRecorded := t.lastNotifiedState(f, summarized)
	isInSummary := !isRecorded && t.isInSummary(f, summarized)
	if isInSummary || sinkformat.FormatOf(t.Sink).IsStateless {
		return "", state{}
	}
	known = withoutHeldRank(known, f, t.entriesNotifiedUntil(f, summarized))
	event, severity := eventSince(known, f, t.subscribesTo), f.Status.Severity
	if event == "" && !isRecorded { // the sink does not subscribe to Created events
		known = previousStateOf(f)
		event = eventSince(known, f, t.subscribesTo)
	}
	if t.omitsInherited(f) && isInheritedAndGone(f) {
		return "", known
	}
	if event == candorv1alpha1.EventResolved {
		severity = cmp.Or(known.severity(), severity)
	}
	// A sink that was notified about a problem must also be notified when the problem is resolved, even if the severity has since
	// decreased.
	mayKnowProblem := known.isOpen() || known == unconfirmedRecurrence
	isFollowUp := event == candorv1alpha1.EventResolved && isRecorded && mayKnowProblem
	if !isFollowUp && findings.RankOf(string(severity)) < t.minRank(f) {
		return "", known
	}
	return event, known
}

// isInSummary reports whether the sink's summary has included f's current state.
func (t Target) isInSummary(f *candorv1alpha1.Finding, summarized time.Time) bool {
	return !f.Status.LastChangeTime.After(summarized) && !t.isReassigned(f, summarized)
}

// lastNotifiedState returns the last state of f that the sink is assumed to have received. The boolean reports whether f's status has an
// entry for the sink. The sink's summary is assumed to include all changes up to the time given by the summarized parameter.
func (t Target) lastNotifiedState(f *candorv1alpha1.Finding, summarized time.Time) (state, bool) {
	stored := t.track(f)
	known, isRecorded := stored.record.state, stored.isRecorded
	isUnconfirmed := known.isNew() || known == suppressedState
	switch {
	case isRecorded && isUnconfirmed && verify.HasEnded(f.Status.VerificationOutcome):
		// The sink may have received the Created or SuppressionEnded event even though the delivery was never confirmed.
		return state{status: string(f.Status.Severity)}, true
	case isRecorded:
		return known, true
	case (f.Status.FirstSeenTime.After(summarized) || t.isReassigned(f, summarized)) && stateOf(&f.Status).isOpen():
		return state{}, false // the Finding is new to the sink
	default:
		return previousStateOf(f), false // no notification was sent, but the summary may have included the Finding
	}
}

// selects reports whether the sink selects f's owner, and its SignalPolicy f's provider.
func (t Target) selects(f *candorv1alpha1.Finding) bool {
	return t.selectsOwner(f.Owner()) && t.selectsProvider(f)
}

// selectsProvider reports whether the SignalPolicy selects f's provider. It returns false if f is not managed.
func (t Target) selectsProvider(f *candorv1alpha1.Finding) bool {
	verified := meta.FindStatusCondition(f.Status.Conditions, candorv1alpha1.ConditionVerified)
	isManaged := verified == nil || verified.Reason != candorv1alpha1.ReasonNotManaged
	return isManaged && slices.Contains(t.Policy.Spec.Providers, f.Spec.Source.Provider)
}

// policyID distinguishes a ClusterSignalPolicy from a SignalPolicy of the same name in idempotency keys.
func (t Target) policyID() string {
	if policy.IsCluster(t.Policy) {
		return "cluster/" + t.Policy.Name
	}
	return t.Policy.Name
}

// resourceNamespace returns the namespace to show with f's resource. It is empty if the message as a whole is about that namespace, or if
// the resource has none.
func (t Target) resourceNamespace(f *candorv1alpha1.Finding) string {
	if !policy.IsCluster(t.Policy) || provider.IsClusterScoped(f.Spec.Source.Provider) {
		return ""
	}
	return f.Namespace
}

func (t Target) subscribesTo(event candorv1alpha1.EventType) bool {
	switch {
	case event == candorv1alpha1.EventSuppressed && !policy.IsCluster(t.Policy):
		return false
	case len(t.Sink.Events) > 0:
		return slices.Contains(t.Sink.Events, event)
	case event == candorv1alpha1.EventSuppressed: // a program may reject an event that it does not know
		return sinkformat.FormatOf(t.Sink).IsChat
	default:
		return event != candorv1alpha1.EventEntriesFixed
	}
}

func (t Target) subscribesToAny(events ...candorv1alpha1.EventType) bool {
	return slices.ContainsFunc(events, t.subscribesTo)
}

// minRank returns the minimum severity at which the sink is notified about f. If the sink sets no minimum, the SignalPolicy's minimum
// applies.
func (t Target) minRank(f *candorv1alpha1.Finding) findings.Rank {
	return cmp.Or(findings.RankOf(string(t.Sink.MinSeverity)), policy.MinRankFor(t.Policy, f))
}
