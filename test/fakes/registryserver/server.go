// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package registryserver runs an image registry, and returns a scanner's reports about its images.
package registryserver

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Image describes an image to push.
type Image struct {
	// OS is the operating system that a scan detects. If it is empty, the scan detects none.
	OS string
	// Vulnerabilities holds the entries of the image's VulnerabilityReport.
	Vulnerabilities []any
	// Architectures defaults to amd64. An image with several architectures is pushed as an index.
	Architectures []string
	// Created is the build date in the image's configuration. If it is zero, the image states no credible date.
	Created time.Time
	// Revision, Source and Version are the commit, the repository and the version in the image's labels.
	Revision, Source, Version string
	// IsBroken makes the scan fail, which leaves no report.
	IsBroken bool
}

// Paging is a way to link to the next page of tags. All but the first are from public bug reports about these products,
// which return all tags if the request has no size.
type Paging int

// The ways of paging.
const (
	// CorrectLink follows the specification.
	CorrectLink Paging = iota
	// Artifactory omits the first part of the repository's path.
	Artifactory
	// NexusConnector links to the path that the repository has on another port.
	NexusConnector
	// NexusBehindProxy links to another address than the one that the client uses.
	NexusBehindProxy
	// NexusGroup sends no link.
	NexusGroup
)

// Server is go-containerregistry's registry. It also paginates tag lists with a Link header, as Docker Hub does.
type Server struct {
	// Host is the registry's address. It uses plain HTTP.
	Host string
	// Paging says how the registry links to the next page of tags. Set it before the first request.
	Paging Paging

	public, direct *httptest.Server
	requests       atomic.Int64
	mu             sync.Mutex
	intercept      func(http.ResponseWriter, *http.Request) bool
	images         map[string]Image
	tags           map[string][]string
}

// Start starts a registry on a loopback address.
func Start() *Server {
	s, handler := &Server{images: map[string]Image{}, tags: map[string][]string{}}, registry.New(registry.Logger(log.New(io.Discard, "", 0)))
	s.direct = httptest.NewServer(handler)
	s.public = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.requests.Add(1)
		s.mu.Lock()
		intercept, tags := s.intercept, s.tags[strings.TrimSuffix(strings.TrimPrefix(r.URL.Path, "/v2/"), "/tags/list")]
		s.mu.Unlock()
		switch {
		case intercept != nil && intercept(w, r):
		case tags != nil:
			s.listTags(w, r, tags)
		default:
			handler.ServeHTTP(w, r)
		}
	}))
	s.Host = s.public.Listener.Addr().String()
	return s
}

func (s *Server) listTags(w http.ResponseWriter, r *http.Request, tags []string) {
	const pageSize = 1000
	first, isListed := slices.BinarySearch(tags, r.FormValue("last"))
	if isListed {
		first++
	}
	wantsAll := s.Paging != CorrectLink && !r.URL.Query().Has("n")
	if tags = tags[first:]; len(tags) > pageSize && !wantsAll {
		tags = tags[:pageSize]
		if link := s.linkTo(r); link != "" {
			w.Header().Set("Link", fmt.Sprintf(`<%s?last=%s&n=%d>; rel="next"`, link, tags[pageSize-1], pageSize))
		}
	}
	_ = json.NewEncoder(w).Encode(map[string]any{"tags": tags})
}

// linkTo returns the address of the next page without its query, or "".
func (s *Server) linkTo(r *http.Request) string {
	switch s.Paging {
	case Artifactory:
		_, rest, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/v2/"), "/")
		return "/v2/" + rest
	case NexusConnector:
		return "http://" + s.Host + "/repository/docker" + r.URL.Path
	case NexusBehindProxy:
		return "http://registry.invalid" + r.URL.Path
	case NexusGroup:
		return ""
	default:
		return r.URL.Path
	}
}

// Close stops the server.
func (s *Server) Close() {
	s.public.Close()
	s.direct.Close()
}

// Requests returns the number of requests to Host.
func (s *Server) Requests() int { return int(s.requests.Load()) }

// Intercept passes each request to handle first, which may be nil. If handle returns true, the registry does not see the request.
func (s *Server) Intercept(handle func(http.ResponseWriter, *http.Request) bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.intercept = handle
}

// LimitPulls makes the registry report that the given number of 100 pulls remains. Like Docker Hub, it counts each GET of a manifest, and
// no HEAD. It replaces the function from Intercept.
func (s *Server) LimitPulls(remaining int64) {
	var used atomic.Int64
	s.Intercept(func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.Contains(r.URL.Path, "/manifests/") {
			return false
		}
		if r.Method == http.MethodGet && used.Add(1) > remaining {
			w.WriteHeader(http.StatusTooManyRequests)
			return true
		}
		w.Header().Set("RateLimit-Limit", "100;w=21600")
		w.Header().Set("RateLimit-Remaining", fmt.Sprintf("%d;w=21600", max(remaining-used.Load(), 0)))
		return false
	})
}

// AddTags adds tags to the list of a repository, without images.
func (s *Server) AddTags(repository string, tags ...string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.tags[repository] = slices.Compact(slices.Sorted(slices.Values(slices.Concat(s.tags[repository], tags))))
}

// DeleteTag removes a tag, as a publisher does who withdraws a release. Its image remains available by digest.
func (s *Server) DeleteTag(repository, tag string) error {
	reference, err := name.NewTag(s.direct.Listener.Addr().String() + "/" + repository + ":" + tag)
	if err != nil {
		return err
	}
	s.mu.Lock()
	s.tags[repository] = slices.DeleteFunc(slices.Clone(s.tags[repository]), func(listed string) bool { return listed == tag })
	s.mu.Unlock()
	return remote.Delete(reference)
}

// Push pushes an image with a new digest.
func (s *Server) Push(repository, tag string, image Image) (candorv1alpha1.Artifact, error) {
	artifact := candorv1alpha1.Artifact{Registry: s.Host, Repository: repository, Tag: tag}
	reference, err := name.NewTag(s.direct.Listener.Addr().String() + "/" + repository + ":" + tag)
	if err != nil {
		return artifact, err
	}
	s.mu.Lock()
	serial := strconv.Itoa(len(s.images))
	s.mu.Unlock()
	var manifest interface {
		remote.Taggable
		Digest() (v1.Hash, error)
	}
	index := v1.ImageIndex(empty.Index)
	if len(image.Architectures) == 0 {
		image.Architectures = []string{"amd64"}
	}
	for _, architecture := range image.Architectures {
		config := &v1.ConfigFile{OS: "linux", Architecture: architecture, Author: serial, RootFS: v1.RootFS{Type: "layers"}}
		config.Created.Time = image.Created
		if image.Revision != "" || image.Source != "" {
			config.Config.Labels = map[string]string{
				"org.opencontainers.image.revision": image.Revision, "org.opencontainers.image.source": image.Source,
				"org.opencontainers.image.version": image.Version,
			}
		}
		single, err := mutate.ConfigFile(empty.Image, config)
		if err != nil {
			return artifact, err
		}
		manifest, index = single, mutate.AppendManifests(index, mutate.IndexAddendum{Add: single, Descriptor: v1.Descriptor{Platform: config.Platform()}})
	}
	if len(image.Architectures) > 1 {
		manifest = index
	}
	digest, err := manifest.Digest()
	if err := errors.Join(err, remote.Push(reference, manifest)); err != nil {
		return artifact, err
	}
	artifact.Digest = digest.String()
	s.AddTags(repository, tag)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.images[artifact.Digest] = image
	return artifact, nil
}
