// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/deadline"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/findings/verify"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
	"github.com/candor-dev/candor/test/support/scans"
)

const day = 24 * time.Hour

// scanner is a timeline whose Findings follow from scans. The sink sees them without their IDs, as in the manager's cache.
type scanner struct {
	*timeline
	// others holds the other policies that govern the Findings.
	others []candorv1alpha1.SignalPolicy
	// histories and reported hold what the cache omits, by the Finding's name.
	histories map[string]*candorv1alpha1.History
	reported  map[string][]findings.Entry
}

func newScanner(t *testing.T, format sinkserver.Format, change ...func(*candorv1alpha1.SignalPolicy)) *scanner {
	t.Helper()
	s := &scanner{timeline: newTimeline(t, format, change...), histories: map[string]*candorv1alpha1.History{}, reported: map[string][]findings.Entry{}}
	s.restart()
	s.target.Policies.Namespaced = []candorv1alpha1.SignalPolicy{*s.target.Policy}
	s.target.ReadFinding = func(f *candorv1alpha1.Finding) (*candorv1alpha1.Finding, bool) {
		s.reads++
		whole := *f
		whole.Spec.History = s.histories[f.Name]
		return &whole, true
	}
	s.target.Read = func(f *candorv1alpha1.Finding) (Details, bool) {
		whole, isRead := s.target.ReadFinding(f)
		return Details{whole, s.reported[f.Name]}, isRead
	}
	return s
}

// forChatAndPrograms runs a test for one sink of each kind.
func forChatAndPrograms(t *testing.T, test func(s *scanner), change ...func(*candorv1alpha1.SignalPolicy)) {
	t.Helper()
	for _, format := range []sinkserver.Format{sinkserver.Slack, sinkserver.Webhook} {
		t.Run(string(format), func(t *testing.T) { test(newScanner(t, format, change...)) })
	}
}

func (s *scanner) restart() { s.target.News = &NewsMemory{} }

// parseEntries reads entries of the form "ID SEVERITY [PACKAGE] [unfixed] [exploited] [check]".
func parseEntries(texts []string) (entries []findings.Entry) {
	for _, text := range texts {
		words := strings.Fields(text)
		entry := findings.Entry{ID: words[0], Rank: findings.RankOf(words[1]), Package: "zlib", Installed: "1.3.0", Fixed: "1.3.1"}
		for _, word := range words[2:] {
			switch word {
			case "unfixed":
				entry.Fixed = ""
			case "check":
				entry = findings.Entry{ID: entry.ID, Rank: entry.Rank, Title: "Title of " + entry.ID, Message: "password=hunter2"}
			case "exploited":
				entry.Exploit = &candorv1alpha1.ExploitedVulnerability{ID: entry.ID, DateAdded: "2026-03-01"}
			default:
				entry.Package = word
			}
		}
		entries = append(entries, entry)
	}
	return entries
}

// scan scans a workload's unchanged image.
func (s *scanner) scan(name string, entries ...string) *candorv1alpha1.Finding {
	return s.apply(name, candorv1alpha1.OutcomeStale, parseEntries(entries))
}

// moveToCleanImage ends a Finding with an unconfirmed removal.
func (s *scanner) moveToCleanImage(name string) {
	f := s.apply(name, candorv1alpha1.OutcomeStale, nil)
	f.Spec.Tracking.UnconfirmedRemoval = true
	s.change(f, withOutcome(candorv1alpha1.OutcomeResolved))
}

// moveToMinimalImage scans an image that has only the given libraries, so that the removal of the other IDs is unconfirmed.
func (s *scanner) moveToMinimalImage(name string, libraries ...string) {
	f := s.scan(name, libraries...)
	s.histories[name].Closed[0].Unconfirmed = true
	f.Spec.Tracking.UnconfirmedRemoval = true
}

// release scans a new image.
func (s *scanner) release(name string, entries ...string) {
	s.apply(name, candorv1alpha1.OutcomeResolved, parseEntries(entries))
}

func (s *scanner) remove(name string) { s.apply(name, candorv1alpha1.OutcomeWorkloadGone, nil) }

func (s *scanner) finding(name string) *candorv1alpha1.Finding {
	if i := slices.IndexFunc(s.findings, func(f *candorv1alpha1.Finding) bool { return f.Name == name }); i >= 0 {
		return s.findings[i]
	}
	f := newFinding(name, "")
	f.Spec.Source.Provider = s.target.Policy.Spec.Providers[0]
	f.Spec.Source.Name, f.Spec.Source.Container, f.Status = name, name, candorv1alpha1.FindingStatus{FirstSeenTime: s.time()}
	f.Spec.Evidence = &candorv1alpha1.Evidence{Artifact: candorv1alpha1.Artifact{Repository: "shop/" + name, Tag: "1.0", Digest: "sha256:" + name}}
	s.findings = append(s.findings, f)
	return f
}

// apply changes a Finding as the report and finding controllers do. The missing IDs get the given outcome. A new Finding inherits from
// the others if its name begins with "run".
func (s *scanner) apply(name string, missing candorv1alpha1.Outcome, entries []findings.Entry) *candorv1alpha1.Finding {
	f := s.finding(name)
	filter, _ := policy.FilterFor(append(slices.Clone(s.others), *s.target.Policy), f.Spec.Source.Provider)
	selected := filter.Select(entries)
	scan := history.Scan{
		Entries: selected.Entries, Unsuppressed: selected.Entries, Filter: filter, PreviousFilter: &filter, HasVersions: true,
		IsUnchanged:       func(string) bool { return missing == candorv1alpha1.OutcomeStale },
		PreviousExploited: f.Spec.Evidence.Exploited, Close: scans.CloseAs(missing), WasRemoved: f.Spec.Tracking.UnconfirmedRemoval,
	}
	f.Spec.Tracking.UnconfirmedRemoval = false
	if missing == candorv1alpha1.OutcomeResolved || s.histories[name] == nil {
		scan.DeployedTime = func() time.Time { return s.now }
	}
	for _, e := range selected.Entries {
		if e.Exploit != nil {
			scan.Exploited = append(scan.Exploited, *e.Exploit)
		}
	}
	for _, other := range slices.Sorted(maps.Keys(s.histories)) {
		if strings.HasPrefix(name, "run") && other != name && s.isNewOrDeleted(f) {
			scan.Inherited = slices.Concat(scan.Inherited, history.OpenEntries(s.histories[other]), history.ClosedEntries(s.histories[other]))
		}
	}
	s.setHistory(f, history.Update(s.histories[name], scan, s.now).History)
	s.reported[name] = entries
	s.change(f, func(f *candorv1alpha1.Finding) {
		observed := missing
		if len(selected.Entries) > 0 {
			observed, f.Status.Severity, f.Spec.Evidence.Exploited = candorv1alpha1.OutcomeStillPresent, selected.MaxRank.Severity(), scan.Exploited
		}
		if len(scan.Exploited) > 0 {
			f.Status.ExploitedDate = scan.Exploited[0].DateAdded
		}
		next := verify.Next(verify.State{Outcome: f.Status.VerificationOutcome, Previous: f.Status.PreviousOutcome, TimesRecurred: f.Status.TimesRecurred}, observed)
		f.Status.VerificationOutcome, f.Status.PreviousOutcome, f.Status.TimesRecurred = next.Outcome, next.Previous, next.TimesRecurred
	}, s.withDeadline)
	return f
}

func (s *scanner) isNewOrDeleted(f *candorv1alpha1.Finding) bool {
	return s.histories[f.Name] == nil || f.Spec.Observed == candorv1alpha1.OutcomeWorkloadGone
}

func (s *scanner) setHistory(f *candorv1alpha1.Finding, h *candorv1alpha1.History) {
	s.histories[f.Name], f.Spec.History = h, new(*h)
	f.Spec.History.Open, f.Spec.History.Closed = nil, nil
}

func (s *scanner) withDeadline(f *candorv1alpha1.Finding) {
	period := deadline.PeriodFor(s.target.Policies.Namespaced, f, s.now)
	f.Status.DueTime = metav1.NewTime(period.Due)
	c := metav1.Condition{Type: candorv1alpha1.ConditionOverdue, Status: metav1.ConditionFalse, Reason: candorv1alpha1.ReasonOnTime}
	switch stageAt(period, s.now) {
	case dueSoon:
		c.Reason = candorv1alpha1.ReasonDueSoon
	case overdue:
		c.Status, c.Reason = metav1.ConditionTrue, candorv1alpha1.ReasonOverdue
	case onTime:
	}
	meta.SetStatusCondition(&f.Status.Conditions, c)
}

// deliverAfter lets time pass, and returns what is announced then.
func (s *scanner) deliverAfter(d time.Duration) []string {
	s.now = s.now.Add(d)
	for _, f := range s.findings {
		s.change(f, s.withDeadline)
	}
	return s.deliver()
}

// lastText returns the latest Slack message without its markup.
func (s *scanner) lastText() string {
	return sinkserver.WithoutMarkup(bodies.Parse[bodies.SlackMessage]([]byte(s.bodies[len(s.bodies)-1])).Text)
}

// expect delivers the messages, and compares them with the changes that a chat sink or a program should receive.
func (s *scanner) expect(chat, program string) {
	want := program
	if s.target.Sink.Type == candorv1alpha1.SinkSlack {
		want = chat
	}
	s.ExpectWithOffset(1, strings.Join(s.deliver(), ", ")).To(Equal(want))
}
