// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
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
		g.Expect(describeEarlyUpdate(c)+describeAge(c)).To(And(ContainSubstring(want), Not(ContainSubstring("exploit"))), fields)
	}
}
