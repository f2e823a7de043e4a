// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"encoding/json"
	"os"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
	"github.com/candor-dev/candor/test/support/needs"
)

var _ = Describe("A ClusterSignalPolicy with images that Trivy scans", Label("trivy", "scan"), func() {
	AfterEach(dumpOnFailure)

	It("covers three namespaces and a ClusterRole, and announces a new CVE once, which one exception suppresses", func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_FLEET_IMG", "E2E_PUSH")
		fakeImage := os.Getenv("E2E_FLEET_IMG")
		publishAdvisories(ctx, opensslAdvisory)
		listener := serveFleet(ctx, newNamespace(ctx), fakeImage)
		install(ctx, "CANDOR_NOTIFICATION_ALLOW_CIDRS="+privateNetworks, "CANDOR_NOTIFICATION_WINDOW=1m")
		apply(ctx, "config/samples/candor_v1alpha1_clustersignalpolicy.yaml")

		By("creating the workloads and a ClusterRole after the policy")
		namespaces := []string{newNamespace(ctx), newNamespace(ctx), newNamespace(ctx)}
		app, role := pushImage(ctx, "shared:1", "openssl=3.5.3-r0", "curl=8.15.0-r0"), namespaces[0]
		for _, namespace := range namespaces {
			deployImage(ctx, namespace, "web", app)
		}
		kubectl(ctx, "create", "clusterrole", role, "--verb=*", "--resource=secrets")
		cleanup(func(ctx SpecContext) { kubectl(ctx, "delete", "clusterrole", role) })
		waitForAll := func(evidence OmegaMatcher) {
			GinkgoHelper()
			for _, namespace := range namespaces {
				Eventually(listFindings).WithContext(ctx).WithArguments(namespace).WithTimeout(scanTimeout).Should(ContainElement(And(
					HaveField("Spec.Source.Provider", "trivy"), HaveField("Spec.Evidence", evidence), HaveField("Status.State", Not(BeEmpty())))))
			}
		}
		waitForAll(HaveField("Total", int32(1)))
		waitForWorkloadFinding(ctx, system, "ClusterRole", role, HaveField("Spec.Source.ClusterScoped", true))
		Expect(listFindings(ctx, system)).NotTo(ContainElement(HaveField("Spec.Source.Name", Or(HavePrefix("system:"), Equal("cluster-admin")))))

		By("adding a sink, and publishing a CVE")
		kubectl(ctx, "patch", "clustersignalpolicy/platform", "--type=merge", "-p",
			`{"spec": {"sinks": [{"name": "hook", "type": "Webhook", "url": "http://`+listener.host()+`:8080/notifications"}]}}`)
		kubectl(ctx, "wait", "--for=condition=Notifying", "clustersignalpolicy/platform", "--timeout=4m")
		publishAdvisories(ctx, opensslAdvisory, laterAdvisory)
		for _, namespace := range namespaces {
			kubectl(ctx, "-n", namespace, "delete", "vulnerabilityreports", "--all")
		}
		announcements := func() (changes []sinkformat.EntryChange) {
			var messages []struct{ Entries []sinkformat.EntryChange }
			Expect(json.Unmarshal(listener.get(ctx, "notifications"), &messages)).To(Succeed())
			for _, m := range messages {
				changes = append(changes, m.Entries...)
			}
			return slices.DeleteFunc(changes, func(c sinkformat.EntryChange) bool { return c.ID != "CVE-2098-1003" })
		}
		Eventually(announcements).WithTimeout(scanTimeout).ShouldNot(BeEmpty())
		Expect(announcements()).To(ConsistOf(HaveField("Findings", ConsistOf(
			HaveField("Namespace", namespaces[0]), HaveField("Namespace", namespaces[1]), HaveField("Namespace", namespaces[2])))))

		By("suppressing the CVE once")
		exception := &candorv1alpha1.ClusterSuppression{ObjectMeta: meta("", "curl")}
		exception.Spec.VulnerabilityIDs, exception.Spec.Reason = []string{"CVE-2098-1003"}, "No workload accepts long headers."
		Expect(cluster.Create(ctx, exception)).To(Succeed())
		waitForAll(HaveField("SuppressedBy", ConsistOf("ClusterSuppression/curl")))
		Expect(announcements()).To(HaveLen(1))

		By("checking the permissions of a user with the edit role in one namespace")
		kubectl(ctx, "-n", namespaces[0], "create", "rolebinding", "developer", "--clusterrole=edit", "--user=developer")
		Expect(kubectl(ctx, "-n", namespaces[0], "get", "findings", "--as=developer", "-o", "jsonpath={.items[0].status.clusterPolicies}")).
			To(Equal(`["platform"]`))
		Expect(run(ctx, "bash", "-c", `for verb in get create update delete; do
			kubectl auth can-i "$verb" clustersignalpolicies -A --as=developer 2>/dev/null; done | xargs`)).To(Equal("no no no no"))
	})
})
