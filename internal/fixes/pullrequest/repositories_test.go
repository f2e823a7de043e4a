// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package pullrequest

import (
	"net/url"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/fixes/imageupdate"
	"github.com/candor-dev/candor/internal/fixes/origin"
)

func TestOnlyListedRepositoriesGetTheToken(t *testing.T) {
	for _, test := range []struct{ provider, entry, url, want string }{
		{"", "github.com/shop/*", "https://github.com/Shop/Deploy.git", "github https://github.com Shop Deploy"},
		{"", "github.com/shop/*", "git@github.com:shop/deploy.git", "github https://github.com shop deploy"},
		{"", "github.com/shop/deploy.git", "ssh://git@github.com:22/shop/deploy", "github https://github.com shop deploy"},
		{"", "github.com/shop/*", "ssh://git@ssh.github.com:443/shop/deploy", "github https://github.com shop deploy"},
		{"", "github.com/shop/*", "ftp://github.com/shop/deploy", ""},
		{"", "github.com/SHOP/deploy.GIT", "https://github.com/shop/deploy", "github https://github.com shop deploy"},
		{"", "github.com/shop/app-*", "http://user:secret@GitHub.com/shop/app-1/", "github https://github.com shop app-1"},
		{"", "gitlab.com/shop/**", "https://gitlab.com:443/shop/eu/deploy", "gitlab https://gitlab.com shop/eu deploy"},
		{"gitea", "http://git.test:3000/shop/*", "ssh://git@git.test:2222/shop/deploy", "gitea http://git.test:3000 shop deploy"},
		{"gitea", "http://git.test:3000/shop/*", "http://git.test:3001/shop/deploy", ""},
		{"", "gitlab.com/shop/*", "https://gitlab.com/shop/eu/deploy", ""},
		{"", "gitlab.com/shop/eu/**", "https://gitlab.com/shop/eu", ""},
		{"", "gitlab.com/shop/**", "https://gitlab.com/shop/../other/deploy", ""},
		{"", "gitlab.com/shop/**", "https://gitlab.com/shop/%2e%2e/other/deploy", ""},
		{"", "github.com/shop/**", "https://github.com/shop/deploy/issues", ""},
		{"", "github.com/shop/*", "https://github.com/shopping/deploy", ""},
		{"", "github.com/shop/*", "https://github.com.example.test/shop/deploy", ""},
		{"", "github.com/shop/*", "https://github.com@example.test/shop/deploy", ""},
		{"", "github.com/shop/*", "https://github.com/shop", ""},
		{"", "github.com/shop/*", "", ""},
	} {
		g := NewWithT(t)
		fixes := &candorv1alpha1.ClusterFixes{Provider: candorv1alpha1.GitProvider(test.provider), Repositories: []string{test.entry}}
		var got string
		if r := ListedRepository(&imageupdate.Settings{Cluster: fixes}, test.url); r != nil {
			got = string(r.Provider) + " " + r.Host + " " + r.Owner + " " + r.Repo
			g.Expect(r.SecretRef.Name).To(Equal("candor-git"))
		}
		g.Expect(got).To(Equal(test.want), "%s for %s", test.entry, test.url)
	}
}

func TestOnlyListedHostsAreAllowed(t *testing.T) {
	for pair, want := range map[string]bool{
		"https://api.github.com/ GitHub.com":              true,
		"https://git.example.com/ git.example.com:443":    true,
		"http://git.example.com/ http://git.example.com/": true,
		"http://[::1]:3000/ [::1]:3000":                   true,
		"http://git.example.com/ git.example.com":         false,
		"http://git.example.com:443/ git.example.com":     false,
		"https://git.example.com:8443/ git.example.com":   false,
		"http://example.com:81/ https://example.com:81":   false,
		"https://api.example.com/ example.com":            false,
		"https://git.example.com/ ":                       false,
	} {
		address, host, _ := strings.Cut(pair, " ")
		api, err := url.Parse(address)
		NewWithT(t).Expect(IsAllowed(api, []string{host}), err).To(Equal(want), pair)
	}
}

func TestAnOriginIsComparedWithTheNamedRepository(t *testing.T) {
	for pair, want := range map[string]bool{
		"github  git@github.com:Shop/deploy.git":                               true,
		"github  ssh://git@ssh.github.com:443/shop/deploy":                     true,
		"gitlab https://example.com/git/ https://example.com/git/shop/deploy":  true,
		"gitlab https://example.com/git/ git@example.com:shop/deploy":          true,
		"gitea http://example.com:3000 ssh://git@example.com:2222/shop/deploy": true,
		"gitea https://example.com:3000 https://example.com/shop/deploy":       false,
		"gitea https://api.example.com https://example.com/shop/deploy":        false,
		"gitlab  https://github.com/shop/deploy":                               false,
		"github  https://github.com/shop/deploy2":                              false,
	} {
		fields := strings.Split(pair, " ")
		repository, _ := origin.ParseRepository(fields[2])
		named := &candorv1alpha1.GitOpsRepo{Provider: candorv1alpha1.GitProvider(fields[0]), Host: fields[1], Owner: "shop", Repo: "deploy"}
		NewWithT(t).Expect(IsRepository(named, repository)).To(Equal(want), pair)
	}
}

func TestAnUnlistedRepositoryGetsARemedyThatWorks(t *testing.T) {
	for _, test := range []struct{ entry, url, want string }{
		{"gitlab.com/shop/*", "https://gitlab.com/shop/eu/deploy", "change gitlab.com/shop/* to gitlab.com/shop/** in"},
		{"gitlab.com/shop/*", "https://gitlab.com/billing/eu/deploy", "can add it"},
		{"github.com/shop/*", "https://github.com/billing/deploy", "can add it"},
		{"gitlab.com/shop/*", "git@ssh.gitlab.example:shop/deploy.git", "HTTPS URL instead. " + origin.RemedyGitOpsRepo},
		{"gitlab.com/shop/*", "https://github.com/shop/deploy", "only for gitlab.com. " + origin.RemedyGitOpsRepo},
	} {
		repository, _ := origin.ParseRepository(test.url)
		fixes := &candorv1alpha1.ClusterFixes{Repositories: []string{test.entry}}
		NewWithT(t).Expect(AdviseOnUnlisted(fixes, repository)).To(ContainSubstring(test.want), test.url)
	}
}
