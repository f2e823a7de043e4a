// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"encoding/json"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/test/support/match"
)

func startCluster(t *testing.T) *Cluster {
	t.Helper()
	if os.Getenv(assetsVariable) == "" {
		t.Skipf("needs an API server: %s", assetsHint)
	}
	cluster, err := Start(Options{CRDs: []string{}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := cluster.Stop(); err != nil {
			t.Error(err)
		}
	})
	return cluster
}

// TestCluster shares one API server among its subtests because the server takes several seconds to start.
func TestCluster(t *testing.T) {
	cluster := startCluster(t)
	repository := cluster.root
	t.Run("the manager has exactly the permissions in the manifests", func(t *testing.T) {
		cluster.root = checkout
		defer func() { cluster.root = repository }()
		testManagerPermissions(t, cluster)
	})
	t.Run("with this repository's manifests, the manager cannot read Secrets", func(t *testing.T) {
		if _, err := os.Stat(filepath.Join(repository, "config", "rbac", "role.yaml")); err != nil {
			t.Skip("config/rbac/role.yaml is missing: run make manifests")
		}
		testManagerCannotReadSecrets(t, cluster)
	})
	t.Run("Trivy's CRDs are installed and removed", func(t *testing.T) { testTrivyCRDs(t, cluster) })
	t.Run("the API server calls webhooks on the local machine", func(t *testing.T) { testWebhooks(t, cluster) })
	t.Run("the kubeconfig is valid and not readable by other users", func(t *testing.T) { testKubeconfig(t, cluster) })
}

func testManagerPermissions(t *testing.T, cluster *Cluster) {
	g := NewWithT(t)
	g.Expect(cluster.InstallManagerRBAC(t.Context())).To(Succeed())
	g.Expect(cluster.InstallManagerRBAC(t.Context())).To(Succeed(), "a second time")
	config, err := cluster.ManagerConfig(t.Context())
	g.Expect(err).NotTo(HaveOccurred())
	counter := NewCounter()
	config.Wrap(counter.Wrap)
	manager, err := client.New(config, client.Options{})
	g.Expect(err).NotTo(HaveOccurred())

	object := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "known"}}
	g.Expect(manager.Create(t.Context(), object)).To(Succeed())
	g.Expect(manager.Delete(t.Context(), object)).To(Satisfy(apierrors.IsForbidden))
	g.Expect(manager.List(t.Context(), &corev1.SecretList{})).To(Satisfy(apierrors.IsForbidden))
	g.Expect(counter.Writes()).To(Equal(Counts{"create configmaps": 1, "delete configmaps": 1}))
	g.Expect(counter.Reads()).To(HaveKeyWithValue("list secrets", 1))
}

func testManagerCannotReadSecrets(t *testing.T, cluster *Cluster) {
	g := NewWithT(t)
	g.Expect(cluster.InstallManagerRBAC(t.Context())).To(Succeed())
	config, err := cluster.ManagerConfig(t.Context())
	g.Expect(err).NotTo(HaveOccurred())
	manager, err := client.New(config, client.Options{})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(manager.List(t.Context(), &corev1.SecretList{})).To(Satisfy(apierrors.IsForbidden))
	one := client.ObjectKey{Namespace: "default", Name: "candor-llm"}
	g.Expect(manager.Get(t.Context(), one, &corev1.Secret{})).To(Satisfy(apierrors.IsForbidden))
}

func testTrivyCRDs(t *testing.T, cluster *Cluster) {
	g := NewWithT(t)
	reports := &metav1.PartialObjectMetadataList{TypeMeta: metav1.TypeMeta{
		APIVersion: "aquasecurity.github.io/v1alpha1", Kind: "VulnerabilityReportList",
	}}
	g.Expect(cluster.InstallTrivyCRDs(t.Context(), "vulnerabilityreports")).To(Succeed())
	g.Expect(cluster.Client.List(t.Context(), reports)).To(Succeed())
	g.Expect(cluster.InstallTrivyCRDs(t.Context())).To(Succeed())
	g.Expect(cluster.RemoveTrivyCRDs(t.Context())).To(Succeed())
	g.Expect(cluster.Client.List(t.Context(), reports)).NotTo(Succeed())
	g.Expect(cluster.RemoveTrivyCRDs(t.Context(), "vulnerabilityreports")).To(Succeed(), "the CRD does not exist")
	g.Expect(cluster.InstallTrivyCRDs(t.Context(), "falco")).To(MatchError(match.Substrings(`"falco"`, "configauditreports, ")))
}

func testWebhooks(t *testing.T, cluster *Cluster) {
	g := NewWithT(t)
	certDir, host, port, err := cluster.InstallWebhooks(t.Context(), "testdata/webhook.yaml")
	g.Expect(err).NotTo(HaveOccurred())
	serveDenial(t, certDir, net.JoinHostPort(host, strconv.Itoa(port)))

	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "webhook-test"}}
	g.Expect(cluster.Client.Create(t.Context(), namespace)).To(Succeed())
	object := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: namespace.Name, Name: "rejected"}}
	g.Eventually(func() error { return cluster.Client.Create(t.Context(), object, client.DryRunAll) }).WithTimeout(10 * time.Second).
		Should(MatchError(ContainSubstring("denied by /validate-configmap")))
}

// serveDenial starts a webhook server that denies every request. The denial message includes the request's URL path.
func serveDenial(t *testing.T, certDir, address string) {
	t.Helper()
	server := &http.Server{Addr: address, ReadHeaderTimeout: time.Minute, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var review admissionv1.AdmissionReview
		if err := json.NewDecoder(r.Body).Decode(&review); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		review.Response = &admissionv1.AdmissionResponse{
			UID: review.Request.UID, Result: &metav1.Status{Message: "denied by " + filepath.Clean(r.URL.Path)},
		}
		_ = json.NewEncoder(w).Encode(review)
	})}
	go func() {
		_ = server.ListenAndServeTLS(filepath.Join(certDir, "tls.crt"), filepath.Join(certDir, "tls.key"))
	}()
	t.Cleanup(func() { _ = server.Close() })
}

func testKubeconfig(t *testing.T, cluster *Cluster) {
	g := NewWithT(t)
	path := filepath.Join(t.TempDir(), "kubeconfig")
	g.Expect(os.WriteFile(path, []byte("old"), 0o644)).To(Succeed())
	g.Expect(cluster.Kubeconfig(path)).To(Succeed())
	info, err := os.Stat(path)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(info.Mode().Perm()).To(Equal(os.FileMode(0o600)))
	config, err := clientcmd.BuildConfigFromFlags("", path)
	g.Expect(err).NotTo(HaveOccurred())
	adminClient, err := client.New(config, client.Options{})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(adminClient.List(t.Context(), &corev1.NamespaceList{})).To(Succeed())
}
