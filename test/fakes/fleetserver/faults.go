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

// Rule describes a failure to inject. If several rules match a request, the server uses the first one. If that rule's response is Delay or
// Hold, the server then continues with the next matching rule.
type Rule struct {
	// Procedure is the unqualified procedure name, such as "UpsertPipeline". An empty name matches all procedures.
	Procedure string
	// Times is the number of requests to which the rule applies. If it is zero, the rule applies until ClearFaults is called.
	Times int
	// Respond is the response that the server sends.
	Respond Response
	// AfterApplying makes the server process the request before it sends the simulated response. Use this field to simulate a lost
	// response.
	AfterApplying bool
	// Match selects the requests to which the rule applies. A nil Match selects all requests. Match must not modify the request or call the
	// server. For GetLimits and version 2 of the API, Match receives a *structpb.Struct.
	Match func(proto.Message) bool
}

// Response is a simulated response to a request. Delay and Hold only postpone the request, which then passes to the next matching rule or
// the normal handler.
type Response struct {
	do func(context.Context, *exchange) error
	// continues is true if the server continues to handle the request after the do function returns.
	continues bool
}

// ConnectError responds with a Connect error and the corresponding HTTP status.
func ConnectError(code connect.Code, message string) Response {
	return Response{do: func(context.Context, *exchange) error { return connect.NewError(code, errors.New(message)) }}
}

// PlainText responds with the given status, body and headers, as a proxy in front of the API would. The content type defaults to
// text/plain.
func PlainText(status int, body string, headers map[string]string) Response {
	return Response{do: func(_ context.Context, e *exchange) error {
		e.override = staticResponse(status, body, headers)
		return errOverridden
	}}
}

// Drop closes the connection without a response. With HTTP/2, only the stream is closed.
func Drop() Response {
	return Response{do: func(context.Context, *exchange) error { panic(http.ErrAbortHandler) }}
}

// Hang never responds. It blocks until the client disconnects or the server is closed.
func Hang() Response {
	return Response{do: func(_ context.Context, e *exchange) error {
		wait[struct{}](e, nil)
		panic(http.ErrAbortHandler)
	}}
}

// Hold delays the request until the release channel is closed.
func Hold(release <-chan struct{}) Response {
	return Response{continues: true, do: func(_ context.Context, e *exchange) error {
		if !wait(e, release) {
			panic(http.ErrAbortHandler)
		}
		return nil
	}}
}

// Delay postpones the request for the given duration. It uses the real clock, not Options.Clock.
func Delay(latency time.Duration) Response {
	return Response{continues: true, do: func(_ context.Context, e *exchange) error {
		timer := time.NewTimer(latency)
		defer timer.Stop()
		if !wait(e, timer.C) {
			panic(http.ErrAbortHandler)
		}
		return nil
	}}
}

// Fail adds a rule that injects a failure. It panics if rule.Procedure is unknown or rule.Respond is not set.
func (s *Server) Fail(rule Rule) {
	if rule.Procedure != "" {
		mustBeKnownProcedures(rule.Procedure)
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
		before, after := s.consumeRules(e.call.Procedure, message)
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

// consumeRules returns the simulated responses for a request and decrements the Times field of each rule that it uses.
func (s *Server) consumeRules(procedure string, message proto.Message) (before, after []Response) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	kept := s.rules[:0:0]
	done := false
	for _, rule := range s.rules {
		if done || !rule.matches(procedure, message) {
			kept = append(kept, rule)
			continue
		}
		if rule.AfterApplying {
			after = append(after, rule.Respond)
		} else {
			before = append(before, rule.Respond)
		}
		done = !rule.Respond.continues
		if rule.Times--; rule.Times != 0 {
			kept = append(kept, rule)
		}
	}
	s.rules = kept
	return before, after
}

func (r *Rule) matches(procedure string, message proto.Message) bool {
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

// wait blocks until the release channel delivers a value or is closed. It returns false if the client disconnects or the server is closed
// first.
func wait[T any](e *exchange, release <-chan T) bool {
	e.server.addHeld(1)
	defer e.server.addHeld(-1)
	select {
	case <-release:
		return true
	case <-e.disconnected:
	case <-e.server.closed:
	}
	return false
}

// errOverridden aborts normal processing so that exchange.override can write the response. Clients never receive this error.
var errOverridden = errors.New("the response was replaced")

func staticResponse(status int, body string, headers map[string]string) func(http.ResponseWriter) {
	return func(w http.ResponseWriter) {
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		for name, value := range headers {
			w.Header().Set(name, value)
		}
		w.WriteHeader(status)
		_, _ = w.Write([]byte(body))
	}
}
