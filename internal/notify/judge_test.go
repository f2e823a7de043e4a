// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
	"github.com/candor-dev/candor/test/support/match"
)

// newChannel returns a chat sink that knows the workloads api and web with the given entries from its summary.
func newChannel(t *testing.T, entries []string, change ...func(*candorv1alpha1.SignalPolicy)) *scanner {
	t.Helper()
	s := newScanner(t, sinkserver.Slack, change...)
	s.summarize("api", entries...)
	s.summarize("web", entries...)
	return s
}

func TestChatReceivesAChangeOnceAndFurtherWorkloadsDaily(t *testing.T) {
	for name, test := range map[string]struct {
		before, after, atOnce, daily string
		// events are the alternatives of which the sink needs one.
		events []candorv1alpha1.EventType
	}{
		"a new ID":      {"CVE-2 HIGH", "CVE-1 HIGH", "CVE-1 New", "CVE-1 Reached", []candorv1alpha1.EventType{"NewEntries"}},
		"a higher rank": {"CVE-1 HIGH", "CVE-1 CRITICAL", "CVE-1 Escalated", "CVE-1 Escalated", []candorv1alpha1.EventType{"NewEntries", "Escalated"}},
		"a fix":         {"CVE-1 HIGH unfixed", "CVE-1 HIGH", "CVE-1 FixAvailable", "CVE-1 FixAvailable", []candorv1alpha1.EventType{"FixAvailable"}},
	} {
		t.Run(name, func(t *testing.T) {
			for _, event := range test.events {
				s := newChannel(t, []string{backlog, test.before}, withEvents(event))
				s.scan("api", backlog, test.after)
				s.Expect(s.deliver()).To(Equal([]string{test.atOnce}), string(event))
				s.scan("web", backlog, test.after)
				s.Expect(s.deliverAfter(time.Hour)).To(BeEmpty())
				s.Expect(s.deliverAfter(day)).To(Equal([]string{test.daily}))
				s.Expect(s.lastText()).To(And(match.Substrings("Daily changes", "Deployment/web"), Not(ContainSubstring("Deployment/api"))))
				s.Expect(s.deliverAfter(day)).To(BeEmpty())
			}
			s := newChannel(t, []string{backlog, test.before}, withEvents("Created", "Overdue"))
			s.scan("api", backlog, test.after)
			s.Expect(s.deliverAfter(day)).To(BeEmpty(), "the sink receives other events")
		})
	}
}

func TestChatReceivesAFixAtOnceOnlyInTheLastWorkload(t *testing.T) {
	for _, event := range []candorv1alpha1.EventType{"Resolved", "EntriesFixed"} {
		s := newChannel(t, []string{backlog, "CVE-1 HIGH"}, withEvents(event))
		s.release("api", backlog)
		s.Expect(s.deliver()).To(BeEmpty())
		s.Expect(s.deliverAfter(day)).To(Equal([]string{"CVE-1 FixedInSome"}))
		s.release("web", backlog)
		s.Expect(s.deliver()).To(Equal([]string{"CVE-1 Fixed"}))
		s.Expect(s.deliverAfter(day)).To(BeEmpty())
	}
}

func TestAFixInAFindingWhoseStatusIsBehindIsAnnouncedOnce(t *testing.T) {
	s := newChannel(t, []string{backlog, "CVE-1 HIGH"})
	s.release("api", backlog)
	s.release("web", backlog)
	s.finding("web").Status.Fingerprint = "outdated"
	s.Expect(s.deliver()).To(BeEmpty())
	s.Expect(s.deliverAfter(0)).To(Equal([]string{"CVE-1 Fixed"}))
}

func TestAnIDThatWasGoneEverywhereIsNewAfterSevenDays(t *testing.T) {
	for pause, want := range map[time.Duration][]string{6 * day: {"CVE-1 Returned"}, 8 * day: {"CVE-1 New"}} {
		s := newChannel(t, []string{"CVE-1 HIGH"})
		s.release("api")
		s.remove("web")
		s.Expect(s.deliver()).To(Equal([]string{"CVE-1 Fixed"}))
		s.Expect(s.deliverAfter(pause)).To(Equal([]string{"CVE-1 Deleted"}))
		s.scan("shop", "CVE-1 HIGH")
		s.Expect(s.deliver()).To(Equal(want), pause.String())
	}
}

func TestAnIDThatWasFixedBeforeTheSinkHadItsFindingIsNew(t *testing.T) {
	for _, returnsIn := range []string{"web", "shop"} {
		for name, fixed := range map[string]time.Time{"before the summary": noon.Add(-day), "under another owner": noon} {
			s := newScanner(t, sinkserver.Slack, forOwners("blue"))
			f := s.summarize("web", backlog, "CVE-1 HIGH")
			ownedBy("blue")(f)
			s.now = fixed
			s.release("web", backlog)
			if s.now = noon.Add(time.Minute); fixed.Equal(noon) {
				ownedBy("red")(f)
				reassign(f, "blue", s.now)
				s.Expect(s.deliver()).To(Equal([]string{"CVE-0 New"}))
			}
			ownedBy("blue")(s.scan(returnsIn, backlog, "CVE-1 HIGH"))
			s.Expect(s.deliver()).To(Equal([]string{"CVE-1 New"}), "%s, in %s", name, returnsIn)
		}
	}
}

func TestAnExploitIsNotKnownFromAWorkloadThatWasFixedAtThatMoment(t *testing.T) {
	s := newChannel(t, []string{backlog, "CVE-1 HIGH"})
	s.release("api", backlog)
	s.histories["api"].Closed[0].Exploited = true // the report controller adds this from the current catalog
	s.Expect(s.deliver()).To(BeEmpty())
	s.scan("web", backlog, "CVE-1 HIGH exploited")
	s.Expect(s.deliver()).To(Equal([]string{"CVE-1 Exploited"}))
}

func TestAHookJobIsAnnouncedOnce(t *testing.T) {
	s := newScanner(t, sinkserver.Slack)
	s.scan("migrate", "CVE-1 CRITICAL")
	s.remove("migrate")
	s.Expect(s.deliver()).To(Equal([]string{"CVE-1 New"}))
	s.Expect(s.lastText()).To(ContainSubstring("since deleted"))
	for range 3 {
		s.scan("migrate", "CVE-1 CRITICAL")
		s.Expect(s.deliver()).To(BeEmpty())
		s.remove("migrate")
		s.Expect(s.deliverAfter(time.Hour)).To(BeEmpty())
	}
	s.Expect(s.deliverAfter(day)).To(BeEmpty())
}

func withDeadlines(p *candorv1alpha1.SignalPolicy) {
	p.Spec.Deadlines = &candorv1alpha1.Deadlines{CriticalDays: 7, HighDays: 30}
}

func TestADeadlineIsAnnouncedForTheFirstWorkloadAndDailyForTheOthers(t *testing.T) {
	s := newScanner(t, sinkserver.Slack, withDeadlines)
	s.summarize("api", "CVE-1 CRITICAL") // due soon after 86.4 hours, and overdue after 120
	s.now = noon.Add(-42 * time.Hour)
	s.scan("web", "CVE-1 CRITICAL")
	s.now = noon
	var announced []string
	for range 7 * 24 {
		if news := s.deliverAfter(58 * time.Minute); len(news) > 0 {
			title, _, _ := strings.Cut(s.lastText(), "\n")
			announced = append(announced, fmt.Sprint(title, news, strings.Contains(s.lastText(), "Deployment/web")))
		}
	}
	s.Expect(announced).To(Equal([]string{
		"prod: CVE-1 (CRITICAL) due soon in team-a[CVE-1 DueSoon] false",
		"prod: Daily changes in team-a: CVE-1 (CRITICAL) due soon[CVE-1 DueSoon] true",
		"prod: CVE-1 (CRITICAL) overdue in team-a[CVE-1 Overdue] false",
		"prod: Daily changes in team-a: CVE-1 (CRITICAL) overdue[CVE-1 Overdue] true",
	}))
}

func TestASecondIDInAnOverdueFindingHasItsOwnDeadline(t *testing.T) {
	s := newScanner(t, sinkserver.Slack, withDeadlines, withEvents("Overdue"))
	s.summarize("web", "CVE-1 CRITICAL", "CVE-2 HIGH")
	s.Expect(s.deliverAfter(6 * day)).To(Equal([]string{"CVE-1 Overdue"}))
	s.Expect(s.lastText()).To(ContainSubstring("Was due 2026-03-06."))
	s.now = noon.Add(27*day + time.Hour)
	_, wait := messagesAndWait(s.target.Plan(s.findings, s.now))
	s.Expect(wait).To(Equal(23*time.Hour + s.target.GroupingDelay))
	s.restart()
	s.Expect(s.deliverAfter(wait)).To(Equal([]string{"CVE-2 Overdue"}))
	s.restart()
	s.Expect(s.deliverAfter(day)).To(BeEmpty())
}

func TestTheDeadlineOfJobsThatComeAndGoIsAnnouncedOnce(t *testing.T) {
	for name, jobName := range map[string]func(int) string{
		"a new name for each run": func(run int) string { return fmt.Sprint("run-", run) },
		"a hook":                  func(int) string { return "migrate" },
	} {
		s := newScanner(t, sinkserver.Slack, withDeadlines, withEvents("Created", "DueSoon", "Overdue"))
		var announced []string
		for run := range 20 {
			s.scan(jobName(run), "CVE-1 CRITICAL")
			announced = append(announced, s.deliver()...)
			s.remove(jobName(run))
			announced = append(announced, s.deliver()...)
			s.now = s.now.Add(11 * time.Hour)
			s.target.Policy.Status.Sinks[0].LastDigestTime = s.time() // no daily message
		}
		s.Expect(announced).To(Equal([]string{"CVE-1 New", "CVE-1 DueSoon", "CVE-1 Overdue"}), name)
	}
}

func TestTheDigestHasTheDailyChanges(t *testing.T) {
	s := newChannel(t, []string{"CVE-1 HIGH"})
	s.target.DigestInterval = day
	s.scan("shop", "CVE-1 HIGH")
	s.remove("api")
	s.Expect(s.deliver()).To(BeEmpty())
	isNotified, _ := s.target.DescribeDelivery(s.finding("shop"), noon)
	s.Expect(isNotified).To(BeFalse())
	writes := s.writes
	s.Expect(s.deliverAfter(day)).To(Equal([]string{"CVE-1 Reached", "CVE-1 Deleted"}))
	s.Expect(s.bodies).To(HaveExactElements(match.Substrings("Digest for team-a", "2 occurrences in 2 containers", "was also found in 1 workload", "Deployment/api")))
	s.Expect(s.writes).To(Equal(writes), "the daily message writes no Finding")
	s.Expect(s.deliverAfter(day)).To(BeEmpty())
	s.Expect(s.bodies).To(HaveLen(1), "a day without changes has no digest")
}

func TestASecondRunAndARestartSendAndWriteNothing(t *testing.T) {
	s := newChannel(t, []string{backlog})
	s.summarize("shop", backlog)
	cost := func(step func()) []int {
		reads, writes := s.reads, s.writes
		step()
		s.deliver()
		return []int{len(s.bodies), s.reads - reads, s.writes - writes}
	}
	s.Expect(cost(func() { s.scan("api", backlog, "CVE-1 HIGH") })).To(Equal([]int{1, 3, 1}), "the first message reads each Finding once")
	s.Expect(cost(func() {})).To(Equal([]int{1, 0, 0}))
	s.Expect(cost(func() { s.scan("web", backlog, "CVE-1 HIGH") })).To(Equal([]int{1, 1, 1}))
	s.Expect(cost(func() { s.scan("web", backlog, "CVE-1 HIGH") })).To(Equal([]int{1, 0, 0}), "an unchanged rescan")
	s.Expect(cost(s.restart)).To(Equal([]int{1, 0, 0}))
	s.Expect(cost(func() { s.scan("shop", backlog, "CVE-1 HIGH") })).To(Equal([]int{1, 3, 1}))
}

func TestAFindingWhoseReportsCannotBeReadDelaysNoOtherFinding(t *testing.T) {
	s := newChannel(t, []string{backlog})
	read := s.target.Read
	s.target.Read = func(f *candorv1alpha1.Finding) (Details, bool) {
		details, _ := read(f)
		return details, f.Name != "web"
	}
	s.scan("api", backlog, "CVE-1 HIGH")
	s.scan("web", backlog, "CVE-2 HIGH")
	s.Expect(s.deliver()).To(Equal([]string{"CVE-1 New"}))
	s.target.Read = read
	s.Expect(s.deliver()).To(Equal([]string{"CVE-2 New"}))
}

func TestNoNewsIsJudgedWhileAFindingCannotBeRead(t *testing.T) {
	s := newChannel(t, []string{backlog})
	read := s.target.ReadFinding
	s.target.ReadFinding = func(f *candorv1alpha1.Finding) (*candorv1alpha1.Finding, bool) {
		whole, _ := read(f)
		return whole, f.Name == "shop"
	}
	s.scan("shop", backlog, "CVE-1 HIGH")
	s.Expect(s.deliver()).To(BeEmpty())
	s.target.ReadFinding = read
	s.Expect(s.deliver()).To(Equal([]string{"CVE-1 New"}))
}

func TestAMessageHasOneLineForEachPackageAndTheMostUrgentFirst(t *testing.T) {
	s := newChannel(t, []string{"CVE-2025-1 HIGH curl unfixed", "CVE-2025-2 HIGH xz"}, withDeadlines)
	s.finding("web").Spec.Evidence.Artifact = s.finding("api").Spec.Evidence.Artifact
	s.finding("api").Spec.Source.Container = "app"
	entries := []string{"CVE-2025-1 HIGH curl", "CVE-2025-2 HIGH xz exploited", "CVE-2026-1 HIGH libssl3", "CVE-2026-1 HIGH openssl"}
	for i := range 25 {
		entries = append(entries, fmt.Sprintf("CVE-2026-1%02d HIGH linux-libc-dev unfixed", i))
	}
	s.scan("api", entries...)
	s.scan("shop", "CVE-2026-1 HIGH libssl3")
	s.deliver()
	s.Expect(s.lastText()).To(Equal(`prod: CVE-2025-2 (HIGH) now exploited; 26 vulnerabilities (HIGH) new; CVE-2025-1 (HIGH) now fixable in team-a

HIGH xz: CVE-2025-2 now has known exploits, and affects 2 workloads. Fix available: 1.3.1. Due 2026-03-29.
Deployment/api (container app, image shop/api:1.0), Deployment/web (image shop/api:1.0)

HIGH libssl3 and 1 more package: CVE-2026-1 is new in 2 workloads. Fix available: 1.3.1. Due 2026-03-31. 1 more container with the same image awaits a rescan.
Deployment/api (container app, image shop/api:1.0), Deployment/shop (image shop/shop:1.0)

HIGH curl: CVE-2025-1 can now be fixed in 1 workload. Fix available: 1.3.1. Due 2026-03-29.
Deployment/api (container app, image shop/api:1.0)

HIGH linux-libc-dev: CVE-2026-124, CVE-2026-123, CVE-2026-122 and 22 more are new in the same workload. No fix yet. Due 2026-03-31. 1 more container with the same image awaits a rescan.

Next step: To see how to remove CVE-2025-2, run kubectl candor fix api -n team-a`))
}

func TestSplitGivesEachHalfTheLinesAboutItsWorkloads(t *testing.T) {
	s := newChannel(t, []string{backlog})
	s.scan("api", backlog, "CVE-1 HIGH", "CVE-2 HIGH xz")
	s.scan("web", backlog, "CVE-1 HIGH")
	messages := s.target.Plan(s.findings, s.now.Add(time.Minute)).Messages
	halves := messages[0].Split()
	s.Expect(halves).To(HaveLen(2))
	s.Expect(bodies.ChatText(halves[0].Message)).To(And(match.Substrings("CVE-1", "CVE-2", "Deployment/api"), Not(ContainSubstring("Deployment/web"))))
	s.Expect(bodies.ChatText(halves[1].Message)).To(And(match.Substrings("CVE-1", "Deployment/web"), Not(MatchRegexp("CVE-2|Deployment/api"))))
	s.Expect(halves[1].StatesAfterDelivery()).To(HaveExactElements(HaveField("Name", "web")))
}

func TestChatAcceptsTheLongestLinesAndInterpretsNoThirdPartyText(t *testing.T) {
	server := sinkserver.Start(sinkserver.Options{})
	defer server.Close()
	for _, format := range []sinkserver.Format{sinkserver.Slack, sinkserver.Teams} {
		for _, hostile := range []string{strings.Join(bodies.HostileTexts, ""), "&", `"`, "😀"} {
			s := newScanner(t, format, withDeadlines)
			s.target.Page = page
			long := func(prefix ...any) string { return fmt.Sprint(prefix...) + strings.Repeat(hostile, 1+300/len(hostile)) }
			for i := range 48 { // each of 12 packages has 4 IDs and 4 workloads
				var entries []findings.Entry
				for id := range 4 {
					entries = append(entries, findings.Entry{ID: long(i/4, "-", id), Rank: findings.High, Package: long(i / 4), Fixed: long()})
				}
				f := s.finding(fmt.Sprint("f", i))
				f.Spec.Source.Kind, f.Spec.Source.Name, f.Spec.Source.Container = long(), long(i), long(i, "c")
				f.Spec.Evidence.Artifact.Repository = long(i)
				ownedBy(long(i))(f)
				reassign(f, "blue", s.now)
				s.apply(f.Name, candorv1alpha1.OutcomeStale, entries)
			}
			messages := s.target.Plan(s.findings, s.now.Add(time.Minute)).Messages
			s.Expect(bodies.Post(t, server, format, messages)).To(BeEmpty())
			s.Expect(bodies.ChatText(messages[0].Message)).To(MatchRegexp(`(?s)are new in 4 workloads.*\d+ more changes in \d+ workloads`))
			text := strings.ReplaceAll(bodies.Slack(messages[0].Message).Text, "<"+page, "")
			s.Expect(text).NotTo(Or(ContainSubstring("<"), MatchRegexp(`(^|[^\pL\pN])@`)))
		}
	}
}
