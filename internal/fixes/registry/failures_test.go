// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"net/http"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestADenialStartsWithTheStepForItsRegistry(t *testing.T) {
	for name, test := range map[string]struct {
		status    int
		path      string
		isInCloud bool
		want      Denial
		step      string
	}{
		"a private registry": {status: 401, path: "/manifests/", step: "registrySecretRef"},
		"a cloud's registry": {status: 401, path: "/manifests/", isInCloud: true, want: Denial{NeedsIdentity: true}, step: "--registry-cloud-identity"},
		"a refused login":    {status: 403, path: "/v2/", step: "registrySecretRef"},
		"a forbidden image":  {status: 403, path: "/manifests/", want: Denial{ImageStatus: 403}, step: "registrySecretRef"},
		"a violated policy":  {status: 412, path: "/manifests/", want: Denial{ImageStatus: 412, IsPolicy: true}, step: "policies"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			server, c, _ := setUp(t)
			if test.isInCloud {
				c.Identity.identity = &fakeIdentity{host: server.Host}
			}
			server.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
				isRefused := strings.Contains(r.URL.Path, test.path)
				if isRefused {
					w.WriteHeader(test.status)
				}
				return isRefused
			})

			repository, err := c.Open(t.Context(), candorv1alpha1.Artifact{Registry: server.Host, Repository: "web"}, PullSecret{})
			g.Expect(err).NotTo(HaveOccurred())
			_, err = repository.Resolve(t.Context(), "1.0.0")
			g.Expect(DenialOf(err)).To(Equal(test.want))

			step, rest, _ := strings.Cut(err.Error(), ". ")
			g.Expect(step).To(ContainSubstring(test.step))
			g.Expect(rest).NotTo(ContainSubstring("Secret"))
		})
	}
}
