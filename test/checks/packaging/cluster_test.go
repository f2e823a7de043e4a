// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package packaging

import (
	"context"
	"os"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"helm.sh/helm/v4/pkg/action"
	"helm.sh/helm/v4/pkg/cli"
	kubeclient "helm.sh/helm/v4/pkg/kube"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/builder"
)

// This test follows the tutorial without Flux and Trivy Operator, so it creates the Deployment and the report itself. "make e2e" runs the
// test against the cluster in KUBECONFIG, using the image in E2E_IMG.
func TestTutorialCreatesAFindingOnARealCluster(t *testing.T) {
	image := os.Getenv("E2E_IMG")
	if image == "" {
		t.Skip("E2E_IMG is not set: make e2e sets it")
	}
	g := NewWithT(t)
	settings := cli.New()
	settings.SetNamespace(namespace)
	helm := action.NewConfiguration()
	g.Expect(helm.Init(settings.RESTClientGetter(), namespace, "")).To(Succeed())
	config, err := settings.RESTClientGetter().ToRESTConfig()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(candorv1alpha1.AddToScheme(scheme.Scheme)).To(Succeed())
	api, err := client.New(config, client.Options{})
	g.Expect(err).NotTo(HaveOccurred())

	install := action.NewInstall(helm)
	install.ReleaseName, install.Namespace, install.CreateNamespace = release, namespace, true
	install.WaitStrategy, install.Timeout = kubeclient.StatusWatcherStrategy, 3*time.Minute
	separator := strings.LastIndex(image, ":")
	t.Cleanup(func() {
		uninstall := action.NewUninstall(helm)
		uninstall.WaitStrategy, uninstall.Timeout = kubeclient.StatusWatcherStrategy, 3*time.Minute
		_, err := uninstall.Run(release)
		g.Expect(err).NotTo(HaveOccurred())
	})
	_, err = install.Run(loadChart(t, chartDir), values{
		"image": values{"repository": image[:separator], "tag": image[separator+1:]},
		"crd":   values{"keep": false},
	})
	g.Expect(err).NotTo(HaveOccurred(), "the pods become ready")

	g.Expect((&kube.Cluster{Client: api}).InstallTrivyCRDs(t.Context(), "vulnerabilityreports")).To(Succeed())
	setup := strings.Split(readFile(t, root, "config/samples/setup.yaml"), "\n---\n")
	g.Expect(setup).To(HaveLen(2), "the OperatingPolicy, which needs the internet, and the ClusterSignalPolicy")
	policy := &unstructured.Unstructured{Object: parseValues(t, setup[1])}
	unstructured.RemoveNestedField(policy.Object, "spec", "fixes") // the report's image is in a public registry
	team := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "team-"}}
	for _, object := range []client.Object{policy, team} {
		g.Expect(api.Create(t.Context(), object)).To(Succeed())
		t.Cleanup(func() { g.Expect(api.Delete(context.Background(), object)).To(Succeed()) })
	}
	g.Expect(api.Create(t.Context(), builder.Deployment(team.Name, "web"))).To(Succeed())

	var replicaSets appsv1.ReplicaSetList
	g.Eventually(func() ([]appsv1.ReplicaSet, error) {
		err := api.List(t.Context(), &replicaSets, client.InNamespace(team.Name))
		return replicaSets.Items, err
	}).WithTimeout(time.Minute).Should(HaveLen(1))
	vulnerabilities := []any{builder.Vulnerability("CVE-2024-5535", "openssl", "CRITICAL")}
	replicaSet := &replicaSets.Items[0]
	report := builder.VulnerabilityReport(team.Name, "ReplicaSet", replicaSet.Name, "nginx", vulnerabilities)
	report.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(replicaSet, appsv1.SchemeGroupVersion.WithKind("ReplicaSet"))})
	g.Expect(api.Create(t.Context(), report)).To(Succeed())
	g.Eventually(func() ([]candorv1alpha1.Finding, error) {
		var findings candorv1alpha1.FindingList
		err := api.List(t.Context(), &findings, client.InNamespace(team.Name))
		return findings.Items, err
	}).WithTimeout(time.Minute).Should(ConsistOf(HaveField("Status.VerificationOutcome", candorv1alpha1.OutcomeStillPresent)))
}
