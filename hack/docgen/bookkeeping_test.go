// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"testing"

	. "github.com/onsi/gomega"
)

func TestBookkeepingIncludesNestedFieldsButNotSimilarNames(t *testing.T) {
	g := NewWithT(t)
	rows := table{{"`spec.memo`", "a"}, {"`spec.memo.hash`", "b"}, {"`spec.memo[].id`", "c"}, {"`spec.memory`", "d"}}
	g.Expect(markBookkeeping(map[string]table{"Widget": rows}, map[string][]string{"Widget": {"spec.memo"}})).To(Succeed())
	g.Expect([]string{rows[0][1], rows[1][1], rows[2][1], rows[3][1]}).To(
		HaveExactElements(bookkeepingMark+"a", bookkeepingMark+"b", bookkeepingMark+"c", "d"))
}

func TestUnknownBookkeepingFieldsAreRejected(t *testing.T) {
	tables := map[string]table{"Widget": {{"`spec.memo`", "a"}}}
	for kind, path := range map[string]string{"Widget": "spec.note", "Gadget": "spec.memo"} {
		NewWithT(t).Expect(markBookkeeping(tables, map[string][]string{kind: {path}})).To(MatchError(ContainSubstring(kind + " has no field " + path)))
	}
}
