// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"net/http"
	"net/http/httptest"
	"testing"

	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

func TestOnlyFrequentWritesUseHTTP1(t *testing.T) {
	g, ctx := NewWithT(t), t.Context()
	requests := make(chan *http.Request, 1)
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests <- r
		w.WriteHeader(http.StatusForbidden)
	}))
	server.EnableHTTP2 = true
	server.StartTLS()
	defer server.Close()
	cfg := &rest.Config{Host: server.URL, BearerToken: "token", TLSClientConfig: rest.TLSClientConfig{Insecure: true}}
	httpClient, err := rest.HTTPClientFor(cfg)
	g.Expect(err).NotTo(HaveOccurred())
	scheme := NewScheme()
	c, err := newClient(cfg, client.Options{Scheme: scheme, Mapper: testrestmapper.TestOnlyStaticRESTMapper(scheme), HTTPClient: httpClient})
	g.Expect(err).NotTo(HaveOccurred())
	protocolOf := func(err error) string {
		g.Expect(apierrors.IsForbidden(err)).To(BeTrue(), "the client receives the response")
		var request *http.Request
		g.Expect(requests).To(Receive(&request))
		g.Expect(request.Header.Get("Authorization")).To(Equal("Bearer token"))
		return request.Proto
	}

	metadata := metav1.ObjectMeta{Namespace: "findings", Name: "web"}
	finding := &candorv1alpha1.Finding{ObjectMeta: metadata}
	g.Expect(protocolOf(c.Create(ctx, finding))).To(Equal("HTTP/1.1"))
	g.Expect(protocolOf(c.Status().Update(ctx, finding))).To(Equal("HTTP/1.1"))
	g.Expect(protocolOf(c.Status().Patch(ctx, finding, client.Merge))).To(Equal("HTTP/2.0"), "this write records a notification")
	g.Expect(protocolOf(c.Status().Update(ctx, &candorv1alpha1.SignalPolicy{ObjectMeta: metadata}))).To(Equal("HTTP/2.0"))
	g.Expect(protocolOf(c.Status().Update(ctx, &candorv1alpha1.Explanation{ObjectMeta: metadata}))).To(Equal("HTTP/2.0"))
}
