// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package egress

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/tls"
	"encoding/binary"
	"encoding/pem"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/test/support/golden"
)

const maxBody = 1 << 20

func newAdministratorGuard(t *testing.T, options netguard.Options) *netguard.Guard {
	t.Helper()
	guard, err := netguard.New(netguard.Administrator, options)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return guard
}

// newTestClient returns a client that limits response bodies to maxBody. options.Guard defaults to the Administrator profile.
func newTestClient(t *testing.T, options Options) *http.Client {
	t.Helper()
	if options.Guard == nil {
		options.Guard = newAdministratorGuard(t, netguard.Options{})
	}
	options.MaxBody = maxBody
	client, err := NewClient(options)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(client.CloseIdleConnections)
	return client
}

// startServer starts a server with logging disabled.
func startServer(t *testing.T, start func(*httptest.Server), handler http.HandlerFunc) *httptest.Server {
	t.Helper()
	server := httptest.NewUnstartedServer(handler)
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	start(server)
	t.Cleanup(server.Close)
	return server
}

func startHTTP(s *httptest.Server) { s.Start() }
func startHTTPS(s *httptest.Server) {
	s.EnableHTTP2 = true
	s.StartTLS()
}

func helloHandler(w http.ResponseWriter, r *http.Request) {
	_, _ = io.WriteString(w, "hello over "+r.Proto)
}

// post sends a POST request and returns the response body. It unwraps the url.Error that http.Client returns.
func post(ctx context.Context, client *http.Client, address string) (string, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, address, strings.NewReader("{}"))
	if err != nil {
		return "", err
	}
	response, err := client.Do(request)
	if wrapped := (*url.Error)(nil); errors.As(err, &wrapped) {
		return "", wrapped.Err
	}
	if err != nil {
		return "", err
	}
	defer func() { _ = response.Body.Close() }()
	read, err := io.ReadAll(response.Body)
	return string(read), err
}

// certificatePEM returns a server's PEM certificate, or nil if the server does not use TLS.
func certificatePEM(s *httptest.Server) []byte {
	if s.Certificate() == nil {
		return nil
	}
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.Certificate().Raw})
}

func TestNewClientRequiresAGuardAndMaxBody(t *testing.T) {
	_, err := NewClient(Options{MaxBody: 1})
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("Options.Guard")))
	_, err = NewClient(Options{Guard: newAdministratorGuard(t, netguard.Options{})})
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("Options.MaxBody")))
}

func TestAPrivateCAIsTrustedOnlyWithItsBundle(t *testing.T) {
	g := NewWithT(t)
	server := startServer(t, startHTTPS, helloHandler)

	_, err := post(t.Context(), newTestClient(t, Options{}), server.URL)
	g.Expect(err).To(MatchError(ContainSubstring("certificate signed by unknown authority")))

	response, err := post(t.Context(), newTestClient(t, Options{CABundle: certificatePEM(server)}), server.URL)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(response).To(Equal("hello over HTTP/2.0"))
}

func TestTLS12IsRequired(t *testing.T) {
	for version, accepted := range map[uint16]bool{tls.VersionTLS11: false, tls.VersionTLS12: true} {
		t.Run(tls.VersionName(version), func(t *testing.T) {
			g := NewWithT(t)
			server := startServer(t, func(s *httptest.Server) {
				s.TLS = &tls.Config{MinVersion: tls.VersionTLS10, MaxVersion: version}
				s.StartTLS()
			}, helloHandler)
			_, err := post(t.Context(), newTestClient(t, Options{CABundle: certificatePEM(server)}), server.URL)
			if accepted {
				g.Expect(err).NotTo(HaveOccurred())
				return
			}
			g.Expect(err).To(MatchError(ContainSubstring("protocol version")))
		})
	}
}

func TestRedirectsAreRejectedByDefault(t *testing.T) {
	for name, test := range map[string]struct {
		status   int
		location string
	}{
		"301 to another server":            {301, "https://elsewhere.example/v1"},
		"307 to another server":            {307, "https://elsewhere.example/v1"},
		"308 to the same server":           {308, "/v1/"},
		"302 with credentials in the URL":  {302, "https://user:hunter2@elsewhere.example/?sig=hunter2#hunter2"},
		"302 without Location":             {302, ""},
		"302 with an invalid Location":     {302, "http://hunter2:hunter2%zz/"},
		"300":                              {300, ""},
		"304 for an unconditional request": {304, ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			requests := 0
			server := startServer(t, startHTTP, func(w http.ResponseWriter, _ *http.Request) {
				requests++
				if test.location != "" {
					w.Header().Set("Location", test.location)
				}
				w.WriteHeader(test.status)
			})
			_, err := post(t.Context(), newTestClient(t, Options{}), server.URL)
			g.Expect(err).To(MatchError(ErrRedirect))
			g.Expect(strings.ReplaceAll(err.Error(), server.URL, "SERVER")).To(golden.Message(t))
			g.Expect(err.Error()).NotTo(ContainSubstring("hunter2"))
			g.Expect(requests).To(Equal(1))
		})
	}
}

func TestResponseBodiesAreLimited(t *testing.T) {
	gzipZeros := func(size int) []byte {
		var buffer bytes.Buffer
		writer := gzip.NewWriter(&buffer)
		_, _ = writer.Write(make([]byte, size))
		_ = writer.Close()
		return buffer.Bytes()
	}
	for name, test := range map[string]struct {
		body     []byte
		gzip     bool
		tooLarge bool
	}{
		"1 MiB":              {body: make([]byte, maxBody)},
		"1 MiB and one byte": {body: make([]byte, maxBody+1), tooLarge: true},
		"10 MiB":             {body: make([]byte, 10<<20), tooLarge: true},
		"10 MiB with gzip":   {body: gzipZeros(10 << 20), gzip: true, tooLarge: true},
		"1 MiB with gzip":    {body: gzipZeros(maxBody), gzip: true},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			server := startServer(t, startHTTP, func(w http.ResponseWriter, _ *http.Request) {
				if test.gzip {
					w.Header().Set("Content-Encoding", "gzip")
				}
				_, _ = w.Write(test.body)
			})
			response, err := post(t.Context(), newTestClient(t, Options{}), server.URL)
			g.Expect(response).To(HaveLen(maxBody))
			if test.tooLarge {
				g.Expect(err).To(MatchError(ErrBodyTooLarge))
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
		})
	}
}

func TestErrBodyTooLargeIsReturnedByEveryRead(t *testing.T) {
	g := NewWithT(t)
	server := startServer(t, startHTTP, func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(make([]byte, maxBody+1)) })
	response, err := newTestClient(t, Options{}).Get(server.URL)
	g.Expect(err).NotTo(HaveOccurred())
	defer func() { _ = response.Body.Close() }()
	for range 2 {
		_, err = io.ReadAll(response.Body)
		g.Expect(err).To(MatchError(ErrBodyTooLarge))
	}
}

func TestResponseHeadersAreLimited(t *testing.T) {
	server := startServer(t, startHTTP, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("X-Long", strings.Repeat("x", 2*maxHeaderBytes))
	})
	_, err := post(t.Context(), newTestClient(t, Options{}), server.URL)
	NewWithT(t).Expect(err).To(HaveOccurred())
}

func TestCanceledContextAbortsTheRequest(t *testing.T) {
	for protocol, start := range map[string]func(*httptest.Server){"HTTP/1.1": startHTTP, "HTTP/2": startHTTPS} {
		t.Run("before the response over "+protocol, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			server := startServer(t, start, func(_ http.ResponseWriter, r *http.Request) {
				_, _ = io.ReadAll(r.Body)
				cancel()
				<-r.Context().Done()
			})
			_, err := post(ctx, newTestClient(t, Options{CABundle: certificatePEM(server)}), server.URL)
			NewWithT(t).Expect(err).To(MatchError(context.Canceled))
		})
		t.Run("while reading the body over "+protocol, func(t *testing.T) {
			g := NewWithT(t)
			ctx, cancel := context.WithCancel(t.Context())
			server := startServer(t, start, func(w http.ResponseWriter, r *http.Request) {
				_, _ = io.WriteString(w, "{")
				_ = http.NewResponseController(w).Flush()
				<-r.Context().Done()
			})
			request, err := http.NewRequestWithContext(ctx, http.MethodPost, server.URL, http.NoBody)
			g.Expect(err).NotTo(HaveOccurred())
			response, err := newTestClient(t, Options{CABundle: certificatePEM(server)}).Do(request)
			g.Expect(err).NotTo(HaveOccurred())
			cancel()
			_, err = io.ReadAll(response.Body)
			g.Expect(err).To(MatchError(context.Canceled))
			g.Expect(response.Body.Close()).To(Succeed())
		})
	}
}

func TestProxyAddressIsChecked(t *testing.T) {
	g := NewWithT(t)
	var requests []string
	proxy := startServer(t, startHTTP, func(w http.ResponseWriter, r *http.Request) {
		requests = append(requests, r.URL.String())
		helloHandler(w, r)
	})
	selectProxy := func(*http.Request) (*url.URL, error) { return url.Parse(proxy.URL) }

	_, err := post(t.Context(), newTestClient(t, Options{Proxy: selectProxy}), "http://models.example/v1")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(requests).To(Equal([]string{"http://models.example/v1"}))

	_, err = post(t.Context(), newTestClient(t, Options{Proxy: selectProxy}), "http://169.254.169.254/latest")
	g.Expect(err).To(MatchError(netguard.ErrDisallowed), "the destination is blocked")

	denied := newAdministratorGuard(t, netguard.Options{Deny: []string{"127.0.0.0/8"}})
	_, err = post(t.Context(), newTestClient(t, Options{Proxy: selectProxy, Guard: denied}), "http://models.example/v1")
	g.Expect(err).To(MatchError(netguard.ErrDisallowed), "the proxy is blocked")
	g.Expect(requests).To(HaveLen(1))
}

func TestProxyVariablesAreIgnored(t *testing.T) {
	t.Setenv("HTTP_PROXY", "http://127.0.0.1:1")
	NewWithT(t).Expect(newTestClient(t, Options{}).Transport.(*transport).pools.next.Proxy).To(BeNil())
}

func TestErrorsContainNoSecrets(t *testing.T) {
	stopped := startServer(t, startHTTP, helloHandler)
	stopped.Close()
	brokenProxy := func(*http.Request) (*url.URL, error) {
		return nil, errors.New("invalid proxy address http://user:hunter2@proxy")
	}
	stoppedProxy := func(*http.Request) (*url.URL, error) {
		return url.Parse(strings.Replace(stopped.URL, "http://", "http://user:hunter2@", 1))
	}
	for name, test := range map[string]struct {
		options Options
		address string
		want    string
	}{
		"blocked address":       {Options{}, "https://user:hunter2@169.254.169.254/?token=hunter2", "169.254.169.254/32"},
		"unsupported scheme":    {Options{}, "hunter2://user:hunter2@models.example/?token=hunter2", "http://"},
		"unavailable server":    {Options{}, strings.Replace(stopped.URL, "http://", "http://user:hunter2@", 1) + "/?token=hunter2", "connection refused"},
		"invalid proxy address": {Options{Proxy: brokenProxy}, "https://models.example/", "HTTPS_PROXY"},
		"unavailable proxy":     {Options{Proxy: stoppedProxy}, "https://models.example/", "connection refused"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := post(t.Context(), newTestClient(t, test.options), test.address)
			NewWithT(t).Expect(err).To(MatchError(ContainSubstring(test.want)))
			NewWithT(t).Expect(err.Error()).NotTo(ContainSubstring("hunter2"))
		})
	}
}

// newFakeResolver returns a resolver that serves the given addresses in order, one per A query.
func newFakeResolver(addresses ...string) *net.Resolver {
	next := make(chan netip.Addr, len(addresses))
	for _, address := range addresses {
		next <- netip.MustParseAddr(address)
	}
	return &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		client, server := net.Pipe()
		go respondToQuery(server, next)
		return client, nil
	}}
}

// respondToQuery responds to one DNS query. It uses TCP framing, in which each message is prefixed with its length. Only A records are
// supported.
func respondToQuery(connection net.Conn, next <-chan netip.Addr) {
	defer func() { _ = connection.Close() }()
	var length [2]byte
	if _, err := io.ReadFull(connection, length[:]); err != nil {
		return
	}
	query := make([]byte, binary.BigEndian.Uint16(length[:]))
	if _, err := io.ReadFull(connection, query); err != nil {
		return
	}
	const header, ipv4 = 12, 1
	end := header + bytes.IndexByte(query[header:], 0) + 5
	question := query[header:end]
	message := append([]byte{query[0], query[1], 0x81, 0x80, 0, 1, 0, 0, 0, 0, 0, 0}, question...)
	if binary.BigEndian.Uint16(question[len(question)-4:]) == ipv4 {
		message[7] = 1
		message = append(message, 0xc0, header, 0, ipv4, 0, 1, 0, 0, 0, 0, 0, 4)
		message = append(message, (<-next).AsSlice()...)
	}
	_, _ = connection.Write(append(binary.BigEndian.AppendUint16(nil, uint16(len(message))), message...))
}

func TestResolvedAddressesAreCheckedOnEveryConnection(t *testing.T) {
	g := NewWithT(t)
	requests := 0
	server := startServer(t, startHTTP, func(w http.ResponseWriter, r *http.Request) {
		requests++
		helloHandler(w, r)
	})
	_, port, err := net.SplitHostPort(server.Listener.Addr().String())
	g.Expect(err).NotTo(HaveOccurred())
	guard := newAdministratorGuard(t, netguard.Options{})
	dialer := guard.Dialer()
	dialer.Resolver = newFakeResolver("127.0.0.1", "169.254.169.254")
	client, err := newClient(Options{Guard: guard, MaxBody: maxBody}, dialer)
	g.Expect(err).NotTo(HaveOccurred())

	_, err = post(t.Context(), client, "http://rebinding.example.:"+port)
	g.Expect(err).NotTo(HaveOccurred())
	client.CloseIdleConnections()
	_, err = post(t.Context(), client, "http://rebinding.example.:"+port)
	g.Expect(err).To(MatchError(netguard.ErrDisallowed))
	g.Expect(err).To(MatchError(ContainSubstring("169.254.169.254")))
	g.Expect(requests).To(Equal(1))
}
