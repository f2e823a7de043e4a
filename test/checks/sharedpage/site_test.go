// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package sharedpage runs the shared page as the Helm chart deploys it: candor-ui behind oauth2-proxy, with an API server that trusts the
// issuer.
package sharedpage

import (
	"cmp"
	"crypto/tls"
	"encoding/pem"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/oauth2-proxy/mockoidc"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"helm.sh/helm/v4/pkg/chart/common"
	commonutil "helm.sh/helm/v4/pkg/chart/common/util"
	"helm.sh/helm/v4/pkg/chart/v2/loader"
	"helm.sh/helm/v4/pkg/engine"
	appsv1 "k8s.io/api/apps/v1"
	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/test/kube"
	"github.com/candor-dev/candor/test/support/needs"
)

const (
	system = "candor-system"
	// scopedPrefix marks a token that has the scopes which OpenShift's proxy requests. A token of the API server follows it.
	scopedPrefix = "sha256~"
	patience     = 5 * time.Minute
)

// site has the servers of a test. All of them have the certificate of package httptest.
type site struct {
	*WithT
	t       *testing.T
	cluster *kube.Cluster
	issuer  *mockoidc.MockOIDC
	ingress *httptest.Server
	// apiURL is the address of the API server, behind an imitation of OpenShift's scopes.
	apiURL string
	// proxyAddress and pageAddress replace the ports in the pod.
	proxyAddress, pageAddress string
	caFile                    string
	// logs has the output of both containers.
	logs *gbytes.Buffer
}

func (s *site) freeAddress() string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	s.Expect(err).NotTo(HaveOccurred())
	defer listener.Close()
	return listener.Addr().String()
}

func newSite(t *testing.T) *site {
	needs.ControlPlane(t)
	log.SetLogger(logr.Discard())
	s := &site{WithT: NewWithT(t), t: t, caFile: filepath.Join(t.TempDir(), "ca.crt"), logs: gbytes.NewBuffer()}
	s.ingress = httptest.NewTLSServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(&url.URL{Scheme: "http", Host: s.proxyAddress})
		r.Out.Host = r.In.Host
	}})
	t.Cleanup(s.ingress.Close)
	s.Expect(os.WriteFile(s.caFile, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.ingress.Certificate().Raw}), 0o600)).To(Succeed())
	s.startIssuer()
	s.startCluster()
	s.proxyAddress = s.freeAddress()
	return s
}

func (s *site) startIssuer() {
	config := &tls.Config{Certificates: s.ingress.TLS.Certificates}
	listener, listenErr := tls.Listen("tcp", "127.0.0.1:0", config)
	issuer, err := mockoidc.NewServer(nil)
	s.Expect(errors.Join(listenErr, err)).To(Succeed())
	s.issuer, issuer.AccessTTL = issuer, time.Hour
	s.Expect(issuer.Start(listener, config)).To(Succeed())
	s.t.Cleanup(func() { _ = issuer.Server.Close() })
}

func (s *site) startCluster() {
	scheme := runtime.NewScheme()
	s.Expect(errors.Join(candorv1alpha1.AddToScheme(scheme), fleetmanagementv1alpha1.AddToScheme(scheme), clientgoscheme.AddToScheme(scheme))).To(Succeed())
	cluster, err := kube.Start(kube.Options{Scheme: scheme, Flags: map[string]string{
		"oidc-issuer-url": s.issuer.Issuer(), "oidc-client-id": s.issuer.ClientID, "oidc-ca-file": s.caFile, "oidc-username-claim": "email",
	}})
	s.Expect(err).NotTo(HaveOccurred())
	s.cluster = cluster
	s.t.Cleanup(func() { s.Expect(cluster.Stop()).To(Succeed()) })
	s.Expect(cluster.InstallTrivyCRDs(s.t.Context(), "vulnerabilityreports")).To(Succeed())

	target, parseErr := url.Parse(cluster.Config.Host)
	transport, err := rest.TransportFor(rest.AnonymousClientConfig(cluster.Config))
	s.Expect(errors.Join(parseErr, err)).To(Succeed())
	server := httptest.NewTLSServer(enforceScopes(&httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target) }, Transport: transport, FlushInterval: -1,
	}))
	s.apiURL = server.URL
	s.t.Cleanup(server.Close)
}

// enforceScopes imitates OpenShift's API server. A scoped token can ask what its user may do, but it cannot do any of that.
func enforceScopes(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		token, isScoped := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer "+scopedPrefix)
		if isScoped && r.URL.Path != "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews" {
			http.Error(w, "scopes [user:info user:check-access] prevent this action", http.StatusForbidden)
			return
		}
		if isScoped {
			r.Header.Set("Authorization", "Bearer "+token)
		}
		next.ServeHTTP(w, r)
	})
}

// installChart creates the chart's resources for the page, and returns its containers.
func (s *site) installChart() (page, proxy corev1.Container) {
	chart, err := loader.Load("../../../charts/candor")
	s.Expect(err).NotTo(HaveOccurred())
	values, err := commonutil.ToRenderValues(chart,
		map[string]any{"ui": map[string]any{"enabled": true, "url": s.ingress.URL, "issuerUrl": s.issuer.Issuer()}},
		common.ReleaseOptions{Name: "candor", Namespace: system}, common.DefaultCapabilities)
	s.Expect(err).NotTo(HaveOccurred())
	files, err := engine.Engine{}.RenderWithContext(s.t.Context(), chart, values)
	s.Expect(err).NotTo(HaveOccurred())
	s.create(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: system}})
	for document := range strings.SplitSeq(files["candor/templates/ui.yaml"], "\n---\n") {
		var object unstructured.Unstructured
		s.Expect(yaml.Unmarshal([]byte(document), &object.Object)).To(Succeed())
		s.create(&object)
	}
	var d appsv1.Deployment
	s.Expect(s.cluster.Client.Get(s.t.Context(), client.ObjectKey{Namespace: system, Name: "candor-ui"}, &d)).To(Succeed())
	return d.Spec.Template.Spec.Containers[0], d.Spec.Template.Spec.Containers[1]
}

func (s *site) create(objects ...client.Object) {
	for _, object := range objects {
		s.Expect(s.cluster.Client.Create(s.t.Context(), object)).To(Succeed())
	}
}

func (s *site) tokenOf(namespace, account string) string {
	var request authenticationv1.TokenRequest
	subject := &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: account}}
	s.Expect(s.cluster.Client.SubResource("token").Create(s.t.Context(), subject, &request)).To(Succeed())
	return request.Status.Token
}

// startPage runs candor-ui as the chart's ServiceAccount.
func (s *site) startPage(container corev1.Container) {
	dir := s.t.TempDir()
	program, kubeconfig := filepath.Join(dir, "candor-ui"), filepath.Join(dir, "kubeconfig")
	output, err := exec.Command("go", "build", "-ldflags=-s -w", "-o", program, "../../../cmd"+container.Command[0]).CombinedOutput()
	s.Expect(err).NotTo(HaveOccurred(), "%s", output)
	s.Expect(clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters:  map[string]*clientcmdapi.Cluster{"test": {Server: s.apiURL, CertificateAuthority: s.caFile}},
		AuthInfos: map[string]*clientcmdapi.AuthInfo{"test": {Token: s.tokenOf(system, "candor-ui")}},
		Contexts:  map[string]*clientcmdapi.Context{"test": {Cluster: "test", AuthInfo: "test"}}, CurrentContext: "test",
	}, kubeconfig)).To(Succeed())
	s.pageAddress = s.freeAddress()
	health := s.freeAddress()
	s.run(program, append(container.Args, "--port="+strings.TrimPrefix(s.pageAddress, "127.0.0.1:"), "--health-probe-bind-address="+health),
		[]string{"KUBECONFIG=" + kubeconfig}, health+container.ReadinessProbe.HTTPGet.Path)
}

// startProxy runs oauth2-proxy with the chart's arguments and variables. Only the ports and the mount path differ.
func (s *site) startProxy(program string, container corev1.Container) {
	local := strings.NewReplacer("127.0.0.1:8080", s.pageAddress, "=:4180", "="+s.proxyAddress, container.VolumeMounts[0].MountPath, filepath.Dir(s.caFile))
	secret := map[string]string{"client-id": s.issuer.ClientID, "client-secret": s.issuer.ClientSecret, "cookie-secret": strings.Repeat("0a", 16)}
	var args, env []string
	for _, arg := range container.Args {
		args = append(args, local.Replace(arg))
	}
	for _, variable := range container.Env {
		var stored string
		if variable.ValueFrom != nil {
			stored = secret[variable.ValueFrom.SecretKeyRef.Key]
		}
		env = append(env, variable.Name+"="+cmp.Or(stored, local.Replace(variable.Value)))
	}
	s.run(program, args, env, s.proxyAddress+container.ReadinessProbe.HTTPGet.Path)
}

// run starts a program for the rest of the test, and waits until its probe succeeds.
func (s *site) run(program string, args, env []string, probe string) {
	cmd := exec.CommandContext(s.t.Context(), program, args...)
	cmd.Env, cmd.Stdout, cmd.Stderr = env, s.logs, s.logs
	s.Expect(cmd.Start()).To(Succeed())
	exited := make(chan struct{})
	go func() {
		_ = cmd.Wait()
		close(exited)
	}()
	s.t.Cleanup(func() { <-exited })
	s.Eventually(func(g Gomega) {
		s.Expect(exited).NotTo(BeClosed(), "%s", s.logs.Contents())
		status, _, err := get("http://"+probe, nil)
		g.Expect(status, err).To(Equal(http.StatusOK), "%s", s.logs.Contents())
	}, patience, 100*time.Millisecond).Should(Succeed())
}
