// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package packaging

import (
	"fmt"
	"maps"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

func convert[T any](t *testing.T, object map[string]any) (typed T) {
	t.Helper()
	NewWithT(t).Expect(object).NotTo(BeNil())
	NewWithT(t).Expect(runtime.DefaultUnstructuredConverter.FromUnstructured(object, &typed)).To(Succeed())
	return typed
}

// The kustomization refers to the installation by name, and OpenShift reports no error if a name is wrong.
func TestOpenShiftKustomizationMatchesTheInstallation(t *testing.T) {
	for _, installation := range []string{"default", "manifests/operator"} {
		t.Run(installation, func(t *testing.T) {
			g, all := NewWithT(t), kustomize(t, installation, "openshift")
			service := convert[corev1.Service](t, all["Service candor-controller-manager-metrics-service"])
			volumes := map[string]corev1.Volume{}
			for _, v := range convert[appsv1.Deployment](t, all.deployment()).Spec.Template.Spec.Volumes {
				volumes[v.Name] = v
			}
			g.Expect(service.Annotations).To(
				HaveKeyWithValue("service.beta.openshift.io/serving-cert-secret-name", volumes["metrics-cert"].Secret.SecretName))
			for _, source := range volumes["cluster-ca"].Projected.Sources[:2] { // the bundle has further ConfigMaps of its own
				g.Expect(all).To(HaveKey("ConfigMap " + source.ConfigMap.Name))
			}

			monitor := fmt.Sprint(all["ServiceMonitor candor-controller-manager-metrics-monitor"])
			g.Expect(monitor).To(ContainSubstring("serverName:%s.%s.svc", service.Name, service.Namespace))
			g.Expect(monitor).NotTo(Or(ContainSubstring("File:"), ContainSubstring("insecureSkipVerify")))

			g.Expect(fmt.Sprint(kustomize(t, "openshift"))).NotTo(ContainSubstring("monitoring-alertmanager-edit"), "that role can silence alerts")
			maps.Copy(all, splitManifest(t, readFile(t, root, "config/openshift/alertmanager-sender.yaml")))
			for _, key := range []string{"ClusterRoleBinding candor-metrics-scraper", "RoleBinding candor-alertmanager-secret-reader"} {
				binding := convert[rbacv1.RoleBinding](t, all[key])
				g.Expect(all).To(And(HaveKey(binding.RoleRef.Kind+" "+binding.RoleRef.Name), HaveKey("ServiceAccount "+binding.Subjects[0].Name)))
			}
			g.Expect(convert[rbacv1.RoleBinding](t, all["RoleBinding candor-alertmanager-sender"]).Namespace).To(Equal("openshift-monitoring"))
		})
	}
}
