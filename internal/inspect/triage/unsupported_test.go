// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package triage

import (
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/coverage"
	"github.com/candor-dev/candor/internal/findings/history"
	"github.com/candor-dev/candor/test/support/scans"
)

func TestAReportOnAnUnsupportedSystemLeavesTheSearchIncomplete(t *testing.T) {
	for name, test := range map[string]struct {
		family        string
		os            *corev1.PodOS
		nodeSelector  map[string]string
		isUnsupported bool
	}{
		"Fedora":                     {family: "fedora", isUnsupported: true},
		"Windows in spec.os":         {os: &corev1.PodOS{Name: corev1.Windows}, isUnsupported: true},
		"Windows in a node selector": {nodeSelector: map[string]string{corev1.LabelOSStable: "windows"}, isUnsupported: true},
		"no operating system":        {nodeSelector: map[string]string{corev1.LabelOSStable: "linux"}},
	} {
		t.Run(name, func(t *testing.T) {
			pod, report := newPod("db-0", "StatefulSet/db", "a"), newReport("StatefulSet", "db")
			pod.Spec.OS, pod.Spec.NodeSelector = test.os, test.nodeSelector
			report.Object["report"].(map[string]any)["os"] = map[string]any{"family": test.family}
			_, warnings := search(t, xz, pod, report)
			if test.isUnsupported {
				NewWithT(t).Expect(warnings).To(ConsistOf(HaveSuffix(coverage.UnsupportedOS.Describe())))
			} else {
				NewWithT(t).Expect(warnings).To(BeEmpty())
			}
		})
	}
}

func TestAStaleFindingWithCompleteReportsAnswersOnlyForItsUnfixedIDs(t *testing.T) {
	const fixed = "CVE-2020-0001"
	g := NewWithT(t)
	f := newFindingWithEntry("trivy", 2, xz, func(f *candorv1alpha1.Finding) {
		f.Spec.Observed = candorv1alpha1.OutcomeStale
		f.Spec.ObservedReason = "The scanner no longer reports a vulnerability, but its package is unchanged."
		f.Spec.History = &candorv1alpha1.History{Closed: []candorv1alpha1.EntryGroup{
			{IDs: xz, EntryDates: candorv1alpha1.EntryDates{Severity: "CRITICAL", Outcome: candorv1alpha1.OutcomeStale}},
			{IDs: fixed, EntryDates: candorv1alpha1.EntryDates{Severity: "HIGH", Outcome: candorv1alpha1.OutcomeResolved}},
		}}
	})
	f.Spec.Evidence.Top = append(f.Spec.Evidence.Top, candorv1alpha1.Entry{ID: fixed, Severity: "HIGH", Package: "ws"})
	run := func(text string) Result {
		s := NewSearch()
		return runSearch(t, ParseQuery(text), s, fill(s, []any{f, newRevision("Deployment", "web", "", 1), newReport("Deployment", "web")}))
	}
	g.Expect(run(xz).Occurrences).To(ConsistOf(HaveField("IsLastKnown", true)))
	g.Expect(run(fixed)).To(And(HaveField("Occurrences", BeEmpty()), HaveField("Warnings", BeEmpty())))
}

func TestAnIDThatReturnedAfterItsFixIsLastKnown(t *testing.T) {
	f := newFindingWithEntry("trivy", 1, xz, func(f *candorv1alpha1.Finding) { f.Spec.Observed = candorv1alpha1.OutcomeStale })
	present := []findings.Entry{{ID: xz, Rank: findings.Critical}}
	for i, scan := range []history.Scan{
		{Entries: present, Unsuppressed: present},
		{Close: scans.CloseAs(candorv1alpha1.OutcomeResolved)},
		{Entries: present, Unsuppressed: present},
		{Close: scans.CloseAs(candorv1alpha1.OutcomeStale)},
	} {
		f.Spec.History = history.Update(f.Spec.History, scan, scanTime.AddDate(0, 0, 10*(i-4))).History
	}
	g, s := NewWithT(t), NewSearch()
	g.Expect(f.Spec.History.Closed).To(HaveLen(2))
	g.Expect(runSearch(t, ParseQuery(xz), s, fill(s, []any{f})).Occurrences).To(ConsistOf(HaveField("IsLastKnown", true)))
}
