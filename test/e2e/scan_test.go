// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"os"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/needs"
)

var _ = Describe("Candor with images that Trivy scans", Ordered, Label("trivy", "scan"), func() {
	var (
		fake      fakeFleet
		namespace string
	)

	BeforeAll(func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_FLEET_IMG", "E2E_PUSH")
		fakeImage := os.Getenv("E2E_FLEET_IMG")
		publishAdvisories(ctx, opensslAdvisory, curlAdvisory)
		fake = serveFleet(ctx, newNamespace(ctx), fakeImage)
		install(ctx, "CANDOR_NOTIFICATION_ALLOW_CIDRS="+privateNetworks, "CANDOR_NOTIFICATION_WINDOW=1s")
		configureLLM(ctx, fake)
		namespace = newNamespace(ctx)
		createPolicyWithSink(ctx, namespace, fake)
	})

	AfterEach(func(ctx SpecContext) {
		if CurrentSpecReport().Failed() {
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "pods,replicasets,vulnerabilityreports,findings", "-o", "wide"))
		}
		dumpOnFailure(ctx)
	})

	It("creates a Finding for a vulnerable image, explains it, and resolves it when a fixed image is rolled out", func(ctx SpecContext) {
		By("deploying a vulnerable image")
		deployImage(ctx, namespace, "web", pushImage(ctx, "web:1", "openssl=3.5.3-r0", "curl=8.14.1-r0"))
		open := waitForFinding(ctx, namespace, "web", haveOutcome(candorv1alpha1.OutcomeStillPresent))
		Expect(open.Status.Severity).To(Equal(candorv1alpha1.SeverityCritical))
		Expect(open.Spec.Evidence.Top).To(HaveExactElements(
			And(HaveField("ID", "CVE-2098-1001"), HaveField("InstalledVersion", "3.5.3-r0"), HaveField("FixedVersion", "3.5.4-r0")),
			And(HaveField("ID", "CVE-2098-1002"), HaveField("InstalledVersion", "8.14.1-r0"), HaveField("FixedVersion", "8.15.0-r0"))))

		By("waiting for the LLM service, which accepts only the key in the Secret")
		waitForFinding(ctx, namespace, "web", HaveField("Status.Hypotheses", ContainElement(
			HaveField("Rationale", ContainSubstring("CVE-2098-1001, CVE-2098-1002")))))

		By("rolling out a fixed image")
		fixed := pushImage(ctx, "web:2", "openssl=3.5.4-r0", "curl=8.15.0-r0")
		rollOutImage(ctx, namespace, "web", fixed)
		resolved := waitForFinding(ctx, namespace, "web", haveOutcome(candorv1alpha1.OutcomeResolved))
		Expect(resolved.UID).To(Equal(open.UID))
		Expect(reportedIDs(ctx, namespace, "2")).To(ConsistOf("CVE-2098-1000"), "only the LOW vulnerability remains")
		Expect(fake.llmStats(ctx)).To(And(HaveField("Calls", 1), HaveField("Rejected", 0)))
	})

	It("reopens the Finding as new when a new advisory affects the fixed image", func(ctx SpecContext) {
		Eventually(kubectl).WithContext(ctx).WithArguments("-n", namespace, "get", "signalpolicy", "default", "-o",
			"jsonpath={.status.sinks[*].summaryTime}").ShouldNot(BeEmpty(), "a sink receives changes only after its summary")
		publishAdvisories(ctx, opensslAdvisory, curlAdvisory, laterAdvisory)
		rescan(ctx, namespace)
		reopened := waitForFinding(ctx, namespace, "web", haveOutcome(candorv1alpha1.OutcomeStillPresent))
		Expect(reopened.Spec.Evidence.Top).To(HaveExactElements(HaveField("ID", "CVE-2098-1003")))
		Expect(reopened.Status.TimesRecurred).To(BeZero())
		Eventually(fake.messages).WithContext(ctx).Should(ContainElement(And(
			HaveField("Events", HaveExactElements(HaveField("Kind", "FindingCreated"))),
			HaveField("Entries", HaveExactElements(HaveField("ID", "CVE-2098-1003"))))))
	})

	It("sends exactly one message when a new advisory affects an image that is already vulnerable", func(ctx SpecContext) {
		earlier := len(fake.messages(ctx))
		received := func(ctx context.Context) []sinkMessage { return fake.messages(ctx)[earlier:] }
		announcement := HaveField("Entries", HaveExactElements(And(
			HaveField("ID", "CVE-2098-1004"), HaveField("Change", candorv1alpha1.ChangeNew),
			HaveField("Packages", HaveExactElements(sinkformat.Package{Name: "curl", InstalledVersion: "8.15.0-r0", FixedVersion: "8.17.0-r0"})),
			HaveField("Findings", HaveExactElements(HaveField("Resource.Name", "web"))))))

		By("publishing an advisory that does not change the Finding's severity")
		publishAdvisories(ctx, opensslAdvisory, curlAdvisory, laterAdvisory, latestAdvisory)
		rescan(ctx, namespace)
		Eventually(received).WithContext(ctx).WithTimeout(scanTimeout).Should(HaveExactElements(announcement))

		By("scanning again, and waiting for the message about a later Finding")
		rescan(ctx, namespace)
		waitForManager(ctx, namespace)
		Eventually(received).WithContext(ctx).Should(HaveExactElements(
			announcement, HaveField("Events", HaveExactElements(HaveField("Resource.Name", HavePrefix("fence-"))))))
	})

	It("creates a Finding for each container of a Pod with three large images", func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_PUSH_LARGE")
		team := newNamespace(ctx)
		Expect(cluster.Create(ctx, builder.Policy(team, "default", []string{"trivy"}))).To(Succeed())
		d := builder.Deployment(team, "shop")
		pod := &d.Spec.Template.Spec
		container := pod.Containers[0]
		pod.Containers = nil
		for _, name := range []string{"app", "proxy", "logs"} {
			container.Name = name
			container.Image = pushLargeImage(ctx, name+":1", "openssl=3.5.3-r0")
			pod.Containers = append(pod.Containers, container)
		}
		Expect(cluster.Create(ctx, d)).To(Succeed())
		Eventually(listFindings).WithContext(ctx).WithArguments(team).WithTimeout(scanTimeout).WithPolling(2 * time.Second).Should(
			And(HaveLen(3), HaveEach(haveOutcome(candorv1alpha1.OutcomeStillPresent))))
	})

	Describe("when the revisions of a workload change", revisionSpecs)
})

// configureLLM stores the fake provider's key in the candor-llm Secret, and waits until the manager has read the key.
func configureLLM(ctx context.Context, fake fakeFleet) {
	GinkgoHelper()
	secret := &corev1.Secret{ObjectMeta: meta(system, "candor-llm"), StringData: map[string]string{"anthropic-api-key": llmKey}}
	Expect(cluster.Create(ctx, secret)).To(Succeed())
	// The kubelet updates mounted Secrets immediately when the pod changes.
	kubectl(ctx, "-n", system, "annotate", "pod", managerPod(ctx).Name, "refreshed=true")
	Expect(cluster.Create(ctx, &candorv1alpha1.OperatingPolicy{
		ObjectMeta: metav1.ObjectMeta{Name: candorv1alpha1.OperatingPolicyName},
		Spec: candorv1alpha1.OperatingPolicySpec{
			Model: &candorv1alpha1.Model{Provider: candorv1alpha1.ModelProviderAnthropic, Name: "fake", BaseURL: fake.llmURL()},
		},
	})).To(Succeed())
	Eventually(kubectl).WithContext(ctx).WithArguments("get", "operatingpolicy", candorv1alpha1.OperatingPolicyName, "-o",
		`jsonpath={range .status.conditions[?(@.type=="Ready")]}{.status}: {.message}{end}`).Should(HavePrefix("True"))
}

// createPolicyWithSink creates a SignalPolicy that notifies the fake server.
func createPolicyWithSink(ctx context.Context, namespace string, fake fakeFleet) {
	GinkgoHelper()
	kubectl(ctx, "-n", namespace, "create", "secret", "generic", "hook", "--from-literal=url=http://"+fake.host()+":8080/notifications")
	kubectl(ctx, "-n", namespace, "create", "role", "candor-secrets", "--verb=get", "--resource=secrets", "--resource-name=hook")
	kubectl(ctx, "-n", namespace, "create", "rolebinding", "candor-secrets", "--role=candor-secrets",
		"--serviceaccount="+system+":candor-controller-manager")
	Expect(cluster.Create(ctx, builder.Policy(namespace, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
		p.Spec.Sinks = []candorv1alpha1.Sink{
			{Name: "hook", Type: candorv1alpha1.SinkWebhook, URLSecretRef: &candorv1alpha1.SecretKeyReference{Name: "hook"}},
		}
	}))).To(Succeed())
}
