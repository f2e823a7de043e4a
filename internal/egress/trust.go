// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package egress

import (
	"crypto/x509"
	"errors"
)

// TrustRemedy is the remedy for an error for which IsUntrusted is true. It applies to each connection of the manager that trusts the
// cluster's CA files. OpenShift overwrites the ConfigMap with the CAs of its proxy settings.
const TrustRemedy = "An administrator can add the issuing CA to the key ca-bundle.crt of the ConfigMap candor-trusted-ca " +
	"or, on OpenShift, to the trusted CAs of the cluster-wide proxy."

// IsUntrusted reports whether a connection failed because no trusted CA has issued the server's certificate. It is false for a certificate
// that has expired or has another host name, which a further CA would not make valid.
func IsUntrusted(err error) bool {
	return errors.As(err, new(x509.UnknownAuthorityError)) || errors.As(err, new(x509.SystemRootsError))
}

// Remedy returns TrustRemedy if IsUntrusted is true for err, and otherwise the caller's usual remedy.
func Remedy(err error, usual string) string {
	if IsUntrusted(err) {
		return TrustRemedy
	}
	return usual
}
