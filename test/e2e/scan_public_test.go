// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/gitea"
	"github.com/candor-dev/candor/test/support/needs"
)

var _ = Describe("A public repository", Label("trivy", "scan"), func() {
	JustAfterEach(func(ctx SpecContext) {
		if CurrentSpecReport().Failed() {
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "pods,jobs,vulnerabilityreports,findings", "-o", "wide"))
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "imageupdates", "-o", "yaml"))
		}
	})
	AfterEach(dumpOnFailure)

	It("gets no vulnerability's ID from a fix, its revert or a comment", func(ctx SpecContext) {
		const manifestPath = "app/web.yaml"
		needs.Variables(GinkgoTB(), "E2E_PUSH", "E2E_EXPOSE", "E2E_FLUX")
		installPlugin(ctx)

		By("pushing an exploited image and two fixed ones")
		publishAdvisories(ctx, opensslAdvisory)
		vulnerable := pushImage(ctx, "checkout:1.0.0", "openssl=3.5.3-r0")
		pushImage(ctx, "checkout:1.0.1", "openssl=3.5.4-r0")
		pushImage(ctx, "checkout:1.0.2", "openssl=3.5.5-r0")

		server := gitea.Start(GinkgoTB(), "127.0.0.1:0")
		gitHost := "http://" + exposeToPods(strings.TrimPrefix(server.URL, "http://"))
		install(ctx, "CANDOR_REGISTRY_ALLOW_CIDRS="+privateNetworks, "CANDOR_PULL_REQUEST_POLL_INTERVAL=2s")
		createExploitData(ctx, system, "CVE-2098-1001", time.Now().UTC().Format(time.DateOnly))
		kubectl(ctx, "-n", system, "delete", "pod", managerPod(ctx).Name) // the kubelet can take a minute to mount the catalog
		waitUntilAvailable(ctx)

		namespace := newNamespace(ctx)
		enablePullRequests(ctx, gitHost, server.Token, namespace)
		kubectl(ctx, "patch", "operatingpolicy", "default", "--type=merge", "-p", `{"spec": {"exploitData": {"kev": {"file": "kev.json"}}}}`)

		By("deploying the exploited image from a public repository")
		original := fmt.Sprintf(webManifest, vulnerable)
		repository := server.CreateRepository(GinkgoTB(), "deploy", map[string]string{
			manifestPath:             original,
			"app/kustomization.yaml": "namespace: " + namespace + "\nresources: [web.yaml]\n",
		})
		repository.Publish()
		deployWithFlux(ctx, namespace, gitHost, server.Token, "app")
		notifyFlux := func(reason string) {
			kubectl(ctx, "-n", namespace, "annotate", "--overwrite", "gitrepository/deploy", "reconcile.fluxcd.io/requestedAt="+reason)
		}

		By("merging the pull request")
		waitForRow(ctx, namespace, And(HaveField("State", "ReadyToMerge"), HaveField("Version", "1.0.2"), HaveField("Removed.Exploited", 1)))
		first := getOpenPullRequest(repository)
		Expect(first.Body).To(ContainSubstring("the scan no longer finds 1 vulnerability."))
		repository.Merge(first.Number)
		waitForUpdate(ctx, namespace, HaveField("Status.PullRequest.State", candorv1alpha1.PullRequestMerged))
		notifyFlux("merged")
		Eventually(findingGetter(namespace, "web")).WithContext(ctx).WithTimeout(scanTimeout).Should(haveOutcome(candorv1alpha1.OutcomeResolved))

		By("reverting the merge")
		repository.Commit("main", map[string]string{manifestPath: original})
		notifyFlux("reverted")
		Eventually(repository.PullRequests).WithContext(ctx).WithTimeout(2 * scanTimeout).WithPolling(2 * time.Second).Should(
			ContainElement(And(HaveField("State", "open"), HaveField("Title", ContainSubstring("1.0.1")))))
		next := getOpenPullRequest(repository)

		waitForRow(ctx, namespace, And(HaveField("State", "NeedsPerson"), HaveField("PullRequest", next.URL)))

		By("opening another tool's pull request, which gets a comment")
		repository.Open("renovate/checkout", "Update checkout to 1.0.1", map[string]string{manifestPath: repository.File(next.Head.Ref, manifestPath)})
		Eventually(repository.Text).WithContext(ctx).WithTimeout(scanTimeout).WithPolling(2 * time.Second).Should(ContainSubstring("Candor has checked only"))

		Expect(repository.Text()).NotTo(MatchRegexp("(?i)CVE-|openssl|exploit"))
	})
})

func getOpenPullRequest(repository *gitea.Repository) gitea.PullRequest {
	GinkgoHelper()
	var pull gitea.PullRequest
	Expect(repository.PullRequests()).To(ContainElement(HaveField("State", "open"), &pull))
	return pull
}

// waitForRow waits until a row of kubectl candor updates satisfies the matcher.
func waitForRow(ctx context.Context, namespace string, matcher OmegaMatcher) {
	GinkgoHelper()
	Eventually(func(g Gomega) {
		output, err := exec.CommandContext(ctx, kubectlName(), "candor", "updates", "-n", namespace, "-o", "json").Output()
		g.Expect(err).NotTo(HaveOccurred())

		var list struct {
			Items []struct {
				State, Version, PullRequest string
				Removed                     struct{ Exploited int }
			}
		}
		g.Expect(json.Unmarshal(output, &list)).To(Succeed())
		g.Expect(list.Items).To(ContainElement(matcher))
	}).WithContext(ctx).WithTimeout(2 * scanTimeout).WithPolling(2 * time.Second).Should(Succeed())
}
