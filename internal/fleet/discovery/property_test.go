// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package discovery

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
)

// randomInput returns an input that can contain duplicate names and IDs.
func randomInput(r *rand.Rand) Input {
	in := Input{MaxShrinkPercent: DefaultMaxShrinkPercent, DeleteRemoved: r.IntN(2) == 0}
	id := func() string { return fmt.Sprint("id-", r.IntN(12)) }
	name := func() string { return []string{"a", "A", "b", "b.", "c", " ", "é"}[r.IntN(7)] }
	listed := map[string]bool{}
	for range r.IntN(10) {
		if remote := (Remote{ID: id(), Name: name(), Selected: r.IntN(4) > 0}); !listed[remote.ID] {
			listed[remote.ID] = true
			in.Remotes = append(in.Remotes, remote)
		}
	}
	named := map[string]bool{}
	for range r.IntN(10) {
		resource := Resource{
			Name: slices.Collect(Names(name(), "c"))[r.IntN(3)], Discovery: []types.NamespacedName{self, self, self, other, {}}[r.IntN(5)], ID: id(), RemoteName: name(),
			Stale: r.IntN(4) == 0, Edited: r.IntN(4) == 0, Deleting: r.IntN(8) == 0,
		}
		if !named[resource.Name] {
			named[resource.Name] = true
			in.Resources = append(in.Resources, resource)
		}
	}
	var gone []string
	for i := range 12 {
		if id := fmt.Sprint("id-", i); !listed[id] && r.IntN(3) > 0 {
			gone = append(gone, id)
		}
	}
	in.IsGone = isOneOf(gone...)
	return in
}

func applyPlan(in Input, plan Plan) []Resource {
	all := slices.Clone(in.Resources)
	for _, change := range plan.Changes {
		i := slices.IndexFunc(all, func(r Resource) bool { return r.Name == change.Name })
		switch change.Action {
		case Create:
			remote := in.Remotes[slices.IndexFunc(in.Remotes, func(r Remote) bool { return r.ID == change.ID })]
			all = append(all, Resource{Name: change.Name, Discovery: self, ID: change.ID, RemoteName: remote.Name})
		case Delete:
			all = slices.Delete(all, i, i+1)
		case Rebind:
			all[i].ID, all[i].Stale = change.ID, false
		default:
			all[i].Stale = change.Action == MarkStale
		}
	}
	return all
}

func forRandomInputs(t *testing.T, property func(g *WithT, r *rand.Rand, in Input)) {
	t.Helper()
	for seed := range uint64(5000) {
		r := rand.New(rand.NewPCG(seed, 1))
		in := randomInput(r)
		func() {
			defer func() {
				if t.Failed() {
					t.Logf("seed %d: %+v", seed, in)
				}
			}()
			property(NewWithT(t), r, in)
		}()
	}
}

func TestDecideChangesNothingOnceItsPlanIsApplied(t *testing.T) {
	forRandomInputs(t, func(g *WithT, _ *rand.Rand, in Input) {
		plan := decideWithDefaults(in)
		if slices.ContainsFunc(plan.Changes, func(c Change) bool { return c.Action == Delete }) { // the names of deleted resources can be reused
			in.Resources = applyPlan(in, plan)
			plan = decideWithDefaults(in)
		}
		in.Resources = applyPlan(in, plan)
		g.Expect(decideWithDefaults(in).Changes).To(BeEmpty())
		g.Expect(decideWithDefaults(in).Observed).To(Equal(plan.Observed))
		g.Expect(decideWithDefaults(in).Conflicts).To(Equal(plan.Conflicts))
	})
}

func TestDecideDoesNotDependOnTheOrderOfItsInput(t *testing.T) {
	forRandomInputs(t, func(g *WithT, r *rand.Rand, in Input) {
		plan := decideWithDefaults(in)
		r.Shuffle(len(in.Remotes), func(i, j int) { in.Remotes[i], in.Remotes[j] = in.Remotes[j], in.Remotes[i] })
		r.Shuffle(len(in.Resources), func(i, j int) { in.Resources[i], in.Resources[j] = in.Resources[j], in.Resources[i] })
		g.Expect(decideWithDefaults(in)).To(Equal(plan))
	})
}

func TestDecideRemovesOnlyOwnedResourcesWhoseRemotesAreGone(t *testing.T) {
	forRandomInputs(t, func(g *WithT, _ *rand.Rand, in Input) {
		plan := decideWithDefaults(in)
		byName, listed := map[string]Resource{}, map[string]bool{}
		for _, r := range in.Resources {
			byName[r.Name] = r
		}
		for _, remote := range in.Remotes {
			listed[remote.ID] = true
		}
		removals := 0
		for _, change := range plan.Changes {
			r, exists := byName[change.Name]
			if change.Action == Create {
				g.Expect(exists).To(BeFalse())
				continue
			}
			g.Expect(r.Discovery).To(Equal(self))
			g.Expect(r.Deleting).To(BeFalse())
			switch change.Action {
			case Rebind:
				g.Expect(listed).To(HaveKey(change.ID))
				g.Expect(listed).NotTo(HaveKey(r.ID))
			case Delete, MarkStale:
				removals++
				g.Expect(listed).NotTo(HaveKey(r.ID))
				g.Expect(in.IsGone(r.ID)).To(BeTrue())
				g.Expect(change.Action == Delete && (r.Edited || !in.DeleteRemoved)).To(BeFalse())
			}
		}
		for _, id := range plan.Unconfirmed {
			g.Expect(listed).NotTo(HaveKey(id))
			g.Expect(in.IsGone(id)).To(BeFalse())
		}
		if len(in.Remotes) == 0 || removals > removalAllowance {
			g.Expect(removals).To(BeZero(), "the removal needs approval")
		}
	})
}

func TestDecideCountsEachSelectedRemoteOnce(t *testing.T) {
	forRandomInputs(t, func(g *WithT, _ *rand.Rand, in Input) {
		plan := decideWithDefaults(in)
		once := map[string]int{}
		for _, change := range plan.Changes {
			if change.Action == Create {
				once[change.ID]++
			}
		}
		for _, c := range plan.Conflicts {
			once[c.ID]++
		}
		for id, n := range once {
			g.Expect(n).To(Equal(1), id)
		}
		g.Expect(len(once) + int(plan.Managed)).To(BeNumerically("<=", int(plan.Observed)))
	})
}
