// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package egress

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
)

const pemFormat = "each certificate must be base64 text between the lines -----BEGIN CERTIFICATE----- and -----END CERTIFICATE-----"

// Bundle is a parsed list of CA certificates.
type Bundle struct {
	certificates []*x509.Certificate
	// Skipped describes each PEM block that is not a usable certificate. Callers should show these descriptions as warnings.
	Skipped []string
}

// ParseBundle parses PEM certificates, which may be surrounded by comments. It skips unusable ones, because bundles that work with other
// programs contain certificates that Go rejects, such as those with a negative serial number. It returns an error if the content includes
// a private key, or if the content is not empty but has no usable certificate. Errors never include the content.
func ParseBundle(content []byte) (Bundle, error) {
	var b Bundle
	begin := []byte("-----BEGIN ")
	// Split the content first, because pem.Decode skips malformed blocks silently.
	for i, text := range bytes.Split(content, begin)[1:] {
		block, _ := pem.Decode(append(bytes.Clone(begin), text...))
		switch label, _, _ := bytes.Cut(text, []byte("-----")); {
		case bytes.Contains(label, []byte("PRIVATE KEY")):
			return Bundle{}, fmt.Errorf("PEM block %d is a private key: remove everything except certificates", i+1)
		case block == nil:
			b.Skipped = append(b.Skipped, fmt.Sprintf("PEM block %d is malformed: %s", i+1, pemFormat))
		case block.Type != "CERTIFICATE":
			b.Skipped = append(b.Skipped, fmt.Sprintf("PEM block %d has type %.40q instead of CERTIFICATE", i+1, block.Type))
		default:
			if certificate, err := x509.ParseCertificate(block.Bytes); err != nil {
				b.Skipped = append(b.Skipped, fmt.Sprintf("certificate %d is not valid: %v", i+1, err))
			} else {
				b.certificates = append(b.certificates, certificate)
			}
		}
	}
	switch {
	case len(b.certificates) > 0 || len(content) == 0:
		return b, nil
	case len(b.Skipped) > 0:
		return Bundle{}, errors.New("contains no usable certificate: " + b.Skipped[0])
	default:
		return Bundle{}, errors.New("contains no PEM certificate: " + pemFormat)
	}
}

// Pool returns a pool of only the bundle's certificates. If the bundle is empty, Pool returns nil, as Roots does.
func (b Bundle) Pool() *x509.CertPool {
	if len(b.certificates) == 0 {
		return nil
	}
	pool := x509.NewCertPool()
	for _, certificate := range b.certificates {
		pool.AddCert(certificate)
	}
	return pool
}

// Roots returns a pool of the system roots and the certificates in the bundles. If the bundles are empty, Roots returns nil, which makes
// crypto/tls use the system roots.
func Roots(bundles ...Bundle) (*x509.CertPool, error) {
	var certificates []*x509.Certificate
	for _, b := range bundles {
		certificates = append(certificates, b.certificates...)
	}
	if len(certificates) == 0 {
		return nil, nil
	}
	roots, err := x509.SystemCertPool()
	if err != nil {
		return nil, fmt.Errorf("reading the system CA certificates: %w", err)
	}
	for _, certificate := range certificates {
		roots.AddCert(certificate)
	}
	return roots, nil
}
