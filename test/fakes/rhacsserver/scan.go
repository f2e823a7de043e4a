// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package rhacsserver

import (
	"encoding/json"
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
	Now    func() time.Time
	Fault  Fault
}

type storedScan struct {
	image Container
	time  time.Time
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
	isUnreachable := image.IsClusterLocal && request.Cluster == ""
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

// scanImage returns a storage.Image. Unless the request is forced, that has the stored scan, however old it is.
func (s *Server) scanImage(scanner Scanner, request ScanRequest, image Container) message {
	s.mu.Lock()
	defer s.mu.Unlock()
	isForced := request.Force && scanner.Fault != StoredScan
	if _, isStored := s.stored[image.Digest]; isForced || !isStored {
		s.stored[image.Digest] = storedScan{image, scanner.Now()}
	}
	stored := s.stored[image.Digest]
	stored.image.Image = request.ImageName
	if stored.image.Scan != nil && !request.IncludeSnoozed {
		scan := *stored.image.Scan
		isSnoozed := func(v Vulnerability) bool { return v.State == "DEFERRED" || v.State == "FALSE_POSITIVE" }
		scan.Vulnerabilities = slices.DeleteFunc(slices.Clone(scan.Vulnerabilities), isSnoozed)
		stored.image.Scan = &scan
	}
	return stored.image.image("", stored.time)
}
