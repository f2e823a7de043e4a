// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sizedcache

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestValuesAreEvictedBySize(t *testing.T) {
	g, c := NewWithT(t), New[string, int](10)
	has := func(key string) bool {
		_, exists := c.Get(key)
		return exists
	}
	c.Add("a", 1, 4)
	c.Add("b", 2, 6)
	c.Add("b", 3, 6)
	c.Add("huge", 4, 11)
	g.Expect([]bool{has("b"), has("a"), has("huge")}).To(Equal([]bool{true, true, false}))
	c.Add("c", 5, 1)
	g.Expect([]bool{has("a"), has("b"), has("c")}).To(Equal([]bool{true, false, true}))
	c.Remove("c")
	c.Add("d", 6, 6)
	g.Expect([]bool{has("a"), has("c"), has("d")}).To(Equal([]bool{true, false, true}))
}
