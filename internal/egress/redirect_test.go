// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package egress

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/test/support/golden"
)

// sendRequest sends a request without a body and returns the response status and body. It unwraps the url.Error that http.Client returns.
func sendRequest(ctx context.Context, client *http.Client, method, address string, header http.Header) (string, error) {
	request, err := http.NewRequestWithContext(ctx, method, address, http.NoBody)
	if err != nil {
		return "", err
	}
	request.Header = header.Clone()
	response, err := client.Do(request)
	if wrapped := (*url.Error)(nil); errors.As(err, &wrapped) {
		return "", wrapped.Err
	}
	if err != nil {
		return "", err
	}
	defer func() { _ = response.Body.Close() }()
	read, err := io.ReadAll(response.Body)
	return response.Status + ": " + string(read), err
}

var headersWithSecrets = http.Header{
	"Authorization": {"Bearer hunter2"}, "Cookie": {"session=hunter2"}, "X-Api-Key": {"hunter2"}, "Accept": {"application/json"},
	"If-None-Match": {`"1"`}, "User-Agent": {"candor"},
}

// echoHandler responds with the request's method and the names of its headers.
func echoHandler(w http.ResponseWriter, r *http.Request) {
	_, _ = io.WriteString(w, r.Method)
	for _, name := range []string{"Authorization", "Cookie", "X-Api-Key", "Accept", "If-None-Match", "User-Agent", "Referer"} {
		if value := r.Header.Get(name); value != "" {
			_, _ = io.WriteString(w, " "+name)
		}
	}
}

const (
	withAllHeaders     = "200 OK: GET Authorization Cookie X-Api-Key Accept If-None-Match User-Agent"
	withoutCredentials = "200 OK: GET Accept If-None-Match User-Agent"
)

func TestCredentialsAreNotSentToOtherOrigins(t *testing.T) {
	other := startServer(t, startHTTP, echoHandler)
	secure := startServer(t, startHTTPS, echoHandler)
	var first *httptest.Server
	first = startServer(t, startHTTP, func(w http.ResponseWriter, r *http.Request) {
		localhost := strings.Replace(first.URL, "127.0.0.1", "localhost", 1)
		switch r.URL.Path {
		case "/echo":
			echoHandler(w, r)
		case "/same":
			http.Redirect(w, r, "/echo", http.StatusFound)
		case "/port":
			http.Redirect(w, r, other.URL, http.StatusFound)
		case "/host":
			http.Redirect(w, r, localhost+"/echo", http.StatusTemporaryRedirect)
		case "/scheme":
			http.Redirect(w, r, secure.URL, http.StatusMovedPermanently)
		case "/back":
			http.Redirect(w, r, localhost+"/home", http.StatusPermanentRedirect)
		case "/home":
			http.Redirect(w, r, first.URL+"/echo", http.StatusSeeOther)
		case "/userinfo":
			w.Header().Set("Location", strings.Replace(first.URL, "http://", "http://user:password@", 1)+"/echo#fragment")
			w.WriteHeader(http.StatusFound)
		}
	})
	client := newTestClient(t, Options{MaxRedirects: 3, CABundle: certificatePEM(secure)})
	for name, test := range map[string]struct{ path, want string }{
		"the same origin":               {"/same", withAllHeaders},
		"another port":                  {"/port", withoutCredentials},
		"another host":                  {"/host", withoutCredentials},
		"another scheme":                {"/scheme", withoutCredentials},
		"another host and back":         {"/back", withoutCredentials},
		"the same origin with userinfo": {"/userinfo", withAllHeaders},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			response, err := sendRequest(t.Context(), client, http.MethodGet, first.URL+test.path, headersWithSecrets)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(response).To(Equal(test.want))
		})
	}
}

func TestRedirectsFromHTTPSToHTTPAreRejected(t *testing.T) {
	g := NewWithT(t)
	requests := 0
	plain := startServer(t, startHTTP, func(http.ResponseWriter, *http.Request) { requests++ })
	secure := startServer(t, startHTTPS, func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, plain.URL+"/?token=hunter2", http.StatusFound)
	})
	_, err := sendRequest(t.Context(), newTestClient(t, Options{MaxRedirects: 3, CABundle: certificatePEM(secure)}), http.MethodGet, secure.URL, headersWithSecrets)
	g.Expect(err).To(MatchError(ErrRedirect))
	g.Expect(strings.NewReplacer(secure.URL, "SECURE", plain.URL, "PLAIN").Replace(err.Error())).To(golden.Message(t))
	g.Expect(requests).To(BeZero())
}

func TestMaxRedirects(t *testing.T) {
	requests := 0
	server := startServer(t, startHTTP, func(w http.ResponseWriter, r *http.Request) {
		requests++
		if rest := strings.TrimPrefix(r.URL.Path, "/"); rest != "" {
			http.Redirect(w, r, "/"+rest[1:], http.StatusFound)
			return
		}
		helloHandler(w, r)
	})
	client := newTestClient(t, Options{MaxRedirects: 3})
	for path, want := range map[string]string{
		"/":     "200 OK: hello over HTTP/1.1",
		"/1":    "200 OK: hello over HTTP/1.1",
		"/123":  "200 OK: hello over HTTP/1.1",
		"/1234": "",
	} {
		t.Run(path, func(t *testing.T) {
			g := NewWithT(t)
			requests = 0
			response, err := sendRequest(t.Context(), client, http.MethodGet, server.URL+path, nil)
			g.Expect(response).To(Equal(want))
			if want == "" {
				g.Expect(err).To(MatchError(ErrRedirect))
				g.Expect(strings.ReplaceAll(err.Error(), server.URL, "SERVER")).To(golden.Message(t))
				g.Expect(requests).To(Equal(4))
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(requests).To(Equal(len(path)))
		})
	}
}

func TestRedirectTargetsAreChecked(t *testing.T) {
	for name, location := range map[string]string{
		"address of a cloud metadata service": "http://169.254.169.254/latest/meta-data?hunter2",
		"name of a cloud metadata service":    "http://metadata.google.internal/",
		"unsupported protocol":                "gopher://127.0.0.1/hunter2",
		"file":                                "file:///etc/hunter2",
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			server := startServer(t, startHTTP, func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Location", location)
				w.WriteHeader(http.StatusFound)
			})
			_, err := sendRequest(t.Context(), newTestClient(t, Options{MaxRedirects: 3}), http.MethodGet, server.URL, nil)
			g.Expect(err).To(MatchError(netguard.ErrDisallowed))
			g.Expect(strings.ReplaceAll(err.Error(), server.URL, "SERVER")).To(golden.Message(t))
			g.Expect(err.Error()).NotTo(ContainSubstring("hunter2"))
		})
	}
}

func TestDNSRebindingIsBlocked(t *testing.T) {
	g := NewWithT(t)
	requests := 0
	var server *httptest.Server
	server = startServer(t, startHTTP, func(w http.ResponseWriter, _ *http.Request) {
		requests++
		w.Header().Set("Connection", "close")
		w.Header().Set("Location", "http://rebinding.example.:"+serverPort(server))
		w.WriteHeader(http.StatusFound)
	})
	guard, err := netguard.New(netguard.Tenant, netguard.Options{Allow: []string{"127.0.0.0/8"}})
	g.Expect(err).NotTo(HaveOccurred())
	dialer := guard.Dialer()
	dialer.Resolver = newFakeResolver("127.0.0.1", "10.0.0.1")
	client, err := newClient(Options{Guard: guard, MaxBody: maxBody, MaxRedirects: 3}, dialer)
	g.Expect(err).NotTo(HaveOccurred())
	_, err = sendRequest(t.Context(), client, http.MethodGet, "http://rebinding.example.:"+serverPort(server), nil)
	g.Expect(err).To(MatchError(netguard.ErrDisallowed))
	g.Expect(err).To(MatchError(ContainSubstring("10.0.0.1")))
	g.Expect(requests).To(Equal(1))
}

func serverPort(server *httptest.Server) string {
	return strings.TrimPrefix(server.Listener.Addr().String(), "127.0.0.1:")
}

func TestRedirectMethods(t *testing.T) {
	for name, test := range map[string]struct {
		method string
		status int
		want   string
	}{
		"303 after POST": {http.MethodPost, 303, "200 OK: GET"},
		"302 after POST": {http.MethodPost, 302, "200 OK: GET"},
		"307 after POST": {http.MethodPost, 307, "200 OK: POST"},
		"308 after POST": {http.MethodPost, 308, "200 OK: POST"},
		"301 after GET":  {http.MethodGet, 301, "200 OK: GET"},
		"302 after HEAD": {http.MethodHead, 302, "200 OK: "},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			server := startServer(t, startHTTP, func(w http.ResponseWriter, r *http.Request) {
				if r.URL.Path == "/end" {
					_, _ = io.WriteString(w, r.Method)
					return
				}
				w.Header().Set("Location", "/end")
				w.WriteHeader(test.status)
			})
			response, err := sendRequest(t.Context(), newTestClient(t, Options{MaxRedirects: 1}), test.method, server.URL, nil)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(response).To(Equal(test.want))
		})
	}
}

func TestInvalidRedirectsAreRejected(t *testing.T) {
	for name, test := range map[string]struct {
		status   int
		location string
	}{
		"300 Multiple Choices":             {300, "/end"},
		"305 Use Proxy":                    {305, "/end"},
		"302 without Location":             {302, ""},
		"302 with an invalid Location":     {302, "http://hunter2%zz/"},
		"304 for an unconditional request": {304, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			server := startServer(t, startHTTP, func(w http.ResponseWriter, _ *http.Request) {
				if test.location != "" {
					w.Header().Set("Location", test.location)
				}
				w.WriteHeader(test.status)
			})
			_, err := sendRequest(t.Context(), newTestClient(t, Options{MaxRedirects: 3}), http.MethodGet, server.URL, nil)
			g.Expect(err).To(MatchError(ErrRedirect))
			g.Expect(strings.ReplaceAll(err.Error(), server.URL, "SERVER")).To(golden.Message(t))
			g.Expect(err.Error()).NotTo(ContainSubstring("hunter2"))
		})
	}
}

func TestRequestsWithABodyAreNotRedirected(t *testing.T) {
	server := startServer(t, startHTTP, func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, "/end", http.StatusTemporaryRedirect)
	})
	_, err := post(t.Context(), newTestClient(t, Options{MaxRedirects: 3}), server.URL)
	g := NewWithT(t)
	g.Expect(err).To(MatchError(ErrRedirect))
	g.Expect(strings.ReplaceAll(err.Error(), server.URL, "SERVER")).To(golden.Message(t))
}

func TestNotModifiedIsReturnedForConditionalRequests(t *testing.T) {
	server := startServer(t, startHTTP, func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNotModified) })
	for _, header := range []string{"If-None-Match", "If-Modified-Since"} {
		g := NewWithT(t)
		response, err := sendRequest(t.Context(), newTestClient(t, Options{}), http.MethodGet, server.URL, http.Header{header: {"x"}})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(response).To(Equal("304 Not Modified: "))
	}
}

func TestProxyGuardChecksTheProxy(t *testing.T) {
	g := NewWithT(t)
	var requests []string
	proxy := startServer(t, startHTTP, func(w http.ResponseWriter, r *http.Request) {
		requests = append(requests, r.URL.String())
		if r.URL.Path == "/private" {
			http.Redirect(w, r, "http://10.0.0.1/", http.StatusFound)
			return
		}
		helloHandler(w, r)
	})
	direct := startServer(t, startHTTP, helloHandler)
	tenant, err := netguard.New(netguard.Tenant, netguard.Options{})
	g.Expect(err).NotTo(HaveOccurred())
	selectProxy := func(request *http.Request) (*url.URL, error) {
		if request.URL.Hostname() == "direct.example.com" {
			return nil, nil
		}
		return url.Parse(proxy.URL)
	}
	options := Options{Guard: tenant, Proxy: selectProxy, ProxyGuard: newAdministratorGuard(t, netguard.Options{}), MaxRedirects: 3}
	client := newTestClient(t, options)

	_, err = sendRequest(t.Context(), client, http.MethodGet, "http://cmdb.example.com/hosts", nil)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(requests).To(Equal([]string{"http://cmdb.example.com/hosts"}))

	_, err = sendRequest(t.Context(), client, http.MethodGet, "http://10.0.0.1/", nil)
	g.Expect(err).To(MatchError(netguard.ErrDisallowed), "the destination is blocked for tenants")
	_, err = sendRequest(t.Context(), client, http.MethodGet, "http://cmdb.example.com/private", nil)
	g.Expect(err).To(MatchError(netguard.ErrDisallowed), "the redirect target is blocked")

	dialer := tenant.Dialer()
	dialer.Resolver = newFakeResolver("127.0.0.1")
	options.MaxBody = maxBody
	client, err = newClient(options, dialer)
	g.Expect(err).NotTo(HaveOccurred())
	_, err = sendRequest(t.Context(), client, http.MethodGet, "http://direct.example.com:"+serverPort(direct), nil)
	g.Expect(err).To(MatchError(netguard.ErrDisallowed), "Guard checks requests without a proxy")

	options.ProxyGuard = newAdministratorGuard(t, netguard.Options{Deny: []string{"127.0.0.0/8"}})
	_, err = sendRequest(t.Context(), newTestClient(t, options), http.MethodGet, "http://cmdb.example.com/hosts", nil)
	g.Expect(err).To(MatchError(netguard.ErrDisallowed), "the proxy is blocked")

	options.ProxyGuard = nil
	_, err = sendRequest(t.Context(), newTestClient(t, options), http.MethodGet, "http://cmdb.example.com/hosts", nil)
	g.Expect(err).To(MatchError(netguard.ErrDisallowed), "Guard checks the proxy if ProxyGuard is not set")
	g.Expect(requests).To(HaveLen(2))
}
