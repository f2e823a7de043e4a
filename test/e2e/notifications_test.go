// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/hex"
	"io"
	"net/http"
	"os"
	"strconv"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/match"
	"github.com/candor-dev/candor/test/support/needs"
)

const signalKey = "key-of-the-signals"

var _ = Describe("Notifications and signals", Ordered, func() {
	var (
		listener  fakeFleet
		namespace string
	)

	BeforeAll(func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_FLEET_IMG")
		image := os.Getenv("E2E_FLEET_IMG")
		listener = serveFleet(ctx, newNamespace(ctx), image)
		install(ctx)
		if crd := "test/kube/testdata/openreports-crds/reports.yaml"; !exists(ctx, crd) {
			apply(ctx, crd)
		}
		today := time.Now().UTC().Format(time.DateOnly)
		kubectl(ctx, "-n", system, "create", "configmap", "candor-exploit-data",
			"--from-literal=epss.csv=#score_date:"+today+"\ncve,epss,percentile\nCVE-2026-00002,0.4,0.96\n",
			`--from-literal=yesterday.json={"dateReleased": "`+today+`", "vulnerabilities": [{"cveID": "CVE-2014-0160", "dateAdded": "2022-05-04"}]}`,
			`--from-literal=today.json={"vulnerabilities": [{"cveID": "CVE-2026-00002", "dateAdded": "`+today+`"}]}`)
		kubectl(ctx, "-n", system, "set", "env", deployment, "CANDOR_NOTIFICATION_ALLOW_CIDRS="+privateNetworks, "CANDOR_NOTIFICATION_WINDOW=1s",
			"CANDOR_ENABLE_OPENREPORTS_CONTROLLER=true")
		waitUntilAvailable(ctx)
		namespace = newNamespace(ctx)
		kubectl(ctx, "-n", namespace, "create", "secret", "generic", "hook", "--from-literal=url=http://"+listener.host()+":8080/notifications")
		kubectl(ctx, "-n", namespace, "create", "secret", "generic", "signals", "--from-literal=secret="+signalKey)
		Expect(cluster.Create(ctx, builder.Policy(namespace, "default", []string{"trivy", "webhook"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.Sinks = []candorv1alpha1.Sink{{Name: "hook", Type: candorv1alpha1.SinkWebhook, URLSecretRef: &candorv1alpha1.SecretKeyReference{Name: "hook"}}}
			p.Spec.WebhookReceiver = &candorv1alpha1.WebhookReceiver{SecretRef: candorv1alpha1.SecretReference{Name: "signals"}}
		}))).To(Succeed())
	})

	AfterEach(dumpOnFailure)

	policyCondition := func(ctx context.Context, condition, field string) string {
		GinkgoHelper()
		return kubectl(ctx, "-n", namespace, "get", "signalpolicy", "default", "-o", `jsonpath={.status.conditions[?(@.type=="`+condition+`")].`+field+`}`)
	}
	events := func(ctx context.Context) []sinkformat.Event {
		GinkgoHelper()
		var all []sinkformat.Event
		for _, m := range listener.messages(ctx) {
			all = append(all, m.Events...)
		}
		return all
	}

	It("report a missing Role and become ready as soon as the Role exists", func(ctx SpecContext) {
		Eventually(policyCondition).WithContext(ctx).WithArguments("Notifying", "message").Should(ContainSubstring("kubectl -n " + namespace + " create role"))
		Eventually(policyCondition).WithContext(ctx).WithArguments("Receiving", "message").Should(ContainSubstring("kubectl -n " + namespace + " create role"))
		kubectl(ctx, "-n", namespace, "create", "role", "candor-secrets", "--verb=get", "--resource=secrets", "--resource-name=hook", "--resource-name=signals")
		kubectl(ctx, "-n", namespace, "create", "rolebinding", "candor-secrets", "--role=candor-secrets", "--serviceaccount="+system+":candor-controller-manager")
		kubectl(ctx, "-n", namespace, "wait", "--for=condition=Receiving", "signalpolicy/default", "--timeout=3m")
		kubectl(ctx, "-n", namespace, "wait", "--for=condition=Notifying", "signalpolicy/default", "--timeout=3m")
	})

	It("include each Finding once, even after a restart", func(ctx SpecContext) {
		applyReport(ctx, deploy(ctx, namespace, "web"), builder.Vulnerabilities(3, "HIGH"))
		Eventually(events).WithContext(ctx).Should(ConsistOf(HaveField("Kind", "FindingCreated")))
		kubectl(ctx, "-n", system, "delete", "pod", managerPod(ctx).Name)
		waitUntilAvailable(ctx)
		applyReport(ctx, deploy(ctx, namespace, "fence"), builder.Vulnerabilities(1, "CRITICAL"))
		Eventually(events).WithContext(ctx).Should(HaveExactElements(HaveField("Severity", candorv1alpha1.SeverityHigh), HaveField("Severity", candorv1alpha1.SeverityCritical)))
	})

	It("report a new exploit and a missed deadline", func(ctx SpecContext) {
		readCatalog := func(file string) {
			GinkgoHelper()
			policy := &candorv1alpha1.OperatingPolicy{ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName}}
			_, err := controllerutil.CreateOrUpdate(ctx, cluster, policy, func() error {
				policy.Spec.ExploitData = &candorv1alpha1.ExploitData{KEV: &candorv1alpha1.DataSource{File: file}, EPSS: &candorv1alpha1.DataSource{File: "epss.csv"}}
				return nil
			})
			Expect(err).NotTo(HaveOccurred())
		}
		readCatalog("yesterday.json")
		cleanup(func(ctx SpecContext) { kubectl(ctx, "delete", "operatingpolicy", candorv1alpha1.OperatingPolicyName) })
		kubectl(ctx, "wait", "--for=condition=ExploitDataAvailable", "operatingpolicy/default", "--timeout=3m")
		readCatalog("today.json")
		Eventually(events).WithContext(ctx).Should(ContainElement(HaveField("Kind", "FindingExploited")))
		Eventually(kubectl).WithContext(ctx).WithArguments("get", "events", "--field-selector=reason=Exploited,involvedObject.kind=OperatingPolicy", "-o", "jsonpath={.items[*].message}").
			Should(match.Substrings("CVE-2026-00002", "1 workload"))

		name := kubectl(ctx, "-n", namespace, "get", "findings", "-o", `jsonpath={.items[?(@.spec.source.name=="web")].metadata.name}`)
		Eventually(kubectl).WithContext(ctx).WithArguments("-n", namespace, "get", "finding", name, "-o", "jsonpath={.spec.evidence.epssPercentile}").Should(Equal("95"))
		start := time.Now().UTC().AddDate(0, 0, -3).Format(time.RFC3339)
		kubectl(ctx, "-n", namespace, "patch", "finding", name, "--type=json", `--patch=[
			{"op": "replace", "path": "/spec/history/open/0/firstSeenTime", "value": "`+start+`"},
			{"op": "replace", "path": "/spec/history/bySeverity/0/deadlineStartTime", "value": "`+start+`"}]`)
		kubectl(ctx, "-n", namespace, "patch", "signalpolicy", "default", "--type=merge", `--patch={"spec":{"deadlines":{"highDays":2}}}`)
		Eventually(events).WithContext(ctx).Should(ContainElement(HaveField("Kind", "FindingOverdue")))
	})

	It("stop after a Finding is suppressed with the kubectl plugin", func(ctx SpecContext) {
		plugin := func(args ...string) string {
			GinkgoHelper()
			return run(ctx, "go", append([]string{"run", "./cmd/kubectl-candor", "-n", namespace}, args...)...)
		}
		Expect(plugin("top")).To(ContainSubstring("overdue"))
		Expect(plugin("cve", "CVE-2026-00002")).To(ContainSubstring("Deployment/web"))
		name := kubectl(ctx, "-n", namespace, "get", "findings", "-o", `jsonpath={.items[?(@.spec.source.name=="web")].metadata.name}`)
		Expect(plugin("why", name)).To(MatchRegexp(`\byes\s+default/hook:`))
		plugin("suppress", name, "--reason=accepted", "--until=30d")
		kubectl(ctx, "-n", namespace, "wait", "--for=condition=Suppressed", "finding/"+name, "--timeout=1m")

		By("reading the Report for other tools")
		Eventually(kubectl).WithContext(ctx).WithArguments("-n", namespace, "get", "reports.openreports.io", "candor", "--ignore-not-found",
			"-o", `jsonpath={.results[?(@.rule=="`+name+`")].result}`).
			Should(Equal("skip"))
	})

	It("are sent only for signals with a valid signature", func(ctx SpecContext) {
		post := newSignalSender(ctx, namespace)
		body := `{"severity":"HIGH","kind":"Database","name":"orders","id":"backup","summary":"The last backup is two days old."}`
		Expect(post(body, "another key")).To(Equal("401"))
		Eventually(post).WithArguments(body, signalKey).Should(Equal(`202 {"result":"created"}`))
		Eventually(events).WithContext(ctx).Should(ContainElement(And(HaveField("Kind", "FindingCreated"), HaveField("Provider", "webhook"))))
		Expect(post(strings.Replace(body, `"id"`, `"status":"resolved","id"`, 1), signalKey)).To(Equal(`202 {"result":"resolved"}`))
		Eventually(events).WithContext(ctx).Should(ContainElement(And(HaveField("Kind", "FindingResolved"), HaveField("Provider", "webhook"))))
	})
})

// newSignalSender returns a function that signs a request body and posts it to the default SignalPolicy's endpoint. The returned function
// verifies the manager's certificate and returns the HTTP status code. If the signal was accepted, the response body follows the status
// code.
func newSignalSender(ctx context.Context, namespace string) func(body, key string) string {
	GinkgoHelper()
	var certSecret corev1.Secret
	Expect(cluster.Get(ctx, client.ObjectKey{Namespace: system, Name: "candor-webhook-own-cert"}, &certSecret)).To(Succeed())
	roots := x509.NewCertPool()
	Expect(roots.AppendCertsFromPEM(certSecret.Data["ca.crt"])).To(BeTrue())
	address := portForward("service/candor-webhook-service", "signals")
	sender := &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots, ServerName: "candor-webhook-service." + system + ".svc"}}}
	return func(body, key string) string {
		GinkgoHelper()
		at := strconv.FormatInt(time.Now().Unix(), 10)
		mac := hmac.New(sha256.New, []byte(key))
		mac.Write([]byte(at + "." + body))
		request, err := http.NewRequestWithContext(ctx, http.MethodPost, address+"/webhook/"+namespace+"/default", strings.NewReader(body))
		Expect(err).NotTo(HaveOccurred())
		request.Header.Set("X-Candor-Timestamp", at)
		request.Header.Set("X-Candor-Signature", "sha256="+hex.EncodeToString(mac.Sum(nil)))
		response, err := sender.Do(request)
		Expect(err).NotTo(HaveOccurred())
		defer func() { _ = response.Body.Close() }()
		responseBody, err := io.ReadAll(response.Body)
		Expect(err).NotTo(HaveOccurred())
		if response.StatusCode != http.StatusAccepted {
			return strconv.Itoa(response.StatusCode)
		}
		return strconv.Itoa(response.StatusCode) + " " + strings.TrimSpace(string(responseBody))
	}
}
