// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manager_test

import (
	"context"
	"fmt"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/builder"
	. "github.com/candor-dev/candor/test/support/findingsuite"
)

// countRequests returns the number of the shared manager's requests that have the given key, such as "get deployments".
func countRequests(key string) int {
	return len(slices.DeleteFunc(Requests.Requests(), func(r kube.Request) bool { return r.Key() != key }))
}

var _ = Describe("Large clusters", func() {
	It("watches a type of report only while a policy selects it", func(ctx SpecContext) {
		t, before := NewTeam(ctx), countRequests("watch infraassessmentreports")
		RestartManager(ctx)
		Settle(ctx)
		Expect(countRequests("watch infraassessmentreports")).To(Equal(before))

		p := builder.Policy(t.Name, "infra", []string{"trivy/infra"})
		t.Apply(ctx, p)
		Eventually(Condition(ctx, p, candorv1alpha1.ConditionProviderAvailable)).Should(Equal("True/Available"))
		Expect(Manager.IsWatching("trivy/infra")).To(BeTrue())
		t.Delete(ctx, p)
		Eventually(Manager.IsWatching).WithArguments("trivy/infra").Should(BeFalse())
	})

	It("reads no Deployment from the API server during a rescan", func(ctx SpecContext) {
		t := NewTeam(ctx)
		deployment := builder.Deployment(t.Name, "web")
		t.Apply(ctx, deployment)
		report := builder.VulnerabilityReport(t.Name, "ReplicaSet", "web-1", "nginx", builder.Vulnerabilities(3, "HIGH"))
		t.Apply(ctx, builder.ReplicaSet(deployment, t.Name, "web-1", 1), report.DeepCopy())
		Settle(ctx)
		Expect(t.FindingFor(ctx, findings.Identity{Provider: "trivy", Kind: "Deployment", Name: "web", Container: "nginx"})()).NotTo(BeNil())
		before := len(Requests.Requests())
		t.Delete(ctx, report)
		Settle(ctx)
		t.Apply(ctx, report)
		Settle(ctx)
		Expect(Requests.Requests()[before:]).NotTo(ContainElement(And(HaveField("Namespace", t.Name), HaveField("Verb", "get"))))
	})

	It("omits the least severe entries of a namespace that is over its memory limit, and recovers", func(ctx SpecContext) {
		DeferCleanup(func(ctx context.Context) { ReportMemory = 0; RestartManager(ctx) })
		ReportMemory = 768 << 10
		RestartManager(ctx)
		t := UseTeam(ctx, "over-the-limit")
		p := builder.Policy(t.Name, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) { p.Spec.MinSeverity = "MEDIUM" })
		t.Apply(ctx, p)
		mixed := []any{builder.Vulnerability("CVE-2026-1", "zlib", "CRITICAL"), builder.Vulnerability("CVE-2026-2", "zlib", "MEDIUM")}
		t.Scan(ctx, "mixed", mixed)
		t.Scan(ctx, "medium", mixed[1:])
		Settle(ctx)

		var large []client.Object
		for i := range 12 {
			entries := builder.Vulnerabilities(200, "MEDIUM")
			entries[0].(map[string]any)["resource"] = fmt.Sprint("only-in-", i)
			large = append(large, builder.VulnerabilityReport(t.Name, "StatefulSet", fmt.Sprint("large-", i), "app", entries))
		}
		t.Apply(ctx, large...)
		critical := builder.Vulnerabilities(200, "MEDIUM")
		t.Scan(ctx, "critical", append(critical, mixed[0]))
		Settle(ctx)
		Expect(t.Finding(ctx, "critical")()).To(HaveField("Spec.Severity", BeEquivalentTo("CRITICAL")))
		later := func(read func() string) func() string {
			return func() string { Clock.Step(time.Minute); return read() }
		}
		limit := later(Condition(ctx, p, candorv1alpha1.ConditionMemoryLimitReached))
		Eventually(limit).Should(Equal("True/NamespaceLimit"))
		Expect(FormatCondition(p, candorv1alpha1.ConditionReady)).To(Equal("False/NamespaceLimit"))
		Expect(p.Status.Omitted).To(ContainElement(HaveField("Reason", "NamespaceLimit")))
		Expect(Metric("candor_reports_incomplete", "reason", "namespace_limit")()).To(BeEquivalentTo(15))

		By("not treating the omitted entries as fixed")
		t.Scan(ctx, "mixed", mixed)
		t.Scan(ctx, "medium", mixed[1:])
		for range 2 {
			StepClock(ctx, Options.EvidenceGrace)
		}
		Eventually(Outcome(t.Finding(ctx, "medium"))).Should(Equal(candorv1alpha1.OutcomeStale))
		Settle(ctx)
		Expect(Metric("candor_entries_fixed_total", "severity", "MEDIUM")()).To(BeZero())
		Expect(t.Finding(ctx, "mixed")().Spec.History.Closed).To(ConsistOf(HaveField("Outcome", candorv1alpha1.OutcomeStale)))

		By("reading the omitted entries again")
		t.Delete(ctx, large...)
		Eventually(limit).Should(BeEmpty())
		Expect(FormatCondition(p, candorv1alpha1.ConditionReady)).To(Equal("True/Active"))
		Eventually(Outcome(t.Finding(ctx, "medium"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		Eventually(t.Finding(ctx, "mixed")).Should(HaveField("Spec.Evidence.Total", BeEquivalentTo(2)))
		Eventually(t.Finding(ctx, "critical")).Should(HaveField("Spec.Evidence.Total", BeEquivalentTo(201)))
	})
})
