// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package nextstep

import (
	"fmt"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestEachStepLinksADeclinedFixForAnExploit(t *testing.T) {
	const (
		fix    = "{tag: v3, digest: 'sha256:3', verdict: Better, removed: {total: 2, exploited: 1}}"
		weaker = "{tag: v2, verdict: Better, removed: {total: 1}}"
		equal  = "{tag: v2, verdict: Better, removed: {total: 1, exploited: 1}}"

		closed = "declinedTags: [v3], declinedPullRequests: [{version: v3, url: pull/3}], "
		open   = "state: Open, url: pull/2, tag: v2, "
		budget = "wait: {reason: Budget}"
		reopen = "reopen pull/3 and merge it"
	)

	for name, test := range map[string]struct {
		offer, record, advice string
		count                 int
	}{
		"it is the offer":              {fix, closed, reopen, 1},
		"a weaker one is on offer":     {weaker, closed, reopen, 1},
		"a weaker one waits":           {weaker, closed + budget, reopen, 1},
		"a weaker one is open":         {weaker, closed + open, reopen, 1},
		"a weaker one has a conflict":  {weaker, closed + open + "caveat: Conflicting", reopen, 1},
		"a weaker replacement waits":   {weaker, closed + open + budget, reopen, 1},
		"only the record has the link": {weaker, "declinedTags: [v3], state: Declined, tag: v3, url: pull/3", reopen, 1},
		"its digest is declined":       {weaker, strings.ReplaceAll(closed, "v3", "'sha256:3'"), reopen, 1},
		"it was reverted":              {weaker, closed + "state: Reverted, tag: v3, url: pull/3", "apply pull/3 again", 1},
		"the link is unknown":          {weaker, open + "declinedTags: [v3]", "reopen its pull request", 1},
		"the offer is as good":         {equal, closed, "reopen", 0},
	} {
		g := NewWithT(t)
		u := &candorv1alpha1.ImageUpdate{}
		status := fmt.Sprintf("{proposal: %s, candidates: [%[1]s, %s], pullRequest: {%s}}", test.offer, fix, test.record)
		g.Expect(yaml.UnmarshalStrict([]byte(status), &u.Status)).To(Succeed(), name)

		step := Of(u)
		g.Expect(strings.Count(step.Message, test.advice)).To(Equal(test.count), name)
		row, _ := step.Sentences(noon).Fit(0)
		g.Expect(strings.Count(row.String(), test.advice)).To(Equal(test.count), name)

		if test.offer != fix {
			leftOver := Task{Kind: Rebuild, Lead: Lead{Update: indexed(u), IDs: []string{"CVE-2026-1"}}}
			leftOver.Urgency.Worst.IsExploited = true
			g.Expect(strings.Count(leftOver.DescribeLeftOver().String(), test.advice)).To(Equal(test.count), name)
		}
	}
}

func TestNoStepRecommendsAVersionThatHasFailed(t *testing.T) {
	const (
		young    = "{tag: v3, verdict: Better, removed: {total: 1, exploited: 1}, minimumAgeTime: '2036-01-01T00:00:00Z'"
		failed   = young + ", rolloutResult: {state: Failed}}"
		reverted = ", pullRequest: {state: Reverted, url: pull/3, tag: v3, declinedTags: [v3]}"
	)

	g := NewWithT(t)
	g.Expect(Of(parseUpdate(t, "proposal: "+young+"}")).Describe(noon)).To(ContainSubstring("The image is new"))
	g.Expect(Of(parseUpdate(t, "proposal: "+young+"}"+reverted)).Describe(noon)).To(HaveSuffix("apply pull/3 again."))

	for _, status := range []string{
		"proposal: " + failed,
		"proposal: " + failed + reverted,
		"proposal: {tag: v2, verdict: Better}, candidates: [" + failed + "]" + reverted,
	} {
		text := Of(parseUpdate(t, status)).Describe(noon)
		g.Expect(text).To(And(ContainSubstring("has failed in this namespace"), Not(MatchRegexp("apply|To take|image is new"))), status)
	}
}
