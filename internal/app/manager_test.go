// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"net/http"
	"net/http/httptest"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	testbuilder "github.com/candor-dev/candor/test/builder"
)

func TestWritesUseHTTP1WithATimeout(t *testing.T) {
	g := NewWithT(t)
	requests := make(chan *http.Request, 1)
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests <- r
		w.WriteHeader(http.StatusForbidden)
	}))
	server.EnableHTTP2 = true
	server.StartTLS()
	defer server.Close()
	cfg := &rest.Config{Host: server.URL, TLSClientConfig: rest.TLSClientConfig{Insecure: true}}
	shared, err := rest.HTTPClientFor(cfg)
	g.Expect(err).NotTo(HaveOccurred())
	scheme := NewScheme()
	c, err := newClient(cfg, client.Options{Scheme: scheme, Mapper: testrestmapper.TestOnlyStaticRESTMapper(scheme), HTTPClient: shared})
	g.Expect(err).NotTo(HaveOccurred())

	g.Expect(c.Create(t.Context(), testbuilder.Policy("team-a", "default", nil))).NotTo(Succeed())
	var request *http.Request
	g.Expect(requests).To(Receive(&request))
	g.Expect(request.Proto).To(Equal("HTTP/1.1"))
	g.Expect(request.URL.Query().Get("timeout")).To(Equal("30s"))
	g.Expect(cfg.NextProtos).To(BeEmpty(), "other clients keep using HTTP/2")
	g.Expect(cfg.Timeout).To(BeZero(), "a timeout would interrupt watches")
}
