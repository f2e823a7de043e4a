// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestAnInvalidStagingSelectorIsRejectedUnlessOnlyTheMetadataChanges(t *testing.T) {
	g, ctx := NewWithT(t), t.Context()
	misspelled := metav1.LabelSelectorRequirement{Key: "stage", Operator: "exists"}
	after := &candorv1alpha1.Staging{NamespaceSelector: &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{misspelled}}}
	beRejected := MatchError(apierrors.IsInvalid, "IsInvalid")

	namespaced := &candorv1alpha1.SignalPolicy{ObjectMeta: metav1.ObjectMeta{Generation: 2}}
	namespaced.Spec.Fixes = &candorv1alpha1.Fixes{After: after}
	_, err := signalPolicyValidator{}.ValidateCreate(ctx, namespaced)
	g.Expect(err).To(beRejected)
	_, err = signalPolicyValidator{}.ValidateUpdate(ctx, &candorv1alpha1.SignalPolicy{}, namespaced)
	g.Expect(err).To(beRejected)
	_, err = signalPolicyValidator{}.ValidateUpdate(ctx, namespaced.DeepCopy(), namespaced)
	g.Expect(err).NotTo(HaveOccurred())

	cluster := &candorv1alpha1.ClusterSignalPolicy{}
	cluster.Spec.Fixes = &candorv1alpha1.ClusterFixes{After: after}
	_, err = clusterPolicyValidator{}.ValidateCreate(ctx, cluster)
	g.Expect(err).To(beRejected)
	_, err = clusterPolicyValidator{}.ValidateUpdate(ctx, cluster.DeepCopy(), cluster)
	g.Expect(err).NotTo(HaveOccurred())
}
