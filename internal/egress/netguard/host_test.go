// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package netguard

import (
	"net/netip"
	"net/url"
	"regexp"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/support/golden"
)

func TestCheckHost(t *testing.T) {
	tenant, administrator := newGuard(t, Tenant, Options{}), newGuard(t, Administrator, Options{})
	for name, test := range map[string]struct {
		hosts                 []string
		tenant, administrator bool
	}{
		"public name":    {[]string{"example.com", "EXAMPLE.com", "example.com.", "my_host.example.com", "xn--bcher-kva.example", "1password.com", "0x.example"}, true, true},
		"public address": {[]string{"1.1.1.1", "1.1.1.1.", "2606:4700::1111", "[2606:4700::1111]", "[2606:4700:0:0::1111]", "2606:4700::1111%eth0"}, true, true},
		"local machine":  {[]string{"localhost", "LocalHost", "localhost.", "a.localhost", "127.0.0.1", "127.0.0.1.", "[127.0.0.1]", "::1", "[::1]", "[0:0:0:0:0:0:0:1]", "[::ffff:127.0.0.1]", "[::FFFF:7F00:1]", "::1%lo"}, false, true},
		"cluster":        {[]string{"kubernetes", "web.team-a.svc", "web.team-a.svc.cluster.local", "WEB.team-a.SVC", "web.team-a.svc.", "printer.local", "svc", "local", "10.0.0.1", "fd12::1"}, false, true},
		"cloud metadata": {[]string{
			"metadata.google.internal", "METADATA.google.internal.", "metadata.goog", "metadata.azure.internal", "instance-data", "instance-data.ec2.internal", "metadata.tencentyun.com",
			"169.254.169.254", "[fd00:ec2::254]", "[::ffff:169.254.169.254]", "100.100.100.200",
		}, false, false},
		"link-local with a zone": {[]string{"fe80::1%eth0", "[fe80::1%eth0]", "[fe80::1%25eth0]"}, false, false},
		"IPv4 address that only some resolvers accept": {[]string{
			"2130706433", "017700000001", "0x7f000001", "0X7F000001", "0x7f.1", "0177.0.0.1", "127.1", "127.0.1", "127.0.0.01", "0127.0.0.1", "127.0.0.1.1", "0x", "1.1.1.0x1", "256.1.1.1", "1.1.1.1e0.9",
		}, false, false},
		"non-ASCII characters": {[]string{"bücher.example", "ｌocalhost", "①②⑦.0.0.1", "127。0。0。1", "\u212aubernetes", "a\u00adb.example", "\xff.example"}, false, false},
		"invalid labels":       {[]string{"", ".", "..", ".example.com", "example..com", "example.com..", "1.1.1.1..", strings.Repeat("a", 64) + ".example", strings.Repeat("a.", 127) + "example"}, false, false},
		"invalid characters":   {[]string{"exam ple.com", " example.com", "example.com ", "127.0.0.1 ", "user@example.com", "example.com/x", "example.com:443", "example.com#", "[example.com]", "[[::1]]", "[::1", "::1]", "a%00b.example", "a\x00b.example", "a\nb.example", "1.1.1.1:80"}, false, false},
	} {
		for _, host := range test.hosts {
			t.Run(name+": "+host, func(t *testing.T) {
				g := NewWithT(t)
				g.Expect(tenant.CheckHost(host) == nil).To(Equal(test.tenant), "tenant")
				g.Expect(administrator.CheckHost(host) == nil).To(Equal(test.administrator), "administrator")
				if !test.tenant {
					g.Expect(tenant.CheckHost(host)).To(MatchError(ErrDisallowed))
				}
			})
		}
	}
}

func TestAllowAndDenyListsApplyToHostNames(t *testing.T) {
	g := NewWithT(t)
	inCluster := newGuard(t, Tenant, Options{Allow: []string{"10.0.0.0/8"}})
	g.Expect(inCluster.CheckHost("cmdb.team-a.svc")).To(Succeed())
	g.Expect(inCluster.CheckHost("localhost")).To(MatchError(ErrDisallowed))
	g.Expect(inCluster.CheckHost("metadata.google.internal")).To(MatchError(ErrDisallowed))

	g.Expect(newGuard(t, Tenant, Options{Allow: []string{"127.0.0.1/32"}}).CheckHost("localhost")).To(Succeed())
	g.Expect(newGuard(t, Administrator, Options{Deny: []string{"127.0.0.0/8"}}).CheckHost("localhost")).To(MatchError(ErrDisallowed))
	g.Expect(newGuard(t, Administrator, Options{Allow: []string{"169.254.169.254/32"}}).CheckHost("metadata.google.internal")).To(Succeed())
}

func TestCheckURL(t *testing.T) {
	administrator := newGuard(t, Administrator, Options{})
	for address, allowed := range map[string]bool{
		"https://example.com/v1":                       true,
		"HTTP://example.com:8080/":                     true,
		"http://[2606:4700::1111]:8080/":               true,
		"https://user:password@example.com/?token=abc": true,
		"http://localhost:11434/v1":                    true,
		"https://example.com@169.254.169.254/":         false,
		"http://[::ffff:a9fe:a9fe]/latest":             false,
		"http://[fe80::1%25eth0]/":                     false,
		"http://0xa9fea9fe/":                           false,
		"http://%e2%91%a0.example/":                    false,
		"ftp://example.com/":                           false,
		"file:///etc/passwd":                           false,
		"//example.com/":                               false,
		"example.com":                                  false,
		"http:example.com":                             false,
		"http:///path":                                 false,
		"":                                             false,
	} {
		t.Run(address, func(t *testing.T) {
			g := NewWithT(t)
			u, err := url.Parse(address)
			g.Expect(err).NotTo(HaveOccurred())
			if allowed {
				g.Expect(administrator.CheckURL(u)).To(Succeed())
				return
			}
			g.Expect(administrator.CheckURL(u)).To(MatchError(ErrDisallowed))
		})
	}
}

func TestHostErrorsContainARemedy(t *testing.T) {
	tenant := newGuard(t, Tenant, Options{Setting: setting})
	for name, host := range map[string]string{
		"empty":            "",
		"loopback":         "LOCALHOST",
		"cloud metadata":   "metadata.google.internal",
		"cluster-internal": "web.team-a.svc",
		"number":           "2130706433",
		"non-ASCII":        "bücher.example",
		"user information": "sk-secret@example.com",
	} {
		t.Run(name, func(t *testing.T) { NewWithT(t).Expect(tenant.CheckHost(host)).To(MatchError(golden.Message(t))) })
	}
}

func TestURLErrorsContainOnlyTheHost(t *testing.T) {
	g := NewWithT(t)
	u, err := url.Parse("https://someone:hunter2@10.0.0.1/private?token=hunter2#hunter2")
	g.Expect(err).NotTo(HaveOccurred())
	tenant := newGuard(t, Tenant, Options{})
	g.Expect(tenant.CheckURL(u)).To(MatchError(tenant.CheckHost("10.0.0.1").Error()))
}

// inetAton matches the formats that the C function inet_aton accepts as an IPv4 address.
var inetAton = regexp.MustCompile(`^(0x[0-9a-f]*|[0-9]+)(\.(0x[0-9a-f]*|[0-9]+)){0,3}$`)

func FuzzHost(f *testing.F) {
	for _, seed := range []string{
		"example.com", "localhost.", "[::1]", "::ffff:127.0.0.1", "64:ff9b::a9fe:a9fe", "2606:4700::1111%eth0", "2130706433", "0x7f.1", "0177.0.0.1", "127.0.0.1.",
		"fe80::1%25eth0", "ｌocalhost", "metadata.goog", "a@b", "::1%]:80", "1.1.1.1",
	} {
		f.Add(seed)
	}
	tenant, _ := New(Tenant, Options{})
	administrator, _ := New(Administrator, Options{Deny: []string{"1.1.1.1/32"}})
	withAllowList, _ := New(Tenant, Options{Allow: []string{"10.0.0.0/8", "169.254.169.254/32"}})
	f.Fuzz(func(t *testing.T, host string) {
		for _, g := range []*Guard{tenant, administrator, withAllowList} {
			err := g.CheckHost(host)
			literal := strings.TrimSuffix(host, ".")
			if strings.HasPrefix(literal, "[") && strings.HasSuffix(literal, "]") {
				literal = literal[1 : len(literal)-1]
			}
			if addr, parseErr := netip.ParseAddr(literal); parseErr == nil {
				controlErr := g.Control("tcp", netip.AddrPortFrom(addr.WithZone(""), 443).String(), nil)
				if (err == nil) != (controlErr == nil) {
					t.Fatalf("%q: CheckHost returns %v, but Control returns %v", host, err, controlErr)
				}
				continue
			}
			if lower := strings.ToLower(strings.TrimSuffix(host, ".")); err == nil && (inetAton.MatchString(lower) || strings.ContainsAny(lower, "@:/[]%\\?# \x00")) {
				t.Fatalf("%q is allowed", host)
			}
			if u, parseErr := url.Parse("http://" + host + "/"); parseErr == nil && (g.CheckURL(u) == nil) != (g.CheckHost(u.Hostname()) == nil) {
				t.Fatalf("%q: the results for the URL and its host differ", host)
			}
		}
	})
}
