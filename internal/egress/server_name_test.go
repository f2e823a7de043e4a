// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package egress

import (
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/fakes/rhacsserver"
)

const centralName = "central.stackrox"

func acceptCentral(bundles ...[]byte) Options {
	return Options{CABundle: slices.Concat(bundles...), CertificateName: centralName, CertificateCA: "StackRox Certificate Authority"}
}

// startRouter starts a server that selects its certificate by the name in the handshake, and responds with that name and the request's
// body. For other names, it has httptest's certificate, which is valid for 127.0.0.1.
func startRouter(t *testing.T, routes map[string]tls.Certificate) *httptest.Server {
	start := func(s *httptest.Server) {
		s.TLS = &tls.Config{GetCertificate: func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
			if certificate, exists := routes[hello.ServerName]; exists {
				return &certificate, nil
			}
			return nil, nil
		}}
		startHTTPS(s)
	}
	return startServer(t, start, func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		_, _ = io.WriteString(w, r.TLS.ServerName+string(body))
	})
}

func TestTheCertificateNameIsAcceptedOnlyFromTheBundle(t *testing.T) {
	ca, otherCA := rhacsserver.NewCA(), rhacsserver.NewCA()
	path := filepath.Join(t.TempDir(), "ca.crt")
	NewWithT(t).Expect(os.WriteFile(path, otherCA.PEM(), 0o600)).To(Succeed())
	trusted := []*CAFile{OpenOptionalCAFile(path, logr.Discard())}
	company := rhacsserver.NewNamedCA("Company")
	options, withoutBundle := acceptCentral(ca.PEM(), company.PEM()), acceptCentral()
	options.CAFiles, withoutBundle.CAFiles = trusted, trusted
	for name, test := range map[string]struct {
		certificate tls.Certificate
		options     Options
		isAccepted  bool
	}{
		"the name from the bundle's CA":    {ca.Issue("central"), options, true},
		"another name from that CA":        {ca.Issue("sensor"), options, false},
		"the name from another trusted CA": {otherCA.Issue("central"), options, false},
		"the name from an unknown CA":      {rhacsserver.NewCA().Issue("central"), options, false},
		"no bundle":                        {otherCA.Issue("central"), withoutBundle, false},
		"the name from a company's CA":     {company.Issue("central"), options, false},
		"no CertificateName":               {ca.Issue("central"), Options{CABundle: ca.PEM()}, false},
	} {
		server := startRouter(t, map[string]tls.Certificate{"localhost": test.certificate, centralName: test.certificate})
		for host, handshake := range map[string]string{"localhost": "localhost", "127.0.0.1": centralName} {
			g := NewWithT(t)
			body, err := post(t.Context(), newTestClient(t, test.options), strings.Replace(server.URL, "127.0.0.1", host, 1))
			if test.isAccepted {
				g.Expect(body, err).To(Equal(handshake+"{}"), name)
			} else {
				g.Expect(err).To(BeAssignableToTypeOf(&tls.CertificateVerificationError{}), name)
			}
		}
	}
}

func TestACertificateForTheHostIsStillAccepted(t *testing.T) {
	g, ca := NewWithT(t), rhacsserver.NewCA()
	proxy := startRouter(t, nil)
	client := newTestClient(t, acceptCentral(ca.PEM(), certificatePEM(proxy)))
	g.Expect(post(t.Context(), client, proxy.URL)).To(Equal(centralName + "{}"))

	central := startRouter(t, map[string]tls.Certificate{centralName: ca.Issue("central")})
	client = newTestClient(t, acceptCentral(certificatePEM(central)))
	g.Expect(post(t.Context(), client, central.URL)).To(Equal("{}"), "without Central's CA, the handshake must not select its certificate")
}

func TestTheCertificateNameAppliesBehindAProxyButNotToIt(t *testing.T) {
	ca := rhacsserver.NewCA()
	server := startRouter(t, map[string]tls.Certificate{"localhost": ca.Issue("central")})
	tunnel := func(w http.ResponseWriter, _ *http.Request) {
		target, err := net.Dial("tcp", server.Listener.Addr().String())
		if err != nil {
			return
		}
		defer target.Close()
		source, _, _ := http.NewResponseController(w).Hijack()
		defer source.Close()
		_, _ = io.WriteString(source, "HTTP/1.1 200 OK\r\n\r\n")
		go func() { _, _ = io.Copy(target, source) }()
		_, _ = io.Copy(source, target)
	}
	send := func(start func(*httptest.Server)) (string, error) {
		proxy := startServer(t, start, tunnel)
		options := acceptCentral(ca.PEM(), certificatePEM(server))
		options.Proxy = func(*http.Request) (*url.URL, error) { return url.Parse(proxy.URL) }
		return post(t.Context(), newTestClient(t, options), strings.Replace(server.URL, "127.0.0.1", "localhost", 1))
	}
	g := NewWithT(t)
	g.Expect(send(startHTTP)).To(Equal("localhost{}"))
	g.Expect(send((*httptest.Server).StartTLS)).To(Equal("localhost{}"))
	g.Expect(send(func(s *httptest.Server) {
		s.TLS = &tls.Config{Certificates: []tls.Certificate{ca.Issue("central")}}
		s.StartTLS()
	})).Error().To(MatchError(ContainSubstring("certificate")))
}
