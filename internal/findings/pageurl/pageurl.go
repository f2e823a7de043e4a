// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package pageurl builds the addresses of the shared page.
package pageurl

import (
	"errors"
	"net/url"
	"regexp"
	"strings"
)

const maxLength = 200

// basePattern allows no credentials, and no character that is markup in a link in Slack or Markdown.
var basePattern = regexp.MustCompile(`^https?://[A-Za-z0-9][A-Za-z0-9.-]*(:\d{1,5})?(/[A-Za-z0-9._~/-]*)?$`)

// Base is the address of the shared page. If it is empty, its methods return empty addresses.
type Base string

// Validate accepts an empty Base. The error does not repeat the address, which can contain a password.
func (b Base) Validate() error {
	if b == "" {
		return nil
	}
	if len(b) > maxLength || !basePattern.MatchString(string(b)) {
		return errors.New("must be an address such as https://candor.example.com, with at most 200 characters and without credentials or a query")
	}
	return nil
}

// Overview returns the address of the first page. If namespace is empty, the page covers all that the user can see.
func (b Base) Overview(namespace string) string { return b.page("", "namespace", namespace) }

// Images returns the address of the upgrades for a namespace's images.
func (b Base) Images(namespace string) string { return b.page("images", "namespace", namespace) }

// Finding returns the address of a Finding.
func (b Base) Finding(namespace, name string) string {
	return b.page("finding", "name", namespace+"/"+name)
}

// Vulnerability returns the address of a vulnerability.
func (b Base) Vulnerability(id string) string { return b.page("vulnerability", "id", id) }

func (b Base) page(path, key, value string) string {
	if b == "" {
		return ""
	}
	address := strings.TrimRight(string(b), "/") + "/" + path
	if value == "" {
		return address
	}
	return address + "?" + url.Values{key: {value}}.Encode()
}
