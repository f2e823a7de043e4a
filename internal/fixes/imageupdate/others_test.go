// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAnotherPullRequestsVersionIsScannedFirstAndMakesNoneOfTheScopeNeedless(t *testing.T) {
	for version, want := range map[string]string{"1.2.0": "1.2.0" + "1.0.3", "1.0.2": "1.0.2"} {
		image := newTrial([3]string{})
		image.Spec.Image.Tag = "1.0.0"
		image.Status.Candidates = []candorv1alpha1.Candidate{{Tag: "1.0.3"}, {Tag: "1.0.1"}, {Tag: version}}
		image.Status.PullRequest.Others = []candorv1alpha1.OtherPullRequest{{Version: version}}
		NewWithT(t).Expect(image.scan()).To(Equal(want))
	}
}

func TestOtherPullRequestsAddAtMostThreeVersions(t *testing.T) {
	pr := &candorv1alpha1.PullRequestStatus{Others: []candorv1alpha1.OtherPullRequest{
		{}, {Version: "1.1.0"}, {Version: "1.1.0"}, {Version: "1.2.0"}, {Version: "1.3.0"}, {Version: "1.4.0", PlaceHash: "confirmed"},
	}}
	NewWithT(t).Expect(OtherVersions(&candorv1alpha1.ImageUpdateStatus{PullRequest: pr})).To(HaveExactElements("1.4.0", "1.1.0", "1.2.0"))
}

func TestOnlyVersionsWithinTheScopeCanBeProposed(t *testing.T) {
	for _, test := range []struct {
		isChart bool
		scope   candorv1alpha1.UpdateScope
		want    string
	}{
		{false, "", "1.0.1"}, {false, "Minor", "1.0.1 1.1.0 1.4.0"}, {true, "", "1.0.1"}, {true, "Minor", "1.0.1 1.1.0"},
	} {
		u := &candorv1alpha1.ImageUpdate{}
		u.Spec.Image.Tag = "1.0.0"
		for _, version := range []string{"1.0.1", "1.1.0", "1.4.0", "2.0.0"} {
			c := candorv1alpha1.Candidate{Tag: version}
			if test.isChart {
				c.Chart = &candorv1alpha1.ChartUpdate{Name: "store", CurrentVersion: "1.0.0", Version: version}
			}
			if test.isChart && version == "1.4.0" {
				c.Chart.Step = candorv1alpha1.ChartStepSkipsMinor
			}
			u.Status.Candidates = append(u.Status.Candidates, c)
		}
		var versions []string
		ApplyScope(u, test.scope)
		for _, c := range WithProposable(u).Status.Candidates {
			versions = append(versions, c.Version())
		}
		NewWithT(t).Expect(strings.Join(versions, " ")).To(Equal(test.want))
	}
}

func TestAWordIsAVersionOnlyIfItFollowsTheRunningOne(t *testing.T) {
	const chart = "registryCheck: {kind: Chart}, origin: {chart: store, chartVersion: "
	for _, test := range []struct{ status, word, want string }{
		{"", "v1.0.1", "1.0.1"},
		{"", "1.0.0", ""},
		{"", "1.0.1-alpine", ""},
		{"origin: {chart: store, chartVersion: 4.0.0}", "1.0.1", "1.0.1"},
		{chart + "4.0.0}", "1.0.1", ""},
		{chart + "4.0.0}", "v4.1.0", "4.1.0"},
		{chart + "v4.0.0}", "4.1.0", "v4.1.0"},
		{chart + "4.0.0}", "4.1.0-rc.1", ""},
		{chart + "4.x}", "4.1.0", ""},
		{chart + "v4.0.0}", "4.1.0+" + strings.Repeat("a", 122), ""},
	} {
		NewWithT(t).Expect(ParseNewer(updateWith(test.status), test.word)).To(Equal(test.want), "%+v", test)
	}
}

func TestAMergedVersionAndAPinnedDigestAreInputsOfTheSearch(t *testing.T) {
	u := updateWith("pullRequest: {state: Merged, external: true, tag: 1.0.1, others: [{version: 1.0.2, digest: a}, {version: 1.0.3}]}")
	NewWithT(t).Expect(OtherInputs(&u.Status)).To(Equal([]string{"1.0.1", "1.0.2", "1.0.3", "a"}))
}

func TestAVerdictAppliesOnlyToTheImagesThatWereScanned(t *testing.T) {
	const (
		sets   = "pullRequest: {others: [{placeHash: p, version: 1.0.1}]}, "
		pins   = "pullRequest: {others: [{placeHash: p, version: 1.0.1, digest: a}]}, "
		better = "candidates: [{tag: 1.0.1, digest: a, verdict: Better}]"
	)
	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) bool { return VerdictOn(u, &u.Status.PullRequest.Others[0]) != nil }, []example{
		{true, sets + better},
		{true, pins + better},
		{true, pins + "candidates: [{tag: 1.0.1, digest: none, verdict: Rejected}]"},
		{true, sets + "candidates: [{tag: 1.0.1, verdict: Unknown, reason: EndOfLife}]"},
		{true, sets + "candidates: [{tag: 1.0.1}], proposal: {tag: 1.0.1, verdict: Better}"},
		{true, hasWorker + "pullRequest: {others: [{placeHash: p, version: 1.0.0}]}, candidates: [{tag: 1.0.0, verdict: Better}]"},
		{false, "pullRequest: {others: [{version: 1.0.1}]}, " + better},
		{false, sets + hasWorker + better},
		{false, pins + "candidates: [{tag: 1.0.1, digest: b, verdict: Better}]"},
		{false, sets + "candidates: [{tag: 1.0.1, digest: none, verdict: Unknown, reason: Unavailable}]"},
		{false, sets + "proposal: {tag: 1.0.2, verdict: Better}"},
		{false, sets + "proposal: {tag: 1.0.1, verdict: Better, runningIn: staging}"},
	})
}

func TestPeopleSeeAnExternalPullRequestsVersionOnlyIfItIsAGain(t *testing.T) {
	const external, better = "pullRequest: {state: Open, external: true, tag: 2.0.0}, ", "candidates: [{tag: 2.0.0, verdict: Better}], "
	g := NewWithT(t)
	u := updateWith(external + better + "proposal: {tag: 1.0.1}")
	g.Expect(WithLinkedOffer(u).Status.Offer()).To(haveTag("2.0.0"))
	u.Spec.Containers = nil
	g.Expect(WithLinkedOffer(u).Status.Offer()).To(haveTag("1.0.1"), "the image has no Findings")

	for _, status := range []string{
		external,
		external + "candidates: [{tag: 2.0.0, verdict: Rejected}]",
		external + "proposal: {tag: 2.0.0, verdict: Better}",
		better + "pullRequest: {state: Open, tag: 2.0.0}",
	} {
		u := updateWith(status)
		g.Expect(WithLinkedOffer(u)).To(BeIdenticalTo(u), status)
	}
}
