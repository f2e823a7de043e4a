// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package scan

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/imageupdate"
)

func TestEachComparedImageHasOneContainer(t *testing.T) {
	g := NewWithT(t)
	u := newUpdate("status: {candidates: [{digest: 'sha256:2'}, {digest: 'sha256:3'}, {digest: 'sha256:4', reason: Unavailable}]}")
	second := imageupdate.ContainerFor(u.Status.Candidates[1])

	g.Expect(Containers(u)).To(And(HaveLen(3), HaveKeyWithValue(current, u.Spec.Image)))
	g.Expect(Containers(u)[second].Digest).To(Equal("sha256:3"))
	g.Expect(ContainersFor(u, []int{1})).To(ConsistOf(current, second))
	g.Expect(ContainersFor(u, []int{0, 1, 2})).To(ConsistOf(current, candidate, second))
}

func TestARunningImageIsComparedOnlyWithItsOwnReplacements(t *testing.T) {
	u := newUpdate("status: {candidates: [{digest: 'sha256:2', companions: [{to: {digest: b}}]}]}")
	NewWithT(t).Expect(CandidatesOf(u, current)).To(ConsistOf(candidate))
}
