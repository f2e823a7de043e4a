// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/fakes/registryserver"
)

func setUp(t *testing.T) (*registryserver.Server, *Client, *clocktesting.FakeClock) {
	t.Helper()
	server, clock := registryserver.Start(), clocktesting.NewFakeClock(time.Now())
	t.Cleanup(server.Close)
	server.AddTags("web", "1.0.0")
	return server, NewClient(http.DefaultTransport, clock, func(string) {}), clock
}

func listTags(t *testing.T, c *Client, server *registryserver.Server, dockerConfig []byte) ([]string, error) {
	t.Helper()
	repository, err := c.Open(candorv1alpha1.Artifact{Registry: server.Host, Repository: "web"}, dockerConfig)
	if err != nil {
		return nil, err
	}
	return repository.ListTags(t.Context())
}

func TestLongTagListsAreReadUpToALimit(t *testing.T) {
	g := NewWithT(t)
	server, c, _ := setUp(t)
	addTags := func(count int) {
		tags := make([]string, count)
		for i := range tags {
			tags[i] = fmt.Sprint("1.0.", i)
		}
		server.AddTags("web", tags...)
	}
	addTags(20_000)
	g.Expect(listTags(t, c, server, nil)).To(HaveLen(20_000))
	g.Expect(server.Requests()).To(Equal(21))
	addTags(maxTags + 1)
	c.limiter.SetLimit(1e6)
	_, err := listTags(t, c, server, nil)
	g.Expect(err).To(HaveField("Reason", candorv1alpha1.ReasonTooManyTags))
}

func TestErrorsHaveARemedyAndNoResponseBody(t *testing.T) {
	for status, reason := range map[int]string{
		401: candorv1alpha1.ReasonRegistryUnauthorized, 403: candorv1alpha1.ReasonRegistryUnauthorized,
		404: candorv1alpha1.ReasonRepositoryNotFound, 429: candorv1alpha1.ReasonRegistryRateLimited, 500: candorv1alpha1.ReasonRegistryUnavailable,
	} {
		for _, failing := range []string{"/v2/", "/v2/web/tags/list"} {
			g := NewWithT(t)
			server, c, _ := setUp(t)
			server.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
				fails := strings.HasPrefix(r.URL.Path, failing)
				if fails {
					http.Error(w, "hunter2", status)
				}
				return fails
			})
			_, err := listTags(t, c, server, nil)
			g.Expect(err).To(And(HaveField("Reason", reason), HaveField("After", retryDelay)), "%d for %s", status, failing)
			g.Expect(err.Error()).To(And(MatchRegexp(`registrySecretRef|Check the registry`), Not(ContainSubstring("hunter2"))))
			g.Expect(server.Requests()).To(BeNumerically("<=", 3), "the library does not retry")
		}
	}
}

func TestARateLimitPausesOnlyTheSameAccount(t *testing.T) {
	g := NewWithT(t)
	server, c, clock := setUp(t)
	server.Intercept(func(w http.ResponseWriter, _ *http.Request) bool {
		w.Header().Set("Retry-After", "1800")
		w.WriteHeader(http.StatusTooManyRequests)
		return true
	})
	for range 3 {
		_, err := listTags(t, c, server, nil)
		g.Expect(err).To(HaveField("After", 30*time.Minute))
	}
	g.Expect(server.Requests()).To(Equal(1))
	server.Intercept(nil)
	g.Expect(listTags(t, c, server, fmt.Appendf(nil, `{"auths":{%q:{"username":"a","password":"b"}}}`, server.Host))).To(HaveLen(1))
	clock.Step(31 * time.Minute)
	g.Expect(listTags(t, c, server, nil)).To(HaveLen(1))
}

func TestCredentialsAreExchangedForAToken(t *testing.T) {
	g := NewWithT(t)
	server, c, _ := setUp(t)
	server.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
		switch _, password, _ := r.BasicAuth(); {
		case r.URL.Path == "/token" && password == "secret":
			_, _ = io.WriteString(w, `{"token":"granted"}`)
		case r.URL.Path == "/token":
			_, _ = io.WriteString(w, `{"echo":"`+password+`"}`)
		case r.Header.Get("Authorization") != "Bearer granted":
			w.Header().Set("WWW-Authenticate", `Bearer realm="http://`+server.Host+`/token",service="registry"`)
			w.WriteHeader(http.StatusUnauthorized)
		default:
			return false
		}
		return true
	})
	config := `{"auths":{"` + server.Host + `":{"username":"robot","password":"%s"}}}`
	g.Expect(listTags(t, c, server, fmt.Appendf(nil, config, "secret"))).To(ConsistOf("1.0.0"))
	_, err := listTags(t, c, server, fmt.Appendf(nil, config, "hunter2"))
	g.Expect(err).To(MatchError(Not(ContainSubstring("hunter2"))))
}

func TestCredentialsAreSelectedLikeInTheKubelet(t *testing.T) {
	g := NewWithT(t)
	config := []byte("\xef\xbb\xbf" + `{"auths": {"https://index.docker.io/v1/": {"auth": "aHViOnB3"}, "quay.io": {"username": "quay"},
		"quay.io/shop": {"username": "shop"}, "*.example.com": {"username": "wildcard"}, "Registry.example.com": {"username": "exact"}}}`)
	for image, user := range map[string]string{
		"nginx": "hub", "quay.io/shop/web": "shop", "quay.io/shopping/web": "quay", "a.example.com/web": "wildcard",
		"registry.example.com/web": "exact", "a.b.example.com/web": "", "quay.io.example.org/web": "", "quay.io:8443/web": "",
	} {
		repository, err := name.NewRepository(image)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(findCredentials(config, repository)).To(HaveField("Username", user), image)
	}
	_, err := findCredentials([]byte(`{"auths": hunter2}`), name.Repository{})
	g.Expect(err).To(MatchError(And(ContainSubstring("kubectl create secret docker-registry"), Not(ContainSubstring("hunter2")))))
}
