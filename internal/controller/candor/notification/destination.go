// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notification

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/http/httpguts"
	"k8s.io/apimachinery/pkg/types"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/cluster/secrets"
	"github.com/candor-dev/candor/internal/findings/signing"
	"github.com/candor-dev/candor/internal/formats/secrettext"
	"github.com/candor-dev/candor/internal/notify/sinkformat"
)

// reservedHeaders lists the headers that a sink's Secret cannot set, because they describe the message or control the connection.
var reservedHeaders = []string{
	"Connection", "Content-Encoding", "Content-Length", "Content-Type", "Expect", "Host", "Keep-Alive", "Proxy-Authorization",
	"Proxy-Connection", "Te", "Trailer", "Transfer-Encoding", "Upgrade", sinkformat.HeaderKey, signing.HeaderSignature, signing.HeaderTimestamp,
}

// Destination holds a sink's URL and credentials. It must never appear in logs, conditions or metrics.
type Destination struct {
	url        *url.URL
	header     http.Header
	signingKey []byte
	email      candorv1alpha1.EmailOptions
}

// Resolve reads a sink's URL and credentials. It returns a SinkError if the sink is misconfigured.
func (c *SinkClient) Resolve(ctx context.Context, namespace string, sink candorv1alpha1.Sink) (Destination, error) {
	if namespace == "" && (sink.URLSecretRef != nil || sink.SigningKeySecretRef != nil) {
		return Destination{}, newMisconfiguredError("The namespace of the sink's Secret is unknown. " +
			"Set the manager's --cluster-resource-namespace flag.")
	}
	if sink.Type == candorv1alpha1.SinkEmail {
		return c.resolveMailServer(ctx, namespace, sink)
	}
	text, field := sink.URL, "url"
	var token, headers string
	if ref := sink.URLSecretRef; ref != nil {
		// Credentials come from the same version of the same Secret as the URL. Otherwise, a user who can edit a SignalPolicy could have
		// any Secret that Candor can read sent to a server of their choice.
		urlKey := cmp.Or(ref.Key, "url")
		values, err := c.readSecret(ctx, namespace, "urlSecretRef", ref.Name, urlKey, sink.TokenKey, sink.HeadersKey)
		if err != nil {
			return Destination{}, err
		}
		text, field = secrettext.DecodeURL(values[urlKey]), "urlSecretRef"
		token, headers = secrettext.Decode(values[sink.TokenKey]), secrettext.Decode(values[sink.HeadersKey])
	}
	address, err := url.Parse(strings.TrimSpace(text))
	if err != nil || address.Hostname() == "" || address.Scheme != "https" && address.Scheme != "http" {
		return Destination{}, newMisconfiguredError("%s: The value is not a valid URL. It must start with https:// or http:// and contain a host name.", field)
	}
	if c.Guard.CheckURL(address) != nil {
		return Destination{}, c.newBlockedError()
	}
	to := Destination{url: address}
	if to.header, err = parseCredentials(token, headers); err != nil {
		return Destination{}, err
	}
	if count := len(to.header.Values("Authorization")); count > 1 || count == 1 && address.User != nil {
		return Destination{}, newMisconfiguredError("The sink has conflicting credentials. " +
			"Use only one of tokenKey, an Authorization header in headersKey, and a user name in the URL.")
	}
	if ref := sink.SigningKeySecretRef; ref != nil {
		key := cmp.Or(ref.Key, "secret")
		values, err := c.readSecret(ctx, namespace, "signingKeySecretRef", ref.Name, key)
		if err != nil {
			return Destination{}, err
		}
		if to.signingKey = bytes.TrimRight(values[key], "\r\n"); len(to.signingKey) == 0 {
			return Destination{}, newMisconfiguredError("signingKeySecretRef: The signing key is empty. Store a signing key in the Secret.")
		}
	}
	return to, nil
}

// resolveMailServer is Resolve for an Email sink. It returns the credentials as part of the URL.
func (c *SinkClient) resolveMailServer(ctx context.Context, namespace string, sink candorv1alpha1.Sink) (Destination, error) {
	text, field := sink.URL, "url"
	var username, password string
	if ref := sink.URLSecretRef; ref != nil {
		urlKey := cmp.Or(ref.Key, "url")
		values, err := c.Secrets.Read(ctx, types.NamespacedName{Namespace: namespace, Name: ref.Name}, urlKey, "username", "password")
		if err != nil {
			return Destination{}, convertSecretError("urlSecretRef", err)
		}
		text, field = secrettext.DecodeURL(values[urlKey]), "urlSecretRef, key "+urlKey
		username = strings.TrimSpace(secrettext.Decode(values["username"]))
		password = strings.TrimRight(secrettext.Decode(values["password"]), "\r\n")
	}
	address, err := url.Parse(strings.TrimSpace(text))
	if err != nil || !isMailServerURL(address) {
		return Destination{}, newMisconfiguredError("%s: The value is missing or not valid. Use the form smtp://HOST:PORT or smtps://HOST:PORT.", field)
	}
	if username != "" || password != "" {
		address.User = url.UserPassword(cmp.Or(username, address.User.Username()), password)
	}
	password, _ = address.User.Password()
	hasLogin, isIncomplete := address.User != nil, address.User.Username() == "" || password == ""
	switch isUnencrypted := sink.Email.TLS == candorv1alpha1.EmailTLSDisabled; {
	case hasLogin && sink.URLSecretRef == nil:
		err = newMisconfiguredError("url: The URL contains credentials. Store url, username and password in a Secret, and set urlSecretRef.")
	case hasLogin && isIncomplete:
		err = newMisconfiguredError("urlSecretRef: The login is incomplete. Set both username and password in the Secret, or neither.")
	case hasLogin && isUnencrypted:
		err = newMisconfiguredError("email.tls: Candor sends no password without TLS. Remove the field or the credentials.")
	case address.Scheme == "smtps" && isUnencrypted:
		err = newMisconfiguredError("email.tls: An smtps:// URL always uses TLS. Remove the field, or use smtp://.")
	case c.Guard.CheckHost(address.Hostname()) != nil:
		err = c.newBlockedError()
	}
	return Destination{url: address, email: sink.Email}, err
}

// isMailServerURL allows nothing after the port. Such text is an option of another program, or the rest of an unescaped password.
func isMailServerURL(address *url.URL) bool {
	rest := strings.TrimPrefix(address.Path, "/") + address.RawQuery + address.Fragment
	return smtpPorts[address.Scheme] != "" && address.Hostname() != "" && rest == ""
}

// readSecret returns the values of the keys that are not empty. Errors name the given field of the sink.
func (c *SinkClient) readSecret(ctx context.Context, namespace, field, name string, keys ...string) (map[string][]byte, error) {
	keys = slices.DeleteFunc(keys, func(key string) bool { return key == "" })
	values, err := c.Secrets.Get(ctx, types.NamespacedName{Namespace: namespace, Name: name}, keys...)
	return values, convertSecretError(field, err)
}

func convertSecretError(field string, err error) error {
	if unusable, ok := errors.AsType[*secrets.SecretError](err); ok {
		return newMisconfiguredError("%s: %s", field, unusable.Message)
	}
	return err
}

// parseCredentials returns the headers for a bearer token and a list of headers, either of which can be empty. Errors identify a header by
// its line number, because any part of a malformed line can be a secret.
func parseCredentials(token, headers string) (http.Header, error) {
	header := http.Header{}
	if token != "" {
		words := strings.Fields(token)
		if len(words) != 1 || !httpguts.ValidHeaderFieldValue(words[0]) {
			return nil, newMisconfiguredError("tokenKey: The value is not a valid token. Store only the token, without the word Bearer.")
		}
		header.Set("Authorization", "Bearer "+words[0])
	}
	for i, line := range strings.Split(headers, "\n") {
		if strings.TrimSpace(line) == "" {
			continue
		}
		name, value, _ := strings.Cut(line, ":")
		name, value = http.CanonicalHeaderKey(strings.TrimSpace(name)), strings.TrimSpace(value)
		if !httpguts.ValidHeaderFieldName(name) || value == "" || !httpguts.ValidHeaderFieldValue(value) {
			return nil, newMisconfiguredError(`headersKey: Line %d is not a valid header. Write each header as "Name: value".`, i+1)
		}
		if slices.Contains(reservedHeaders, name) {
			return nil, newMisconfiguredError("headersKey: The %s header in line %d cannot be changed. Remove the line.", name, i+1)
		}
		header.Add(name, value)
	}
	return header, nil
}
