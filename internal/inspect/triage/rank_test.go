// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"cmp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/test/support/golden"
)

var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

func daysFromNoon(days int) metav1.Time { return metav1.NewTime(noon.AddDate(0, 0, days)) }

type findingOption = func(*candorv1alpha1.Finding)

// newFinding returns an open Finding that was first seen yesterday. The Finding and its Deployment both have the given name.
func newFinding(name string, severity candorv1alpha1.Severity, changes ...findingOption) candorv1alpha1.Finding {
	f := candorv1alpha1.Finding{
		ObjectMeta: metav1.ObjectMeta{Namespace: "team-a", Name: name},
		Spec: candorv1alpha1.FindingSpec{
			Source:   candorv1alpha1.Source{Provider: "trivy", Kind: "Deployment", Name: name, Container: "app"},
			Evidence: &candorv1alpha1.Evidence{Digest: name, Total: 2, BySeverity: candorv1alpha1.SeverityCounts{High: 2}},
		},
		Status: candorv1alpha1.FindingStatus{Severity: severity, VerificationOutcome: candorv1alpha1.OutcomeStillPresent, FirstSeenTime: daysFromNoon(-1)},
	}
	for _, c := range changes {
		c(&f)
	}
	return f
}

func withExploits(ids ...string) findingOption {
	return func(f *candorv1alpha1.Finding) {
		for _, id := range ids {
			f.Spec.Evidence.Exploited = append(f.Spec.Evidence.Exploited, candorv1alpha1.ExploitedVulnerability{ID: id, DateAdded: "2026-11-30"})
		}
	}
}

func withDeadlineInDays(days int) findingOption {
	return func(f *candorv1alpha1.Finding) { f.Status.DueTime = daysFromNoon(days) }
}

func withEPSS(percentile int32) findingOption {
	return func(f *candorv1alpha1.Finding) { f.Spec.Evidence.EPSSPercentile = percentile }
}

func markFixable(f *candorv1alpha1.Finding) { f.Spec.Evidence.Fixable = 1 }

func withDigest(text string) findingOption {
	return func(f *candorv1alpha1.Finding) { f.Spec.Evidence.Digest = text }
}

func markSuppressed(f *candorv1alpha1.Finding) {
	f.Status.Conditions = []metav1.Condition{{
		Type: candorv1alpha1.ConditionSuppressed, Status: metav1.ConditionTrue, Reason: candorv1alpha1.ReasonSuppressed, Message: "Suppressed by test: accepted",
	}}
}

func markResolved(f *candorv1alpha1.Finding) {
	f.Status.VerificationOutcome = candorv1alpha1.OutcomeResolved
}

func TestTheMostUrgentProblemIsFirst(t *testing.T) {
	older := func(f *candorv1alpha1.Finding) { f.Status.FirstSeenTime = daysFromNoon(-9) }
	findings := []candorv1alpha1.Finding{
		newFinding("j-new", "HIGH"), newFinding("i-old", "HIGH", older), newFinding("k-due", "HIGH", withDeadlineInDays(5)),
		newFinding("g-shared", "HIGH", withDigest("same")), newFinding("g-shared-2", "HIGH", withDigest("same")),
		newFinding("c-fixable", "HIGH", markFixable), newFinding("e-likely", "HIGH", withEPSS(95)), newFinding("d-critical", "CRITICAL"),
		newFinding("c-overdue", "LOW", withDeadlineInDays(-2)), newFinding("b-exploited", "LOW", withExploits("CVE-1"), withEPSS(99)),
		newFinding("a-exploited-and-overdue", "LOW", withExploits("CVE-1", "CVE-2"), withDeadlineInDays(-2)),
		newFinding("resolved", "CRITICAL", markResolved), newFinding("suppressed", "CRITICAL", markSuppressed),
	}
	var order, reasons []string
	for _, p := range RankProblems(findings, nil, noon) {
		order, reasons = append(order, p.Finding), append(reasons, p.Finding+": "+p.Reason)
	}
	g := NewWithT(t)
	g.Expect(order).To(Equal([]string{
		"a-exploited-and-overdue", "b-exploited", "c-fixable", "c-overdue", "d-critical", "e-likely", "g-shared", "i-old", "j-new", "k-due",
	}))
	g.Expect(strings.Join(reasons, "\n")).To(golden.Message(t))
}

func TestTheFixOfOneEntryDoesNotCountForAnother(t *testing.T) {
	withIDs := func(ids string, severity candorv1alpha1.Severity, noFix bool) findingOption {
		return func(f *candorv1alpha1.Finding) {
			f.Spec.History = cmp.Or(f.Spec.History, &candorv1alpha1.History{})
			dates := candorv1alpha1.EntryDates{Severity: severity, NoFix: noFix}
			f.Spec.History.Open = append(f.Spec.History.Open, candorv1alpha1.EntryGroup{IDs: ids, EntryDates: dates})
			f.Spec.Evidence.Artifact.Repository = f.Name
		}
	}
	list := []candorv1alpha1.Finding{
		newFinding("a", "CRITICAL", withIDs("V W X", "CRITICAL", true)),
		newFinding("b", "CRITICAL", withIDs("V W X", "CRITICAL", true), withIDs("H I J", "HIGH", false)),
		newFinding("c", "CRITICAL", withIDs("C", "CRITICAL", false)),
		newFinding("d", "CRITICAL", withIDs("C D", "CRITICAL", false)),
	}
	var rows, images, ids []string
	for _, p := range RankProblems(list, nil, noon) {
		rows = append(rows, p.Finding+": "+p.Reason)
	}
	for _, image := range ListImages(detailsOf(t, "", list...), noon) {
		images = append(images, image.Name)
	}
	vulnerabilities, _ := ListVulnerabilities(detailsOf(t, "", list...), noon)
	for _, v := range vulnerabilities {
		ids = append(ids, v.ID)
	}
	g := NewWithT(t)
	g.Expect(rows).To(HaveExactElements(
		"d: 2 critical; 2 fixable", "c: 1 critical; 1 fixable", "b: 3 critical, 3 high; 3 fixable (0 critical)", "a: 3 critical"))
	g.Expect(images).To(HaveExactElements("d", "c", "b", "a"))
	g.Expect(ids).To(HaveExactElements("C", "D", "J", "I", "H", "X", "W", "V"))
}

func TestExploitsThatAFindingOmitsAreCounted(t *testing.T) {
	g, f := NewWithT(t), newFinding("web", "HIGH", withExploits("CVE-1", "CVE-2"))
	f.Spec.Evidence.ExploitedTotal = 18
	g.Expect(RankProblems([]candorv1alpha1.Finding{f}, nil, noon)).To(ConsistOf(And(
		HaveField("Reason", ContainSubstring("CVE-1 and 17 more")), HaveField("ExploitedTotal", int32(18)))))
	g.Expect((&History{Finding: &f}).exploitedStep().Reason).To(ContainSubstring("and 16 more"))
}

func TestContainersInTheSameWorkloadCountAsOneWorkload(t *testing.T) {
	sidecar := newFinding("web", "HIGH", withDigest("same"))
	sidecar.Name, sidecar.Spec.Source.Container = "web-sidecar", "sidecar"
	problems := RankProblems([]candorv1alpha1.Finding{newFinding("web", "HIGH", withDigest("same")), sidecar}, nil, noon)
	g := NewWithT(t)
	g.Expect(problems).To(HaveLen(1))
	g.Expect(problems[0].OtherWorkloads).To(BeEmpty())
}

func TestAReceivedSignalIsDescribedByItsSummary(t *testing.T) {
	signal := newFinding("shell", "HIGH")
	signal.Spec.Evidence, signal.Spec.Summary = nil, "A shell was spawned in a container"
	NewWithT(t).Expect(RankProblems([]candorv1alpha1.Finding{signal}, nil, noon)).To(ConsistOf(HaveField("Reason", "A shell was spawned in a container")))
}

func TestAWorkloadWithoutPodsComesLast(t *testing.T) {
	g := NewWithT(t)
	list := []candorv1alpha1.Finding{newFinding("legacy", "CRITICAL"), newFinding("web", "HIGH")}
	basis := Basis{Containers: []ContainerCoverage{{Container: coverage.Container{Namespace: "team-a", Kind: "Deployment", Name: "web"}}}}
	g.Expect(RankProblems(list, basis.Running(), noon)).To(HaveExactElements(
		And(HaveField("Finding", "web"), HaveField("IsIdle", false)),
		And(HaveField("Finding", "legacy"), HaveField("Reason", HaveSuffix("; no Pods")))))

	basis.Unknown = []string{"The pods could not be listed."}
	g.Expect(RankProblems(list, basis.Running(), noon)).To(HaveExactElements(HaveField("Finding", "legacy"), HaveField("Finding", "web")))
}
