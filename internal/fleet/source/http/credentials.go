// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package http

import (
	"cmp"
	"encoding/base64"
	"regexp"
	"strings"

	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/internal/formats/secrettext"
)

// These are the keys in the Secret referenced by secretRef. The token takes precedence over the username and password.
const (
	tokenKey    = "bearer-token"
	usernameKey = "username"
	passwordKey = "password"
)

// tokenPattern matches a token and its optional authentication scheme. NetBox before version 4.5 accepts only the scheme Token.
var tokenPattern = regexp.MustCompile(`^(?:([A-Za-z][\w-]*) +)?([!-~]+)$`)

// credentials holds the value of the Authorization header.
type credentials struct {
	authorization string
	// secrets lists the strings that must not appear in errors.
	secrets []string
}

// readCredentials extracts the credentials from a Secret's data. If secret is nil, the credentials are empty.
func readCredentials(secret map[string][]byte) (credentials, error) {
	if secret == nil {
		return credentials{}, nil
	}
	// Secret values created from files often have a trailing newline.
	token := strings.TrimSpace(secrettext.Decode(secret[tokenKey]))
	username := strings.TrimRight(secrettext.Decode(secret[usernameKey]), "\r\n")
	password := strings.TrimRight(secrettext.Decode(secret[passwordKey]), "\r\n")
	switch {
	case token != "":
		parts := tokenPattern.FindStringSubmatch(token)
		if parts == nil {
			return credentials{}, source.SecretUnreadable("the Secret's %s key is not a valid token: "+
				"store one line with only the token, or with a scheme such as Token, a space and the token", tokenKey)
		}
		return credentials{authorization: cmp.Or(parts[1], "Bearer") + " " + parts[2], secrets: []string{parts[2]}}, nil
	case username != "" && password != "":
		if strings.Contains(username, ":") {
			return credentials{}, source.SecretUnreadable("the Secret's %s key contains a colon, which Basic authentication does not support: use a different username", usernameKey)
		}
		basic := base64.StdEncoding.EncodeToString([]byte(username + ":" + password))
		return credentials{authorization: "Basic " + basic, secrets: []string{password, basic}}, nil
	default:
		return credentials{}, source.SecretUnreadable("the Secret must contain either the %s key or both the %s and %s keys; remove secretRef if the server does not require authentication", tokenKey, usernameKey, passwordKey)
	}
}
