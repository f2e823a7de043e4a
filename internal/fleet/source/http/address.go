// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package http

import (
	"errors"
	"fmt"
	"net"
	"net/url"
	"regexp"
	"strings"
)

// ParseURL parses a source URL. If the `credentials` argument is true, the URL must use HTTPS. Errors never include the URL because it can
// contain secrets. ParseURL does not check whether the host is allowed; use a netguard.Guard for that.
func ParseURL(address string, credentials bool) (*url.URL, error) {
	u, err := url.Parse(address)
	switch {
	case err != nil:
		return nil, errors.New("must be a valid URL, for example https://cmdb.example.com/api/hosts")
	case u.Scheme != "https" && u.Scheme != "http":
		return nil, errors.New("must start with https:// (or http:// if secretRef is not set)")
	case u.Hostname() == "":
		return nil, errors.New("must contain a host, for example https://cmdb.example.com/api/hosts")
	case u.User != nil:
		return nil, errors.New("must not contain a username or password: use the username and password keys in the Secret referenced by secretRef")
	case credentials && u.Scheme != "https":
		return nil, errors.New("must start with https:// because secretRef is set")
	}
	return u, nil
}

// ParseRecordsPath splits path into the field names that lead to the list of records. An empty path means that the response itself is the
// list.
func ParseRecordsPath(path string) ([]string, error) {
	if path == "" {
		return nil, nil
	}
	steps := strings.Split(path, ".")
	for _, step := range steps {
		if step == "" {
			return nil, errors.New("has an empty field name: separate the names with single dots, for example data.items")
		}
	}
	return steps, nil
}

// These patterns match JSONPath syntax that recordsPath does not support: the root ($), bracketed names, and array selectors.
var (
	jsonPathRoot   = regexp.MustCompile(`^\$(\.|\[|$)`)
	jsonPathMember = regexp.MustCompile(`\[['"]([^'"\]]*)['"]\]`)
	jsonPathItems  = regexp.MustCompile(`\[[^\]]*\]|\.\*$`)
)

// CheckRecordsPath returns an error if path is invalid or looks like JSONPath.
func CheckRecordsPath(path string) error {
	plain := jsonPathItems.ReplaceAllString(jsonPathMember.ReplaceAllString(jsonPathRoot.ReplaceAllString(path, "$1"), ".$1"), "")
	if plain == path {
		_, err := ParseRecordsPath(path)
		return err
	}
	plain = strings.Trim(plain, ".")
	if plain == "" {
		return errors.New("uses JSONPath syntax, which is not supported: omit recordsPath if the response itself is the list of records")
	}
	return fmt.Errorf("uses JSONPath syntax, which is not supported: use %s", plain)
}

// formatTarget returns the scheme, host and port of a URL.
func formatTarget(u *url.URL) string {
	port := u.Port()
	if port == "" {
		port = map[string]string{"http": "80", "https": "443"}[u.Scheme]
	}
	return u.Scheme + "://" + net.JoinHostPort(strings.ToLower(u.Hostname()), port)
}
