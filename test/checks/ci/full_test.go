// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

//go:build linux

// Package ci tests the scripts in .ci, in a repository whose stages only record that they have run.
package ci

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	. "github.com/onsi/gomega"
)

// makefile runs the script hooks/STAGE, if it exists, as part of each stage.
const makefile = `Makefile goflags tool-operator-sdk tool-scorecard-test test-programs: ; @:
.PHONY: test
test: run-test
%: run-% ; @:
run-%:
	@echo $(*:e2e-kind-%=%) >>../ran
	@[ ! -e ../hooks/$* ] || sh ../hooks/$*
`

const allStages = "lint site verify verify-tools bundle-validate test test-checks test-long test-release test-openapi test-race " +
	"e2e trivy guide argocd"

type checkout struct {
	Gomega
	dir         string
	environment []string
}

func newCheckout(t *testing.T) *checkout {
	t.Parallel()
	home := t.TempDir()
	c := &checkout{Gomega: NewWithT(t), dir: filepath.Join(home, "repository")}
	c.environment = []string{"HOME=" + home, "PATH=" + filepath.Join(home, "bin") + ":" + os.Getenv("PATH")}
	c.Expect(os.CopyFS(filepath.Join(c.dir, ".ci"), os.DirFS("../../../.ci"))).To(Succeed())

	for file, content := range map[string]string{
		"../bin/docker": "#!/bin/sh\n", "../bin/go": "#!/bin/sh\necho go1.26\n",
		"Makefile": makefile, ".gitignore": "/bin/\n", "README.md": "", "docs/install.md": "", "docs/backup.md": "",
		"internal/app/app.go": "", "internal/app/app_test.go": "", "test/e2e/e2e_test.go": "", "hack/tools/helm/go.mod": "",
		"test/integration/backup_test.go": `ReadBlocks("docs/backup.md")`,
	} {
		c.write(file, content)
	}
	c.shell("git init --quiet && git add --all")
	return c
}

func (c *checkout) write(file, content string) {
	path := filepath.Join(c.dir, file)
	c.Expect(os.MkdirAll(filepath.Dir(path), 0o700)).To(Succeed())
	c.Expect(os.WriteFile(path, []byte(content), 0o700)).To(Succeed())
}

func (c *checkout) command(script string) *exec.Cmd {
	command := exec.Command("bash", "-c", script)
	command.Dir = c.dir
	command.Env = c.environment
	return command
}

// shell runs a script that must succeed, and returns its output.
func (c *checkout) shell(script string) string {
	output, err := c.command(script).CombinedOutput()
	c.Expect(err).NotTo(HaveOccurred(), string(output))
	return string(output)
}

// takeStages returns the stages that have started since the last call.
func (c *checkout) takeStages() string {
	return strings.Join(strings.Fields(c.shell("touch ../ran && cat ../ran && rm ../ran")), " ")
}

// stagesOf runs a script that must succeed, and returns the stages that it has started.
func (c *checkout) stagesOf(script string) string {
	c.shell(script)
	return c.takeStages()
}

func TestAChangeRepeatsTheStagesThatCanReadIt(t *testing.T) {
	c := newCheckout(t)
	c.Expect(c.stagesOf(".ci/full")).To(Equal(allStages))

	const code = "lint verify bundle-validate test test-checks test-long test-release test-openapi test-race e2e trivy guide argocd"
	for _, step := range []struct{ change, stages string }{
		{"git -c user.name=a -c user.email=a@example.com commit --quiet --message=first", ""},
		{"touch internal/app/app.go && mkdir bin && touch bin/manager", ""},
		{"echo >>internal/app/app.go", code},
		{"git checkout --quiet internal", ""},
		{"echo >>internal/app/app_test.go", "lint verify test test-checks test-long test-openapi test-race"},
		{"echo >>docs/install.md", "lint site verify bundle-validate test test-checks test-release e2e trivy guide"},
		{"mkdir docs/reference && touch docs/reference/figures.md", "lint site verify bundle-validate test test-checks test-release"},
		{"echo >>docs/backup.md", "lint site verify bundle-validate test test-checks test-long test-release test-race e2e trivy guide"},
	} {
		c.Expect(c.stagesOf(step.change+" && .ci/full")).To(Equal(step.stages), step.change)
	}
}

func TestEachKindOfChangeCounts(t *testing.T) {
	c := newCheckout(t)
	const stages = "test-openapi site verify-tools"
	c.Expect(c.stagesOf(".ci/full " + stages)).To(Equal(stages))

	for _, step := range []struct{ change, stages string }{
		{"touch internal/untracked.go", "test-openapi site"},
		{"echo >>internal/untracked.go", "test-openapi"},
		{"mv internal/untracked.go internal/renamed.go", "test-openapi site"},
		{"rm internal/app/app.go", "test-openapi site"},
		{"chmod -x internal/app/app_test.go", "test-openapi"},
		{"echo >>README.md", "site"},
		{"echo >>hack/tools/helm/go.mod", "test-openapi verify-tools"},
		{"echo >>Makefile", stages},
		{"export CI=true", stages},
		{"export FOCUS=rhacs", stages},
		{"echo 'echo newer' >>../bin/go", stages},
	} {
		c.Expect(c.stagesOf(step.change+" && .ci/full "+stages)).To(Equal(step.stages), step.change)
	}
}

func TestTheGateRemembersNothing(t *testing.T) {
	c := newCheckout(t)
	c.Expect(c.stagesOf(".ci/full test-openapi && .ci/run test-openapi && .ci/run test-openapi")).To(Equal("test-openapi test-openapi test-openapi"))
}

func TestAFailedStageRunsAgain(t *testing.T) {
	c := newCheckout(t)
	c.write("../hooks/lint", "exit 1")
	c.Expect(c.shell("! .ci/full test-openapi lint site")).To(MatchRegexp(`test-openapi +ran: passed\n.*lint +ran: FAILED\n.*site +not run\n`))
	c.Expect(c.takeStages()).To(Equal("test-openapi lint"))

	c.write("../hooks/lint", "")
	c.Expect(c.shell(".ci/full test-openapi lint site")).To(MatchRegexp(`\d s +test-openapi +remembered.*\n.*lint +ran: passed\n.*site +ran: passed\n`))
	c.Expect(c.takeStages()).To(Equal("lint site"))
}

func TestAnInterruptedRunContinuesWithItsStage(t *testing.T) {
	c := newCheckout(t)
	c.write("../hooks/lint", "echo waiting; exec sleep 600")
	command := c.command("exec .ci/full test-openapi lint site")
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	pipe, err := command.StdoutPipe()
	c.Expect(err).NotTo(HaveOccurred())
	c.Expect(command.Start()).To(Succeed())

	output := bufio.NewReader(pipe)
	for line := ""; line != "waiting\n"; {
		line, err = output.ReadString('\n')
		c.Expect(err).NotTo(HaveOccurred())
	}
	c.Expect(syscall.Kill(-command.Process.Pid, syscall.SIGTERM)).To(Succeed())
	c.Expect(io.ReadAll(output)).To(MatchRegexp(`lint +ran: interrupted\n.*site +not run\n`))
	c.Expect(command.Wait()).NotTo(Succeed())
	c.Expect(c.takeStages()).To(Equal("test-openapi lint"))

	c.write("../hooks/lint", "")
	c.Expect(c.stagesOf(".ci/full test-openapi lint site")).To(Equal("lint site"))
}

func TestAnEditDuringTheRunFailsIt(t *testing.T) {
	c := newCheckout(t)
	c.write("../hooks/lint", "echo edit >internal/app/app.go")
	c.Expect(c.shell("! .ci/full test-openapi lint")).To(ContainSubstring("The sources of test-openapi changed"))
	c.Expect(c.takeStages()).To(Equal("test-openapi lint"))

	c.write("../hooks/lint", "")
	c.Expect(c.stagesOf(".ci/full test-openapi lint")).To(Equal("test-openapi lint"))
	c.Expect(c.stagesOf("git checkout --quiet internal && .ci/full test-openapi lint")).To(Equal("lint"))
}

func TestAStageWithoutAClusterHasNotPassed(t *testing.T) {
	c := newCheckout(t)
	c.write("../bin/docker", "#!/bin/sh\nexit 1\n")
	c.Expect(c.shell(".ci/full e2e && .ci/full e2e")).NotTo(ContainSubstring("passed"))
	c.Expect(c.stagesOf("! CI=true .ci/full e2e")).To(BeEmpty())

	c.write("../bin/docker", "#!/bin/sh\n")
	c.Expect(c.stagesOf(".ci/full e2e")).To(Equal("e2e"))
}
