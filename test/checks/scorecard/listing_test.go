// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// readListingCommands returns the commands in the bundle's description, with the release's address replaced by that of a local build.
func readListingCommands(t *testing.T) []string {
	t.Helper()
	csv := readBundle(t).CSV
	release := "https://github.com/candor-dev/candor/releases/download/v" + csv.Spec.Version.String()
	var commands []string
	for _, block := range regexp.MustCompile("(?ms)^```\n(.*?)^```$").FindAllStringSubmatch(csv.Spec.Description, -1) {
		for line := range strings.Lines(joinContinuedLines(block[1])) {
			commands = append(commands, strings.ReplaceAll(strings.TrimSpace(line), release, "dist/release-files"))
		}
	}
	return commands
}

func joinContinuedLines(script string) string {
	return regexp.MustCompile(`\\\n +`).ReplaceAllString(script, "")
}

// The end-to-end tests run the guide, so the listing must have the same commands.
func TestTheListingHasTheStepsOfTheGuide(t *testing.T) {
	g := NewWithT(t)
	page, err := os.ReadFile(root + "/docs/operations/olm.md")
	g.Expect(err).NotTo(HaveOccurred())
	nextPage, err := os.ReadFile(root + "/docs/get-started/setup.md")
	g.Expect(err).NotTo(HaveOccurred())
	guide := joinContinuedLines(string(page) + string(nextPage))
	fromGuide := func(start string) string {
		command := regexp.MustCompile("(?m)^" + start + ".*").FindString(guide)
		g.Expect(command).NotTo(BeEmpty(), start)
		return command
	}
	admission := fromGuide("kubectl apply .*admission.yaml")
	g.Expect(readListingCommands(t)).To(HaveExactElements(
		fromGuide("helm install trivy-operator"),
		admission,
		strings.Replace(admission, "candor-system", "operators", 1),
		"kubectl apply -f dist/release-files/setup.yaml",
		fromGuide("kubectl candor check"),
		"kubectl candor top -A",
	))
}

func TestTheListingLinksToThePluginAndWarnsUsersOfTekton(t *testing.T) {
	g, csv := NewWithT(t), readBundle(t).CSV
	g.Expect(csv.Spec.Description).To(ContainSubstring("/releases/tag/v%s)", csv.Spec.Version))
	g.Expect(csv.Spec.Description).To(ContainSubstring("pipelines.tekton.dev"))
	g.Expect(csv.Spec.Description).NotTo(MatchRegexp("(?m)^ +```"), "OperatorHub.io restarts the numbers of a list after a code block")
}
