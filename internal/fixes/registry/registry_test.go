// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package registry

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-containerregistry/pkg/authn"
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
	c := NewClient(http.DefaultTransport, clock, func(string) {})
	c.paceInterval = 0
	return server, c, clock
}

func newSecret(dockerConfig []byte) PullSecret {
	if dockerConfig == nil {
		return PullSecret{}
	}
	return PullSecret{"pull", dockerConfig}
}

func listTags(t *testing.T, c *Client, server *registryserver.Server, dockerConfig []byte) ([]string, error) {
	t.Helper()
	repository, err := c.Open(t.Context(), candorv1alpha1.Artifact{Registry: server.Host, Repository: "web"}, newSecret(dockerConfig))
	if err != nil {
		return nil, err
	}
	tags, _, err := repository.ListTags(t.Context())
	return tags, err
}

func TestLongTagListsAreReadUpToALimit(t *testing.T) {
	g := NewWithT(t)
	server, c, clock := setUp(t)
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
	clock.Step(tagsTTL)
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
			maxRequests := 3
			if status == http.StatusTooManyRequests {
				maxRequests += maxRetries
			}
			g.Expect(server.Requests()).To(BeNumerically("<=", maxRequests), "the library does not retry")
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
		g.Expect(findCredentials(newSecret(config), repository)).To(HaveField("Username", user), image)
	}
	_, err := findCredentials(newSecret([]byte(`{"auths": hunter2}`)), name.Repository{})
	g.Expect(err).To(MatchError(And(ContainSubstring("kubectl create secret docker-registry"), Not(ContainSubstring("hunter2")))))
}

func TestADockercfgFileHasNoEnclosingKey(t *testing.T) {
	g := NewWithT(t)
	repository, err := name.NewRepository("registry.example.svc:5000/shop/web")
	g.Expect(err).NotTo(HaveOccurred())
	config := []byte(`{"10.0.0.9:5000": {"auth": "b3RoZXI6cHc="}, "registry.example.svc:5000": {"auth": "PHRva2VuPjpqd3Q="}}`)
	g.Expect(findCredentials(newSecret(config), repository)).To(And(HaveField("Username", "<token>"), HaveField("Password", "jwt")))
	for _, invalid := range []string{``, `{}`, `{"auths": {}}`, `{"credsStore": "desktop"}`} {
		g.Expect(findCredentials(newSecret([]byte(invalid)), repository)).Error().To(MatchError(ContainSubstring("Secret pull has no valid")), invalid)
	}
}

func TestTagListsAreSharedOnlyWithTheSameCredentials(t *testing.T) {
	g := NewWithT(t)
	server, c, clock := setUp(t)
	server.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
		_, password, _ := r.BasicAuth()
		if password != "right" {
			w.Header().Set("WWW-Authenticate", `Basic realm="registry"`)
			w.WriteHeader(http.StatusUnauthorized)
		}
		return password != "right"
	})
	config := func(password string) []byte {
		return fmt.Appendf(nil, `{"auths":{%q:{"username":"robot","password":%q}}}`, server.Host, password)
	}
	g.Expect(listTags(t, c, server, config("right"))).To(HaveLen(1))
	server.AddTags("web", "1.0.1")
	requests := server.Requests()
	g.Expect(listTags(t, c, server, config("right"))).To(HaveLen(1))
	g.Expect(server.Requests()).To(Equal(requests))
	for remedy, other := range map[string][]byte{"Set spec.fixes.registrySecretRef": nil, "rejected Secret pull": config("wrong")} {
		g.Expect(listTags(t, c, server, other)).Error().To(
			And(HaveField("Reason", candorv1alpha1.ReasonRegistryUnauthorized), MatchError(ContainSubstring(remedy))))
	}
	clock.Step(tagsTTL)
	g.Expect(listTags(t, c, server, config("right"))).To(HaveLen(2))
}

func TestAThrottledPageIsRequestedAgain(t *testing.T) {
	for _, refusals := range []int32{maxRetries, maxRetries + 1} {
		g := NewWithT(t)
		server, c, _ := setUp(t)
		for i := range 1200 {
			server.AddTags("web", fmt.Sprint("1.0.", i))
		}
		var attempts atomic.Int32
		server.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
			isThrottled := r.FormValue("last") != "" && attempts.Add(1) <= refusals
			if isThrottled {
				w.WriteHeader(http.StatusTooManyRequests)
			}
			return isThrottled
		})
		if refusals > maxRetries {
			g.Expect(listTags(t, c, server, nil)).Error().To(HaveField("Reason", candorv1alpha1.ReasonRegistryRateLimited))
		} else {
			g.Expect(listTags(t, c, server, nil)).To(HaveLen(1200))
		}
		g.Expect(attempts.Load()).To(BeEquivalentTo(maxRetries + 1))
	}
}

func TestATagIsResolvedWithGetIfHeadHasNoDigest(t *testing.T) {
	for _, status := range []int{http.StatusOK, http.StatusMethodNotAllowed} {
		g := NewWithT(t)
		server, c, _ := setUp(t)
		image, err := server.Push("web", "1.0.1", registryserver.Image{})
		g.Expect(err).NotTo(HaveOccurred())
		server.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
			if r.Method == http.MethodHead {
				w.Header().Set("Content-Type", "application/vnd.oci.image.manifest.v1+json")
				w.Header().Set("Content-Length", "100")
				w.WriteHeader(status)
			}
			return r.Method == http.MethodHead
		})
		repository, err := c.Open(t.Context(), image, PullSecret{})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(repository.Resolve(t.Context(), "1.0.1")).To(Equal(image.Digest))
		g.Expect(repository.Resolve(t.Context(), "9.9.9")).To(BeEmpty())
	}
}

func TestTheMirrorWithTheLongestSourceIsUsed(t *testing.T) {
	g := NewWithT(t)
	mirrors, err := ParseMirrors("docker.io=mirror.example.com/hub/, Quay.io=mirror.example.com:8443, quay.io/shop=shop.example.com/images,")
	g.Expect(err).NotTo(HaveOccurred())
	for image, want := range map[string]string{
		"nginx": "mirror.example.com/hub/library/nginx", "quay.io/shop/web": "shop.example.com/images/web",
		"quay.io/shopping/web": "mirror.example.com:8443/shopping/web", "quay.io.example.org/web": "quay.io.example.org/web",
	} {
		repository, err := name.NewRepository(image)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(mirrors.resolve(repository)).To(HaveField("Name()", want))
	}
	for _, invalid := range []string{
		"docker.io", "docker.io=", "hub=a.example", "*.io=a.example", "docker.io=https://a.example", "docker.io=user:hunter2@a.example",
		"docker.io=a.example/Hub", "docker.io=a.example,index.docker.io=b.example",
	} {
		g.Expect(ParseMirrors(invalid)).Error().To(MatchError(Not(ContainSubstring("hunter2"))), invalid)
	}
}

type fakeIdentity struct {
	host string
	err  error
}

func (f *fakeIdentity) Supports(host string) bool { return host == f.host }

func (f *fakeIdentity) Credentials(context.Context, string) (authn.AuthConfig, error) {
	return authn.AuthConfig{Username: "manager", Password: "token"}, f.err
}

func TestTheIdentityIsUsedOnlyForListedRepositories(t *testing.T) {
	g := NewWithT(t)
	server, c, _ := setUp(t)
	server.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
		user, _, _ := r.BasicAuth()
		if user != "manager" {
			w.Header().Set("WWW-Authenticate", `Basic realm="registry"`)
			w.WriteHeader(http.StatusUnauthorized)
		}
		return user != "manager"
	})
	identity := &fakeIdentity{host: server.Host}
	g.Expect(ParseIdentityScope(server.Host+",quay.io/shop", identity)).Error().To(MatchError(ContainSubstring("entry 2")))
	var err error
	c.Identity, err = ParseIdentityScope(server.Host+"/web", identity)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(listTags(t, c, server, nil)).To(HaveLen(1))
	for repository, isAnonymous := range map[string]bool{"web/api": false, "website": true, "web/../billing": true, "other/web": true} {
		g.Expect(c.Open(t.Context(), candorv1alpha1.Artifact{Registry: server.Host, Repository: repository}, PullSecret{})).
			To(HaveField("IsAnonymous", isAnonymous), repository)
	}
	identity.err = errors.New("role hunter2 cannot be assumed")
	g.Expect(listTags(t, c, server, nil)).Error().To(MatchError(And(ContainSubstring("manager's log"), Not(ContainSubstring("hunter2")))))
}

func TestAnInvalidTagOrDigestIsNotRequested(t *testing.T) {
	g := NewWithT(t)
	server, c, _ := setUp(t)
	repository, err := c.Open(t.Context(), candorv1alpha1.Artifact{Registry: server.Host, Repository: "web"}, PullSecret{})
	g.Expect(err).NotTo(HaveOccurred())
	for _, value := range []string{"", "..", "1/../../../billing/manifests/2", "sha256:ab/../../../billing/manifests/2", "1?a=b", "1%2f2", "1\n"} {
		g.Expect(repository.Resolve(t.Context(), value)).Error().To(MatchError(ContainSubstring("invalid tag")), "%q", value)
		_, err := repository.ListPlatforms(t.Context(), value)
		g.Expect(err).To(MatchError(ContainSubstring("invalid digest")), "%q", value)
	}
	g.Expect(server.Requests()).To(BeZero())
}

// slowPages lets the time of a search run out at every third page.
type slowPages struct{ requested int }

func (s *slowPages) RoundTrip(r *http.Request) (*http.Response, error) {
	if strings.HasSuffix(r.URL.Path, "/tags/list") {
		s.requested++
		if s.requested%3 == 0 {
			return nil, context.DeadlineExceeded
		}
	}
	return http.DefaultTransport.RoundTrip(r)
}

func TestASlowListIsResumed(t *testing.T) {
	g := NewWithT(t)
	server, c, clock := setUp(t)
	c.transport = &slowPages{}
	tags := make([]string, 4500)
	for i := range tags {
		tags[i] = fmt.Sprint("1.0.", i)
	}
	server.AddTags("web", tags...)
	for _, count := range []string{"2000 tags", "4000 tags"} {
		g.Expect(listTags(t, c, server, nil)).Error().To(And(HaveField("After", time.Minute), MatchError(ContainSubstring(count))))
		clock.Step(time.Minute)
	}
	slices.Sort(tags)
	g.Expect(listTags(t, c, server, nil)).To(Equal(tags))
	g.Expect(server.Requests()).To(Equal(1+5), "one ping, and each page once")
}

func TestTheReservedPullsAreLeftToTheNodes(t *testing.T) {
	g := NewWithT(t)
	server, c, _ := setUp(t)
	image, err := server.Push("web", "1.0.1", registryserver.Image{})
	g.Expect(err).NotTo(HaveOccurred())
	repository, err := c.Open(t.Context(), image, PullSecret{})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(repository.CheckPulls(t.Context(), image.Digest, 50)).To(Succeed(), "without a limit")
	server.LimitPulls(51)
	g.Expect(repository.CheckPulls(t.Context(), image.Digest, 50)).To(Succeed())
	for range 2 {
		g.Expect(repository.ListPlatforms(t.Context(), image.Digest)).To(HaveKey("linux/amd64"))
	}
	g.Expect(repository.CheckPulls(t.Context(), image.Digest, 50)).To(HaveField("Reason", candorv1alpha1.ReasonRegistryRateLimited))
	g.Expect(repository.CheckPulls(t.Context(), image.Digest, 49)).To(Succeed(), "the manifest was pulled once")
	g.Expect(*parsePulls(http.Header{"Ratelimit-Limit": {"600"}, "Ratelimit-Remaining": {"3"}})).To(BeZero())
}

func TestAnImageStatesItsBuildDate(t *testing.T) {
	created := time.Date(2026, 10, 1, 9, 30, 0, 0, time.UTC)
	for name, test := range map[string]struct {
		architectures []string
		blobStatus    int
		want          time.Time
		fails         bool
	}{
		"one platform":       {nil, 0, created, false},
		"an index":           {[]string{"amd64", "arm64"}, 0, created, false},
		"a blocked download": {[]string{"amd64", "arm64"}, http.StatusForbidden, time.Time{}, false},
		"an outage":          {[]string{"amd64", "arm64"}, http.StatusBadGateway, time.Time{}, true},
		"a rate limit":       {[]string{"amd64", "arm64"}, http.StatusTooManyRequests, time.Time{}, true},
	} {
		g := NewWithT(t)
		server, c, _ := setUp(t)
		pushed, err := server.Push("web", "1.0.1", registryserver.Image{
			Architectures: test.architectures, Created: created, Revision: "0b1c", Source: "https://example.com/web", Version: "1.0.1",
		})
		g.Expect(err).NotTo(HaveOccurred())
		server.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
			isRefused := test.blobStatus != 0 && strings.Contains(r.URL.Path, "/blobs/")
			if isRefused {
				w.WriteHeader(test.blobStatus)
			}
			return isRefused
		})
		repository, err := c.Open(t.Context(), pushed, PullSecret{})
		g.Expect(err).NotTo(HaveOccurred())
		image, err := repository.ReadImage(t.Context(), pushed.Digest)
		g.Expect(err != nil).To(Equal(test.fails), name)
		g.Expect(image.Created).To(BeTemporally("==", test.want), name)
		if test.blobStatus == 0 {
			g.Expect(image.Revision).To(Equal("0b1c"), name)
			g.Expect(image.Source).To(Equal(Source{Address: "https://example.com/web", Version: "1.0.1"}), name)
		}
		g.Expect(image.Platforms.Has("linux/amd64")).To(Equal(!test.fails), name)
	}
}

func TestADeletedTagIsNeitherListedNorResolved(t *testing.T) {
	g := NewWithT(t)
	server, c, _ := setUp(t)
	pushed, err := server.Push("web", "1.0.1", registryserver.Image{})
	g.Expect(errors.Join(err, server.DeleteTag("web", "1.0.1"))).To(Succeed())
	g.Expect(listTags(t, c, server, nil)).To(ConsistOf("1.0.0"))
	repository, err := c.Open(t.Context(), pushed, PullSecret{})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(repository.Resolve(t.Context(), "1.0.1")).To(BeEmpty())
}
