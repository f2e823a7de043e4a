// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/cache"
	"github.com/candor-dev/candor/internal/egress"
	. "github.com/candor-dev/candor/test/support/findingsuite"
)

// newVEXDocument returns a statement about curl with the given status, one about another image, and an unsupported one.
func newVEXDocument(status string) string {
	statement := `{"vulnerability": {"name": "CVE-2033-0001"}, "status": %q, "justification": "inline_mitigations_already_exist",
		"products": [{"@id": %q, "subcomponents": [{"@id": "pkg:deb/debian/curl"}]}]}`
	return fmt.Sprintf(`{"@context": "https://openvex.dev/ns/v0.2.0", "author": "Vendor", "timestamp": "2026-01-01T00:00:00Z",
		"statements": [`+strings.Join([]string{statement, statement, statement}, ",")+`]}`,
		status, "pkg:oci/nginx", status, "pkg:oci/httpd", status, "pkg:golang/example.com/tool")
}

var _ = Describe("VEXSources", func() {
	counts := func(ctx context.Context, s *candorv1alpha1.VEXSource) func() *candorv1alpha1.VEXCounts {
		return func() *candorv1alpha1.VEXCounts { Condition(ctx, s, "Ready")(); return s.Status.Counts }
	}
	// after moves the clock forward before each poll, because the controller may not have scheduled its next read yet.
	after := func(step time.Duration, read func() string) func() string {
		return func() string { Clock.Step(step); return read() }
	}

	It("leave their reasons in a ClusterSignalPolicy", func(ctx SpecContext) {
		document := strings.ReplaceAll(newVEXDocument("not_affected"), `"justification"`, `"impact_statement": "Not called", "justification"`)
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, document) }))
		DeferCleanup(server.Close)
		p, s := NewPlatform(ctx, []string{"trivy"}), NewVEXSource("vendor")
		Settle(ctx)

		s.Spec.URL = server.URL
		CreateClusterScoped(ctx, s)
		p.WaitForStatus(ctx, HaveField("ReasonRecords", ContainElement(HaveField("Reason", "Not called"))))
	})

	It("leave the reason of a statement that applies, even if other reasons have filled the room", Label("scenario"), func(ctx SpecContext) {
		var unused []string
		for n := range 600 {
			unused = append(unused, fmt.Sprintf(`{"vulnerability": {"name": "CVE-2030-%d"}, "status": "not_affected", "impact_statement": "%d %s",
				"products": [{"@id": "pkg:oci/nginx"}]}`, 1000+n, n, strings.Repeat("x", 200)))
		}
		reason := strings.Repeat("y", 250)
		documents := map[string]string{
			"/large": strings.Replace(newVEXDocument("not_affected"), `"statements": [`, `"statements": [`+strings.Join(unused, ",")+",", 1),
			"/small": strings.ReplaceAll(newVEXDocument("not_affected"), `"justification"`, `"impact_statement": "`+reason+`", "justification"`),
		}
		documents["/large"] = strings.ReplaceAll(documents["/large"], "CVE-2033-0001", "CVE-2030-0001")
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, documents[r.URL.Path]) }))
		DeferCleanup(server.Close)

		p, t := NewPlatform(ctx, []string{"trivy"}), NewTeam(ctx)
		large, small := NewVEXSource("large"), NewVEXSource("small")
		large.Spec.URL, small.Spec.URL = server.URL+"/large", server.URL+"/small"
		t.ScanPackages(ctx, "web", "")
		CreateClusterScoped(ctx, large)
		p.WaitForStatus(ctx, HaveField("ReasonRecords", Not(BeEmpty())))

		CreateClusterScoped(ctx, small)
		Eventually(t.SuppressedBy(ctx, "web")).Should(ConsistOf("VEXSource/small"))
		p.WaitForStatus(ctx, HaveField("ReasonRecords", ContainElement(HaveField("Reason", reason))))
	})

	It("keep the last valid document for a limited time, even across a restart", Label("scenario"), func(ctx SpecContext) {
		var content atomic.Value
		content.Store(newVEXDocument("not_affected"))
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, content.Load()) }))
		DeferCleanup(server.Close)
		t, s := NewTeam(ctx), NewVEXSource("vendor")
		t.ScanPackages(ctx, "web", "")
		s.Spec.URL = server.URL + "/vex.json?token=hunter2"
		CreateClusterScoped(ctx, s)
		Eventually(t.SuppressedBy(ctx, "web")).Should(ConsistOf("VEXSource/vendor"))
		Advance(ctx, cache.CountDelay)
		Eventually(counts(ctx, s)).Should(Equal(&candorv1alpha1.VEXCounts{Matched: 1, Unmatched: 1, Unsupported: 1}))
		Expect(ReadyMessage(s)).To(ContainSubstring("statements[2]"))
		output, _ := RunPlugin(ctx, "suppressions", t.Finding(ctx, "web")().Name, "-n", t.Name)
		Expect(output).To(MatchRegexp(`CVE-2033-0001 +curl +VEXSource/vendor \(Vendor\) +never +inline_mitigations_already_exist`))

		version := s.ResourceVersion
		Expect(t.WritesDuring(ctx, func() { RestartManager(ctx) })).To(BeEmpty())
		Expect(Condition(ctx, s, "Ready")()).To(Equal("True/Active"))
		Expect(s.ResourceVersion).To(Equal(version))

		content.Store(`{"bomFormat": "CycloneDX"}`)
		Eventually(after(time.Hour, Condition(ctx, s, "Ready"))).Should(Equal("False/DocumentInvalid"))
		Expect(ReadyMessage(s)).To(ContainSubstring("CycloneDX"))
		Eventually(Metric("candor_vex_sources", "reason", "DocumentInvalid")).Should(BeEquivalentTo(1))
		Expect(Metric("candor_vex_sources", "reason", "Active")()).To(BeZero())
		server.Close()
		Expect(t.WritesDuring(ctx, func() { RestartManager(ctx) })).To(BeEmpty())
		Eventually(Condition(ctx, s, "Ready")).Should(Equal("False/DocumentUnavailable"))
		Expect(ReadyMessage(s)).NotTo(ContainSubstring("hunter2"))
		Expect(t.SuppressedBy(ctx, "web")()).To(HaveLen(1))
		StepClock(ctx, 30*24*time.Hour)
		Eventually(t.SuppressedBy(ctx, "web")).Should(BeEmpty())
	})

	It("name the remedy for a certificate from an unknown CA", func(ctx SpecContext) {
		server := httptest.NewTLSServer(nil)
		DeferCleanup(server.Close)
		s := NewVEXSource("private")
		s.Spec.URL = server.URL
		CreateClusterScoped(ctx, s)
		Eventually(Condition(ctx, s, "Ready")).Should(Equal("False/DocumentUnavailable"))
		Expect(ReadyMessage(s)).To(HaveSuffix(egress.TrustRemedy))
	})

	It("read a ConfigMap only with a Role, and follow its changes", func(ctx SpecContext) {
		t, s := NewTeam(ctx), NewVEXSource("own")
		t.ScanPackages(ctx, "web", "")
		named := metav1.ObjectMeta{Namespace: t.Name, Name: "vex"}
		publish := func(status string) {
			t.Apply(ctx, &corev1.ConfigMap{ObjectMeta: named, Data: map[string]string{"vex.json": newVEXDocument(status)}})
		}
		publish("not_affected")
		s.Spec.ConfigMapRef = &candorv1alpha1.ConfigMapKeyReference{Namespace: t.Name, Name: "vex"}
		CreateClusterScoped(ctx, s)
		Eventually(Condition(ctx, s, "Ready")).Should(Equal("False/DocumentUnavailable"))
		Expect(ReadyMessage(s)).To(ContainSubstring("--resource=configmaps --resource-name=vex"))

		_, account, _ := strings.Cut(ReadyMessage(s), "--serviceaccount=")
		account, _, _ = strings.Cut(account, " ")
		t.Apply(ctx, &rbacv1.Role{ObjectMeta: named, Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{""}, Resources: []string{"configmaps"}, ResourceNames: []string{"vex"}, Verbs: []string{"get"}},
		}}, &rbacv1.RoleBinding{
			ObjectMeta: named, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: "vex"},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: "system:serviceaccount:" + account}},
		})
		Eventually(after(time.Minute, Condition(ctx, s, "Ready"))).Should(Equal("True/Active"))
		Expect(t.SuppressedBy(ctx, "web")()).To(ConsistOf("VEXSource/own"))

		publish("affected")
		Eventually(after(time.Minute, Condition(ctx, s, "Ready"))).Should(Equal("True/NoMatch"))
		Eventually(t.SuppressedBy(ctx, "web")).Should(BeEmpty())
	})
})
