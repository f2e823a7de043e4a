// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package egress

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"net/http"
)

// acceptsOtherName reports whether a certificate can be valid without the URL's host.
func (t *transport) acceptsOtherName() bool {
	return t.options.ServerName != "" || t.hasCertificateName()
}

func (t *transport) hasCertificateName() bool {
	return t.options.CertificateName != "" && len(t.bundle.certificates) > 0
}

// sendWithOtherName applies Options.ServerName and Options.CertificateName to a request.
func (t *transport) sendWithOtherName(pool *http.Transport, request *http.Request) (*http.Response, error) {
	host := cmp.Or(t.options.ServerName, request.URL.Hostname())
	response, err := t.sendToName(pool, request, host, host)
	_, isRejected := errors.AsType[*tls.CertificateVerificationError](err)
	if !isRejected || !t.hasCertificateName() || net.ParseIP(host) == nil {
		return response, err
	}
	// A handshake cannot name an IP address, so the server has sent its default certificate. It can have another one for the name.
	retry := request.Clone(request.Context())
	if request.GetBody != nil {
		if retry.Body, err = request.GetBody(); err != nil {
			return nil, err
		}
	}
	return t.sendToName(pool, retry, host, t.options.CertificateName)
}

// sendToName sends a request on a new connection whose handshake has serverName, by which a router selects the server. The pool cannot
// be used, because its check of a certificate would not know a host that is an IP address.
func (t *transport) sendToName(pool *http.Transport, request *http.Request, host, serverName string) (*http.Response, error) {
	single := pool.Clone()
	single.DisableKeepAlives = true
	if usesProxy(pool, request) {
		single.DialTLSContext = dialProxyWithTLS(pool)
	}
	config := single.TLSClientConfig
	config.ServerName = serverName
	config.InsecureSkipVerify = true // VerifyConnection replaces the check
	config.VerifyConnection = func(state tls.ConnectionState) error {
		if err := t.verify(state.PeerCertificates, host, config.RootCAs); err != nil {
			return &tls.CertificateVerificationError{UnverifiedCertificates: state.PeerCertificates, Err: err}
		}
		return nil
	}
	return single.RoundTrip(request)
}

// dialProxyWithTLS keeps the ordinary check for the certificate of a proxy.
func dialProxyWithTLS(pool *http.Transport) func(ctx context.Context, network, address string) (net.Conn, error) {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		connection, err := pool.DialContext(ctx, network, address)
		if err != nil {
			return nil, err
		}
		config := pool.TLSClientConfig.Clone()
		config.ServerName, _, _ = net.SplitHostPort(address)
		return tls.Client(connection, config), nil
	}
}

// verify accepts a certificate that one of roots has issued for host, or that a CA in Options.CABundle has issued for
// Options.CertificateName. chain is not empty.
func (t *transport) verify(chain []*x509.Certificate, host string, roots *x509.CertPool) error {
	leaf, intermediates := chain[0], newCertPool(chain[1:])
	_, err := leaf.Verify(x509.VerifyOptions{DNSName: host, Roots: roots, Intermediates: intermediates})
	name := t.options.CertificateName
	if err == nil || !t.hasCertificateName() || leaf.VerifyHostname(name) != nil {
		return err
	}
	_, err = leaf.Verify(x509.VerifyOptions{DNSName: name, Roots: newCertPool(t.bundle.certificates), Intermediates: intermediates})
	return err
}

func newCertPool(certificates []*x509.Certificate) *x509.CertPool {
	pool := x509.NewCertPool()
	for _, certificate := range certificates {
		pool.AddCert(certificate)
	}
	return pool
}
