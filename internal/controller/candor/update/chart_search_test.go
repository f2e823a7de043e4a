// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fault"
)

func TestAChartProposalIsWithdrawnOnlyIfASearchDisprovesIt(t *testing.T) {
	release := releaseState{"spec", "revision"}
	same := &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchChart, ReleaseHash: "spec", RevisionHash: "revision"}
	edited := &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchChart, ReleaseHash: "other", RevisionHash: "revision"}
	failure := func(reason string) error { return &fault.Fault{Reason: reason} }
	for name, c := range map[string]struct {
		last    *candorv1alpha1.RegistryCheck
		images  int
		failure error
		isKept  bool
	}{
		"another image, and no recorded release": {&candorv1alpha1.RegistryCheck{InputsHash: "inputs"}, 2, nil, true},
		"another image after an edit":            {edited, 2, nil, false},
		"an outage after an edit":                {edited, 1, failure(candorv1alpha1.ReasonChartUnavailable), true},
		"a missing chart after an edit":          {edited, 1, failure(candorv1alpha1.ReasonChartNotFound), false},
		"a missing chart without an edit":        {same, 1, failure(candorv1alpha1.ReasonChartNotFound), true},
		"an image that is not reproduced":        {same, 1, failure(candorv1alpha1.ReasonChartNotReproduced), false},
	} {
		candidate := func(images int) candorv1alpha1.Candidate {
			return candorv1alpha1.Candidate{Chart: &candorv1alpha1.ChartUpdate{Version: "1.0.1", Images: make([]candorv1alpha1.ImageChange, images)}}
		}
		u, proposal := &candorv1alpha1.ImageUpdate{}, candidate(1)
		u.Status.RegistryCheck, u.Status.Proposal, u.Status.Candidates = c.last, &proposal, []candorv1alpha1.Candidate{candidate(c.images)}
		withdrawStale(u, release, c.failure)
		NewWithT(t).Expect(u.Status.Proposal != nil).To(Equal(c.isKept), name)
	}
}

func TestAChartWithoutCandidatesCanStillSetTheImage(t *testing.T) {
	g, u := NewWithT(t), &candorv1alpha1.ImageUpdate{}
	g.Expect(wasReproduced(u)).To(BeFalse(), "before the first search")
	for reason, expected := range map[string]bool{
		candorv1alpha1.ReasonVersionsListed: true, candorv1alpha1.ReasonChartNotReproduced: true, candorv1alpha1.ReasonChartUnauthorized: false,
	} {
		u.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchChart}
		u.Status.Conditions = []metav1.Condition{{Type: candorv1alpha1.ConditionChartAvailable, Reason: reason}}
		g.Expect(wasReproduced(u)).To(Equal(expected), reason)
		u.Status.RegistryCheck.Kind = candorv1alpha1.SearchTags
		g.Expect(wasReproduced(u)).To(BeFalse(), "after a search among tags")
	}
}

func TestAnOutageOfTheChartKeepsTheProposalOfATag(t *testing.T) {
	g, u := NewWithT(t), &candorv1alpha1.ImageUpdate{}
	g.Expect(staysWithTags(u, candorv1alpha1.ReasonChartUnavailable)).To(BeFalse(), "before the first search")
	u.Status.RegistryCheck = &candorv1alpha1.RegistryCheck{Kind: candorv1alpha1.SearchTags}
	u.Status.Proposal = &candorv1alpha1.Candidate{Tag: "1.0.1"}
	g.Expect(staysWithTags(u, candorv1alpha1.ReasonChartUnavailable)).To(BeTrue())
	g.Expect(staysWithTags(u, candorv1alpha1.ReasonVersionsListed)).To(BeFalse())
}
