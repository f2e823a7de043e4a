// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
	"github.com/candor-dev/candor/test/support/match"
)

// timeline changes Findings as the controllers do, and delivers the messages for one sink. The sink received its summary an hour ago.
type timeline struct {
	*WithT
	target   Target
	findings []*candorv1alpha1.Finding
	entries  []findings.Entry
	now      time.Time
	// bodies holds the requests that were sent. reads and writes count the requests for Findings.
	bodies        []string
	reads, writes int
}

func newTimeline(t *testing.T, format sinkserver.Format, change ...func(*candorv1alpha1.SignalPolicy)) *timeline {
	t.Helper()
	useSink := func(p *candorv1alpha1.SignalPolicy) { p.Spec.Sinks[0] = bodies.Sinks[format] }
	l := &timeline{WithT: NewWithT(t), now: noon, target: newTarget(slices.Insert(change, 0, useSink)...)}
	l.target.DigestInterval = 0
	l.target.Read = func(f *candorv1alpha1.Finding) (Details, bool) {
		l.reads++
		return Details{f, l.entries}, true
	}
	l.target.ReadFinding = func(f *candorv1alpha1.Finding) (*candorv1alpha1.Finding, bool) { return f, true }
	l.target.FindVulnerabilities = findNothing
	return l
}

func findNothing(sets.Set[string]) (map[string][]findings.Identity, bool) { return nil, true }

// aboutSecrets selects Findings that a chat sink receives one by one.
func aboutSecrets(p *candorv1alpha1.SignalPolicy) { p.Spec.Providers = []string{"trivy/secrets"} }

func withEvents(events ...candorv1alpha1.EventType) func(*candorv1alpha1.SignalPolicy) {
	return func(p *candorv1alpha1.SignalPolicy) { p.Spec.Sinks[0].Events = events }
}

func (l *timeline) time() metav1.Time { return metav1.NewTime(l.now) }

// knownID returns an ID that was first seen ten days ago, and whose fix was published after the sink's summary.
func knownID(id string, severity candorv1alpha1.Severity) history.Item {
	return history.Item{ID: id, EntryDates: candorv1alpha1.EntryDates{
		Severity: severity, FirstSeenTime: timeAgo(240 * time.Hour), FixAvailableTime: timeAgo(20 * time.Minute),
	}}
}

func (l *timeline) newID(id string, severity candorv1alpha1.Severity) history.Item {
	return history.Item{ID: id, EntryDates: candorv1alpha1.EntryDates{
		Severity: severity, FirstSeenTime: l.time(), Change: candorv1alpha1.ChangeNew, ChangeTime: l.time(),
	}}
}

// create adds an open Finding for a Job.
func (l *timeline) create(name string, change ...func(*candorv1alpha1.Finding)) *candorv1alpha1.Finding {
	f := newFinding(name, "")
	f.Spec.Source.Provider, f.Spec.Source.Kind, f.Spec.Source.Name = l.target.Policy.Spec.Providers[0], "Job", name
	f.Spec.Evidence = &candorv1alpha1.Evidence{Artifact: candorv1alpha1.Artifact{Repository: "acme/exporter"}}
	f.Spec.History, f.Status = &candorv1alpha1.History{StartTime: l.time()}, candorv1alpha1.FindingStatus{FirstSeenTime: l.time()}
	l.findings = append(l.findings, f)
	l.change(f, append(change, withOutcome(candorv1alpha1.OutcomeStillPresent))...)
	return f
}

func (l *timeline) change(f *candorv1alpha1.Finding, change ...func(*candorv1alpha1.Finding)) {
	state, outcome := StateOf(&f.Status), f.Status.VerificationOutcome
	for _, c := range change {
		c(f)
	}
	if !verify.IsOpen(f.Status.VerificationOutcome) {
		meta.RemoveStatusCondition(&f.Status.Conditions, candorv1alpha1.ConditionOverdue)
	}
	f.Spec.Observed, f.Status.Fingerprint = f.Status.VerificationOutcome, findings.Fingerprint(findings.Of(f))
	isChanged := state != StateOf(&f.Status) || outcome != f.Status.VerificationOutcome
	if isChanged {
		f.Status.PreviousState, f.Status.LastChangeTime = state, l.time()
	}
	KeepNotifiedStates(f, []candorv1alpha1.SignalPolicy{*l.target.Policy}, isChanged)
}

// withIDs replaces the IDs in a Finding's history. The first open ID must be the most severe.
func (l *timeline) withIDs(items ...history.Item) func(*candorv1alpha1.Finding) {
	return func(f *candorv1alpha1.Finding) {
		h := &candorv1alpha1.History{StartTime: f.Spec.History.StartTime, ChangeTime: l.time()}
		for _, item := range items {
			group := candorv1alpha1.EntryGroup{IDs: item.ID, EntryDates: item.EntryDates}
			if item.Outcome != "" {
				h.Closed = append(h.Closed, group)
				continue
			}
			h.Open = append(h.Open, group)
			if !item.Suppressed {
				h.BySeverity = append(h.BySeverity, candorv1alpha1.SeverityHistory{
					Severity: item.Severity, Open: 1, ChangeTime: item.ChangeTime, FixAvailableTime: item.FixAvailableTime,
				})
			}
		}
		f.Spec.History = h
		if len(h.Open) > 0 {
			f.Status.Severity = h.Open[0].Severity
		}
	}
}

func inherited(f *candorv1alpha1.Finding) { f.Spec.Tracking.InheritedFrom = "first-run" }

func pastDue(f *candorv1alpha1.Finding) {
	f.Status.DueTime = metav1.NewTime(noon)
	meta.SetStatusCondition(&f.Status.Conditions, metav1.Condition{Type: candorv1alpha1.ConditionOverdue, Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonOverdue})
}

func exploitedOn(date string) func(*candorv1alpha1.Finding) {
	return func(f *candorv1alpha1.Finding) {
		f.Status.ExploitedDate, f.Spec.Evidence.Exploited = date, []candorv1alpha1.ExploitedVulnerability{{ID: "CVE-2025-1", DateAdded: date}}
	}
}

func recurs(f *candorv1alpha1.Finding) {
	f.Status.VerificationOutcome = candorv1alpha1.OutcomeRecurred
	f.Status.TimesRecurred++
}

func whollySuppressed(f *candorv1alpha1.Finding) {
	f.Status.Conditions = suppressedCondition(metav1.ConditionTrue, candorv1alpha1.ReasonSuppressed)
}

var gone = withOutcome(candorv1alpha1.OutcomeWorkloadGone)

func closedAs(item history.Item, outcome candorv1alpha1.Outcome) history.Item {
	item.Outcome = outcome
	return item
}

// deliver lets two minutes pass, and returns the announced events and changes, such as "web Created" and "CVE-2026-1 New".
func (l *timeline) deliver() []string {
	var announced []string
	for range 2 {
		l.now = l.now.Add(time.Minute)
		plan := l.target.Plan(l.findings, l.now)
		AddAdvice(plan.Messages, l.target.Updates, l.findings)
		states := plan.States
		l.target.Policy.Status.Sinks[0] = plan.Status
		for _, m := range plan.Messages {
			states = append(states, m.StatesAfterDelivery()...)
			m.Record(&l.target.Policy.Status.Sinks[0])
			if m.Kind == sinkformat.KindAlerts {
				continue
			}
			request, err := m.Request()
			l.Expect(err).NotTo(HaveOccurred())
			l.bodies = append(l.bodies, string(request.Body))
			l.storeUpdates(m.Updates)
			for _, line := range m.News {
				for _, id := range line.IDs {
					announced = append(announced, id.ID+" "+string(line.Change))
				}
			}
			for _, e := range m.Events {
				if !e.IsAboutEntries() && !e.IsInNews {
					announced = append(announced, e.Finding+" "+string(e.Type))
				}
				for _, c := range e.Entries {
					announced = append(announced, c.ID+" "+string(c.Change))
				}
			}
		}
		for _, s := range states {
			l.store(s)
		}
	}
	return announced
}

func (l *timeline) storeUpdates(delivered []sinkformat.Update) {
	for _, update := range delivered {
		i := slices.IndexFunc(l.target.Updates, func(u candorv1alpha1.ImageUpdate) bool { return u.UID == update.UID })
		l.target.Updates[i].Status.NotifiedDigests = map[string]string{StateKey(l.target.Policy, l.target.Sink.Name): DeliveryKey(update)}
	}
}

func (l *timeline) store(s FindingState) {
	status := &l.findings[slices.IndexFunc(l.findings, func(f *candorv1alpha1.Finding) bool { return f.UID == s.UID })].Status
	if status.NotifiedStates == nil {
		status.NotifiedStates = map[string]candorv1alpha1.NotifiedState{}
	}
	status.NotifiedStates[s.Key] = s.State
	l.writes++
}

// runHourly runs a Job with a known image under a new name each hour, and returns all that was announced.
func (l *timeline) runHourly(runs int, change ...func(*candorv1alpha1.Finding)) []string {
	var announced []string
	for range runs {
		f := l.create(fmt.Sprint("run-", len(l.findings)), append(change, inherited, l.withIDs(knownID("CVE-2025-1", "HIGH")))...)
		announced = append(announced, l.deliver()...)
		l.change(f, gone)
		announced = append(announced, l.deliver()...)
		l.now = l.now.Add(time.Hour)
	}
	return announced
}

func TestAKnownImageUnderANewNameIsNoNewsInChat(t *testing.T) {
	for _, format := range []sinkserver.Format{sinkserver.Slack, sinkserver.Teams} {
		l := newTimeline(t, format, aboutSecrets)
		l.Expect(l.runHourly(24)).To(BeEmpty())
		l.Expect(l.bodies).To(BeEmpty())
		l.Expect([]int{l.reads, l.writes}).To(Equal([]int{0, 24}), "each run is recorded once")
	}
}

func TestProgramsReceiveAnInheritedFindingWithAMark(t *testing.T) {
	for _, format := range []sinkserver.Format{sinkserver.Webhook, sinkserver.CloudEvents} {
		l := newTimeline(t, format)
		l.Expect(l.runHourly(1)).To(Equal([]string{"run-0 Created", "run-0 Resolved"}))
		l.Expect(l.bodies).To(HaveEach(ContainSubstring(`"inherited":true`)))
	}
}

func TestARunFromAnotherRegistryDoesNotStandForAnExploit(t *testing.T) {
	l := newTimeline(t, sinkserver.Webhook, withEvents(candorv1alpha1.EventExploited))
	mirrored := func(f *candorv1alpha1.Finding) { f.Spec.Evidence.Artifact.Registry = "mirror.example.com" }
	l.Expect(append(l.runHourly(1), l.runHourly(1, mirrored)...)).To(BeEmpty())
	l.Expect(l.runHourly(2, exploitedOn("2026-03-02"))).To(Equal([]string{"run-2 Exploited"}))
	l.Expect(l.runHourly(2, exploitedOn("2026-03-02"), mirrored)).To(Equal([]string{"run-4 Exploited"}))
}

func TestWhatHappensBetweenTwoRunsIsAnnouncedOnce(t *testing.T) {
	for name, l := range map[string]*timeline{
		"chat":                      newTimeline(t, sinkserver.Slack, aboutSecrets),
		"a webhook without Created": newTimeline(t, sinkserver.Webhook, withEvents(candorv1alpha1.EventOverdue, candorv1alpha1.EventExploited)),
	} {
		l.Expect(l.runHourly(2)).To(BeEmpty(), name)
		l.Expect(l.runHourly(24, pastDue)).To(Equal([]string{"run-2 Overdue"}), name)
		l.Expect(l.runHourly(24, pastDue, exploitedOn("2026-03-02"))).To(Equal([]string{"run-26 Exploited"}), name)
	}

	l := newTimeline(t, sinkserver.Webhook)
	l.runHourly(1)
	l.Expect(l.runHourly(2, pastDue)).To(Equal([]string{"run-1 Created", "run-1 Overdue", "run-1 Resolved", "run-2 Created", "run-2 Resolved"}))
	keys := map[string]bool{}
	for _, body := range l.bodies {
		var message struct{ Key string }
		l.Expect(json.Unmarshal([]byte(body), &message)).To(Succeed())
		keys[message.Key] = true
	}
	l.Expect(keys).To(HaveLen(len(l.bodies)))
}

func TestAnOverdueEventThatARunDidNotDeliverComesWithTheNextRun(t *testing.T) {
	l := newTimeline(t, sinkserver.Slack, aboutSecrets)
	l.runHourly(1)
	l.change(l.create("short", inherited, pastDue, l.withIDs(knownID("CVE-2025-1", "HIGH"))), gone)
	l.Expect(l.deliver()).To(BeEmpty())
	l.Expect(l.runHourly(3, pastDue)).To(Equal([]string{"run-2 Overdue"}))
}

func TestASuppressionThatEndsBetweenTwoRunsIsAnnouncedOnce(t *testing.T) {
	l := newTimeline(t, sinkserver.Slack, aboutSecrets)
	l.Expect(l.runHourly(2, whollySuppressed)).To(BeEmpty())
	l.Expect(l.runHourly(3)).To(Equal([]string{"run-2 SuppressionEnded"}))
}

func TestLaterChangesToAnInheritedFindingReachChat(t *testing.T) {
	l, old := newTimeline(t, sinkserver.Slack, aboutSecrets), knownID("CVE-2025-1", "HIGH")
	f := l.create("green", inherited, l.withIDs(old))
	l.Expect(l.deliver()).To(BeEmpty())
	l.change(f, pastDue)
	l.Expect(l.deliver()).To(Equal([]string{"green Overdue"}))

	l.change(f, gone)
	l.Expect(l.deliver()).To(BeEmpty())
	old.Change, old.ChangeTime = candorv1alpha1.ChangeReturned, l.time()
	l.change(f, recurs, pastDue, l.withIDs(old))
	l.Expect(l.deliver()).To(BeEmpty(), "the sink was not notified of the deletion")

	l.change(f, l.withIDs(l.newID("CVE-2026-2", "CRITICAL"), old))
	l.Expect(l.deliver()).To(Equal([]string{"green Escalated", "CVE-2026-2 New"}))
	l.change(f, withOutcome(candorv1alpha1.OutcomeResolved))
	l.Expect(l.deliver()).To(Equal([]string{"green Resolved"}))
	l.change(f, recurs)
	l.Expect(l.deliver()).To(Equal([]string{"green Recurred"}))
}

func TestOnlyTheNewIDsOfAPartlyInheritedFindingAreNamed(t *testing.T) {
	l := newTimeline(t, sinkserver.Slack, aboutSecrets)
	l.create("web", l.withIDs(knownID("CVE-2025-1", "HIGH"), l.newID("CVE-2026-2", "HIGH")))
	l.Expect(l.deliver()).To(Equal([]string{"web Created", "CVE-2026-2 New"}))
}

func TestADigestDoesNotCountInheritedRuns(t *testing.T) {
	l := newTimeline(t, sinkserver.Slack, aboutSecrets)
	l.runHourly(3)
	l.Expect(l.target.recipientAt(l.now).buildDigest(l.findings, noon.Add(-time.Hour)).Changes).To(BeEmpty())
}

func TestIDsThatBlinkAreNotAnnounced(t *testing.T) {
	for name, isSummarized := range map[string]bool{"announced": false, "only in the summary": true} {
		t.Run(name, func(t *testing.T) {
			l := newTimeline(t, sinkserver.Webhook, withEvents("Created", "Escalated", "Recurred", "Resolved", "Overdue", "NewEntries", "EntriesFixed"))
			if isSummarized {
				l.now = noon.Add(-48 * time.Hour)
			}
			critical, high := l.newID("CVE-2026-1", "CRITICAL"), l.newID("CVE-2026-2", "HIGH")
			f := l.create("web", pastDue, l.withIDs(critical, high))
			l.now = noon
			isQuiet := len(l.deliver()) == 0
			l.Expect(isQuiet).To(Equal(isSummarized))
			for range 2 {
				l.change(f, withOutcome(candorv1alpha1.OutcomeStale), l.withIDs(closedAs(critical, "Stale"), closedAs(high, "Stale")))
				l.Expect(l.deliver()).To(BeEmpty())
				l.change(f, withOutcome(candorv1alpha1.OutcomeStillPresent), pastDue, l.withIDs(critical, high))
				l.Expect(l.deliver()).To(BeEmpty())
			}
		})
	}
}

func TestASuppressedJobThatComesAndGoesIsQuiet(t *testing.T) {
	l := newTimeline(t, sinkserver.Slack, aboutSecrets)
	f := l.create("migrate", l.withIDs(l.newID("CVE-2026-1", "HIGH")))
	l.deliver()
	l.change(f, whollySuppressed)
	l.change(f, gone)
	l.Expect(l.deliver()).To(Equal([]string{"migrate Resolved"}))
	for range 3 {
		l.change(f, recurs)
		l.Expect(l.deliver()).To(BeEmpty())
		l.change(f, gone)
		l.Expect(l.deliver()).To(BeEmpty())
	}
	f.Status.Conditions = suppressedCondition(metav1.ConditionFalse, candorv1alpha1.ReasonSuppressionEnded)
	l.Expect(l.deliver()).To(BeEmpty())
	l.change(f, recurs)
	l.Expect(l.deliver()).To(Equal([]string{"migrate Recurred"}))
}

func TestATerminatingFindingIsStillAnnounced(t *testing.T) {
	l := newTimeline(t, sinkserver.Slack)
	f := l.create("web", l.withIDs(l.newID("CVE-2026-1", "HIGH")))
	f.DeletionTimestamp = new(l.time())
	l.Expect(l.deliver()).To(Equal([]string{"CVE-2026-1 New"}))
	l.Expect(alertsAt(l.target, l.now).alertMessages(l.findings)).To(HaveLen(1))
}

func TestStoredTimesInTheFutureMuteNothing(t *testing.T) {
	future := metav1.NewTime(noon.AddDate(10, 0, 0))
	t.Run("the position in the history", func(t *testing.T) {
		l := newTimeline(t, sinkserver.Slack)
		l.create("web", l.withIDs(l.newID("CVE-2026-1", "HIGH")), withNotifiedState("HIGH/0;entries=2036-03-01T12:00:00Z"))
		l.Expect(l.deliver()).To(Equal([]string{"CVE-2026-1 New"}))
		l.Expect(l.deliver()).To(BeEmpty())
	})
	t.Run("the date of an exploit", func(t *testing.T) {
		l := newTimeline(t, sinkserver.Slack)
		l.create("web", l.withIDs(knownID("CVE-2025-1", "HIGH")), exploitedOn("2026-03-01"), withNotifiedState("HIGH/0//2036-03-01"))
		l.Expect(l.deliver()).To(Equal([]string{"CVE-2025-1 Exploited"}))
		l.Expect(l.deliver()).To(BeEmpty())
	})
	t.Run("the start of the history", func(t *testing.T) {
		l := newTimeline(t, sinkserver.Alertmanager)
		l.create("web", l.withIDs(l.newID("CVE-2026-1", "HIGH"))).Spec.History.StartTime = future
		l.Expect(l.deliver()).To(Equal([]string{"CVE-2026-1 New"}))
	})
	t.Run("the summary for Alertmanager", func(t *testing.T) {
		l := newTimeline(t, sinkserver.Alertmanager, func(p *candorv1alpha1.SignalPolicy) { p.Status.Sinks[0].SummaryTime = future })
		old := l.newID("CVE-2026-1", "HIGH")
		f := l.create("web", l.withIDs(old))
		l.deliver()
		l.change(f, l.withIDs(old, l.newID("CVE-2026-2", "HIGH")))
		l.Expect(l.deliver()).To(Equal([]string{"CVE-2026-2 New"}))
	})
	t.Run("the last exhausted budget", func(t *testing.T) {
		l := newTimeline(t, sinkserver.Slack, func(p *candorv1alpha1.SignalPolicy) {
			p.Status.Sinks[0].BudgetExhaustedTime = future
			p.Status.Conditions = append(p.Status.Conditions, metav1.Condition{
				Type: candorv1alpha1.ConditionBudgetExhausted, Status: metav1.ConditionTrue, LastTransitionTime: timeAgo(time.Minute),
			})
		})
		l.deliver()
		l.Expect(l.bodies).To(HaveExactElements(match.Substrings("LLM budget exhausted")))
	})
}

func TestAnInheritedFindingIsAnnouncedIfChatMissedTheFirstRun(t *testing.T) {
	l := newTimeline(t, sinkserver.Slack, aboutSecrets)
	id := l.newID("CVE-2026-1", "HIGH")
	blue := l.create("blue", l.withIDs(id))
	l.now = l.now.Add(time.Hour) // nothing is delivered
	l.create("green", inherited, l.withIDs(knownID(id.ID, id.Severity)))
	l.change(blue, gone, l.withIDs(closedAs(id, candorv1alpha1.OutcomeWorkloadGone)))
	l.Expect(l.deliver()).To(ConsistOf("blue Resolved", "green Created"))
	l.Expect(l.runHourly(2)).To(BeEmpty())
}

func TestTheFixOfAnInheritedFindingHasNoMark(t *testing.T) {
	l := newTimeline(t, sinkserver.Webhook)
	f := l.create("green", inherited, l.withIDs(knownID("CVE-2025-1", "HIGH")))
	l.deliver()
	l.change(f, withOutcome(candorv1alpha1.OutcomeResolved))
	l.Expect(l.deliver()).To(Equal([]string{"green Resolved"}))
	l.Expect(l.bodies).To(HaveExactElements(ContainSubstring(`"inherited"`), Not(ContainSubstring(`"inherited"`))))
}
