// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manager_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/vex"
	"github.com/candor-dev/candor/internal/lifecycle"
	"github.com/candor-dev/candor/test/support/builder"
	. "github.com/candor-dev/candor/test/support/findingsuite"
)

func clientOf(user string) client.Client {
	GinkgoHelper()
	config := rest.CopyConfig(Cluster.Config)
	config.Impersonate.UserName = user
	c, err := client.New(config, client.Options{Scheme: Cluster.Client.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	return c
}

func patchAs(ctx context.Context, c client.Client, o client.Object, patch string, options ...client.PatchOption) error {
	return c.Patch(ctx, o.DeepCopyObject().(client.Object), client.RawPatch("application/merge-patch+json", []byte(patch)), options...)
}

var _ = Describe("The admission policy for records", func() {
	const garbageCollector = "system:serviceaccount:kube-system:generic-garbage-collector"
	const namespaceController = "system:serviceaccount:kube-system:namespace-controller"
	const moveDates, addFinalizer = `{"spec": {"history": {"startTime": "2040-01-01T00:00:00Z"}}}`, `{"metadata": {"finalizers": ["a.io/b"]}}`
	beDenied := func(cause string) types.GomegaMatcher {
		return MatchError(And(ContainSubstring("ValidatingAdmissionPolicy 'records-policy'"), ContainSubstring(cause)))
	}
	var t *Team
	var editor client.Client
	var f *candorv1alpha1.Finding

	BeforeEach(func(ctx SpecContext) {
		t, editor = NewTeam(ctx), clientOf("editor")
		named := metav1.ObjectMeta{Namespace: t.Name, Name: "like-olm"} // OLM grants all verbs on the resources, and none on their status
		t.Apply(ctx, &rbacv1.Role{ObjectMeta: named, Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{"candor.dev"}, Resources: []string{"findings", "imageupdates"}, Verbs: []string{"*"}},
		}}, &rbacv1.RoleBinding{
			ObjectMeta: named, RoleRef: rbacv1.RoleRef{Kind: "Role", Name: named.Name}, Subjects: []rbacv1.Subject{{Kind: "User", Name: "editor"}},
		})
		t.ScanPackages(ctx, "web", "")
		f = t.Finding(ctx, "web")()
		edit := func() error { return patchAs(ctx, editor, f, moveDates, client.DryRunAll) }
		Eventually(edit).Should(Succeed())
		for _, file := range []string{"admission_policy", "admission_policy_binding"} {
			var object unstructured.Unstructured
			ReadManifest("records/"+file+".yaml", &object.Object)
			Create(ctx, &object)
		}
		Eventually(edit).Should(beDenied("can change the spec"))
	})

	It("lets a team change only the labels and annotations of a Finding", func(ctx SpecContext) {
		Expect(patchAs(ctx, editor, f, addFinalizer)).To(beDenied("finalizers"))
		Expect(patchAs(ctx, editor, f, `{"metadata": {"ownerReferences": [{"apiVersion": "v1", "kind": "Pod", "name": "a", "uid": "1"}]}}`)).
			To(beDenied("owner references"))
		Expect(editor.Delete(ctx, f)).To(beDenied("can delete"))
		Expect(editor.DeleteAllOf(ctx, f, client.InNamespace(t.Name))).To(beDenied("can delete"))
		Expect(editor.Create(ctx, &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: t.Name, GenerateName: "a-"}, Spec: f.Spec})).
			To(beDenied("can create"))

		for _, metadata := range []string{
			`"labels": {"candor.dev/owner": "a"}`, `"labels": {"candor.dev/severity": "LOW"}`, `"annotations": {"candor.dev/previous-owner": "a"}`,
		} {
			Expect(patchAs(ctx, editor, f, `{"metadata": {`+metadata+`}}`)).To(beDenied("label the workload"))
		}
		Expect(patchAs(ctx, editor, f, `{"metadata": {"labels": {"ticket": "a"}, "annotations": {"note": "b"}}}`)).To(Succeed())
		Eventually(func() error {
			f = t.Finding(ctx, "web")()
			f.Labels["ticket"] = "c"
			return editor.Update(ctx, f)
		}).Should(Succeed())

		By("letting the manager create and change Findings")
		t.ScanPackages(ctx, "api", "")
		t.Scan(ctx, "web", builder.Vulnerabilities(3, "HIGH"))
		Eventually(t.Finding(ctx, "web")).Should(HaveField("Status.Severity", candorv1alpha1.SeverityHigh))
	})

	It("protects an ImageUpdate", func(ctx SpecContext) {
		u := &unstructured.Unstructured{}
		ReadManifest("manifests/examples/imageupdate.yaml", &u.Object)
		u.SetNamespace(t.Name)
		u.SetFinalizers([]string{"example.com/keep"}) // the manager deletes an ImageUpdate that no workload needs
		Expect(editor.Create(ctx, u.DeepCopy())).To(beDenied("can create"))
		Cluster.Create(ctx, u)
		DeferCleanup(Cluster.DeleteAll, t.Name, u.GroupVersionKind())
		Expect(patchAs(ctx, editor, u, `{"spec": {"image": {"repository": "other/ledger"}}}`)).To(beDenied("can change the spec"))
		Expect(patchAs(ctx, editor, u, `{"metadata": {"finalizers": null}}`)).To(beDenied("finalizers"))
		Expect(patchAs(ctx, editor, u, `{"metadata": {"annotations": {"candor.dev/retry": "1"}}}`)).To(Succeed())
	})

	It("refuses an update with older Go types, even from an administrator", func(ctx SpecContext) {
		for _, c := range []client.Client{editor, Cluster.Client} {
			Eventually(func() error {
				old := t.Finding(ctx, "web")()
				old.Labels["ticket"], old.Spec.History = "a", nil
				return c.Update(ctx, old)
			}).Should(beDenied("send a patch"))
		}
	})

	It("lets a manager with all permissions remove the fields that are temporary", func(ctx SpecContext) {
		kept := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: t.Name, Name: "temporary"}, Spec: *f.Spec.DeepCopy()}
		closed := kept.Spec.History.Open[0]
		closed.Outcome, closed.ClosedTime, closed.DueTime = candorv1alpha1.OutcomeResolved, closed.FirstSeenTime, closed.FirstSeenTime
		kept.Spec.History.Closed, kept.Spec.Tracking.Digests = []candorv1alpha1.EntryGroup{closed}, []string{"sha256:a"}
		Cluster.Create(ctx, kept)
		Expect(patchAs(ctx, Cluster.Client, kept, `{"spec": {"tracking": null, "history": {"closed": null}}}`)).To(Succeed())

		Expect(patchAs(ctx, Cluster.Client, kept, `{"spec": {"tracking": {"inheritedFrom": "web"}}}`)).To(Succeed())
		Expect(patchAs(ctx, Cluster.Client, kept, `{"spec": {"tracking": null}}`)).To(beDenied("the request would remove"))
	})

	It("allows restores, garbage collection and the deletion of a namespace", func(ctx SpecContext) {
		restored := &candorv1alpha1.Finding{ObjectMeta: metav1.ObjectMeta{Namespace: t.Name, Name: "restored"}, Spec: f.Spec}
		Cluster.Create(ctx, restored)
		Expect(patchAs(ctx, clientOf(garbageCollector), restored, addFinalizer, client.DryRunAll)).To(Succeed())
		Expect(clientOf(garbageCollector).Delete(ctx, restored)).To(Succeed())

		deleteAll := func() error { return clientOf(namespaceController).DeleteAllOf(ctx, f, client.InNamespace(t.Name)) }
		Expect(deleteAll()).To(beDenied("can delete"))
		t.Delete(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: t.Name}})
		Eventually(deleteAll).Should(Succeed())
		Expect(t.Findings(ctx)).To(BeEmpty())
	})
})

var _ = Describe("A terminating Finding", func() {
	It("stays live until its namespace is deleted", func(ctx SpecContext) {
		t := NewTeam(ctx)
		p := builder.Policy(t.Name, "default", nil)
		openFindings := func() int32 {
			Clock.Step(time.Minute) // counts are delayed
			Condition(ctx, p, "Ready")()
			return p.Status.OpenFindings
		}
		t.Scan(ctx, "web", builder.Vulnerabilities(1, "HIGH"))
		Eventually(t.Finding(ctx, "web")).Should(And(Not(BeNil()), HaveField("Status.Severity", candorv1alpha1.SeverityHigh)))
		f := t.Finding(ctx, "web")()
		Expect(patchAs(ctx, Cluster.Client, f, `{"metadata": {"finalizers": ["example.com/keep"]}}`)).To(Succeed())
		t.Delete(ctx, f)

		t.Scan(ctx, "web", builder.Vulnerabilities(2, "CRITICAL"))
		Eventually(t.Finding(ctx, "web")).Should(HaveField("Status.Severity", candorv1alpha1.SeverityCritical))
		Eventually(openFindings).Should(BeEquivalentTo(1))

		t.Delete(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: t.Name}})
		Eventually(func() bool { return lifecycle.IsLive(ctx, Manager.Client(), t.Finding(ctx, "web")()) }).Should(BeFalse())
		Expect(patchAs(ctx, Cluster.Client, p, `{"spec": {"minSeverity": "MEDIUM"}}`)).To(Succeed())
		Eventually(openFindings).Should(BeZero())
	})
})

var _ = Describe("A ClusterSignalPolicy that ignores Suppressions", func() {
	It("ends a team's Suppressions in the selected namespaces, and the plugin agrees", func(ctx SpecContext) {
		t := NewTeam(ctx)
		t.GrantEdit(ctx, "tenant")
		t.ScanPackages(ctx, "web", "")
		t.ScanPackages(ctx, "batch", "")
		entry := builder.Suppression(t.Name, "entry", "", func(s *candorv1alpha1.Suppression) { s.Spec.Packages = []string{"curl"} })
		whole := builder.Suppression(t.Name, "whole", "", func(s *candorv1alpha1.Suppression) {
			s.Spec.Workload = &candorv1alpha1.WorkloadReference{Kind: "StatefulSet", Name: "batch"}
		})
		t.Apply(ctx, entry, whole)
		CreateClusterScoped(ctx, NewClusterSuppression("zlib", candorv1alpha1.SuppressionSpec{Packages: []string{"zlib"}}))
		strict := builder.ClusterPolicy("strict", []string{"trivy"}, func(s *candorv1alpha1.ClusterSignalPolicySpec) {
			s.IgnoreSuppressions, s.NamespaceSelector = true, &metav1.LabelSelector{MatchLabels: map[string]string{"exceptions": t.Name}}
		})
		CreateClusterScoped(ctx, strict)
		plan := func() string {
			output, _ := RunPlugin(ctx, "fix", t.Finding(ctx, "web")().Name, "-n", t.Name, "--as=tenant")
			return output
		}
		batch := Condition(ctx, t.Finding(ctx, "batch")(), candorv1alpha1.ConditionSuppressed)
		Eventually(t.SuppressedBy(ctx, "web")).Should(ConsistOf("entry", "ClusterSuppression/zlib"))
		Eventually(batch).Should(Equal("True/Suppressed"))
		Expect(plan()).NotTo(ContainSubstring("curl"))

		t.SetTier(ctx, t.Name)
		Eventually(t.SuppressedBy(ctx, "web")).Should(ConsistOf("ClusterSuppression/zlib"))
		Eventually(batch).Should(Equal("False/SuppressionEnded"))
		Eventually(Condition(ctx, entry, "Ready")).Should(Equal("True/Ignored"))
		Eventually(Condition(ctx, whole, "Ready")).Should(Equal("True/Ignored"))
		Expect(whole.Status).To(And(HaveField("IgnoredProviders", ConsistOf("trivy")), HaveField("Findings", BeZero())))
		Expect(plan()).To(ContainSubstring("curl"))

		Expect(patchAs(ctx, Cluster.Client, strict, `{"spec": {"providers": ["trivy/config"]}}`)).To(Succeed())
		Eventually(t.SuppressedBy(ctx, "web")).Should(ConsistOf("entry", "ClusterSuppression/zlib"))
		Eventually(batch).Should(Equal("True/Suppressed"))
		Eventually(Condition(ctx, whole, "Ready")).Should(Equal("True/Active"))
		Expect(ReadyMessage(whole)).To(ContainSubstring("ignores Suppressions for trivy/config"))
	})
})

var _ = Describe("kubectl candor import", func() {
	It("names the rules that match nothing, also beyond the entries that a Finding lists", func(ctx SpecContext) {
		t := NewTeam(ctx)
		t.Scan(ctx, "web", append(builder.Vulnerabilities(30, "CRITICAL"),
			builder.PackageVulnerability("CVE-2033-0009", "HIGH", "maven", "org.example:codec", "2.1", "")))
		Eventually(t.Finding(ctx, "web")).ShouldNot(BeNil())
		file := filepath.Join(GinkgoT().TempDir(), ".grype.yaml")
		Expect(os.WriteFile(file, []byte(`ignore:
- {vulnerability: CVE-2033-0009, package: {name: codec, type: java-archive}}
- {vulnerability: CVE-2033-0010, package: {name: codec, type: java-archive}}
- {package: {type: gem}}
`), 0o600)).To(Succeed())
		_, messages := RunPlugin(ctx, "import", file, "-n", t.Name, "--image-repository=nginx")
		Expect(strings.Split(strings.TrimSpace(messages), "\n")).To(HaveExactElements(
			HavePrefix("Warning: line 3: CVE-2033-0010 matches no open Finding"), HavePrefix("Warning: line 4: matches no open Finding"),
			"Imported 3 of 3 rules."))
	})
})

var _ = Describe("kubectl candor export", func() {
	It("exports not_affected only if all workloads agree, and never for an accepted risk", func(ctx SpecContext) {
		t := NewTeam(ctx)
		t.ScanPackages(ctx, "web", "")
		t.ScanPackages(ctx, "api", "")
		suppress := func(name string, spec candorv1alpha1.SuppressionSpec) {
			spec.Reason = name
			t.Apply(ctx, &candorv1alpha1.Suppression{ObjectMeta: metav1.ObjectMeta{Namespace: t.Name, Name: name}, Spec: spec})
		}
		export := func() (statements []string, messages string) {
			output, messages := RunPlugin(ctx, "export", "-o=openvex", "-n", t.Name)
			document, err := vex.Parse([]byte(output))
			Expect(err).NotTo(HaveOccurred())
			for _, s := range document.Statements {
				Expect(s.Products).To(ConsistOf(HaveField("Digest", t.Finding(ctx, "web")().Spec.Evidence.Artifact.Digest)))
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
		Expect(messages).To(And(ContainSubstring("only one namespace was read"), Not(ContainSubstring("CVE-2033-0001"))))
	})
})
