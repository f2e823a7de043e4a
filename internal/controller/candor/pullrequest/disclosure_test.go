// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestTheVisibilityDecidesUnlessThePolicyDoes(t *testing.T) {
	edits := newEdits()
	for name, c := range map[string]struct {
		visibility string
		omit       *bool
		isNamed    bool
		cause      string
	}{
		"public":             {"public", nil, false, "because it is public"},
		"private":            {"private", nil, true, "because it is private or internal"},
		"internal":           {"internal", nil, true, "because it is private or internal"},
		"an open intranet":   {"public", new(false), true, "omitVulnerabilities is false"},
		"private, but quiet": {"private", new(true), false, "omitVulnerabilities is true"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newCrashFixture(t, edits)
			f.git.SetVisibility(c.visibility)
			f.edit(f.policy, func() { f.policy.Spec.GitOpsRepo.OmitVulnerabilities = c.omit })
			f.edit(f.operating, func() { f.operating.Spec.Mode = candorv1alpha1.ModeAudit })
			u := f.addUpdate("shop", "web")
			f.Expect(f.expect(u, 0, "AuditOnly")).To(ContainSubstring(c.cause))

			f.edit(f.operating, func() { f.operating.Spec.Mode = candorv1alpha1.ModeActive })
			f.expect(u, 0, "PullRequestOpen")
			f.Expect(strings.Contains(f.git.PullRequests()[0].Body, "CVE")).To(Equal(c.isNamed))

			writes := f.git.Writes()
			f.expect(u, 2*day, "PullRequestOpen")
			f.Expect(f.git.Writes()).To(Equal(writes))
		})
	}
}

func TestADescriptionLosesItsVulnerabilitiesOnceTheRepositoryIsPublic(t *testing.T) {
	f := newFixture(t)
	u := f.openFor(better("1.0.5", 0))
	f.git.SetVisibility("public")

	f.expect(u, day+poll, "PullRequestOpen")
	f.Expect(f.git.PullRequests()).To(ConsistOf(HaveField("Body", And(ContainSubstring("Removed vulnerabilities: 1"), Not(ContainSubstring("CVE"))))))

	writes := f.git.Writes()
	f.expect(u, poll, "PullRequestOpen")
	f.Expect(f.git.Writes()).To(Equal(writes))
}

func TestNoWriteReliesOnAnEarlierVisibility(t *testing.T) {
	edits := newEdits()
	for name, cause := range map[string]func(*fixture, *candorv1alpha1.ImageUpdate){
		"a rejection": func(f *fixture, u *candorv1alpha1.ImageUpdate) { f.judge(u, rejected("1.0.5")) },
		"a closing":   func(f *fixture, u *candorv1alpha1.ImageUpdate) { f.edit(u, func() { u.Spec.Containers = nil }) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newCrashFixture(t, edits)
			u := f.openFor(better("1.0.5", 0))
			f.git.SetVisibility("public")

			cause(f, u)
			f.reconcile(u, 0)
			f.Expect(f.git.PullRequests()).To(ConsistOf(And(HaveField("State", "closed"), HaveField("Body", Not(ContainSubstring("CVE"))))))
		})
	}
}

func TestCommentsInAPublicRepositoryNameNoVulnerability(t *testing.T) {
	t.Run("on Candor's pull request", func(t *testing.T) {
		f := newFixture(t)
		u := f.openFor(better("1.0.5", 0))
		f.git.Commit(u.Status.PullRequest.Branch, map[string]string{"a": "b"})
		f.git.SetVisibility("public")

		f.judge(u, rejected("1.0.5"))
		f.expect(u, 0, "PullRequestLeftAlone")
		f.Expect(f.git.PullRequests()[0].Comments).To(ConsistOf(Not(ContainSubstring("CVE"))))
	})

	t.Run("on another tool's", func(t *testing.T) {
		f := newFixture(t)
		f.git.SetVisibility("public")
		f.openExternal("1.0.5")

		f.expect(f.addUpdate("shop", "web"), 0, "PullRequestOpen")
		f.Expect(f.git.PullRequests()[0].Comments).To(ConsistOf(Not(ContainSubstring("CVE"))))
	})
}
