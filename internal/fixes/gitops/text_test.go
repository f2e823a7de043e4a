// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package gitops

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestADescriptionCountsExploitsOnlyIfSomeAreKnown(t *testing.T) {
	g, u := NewWithT(t), newFacts("").Update
	u.Status.Proposal.Removed = &candorv1alpha1.VulnerabilitySet{Total: 3}
	g.Expect(Body(Description{Update: u})).NotTo(ContainSubstring("exploit"))
	u.Status.Proposal.Removed.Exploited = 2
	g.Expect(Body(Description{Update: u})).To(ContainSubstring("With known exploits: 2."))
}
