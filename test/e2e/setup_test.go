// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/gitea"
)

// installPlugin makes "kubectl candor" available until the spec ends.
func installPlugin(ctx context.Context) {
	GinkgoHelper()
	directory := GinkgoT().TempDir()
	run(ctx, "go", "build", "-o", filepath.Join(directory, "kubectl-candor"), "./cmd/kubectl-candor")
	GinkgoT().Setenv("PATH", directory+string(os.PathListSeparator)+os.Getenv("PATH"))
}

// createExploitData creates the files that prepareSetup refers to. They list one CVE.
func createExploitData(ctx context.Context, namespace, id, dateAdded string) {
	GinkgoHelper()
	today := time.Now().UTC().Format(time.RFC3339)
	kubectl(ctx, "-n", namespace, "create", "configmap", "candor-exploit-data",
		`--from-literal=kev.json={"dateReleased": "`+today+`", "vulnerabilities": [{"cveID": "`+id+`", "dateAdded": "`+dateAdded+`"}]}`,
		"--from-literal=epss.csv=#model_version:v1,score_date:"+today+"\ncve,epss,percentile\n"+id+",0.9,0.99\n")
}

// prepareSetup gives the reader a setup.yaml with local catalogs, and lets the manager reach the test's servers. The test's images state no
// build date, so the file has no minimum age.
// Trivy scans only the images in the test's registry, so Candor contacts no other.
func (r *guideReader) prepareSetup(ctx context.Context, exploitedID string) {
	GinkgoHelper()
	Expect(os.CopyFS(filepath.Join(r.directory, "config", "samples"), os.DirFS("../../config/samples"))).To(Succeed())
	r.edit("config/samples/setup.yaml",
		"minimumAgeHours: 72", "minimumAgeHours: 0",
		"url: https://www.cisa.gov/sites/default/files/feeds/known_exploited_vulnerabilities.json", "file: kev.json",
		"url: https://epss.empiricalsecurity.com/epss_scores-current.csv.gz", "file: epss.csv")
	createExploitData(ctx, r.namespace, exploitedID, time.Now().UTC().Format(time.DateOnly))

	// The shorter window only saves time.
	changeSettings(ctx, r.namespace, "CANDOR_REGISTRY_ALLOW_CIDRS: "+privateNetworks, "CANDOR_NOTIFICATION_ALLOW_CIDRS: "+privateNetworks,
		"CANDOR_NOTIFICATION_WINDOW: 1s")
}

// edit replaces text in one of the reader's files. edits holds pairs of old and new text.
func (r *guideReader) edit(file string, edits ...string) {
	GinkgoHelper()
	content, err := os.ReadFile(filepath.Join(r.directory, file))
	Expect(err).NotTo(HaveOccurred())
	for i := 0; i < len(edits); i += 2 {
		Expect(string(content)).To(ContainSubstring(edits[i]))
	}
	r.write(file, strings.NewReplacer(edits...).Replace(string(content)))
}

// deployedImage is a vulnerable image that a cluster deploys from the repository "deploy".
type deployedImage struct {
	// betterTag removes two vulnerabilities.
	namespace, betterTag string
	git                  *gitea.Server
	// gitHost is the server's URL for pods.
	gitHost string
}

// setupSteps locates the four steps from the first policies to a pull request. Their headings on the page start with prefix.
type setupSteps struct{ page, prefix string }

var (
	stepsOfSetup    = setupSteps{page: "get-started/setup"}
	stepsOfTutorial = setupSteps{page: "get-started/findings", prefix: "7."}
)

// followSetup takes the four steps with the commands of the given page.
func (r *guideReader) followSetup(ctx context.Context, steps setupSteps, app deployedImage, slack fakeFleet) {
	GinkgoHelper()
	step := func(heading string, count int) []string {
		GinkgoHelper()
		blocks := readScripts(steps.page, steps.prefix+heading)
		Expect(blocks).To(HaveLen(count), heading)
		return blocks
	}
	waitForOutput := func(script string, matcher OmegaMatcher) {
		GinkgoHelper()
		Eventually(r.run).WithContext(ctx).WithArguments(script).WithTimeout(scanTimeout).WithPolling(5 * time.Second).Should(matcher)
		AddReportEntry("output", r.run(ctx, script))
	}
	writes := app.git.Writes()

	blocks := step("1. Find better images", 3)
	r.run(ctx, blocks[0])
	expectPassedParts(r.run(ctx, blocks[1]), "Manager", "Admission policy", "Exploit data", "Image updates")
	waitForOutput(blocks[2], MatchRegexp(`→ %s +2 .*NeedsPerson`, app.betterTag))
	Expect(kubectl(ctx, "-n", r.namespace, "get", "secrets", "-o", "name")).NotTo(MatchRegexp(`candor-(git|registry|sinks)`))

	blocks = step("2. Get a message", 1)
	r.write("url.txt", "http://"+slack.host()+":8080/notifications")
	r.edit("setup.yaml", "# sinks:", "sinks:")
	expectPassedParts(r.run(ctx, blocks[0]), "Sinks")
	// The test cluster has containers that Trivy cannot scan, so the summary waits until no more reports arrive.
	Eventually(func() string { return string(slack.get(ctx, "notifications")) }).WithTimeout(2 * scanTimeout).WithPolling(2 * time.Second).Should(
		And(ContainSubstring(app.betterTag+" removes 2 vulnerabilities"), ContainSubstring("kubectl candor updates -n "+app.namespace)))

	blocks = step("3. Make a dry run", 2)
	r.write("token.txt", app.git.Token)
	r.edit("setup.yaml", "# mode: Audit", "mode: Audit", "mode: Suggest", "mode: PullRequest",
		"# repositories: [github.com/YOU/", "repositories: ["+app.gitHost+"/"+gitea.Owner+"/",
		"[github.com]", "["+app.gitHost+"]", "# provider: github", "provider: gitea")
	Expect(r.run(ctx, blocks[0])).To(ContainSubstring("The mode is Audit"))
	waitForOutput(blocks[1], MatchRegexp(`(?m)^\+.*image: .*:%s`, app.betterTag))
	Expect(app.git.Writes()).To(Equal(writes), "the dry run writes nothing to Git")

	blocks = step("4. Open the pull request", 2)
	r.edit("setup.yaml", "mode: Audit", "mode: Active")
	r.run(ctx, blocks[0])
	waitForOutput(blocks[1], MatchRegexp(`ReadyToMerge .*/deploy/pulls/1`))
	Expect(app.git.Writes()).To(BeNumerically(">", writes))
	expectPassedParts(r.run(ctx, "kubectl candor check --wait=2m"), "Manager", "Admission policy", "Exploit data", "Sinks", "Git")
}
