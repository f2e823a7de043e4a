// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"encoding/json"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/builder"
)

var _ = Describe("Report controller with unusual reports", func() {
	It("counts unreadable reports and still processes the other reports", func(ctx SpecContext) {
		t := newTeam(ctx)
		dropped := metric("candor_reports_dropped_total", "reason", findings.DropMalformed)
		before := dropped()
		t.apply(ctx, builder.VulnerabilityReport(t.name, "StatefulSet", "broken", "app", []any{builder.Vulnerability("", "openssl", "HIGH")}))
		t.scan(ctx, "web", builder.Vulnerabilities(1, "HIGH"))
		Eventually(outcome(t.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		Eventually(dropped).Should(BeNumerically(">", before))
		Expect(t.finding(ctx, "broken")()).To(BeNil())
	})

	It("never uses a name from a report as a path", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.apply(ctx, builder.VulnerabilityReport(t.name, "StatefulSet", "x", "app", builder.Vulnerabilities(2, "HIGH"), func(r *unstructured.Unstructured) {
			r.SetLabels(map[string]string{"trivy-operator.resource.kind": "Deployment", "trivy-operator.container.name": "app"})
			r.SetAnnotations(map[string]string{"trivy-operator.resource.name": "../../elsewhere/deployments/secret"})
		}))
		settle(ctx)
		Expect(requests.Requests()).NotTo(ContainElement(HaveField("Namespace", "elsewhere")))
		Expect(t.findings(ctx)).To(BeEmpty())
	})

	It("ignores ReplicaSets that own each other", func(ctx SpecContext) {
		t := newTeam(ctx)
		a, b := builder.ReplicaSet(nil, t.name, "a", 1), builder.ReplicaSet(nil, t.name, "b", 1)
		t.apply(ctx, a, b)
		for rs, owner := range map[*appsv1.ReplicaSet]*appsv1.ReplicaSet{a: b, b: a} {
			rs.OwnerReferences = []metav1.OwnerReference{{APIVersion: "apps/v1", Kind: "ReplicaSet", Name: owner.Name, UID: owner.UID, Controller: new(true)}}
			Expect(cluster.Client.Update(ctx, rs)).To(Succeed())
		}
		t.apply(ctx, builder.VulnerabilityReport(t.name, "ReplicaSet", "a", "app", builder.Vulnerabilities(2, "HIGH")))
		settle(ctx)
		Expect(t.findings(ctx)).To(BeEmpty())
	})

	It("stores 300 entries with long strings in less than 16 KiB", func(ctx SpecContext) {
		t := newTeam(ctx)
		entries := make([]any, 300)
		for i := range entries {
			entry := builder.Vulnerability(fmt.Sprintf("CVE-2026-%05d", i), strings.Repeat("\u2028<é", 60), "HIGH")
			entry["installedVersion"], entry["fixedVersion"] = strings.Repeat("\"", 300), strings.Repeat("\x01", 300)
			entries[i] = entry
		}
		t.scan(ctx, "web", entries)
		Eventually(outcome(t.finding(ctx, "web"))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		f := t.finding(ctx, "web")()
		Expect(f.Spec.Evidence.Total).To(BeEquivalentTo(300))
		f.ManagedFields = nil
		encoded, err := json.Marshal(f)
		Expect(err).NotTo(HaveOccurred())
		Expect(len(encoded)).To(BeNumerically("<", 16<<10))
	})

	It("looks up each deleted pod only once", func(ctx SpecContext) {
		t := newTeam(ctx, "policyreport")
		t.apply(ctx, builder.StatefulSet(t.name, "web"))
		var results []any
		for i := range 50 {
			pod := builder.Object(t.name, "Pod", fmt.Sprintf("web-7d4b9c6f5-%c%c2xz", "bcdfg"[i/10], "bcdfghjklm"[i%10]))
			results = append(results, builder.Result("kyverno", "security", "run-as-non-root", "fail", "high", pod))
		}
		applyReport := func(rules int) (podReads int) {
			GinkgoHelper()
			for rule := range rules {
				results = append(results, builder.Result("kyverno", "security", fmt.Sprint("rule-", rule), "fail", "high", builder.Object(t.name, "StatefulSet", "web")))
			}
			t.apply(ctx, builder.PolicyReport(t.name, "all", results))
			Eventually(func() int32 {
				if f := t.findingFor(ctx, findings.Identity{Provider: "policyreport", Kind: "StatefulSet", Name: "web"})(); f != nil {
					return f.Spec.Evidence.Total
				}
				return 0
			}).Should(BeEquivalentTo(rules))
			settle(ctx)
			for _, request := range requests.Requests() {
				if request.Namespace == t.name && request.Key() == "get pods" {
					podReads++
				}
			}
			return podReads
		}
		first := applyReport(1)
		Expect(first).To(BeNumerically(">=", 50))
		Expect(applyReport(2)).To(Equal(first))
		Expect(applyReport(3)).To(Equal(first))
	})

	It("reads configuration and RBAC reports", func(ctx SpecContext) {
		t := newTeam(ctx, "trivy/config", "trivy/rbac")
		failed := []any{builder.Check("KSV014", "HIGH", false, "Container 'app' should set 'readOnlyRootFilesystem' to true")}
		role := "system:controller:token-cleaner"
		t.apply(ctx, builder.StatefulSet(t.name, "db"), builder.CheckReport("ConfigAuditReport", t.name, "StatefulSet", "db", failed),
			builder.CheckReport("RbacAssessmentReport", t.name, "Role", role, failed, builder.HashNamed))
		Eventually(outcome(t.findingFor(ctx, findings.Identity{Provider: "trivy/config", Kind: "StatefulSet", Name: "db"}))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
		Eventually(outcome(t.findingFor(ctx, findings.Identity{Provider: "trivy/rbac", Kind: "Role", Name: role}))).Should(Equal(candorv1alpha1.OutcomeStillPresent))
	})
})
