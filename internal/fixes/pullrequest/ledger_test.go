// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"fmt"
	"math/rand/v2"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func withRelease(namespace string, score int32, release int) candorv1alpha1.ImageUpdate {
	u := withProposal(newUnscanned(namespace, score))
	u.Status.Proposal.Digest = fmt.Sprint("sha256:", release)
	return u
}

func TestTheQueuePlaysATurnAsReserveWouldStoreIt(t *testing.T) {
	g, results := NewWithT(t), map[bool]int{}
	for seed := range uint64(100) {
		random, q := rand.New(rand.NewPCG(seed, 0)), newQueue()
		if limit := random.Int32N(4); limit > 0 {
			q.Operating.Spec.PullRequestRateLimit = &candorv1alpha1.PullRequestBudget{MaxPullRequests: []int32{3, 6, 100}[limit-1]}
		}
		settings := *clusterSettings
		settings.Cluster = &candorv1alpha1.ClusterFixes{MaxOpenPullRequests: 100}
		settings.PullRequestBudget = &candorv1alpha1.PullRequestBudget{MaxPullRequests: random.Int32N(4)}

		played := &room{ledger: newLedger(q.Operating, q.Now), added: map[string]int32{}}
		for turn := range 40 { // the same ImageUpdate can come again, and then replaces its attempt
			u := withRelease(fmt.Sprint("team", random.IntN(6)), random.Int32N(5), random.IntN(8))
			if random.IntN(3) == 0 {
				plannedFor(candorv1alpha1.MergerCandor)(&u, turn)
			}

			p := q.newPosition(q.claimOfProposal(&u))
			want := Reserve(q.Operating, &settings, &u, ReservationID(&u), p.priority, q.Now)
			results[want == nil]++
			g.Expect(played.check(p, &settings)).To(Equal(want), "seed %d, turn %d", seed, turn)
			g.Expect(played.take(p, &settings)).To(Equal(want == nil), "seed %d, turn %d", seed, turn)
			g.Expect(played.ledger.all).To(Equal(q.Operating.Status.PullRequestAttempts), "seed %d, turn %d", seed, turn)
		}
	}
	g.Expect(results).To(And(HaveLen(2), HaveEach(BeNumerically(">", 500))))
}

func TestASharedReleaseAheadCountsAsItWillBeStored(t *testing.T) {
	inNamespaces := func(count int) (updates []candorv1alpha1.ImageUpdate) {
		for i := range count {
			updates = append(updates, withRelease(fmt.Sprint("team", i), 90, 1))
		}
		return updates
	}
	twiceInOne := append(inNamespaces(2), withRelease("team1", 80, 1))

	for name, test := range map[string]struct {
		ahead []candorv1alpha1.ImageUpdate
		limit int32
		want  candorv1alpha1.WaitReason
	}{
		"many namespaces count once":            {inNamespaces(maxAttempts - 1), 2, ""},
		"each of them takes a recorded attempt": {inNamespaces(maxAttempts), 2, candorv1alpha1.WaitMoreUrgent},
		"a namespace's second one counts again": {append(twiceInOne, withRelease("team0", 70, 2)), 3, candorv1alpha1.WaitMoreUrgent},
		"that second one leaves the rest":       {twiceInOne, 3, ""},
	} {
		t.Run(name, func(t *testing.T) {
			settings := *clusterSettings
			settings.PullRequestBudget = &candorv1alpha1.PullRequestBudget{MaxPullRequests: 2}
			q := newQueue(append([]candorv1alpha1.ImageUpdate{withRelease("shop", 1, 9)}, test.ahead...)...)
			q.SettingsFor = func(string) *imageupdate.Settings { return &settings }
			q.Operating.Spec.PullRequestRateLimit = &candorv1alpha1.PullRequestBudget{MaxPullRequests: test.limit}

			NewWithT(t).Expect(q.check(NewWithT(t), 0)).To(Equal(test.want))
		})
	}
}

// BenchmarkWaitFor checks one of 600 waiting proposals, after 300 namespaces have taken one sidecar.
func BenchmarkWaitFor(b *testing.B) {
	q := newQueue()
	q.Operating.Spec.PullRequestRateLimit = &candorv1alpha1.PullRequestBudget{MaxPullRequests: 1000}
	for i := range 300 {
		sidecar := withRelease(fmt.Sprint("team", i), 90, 0)
		NewWithT(b).Expect(Reserve(q.Operating, clusterSettings, &sidecar, fmt.Sprint(i), 0, q.Now)).To(BeNil())
		q.Updates = append(q.Updates, withRelease(sidecar.Namespace, 50, 1+i), withRelease(fmt.Sprint("production", i), 90, 0))
	}

	sorted := q.Sort()
	for b.Loop() {
		sorted.WaitFor(&q.Updates[2*99], clusterSettings, "")
	}
}
