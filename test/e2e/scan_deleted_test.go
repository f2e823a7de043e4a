// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"os"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/needs"
)

var _ = Describe("A running image that was deleted from its registry", Label("trivy"), func() {
	AfterEach(dumpOnFailure)

	It("stays open after the rescan fails, and its new exploit is announced", func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_FLEET_IMG", "E2E_PUSH", "E2E_NEAR_REGISTRY")
		publishAdvisories(ctx, opensslAdvisory)
		listener := serveFleet(ctx, newNamespace(ctx), os.Getenv("E2E_FLEET_IMG"))
		install(ctx, "CANDOR_NOTIFICATION_ALLOW_CIDRS="+privateNetworks, "CANDOR_NOTIFICATION_WINDOW=1s", "CANDOR_EVIDENCE_GRACE=30s")
		createExploitData(ctx, system, "CVE-2098-1001", time.Now().UTC().Format(time.DateOnly)) // no policy names this catalog yet
		kubectl(ctx, "-n", system, "delete", "pod", managerPod(ctx).Name)                       // the kubelet can take a minute to mount it
		waitUntilAvailable(ctx)

		namespace := newNamespace(ctx)
		createPolicyWithSink(ctx, namespace, listener)
		running := pushImage(ctx, namespace+":1", "openssl=3.5.3-r0")
		deployImage(ctx, namespace, "web", running)
		scanned := waitForFinding(ctx, namespace, "web", haveOutcome(candorv1alpha1.OutcomeStillPresent))
		Eventually(kubectl).WithContext(ctx).WithArguments("-n", namespace, "get", "signalpolicy", "default", "-o",
			"jsonpath={.status.sinks[*].summaryTime}").ShouldNot(BeEmpty(), "a sink receives changes only after its summary")

		By("deleting the image, and letting its report expire")
		registry, path, _ := strings.Cut(running, "/")
		repository, version, _ := strings.Cut(path, ":")
		for tagOrDigest := range strings.SplitSeq(version, "@") {
			runVariable(ctx, "E2E_NEAR_REGISTRY", "curl", "--fail", "--silent", "--show-error", "--noproxy", "*", "--request", "DELETE",
				"http://"+registry+"/v2/"+repository+"/manifests/"+tagOrDigest)
		}
		kubectl(ctx, "-n", namespace, "delete", "vulnerabilityreports", "--all")
		waitForFinding(ctx, namespace, "web", And(haveOutcome(candorv1alpha1.OutcomeStillPresent), HaveField("Spec.Tracking.Unscanned", true)))

		By("adding the CVE to the catalog")
		Expect(cluster.Create(ctx, &candorv1alpha1.OperatingPolicy{
			ObjectMeta: meta("", candorv1alpha1.OperatingPolicyName),
			Spec:       candorv1alpha1.OperatingPolicySpec{ExploitData: &candorv1alpha1.ExploitData{KEV: &candorv1alpha1.DataSource{File: "kev.json"}}},
		})).To(Succeed())
		Eventually(listener.messages).WithContext(ctx).Should(ContainElement(HaveField("Events", ContainElement(HaveField("Kind", "FindingExploited")))))
		waitForFinding(ctx, namespace, "web", HaveField("Status.Fingerprint", scanned.Status.Fingerprint))
		Expect(reportedIDs(ctx, namespace, "1")).To(BeEmpty(), "no scan has succeeded")
	})
})
