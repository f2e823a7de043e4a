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
