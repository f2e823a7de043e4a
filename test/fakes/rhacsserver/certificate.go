// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacsserver

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"strings"
	"time"
)

// CA is the certificate authority of one installation of RHACS.
type CA struct{ tls.Certificate }

// NewCA returns a CA with a new key, and the name that RHACS gives it.
func NewCA() CA { return NewNamedCA("StackRox Certificate Authority") }

// NewNamedCA returns a CA that does not belong to RHACS, such as a company's.
func NewNamedCA(name string) CA {
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign,
	}
	return CA{sign(template, nil)}
}

// PEM returns the CA's certificate, which is the key ca.pem in the Secret central-tls.
func (ca CA) PEM() []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: ca.Leaf.Raw})
}

// Issue returns the certificate of a service, such as central or sensor. It has only the names of the Service in the cluster.
func (ca CA) Issue(service string) tls.Certificate {
	return sign(&x509.Certificate{
		Subject:     pkix.Name{OrganizationalUnit: []string{strings.ToUpper(service) + "_SERVICE"}},
		DNSNames:    []string{service + ".stackrox", service + ".stackrox.svc"},
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}, &ca.Certificate)
}

// sign returns a self-signed certificate if issuer is nil.
func sign(template *x509.Certificate, issuer *tls.Certificate) tls.Certificate {
	key := must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))
	template.NotBefore, template.NotAfter = time.Now().Add(-time.Hour), time.Now().AddDate(1, 0, 0)
	if issuer == nil {
		issuer = &tls.Certificate{Leaf: template, PrivateKey: key}
	}
	der := must(x509.CreateCertificate(rand.Reader, template, issuer.Leaf, key.Public(), issuer.PrivateKey))
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key, Leaf: must(x509.ParseCertificate(der))}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
