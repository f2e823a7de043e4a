// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"context"
	"errors"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/suite"
)

func newVulnerabilities(severity string, ids ...string) []any {
	entries := make([]any, len(ids))
	for i, id := range ids {
		entries[i] = builder.Vulnerability(id, "openssl", severity)
	}
	return entries
}

// startManagerWithoutReports starts a manager whose requests for VulnerabilityReports call onRequest and then fail. The usual manager
// replaces it after the spec.
func startManagerWithoutReports(ctx context.Context, onRequest func(*http.Request)) {
	GinkgoHelper()
	manager = cluster.StartManager(ctx, options, app.Dependencies{Clock: clock}, func(next http.RoundTripper) http.RoundTripper {
		return suite.RoundTrip(func(r *http.Request) (*http.Response, error) {
			if !strings.HasSuffix(r.URL.Path, "/vulnerabilityreports") {
				return next.RoundTrip(r)
			}
			onRequest(r)
			return nil, errors.New("the reports are unavailable")
		})
	})
	DeferCleanup(restartManager)
}

var _ = Describe("Report controller", func() {
	It("creates a Finding with two writes, and writes nothing when the workload is scanned again", func(ctx SpecContext) {
		t := newTeam(ctx)
		Expect(t.writesDuring(ctx, func() { t.scan(ctx, "web", builder.Vulnerabilities(5, "HIGH")) })).
			To(Equal([]string{"create findings", "update findings/status"}))
		before := t.finding(ctx, "web")()
		Expect(before.Status.VerificationOutcome).To(Equal(candorv1alpha1.OutcomeStillPresent))
		Expect(before.Name).To(HavePrefix("web-app-trivy-"))

		Expect(t.writesDuring(ctx, func() {
			for range 10 {
				clock.Step(time.Hour)
				entries := builder.Vulnerabilities(5, "HIGH")
				rand.Shuffle(len(entries), func(i, j int) { entries[i], entries[j] = entries[j], entries[i] })
				entries = append(entries, entries[0])
				entries[0].(map[string]any)["score"], entries[0].(map[string]any)["title"] = 9.9, "Another title"
				t.scan(ctx, "web", entries)
			}
		})).To(BeEmpty())
		Expect(t.finding(ctx, "web")()).To(Equal(before))
	})

	It("writes nothing after a restart", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		t.scan(ctx, "api", []any{})
		Expect(t.writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())
	})

	It("updates the image and keeps the fingerprint when a new build has the same vulnerabilities", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		settle(ctx)
		before := t.finding(ctx, "web")()
		Expect(t.writesDuring(ctx, func() {
			t.apply(ctx, builder.VulnerabilityReport(t.name, "StatefulSet", "web", "app", builder.Vulnerabilities(3, "HIGH"), builder.Tag("1.28")))
		})).To(Equal([]string{"patch findings"}))
		after := t.finding(ctx, "web")()
		Expect(after.Spec.Evidence.Artifact.Tag).To(Equal("1.28"))
		Expect(after.Status).To(Equal(before.Status))
	})

	DescribeTable("keeps the Finding and changes its fingerprint when the content changes",
		func(ctx SpecContext, entries []any) {
			t := newTeam(ctx)
			t.scan(ctx, "web", builder.Vulnerabilities(5, "HIGH"))
			settle(ctx)
			before := t.finding(ctx, "web")()
			Expect(t.writesDuring(ctx, func() { t.scan(ctx, "web", entries) })).To(Equal([]string{"patch findings", "update findings/status"}))
			after := t.finding(ctx, "web")()
			Expect(after.UID).To(Equal(before.UID))
			Expect(after.Status.Fingerprint).NotTo(Equal(before.Status.Fingerprint))
		},
		Entry("another vulnerability", builder.Vulnerabilities(6, "HIGH")),
		Entry("the same number of different vulnerabilities", newVulnerabilities("HIGH", "CVE-2026-1", "CVE-2026-2", "CVE-2026-3", "CVE-2026-4", "CVE-2026-5")),
		Entry("a higher severity", builder.Vulnerabilities(5, "CRITICAL")),
	)

	DescribeTable("creates no Finding if a report contains nothing that the SignalPolicy selects",
		func(ctx SpecContext, entries []any) {
			t := newTeam(ctx)
			Expect(t.writesDuring(ctx, func() { t.scan(ctx, "web", entries) })).To(BeEmpty())
			Expect(t.finding(ctx, "web")()).To(BeNil())
		},
		Entry("no entries", []any{}),
		Entry("entries below minSeverity", newVulnerabilities("MEDIUM", "CVE-2026-1")),
		Entry("entries without a severity", newVulnerabilities("UNKNOWN", "CVE-2026-1")),
	)

	It("distinguishes between workloads with the same name in different namespaces", func(ctx SpecContext) {
		bySeverity := map[string]*team{"HIGH": newTeam(ctx), "CRITICAL": newTeam(ctx)}
		for severity, t := range bySeverity {
			web := builder.Deployment(t.name, "web")
			t.apply(ctx, web)
			t.apply(ctx, builder.ReplicaSet(web, t.name, "web-1", 1),
				builder.VulnerabilityReport(t.name, "ReplicaSet", "web-1", "web", newVulnerabilities(severity, "CVE-2026-1")))
		}
		restartManager(ctx)
		settle(ctx)
		for severity, t := range bySeverity {
			Eventually(t.findings).WithContext(ctx).Should(ConsistOf(HaveField("Spec.Severity", BeEquivalentTo(severity))))
		}
	})

	It("attributes a Job's report to its CronJob", func(ctx SpecContext) {
		t := newTeam(ctx)
		job := parseManifest(`{apiVersion: batch/v1, kind: Job,
  metadata: {name: backup-1, ownerReferences: [{apiVersion: batch/v1, kind: CronJob, name: backup, uid: backup, controller: true}]},
  spec: {template: {spec: {restartPolicy: Never, containers: [{name: app, image: app}]}}}}`)
		job.SetNamespace(t.name)
		t.apply(ctx, job, builder.VulnerabilityReport(t.name, "Job", "backup-1", "app", newVulnerabilities("HIGH", "CVE-2026-1")))
		finding := t.findingFor(ctx, findings.Identity{Provider: "trivy", Kind: "CronJob", Name: "backup", Container: "app"})
		Eventually(outcome(finding)).Should(Equal(candorv1alpha1.OutcomeStillPresent))
	})

	It("keeps a Finding while its report is missing, and marks it stale after the grace period", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		settle(ctx)
		Expect(t.writesDuring(ctx, func() {
			t.delete(ctx, builder.VulnerabilityReport(t.name, "StatefulSet", "web", "app", nil))
		})).To(BeEmpty())
		stepClock(ctx, options.EvidenceGrace+time.Second)
		Eventually(outcome(t.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeStale))
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(outcome(t.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
	})

	It("closes a Finding when its workload is deleted, and reopens the Finding when the workload is recreated", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		settle(ctx)
		t.delete(ctx, builder.StatefulSet(t.name, "web"), builder.VulnerabilityReport(t.name, "StatefulSet", "web", "app", nil))
		Eventually(outcome(t.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeWorkloadGone))
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(outcome(t.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeRecurred))
		Expect(t.finding(ctx, "web")().Status.TimesRecurred).To(BeEquivalentTo(1))
	})

	It("updates Findings when the SignalPolicy changes", func(ctx SpecContext) {
		t := newTeam(ctx, "trivy/config")
		policy := func(change func(*candorv1alpha1.SignalPolicySpec)) {
			t.apply(ctx, builder.Policy(t.name, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) { change(&p.Spec) }))
		}
		t.scan(ctx, "web", append(newVulnerabilities("HIGH", "CVE-2026-1"), newVulnerabilities("LOW", "CVE-2026-2")...))
		settle(ctx)
		Expect(t.finding(ctx, "web")()).To(BeNil(), "trivy is not selected")
		policy(func(*candorv1alpha1.SignalPolicySpec) {})
		Eventually(outcome(t.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		Expect(t.finding(ctx, "web")().Spec.Evidence.Total).To(BeEquivalentTo(1))
		policy(func(s *candorv1alpha1.SignalPolicySpec) { s.MinSeverity = candorv1alpha1.SeverityLow })
		Eventually(func() int32 { return t.finding(ctx, "web")().Spec.Evidence.Total }).Should(BeEquivalentTo(2))
		policy(func(s *candorv1alpha1.SignalPolicySpec) { s.MinSeverity = candorv1alpha1.SeverityCritical })
		Eventually(outcome(t.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeOutOfPolicy), "still reported, so not resolved")
		Expect(t.finding(ctx, "web")().Labels).To(HaveKeyWithValue(candorv1alpha1.LabelState, "excluded"))
		policy(func(*candorv1alpha1.SignalPolicySpec) {})
		Eventually(outcome(t.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		Expect(t.finding(ctx, "web")().Status.TimesRecurred).To(BeZero())
	})

	It("closes a Finding whose policy is deleted while the reports are being listed", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(outcome(t.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		var isListing atomic.Bool
		manager.Stop()
		startManagerWithoutReports(ctx, func(r *http.Request) {
			isListing.Store(true)
			<-r.Context().Done()
		})
		Eventually(isListing.Load).Should(BeTrue())

		t.delete(ctx, builder.Policy(t.name, "default", nil))
		Eventually(outcome(t.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeOutOfPolicy))
	})

	DescribeTable("reverts changes by other clients",
		func(ctx SpecContext, change func(context.Context, *candorv1alpha1.Finding) error) {
			t := newTeam(ctx)
			t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
			settle(ctx)
			before := t.finding(ctx, "web")()
			Expect(change(ctx, before.DeepCopy())).To(Succeed())
			settle(ctx)
			after := t.finding(ctx, "web")()
			if after.UID != before.UID { // the dates were deleted with the Finding
				Expect(after.Spec.History.Digest).To(Equal(before.Spec.History.Digest))
				after.Spec.History = before.Spec.History
			}
			Expect(after.Spec).To(Equal(before.Spec))
			Expect(after.Labels).To(Equal(before.Labels))
			Expect(after.Status.VerificationOutcome).To(Equal(candorv1alpha1.OutcomeStillPresent))
		},
		Entry("summary and severity", patchFinding(`{"spec":{"summary":"All is well","severity":"LOW"}}`)),
		Entry("evidence", patchFinding(`{"spec":{"evidence":null}}`)),
		Entry("entries", patchFinding(`{"spec":{"evidence":{"top":[{"id":"CVE-1","severity":"LOW"}]}}}`)),
		Entry("label", patchFinding(`{"metadata":{"labels":{"candor.dev/state":"ended"}}}`)),
		Entry("deletion", func(ctx context.Context, f *candorv1alpha1.Finding) error { return cluster.Client.Delete(ctx, f) }),
	)

	It("rejects changes to a Finding's identity", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		settle(ctx)
		Expect(patchFinding(`{"spec":{"source":{"name":"other"}}}`)(ctx, t.finding(ctx, "web")())).To(MatchError(ContainSubstring("spec.source: Invalid value")))
	})

	It("combines results from several tools for a workload and its pods", func(ctx SpecContext) {
		t := newTeam(ctx, "policyreport")
		web := builder.Deployment(t.name, "web")
		t.apply(ctx, web)
		replicaSet := builder.ReplicaSet(web, t.name, "web-1", 1)
		t.apply(ctx, replicaSet)
		t.apply(ctx, builder.Pod(t.name, "web-1-a", replicaSet, "ReplicaSet"),
			builder.PolicyReport(t.name, "of-deployment", []any{builder.Result("kyverno", "security", "run-as-non-root", "fail", "high")}, builder.Scope("Deployment", "web")),
			builder.PolicyReport(t.name, "of-pod", []any{builder.Result("falco", "runtime", "shell", "fail", "critical")}, builder.Scope("Pod", "web-1-a")))
		finding := t.findingFor(ctx, findings.Identity{Provider: "policyreport", Kind: "Deployment", Name: "web"})
		Eventually(func() int32 {
			if f := finding(); f != nil {
				return f.Spec.Evidence.Total
			}
			return 0
		}).Should(BeEquivalentTo(2))
	})
})

// patchFinding returns a function that applies a merge patch.
func patchFinding(patch string) func(context.Context, *candorv1alpha1.Finding) error {
	return func(ctx context.Context, f *candorv1alpha1.Finding) error {
		return cluster.Client.Patch(ctx, f, client.RawPatch("application/merge-patch+json", []byte(patch)))
	}
}
