// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package egress

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"testing"

	. "github.com/onsi/gomega"
)

func TestOnlyAnUnknownCAGetsTheRemedyForTrust(t *testing.T) {
	g := NewWithT(t)
	server := startServer(t, startHTTPS, helloHandler)
	_, err := OpenURL(t.Context(), newTestClient(t, Options{}), server.URL)
	g.Expect(Remedy(err, "Retry.")).To(Equal(TrustRemedy))

	for _, other := range []error{
		context.DeadlineExceeded,
		&tls.CertificateVerificationError{Err: x509.CertificateInvalidError{Reason: x509.Expired}},
		&tls.CertificateVerificationError{Err: x509.HostnameError{Host: "other.example", Certificate: server.Certificate()}},
	} {
		g.Expect(Remedy(other, "Retry.")).To(Equal("Retry."), other.Error())
	}
}
