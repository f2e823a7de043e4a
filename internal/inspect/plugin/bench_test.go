// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"errors"
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
)

const benchNamespaces, workloadsPerImage = 100, 10

func createBenchNamespaces(b *testing.B, c client.Client, n int) {
	for i := range n {
		name := fmt.Sprint("team-", i)
		policy := builder.Policy(name, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.MinSeverity, p.Spec.Deadlines = "LOW", &candorv1alpha1.Deadlines{CriticalDays: 14, HighDays: 30}
		})
		namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}
		NewWithT(b).Expect(errors.Join(c.Create(b.Context(), namespace), c.Create(b.Context(), policy))).To(Succeed())
	}
}
