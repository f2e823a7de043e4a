// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacsserver

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"
)

// Model is the way in which Central stores images.
type Model string

// Models.
const (
	// RecordPerName has a record for each name of a digest. It is the default from RHACS 4.11.
	RecordPerName Model = "a record for each name"
	// RecordPerDigest has one record for each digest, which a forced scan renames.
	RecordPerDigest Model = "one record for each digest"
)

// Deferral is an approved exception for a CVE in an image of the form REGISTRY/REPOSITORY:TAG.
type Deferral struct{ CVE, Image string }

// record is a stored image. image.Image is its name.
type record struct {
	image Container
	time  time.Time
}

// findRecord returns the position of the record that stores an image, or -1. It requires the lock.
func (s *Server) findRecord(c Container) int {
	return slices.IndexFunc(s.records, func(r record) bool {
		isSameName := s.model == RecordPerDigest || r.image.Image == c.Image
		return r.image.Digest == c.Digest && isSameName
	})
}

// AddRecord stores an image unless it has a record, as Central does for a workload in any cluster.
func (s *Server) AddRecord(c Container) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.addRecord(c)
}

// addRecord requires the lock.
func (s *Server) addRecord(c Container) {
	if c.Digest != "" && s.findRecord(c) < 0 {
		s.records = append(s.records, record{c, c.scanTime(s.scanner.Now())})
	}
}

// lookUp returns the record of a digest that was updated least recently. It requires the lock.
func (s *Server) lookUp(digest string) (record, bool) {
	for _, r := range s.records {
		if r.image.Digest == digest {
			return r, true
		}
	}
	return record{}, false
}

// Record returns the stored image that a request for a digest finds, as Central's policies see it.
func (s *Server) Record(digest string) Container {
	s.mu.Lock()
	defer s.mu.Unlock()
	stored, _ := s.lookUp(digest)
	return stored.withDeferrals(s.scanner.Deferrals)
}

// Lookups returns the number of requests for stored images.
func (s *Server) Lookups() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lookups
}

func (r record) withDeferrals(deferrals []Deferral) Container {
	image := r.image
	if image.Scan == nil {
		return image
	}
	name, _, _ := strings.Cut(image.Image, "@")
	image.Scan = new(*image.Scan)
	image.Scan.Vulnerabilities = slices.Clone(image.Scan.Vulnerabilities)
	for i, v := range image.Scan.Vulnerabilities {
		if slices.Contains(deferrals, Deferral{v.CVE, name}) {
			image.Scan.Vulnerabilities[i].State = "DEFERRED"
		}
	}
	return image
}

// render returns a storage.Image.
func (r record) render(deferrals []Deferral, includeSnoozed bool) message {
	image := r.withDeferrals(deferrals)
	if image.Scan != nil && !includeSnoozed {
		isSnoozed := func(v Vulnerability) bool { return v.State == "DEFERRED" || v.State == "FALSE_POSITIVE" }
		image.Scan.Vulnerabilities = slices.DeleteFunc(image.Scan.Vulnerabilities, isSnoozed)
	}
	return image.image("", r.time)
}

func (s *Server) getImage(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	s.mu.Lock()
	s.lookups++
	stored, exists := s.lookUp(r.PathValue("id"))
	scanner := s.scanner
	s.mu.Unlock()
	authorization := r.Header.Get("Authorization")
	isValid := authorization == "Bearer "+Token || authorization == "Bearer "+ScanToken
	switch {
	case !isValid || scanner.Fault == ExpiredToken:
		reject(w, http.StatusUnauthorized, codeUnauthenticated, "cannot validate "+authorization)
	case scanner.Fault == UnreadableRecords:
		reject(w, http.StatusInternalServerError, codeInternal, "no database connection")
	case !exists:
		reject(w, http.StatusNotFound, codeNotFound, fmt.Sprintf("no image has the ID %q", r.PathValue("id")))
	default:
		_, _ = w.Write(encode(stored.render(scanner.Deferrals, r.URL.Query().Get("includeSnoozed") == "true")))
	}
}
