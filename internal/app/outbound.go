// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
)

// outbound configures connections to user-supplied URLs. The prefix field holds the common prefix of the corresponding flag names.
type outbound struct {
	prefix  string
	profile netguard.Profile
	// allow and deny are comma-separated lists of CIDRs. bundle is the path to a CA bundle.
	allow, deny, bundle string
	maxRedirects        int
	// sameOrigin limits redirects to the server of the request.
	sameOrigin bool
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
// response. It trusts the CAs in o.bundle and in shared.
func (o outbound) newHTTPClient(guard *netguard.Guard, maxBody int64, shared ...*egress.CAFile) (*http.Client, error) {
	files, err := addCAFile(shared, o.prefix+"-ca-bundle", o.bundle)
	if err != nil {
		return nil, err
	}
	options := egress.Options{
		Guard: guard, Proxy: o.proxy, CAFiles: files, MaxBody: maxBody, MaxRedirects: o.maxRedirects, SameOrigin: o.sameOrigin,
	}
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
	return egress.NewClient(options)
}

// addCAFile returns the given files and the one at path, which is the value of the named flag. If path is empty, it adds nothing.
func addCAFile(files []*egress.CAFile, flagName, path string) ([]*egress.CAFile, error) {
	if path == "" {
		return files, nil
	}
	file, err := egress.OpenCAFile(path, ctrl.Log.WithValues("flag", "--"+flagName))
	if err != nil {
		return nil, fmt.Errorf("--%s: %w", flagName, err)
	}
	return append(slices.Clone(files), file), nil
}

// splitList splits text on commas and spaces.
func splitList(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == ',' || r == ' ' })
}
