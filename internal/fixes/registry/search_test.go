// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/registryserver"
)

func TestEqualSearchesShareTheRegistrysResponses(t *testing.T) {
	for name, test := range map[string]struct {
		search                Search
		delay                 time.Duration
		isDue, hasCredentials bool
		seesTag, seesDigest   bool
	}{
		"another namespace":        {delay: 59 * time.Minute},
		"an hour later":            {delay: time.Hour, seesTag: true, seesDigest: true},
		"another running image":    {search: Search{Running: "sha256:2"}, seesDigest: true},
		"a new exploit":            {search: Search{Exploits: "a"}, seesTag: true, seesDigest: true},
		"a user's request":         {search: Search{IsRequested: true}, seesTag: true, seesDigest: true},
		"the end of a minimum age": {delay: time.Minute, isDue: true, seesTag: true, seesDigest: true},
		"other credentials":        {hasCredentials: true, seesTag: true, seesDigest: true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			server, c, clock := setUp(t)
			image, err := server.Push("web", "1.0.1", registryserver.Image{OS: "alpine"})
			g.Expect(err).NotTo(HaveOccurred())

			var dockerConfig []byte
			search := func(s Search) (int, string) {
				repository, err := c.Open(t.Context(), image, newSecret(dockerConfig))
				g.Expect(err).NotTo(HaveOccurred())
				repository.Join(s)
				tags, _, err := repository.ListTags(t.Context())
				g.Expect(err).NotTo(HaveOccurred())
				digest, err := repository.Resolve(t.Context(), "1.0.1")
				g.Expect(err).NotTo(HaveOccurred())
				return len(tags), digest
			}
			earlierTags, _ := search(Search{})

			server.AddTags("web", "1.0.0", "1.0.2")
			pushed, err := server.Push("web", "1.0.1", registryserver.Image{OS: "debian"})
			g.Expect(err).NotTo(HaveOccurred())
			clock.Step(test.delay)
			if test.isDue {
				test.search.NotBefore = clock.Now()
			}
			if test.hasCredentials {
				dockerConfig = fmt.Appendf(nil, `{"auths":{%q:{"username":"a","password":"b"}}}`, server.Host)
			}

			tags, digest := search(test.search)
			g.Expect(tags > earlierTags).To(Equal(test.seesTag))
			seesDigest := digest == pushed.Digest
			g.Expect(seesDigest).To(Equal(test.seesDigest))

			requests := server.Requests()
			test.search.IsRequested = false
			search(test.search)
			g.Expect(server.Requests()).To(Equal(requests), "the next namespace costs nothing")
		})
	}
}

func TestOnlyTheRegistryThatListsTheTagsCanBeACache(t *testing.T) {
	_, c, _ := setUp(t)
	c.Mirrors = Mirrors{"cache.example.com": "ghcr.io", "quay.io": "mirror.example.com"}

	for host, want := range map[string]bool{"docker.io": false, "cache.example.com": false, "quay.io": true, "other.example.com": true} {
		repository, err := c.Open(t.Context(), candorv1alpha1.Artifact{Registry: host, Repository: "shop/web"}, PullSecret{}) // sends no request
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		NewWithT(t).Expect(repository.MayBeCache()).To(Equal(want), host)
	}
}
