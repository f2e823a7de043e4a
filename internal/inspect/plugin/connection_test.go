// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package plugin

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	. "github.com/onsi/gomega"
	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"

	"github.com/candor-dev/candor/internal/inspect/load"
)

// connectToNamespaces connects to a server behind a path prefix, whose only resources are namespaces.
func connectToNamespaces(t *testing.T, namespaces http.HandlerFunc) connection {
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
	mux.HandleFunc(prefix+"/api/v1/namespaces", namespaces)
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)

	c, err := newConnection(&rest.Config{Host: server.URL + prefix}, clientgoscheme.Scheme)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return c
}

// listTwoPages lists namespaces. secondPage answers the requests for the second page.
func listTwoPages(t *testing.T, secondPage http.HandlerFunc) (names []string, _ load.Listing) {
	c := connectToNamespaces(t, func(w http.ResponseWriter, r *http.Request) {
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

func TestTheServersWarningsArePrintedOnlyForWrites(t *testing.T) {
	g := NewWithT(t)
	c := connectToNamespaces(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Warning", `299 - "about `+r.Method+`"`)
		_, _ = io.WriteString(w, `{}`)
	})
	var messages strings.Builder
	cmd := &cobra.Command{}
	cmd.SetContext(t.Context())
	cmd.SetErr(&messages)

	g.Expect(c.List(cmd.Context(), &corev1.NamespaceList{})).To(Succeed())
	g.Expect(c.Create(withServerWarnings(cmd), &corev1.Namespace{})).To(Succeed())
	g.Expect(messages.String()).To(Equal("Warning: about POST\n"))
}
