// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestAPanicInTheBackgroundReachesTheRequest(t *testing.T) {
	g := NewWithT(t)
	g.Expect(start(func() int { return 7 })()).To(Equal(7))

	started := make(chan struct{})
	await := start(func() int {
		close(started)
		panic("broken")
	})
	<-started
	g.Expect(func() { await() }).To(PanicWith("broken"))
}
