// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package validation

import (
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
)

func TestSignalPolicy(t *testing.T) {
	policy := func(change func(*candorv1alpha1.SignalPolicySpec), providers ...string) *candorv1alpha1.SignalPolicy {
		p := builder.Policy("team-a", "default", providers)
		change(&p.Spec)
		return p
	}
	unchanged := func(*candorv1alpha1.SignalPolicySpec) {}
	for name, test := range map[string]struct {
		old, policy *candorv1alpha1.SignalPolicy
		fields      []string
	}{
		"a valid policy":                          {nil, policy(unchanged, "trivy"), nil},
		"an unknown provider":                     {nil, policy(unchanged, "trivy", "trivi"), []string{"spec.providers[1]"}},
		"the webhook provider without a receiver": {nil, policy(unchanged, "webhook"), []string{"spec.webhookReceiver"}},
		"a receiver without its provider":         {nil, policy(func(s *candorv1alpha1.SignalPolicySpec) { s.WebhookReceiver = &candorv1alpha1.WebhookReceiver{} }, "trivy"), []string{"spec.providers"}},
		"ignored fields": {
			nil, policy(func(s *candorv1alpha1.SignalPolicySpec) { s.GitOpsRepo = &candorv1alpha1.GitOpsRepo{} }, "trivy"), []string{"spec.gitOpsRepo (requires spec.fixes.mode PullRequest)"},
		},
		"pull requests": {
			nil, policy(func(s *candorv1alpha1.SignalPolicySpec) {
				s.GitOpsRepo, s.Fixes = &candorv1alpha1.GitOpsRepo{}, &candorv1alpha1.Fixes{Mode: candorv1alpha1.FixModePullRequest}
			}, "trivy"), nil,
		},
		"an update that selects different entries": {
			policy(unchanged, "trivy"), policy(func(s *candorv1alpha1.SignalPolicySpec) { s.IgnoreUnfixed = true }, "trivy"), []string{"spec"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			NewWithT(t).Expect(fieldPaths(SignalPolicy(test.old, test.policy, []string{"trivy", "webhook"}))).To(Equal(test.fields))
		})
	}
}

func TestSuppression(t *testing.T) {
	now := time.Date(2026, 12, 17, 12, 0, 0, 0, time.UTC)
	validFingerprint := strings.Repeat("0f", 32)
	for name, test := range map[string]struct {
		change func(*candorv1alpha1.SuppressionSpec)
		maxAge time.Duration
		fields []string
	}{
		"a fingerprint":           {change: func(s *candorv1alpha1.SuppressionSpec) { s.Fingerprint = validFingerprint }},
		"a truncated fingerprint": {change: func(s *candorv1alpha1.SuppressionSpec) { s.Fingerprint = validFingerprint[:12] }, fields: []string{"spec.fingerprint"}},
		"IDs from different scanners": {change: func(s *candorv1alpha1.SuppressionSpec) {
			s.VulnerabilityIDs = []string{"CVE-2024-1234567", "GHSA-jfh8-c2jp-5v3q", "AVD-KSV-0001", "RUSTSEC-2024-0001", "aws-access-key-id"}
		}},
		"IDs with typos": {
			change: func(s *candorv1alpha1.SuppressionSpec) {
				s.VulnerabilityIDs = []string{"CVE-24-1234", "CVE-2024-1, CVE-2024-2", "ghsa-jfh8-c2jp", "KSV001 KSV002"}
			},
			fields: []string{"spec.vulnerabilityIDs[0]", "spec.vulnerabilityIDs[1]", "spec.vulnerabilityIDs[2]", "spec.vulnerabilityIDs[3]"},
		},
		"other spellings that match": {change: func(s *candorv1alpha1.SuppressionSpec) {
			s.VulnerabilityIDs = []string{
				"cve-2024-1234", " CVE-2024-1234 ", "2024-1234", "GHSA-JFH8-C2JP-5V3Q", "ksv-0014", "Shell opened", "cve-policy/rule",
			}
			s.Packages, s.ImageRepositories = []string{" @scope/lib@v1.0.0 "}, []string{" Docker.io/library/* "}
			s.Fingerprint, s.Workload = " "+strings.ToUpper(validFingerprint), &candorv1alpha1.WorkloadReference{Kind: "deployment", Name: "web"}
		}},
		"blank values": {
			change: func(s *candorv1alpha1.SuppressionSpec) {
				s.VulnerabilityIDs, s.Packages, s.ImageRepositories = []string{" "}, []string{" "}, []string{" "}
			},
			fields: []string{"spec.vulnerabilityIDs[0]", "spec.packages[0]", "spec.imageRepositories[0]"},
		},
		"packages": {
			change: func(s *candorv1alpha1.SuppressionSpec) {
				s.Packages = []string{"openssl", "@babel/core@7.0.0", "openssl@"}
			},
			fields: []string{"spec.packages[2]"},
		},
		"images": {
			change: func(s *candorv1alpha1.SuppressionSpec) {
				s.ImageRepositories = []string{"library/nginx", "localhost:5000/team/*", "nginx:1.27", "https://docker.io/nginx", "team/", "te*m/x"}
			},
			fields: []string{"spec.imageRepositories[2]", "spec.imageRepositories[3]", "spec.imageRepositories[4]", "spec.imageRepositories[5]"},
		},
		"a misspelled kind": {
			change: func(s *candorv1alpha1.SuppressionSpec) {
				s.Workload = &candorv1alpha1.WorkloadReference{Kind: "deployments", Name: "web"}
			},
			fields: []string{"spec.workload.kind"},
		},
		"an expiration in the past": {
			change: func(s *candorv1alpha1.SuppressionSpec) {
				s.Fingerprint, s.ExpiresAt = validFingerprint, &metav1.Time{Time: now}
			},
			fields: []string{"spec.expiresAt"},
		},
		"a maximum age": {
			change: func(s *candorv1alpha1.SuppressionSpec) { s.Fingerprint = validFingerprint }, maxAge: 24 * time.Hour, fields: []string{"spec.expiresAt"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := builder.Suppression("team-a", "accepted", "")
			test.change(&s.Spec)
			NewWithT(t).Expect(fieldPaths(Suppression(s, test.maxAge, now))).To(Equal(test.fields))
		})
	}
}

// fieldPaths returns the field path at the start of each warning.
func fieldPaths(warnings []string) []string {
	var fields []string
	for _, warning := range warnings {
		field, _, _ := strings.Cut(warning, ": ")
		fields = append(fields, field)
	}
	return fields
}

func TestABudgetWindowOver31DaysIsReported(t *testing.T) {
	g, p := NewWithT(t), builder.Policy("team-a", "default", nil)
	p.Spec.Budget = &candorv1alpha1.Budget{WindowSeconds: 31 * 24 * 3600}
	g.Expect(FieldsWithoutEffect(p)).To(BeEmpty())
	p.Spec.Budget.WindowSeconds++
	g.Expect(FieldsWithoutEffect(p)).To(ConsistOf(HavePrefix("spec.budget.windowSeconds")))
}
