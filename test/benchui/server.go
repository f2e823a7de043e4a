// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/candor-dev/candor/internal/inspect/load"
	"github.com/candor-dev/candor/internal/watch/listwatch"
)

// server is a read-only stand-in for the API server, which allows every user everything.
type server struct {
	http    *httptest.Server
	cluster *cluster
	// dir holds the kubeconfig file and kubectl's cache.
	dir string
	// changes receives the Findings to send to a watch.
	changes chan resource
}

var events = &load.Kind{
	GroupVersionKind: schema.GroupVersionKind{Version: "v1", Kind: "Event"}, Resource: schema.GroupVersionResource{Version: "v1", Resource: "events"},
}

func startServer(c *cluster) (*server, error) {
	dir, err := os.MkdirTemp("", "benchui-")
	if err != nil {
		return nil, err
	}
	s := &server{cluster: c, dir: dir, changes: make(chan resource, 1)}
	s.http = httptest.NewServer(s.newHandler())

	return s, clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{"bench": {Server: s.http.URL}},
		Contexts:       map[string]*clientcmdapi.Context{"bench": {Cluster: "bench"}},
		CurrentContext: "bench",
	}, s.kubeconfig())
}

func (s *server) kubeconfig() string { return filepath.Join(s.dir, "kubeconfig") }

func (s *server) stop() error {
	s.http.Close()
	return os.RemoveAll(s.dir)
}

func (s *server) newHandler() http.Handler {
	mux := http.NewServeMux()
	answer := func(path string, value any) {
		mux.HandleFunc(path, func(w http.ResponseWriter, _ *http.Request) { _ = json.NewEncoder(w).Encode(value) })
	}

	var groups metav1.APIGroupList
	versions := map[schema.GroupVersion]*metav1.APIResourceList{}
	for _, k := range append(slices.Clone(load.AllKinds), events) {
		version, prefix := k.GroupVersion(), listwatch.PathOf(k.GroupVersion())
		if versions[version] == nil {
			versions[version] = &metav1.APIResourceList{GroupVersion: version.String()}
			answer(prefix, versions[version])
			if only := (metav1.GroupVersionForDiscovery{GroupVersion: version.String(), Version: version.Version}); version.Group != "" {
				groups.Groups = append(groups.Groups, metav1.APIGroup{
					Name: version.Group, Versions: []metav1.GroupVersionForDiscovery{only}, PreferredVersion: only,
				})
			}
		}
		versions[version].APIResources = append(versions[version].APIResources, metav1.APIResource{
			Name: k.Resource.Resource, Kind: k.Kind, Namespaced: !k.IsClusterWide, Verbs: []string{"get", "list", "watch"},
		})

		collections := []string{path.Join(prefix, k.Resource.Resource)}
		if !k.IsClusterWide {
			collections = append(collections, path.Join(prefix, "namespaces/{namespace}", k.Resource.Resource))
		}
		for _, collection := range collections {
			mux.HandleFunc(collection, func(w http.ResponseWriter, r *http.Request) { s.list(w, r, k) })
			mux.HandleFunc(collection+"/{name}", func(w http.ResponseWriter, r *http.Request) { s.get(w, r, k) })
		}
	}

	answer("/api", metav1.APIVersions{Versions: []string{"v1"}})
	answer("/apis", groups)
	answer("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
		json.RawMessage(`{"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectAccessReview", "status": {"allowed": true}}`))
	mux.HandleFunc("/apis/authentication.k8s.io/v1/selfsubjectreviews", func(w http.ResponseWriter, r *http.Request) {
		name := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ") // each user has a rate limit
		_, _ = fmt.Fprintf(w, `{"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview", "status": {"userInfo": {"username": %q}}}`, name)
	})
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		mux.ServeHTTP(w, r)
	})
}

func (s *server) get(w http.ResponseWriter, r *http.Request, k *load.Kind) {
	for _, item := range s.cluster.resources[k.Kind] {
		if item.namespace == r.PathValue("namespace") && item.name == r.PathValue("name") {
			_, _ = w.Write(item.json)
			return
		}
	}
	http.NotFound(w, r)
}

func (s *server) list(w http.ResponseWriter, r *http.Request, k *load.Kind) {
	query, items := r.URL.Query(), s.cluster.resources[k.Kind]
	if query.Has("watch") {
		s.watch(w, r, k)
		return
	}

	selector, selectorErr := labels.Parse(query.Get("labelSelector"))
	next, nextErr := strconv.Atoi(cmp.Or(query.Get("continue"), "0"))
	limit, limitErr := strconv.Atoi(cmp.Or(query.Get("limit"), "0"))
	if err := errors.Join(selectorErr, nextErr, limitErr); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}

	var page []resource
	for ; next < len(items) && (limit == 0 || len(page) < limit); next++ {
		if item := items[next]; cmp.Or(r.PathValue("namespace"), item.namespace) == item.namespace && selector.Matches(item.labels) {
			page = append(page, item)
		}
	}
	token := ""
	if next < len(items) {
		token = strconv.Itoa(next)
	}

	_, _ = fmt.Fprintf(w, `{"apiVersion":%q,"kind":"%sList","metadata":{"resourceVersion":"1","continue":%q},"items":[`, k.GroupVersion(), k.Kind, token)
	for i, item := range page {
		if i > 0 {
			_, _ = fmt.Fprint(w, ",")
		}
		_, _ = w.Write(item.json)
	}
	_, _ = fmt.Fprint(w, "]}")
}

func (s *server) watch(w http.ResponseWriter, r *http.Request, k *load.Kind) {
	var changes chan resource
	if k == load.Findings {
		changes = s.changes
	}

	for http.NewResponseController(w).Flush() == nil {
		select {
		case added := <-changes:
			_, _ = fmt.Fprintf(w, `{"type":"ADDED","object":%s}`+"\n", added.json)
		case <-r.Context().Done():
			return
		}
	}
}
