// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestFindingsAreListedOnlyWhereManyAreWanted(t *testing.T) {
	g := NewWithT(t)
	var all []*candorv1alpha1.Finding
	for i := range 120 {
		all = append(all, &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: fmt.Sprint("team", i/40)}})
	}

	g.Expect(chooseLists(all[1:], all)).To(ConsistOf(metav1.NamespaceAll))
	g.Expect(chooseLists(all[:40], all)).To(ConsistOf("team0"))
	g.Expect(chooseLists(all[35:55], all)).To(ConsistOf("team1"))
	g.Expect(chooseLists(all[:3], all[:3])).To(BeEmpty())
}
