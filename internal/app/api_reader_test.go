// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"testing"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/watch/listwatch"
)

func TestAReadThatBypassesTheCacheTranslatesDeprecatedNames(t *testing.T) {
	g, scheme := NewWithT(t), runtime.NewScheme()
	g.Expect(candorv1alpha1.AddToScheme(scheme)).To(Succeed())
	stored := &candorv1alpha1.ClusterSignalPolicy{
		ObjectMeta: metav1.ObjectMeta{Name: "platform"}, Spec: candorv1alpha1.ClusterSignalPolicySpec{UnknownSeverity: "High"},
	}
	reader := listwatch.TranslatingReader{Reader: fake.NewClientBuilder().WithScheme(scheme).WithObjects(stored).Build()}
	isTranslated := HaveField("Spec.UnknownSeverity", BeEquivalentTo("HIGH"))

	var one candorv1alpha1.ClusterSignalPolicy
	g.Expect(reader.Get(t.Context(), client.ObjectKeyFromObject(stored), &one)).To(Succeed())
	g.Expect(one).To(isTranslated)

	var list candorv1alpha1.ClusterSignalPolicyList
	g.Expect(reader.List(t.Context(), &list)).To(Succeed())
	g.Expect(list.Items).To(ConsistOf(isTranslated))
}
