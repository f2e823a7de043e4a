// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/internal/egress/netguard"
)

func TestNotificationsUseAPrivateProxyWithoutAccessToItsNetwork(t *testing.T) {
	g := NewWithT(t)
	var hosts []string
	proxy := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { hosts = append(hosts, r.Host) }))
	defer proxy.Close()
	address, err := url.Parse(proxy.URL)
	g.Expect(err).NotTo(HaveOccurred())
	out := outbound{prefix: "notification", profile: netguard.Tenant, proxy: http.ProxyURL(address)}
	guard, err := out.newGuard()
	g.Expect(err).NotTo(HaveOccurred())
	client, err := out.newHTTPClient(guard, 1)
	g.Expect(err).NotTo(HaveOccurred())

	response, err := client.Post("http://hooks.example.com/", "application/json", nil)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(response.Body.Close()).To(Succeed())
	_, err = client.Post(proxy.URL, "application/json", nil)
	g.Expect(err).To(MatchError(netguard.ErrDisallowed))
	g.Expect(hosts).To(Equal([]string{"hooks.example.com"}))
}
