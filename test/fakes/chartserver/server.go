// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package chartserver packages Helm charts, and serves them from a repository that has an index.yaml.
package chartserver

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"time"

	"sigs.k8s.io/yaml"
)

// Chart describes a chart to package.
type Chart struct {
	Name, Version, KubeVersion string
	Deprecated                 bool
	// Files holds all files except Chart.yaml, keyed by their paths in the chart.
	Files map[string]string
}

func (c Chart) metadata() map[string]any {
	return map[string]any{
		"apiVersion": "v2", "name": c.Name, "version": c.Version, "kubeVersion": c.KubeVersion, "deprecated": c.Deprecated,
		"description": "A chart.\n\nversion: 0.0.0\n- is not a field here",
	}
}

// Archive returns the chart as helm package would.
func (c Chart) Archive() []byte {
	var archive bytes.Buffer
	compressed := gzip.NewWriter(&archive)
	files := tar.NewWriter(compressed)
	add := func(name string, contents []byte) {
		_ = files.WriteHeader(&tar.Header{Name: c.Name + "/" + name, Mode: 0o644, Size: int64(len(contents))})
		_, _ = files.Write(contents)
	}
	metadata, _ := yaml.Marshal(c.metadata())
	add("Chart.yaml", metadata)
	for _, name := range slices.Sorted(maps.Keys(c.Files)) {
		add(name, []byte(c.Files[name]))
	}
	_, _ = files.Close(), compressed.Close()
	return archive.Bytes()
}

// Server is a static web server with entity tags.
type Server struct {
	// URL is the repository's address. It uses plain HTTP.
	URL string

	server    *httptest.Server
	mu        sync.Mutex
	entries   map[string][]any
	files     map[string][]byte
	downloads map[string]int
	requests  int
	intercept func(http.ResponseWriter, *http.Request) bool
}

// Start starts an empty repository on a loopback address.
func Start() *Server {
	s := &Server{entries: map[string][]any{}, files: map[string][]byte{}, downloads: map[string]int{}}
	s.server = httptest.NewServer(http.StripPrefix("/charts/", http.HandlerFunc(s.serve)))
	s.URL = s.server.URL + "/charts"
	return s
}

func (s *Server) serve(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	contents, exists := s.files[r.URL.Path]
	etag, intercept := fmt.Sprintf(`"%x"`, sha256.Sum256(contents)), s.intercept
	if s.requests++; exists && r.Header.Get("If-None-Match") != etag {
		s.downloads[r.URL.Path]++
	}
	s.mu.Unlock()
	switch {
	case intercept != nil && intercept(w, r):
	case !exists:
		http.NotFound(w, r)
	default:
		w.Header().Set("ETag", etag)
		http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(contents))
	}
}

// Close stops the server.
func (s *Server) Close() { s.server.Close() }

// Add publishes a chart as NAME-VERSION.tgz. Each change can modify its entry in the index.
func (s *Server) Add(c Chart, changes ...func(entry map[string]any)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	name, archive, entry := c.Name+"-"+c.Version+".tgz", c.Archive(), c.metadata()
	entry["urls"], entry["digest"] = []string{name}, fmt.Sprintf("%x", sha256.Sum256(archive))
	for _, change := range changes {
		change(entry)
	}
	s.entries[c.Name], s.files[name] = append(s.entries[c.Name], entry), archive
	s.files["index.yaml"], _ = yaml.Marshal(map[string]any{"apiVersion": "v1", "entries": s.entries})
}

// SetFile replaces a file without changing the index.
func (s *Server) SetFile(name string, contents []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.files[name] = contents
}

// Intercept passes each request to handle first, which may be nil. If handle returns true, the server does not respond.
func (s *Server) Intercept(handle func(http.ResponseWriter, *http.Request) bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.intercept = handle
}

// Requests returns the number of requests.
func (s *Server) Requests() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.requests
}

// Downloads returns how often each file was requested by a client that did not have it.
func (s *Server) Downloads() map[string]int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.downloads)
}
