// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings_test

import (
	"encoding/json"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	. "github.com/candor-dev/candor/test/support/findingsuite"
)

var _ = Describe("Collector errors", func() {
	It("create a Finding, which is resolved when the errors disappear", func(ctx SpecContext) {
		t := NewTeam(ctx, "fleet")
		pipeline := &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "fleetmanagement.grafana.com/v1alpha1", "kind": "Pipeline",
			"metadata": map[string]any{"namespace": t.Name, "name": "web"},
			"spec":     map[string]any{"contents": "logging {}"},
		}}
		t.Apply(ctx, pipeline.DeepCopy())
		setErrors := func(errors ...any) {
			GinkgoHelper()
			status, err := json.Marshal(map[string]any{"status": map[string]any{"collectors": map[string]any{"matched": 3, "errors": errors}}})
			Expect(err).NotTo(HaveOccurred())
			Expect(Cluster.Client.Status().Patch(ctx, pipeline.DeepCopy(), client.RawPatch(types.MergePatchType, status))).To(Succeed())
		}
		newError := func(collectors int) map[string]any {
			return map[string]any{"message": "web.default: no such component", "collectors": collectors, "exampleCollectorID": "edge-1"}
		}
		finding := t.FindingFor(ctx, findings.Identity{Provider: "fleet", Kind: "Pipeline", Name: "web"})

		setErrors(newError(1))
		Eventually(Outcome(finding)).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		Expect(finding().Spec.Severity).To(Equal(candorv1alpha1.SeverityHigh))
		Expect(finding().Spec.Summary).To(HaveSuffix("web.default: no such component"))
		Expect(t.WritesDuring(ctx, func() { setErrors(newError(2)) })).To(BeEmpty(), "the same error on more collectors")

		setErrors()
		Eventually(Outcome(finding)).Should(Equal(candorv1alpha1.OutcomeResolved))
		setErrors(newError(1))
		Eventually(Outcome(finding)).Should(Equal(candorv1alpha1.OutcomeRecurred))
		t.Delete(ctx, pipeline)
		Eventually(Outcome(finding)).Should(Equal(candorv1alpha1.OutcomeWorkloadGone))
	})
})
