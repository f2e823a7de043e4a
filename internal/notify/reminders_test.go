// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/exploits"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
)

// daysWithMessages lets days pass, and returns the numbers of those on which the sink receives something.
func (s *scanner) daysWithMessages(days int) []int {
	numbers := []int{}
	for number := 1; number <= days; number++ {
		if s.textAfter(day) != "" {
			numbers = append(numbers, number)
		}
	}
	return numbers
}

func withStep(reason string, advice *candorv1alpha1.Advice) func(*scanner) {
	return func(s *scanner) {
		u := s.propose("cache", 7)
		s.summarize("cache", "CVE-3 CRITICAL", "CVE-4 CRITICAL")
		u.Status = candorv1alpha1.ImageUpdateStatus{Advice: advice, Conditions: []metav1.Condition{{Type: "Ready", Reason: reason}}}
	}
}

func withWarning(s *scanner) {
	u := s.propose("search", 7)
	u.Status.Proposal, u.Status.Candidates = nil, []candorv1alpha1.Candidate{imageupdate.Unpublished("2.0.0")}
	u.Status.PullRequest = &candorv1alpha1.PullRequestStatus{
		Others: []candorv1alpha1.OtherPullRequest{{URL: firstPull, Version: "2.0.0", PlaceHash: "confirmed"}},
	}
}

func forExploitOf(date time.Time, u *candorv1alpha1.ImageUpdate) *candorv1alpha1.ImageUpdate {
	u.Status.Proposal.Urgency = candorv1alpha1.Urgency{Count: 1, Exploited: true, ExploitedDate: date.Format(time.DateOnly)}
	return u
}

func TestADigestWithoutChangesIsAWeeklyReminder(t *testing.T) {
	never, weekly, firstWeek := []int{}, []int{1, 8, 15}, []int{1, 2, 3, 4, 5, 6, 7, 14}

	for name, test := range map[string]struct {
		begin func(*scanner)
		want  []int
	}{
		"open vulnerabilities": {func(*scanner) {}, never},
		"LLM usage":            {func(s *scanner) { s.target.Policy.Status.Budget = &candorv1alpha1.BudgetStatus{Calls: 3} }, never},
		"a rebuild":            {withStep("NoCandidates", &candorv1alpha1.Advice{Action: "Rebuild"}), never},
		"no fixed version":     {withStep("NoCandidates", &candorv1alpha1.Advice{Action: "AwaitFix"}), never},
		"a scan in progress":   {withStep("Scanning", nil), never},

		"a blocked search":            {withStep("RegistryUnauthorized", nil), weekly},
		"a proposal":                  {func(s *scanner) { s.propose("search", 7).Status.PullRequest = nil }, []int{1, 7, 14}},
		"a ready pull request":        {func(s *scanner) { s.propose("search", 7) }, weekly},
		"a failed check":              {func(s *scanner) { withCaveat("ChecksFailed")(s.propose("search", 7)) }, weekly},
		"an undeployed fix":           {func(s *scanner) { u := s.propose("search", 7); *u = withManualSync(merged(*u)) }, weekly},
		"a warning":                   {withWarning, weekly},
		"an exploit without deadline": {func(s *scanner) { s.summarize("search", "CVE-3 HIGH exploited unfixed") }, weekly},
		"a stale Finding":             {func(s *scanner) { s.summarize("old", backlog).Status.VerificationOutcome = "Stale" }, weekly},
		"unknown coverage":            {func(s *scanner) { s.target.Scanner = &fakeScanner{} }, weekly},
		"no exploit data":             {func(s *scanner) { s.target.ExploitOutages.KEV = &exploits.Outage{} }, weekly},

		"a new exploit's fix": {func(s *scanner) { forExploitOf(noon, s.propose("search", 7)) }, firstWeek},
		"its proposal":        {func(s *scanner) { forExploitOf(noon, s.propose("search", 7)).Status.PullRequest = nil }, firstWeek},
		"its decline":         {func(s *scanner) { declined(forExploitOf(noon, s.propose("search", 7))) }, []int{1}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newChannel(t, []string{backlog}, waitingFor(0))
			s.target.DigestInterval = day
			s.deliver()

			test.begin(s)
			s.Expect(s.daysWithMessages(15)).To(Equal(test.want))
		})
	}
}

// newOverdueChannel returns a sink of the policy in setup.yaml. All deadlines have passed, a container is not scanned, and nobody deploys
// the proposals.
func newOverdueChannel(t *testing.T, format sinkserver.Format) *scanner {
	text, err := os.ReadFile("../../config/samples/setup.yaml")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	_, document, _ := strings.Cut(string(text), "\n---\n")

	var shipped candorv1alpha1.ClusterSignalPolicy
	NewWithT(t).Expect(yaml.UnmarshalStrict([]byte(document), &shipped)).To(Succeed())
	s := newScanner(t, format, waitingFor(0), func(p *candorv1alpha1.SignalPolicy) {
		sinks := p.Spec.Sinks
		p.Spec = policy.FromCluster(&shipped).Spec
		p.Spec.Sinks = sinks
	})
	s.target.DigestInterval = day
	s.target.Scanner = &fakeScanner{own: reportsBetween(day, 0), causes: []coverage.Cause{"", "", coverage.NeverScanned}}

	s.summarize("api", "CVE-0 CRITICAL", "CVE-1 HIGH", "CVE-2 MEDIUM exploited")
	s.summarize("web", "CVE-0 CRITICAL", "CVE-1 HIGH")
	for i := range 12 {
		s.propose(fmt.Sprint("service-", i), i).Status.PullRequest = nil
	}

	s.recordDeadlines()
	s.Expect(s.textAfter(60 * day)).NotTo(BeEmpty())
	return s
}

func (s *scanner) recordDeadlines() {
	for _, f := range s.findings {
		f.Status.Deadlines = []candorv1alpha1.AppliedDeadlines{{Deadlines: *s.target.Policy.Spec.Deadlines}}
	}
}

func TestAMonthWithoutChangesHasFiveSummaries(t *testing.T) {
	s := newOverdueChannel(t, sinkserver.Slack)
	s.Expect(s.bodies[0]).To(ContainSubstring("4 open vulnerabilities (1 CRITICAL, 1 exploited, 4 overdue)"))

	s.Expect(s.daysWithMessages(31)).To(Equal([]int{7, 14, 21, 28}))
	s.Expect(s.lastText()).To(ContainSubstring("4 overdue"))
}

func TestAProgramKeepsItsDailyDigest(t *testing.T) {
	s := newOverdueChannel(t, sinkserver.Webhook)
	s.Expect(s.daysWithMessages(31)).To(HaveLen(31))
}

func TestAChangeOnAnyDayIsInTheNextDigest(t *testing.T) {
	for want, change := range map[string]func(*scanner){
		"CVE-2 (known exploits) was also found": func(s *scanner) {
			s.scan("web", "CVE-0 CRITICAL", "CVE-1 HIGH", "CVE-2 MEDIUM exploited")
		},
		"CVE-1 was fixed in 1 workload":        func(s *scanner) { s.release("web", "CVE-0 CRITICAL") },
		"Scanned: 3 of 3 containers":           func(s *scanner) { s.target.Scanner.(*fakeScanner).causes[2] = "" },
		"Scanned: 1 of 3 containers":           func(s *scanner) { s.target.Scanner.(*fakeScanner).causes[0] = coverage.NeverScanned },
		"Exploit data is outdated":             func(s *scanner) { s.target.ExploitOutages.KEV = &exploits.Outage{} },
		"Do not deploy service-9 1.27.5":       func(s *scanner) { rejected(&s.target.Updates[9]) },
		"(1 CRITICAL, 1 exploited, 2 overdue)": func(s *scanner) { s.target.Policy.Spec.Deadlines.HighDays = 365; s.recordDeadlines() },
	} {
		for quietDays := range reminderIntervals + 2 {
			s := newOverdueChannel(t, sinkserver.Slack)
			s.daysWithMessages(quietDays)

			s.now = s.now.Add(time.Hour)
			change(s)
			s.deliver()
			s.deliverAfter(23 * time.Hour)
			s.Expect(s.lastText()).To(And(ContainSubstring("Digest for"), ContainSubstring(want)), "after %d days", quietDays)
		}
	}
}

func TestAnUpgradeRepeatsNoDigestAndLosesNoEnding(t *testing.T) {
	upgrade := func() *scanner {
		s := newOverdueChannel(t, sinkserver.Slack)
		s.propose("search", 7)
		s.deliver()
		s.deliverAfter(day)

		status := &s.target.Policy.Status.Sinks[0]
		status.LastOverviewTime, status.ConcernsHash, status.NotifiedSteps = metav1.Time{}, "", ""
		return s
	}

	s := upgrade()
	before := s.target.Policy.Status.Sinks[0]
	s.Expect(s.textAfter(time.Hour)).To(BeEmpty())
	s.Expect(s.target.Policy.Status.Sinks[0]).To(Equal(before))
	s.Expect(s.daysWithMessages(14)).To(Equal([]int{7, 14}))

	s = upgrade()
	rejected(&s.target.Updates[0])
	s.Expect(s.textAfter(day)).To(ContainSubstring("Do not deploy service-0 1.27.5"))
	s.Expect(s.textAfter(day)).To(BeEmpty())
}
