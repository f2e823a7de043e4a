// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestATextStatesTheAgeOfTheImage(t *testing.T) {
	const young = "minimumAgeTime: '2026-12-04T11:55:00Z', "
	for fields, want := range map[string]string{
		"":               "age is unknown",
		"buildDates: {}": "age is unknown",
		"buildDates: {candidateTime: '2026-11-01T09:30:00Z'}": "built on 2026-11-01 09:30 UTC, 30 days before the scan",
		"buildDates: {candidateTime: '2026-12-01T11:55:00Z'}": "less than an hour before the scan",
		"firstSeenTime: '2026-12-01T09:00:00Z'":               "first saw this release on 2026-12-01 09:00 UTC, 3 hours before the scan",
		young + "removed: {total: 1, exploited: 1}":           "too urgent to wait",
	} {
		g, c := NewWithT(t), &candorv1alpha1.Candidate{}
		g.Expect(yaml.UnmarshalStrict([]byte("{verdict: Better, scanTime: '2026-12-01T12:00:00Z', "+fields+"}"), c)).To(Succeed())
		g.Expect(Description{}.describeEarlyUpdate(c)+describeAge(c)).To(And(ContainSubstring(want), Not(ContainSubstring("exploit"))), fields)
	}
}

func TestASummaryStatesWhatNeedsAReview(t *testing.T) {
	const proposal = "status: {proposal: {tag: 1.0.2, verdict: Better, removed: {total: 2}"
	for name, test := range map[string]struct{ update, want string }{
		"a plain gain":         {"spec: {image: {repository: web, tag: 1.0.0}}, " + proposal + "}}", "^\\*\\*In `web 1.0.2`, the scan no longer finds 2"},
		"unconfirmed removals": {"spec: {image: {repository: web, tag: 1.0.0}}, " + proposal + ", unconfirmed: {total: 1}}}", "(?s)does not confirm.*no longer finds 2"},
	} {
		g, u := NewWithT(t), &candorv1alpha1.ImageUpdate{}
		g.Expect(yaml.UnmarshalStrict([]byte("{"+test.update+"}"), u)).To(Succeed(), name)

		var summary strings.Builder
		Description{Update: u}.writeSummary(&summary)
		g.Expect(summary.String()).To(MatchRegexp(test.want), name)
	}
}
