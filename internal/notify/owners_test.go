// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"fmt"
	"slices"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/sinkserver"
	"github.com/candor-dev/candor/test/support/match"
)

func ownedBy(owner string) func(*candorv1alpha1.Finding) {
	return func(f *candorv1alpha1.Finding) {
		f.Labels = map[string]string{candorv1alpha1.LabelOwner: owner, candorv1alpha1.LabelSeverity: "HIGH"}
	}
}

func reassign(f *candorv1alpha1.Finding, owner string, at time.Time) {
	f.Annotations = map[string]string{candorv1alpha1.AnnotationPreviousOwner: f.Owner(), candorv1alpha1.AnnotationOwnerChangeTime: formatTime(at)}
	ownedBy(owner)(f)
}

func forOwners(owners ...string) func(*candorv1alpha1.SignalPolicy) {
	return func(p *candorv1alpha1.SignalPolicy) { p.Spec.Sinks[0].Owners = owners }
}

func TestSinksSelectOwners(t *testing.T) {
	p := &candorv1alpha1.SignalPolicy{Spec: candorv1alpha1.SignalPolicySpec{Sinks: []candorv1alpha1.Sink{
		{Name: "all"}, {Name: "red", Owners: []string{"red"}}, {Name: "none", Unowned: true}, {Name: "rest", OtherOwners: true},
	}}}
	for owner, want := range map[string][]string{"red": {"all", "red"}, "": {"all", "none"}, "rde": {"all", "rest"}} {
		var names []string
		for _, sink := range p.Spec.Sinks {
			if SelectsOwner(p, &sink, owner) {
				names = append(names, sink.Name)
			}
		}
		NewWithT(t).Expect(names).To(Equal(want), owner)
	}
}

func TestAReassignedFindingIsAnnouncedOnceToItsNewOwner(t *testing.T) {
	l := newTimeline(t, sinkserver.Slack, forOwners("blue", "green"), aboutSecrets)
	f := l.create("web", ownedBy("red"), l.withIDs(l.newID("CVE-2026-1", "HIGH")))
	l.Expect(l.deliver()).To(BeEmpty())
	l.Expect(f.Status.NotifiedStates).To(BeEmpty())

	f.Status.FirstSeenTime, f.Status.LastChangeTime = timeAgo(48*time.Hour), timeAgo(48*time.Hour)
	reassign(f, "blue", l.now)
	l.Expect(l.deliver()).To(Equal([]string{"web Created"}), "no ID is new")
	l.Expect(l.bodies).To(HaveExactElements(match.Substrings("1 Finding about exposed secrets (HIGH) reassigned", "blue", "previously", "red")))
	reassign(f, "green", l.now)
	l.Expect(l.deliver()).To(BeEmpty(), "the sink has both owners")

	reassign(f, "red", l.now)
	DropForeignStates(f, []candorv1alpha1.SignalPolicy{*l.target.Policy})
	l.Expect(f.Status.NotifiedStates).To(BeEmpty())
	reassign(f, "blue", l.now)
	l.Expect(l.deliver()).To(Equal([]string{"web Created"}))
}

func TestAnImageThatOnlyAnotherOwnerKnowsIsAnnounced(t *testing.T) {
	l := newTimeline(t, sinkserver.Slack, forOwners("blue"), aboutSecrets)
	l.create("first-run", ownedBy("red"), l.withIDs(l.newID("CVE-2026-1", "HIGH")))
	l.Expect(l.deliver()).To(BeEmpty())
	l.create("copy", ownedBy("blue"), inherited, l.withIDs(knownID("CVE-2026-1", "HIGH")))
	l.Expect(l.deliver()).To(Equal([]string{"copy Created"}))
	l.create("second-copy", ownedBy("blue"), inherited, l.withIDs(knownID("CVE-2026-1", "HIGH")))
	l.Expect(l.deliver()).To(BeEmpty())
}

func TestASummaryWaitsUntilAllFindingsHaveTheirOwner(t *testing.T) {
	g, target := NewWithT(t), newTarget(withoutSummary, forOwners("blue"))
	target.HasOwners = true
	target.Policy.Status.Sinks = []candorv1alpha1.SinkStatus{sinkStatus("hook", "False", candorv1alpha1.ReasonSinkMisconfigured, "Since long ago.")}
	list := []*candorv1alpha1.Finding{newFinding("a", "HIGH", ownedBy("blue")), newFinding("b", "HIGH")}
	messages := target.Plan(list, noon).Messages
	g.Expect(messages).To(BeEmpty())
	reassign(list[1], "blue", noon.Add(-time.Second))
	messages = target.Plan(list, noon).Messages
	g.Expect(messages).To(BeEmpty(), "the Finding would be both counted and announced")
	ownedBy("red")(list[1])
	messages = target.Plan(list, noon).Messages
	g.Expect(messages).To(HaveExactElements(HaveField("Summary.Open", 1)))
}

func TestAnImageUpdateGoesToTheOwnersOfItsContainers(t *testing.T) {
	list := []*candorv1alpha1.Finding{newFinding("a", "HIGH", ownedBy("blue")), newFinding("b", "HIGH", ownedBy("red"))}
	foreign := candorv1alpha1.ImageUpdate{ObjectMeta: metav1.ObjectMeta{Namespace: "team-a"}}
	shared := foreign
	foreign.Spec.Containers = []candorv1alpha1.AffectedContainer{{Finding: "b"}}
	shared.Spec.Containers = []candorv1alpha1.AffectedContainer{{Finding: "b"}, {Finding: "a"}}
	NewWithT(t).Expect(newTarget(forOwners("blue")).OwnUpdates([]candorv1alpha1.ImageUpdate{foreign, shared}, list)).To(
		HaveExactElements(HaveField("Spec.Containers", shared.Spec.Containers[1:])))
}

func TestOwnersThatNoFindingHasAreListed(t *testing.T) {
	g, list := NewWithT(t), []*candorv1alpha1.Finding{newFinding("a", "HIGH", ownedBy("blue")), newFinding("b", "HIGH")}
	g.Expect(newTarget(forOwners("rde", "blue", "gren")).UnmatchedOwners(list)).To(Equal([]string{"gren", "rde"}))
	g.Expect(newTarget(forOwners("blue")).UnmatchedOwners(list)).To(BeEmpty())
	g.Expect(newTarget().UnmatchedOwners(nil)).To(BeEmpty())
}

func TestATicketKeepsItsImageWhileTheFindingNamesNone(t *testing.T) {
	g, target, f := NewWithT(t), newTicketTarget(), newFinding("f", "HIGH")
	f.Spec.Evidence = &candorv1alpha1.Evidence{Artifact: candorv1alpha1.Artifact{Registry: "example.com", Repository: "shop/web"}}
	before := alertsAt(target, noon).findingLabels(f, "HIGH")
	g.Expect(before).To(HaveKeyWithValue("image", "example.com/shop/web"))
	f.Spec.Evidence, f.Spec.Tracking.Repository = &candorv1alpha1.Evidence{}, "example.com/shop/web"
	g.Expect(alertsAt(target, noon).findingLabels(f, "HIGH")).To(Equal(before))
}

func TestTheNotifyingConditionNamesOnlySomeSinks(t *testing.T) {
	failing := slices.Repeat([]candorv1alpha1.SinkStatus{sinkStatus("a", "False", candorv1alpha1.ReasonDeliveryFailed, "Down.")}, 100)
	NewWithT(t).Expect(NotifyingCondition(failing).Message).To(HaveSuffix("See status.sinks for 91 more."))
}

func newTicketTarget() Target {
	target := alertmanagerTarget(withoutSummary)
	target.Sink.Alerts, target.Alerts = &candorv1alpha1.AlertOptions{Tickets: true, LifetimeHours: 72}, &AlertMemory{}
	return target
}

// listTicketAlerts returns a description of each CandorFinding alert, such as "red high true" for one that is firing.
func listTicketAlerts(target Target, now time.Time, list ...*candorv1alpha1.Finding) (alerts []string) {
	for _, m := range alertsAt(target, now).alertMessages(list) {
		for _, a := range m.Alerts {
			if a.Labels["alertname"] == "CandorFinding" {
				alerts = append(alerts, fmt.Sprint(a.Labels["owner"], " ", a.Labels["severity"], " ", a.IsFiring()))
			}
		}
	}
	return alerts
}

func TestAnOwnerChangesNoLabelUnlessTheSinkKeepsTickets(t *testing.T) {
	g, target := NewWithT(t), alertmanagerTarget()
	before := alertsAt(target, noon).findingAlerts(newFinding("f", "HIGH"))
	f := newFinding("f", "HIGH", ownedBy("red"))
	reassign(f, "blue", noon)
	g.Expect(alertsAt(target, noon).findingAlerts(f)).To(HaveExactElements(
		And(HaveField("Labels", before[0].Labels), HaveField("Annotations", HaveKeyWithValue("owner", "blue")))))
	g.Expect(listTicketAlerts(newTicketTarget(), noon, f)).To(Equal([]string{"blue high true", "red high false"}), "also after a restart")
}

func TestNoOutdatedAlertKeepsATicketOpen(t *testing.T) {
	g, target := NewWithT(t), newTicketTarget()
	g.Expect(listTicketAlerts(target, noon, newFinding("f", "CRITICAL", ownedBy("red")))).To(Equal([]string{"red critical true"}))
	twoChangesLater := newFinding("f", "HIGH", ownedBy("red"), withPreviousState("HIGH/0"), whollySuppressed)
	g.Expect(listTicketAlerts(target, noon.Add(time.Minute), twoChangesLater)).To(ConsistOf("red critical false", "red high false"))
	g.Expect(listTicketAlerts(target, noon.Add(time.Hour))).To(Equal([]string{"red critical false"}), "the Finding was deleted")
	g.Expect(listTicketAlerts(target, noon.Add(73*time.Hour))).To(BeEmpty())
}

func TestAStaleFindingKeepsItsTicketForTheLifetime(t *testing.T) {
	f := newFinding("f", "HIGH", ownedBy("red"), withPreviousState("HIGH/0"), withOutcome(candorv1alpha1.OutcomeStale))
	NewWithT(t).Expect(listTicketAlerts(newTicketTarget(), noon.Add(71*time.Hour), f)).To(Equal([]string{"red high true"}))
	NewWithT(t).Expect(listTicketAlerts(newTicketTarget(), noon.Add(73*time.Hour), f)).To(Equal([]string{"red high false"}))
}

func TestAnUpgradePlanIsReadOnceForAllAlerts(t *testing.T) {
	g, target, reads := NewWithT(t), newTicketTarget(), 0
	withPlan := func(f *candorv1alpha1.Finding) {
		f.Spec.UpgradePlan = &candorv1alpha1.UpgradePlan{Hash: "abc", TotalSteps: 3}
	}
	target.Read = func(f *candorv1alpha1.Finding) (Details, bool) {
		reads++
		whole := f.DeepCopy()
		whole.Spec.UpgradePlan.Hash += "-1"
		whole.Spec.UpgradePlan.Steps = []candorv1alpha1.UpgradeStep{{Packages: []string{"xz"}, TargetVersion: "5.6.2", Vulnerabilities: 1}}
		return Details{Finding: whole}, true
	}
	for range 3 {
		alerts := alertsAt(target, noon).alertMessages([]*candorv1alpha1.Finding{newFinding("a", "HIGH", withPlan), newFinding("b", "HIGH", withPlan)})[0].Alerts
		g.Expect(alerts[:2]).To(HaveEach(HaveField("Annotations", HaveKeyWithValue("upgrade", match.Substrings("xz to 5.6.2", "2 more")))))
	}
	g.Expect(reads).To(Equal(1))
}

func TestAResolvedAlertIsResentOnlyUntilItHasBeenDeliveredForAWhile(t *testing.T) {
	g, target := NewWithT(t), newTicketTarget()
	fixed := newFinding("fixed", "HIGH", ownedBy("red"), withPreviousState("HIGH/0"), withOutcome(candorv1alpha1.OutcomeResolved))
	g.Expect(listTicketAlerts(target, noon, newFinding("deleted", "HIGH", ownedBy("blue")))).To(HaveLen(1))
	g.Expect(listTicketAlerts(target, noon.Add(5*time.Hour), fixed)).To(ConsistOf("red high false", "blue high false"))
	target.Alerts.DeliveredTime = noon.Add(5 * time.Hour)
	g.Expect(listTicketAlerts(target, noon.Add(6*time.Hour), fixed)).To(BeEmpty())
}

func TestASinkDoesNotResolveTheAlertOfAnotherOwnersSink(t *testing.T) {
	f := newFinding("f", "HIGH", ownedBy("red"))
	reassign(f, "blue", noon)
	NewWithT(t).Expect(listTicketAlerts(alertmanagerTarget(forOwners("red")), noon, f)).To(BeEmpty())
}

func TestATicketWaitsForItsOwnerAndIsNotRewrittenWithoutItsPlan(t *testing.T) {
	g, target, f := NewWithT(t), newTicketTarget(), newFinding("f", "HIGH")
	target.HasOwners, target.Read = true, func(*candorv1alpha1.Finding) (Details, bool) { return Details{}, false }
	g.Expect(alertsAt(target, noon).findingAlerts(f)).To(BeEmpty())
	ownedBy("red")(f)
	f.Spec.UpgradePlan = &candorv1alpha1.UpgradePlan{Hash: "abc"}
	g.Expect(alertsAt(target, noon).findingAlerts(f)).To(HaveExactElements(
		HaveField("Annotations", HaveKeyWithValue("upgrade", HaveSuffix("kubectl candor fix f -n team-a")))))
}
