// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacsserver

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"
)

const (
	// ScanToken is the API token that has write access to Image.
	ScanToken = "rhacs-scan-token-for-tests"
	// Integration is the name of another tenant's registry integration, which errors reveal.
	Integration = "registry-of-another-tenant"
)

// Faults that only scans have. Scans also support ExpiredToken, DatabaseDown, LoginPage and Truncate.
const (
	// Stall sends no response until the client gives up.
	Stall Fault = "stall"
	// StoredScan ignores the field force.
	StoredScan Fault = "stored scan"
	// OutOfScope rejects the namespace of a delegated scan.
	OutOfScope Fault = "out of scope"
	// UnreadableRecords fails the requests for stored images, but no scan.
	UnreadableRecords Fault = "unreadable records"
)

// ScanRequest is a v1.ScanImageRequest.
type ScanRequest struct {
	ImageName      string `json:"imageName"`
	Force          bool   `json:"force"`
	IncludeSnoozed bool   `json:"includeSnoozed"`
	Cluster        string `json:"cluster"`
	Namespace      string `json:"namespace"`
}

// Scanner determines the results of scans.
type Scanner struct {
	// Images holds the images by digest. Central can pull all of them, whichever tenant they belong to.
	Images map[string]Container
	// Unreachable lists the repositories from which no scan can pull, in the form REGISTRY/REPOSITORY.
	Unreachable []string
	// Now is Central's clock, which also dates the scans in exports.
	Now   func() time.Time
	Fault Fault
	// Deferrals apply to the records that have their repository and tag.
	Deferrals []Deferral
}

// SetScanner applies to all later scans. The caller must not modify the images afterwards.
func (s *Server) SetScanner(scanner Scanner) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.scanner = scanner
}

// Scans returns the requests for scans, including the rejected ones.
func (s *Server) Scans() []ScanRequest {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.scans)
}

func (s *Server) scan(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	var request ScanRequest
	if err := json.NewDecoder(r.Body).Decode(&request); err != nil || request.ImageName == "" {
		reject(w, http.StatusBadRequest, codeInvalidArgument, "invalid image name")
		return
	}
	s.mu.Lock()
	s.scans = append(s.scans, request)
	scanner := s.scanner
	s.mu.Unlock()
	_, digest, _ := strings.Cut(request.ImageName, "@")
	image, exists := scanner.Images[digest]
	name := imageName(request.ImageName)
	isOutsideCluster := image.IsClusterLocal && request.Cluster == ""
	isUnreachable := isOutsideCluster || slices.Contains(scanner.Unreachable, fmt.Sprint(name["registry"], "/", name["remote"]))
	switch authorization, fault := r.Header.Get("Authorization"), scanner.Fault; {
	case authorization == "Bearer "+Token:
		reject(w, http.StatusForbidden, codePermissionDenied, "no write access to Image")
	case authorization != "Bearer "+ScanToken || fault == ExpiredToken:
		reject(w, http.StatusUnauthorized, codeUnauthenticated, "cannot validate "+authorization)
	case fault == OutOfScope && request.Namespace != "":
		reject(w, http.StatusNotFound, codeNotFound, "namespace not found")
	case fault == Stall:
		<-r.Context().Done()
	case fault == LoginPage:
		_, _ = w.Write([]byte("<html>Log in again: " + authorization + "</html>"))
	case !exists || isUnreachable || fault == DatabaseDown: // a missing image is not a 404
		reject(w, http.StatusInternalServerError, codeInternal, "no manifest in "+Integration)
	default:
		body := encode(s.scanImage(scanner, request, image))
		if fault == Truncate {
			body = body[:len(body)/2]
		}
		_, _ = w.Write(body)
	}
}

// scanImage returns a storage.Image. A forced scan replaces the record, including its name. Any other returns the stored scan, however old
// it is.
func (s *Server) scanImage(scanner Scanner, request ScanRequest, image Container) message {
	s.mu.Lock()
	defer s.mu.Unlock()
	image.Image = request.ImageName
	image.IsClusterLocal = request.Cluster != ""
	if i := s.findRecord(image); i >= 0 {
		if !request.Force || scanner.Fault == StoredScan {
			return s.records[i].render(scanner.Deferrals, request.IncludeSnoozed)
		}
		s.records = slices.Delete(s.records, i, i+1)
	}
	scanned := record{image, scanner.Now()}
	s.records = append(s.records, scanned)
	return scanned.render(scanner.Deferrals, request.IncludeSnoozed)
}
