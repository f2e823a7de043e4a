// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package netguard

import (
	"context"
	"net"
	"net/netip"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/match"
)

const setting = "--allow-cidrs"

func newGuard(t *testing.T, profile Profile, options Options) *Guard {
	t.Helper()
	g, err := New(profile, options)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return g
}

// checkDial returns an error if the guard blocks connections to ip.
func checkDial(g *Guard, ip string) error {
	return g.Control("tcp", net.JoinHostPort(ip, "443"), nil)
}

func TestEachProfileAllowsTheExpectedNetworks(t *testing.T) {
	tenant, administrator := newGuard(t, Tenant, Options{}), newGuard(t, Administrator, Options{})
	type profiles struct{ tenant, administrator bool }
	none, onlyAdministrator, both := profiles{}, profiles{administrator: true}, profiles{true, true}
	for ips, want := range map[*[]string]profiles{
		// Public addresses, including those adjacent to blocked networks.
		{
			"1.1.1.1", "9.255.255.255", "11.0.0.0", "100.63.255.255", "100.128.0.0", "126.255.255.255", "128.0.0.0", "168.63.129.15",
			"169.253.255.255", "169.255.0.0", "172.15.255.255", "172.32.0.0", "191.255.255.255", "192.0.1.0", "192.0.3.0", "192.167.255.255",
			"192.169.0.0", "198.17.255.255", "198.20.0.0", "223.255.255.255", "2606:4700::1111", "2001:4860:4860::8888", "2a00::1", "3ffe::1",
			"::ffff:1.1.1.1", "::1.1.1.1", "64:ff9b::1.1.1.1", "2606:4700::1111%eth0",
		}: both,
		{
			"127.0.0.1", "127.255.255.255", "::1", "10.0.0.1", "172.16.0.1", "172.31.255.255", "192.168.1.1", "100.64.0.1", "100.127.255.255",
			"fc00::1", "fd12:3456::1", "fdff::1", "::ffff:10.0.0.1", "::ffff:7f00:1", "::127.0.0.1", "64:ff9b::10.0.0.1", "64:ff9b::7f00:1",
			"240.240.0.1", "2001:2::f0f0:1", // a service mesh
		}: onlyAdministrator,
		// Cloud metadata services.
		{
			"169.254.169.254", "169.254.170.2", "169.254.170.23", "100.100.100.200", "168.63.129.16", "192.0.0.192", "fd00:ec2::254", "fd00:ec2::23",
			"fd20:ce::254", "fd00:c1::a9fe:a9fe", "fd00:42::42", "fd00:100::100:200", "fd00:a9fe:a9fe::1", "fe80::a9fe:a9fe%eth0",
			"::ffff:169.254.169.254", "::169.254.169.254", "64:ff9b::a9fe:a9fe", "64:ff9b::6464:64c8",
		}: none,
		{
			"169.254.0.1", "169.254.255.255", "fe80::1", "fe80::1%eth0", "febf::1", "fec0::1", "feff::1", // link-local, site-local
			"0.0.0.0", "0.1.2.3", "::", // unspecified
			"224.0.0.1", "239.255.255.255", "ff01::1", "ff02::1", "ff05::2", "ff0e::1", // multicast in each scope
			"192.0.2.1", "198.51.100.1", "203.0.113.1", "2001:db8::1", "3fff::1", // documentation
			"198.18.0.1", "198.19.255.255", "192.0.0.1", "240.0.0.1", "255.255.255.255", "100::1", "4000::1", "5f00::1", "8000::1", // reserved
			"64:ff9b:1::1.1.1.1", "2001::1", "2002:0101:0101::1", "2002:7f00:1::", "192.88.99.1", "::ffff:0:1.1.1.1", // translation
		}: none,
	} {
		for _, ip := range *ips {
			t.Run(ip, func(t *testing.T) {
				g := NewWithT(t)
				g.Expect(profiles{checkDial(tenant, ip) == nil, checkDial(administrator, ip) == nil}).To(Equal(want))
				if !want.tenant {
					g.Expect(checkDial(tenant, ip)).To(MatchError(ErrDisallowed))
				}
			})
		}
	}
}

func TestDenyTakesPrecedenceOverAllow(t *testing.T) {
	for name, test := range map[string]struct {
		profile     Profile
		allow, deny []string
		allowed     []string
		blocked     []string
	}{
		"one private network is allowed": {
			allow:   []string{"10.0.0.0/8"},
			allowed: []string{"10.0.0.1", "::ffff:10.0.0.1", "64:ff9b::10.0.0.1"},
			blocked: []string{"192.168.0.1", "127.0.0.1", "169.254.169.254"},
		},
		"part of a private network is allowed": {
			allow: []string{" 10.1.0.0/16"}, allowed: []string{"10.1.2.3"}, blocked: []string{"10.2.0.1"},
		},
		"part of an allowed network is denied": {
			allow: []string{"10.0.0.0/8"}, deny: []string{"10.96.0.0/12"}, allowed: []string{"10.1.2.3"}, blocked: []string{"10.96.0.1", "::ffff:10.96.0.1", "64:ff9b::10.96.0.1"},
		},
		"the same network is allowed and denied": {
			allow: []string{"10.0.0.0/8"}, deny: []string{"10.0.0.0/8"}, blocked: []string{"10.0.0.1"},
		},
		"an address in a denied network is allowed": {
			allow: []string{"10.0.0.1/32"}, deny: []string{"10.0.0.0/8"}, blocked: []string{"10.0.0.1"},
		},
		"a public network is denied": {
			profile: Administrator, deny: []string{"1.1.1.0/24"}, allowed: []string{"1.1.2.1", "10.0.0.1"}, blocked: []string{"1.1.1.1", "64:ff9b::1.1.1.1"},
		},
		"IPv6 is denied, including embedded IPv4 addresses": {
			profile: Administrator, deny: []string{"::/0"}, allowed: []string{"1.1.1.1"}, blocked: []string{"2606:4700::1111", "64:ff9b::1.1.1.1", "::1"},
		},
		"loopback is denied for administrators": {
			profile: Administrator, deny: []string{"127.0.0.0/8", "::1/128"}, allowed: []string{"10.0.0.1"}, blocked: []string{"127.0.0.1", "::1", "::127.0.0.1"},
		},
		"a cloud metadata service is allowed": {
			allow: []string{"169.254.169.254/32"}, allowed: []string{"169.254.169.254", "::ffff:169.254.169.254"}, blocked: []string{"169.254.169.253", "169.254.170.2"},
		},
		"link-local addresses are allowed, but not the metadata services in them": {
			allow: []string{"169.254.0.0/16", "fe80::/10"}, allowed: []string{"169.254.1.1", "fe80::1%eth0"}, blocked: []string{"169.254.169.254", "fe80::a9fe:a9fe"},
		},
		"unique local addresses and shared address space are allowed, but not the metadata services in them": {
			allow: []string{"fc00::/7", "100.64.0.0/10"}, allowed: []string{"fd12::1", "100.64.0.1"}, blocked: []string{"fd00:ec2::254", "fd20:ce::254", "100.100.100.200"},
		},
		"a reserved network is allowed, for example for a service mesh": {
			allow: []string{"240.240.0.0/16"}, allowed: []string{"240.240.0.1"}, blocked: []string{"240.241.0.1"},
		},
		"a public network is allowed": {
			allow: []string{"8.8.8.0/24"}, allowed: []string{"8.8.8.8"}, blocked: []string{"10.0.0.1"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			guard := newGuard(t, test.profile, Options{Allow: test.allow, Deny: test.deny})
			for _, ip := range test.allowed {
				g.Expect(checkDial(guard, ip)).To(Succeed(), ip)
			}
			for _, ip := range test.blocked {
				g.Expect(checkDial(guard, ip)).To(MatchError(ErrDisallowed), ip)
			}
		})
	}
}

func TestInvalidCIDRsAreRejected(t *testing.T) {
	for name, test := range map[string]struct {
		options Options
		prefix  string
	}{
		"text":                          {Options{Deny: []string{"10.0.0.0/8", "ten"}}, `"ten"`},
		"no prefix length":              {Options{Allow: []string{"10.0.0.1"}}, `"10.0.0.1"`},
		"prefix length out of range":    {Options{Allow: []string{"10.0.0.0/33"}}, `"10.0.0.0/33"`},
		"empty":                         {Options{Allow: []string{""}}, `""`},
		"zone":                          {Options{Allow: []string{"fe80::%eth0/10"}}, `"fe80::%eth0/10"`},
		"host bits":                     {Options{Allow: []string{"10.1.2.3/8"}}, `"10.1.2.3/8"`},
		"IPv4 in IPv6":                  {Options{Deny: []string{"::ffff:10.0.0.0/104"}}, `"::ffff:10.0.0.0/104"`},
		"NAT64":                         {Options{Allow: []string{"64:ff9b::/96"}}, `"64:ff9b::/96"`},
		"all of IPv4 is allowed":        {Options{Allow: []string{"0.0.0.0/0"}}, `"0.0.0.0/0"`},
		"all of IPv6 is allowed":        {Options{Allow: []string{"::/0"}}, `"::/0"`},
		"larger than a private network": {Options{Allow: []string{"10.0.0.0/7"}}, `"10.0.0.0/7"`},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := New(Tenant, test.options)
			NewWithT(t).Expect(err).To(MatchError(And(HavePrefix(test.prefix), golden.Message(t))))
		})
	}
}

func TestAllInvalidCIDRsAreReported(t *testing.T) {
	_, err := New(Tenant, Options{Allow: []string{"a", "b"}, Deny: []string{"c"}})
	NewWithT(t).Expect(err).To(MatchError(match.Substrings(`"a"`, `"b"`, `"c"`)))
}

func TestUnknownProfileIsRejected(t *testing.T) {
	_, err := New(Profile(2), Options{})
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("profile 2")))
}

func TestZeroGuardUsesTheTenantProfile(t *testing.T) {
	var zero Guard
	NewWithT(t).Expect(checkDial(&zero, "10.0.0.1")).To(MatchError(ErrDisallowed))
	NewWithT(t).Expect(checkDial(&zero, "1.1.1.1")).To(Succeed())
}

func TestErrorsContainTheAddressRuleAndRemedy(t *testing.T) {
	for name, test := range map[string]struct {
		profile Profile
		setting string
		address string
	}{
		"private address":       {Tenant, setting, "10.1.2.3"},
		"without a setting":     {Tenant, "", "10.1.2.3"},
		"cloud metadata":        {Administrator, setting, "169.254.169.254"},
		"embedded IPv4 address": {Administrator, "", "64:ff9b::a9fe:101"},
		"denied network":        {Administrator, setting, "10.96.0.1"},
	} {
		t.Run(name, func(t *testing.T) {
			guard := newGuard(t, test.profile, Options{Setting: test.setting, Deny: []string{"10.96.0.0/12"}})
			NewWithT(t).Expect(checkDial(guard, test.address)).To(MatchError(golden.Message(t)))
		})
	}
}

func TestControlAllowsOnlyTCPToIPAddresses(t *testing.T) {
	guard := newGuard(t, Administrator, Options{})
	for name, test := range map[string]struct {
		network, address string
		allowed          bool
	}{
		"TCP over IPv4": {"tcp4", "1.1.1.1:443", true},
		"TCP over IPv6": {"tcp6", "[2606:4700::1111]:443", true},
		"UDP":           {"udp4", "1.1.1.1:443", false},
		"Unix socket":   {"unix", "/run/containerd.sock", false},
		"ICMP":          {"ip4:icmp", "1.1.1.1", false},
		"name":          {"tcp", "example.com:443", false},
		"no port":       {"tcp", "1.1.1.1", false},
		"empty address": {"tcp", "", false},
	} {
		t.Run(name, func(t *testing.T) {
			err := guard.Control(test.network, test.address, nil)
			if test.allowed {
				NewWithT(t).Expect(err).NotTo(HaveOccurred())
				return
			}
			NewWithT(t).Expect(err).To(MatchError(ErrDisallowed))
		})
	}
}

func TestDialerBlocksDisallowedAddresses(t *testing.T) {
	g := NewWithT(t)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { _ = listener.Close() })

	_, err = newGuard(t, Tenant, Options{}).Dialer().DialContext(context.Background(), "tcp", listener.Addr().String())
	g.Expect(err).To(MatchError(ErrDisallowed))

	connection, err := newGuard(t, Administrator, Options{}).Dialer().DialContext(context.Background(), "tcp", listener.Addr().String())
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(connection.Close()).To(Succeed())
}

func TestBlockedNetworksDoNotShadowEachOther(t *testing.T) {
	for i, network := range blocked {
		g := NewWithT(t)
		g.Expect(network.Prefix).To(Equal(network.Masked()))
		for _, before := range blocked[:i] {
			g.Expect(before.Overlaps(network.Prefix) && before.Bits() <= network.Bits()).To(BeFalse(), "%s shadows %s", before.Prefix, network.Prefix)
		}
	}
}

func TestOnlyPublicIPv6AddressesAreAllowed(t *testing.T) {
	for high := range 1 << 16 {
		addr := netip.AddrFrom16([16]byte{byte(high >> 8), byte(high), 0xff, 15: 1})
		if _, isBlocked := findBlocked(addr); !isBlocked && !netip.MustParsePrefix("2000::/3").Contains(addr) {
			t.Fatalf("%s is allowed", addr)
		}
	}
}

func FuzzDial(f *testing.F) {
	for _, seed := range []string{
		"1.1.1.1", "10.0.0.1", "100.64.0.1", "127.0.0.1", "169.254.169.254", "::1", "::", "::ffff:10.0.0.1", "64:ff9b::a9fe:a9fe", "2002:a00:1::1", "2001:0:1::1",
		"2606:4700::1111", "fd00:ec2::254", "fe80::1", "ff05::1", "240.0.0.1",
	} {
		f.Add(netip.MustParseAddr(seed).AsSlice())
	}
	tenant, _ := New(Tenant, Options{})
	administrator, _ := New(Administrator, Options{})
	withAllowList, _ := New(Tenant, Options{Allow: []string{"10.0.0.0/8"}})
	withDenyAll, _ := New(Administrator, Options{Allow: []string{"10.0.0.0/8"}, Deny: []string{"0.0.0.0/0", "::/0"}})
	f.Fuzz(func(t *testing.T, bytes []byte) {
		addr, ok := netip.AddrFromSlice(bytes)
		if !ok {
			return
		}
		allows := func(g *Guard, addr netip.Addr) bool { return checkDial(g, addr.String()) == nil }
		inner := addr.Unmap()
		if allows(tenant, addr) && (inner.IsLoopback() || inner.IsPrivate() || inner.IsLinkLocalUnicast() || inner.IsMulticast() || inner.IsUnspecified() || !inner.IsGlobalUnicast()) {
			t.Fatalf("%s is allowed for tenants", addr)
		}
		if allows(tenant, addr) && (!allows(administrator, addr) || !allows(withAllowList, addr)) {
			t.Fatalf("%s is allowed for tenants, but not with fewer restrictions", addr)
		}
		if allows(withDenyAll, addr) {
			t.Fatalf("%s is allowed even though all addresses are denied", addr)
		}
		if !inner.Is4() {
			return
		}
		four := inner.As4()
		for _, prefix := range [][]byte{{10: 0xff, 11: 0xff}, {0: 0x00, 1: 0x64, 2: 0xff, 3: 0x9b, 11: 0}} {
			other := netip.AddrFrom16([16]byte(append(prefix, four[:]...)))
			for _, g := range []*Guard{tenant, administrator, withAllowList} {
				if allows(g, inner) != allows(g, other) {
					t.Fatalf("the results for %s and %s differ", other, inner)
				}
			}
		}
		if allows(withAllowList, inner) != allows(tenant, inner) && four[0] != 10 {
			t.Fatalf("%s is allowed by a network that does not contain it", inner)
		}
	})
}
