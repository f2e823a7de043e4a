// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manager_test

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	. "github.com/candor-dev/candor/test/support/findingsuite"
)

var _ = It("lets only users with an editor role change Fleet Management resources, although OLM grants all verbs", func(ctx SpecContext) {
	read := func(path, namespace string) *unstructured.Unstructured {
		object := &unstructured.Unstructured{}
		ReadManifest(path, &object.Object)
		object.SetNamespace(namespace)
		return object
	}
	tryCreate := func(ctx context.Context, c client.Client, o *unstructured.Unstructured) error {
		return c.Create(ctx, o.DeepCopy(), client.DryRunAll)
	}
	beDenied := func(role string) OmegaMatcher {
		return MatchError(And(ContainSubstring("ValidatingAdmissionPolicy 'candor-fleet-access'"), ContainSubstring(role)))
	}

	t, jane := NewTeam(ctx), clientOf("jane")
	subjects := []rbacv1.Subject{{Kind: "User", Name: "jane"}}
	likeOLM := metav1.ObjectMeta{Name: "fleet-like-olm"}
	Create(ctx, &rbacv1.ClusterRole{ObjectMeta: likeOLM, Rules: []rbacv1.PolicyRule{
		{APIGroups: []string{"fleetmanagement.grafana.com"}, Resources: []string{"pipelines", "collectors", "tenantpolicies"}, Verbs: []string{"*"}},
	}})
	Create(ctx, &rbacv1.ClusterRoleBinding{ObjectMeta: likeOLM, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: likeOLM.Name}, Subjects: subjects})
	pipeline := read("manifests/examples/pipeline.yaml", t.Name)
	collector := read("manifests/examples/collector.yaml", t.Name)
	tenantPolicy := read("manifests/examples/tenantpolicy.yaml", "")
	Eventually(tryCreate).WithArguments(ctx, jane, pipeline).Should(Succeed())

	By("refusing a user who has only OLM's permissions")
	Create(ctx, read("release/admission/fleet_access_policy.yaml", ""))
	Create(ctx, read("release/admission/fleet_access_policy_binding.yaml", ""))
	Eventually(tryCreate).WithArguments(ctx, jane, pipeline).Should(beDenied("candor-pipeline-editor-role"))
	Expect(tryCreate(ctx, jane, tenantPolicy)).To(beDenied("candor-tenantpolicy-editor-role"))
	existing := pipeline.DeepCopy()
	existing.SetName("existing")
	Create(ctx, existing)
	const label = `{"metadata": {"labels": {"team": "a"}}}`
	Expect(patchAs(ctx, jane, existing, label)).To(beDenied("candor-pipeline-editor-role"))
	Expect(jane.Delete(ctx, existing)).To(beDenied("candor-pipeline-editor-role"))

	By("accepting administrators, the manager and the controllers of Kubernetes")
	Expect(tryCreate(ctx, Cluster.Client, tenantPolicy)).To(Succeed())
	config, err := Cluster.ManagerConfig(ctx)
	Expect(err).NotTo(HaveOccurred())
	manager, err := client.New(config, client.Options{Scheme: Cluster.Client.Scheme()})
	Expect(err).NotTo(HaveOccurred())
	Expect(tryCreate(ctx, manager, collector)).To(Succeed())
	Expect(manager.Delete(ctx, existing, client.DryRunAll)).To(Succeed())
	Expect(patchAs(ctx, clientOf("system:serviceaccount:kube-system:generic-garbage-collector"), existing, label)).To(Succeed())
	namespaceController := clientOf("system:serviceaccount:kube-system:namespace-controller")
	Expect(namespaceController.DeleteAllOf(ctx, existing.DeepCopy(), client.InNamespace(t.Name), client.DryRunAll)).To(Succeed())

	By("accepting the kind of an editor role in the namespace of its binding")
	role := read("rbac/fleetmanagement_pipeline_editor_role.yaml", "")
	Create(ctx, role)
	Create(ctx, &rbacv1.RoleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: t.Name, Name: "fleet"}, RoleRef: rbacv1.RoleRef{Kind: "ClusterRole", Name: role.GetName()}, Subjects: subjects,
	})
	Eventually(tryCreate).WithArguments(ctx, jane, pipeline).Should(Succeed())
	Expect(patchAs(ctx, jane, existing, label)).To(Succeed())
	Expect(jane.Delete(ctx, existing, client.DryRunAll)).To(Succeed())
	Expect(tryCreate(ctx, jane, collector)).To(beDenied("candor-collector-editor-role"))
	Expect(tryCreate(ctx, jane, read("manifests/examples/pipeline.yaml", "default"))).To(beDenied("candor-pipeline-editor-role"))
})
