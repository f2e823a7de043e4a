// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"os"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
	"github.com/candor-dev/candor/test/support/needs"
)

var _ = Describe("The coverage provider", Label("trivy", "scan"), func() {
	AfterEach(dumpOnFailure)

	It("announces an image that cannot be pulled and a stopped scanner once each, and resolves both after a scan", func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_FLEET_IMG", "E2E_PUSH")
		fakeImage := os.Getenv("E2E_FLEET_IMG")
		publishAdvisories(ctx)
		listener := serveFleet(ctx, newNamespace(ctx), fakeImage)
		install(ctx, "CANDOR_NOTIFICATION_ALLOW_CIDRS="+privateNetworks, "CANDOR_NOTIFICATION_WINDOW=3s", "CANDOR_EVIDENCE_GRACE=10s")
		namespace := newNamespace(ctx)
		createPolicyWithSink(ctx, namespace, listener)
		scanned, names := pushImage(ctx, "scanned:1"), []string{"cart", "search", "web"}
		for _, name := range names {
			deployImage(ctx, namespace, name, scanned)
		}
		Eventually(reportedIDs).WithContext(ctx).WithArguments(namespace, "1").WithTimeout(scanTimeout).Should(HaveLen(len(names)))
		kubectl(ctx, "-n", namespace, "wait", "--for=condition=Notifying", "signalpolicy/default", "--timeout=3m")
		kubectl(ctx, "-n", namespace, "patch", "signalpolicy/default", "--type=merge", "-p", `{"spec": {"providers": ["trivy", "coverage"]}}`)
		waitForCoverage := func(want string) {
			GinkgoHelper()
			Eventually(kubectl).WithContext(ctx).WithArguments("-n", namespace, "get", "signalpolicy/default", "-o",
				"jsonpath={.status.coverage.coveredContainers} of {.status.coverage.containers}").Should(Equal(want))
		}
		waitForCoverage("3 of 3")

		By("deploying an image that is not in the registry")
		registry, _, _ := strings.Cut(scanned, "scanned:1")
		missing, d := namespace+":1", builder.Deployment(namespace, "unpullable")
		d.Spec.Template.Spec.Containers[0].Image = registry + missing
		Expect(cluster.Create(ctx, d)).To(Succeed())
		waitForFinding(ctx, namespace, d.Name, And(haveOutcome(candorv1alpha1.OutcomeStillPresent),
			HaveField("Spec.Source.Provider", "coverage"), HaveField("Spec.Evidence.Top", HaveExactElements(HaveField("ID", "NeverScanned")))))
		first := HaveField("Events", HaveExactElements(And(HaveField("Kind", "FindingCreated"), HaveField("Resource.Name", d.Name))))
		Eventually(listener.messages).WithContext(ctx).Should(HaveExactElements(first))
		for _, format := range []string{"csv", "html"} {
			Expect(run(ctx, "go", "run", "./cmd/kubectl-candor", "-n", namespace, "export", "-o", format)).
				To(And(ContainSubstring(d.Name), ContainSubstring("3 of 4 containers")), format)
		}

		By("stopping Trivy Operator, and letting its reports expire")
		DeferCleanup(func(ctx SpecContext) { scaleTrivyOperator(ctx, "1") })
		scaleTrivyOperator(ctx, "0")
		kubectl(ctx, "-n", namespace, "delete", "vulnerabilityreports", "--all")
		Eventually(listener.messages).WithContext(ctx).Should(HaveExactElements(first,
			HaveField("Events", And(HaveLen(len(names)), HaveEach(HaveField("Kind", "FindingCreated"))))))
		waitForCoverage("0 of 4")

		By("pushing the image, and starting Trivy Operator")
		pushImage(ctx, missing)
		scaleTrivyOperator(ctx, "1")
		for _, name := range append(names, d.Name) {
			waitForFinding(ctx, namespace, name, haveOutcome(candorv1alpha1.OutcomeResolved))
		}
		waitForCoverage("4 of 4")

		By("adding a container with a scanned image to a Pod, as a mesh does, and a nightly CronJob whose image is not in the registry")
		injectContainer(ctx, namespace, names[0], scanned)
		nightly := builder.CronJob(namespace, "nightly")
		nightly.Spec.JobTemplate.Spec.Template.Spec.Containers[0].Image = registry + namespace + "-nightly:1"
		Expect(cluster.Create(ctx, nightly)).To(Succeed())
		waitForWorkloadFinding(ctx, namespace, "CronJob", nightly.Name, And(haveOutcome(candorv1alpha1.OutcomeStillPresent),
			HaveField("Spec.Evidence.Top", HaveExactElements(HaveField("ID", "NeverScanned")))))
		waitForCoverage("5 of 6")
		Expect(listFindings(ctx, namespace)).NotTo(ContainElement(HaveField("Spec.Source",
			And(HaveField("Kind", "Deployment"), HaveField("Container", "injected")))))
	})

	It("covers an injected container once Trivy Operator has scanned the manual's CronJob", func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_PUSH")
		publishAdvisories(ctx)
		install(ctx, "CANDOR_EVIDENCE_GRACE=10s")

		namespace := newNamespace(ctx)
		mesh := newNamespace(ctx)
		proxy := pushImage(ctx, "mesh-proxy:1", "mesh-proxy=1.0.0-r0") // with this package, no other spec's report has the digest
		deployImage(ctx, namespace, "web", pushImage(ctx, "meshed:1"))
		Eventually(reportedIDs).WithContext(ctx).WithArguments(namespace, "1").WithTimeout(scanTimeout).ShouldNot(BeEmpty())
		injectContainer(ctx, namespace, "web", proxy)

		Expect(cluster.Create(ctx, builder.Policy(namespace, "default", []string{"trivy", "coverage"}))).To(Succeed())
		Expect(cluster.Create(ctx, builder.Policy(mesh, "default", []string{"trivy"}, func(p *candorv1alpha1.SignalPolicy) {
			p.Spec.MinSeverity = "LOW"
		}))).To(Succeed())
		waitForFinding(ctx, namespace, "web", And(haveOutcome(candorv1alpha1.OutcomeStillPresent),
			HaveField("Spec.Evidence.Top", HaveExactElements(HaveField("ID", "InjectedContainer")))))

		recipe := docsPage{Replace: map[string]string{"namespace: default": "namespace: " + mesh, "docker.io/istio/proxyv2:1.27.0": proxy}}
		runShell(ctx, recipe.adapt(readScript([]string{"Scan an injected image"}, "docs/guides/findings/trivy.md")))

		waitForWorkloadFinding(ctx, mesh, "CronJob", "mesh-proxy", haveOutcome(candorv1alpha1.OutcomeStillPresent))
		waitForFinding(ctx, namespace, "web", haveOutcome(candorv1alpha1.OutcomeResolved))
		Expect(kubectl(ctx, "-n", mesh, "get", "pods", "-o", "name")).To(BeEmpty())
	})
})

// injectContainer replaces the Pod of a Deployment from deployImage with one that has a further container, and waits until it runs. The
// ReplicaSet keeps the new Pod, because it deletes the one with the lower deletion cost.
func injectContainer(ctx context.Context, namespace, name, image string) {
	GinkgoHelper()
	var pods corev1.PodList
	Expect(cluster.List(ctx, &pods, client.InNamespace(namespace), client.MatchingLabels{"app": name})).To(Succeed())
	Expect(pods.Items).To(HaveLen(1))
	original := pods.Items[0]
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name + "-injected", Annotations: map[string]string{corev1.PodDeletionCost: "1"}},
		Spec:       original.Spec,
	}
	sidecar := *original.Spec.Containers[0].DeepCopy()
	sidecar.Name, sidecar.Image = "injected", image
	pod.Spec.Containers = append(pod.Spec.Containers, sidecar)
	// Without this label, Trivy Operator would scan the sidecar while the Pod has no owner.
	pod.Labels = map[string]string{"app.kubernetes.io/managed-by": "trivy-operator"}
	Expect(cluster.Create(ctx, pod)).To(Succeed())
	// A ReplicaSet would delete a Pod that is not ready, so the Pod joins it only afterwards.
	kubectl(ctx, "-n", namespace, "wait", "--for=condition=Ready", "pod/"+pod.Name, "--timeout=2m")
	patch := client.MergeFrom(pod.DeepCopy())
	pod.Labels, pod.OwnerReferences = original.Labels, original.OwnerReferences
	Expect(cluster.Patch(ctx, pod, patch)).To(Succeed())
}

// scaleTrivyOperator sets the number of Trivy Operator's replicas, and waits until as many pods exist.
func scaleTrivyOperator(ctx context.Context, replicas string) {
	GinkgoHelper()
	kubectl(ctx, "-n", "trivy-system", "scale", "deployment/trivy-operator", "--replicas="+replicas)
	kubectl(ctx, "-n", "trivy-system", "rollout", "status", "deployment/trivy-operator", "--timeout=2m")
	if replicas == "0" {
		Eventually(kubectl).WithContext(ctx).WithArguments("-n", "trivy-system", "get", "pods", "-o", "name").
			ShouldNot(ContainSubstring("pod/trivy-operator-"))
	}
}
