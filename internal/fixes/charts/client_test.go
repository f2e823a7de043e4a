// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package charts

import (
	"crypto/rand"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	clocktesting "k8s.io/utils/clock/testing"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/fixes/registry"
	"github.com/candor-dev/candor/test/fakes/chartserver"
	"github.com/candor-dev/candor/test/fakes/registryserver"
)

type fixture struct {
	*WithT
	*Client
	clock       *clocktesting.FakeClock
	server      *chartserver.Server
	registry    *registryserver.Server
	web, pushed Source
}

func newHTTPClient(g *WithT, maxBody int64, allow ...string) *http.Client {
	guard, err := netguard.New(netguard.Tenant, netguard.Options{Allow: allow})
	g.Expect(err).NotTo(HaveOccurred())
	httpClient, err := egress.NewClient(egress.Options{Guard: guard, MaxBody: maxBody, MaxRedirects: 3})
	g.Expect(err).NotTo(HaveOccurred())
	return httpClient
}

// setUp publishes the versions of the chart shop in both kinds of repository.
func setUp(t *testing.T, versions ...string) fixture {
	t.Helper()
	f := fixture{WithT: NewWithT(t), clock: clocktesting.NewFakeClock(time.Now()), server: chartserver.Start(), registry: registryserver.Start()}
	t.Cleanup(f.server.Close)
	t.Cleanup(f.registry.Close)
	httpClient := newHTTPClient(f.WithT, MaxIndexBytes, "127.0.0.0/8")
	f.Client = NewClient(httpClient, registry.NewClient(httpClient.Transport, f.clock, func(string) {}), f.clock)
	f.web, f.pushed = Source{URL: f.server.URL, Name: "shop"}, Source{URL: "oci://" + f.registry.Host + "/charts", Name: "shop"}
	for _, version := range versions {
		f.publish(chartserver.Chart{Name: "shop", Version: version, KubeVersion: ">=1.30.0"})
	}
	return f
}

func (f fixture) publish(c chartserver.Chart) string {
	f.server.Add(c)
	digest, err := f.registry.PushChart("charts/"+c.Name, c.Version, c.Archive())
	f.Expect(err).NotTo(HaveOccurred())
	return digest
}

func failWith(reason, text string) types.GomegaMatcher {
	return And(HaveField("Reason", reason), MatchError(ContainSubstring(text)), MatchError(Not(ContainSubstring("hunter2"))))
}

func TestASelectorFindsTheSameArchiveInBothKindsOfRepository(t *testing.T) {
	f := setUp(t, "1.0.0", "1.0.1+build.2", "v1.1.0", "2.0.0-rc.1")
	for _, source := range []Source{f.web, f.pushed, {URL: f.pushed.URL + "/shop"}} {
		f.Expect(f.Versions(t.Context(), source, Shared)).To(HaveLen(4))
		for selector, want := range map[string]string{"1.0.0": "1.0.0", "~1.0": "1.0.1+build.2", "1.1.0": "v1.1.0", "": "v1.1.0", "2.0.0-rc.1": "2.0.0-rc.1"} {
			f.Expect(f.Archive(t.Context(), source, selector)).To(And(HaveField("Version.Version", want), HaveField("KubeVersion", ">=1.30.0"),
				HaveField("Data", chartserver.Chart{Name: "shop", Version: want, KubeVersion: ">=1.30.0"}.Archive())), selector)
		}
		for _, selector := range []string{"3.0.0", "3.x", "no range"} {
			f.Expect(f.Archive(t.Context(), source, selector)).Error().To(failWith(candorv1alpha1.ReasonChartNotFound, "does not have version"))
		}
	}
	digest := f.publish(chartserver.Chart{Name: "shop", Version: "1.2.0"})
	f.Expect(f.Archive(t.Context(), f.pushed, digest)).To(HaveField("Version.Version", "1.2.0"))
}

func TestAnIndexIsSharedAndRequestedAgainConditionally(t *testing.T) {
	f := setUp(t, "1.0.0")
	f.publish(chartserver.Chart{Name: "cart", Version: "1.0.0"})
	readAll := func() {
		var readers sync.WaitGroup
		for _, source := range []Source{f.web, f.web, {URL: f.web.URL + "/", Name: "cart"}, f.pushed} {
			readers.Go(func() {
				if _, err := f.Archive(t.Context(), source, "1.x"); err != nil {
					t.Error(err)
				}
			})
		}
		readers.Wait()
	}
	readAll()
	requests := f.registry.Requests()
	readAll()
	f.Expect([]int{f.server.Requests(), f.registry.Requests()}).To(Equal([]int{3, requests}))

	f.clock.Step(sharedFor)
	f.registry.Intercept(func(_ http.ResponseWriter, r *http.Request) bool {
		if strings.Contains(r.URL.Path, "/blobs/") {
			t.Error("the archive was downloaded again")
		}
		return false
	})
	readAll()
	f.Expect(f.server.Requests()).To(Equal(4))
	f.Expect(f.server.Downloads()).To(Equal(map[string]int{"index.yaml": 1, "shop-1.0.0.tgz": 1, "cart-1.0.0.tgz": 1}))

	f.publish(chartserver.Chart{Name: "shop", Version: "1.0.1"})
	f.clock.Step(recheckAfter)
	f.Expect(f.Versions(t.Context(), f.web, Shared)).To(HaveLen(1))
	f.Expect(f.Archive(t.Context(), f.web, "1.0.1")).To(HaveField("Version.Version", "1.0.1"), "a version that was just deployed")
	f.publish(chartserver.Chart{Name: "shop", Version: "1.0.2"})
	f.Expect(f.Versions(t.Context(), f.web, Current)).To(HaveLen(3))
	f.Expect(f.Versions(t.Context(), f.pushed, Current)).To(HaveLen(3))

	f.publish(chartserver.Chart{Name: "shop", Version: "1.0.3"})
	for _, count := range []int{3, 4} {
		f.clock.Step(3 * time.Minute)
		f.Expect(f.Versions(t.Context(), f.web, Recent)).To(HaveLen(count))
		f.Expect(f.Versions(t.Context(), f.pushed, Recent)).To(HaveLen(count))
	}
}

func TestCredentialsReachOnlyTheRepositoryAndItsChartsAreNotShared(t *testing.T) {
	f := setUp(t, "1.0.0")
	requirePassword := func(w http.ResponseWriter, r *http.Request) bool {
		_, password, _ := r.BasicAuth()
		if password != "hunter2" {
			w.Header().Set("WWW-Authenticate", `Basic realm="charts"`)
			http.Error(w, password, http.StatusUnauthorized)
		}
		return password != "hunter2"
	}
	f.server.Intercept(requirePassword)
	f.registry.Intercept(requirePassword)
	for _, source := range []Source{f.web, f.pushed} {
		config := fmt.Appendf(nil, `{"auths": {%q: {"username": "shop", "password": "hunter2"}}}`, strings.Split(source.URL, "/")[2])
		for _, source.Secret = range []Secret{{Name: "charts", Username: "shop", Password: "hunter2"}, {Name: "charts", DockerConfig: config}} {
			f.Expect(f.Archive(t.Context(), source, "1.0.0")).To(HaveField("Data", Not(BeEmpty())))
		}
		source.Secret = Secret{Name: "charts", Username: "shop", Password: "hunter22"}
		f.Expect(f.Archive(t.Context(), source, "1.0.0")).Error().To(failWith(candorv1alpha1.ReasonChartUnauthorized, "with Secret charts"))
		source.Secret = Secret{}
		f.Expect(f.Archive(t.Context(), source, "1.0.0")).Error().To(failWith(candorv1alpha1.ReasonChartUnauthorized, "Name a Secret"))
	}

	other, chart := setUp(t), chartserver.Chart{Name: "shop", Version: "1.0.1"}
	other.publish(chart)
	other.server.Intercept(func(_ http.ResponseWriter, r *http.Request) bool {
		if r.Header.Get("Authorization") != "" {
			t.Error("another server received the credentials")
		}
		return false
	})
	f.server.Add(chart, func(entry map[string]any) { entry["urls"] = []string{other.server.URL + "/shop-1.0.1.tgz"} })
	f.clock.Step(recheckAfter)
	f.web.Secret = Secret{Name: "charts", Username: "shop", Password: "hunter2"}
	f.Expect(f.Archive(t.Context(), f.web, "1.0.1")).To(HaveField("Data", chart.Archive()))
	f.Expect(other.server.Requests()).To(Equal(1))
}

func TestAnIndexCanReferToARegistry(t *testing.T) {
	f, chart := setUp(t), chartserver.Chart{Name: "shop", Version: "1.0.0"}
	f.Expect(f.registry.PushChart("charts/shop", chart.Version, chart.Archive())).Error().NotTo(HaveOccurred())
	inRegistry := func(entry map[string]any) { entry["urls"] = []string{f.pushed.URL + "/shop:1.0.0"} }
	f.server.Add(chart, inRegistry)
	f.server.Add(chartserver.Chart{Name: "shop", Version: "1.0.1"}, inRegistry)
	f.Expect(f.Archive(t.Context(), f.web, "1.0.0")).To(HaveField("Data", chart.Archive()))
	f.Expect(f.Archive(t.Context(), f.web, "1.0.1")).Error().To(failWith(candorv1alpha1.ReasonChartInvalid, `contains version "1.0.0"`))
}

func TestAnUnusableRepositoryIsNamedWithARemedy(t *testing.T) {
	f := setUp(t)
	list := func() ([]Version, error) { return f.Versions(t.Context(), f.web, Current) }
	f.web.URL = strings.Replace(f.web.URL, "//", "//shop:hunter2@", 1) + "?token=hunter2"
	f.Expect(list()).Error().To(failWith(candorv1alpha1.ReasonChartNotFound, "has no index.yaml (HTTP 404). Check the repository's URL."))
	f.Expect(f.Versions(t.Context(), f.pushed, Current)).Error().To(failWith(candorv1alpha1.ReasonChartNotFound, "Check the URL."))
	f.Expect(f.Versions(t.Context(), Source{URL: "s3://bucket"}, Current)).Error().To(failWith(candorv1alpha1.ReasonChartNotFound, "Use a URL that"))
	f.server.SetFile("index.yaml", []byte("<html>Sign in</html>"))
	f.Expect(list()).Error().To(failWith(candorv1alpha1.ReasonChartInvalid, "is malformed: it has no field named entries. Check"))
	requests := f.server.Requests()
	f.clock.Step(retryDelay)
	f.Expect(f.Versions(t.Context(), f.web, Shared)).Error().To(HaveField("Reason", candorv1alpha1.ReasonChartInvalid))
	f.Expect(f.server.Requests()).To(Equal(requests), "a bad index is shared too")
	f.server.SetFile("index.yaml", []byte("entries: {}"))
	f.Expect(list()).Error().To(failWith(candorv1alpha1.ReasonChartNotFound, "does not list chart shop"))

	respond := func(handle func(http.ResponseWriter)) {
		f.server.Intercept(func(w http.ResponseWriter, _ *http.Request) bool { handle(w); return true })
	}
	respond(func(w http.ResponseWriter) {
		w.Header().Set("Retry-After", "1800")
		w.WriteHeader(http.StatusTooManyRequests)
	})
	f.Expect(list()).Error().To(And(failWith(candorv1alpha1.ReasonChartUnavailable, "HTTP 429"), HaveField("After", 30*time.Minute)))
	respond(func(w http.ResponseWriter) {
		w.Header().Set("Content-Length", "999")
		fmt.Fprint(w, "entries:\n  shop:\n  - version: 1.0.0\n")
	})
	f.Expect(list()).Error().To(failWith(candorv1alpha1.ReasonChartUnavailable, "unexpected EOF"))
	respond(func(w http.ResponseWriter) { w.Header().Set("Content-Length", fmt.Sprint(MaxIndexBytes+1)) })
	f.Expect(list()).Error().To(failWith(candorv1alpha1.ReasonChartInvalid, "exceeds 100 MiB"))
	respond(func(w http.ResponseWriter) {
		fmt.Fprint(w, `{"entries": {"shop": [`, strings.Repeat(`{},`, 200_000), `{}]}}`)
	})
	f.Expect(list()).Error().To(failWith(candorv1alpha1.ReasonChartInvalid, "from a smaller repository"))
	respond(func(w http.ResponseWriter) { _, _ = io.Copy(w, largeIndex(100)) })
	f.http = newHTTPClient(f.WithT, 10_000, "127.0.0.0/8")
	f.Expect(list()).Error().To(failWith(candorv1alpha1.ReasonChartInvalid, "from a smaller repository"))

	f.http, requests = newHTTPClient(f.WithT, MaxIndexBytes), f.server.Requests()
	f.Expect(list()).Error().To(failWith(candorv1alpha1.ReasonChartUnavailable, "Candor cannot read"))
	f.Expect(f.server.Requests()).To(Equal(requests), "the guard blocks the test server's address")
}

func TestARepositoryWithAnUnknownCAGetsTheRemedyForTrust(t *testing.T) {
	f, server := setUp(t), httptest.NewUnstartedServer(nil)
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	defer server.Close()
	f.web.URL = server.URL
	f.Expect(f.Versions(t.Context(), f.web, Current)).Error().To(failWith(candorv1alpha1.ReasonChartUnavailable, egress.TrustRemedy))
}

func TestABadArchiveIsRefused(t *testing.T) {
	f := setUp(t, "1.0.0")
	noise := make([]byte, maxArchiveBytes)
	_, _ = rand.Read(noise)
	half := chartserver.Chart{Name: "half", Version: "1.0.0", Files: map[string]string{"zeros": string(make([]byte, maxExpandedBytes/2))}}.Archive()
	f.publish(chartserver.Chart{Name: "shop", Version: "1.0.1", Files: map[string]string{"noise": string(noise)}})
	f.publish(chartserver.Chart{Name: "shop", Version: "1.0.2", Files: map[string]string{"charts/a.tgz": string(half), "charts/b.tgz": string(half)}})
	f.publish(chartserver.Chart{Name: "shop", Version: "1.0.3", Files: map[string]string{"charts/a.tgz": "text"}})
	f.publish(chartserver.Chart{Name: "shop", Version: "1.0.4", Files: map[string]string{"Chart.yaml": "version: 7.0.0"}})
	f.publish(chartserver.Chart{Name: "shop", Version: "1.0.5", Files: map[string]string{"Chart.yaml": "["}})
	for _, source := range []Source{f.web, f.pushed} {
		for version, text := range map[string]string{
			"1.0.1": "exceeds 10 MiB", "1.0.2": "expands to more than 50 MiB", "1.0.3": "is not a valid gzip", "1.0.4": `contains version "7.0.0"`,
			"1.0.5": "has no valid Chart.yaml",
		} {
			f.Expect(f.Archive(t.Context(), source, version)).Error().To(failWith(candorv1alpha1.ReasonChartInvalid, text))
		}
	}

	replaced := chartserver.Chart{Name: "shop", Version: "1.0.0"}.Archive()
	f.server.SetFile("shop-1.0.0.tgz", replaced)
	f.registry.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
		isBlob := strings.Contains(r.URL.Path, "/blobs/")
		if isBlob {
			_, _ = w.Write(replaced)
		}
		return isBlob
	})
	f.Expect(f.Archive(t.Context(), f.web, "1.0.0")).To(HaveField("Data", replaced), "Helm does not compare it with the index either")
	f.Expect(f.Archive(t.Context(), f.pushed, "1.0.0")).Error().To(failWith(candorv1alpha1.ReasonChartDigestMismatch, "Do not deploy"))
	f.Expect(f.registry.Push("charts/shop", "1.1.0", registryserver.Image{})).Error().NotTo(HaveOccurred())
	f.Expect(f.Archive(t.Context(), f.pushed, "1.1.0")).Error().To(failWith(candorv1alpha1.ReasonChartInvalid, "is not a Helm chart"))
}

func TestAnEndlessDownloadTimesOut(t *testing.T) {
	f := setUp(t, "1.0.0")
	f.Expect(f.Resolve(t.Context(), f.web, "1.0.0")).Error().NotTo(HaveOccurred())
	f.timeout = 50 * time.Millisecond
	f.server.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
		w.(http.Flusher).Flush()
		<-r.Context().Done()
		return true
	})
	f.Expect(f.Archive(t.Context(), f.web, "1.0.0")).Error().To(failWith(candorv1alpha1.ReasonChartUnavailable, "did not end in time"))
}

func TestAnOCIChartIsFoundByItsTagAndWithoutItsBuild(t *testing.T) {
	f := setUp(t, "1.0.1+up5.0.3", "1.0.2+a", "1.0.2+b")
	for _, selector := range []string{"1.0.1_up5.0.3", "1.0.1"} {
		f.Expect(f.Resolve(t.Context(), f.pushed, selector)).To(HaveField("Version", "1.0.1+up5.0.3"), selector)
	}
	for _, selector := range []string{"1.0.1_up5.0.4", "1.0.2"} {
		f.Expect(f.Resolve(t.Context(), f.pushed, selector)).Error().To(failWith(candorv1alpha1.ReasonChartNotFound, "does not have version"), selector)
	}
}
