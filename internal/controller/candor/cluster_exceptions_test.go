// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package candor_test

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/vex"
	"github.com/candor-dev/candor/internal/plugin"
	"github.com/candor-dev/candor/test/builder"
)

// runPlugin runs a kubectl candor command, which must succeed.
func runPlugin(ctx context.Context, args ...string) (output, messages string) {
	GinkgoHelper()
	kubeconfig := filepath.Join(GinkgoT().TempDir(), "kubeconfig")
	Expect(cluster.Kubeconfig(kubeconfig)).To(Succeed())
	var out, errOut bytes.Buffer
	cmd := plugin.NewCommand("test")
	cmd.SetOut(&out)
	cmd.SetErr(&errOut)
	cmd.SetArgs(append(args, "--kubeconfig="+kubeconfig))
	Expect(cmd.ExecuteContext(ctx)).To(Succeed())
	return out.String(), errOut.String()
}

// createClusterScoped creates a resource, and deletes it after the spec.
func createClusterScoped(ctx context.Context, o client.Object) {
	GinkgoHelper()
	cluster.Create(ctx, o)
	DeferCleanup(func(ctx SpecContext) { Expect(client.IgnoreNotFound(cluster.Client.Delete(ctx, o))).To(Succeed()) })
}

func newClusterSuppression(name string, spec candorv1alpha1.SuppressionSpec) *candorv1alpha1.ClusterSuppression {
	spec.Reason = "Reviewed by the platform team."
	return &candorv1alpha1.ClusterSuppression{
		ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: candorv1alpha1.ClusterSuppressionSpec{SuppressionSpec: spec},
	}
}

// scanPackages reports a vulnerability in each of the packages curl and zlib. The latter has no fix unless zlibFix is set.
func (t *team) scanPackages(ctx context.Context, workload, zlibFix string) {
	GinkgoHelper()
	t.scan(ctx, workload, []any{
		builder.PackageVulnerability("CVE-2033-0001", "CRITICAL", "deb", "curl", "7.0", "7.1"),
		builder.PackageVulnerability("CVE-2033-0002", "HIGH", "deb", "zlib", "1.0", zlibFix),
	})
	Eventually(t.finding(ctx, workload)).ShouldNot(BeNil())
}

func (t *team) suppressedBy(ctx context.Context, workload string) func() []string {
	return func() []string { return t.finding(ctx, workload)().Spec.Evidence.SuppressedBy }
}

// grantEdit gives a user the edit role in t's namespace. No controller aggregates roles in this cluster, so it binds each part.
func (t *team) grantEdit(ctx context.Context, user string) {
	GinkgoHelper()
	var roles rbacv1.ClusterRoleList
	Expect(cluster.Client.List(ctx, &roles)).To(Succeed())
	for i, role := range roles.Items {
		const prefix = "rbac.authorization.k8s.io/aggregate-to-"
		if role.Labels[prefix+"edit"] == "true" || role.Labels[prefix+"view"] == "true" {
			t.apply(ctx, &rbacv1.RoleBinding{
				ObjectMeta: metav1.ObjectMeta{Namespace: t.name, Name: fmt.Sprint(user, i)},
				Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: user}}, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: role.Name},
			})
		}
	}
}

func (t *team) setTier(ctx context.Context, tier string) {
	GinkgoHelper()
	patch := client.RawPatch("application/merge-patch+json", fmt.Appendf(nil, `{"metadata": {"labels": {"exceptions": %q}}}`, tier))
	Expect(cluster.Client.Patch(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: t.name}}, patch)).To(Succeed())
}

func readyMessage(o interface{ StatusConditions() *[]metav1.Condition }) string {
	return meta.FindStatusCondition(*o.StatusConditions(), candorv1alpha1.ConditionReady).Message
}

var _ = Describe("ClusterSuppressions", func() {
	It("suppress an entry in all namespaces until it has a fix", func(ctx SpecContext) {
		a, b := newTeam(ctx), newTeam(ctx)
		a.scanPackages(ctx, "web", "")
		s := newClusterSuppression("zlib", candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{"CVE-2033-0002"}, UntilFixAvailable: true})
		createClusterScoped(ctx, s)
		b.scanPackages(ctx, "web", "")
		Eventually(a.suppressedBy(ctx, "web")).Should(ConsistOf("ClusterSuppression/zlib"))
		Eventually(b.suppressedBy(ctx, "web")).Should(ConsistOf("ClusterSuppression/zlib"))
		Eventually(func() int32 { condition(ctx, s, "Ready")(); return s.Status.Findings }).Should(BeEquivalentTo(2))

		b.scanPackages(ctx, "web", "1.1")
		Eventually(b.suppressedBy(ctx, "web")).Should(BeEmpty())
		Expect(a.suppressedBy(ctx, "web")()).To(HaveLen(1))
		a.delete(ctx, s)
		Eventually(a.suppressedBy(ctx, "web")).Should(BeEmpty())
	})

	It("follow the labels of namespaces", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scanPackages(ctx, "labeled", "")
		workload := &candorv1alpha1.WorkloadReference{Kind: "StatefulSet", Name: "labeled"}
		whole := newClusterSuppression("whole", candorv1alpha1.SuppressionSpec{Workload: workload})
		entry := newClusterSuppression("entry", candorv1alpha1.SuppressionSpec{Packages: []string{"curl"}})
		for _, s := range []*candorv1alpha1.ClusterSuppression{whole, entry} {
			s.Spec.NamespaceSelector = &metav1.LabelSelector{MatchLabels: map[string]string{"exceptions": t.name}}
			createClusterScoped(ctx, s)
			Eventually(condition(ctx, s, "Ready")).Should(Equal("True/NoMatch"))
		}
		suppressed := condition(ctx, t.finding(ctx, "labeled")(), candorv1alpha1.ConditionSuppressed)
		Eventually(suppressed).Should(Equal("False/NotSuppressed"))

		t.setTier(ctx, t.name)
		Eventually(suppressed).Should(Equal("True/Suppressed"))
		Eventually(t.suppressedBy(ctx, "labeled")).Should(ConsistOf("ClusterSuppression/entry"))
		Eventually(condition(ctx, whole, "Ready")).Should(Equal("True/Active"))
		Expect(whole.Status.ExampleFinding).To(HavePrefix(t.name + "/labeled"))
		output, _ := runPlugin(ctx, "suppressions", "-n", t.name)
		Expect(output).To(MatchRegexp(`ClusterSuppression/entry +1 +never +packages curl; namespaces exceptions=team-\d+ +Reviewed`))

		t.setTier(ctx, "other")
		Eventually(suppressed).Should(Equal("False/SuppressionEnded"))
		Eventually(t.suppressedBy(ctx, "labeled")).Should(BeEmpty())
		_, messages := runPlugin(ctx, "suppressions", "-n", t.name)
		Expect(messages).To(HavePrefix("No exceptions"))
	})

	It("report an invalid selector", func(ctx SpecContext) {
		s := newClusterSuppression("invalid", candorv1alpha1.SuppressionSpec{Packages: []string{"curl"}})
		s.Spec.NamespaceSelector = &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "a", Operator: "in"}}}
		createClusterScoped(ctx, s)
		Eventually(condition(ctx, s, "Ready")).Should(Equal("False/InvalidSelector"))
		Expect(readyMessage(s)).To(HavePrefix("spec.namespaceSelector.matchExpressions[0].operator"))
	})

	It("show a tenant only their effect on the tenant's namespace", func(ctx SpecContext) {
		own, other := newTeam(ctx), useTeam(ctx, "confidential")
		other.apply(ctx, builder.Policy(other.name, "default", []string{"trivy"}))
		own.grantEdit(ctx, "tenant")
		for _, t := range []*team{own, other} {
			t.scanPackages(ctx, "web", "")
			t.scanPackages(ctx, "batch", "")
		}
		entry := newClusterSuppression("entry", candorv1alpha1.SuppressionSpec{VulnerabilityIDs: []string{"CVE-2033-0001"}})
		whole := newClusterSuppression("whole", candorv1alpha1.SuppressionSpec{
			Workload: &candorv1alpha1.WorkloadReference{Kind: "StatefulSet", Name: "batch"},
		})
		createClusterScoped(ctx, entry)
		createClusterScoped(ctx, whole)
		Eventually(func() int32 { condition(ctx, entry, "Ready")(); return entry.Status.Findings }).Should(BeEquivalentTo(4))
		settle(ctx)

		config := rest.CopyConfig(cluster.Config)
		config.Impersonate.UserName = "tenant"
		tenant, err := client.New(config, client.Options{Scheme: cluster.Client.Scheme()})
		Expect(err).NotTo(HaveOccurred())
		Expect(tenant.Create(ctx, builder.Suppression(own.name, "own", "", func(s *candorv1alpha1.Suppression) {
			s.Spec.Packages = []string{"other"}
		}))).To(Succeed())
		for _, err := range []error{
			tenant.Create(ctx, newClusterSuppression("new", entry.Spec.SuppressionSpec)), tenant.Update(ctx, entry), tenant.Delete(ctx, entry),
			tenant.Get(ctx, client.ObjectKeyFromObject(entry), entry), tenant.List(ctx, &candorv1alpha1.VEXSourceList{}),
			tenant.Create(ctx, newVEXSource("new")), tenant.Update(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: own.name}}),
		} {
			Expect(err).To(MatchError(apierrors.IsForbidden, "IsForbidden"))
		}

		output, messages := runPlugin(ctx, "suppressions", "-n", own.name, "--as=tenant")
		Expect(output).To(MatchRegexp(`Suppression/own +0 +never +packages other`))
		Expect(output).To(MatchRegexp(`ClusterSuppression/entry +2 +<unknown>`))
		Expect(output).To(MatchRegexp(`ClusterSuppression/whole +1 +never +<unknown> +Reviewed by the platform team`))
		Expect(messages).To(ContainSubstring("cannot read all ClusterSuppressions"))
		plan, warning := runPlugin(ctx, "fix", own.finding(ctx, "web")().Name, "-n", own.name, "--as=tenant")
		Expect(warning).To(ContainSubstring("cannot read ClusterSuppression entry"))
		Expect(fmt.Sprint(output, messages, plan, warning, own.findings(ctx), cluster.Events(ctx, own.name))).NotTo(ContainSubstring(other.name))
		Expect(cluster.Events(ctx, "default")).NotTo(ContainElement(HaveField("Regarding.Kind", "ClusterSuppression")))
	})
})

func newVEXSource(name string) *candorv1alpha1.VEXSource {
	return &candorv1alpha1.VEXSource{
		ObjectMeta: metav1.ObjectMeta{Name: name}, Spec: candorv1alpha1.VEXSourceSpec{ImageRepositories: []string{"library/nginx"}},
	}
}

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
		return func() *candorv1alpha1.VEXCounts { condition(ctx, s, "Ready")(); return s.Status.Counts }
	}
	// after moves the clock forward before each poll, because the controller may not have scheduled its next read yet.
	after := func(step time.Duration, read func() string) func() string {
		return func() string { clock.Step(step); return read() }
	}

	It("keep the last valid document for a limited time, even across a restart", func(ctx SpecContext) {
		var content atomic.Value
		content.Store(newVEXDocument("not_affected"))
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, content.Load()) }))
		DeferCleanup(server.Close)
		t, s := newTeam(ctx), newVEXSource("vendor")
		t.scanPackages(ctx, "web", "")
		s.Spec.URL = server.URL + "/vex.json?token=hunter2"
		createClusterScoped(ctx, s)
		Eventually(t.suppressedBy(ctx, "web")).Should(ConsistOf("VEXSource/vendor"))
		Eventually(counts(ctx, s)).Should(Equal(&candorv1alpha1.VEXCounts{Matched: 1, Unmatched: 1, Unsupported: 1}))
		Expect(readyMessage(s)).To(ContainSubstring("statements[2]"))
		output, _ := runPlugin(ctx, "suppressions", t.finding(ctx, "web")().Name, "-n", t.name)
		Expect(output).To(MatchRegexp(`CVE-2033-0001 +curl +VEXSource/vendor \(Vendor\) +never +inline_mitigations_already_exist`))

		version := s.ResourceVersion
		Expect(t.writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())
		Expect(condition(ctx, s, "Ready")()).To(Equal("True/Active"))
		Expect(s.ResourceVersion).To(Equal(version))

		content.Store(`{"bomFormat": "CycloneDX"}`)
		Eventually(after(time.Hour, condition(ctx, s, "Ready"))).Should(Equal("False/DocumentInvalid"))
		Expect(readyMessage(s)).To(ContainSubstring("CycloneDX"))
		Eventually(metric("candor_vex_sources", "reason", "DocumentInvalid")).Should(BeEquivalentTo(1))
		Expect(metric("candor_vex_sources", "reason", "Active")()).To(BeZero())
		server.Close()
		Expect(t.writesDuring(ctx, func() { restartManager(ctx) })).To(BeEmpty())
		Eventually(condition(ctx, s, "Ready")).Should(Equal("False/DocumentUnavailable"))
		Expect(readyMessage(s)).NotTo(ContainSubstring("hunter2"))
		Expect(t.suppressedBy(ctx, "web")()).To(HaveLen(1))
		stepClock(ctx, 30*24*time.Hour)
		Eventually(t.suppressedBy(ctx, "web")).Should(BeEmpty())
	})

	It("read a ConfigMap only with a Role, and follow its changes", func(ctx SpecContext) {
		t, s := newTeam(ctx), newVEXSource("own")
		t.scanPackages(ctx, "web", "")
		named := metav1.ObjectMeta{Namespace: t.name, Name: "vex"}
		publish := func(status string) {
			t.apply(ctx, &corev1.ConfigMap{ObjectMeta: named, Data: map[string]string{"vex.json": newVEXDocument(status)}})
		}
		publish("not_affected")
		s.Spec.ConfigMapRef = &candorv1alpha1.ConfigMapKeyReference{Namespace: t.name, Name: "vex"}
		createClusterScoped(ctx, s)
		Eventually(condition(ctx, s, "Ready")).Should(Equal("False/DocumentUnavailable"))
		Expect(readyMessage(s)).To(ContainSubstring("--resource=configmaps --resource-name=vex"))

		_, account, _ := strings.Cut(readyMessage(s), "--serviceaccount=")
		account, _, _ = strings.Cut(account, " ")
		t.apply(ctx, &rbacv1.Role{ObjectMeta: named, Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{""}, Resources: []string{"configmaps"}, ResourceNames: []string{"vex"}, Verbs: []string{"get"}},
		}}, &rbacv1.RoleBinding{
			ObjectMeta: named, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: "vex"},
			Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, Name: "system:serviceaccount:" + account}},
		})
		Eventually(after(time.Minute, condition(ctx, s, "Ready"))).Should(Equal("True/Active"))
		Expect(t.suppressedBy(ctx, "web")()).To(ConsistOf("VEXSource/own"))

		publish("affected")
		Eventually(after(time.Minute, condition(ctx, s, "Ready"))).Should(Equal("True/NoMatch"))
		Eventually(t.suppressedBy(ctx, "web")).Should(BeEmpty())
	})
})

var _ = Describe("kubectl candor export", func() {
	It("exports not_affected only if all workloads agree, and never for an accepted risk", func(ctx SpecContext) {
		t := newTeam(ctx)
		t.scanPackages(ctx, "web", "")
		t.scanPackages(ctx, "api", "")
		suppress := func(name string, spec candorv1alpha1.SuppressionSpec) {
			spec.Reason = name
			t.apply(ctx, &candorv1alpha1.Suppression{ObjectMeta: metav1.ObjectMeta{Namespace: t.name, Name: name}, Spec: spec})
		}
		export := func() (statements []string, messages string) {
			output, messages := runPlugin(ctx, "export", "-o=openvex", "-n", t.name)
			document, err := vex.Parse([]byte(output))
			Expect(err).NotTo(HaveOccurred())
			for _, s := range document.Statements {
				Expect(s.Products).To(ConsistOf(HaveField("Digest", t.finding(ctx, "web")().Spec.Evidence.Artifact.Digest)))
				statements = append(statements, fmt.Sprint(s.VulnerabilityIDs, s.Products[0].Packages, " ", s.Status, " ", s.Justification))
			}
			return statements, messages
		}
		unused := func(workload string) candorv1alpha1.SuppressionSpec {
			return candorv1alpha1.SuppressionSpec{
				Workload: &candorv1alpha1.WorkloadReference{Kind: "StatefulSet", Name: workload}, Justification: "component_not_present",
			}
		}
		suppress("web", unused("web"))
		suppress("zlib", candorv1alpha1.SuppressionSpec{Packages: []string{"zlib"}, Category: candorv1alpha1.CategoryAcceptedRisk})
		const accepted = "[CVE-2033-0002] [{deb zlib 1.0}] affected "
		statements, messages := export()
		Expect(statements).To(ConsistOf(accepted))
		Expect(messages).To(MatchRegexp("CVE-2033-0001 .* not suppressed in every workload"))

		suppress("api", unused("api"))
		statements, messages = export()
		Expect(statements).To(ConsistOf(accepted, "[CVE-2033-0001] [{deb curl 7.0}] not_affected component_not_present"))
		Expect(messages).To(Equal("No containers are running.\n"))
	})
})
