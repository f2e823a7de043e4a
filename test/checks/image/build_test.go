// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package image

import (
	"debug/elf"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// buildContext copies the files not excluded by .dockerignore into a temporary directory and returns its path.
func buildContext(t *testing.T) string {
	t.Helper()
	g, dir := NewWithT(t), t.TempDir()
	for line := range strings.Lines(readFile(t, ".dockerignore")) {
		name, isIncluded := strings.CutPrefix(strings.TrimSpace(line), "!")
		if !isIncluded {
			continue
		}
		info, err := os.Stat(filepath.Join(root, name))
		g.Expect(err).NotTo(HaveOccurred())
		if info.IsDir() {
			g.Expect(os.CopyFS(filepath.Join(dir, name), os.DirFS(filepath.Join(root, name)))).To(Succeed())
			continue
		}
		g.Expect(os.WriteFile(filepath.Join(dir, name), []byte(readFile(t, name)), 0o600)).To(Succeed())
	}
	return dir
}

// runInstruction executes the builder stage's RUN instruction that contains the given fragment. The command runs in dir and writes its
// output files there. Pass build arguments in the form NAME=value.
func runInstruction(t *testing.T, dir, fragment string, arguments ...string) {
	t.Helper()
	g := NewWithT(t)
	_, stages := parseDockerfile(t)
	var found []string
	for _, command := range stages[0].all("RUN") {
		if strings.Contains(command, fragment) {
			found = append(found, command)
		}
	}
	g.Expect(found).To(HaveLen(1))
	command := exec.Command("sh", "-euc", strings.NewReplacer(" /licenses ", " ./licenses ", "-o /", "-o ./").Replace(found[0]))
	command.Dir, command.Env = dir, append(os.Environ(), arguments...)
	out, err := command.CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), "%s\n%s", found[0], out)
}

func TestTheBinaryIsStatic(t *testing.T) {
	g, dir := NewWithT(t), buildContext(t)
	runInstruction(t, dir, "go build", "TARGETOS=linux", "TARGETARCH="+runtime.GOARCH, "VERSION=1.2.3-test", "GITHUB_REPOSITORY=ada/candor")
	file, err := elf.Open(filepath.Join(dir, "manager"))
	g.Expect(err).NotTo(HaveOccurred())
	defer file.Close()
	for _, program := range file.Progs {
		g.Expect(program.Type).NotTo(Equal(elf.PT_INTERP), "the image has no dynamic loader")
	}
	libraries, err := file.ImportedLibraries()
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(libraries).To(BeEmpty())
	g.Expect(filepath.Join(dir, "candor-render")).To(BeARegularFile())
	g.Expect(filepath.Join(dir, "candor-ui")).To(BeARegularFile())
	if runtime.GOOS == "linux" {
		out, err := exec.Command(filepath.Join(dir, "manager"), "--version").Output()
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(string(out)).To(Equal("candor 1.2.3-test\n"))
	}
}

func TestImageContainsTheLicensesOfAllDependencies(t *testing.T) {
	g, dir := NewWithT(t), buildContext(t)
	runInstruction(t, dir, "licenses")
	list := exec.Command("go", "list", "-deps", "-f", "{{with .Module}}{{if not .Main}}{{.Path}}{{end}}{{end}}",
		"./cmd", "./cmd/candor-render", "./cmd/candor-ui")
	list.Dir = dir
	out, err := list.Output()
	g.Expect(err).NotTo(HaveOccurred())
	modules := strings.Fields(string(out))
	g.Expect(len(modules)).To(BeNumerically(">", 50))
	for _, module := range append(modules, ".", "go") {
		var found []string
		for _, name := range []string{"LICENSE*", "COPYING*"} {
			files, err := filepath.Glob(filepath.Join(dir, "licenses", filepath.FromSlash(module), name))
			g.Expect(err).NotTo(HaveOccurred())
			found = append(found, files...)
		}
		g.Expect(found).NotTo(BeEmpty(), module)
	}
	g.Expect(filepath.Join(dir, "licenses/k8s.io/apimachinery/third_party/forked/golang/LICENSE")).To(BeARegularFile(), "license in a subdirectory of a module")
}
