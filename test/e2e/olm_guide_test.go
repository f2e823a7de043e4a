// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/gitea"
	"github.com/candor-dev/candor/test/support/needs"
)

// guideReader follows the manual in a directory that stands in for the clone, so that its files stay out of the checkout.
type guideReader struct {
	directory, namespace string
	// preamble runs before each code block, because each block has a shell of its own.
	preamble string
}

// The images are pushed from where the registry can be reached.
const guideMake = `make() { bash -euc "$E2E_NEAR_REGISTRY" bash make --no-print-directory -C %q "$@"; }` + "\n"

func newGuideReader(namespace string) *guideReader {
	GinkgoHelper()
	root, err := filepath.Abs("../..")
	Expect(err).NotTo(HaveOccurred())
	directory := GinkgoT().TempDir()
	for _, name := range []string{"bin", "charts", "dist"} {
		Expect(os.Symlink(filepath.Join(root, name), filepath.Join(directory, name))).To(Succeed())
	}
	return &guideReader{directory: directory, namespace: namespace, preamble: fmt.Sprintf("cd %q\n"+guideMake, directory, root)}
}

// run runs a code block with the reader's registry and namespace, and returns its output.
func (r *guideReader) run(ctx context.Context, script string) string {
	GinkgoHelper()
	script = strings.NewReplacer("registry.example.com/you", os.Getenv("E2E_REGISTRY"), system, r.namespace).Replace(script)
	By(script)
	output := run(ctx, "bash", "-euc", r.preamble+script)
	for line := range strings.Lines(script) {
		if strings.HasPrefix(line, "export ") {
			r.preamble += line
		}
	}
	return output
}

func (r *guideReader) write(file, content string) {
	GinkgoHelper()
	Expect(os.WriteFile(filepath.Join(r.directory, file), []byte(content+"\n"), 0o600)).To(Succeed())
}

// build takes step 1. It keeps the plugin out of the user's GOPATH; docs_test.go runs the command that installs it.
func (r *guideReader) build(ctx context.Context) {
	GinkgoHelper()
	installPlugin(ctx)
	for _, script := range documentedScripts("olm", "1. Build and push the images") {
		r.run(ctx, withoutCommands(script, []string{"go install"}))
	}
}

// install takes step 2. The cluster already has the scanner of step 3.
func (r *guideReader) install(ctx context.Context) {
	GinkgoHelper()
	cleanup(func(ctx SpecContext) { r.uninstall(ctx) })
	r.run(ctx, documentedScripts("olm", installStep)[0])
	r.run(ctx, documentedScripts("olm", "Troubleshooting")[0])
	expectAccessToOwnSecrets(ctx, r.namespace)
}

func (r *guideReader) uninstall(ctx context.Context) {
	GinkgoHelper()
	blocks := documentedScripts("uninstall", "Uninstall with OLM")
	r.run(ctx, blocks[0])
	Expect(kubectl(ctx, "-n", r.namespace, "get", "clusterserviceversions", "-o", "name")).To(BeEmpty())
	if r.namespace == system {
		r.run(ctx, blocks[1])
		return
	}
	r.run(ctx, withoutCommands(blocks[1], []string{"delete namespace"}))
	kubectl(ctx, "-n", r.namespace, "delete", "--ignore-not-found", "catalogsource/candor", "secret/candor-git", "secret/candor-sinks",
		"configmap/candor-exploit-data", "configmap/candor-settings")
}

func expectPassedParts(output string, parts ...string) {
	GinkgoHelper()
	AddReportEntry("output", output)
	for _, part := range parts {
		Expect(output).To(MatchRegexp(`(?m)^%s +ok `, part))
	}
}

var _ = Describe("The guide for OLM", Label("guide"), func() {
	const policy = "clustersignalpolicy/platform"
	var reader *guideReader

	BeforeEach(func() {
		needs.Variables(GinkgoTB(), "E2E_REGISTRY", "E2E_NEAR_REGISTRY", "E2E_FLEET_IMG", "E2E_PUSH", "E2E_EXPOSE", "E2E_FLUX")
	})

	JustAfterEach(func(ctx SpecContext) {
		if CurrentSpecReport().Failed() && reader != nil {
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "pods,jobs,vulnerabilityreports,clusterserviceversions"))
			GinkgoWriter.Println(kubectl(ctx, "get", "--all-namespaces", "imageupdates,clustersignalpolicies", "-o", "yaml"))
			GinkgoWriter.Println(kubectl(ctx, "-n", reader.namespace, "logs", deployment, "--tail=50"))
		}
	})

	// followToPullRequest deploys a vulnerable image, and follows the guide from step 2. It returns the image's namespace.
	followToPullRequest := func(ctx context.Context) string {
		GinkgoHelper()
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

		reader.install(ctx)
		reader.prepareSetup(ctx, "CVE-2098-1001")
		reader.followSetup(ctx, stepsOfSetup, deployedImage{namespace: team, betterTag: "1.0.1", git: server, gitHost: gitHost}, slack)
		Eventually(kubectl).WithContext(ctx).WithTimeout(scanTimeout).WithArguments("-n", team, "get", "findings", "-o",
			"jsonpath={.items[*].status.deadlines}").ShouldNot(BeEmpty(), "setup.yaml sets deadlines")

		update := waitForUpdate(ctx, team, HaveField("Status.State", candorv1alpha1.UpdatePullRequestOpen))
		Expect(repository.PullRequests()).To(HaveExactElements(HaveField("Title", "Update guide to 1.0.1 in "+basePath)))
		Expect(repository.PullRequests()[0].Body).To(ContainSubstring("**exploited**"))
		// Chat has announced the update before it had a pull request. The link follows only because the exploit is new.
		Eventually(func() string { return string(slack.get(ctx, "notifications")) }).WithTimeout(scanTimeout).WithPolling(2 * time.Second).Should(
			ContainSubstring(update.Status.PullRequest.URL))
		Eventually(installationProblem).WithContext(ctx).WithArguments(reader.namespace, policy).WithPolling(2 * time.Second).Should(BeEmpty())
		return team
	}

	It("leads from a clone to a passing check, a Slack message and a pull request, and through an upgrade and back", func(ctx SpecContext) {
		reader = newGuideReader(system)
		reader.build(ctx)
		team := followToPullRequest(ctx)

		By("raising the memory limit")
		reader.run(ctx, documentedScripts("manager-pod", "1. Make the change")[0])
		memoryLimit := func(ctx context.Context) string {
			return kubectl(ctx, "-n", system, "get", deployment, "-o", "jsonpath={.spec.template.spec.containers[0].resources.limits.memory}")
		}
		Eventually(memoryLimit).WithContext(ctx).Should(Equal("1Gi"))
		waitUntilAvailable(ctx)

		By("upgrading without the new admission.yaml, which has not changed")
		const next = "99.0.0"
		reader.run(ctx, "cp "+olmFile+" previous.yaml")
		upgrade := documentedScripts("upgrade", "With OLM")[0]
		reader.run(ctx, strings.Replace(withoutCommands(upgrade, []string{"admission.yaml"}), "olm-images", "olm-images VERSION="+next, 1))
		waitForCSV(ctx, next)
		waitUntilAvailable(ctx)
		expectPassedParts(reader.run(ctx, "kubectl candor check --wait=2m"), "Admission policy")

		By("replacing an admission.yaml that has changed")
		kubectl(ctx, "-n", system, "patch", "configmap/candor-admission-version", "--patch", `data: {admission.yaml: 0.4.0}`)
		kubectl(ctx, "-n", system, "annotate", "pods", "-l", "control-plane=controller-manager", "--overwrite", "refreshed=earlier-file")
		problem := func(ctx context.Context) string { return installationProblem(ctx, system, policy) }
		Eventually(problem).WithContext(ctx).WithTimeout(4 * time.Minute).WithPolling(2 * time.Second).Should(
			And(HavePrefix("VersionMismatch: "), ContainSubstring("admission.yaml from 0.4.0"), ContainSubstring("from dist/release-files")))
		reader.run(ctx, withoutCommands(upgrade, []string{"olm-images"}))
		kubectl(ctx, "-n", system, "annotate", "pods", "-l", "control-plane=controller-manager", "--overwrite", "refreshed=release-files")
		Eventually(problem).WithContext(ctx).WithTimeout(4 * time.Minute).WithPolling(2 * time.Second).Should(BeEmpty())
		Expect(memoryLimit(ctx)).To(Equal("1Gi"))

		By("going back to the previous version")
		listUIDs := []string{"-n", team, "get", "findings", "-l", "candor.dev/state=open", "-o", "jsonpath={.items[*].metadata.uid}"}
		uids := strings.Fields(kubectl(ctx, listUIDs...))
		Expect(uids).NotTo(BeEmpty())
		reader.run(ctx, "cp previous.yaml "+olmFile)
		reader.run(ctx, documentedScripts("downgrade", "Go back with OLM")[0])
		reader.run(ctx, documentedScripts("olm", installStep)[0])
		Expect(kubectl(ctx, "-n", system, "get", "clusterserviceversions", "-o", "name")).To(And(ContainSubstring("candor.v"), Not(ContainSubstring(next))))
		waitUntilAvailable(ctx)
		Expect(strings.Fields(kubectl(ctx, listUIDs...))).To(ContainElements(uids))

		By("creating a Pipeline, whose controller is disabled") // last, because it makes the check fail
		kubectl(ctx, "-n", team, "apply", "-f", "config/samples/fleetmanagement_v1alpha1_pipeline.yaml")
		Eventually(kubectl).WithContext(ctx).WithArguments("-n", team, "get", "fmp", "-o", "jsonpath={.items[*].status.conditions[*].reason}").
			WithTimeout(4 * time.Minute).Should(Equal("ControllerDisabled")) // OLM has deleted the previous manager's permission to release its lease
	})

	It("also works in a namespace that already has an OperatorGroup", func(ctx SpecContext) {
		reader = newGuideReader("operators")
		reader.build(ctx)
		reader.write(olmFile, strings.ReplaceAll(readWithoutKinds(olmFile, "Namespace", "OperatorGroup"), system, reader.namespace))
		followToPullRequest(ctx)
	})
})
