// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"crypto/tls"
	"net/http"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"github.com/onsi/gomega/gexec"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/test/support/builder"
)

var _ = Describe("Candor installed from config/default", Ordered, func() {
	var (
		namespace string
		web       *appsv1.ReplicaSet
		finding   func(context.Context) (*candorv1alpha1.Finding, error)
	)

	BeforeAll(func(ctx SpecContext) {
		install(ctx)
		namespace = newNamespace(ctx)
		finding = findingGetter(namespace, "web")
		Expect(cluster.Create(ctx, builder.Policy(namespace, "default", []string{"trivy"}))).To(Succeed())
		web = deploy(ctx, namespace, "web")
	})

	AfterEach(dumpOnFailure)

	It("complies with the restricted Pod Security Standard", func(ctx SpecContext) {
		pod := managerPod(ctx)
		runtimeDefault := &corev1.SeccompProfile{Type: corev1.SeccompProfileTypeRuntimeDefault}
		Expect(pod.Spec.SecurityContext).To(Equal(&corev1.PodSecurityContext{RunAsNonRoot: new(true), SeccompProfile: runtimeDefault}))
		Expect(pod.Spec.Containers).To(HaveLen(1))
		Expect(pod.Spec.Containers[0].SecurityContext).To(Equal(&corev1.SecurityContext{
			AllowPrivilegeEscalation: new(false), ReadOnlyRootFilesystem: new(true),
			Capabilities: &corev1.Capabilities{Drop: []corev1.Capability{"ALL"}},
		}))
		Expect(pod.Status.ContainerStatuses).To(HaveExactElements(And(HaveField("Ready", true), HaveField("RestartCount", int32(0)))))
		var ns corev1.Namespace
		Expect(cluster.Get(ctx, client.ObjectKey{Name: system}, &ns)).To(Succeed())
		Expect(ns.Labels).To(HaveKeyWithValue("pod-security.kubernetes.io/enforce", "restricted"))
	})

	It("creates a Finding for the Deployment that owns a ReplicaSet", func(ctx SpecContext) {
		applyReport(ctx, web, builder.Vulnerabilities(3, "HIGH"))
		Eventually(finding).WithContext(ctx).Should(haveOutcome(candorv1alpha1.OutcomeStillPresent))
	})

	It("suppresses the Finding", func(ctx SpecContext) {
		f, err := finding(ctx)
		Expect(err).NotTo(HaveOccurred())
		Expect(cluster.Create(ctx, builder.Suppression(namespace, "accepted", f.Status.Fingerprint))).To(Succeed())
		Eventually(finding).WithContext(ctx).Should(HaveField("Status.Conditions", ContainElement(And(
			HaveField("Type", candorv1alpha1.ConditionSuppressed), HaveField("Status", metav1.ConditionTrue)))))
		kubectl(ctx, "-n", namespace, "wait", "--for=condition=Ready", "suppression/accepted", "--timeout=1m")
	})

	It("does not update the Finding when the manager pod is replaced", func(ctx SpecContext) {
		before, err := finding(ctx)
		Expect(err).NotTo(HaveOccurred())
		old := managerPod(ctx)
		kubectl(ctx, "-n", system, "delete", "pod", old.Name)
		waitUntilAvailable(ctx)
		Expect(managerPod(ctx).UID).NotTo(Equal(old.UID))

		By("waiting until the new pod has processed all resources")
		applyReport(ctx, deploy(ctx, namespace, "fence"), builder.Vulnerabilities(1, "CRITICAL"))
		Eventually(findingGetter(namespace, "fence")).WithContext(ctx).Should(haveOutcome(candorv1alpha1.OutcomeStillPresent))
		Consistently(finding).WithContext(ctx).WithTimeout(5 * time.Second).Should(HaveField("ResourceVersion", before.ResourceVersion))
	})

	It("resolves the Finding after a clean report and reopens it when the problem recurs", func(ctx SpecContext) {
		applyReport(ctx, web, []any{})
		Eventually(finding).WithContext(ctx).Should(haveOutcome(candorv1alpha1.OutcomeResolved))
		applyReport(ctx, web, builder.Vulnerabilities(3, "HIGH"))
		Eventually(finding).WithContext(ctx).Should(haveOutcome(candorv1alpha1.OutcomeRecurred))
	})

	It("reports that the workload was deleted", func(ctx SpecContext) {
		kubectl(ctx, "-n", namespace, "delete", "deployment", "web")
		Eventually(finding).WithContext(ctx).Should(haveOutcome(candorv1alpha1.OutcomeWorkloadGone))
		// The garbage collector deletes the report together with its ReplicaSet.
		Eventually(kubectl).WithContext(ctx).WithArguments("-n", namespace, "get", "vulnerabilityreports", "-o", "name").ShouldNot(ContainSubstring("web"))
	})

	It("serves metrics only to authorized clients", func(ctx SpecContext) {
		url := forwardMetrics() + "/metrics"
		stranger, reader := newServiceAccount(ctx, namespace, "stranger"), newServiceAccount(ctx, namespace, "reader")
		binding := namespace + "-metrics"
		kubectl(ctx, "create", "clusterrolebinding", binding, "--clusterrole=candor-metrics-reader", "--serviceaccount="+namespace+":reader")
		cleanup(func(ctx SpecContext) { kubectl(ctx, "delete", "clusterrolebinding", binding) })
		Expect(httpGet(ctx, url, "")).To(HaveHTTPStatus(http.StatusUnauthorized))
		Expect(httpGet(ctx, url, stranger)).To(HaveHTTPStatus(http.StatusForbidden))
		Eventually(httpGet).WithContext(ctx).WithArguments(url, reader).Should(And(HaveHTTPStatus(http.StatusOK),
			HaveHTTPBody(ContainSubstring(`candor_provider_up{provider="trivy"} 1`))))
	})

	It("creates its webhook certificate", func(ctx SpecContext) {
		Eventually(triggerWarning).WithContext(ctx).WithArguments(namespace).Should(ContainSubstring(unknownProvider))
	})

	// +kubebuilder:scaffold:e2e-webhooks-checks
})

// dumpOnFailure prints the pods and the manager's logs if the spec has failed.
func dumpOnFailure(ctx SpecContext) {
	if CurrentSpecReport().Failed() {
		GinkgoWriter.Println(kubectl(ctx, "-n", system, "get", "pods", "-o", "wide"))
		GinkgoWriter.Println(kubectl(ctx, "-n", system, "logs", deployment, "--tail=100"))
	}
}

func newNamespace(ctx context.Context) string {
	GinkgoHelper()
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{GenerateName: "candor-e2e-"}}
	Expect(cluster.Create(ctx, namespace)).To(Succeed())
	cleanup(func(ctx SpecContext) {
		// Finalizers need the manager, which is uninstalled next. The specs for scans have none, and their pods take long to terminate.
		mustWait := !slices.Contains(CurrentSpecReport().Labels(), "scan")
		kubectl(ctx, "delete", "namespace", namespace.Name, "--ignore-not-found", "--timeout=3m", "--wait="+strconv.FormatBool(mustWait))
	})
	return namespace.Name
}

// deploy creates a Deployment and returns its ReplicaSet. The Deployment is scaled to zero because the tests do not need running pods.
func deploy(ctx context.Context, namespace, name string) *appsv1.ReplicaSet {
	GinkgoHelper()
	d := builder.Deployment(namespace, name)
	d.Spec.Replicas = new(int32(0))
	Expect(cluster.Create(ctx, d)).To(Succeed())
	var list appsv1.ReplicaSetList
	Eventually(func(g Gomega) {
		g.Expect(cluster.List(ctx, &list, client.InNamespace(namespace), client.MatchingLabels(d.Spec.Selector.MatchLabels))).To(Succeed())
		g.Expect(list.Items).To(HaveLen(1), "the cluster has no controller manager")
	}).Should(Succeed())
	return &list.Items[0]
}

// applyReport creates or updates the VulnerabilityReport for rs. The report is owned by rs, so it is garbage-collected when rs is deleted.
func applyReport(ctx context.Context, rs *appsv1.ReplicaSet, entries []any, change ...func(*unstructured.Unstructured)) {
	GinkgoHelper()
	r := builder.VulnerabilityReport(rs.Namespace, "ReplicaSet", rs.Name, "nginx", entries, change...)
	if len(entries) == 0 { // only another image counts as a fix
		builder.Tag("fixed")(r)
	}
	r.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(rs, appsv1.SchemeGroupVersion.WithKind("ReplicaSet"))})
	Expect(cluster.Apply(ctx, client.ApplyConfigurationFromUnstructured(r), client.FieldOwner("candor-e2e"))).To(Succeed())
}

func findingGetter(namespace, deployment string) func(context.Context) (*candorv1alpha1.Finding, error) {
	id := findings.Identity{Provider: "trivy", Namespace: namespace, Kind: "Deployment", Name: deployment, Container: "nginx"}
	return func(ctx context.Context) (*candorv1alpha1.Finding, error) {
		var f candorv1alpha1.Finding
		return &f, cluster.Get(ctx, client.ObjectKey{Namespace: namespace, Name: id.FindingName()}, &f)
	}
}

func haveOutcome(outcome candorv1alpha1.Outcome) OmegaMatcher {
	return HaveField("Status.VerificationOutcome", outcome)
}

// managerPod returns the manager's pod. The function waits until there is exactly one pod, since an old pod may still be terminating.
func managerPod(ctx context.Context) *corev1.Pod {
	GinkgoHelper()
	var list corev1.PodList
	Eventually(func(g Gomega) {
		g.Expect(cluster.List(ctx, &list, client.InNamespace(system), client.MatchingLabels{"control-plane": "controller-manager"})).To(Succeed())
		g.Expect(list.Items).To(HaveLen(1))
	}).Should(Succeed())
	return &list.Items[0]
}

// unknownProvider is the prefix of the admission warning that triggerWarning causes.
const unknownProvider = "Warning: spec.providers[0]: "

// triggerWarning submits a SignalPolicy with an unknown provider in dry-run mode and returns kubectl's output.
func triggerWarning(ctx context.Context, namespace string) (string, error) {
	cmd := exec.CommandContext(ctx, kubectlName(), "-n", namespace, "create", "--dry-run=server", "-f", "-")
	cmd.Stdin = strings.NewReader(`{"apiVersion":"candor.dev/v1alpha1","kind":"SignalPolicy","metadata":{"name":"odd"},"spec":{"providers":["nobody"]}}`)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// newServiceAccount creates a ServiceAccount and returns a token for it.
func newServiceAccount(ctx context.Context, namespace, name string) string {
	GinkgoHelper()
	kubectl(ctx, "-n", namespace, "create", "serviceaccount", name)
	return kubectl(ctx, "-n", namespace, "create", "token", name)
}

// forwardMetrics forwards a local port to the metrics Service and returns the local URL. The function avoids the API server's proxy, which
// strips bearer tokens.
func forwardMetrics() string {
	GinkgoHelper()
	return portForward("service/candor-controller-manager-metrics-service", "https")
}

// portForward starts "kubectl port-forward" and returns the local URL. The process is stopped during cleanup.
func portForward(to, port string) string {
	GinkgoHelper()
	cmd := exec.Command(kubectlName(), "-n", system, "port-forward", to, ":"+port) //nolint:gosec // the arguments are constants
	session, err := gexec.Start(cmd, gbytes.NewBuffer(), GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func() { session.Kill().Wait() })
	Eventually(session.Out).Should(gbytes.Say(`Forwarding from 127\.0\.0\.1:\d+ `))
	address := regexp.MustCompile(`127\.0\.0\.1:\d+`).FindString(string(session.Out.Contents()))
	return "https://" + address
}

func httpGet(ctx context.Context, url, token string) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, http.NoBody)
	if err != nil {
		return nil, err
	}
	if token != "" {
		request.Header.Set("Authorization", "Bearer "+token)
	}
	client := http.Client{Transport: &http.Transport{
		DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, // the manager uses a self-signed certificate
	}}
	return client.Do(request)
}
