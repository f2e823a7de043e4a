// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

func TestTheEarlierOfTwoResultsCanBeOutdated(t *testing.T) {
	scan := func(hour int, ids ...string) Result {
		result := Result{Report: &findings.Report{}, started: time.Date(2030, 1, 1, hour, 0, 0, 0, time.UTC)}
		for _, id := range ids {
			result.Report.Entries = append(result.Report.Entries, findings.Entry{ID: id})
		}
		return result
	}
	for name, c := range map[string]struct {
		candidate, baseline Result
		want                [2]bool
	}{
		"one scan":                        {scan(1, "b"), scan(1, "a", "c"), [2]bool{false, false}},
		"a later candidate adds nothing":  {scan(2), scan(1, "a"), [2]bool{false, false}},
		"a later candidate adds an ID":    {scan(2, "b"), scan(1, "a"), [2]bool{false, true}},
		"a later baseline shares that ID": {scan(2, "b"), scan(3, "a", "b"), [2]bool{false, false}},
		"a later baseline has a new ID":   {scan(2), scan(3, "a", "c"), [2]bool{true, false}},
		"each has an ID of its own":       {scan(2, "b"), scan(3, "a", "c"), [2]bool{true, true}},
	} {
		candidate, baseline := findOutdated(c.candidate, c.baseline, scan(0, "a").Report)
		NewWithT(t).Expect([2]bool{candidate, baseline}).To(Equal(c.want), name)
	}
}

func TestAnOutdatedResultIsReplacedByOneFurtherScan(t *testing.T) {
	for name, test := range map[string]struct {
		later         string
		ids, outdated []string
	}{
		"a later candidate has no other ID":       {candidate, []string{"a"}, nil},
		"a later candidate has another ID":        {candidate, []string{"b"}, []string{current}},
		"a later baseline has the workload's IDs": {current, []string{"a"}, nil},
		"a later baseline has another ID":         {current, []string{"a", "b"}, []string{candidate}},
	} {
		g := NewWithT(t)
		r := newResults(teamPolicy())
		c := r.Update.Status.Candidates[0]
		images := map[string]Result{current: found("a"), candidate: found()}
		runScan(r, 0, images)

		images[test.later] = found(test.ids...)
		_, isComparable := r.SelectEvidence(c, runScan(r, 6*time.Hour, map[string]Result{test.later: images[test.later]}))
		g.Expect(isComparable).To(Equal(test.outdated == nil), name)
		g.Expect(r.Missing([]string{current, candidate}, start.Add(7*time.Hour))).To(ConsistOf(test.outdated), name)

		repeated := map[string]Result{}
		for _, container := range test.outdated {
			repeated[container] = images[container]
		}
		evidence, isComparable := r.SelectEvidence(c, runScan(r, 7*time.Hour, repeated))
		g.Expect(isComparable).To(BeTrue(), name)
		g.Expect(evidence[0].Baseline.Report).To(Equal(images[current].Report), name)
		g.Expect(evidence[0].Candidate.Report).To(Equal(images[candidate].Report), name)
	}
}

func TestAVerdictNeedsAResultForEachImageEvenIfItFailed(t *testing.T) {
	r := newResults(teamPolicy())
	for name, test := range map[string]struct {
		available map[string]Result
		want      bool
	}{
		"no baseline":        {map[string]Result{candidate: found()}, false},
		"no candidate":       {map[string]Result{current: found()}, false},
		"a failed baseline":  {map[string]Result{current: {}, candidate: found()}, true},
		"a failed candidate": {map[string]Result{current: found(), candidate: {}}, true},
	} {
		_, isComparable := r.SelectEvidence(r.Update.Status.Candidates[0], test.available)
		NewWithT(t).Expect(isComparable).To(Equal(test.want), name)
	}
}

func TestAVerdictHasTheTimeOfItsOldestResultAndTheFirstFailure(t *testing.T) {
	const failed = candorv1alpha1.UnknownScanFailed
	for _, test := range []struct {
		reason              candorv1alpha1.VerdictReason
		baseline, candidate Result
		want                string
	}{
		{"", found(), found(), "Verdict."},
		{failed, found(), Result{}, "Verdict."},
		{failed, found(), Result{Failure: "denied."}, "Verdict: denied."},
		{failed, Result{Failure: "timeout"}, Result{Failure: "denied"}, "Verdict: timeout."},
		{candorv1alpha1.UnknownEndOfLife, found(), Result{Failure: "denied"}, "Verdict."},
	} {
		test.baseline.started = start.Add(time.Hour)
		test.candidate.started = start

		c := Evidence{{test.baseline, test.candidate}}.Annotate(candorv1alpha1.Candidate{Reason: test.reason, Message: "Verdict."})
		NewWithT(t).Expect(c).To(And(HaveField("Message", test.want), HaveField("ScanTime.Time", start)))
	}
}

func TestEachRemovedIDMayBeNewWhileTheWorkloadHasNoReport(t *testing.T) {
	later := found("a")
	later.started = start

	isCandidateOutdated, _ := findOutdated(found(), later, nil)
	NewWithT(t).Expect(isCandidateOutdated).To(BeTrue())
}
