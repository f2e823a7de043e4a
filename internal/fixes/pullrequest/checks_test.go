// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/forge"
)

func TestAFailureLastsWhileACheckOfTheSameCommitIsRunning(t *testing.T) {
	for _, test := range []struct {
		commit string
		checks forge.Checks
		want   string
	}{
		{"a", forge.Checks{IsPending: true}, "test"},
		{"a", forge.Checks{IsPending: true, Failed: []string{"lint"}}, "lint"},
		{"a", forge.Checks{}, ""},
		{"b", forge.Checks{IsPending: true}, ""},
	} {
		f := newFacts(candorv1alpha1.PullRequestOpen)
		f.Record.Checks = &candorv1alpha1.PullRequestChecks{Commit: "a", Failed: "test"}
		f.Pull = &forge.PullRequest{Commit: test.commit}
		NewWithT(t).Expect(ObserveChecks(f, test.checks, true).Checks.Failed).To(Equal(test.want), "%+v", test)
	}
}
