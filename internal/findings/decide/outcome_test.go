// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package decide

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/reader"
)

func TestWhatBecomesOfAFindingWhoseWorkloadChanges(t *testing.T) {
	type steps = []func(*fakeCluster)
	scan := func(report findings.Report) func(*fakeCluster) { return func(c *fakeCluster) { c.report(0, report) } }
	run := func(build string) func(*fakeCluster) { return func(c *fakeCluster) { c.runPod(0, build) } }
	stop := func(c *fakeCluster) { c.deletePod(0) }
	loseReport := func(c *fakeCluster) { c.deleteReport(0) }
	endGrace := func(c *fakeCluster) { c.advance(grace) }
	narrow := func(c *fakeCluster) { c.policies[0].Spec.MinSeverity = "CRITICAL" }
	replace := func(c *fakeCluster) { c.finding.Spec.Observed = candorv1alpha1.OutcomeReplaced }
	addUnknownPod := func(c *fakeCluster) { c.runPod(-1, "unknown") }
	fix := func(c *fakeCluster) {
		c.runPod(0, "new")
		c.report(0, latest("new"))
	}
	runAndScanOld := func(c *fakeCluster) {
		c.reports[c.subject(0)] = latest("old")
		c.runPod(0, "old")
	}
	otherTag := latest("old")
	otherTag.Artifact = candorv1alpha1.Artifact{Repository: "shop/web", Tag: "next"}

	for name, test := range map[string]struct {
		steps  steps
		want   candorv1alpha1.Outcome
		reason string
	}{
		"the same image is clean":                {steps{scan(latest("old"))}, isStale, "image is unchanged"},
		"it is clean, and its digest is omitted": {steps{scan(withoutDigest())}, isStale, "image is unchanged"},
		"a clean tag does not run yet":           {steps{scan(otherTag), endGrace}, stillPresent, "runs the tag latest"},
		"the ID is rated lower":                  {steps{scan(latest("old", "CVE-1:LOW"))}, outOfPolicy, ""},
		"neither a report nor Pods":              {steps{stop, loseReport, endGrace}, isStale, ""},
		"a stale Finding's image still runs":     {steps{loseReport, endGrace, scan(latest("new"))}, stillPresent, "still runs"},
		"the scanner had withdrawn the ID":       {steps{scan(latest("old")), scan(latest("new"))}, isStale, ""},
		"an unknown image runs next to the old":  {steps{addUnknownPod, scan(latest("new")), endGrace}, stillPresent, "web-0 still runs"},
		"the policy is narrowed during a gap":    {steps{narrow, scan(latest("new"))}, outOfPolicy, ""},
		"a replaced Finding stays replaced":      {steps{replace, loseReport, endGrace}, candorv1alpha1.OutcomeReplaced, ""},
		"a restart brings no proof":              {steps{fix, loseReport, endGrace, (*fakeCluster).restart, run("unknown"), scan(latest("new"))}, isStale, "unknown"},
		"the old image is scanned clean first":   {steps{fix, loseReport, stop, runAndScanOld}, resolved, ""},
		"an unknown image runs a clean tag":      {steps{run("unknown"), scan(latest("old")), endGrace}, isStale, "sha256:unknown"},
		"the first of two old Pods is named":     {steps{func(c *fakeCluster) { c.runPod(1, "old") }, scan(latest("new"))}, stillPresent, "web-0"},
		"a fix loses its report":                 {steps{fix, loseReport, endGrace}, isStale, ""},
		"a fix loses its report and its Pods":    {steps{fix, loseReport, endGrace, stop}, resolved, ""},
		"an unknown image follows a fix":         {steps{fix, run("unknown"), endGrace}, isStale, "sha256:unknown"},
		"the old image returns, and is clean":    {steps{fix, stop, scan(latest("old")), run("old")}, resolved, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			c := newRunningSet(t, "CVE-1")
			for _, step := range test.steps {
				step(c)
			}

			g.Expect(c.finding.Spec.Observed).To(Equal(test.want))
			g.Expect(c.finding.Spec.ObservedReason).To(ContainSubstring(test.reason))
			g.Expect(c.finding.Spec.ObservedReason).NotTo(ContainSubstring("exception"))
		})
	}
}

func TestARemovedContainerEndsWithItsLastPod(t *testing.T) {
	for hasPod, want := range map[bool]candorv1alpha1.Outcome{true: stillPresent, false: workloadGone} {
		c := newRunningSet(t, "CVE-1")
		c.deleteReport(0)
		if !hasPod {
			c.deletePod(0)
		}
		in := c.input()
		in.IsContainerRemoved = true

		NewWithT(t).Expect(Next(c.finding, in)).To(HaveField("Finding.Spec.Observed", want))
	}
}

func TestADeletedWorkloadsPodsAreReadOnlyIfTheyCanProveItsReturn(t *testing.T) {
	for _, test := range []struct {
		kind      string
		report    findings.Report
		readsPods bool
	}{
		{"DaemonSet", latest("old", "CVE-1"), true},
		{"DaemonSet", withoutDigest("CVE-1"), false},
		{"Job", latest("old", "CVE-1"), false},
	} {
		c := newWorkload(t, test.kind)
		c.reports[reader.Ref{Kind: c.kind, Name: c.name}] = test.report
		c.reconcile()
		clear(c.reports)
		c.setState(reader.WorkloadGone)

		c.podReads = nil
		c.restart()
		readsPods := len(c.podReads) > 0
		NewWithT(t).Expect(readsPods).To(Equal(test.readsPods), "%s %v", test.kind, test.report.Artifact)
	}
}

func TestAPolicyChangeWritesNoResolvedFinding(t *testing.T) {
	c := newResolvedDeployment(t)
	c.policies[0].Spec.MinSeverity = "LOW"

	NewWithT(t).Expect(c.writesDuring(c.reconcile)).To(BeZero())
}

func TestAnUnreadableWorkloadThatHasRevisionsIsNotGone(t *testing.T) {
	c := newDeployment(t, "CVE-1")
	c.state = reader.WorkloadUnknown
	c.deleteReport(1)
	c.advance(grace)

	NewWithT(t).Expect(c.outcome()).To(Equal("Stale"))
}

func TestAFixNeedsNoReportOnceItsContainerIsRemoved(t *testing.T) {
	c := newResolvedDeployment(t)
	c.deleteReport(3)
	in := c.input()
	in.IsContainerRemoved = true
	in.UnprovenFor = grace

	NewWithT(t).Expect(Next(c.finding, in)).To(BeZero())
}

func TestAnIDIsNotFixedWhileAPodMayStillHaveIt(t *testing.T) {
	for name, test := range map[string]struct {
		kind          string
		before, after candorv1alpha1.Artifact
	}{
		"the Pod has the former tag": {"StatefulSet", candorv1alpha1.Artifact{Tag: "latest"}, candorv1alpha1.Artifact{Tag: "next"}},
		"the Pod has no report":      {podSet, candorv1alpha1.Artifact{}, candorv1alpha1.Artifact{}},
	} {
		c := newWorkload(t, test.kind)
		c.runPod(0, "old")
		c.runPod(1, "old")
		c.report(0, findings.Report{Artifact: test.before, Entries: []findings.Entry{high, fixable}})
		c.report(0, findings.Report{Artifact: test.after, Entries: []findings.Entry{high}})

		NewWithT(t).Expect(c.item(fixable.ID).Outcome).To(BeEmpty(), name)
	}
}

func TestAnIDThatIsRatedLowerDuringALongGapIsOutOfPolicy(t *testing.T) {
	c := newDeployment(t, "CVE-1", "CVE-2", "CVE-3")
	c.reports[c.subject(1)] = image("old", "CVE-1", "CVE-2:LOW")
	in := c.input()
	in.Gap = &reader.Gap{Message: "A report is missing."}
	in.UnprovenFor = grace

	g := NewWithT(t)
	result, err := Next(c.finding, in)
	g.Expect(err).NotTo(HaveOccurred())
	c.finding = result.Finding
	g.Expect(c.item("CVE-2").Outcome).To(Equal(outOfPolicy))
	g.Expect(c.item("CVE-3").Outcome).To(Equal(isStale))
}

func TestACheckBetweenSignalsCreatesNoFinding(t *testing.T) {
	NewWithT(t).Expect(Next(nil, Input{Signal: &Signal{}, Lookup: newCluster(t)})).To(BeZero())
}
