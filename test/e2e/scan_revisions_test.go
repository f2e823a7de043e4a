// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/builder"
)

const databaseCRD = "test/e2e/testdata/database-crd.yaml"

// revisionSpecs defines the specs about rollouts and replaced pods. They require a running manager with an LLM service.
func revisionSpecs() {
	const (
		vulnerablePackage, fixedPackage = "openssl=3.5.3-r0", "openssl=3.5.4-r0"
		criticalID, lowID               = "CVE-2098-1001", "CVE-2098-1000"
	)
	var (
		namespace, vulnerable, fixed string
		// movedTag is an image reference without a digest. It refers to oldDigest at first.
		movedTag, oldDigest string
		database            *unstructured.Unstructured
	)
	beOpen := And(haveOutcome(candorv1alpha1.OutcomeStillPresent), HaveField("Spec.Observed", candorv1alpha1.OutcomeStillPresent),
		HaveField("Spec.Evidence.Top", HaveExactElements(HaveField("ID", criticalID))))
	// The explanation is the last write to a new Finding.
	beExplained := And(beOpen, HaveField("Status.Hypotheses", Not(BeEmpty())))
	// One write records the new image. If the rollout ends before its scan, an earlier write says that Candor awaits that scan.
	haveWritesOfOneRollout := func(before *candorv1alpha1.Finding) OmegaMatcher {
		return And(HaveField("Generation", BeElementOf(before.Generation+1, before.Generation+2)), HaveField("Spec.ObservedReason", BeEmpty()))
	}
	beResolved := And(haveOutcome(candorv1alpha1.OutcomeResolved), HaveField("Spec.ObservedReason", BeEmpty()),
		HaveField("Status.TimesRecurred", BeZero()))

	// All workloads start together so that their first scans overlap.
	BeforeAll(func(ctx SpecContext) {
		apply(ctx, databaseCRD)
		namespace = newNamespace(ctx)
		Expect(cluster.Create(ctx, builder.Policy(namespace, "default", []string{"trivy"}))).To(Succeed())
		vulnerable, fixed = pushImage(ctx, "app:1", vulnerablePackage), pushImage(ctx, "app:2", fixedPackage)
		movedTag, oldDigest, _ = strings.Cut(pushImage(ctx, "app:stable", vulnerablePackage), "@")
		for name, image := range map[string]string{"ordinary": vulnerable, "canary": vulnerable, "moved-tag": movedTag} {
			d := builder.Deployment(namespace, name)
			container := &d.Spec.Template.Spec.Containers[0]
			container.Image, container.ImagePullPolicy = image, corev1.PullAlways
			Expect(cluster.Create(ctx, d)).To(Succeed())
		}
		database = createDatabase(ctx, namespace, "orders")
		runOwnedPod(ctx, database, "orders-1", vulnerable)
		kubectl(ctx, "-n", namespace, "rollout", "status", "deployment", "--timeout=2m")
	})

	It("does not update the Finding during a rollout of the same image", func(ctx SpecContext) {
		before := waitForFinding(ctx, namespace, "ordinary", beExplained)
		kubectl(ctx, "-n", namespace, "rollout", "restart", "deployment/ordinary")
		kubectl(ctx, "-n", namespace, "rollout", "status", "deployment/ordinary", "--timeout=2m")
		waitForReport(ctx, namespace, "ReplicaSet", replicaSetName(ctx, namespace, "ordinary", 2), criticalID, lowID)
		waitForManager(ctx, namespace)
		Expect(findingGetter(namespace, "ordinary")(ctx)).To(HaveField("ResourceVersion", before.ResourceVersion))
	})

	It("records only the new image during a rollout with the same vulnerabilities", func(ctx SpecContext) {
		before := waitForFinding(ctx, namespace, "ordinary", beExplained)
		rebuilt := pushImage(ctx, "app:1.1", vulnerablePackage, "zlib=1.3.1-r2")
		rollOutImage(ctx, namespace, "ordinary", rebuilt)
		after := waitForFinding(ctx, namespace, "ordinary", HaveField("Spec.Evidence.Artifact.Digest", digestOf(rebuilt)))
		Expect(after).To(And(beExplained, haveWritesOfOneRollout(before),
			HaveField("Status.Fingerprint", before.Status.Fingerprint)))
	})

	It("keeps the fingerprint and the status when a new package version has the same vulnerabilities", func(ctx SpecContext) {
		before := waitForFinding(ctx, namespace, "ordinary", beExplained)
		patched := pushImage(ctx, "app:1.2", "openssl=3.5.3-r1")
		rollOutImage(ctx, namespace, "ordinary", patched)
		waitForFinding(ctx, namespace, "ordinary", HaveField("Spec.Evidence.Artifact.Digest", digestOf(patched)))
		waitForManager(ctx, namespace)
		Expect(findingGetter(namespace, "ordinary")(ctx)).To(And(
			haveWritesOfOneRollout(before), HaveField("Status", Equal(before.Status)),
			HaveField("Spec.Evidence.Top", HaveExactElements(HaveField("InstalledVersion", "3.5.3-r1")))))
	})

	It("keeps the Finding open during a clean canary, and resolves it when the rollout completes", func(ctx SpecContext) {
		waitForFinding(ctx, namespace, "canary", beOpen)
		old := replicaSetName(ctx, namespace, "canary", 1)

		By("starting a rollout whose new pod does not become available")
		kubectl(ctx, "-n", namespace, "patch", "deployment/canary", "-p", fmt.Sprintf(
			`{"spec":{"minReadySeconds":590,"template":{"spec":{"containers":[{"name":"nginx","image":%q}]}}}}`, fixed))
		waitForReport(ctx, namespace, "ReplicaSet", replicaSetName(ctx, namespace, "canary", 2), lowID)
		kubectl(ctx, "-n", namespace, "wait", "deployment/canary", "--for=jsonpath={.status.readyReplicas}=2", "--timeout=2m")
		waitForManager(ctx, namespace)
		Expect(findingGetter(namespace, "canary")(ctx)).To(beOpen)

		By("expiring the old ReplicaSet's report, which Trivy Operator does not renew")
		expireReports(ctx, namespace, "ReplicaSet", old)
		waitForFinding(ctx, namespace, "canary", And(beOpen,
			HaveField("Spec.ObservedReason", HavePrefix("ReplicaSet "+old+" still has replicas"))))

		By("completing the rollout")
		kubectl(ctx, "-n", namespace, "patch", "deployment/canary", "-p", `{"spec":{"minReadySeconds":0}}`)
		waitForFinding(ctx, namespace, "canary", beResolved)
		Expect(runningDigests(ctx, namespace, "canary")).To(ConsistOf(digestOf(fixed)))
	})

	It("keeps the Finding open after a tag is pushed again, until the pod runs the new digest", func(ctx SpecContext) {
		waitForFinding(ctx, namespace, "moved-tag", beOpen)
		replicaSet := replicaSetName(ctx, namespace, "moved-tag", 1)
		pod := kubectl(ctx, "-n", namespace, "get", "pods", "-l", "app=moved-tag", "-o", "jsonpath={.items[0].metadata.name}")

		By("pushing a fixed image with the same tag, and scanning it")
		newDigest := digestOf(pushImage(ctx, "app:stable", fixedPackage))
		expireReports(ctx, namespace, "ReplicaSet", replicaSet)
		Expect(waitForReport(ctx, namespace, "ReplicaSet", replicaSet, lowID)).To(Equal(newDigest))
		waitForFinding(ctx, namespace, "moved-tag", And(beOpen,
			HaveField("Spec.ObservedReason", HavePrefix("Pod "+pod+" still runs the image "+oldDigest))))
		Expect(runningDigests(ctx, namespace, "moved-tag")).To(ConsistOf(oldDigest))

		By("replacing the pod, which causes no new scan")
		kubectl(ctx, "-n", namespace, "delete", "pod", pod)
		waitForFinding(ctx, namespace, "moved-tag", beResolved)
		Expect(runningDigests(ctx, namespace, "moved-tag")).To(ConsistOf(newDigest))
	})

	It("attributes a pod to the custom resource that controls it, and keeps the Finding when the pod is replaced", func(ctx SpecContext) {
		before := waitForWorkloadFinding(ctx, namespace, "Database", "orders", beExplained)
		replace := func(old, name, image string, ids ...string) {
			GinkgoHelper()
			kubectl(ctx, "-n", namespace, "delete", "pod", old, "--cascade=foreground")
			runOwnedPod(ctx, database, name, image)
			waitForReport(ctx, namespace, "Pod", name, ids...)
		}

		By("replacing the pod with one that has the same image")
		replace("orders-1", "orders-2", vulnerable, criticalID, lowID)
		waitForManager(ctx, namespace)
		Expect(waitForWorkloadFinding(ctx, namespace, "Database", "orders", beOpen).ResourceVersion).To(Equal(before.ResourceVersion))

		By("replacing the pod with one that has a fixed image")
		replace("orders-2", "orders-3", fixed, lowID)
		Expect(waitForWorkloadFinding(ctx, namespace, "Database", "orders", beResolved).UID).To(Equal(before.UID))
		Expect(listFindings(ctx, namespace)).NotTo(ContainElement(HaveField("Spec.Source.Kind", "Pod")))
	})
}

// createDatabase creates a custom resource of the kind in databaseCRD.
func createDatabase(ctx context.Context, namespace, name string) *unstructured.Unstructured {
	GinkgoHelper()
	kubectl(ctx, "wait", "--for=condition=Established", "-f", databaseCRD, "--timeout=1m")
	database := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "e2e.example.com/v1", "kind": "Database", "metadata": map[string]any{"namespace": namespace, "name": name},
	}}
	Eventually(func() error { return cluster.Create(ctx, database) }).WithContext(ctx).Should(Succeed(), "discovery lists the new CRD")
	return database
}

// runOwnedPod creates a pod that owner controls, as an operator would.
func runOwnedPod(ctx context.Context, owner *unstructured.Unstructured, name, image string) {
	GinkgoHelper()
	pod := &corev1.Pod{
		ObjectMeta: meta(owner.GetNamespace(), name),
		Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "database", Image: image}}},
	}
	pod.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(owner, owner.GroupVersionKind())}
	Eventually(func() error { return cluster.Create(ctx, pod) }).WithContext(ctx).Should(Succeed(), "the default ServiceAccount exists")
}

// replicaSetName waits until a Deployment has a ReplicaSet for the revision, and returns the ReplicaSet's name.
func replicaSetName(ctx context.Context, namespace, name string, revision int) string {
	GinkgoHelper()
	var replicaSet string
	Eventually(func() string {
		replicaSet = kubectl(ctx, "-n", namespace, "get", "replicasets", "-l", "app="+name, "-o", fmt.Sprintf(
			`jsonpath={.items[?(@.metadata.annotations.deployment\.kubernetes\.io/revision=="%d")].metadata.name}`, revision))
		return replicaSet
	}).WithContext(ctx).ShouldNot(BeEmpty())
	return replicaSet
}

// runningDigests returns the digest of the image that each pod of a Deployment runs. It omits terminating pods.
func runningDigests(ctx context.Context, namespace, name string) []string {
	GinkgoHelper()
	var pods corev1.PodList
	Expect(cluster.List(ctx, &pods, client.InNamespace(namespace), client.MatchingLabels{"app": name})).To(Succeed())
	var digests []string
	for _, pod := range pods.Items {
		if pod.DeletionTimestamp == nil && len(pod.Status.ContainerStatuses) > 0 {
			digests = append(digests, digestOf(pod.Status.ContainerStatuses[0].ImageID))
		}
	}
	return digests
}

func digestOf(image string) string {
	_, digest, _ := strings.Cut(image, "@")
	return digest
}
