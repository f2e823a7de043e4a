// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package golden

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestMessageMatchesOnlyTheStoredText(t *testing.T) {
	g := NewWithT(t)
	t.Chdir(t.TempDir())
	t.Setenv("UPDATE_GOLDEN", "1")
	g.Expect("old").To(Message(t))
	g.Expect("one line").To(Message(t))
	g.Expect("two\nlines\n").To(Message(t, "output"))

	t.Setenv("UPDATE_GOLDEN", "")
	g.Expect("one line").To(Message(t))
	g.Expect("two\nlines\n").To(Message(t, "output"))
	g.Expect("old").NotTo(Message(t))
	g.Expect("two\nlines").NotTo(Message(t, "output"))
}
