// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/match"
)

func TestAnUnconfirmedRemovalIsAnnouncedOnceAndTakenBack(t *testing.T) {
	forChatAndPrograms(t, func(s *scanner) {
		s.summarize("web", "CVE-1 CRITICAL exploited")
		s.moveToCleanImage("web")
		s.expect("CVE-1 Unconfirmed", "web Resolved")
		s.Expect(s.bodies).To(HaveExactElements(Or(ContainSubstring(`"unconfirmed":true`), ContainSubstring("counts as no fix"))))
		s.Expect(s.deliverAfter(day)).To(BeEmpty())

		s.release("web", "CVE-1 CRITICAL exploited")
		s.expect("CVE-1 Returned", "web Recurred, CVE-1 Returned")
	})
}

func TestAnUnconfirmedRemovalWaitsForTheDailyMessageWhileOtherWorkloadsHaveTheID(t *testing.T) {
	s := newChannel(t, []string{"CVE-1 HIGH"})
	s.moveToCleanImage("api")
	s.Expect(s.deliver()).To(BeEmpty())
	s.Expect(s.deliverAfter(day)).To(ConsistOf("CVE-1 UnconfirmedInSome"))
	s.Expect(s.lastText()).To(match.Substrings("CVE-1 is no longer reported in 1 workload", "counts as no fix"))

	s.moveToCleanImage("web")
	s.Expect(s.deliver()).To(ConsistOf("CVE-1 Unconfirmed"))
	s.Expect(s.deliverAfter(day)).To(BeEmpty())
}

func TestAnUnconfirmedRemovalIsAnnouncedBesideALibrary(t *testing.T) {
	const library = "CVE-2 HIGH net"
	forChatAndPrograms(t, func(s *scanner) {
		s.summarize("web", "CVE-1 CRITICAL exploited", library, "CVE-3 HIGH net")
		s.moveToMinimalImage("web", library, "CVE-3 HIGH net")
		s.expect("CVE-1 Unconfirmed", "")

		s.scan("web", library).Spec.Tracking.UnconfirmedRemoval = true
		s.expect("", "") // A rescan that misses a library's ID is no removal.

		s.target.DigestInterval = day
		s.Expect(s.deliverAfter(day)).To(BeEmpty())
		if s.target.Sink.Type == candorv1alpha1.SinkWebhook {
			s.Expect(s.bodies).To(HaveExactElements(ContainSubstring(
				`"unconfirmedRemovals":[{"namespace":"team-a","finding":"web","ids":["CVE-1"],"total":1}]`)))
			s.deliverAfter(day)
			s.Expect(s.bodies[1]).NotTo(ContainSubstring("unconfirmedRemovals"))
		}
	})
}

func TestAProgramReceivesARemovalEvenIfItsDigestIsLateOrIncomplete(t *testing.T) {
	const library = "CVE-2 HIGH net"
	for name, disturb := range map[string]func(*scanner){
		"an outage of the sink": func(s *scanner) {
			s.target.Policy.Status.Sinks[0].Conditions = []metav1.Condition{{
				Type: candorv1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: candorv1alpha1.ReasonDeliveryFailed,
			}}
			s.scan("api", harmless)
		},
		"a slow API server": func(s *scanner) {
			s.target.ReadFinding = func(*candorv1alpha1.Finding) (*candorv1alpha1.Finding, bool) { return nil, false }
			s.target.RestartTimeLimit = func() func() bool { return func() bool { return true } }
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScanner(t, sinkserver.Webhook)
			s.summarize("web", harmless, library)
			s.moveToMinimalImage("web", library)
			s.deliver()

			s.target.DigestInterval = day
			disturb(s)
			s.deliverAfter(day)
			s.Expect(s.bodies).To(ContainElement(ContainSubstring(`"unconfirmedRemovals":[{"namespace":"team-a","finding":"web"`)))
		})
	}
}

func TestADeletedNamespaceEndsAnOpenFindingWithoutADoubt(t *testing.T) {
	for outcome, want := range map[candorv1alpha1.Outcome]bool{candorv1alpha1.OutcomeStillPresent: false, candorv1alpha1.OutcomeResolved: true} {
		f, target := newFinding("f", "HIGH", withNotifiedState("HIGH/0"), withOutcome(outcome)), newTarget()
		f.Spec.Tracking.UnconfirmedRemoval = true
		target.Deleted = []*candorv1alpha1.Finding{EndDeleted(f, noon)}
		NewWithT(t).Expect(target.PlanEnds(noon)).To(ConsistOf(HaveField("Events", ConsistOf(HaveField("Unconfirmed", want)))))
	}
}

func TestAProgramLearnsOfANamespaceWhoseEventsARestartMayHaveLost(t *testing.T) {
	deleted := func(name string, at time.Time) candorv1alpha1.NamespaceRecord {
		return candorv1alpha1.NamespaceRecord{Name: name, TimeSpan: candorv1alpha1.TimeSpan{EndTime: metav1.NewTime(at)}}
	}
	for _, format := range []sinkserver.Format{sinkserver.Webhook, sinkserver.CloudEvents} {
		l := newTimeline(t, format, withEvents(candorv1alpha1.EventResolved))
		restart := func() { l.now = l.now.Add(time.Hour); l.target.WatchedSince = l.now }
		restart()
		l.target.Namespaces = []candorv1alpha1.NamespaceRecord{{Name: "alive"}, deleted("before-the-upgrade", noon)}
		l.deliver()
		l.Expect(l.target.Policy.Status.Sinks[0].DeletedNamespacesTime).To(BeZero())

		restart()
		l.target.Namespaces = append(l.target.Namespaces, deleted("retired", l.now))
		l.deliver()
		l.Expect(l.bodies).To(HaveExactElements(ContainSubstring(`"events":[],"deletedNamespaces":[{"name":"retired","time":"2026-03-01T14:02:00Z"}]`)))

		l.now = l.now.Add(time.Hour)
		l.target.Namespaces = append(l.target.Namespaces, deleted("watched", l.now))
		l.deliver()
		restart()
		l.deliver()
		l.Expect(l.bodies).To(HaveLen(1), "a running manager sends Resolved instead")

		l.now = l.now.Add(time.Hour)
		l.target.Namespaces = append(l.target.Namespaces, deleted("team-a", l.now))
		l.target.Deleted = []*candorv1alpha1.Finding{EndDeleted(newFinding("f", "HIGH", withNotifiedState("HIGH/0")), l.now)}
		l.target.Policy.Status.Sinks[0] = l.target.Plan(nil, l.now.Add(time.Minute)).Status // The sink is down.
		l.target.Deleted = nil
		restart()
		l.deliver()
		l.Expect(l.bodies[1:]).To(HaveExactElements(ContainSubstring(`"deletedNamespaces":[{"name":"team-a"`)))
	}
}

func TestAProgramLearnsNoNameOfAnotherTenantsNamespace(t *testing.T) {
	for name, test := range map[string]struct {
		selector string
		owners   []string
		want     []string
	}{
		"all namespaces":     {want: []string{"payments", "search"}},
		"one name":           {selector: "kubernetes.io/metadata.name=search", want: []string{"search"}},
		"all but one name":   {selector: "kubernetes.io/metadata.name notin (search)", want: []string{"payments"}},
		"a label":            {selector: "team=search"},
		"all but one label":  {selector: "team notin (search)"},
		"a name and a label": {selector: "kubernetes.io/metadata.name=search,!restricted"},
		"an owner":           {owners: []string{"search"}},
	} {
		t.Run(name, func(t *testing.T) {
			g, target := NewWithT(t), newTarget()
			target.Sink.Owners, target.WatchedSince = test.owners, noon
			if test.selector != "" {
				var err error
				target.NamespaceSelector, err = metav1.ParseToLabelSelector(test.selector)
				g.Expect(err).NotTo(HaveOccurred())
			}
			span := candorv1alpha1.TimeSpan{EndTime: metav1.NewTime(noon)}
			target.Namespaces = []candorv1alpha1.NamespaceRecord{{Name: "payments", TimeSpan: span}, {Name: "search", TimeSpan: span}}

			var names []string
			for _, m := range target.Plan(nil, noon.Add(time.Minute)).Messages {
				for _, deleted := range m.DeletedNamespaces {
					names = append(names, deleted.Name)
				}
			}
			g.Expect(names).To(Equal(test.want))
		})
	}
}

func TestAnUpgradeEndsStaleFindingsWithOneMessage(t *testing.T) {
	s := newScanner(t, sinkserver.Slack)
	age := func(i int) time.Duration { return []time.Duration{2 * day, 30 * day}[i%2] }
	for i := range 2 * stormSize {
		s.summarize(fmt.Sprint("web-", i), fmt.Sprintf("CVE-%d HIGH", i))
		s.now = noon.Add(31*day - age(i))
		s.scan(fmt.Sprint("web-", i))
	}

	s.now = noon.Add(31 * day)
	for _, f := range s.findings {
		f.Spec.Tracking.UnconfirmedRemoval = true
		s.change(f, withOutcome(candorv1alpha1.OutcomeResolved))
	}
	s.Expect(s.deliver()).To(HaveLen(stormSize), "the removals of the last 7 days")
	s.Expect(s.deliverAfter(day)).To(BeEmpty())
	s.Expect(s.bodies).To(HaveLen(1))
}

func TestAProgramReceivesTheEndOfEachFindingThatItMayKnow(t *testing.T) {
	resolved := withOutcome(candorv1alpha1.OutcomeResolved)
	for name, test := range map[string]struct {
		finding *candorv1alpha1.Finding
		want    candorv1alpha1.Outcome
	}{
		"a delivered Finding":      {newFinding("f", "HIGH", withNotifiedState("HIGH/0")), candorv1alpha1.OutcomeWorkloadGone},
		"one from the summary":     {newFinding("f", "HIGH", withPreviousState(""), withLastChange(day)), candorv1alpha1.OutcomeWorkloadGone},
		"an unconfirmed delivery":  {newFinding("f", "HIGH", withNotifiedState("")), candorv1alpha1.OutcomeWorkloadGone},
		"a stale Finding":          {newFinding("f", "HIGH", withNotifiedState("HIGH/0"), withOutcome("Stale")), candorv1alpha1.OutcomeWorkloadGone},
		"a fix that is pending":    {newFinding("f", "HIGH", withNotifiedState("HIGH/0"), resolved), candorv1alpha1.OutcomeResolved},
		"a fix that was delivered": {newFinding("f", "HIGH", withNotifiedState("Resolved/0"), resolved), ""},
		"one below the minimum":    {newFinding("f", "LOW", withPreviousState(""), withLastChange(day)), ""},
	} {
		t.Run(name, func(t *testing.T) {
			g, target, ended := NewWithT(t), newTarget(), EndDeleted(test.finding, noon)
			g.Expect(target.AwaitsEnd(ended)).To(Equal(test.want != ""))
			if test.want == "" {
				return
			}

			recreated := newFinding("f", "CRITICAL")
			recreated.UID = "recreated"
			target.Deleted = append(target.Deleted, ended)
			messages := target.Plan([]*candorv1alpha1.Finding{recreated}, noon).Messages
			g.Expect(listEvents(messages)).To(Equal([]string{"f Resolved", "f Created"}))
			g.Expect(messages[0].Events[0].Outcome).To(Equal(test.want))

			withNotifiedState(messages[0].StatesAfterDelivery()[0].State)(ended)
			g.Expect(target.AwaitsEnd(ended)).To(BeFalse())
		})
	}
}
