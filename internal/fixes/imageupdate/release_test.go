// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
)

// reportWith returns a report whose IDs start with their severity, or nil for "failed".
func reportWith(ids string) *findings.Report {
	if ids == "failed" {
		return nil
	}
	report := &findings.Report{OSFamily: "alpine"}
	for id := range strings.FieldsSeq(ids) {
		severity, _, _ := strings.Cut(id, "-")
		report.Entries = append(report.Entries, findings.Entry{ID: id, Rank: findings.RankOf(severity)})
	}
	return report
}

func TestAFailedScanKeepsThePullRequestsVersionForAllImagesOfARelease(t *testing.T) {
	worker, none := candorv1alpha1.Artifact{Repository: "worker", Digest: "old"}, &candorv1alpha1.VulnerabilitySet{}
	candidate := func(version, digest string, verdict candorv1alpha1.Verdict) *candorv1alpha1.Candidate {
		chart := &candorv1alpha1.ChartUpdate{Version: version, Images: []candorv1alpha1.ImageChange{{From: worker}}}
		return &candorv1alpha1.Candidate{Digest: digest, Verdict: verdict, Removed: none, Added: none, Chart: chart}
	}
	u, manager := &candorv1alpha1.ImageUpdate{Spec: candorv1alpha1.ImageUpdateSpec{Image: worker}}, &candorv1alpha1.ImageUpdate{}
	manager.Status.Proposal = candidate("1.0.1", "front", candorv1alpha1.VerdictBetter)
	manager.Status.PullRequest = &candorv1alpha1.PullRequestStatus{State: candorv1alpha1.PullRequestOpen, Tag: "1.0.1"}
	u.Status.Proposal = candidate("1.0.1", "worker", candorv1alpha1.VerdictBetter)
	u.Status.Candidates = []candorv1alpha1.Candidate{
		*candidate("1.0.2", "newer", candorv1alpha1.VerdictBetter), *candidate("1.0.1", "worker", candorv1alpha1.VerdictUnknown),
	}
	NewWithT(t).Expect(ChooseFor(u, []*candorv1alpha1.ImageUpdate{manager})).To(Equal(u.Status.Proposal))
}

func TestAChartMustBeBetterInSumAndNoImageMayAddASeriousVulnerability(t *testing.T) {
	// scans has the arguments of reportWith for the running and the new version of one image.
	type scans struct{ before, after string }
	for name, test := range map[string]struct {
		front, worker scans
		want          string
	}{
		"both images lose vulnerabilities": {
			front: scans{before: "HIGH-1 HIGH-2"}, worker: scans{before: "HIGH-1"},
			want: "Better: Chart version 2.0.1 changes 2 images, removes 2 vulnerabilities and adds none.",
		},
		"one image keeps the vulnerability that the other loses": {
			front: scans{before: "HIGH-1"}, worker: scans{before: "HIGH-1", after: "HIGH-1"},
			want: "Better: Chart version 2.0.1 changes 2 images, removes 1 vulnerability and adds none.",
		},
		"an image adds a LOW vulnerability": {
			front: scans{before: "HIGH-1", after: "LOW-2"},
			want:  "Better: Chart version 2.0.1 changes 2 images, removes 1 vulnerability and adds 1",
		},
		"one image loses a CRITICAL vulnerability, and the other adds a HIGH one": {
			front: scans{before: "CRITICAL-1"}, worker: scans{before: "HIGH-2", after: "HIGH-3"},
			want: "TradeOff: Chart version 2.0.1 changes 2 images, removes 2 vulnerabilities (1 critical,",
		},
		"a vulnerability moves to the other image": {
			front: scans{before: "HIGH-1 HIGH-2"}, worker: scans{after: "HIGH-1"},
			want: "Rejected: Chart version 2.0.1 removes 2 vulnerabilities (2 high), but adds HIGH-1 (HIGH) in worker 7.1.",
		},
		"only an unselected vulnerability is gone": {
			front: scans{before: "HIGH-1", after: "HIGH-1"}, worker: scans{before: "LOW-unselected"},
			want: "Rejected: Chart version 2.0.1 removes no vulnerabilities.",
		},
		"the scan of one image fails": {
			front: scans{before: "CRITICAL-1"}, worker: scans{after: "failed"},
			want: "Unknown: The scanner wrote no complete report about worker 7.1 of chart version 2.0.1.",
		},
	} {
		t.Run(name, func(t *testing.T) {
			g, wanted := NewWithT(t), sets.New("HIGH-1", "HIGH-2", "CRITICAL-1", "CRITICAL-2")
			compare := func(image scans) Comparison {
				return Comparison{Baseline: Baseline{Report: reportWith(image.before), Wanted: wanted}, Report: reportWith(image.after)}
			}
			chart := &candorv1alpha1.ChartUpdate{Version: "2.0.1", Images: []candorv1alpha1.ImageChange{
				{To: candorv1alpha1.Artifact{Repository: "shop/front", Tag: "3.1"}},
				{To: candorv1alpha1.Artifact{Repository: "shop/worker", Tag: "7.1"}},
			}}

			judged := Judge(candorv1alpha1.Candidate{Chart: chart}, []Comparison{compare(test.front), compare(test.worker)})

			g.Expect(string(judged.Verdict) + ": " + judged.Message).To(HavePrefix(test.want))
			g.Expect(HasFailedScan(judged)).To(Equal(test.worker.after == "failed"), "whether another scan may change the verdict")
		})
	}
}

func TestAnImageWithTwoEmptyReportsIsNamedAndDecidesNothing(t *testing.T) {
	g, empty := NewWithT(t), &findings.Report{}
	c := candorv1alpha1.Candidate{Chart: &candorv1alpha1.ChartUpdate{Version: "2.0.1", Images: []candorv1alpha1.ImageChange{
		{To: candorv1alpha1.Artifact{Repository: "library/busybox", Tag: "1.37"}}, {To: candorv1alpha1.Artifact{Repository: "front", Tag: "3.1"}},
	}}}
	unread := Comparison{Baseline{Report: empty}, empty}
	fixed := Comparison{Baseline{Report: reportWith("HIGH-1"), Wanted: sets.New("HIGH-1")}, reportWith("")}
	judged := Judge(c, []Comparison{unread, fixed})
	g.Expect(judged.Verdict).To(Equal(candorv1alpha1.VerdictBetter))
	g.Expect(judged.Message).To(HaveSuffix("Not compared: busybox 1.37, in which the scanner found nothing."))

	searchedAgain := *c.Chart
	searchedAgain.NotCompared = "shop/reloader in Deployment web"
	g.Expect(KeepVerdict(judged, &searchedAgain).Message).To(HaveSuffix("found nothing; shop/reloader in Deployment web."))

	g.Expect(Judge(c, []Comparison{unread, unread}).Verdict).To(Equal(candorv1alpha1.VerdictUnknown))
	g.Expect(Judge(c, []Comparison{{Baseline{Report: empty}, nil}, fixed}).Reason).To(Equal(candorv1alpha1.UnknownScanFailed))
	g.Expect(Judge(c, []Comparison{{fixed.Baseline, empty}, fixed}).Reason).To(Equal(candorv1alpha1.UnknownNotComparable))
}

func TestImagesShareAReleaseOnlyIfOneEditMovesBoth(t *testing.T) {
	const (
		hasWeb = "coupling: {companions: [{repository: shop/web, tag: 1.0.0}]}, "
		origin = "origin: {kind: Application, name: a}"
		chart  = "candidates: [{chart: {release: r, currentVersion: v1}}]"
	)
	for _, test := range []struct {
		want        bool
		web, worker string
	}{
		{true, hasWorker + origin, hasWeb + origin},
		{true, hasWorker + origin, hasWeb + "origin: {message: denied}"},
		{true, chart, chart},
		{false, hasWorker + origin, hasWeb + "origin: {kind: Application, name: b}"},
		{false, hasWorker, "coupling: {companions: [{repository: shop/db, tag: 1.0.0}]}"},
		{false, "coupling: {companions: [{repository: shop/worker, tag: 0.9.0}]}", hasWeb},
		{false, chart, "candidates: [{chart: {release: r, currentVersion: v2}}]"},
		{false, chart, ""},
	} {
		worker := updateWith(test.worker)
		worker.Spec.Image.Repository = "shop/worker"
		NewWithT(t).Expect(SharesRelease(updateWith(test.web), worker)).To(Equal(test.want), "%+v", test)
	}
}

func TestACandidateMustCoverTheImagesThatOfferItsVersion(t *testing.T) {
	web := updateWith("proposal: {chart: {version: v2}}")
	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) bool { return LacksImageOf(u, web) }, []example{
		{true, "candidates: [{chart: {version: v2, images: [" + changesDB + "]}}]"},
		{false, "candidates: [{chart: {version: v2, images: [" + changesWeb + "]}}, {chart: {version: v3}}]"},
	})
}
