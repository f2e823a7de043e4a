// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package sinkserver is a fake receiver that supports all of Candor's notification formats. It validates requests as strictly as the real
// services, records all requests, and can simulate failures:
//
//	server := sinkserver.Start(sinkserver.Options{})
//	defer server.Close()
//	server.Respond(sinkserver.Status(503))
//	// create a SignalPolicy with a sink whose URL is server.URL(sinkserver.Slack)
//	server.Requests()
package sinkserver

import (
	"cmp"
	"encoding/pem"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"sync"
)

const maxBodyBytes = 4 << 20

// Options configures how requests are authenticated.
type Options struct {
	// SigningKey is the key that requests must be signed with. If it is empty, no signature is required.
	SigningKey string
	// Token is the required value of the "token" query parameter. If it is empty, no token is required.
	Token string
	// BearerToken is the token that the Authorization header must contain, as if the server were behind kube-rbac-proxy. Other requests
	// are recorded and receive status 401. If it is empty, no header is required.
	BearerToken string
}

// Response writes the response to a request.
type Response func(w http.ResponseWriter, r *http.Request)

// Status responds with the given status code. Pass headers as alternating names and values.
func Status(code int, headers ...string) Response {
	return func(w http.ResponseWriter, _ *http.Request) {
		for i := 0; i < len(headers); i += 2 {
			w.Header().Set(headers[i], headers[i+1])
		}
		http.Error(w, http.StatusText(code), code)
	}
}

// Drop closes the connection without a response.
func Drop() Response { return func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) } }

// Wait blocks until the given channel is closed, and then responds with status 200.
func Wait(until <-chan struct{}) Response {
	return func(_ http.ResponseWriter, r *http.Request) {
		select {
		case <-until:
		case <-r.Context().Done():
		}
	}
}

// Request is a request that the server received.
type Request struct {
	Format Format
	// Path is the URL path. For Alertmanager, it does not include the /api/v2/alerts suffix.
	Path   string
	Header http.Header
	Body   []byte
	// Kind is the message kind, such as "Events". For Slack and Teams, it holds the message title. For Alertmanager, it is empty.
	Kind string
	// Events holds the Finding changes reported in the message. It is empty for Slack and Teams.
	Events []Event
	// Links holds the addresses that a reader of a Slack or Teams message can click, in their order.
	Links []string
	// Problems lists the reasons the real service would reject the request.
	Problems []string
}

// Key returns the idempotency key.
func (r *Request) Key() string { return r.Header.Get("Idempotency-Key") }

// slackLink matches <ADDRESS|LABEL> and <ADDRESS>.
var slackLink = regexp.MustCompile(`<(https?://[^|>]+)(?:\|([^>]+))?>`)

// WithoutMarkup returns the text of a Slack message as people see it.
func WithoutMarkup(text string) string {
	text = slackLink.ReplaceAllStringFunc(text, func(link string) string {
		match := slackLink.FindStringSubmatch(link)
		return cmp.Or(match[2], match[1])
	})
	return strings.NewReplacer("*", "", "`", "").Replace(text)
}

// Event is a change to a Finding, or an alert for a Finding.
type Event struct {
	// Key is the event's idempotency key. It is empty for alerts.
	Key     string
	Kind    string
	Finding string
	// IsFiring is false for a resolved Finding.
	IsFiring bool
	Severity string
}

// Server is a fake notification receiver. It is safe for concurrent use.
type Server struct {
	options Options
	http    *httptest.Server

	mutex     sync.Mutex
	requests  []*Request
	greetings []*Request
	respond   func(*Request) Response
}

// Start starts a server on the loopback interface.
func Start(options Options) *Server {
	s := &Server{options: options}
	s.http = httptest.NewTLSServer(http.HandlerFunc(s.serve))
	return s
}

// Close stops the server and aborts all in-flight requests.
func (s *Server) Close() {
	s.http.CloseClientConnections()
	s.http.Close()
}

// URL returns the URL that accepts notifications in the given format. To distinguish between sinks, give each one a different path.
func (s *Server) URL(format Format, path ...string) string {
	url := s.http.URL + "/" + strings.Join(append([]string{string(format)}, path...), "/")
	if s.options.Token != "" {
		url += "?token=" + s.options.Token
	}
	return url
}

// CA returns the server's certificate in PEM format.
func (s *Server) CA() []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.http.Certificate().Raw})
}

// Client returns an HTTP client that trusts the server's certificate.
func (s *Server) Client() *http.Client { return s.http.Client() }

// Respond sets the response for all subsequent requests. Pass nil to restore the default, which accepts valid requests.
func (s *Server) Respond(response Response) {
	s.RespondTo(func(*Request) Response { return response })
}

// RespondTo sets a function that selects the response to each request. If the function returns nil, the server accepts the request as long
// as it is valid.
func (s *Server) RespondTo(respond func(*Request) Response) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	s.respond = respond
}

// Requests returns the received requests, except for the Greetings. If formats are given, it returns only the requests in those formats.
func (s *Server) Requests(formats ...Format) []*Request {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return slices.DeleteFunc(slices.Clone(s.requests), func(r *Request) bool { return len(formats) > 0 && !slices.Contains(formats, r.Format) })
}

// Greetings returns the valid "Candor is connected" messages, whatever the response was. Whether a new sink gets one depends on timing.
func (s *Server) Greetings() []*Request {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return slices.Clone(s.greetings)
}

func (s *Server) serve(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBodyBytes))
	if err != nil {
		w.WriteHeader(http.StatusRequestEntityTooLarge)
		return
	}
	request := parse(r, body, s.options)
	s.mutex.Lock()
	if strings.Contains(request.Kind, "Candor is connected") && len(request.Problems) == 0 {
		s.greetings = append(s.greetings, request)
	} else {
		s.requests = append(s.requests, request)
	}
	respond := s.respond
	s.mutex.Unlock()

	if respond != nil {
		if response := respond(request); response != nil {
			response(w, r)
			return
		}
	}
	switch {
	case s.options.BearerToken != "" && r.Header.Get("Authorization") != "Bearer "+s.options.BearerToken:
		Status(http.StatusUnauthorized)(w, r)
	case request.Format == Teams: // a workflow responds before it reads the card, so only Request.Problems shows that nothing was posted
		w.WriteHeader(http.StatusAccepted)
	case len(request.Problems) > 0:
		http.Error(w, request.Problems[0], http.StatusBadRequest)
	}
}
