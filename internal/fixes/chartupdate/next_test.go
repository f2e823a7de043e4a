// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package chartupdate

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheStateAfterASearch(t *testing.T) {
	proposing := func(chart candorv1alpha1.ChartState, c candorv1alpha1.Candidate) State {
		return State{chart, []candorv1alpha1.Candidate{c}, &c}
	}
	version := func(images int) candorv1alpha1.Candidate {
		return candorv1alpha1.Candidate{Chart: &candorv1alpha1.ChartUpdate{Version: "1.0.1", Images: make([]candorv1alpha1.ImageChange, images)}}
	}
	same, edited, redeployed := ReleaseState{"spec", "revision"}, ReleaseState{"other", "revision"}, ReleaseState{"spec", "other"}
	listed := func(release ReleaseState, images int) Outcome {
		return Outcome{IsListed: true, Candidates: []candorv1alpha1.Candidate{version(images)}, Release: release}
	}
	failed := func(release ReleaseState, reason string) Outcome { return Outcome{Failure: reason, Release: release} }
	tag, chart := proposing("", candorv1alpha1.Candidate{Tag: "3.1"}), proposing(candorv1alpha1.ChartReproduced, version(1))
	reproduced, unconfirmed := State{Chart: candorv1alpha1.ChartReproduced}, State{Chart: candorv1alpha1.ChartUnconfirmed}
	unjudged := State{Chart: candorv1alpha1.ChartReproduced, Candidates: listed(same, 2).Candidates}
	unread := listed(redeployed, 0)
	unread.Unread = []string{"1.0.1"}
	for name, test := range map[string]struct {
		last    State
		outcome Outcome
		want    State
	}{
		"no chart":                          {tag, Outcome{}, tag},
		"no chart any longer":               {chart, Outcome{}, State{}},
		"a chart instead of a tag":          {tag, listed(same, 2), unjudged},
		"the same images after an edit":     {chart, listed(edited, 1), chart},
		"other images without an edit":      {chart, listed(same, 2), State{chart.Chart, unjudged.Candidates, chart.Proposal}},
		"other images after an edit":        {chart, listed(edited, 2), unjudged},
		"other images after a deployment":   {chart, listed(redeployed, 2), unjudged},
		"an outage at first":                {State{}, failed(same, candorv1alpha1.ReasonChartUnavailable), unconfirmed},
		"an outage with a proposed tag":     {tag, failed(same, candorv1alpha1.ReasonChartUnavailable), tag},
		"an outage after an edit":           {chart, failed(edited, candorv1alpha1.ReasonChartUnavailable), chart},
		"a missing chart after an edit":     {chart, failed(edited, candorv1alpha1.ReasonChartNotFound), reproduced},
		"a missing chart without an edit":   {chart, failed(same, candorv1alpha1.ReasonChartNotFound), chart},
		"a denial":                          {chart, failed(same, candorv1alpha1.ReasonChartUnauthorized), chart},
		"a denial with a proposed tag":      {tag, failed(same, candorv1alpha1.ReasonChartUnauthorized), tag},
		"a denial of one version":           {chart, unread, chart},
		"a denial of a new version":         {reproduced, unread, State{Chart: chart.Chart, Candidates: unread.Candidates}},
		"an upgrade":                        {chart, failed(same, candorv1alpha1.ReasonChartNotReproduced), reproduced},
		"an upgrade without candidates":     {reproduced, failed(same, candorv1alpha1.ReasonChartNotReproduced), reproduced},
		"another image at first":            {State{}, failed(same, candorv1alpha1.ReasonChartNotReproduced), State{}},
		"another image after an outage":     {unconfirmed, failed(same, candorv1alpha1.ReasonChartNotReproduced), State{}},
		"another image with a proposed tag": {tag, failed(same, candorv1alpha1.ReasonChartNotReproduced), tag},
	} {
		status := &candorv1alpha1.ImageUpdateStatus{
			Candidates: test.last.Candidates, Proposal: test.last.Proposal,
			RegistryCheck: &candorv1alpha1.RegistryCheck{ChartState: test.last.Chart, ReleaseHash: same.Declared, RevisionHash: same.Revision},
		}
		NewWithT(t).Expect(Next(status, test.outcome)).To(Equal(test.want), name)
	}
}

func TestASearchWithoutGitIsRepeatedOnceWhenGitRecovers(t *testing.T) {
	g, status := NewWithT(t), &candorv1alpha1.ImageUpdateStatus{}
	status.RegistryCheck = &candorv1alpha1.RegistryCheck{ChartState: Next(status, Outcome{IsGitUnread: true}).Chart}
	g.Expect(HasGitRecovered(status)).To(BeFalse())
	status.PullRequest = &candorv1alpha1.PullRequestStatus{BaseCommit: "0a1b"}
	g.Expect(HasGitRecovered(status)).To(BeTrue())
	status.Proposal = &candorv1alpha1.Candidate{Tag: "3.1"}
	for _, outcome := range []Outcome{{}, {IsGitUnread: true}, {IsListed: true}, {Failure: candorv1alpha1.ReasonChartUnavailable}} {
		after := status.DeepCopy()
		after.RegistryCheck.ChartState = Next(status, outcome).Chart
		g.Expect(HasGitRecovered(after)).To(BeFalse(), "%+v", outcome)
	}
}

func TestAProposalGetsTheHarmsOfALaterSearchAtOnce(t *testing.T) {
	g := NewWithT(t)
	proposal := candorv1alpha1.Candidate{Chart: &candorv1alpha1.ChartUpdate{Version: "1.0.1"}}
	status := &candorv1alpha1.ImageUpdateStatus{
		Proposal: &proposal, RegistryCheck: &candorv1alpha1.RegistryCheck{ChartState: candorv1alpha1.ChartReproduced},
	}

	found := *proposal.DeepCopy()
	found.Chart.ResourcesCompared = true
	found.Chart.Harms = []candorv1alpha1.Harm{{Type: candorv1alpha1.HarmDeleted, Kind: "Namespace", Name: "jobs"}}

	g.Expect(Next(status, Outcome{IsListed: true, Candidates: []candorv1alpha1.Candidate{found}}).Proposal).To(Equal(&found))
	g.Expect(proposal.Chart.Harms).To(BeEmpty())
}
