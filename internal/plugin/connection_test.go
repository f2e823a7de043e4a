// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"

	"github.com/candor-dev/candor/internal/load"
)

// listTwoPages lists the namespaces of a server behind a path prefix. secondPage answers the requests for the second page.
func listTwoPages(t *testing.T, secondPage http.HandlerFunc) (names []string, _ load.Listing) {
	const prefix = "/k8s/clusters/prod"
	mux := http.NewServeMux()
	for path, body := range map[string]string{
		"/api": `{"versions": ["v1"]}`, "/apis": `{}`,
		"/api/v1": `{"groupVersion": "v1", "resources": [{"name": "namespaces", "kind": "Namespace"}]}`,
	} {
		mux.HandleFunc(prefix+path, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			_, _ = io.WriteString(w, body)
		})
	}
	mux.HandleFunc(prefix+"/api/v1/namespaces", func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.UserAgent() != rest.DefaultKubernetesUserAgent(), r.FormValue("limit") == "":
			w.WriteHeader(http.StatusBadRequest)
		case r.FormValue("continue") == "next":
			secondPage(w, r)
		default:
			w.Header().Set("Connection", "close") // otherwise, the transport itself would repeat a failed request
			_, _ = io.WriteString(w, `{"items": [{"metadata": {"name": "first"}}], "metadata": {"continue": "next"}}`)
		}
	})
	server := httptest.NewServer(mux)
	defer server.Close()
	c, err := newConnection(&rest.Config{Host: server.URL + prefix}, runtime.NewScheme())
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	l := &lister{client: c, scope: load.Grant{IsEverywhere: true}}
	listing := l.List(t.Context(), load.Namespaces, func(i load.Item) { names = append(names, i.Name) })
	return names, listing
}

func TestAListContinuesAfterABrokenConnection(t *testing.T) {
	var requests atomic.Int32
	names, listing := listTwoPages(t, func(w http.ResponseWriter, _ *http.Request) {
		if requests.Add(1) == 1 {
			panic(http.ErrAbortHandler)
		}
		_, _ = io.WriteString(w, `{"items": [{"metadata": {"name": "second"}}], "metadata": {}}`)
	})
	g := NewWithT(t)
	g.Expect(listing.Err).NotTo(HaveOccurred())
	g.Expect(names).To(HaveExactElements("first", "second"))
}

func TestATruncatedListIsAFailure(t *testing.T) {
	_, listing := listTwoPages(t, func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `{"items": [{"metadata": {"name": "second"}}`)
	})
	NewWithT(t).Expect(listing.State).To(Equal(load.Failed))
}
