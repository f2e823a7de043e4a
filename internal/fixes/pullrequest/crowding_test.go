// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"math/rand/v2"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// playAllTurns is like isCrowdedOut without its shortcuts, for a queue without exempt proposals.
func playAllTurns(q *SortedQueue, u *candorv1alpha1.ImageUpdate) bool {
	left, own := q.newRoom(u), q.claimOfProposal(u)
	played := newTurns(left, "")

	for _, other := range q.listAhead(own) {
		if claim, isAhead := q.findClaimAhead(other.update, own); !isAhead || claim != other.claim {
			continue
		}
		if played.take(other) && left.clone().take(own, clusterSettings) != nil {
			return true
		}
	}
	return false
}

func withRelease(namespace string, score int32, release int) candorv1alpha1.ImageUpdate {
	u := withProposal(newUnscanned(namespace, score))
	u.Status.Proposal.Digest = fmt.Sprint("sha256:", release)
	return u
}

func TestSkippingTurnsChangesNoResult(t *testing.T) {
	g, results := NewWithT(t), map[bool]int{}
	for seed := range uint64(150) {
		random, q := rand.New(rand.NewPCG(seed, 0)), newQueue()
		if limit := random.Int32N(4); limit > 0 {
			q.Operating.Spec.PullRequestRateLimit = &candorv1alpha1.PullRequestBudget{MaxPullRequests: []int32{3, 6, 100}[limit-1]}
		}
		for namespace := range 12 {
			for _, release := range random.Perm(6)[:3] { // the low ones are shared
				q.Updates = append(q.Updates, withRelease(fmt.Sprint("team", namespace), 3*random.Int32N(30)+int32(len(q.Updates)%3), release+release/3*10*namespace))
			}
		}
		for _, i := range random.Perm(len(q.Updates))[:random.IntN(20)] {
			q.check(g, i)
		}

		sorted := q.Sort()
		for i := range q.Updates {
			u := &q.Updates[i]
			if sorted.newRoom(u).take(q.claimOfProposal(u), clusterSettings) == nil {
				want := playAllTurns(sorted, u)
				results[want]++
				g.Expect(sorted.isCrowdedOut(sorted.newRoom(u), u, clusterSettings, "")).To(Equal(want), "seed %d, update %d", seed, i)
			}
		}
	}
	g.Expect(results).To(And(HaveLen(2), HaveEach(BeNumerically(">", 300))))
}

func TestASidecarInMoreNamespacesMakesNoTurnSlower(t *testing.T) {
	countAttempts := func(namespaces int) int {
		q := newQueue(withRelease("shop", 1, 1))
		for i := range namespaces {
			q.Updates = append(q.Updates, withRelease(fmt.Sprint("team", i), 90, 2))
		}

		sorted := q.Sort()
		left := sorted.newRoom(&q.Updates[0])
		NewWithT(t).Expect(sorted.isCrowdedOut(left, &q.Updates[0], clusterSettings, "")).To(BeFalse())
		return len(left.operating.Status.PullRequestAttempts)
	}
	NewWithT(t).Expect(countAttempts(300)).To(Equal(countAttempts(30)))
}
