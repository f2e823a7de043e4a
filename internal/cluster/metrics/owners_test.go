// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package metrics

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheNumberOfOwnersIsBounded(t *testing.T) {
	var list []*candorv1alpha1.Finding
	add := func(labels map[string]string) {
		f := &candorv1alpha1.Finding{}
		f.Labels, f.Status.Severity, f.Status.VerificationOutcome = labels, "HIGH", candorv1alpha1.OutcomeStillPresent
		list = append(list, f)
	}
	g := NewWithT(t)
	add(nil)
	g.Expect(countByOwner(list)).To(BeEmpty(), "spec.ownerLabel is not set")

	owners := []string{"", "zebra", "zebra"}
	for i := range 150 {
		owners = append(owners, fmt.Sprint("team-", i))
	}
	for _, owner := range owners {
		add(map[string]string{candorv1alpha1.LabelOwner: owner, candorv1alpha1.LabelSeverity: "HIGH"})
	}
	counts := countByOwner(list)
	g.Expect(counts).To(HaveLen(maxOwners + 2))
	g.Expect([]int{counts["zebra"].open["HIGH"], counts[noOwner].open["HIGH"], counts[otherOwners].open["HIGH"]}).To(Equal([]int{2, 1, 51}))
}
