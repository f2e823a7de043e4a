// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	collectorv1 "github.com/grafana/fleet-management-api/api/gen/proto/go/collector/v1"
	pipelinev1 "github.com/grafana/fleet-management-api/api/gen/proto/go/pipeline/v1"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// Call is a recorded request.
type Call struct {
	// Procedure is the unqualified procedure name, such as "UpsertPipeline". If the URL path matches no procedure, the field holds the full
	// path.
	Procedure string
	// At is the time when the request arrived.
	At time.Time
	// Status is the HTTP status, or zero if no response was sent.
	Status int
	// Header holds the request headers without the credentials.
	Header http.Header
	// Request is the decoded message and must not be modified. It is nil if the server rejected the request before decoding it. For
	// GetLimits and version 2 of the API, it is a *structpb.Struct.
	Request proto.Message
}

// Calls returns the requests received since the last Reset, oldest first. If procedures are given, it returns only the requests for those
// procedures. It panics if a procedure does not exist.
func (s *Server) Calls(procedures ...string) []Call {
	mustBeKnownProcedures(procedures...)
	s.mutex.Lock()
	defer s.mutex.Unlock()
	var calls []Call
	for _, call := range s.journal {
		if len(procedures) == 0 || slices.Contains(procedures, call.Procedure) {
			calls = append(calls, *call)
		}
	}
	return calls
}

// Count returns the number of requests that Calls would return for the same arguments.
func (s *Server) Count(procedures ...string) int { return len(s.Calls(procedures...)) }

// Held returns the number of requests that a rule is currently delaying.
func (s *Server) Held() int {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return s.held
}

// Reset clears the recorded requests.
func (s *Server) Reset() {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.journal = nil
}

func (s *Server) recordCall(call *Call) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.journal = append(s.journal, call)
}

func (s *Server) addHeld(n int) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.held += n
}

func (s *Server) recordRequest(call *Call, request proto.Message) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	call.Request = request
}

func (s *Server) recordStatus(call *Call, status int) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	call.Status = status
}

var procedures = func() []string {
	names := []string{"GetLimits"}
	for _, file := range []protoreflect.FileDescriptor{pipelinev1.File_pipeline_v1_pipeline_proto, collectorv1.File_collector_v1_collector_proto} {
		for i := range file.Services().Len() {
			methods := file.Services().Get(i).Methods()
			for j := range methods.Len() {
				names = append(names, string(methods.Get(j).Name()))
			}
		}
	}
	return names
}()

// mustBeKnownProcedures panics if any of the names is not a known procedure, so that a typo in a test does not go unnoticed.
func mustBeKnownProcedures(names ...string) {
	for _, name := range names {
		if !slices.Contains(procedures, name) && !strings.HasPrefix(name, "/") {
			panic(fmt.Sprintf("fleetserver: unknown procedure %q: use one of %s", name, strings.Join(procedures, ", ")))
		}
	}
}
