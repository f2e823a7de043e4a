// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package netguard prevents server-side request forgery (SSRF). It stops cluster users from using the manager to reach internal addresses,
// such as the manager's own ports, the cluster network and cloud metadata services.
//
// A Guard checks a destination twice. First, CheckURL and CheckHost check the unresolved host so that errors are reported early. Then
// Control checks the resolved IP address of each connection. Only Control is a security boundary. Clients that follow redirects must call
// CheckURL for each redirect. If a proxy is used, the proxy resolves the destination, so Control checks only the proxy's address.
package netguard

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"strings"
	"syscall"
	"time"
)

// ErrDisallowed indicates that a destination is blocked. Use errors.Is to check for it.
var ErrDisallowed = errors.New("destination not allowed")

// Profile determines which networks are allowed by default. Choose the profile based on who configures the destination.
type Profile int

const (
	// Tenant is the profile for destinations that tenants configure in custom resources. It allows only public addresses.
	Tenant Profile = iota
	// Administrator is the profile for destinations that a cluster administrator configures. It allows public, private, shared and loopback
	// addresses, and those of a service mesh. It blocks link-local addresses, cloud metadata services and the other reserved networks.
	Administrator
)

// Options configures exceptions to the profile. Deny takes precedence over Allow.
type Options struct {
	// Allow lists the CIDRs to allow. To allow addresses in a blocked network, a CIDR must lie entirely within that network.
	// This prevents a broad CIDR from accidentally allowing a cloud metadata service.
	Allow []string
	// Deny lists the CIDRs to block.
	Deny []string
	// Setting is the name of the flag or field that configures Allow. Error messages refer to this name. Leave Setting empty if users
	// cannot configure Allow.
	Setting string
}

// Guard checks destinations. It is safe for concurrent use. The zero value uses the Tenant profile without exceptions.
type Guard struct {
	profile     Profile
	allow, deny []netip.Prefix
	setting     string
}

// New returns a Guard for profile. If options contains invalid CIDRs, the error lists all of them.
func New(profile Profile, options Options) (*Guard, error) {
	if _, known := allowedKinds[profile]; !known {
		return nil, fmt.Errorf("unknown profile %d", profile)
	}
	allow, allowErr := parseCIDRs(options.Allow, checkAllowListEntry)
	deny, denyErr := parseCIDRs(options.Deny, func(netip.Prefix) error { return nil })
	if err := errors.Join(allowErr, denyErr); err != nil {
		return nil, err
	}
	if profile == Administrator {
		allow = append(allow, meshNetworks...)
	}
	return &Guard{profile: profile, allow: allow, deny: deny, setting: options.Setting}, nil
}

// Dialer returns a dialer that connects only to allowed addresses. Callers must not change the dialer's Control or ControlContext fields.
func (g *Guard) Dialer() *net.Dialer {
	return &net.Dialer{Timeout: 10 * time.Second, KeepAlive: 30 * time.Second, Control: g.Control}
}

// Control returns an error if connections to the given address are blocked. Use it as net.Dialer.Control. It rejects all protocols except
// TCP.
func (g *Guard) Control(network, address string, _ syscall.RawConn) error {
	if !strings.HasPrefix(network, "tcp") {
		return fmt.Errorf("%w: the network %q is not TCP", ErrDisallowed, network)
	}
	target, err := netip.ParseAddrPort(address)
	if err != nil {
		return fmt.Errorf("%w: %q is not an IP address with a port", ErrDisallowed, address)
	}
	return g.checkAddress(target.Addr().WithZone("").String(), target.Addr())
}

// checkAddress returns an error if connections to addr are blocked. The host argument is used only in the error message.
func (g *Guard) checkAddress(host string, addr netip.Addr) error {
	addr = addr.WithZone("")
	target := embeddedIPv4(addr)
	if text := target.String(); text != host {
		host += " (" + text + ")"
	}
	for _, denied := range g.deny {
		if denied.Contains(target) || denied.Contains(addr) {
			return fmt.Errorf("%w: %s is in %s, which is on the deny list: use another address", ErrDisallowed, host, denied)
		}
	}
	network, isBlocked := findBlocked(target)
	if !isBlocked || allowedKinds[g.profile][network.kind] || g.isException(target, network) {
		return nil
	}
	alternative := ""
	if network.kind != metadata { // do not encourage users to allow access to instance credentials
		alternative = g.formatAllowHint("a network inside " + network.String())
	}
	return fmt.Errorf("%w: %s is in %s (%s): use another address%s", ErrDisallowed, host, network.Prefix, network.kind, alternative)
}

// isException reports whether Options.Allow permits addr. Only CIDRs that lie entirely within the blocked network are considered.
func (g *Guard) isException(addr netip.Addr, blocked network) bool {
	for _, allowed := range g.allow {
		if allowed.Contains(addr) && allowed.Bits() >= blocked.Bits() {
			return true
		}
	}
	return false
}

// formatAllowHint returns an error message suffix that explains how to allow the given network. It returns an empty string if
// Options.Setting is not set.
func (g *Guard) formatAllowHint(network string) string {
	if g.setting == "" {
		return ""
	}
	return ", or allow " + network + " with " + g.setting
}

func parseCIDRs(cidrs []string, check func(netip.Prefix) error) ([]netip.Prefix, error) {
	var prefixes []netip.Prefix
	var errs []error
	for _, cidr := range cidrs {
		prefix, err := netip.ParsePrefix(strings.TrimSpace(cidr))
		switch {
		case err != nil:
			err = errors.New("is not a valid CIDR: use a format such as 10.0.0.0/8 or fd00::/8")
		case embeddedIPv4(prefix.Addr()) != prefix.Addr():
			err = errors.New("is an IPv6 range with embedded IPv4 addresses: use the equivalent IPv4 CIDR")
		case prefix != prefix.Masked():
			err = fmt.Errorf("has host bits set: use %s", prefix.Masked())
		default:
			err = check(prefix)
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("%q %w", cidr, err))
		}
		prefixes = append(prefixes, prefix)
	}
	return prefixes, errors.Join(errs...)
}

// checkAllowListEntry rejects a CIDR that contains a blocked network but does not itself lie within any blocked network. Such a CIDR would
// have no effect.
func checkAllowListEntry(allowed netip.Prefix) error {
	var smaller *network
	for _, network := range blocked {
		switch {
		case !network.Overlaps(allowed):
		case network.Bits() <= allowed.Bits():
			return nil
		case smaller == nil:
			smaller = &network
		}
	}
	if smaller == nil {
		return nil
	}
	return fmt.Errorf("contains the blocked network %s (%s): list each allowed network separately", smaller.Prefix, smaller.kind)
}
