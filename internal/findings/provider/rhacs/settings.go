// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacs

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"strings"

	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/findings"
	"github.com/candor-dev/candor/internal/formats/secrettext"
)

// CertificateName is the name in the certificate that RHACS issues for Central, and CertificateCA is the common name of its issuer. Central's
// default Route serves that certificate, which lacks the Route's host. No other name may replace the host, because the same CA also
// issues the certificate of each cluster's Sensor.
const (
	CertificateName = "central.stackrox"
	CertificateCA   = "StackRox Certificate Authority"
)

// Login gives access to the workloads of one cluster in Central.
type Login struct {
	// Endpoint is an https URL, or has the form HOST:PORT.
	Endpoint string
	Token    string
	// IsTokenFromFile affects only messages.
	IsTokenFromFile bool
	// Cluster can be empty if the token has access to one cluster.
	Cluster string
	// Namespaces is optional, and lists the namespaces that the caller needs. The export can also have others.
	Namespaces []string
	// FindUID is optional, and shows whether Cluster is the user's cluster.
	FindUID findings.FindUIDFunc
}

// names holds the names under which the user has set the values of a Login.
type names struct {
	url, token, cluster, ca string
	// otherTrust is a sentence with another way to trust a CA, if there is one.
	otherTrust string
}

// variables returns the names of the plugin's variables.
func (l Login) variables() names {
	n := names{url: "ROX_ENDPOINT", token: "ROX_API_TOKEN", cluster: "ROX_CLUSTER", ca: "a file, and set ROX_CA_CERT_FILE to its path"}
	if l.IsTokenFromFile {
		n.token = "the file that ROX_API_TOKEN_FILE names"
	}
	return n
}

// settings is a valid Login.
type settings struct {
	central        *url.URL
	token, cluster string
	namespaces     []string
	findUID        findings.FindUIDFunc
	names          names
}

// missingKeyError is the name of a key that the Secret lacks.
type missingKeyError string

func (e missingKeyError) Error() string {
	return "the candor-rhacs Secret has no value for the key " + string(e) + ": add the value"
}

// readSettings reads the provider's Secret, with the token in the given key.
func readSettings(secret fs.FS, tokenKey string) (settings, error) {
	values := map[string]string{}
	for _, key := range []string{"url", tokenKey, "cluster"} {
		content, err := fs.ReadFile(secret, key)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return settings{}, fmt.Errorf("reading the candor-rhacs Secret: %w", err)
		}
		values[key] = strings.TrimSpace(secrettext.Decode(content))
		if key == "url" {
			values[key] = secrettext.DecodeURL(content)
		}
		if values[key] == "" {
			return settings{}, missingKeyError(key)
		}
	}
	const where = " in the candor-rhacs Secret"
	login := Login{Endpoint: values["url"], Token: values[tokenKey], Cluster: values["cluster"]}
	return login.parse(names{
		url: "the key url" + where, token: "the key " + tokenKey + where, cluster: "the key cluster" + where,
		ca: "the key ca.crt" + where, otherTrust: egress.TrustRemedy,
	})
}

func (l Login) parse(n names) (settings, error) {
	if l.Endpoint == "" {
		return settings{}, fmt.Errorf("%s is not set", n.url)
	}
	if !strings.Contains(l.Endpoint, "://") {
		l.Endpoint = "https://" + l.Endpoint
	}
	central, err := url.Parse(l.Endpoint) // the error is not returned, because it quotes the URL
	switch {
	case err != nil || central.Scheme != "https" || central.Host == "" || central.User != nil || central.RawQuery != "":
		return settings{}, fmt.Errorf("%s must be HOST:PORT or an https URL, without credentials or a query, such as https://central.example.com", n.url)
	case l.Token == "":
		return settings{}, fmt.Errorf("%s is not set", n.token)
	case strings.ContainsFunc(l.Token, func(r rune) bool { return r <= ' ' || r > '~' }):
		return settings{}, fmt.Errorf("%s must be an API token on one line, without spaces", n.token)
	case strings.ContainsAny(l.Cluster, `",+`):
		return settings{}, fmt.Errorf("%s must be one name without quotes, commas or plus signs", n.cluster)
	}
	return settings{central: central, token: l.Token, cluster: l.Cluster, namespaces: l.Namespaces, findUID: l.FindUID, names: n}, nil
}

// explainConnection returns the step to take after a connection has failed.
func (s settings) explainConnection(err error) string {
	rejection, isRejected := errors.AsType[*tls.CertificateVerificationError](err)
	switch {
	case !isRejected:
		return "check " + s.names.url
	case isCentrals(rejection.UnverifiedCertificates[0]) && !hasExpired(err):
		return "copy the certificate of Central's CA (ca.pem in the Secret central-tls, in Central's cluster) to " + s.names.ca
	case egress.IsUntrusted(err):
		return strings.TrimRight("add the certificate of the issuing CA to "+s.names.ca+". "+s.names.otherTrust, ". ")
	default:
		return "check the server's certificate, and " + s.names.url
	}
}

// isCentrals reports whether a certificate claims to be the one that RHACS issues for Central.
func isCentrals(certificate *x509.Certificate) bool {
	return certificate.Issuer.CommonName == CertificateCA && certificate.VerifyHostname(CertificateName) == nil
}

// explainWrongAPI returns the step to take if the server's response is not Central's.
func (s settings) explainWrongAPI(usual string) string {
	if strings.Trim(s.central.Path, "/") != "" { // the address of a page in Central's portal
		return "remove the path from " + s.names.url + ", unless a proxy needs it"
	}
	return usual
}

func hasExpired(err error) bool {
	invalid, isInvalid := errors.AsType[x509.CertificateInvalidError](err)
	return isInvalid && invalid.Reason == x509.Expired
}

// redact removes the token from err, which can quote a redirect or an invalid header.
func (s settings) redact(err error) error {
	if err != nil && strings.Contains(err.Error(), s.token) {
		return errors.New(strings.ReplaceAll(err.Error(), s.token, "REDACTED"))
	}
	return err
}
