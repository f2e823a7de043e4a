// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package http

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	clocktesting "k8s.io/utils/clock/testing"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/support/golden"
)

var now = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

func newGuard(t *testing.T, allow ...string) *netguard.Guard {
	t.Helper()
	g, err := netguard.New(netguard.Tenant, netguard.Options{Allow: allow, Setting: "--external-source-allow-cidrs"})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return g
}

func newOptions(t *testing.T, allow ...string) Options {
	t.Helper()
	return Options{Guard: newGuard(t, allow...), Clock: clocktesting.NewFakePassiveClock(now)}
}

// startServer starts a test server with error logging disabled.
func startServer(t *testing.T, start func(*httptest.Server), handler http.HandlerFunc) *httptest.Server {
	t.Helper()
	server := httptest.NewUnstartedServer(handler)
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	start(server)
	t.Cleanup(server.Close)
	return server
}

func newSpec(server *httptest.Server, path string) *fleetmanagementv1alpha1.HTTPSource {
	s := &fleetmanagementv1alpha1.HTTPSource{URL: server.URL, Method: fleetmanagementv1alpha1.MethodGet, RecordsPath: path}
	if certificate := server.Certificate(); certificate != nil {
		s.CACertificates = string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate.Raw}))
	}
	return s
}

func newSource(t *testing.T, spec *fleetmanagementv1alpha1.HTTPSource, secret map[string][]byte) *Source {
	t.Helper()
	s, err := New(newOptions(t, "127.0.0.0/8"), spec, secret)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { _ = s.Close() })
	return s
}

// newStaticSource returns a source whose server always sends the same response.
func newStaticSource(t *testing.T, path, body string) *Source {
	t.Helper()
	return newSource(t, newSpec(startServer(t, (*httptest.Server).Start, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, body) }), path), nil)
}

func newSecret(pairs ...string) map[string][]byte {
	secret := map[string][]byte{}
	for i := 0; i < len(pairs); i += 2 {
		secret[pairs[i]] = []byte(pairs[i+1])
	}
	return secret
}

func asFault(t *testing.T, err error) *fault.Fault {
	t.Helper()
	var f *fault.Fault
	NewWithT(t).Expect(errors.As(err, &f)).To(BeTrue(), "%v", err)
	return f
}

func TestCredentialsAreSent(t *testing.T) {
	basic := func(user, password string) string {
		return "Basic " + base64.StdEncoding.EncodeToString([]byte(user+":"+password))
	}
	for name, test := range map[string]struct {
		secret map[string][]byte
		want   string
	}{
		"none":                                     {nil, ""},
		"a token":                                  {newSecret("bearer-token", "abc.def"), "Bearer abc.def"},
		"a token with a scheme":                    {newSecret("bearer-token", "Token  abc\n"), "Token abc"},
		"a token with the default scheme":          {newSecret("bearer-token", "Bearer abc"), "Bearer abc"},
		"a token with a line break":                {newSecret("bearer-token", "abc\n"), "Bearer abc"},
		"a username and password":                  {newSecret("username", "u", "password", "p: ß"), basic("u", "p: ß")},
		"a username and password with line breaks": {newSecret("username", "u\n", "password", "p\r\n"), basic("u", "p")},
		"a token with a byte order mark":           {newSecret("bearer-token", "\ufeffabc\r\n"), "Bearer abc"},
		"a username and password in UTF-16":        {newSecret("username", "\xff\xfeu\x00", "password", "\xff\xfep\x00"), basic("u", "p")},
		"a token takes precedence":                 {newSecret("username", "u", "password", "p", "bearer-token", "abc"), "Bearer abc"},
		"an empty token":                           {newSecret("username", "u", "password", "p", "bearer-token", " "), basic("u", "p")},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			var got http.Header
			server := startServer(t, (*httptest.Server).StartTLS, func(w http.ResponseWriter, r *http.Request) {
				got = r.Header
				_, _ = io.WriteString(w, "[]")
			})
			_, err := fetch(t.Context(), newSource(t, newSpec(server, ""), test.secret), "")
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(got.Get("Authorization")).To(Equal(test.want))
			g.Expect(got.Get("Accept")).To(Equal("application/json"))
			g.Expect(got.Get("User-Agent")).To(Equal("candor"))
		})
	}
}

func TestTheSizeOfAResponseIsLimited(t *testing.T) {
	record := `{"a":"` + strings.Repeat("x", 1018) + `"},`
	body := "[" + strings.Repeat(record, maxResponse/1024) + "{}]"
	var zipped bytes.Buffer
	writer := gzip.NewWriter(&zipped)
	_, _ = io.WriteString(writer, body)
	_ = writer.Close()
	for name, encoding := range map[string]string{"uncompressed": "", "compressed": "gzip"} {
		t.Run(name, func(t *testing.T) {
			server := startServer(t, (*httptest.Server).Start, func(w http.ResponseWriter, _ *http.Request) {
				if encoding == "" {
					_, _ = io.WriteString(w, body)
					return
				}
				w.Header().Set("Content-Encoding", encoding)
				_, _ = w.Write(zipped.Bytes())
			})
			_, err := fetch(t.Context(), newSource(t, newSpec(server, ""), nil), "")
			NewWithT(t).Expect(err).To(MatchError(ContainSubstring("10485760")))
		})
	}
}

func TestSlowFetchesAreCanceled(t *testing.T) {
	for name, begin := range map[string]string{"before the response": "", "during the response": `[{"id": 1},`} {
		t.Run(name, func(t *testing.T) {
			server := startServer(t, (*httptest.Server).Start, func(w http.ResponseWriter, r *http.Request) {
				if begin != "" {
					_, _ = io.WriteString(w, begin)
					_ = http.NewResponseController(w).Flush()
				}
				<-r.Context().Done()
			})
			s := newSource(t, newSpec(server, ""), nil)
			s.timeout = 100 * time.Millisecond
			_, err := fetch(t.Context(), s, "")
			NewWithT(t).Expect(err).To(MatchError(golden.Message(t)))
		})
	}
	t.Run("if the context is canceled", func(t *testing.T) {
		g := NewWithT(t)
		ctx, cancel := context.WithCancel(t.Context())
		server := startServer(t, (*httptest.Server).Start, func(_ http.ResponseWriter, r *http.Request) {
			cancel()
			<-r.Context().Done()
		})
		_, err := fetch(ctx, newSource(t, newSpec(server, ""), nil), "")
		g.Expect(err).To(MatchError(context.Canceled))
	})
}

func TestUnchangedRecordsAreNotRead(t *testing.T) {
	for name, header := range map[string]http.Header{
		"with an ETag": {"Etag": {`W/"abc"`}},
		"with a date":  {"Last-Modified": {"Sun, 01 Mar 2026 12:00:00 GMT"}},
		"with both":    {"Etag": {`"abc"`}, "Last-Modified": {"Sun, 01 Mar 2026 12:00:00 GMT"}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			var sent http.Header
			server := startServer(t, (*httptest.Server).Start, func(w http.ResponseWriter, r *http.Request) {
				sent = r.Header
				for key, values := range header {
					w.Header()[key] = values
				}
				if r.Header.Get("If-None-Match") == header.Get("ETag") && r.Header.Get("If-Modified-Since") == header.Get("Last-Modified") {
					w.WriteHeader(http.StatusNotModified)
					return
				}
				_, _ = io.WriteString(w, "[{}]")
			})
			s := newSource(t, newSpec(server, ""), nil)
			first, err := fetch(t.Context(), s, "")
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(first.Records).To(HaveLen(1))
			g.Expect(first.Version).NotTo(BeEmpty())
			g.Expect(sent).NotTo(Or(HaveKey("If-None-Match"), HaveKey("If-Modified-Since")))

			second, err := fetch(t.Context(), s, first.Version)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(second).To(Equal(fetchResult{Result: source.Result{Version: first.Version, Unchanged: true}}))

			other := newSpec(server, "")
			other.URL += "/other"
			third, err := fetch(t.Context(), newSource(t, other, nil), first.Version)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(third.Unchanged).To(BeFalse(), "the version belongs to another source")
		})
	}
}

func TestServersWithoutVersionsAreSupported(t *testing.T) {
	g := NewWithT(t)
	result, err := fetch(t.Context(), newStaticSource(t, "", "[{}]"), "")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(result.Version).To(BeEmpty())
	server := startServer(t, (*httptest.Server).Start, func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNotModified) })
	_, err = fetch(t.Context(), newSource(t, newSpec(server, ""), nil), "")
	g.Expect(err).To(MatchError(egress.ErrRedirect), "the request was not conditional")
}

func TestPostRequestsHaveNoBodyAndNoVersion(t *testing.T) {
	g := NewWithT(t)
	var got string
	server := startServer(t, (*httptest.Server).Start, func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		got = r.Method + string(body) + r.Header.Get("If-None-Match")
		w.Header().Set("ETag", `"abc"`)
		_, _ = io.WriteString(w, "[{}]")
	})
	post := newSpec(server, "")
	post.Method = fleetmanagementv1alpha1.MethodPost
	result, err := fetch(t.Context(), newSource(t, post, nil), "x\n\"abc\"\n")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(result.Version).To(BeEmpty())
	g.Expect(got).To(Equal("POST"))
}

func TestErrorResponsesAreReported(t *testing.T) {
	for name, test := range map[string]struct {
		status      int
		after, body string
		kind        fault.Kind
		wait        time.Duration
		want        string
	}{
		"401":                             {401, "", "who are you?", fault.Retry, 0, "401 Unauthorized: who are you?"},
		"404 without a body":              {404, "", "", fault.Retry, 0, "404 Not Found"},
		"an unknown status":               {599, "", "", fault.Retry, 0, "599"},
		"a long body":                     {500, "", strings.Repeat("word\n", 100), fault.Retry, 0, "500 Internal Server Error: " + strings.Repeat("word ", 39) + "wo…"},
		"429 with seconds":                {429, "7", "", fault.Wait, 7 * time.Second, "429 Too Many Requests"},
		"503 with a date":                 {503, "Sun, 01 Mar 2026 12:02:00 GMT", "", fault.Wait, 2 * time.Minute, "503 Service Unavailable"},
		"429 with a delay of one day":     {429, "86400", "", fault.Wait, time.Hour, "429 Too Many Requests"},
		"429 with a date that has passed": {429, "Sun, 01 Mar 2026 11:00:00 GMT", "", fault.Retry, 0, "429 Too Many Requests"},
		"429 without a delay":             {429, "", "", fault.Retry, 0, "429 Too Many Requests"},
		"500 with seconds":                {500, "7", "", fault.Retry, 0, "500 Internal Server Error"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			server := startServer(t, (*httptest.Server).Start, func(w http.ResponseWriter, _ *http.Request) {
				if test.after != "" {
					w.Header().Set("Retry-After", test.after)
				}
				w.WriteHeader(test.status)
				_, _ = io.WriteString(w, test.body)
			})
			_, err := fetch(t.Context(), newSource(t, newSpec(server, ""), nil), "")
			g.Expect(err).To(MatchError(HaveSuffix(test.want)))
			f := asFault(t, err)
			g.Expect(f.Kind).To(Equal(test.kind))
			g.Expect(f.After).To(Equal(test.wait))
			g.Expect(f.Reason).To(Equal("SourceFailed"))
		})
	}
}

func TestErrorsContainNoSecrets(t *testing.T) {
	echo := func(w http.ResponseWriter, r *http.Request) {
		w.WriteHeader(http.StatusForbidden)
		_, password, _ := r.BasicAuth()
		_, _ = fmt.Fprintf(w, "%s %s %s %s %s", r.URL, r.Header.Get("Authorization"), r.URL.Query().Get("sig"), password, r.URL.RawQuery)
	}
	handlers := map[string]http.HandlerFunc{
		"a server that echoes the request": echo,
		"a redirect": func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, "http://hunter2:hunter2@10.0.0.1/?hunter2="+r.URL.RawQuery, http.StatusFound)
		},
		"a server that echoes the query":      func(w http.ResponseWriter, r *http.Request) { _, _ = io.WriteString(w, r.URL.RawQuery) },
		"a server that closes the connection": func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) },
	}
	for name, handler := range handlers {
		for kind, secret := range map[string]map[string][]byte{
			"a token with a scheme": newSecret("bearer-token", "Token hunter2"),
			"a token":               newSecret("bearer-token", "hunter2"), "a username and password": newSecret("username", "u", "password", "hunter2"), "a password with non-ASCII characters": newSecret("username", "u", "password", "x-hunter2-ß"),
		} {
			t.Run(name+" with "+kind, func(t *testing.T) {
				g := NewWithT(t)
				endpoint := newSpec(startServer(t, (*httptest.Server).StartTLS, handler), "")
				endpoint.URL += "/api?sig=%20hunter2%2B&hunter2"
				_, err := fetch(t.Context(), newSource(t, endpoint, secret), "")
				g.Expect(err).To(HaveOccurred())
				g.Expect(err.Error()).NotTo(ContainSubstring("hunter2"))
				g.Expect(err.Error()).NotTo(ContainSubstring(base64.StdEncoding.EncodeToString([]byte("u:hunter2"))))
			})
		}
	}
	t.Run("no server", func(t *testing.T) {
		server := startServer(t, (*httptest.Server).StartTLS, echo)
		endpoint := newSpec(server, "")
		server.Close()
		endpoint.URL += "/hunter2?hunter2"
		_, err := fetch(t.Context(), newSource(t, endpoint, newSecret("bearer-token", "hunter2")), "")
		NewWithT(t).Expect(err).To(MatchError(golden.Message(t)))
	})
	t.Run("an untrusted certificate", func(t *testing.T) {
		endpoint := newSpec(startServer(t, (*httptest.Server).StartTLS, echo), "")
		endpoint.CACertificates = ""
		_, err := fetch(t.Context(), newSource(t, endpoint, newSecret("bearer-token", "hunter2")), "")
		NewWithT(t).Expect(err).To(MatchError(Not(ContainSubstring("hunter2"))))
		NewWithT(t).Expect(err).To(MatchError(HaveSuffix(egress.TrustRemedy)))
		message, _, _ := strings.Cut(err.Error(), ": x509:") // the rest depends on the operating system
		NewWithT(t).Expect(message).To(golden.Message(t))
	})
	t.Run("a server without TLS", func(t *testing.T) {
		endpoint := newSpec(startServer(t, (*httptest.Server).Start, echo), "")
		endpoint.URL = strings.Replace(endpoint.URL, "http://", "https://", 1)
		_, err := fetch(t.Context(), newSource(t, endpoint, newSecret("bearer-token", "hunter2")), "")
		NewWithT(t).Expect(err).To(MatchError(golden.Message(t)))
	})
}

// maskPorts returns err's message, with each test server's port replaced by a placeholder.
func maskPorts(err error) string {
	return regexp.MustCompile(`127\.0\.0\.1:\d+`).ReplaceAllString(fmt.Sprint(err), "127.0.0.1:PORT")
}

// fetchResult combines a source.Result with the fetched records.
type fetchResult struct {
	source.Result
	Records []source.Record
}

func fetch(ctx context.Context, s source.Source, known string) (fetchResult, error) {
	var f fetchResult
	var err error
	f.Result, err = s.Fetch(ctx, known, func(record source.Record) { f.Records = append(f.Records, record) })
	if err != nil {
		f.Records = nil
	}
	return f, err
}
