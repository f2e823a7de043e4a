// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package packaging

import (
	"io"
	"log/slog"
	"path/filepath"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	"helm.sh/helm/v4/pkg/action"
	"helm.sh/helm/v4/pkg/cli"
	kubeclient "helm.sh/helm/v4/pkg/kube"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/needs"
)

// cluster holds the Kubernetes and Helm clients for a test API server.
type cluster struct {
	*WithT
	t    *testing.T
	api  client.Client
	helm *action.Configuration
}

func newCluster(t *testing.T) cluster {
	t.Helper()
	needs.ControlPlane(t)
	g := NewWithT(t)
	log.SetLogger(logr.Discard())
	server, err := kube.Start(kube.Options{CRDs: []string{}})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { _ = server.Stop() })
	settings := cli.New()
	settings.KubeConfig = filepath.Join(t.TempDir(), "kubeconfig")
	settings.SetNamespace(namespace)
	g.Expect(server.Kubeconfig(settings.KubeConfig)).To(Succeed())
	helm := action.NewConfiguration(action.ConfigurationSetLogger(slog.NewTextHandler(io.Discard, nil)))
	g.Expect(helm.Init(settings.RESTClientGetter(), namespace, "")).To(Succeed())
	return cluster{WithT: g, t: t, api: server.Client, helm: helm}
}

func (c cluster) install(name, dir string) {
	c.t.Helper()
	install := action.NewInstall(c.helm)
	install.ReleaseName, install.Namespace, install.CreateNamespace, install.WaitStrategy = name, namespace, true, kubeclient.HookOnlyStrategy
	install.ServerSideApply = dir == chartDir // the other charts were installed with Helm 3, which has no server-side apply
	_, err := install.Run(loadChart(c.t, dir), values{})
	c.Expect(err).NotTo(HaveOccurred())
}

// upgrade runs the equivalent of the "helm upgrade" command in docs/operations/migrate-*.md.
func (c cluster) upgrade(name, text string) {
	c.t.Helper()
	upgrade := action.NewUpgrade(c.helm)
	upgrade.Namespace, upgrade.TakeOwnership, upgrade.ResetValues, upgrade.ServerSideApply = namespace, true, true, "auto"
	upgrade.WaitStrategy = kubeclient.HookOnlyStrategy
	_, err := upgrade.Run(name, loadChart(c.t, chartDir), parseValues(c.t, text))
	c.Expect(err).NotTo(HaveOccurred())
}

// get returns the named object, or nil if it does not exist.
func (c cluster) get(apiVersion, kind, name string) *unstructured.Unstructured {
	c.t.Helper()
	object := &unstructured.Unstructured{}
	object.SetAPIVersion(apiVersion)
	object.SetKind(kind)
	err := c.api.Get(c.t.Context(), client.ObjectKey{Namespace: namespace, Name: name}, object)
	if apierrors.IsNotFound(err) {
		return nil
	}
	c.Expect(err).NotTo(HaveOccurred())
	return object
}

func (c cluster) crd(name string) *unstructured.Unstructured {
	return c.get("apiextensions.k8s.io/v1", "CustomResourceDefinition", name)
}

func TestChartInstallsUpgradesAndUninstalls(t *testing.T) {
	c := newCluster(t)
	c.install(release, chartDir)
	c.upgrade(release, "manager: {replicas: 2}")
	replicas, _, _ := unstructured.NestedInt64(c.get("apps/v1", "Deployment", "candor-controller-manager").Object, "spec", "replicas")
	c.Expect(replicas).To(BeEquivalentTo(2))

	uninstall := action.NewUninstall(c.helm)
	uninstall.WaitStrategy = kubeclient.HookOnlyStrategy
	_, err := uninstall.Run(release)
	c.Expect(err).NotTo(HaveOccurred())
	c.Expect(c.get("apps/v1", "Deployment", "candor-controller-manager")).To(BeNil())
	c.Expect(c.crd("findings.candor.dev")).NotTo(BeNil())
}

func TestChartAdoptsReleasesAndResourcesFromOtherCharts(t *testing.T) {
	for other, existing := range map[string]struct{ release, deployment string }{
		"candor":                    {"candor", "candor-controller-manager"},
		"fleet-management-operator": {"fleet", "fleet-fleet-management-operator"},
	} {
		t.Run(other, func(t *testing.T) {
			c := newCluster(t)
			c.install(existing.release, "testdata/charts/"+other)
			var resources []*unstructured.Unstructured
			for _, resource := range splitManifest(t, readFile(t, "testdata/resources", other+".yaml")) {
				object := &unstructured.Unstructured{Object: resource}
				if kind := object.GetKind(); kind != "OperatingPolicy" && kind != "TenantPolicy" {
					object.SetNamespace(namespace)
				}
				c.Eventually(c.api.Create).WithArguments(t.Context(), object).WithTimeout(time.Minute).Should(Succeed())
				resources = append(resources, object)
			}

			c.upgrade(existing.release, "fullnameOverride: candor")
			c.Expect(c.api.DeleteAllOf(t.Context(), &admissionregistrationv1.ValidatingWebhookConfiguration{})).To(Succeed(), "no manager serves the webhooks")

			for _, before := range resources {
				after := c.get(before.GetAPIVersion(), before.GetKind(), before.GetName())
				c.Expect(after.GetUID()).To(Equal(before.GetUID()), before.GetKind())
				for field := range before.Object["spec"].(map[string]any) {
					c.Expect(after.Object["spec"]).To(HaveKey(field), before.GetKind())
				}
				after.SetLabels(map[string]string{"team": "platform"})
				c.Expect(c.api.Update(t.Context(), after)).To(Succeed(), "the existing %s is valid", before.GetKind())
			}
			c.Expect(c.get("apps/v1", "Deployment", "candor-controller-manager")).NotTo(BeNil())
			if existing.deployment != "candor-controller-manager" {
				c.Expect(c.get("apps/v1", "Deployment", existing.deployment)).To(BeNil(), "the other operator is removed")
			}
		})
	}
}
