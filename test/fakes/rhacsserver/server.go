// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package rhacsserver is a fake of the export and the scans in RHACS Central. Its messages follow StackRox's protobuf definitions
// (api/v1/vuln_mgmt_service.proto, and deployment.proto, image.proto and vulnerability.proto in storage), and its errors follow
// gRPC-Gateway. Its certificate, records and refusals follow what the API, image and exception code of RHACS 4.11.2 was seen to do.
package rhacsserver

import (
	"crypto/tls"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"time"
)

// Token is the API token that the server accepts.
const Token = "rhacs-api-token-for-tests"

// Fault is a way in which an export fails.
type Fault string

// Faults. Those from StreamError onward occur after all workloads except the last have been sent with status 200.
const (
	NoFault Fault = ""
	// ExpiredToken and MissingPermission reject the request.
	ExpiredToken      Fault = "expired token"
	MissingPermission Fault = "missing permission"
	// DatabaseDown fails before the first workload.
	DatabaseDown Fault = "database down"
	// OldVersion responds like a Central without the export API.
	OldVersion Fault = "old version"
	// LoginPage and LoginRedirect respond like an authenticating proxy. The redirect contains the token.
	LoginPage     Fault = "login page"
	LoginRedirect Fault = "login redirect"
	// StreamError ends the response with an error message, as Central does when the request times out.
	StreamError Fault = "stream error"
	// Disconnect closes the connection between two messages.
	Disconnect Fault = "disconnect"
	// Truncate ends the response normally in the middle of a message.
	Truncate Fault = "truncate"
	// EndEarly ends the response normally between two messages, which a client cannot detect.
	EndEarly Fault = "end early"
)

// Server serves the export over HTTPS on a loopback address. As with Central's default Route, the certificate lacks that address.
type Server struct {
	*httptest.Server
	ca CA

	mu        sync.Mutex
	workloads []Workload
	fault     Fault
	scanner   Scanner
	scans     []ScanRequest
	model     Model
	// records holds the stored images, the least recently updated one first.
	records []record
	lookups int
	state   State
	// queries holds the search of each export request.
	queries []string
}

// Start starts a Server with the model RecordPerName. The caller must close it.
func Start() *Server {
	s, mux := &Server{ca: NewCA(), model: RecordPerName, scanner: Scanner{Now: time.Now}}, http.NewServeMux()
	mux.HandleFunc("GET /v1/export/vuln-mgmt/workloads", s.export)
	mux.HandleFunc("GET /v1/images/{id}", s.getImage)
	mux.HandleFunc("POST /v1/images/scan", s.scan)
	mux.HandleFunc("GET /v1/clusters", s.listClusters)
	mux.HandleFunc("GET /v2/vulnerability-exceptions", s.listExceptions)
	s.Server = httptest.NewUnstartedServer(mux)
	s.TLS = &tls.Config{Certificates: []tls.Certificate{s.ca.Issue("central")}}
	s.EnableHTTP2 = true
	s.StartTLS()
	s.Client().Transport.(*http.Transport).TLSClientConfig.ServerName = "central.stackrox"
	return s
}

// SetModel changes how images are stored. It does not merge the records of a digest.
func (s *Server) SetModel(model Model) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.model = model
}

// Secret returns the keys of the Secret that gives Candor access to a cluster's workloads.
func (s *Server) Secret(cluster string) map[string]string {
	return map[string]string{"url": s.URL, "token": Token, "cluster": cluster, "ca.crt": string(s.ca.PEM())}
}

// Set replaces the workloads and the fault for all later exports.
func (s *Server) Set(fault Fault, workloads ...Workload) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.fault, s.workloads = fault, workloads
	for _, w := range workloads {
		for _, c := range w.Containers {
			s.addRecord(c)
		}
	}
}

// Requests returns the number of export requests.
func (s *Server) Requests() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.queries)
}

// Queries returns the search of each export request.
func (s *Server) Queries() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.queries)
}

// The gRPC status codes that the server sends.
const (
	codeInvalidArgument  = 3
	codeDeadlineExceeded = 4
	codeNotFound         = 5
	codePermissionDenied = 7
	codeInternal         = 13
	codeUnauthenticated  = 16
)

func (s *Server) export(w http.ResponseWriter, r *http.Request) {
	authorization, query := r.Header.Get("Authorization"), r.URL.Query().Get("query")
	s.mu.Lock()
	s.queries = append(s.queries, query)
	fault, workloads, now, model := s.fault, s.workloads, s.scanner.Now(), s.model
	s.mu.Unlock()
	w.Header().Set("Content-Type", "application/json")
	search, isSupported := parseSearch(query)
	switch {
	case authorization != "Bearer "+Token || fault == ExpiredToken:
		rejectStream(w, http.StatusUnauthorized, codeUnauthenticated, "cannot validate "+authorization)
	case fault == MissingPermission:
		rejectStream(w, http.StatusForbidden, codePermissionDenied, "no read access to Image")
	case fault == OldVersion:
		reject(w, http.StatusNotFound, codeNotFound, "Not Found")
	case !isSupported:
		rejectStream(w, http.StatusBadRequest, codeInvalidArgument, "the fake supports only queries for clusters and namespaces")
	case fault == DatabaseDown:
		rejectStream(w, http.StatusInternalServerError, codeInternal, "no database connection")
	case fault == LoginPage:
		_, _ = w.Write([]byte("<html>Log in again: " + authorization + "</html>"))
	case fault == LoginRedirect:
		http.Redirect(w, r, "/login/"+Token, http.StatusFound)
	default:
		var lines [][]byte
		for _, workload := range workloads {
			if search.matches("Cluster", workload.Cluster) && search.matches("Namespace", workload.Namespace) {
				lines = append(lines, encode(message{"result": workload.result(now, model)}))
			}
		}
		stream(w, lines, fault)
	}
}

// search holds the accepted values of each field in a query.
type search map[string][]string

func parseSearch(query string) (parsed search, isSupported bool) {
	parsed = search{}
	for term := range strings.SplitSeq(query, "+") {
		switch field, values, _ := strings.Cut(term, ":"); field {
		case "":
		case "Cluster", "Namespace":
			parsed[field] = strings.Split(values, ",")
		default:
			return nil, false
		}
	}
	return parsed, true
}

// matches treats a value without quotes as a prefix.
func (s search) matches(field, name string) bool {
	return s[field] == nil || slices.ContainsFunc(s[field], func(value string) bool {
		return value == `"`+name+`"` || strings.HasPrefix(name, value)
	})
}

func stream(w http.ResponseWriter, lines [][]byte, fault Fault) {
	for i, line := range lines {
		if i == len(lines)-1 {
			switch fault {
			case StreamError:
				line = streamError(codeDeadlineExceeded, "context deadline exceeded")
			case Disconnect:
				panic(http.ErrAbortHandler)
			case Truncate:
				line = line[:len(line)/2]
			case EndEarly:
				return
			}
		}
		_, _ = w.Write(line)
		_ = http.NewResponseController(w).Flush()
	}
}

func reject(w http.ResponseWriter, status, code int, text string) {
	w.WriteHeader(status)
	_, _ = w.Write(encode(message{"code": code, "message": text, "error": text, "details": []any{}}))
}

func rejectStream(w http.ResponseWriter, status, code int, text string) {
	w.WriteHeader(status)
	_, _ = w.Write(streamError(code, text))
}

func streamError(code int, text string) []byte {
	return encode(message{"error": message{"code": code, "message": text, "details": []any{}}})
}

func encode(m message) []byte {
	line, _ := json.Marshal(m) // messages contain only JSON types
	return append(line, '\n')
}
