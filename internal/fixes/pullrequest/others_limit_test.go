// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"math/rand/v2"
	"slices"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// environments has the open pull requests of a repository, and whether each one is for this cluster.
type environments struct {
	isOurs map[int64]bool
	listed []Other
}

// check reads each pull request that enters the list, and returns their number.
func (e *environments) check() (reads int) {
	e.listed = slices.DeleteFunc(e.listed, func(o Other) bool { _, isOpen := e.isOurs[o.Number]; return !isOpen })
	for {
		var unlisted []Other
		for number := range e.isOurs {
			if FindOther(e.listed, number) == nil {
				unlisted = append(unlisted, Other{Number: number, Version: "1.2.0"})
			}
		}
		e.listed = admitOthers(e.listed, unlisted)
		i := slices.IndexFunc(e.listed, func(o Other) bool { return o.Version != "" && !o.IsConfirmed() })
		if i < 0 {
			return reads
		}
		reads++
		if e.isOurs[e.listed[i].Number] {
			e.listed[i].PlaceHash = "confirmed"
		} else {
			e.listed[i].Version = ""
		}
	}
}

func TestPullRequestsForOtherEnvironmentsHideNoneAndAreNotReadAgain(t *testing.T) {
	for seed := range uint64(20) {
		g, random := NewWithT(t), rand.New(rand.NewPCG(seed, 0))
		e, last := &environments{isOurs: map[int64]bool{}}, int64(0)
		for round := range 5 {
			ours := last + 1 + random.Int64N(10)
			for range 10 + random.IntN(20) {
				last++
				e.isOurs[last] = last == ours
			}
			for range round * 3 {
				delete(e.isOurs, 1+random.Int64N(last))
			}
			e.check()
			g.Expect(len(e.listed)).To(BeNumerically("<=", candorv1alpha1.MaxOtherPullRequests))
			for number, isOurs := range e.isOurs {
				if isOurs {
					g.Expect(FindOther(e.listed, number)).NotTo(BeNil(), "seed %d", seed)
				}
			}
			g.Expect(e.check()).To(BeZero(), "seed %d", seed)
		}
	}
}
