// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedvalue

import (
	"runtime"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

func TestEqualValuesAreSharedWhileInUse(t *testing.T) {
	g, pool := NewWithT(t), &Pool[[]string]{}
	first := pool.Share(&[]string{"a"})
	g.Expect(pool.Share(&[]string{"a"})).To(BeIdenticalTo(first))
	g.Expect(*pool.Share(&[]string{"b"})).To(ConsistOf("b"))
	g.Expect(pool.Share(nil)).To(BeNil())
	g.Eventually(func() (count int) {
		runtime.GC()
		for range pool.values.Range {
			count++
		}
		return count
	}, time.Minute).Should(Equal(1))
	runtime.KeepAlive(first)
}
