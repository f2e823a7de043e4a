// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/forge"
)

func TestOneNamespaceCannotDisplaceTheDeclinesOfAnother(t *testing.T) {
	g, u := NewWithT(t), newFacts("").Update
	stored := StoreDeclines(nil, "shop", Record{PlaceHash: "web", DeclinedTags: []string{"0.9.0", "1.0.5"}})
	for i := range maxDeclinedVersions {
		stored = StoreDeclines(stored, "busy", Record{PlaceHash: "db", DeclinedTags: []string{fmt.Sprint(i)}})
	}
	g.Expect(stored).To(HaveLen(maxDeclinedVersions))
	g.Expect(InheritDeclines(u, Record{PlaceHash: "web"}, stored).DeclinedTags).To(ConsistOf("1.0.5"))
	g.Expect(InheritDeclines(u, Record{PlaceHash: "db"}, stored).DeclinedTags).To(BeEmpty())
}

func TestADeclinedTagThatRunsAfterAllGetsNewDigests(t *testing.T) {
	u := newFacts("").Update
	u.Spec.Image.Tag = "1.0.5"
	stored := StoreDeclines(nil, "shop", Record{PlaceHash: "web", DeclinedTags: []string{"1.0.5"}})
	NewWithT(t).Expect(InheritDeclines(u, Record{PlaceHash: "web"}, stored).DeclinedTags).To(BeEmpty())
}

func TestADeclineDoesNotMoveToAnotherRepository(t *testing.T) {
	g, r := NewWithT(t), Paused(Record{RepositoryHash: "mine", PlaceHash: "web", DeclinedTags: []string{"1.0.5"}})
	g.Expect(InRepository(r, "mine", "").DeclinedTags).To(ConsistOf("1.0.5"))
	g.Expect(InRepository(r, "theirs", "").DeclinedTags).To(BeEmpty())
}

func TestADeclineFollowsTheOriginToAnotherBranch(t *testing.T) {
	g, r := NewWithT(t), Record{Repository: "example.com/a/b", RepositoryHash: "master", Number: 1, DeclinedTags: []string{"1.0.5"}}
	g.Expect(InRepository(r, "main", "example.com/a/b")).To(Equal(Record{DeclinedTags: r.DeclinedTags}))
	g.Expect(InRepository(r, "main", "example.com/a/c")).To(BeZero())
}

func TestAMergedPullRequestNamesItsVersionsInTheTitleOrTheDescription(t *testing.T) {
	for name, pull := range map[string]*forge.PullRequest{
		"a group":      {State: forge.Merged, Title: "Update all dependencies", Body: "| registry.test/web | `1.0.0` -> `1.0.1` |"},
		"Candor's own": {State: forge.Merged, Title: "Update web to 1.0.1", Body: "Also consider web 2.0.0.\n" + ownerMarker("east")},
	} {
		NewWithT(t).Expect(ListRollbacks(newFacts("").Update, Record{}, pull)).To(ConsistOf("1.0.1"), name)
	}
}
