// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package egress creates HTTP clients that can connect only to the destinations that a netguard.Guard allows.
package egress

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"slices"
	"sync"
	"time"

	"github.com/candor-dev/candor/internal/egress/netguard"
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
	// SameOrigin limits redirects to the scheme, host and port of the request.
	SameOrigin bool
	// CABundle contains PEM certificates that are trusted in addition to the system roots. Unusable certificates are skipped.
	CABundle []byte
	// CertificateName is a name that the server's certificate may have instead of the URL's host, if it was issued by a CA in CABundle whose
	// common name is CertificateCA. The bundle can also have a company's CA, which issues any name.
	CertificateName, CertificateCA string
	// CAFiles contain more trusted certificates. A change to a file applies from the next request.
	CAFiles []*CAFile
	// MaxBody is the maximum size of a response body after decompression, in bytes. Required.
	MaxBody int64
	// Resolver resolves the host names of servers. Defaults to net.DefaultResolver.
	Resolver *net.Resolver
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
	dialer := options.Guard.Dialer()
	dialer.Resolver = options.Resolver
	return newClient(options, dialer)
}

func newClient(options Options, dialer *net.Dialer) (*http.Client, error) {
	bundle, err := ParseBundle(options.CABundle)
	if err != nil {
		return nil, err
	}
	t := &transport{options: options, dialer: dialer, bundle: bundle, nameIssuers: selectIssuers(bundle, options.CertificateCA)}
	if _, err := t.currentPools(); err != nil {
		return nil, err
	}
	return &http.Client{Transport: t}, nil
}

// transport checks each request before it is sent, and limits the size of responses.
type transport struct {
	options Options
	dialer  *net.Dialer
	// bundle is the parsed form of options.CABundle.
	bundle Bundle
	// nameIssuers holds the CAs that can issue options.CertificateName. It is nil if there are none.
	nameIssuers *x509.CertPool

	mutex sync.Mutex
	pools *pools
	// loaded holds the contents of options.CAFiles that `pools` trusts.
	loaded []*Bundle
}

// pools holds the connections that were verified with one set of CA certificates.
type pools struct {
	next *http.Transport
	// proxied is used instead of `next` if `proxy` returns an address for the request. Both `proxy` and `proxied` are nil unless
	// Options.Proxy and Options.ProxyGuard are set.
	proxied *http.Transport
	proxy   func(*http.Request) (*url.URL, error)
}

// currentPools returns the connection pools. It replaces them if a CA file has changed, so that a removed CA also stops being trusted
// on connections that are already open.
func (t *transport) currentPools() (*pools, error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	var loaded []*Bundle
	bundles := []Bundle{t.bundle}
	for _, file := range t.options.CAFiles {
		bundle := file.load()
		loaded, bundles = append(loaded, bundle), append(bundles, *bundle)
	}
	if t.pools != nil && slices.Equal(loaded, t.loaded) {
		return t.pools, nil
	}
	roots, err := Roots(bundles...)
	if err != nil {
		return nil, err
	}
	if t.pools != nil {
		t.pools.closeIdleConnections()
	}
	t.pools, t.loaded = t.newPools(roots), loaded
	return t.pools, nil
}

func (t *transport) newPools(roots *x509.CertPool) *pools {
	p := &pools{next: &http.Transport{
		Proxy:                  hideProxyErrors(t.options.Proxy),
		DialContext:            t.dialer.DialContext,
		TLSClientConfig:        &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: roots},
		TLSHandshakeTimeout:    10 * time.Second,
		MaxIdleConns:           maxIdleConns,
		MaxIdleConnsPerHost:    maxIdleConns,
		IdleConnTimeout:        90 * time.Second,
		MaxResponseHeaderBytes: maxHeaderBytes,
		ForceAttemptHTTP2:      true,
		// Without pings, a broken connection can go undetected for up to 15 minutes, and every request sent on it fails.
		HTTP2: &http.HTTP2Config{SendPingTimeout: 30 * time.Second, PingTimeout: 15 * time.Second},
	}}
	if t.options.ProxyGuard != nil && t.options.Proxy != nil {
		p.proxied = p.next.Clone()
		p.proxied.DialContext = t.options.ProxyGuard.Dialer().DialContext
		p.proxied.Proxy = requireProxy(p.next.Proxy)
		p.proxy, p.next.Proxy = p.next.Proxy, nil
	}
	return p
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
			response.Body = limitedBody{http.MaxBytesReader(nil, response.Body, t.options.MaxBody)}
			return response, nil
		}
		_ = response.Body.Close()
		if request, err = t.nextRequest(request, response, followed); err != nil {
			return nil, err
		}
	}
}

func (t *transport) send(request *http.Request) (*http.Response, error) {
	next, err := t.selectPool(request)
	if err != nil {
		if request.Body != nil {
			_ = request.Body.Close()
		}
		return nil, err
	}
	if replicas, ok := request.Context().Value(replicasKey{}).(Replicas); ok && !usesProxy(next, request) {
		return t.sendToReplicas(next, request, replicas)
	}
	if t.nameIssuers != nil && request.URL.Scheme == "https" {
		return t.sendWithOtherName(next, request)
	}
	return next.RoundTrip(request)
}

// selectPool returns the connection pool for a request, or an error if the request is not allowed.
func (t *transport) selectPool(request *http.Request) (*http.Transport, error) {
	if err := t.options.Guard.CheckURL(request.URL); err != nil {
		return nil, err
	}
	p, err := t.currentPools()
	if err != nil {
		return nil, err
	}
	if p.proxied != nil {
		if address, err := p.proxy(request); address != nil || err != nil {
			return p.proxied, err
		}
	}
	return p.next, nil
}

// CloseIdleConnections is called by http.Client.CloseIdleConnections.
func (t *transport) CloseIdleConnections() {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.pools.closeIdleConnections()
}

func (p *pools) closeIdleConnections() {
	p.next.CloseIdleConnections()
	if p.proxied != nil {
		p.proxied.CloseIdleConnections()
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
