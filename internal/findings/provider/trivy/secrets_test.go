// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package trivy_test

import (
	"bytes"
	"encoding/json"
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/findings/llm"
	"github.com/candor-dev/candor/internal/findings/provider/trivy"
	"github.com/candor-dev/candor/internal/formats/sparse"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/golden"
)

// canary is a fake secret value that the tests add to a report. If the value appears outside the report, Candor could leak real
// secrets.
const canary = "sk_live_canary"

func newSecretReport(list ...any) *unstructured.Unstructured {
	return builder.SecretReport("team-a", "ReplicaSet", "web-7d9f8c6b5", "nginx", list)
}

func newStripeSecret(target, severity string) map[string]any {
	return builder.Secret("stripe-access-token", target, severity, "secret_key: "+canary)
}

func TestExposedSecretReportsBecomeEntries(t *testing.T) {
	aws := builder.Secret("aws-access-key-id", "/root/.aws/credentials", "CRITICAL", canary)
	aws["category"], aws["title"] = "AWS", "AWS"
	report, err := readReport(trivy.ExposedSecrets(), newSecretReport(newStripeSecret("/app/b.yaml", "HIGH"), aws, newStripeSecret("/app/a.yaml", "HIGH"), newStripeSecret("/app/a.yaml", "HIGH")))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	kind := "Stripe: Stripe Secret Key"
	NewWithT(t).Expect(report).To(BeComparableTo(findings.Report{
		Subject: findings.Subject{Namespace: "team-a", Kind: "ReplicaSet", Name: "web-7d9f8c6b5", Container: "nginx"},
		Name:    "replicaset-web-7d9f8c6b5-nginx", Updated: time.Date(2026, 11, 1, 10, 0, 0, 0, time.UTC),
		Artifact: candorv1alpha1.Artifact{Registry: "index.docker.io", Repository: "shop/web", Tag: "1.27"},
		Entries: []findings.Entry{
			{Rank: findings.Critical, ID: "aws-access-key-id", Package: "/root/.aws/credentials", Message: "AWS", Title: "AWS"},
			{Rank: findings.High, ID: "stripe-access-token", Package: "/app/a.yaml", Message: kind, Title: "Stripe Secret Key"},
			{Rank: findings.High, ID: "stripe-access-token", Package: "/app/b.yaml", Message: kind, Title: "Stripe Secret Key"},
		},
	}))
}

func TestMatchedTextDoesNotChangeTheFingerprint(t *testing.T) {
	g := NewWithT(t)
	before := computeFingerprint(t, newSecretReport(newStripeSecret("/app/a.yaml", "HIGH")))
	other := newStripeSecret("/app/a.yaml", "HIGH")
	other["match"], other["title"] = "another", "another title"
	g.Expect(computeFingerprint(t, newSecretReport(other))).To(Equal(before))
	g.Expect(computeFingerprint(t, newSecretReport(newStripeSecret("/app/b.yaml", "HIGH")))).NotTo(Equal(before))
	g.Expect(computeFingerprint(t, newSecretReport(newStripeSecret("/app/a.yaml", "HIGH"), newStripeSecret("/app/b.yaml", "HIGH")))).NotTo(Equal(before))
}

func TestSecretsAreNeitherStoredNorLogged(t *testing.T) {
	broken := newStripeSecret("/app/a.yaml", "HIGH")
	broken["ruleID"] = nil
	for name, report := range map[string]*unstructured.Unstructured{
		"a valid report":    newSecretReport(newStripeSecret("/app/a.yaml", "HIGH"), newStripeSecret("/app/b.yaml", "CRITICAL")),
		"an invalid report": newSecretReport(broken),
		"match is an object": newSecretReport(func() map[string]any {
			odd := newStripeSecret("/app/a.yaml", "HIGH")
			odd["match"] = map[string]any{"severity": canary, "target": canary, "ruleID": []any{canary}}
			return odd
		}()),
	} {
		t.Run(name, func(t *testing.T) {
			g, reportType := NewWithT(t), trivy.ExposedSecrets()
			sent, err := json.Marshal(report.Object)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(string(sent)).To(ContainSubstring(canary), "in the original")

			decoded, err := sparse.Of(append([]string{"apiVersion", "kind", "metadata"}, reportType.Fields...)...).Decode(sparse.NewDecoder(bytes.NewReader(sent)))
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(containsCanary(t, decoded)).To(BeFalse(), "decoded")
			kept, drop := reportType.Read(&unstructured.Unstructured{Object: decoded.(map[string]any)})
			g.Expect(containsCanary(t, kept)).To(BeFalse(), "in the cache")

			if drop != nil {
				g.Expect(drop.Error()).NotTo(ContainSubstring(canary), "in the log")
				return
			}
			f := buildFinding(t, report)
			g.Expect(containsCanary(t, f)).To(BeFalse(), "in the Finding")
			for _, sharing := range []candorv1alpha1.Sharing{candorv1alpha1.SharingNone, candorv1alpha1.SharingCluster} {
				prompt := llm.Compose(f.Spec, f.Namespace, sharing)
				g.Expect(prompt.User).NotTo(ContainSubstring(canary), "in the prompt")
				g.Expect(prompt.User).NotTo(ContainSubstring("/app/"), "the file path")
				g.Expect(prompt.User).To(ContainSubstring("stripe-access-token"))
				g.Expect(regexp.MustCompile(`"subject":"[^"]*"`).FindString(prompt.User)).To(golden.Message(t, string(sharing)))
			}
		})
	}
}

func containsCanary(t *testing.T, object any) bool {
	t.Helper()
	text, err := json.Marshal(object)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return strings.Contains(string(text), canary)
}

func TestReportsWithoutAListOfSecretsAreRejected(t *testing.T) {
	report := builder.SecretReport("team-a", "ReplicaSet", "web", "nginx", nil, removeField("report", "secrets"))
	expectDropped(t, report, malformedDrop("report.secrets"))
}

func TestChecksThatQuoteAConfigMapHaveTheirTitleAsTheMessage(t *testing.T) {
	for _, id := range []string{"AVD-KSV-0109", "KSV-0109", "AVD-KSV-01010"} {
		check := builder.Check(id, "HIGH", false, "the line is password="+canary)
		check["title"] = "a title"
		report, err := readReport(trivy.ConfigAudits(), newAuditReport([]any{check}))
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		NewWithT(t).Expect(report.Entries).To(Equal([]findings.Entry{{Rank: findings.High, ID: id, Message: "a title", Title: "a title"}}))
	}
}

func TestInvalidSecretsAreSkipped(t *testing.T) {
	secretWith := func(key string, value any) map[string]any {
		secret := newStripeSecret("/app/a.yaml", "HIGH")
		secret[key] = value
		return secret
	}
	for name, test := range map[string]struct {
		report *unstructured.Unstructured
		field  string
	}{
		"a secret is a string": {newSecretReport("x"), "report.secrets[0]"},
		"a secret has no rule": {newSecretReport(secretWith("ruleID", "")), "report.secrets[0].ruleID"},
		"a target is a list":   {newSecretReport(secretWith("target", []any{canary})), "report.secrets[0].target"},
	} {
		t.Run(name, func(t *testing.T) { expectOneSkipped(t, test.report, test.field, 0) })
	}
}
