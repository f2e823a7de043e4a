// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manager_test

import (
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/support/builder"
	. "github.com/candor-dev/candor/test/support/findingsuite"
)

var dryRun = client.DryRunAll

var _ = Describe("The admission webhooks", func() {
	It("warn about resources that are valid but probably wrong", func(ctx SpecContext) {
		t := NewTeam(ctx)
		certificates, _, port, err := Cluster.InstallWebhooks(ctx, filepath.Join("..", "..", "..", "config", "webhook", "manifests.yaml"))
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(func(ctx SpecContext) {
			Expect(Cluster.Client.DeleteAllOf(ctx, &admissionregistrationv1.ValidatingWebhookConfiguration{})).To(Succeed())
		})
		UseManager(ctx, func(o *app.Options) { o.WebhookCertPath, o.WebhookPort = certificates, port })
		expectWarning(ctx, t.Name)
		c := Cluster.NewWarningClient()

		Expect(c.Create(ctx, builder.Policy(t.Name, "other", []string{"trivy", "trivy/rbac"}))).To(Succeed())
		Expect(c.NewWarnings()).To(BeEmpty())
		changed := builder.Policy(t.Name, "other", nil)
		Expect(c.Patch(ctx, changed, client.RawPatch("application/merge-patch+json", []byte(`{"spec": {"minSeverity": "LOW"}}`)))).To(Succeed())
		Expect(c.NewWarnings()).To(ConsistOf(And(HavePrefix("spec: "), ContainSubstring("minSeverity"))))
		Expect(c.Patch(ctx, changed, client.RawPatch("application/merge-patch+json", []byte(`{"metadata": {"labels": {"team": "a"}}}`)))).To(Succeed())
		Expect(c.NewWarnings()).To(BeEmpty())

		suppression := func(change func(*candorv1alpha1.SuppressionSpec)) *candorv1alpha1.Suppression {
			return builder.Suppression(t.Name, "accepted", strings.Repeat("0", 64), func(s *candorv1alpha1.Suppression) { change(&s.Spec) })
		}
		Expect(c.Create(ctx, suppression(func(s *candorv1alpha1.SuppressionSpec) { s.Fingerprint = "18a01a3c8832" }), dryRun)).To(Succeed())
		Expect(c.NewWarnings()).To(ConsistOf(HavePrefix(`spec.fingerprint: "18a01a3c8832"`)))
		Expect(c.Create(ctx, suppression(func(s *candorv1alpha1.SuppressionSpec) {
			s.ExpiresAt = &metav1.Time{Time: Clock.Now().Add(-time.Hour)}
		}), dryRun)).To(Succeed())
		Expect(c.NewWarnings()).To(ConsistOf(HavePrefix("spec.expiresAt: ")))

		shared := NewClusterSuppression("shared", candorv1alpha1.SuppressionSpec{
			Packages: []string{"curl"}, Category: candorv1alpha1.CategoryAcceptedRisk, Justification: "component_not_present",
		})
		Expect(c.Create(ctx, shared.DeepCopy(), dryRun)).To(Succeed())
		Expect(c.NewWarnings()).To(ConsistOf(HavePrefix("spec.justification: ")))
		shared.Spec.NamespaceSelector = &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "a", Operator: "In"}}}
		Expect(c.Create(ctx, shared, dryRun)).To(MatchError(ContainSubstring("spec.namespaceSelector.matchExpressions[0].values")))

		platform := builder.ClusterPolicy("platform", []string{"webhook", "trivy", "trivy/cluster-rbac"})
		platform.Spec.ClusterResources, platform.Spec.UnknownSeverity = true, "High"
		Expect(c.Create(ctx, platform.DeepCopy(), dryRun)).To(Succeed())
		Expect(c.NewWarnings()).To(ConsistOf(HavePrefix("spec.providers[2]: "), "spec.unknownSeverity: deprecated; use the value HIGH"))
		platform.Spec.NamespaceSelector = shared.Spec.NamespaceSelector
		Expect(c.Create(ctx, platform, dryRun)).To(MatchError(ContainSubstring("spec.namespaceSelector.matchExpressions[0].values")))

		Expect(c.Create(ctx, suppression(func(s *candorv1alpha1.SuppressionSpec) { s.State = candorv1alpha1.CategoryAcceptedRisk }), dryRun)).To(Succeed())
		Expect(c.NewWarnings()).To(ConsistOf("spec.state: deprecated; use spec.category"))
		Expect(c.Patch(ctx, changed, client.RawPatch("application/merge-patch+json", []byte(`{"spec": {"enrichment": {"enabled": false}}}`)))).To(Succeed())
		Expect(c.NewWarnings()).To(ConsistOf("spec.enrichment: deprecated; use spec.explanations"))
		operatingPolicy := NewOperatingPolicy()
		operatingPolicy.Spec.NamespaceBudget = &candorv1alpha1.Budget{WindowSeconds: 90 * 86400}
		Expect(c.Create(ctx, operatingPolicy, dryRun)).To(Succeed())
		Expect(c.NewWarnings()).To(ConsistOf(HavePrefix("spec.namespaceBudget: deprecated"), ContainSubstring("windowSeconds (the maximum of 31 days")))
	})
})
