// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"strings"

	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/netguard"
)

// outbound configures connections to user-supplied URLs. The prefix field holds the common prefix of the corresponding flag names.
type outbound struct {
	prefix  string
	profile netguard.Profile
	// allow and deny are comma-separated lists of CIDRs. bundle is the path to a CA bundle.
	allow, deny, bundle string
	maxRedirects        int
	// proxy returns the proxy for a request. Defaults to the proxy configured in the environment.
	proxy func(*http.Request) (*url.URL, error)
}

// newGuard returns a Guard that enforces o.profile. The networks in o.allow and o.deny override the profile.
func (o outbound) newGuard() (*netguard.Guard, error) {
	allow, deny := splitList(o.allow), splitList(o.deny)
	_, allowErr := netguard.New(o.profile, netguard.Options{Allow: allow})
	_, denyErr := netguard.New(o.profile, netguard.Options{Deny: deny})
	if allowErr != nil {
		allowErr = fmt.Errorf("--%s-allow-cidrs=%s: %w", o.prefix, o.allow, allowErr)
	}
	if denyErr != nil {
		denyErr = fmt.Errorf("--%s-deny-cidrs=%s: %w", o.prefix, o.deny, denyErr)
	}
	if err := errors.Join(allowErr, denyErr); err != nil {
		return nil, err
	}
	return netguard.New(o.profile, netguard.Options{Allow: allow, Deny: deny, Setting: EnvName(o.prefix + "-allow-cidrs")})
}

// newHTTPClient returns an HTTP client that connects only to networks allowed by guard. The client reads at most maxBody bytes of a
// response.
func (o outbound) newHTTPClient(guard *netguard.Guard, maxBody int64) (*http.Client, error) {
	var bundle []byte
	if o.bundle != "" {
		var err error
		if bundle, err = os.ReadFile(o.bundle); err != nil {
			return nil, fmt.Errorf("--%s-ca-bundle: %w", o.prefix, err)
		}
	}
	options := egress.Options{Guard: guard, Proxy: o.proxy, CABundle: bundle, MaxBody: maxBody, MaxRedirects: o.maxRedirects}
	if options.Proxy == nil {
		options.Proxy = http.ProxyFromEnvironment
	}
	if o.profile == netguard.Tenant {
		// The proxy is chosen by the administrator, so allow it even if its network is blocked for tenant URLs.
		proxyGuard, err := netguard.New(netguard.Administrator, netguard.Options{})
		if err != nil {
			return nil, err
		}
		options.ProxyGuard = proxyGuard
	}
	client, err := egress.NewClient(options)
	if err != nil {
		return nil, fmt.Errorf("--%s-ca-bundle=%s: %w", o.prefix, o.bundle, err)
	}
	return client, nil
}

// splitList splits text on commas and spaces.
func splitList(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == ' ' })
}
