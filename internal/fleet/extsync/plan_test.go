// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package extsync

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"testing"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
)

// repeatAttributes assigns the same attributes to n collectors.
func repeatAttributes(n int, attributes attrs) Attributes {
	all := Attributes{}
	for i := range n {
		all[fmt.Sprintf("c-%04d", i)] = attributes
	}
	return all
}

func TestLargeRemovalsAreDetected(t *testing.T) {
	two, one, other := attrs{"team": "x", "cost": "7"}, attrs{"team": "x"}, attrs{"team": "y", "cost": "8"}
	four := attrs{"team": "x", "cost": "7", "site": "fra", "env": "prod"}
	withoutKey := func(collectors, lacking int) Attributes {
		all := repeatAttributes(collectors, four)
		maps.Copy(all, repeatAttributes(lacking, attrs{"team": "x", "cost": "7", "site": "fra"}))
		return all
	}
	others := Attributes{}
	for i := range 10 {
		others[fmt.Sprint("d-", i)] = two
	}
	for name, test := range map[string]struct {
		before, after Attributes
		maxPercent    int
		isLarge       bool
	}{
		"1 of 500 collectors remains":             {repeatAttributes(500, two), repeatAttributes(1, two), 25, true},
		"no collector remains":                    {repeatAttributes(500, two), Attributes{}, 25, true},
		"25% of the collectors are removed":       {repeatAttributes(500, two), repeatAttributes(375, two), 25, false},
		"more than 25% are removed":               {repeatAttributes(500, two), repeatAttributes(374, two), 25, true},
		"half of the attributes are removed":      {repeatAttributes(500, two), repeatAttributes(500, one), 25, true},
		"one of four keys is removed":             {repeatAttributes(500, four), withoutKey(500, 500), 25, true},
		"25% of the collectors lose that key":     {repeatAttributes(500, four), withoutKey(500, 125), 25, false},
		"more than 25% lose it":                   {repeatAttributes(500, four), withoutKey(500, 126), 25, true},
		"4 of 8 collectors lose it":               {repeatAttributes(8, four), withoutKey(8, 4), 25, false},
		"5 of 8 collectors lose it":               {repeatAttributes(8, four), withoutKey(8, 5), 25, true},
		"the only 3 collectors lose it":           {repeatAttributes(3, four), withoutKey(3, 3), 25, true},
		"the 4 of 500 that have it lose it":       {withoutKey(500, 496), withoutKey(500, 500), 25, false},
		"the 50 of 500 that have it lose it":      {withoutKey(500, 450), withoutKey(500, 500), 25, true},
		"all lose it, with a maximum of 100%":     {repeatAttributes(500, four), withoutKey(500, 500), 100, false},
		"values change":                           {repeatAttributes(500, two), repeatAttributes(500, other), 0, false},
		"attributes are added":                    {repeatAttributes(500, one), repeatAttributes(600, two), 0, false},
		"there were no attributes":                {Attributes{}, repeatAttributes(500, two), 0, false},
		"there are no attributes before or after": {Attributes{}, Attributes{}, 0, false},
		"3 of 4 collectors are removed":           {repeatAttributes(4, two), repeatAttributes(1, two), 25, false},
		"the last 4 collectors are removed":       {repeatAttributes(4, two), Attributes{}, 25, true},
		"5 of 8 collectors are removed":           {repeatAttributes(8, two), repeatAttributes(3, two), 25, true},
		"one is removed, with a maximum of 0%":    {repeatAttributes(500, two), repeatAttributes(499, two), 0, true},
		"all are removed, with a maximum of 100%": {repeatAttributes(500, two), Attributes{}, 100, false},
		"all collectors are replaced by others":   {repeatAttributes(10, two), others, 25, true},
	} {
		t.Run(name, func(t *testing.T) {
			removal := NewRemoval(test.before, test.after, test.maxPercent, noon)
			NewWithT(t).Expect(removal.IsLarge).To(Equal(test.isLarge), "%+v", removal)
		})
	}
}

func TestNewlySelectedCollectorsDoNotHideALargeRemoval(t *testing.T) {
	for name, isApplied := range map[string]bool{"new records": false, "applied records": true} {
		t.Run(name, func(t *testing.T) {
			sync := &fleetmanagementv1alpha1.ExternalAttributeSync{}
			records := &Records{Count: 100, Attributes: repeatAttributes(100, attrs{"team": "x"})}
			state := NewState(sync)
			state.RecordFetch(sync, Schedule{}, noon, records, nil)
			state.Applied = isApplied

			// The selector was inverted.
			current := repeatAttributes(20, attrs{"team": "x"})
			selected := map[string]bool{}
			for id := range records.Attributes {
				selected[id] = current[id] == nil
			}

			plan := NewPlan(sync, state, current, selected, noon)
			g := NewWithT(t)
			g.Expect(plan.NeedsApproval).To(BeTrue())
			g.Expect(plan.Assigned).To(Equal(current))
			g.Expect([]int{plan.Removal.LosingAll, plan.Removal.Collectors}).To(Equal([]int{20, 20}))
		})
	}
}

func TestRemovalsCountCollectorsAndAttributes(t *testing.T) {
	g := NewWithT(t)
	removal := NewRemoval(repeatAttributes(500, attrs{"team": "x", "cost": "7"}), repeatAttributes(500, attrs{"team": "x"}), 25, noon)
	g.Expect([]int{removal.Collectors, removal.LosingAll, removal.Losing}).To(Equal([]int{500, 0, 500}))
	g.Expect([]int{removal.Attributes, removal.Lost}).To(Equal([]int{1000, 500}))
	g.Expect(removal.IDs).To(Equal([]string{"c-0000", "c-0001", "c-0002", "c-0003", "c-0004"}))
}

func TestEachRemovalHasItsOwnToken(t *testing.T) {
	g, random := NewWithT(t), rand.New(rand.NewPCG(18, 0))
	keys := []string{"a", "b", "c"}
	randomAttributes := func() Attributes {
		all := Attributes{}
		for i := range 6 {
			attributes := attrs{}
			for _, key := range keys {
				if random.IntN(2) == 0 {
					attributes[key] = fmt.Sprint(random.IntN(2))
				}
			}
			if len(attributes) > 0 {
				all[fmt.Sprint("c-", i)] = attributes
			}
		}
		return all
	}
	removals := map[string]string{}
	for range 5000 {
		before, after := randomAttributes(), randomAttributes()
		removal := NewRemoval(before, after, 25, noon)
		var lost []string
		for i := range 6 {
			for _, key := range keys {
				id := fmt.Sprint("c-", i)
				if _, existed := before[id][key]; existed {
					if _, exists := after[id][key]; !exists {
						lost = append(lost, id+" "+key)
					}
				}
			}
		}
		g.Expect(removal.Lost).To(Equal(len(lost)))
		g.Expect(removal.Token).To(HaveLen(min(len(lost), 1) * tokenLength))
		sameToken, exists := removals[removal.Token]
		g.Expect(!exists || sameToken == fmt.Sprint(lost)).To(BeTrue(), "two removals have the same token")
		removals[removal.Token] = fmt.Sprint(lost)
		g.Expect(NewRemoval(before, before, 0, noon).IsLarge).To(BeFalse())
		g.Expect(NewRemoval(before, after, 100, noon).IsLarge).To(BeFalse())
		g.Expect(!NewRemoval(before, after, 50, noon).IsLarge || removal.IsLarge).To(BeTrue(), "more than 50% is also more than 25%")
	}
}
