// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/builder"
)

var _ = Describe("The compliance provider", func() {
	const scan = "workers"
	var (
		t       *team
		finding func() *candorv1alpha1.Finding
	)
	setPhase := func(ctx context.Context, phase string) {
		GinkgoHelper()
		object := builder.ComplianceScan(t.name, scan, phase)
		Expect(client.IgnoreAlreadyExists(cluster.Client.Create(ctx, object.DeepCopy()))).To(Succeed())
		patch := client.RawPatch(types.MergePatchType, []byte(`{"status":{"phase":"`+phase+`"}}`))
		Expect(cluster.Client.Status().Patch(ctx, object, patch)).To(Succeed())
	}
	writeResult := func(ctx context.Context, rule, status string) {
		GinkgoHelper()
		result := builder.CheckResult(t.name, scan, rule, status, "high")
		result.SetAnnotations(map[string]string{"compliance.openshift.io/last-scanned-timestamp": clock.Now().Format(time.RFC3339)})
		t.apply(ctx, result)
	}
	// runScan writes the results for the rules audit and login a minute apart. It returns the writes to the spec of Findings.
	runScan := func(ctx context.Context, audit, login string) []string {
		GinkgoHelper()
		var writes []string
		for _, write := range t.writesDuring(ctx, func() {
			setPhase(ctx, "AGGREGATING")
			writeResult(ctx, "audit", audit)
			advance(ctx, time.Minute)
			writeResult(ctx, "login", login)
			setPhase(ctx, "DONE")
			advance(ctx, time.Minute)
		}) {
			if write == "create findings" || write == "patch findings" {
				writes = append(writes, write)
			}
		}
		return writes
	}
	entries := func() []string {
		var ids []string
		for _, entry := range finding().Spec.Evidence.Top {
			ids = append(ids, entry.ID)
		}
		return ids
	}

	BeforeEach(func(ctx SpecContext) {
		t = newTeam(ctx, "compliance")
		finding = t.findingFor(context.WithoutCancel(ctx), findings.Identity{Provider: "compliance", Kind: "ComplianceScan", Name: scan})
	})

	It("changes a Finding once for each scan, and resolves the entries that pass", func(ctx SpecContext) {
		Expect(runScan(ctx, "FAIL", "FAIL")).To(ConsistOf("create findings"))
		Expect(entries()).To(ConsistOf("audit", "login"))
		Expect(finding().Spec.Source).To(And(HaveField("RefKind", "ComplianceScan"), HaveField("RefName", scan)))

		Expect(runScan(ctx, "FAIL", "FAIL")).To(BeEmpty())

		Expect(runScan(ctx, "PASS", "FAIL")).To(ConsistOf("patch findings"))
		Expect(entries()).To(ConsistOf("login"))
		Expect(finding().Spec.History.Closed).To(ConsistOf(And(HaveField("IDs", "audit"), HaveField("Outcome", candorv1alpha1.OutcomeResolved))))

		Expect(runScan(ctx, "FAIL", "PASS")).To(ConsistOf("patch findings"))
		Expect(entries()).To(ConsistOf("audit"))

		Expect(runScan(ctx, "PASS", "PASS")).To(ConsistOf("patch findings"))
		Eventually(outcome(finding)).Should(Equal(candorv1alpha1.OutcomeResolved))
	})

	It("reads results whose CRDs are installed after the manager has started", func(ctx SpecContext) {
		manager.Stop()
		Expect(cluster.RemoveComplianceCRDs(ctx)).To(Succeed())
		DeferCleanup(func(ctx SpecContext) { Expect(cluster.InstallComplianceCRDs(ctx)).To(Succeed()) })
		manager = cluster.StartManager(ctx, options, app.Dependencies{Clock: clock}, requests.Wrap)
		ready := condition(ctx, builder.Policy(t.name, "default", nil), candorv1alpha1.ConditionReady)
		Eventually(ready).Should(Equal("False/ProviderUnavailable"))

		Expect(cluster.InstallComplianceCRDs(ctx)).To(Succeed())
		Eventually(ready).Should(Equal("True/Active"))
		Expect(runScan(ctx, "FAIL", "PASS")).To(ConsistOf("create findings"))
		Eventually(outcome(finding)).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		runScan(ctx, "PASS", "PASS")
		Eventually(outcome(finding)).Should(Equal(candorv1alpha1.OutcomeResolved))
	})

	It("keeps waiting for a scan after a restart, but not for a scan that is stuck", func(ctx SpecContext) {
		runScan(ctx, "FAIL", "FAIL")
		setPhase(ctx, "AGGREGATING")
		writeResult(ctx, "audit", "PASS")
		restartManager(ctx)
		advance(ctx, time.Minute)
		Expect(entries()).To(ConsistOf("audit", "login"))
		advance(ctx, 30*time.Minute)
		Eventually(entries).Should(ConsistOf("login"))
	})

	It("does not resolve a check whose result is deleted", func(ctx SpecContext) {
		runScan(ctx, "FAIL", "PASS")
		t.delete(ctx, builder.CheckResult(t.name, scan, "audit", "", ""))
		advance(ctx, time.Minute)
		Expect(outcome(finding)()).To(Equal(candorv1alpha1.OutcomeStillPresent))
		advance(ctx, options.EvidenceGrace)
		Eventually(outcome(finding)).Should(Equal(candorv1alpha1.OutcomeStale))
	})

	It("does not resolve a check that needs a manual review", func(ctx SpecContext) {
		runScan(ctx, "FAIL", "PASS")
		runScan(ctx, "MANUAL", "PASS")
		Eventually(finding).Should(HaveField("Spec.ObservedReason", ContainSubstring("audit")))
		restartManager(ctx)
		advance(ctx, time.Minute)
		Expect(finding().Spec).To(And(HaveField("Observed", candorv1alpha1.OutcomeStillPresent), HaveField("History.Closed", BeEmpty())))
		advance(ctx, options.EvidenceGrace)
		Eventually(outcome(finding)).Should(Equal(candorv1alpha1.OutcomeStale))
		runScan(ctx, "NOT-APPLICABLE", "PASS")
		Eventually(outcome(finding)).Should(Equal(candorv1alpha1.OutcomeResolved))
	})

	It("ends the Finding of a deleted scan", func(ctx SpecContext) {
		runScan(ctx, "FAIL", "PASS")
		t.delete(ctx, builder.ComplianceScan(t.name, scan, ""), builder.CheckResult(t.name, scan, "audit", "", ""),
			builder.CheckResult(t.name, scan, "login", "", ""))
		advance(ctx, time.Minute)
		Eventually(outcome(finding)).Should(Equal(candorv1alpha1.OutcomeWorkloadGone))
	})
})
