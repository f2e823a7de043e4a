// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"fmt"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/fakes/registryserver"
)

func TestNamespacesShareTheConfirmationOfATag(t *testing.T) {
	g := NewWithT(t)
	server, c, clock := setUp(t)
	image, err := server.Push("web", "1.0.1", registryserver.Image{OS: "alpine"})
	g.Expect(err).NotTo(HaveOccurred())
	confirm := func(digest string, dockerConfig []byte) (time.Time, error) {
		repository, err := c.Open(t.Context(), image, newSecret(dockerConfig))
		g.Expect(err).NotTo(HaveOccurred())
		return repository.ConfirmTag(t.Context(), image.Tag, digest)
	}

	first := clock.Now()
	g.Expect(confirm(image.Digest, nil)).To(Equal(first))
	requests := server.Requests()
	clock.Step(sightingTTL - time.Second)
	g.Expect(confirm(image.Digest, nil)).To(Equal(first), "a shared response keeps its date")
	g.Expect(server.Requests()).To(Equal(requests))

	other := fmt.Appendf(nil, `{"auths":{%q:{"username":"a","password":"b"}}}`, server.Host)
	g.Expect(confirm(image.Digest, other)).To(Equal(clock.Now()), "other credentials send their own request")
	clock.Step(time.Second)
	g.Expect(confirm(image.Digest, nil)).To(Equal(clock.Now()))

	pushed, err := server.Push("web", "1.0.1", registryserver.Image{OS: "debian"})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(confirm(pushed.Digest, nil)).To(Equal(clock.Now()), "an earlier response does not count against a new image")
	g.Expect(confirm(image.Digest, nil)).To(BeZero(), "a later response ends a confirmation")
}
