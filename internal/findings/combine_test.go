// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestReplacedPodNamesDoNotExceedTheMessageLimit(t *testing.T) {
	id := Identity{Provider: "openreports", Namespace: "team-a", Kind: "Deployment", Name: strings.Repeat("w", MaxName)}
	pod := Report{Subject: Subject{Namespace: "team-a", Kind: "Pod", Name: "e"}, Entries: []Entry{{ID: "a", Message: strings.Repeat("e", 256)}}}
	NewWithT(t).Expect(len(CombineReports(id, []Report{pod}).Entries[0].Message)).To(BeNumerically("<=", 256))
}

func TestReportsAboutTheSameWorkloadAreCombined(t *testing.T) {
	id := Identity{Provider: "openreports", Namespace: "team-a", Kind: "Deployment", Name: "web"}
	report := func(kind, name, reportName string, entries ...Entry) Report {
		return Report{Subject: Subject{Namespace: "team-a", Kind: kind, Name: name}, Name: reportName, Entries: entries}
	}
	rule := func(rank Rank, id, source, message string) Entry {
		return Entry{Rank: rank, ID: id, Source: source, Message: message}
	}
	combined := func(name string, entries ...Entry) Report {
		return Report{Subject: Subject{Namespace: "team-a", Kind: "Deployment", Name: "web"}, Name: name, Entries: entries}
	}
	for name, test := range map[string]struct {
		reports []Report
		want    Report
	}{
		"a report about the workload": {
			[]Report{report("Deployment", "web", "r-1", rule(High, "a", "kyverno", "web has no limits"))},
			combined("r-1", rule(High, "a", "kyverno", "web has no limits")),
		},
		"a report about a Pod, whose name is replaced": {
			[]Report{report("Pod", "web-1-x", "r-1", rule(High, "a", "kyverno", "pod web-1-x has no limits"))},
			combined("web", rule(High, "a", "kyverno", "pod web has no limits")),
		},
		"reports about the workload, its ReplicaSet and its Pods": {
			[]Report{
				report("Pod", "web-1-x", "a", rule(High, "a", "kyverno", "web-1-x")), report("Pod", "web-1-y", "b", rule(High, "a", "kyverno", "web-1-y")),
				report("ReplicaSet", "web-1", "c", rule(High, "a", "kyverno", "")), report("Deployment", "web", "r-1", rule(Low, "b", "kyverno", "")),
			},
			combined("r-1", rule(High, "a", "kyverno", ""), rule(Low, "b", "kyverno", "")),
		},
		"reports from two tools with a rule of the same name": {
			[]Report{report("Deployment", "web", "r-2", rule(Low, "a", "kyverno", "")), report("Deployment", "web", "r-1", rule(Critical, "a", "falco", ""), rule(Low, "a", "falco", ""))},
			combined("r-1", rule(Critical, "a", "falco", ""), rule(Low, "a", "falco", ""), rule(Low, "a", "kyverno", "")),
		},
		"reports without entries": {[]Report{report("Deployment", "web", "r-1"), report("Pod", "web-1-x", "r-2")}, combined("r-1")},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			g.Expect(CombineReports(id, test.reports)).To(BeComparableTo(test.want))
			for i, j := 0, len(test.reports)-1; i < j; i, j = i+1, j-1 {
				test.reports[i], test.reports[j] = test.reports[j], test.reports[i]
			}
			g.Expect(CombineReports(id, test.reports)).To(BeComparableTo(test.want), "in reverse order")
		})
	}
}

func TestAnErrorAndAnUnratedFailureOfOneRuleAreOneEntry(t *testing.T) {
	failed, unevaluated := Entry{ID: "policy/rule"}, Entry{ID: "policy/rule", IsError: true}
	NewWithT(t).Expect(SortEntries([]Entry{unevaluated, failed})).To(Equal([]Entry{failed}))
	NewWithT(t).Expect(SortEntries([]Entry{failed, unevaluated})).To(Equal([]Entry{failed}))
}

func TestOnePartialReportMakesTheCombinedReportPartial(t *testing.T) {
	NewWithT(t).Expect(CombineReports(Identity{}, []Report{{IsPartial: true}, {}}).IsPartial).To(BeTrue())
	NewWithT(t).Expect(CombineReports(Identity{}, []Report{{}, {}}).IsPartial).To(BeFalse())
}
