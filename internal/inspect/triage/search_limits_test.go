// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/policy"
	"github.com/candor-dev/candor/test/support/match"
)

func TestASearchWarnsOnlyAboutWhatItCanHaveMissed(t *testing.T) {
	const ghsa, other = "GHSA-jfh8-c2jp-5v3q", "CVE-2020-0001"
	bundle := debEntry("RHSA-2024:1234", "HIGH", "xz", "1.1")
	revision := newRevision("ReplicaSet", "web-1", "Deployment/web", 1)
	podIn := func(phase corev1.PodPhase) any {
		pod := newPod(strings.ToLower(string(phase)), "", "a")
		pod.Status.Phase = phase
		return pod
	}
	deleted := newRevision("ReplicaSet", "old", "", 1)
	deleted.SetDeletionTimestamp(&metav1.Time{Time: scanTime})
	rhacs, recorded := fromProvider("rhacs"), scanned(-2, high(xz))
	for name, test := range map[string]struct {
		query     string
		policies  policy.Set
		resources []any
		found     int
		warnings  []string
	}{
		"an advisory in place of CVEs": {query: xz, resources: scannedWorkload("web", bundle), warnings: []string{"RHSA-2024:1234"}},
		"an advisory beside the CVE":   {query: xz, resources: scannedWorkload("web", bundle, debEntry(xz, "HIGH", "xz", "1.1")), found: 1},
		"an alias without a match":     {query: ghsa, warnings: []string{"under its CVE ID"}},
		"an alias with a match":        {query: ghsa, resources: scannedWorkload("web", debEntry(ghsa, "HIGH", "xz", "1.1")), found: 1},
		"resources that have ended":    {query: xz, resources: []any{podIn(corev1.PodFailed), podIn(corev1.PodSucceeded), deleted}},
		"a Pod without its controller": {query: xz, resources: []any{newPod("web-1-a", "ReplicaSet/web-1", "a")}},
		"a removed container":          {query: xz, resources: append(scannedWorkload("web"), newFindingWithEntry("trivy", 1, xz, withSpec("source: {container: old}")))},
		"stale with open IDs":          {query: xz, resources: append(scannedWorkload("web"), *webFinding(recorded, staleSince(-1), withSpec("observedReason: Outage"))), found: 1, warnings: []string{"Outage"}},
		"stale without a history":      {query: xz, resources: append(scannedWorkload("web"), *webFinding(staleSince(-1), withSpec("observedReason: Outage"))), warnings: []string{"Outage", "truncated"}},
		"unlisted reports":             {query: xz, resources: []any{revision, unlisted("VulnerabilityReport")}},
		"unlisted Pods":                {query: xz, resources: []any{newCronJob("backup", "tar:1", true), unlisted("Pod")}},
		"no evidence":                  {query: xz, resources: []any{*webFinding(fromProvider("webhook"), withoutEvidence)}},
		"unconfirmed checks":           {query: "web", resources: []any{*webFinding(fromProvider("trivy/config"), scanned(-2, high("A")), withSpec("observedReason: Outage"))}},
		"a CVE among checks":           {query: "web", resources: []any{*webFinding(fromProvider("trivy/config"), recorded)}, found: 1},
		"one of two IDs":               {query: xz + "," + other, resources: []any{newFindingWithEntry("webhook", 2, xz)}, found: 1, warnings: []string{"truncated"}},
		"a selected scanner":           {query: xz, policies: policyFor("trivy", "trivy/cluster"), resources: []any{revision}, warnings: []string{"no usable"}},
		"an unread scanner":            {query: xz, policies: policyFor("rhacs"), resources: []any{revision}, warnings: []string{"HIGH"}},
		"an unread scanner elsewhere":  {query: xz, resources: []any{revision, *webFinding(rhacs, recorded, inNamespace("b"))}, found: 1, warnings: []string{"selects. For"}},
		"a stale history":              {query: "tar", resources: []any{*webFinding(rhacs, recorded, staleSince(-1))}, warnings: []string{"some of the packages"}},
		"a history at its limit":       {query: other, resources: []any{*webFinding(rhacs, recorded, withOmittedIDs)}, warnings: []string{"rhacs", "truncated"}},
		"no history":                   {query: other, resources: []any{*webFinding(rhacs)}, warnings: []string{"rhacs", "truncated"}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			q := ParseQuery(test.query)
			s := NewSearch()
			s.Keep = q.Keep()
			list := fill(s, test.resources)
			s.Scanners = NewScanners(test.policies, list)

			result := runSearch(t, q, s, list)
			g.Expect(result.Occurrences).To(HaveLen(test.found))
			g.Expect(result.Warnings).To(mention(test.warnings...))

			elsewhere := s.Run(ParseQuery(xz), func(string, string) bool { return false })
			g.Expect(elsewhere.Occurrences).To(BeEmpty())
			g.Expect(elsewhere.Warnings).To(BeEmpty())
		})
	}
}

func TestAFailedFetchIsNotBlamedOnMissingVariables(t *testing.T) {
	p := newFilledPlanner(RuleSet{})
	p.Search.Scanners.FailFetch()
	NewWithT(t).Expect(planFor(t, p, webFinding(fromProvider("rhacs"))).Warnings).To(ConsistOf(HaveSuffix("were not read.")))
}

func TestTheReportsOfAnUnselectedScannerStillCoverTheirContainers(t *testing.T) {
	s := NewSearch()
	s.Scanners = NewScanners(policyFor("rhacs"), nil)
	NewWithT(t).Expect(basisOf(t, s, BasisInput{}, newWorker(0)...).Containers).To(ConsistOf(HaveField("Cause", BeEmpty())))
}

func TestAKindCanBeListedInSomeNamespaces(t *testing.T) {
	g := NewWithT(t)
	s := NewSearch()
	s.MarkListedIn("Pod", func(namespace string) bool { return namespace == "a" })
	g.Expect(s.IsListedIn("Pod", "a")).To(BeTrue())
	g.Expect(s.IsListedIn("Pod", "b")).To(BeFalse())
}

func TestAStatefulSetIsKnownThroughItsPods(t *testing.T) {
	g := NewWithT(t)
	s := NewSearch()
	fill(s, newWorker(0))
	worker := refOf(findings.Subject{Kind: "StatefulSet", Name: "worker"})
	g.Expect(s.inventory.Exists(t.Context(), "team-a", worker)).To(BeTrue())
	g.Expect(s.inventory.Exists(t.Context(), "team-b", worker)).To(BeFalse())
	worker.Name = "db"
	g.Expect(s.inventory.Exists(t.Context(), "team-a", worker)).To(BeFalse())
}

func TestAnInvalidReportIsNamedAndHasNoView(t *testing.T) {
	g := NewWithT(t)
	s := NewSearch()
	g.Expect(s.HasReports()).To(BeFalse())
	g.Expect(s.DescribeInvalidReports()).To(BeEmpty())

	invalid := newReport("StatefulSet", "db")
	invalid.Object["report"] = "invalid"
	fill(s, append(newWorker(0), invalid))
	g.Expect(s.DescribeInvalidReports()).To(match.Substrings("1 report", "statefulset-db-app"))
	g.Expect(s.ReadViews(t.Context(), SearchedReportTypes()[0])).To(And(HaveLen(1), HaveKey(HaveField("Name", "worker"))))
}

func TestAnOccurrenceHasTheHistoryOfTheScannerThatSawItFirst(t *testing.T) {
	occurrences := []Occurrence{{Namespace: "team-a", Workload: "Deployment/web", Container: "app", ID: xz}}
	ParseQuery(xz).AddHistory(occurrences, []candorv1alpha1.Finding{
		*webFinding(scanned(-2, high(xz))), *webFinding(scanned(-5, high(xz)), markSuppressed), *webFinding(scanned(-3, high(xz))),
	})
	NewWithT(t).Expect(occurrences[0]).To(And(HaveField("FirstSeenTime", daysFromNoon(-5)), HaveField("IsSuppressed", true)))
}
