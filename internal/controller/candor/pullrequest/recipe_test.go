// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/nextstep"
	"github.com/candor-dev/candor/internal/triage"
	"github.com/candor-dev/candor/test/gitea"
	"github.com/candor-dev/candor/test/needs"
)

// runRecipe passes rows of kubectl candor updates to the script that merges fixes, and returns its output.
func runRecipe(t *testing.T, s *gitea.Server, rows ...*triage.UpdateRow) string {
	input, err := json.Marshal(map[string]any{"items": rows})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())

	command := exec.CommandContext(t.Context(), "bash", "../../../../config/samples/merge-exploit-fixes.sh", "gitea", s.URL+"/shop/deploy")
	command.Env = []string{"PATH=" + os.Getenv("PATH"), "GIT_TOKEN=" + s.Token}
	command.Stdin = bytes.NewReader(input)
	output, err := command.CombinedOutput()
	NewWithT(t).Expect(err != nil).To(Equal(bytes.Contains(output, []byte("Did not merge"))), "%s", output)
	return string(output)
}

func TestTheRecipeMergesOnlyTheJudgedCommitAfterItsChecks(t *testing.T) {
	if testing.Short() {
		t.Skip("the test starts Gitea")
	}
	needs.Program(t, "jq")
	needs.Program(t, "curl")

	s := gitea.Start(t, "127.0.0.1:0")
	repository := s.CreateRepository(t, "deploy", files)
	repository.RequireCheck("ci")

	f := newFixture(t)
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: "git"}}
	f.edit(secret, func() { secret.Data["token"] = []byte(s.Token) })
	f.edit(f.operating, func() { f.operating.Spec.AllowedGitHosts = []string{s.URL} })
	f.edit(f.policy, func() {
		f.policy.Spec.GitOpsRepo.Provider = "gitea"
		f.policy.Spec.GitOpsRepo.Host = s.URL
	})

	web := f.addSearched("shop", "web", urgent("1.0.5"))
	db := f.addSearched("shop", "db", urgent("1.0.5"))
	f.settle(0, web, db)

	t.Log("refuses a missing, running or failed check that Candor has not seen")
	f.Expect(runRecipe(t, s, triage.NewUpdateRow(web))).To(ContainSubstring("checks have not passed"))
	for _, state := range []string{"pending", "failure"} {
		repository.SetCheck(web.Status.PullRequest.Branch, "ci", state)
		f.Expect(runRecipe(t, s, triage.NewUpdateRow(web))).To(ContainSubstring("checks have not passed (" + state))
	}
	repository.SetCheck(web.Status.PullRequest.Branch, "ci", "success")

	t.Log("refuses a branch that has moved")
	repository.SetCheck(db.Status.PullRequest.Branch, "ci", "success")
	repository.Commit(db.Status.PullRequest.Branch, map[string]string{"db.yaml": deployment("db", "db:6.6.6")})
	repository.SetCheck(db.Status.PullRequest.Branch, "ci", "success")
	f.Expect(runRecipe(t, s, triage.NewUpdateRow(db))).To(ContainSubstring("head out of date"))

	for name, change := range map[string]func(*triage.UpdateRow){
		"another state":      func(r *triage.UpdateRow) { r.State = nextstep.NeedsPerson },
		"another tool":       func(r *triage.UpdateRow) { r.IsExternal = true },
		"another repository": func(r *triage.UpdateRow) { r.PullRequest = strings.Replace(r.PullRequest, "deploy", "deploy2", 1) },
		"a minor update":     func(r *triage.UpdateRow) { r.UpdateType = "Minor" },
		"a new image":        func(r *triage.UpdateRow) { r.IsNew = true },
		"an unverified edit": func(r *triage.UpdateRow) { r.IsVerified = false },
		"no commit":          func(r *triage.UpdateRow) { r.Commit = "" },
		"no exploit":         func(r *triage.UpdateRow) { r.Removed = &candorv1alpha1.VulnerabilitySet{Total: 1} },
	} {
		row := triage.NewUpdateRow(web)
		change(row)
		f.Expect(runRecipe(t, s, row)).To(MatchRegexp("^(Skipped|No fix)"), name)
	}

	f.Expect(runRecipe(t, s, triage.NewUpdateRow(web))).To(HavePrefix("Merged"))
	f.Expect(repository.File("main", "web.yaml")).To(ContainSubstring("web:1.0.5"))
	f.Expect(repository.File("main", "db.yaml")).To(Equal(files["db.yaml"]))
}

// The real Gitea is busy only for a moment after a merge, so this test uses a server with fixed answers.
func TestTheRecipeRetriesOnlyWhileGiteaChecksForConflicts(t *testing.T) {
	needs.Program(t, "jq")
	needs.Program(t, "curl")
	g := NewWithT(t)

	programs := t.TempDir()
	g.Expect(os.WriteFile(filepath.Join(programs, "sleep"), []byte("#!/bin/sh\n"), 0o700)).To(Succeed())
	t.Setenv("PATH", programs+string(os.PathListSeparator)+os.Getenv("PATH"))

	const busy = "Please try again later"
	pulls := []struct {
		refusal                string
		refusals, wantAttempts int32
		want                   string
	}{
		{"", 0, 1, "Merged"},
		{busy, 2, 3, "Merged"},
		{"head out of date", 1, 1, "Did not merge"},
		{busy, 100, 30, "Did not merge"},
		{busy, 1, 2, "Merged"},
	}

	mux := http.NewServeMux()
	mux.HandleFunc("GET /api/v1/repos/shop/deploy/commits/judged/status", func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write([]byte(`{"state": "success"}`))
	})
	server := httptest.NewServer(mux)
	defer server.Close()

	attempts := make([]atomic.Int32, len(pulls))
	rows := make([]*triage.UpdateRow, len(pulls))
	for i, pull := range pulls {
		mux.HandleFunc(fmt.Sprintf("POST /api/v1/repos/shop/deploy/pulls/%d/merge", i+1), func(w http.ResponseWriter, _ *http.Request) {
			if attempts[i].Add(1) <= pull.refusals {
				http.Error(w, pull.refusal, http.StatusMethodNotAllowed)
			}
		})

		row := fmt.Appendf(nil, `{"pullRequest": "%s/shop/deploy/pulls/%d", "state": "ReadyToMerge", "commit": "judged",
			"updateType": "Patch", "verified": true, "removed": {"exploited": 1}}`, server.URL, i+1)
		g.Expect(json.Unmarshal(row, &rows[i])).To(Succeed())
	}

	output := runRecipe(t, &gitea.Server{URL: server.URL, Token: "token"}, rows...)
	for i, pull := range pulls {
		g.Expect(output).To(ContainSubstring(pull.want + " " + rows[i].PullRequest))
		g.Expect(attempts[i].Load()).To(Equal(pull.wantAttempts), rows[i].PullRequest)
	}
}
