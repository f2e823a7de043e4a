// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package modules tests that the repository's go.mod files agree with each other.
package modules

import (
	"go/version"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
	"golang.org/x/mod/modfile"
)

const root = "../../.."

func readFile(g Gomega, file string) []byte {
	content, err := os.ReadFile(filepath.Join(root, file))
	g.Expect(err).NotTo(HaveOccurred())
	return content
}

func readModule(g Gomega, file string) *modfile.File {
	module, err := modfile.Parse(file, readFile(g, file), nil)
	g.Expect(err).NotTo(HaveOccurred())
	return module
}

func readToolchain(g Gomega) string {
	toolchain := readModule(g, "go.mod").Toolchain
	g.Expect(toolchain).NotTo(BeNil(), "go.mod has no toolchain line")
	return toolchain.Name
}

// The toolchain of the main module must be enough for a machine that cannot download another one.
func TestNoModuleNeedsANewerToolchain(t *testing.T) {
	g := NewWithT(t)
	toolchain := readToolchain(g)
	listed, err := exec.Command("git", "-C", root, "ls-files", "*go.mod").Output()
	g.Expect(err).NotTo(HaveOccurred())
	files := strings.Fields(string(listed))
	g.Expect(files).To(ContainElement(HavePrefix("hack/tools/")))
	for _, file := range files {
		needed := "go" + readModule(g, file).Go.Version
		if version.Compare(needed, toolchain) > 0 {
			t.Errorf("%s needs %s: raise the toolchain in go.mod from %s", file, needed, toolchain)
		}
	}
}

func TestTheWorkflowsInstallTheNewestPatchOfTheToolchain(t *testing.T) {
	g := NewWithT(t)
	minor := strings.TrimPrefix(version.Lang(readToolchain(g)), "go")
	setup := regexp.MustCompile(`actions/setup-go@.*\n(?: {6}.*\n)+`)
	for _, workflow := range []string{"ci.yml", "release.yml"} {
		steps := setup.FindAllString(string(readFile(g, ".github/workflows/"+workflow)), -1)
		g.Expect(steps).To(HaveEach(And(ContainSubstring("go-version: %q", minor), ContainSubstring("check-latest: true"))), workflow)
	}
}

func TestTheImageIsBuiltWithTheToolchainOrANewerPatch(t *testing.T) {
	g := NewWithT(t)
	toolchain := readToolchain(g)
	found := regexp.MustCompile(`BUILDER=docker\.io/library/golang:([.0-9]+)@`).FindSubmatch(readFile(g, "Dockerfile"))
	g.Expect(found).To(HaveLen(2))
	builder := "go" + string(found[1])
	g.Expect(version.Lang(builder)).To(Equal(version.Lang(toolchain)))
	g.Expect(version.Compare(builder, toolchain)).To(BeNumerically(">=", 0))
}

func TestTheChecksUseTheSameToolchain(t *testing.T) {
	g := NewWithT(t)
	toolchain := readToolchain(g)
	g.Expect(string(readFile(g, "test/checks/go.work"))).To(ContainSubstring("\ntoolchain %s\n", toolchain))
}

// With another version, the checks would test code that the product does not contain, and Go would compile it twice.
func TestChecksUseTheDependencyVersionsOfTheProduct(t *testing.T) {
	g := NewWithT(t)
	product := map[string]string{}
	for _, required := range readModule(g, "go.mod").Require {
		product[required.Mod.Path] = required.Mod.Version
	}
	g.Expect(product).NotTo(BeEmpty())
	for _, required := range readModule(g, "test/checks/go.mod").Require {
		version, isShared := product[required.Mod.Path]
		if isShared && version != required.Mod.Version {
			t.Errorf("%s is %s in go.mod, but %s in test/checks/go.mod", required.Mod.Path, version, required.Mod.Version)
		}
	}
}

// The Makefile names the modules, because Git cannot list them in a source archive.
func TestMakeVetChecksEveryModule(t *testing.T) {
	g := NewWithT(t)
	listed, err := exec.Command("git", "-C", root, "ls-files", "*go.mod", ":!hack/tools").Output()
	g.Expect(err).NotTo(HaveOccurred())
	var modules []string
	for file := range strings.FieldsSeq(string(listed)) {
		modules = append(modules, filepath.Dir(file))
	}

	named := regexp.MustCompile(`(?m)^MODULES := (.*)$`).FindSubmatch(readFile(g, "Makefile"))
	g.Expect(named).To(HaveLen(2))
	g.Expect(strings.Fields(string(named[1]))).To(ConsistOf(modules))
}
