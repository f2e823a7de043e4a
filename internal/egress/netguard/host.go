// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package netguard

import (
	"errors"
	"fmt"
	"net/netip"
	"net/url"
	"strings"
	"unicode"
)

// knownNames maps well-known loopback and cloud metadata host names to their addresses.
var knownNames = map[string]netip.Addr{
	"localhost":                  netip.MustParseAddr("127.0.0.1"),
	"metadata.google.internal":   netip.MustParseAddr("169.254.169.254"),
	"metadata.goog":              netip.MustParseAddr("169.254.169.254"),
	"metadata.azure.internal":    netip.MustParseAddr("169.254.169.254"),
	"instance-data":              netip.MustParseAddr("169.254.169.254"),
	"instance-data.ec2.internal": netip.MustParseAddr("169.254.169.254"),
	"metadata.tencentyun.com":    netip.MustParseAddr("169.254.0.23"),
}

// CheckURL checks a URL's scheme and host. The returned error never includes any other part of the URL.
func (g *Guard) CheckURL(u *url.URL) error {
	if scheme := strings.ToLower(u.Scheme); scheme != "http" && scheme != "https" {
		return fmt.Errorf("%w: the URL must start with http:// or https://", ErrDisallowed)
	}
	return g.CheckHost(u.Hostname())
}

// CheckHost checks whether a host is allowed, without resolving it. The host must be a DNS name or an IP address and must not include a
// port. Brackets around an IP address are optional. Other forms, such as hexadecimal IPv4 addresses and non-ASCII names, are rejected.
func (g *Guard) CheckHost(host string) error {
	host = strings.TrimSuffix(host, ".")
	if addr, err := netip.ParseAddr(trimBrackets(host)); err == nil {
		return g.checkAddress(addr.WithZone("").String(), addr)
	}
	if err := checkName(host); err != nil {
		return fmt.Errorf("%w: the host %w", ErrDisallowed, err)
	}
	name := strings.ToLower(host)
	if addr, known := knownNames[name]; known {
		return g.checkAddress(name, addr)
	}
	if strings.HasSuffix(name, ".localhost") {
		return g.checkAddress(name, knownNames["localhost"])
	}
	// If Options.Allow is set, the name might resolve to an address in an allowed network, so leave the check to Control.
	if isLocalName(name) && !allowedKinds[g.profile][private] && len(g.allow) == 0 {
		return fmt.Errorf("%w: %s is a cluster-internal or local host name: use a public host name%s", ErrDisallowed, name, g.formatAllowHint("its network"))
	}
	return nil
}

func trimBrackets(host string) string {
	if inner, ok := strings.CutPrefix(host, "["); ok && strings.HasSuffix(inner, "]") {
		return strings.TrimSuffix(inner, "]")
	}
	return host
}

// isLocalName reports whether name appears to refer to a host in the cluster or on the local network.
func isLocalName(name string) bool {
	return !strings.Contains(name, ".") || strings.HasSuffix(name, ".local") || strings.HasSuffix(name, ".svc")
}

// checkName returns an error if name is not a valid DNS name.
func checkName(name string) error {
	if name == "" {
		return errors.New("is empty")
	}
	if len(name) > 253 {
		return errors.New("is longer than 253 characters")
	}
	labels := strings.Split(name, ".")
	for _, label := range labels {
		if label == "" || len(label) > 63 {
			return errors.New("has an empty label or a label longer than 63 characters")
		}
	}
	for _, r := range name {
		switch {
		case r > unicode.MaxASCII:
			return errors.New("contains a non-ASCII character: use the ASCII form of an internationalized name, which starts with xn--")
		case !isLetterOrDigit(r) && !strings.ContainsRune("-_.", r):
			return fmt.Errorf("contains the character %q: use only letters, digits, hyphens, underscores and dots", r)
		}
	}
	if isNumber(strings.ToLower(labels[len(labels)-1])) {
		return errors.New("ends with a number but is not a valid IPv4 address: use four decimal numbers without leading zeros")
	}
	return nil
}

func isLetterOrDigit(r rune) bool {
	return 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9'
}

// isNumber reports whether label is a decimal, octal or hexadecimal number. C libraries interpret such a label as part of an IPv4 address.
// Top-level domains are never numbers.
func isNumber(label string) bool {
	if digits, ok := strings.CutPrefix(label, "0x"); ok {
		return strings.Trim(digits, "0123456789abcdef") == ""
	}
	return strings.Trim(label, "0123456789") == ""
}
