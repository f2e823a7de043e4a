// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fixes_test

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
)

var _ = It("reads a workload once for the first search", func(ctx SpecContext) {
	t := newNamespace(ctx)
	countReads := func() (reads int) {
		running.Settle(ctx)
		for _, r := range requests.Requests() {
			if r.Namespace == t.name && r.Key() == "get statefulsets" {
				reads++
			}
		}
		return reads
	}
	image := t.push("1.0.0", "CVE-2099-1")
	t.run(ctx, "web", image)
	policy := builder.Policy(t.name, "default", []string{"trivy"})
	cluster.Create(ctx, policy)
	forFinding := countReads()

	patch := client.MergeFrom(policy.DeepCopy())
	policy.Spec.Fixes = &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModeSuggest}
	Expect(cluster.Client.Patch(ctx, policy, patch)).To(Succeed())
	t.waitFor(ctx, image, candorv1alpha1.ReasonNoCandidates, 0)
	Expect(countReads() - forFinding).To(Equal(1))
})
