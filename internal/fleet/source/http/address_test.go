// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package http

import (
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	. "github.com/onsi/gomega"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
	"github.com/candor-dev/candor/test/support/golden"
	"github.com/candor-dev/candor/test/support/match"
)

func TestSpecsAreValidatedBeforeARequest(t *testing.T) {
	token := newSecret("bearer-token", "hunter2-token")
	for name, test := range map[string]struct {
		url, path string
		ca        string
		secret    map[string][]byte
		kind      fault.Kind
		field     string
	}{
		"no URL":                        {url: "", kind: fault.Terminal, field: "source.http.url"},
		"an invalid URL":                {url: "https://hunter2%zz", kind: fault.Terminal, field: "source.http.url"},
		"another scheme":                {url: "ftp://hunter2.example.com", kind: fault.Terminal, field: "source.http.url"},
		"no host":                       {url: "https:///hunter2", kind: fault.Terminal, field: "source.http.url"},
		"a password in the URL":         {url: "https://u:hunter2@cmdb.example.com", kind: fault.Terminal, field: "source.http.url"},
		"credentials without https":     {url: "http://cmdb.example.com", secret: token, kind: fault.Terminal, field: "source.http.url"},
		"an empty field in recordsPath": {url: "https://cmdb.example.com", path: "a..b", kind: fault.Terminal, field: "source.http.recordsPath"},
		"an invalid certificate":        {url: "https://cmdb.example.com", ca: "hunter2", kind: fault.Terminal, field: "source.http.caCertificates"},
		"a Secret without credentials":  {url: "https://cmdb.example.com", secret: newSecret("token", "hunter2"), kind: fault.Retry, field: "bearer-token"},
		"a Secret without data":         {url: "https://cmdb.example.com", secret: newSecret(), kind: fault.Retry, field: "bearer-token"},
		"a username without a password": {url: "https://cmdb.example.com", secret: newSecret("username", "hunter2"), kind: fault.Retry, field: "bearer-token"},
		"a token with two lines":        {url: "https://cmdb.example.com", secret: newSecret("bearer-token", "hunter2\nhunter2"), kind: fault.Retry, field: "bearer-token"},
		"a username with a colon":       {url: "https://cmdb.example.com", secret: newSecret("username", "a:hunter2", "password", "hunter2"), kind: fault.Retry, field: "username"},
		"a private address":             {url: "https://10.0.0.1/?sig=hunter2", kind: fault.Terminal, field: "source.http.url"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			_, err := New(newOptions(t), &fleetmanagementv1alpha1.HTTPSource{URL: test.url, RecordsPath: test.path, CACertificates: test.ca}, test.secret)
			g.Expect(err).To(MatchError(And(ContainSubstring(test.field), golden.Message(t))))
			g.Expect(err.Error()).NotTo(ContainSubstring("hunter2"))
			g.Expect(asFault(t, err).Kind).To(Equal(test.kind))
		})
	}
}

func TestAllowedNetworks(t *testing.T) {
	for name, test := range map[string]struct {
		allow  string
		host   string
		target string
	}{
		"a public name":                                  {"", "cmdb.example.com", "https://cmdb.example.com:443"},
		"a public address":                               {"", "[2606:4700::1111]:8443", "https://[2606:4700::1111]:8443"},
		"a private address":                              {"", "10.1.2.3", ""},
		"an allowed private address":                     {"10.0.0.0/8", "10.1.2.3:8443", "https://10.1.2.3:8443"},
		"an allowed private address as NAT64":            {"10.0.0.0/8", "[64:ff9b::a01:203]", "https://[64:ff9b::a01:203]:443"},
		"a name in the cluster, with an allowed network": {"10.0.0.0/8", "CMDB.team-a.svc", "https://cmdb.team-a.svc:443"},
		"a name in the cluster":                          {"", "cmdb.team-a.svc", ""},
		"another private network":                        {"10.0.0.0/8", "192.168.1.1", ""},
		"loopback":                                       {"10.0.0.0/8", "127.0.0.1", ""},
		"shared address space":                           {"", "100.64.0.1", ""},
		"allowed shared address space":                   {"100.64.0.0/10", "100.64.0.1", "https://100.64.0.1:443"},
		"a metadata service in an allowed network":       {"100.64.0.0/10", "100.100.100.200", ""},
		"a metadata service":                             {"10.0.0.0/8", "169.254.169.254", ""},
		"the name of a metadata service":                 {"10.0.0.0/8", "metadata.google.internal", ""},
		"a private address as NAT64":                     {"", "[64:ff9b::10.0.0.1]", ""},
		"a metadata service as NAT64":                    {"10.0.0.0/8", "[64:ff9b::a9fe:a9fe]", ""},
		"6to4":                                           {"", "[2002:0a00:0001::1]", ""},
		"Teredo":                                         {"", "[2001:0:1::1]", ""},
		"IPv4 in IPv6":                                   {"", "[::ffff:10.0.0.1]", ""},
		"IETF protocol assignments":                      {"", "192.0.0.1", ""},
		"benchmarking":                                   {"", "198.18.0.1", ""},
		"reserved":                                       {"", "240.0.0.1", ""},
		"broadcast":                                      {"", "255.255.255.255", ""},
		"multicast":                                      {"", "[ff05::1]", ""},
		"loopback as a number":                           {"", "2130706433", ""},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			var allow []string
			if test.allow != "" {
				allow = []string{test.allow}
			}
			s, err := New(newOptions(t, allow...), &fleetmanagementv1alpha1.HTTPSource{URL: "https://" + test.host + "/api"}, nil)
			if test.target == "" {
				g.Expect(err).To(MatchError(netguard.ErrDisallowed))
				return
			}
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(s.Target()).To(Equal(test.target))
		})
	}
}

func TestTheAddressIsCheckedWhenConnecting(t *testing.T) {
	g := NewWithT(t)
	requested := false
	server := startServer(t, (*httptest.Server).Start, func(http.ResponseWriter, *http.Request) { requested = true })
	s := newSource(t, newSpec(server, ""), nil)
	// The host name was public when the resource was created but now resolves to a private address.
	strict, err := New(newOptions(t), &fleetmanagementv1alpha1.HTTPSource{URL: "http://cmdb.example.com"}, nil)
	g.Expect(err).NotTo(HaveOccurred())
	s.client = strict.client
	_, err = fetch(t.Context(), s, "")
	g.Expect(err).To(MatchError(match.Substrings("127.0.0.0/8", "--external-source-allow-cidrs")))
	g.Expect(requested).To(BeFalse())
}

func TestRedirectsToOtherHostsGetNoCredentials(t *testing.T) {
	g := NewWithT(t)
	var got []string
	recordRequest := func(r *http.Request) { got = append(got, r.URL.Path+" "+r.Header.Get("Authorization")) }
	other := startServer(t, (*httptest.Server).StartTLS, func(w http.ResponseWriter, r *http.Request) {
		recordRequest(r)
		_, _ = io.WriteString(w, "[{}]")
	})
	server := startServer(t, (*httptest.Server).StartTLS, func(w http.ResponseWriter, r *http.Request) {
		recordRequest(r)
		if r.URL.Path == "/moved" {
			http.Redirect(w, r, other.URL+"/other", http.StatusFound)
			return
		}
		http.Redirect(w, r, "/moved", http.StatusFound)
	})
	result, err := fetch(t.Context(), newSource(t, newSpec(server, ""), newSecret("bearer-token", "abc")), "")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(result.Records).To(HaveLen(1))
	g.Expect(got).To(Equal([]string{"/ Bearer abc", "/moved Bearer abc", "/other "}))
}

func TestRedirectsToHTTPOrDeniedNetworksAreRejected(t *testing.T) {
	plain := startServer(t, (*httptest.Server).Start, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "[]") })
	for name, location := range map[string]string{
		"to http":              plain.URL + "/?sig=hunter2",
		"to a private network": "https://10.0.0.1/?sig=hunter2",
		"to itself":            "/",
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			server := startServer(t, (*httptest.Server).StartTLS, func(w http.ResponseWriter, r *http.Request) { http.Redirect(w, r, location, http.StatusFound) })
			_, err := fetch(t.Context(), newSource(t, newSpec(server, ""), newSecret("bearer-token", "hunter2")), "")
			g.Expect(err).To(HaveOccurred())
			g.Expect(maskPorts(err)).To(golden.Message(t))
			g.Expect(err.Error()).NotTo(ContainSubstring("hunter2"))
		})
	}
}
