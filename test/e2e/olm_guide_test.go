// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/gitea"
	"github.com/candor-dev/candor/test/needs"
)

// The test's servers have private addresses, and the shorter window only saves time.
const guideSubscription = `apiVersion: operators.coreos.com/v1alpha1
kind: Subscription
metadata: {name: candor, namespace: operators}
spec:
  name: candor
  channel: candidate
  source: candor-e2e
  sourceNamespace: olm
  config:
    env:
    - {name: CANDOR_REGISTRY_ALLOW_CIDRS, value: "` + privateNetworks + `"}
    - {name: CANDOR_NOTIFICATION_ALLOW_CIDRS, value: "` + privateNetworks + `"}
    - {name: CANDOR_NOTIFICATION_WINDOW, value: 1s}
`

var _ = Describe("The guide for OLM", Label("guide"), func() {
	const operators, policy = "operators", "clustersignalpolicy/platform"

	JustAfterEach(func(ctx SpecContext) {
		if CurrentSpecReport().Failed() {
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "pods,jobs,vulnerabilityreports,findings,clusterserviceversions"))
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "imageupdates,clustersignalpolicies", "-o", "yaml"))
			GinkgoWriter.Println(kubectl(ctx, "-n", operators, "logs", deployment, "--tail=50"))
		}
	})

	It("leads from a Subscription in a shared namespace to a passing check, a Slack message and a pull request", func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_CATALOG", "E2E_FLEET_IMG", "E2E_PUSH", "E2E_EXPOSE", "E2E_FLUX")
		installPlugin(ctx)
		By("deploying a vulnerable image with Flux")
		publishAdvisories(ctx, opensslAdvisory, curlAdvisory)
		vulnerable := pushImage(ctx, "guide:1.0.0", "openssl=3.5.3-r0", "curl=8.14.1-r0")
		pushImage(ctx, "guide:1.0.1", "openssl=3.5.4-r0", "curl=8.15.0-r0")
		server := gitea.Start(GinkgoTB(), "127.0.0.1:0")
		gitHost := "http://" + exposeToPods(strings.TrimPrefix(server.URL, "http://"))
		team := newNamespace(ctx)
		repository := server.CreateRepository(GinkgoTB(), "deploy", map[string]string{
			basePath:                        fmt.Sprintf(webManifest, vulnerable),
			"base/kustomization.yaml":       "resources: [web.yaml]\n",
			"production/kustomization.yaml": fmt.Sprintf(productionOverlay, team),
		})
		deployWithFlux(ctx, newNamespace(ctx), gitHost, server.Token, "production")
		slack := serveFleet(ctx, newNamespace(ctx), os.Getenv("E2E_FLEET_IMG"))

		By("subscribing")
		version := bundleVersion("bundle")
		createBundle(ctx, version, "")
		run(ctx, "make", "-s", "release-files", "IMG="+image)
		serveCatalog(ctx, version)
		inOperators := strings.NewReplacer(system, operators)
		cleanup(func(ctx SpecContext) {
			runShell(ctx, inOperators.Replace(documentedScripts("uninstall", "Uninstall with OLM")[0]))
			runShell(ctx, inOperators.Replace(withoutCommands(documentedScripts("uninstall", "Uninstall with OLM")[1], []string{"delete namespace"})))
			kubectl(ctx, "-n", operators, "delete", "--ignore-not-found", "secret/candor-git", "secret/candor-sinks", "configmap/candor-exploit-data")
			kubectl(ctx, "-n", "olm", "delete", "catalogsource", "candor-e2e")
			Expect(kubectl(ctx, "-n", operators, "get", "clusterserviceversions", "-o", "name")).To(BeEmpty())
		})
		createExploitData(ctx, operators, "CVE-2098-1001")
		runWithInput(ctx, guideSubscription, kubectlName(), "apply", "-f", "-")
		Eventually(kubectl).WithContext(ctx).WithTimeout(5*time.Minute).WithArguments("-n", operators, "get", "clusterserviceversion",
			"candor.v"+version, "--ignore-not-found", "-o", "jsonpath={.status.phase}").Should(Equal("Succeeded"))
		expectAccessToOwnSecrets(ctx, operators)

		By("following the guide outside the checkout")
		blocks := documentedScripts("olm", "Get a message and a pull request")
		Expect(blocks).To(HaveLen(2), "the commands before and after the edit")
		script := strings.Join(blocks, "")
		Expect(shellCommand.FindAllString(script, -1)).To(HaveLen(5))
		Expect(script).NotTo(MatchRegexp(`&&|;|\|`), "each line is one command")
		directory := GinkgoT().TempDir()
		for file, content := range map[string]string{"token.txt": server.Token, "url.txt": "http://" + slack.host() + ":8080/notifications"} {
			Expect(os.WriteFile(filepath.Join(directory, file), []byte(content+"\n"), 0o600)).To(Succeed())
		}
		inDirectory := "cd " + directory + "\n"
		runShell(ctx, inDirectory+strings.Replace(withLocalReleaseFiles(blocks[0]), " /", " file:///", 1))
		editSetup(filepath.Join(directory, "setup.yaml"), gitHost, "# sinks:", "sinks:", "# fixes:", "fixes:",
			"[github.com/YOU/deploy]", "["+gitHost+"/"+gitea.Owner+"/deploy], provider: gitea")
		output := run(ctx, "bash", "-euc", inDirectory+withLocalReleaseFiles(inOperators.Replace(blocks[1])))
		AddReportEntry("output", output)
		for _, part := range []string{"Manager", "Admission policy", "Exploit data", "Sinks", "Git"} {
			Expect(output).To(MatchRegexp(`(?m)^%s +ok `, part))
		}

		update := waitForUpdate(ctx, team, HaveField("Status.State", candorv1alpha1.UpdatePullRequestOpen))
		Expect(repository.PullRequests()).To(HaveExactElements(HaveField("Title", "Update guide to 1.0.1 in "+basePath)))
		Expect(repository.PullRequests()[0].Body).To(ContainSubstring("**exploited**"))
		// The test cluster has containers that Trivy cannot scan, so the summary waits until no more reports arrive.
		Eventually(func() string { return string(slack.get(ctx, "notifications")) }).WithTimeout(2 * scanTimeout).WithPolling(2 * time.Second).Should(
			And(ContainSubstring("1.0.1 removes 2 vulnerabilities"), ContainSubstring(update.Name)))
		Eventually(installationProblem).WithContext(ctx).WithArguments(operators, policy).WithPolling(2 * time.Second).Should(BeEmpty())

		By("creating a Pipeline, whose controller is disabled")
		kubectl(ctx, "-n", team, "apply", "-f", "config/samples/fleetmanagement_v1alpha1_pipeline.yaml")
		Eventually(kubectl).WithContext(ctx).WithArguments("-n", team, "get", "fmp", "-o", "jsonpath={.items[*].status.conditions[*].reason}").
			Should(Equal("ControllerDisabled"))

		By("applying the file of another version")
		run(ctx, "make", "-s", "release-files", "VERSION=0.0.1")
		kubectl(ctx, "-n", operators, "apply", "-f", "dist/release-files/admission.yaml")
		// The kubelet updates mounted ConfigMaps immediately when the pod changes.
		kubectl(ctx, "-n", operators, "annotate", "pods", "-l", "control-plane=controller-manager", "refreshed=true")
		Eventually(installationProblem).WithContext(ctx).WithArguments(operators, policy).WithTimeout(4 * time.Minute).WithPolling(2 * time.Second).Should(
			And(HavePrefix("VersionMismatch: "), ContainSubstring("admission.yaml from 0.0.1")))
	})
})
