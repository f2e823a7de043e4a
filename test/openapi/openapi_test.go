// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package openapi compares the requests of Candor and of the sample script, and the fake GitHub server's responses, with GitHub's OpenAPI
// descriptions. `make test-openapi` downloads the descriptions and runs it.
package openapi

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/fakes/gitserver"
)

// client is the package whose tests send the requests.
const client = "./internal/fixes/forge"

// rareOperations are each sent by few tests. Without them, the recording is incomplete.
var rareOperations = []string{
	"apps/create-installation-access-token", "issues/add-labels", "actions/list-workflow-runs-for-repo",
	"apps/list-repos-accessible-to-installation", "pulls/list-reviews", "repos/get-collaborator-permission-level",
	"pulls/merge", "repos/get-branch-rules", "repos/get-branch",
}

func findDescriptions(t *testing.T) string {
	directory := os.Getenv("GITHUB_OPENAPI")
	if directory == "" {
		t.Skip("run make test-openapi")
	}
	return directory
}

func recordExchanges(t *testing.T) map[gitserver.Exchange]bool {
	g, directory := NewWithT(t), t.TempDir()
	command := exec.CommandContext(t.Context(), "go", "test", "-short", "-count=1", "-vet=off", "-timeout=30m", "-skip=Gitea|GitLab", client)
	command.Dir = "../.."
	command.Env = append(os.Environ(), gitserver.RecordingVariable+"="+directory)
	output, err := command.CombinedOutput()
	g.Expect(err).NotTo(HaveOccurred(), "%s", output)

	files, err := os.ReadDir(directory)
	g.Expect(err).NotTo(HaveOccurred())
	exchanges := map[gitserver.Exchange]bool{}
	for _, file := range files {
		content, err := os.ReadFile(filepath.Join(directory, file.Name()))
		g.Expect(err).NotTo(HaveOccurred())

		var exchange gitserver.Exchange
		g.Expect(json.Unmarshal(content, &exchange)).To(Succeed())
		exchanges[exchange] = true
	}
	return exchanges
}

func TestTheExchangesWithTheFakeServerMatchGitHubsDescriptions(t *testing.T) {
	directory := findDescriptions(t)
	exchanges := recordExchanges(t)

	for _, file := range []string{"api.github.com.json", "ghes-3.17.json"} {
		t.Run(file, func(t *testing.T) {
			d := readDescription(t, filepath.Join(directory, file))
			used, reported := map[string]bool{}, map[string]bool{}
			for exchange := range exchanges {
				id, err := d.check(exchange)
				used[id] = true
				if err != nil && !reported[id] {
					t.Errorf("%s %s: %v", exchange.Method, exchange.URL, err)
					reported[id] = true
				}
			}

			t.Logf("checked %d different exchanges of %d operations", len(exchanges), len(used))
			for _, id := range rareOperations {
				NewWithT(t).Expect(used).To(HaveKey(id))
			}
		})
	}
}

func TestEachKindOfMismatchIsFound(t *testing.T) {
	d := readDescription(t, filepath.Join(findDescriptions(t), "api.github.com.json"))

	for _, c := range []struct {
		method, path, request string
		status                int
		response, want        string
	}{
		{"PUT", "/pulls/1/squash", "", 200, "{}", "is no operation"},
		{"GET", "/pulls/1/reviews?limit=5", "", 200, "[]", "limit is unknown"},
		{"GET", "/pulls?state=opened", "", 200, "[]", "parameter state"},
		{"POST", "/issues/1/labels", `["security"]`, 200, "[]", "got array, want object"},
		{"POST", "/pulls", `{"head": "web"}`, 201, "{}", "missing property 'base'"},
		{"PUT", "/pulls/1/merge", `{"head_commit_id": "a"}`, 200, "{}", "'head_commit_id' not allowed"},
		{"PUT", "/pulls/1/merge", "", 202, "{}", "status 202 is unknown"},
		{"PUT", "/pulls/1/merge", "", 200, `{"merged": "yes"}`, "want boolean"},
		{"GET", "/pulls/1", "", 200, `{"head": {"commit": "a"}}`, "'commit' not allowed"},
		{"GET", "/commits/a/check-runs", "", 200, `{"check_runs": [{"workflow_id": 1}]}`, "'workflow_id' not allowed"},
	} {
		_, err := d.check(gitserver.Exchange{
			Method: c.method, URL: "/api/v3/repos/shop/deploy" + c.path, Request: c.request, Status: c.status, Response: c.response,
		})
		NewWithT(t).Expect(err).To(MatchError(ContainSubstring(c.want)))
	}
}
