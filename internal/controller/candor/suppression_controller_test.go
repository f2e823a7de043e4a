// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/builder"
	"github.com/candor-dev/candor/test/match"
)

var _ = Describe("Suppressions", func() {
	It("suppress a Finding by fingerprint until the fingerprint changes", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		settle(ctx)
		finding := t.finding(ctx, "web")()
		s := builder.Suppression(t.name, "accepted", finding.Status.Fingerprint)
		t.apply(ctx, s)
		Eventually(condition(ctx, finding, candorv1alpha1.ConditionSuppressed)).Should(Equal("True/Suppressed"))
		Eventually(condition(ctx, s, candorv1alpha1.ConditionReady)).Should(Equal("True/Active"))
		Expect(s.Status.Findings).To(BeEquivalentTo(1))
		Expect(s.Status.ExampleFinding).To(Equal(finding.Name))

		t.scan(ctx, "web", builder.Vulnerabilities(4, "HIGH"))
		Eventually(condition(ctx, finding, candorv1alpha1.ConditionSuppressed)).Should(Equal("False/SuppressionEnded"))
		Eventually(condition(ctx, s, candorv1alpha1.ConditionReady)).Should(Equal("True/NoMatch"), "GitOps tools wait for Ready")
	})

	It("suppress individual entries without changing the fingerprint", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scan(ctx, "web", []any{builder.Vulnerability("CVE-2026-1", "openssl", "CRITICAL"), builder.Vulnerability("CVE-2026-2", "curl", "HIGH")})
		settle(ctx)
		finding := t.finding(ctx, "web")()
		Expect(finding.Status.Severity).To(Equal(candorv1alpha1.SeverityCritical))

		byID := builder.Suppression(t.name, "by-id", "", func(s *candorv1alpha1.Suppression) { s.Spec.VulnerabilityIDs = []string{"CVE-2026-1"} })
		t.apply(ctx, byID)
		severity := func() candorv1alpha1.Severity { return t.finding(ctx, "web")().Status.Severity }
		Eventually(severity).Should(Equal(candorv1alpha1.SeverityHigh))
		current := t.finding(ctx, "web")()
		Expect(current.Status.Fingerprint).To(Equal(finding.Status.Fingerprint))
		Expect(current.Spec.Evidence.Suppressed).To(BeEquivalentTo(1))
		Expect(current.Spec.Evidence.SuppressedBy).To(Equal([]string{"by-id"}))
		Eventually(condition(ctx, byID, candorv1alpha1.ConditionReady)).Should(Equal("True/Active"))

		t.apply(ctx, builder.Suppression(t.name, "by-package", "", func(s *candorv1alpha1.Suppression) { s.Spec.Packages = []string{"curl"} }))
		Eventually(condition(ctx, finding, candorv1alpha1.ConditionSuppressed)).Should(Equal("True/Suppressed"), "all entries are suppressed")
		t.delete(ctx, byID)
		Eventually(condition(ctx, finding, candorv1alpha1.ConditionSuppressed)).Should(Equal("False/SuppressionEnded"))
		Eventually(severity).Should(Equal(candorv1alpha1.SeverityCritical))
	})

	It("expire at spec.expiresAt", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		settle(ctx)
		finding := t.finding(ctx, "web")()
		s := builder.Suppression(t.name, "accepted", finding.Status.Fingerprint, func(s *candorv1alpha1.Suppression) {
			s.Spec.ExpiresAt = &metav1.Time{Time: clock.Now().Add(time.Hour)}
		})
		t.apply(ctx, s)
		Eventually(condition(ctx, finding, candorv1alpha1.ConditionSuppressed)).Should(Equal("True/Suppressed"))
		stepClock(ctx, time.Hour)
		Eventually(condition(ctx, finding, candorv1alpha1.ConditionSuppressed)).Should(Equal("False/SuppressionEnded"))
		Eventually(condition(ctx, s, candorv1alpha1.ConditionExpired)).Should(Equal("True/Expired"))
		Expect(formatCondition(s, candorv1alpha1.ConditionReady)).To(Equal("True/Expired"))
	})

	It("expire when they reach the maximum age set in the OperatingPolicy", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		settle(ctx)
		finding := t.finding(ctx, "web")()
		t.apply(ctx, builder.Suppression(t.name, "accepted", finding.Status.Fingerprint))
		Eventually(condition(ctx, finding, candorv1alpha1.ConditionSuppressed)).Should(Equal("True/Suppressed"))
		operatingPolicy := &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName}}
		// The API server uses the real clock for the creation time, and earlier specs have advanced the fake clock.
		maxDays := max(int(time.Until(clock.Now()).Hours()/24), 0) + 2
		operatingPolicy.Spec.Suppression = &candorv1alpha1.SuppressionLimits{MaxDays: int32(maxDays)}
		t.apply(ctx, operatingPolicy)
		DeferCleanup(func(ctx SpecContext) { t.delete(ctx, operatingPolicy) })
		settle(ctx)
		Expect(condition(ctx, finding, candorv1alpha1.ConditionSuppressed)()).To(Equal("True/Suppressed"))
		clock.SetTime(time.Now().UTC().AddDate(0, 0, maxDays))
		Eventually(condition(ctx, finding, candorv1alpha1.ConditionSuppressed)).Should(Equal("False/SuppressionEnded"))
	})

	DescribeTable("are validated",
		func(ctx SpecContext, change func(*candorv1alpha1.SuppressionSpec), path, keyword string) {
			t := newTeam(ctx)
			s := builder.Suppression(t.name, "invalid", "")
			change(&s.Spec)
			Expect(cluster.Client.Create(ctx, s)).To(MatchError(match.Substrings(path+": ", keyword)))
		},
		Entry("no selector", func(*candorv1alpha1.SuppressionSpec) {}, "spec", "vulnerabilityIDs"),
		Entry("no reason", func(s *candorv1alpha1.SuppressionSpec) { s.Packages, s.Reason = []string{"curl"}, "" }, "spec.reason", "reason"),
		Entry("a blank reason", func(s *candorv1alpha1.SuppressionSpec) { s.Packages, s.Reason = []string{"curl"}, " " }, "spec", "blank"),
	)
})
