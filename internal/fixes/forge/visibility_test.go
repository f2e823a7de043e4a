// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge_test

import (
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/fixes/forge"
	"github.com/candor-dev/candor/test/fakes/gitserver"
	"github.com/candor-dev/candor/test/support/gitea"
)

func TestOnlyPrivateAndInternalRepositoriesArePrivate(t *testing.T) {
	for provider, s := range map[forge.Provider]*gitserver.Server{
		forge.GitHub: gitserver.StartGitHub(t, nil), forge.GitLab: gitserver.StartGitLab(t, nil),
	} {
		r := connect(t, forge.Options{Provider: provider, Host: s.URL, Token: gitserver.Token})
		for visibility, want := range map[string]bool{"public": false, "internal": true, "private": true} {
			s.SetVisibility(visibility)
			NewWithT(t).Expect(r.IsPrivate(t.Context())).To(Equal(want), "%s, %s", provider, visibility)
			NewWithT(t).Expect(r.CheckAccess(t.Context())).To(Equal(want), "%s, %s", provider, visibility)
		}
	}
}

func TestAPublishedRepositoryOnGiteaIsNotPrivate(t *testing.T) {
	g, s := NewWithT(t), gitea.Start(t, "127.0.0.1:0")
	repository := s.CreateRepository(t, gitserver.Name, map[string]string{"a": "b"})
	r := connect(t, forge.Options{Provider: forge.Gitea, Host: s.URL, Token: s.Token})
	g.Expect(r.IsPrivate(t.Context())).To(BeTrue())

	repository.Publish()
	g.Expect(r.IsPrivate(t.Context())).To(BeFalse())
}
