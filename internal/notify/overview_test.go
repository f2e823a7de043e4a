// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/bodies"
)

// fakeScanner has containers in the namespace team-a.
type fakeScanner struct {
	own, all coverage.Scans
	causes   []coverage.Cause
	// since is the Since of all containers.
	since time.Time
	lists int
}

func (*fakeScanner) IsStarting() bool { return false }

func (f *fakeScanner) CountReports() (own, all coverage.Scans) { return f.own, cmp.Or(f.all, f.own) }

func (f *fakeScanner) Containers() (containers []coverage.Container, isListed bool) {
	f.lists++
	for _, cause := range f.causes {
		containers = append(containers, coverage.Container{Namespace: "team-a", Cause: cause, Since: f.since})
	}
	return containers, f.causes != nil
}

func reportsBetween(oldest, newest time.Duration) coverage.Scans {
	return coverage.Scans{Current: 1, Earliest: noon.Add(-oldest), Latest: noon.Add(-newest)}
}

func waitingFor(d time.Duration) func(*candorv1alpha1.SignalPolicy) {
	return func(p *candorv1alpha1.SignalPolicy) {
		p.Status.Sinks[0] = sinkStatus("hook", metav1.ConditionUnknown, candorv1alpha1.ReasonSummaryPending, "")
		p.Status.Sinks[0].Conditions[0].LastTransitionTime = timeAgo(d)
		p.Status.Sinks[0].GreetingTime = timeAgo(d)
	}
}

// withPullRequest returns an announced proposal for f's image.
func withPullRequest(f *candorv1alpha1.Finding, number int) candorv1alpha1.ImageUpdate {
	u := newProposal(f.Name, noon)
	u.Namespace, u.Spec.Image, u.Spec.Containers = f.Namespace, f.Spec.Evidence.Artifact, []candorv1alpha1.AffectedContainer{{Finding: f.Name}}
	u.Status.NotifiedDigests = map[string]string{"default/hook": u.Status.Proposal.Digest}
	u.Status.Proposal.Removed.Top = []candorv1alpha1.Vulnerability{{ID: "CVE-3"}}
	url := fmt.Sprint("https://git.example.com/pulls/", number)
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{
		State: candorv1alpha1.PullRequestOpen, Digest: u.Status.Proposal.Digest, URL: url,
		Judgments: []candorv1alpha1.PullRequestJudgment{{URL: url, Version: u.Status.Proposal.Tag, Objection: candorv1alpha1.ObjectionNone}},
	}
	return u
}

func TestTheFirstSummaryIsAPlan(t *testing.T) {
	s := newScanner(t, sinkserver.Slack, waitingFor(0), func(p *candorv1alpha1.SignalPolicy) { p.Spec.Providers = []string{"trivy", "trivy/config"} })
	s.target.Scanner = &fakeScanner{own: reportsBetween(day, time.Hour), causes: []coverage.Cause{"", "", coverage.NeverScanned}}
	s.summarize("legacy", "CVE-1 CRITICAL unfixed")
	s.summarize("cache", "CVE-2 HIGH")
	s.target.setUpdates(withPullRequest(s.summarize("search", "CVE-3 HIGH exploited"), 7))
	for _, name := range []string{"web", "api"} {
		f := s.summarize(name, "CVE-2 HIGH", "CVE-4 CRITICAL", "CVE-5 CRITICAL")
		f.Spec.Evidence.Artifact.Repository = "shop/base"
		f.Spec.UpgradePlan = &candorv1alpha1.UpgradePlan{TotalSteps: 2, Steps: []candorv1alpha1.UpgradeStep{{Packages: []string{"zlib"}, TargetVersion: "1.3.1", Vulnerabilities: 3}}}
		s.finding(name + "-config").Spec.Source.Provider = "trivy/config"
		s.summarize(name+"-config", "KSV017 CRITICAL check")
	}
	parts := s.target.Plan(s.findings, s.now).Messages[0].Split()
	s.Expect(bodies.ChatText(parts[0].Message)).To(And(ContainSubstring("5 open"), Not(ContainSubstring("Merge"))))
	s.Expect(bodies.ChatText(parts[1].Message)).To(HavePrefix("Next steps"))
	steps := parts[1].Split()
	s.Expect(bodies.ChatText(steps[0].Message)).To(And(ContainSubstring("\n1. shop/search"), Not(ContainSubstring("\n2. "))))
	s.Expect(bodies.ChatText(steps[1].Split()[1].Message)).To(HavePrefix("Next steps\n3. KSV017"))
	s.Expect(s.reads).To(Equal(5+maxSteps), "Findings with the same IDs need one request")

	s.Expect(s.deliver()).To(BeEmpty())
	s.Expect(s.lastText()).To(Equal(`prod: Findings in team-a: 5 open vulnerabilities (3 CRITICAL, 1 exploited)

Vulnerabilities: 5 open (1 exploited, 3 critical, 4 with a fix), with 9 occurrences in 5 containers.
Failed checks: 1 open (1 critical), with 2 occurrences in 2 resources.
Exploited: CVE-3 in 1 workload: Deployment/search
Scanned: 2 of 3 containers. Most common cause: ` + coverage.NeverScanned.Describe() + ` See kubectl candor coverage -n team-a.

Next steps
1. shop/search:1.0 in 1 container has HIGH CVE-3 (known exploits).
search 1.0 → 1.27.5 removes 31 vulnerabilities, 2 of them exploited, and adds none.
Merge https://git.example.com/pulls/7.

2. shop/base:1.0 in 2 containers has CRITICAL CVE-5, CVE-4.
Update or rebuild the image. That can remove 3 of its vulnerabilities.
Details: kubectl candor fix api -n team-a

3. KSV017 (Title of KSV017) is CRITICAL and fails in 2 resources.
Details: kubectl candor fix api-config -n team-a

For the rest, run kubectl candor top -n team-a.
From now on, you will be notified of changes.`))
}

func TestImagesWithOneCauseAreOneStep(t *testing.T) {
	s := newScanner(t, sinkserver.Slack, waitingFor(0))
	for i := range 10 {
		s.summarize(fmt.Sprint("service-", i), "CVE-1 CRITICAL", fmt.Sprint("CVE-2", i, " HIGH"))
	}
	s.summarize("cache", "CVE-3 HIGH")
	s.deliver()
	s.Expect(s.lastText()).To(ContainSubstring(`Next steps
1. shop/service-0:1.0, one of 10 images in 10 containers, has CRITICAL CVE-1.
Update or rebuild the 10 images, which all have CVE-1. To list all that have it, run kubectl candor cve CVE-1 -n team-a
Details: kubectl candor fix service-0 -n team-a

2. shop/cache:1.0 in 1 container has HIGH CVE-3.`))
}

func TestAPlanPromisesNoFixAfterTheEndOfLife(t *testing.T) {
	s := newScanner(t, sinkserver.Slack, waitingFor(0))
	s.summarize("legacy", "CVE-1 CRITICAL exploited unfixed").Spec.UpgradePlan = &candorv1alpha1.UpgradePlan{EndOfLifeOS: "debian 10.13"}
	s.deliver()
	s.Expect(s.lastText()).To(And(ContainSubstring("move to a supported release"), Not(ContainSubstring("no fix yet"))))
}

func TestASummaryReportsNoExploitsOnlyWithExploitData(t *testing.T) {
	for hasData, want := range map[bool]string{true: "Exploited: none of these.", false: "Exploited: unknown, because"} {
		s := newChannel(t, []string{backlog}, waitingFor(0))
		s.target.HasExploitData = hasData
		s.deliver()
		s.Expect(s.lastText()).To(And(ContainSubstring(want), Not(ContainSubstring("0 exploited"))))
	}
}

func TestOnlyChatWaitsForASlowFirstScan(t *testing.T) {
	const minute = time.Minute
	unscanned, scanned := []coverage.Cause{"", coverage.NeverScanned}, []coverage.Cause{"", coverage.Injected}
	for name, test := range map[string]struct {
		scanner fakeScanner
		waited  time.Duration
		waits   bool
	}{
		"no report yet":               {fakeScanner{causes: unscanned}, 10 * minute, true},
		"no report at all":            {fakeScanner{causes: unscanned}, maxFirstReport, false},
		"no container":                {fakeScanner{causes: []coverage.Cause{}}, 0, false},
		"a scan takes two minutes":    {fakeScanner{own: reportsBetween(time.Hour, 2*minute), causes: unscanned}, time.Hour, true},
		"the last scan is just in":    {fakeScanner{own: reportsBetween(time.Hour, time.Second), causes: scanned}, time.Hour, true},
		"all is scanned":              {fakeScanner{own: reportsBetween(time.Hour, minute), causes: scanned}, time.Hour, false},
		"the rest is never scanned":   {fakeScanner{own: reportsBetween(time.Hour, maxScanPause), causes: unscanned}, time.Hour, false},
		"the first pass never ends":   {fakeScanner{own: reportsBetween(time.Hour, minute), causes: unscanned}, maxFirstScan, false},
		"ordinary rescans":            {fakeScanner{own: reportsBetween(day, minute), causes: unscanned}, 0, false},
		"other namespaces come first": {fakeScanner{all: reportsBetween(time.Hour, minute), causes: unscanned}, time.Hour, true},
	} {
		t.Run(name, func(t *testing.T) {
			forChatAndPrograms(t, func(s *scanner) {
				s.summarize("web", backlog)
				s.target.Scanner = &test.scanner
				plan := s.target.Plan(s.findings, noon)
				isWaiting := len(plan.Messages) == 0
				s.Expect(isWaiting).To(Equal(test.waits && s.target.Sink.Type == candorv1alpha1.SinkSlack))
				s.Expect(plan.Wait).To(BeNumerically("<=", minute))
			}, waitingFor(test.waited))
		})
	}
}

func TestTheDigestShowsProgressAndPullRequests(t *testing.T) {
	s := newChannel(t, []string{backlog, "CVE-1 HIGH", "CVE-2 HIGH"})
	scans := &fakeScanner{own: reportsBetween(day, 0), causes: []coverage.Cause{"", ""}}
	s.target.DigestInterval, s.target.Scanner = day, scans
	outdated := withPullRequest(s.finding("web"), 8)
	outdated.UID, outdated.Status.PullRequest.Caveat = "outdated", "Outdated"
	s.target.setUpdates(outdated, withPullRequest(s.finding("api"), 7), withPullRequest(s.finding("web"), 7))
	s.release("api", backlog)
	s.release("web", backlog, "CVE-3 HIGH unfixed")
	s.scan("build", backlog)
	s.remove("build")
	s.deliver()
	s.Expect(scans.lists).To(BeZero())
	s.deliverAfter(23 * time.Hour)
	s.Expect(s.lastText()).To(Equal(`prod: Digest for team-a: 2 open vulnerabilities (1 CRITICAL)

Last 24 hours: 4 occurrences of 2 vulnerabilities fixed, 1 occurrence of 1 vulnerability added, 1 short-lived workload ended.
Vulnerabilities: 2 open (1 critical, 1 with a fix), with 3 occurrences in 2 containers.
Scanned: 2 of 2 containers.
Pull requests: 1 ready to merge, 1 needs a person. See kubectl candor updates -n team-a.

Next steps
1. shop/api:1.0, one of 2 images in 2 containers, has CRITICAL CVE-0.
The update to 1.27.5 may leave CVE-0.
Update or rebuild the 2 images, which all have CVE-0. To list all that have it, run kubectl candor cve CVE-0 -n team-a
Details: kubectl candor fix api -n team-a

2. web 1.0 → 1.27.5 removes 31 vulnerabilities, 2 of them exploited, and adds none.
Needs a person: Do not merge https://git.example.com/pulls/8, which no longer matches its scan.

3. api 1.0 → 1.27.5 removes 31 vulnerabilities, 2 of them exploited, and adds none.
Merge https://git.example.com/pulls/7.`))
}

func TestTheDigestDoesNotCountADroppedIDAsFixed(t *testing.T) {
	s := newChannel(t, []string{backlog, "CVE-1 HIGH"})
	s.target.DigestInterval = day
	s.scan("api", backlog)
	s.deliverAfter(23 * time.Hour)
	s.Expect(s.lastText()).To(ContainSubstring("Last 24 hours: 1 occurrence of 1 vulnerability no longer reported."))
}

func TestTheChangesInADigestAddUpToTheOpenIDs(t *testing.T) {
	const (
		one     = "1 occurrence of 1 vulnerability "
		added   = one + "added."
		twoWays = one + "fixed, " + added
	)
	appear := func(s *scanner) { s.release("api", backlog, "CVE-1 HIGH") }
	fix := func(s *scanner) { s.release("api", backlog) }
	drop := func(s *scanner) { s.scan("api", backlog) }
	type steps []func(*scanner)

	for name, c := range map[string]struct {
		yesterday, today steps
		want             string
	}{
		"a fix is rolled back":                     {steps{appear}, steps{fix, appear}, twoWays},
		"a fix is rolled back twice":               {steps{appear}, steps{fix, appear, fix, appear}, twoWays},
		"yesterday's fix is rolled back":           {steps{appear, fix}, steps{appear}, added},
		"yesterday's fix is rolled back twice":     {steps{appear, fix}, steps{appear, fix, appear}, added},
		"a new ID is fixed and returns":            {nil, steps{appear, fix, appear}, added},
		"a new ID is fixed twice":                  {nil, steps{appear, fix, appear, fix}, twoWays},
		"a new ID is missing from a single rescan": {nil, steps{appear, drop, appear}, added},
	} {
		t.Run(name, func(t *testing.T) {
			s := newChannel(t, []string{backlog})
			s.target.DigestInterval = day
			for _, changes := range []steps{c.yesterday, c.today} {
				for _, change := range changes {
					change(s)
					s.deliverAfter(time.Hour)
				}
				s.deliverAfter(day - time.Duration(len(changes))*time.Hour)
			}

			s.Expect(s.lastText()).To(ContainSubstring("Last 24 hours: " + c.want))
		})
	}
}

func TestADigestWithoutFindingsIsSentOnlyIfScansAreMissing(t *testing.T) {
	for want, scans := range map[string]*fakeScanner{
		"Scans have stopped: the latest is from 2026-02-23": {own: coverage.Scans{Outdated: 2, Latest: noon.Add(-6 * day)}},
		"Scanned: 0 of 1 container. Most common cause":      {causes: []coverage.Cause{coverage.NeverScanned}},
		"": {own: reportsBetween(day, 0), causes: []coverage.Cause{""}},
	} {
		s := newScanner(t, sinkserver.Slack)
		s.target.DigestInterval, s.target.Scanner = day, scans
		s.deliverAfter(day)
		if want == "" {
			s.Expect(s.bodies).To(BeEmpty())
			continue
		}
		s.Expect(s.lastText()).To(ContainSubstring(want))
	}
}

func TestOpenFindingsAloneAreNoReasonForADigest(t *testing.T) {
	s := newChannel(t, []string{backlog, "CVE-1 HIGH"})
	s.target.DigestInterval = day
	s.deliverAfter(day)
	before := len(s.bodies)

	s.finding("build").Spec.Source.Kind = "Job"
	s.scan("build", backlog)
	s.deliverAfter(time.Hour)
	s.remove("build")
	s.deliver()
	s.deliverAfter(day)
	s.deliverAfter(day)
	s.Expect(s.bodies).To(HaveLen(before))

	s.deliverAfter(time.Hour)
	s.scan("api", backlog)
	s.deliverAfter(day)
	s.Expect(s.lastText()).To(ContainSubstring("1 occurrence of 1 vulnerability no longer reported."))
}

func TestTheEndOfShortLivedWorkloadsIsNoReasonForADigest(t *testing.T) {
	for name, test := range map[string]struct {
		kind            string
		lifetime        time.Duration
		isRun, isListed bool
	}{
		"a workload that came and went": {kind: "Deployment", lifetime: time.Hour},
		"a Job of two days":             {kind: "Job", lifetime: 2 * day},
		"a run of two days":             {kind: "TaskRun", lifetime: 2 * day, isRun: true},
		"a database of two days":        {kind: "Cluster", lifetime: 2 * day, isListed: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScanner(t, sinkserver.Slack)
			s.target.DigestInterval = day
			s.deliverAfter(time.Hour)

			f := s.finding("build")
			f.Spec.Source.Kind = test.kind
			if test.isRun {
				f.Spec.Tracking.RunStartTime = s.time()
			}
			s.scan("build", backlog)
			s.deliver()
			s.deliverAfter(test.lifetime)
			s.remove("build")
			s.deliver()

			before := len(s.bodies)
			s.deliverAfter(day)
			s.Expect(len(s.bodies) > before).To(Equal(test.isListed), s.lastText())
		})
	}
}

func TestAFailedSummaryDoesNotWaitForTheFirstScanAgain(t *testing.T) {
	for waited, messages := range map[time.Duration]int{time.Minute: 0, maxFirstReport: 1} {
		s := newChannel(t, []string{backlog}, waitingFor(waited))
		s.target.Scanner = &fakeScanner{causes: []coverage.Cause{coverage.NeverScanned}}
		ready := &s.target.Policy.Status.Sinks[0].Conditions[0]
		ready.Status, ready.Reason, ready.LastTransitionTime = metav1.ConditionFalse, candorv1alpha1.ReasonDeliveryFailed, timeAgo(time.Second)
		s.Expect(s.target.Plan(s.findings, noon).Messages).To(HaveLen(messages), waited.String())
	}
}

func TestARecentExploitFollowsTheSummaryOnlyIfThatDidNotNameIt(t *testing.T) {
	s := newChannel(t, []string{"CVE-1 HIGH", "CVE-2 HIGH", "CVE-3 HIGH", "CVE-4 HIGH"}, waitingFor(0))
	s.scan("web", "CVE-1 HIGH exploited", "CVE-2 HIGH exploited", "CVE-3 HIGH exploited", "CVE-4 HIGH exploited")
	s.Expect(s.deliver()).To(Equal([]string{"CVE-1 Exploited"}))
	s.Expect(s.bodies[0]).To(ContainSubstring("*Exploited*: *CVE-4*, *CVE-3*, *CVE-2* and 1 more"))
	s.Expect(s.deliverAfter(day)).To(BeEmpty())
}

func TestAMissingScanIsNoFailedCheck(t *testing.T) {
	s := newScanner(t, sinkserver.Slack, aboutChecks, func(p *candorv1alpha1.SignalPolicy) { p.Spec.Providers = []string{coverage.Provider} })
	s.target.DigestInterval = day
	notScanned := "Not scanned: 1 workload. " + coverage.NeverScanned.Describe()
	s.scan("api", "NeverScanned HIGH check")
	s.deliver()
	s.Expect(s.lastText()).To(HavePrefix("prod: 1 workload not scanned in team-a\n\n" + notScanned))
	s.scan("web", "NeverScanned HIGH check")
	s.Expect(s.deliver()).To(BeEmpty())
	s.deliverAfter(day)
	s.Expect(s.lastText()).To(HavePrefix("prod: Digest for team-a: 1 workload not scanned; 2 open Findings\n\nFindings: 2 open.\n\n" +
		"Changes (see also kubectl candor new -n team-a)\n\n" + notScanned + "\nDeployment/web"))
	s.release("api")
	s.release("web", "UnsupportedOS HIGH check")
	s.deliver()
	s.Expect(s.lastText()).To(HaveSuffix("Now scanned: 1 workload.\nDeployment/api"))
}

func TestASummaryNamesTheFiltersThatCanHideAnExploit(t *testing.T) {
	for want, change := range map[string]func(*scanner){
		"none known":                         func(*scanner) {},
		"Vulnerabilities without a fix are":  func(s *scanner) { s.target.Policy.Spec.IgnoreUnfixed = true },
		"Vulnerabilities below CRITICAL are": func(s *scanner) { s.target.Sink.MinSeverity = "CRITICAL" },
		"Vulnerabilities below HIGH are":     func(s *scanner) { s.target.Sink.MinSeverity, s.target.Policy.Spec.ExploitedMinSeverity = "LOW", "" },
		"Exploited, but suppressed: CVE-9": func(s *scanner) {
			hidden := candorv1alpha1.SuppressedExploit{ExploitedVulnerability: candorv1alpha1.ExploitedVulnerability{ID: "CVE-9"}}
			s.finding("web").Spec.Evidence.SuppressedExploited = []candorv1alpha1.SuppressedExploit{hidden}
		},
		"Exploited, in stale Findings: CVE-9": func(s *scanner) {
			f := s.summarize("old")
			f.Status.VerificationOutcome, f.Spec.Evidence.Exploited = "Stale", []candorv1alpha1.ExploitedVulnerability{{ID: "CVE-9"}}
		},
	} {
		s := newChannel(t, []string{backlog}, waitingFor(0))
		s.target.HasExploitData, s.target.Policy.Spec.MinSeverity, s.target.Policy.Spec.ExploitedMinSeverity = true, "HIGH", "LOW"
		change(s)
		text := bodies.ChatText(s.target.Plan(s.findings, s.now).Messages[0].Message)
		s.Expect(text).To(ContainSubstring(want))
		s.Expect(strings.Contains(text, "none known")).To(Equal(want == "none known"), text)
	}
}

func TestTheDigestNamesWhatIsStillExploitedAndItsStepOnce(t *testing.T) {
	s := newChannel(t, []string{backlog})
	s.target.DigestInterval = day
	s.target.setUpdates(withPullRequest(s.summarize("search", "CVE-3 HIGH exploited"), 7))
	s.deliverAfter(day)
	s.Expect(s.lastText()).To(And(ContainSubstring("Exploited: CVE-3 in 1 workload"), ContainSubstring("1. shop/search:1.0 in 1 container")))
	s.Expect(strings.Count(s.lastText(), "Merge https://git.example.com/pulls/7")).To(Equal(1))
}

func TestTheDigestDoesNotCountAnEndedSuppressionAsAdded(t *testing.T) {
	s := newChannel(t, []string{backlog})
	s.target.DigestInterval = day
	s.scan("api", backlog, "CVE-1 HIGH")
	for i := range s.histories["api"].Open {
		if group := &s.histories["api"].Open[i]; group.IDs == "CVE-1" {
			group.SuppressionTime = s.time()
		}
	}
	s.deliverAfter(day)
	s.Expect(s.lastText()).To(ContainSubstring("hours: 1 occurrence of 1 vulnerability no longer suppressed."))
}

func TestTheFirstDigestCountsAChangeInTheSecondOfTheSummary(t *testing.T) {
	s := newChannel(t, []string{backlog})
	s.target.DigestInterval = day
	s.scan("api", backlog, "CVE-1 CRITICAL")
	status := &s.target.Policy.Status.Sinks[0]
	status.SummaryTime = s.finding("api").Spec.History.ChangeTime
	status.LastDigestTime = status.SummaryTime
	s.deliverAfter(day)
	s.Expect(s.lastText()).To(ContainSubstring("1 occurrence of 1 vulnerability added"))
}
