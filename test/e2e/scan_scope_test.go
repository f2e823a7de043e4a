// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/gitea"
	"github.com/candor-dev/candor/test/support/needs"
)

var _ = Describe("An exploit whose fix is beyond the scope", Label("trivy"), func() {
	AfterEach(dumpOnFailure)

	It("gets proven advice, and with a wider scope its pull request and its recorded fix", func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_PUSH", "E2E_EXPOSE", "E2E_FLUX")
		publishAdvisories(ctx, opensslAdvisory)
		vulnerable := pushImage(ctx, "exporter:0.16.0", "openssl=3.5.3-r0")
		pushImage(ctx, "exporter:0.17.1", "openssl=3.5.4-r0")
		pushImage(ctx, "exporter:0.19.0", "openssl=3.6.0-r0")

		server := gitea.Start(GinkgoTB(), "127.0.0.1:0")
		gitHost := "http://" + exposeToPods(strings.TrimPrefix(server.URL, "http://"))
		install(ctx, "CANDOR_REGISTRY_ALLOW_CIDRS="+privateNetworks, "CANDOR_PULL_REQUEST_POLL_INTERVAL=2s")
		createExploitData(ctx, system, "CVE-2098-1001", "2024-01-01")
		kubectl(ctx, "-n", system, "delete", "pod", managerPod(ctx).Name) // the kubelet can take a minute to mount the catalog
		waitUntilAvailable(ctx)

		namespace := newNamespace(ctx)
		setScope := func(scope string) {
			kubectl(ctx, "patch", "clustersignalpolicy", "fixes", "--type=merge", "-p", `{"spec": {"fixes": {"scope": "`+scope+`"}}}`)
		}
		enablePullRequests(ctx, gitHost, server.Token, namespace)
		setScope("Patch")
		kubectl(ctx, "patch", "operatingpolicy", "default", "--type=merge", "-p", `{"spec": {"exploitData": {"kev": {"file": "kev.json"}}}}`)

		By("deploying the vulnerable image")
		repository := server.CreateRepository(GinkgoTB(), "deploy", map[string]string{
			"app/web.yaml":           fmt.Sprintf(webManifest, vulnerable),
			"app/kustomization.yaml": "namespace: " + namespace + "\nresources: [web.yaml]\n",
		})
		deployWithFlux(ctx, namespace, gitHost, server.Token, "app")
		update := waitForUpdate(ctx, namespace, HaveField("Status.Advice", And(
			Not(BeNil()), HaveField("Message", MatchRegexp("0.17.1, which removes 1 exploited .*scope to Minor")))))
		Expect(update.Status.Offer()).To(BeNil())
		Expect(repository.PullRequests()).To(BeEmpty())

		By("widening the scope, and merging the pull request")
		setScope("Minor")
		update = waitForUpdate(ctx, namespace, HaveField("Status.State", candorv1alpha1.UpdatePullRequestOpen))
		Expect(repository.PullRequests()).To(HaveExactElements(HaveField("Title", HavePrefix("Update exporter to 0.17.1"))))
		repository.Merge(update.Status.PullRequest.Number)
		kubectl(ctx, "-n", namespace, "annotate", "gitrepository/deploy", "reconcile.fluxcd.io/requestedAt=merged")

		Eventually(findingGetter(namespace, "web")).WithContext(ctx).WithTimeout(scanTimeout).Should(HaveField("Spec.History.Closed",
			ConsistOf(And(HaveField("IDs", "CVE-2098-1001"), HaveField("Outcome", candorv1alpha1.OutcomeResolved)))))
	})
})
