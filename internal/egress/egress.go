// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package egress creates HTTP clients that can connect only to the destinations that a netguard.Guard allows.
package egress

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"time"

	"github.com/candor-dev/candor/internal/netguard"
)

const (
	// maxHeaderBytes is the maximum total size of the response headers, in bytes.
	maxHeaderBytes = 64 << 10
	maxIdleConns   = 16
)

var (
	// ErrRedirect is returned when the client refuses to follow a redirect. Redirects are restricted because they can leak credentials to
	// other servers.
	ErrRedirect = errors.New("the server responded with a redirect that was not followed")
	// ErrBodyTooLarge is returned by a response body's Read method if the body exceeds Options.MaxBody.
	ErrBodyTooLarge = errors.New("the response is too large")
)

// Options configures a client.
type Options struct {
	// Guard checks the host of each request and the IP address of each connection. Required.
	Guard *netguard.Guard
	// Proxy returns the proxy for a request. If Proxy is nil, no proxy is used. A proxy resolves the destination itself, so only the
	// destination's host name and the proxy's IP address can be checked.
	Proxy func(*http.Request) (*url.URL, error)
	// ProxyGuard checks connections to the proxy. Defaults to Guard.
	ProxyGuard *netguard.Guard
	// MaxRedirects is the maximum number of consecutive redirects to follow. Guard checks each redirect target. The client refuses a
	// redirect if the request has a body or the redirect is from https to http. Credentials are never forwarded to another origin.
	MaxRedirects int
	// CABundle contains PEM certificates that are trusted in addition to the system roots.
	CABundle []byte
	// MaxBody is the maximum size of a response body after decompression, in bytes. Required.
	MaxBody int64
}

// NewClient returns an HTTP client that is safe for concurrent use. The client has no timeout, so set a deadline on each request's context.
// The deadline also applies to reading the body.
func NewClient(options Options) (*http.Client, error) {
	if options.Guard == nil {
		return nil, errors.New("Options.Guard is required")
	}
	if options.MaxBody <= 0 {
		return nil, errors.New("Options.MaxBody must be positive")
	}
	return newClient(options, options.Guard.Dialer())
}

func newClient(options Options, dialer *net.Dialer) (*http.Client, error) {
	roots, err := Roots(options.CABundle)
	if err != nil {
		return nil, err
	}
	t := &transport{guard: options.Guard, maxBody: options.MaxBody, maxRedirects: options.MaxRedirects}
	t.next = &http.Transport{
		Proxy:                  hideProxyErrors(options.Proxy),
		DialContext:            dialer.DialContext,
		TLSClientConfig:        &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: roots},
		TLSHandshakeTimeout:    10 * time.Second,
		MaxIdleConns:           maxIdleConns,
		MaxIdleConnsPerHost:    maxIdleConns,
		IdleConnTimeout:        90 * time.Second,
		MaxResponseHeaderBytes: maxHeaderBytes,
		ForceAttemptHTTP2:      true,
		// Without pings, a broken connection can go undetected for up to 15 minutes, and every request sent on it fails.
		HTTP2: &http.HTTP2Config{SendPingTimeout: 30 * time.Second, PingTimeout: 15 * time.Second},
	}
	if options.ProxyGuard != nil && options.Proxy != nil {
		t.proxied = t.next.Clone()
		t.proxied.DialContext = options.ProxyGuard.Dialer().DialContext
		t.proxied.Proxy = requireProxy(t.next.Proxy)
		t.proxy, t.next.Proxy = t.next.Proxy, nil
	}
	return &http.Client{Transport: t}, nil
}

// transport checks each request before it is sent, and limits the size of responses.
type transport struct {
	guard        *netguard.Guard
	maxBody      int64
	maxRedirects int
	next         *http.Transport

	// proxied is used instead of `next` if `proxy` returns an address for the request. Both `proxy` and `proxied` are nil unless
	// Options.Proxy and Options.ProxyGuard are set.
	proxied *http.Transport
	proxy   func(*http.Request) (*url.URL, error)
}

// RoundTrip implements http.RoundTripper. It follows redirects itself instead of relying on http.Client, which would return some redirects
// as ordinary responses, leak the Location header in errors, and forward credentials to other ports and schemes.
func (t *transport) RoundTrip(request *http.Request) (*http.Response, error) {
	for followed := 0; ; followed++ {
		response, err := t.send(request)
		if err != nil {
			return nil, err
		}
		if !isRedirect(request, response) {
			response.Body = limitedBody{http.MaxBytesReader(nil, response.Body, t.maxBody)}
			return response, nil
		}
		_ = response.Body.Close()
		if request, err = t.nextRequest(request, response, followed); err != nil {
			return nil, err
		}
	}
}

func (t *transport) send(request *http.Request) (*http.Response, error) {
	next := t.next
	err := t.guard.CheckURL(request.URL)
	if err == nil && t.proxied != nil {
		var address *url.URL
		if address, err = t.proxy(request); address != nil {
			next = t.proxied
		}
	}
	if err != nil {
		if request.Body != nil {
			_ = request.Body.Close()
		}
		return nil, err
	}
	return next.RoundTrip(request)
}

// CloseIdleConnections is called by http.Client.CloseIdleConnections.
func (t *transport) CloseIdleConnections() {
	t.next.CloseIdleConnections()
	if t.proxied != nil {
		t.proxied.CloseIdleConnections()
	}
}

// describeTarget formats a redirect's target for use in an error message. It strips credentials and query parameters.
func describeTarget(response *http.Response) string {
	location, err := response.Location()
	if err != nil {
		return ""
	}
	address := (&url.URL{Scheme: location.Scheme, Host: location.Host, Path: location.Path}).String()
	return fmt.Sprintf(" to %.100q", address)
}

// limitedBody wraps a response body and translates http.MaxBytesError into ErrBodyTooLarge.
type limitedBody struct{ io.ReadCloser }

func (b limitedBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if tooLarge := (*http.MaxBytesError)(nil); errors.As(err, &tooLarge) {
		err = fmt.Errorf("%w: more than %d bytes", ErrBodyTooLarge, tooLarge.Limit)
	}
	return n, err
}

// hideProxyErrors wraps a proxy function and replaces its errors with a generic error, because the original errors can contain the proxy
// password.
func hideProxyErrors(proxy func(*http.Request) (*url.URL, error)) func(*http.Request) (*url.URL, error) {
	if proxy == nil {
		return nil
	}
	return func(request *http.Request) (*url.URL, error) {
		address, err := proxy(request)
		if err != nil {
			return nil, errors.New("the proxy address is invalid: check HTTPS_PROXY, HTTP_PROXY and NO_PROXY")
		}
		return address, nil
	}
}

// requireProxy wraps a proxy function so that a request fails if no proxy is selected. Without this wrapper, the client would connect
// directly to the server, and ProxyGuard would check the connection instead of Guard.
func requireProxy(proxy func(*http.Request) (*url.URL, error)) func(*http.Request) (*url.URL, error) {
	return func(request *http.Request) (*url.URL, error) {
		address, err := proxy(request)
		if err == nil && address == nil {
			err = errors.New("the proxy configuration changed during the request")
		}
		return address, err
	}
}

// Roots returns a pool of the system roots and the PEM certificates in bundle. The bundle may contain comments. If bundle is empty, Roots
// returns nil, which makes crypto/tls use the system roots. Errors never include private keys from the bundle.
func Roots(bundle []byte) (*x509.CertPool, error) {
	if len(bundle) == 0 {
		return nil, nil
	}
	roots, err := x509.SystemCertPool()
	if err != nil {
		return nil, fmt.Errorf("reading the system CA certificates: %w", err)
	}
	count := 0
	for block, rest := pem.Decode(bundle); block != nil; block, rest = pem.Decode(rest) {
		count++
		if block.Type != "CERTIFICATE" {
			return nil, fmt.Errorf("PEM block %d has type %.40q: remove everything except certificates", count, block.Type)
		}
		certificate, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, fmt.Errorf("certificate %d is not valid: %w", count, err)
		}
		roots.AddCert(certificate)
	}
	const format = "each certificate must be base64 text between the lines -----BEGIN CERTIFICATE----- and -----END CERTIFICATE-----"
	// pem.Decode skips malformed blocks, so compare the number of decoded blocks with the number of BEGIN lines.
	switch total := bytes.Count(bundle, []byte("-----BEGIN ")); {
	case total == 0:
		return nil, errors.New("contains no PEM certificate: " + format)
	case count != total:
		return nil, fmt.Errorf("contains malformed PEM blocks (%d of %d): %s", total-count, total, format)
	}
	return roots, nil
}
