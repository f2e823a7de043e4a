// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestExplanationComesFromTheFirstExplainedFinding(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(candorv1alpha1.AddToScheme(scheme)).To(Succeed())
	waiting := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "waiting"}}
	explained := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "explained"}}
	explained.Status.Hypotheses = []candorv1alpha1.Hypothesis{{Cause: "A crafted image can run code."}}
	c := fake.NewClientBuilder().WithScheme(scheme).WithObjects(waiting, explained).Build()
	containers := []candorv1alpha1.AffectedContainer{{Finding: "deleted"}, {Finding: "waiting"}, {Finding: "explained"}}
	g.Expect(readExplanation(t.Context(), c, "shop", containers)).To(Equal("A crafted image can run code."))
	g.Expect(readExplanation(t.Context(), c, "shop", containers[:2])).To(BeEmpty())
}
