// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacsserver

import (
	"net/http"
	"strconv"
)

// State is what Central knows besides workloads and images. These responses follow StackRox's protobuf definitions (api/v1/cluster_service.proto
// and api/v2/vuln_exception_service.proto), and have not been compared with a running Central.
type State struct {
	// Sensors maps the names of clusters to a name from the enum HealthStatusLabel.
	Sensors map[string]string
	// Exceptions are only listed. They change no image.
	Exceptions []Exception
	// IsForbidden is true if Token can read neither clusters nor exceptions.
	IsForbidden bool
}

// Exception is a request to defer a CVE.
type Exception struct {
	CVE string
	// Image has the form REGISTRY/REPOSITORY:TAG, in which ".*" stands for any value.
	Image string
	// Status and Expiry are names from the enums ExceptionStatus and ExpiryType.
	Status, Expiry string
	IsExpired      bool
}

// SetState applies to all later requests.
func (s *Server) SetState(state State) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.state = state
}

// readState rejects the request and returns false unless its token can read the state.
func (s *Server) readState(w http.ResponseWriter, r *http.Request) (State, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	w.Header().Set("Content-Type", "application/json")
	if s.state.IsForbidden || r.Header.Get("Authorization") != "Bearer "+Token {
		reject(w, http.StatusForbidden, codePermissionDenied, "not authorized")
		return State{}, false
	}
	return s.state, true
}

// listClusters ignores the search.
func (s *Server) listClusters(w http.ResponseWriter, r *http.Request) {
	state, isAllowed := s.readState(w, r)
	if !isAllowed {
		return
	}
	clusters := []any{}
	for name, status := range state.Sensors {
		clusters = append(clusters, message{"name": name, "healthStatus": message{"sensorHealthStatus": status}})
	}
	_, _ = w.Write(encode(message{"clusters": clusters}))
}

// listExceptions ignores the search, and has Central's largest page size.
func (s *Server) listExceptions(w http.ResponseWriter, r *http.Request) {
	const pageSize = 100
	state, isAllowed := s.readState(w, r)
	if !isAllowed {
		return
	}
	offset, _ := strconv.Atoi(r.URL.Query().Get("pagination.offset"))
	page := state.Exceptions[min(offset, len(state.Exceptions)):]
	exceptions := []any{}
	for _, e := range page[:min(len(page), pageSize)] {
		scope := imageName(e.Image)
		delete(scope, "fullName")
		exceptions = append(exceptions, message{
			"targetState": "DEFERRED", "status": e.Status, "expired": e.IsExpired, "cves": []any{e.CVE}, "scope": message{"imageScope": scope},
			"deferralRequest": message{"expiry": message{"expiryType": e.Expiry, "expiresOn": nil}},
		})
	}
	_, _ = w.Write(encode(message{"exceptions": exceptions}))
}
