// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/docs"
	"github.com/candor-dev/candor/test/support/gitea"
	"github.com/candor-dev/candor/test/support/needs"
)

var _ = Describe("The guide's job that merges fixes", Label("trivy", "scan"), func() {
	JustAfterEach(func(ctx SpecContext) {
		if CurrentSpecReport().Failed() {
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "pods,jobs,vulnerabilityreports,findings", "-o", "wide"))
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "imageupdates", "-o", "yaml"))
		}
	})
	AfterEach(dumpOnFailure)

	It("resolves an exploit although branches must be up to date, and merges nothing after a revert", func(ctx SpecContext) {
		const manifestPath, check = "app/web.yaml", "ci"
		needs.Variables(GinkgoTB(), "E2E_PUSH", "E2E_EXPOSE", "E2E_FLUX")
		needs.Program(GinkgoTB(), "jq")
		needs.Program(GinkgoTB(), "curl")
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

		By("deploying the exploited image from a protected branch")
		original := fmt.Sprintf(webManifest, vulnerable)
		repository := server.CreateRepository(GinkgoTB(), "deploy", map[string]string{
			manifestPath:             original,
			"app/kustomization.yaml": "namespace: " + namespace + "\nresources: [web.yaml]\n",
		})
		repository.RequireUpToDate(check)
		job := newMergeJob(server.URL+"/"+gitea.Owner+"/deploy", repository.AddWriter("job").Token)
		deployWithFlux(ctx, namespace, gitHost, server.Token, "app")
		notifyFlux := func(reason string) {
			kubectl(ctx, "-n", namespace, "annotate", "--overwrite", "gitrepository/deploy", "reconcile.fluxcd.io/requestedAt="+reason)
		}

		By("moving the base branch after the pull request has passed its check")
		waitForRow(ctx, namespace, And(HaveField("State", "ReadyToMerge"), HaveField("Version", "1.0.2"), HaveField("Removed.Exploited", 1)))
		first := getOpenPullRequest(repository)
		repository.SetCheck(first.Head.Ref, check, "success")
		repository.Commit("main", map[string]string{"NOTES.md": "Another team's change\n"})
		repository.WaitUntilBehind(first.Number)

		By("running the job, which has Gitea update the branch")
		Eventually(job.run).WithContext(ctx).WithTimeout(scanTimeout).WithPolling(2 * time.Second).Should(
			ContainSubstring("Requested an update of the branch of " + first.URL))
		Expect(repository.File("main", manifestPath)).To(Equal(original))
		repository.SetCheck(first.Head.Ref, check, "success")
		repository.WaitUntilMergeable(first.Number)
		updated := getOpenPullRequest(repository)
		Expect(updated.Number).To(Equal(first.Number))
		Expect(updated.Head.SHA).NotTo(Equal(first.Head.SHA))

		By("running the job after Candor has judged the new commit")
		Eventually(job.run).WithContext(ctx).WithTimeout(scanTimeout).WithPolling(2 * time.Second).Should(
			ContainSubstring("Merged " + first.URL + " at " + updated.Head.SHA))
		waitForUpdate(ctx, namespace, HaveField("Status.PullRequest.State", candorv1alpha1.PullRequestMerged))
		notifyFlux("merged")
		Eventually(findingGetter(namespace, "web")).WithContext(ctx).WithTimeout(scanTimeout).Should(haveOutcome(candorv1alpha1.OutcomeResolved))

		By("reverting the merge")
		repository.Commit("main", map[string]string{manifestPath: original})
		notifyFlux("reverted")
		Eventually(repository.PullRequests).WithContext(ctx).WithTimeout(2 * scanTimeout).WithPolling(2 * time.Second).Should(
			ContainElement(And(HaveField("State", "open"), HaveField("Title", ContainSubstring("1.0.1")))))
		next := getOpenPullRequest(repository)

		By("running the job, although the next version's pull request has passed its check")
		repository.SetCheck(next.Head.Ref, check, "success")
		waitForRow(ctx, namespace, And(HaveField("State", "NeedsPerson"), HaveField("PullRequest", next.URL)))
		for range 3 {
			waitForGitCheck(ctx, namespace)
			Expect(job.run(ctx)).To(ContainSubstring("Skipped " + next.URL + ": it is not ready (EarlierDecline)."))
		}
		Expect(repository.File("main", manifestPath)).To(Equal(original))
	})
})

// mergeJob runs the command under "Merge fixes overnight".
type mergeJob struct{ command, token string }

func newMergeJob(repositoryURL, token string) mergeJob {
	GinkgoHelper()
	const exampleURL = "https://git.example.com/shop/deploy"
	blocks, err := docs.ReadBlocks("../../docs/guides/findings/new-exploit.md")
	Expect(err).NotTo(HaveOccurred())

	var block docs.Block
	Expect(blocks).To(ContainElement(HaveField("Text", ContainSubstring(exampleURL)), &block))
	return mergeJob{command: strings.Replace(block.Text, exampleURL, repositoryURL, 1), token: token}
}

// run returns the output also if the command fails, as it does while Candor has not judged a new commit.
func (j mergeJob) run(ctx context.Context) string {
	command := exec.CommandContext(ctx, "bash", "-c", j.command)
	command.Dir = "../../config/samples"
	command.Env = append(os.Environ(), "GIT_TOKEN="+j.token)
	output, err := command.CombinedOutput()
	GinkgoWriter.Printf("%s(error: %v)\n", output, err)
	return string(output)
}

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
