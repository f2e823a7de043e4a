// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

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
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/kube"
)

// countRequests returns the number of the shared manager's requests that have the given key, such as "get deployments".
func countRequests(key string) int {
	return len(slices.DeleteFunc(requests.Requests(), func(r kube.Request) bool { return r.Key() != key }))
}

var _ = Describe("Large clusters", func() {
	It("watches a type of report only while a policy selects it", func(ctx SpecContext) {
		t, before := newTeam(ctx), countRequests("watch infraassessmentreports")
		restartManager(ctx)
		settle(ctx)
		Expect(countRequests("watch infraassessmentreports")).To(Equal(before))

		p := builder.Policy(t.name, "infra", []string{"trivy/infra"})
		t.apply(ctx, p)
		Eventually(condition(ctx, p, candorv1alpha1.ConditionProviderAvailable)).Should(Equal("True/Available"))
		Expect(manager.IsWatching("trivy/infra")).To(BeTrue())
		t.delete(ctx, p)
		Eventually(manager.IsWatching).WithArguments("trivy/infra").Should(BeFalse())
	})

	It("reads no Deployment from the API server during a rescan", func(ctx SpecContext) {
		t := newTeam(ctx)
		deployment := builder.Deployment(t.name, "web")
		t.apply(ctx, deployment)
		report := builder.VulnerabilityReport(t.name, "ReplicaSet", "web-1", "nginx", builder.Vulnerabilities(3, "HIGH"))
		t.apply(ctx, builder.ReplicaSet(deployment, t.name, "web-1", 1), report.DeepCopy())
		settle(ctx)
		Expect(t.findingFor(ctx, findings.Identity{Provider: "trivy", Kind: "Deployment", Name: "web", Container: "nginx"})()).NotTo(BeNil())
		before := len(requests.Requests())
		t.delete(ctx, report)
		settle(ctx)
		t.apply(ctx, report)
		settle(ctx)
		Expect(requests.Requests()[before:]).NotTo(ContainElement(And(HaveField("Namespace", t.name), HaveField("Verb", "get"))))
	})

	It("omits the least severe entries of a namespace that is over its memory limit, and recovers", func(ctx SpecContext) {
		DeferCleanup(func(ctx context.Context) { reportMemory = 0; restartManager(ctx) })
		reportMemory = 768 << 10
		restartManager(ctx)
		t := useTeam(ctx, "over-the-limit")
		p := builder.Policy(t.name, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) { p.Spec.MinSeverity = "MEDIUM" })
		t.apply(ctx, p)
		mixed := []any{builder.Vulnerability("CVE-2026-1", "zlib", "CRITICAL"), builder.Vulnerability("CVE-2026-2", "zlib", "MEDIUM")}
		t.scan(ctx, "mixed", mixed)
		t.scan(ctx, "medium", mixed[1:])
		settle(ctx)

		var large []client.Object
		for i := range 12 {
			entries := builder.Vulnerabilities(200, "MEDIUM")
			entries[0].(map[string]any)["resource"] = fmt.Sprint("only-in-", i)
			large = append(large, builder.VulnerabilityReport(t.name, "StatefulSet", fmt.Sprint("large-", i), "app", entries))
		}
		t.apply(ctx, large...)
		critical := builder.Vulnerabilities(200, "MEDIUM")
		t.scan(ctx, "critical", append(critical, mixed[0]))
		settle(ctx)
		Expect(t.finding(ctx, "critical")()).To(HaveField("Spec.Severity", BeEquivalentTo("CRITICAL")))
		later := func(read func() string) func() string {
			return func() string { clock.Step(time.Minute); return read() }
		}
		limit := later(condition(ctx, p, candorv1alpha1.ConditionMemoryLimitReached))
		Eventually(limit).Should(Equal("True/NamespaceLimit"))
		Expect(formatCondition(p, candorv1alpha1.ConditionReady)).To(Equal("False/NamespaceLimit"))
		Expect(p.Status.Omitted).To(ContainElement(HaveField("Reason", "NamespaceLimit")))
		Expect(metric("candor_reports_incomplete", "reason", "namespace_limit")()).To(BeEquivalentTo(15))

		By("not treating the omitted entries as fixed")
		t.scan(ctx, "mixed", mixed)
		t.scan(ctx, "medium", mixed[1:])
		for range 2 {
			stepClock(ctx, options.EvidenceGrace)
		}
		Eventually(outcome(t.finding(ctx, "medium"))).Should(Equal(candorv1alpha1.OutcomeStale))
		settle(ctx)
		Expect(metric("candor_entries_fixed_total", "severity", "MEDIUM")()).To(BeZero())
		Expect(t.finding(ctx, "mixed")().Spec.History.Closed).To(ConsistOf(HaveField("Outcome", candorv1alpha1.OutcomeStale)))

		By("reading the omitted entries again")
		t.delete(ctx, large...)
		Eventually(limit).Should(BeEmpty())
		Expect(formatCondition(p, candorv1alpha1.ConditionReady)).To(Equal("True/Active"))
		Eventually(outcome(t.finding(ctx, "medium"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		Eventually(t.finding(ctx, "mixed")).Should(HaveField("Spec.Evidence.Total", BeEquivalentTo(2)))
		Eventually(t.finding(ctx, "critical")).Should(HaveField("Spec.Evidence.Total", BeEquivalentTo(201)))
	})
})
