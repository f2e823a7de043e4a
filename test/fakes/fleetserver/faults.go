// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package fleetserver

import (
	"context"
	"errors"
	"net/http"
	"time"

	"connectrpc.com/connect"
	"google.golang.org/protobuf/proto"
)

// Rule injects a failure. If several rules match a request, the server uses the first one. After a Delay or Hold, it also uses the next
// matching rule.
type Rule struct {
	// Procedure is the procedure name without the service, such as "UpsertPipeline". An empty name matches all procedures.
	Procedure string
	// Times is the number of requests to which the rule applies. Zero means all requests until ClearFaults.
	Times int
	// Respond is the response that the server sends.
	Respond Response
	// AfterApplying makes the server process the request before Respond, to simulate a lost response.
	AfterApplying bool
	// Match selects requests. If it is nil, the rule applies to all requests. The function must not change the request or call the server.
	// GetLimits and v2 API requests are of type structpb.Struct.
	Match func(proto.Message) bool
}

// Response is a simulated response to a request. After a Delay or Hold, the next matching rule or the server responds.
type Response struct {
	do func(context.Context, *exchange) error
	// passes means that the next matching rule or the server responds after do.
	passes bool
}

// ConnectError responds with a Connect error and its HTTP status.
func ConnectError(code connect.Code, message string) Response {
	return Response{do: func(context.Context, *exchange) error { return connect.NewError(code, errors.New(message)) }}
}

// PlainText responds like a proxy in front of the API, with a status, a body and headers. The content type defaults to text/plain.
func PlainText(status int, body string, headers map[string]string) Response {
	return Response{do: func(_ context.Context, e *exchange) error {
		e.instead = page(status, body, headers)
		return errInstead
	}}
}

// Drop closes the connection without a response. With HTTP/2, only the stream is closed.
func Drop() Response {
	return Response{do: func(context.Context, *exchange) error { panic(http.ErrAbortHandler) }}
}

// Hang sends no response until the client disconnects or the server is closed.
func Hang() Response {
	return Response{do: func(_ context.Context, e *exchange) error {
		wait[struct{}](e, nil)
		panic(http.ErrAbortHandler)
	}}
}

// Hold delays the request until release is closed.
func Hold(release <-chan struct{}) Response {
	return Response{passes: true, do: func(_ context.Context, e *exchange) error {
		if !wait(e, release) {
			panic(http.ErrAbortHandler)
		}
		return nil
	}}
}

// Delay delays the request by latency, which is measured with the real clock.
func Delay(latency time.Duration) Response {
	return Response{passes: true, do: func(_ context.Context, e *exchange) error {
		timer := time.NewTimer(latency)
		defer timer.Stop()
		if !wait(e, timer.C) {
			panic(http.ErrAbortHandler)
		}
		return nil
	}}
}

// Fail adds a rule. It panics if the procedure does not exist or Respond is missing.
func (s *Server) Fail(rule Rule) {
	if rule.Procedure != "" {
		mustKnow(rule.Procedure)
	}
	if rule.Respond.do == nil {
		panic("fleetserver: a Rule needs Respond")
	}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.rules = append(s.rules, &rule)
}

// ClearFaults removes all rules. Requests that are already being delayed are not affected.
func (s *Server) ClearFaults() {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.rules = nil
}

// intercept applies the rules to a service's requests.
func (s *Server) intercept(next connect.UnaryFunc) connect.UnaryFunc {
	return func(ctx context.Context, request connect.AnyRequest) (connect.AnyResponse, error) {
		e := ctx.Value(exchangeKey{}).(*exchange)
		message := request.Any().(proto.Message)
		s.recordRequest(e.call, message)
		before, after := s.take(e.call.Procedure, message)
		if err := respond(ctx, e, before); err != nil {
			return nil, err
		}
		response, err := next(ctx, request)
		if failure := respond(ctx, e, after); failure != nil {
			return nil, failure
		}
		return response, err
	}
}

// take returns the responses for a request and decrements Times on the matching rules.
func (s *Server) take(procedure string, message proto.Message) (before, after []Response) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	kept := s.rules[:0:0]
	done := false
	for _, rule := range s.rules {
		if done || !rule.fits(procedure, message) {
			kept = append(kept, rule)
			continue
		}
		if rule.AfterApplying {
			after = append(after, rule.Respond)
		} else {
			before = append(before, rule.Respond)
		}
		done = !rule.Respond.passes
		if rule.Times--; rule.Times != 0 {
			kept = append(kept, rule)
		}
	}
	s.rules = kept
	return before, after
}

func (r *Rule) fits(procedure string, message proto.Message) bool {
	return (r.Procedure == "" || r.Procedure == procedure) && (r.Match == nil || r.Match(message))
}

func respond(ctx context.Context, e *exchange, responses []Response) error {
	for _, response := range responses {
		if err := response.do(ctx, e); err != nil {
			return err
		}
	}
	return nil
}

// wait returns true when release is ready, and false if the client disconnects or the server is closed.
func wait[T any](e *exchange, release <-chan T) bool {
	e.server.addActive(-1)
	defer e.server.addActive(1)
	select {
	case <-release:
		return true
	case <-e.gone:
	case <-e.server.closed:
	}
	return false
}

// errInstead ends the processing of a request whose response is written by exchange.instead. Clients never receive this error.
var errInstead = errors.New("the response was replaced")

func page(status int, body string, headers map[string]string) func(http.ResponseWriter) {
	return func(w http.ResponseWriter) {
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		for name, value := range headers {
			w.Header().Set(name, value)
		}
		w.WriteHeader(status)
		_, _ = w.Write([]byte(body))
	}
}
