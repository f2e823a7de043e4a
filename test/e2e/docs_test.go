// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package e2e

import (
	"context"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"github.com/candor-dev/candor/test/docs"
	"github.com/candor-dev/candor/test/support/needs"
)

// docsPlan is the schema of testdata/docs.yaml. See that file for a description of each field.
type docsPlan struct {
	Prelude, Setup, Cleanup string
	ExcludedPages, Skip     []string
	Pages                   []docsPage
}

type docsPage struct {
	Files           string
	Sections        []string
	Replace, Before map[string]string
	After           string
}

var _ = Describe("The documentation", Label("docs"), Ordered, ContinueOnFailure, func() {
	var plan docsPlan
	content, err := os.ReadFile("testdata/docs.yaml")
	Expect(err).NotTo(HaveOccurred())
	Expect(yaml.UnmarshalStrict(content, &plan)).To(Succeed())
	repository := os.DirFS("../..")

	// Leave pipefail off to match a typical user's shell.
	runScript := func(ctx context.Context, script string) {
		GinkgoHelper()
		run(ctx, "bash", "-euxc", plan.Prelude+script)
	}

	BeforeAll(func(ctx SpecContext) {
		needs.Variables(GinkgoTB(), "E2E_FLEET_IMG")
		fleetImage := os.Getenv("E2E_FLEET_IMG")
		Expect(exists(ctx, "config/crd/bases")).To(BeFalse(), "the cluster already contains Candor's CRDs: delete them first")
		fleet := serveFleet(ctx, newNamespace(ctx), fleetImage)
		for _, host := range []string{"edge-42", "edge-43", "edge-44"} {
			fleet.put(ctx, "collectors", &collectorv1.Collector{
				Id: host + ".example.com", LocalAttributes: map[string]string{"collector.os": "linux", "hostname": host},
			})
		}
		fleet.put(ctx, "pipelines", &pipelinev1.Pipeline{Name: "existing", Contents: scrape})
		fleet.post(ctx, "records", []byte(`{"data": {"hosts": [{"fqdn": "edge-44.example.com", "owner": "payments", "site": "fra-1"}]}}`))
		for name, value := range map[string]string{
			"WORK": GinkgoT().TempDir(), "HELM": run(ctx, "make", "-s", "tool-helm"), "FAKE_HOST": fleet.host(), "FAKE_PATH": fleet.path(""),
			"FAKE_CA": string(fleet.ca), "FAKE_USER": fleetUser, "FAKE_PASSWORD": fleetPassword,
		} {
			GinkgoT().Setenv(name, value)
		}
		runScript(ctx, plan.Setup)
		cleanup(func(ctx SpecContext) { runScript(ctx, plan.Cleanup) })
	})

	for _, page := range plan.Pages {
		files, err := fs.Glob(repository, page.Files)
		Expect(err).NotTo(HaveOccurred())

		It("has working commands in "+page.Files, func(ctx SpecContext) {
			Expect(files).NotTo(BeEmpty())
			runScript(ctx, page.adapt(withoutCommands(readScript(page.Sections, files...), plan.Skip)))
		})
	}
})

// readScript returns the commands from the code blocks under the given headings, or from all blocks if there are no headings.
func readScript(headings []string, files ...string) string {
	GinkgoHelper()
	var script strings.Builder
	for _, file := range files {
		blocks, err := docs.ReadBlocks(filepath.Join("../..", file))
		Expect(err).NotTo(HaveOccurred())
		for _, block := range blocks {
			if len(headings) == 0 || slices.Contains(headings, block.Heading) {
				script.WriteString(block.Script())
			}
		}
	}
	return script.String()
}

// shellCommand matches a line together with its heredoc, its continuation lines, or a quoted argument that starts at the line's end.
var shellCommand = regexp.MustCompile(`.*<<'?END'?\n(?s:.*?)\nEND\n|.* '\n(?s:.*?)'\n|(.*\\\n)*.*\n`)

// withoutCommands returns a copy of the script without the commands that contain any of the given strings.
func withoutCommands(script string, texts []string) string {
	return shellCommand.ReplaceAllStringFunc(script, func(command string) string {
		if slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(command, text) }) {
			return ""
		}
		return command
	})
}

// adapt makes a script runnable by replacing placeholders and inserting the steps that the page describes only in prose.
func (p docsPage) adapt(script string) string {
	GinkgoHelper()
	for _, text := range slices.Sorted(maps.Keys(p.Before)) {
		Expect(script).To(ContainSubstring(text))
		preceding, _, _ := strings.Cut(script, text)
		line := strings.LastIndexByte(preceding, '\n') + 1
		script = script[:line] + p.Before[text] + "\n" + script[line:]
	}
	for _, text := range slices.Sorted(maps.Keys(p.Replace)) {
		Expect(script).To(ContainSubstring(text))
		script = strings.ReplaceAll(script, text, p.Replace[text])
	}
	return script + p.After
}

// documentedScripts returns one script for each code block under the given heading in docs/operations/<page>.md.
func documentedScripts(page, heading string) []string {
	GinkgoHelper()
	return readScripts("operations/"+page, heading)
}

// readScripts is like documentedScripts for docs/<page>.md.
func readScripts(page, heading string) []string {
	GinkgoHelper()
	blocks, err := docs.ReadBlocks("../../docs/" + page + ".md")
	Expect(err).NotTo(HaveOccurred())
	var scripts []string
	for _, block := range blocks {
		if block.Heading == heading {
			scripts = append(scripts, block.Script())
		}
	}
	Expect(scripts).NotTo(BeEmpty(), "%s has no commands under %q", page, heading)
	return scripts
}

// changeSettings follows settings.md to change the manager's settings. Each setting is a line of YAML.
func changeSettings(ctx context.Context, namespace string, settings ...string) {
	GinkgoHelper()
	const example = `CANDOR_NOTIFICATION_ALLOW_CIDRS: "10.20.0.0/16"`
	script := documentedScripts("settings", "2. Set the key, and restart the manager")[0]
	Expect(script).To(ContainSubstring(example))
	runShell(ctx, strings.NewReplacer(example, strings.Join(settings, "\n  "), system, namespace).Replace(script))
}

func runShell(ctx context.Context, commands string) {
	GinkgoHelper()
	By(commands)
	run(ctx, "bash", "-euo", "pipefail", "-c", commands)
}
