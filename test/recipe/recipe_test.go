// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package recipe tests config/samples/merge-exploit-fixes.sh with a real Gitea, and with the fake servers for GitHub and GitLab.
package recipe

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/needs"
)

const (
	script = "../../config/samples/merge-exploit-fixes.sh"

	// title has characters that a shell or jq could interpret.
	title = `fix: update "web" to 1.0.1 \(.) $(false) * größe`

	oldImage, newImage = "image: app:1.0.0\n", "image: app:1.0.1\n"
)

// row is a row of kubectl candor updates -o json.
type row map[string]any

func newReadyRow(url, commit string) row {
	return row{
		"pullRequest": url, "state": "ReadyToMerge", "updateType": "Patch", "verified": true, "removed": map[string]int{"exploited": 1},
		"commit": commit, "base": "main", "title": title, "readyUntil": formatTimeIn(48 * time.Hour),
	}
}

func formatTimeIn(d time.Duration) string { return time.Now().Add(d).UTC().Format(time.RFC3339) }

// job is a scheduled job that runs the script.
type job struct {
	t                    *testing.T
	provider, url, token string
	variables            []string
}

type result struct {
	Output   string
	ExitCode int
}

func newJob(t *testing.T, provider, url, token string) *job {
	needs.Program(t, "jq")
	needs.Program(t, "curl")
	return &job{t: t, provider: provider, url: url, token: token}
}

// replaceProgram makes the script call a Bash function instead of a program.
func (j *job) replaceProgram(name, body string) {
	j.variables = append(j.variables, "BASH_FUNC_"+name+"%%=() { "+body+"; }")
}

func (j *job) run(rows ...row) result {
	j.t.Helper()
	g := NewWithT(j.t)
	input, err := json.Marshal(map[string]any{"items": rows})
	g.Expect(err).NotTo(HaveOccurred())

	command := exec.CommandContext(j.t.Context(), "bash", script, j.provider, j.url)
	command.Env = append([]string{"PATH=" + os.Getenv("PATH"), "GIT_TOKEN=" + j.token}, j.variables...)
	command.Stdin = bytes.NewReader(input)
	output, err := command.CombinedOutput()
	g.Expect(command.ProcessState).NotTo(BeNil(), "%v", err)

	if j.token != "" {
		g.Expect(string(output)).NotTo(ContainSubstring(j.token))
	}
	return result{Output: string(output), ExitCode: command.ProcessState.ExitCode()}
}

func haveResult(exitCode int, prefix, text string) OmegaMatcher {
	return And(HaveField("Output", And(HavePrefix(prefix), ContainSubstring(text))), HaveField("ExitCode", exitCode))
}

func merge() OmegaMatcher { return haveResult(0, "Merged ", "") }

func updateBranch() OmegaMatcher { return haveResult(0, "Requested an update ", "") }

func skip(cause string) OmegaMatcher { return haveResult(0, "Skipped ", cause) }

func refuse(cause string) OmegaMatcher { return haveResult(1, "Did not merge ", cause) }
