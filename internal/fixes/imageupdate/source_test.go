// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package imageupdate

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestOnlyAPlainAddressIsASource(t *testing.T) {
	const github = "https://github.com/shop/web"
	for stated, want := range map[string][2]string{
		github:                         {github, github + "/releases"},
		github + ".git#0c4fe91:alpine": {github, github + "/releases"},
		"https://www.GitHub.com/shop/web/issues/1/": {github, github + "/releases"},
		"https://github.com/shop":                   {"https://github.com/shop"},
		"https://gitlab.com/a/b/c/-/tree/main":      {"https://gitlab.com/a/b/c", "https://gitlab.com/a/b/c/-/releases"},
		"https://git.example.com:8443/a/b/c":        {"https://git.example.com:8443/a/b/c"},
	} {
		source := ParseSource(stated + "\n")
		NewWithT(t).Expect([2]string{source, ReleasesOf(source)}).To(Equal(want), stated)
	}

	for _, stated := range []string{
		"", "http://github.com/shop/web", "git@github.com:shop/web.git", "javascript:alert(1)", "https://user:token@github.com/shop/web",
		github + "?token=1", github + ") @admin", github + "\n/merge", github + "><img>", github + "/../../other", github + strings.Repeat("a", 256),
	} {
		NewWithT(t).Expect(ParseSource(stated)).To(BeEmpty(), stated)
	}
}

func TestTheSourceOfABaseIsNotThatOfTheImage(t *testing.T) {
	for pair, want := range map[string]bool{
		"shop/web Shop/Web": true, "shop/store-api shop/store": true, "shop/store/api shop/store": true, "web shop/web": true,
		"cache/shop/web shop/web": true, "argoproj/argocd argoproj/argo-cd": true, "library/nginx nginx/docker-nginx": true,
		"shop/web chainguard-images/images": false, "shop/web shop/base": false, "shop/nginx nginx/docker-nginx": false,
		"web nginx/docker-nginx": false, "library/ghost nodejs/docker-node": false, "shop/web shop": false,
		"python-worker docker-library/python": false, "nginx nginx/docker-nginx": false,
	} {
		repository, project, _ := strings.Cut(pair, " ")
		NewWithT(t).Expect(IsNamedLike(repository, "https://github.com/"+project)).To(Equal(want), pair)
	}
}

func TestAnImageStatesItsOwnVersionOnlyWithItsTag(t *testing.T) {
	for name, test := range map[string]struct {
		version, tag string
		want         bool
	}{
		"the same version":           {"v1.19.1", "v1.19.1", true},
		"only the tag has a v":       {"1.19.1", "v1.19.1", true},
		"the version of a base":      {"24.04", "v1.19.1", false},
		"no version":                 {"", "v1.19.1", false},
		"a word that bases have too": {"latest", "latest", false},
	} {
		NewWithT(t).Expect(IsOwnVersion(test.version, test.tag)).To(Equal(test.want), name)
	}
}
