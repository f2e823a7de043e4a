// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"context"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/publishing"
	"github.com/candor-dev/candor/test/builder"
)

// publishedResults returns a function that lists the results in t's Report, each formatted as WORKLOAD/RESULT. If there is no Report, the
// function returns nil.
func (t *team) publishedResults(ctx context.Context) func() []string {
	return func() []string {
		report := publishing.NewReport(t.name)
		if err := cluster.Client.Get(ctx, client.ObjectKeyFromObject(report), report); err != nil {
			return nil
		}
		var results []string
		for _, r := range report.Object["results"].([]any) {
			result := r.(map[string]any)
			name, _, _ := unstructured.NestedString(result["resources"].([]any)[0].(map[string]any), "name")
			results = append(results, name+"/"+result["result"].(string))
		}
		return results
	}
}

// reportWritesDuring calls the change function and returns the Report writes that the manager makes in response.
func (t *team) reportWritesDuring(ctx context.Context, change func()) []string {
	GinkgoHelper()
	before := len(t.writes())
	change()
	stepClock(ctx, time.Minute)
	settle(ctx)
	var reportWrites []string
	for _, request := range t.writes()[before:] {
		if request == "create reports" || request == "update reports" || request == "delete reports" {
			reportWrites = append(reportWrites, request)
		}
	}
	return reportWrites
}

var _ = Describe("Publishing Findings as Reports", func() {
	BeforeEach(func(ctx SpecContext) {
		options.Controllers["openreports"].Enabled = true
		restartManager(ctx)
		DeferCleanup(func(ctx SpecContext) {
			options.Controllers["openreports"].Enabled = false
			restartManager(ctx)
		})
	})

	It("writes one Report for each namespace and updates the Report only when its content changes", func(ctx SpecContext) {
		t := newTeam(ctx, "trivy", "openreports")
		Expect(t.reportWritesDuring(ctx, func() {
			t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
			t.scan(ctx, "db", builder.Vulnerabilities(2, "CRITICAL"))
		})).To(Equal([]string{"create reports"}))
		Expect(t.publishedResults(ctx)()).To(Equal([]string{"db/fail", "web/fail"}))

		Expect(t.reportWritesDuring(ctx, func() { t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH")) })).To(BeEmpty(), "a scan with the same result")
		countReportReads := func() int {
			count := 0
			for _, r := range requests.Requests() {
				if r.Key() == "get reports" && r.Namespace == t.name {
					count++
				}
			}
			return count
		}
		before := countReportReads()
		Expect(t.reportWritesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty(), "a restart")
		Expect(countReportReads()).To(Equal(before + 1))

		Expect(t.reportWritesDuring(ctx, func() {
			t.apply(ctx, builder.Suppression(t.name, "web", t.finding(ctx, "web")().Status.Fingerprint))
		})).To(Equal([]string{"update reports"}))
		Expect(t.publishedResults(ctx)()).To(Equal([]string{"db/fail", "web/skip"}))

		Expect(t.reportWritesDuring(ctx, func() {
			t.fix(ctx, "web", []any{})
			t.fix(ctx, "db", []any{})
		})).To(Equal([]string{"delete reports"}))
	})

	It("does not overwrite another tool's Report with the same name", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.apply(ctx, builder.OpenReport(t.name, "candor", []any{}))
		Expect(t.reportWritesDuring(ctx, func() { t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH")) })).To(BeEmpty())
	})

	It("does not create a Finding from its own Report", func(ctx SpecContext) {
		t := newTeam(ctx, "trivy", "openreports")
		dropped := metric("candor_reports_dropped_total", "provider", "openreports", "reason", findings.DropOwnReport)
		before := dropped()
		t.reportWritesDuring(ctx, func() { t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH")) })
		Expect(t.publishedResults(ctx)()).To(Equal([]string{"web/fail"}))
		Eventually(dropped).Should(BeNumerically(">", before))
		settle(ctx)
		Expect(t.findings(ctx)).To(ConsistOf(HaveField("Spec.Source.Provider", "trivy")))
	})

	It("omits Findings that are based on other tools' Reports", func(ctx SpecContext) {
		t := newTeam(ctx, "openreports")
		t.apply(ctx, builder.StatefulSet(t.name, "web"))
		Expect(t.reportWritesDuring(ctx, func() {
			t.apply(ctx, builder.OpenReport(t.name, "r-1", []any{builder.Result("kyverno", "require-limits", "memory", "fail", "high")}, builder.Scope("StatefulSet", "web")))
			Eventually(outcome(t.findingFor(ctx, findings.Identity{Provider: "openreports", Kind: "StatefulSet", Name: "web"}))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		})).To(BeEmpty())
	})
})
