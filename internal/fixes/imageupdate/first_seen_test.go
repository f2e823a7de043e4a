// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAVersionThatAPullRequestSetFromTheStartHasNotJustAppeared(t *testing.T) {
	for name, test := range map[string]struct {
		age         time.Duration
		proposed    string
		earlier     []candorv1alpha1.Candidate
		hasAppeared bool
	}{
		"from the start":  {time.Minute, "2.0.0", []candorv1alpha1.Candidate{{Tag: "1.0.1"}}, false},
		"later":           {15 * time.Minute, "2.0.0", nil, true},
		"another version": {time.Minute, "3.0.0", nil, true},
		"pushed again":    {time.Minute, "2.0.0", []candorv1alpha1.Candidate{{Tag: "2.0.0"}}, true},
	} {
		g := NewWithT(t)
		u := updateWith("searchedScope: Patch, candidates: [{tag: 2.0.0, digest: new}], pullRequest: {others: [{version: " + test.proposed + "}]}")
		u.CreationTimestamp = metav1.NewTime(buildTime.Add(-test.age))
		s := Sighting{Time: buildTime, Earlier: test.earlier}
		g.Expect(s.HasNews(u)).To(BeTrue(), name)
		s.Record(u)
		g.Expect(u.Status.Candidates[0].FirstSeenTime.Time.Equal(buildTime)).To(Equal(test.hasAppeared), name)
	}
}

func TestTheEarliestSightingOfTheSameBuildCounts(t *testing.T) {
	const build = "digest: a, companions: [{to: {repository: worker, digest: b}}]"
	saw := func(repository string, year int, candidate string) candorv1alpha1.ImageUpdate {
		u := updateWith(fmt.Sprintf("candidates: [{firstSeenTime: '%04d-01-01T00:00:00Z', %s}]", year, candidate))
		u.Spec.Image.Repository = repository
		return *u
	}
	s := Sighting{Time: buildTime, Others: []candorv1alpha1.ImageUpdate{
		saw("shop/web", 2025, build),
		saw("shop/web", 2024, build),
		saw("shop/web", 2026, build),
		saw("shop/web", 1, build),
		saw("mirror/web", 2020, build),
		saw("shop/web", 2021, "digest: a, companions: [{to: {repository: worker, digest: earlier}}]"),
		saw("shop/db", 2022, "chart: {name: other}"),
		saw("shop/db", 2023, "chart: {name: store}"),
	}}
	checkStatuses(t, func(u *candorv1alpha1.ImageUpdate) int {
		s.Record(u)
		return u.Status.Candidates[0].FirstSeenTime.UTC().Year()
	}, []example{
		{2024, "candidates: [{" + build + "}]"},
		{2023, "candidates: [{chart: {name: store}}]"},
	})
}
