// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package manager_test

import (
	"context"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"math/big"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/candor-dev/candor/internal/app"
	"github.com/candor-dev/candor/test/support/builder"
	. "github.com/candor-dev/candor/test/support/findingsuite"
	"github.com/candor-dev/candor/test/support/match"
)

const (
	managerNamespace = "candor-system"
	managerAccount   = "candor-controller-manager"
	// These names have no prefix, because the tests apply the manifests without kustomize.
	certificateSecret    = "webhook-own-cert"
	webhookConfiguration = "validating-webhook-configuration"
	webhookService       = "webhook-service"
)

var _ = Describe("The webhook certificate", func() {
	It("is created by the manager, which reports any missing permissions or resources", func(ctx SpecContext) {
		t, port := NewTeam(ctx), FreePort()
		installWebhookService(ctx, port)
		probe := UseManager(ctx, func(o *app.Options) {
			o.WebhookCertSecret, o.WebhookService, o.WebhookConfiguration = certificateSecret, webhookService, webhookConfiguration
			o.WebhookPort, o.PodNamespace, o.PodName, o.PodUID = port, managerNamespace, "candor-pod", "1-2-3"
		})
		Eventually(probe).Should(And(HavePrefix("500 "), ContainSubstring("is forbidden")))
		Eventually(Cluster.Events).WithContext(ctx).WithArguments(managerNamespace).Should(ContainElement(And(
			HaveField("Type", corev1.EventTypeWarning), HaveField("Reason", "WebhooksNotServed"), HaveField("Regarding.Name", "candor-pod"))))

		installOwnCertificate(ctx, "role", "role_binding", "cluster_role", "cluster_role_binding")
		Eventually(probe).Should(And(HavePrefix("500 "), ContainSubstring(`secrets "webhook-own-cert" not found`)))

		installOwnCertificate(ctx, "secret", "admission_policy", "admission_policy_binding")
		Eventually(probe).Should(Equal("200 ok"))
		expectWarning(ctx, t.Name)
		writes := func() int { return Requests.Writes()["update secrets"] }
		Expect(writes()).To(Equal(1))

		RestartManager(ctx)
		Eventually(probe).Should(Equal("200 ok"))
		expectWarning(ctx, t.Name)
		Expect(writes()).To(Equal(1))
		for _, watch := range []string{"watch secrets", "watch validatingwebhookconfigurations"} {
			Expect(Requests.Requests()).To(ContainElement(And(HaveField("Key()", watch), HaveField("Status", http.StatusOK))))
		}
	})

	It("is the only part of the webhook configuration that the manager can update", func(ctx SpecContext) {
		installWebhookService(ctx, FreePort())
		installOwnCertificate(ctx, "cluster_role", "cluster_role_binding", "admission_policy", "admission_policy_binding")
		config, err := Cluster.ManagerConfig(ctx)
		Expect(err).NotTo(HaveOccurred())
		manager, err := client.New(config, client.Options{Scheme: Cluster.Client.Scheme()})
		Expect(err).NotTo(HaveOccurred())
		update := func(change func(*admissionregistrationv1.ValidatingWebhook)) func() error {
			return func() error {
				var webhooks admissionregistrationv1.ValidatingWebhookConfiguration
				if err := manager.Get(ctx, client.ObjectKey{Name: webhookConfiguration}, &webhooks); err != nil {
					return err
				}
				change(&webhooks.Webhooks[0])
				return manager.Update(ctx, &webhooks, client.DryRunAll)
			}
		}
		for _, change := range []func(*admissionregistrationv1.ValidatingWebhook){
			func(w *admissionregistrationv1.ValidatingWebhook) {
				w.Rules[0].APIGroups, w.Rules[0].Resources = []string{""}, []string{"secrets"}
			},
			func(w *admissionregistrationv1.ValidatingWebhook) { w.ClientConfig.Service.Namespace = "default" },
			func(w *admissionregistrationv1.ValidatingWebhook) {
				w.ClientConfig = admissionregistrationv1.WebhookClientConfig{URL: new("https://example.com")}
			},
			func(w *admissionregistrationv1.ValidatingWebhook) { w.Name = "another.example.com" },
		} {
			Eventually(update(change)).Should(MatchError(ContainSubstring("clientConfig.caBundle")))
		}
		directory := GinkgoT().TempDir()
		writeCertificate(directory, "renewed")
		renewed, err := os.ReadFile(filepath.Join(directory, "tls.crt"))
		Expect(err).NotTo(HaveOccurred())
		Expect(update(func(w *admissionregistrationv1.ValidatingWebhook) { w.ClientConfig.CABundle = renewed })()).To(Succeed())

		By("letting a deployer in the same namespace change the webhooks")
		deployer := *Cluster.Config
		deployer.Impersonate.UserName = "system:serviceaccount:" + managerNamespace + ":flux"
		deployer.Impersonate.Groups = []string{"system:masters"}
		manager, err = client.New(&deployer, client.Options{Scheme: Cluster.Client.Scheme()})
		Expect(err).NotTo(HaveOccurred())
		Expect(update(func(w *admissionregistrationv1.ValidatingWebhook) { w.Name = "another.example.com" })()).To(Succeed())
	})

	It("is read from a directory and can be replaced without a restart", func(ctx SpecContext) {
		port, directory := FreePort(), GinkgoT().TempDir()
		probe := UseManager(ctx, func(o *app.Options) { o.WebhookPort, o.WebhookCertPath = port, directory })
		Eventually(probe).Should(And(HavePrefix("500 "), ContainSubstring("no such file")))
		writeCertificate(directory, "first")
		Expect(os.WriteFile(filepath.Join(directory, "tls.crt"), []byte("incomplete"), 0o600)).To(Succeed())
		Eventually(probe).Should(And(HavePrefix("500 "), ContainSubstring("failed to find any PEM data")))

		writeCertificate(directory, "first")
		Eventually(probe).Should(Equal("200 ok"))
		Expect(commonName(port)()).To(Equal("first"))
		writeCertificate(directory, "second")
		Eventually(commonName(port)).Should(Equal("second"))
	})
})

// installWebhookService installs the webhook configuration from config/webhook. It also creates a Service that routes the webhook requests
// to the given port on localhost.
func installWebhookService(ctx context.Context, port int) {
	GinkgoHelper()
	var webhooks admissionregistrationv1.ValidatingWebhookConfiguration
	ReadManifest("webhook/manifests.yaml", &webhooks)
	for i := range webhooks.Webhooks {
		s := webhooks.Webhooks[i].ClientConfig.Service
		s.Namespace, s.Port = managerNamespace, new(int32(port))
	}
	Create(ctx, &webhooks)
	Create(ctx, &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Namespace: managerNamespace, Name: webhookService},
		Spec:       corev1.ServiceSpec{Type: corev1.ServiceTypeExternalName, ExternalName: "localhost"},
	})
}

// installOwnCertificate applies the given files from config/own-certificate. It sets the subject of each binding to the manager's
// ServiceAccount.
func installOwnCertificate(ctx context.Context, files ...string) {
	GinkgoHelper()
	for _, file := range files {
		var object unstructured.Unstructured
		ReadManifest("own-certificate/"+file+".yaml", &object.Object)
		if object.GetNamespace() != "" {
			object.SetNamespace(managerNamespace)
		}
		if _, isBinding := object.Object["subjects"]; isBinding {
			object.Object["subjects"] = []any{map[string]any{"kind": "ServiceAccount", "namespace": managerNamespace, "name": managerAccount}}
		}
		Create(ctx, &object)
	}
}

// expectWarning waits until the SignalPolicy webhook returns a warning.
func expectWarning(ctx context.Context, namespace string) {
	GinkgoHelper()
	client := Cluster.NewWarningClient()
	Eventually(func() []string {
		Expect(client.Create(ctx, builder.Policy(namespace, "probe", []string{"falco"}), dryRun)).To(Succeed())
		return client.NewWarnings()
	}).Should(ConsistOf(match.Substrings("spec.providers[", `"falco"`)))
}

// commonName returns a function that reads the common name from a server's certificate.
func commonName(port int) func() string {
	return func() string {
		conn, err := tls.Dial("tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(port)), &tls.Config{InsecureSkipVerify: true})
		if err != nil {
			return err.Error()
		}
		defer conn.Close()
		return conn.ConnectionState().PeerCertificates[0].Subject.CommonName
	}
}

// writeCertificate writes a self-signed certificate and its key to directory. name is the certificate's common name.
func writeCertificate(directory, name string) {
	GinkgoHelper()
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	Expect(err).NotTo(HaveOccurred())
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: time.Now().Add(time.Hour)}
	template.Subject.CommonName = name
	der, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	Expect(err).NotTo(HaveOccurred())
	for file, block := range map[string]*pem.Block{
		"tls.crt": {Type: "CERTIFICATE", Bytes: der},
		"tls.key": {Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)},
	} {
		Expect(os.WriteFile(filepath.Join(directory, file), pem.EncodeToMemory(block), 0o600)).To(Succeed())
	}
}
