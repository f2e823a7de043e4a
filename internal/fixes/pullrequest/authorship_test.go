// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
)

func TestANewCommitMayBeAnUpdateUnlessTheTextIsAUsers(t *testing.T) {
	pull := &forge.PullRequest{Title: "Update web", Body: "The scan's result"}
	for name, test := range map[string]struct {
		commit, textHash string
		mayBeUpdated     bool
	}{
		"the recorded text":       {"old", textHash(pull), true},
		"an edited text":          {"old", "other", false},
		"a revision in progress":  {"old", "", true},
		"an unknown pull request": {"", "", false},
		"the recorded commit":     {"new", textHash(pull), false},
	} {
		r := Record{State: candorv1alpha1.PullRequestOpen, Commit: test.commit, TextHash: test.textHash}
		NewWithT(t).Expect(MayBeUpdated(r, pull, forge.Commit{ID: "new"})).To(Equal(test.mayBeUpdated), name)
	}
}

func TestATitleIsCandorsOnlyIfItsOwnCommitShowsIt(t *testing.T) {
	const branch, title = "candor/web-1.0.5", "Update web to 1.0.5"
	for name, test := range map[string]struct{ message, want string }{
		"Candor's commit":         {CommitMessage(title, branch, nil), title},
		"an update of the branch": {"Merge branch main", ""},
	} {
		pull := &forge.PullRequest{Title: "DO NOT MERGE: " + title, Body: ownerMarker("east")}
		r := Record{Branch: branch}
		for range 2 {
			r = ObserveTarget(ObserveOpen(r, pull, forge.Commit{ID: "head", Message: test.message}, "west"), pull, "main")
			NewWithT(t).Expect(r.Title).To(Equal(test.want), name)
			r.JudgedCommit = "head" // Candor has compared the changed lines
		}
	}
}
