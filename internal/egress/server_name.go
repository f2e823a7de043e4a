// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package egress

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/http"
)

// selectIssuers returns the CAs in a bundle that have a common name, or nil if there are none.
func selectIssuers(bundle Bundle, commonName string) *x509.CertPool {
	var issuers []*x509.Certificate
	for _, certificate := range bundle.certificates {
		if commonName != "" && certificate.Subject.CommonName == commonName {
			issuers = append(issuers, certificate)
		}
	}
	if len(issuers) == 0 {
		return nil
	}
	return newCertPool(issuers)
}

// sendWithOtherName sends a request to a server whose certificate may have Options.CertificateName. It opens a new connection, because the
// pool's check of a certificate would not know a host that is an IP address.
func (t *transport) sendWithOtherName(pool *http.Transport, request *http.Request) (*http.Response, error) {
	single := pool.Clone()
	single.DisableKeepAlives = true
	if usesProxy(pool, request) {
		single.DialTLSContext = dialProxyWithTLS(pool)
	}
	config, host := single.TLSClientConfig, request.URL.Hostname()
	if net.ParseIP(host) != nil { // a router selects the server by the name in the handshake, which cannot be an IP address
		config.ServerName = t.options.CertificateName
	}
	config.InsecureSkipVerify = true // VerifyConnection replaces the check
	config.VerifyConnection = func(state tls.ConnectionState) error {
		if err := t.verify(state.PeerCertificates, host, config.RootCAs); err != nil {
			return &tls.CertificateVerificationError{UnverifiedCertificates: state.PeerCertificates, Err: err}
		}
		return nil
	}
	return single.RoundTrip(request)
}

// dialProxyWithTLS keeps the ordinary check and timeout for the handshake with a proxy.
func dialProxyWithTLS(pool *http.Transport) func(ctx context.Context, network, address string) (net.Conn, error) {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		connection, err := pool.DialContext(ctx, network, address)
		if err != nil {
			return nil, err
		}
		config := pool.TLSClientConfig.Clone()
		config.ServerName, _, _ = net.SplitHostPort(address)
		secured := tls.Client(connection, config)
		ctx, cancel := context.WithTimeout(ctx, pool.TLSHandshakeTimeout)
		defer cancel()
		if err := secured.HandshakeContext(ctx); err != nil {
			_ = connection.Close()
			return nil, err
		}
		return secured, nil
	}
}

// verify accepts a certificate that one of roots has issued for host, or that one of the nameIssuers has issued for
// Options.CertificateName. chain is not empty.
func (t *transport) verify(chain []*x509.Certificate, host string, roots *x509.CertPool) error {
	leaf, intermediates := chain[0], newCertPool(chain[1:])
	_, err := leaf.Verify(x509.VerifyOptions{DNSName: host, Roots: roots, Intermediates: intermediates})
	if err == nil || leaf.Issuer.CommonName != t.options.CertificateCA {
		return err
	}
	_, err = leaf.Verify(x509.VerifyOptions{DNSName: t.options.CertificateName, Roots: t.nameIssuers, Intermediates: intermediates})
	return err
}

func newCertPool(certificates []*x509.Certificate) *x509.CertPool {
	pool := x509.NewCertPool()
	for _, certificate := range certificates {
		pool.AddCert(certificate)
	}
	return pool
}
