// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// trial is an image with the candidates 3, 2 and 1. remaining has their entries.
type trial struct {
	*candorv1alpha1.ImageUpdate
	remaining [3]string
	now       time.Time
}

func newTrial(remaining [3]string) *trial {
	t := &trial{&candorv1alpha1.ImageUpdate{}, remaining, time.Unix(1e9, 0)}
	t.Spec.EntriesHash, t.Spec.FixableHash = "entries", "fixable"
	t.Status.Candidates = []candorv1alpha1.Candidate{{Tag: "3"}, {Tag: "2"}, {Tag: "1"}}
	t.Status.PullRequest = &candorv1alpha1.PullRequestStatus{}
	return t
}

// scan follows the plans, and returns the tags of each scan, such as "3 21".
func (t *trial) scan() string {
	var scans string
	for range 5 {
		plan := PlanScan(t.ImageUpdate, nil, t.now)
		t.Status.Candidates = plan.Candidates
		for _, i := range plan.Due {
			c := newBaseline("alpine").Judge(plan.Candidates[i], newReport("alpine", t.remaining[i]))
			c.ScanTime = metav1.NewTime(t.now)
			t.Status.Candidates[i] = c
			t.Status.Scan = &candorv1alpha1.CandidateScan{StartTime: c.ScanTime, InputsHash: ScanHash(t.ImageUpdate), FixableHash: FixableHash(t.ImageUpdate)}
			scans += c.Tag
		}
		scans += " "
	}
	t.Status.Proposal = Choose(&t.Status)
	return strings.TrimSpace(scans)
}

func TestScansStopAtACandidateThatRemovesAllThatHasAFix(t *testing.T) {
	for newest, want := range map[string]string{
		"": "3", "B/HIGH/unfixed": "3", "SUPPRESSED/HIGH/xml C/LOW/bash": "3",
		"B/HIGH/zlib": "3 21", "N/CRITICAL/x": "3 21", "KEV1/HIGH/unfixed": "3 21",
	} {
		NewWithT(t).Expect(newTrial([3]string{newest}).scan()).To(Equal(want), newest)
	}
}

func TestAMergedVersionMakesNoScanNeedlessAfterItsRollback(t *testing.T) {
	trial := newTrial([3]string{})
	trial.Status.PullRequest = &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestMerged, Tag: "2"}
	trial.Status.Candidates[1].Rollback = &candorv1alpha1.WorkloadRollback{}

	g := NewWithT(t)
	g.Expect(trial.scan()).To(HavePrefix("3"))
	g.Expect(trial.Status.Proposal).To(haveTag("3"))
}

func TestAVersionThatHasFailedMakesNoScanNeedless(t *testing.T) {
	for _, test := range []struct {
		state           candorv1alpha1.RolloutState
		pullRequest     candorv1alpha1.PullRequestState
		scans, proposal string
	}{
		{candorv1alpha1.RolloutFailed, "", "3 21", "2"},
		{candorv1alpha1.RolloutTakenBack, "", "3 21", "2"},
		{candorv1alpha1.RolloutFailed, candorv1alpha1.PullRequestOpen, "3 21", "3"}, // another namespace closes no pull request
		{candorv1alpha1.RolloutRunning, "", "3", "3"},
	} {
		trial := newTrial([3]string{})
		trial.Status.PullRequest = &candorv1alpha1.PullRequestStatus{State: test.pullRequest, Tag: "3"}
		trial.Status.Candidates[0].RolloutResult = &candorv1alpha1.RolloutResult{State: test.state}

		g := NewWithT(t)
		g.Expect(trial.scan()).To(Equal(test.scans), "%v", test)
		g.Expect(trial.Status.Proposal).To(haveTag(test.proposal), "%v", test)
	}
}

func TestAVerdictIsRenewedOnlyIfItCanBeUsed(t *testing.T) {
	changes := map[string]func(*trial){
		"unfixed": func(t *trial) { t.Spec.EntriesHash = "other" },
		"fixable": func(t *trial) { t.Spec.EntriesHash, t.Spec.FixableHash = "other", "other" },
		"retry":   func(t *trial) { t.Annotations = map[string]string{candorv1alpha1.AnnotationRetry: "1"} },
		"day":     func(t *trial) { t.now = t.now.Add(ProofLifetime) },
		"week":    func(t *trial) { t.now = t.now.Add(maxDeferral) },
		"turn": func(t *trial) {
			t.Status.PullRequest.Wait = &candorv1alpha1.PullRequestWait{Reason: candorv1alpha1.WaitScan}
		},
		"open": func(t *trial) {
			t.Status.PullRequest.State, t.Status.PullRequest.Tag = candorv1alpha1.PullRequestOpen, "3"
		},
		"reopened": func(t *trial) {
			t.Status.PullRequest.State, t.Status.PullRequest.Tag = candorv1alpha1.PullRequestOpen, "1"
		},
		"declined": func(t *trial) { t.Status.PullRequest.DeclinedTags = []string{"3"} },
	}
	for events, want := range map[string]struct {
		scans        string
		needsRecheck bool
	}{
		"turn": {"", false}, "unfixed": {"", true}, "week": {"", true}, "open day": {"", true},
		"fixable": {"3", false}, "retry": {"3", false}, "day turn": {"3", false},
		"unfixed turn": {"3", false}, "unfixed open": {"3", false}, "unfixed week": {"3", false},
		"declined": {"2", false}, "unfixed declined": {"2", false}, "reopened": {"1", false},
	} {
		g, image := NewWithT(t), newTrial([3]string{})
		image.scan()
		for event := range strings.FieldsSeq(events) {
			changes[event](image)
		}
		g.Expect(image.scan()).To(Equal(want.scans), events)
		g.Expect(image.Status.Proposal.Tag).To(Equal(cmp.Or(want.scans, "3")), events)
		g.Expect(NeedsRecheck(image.ImageUpdate, image.now)).To(Equal(want.needsRecheck), events)
	}
}

func TestAChartVersionThatChangesAnotherImageIsStillScanned(t *testing.T) {
	front := candorv1alpha1.ImageChange{From: candorv1alpha1.Artifact{Repository: "front"}}
	worker := candorv1alpha1.ImageChange{From: candorv1alpha1.Artifact{Repository: "worker"}}
	image := newTrial([3]string{})
	for i, images := range [][]candorv1alpha1.ImageChange{{front}, {front, worker}, {front}} {
		image.Status.Candidates[i].Chart = &candorv1alpha1.ChartUpdate{Version: fmt.Sprint(i), Images: images}
	}
	NewWithT(t).Expect(image.scan()).To(Equal("3 2"))
}

func TestNoOtherCandidateIsScannedUntilTheRunningImageCanBe(t *testing.T) {
	g, image := NewWithT(t), newTrial([3]string{})
	image.scan()
	image.Status.Candidates[0] = Baseline{}.Judge(image.Status.Candidates[0], nil)
	g.Expect(image.scan()).To(BeEmpty())
	g.Expect(image.Status.Candidates).To(HaveEach(HaveField("Reason", candorv1alpha1.UnknownRunningScanFailed)))

	image.Status.Candidates[0] = newBaseline("alpine").Judge(image.Status.Candidates[0], nil)
	image.Status.Candidates[1] = WithoutVerdict(image.Status.Candidates[1])
	g.Expect(image.scan()).To(Equal("2"), "only the scan of a candidate has failed")
}

func TestAScanIsDueOnlyIfItCanChangeTheNextStep(t *testing.T) {
	const (
		complete = removesOne + "removesAllFixable: true, "
		later    = "{tag: 2.0.0, beyondScope: true}"
	)
	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) []int {
		u.Spec.Urgency = candorv1alpha1.Urgency{Exploited: true, ExploitsHash: "all"}
		u.Status.Scan = &candorv1alpha1.CandidateScan{InputsHash: ScanHash(u)}
		return PlanScan(u, nil, buildTime).Due
	}, []example{
		{ConsistOf(1), "candidates: [{" + complete + "tag: 1.0.2}, {tag: 1.0.1}], pullRequest: {state: Open, tag: 1.0.2, others: [{version: 1.0.1}]}"},
		{ConsistOf(1), "candidates: [{" + complete + "chart: {version: v2, images: [" + changesDB + "]}}, {chart: {version: v3, images: [" + changesWeb + "]}}]"},
		{ConsistOf(1), "candidates: [{" + complete + "chart: {version: v2, images: [" + changesDB + "]}}, " + later + "]"},
		{ConsistOf(1), "candidates: [{verdict: Unknown, reason: RunningScanFailed, chart: {version: v2, images: [" + changesDB + "]}}, {chart: {version: v3, images: [" + changesWeb + "]}}]"},
		{BeEmpty(), "candidates: [{tag: 1.0.1, verdict: Better, remaining: {exploited: 1}, urgency: {exploitsHash: all}}, " + later + "]"},
		{BeEmpty(), "candidates: [{tag: 1.0.1, verdict: Unknown, reason: RunningScanFailed}, " + later + "]"},
		{BeEmpty(), "candidates: [{beyondScope: true, verdict: Skipped, chart: {version: v2}}]"},
		{BeEmpty(), "candidates: [{" + complete + "tag: 1.0.1}], pullRequest: {wait: {reason: OpenLimit}}"},
	})
}

func TestAVerdictWithoutAScanSurvivesAnOutdatedScan(t *testing.T) {
	u := updateWith("candidates: [{" + builtLongAgo + "tag: 1.0.1, verdict: Rejected, missingPlatforms: linux/arm64}]")
	u.Status.Candidates = append(u.Status.Candidates, Unpublished("1.0.2"))
	NewWithT(t).Expect(PlanScan(u, nil, buildTime)).To(Equal(Plan{Candidates: u.Status.Candidates}))
}
