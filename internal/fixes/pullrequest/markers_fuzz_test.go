// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"encoding/json"
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
)

func FuzzOutcomeMarkers(f *testing.F) {
	own := newOutcome("staging", candorv1alpha1.StagingRunning)
	const update = "<!-- candor update lab 1 any owner=ab source=cd -->\n\nUpdate web"
	for _, body := range []string{
		"Release notes", update,
		WithOutcome(newMerged(update), newOutcome("staging", candorv1alpha1.StagingFailed)),
		"<!-- candor outcome lab 1 Running 5 c0ffee 9 names=ab,cd images=ef interrupted left later=1 -->\r\nText\r\n\r\n" + update,
		"<!-- candor outcome lab 1 Failed -99999999999 c0ffee -->\nText\n\n<!-- candor outcome test 1 Down 1 copied -->",
		"<!-- candor outcome lab 1 Running 5 c0ffee --> \nText\n\n<!-- candor outcome test 1 Failed 5 c0ffee -->\nText",
		"<!-- candor outcome lab 1 Running 5 c0ffee -->\n<!-- candor outcome test 1 Failed 5 c0ffee -->",
		"<!-- candor outcome lab 1 Running 5 c0ffee\nText\n\n<!-- candor outcome test 1 Failed 5 c0ffee -->",
	} {
		f.Add(body)
	}
	u := newFacts("").Update
	list := func(pull *forge.PullRequest, cluster string) []candorv1alpha1.ClusterOutcome {
		if pull == nil {
			return nil
		}
		return ListOutcomes(u, []*forge.PullRequest{pull}, cluster)
	}

	f.Fuzz(func(t *testing.T, body string) {
		g, pull := NewWithT(t), newMerged(body)
		outcomes := list(pull, "production")
		g.Expect(list(KeepMarkers(pull), "production")).To(Equal(outcomes), "the shared lists keep only the markers")

		encoded, err := json.Marshal(outcomes)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(json.Unmarshal(encoded, new([]candorv1alpha1.ClusterOutcome))).To(Succeed())
		for _, o := range outcomes {
			for _, d := range listDetails(&o) {
				g.Expect(len(*d.value)).To(BeNumerically("<=", d.limit))
			}
		}

		copied := *pull
		copied.Commit = "not a commit in the text"
		g.Expect(listWritten(&copied)).To(BeEmpty())

		// A cluster's outcome can be read again, and takes the place of no other cluster's.
		written := newMerged(WithOutcome(pull, own))
		g.Expect(HasOutcome(written, own)).To(BeTrue())
		isOwn := func(o candorv1alpha1.ClusterOutcome) bool { return o.Cluster == own.Cluster }
		g.Expect(slices.DeleteFunc(listWritten(written), isOwn)).To(ConsistOf(slices.DeleteFunc(listWritten(pull), isOwn)))
	})
}
