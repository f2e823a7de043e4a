// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package llmserver is a fake LLM service. It implements Anthropic's Messages API and OpenAI's Chat Completions API, rejects invalid
// requests with the same error messages as the real APIs, counts requests, and can simulate failures:
//
//	server := llmserver.Start(llmserver.Options{Key: "secret"})
//	defer server.Close()
//	backend := anthropic.New(llm.Options{BaseURL: server.AnthropicURL(), …})
//	server.Queue(llmserver.Overloaded(), llmserver.Refusal())
//	… two calls …
//	server.Stats().Calls // 2
//
// By default, the server responds with one to three hypotheses. The same request body always produces the same hypotheses. To delay a
// response, use a Gate.
package llmserver

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
)

const maxBody = 4 << 20

// Options configures a Server.
type Options struct {
	// Key is the required API key. If it is empty, the server accepts any key. In that case, the OpenAI endpoint also accepts requests
	// without a key.
	Key string
	// Models lists the available models. If it is empty, the server accepts any model name.
	Models []string
}

// Protocol is an API that the server implements.
type Protocol string

const (
	// Anthropic is the Messages API.
	Anthropic Protocol = "anthropic"
	// OpenAI is the Chat Completions API.
	OpenAI Protocol = "openai"
)

// Call is a request that the server received.
type Call struct {
	// Number is the request's sequence number, starting at 1.
	Number   int
	Protocol Protocol
	// Key is the hex-encoded SHA-256 hash of the body.
	Key  string
	Body []byte
	// Header holds the request headers, including the credentials.
	Header http.Header
	// Rejected is the reason the server rejected the request, or an empty string if the request was valid.
	Rejected string
	// Model, System and User are the model name, system prompt and user prompt. They may be empty if the request was rejected.
	Model, System, User string
	// MaxTokens is the maximum length of the response in tokens, or zero if the request sets no limit.
	MaxTokens int64
	// Effort is the reasoning effort, such as "none" or "low". It is empty if the request does not set one.
	Effort string

	dialect dialect
	server  *Server
}

// Stats holds a Server's request counters.
type Stats struct {
	// Calls is the total number of requests to the Messages and Chat Completions APIs.
	Calls int
	// Rejected is the number of rejected requests.
	Rejected int
	// ByKey counts requests by the SHA-256 hash of the request body.
	ByKey map[string]int
	// InputTokens and OutputTokens are the total token counts reported in responses.
	InputTokens, OutputTokens int64
	// MaxConcurrent is the peak number of concurrent requests.
	MaxConcurrent int
}

// Server is a fake LLM service that implements http.Handler and is safe for concurrent use.
type Server struct {
	options Options
	closed  chan struct{}
	http    *httptest.Server

	mutex   sync.Mutex
	open    int
	stats   Stats
	journal []*Call
	queue   []Behavior
	script  func(*Call) Behavior
}

// New returns a Server that does not listen on a port. Use it as an http.Handler.
func New(options Options) *Server {
	return &Server{options: options, closed: make(chan struct{}), stats: Stats{ByKey: map[string]int{}}}
}

// Start starts a server on the loopback interface. The server runs until Close is called.
func Start(options Options) *Server {
	s := New(options)
	s.http = httptest.NewServer(s)
	return s
}

// Close stops the server and aborts all in-flight requests. Call it only once.
func (s *Server) Close() {
	close(s.closed)
	if s.http != nil {
		s.http.Close()
	}
}

// AnthropicURL returns the base URL of the Messages API.
func (s *Server) AnthropicURL() string { return s.http.URL }

// OpenAIURL returns the base URL of the Chat Completions API.
func (s *Server) OpenAIURL() string { return s.http.URL + "/v1" }

// Queue appends behaviors to the queue. Each valid request consumes one behavior. Queued behaviors take precedence over the function passed
// to Script.
func (s *Server) Queue(behaviors ...Behavior) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.queue = append(s.queue, behaviors...)
}

// Script sets a function that selects the behavior for valid requests when the queue is empty. If the function is nil or returns nil, the
// server uses Good.
func (s *Server) Script(script func(*Call) Behavior) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.script = script
}

// Stats returns a copy of the counters.
func (s *Server) Stats() Stats {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	stats := s.stats
	stats.ByKey = maps.Clone(s.stats.ByKey)
	return stats
}

// Journal returns all requests, oldest first.
func (s *Server) Journal() []*Call {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return append([]*Call(nil), s.journal...)
}

// ServeHTTP implements http.Handler.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	api := dialectForPath(r.URL.Path)
	if api == nil {
		http.NotFound(w, r)
		return
	}
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBody))
	if err != nil {
		api.fail(w, &apiError{status: http.StatusRequestEntityTooLarge, kind: "request_too_large", message: "Request exceeds the maximum size"}, "")
		return
	}
	call := s.beginCall(api, r, body)
	defer s.endCall()
	w.Header().Set(api.requestIDHeader(), call.requestID())
	rejected := s.validate(call, r)
	if rejected != nil {
		api.fail(w, rejected, call.requestID())
		return
	}
	s.nextBehavior(call)(w, r, call)
}

func (s *Server) beginCall(api dialect, r *http.Request, body []byte) *Call {
	sum := sha256.Sum256(body)
	call := &Call{Protocol: api.protocol(), Key: hex.EncodeToString(sum[:]), Body: body, Header: r.Header.Clone(), dialect: api, server: s}
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.open++
	s.stats.MaxConcurrent = max(s.stats.MaxConcurrent, s.open)
	s.stats.Calls++
	s.stats.ByKey[call.Key]++
	call.Number = s.stats.Calls
	s.journal = append(s.journal, call)
	return call
}

func (s *Server) endCall() {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.open--
}

// validate returns the error that the real API sends for an invalid request, or nil if the request is valid.
func (s *Server) validate(call *Call, r *http.Request) *apiError {
	rejected := call.dialect.authorize(r, s.options.Key)
	if rejected == nil {
		rejected = s.parseRequest(call, r)
	}
	if rejected != nil {
		s.mutex.Lock()
		defer s.mutex.Unlock()
		call.Rejected = rejected.message
		s.stats.Rejected++
	}
	return rejected
}

func (s *Server) parseRequest(call *Call, r *http.Request) *apiError {
	if r.Method != http.MethodPost {
		return &apiError{status: http.StatusMethodNotAllowed, kind: invalidRequest, message: "Method Not Allowed"}
	}
	if media, _, _ := strings.Cut(r.Header.Get("Content-Type"), ";"); strings.TrimSpace(media) != "application/json" {
		return &apiError{status: http.StatusBadRequest, kind: invalidRequest, message: "The Content-Type header must be application/json"}
	}
	var request object
	if err := json.Unmarshal(call.Body, &request); err != nil {
		return &apiError{status: http.StatusBadRequest, kind: invalidRequest, message: "The request body is not valid JSON: " + err.Error()}
	}
	if rejected := call.dialect.check(r.Header, request); rejected != nil {
		return rejected
	}
	call.Model, _ = request["model"].(string)
	call.System, call.User = call.dialect.prompt(request)
	call.MaxTokens, call.Effort = call.dialect.limit(request), call.dialect.effort(request)
	if len(s.options.Models) > 0 && !contains(s.options.Models, call.Model) {
		return call.dialect.unknownModel(call.Model)
	}
	return nil
}

func (s *Server) nextBehavior(call *Call) Behavior {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if len(s.queue) > 0 {
		first := s.queue[0]
		s.queue = s.queue[1:]
		return first
	}
	if s.script != nil {
		if behavior := s.script(call); behavior != nil {
			return behavior
		}
	}
	return Good()
}

func (s *Server) recordUsage(input, output int64) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.stats.InputTokens += input
	s.stats.OutputTokens += output
}

func (c *Call) requestID() string { return fmt.Sprintf("req_%06d%s", c.Number, c.Key[:18]) }
