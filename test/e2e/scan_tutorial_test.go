// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/docs"
	"github.com/candor-dev/candor/test/support/gitea"
	"github.com/candor-dev/candor/test/support/needs"
)

// installChart takes the tutorial's step 3 with the image under test.
func (r *guideReader) installChart(ctx context.Context) {
	GinkgoHelper()
	r.preamble += fmt.Sprintf("helm() { %q \"$@\"; }\n", run(ctx, "make", "-s", "tool-helm"))
	cleanup(func(ctx SpecContext) {
		// The manager needs its permissions to release the lease, so stop it first.
		kubectl(ctx, "-n", system, "delete", deployment, "--cascade=foreground", "--ignore-not-found")
		r.run(ctx, strings.Join(documentedScripts("uninstall", "Uninstall with Helm"), ""))
	})

	skipped := []string{"make kind-load", "go install", "export PATH"}
	script := withoutCommands(readScripts("get-started/findings", "3. Install Candor")[0], skipped)
	separator := strings.LastIndex(image, ":")
	r.run(ctx, fmt.Sprintf("%s --set image.repository=%s,image.tag=%s", strings.TrimSpace(script), image[:separator], image[separator+1:]))
}

var _ = Describe("The tutorial", func() {
	AfterEach(dumpOnFailure)

	DescribeTable("leads from a vulnerable image to a merged fix, and shows what the commands print", func(ctx SpecContext, deployer, variable string) {
		needs.Variables(GinkgoTB(), "E2E_FLEET_IMG", "E2E_EXPOSE", variable)
		installPlugin(ctx)
		fakeImage := os.Getenv("E2E_FLEET_IMG")
		publishAdvisories(ctx, opensslAdvisory, curlAdvisory)
		name, _, _ := strings.Cut(pushImage(ctx, "nginx:1.25.1", "openssl=3.5.3-r0", "curl=8.14.1-r0"), ":1.25.1@")
		pushImage(ctx, "nginx:1.25.5", "openssl=3.5.4-r0", "curl=8.15.0-r0")
		server := gitea.Start(GinkgoTB(), "127.0.0.1:0")
		local := strings.TrimPrefix(server.URL, "http://")
		gitHost, path := "http://"+exposeToPods(local), "/"+gitea.Owner+"/deploy"
		repository := server.CreateRepository(GinkgoTB(), "deploy", map[string]string{"README.md": "# Deploy\n"})
		slack := serveFleet(ctx, newNamespace(ctx), fakeImage)
		runVariable(ctx, variable)

		reader := newGuideReader(system)
		reader.installChart(ctx)
		reader.prepareSetup(ctx, "CVE-2098-9999")
		reader.write("token.txt", server.Token)
		cleanup(func(ctx SpecContext) {
			kubectl(ctx, "delete", "namespace", "team-a", "--ignore-not-found", "--timeout=3m")
		})

		page := tutorial{
			directory: reader.directory,
			toCluster: strings.NewReplacer(
				"git clone https://github.com/YOU/deploy", "git clone http://"+gitea.Owner+":"+server.Token+"@"+local+path,
				"git -C deploy commit", "git -C deploy -c user.name=You -c user.email=you@example.com commit",
				"https://github.com/YOU/deploy", gitHost+path,
				"--image=nginx", "--image="+name, "kind delete cluster", ""),
			toPage: strings.NewReplacer(name, "nginx", server.URL+path+"/pulls/", "https://github.com/YOU/deploy/pull/"),
		}

		page.follow(ctx, "4. Create a policy")
		page.follow(ctx, "5. Deploy an old image from Git")
		page.follow(ctx, "With "+deployer)
		if deployer == argoCD {
			cleanup(func(ctx SpecContext) {
				kubectl(ctx, "-n", "argocd", "delete", "applications.argoproj.io,appprojects,secrets", "deploy")
			})
		}
		page.follow(ctx, "6. Look at the Findings")
		reader.followSetup(ctx, stepsOfTutorial, deployedImage{namespace: "team-a", betterTag: "1.25.5", git: server, gitHost: gitHost}, slack)
		page.follow(ctx, "7.5. Look at the ImageUpdate")
		Expect(repository.PullRequests()).To(HaveLen(1))
		Expect(regexp.MustCompile(`(?m)^[-+] .*`).FindAllString(repository.Diff(1), -1)).To(HaveLen(2), "the changed lines")
		repository.Merge(1)
		if deployer == argoCD { // its next poll can be three minutes away
			kubectl(ctx, "-n", "argocd", "annotate", "applications.argoproj.io/deploy", "argocd.argoproj.io/refresh=normal", "--overwrite")
		}
		page.follow(ctx, "8. Merge the pull request and see the fixed CVEs")
		kubectl(ctx, "-n", "team-a", "wait", "finding/web-nginx-trivy-fa8dd5a24c3a", "--for=jsonpath={.status.verificationOutcome}=Resolved")
		page.follow(ctx, "9. Clean up")
	},
		Entry("with Flux", Label("guide"), "Flux", "E2E_FLUX"),
		Entry("with Argo CD", Label("trivy"), argoCD, "E2E_ARGOCD"),
	)
})

const argoCD = "Argo CD"

// tutorial runs the code blocks of the tutorial. The replacers translate between the page's hosts and those of the test.
type tutorial struct {
	directory         string
	toCluster, toPage *strings.Replacer
}

// follow runs the commands under a heading. It waits until each console block prints the page's output.
// An ellipsis in the first line of the output stands for any text.
func (t tutorial) follow(ctx context.Context, heading string) {
	GinkgoHelper()
	By(heading)
	blocks, err := docs.ReadBlocks("../../docs/get-started/findings.md")
	Expect(err).NotTo(HaveOccurred())
	Expect(blocks).To(ContainElement(HaveField("Heading", heading), &blocks))
	for _, block := range blocks {
		script := "cd " + t.directory + "\n" + t.toCluster.Replace(block.Script())
		switch block.Language {
		case "shell":
			run(ctx, "bash", "-euc", script)
		case "console":
			_, output, _ := strings.Cut(block.Text, "\n")
			matchOutput := Equal(t.normalize(output))
			if end, isShortened := strings.CutPrefix(output, "…\n"); isShortened {
				matchOutput = HaveSuffix(t.normalize(end))
			}
			Eventually(func() (string, error) {
				printed, err := exec.CommandContext(ctx, "bash", "-euc", script).Output()
				return t.normalize(string(printed)), err
			}).WithContext(ctx).WithTimeout(scanTimeout).WithPolling(5 * time.Second).Should(matchOutput)
		}
	}
}

// variableText matches the ages and times in a table, and the hash in an ImageUpdate's name, which depends on the registry.
var variableText = regexp.MustCompile(`(?m) (\d+[sm])+$|^(\d+[sm])+ ago|-[0-9a-f]{8}\b|\d{4}-[\d-]+T[\d:]+Z`)

// normalize removes the variable text and the alignment of columns from output.
func (t tutorial) normalize(output string) string {
	return strings.Join(strings.Fields(variableText.ReplaceAllString(t.toPage.Replace(output), "")), " ")
}
