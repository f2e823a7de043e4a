// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package update

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/util/sets"
)

func TestANamespaceCannotTakeItsSlotBackWhileOthersWait(t *testing.T) {
	g, slots, now := NewWithT(t), &scanSlots{}, time.Unix(0, 0)
	busy := sets.New("many", "b", "c", "d")
	for _, namespace := range []string{"many", "first", "gone", "last"} {
		g.Expect(slots.takeTurn(namespace, busy, now)).To(BeFalse())
	}
	busy.Delete("many")
	g.Expect(slots.takeTurn("many", busy, now)).To(BeFalse())
	g.Expect(slots.takeTurn("last", busy, now)).To(BeFalse())
	g.Expect(slots.takeTurn("first", busy, now)).To(BeTrue())

	now = now.Add(waiterTimeout)
	g.Expect(slots.takeTurn("many", busy, now)).To(BeFalse())
	g.Expect(slots.takeTurn("last", busy, now)).To(BeFalse())
	now = now.Add(waitRecheck)
	g.Expect(slots.takeTurn("many", busy, now)).To(BeFalse())
	g.Expect(slots.takeTurn("last", busy, now)).To(BeTrue(), "a namespace that no longer asks loses its place")
	g.Expect(slots.takeTurn("many", busy, now)).To(BeTrue())
}
