// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/inspect/triage"
)

const contentSecurityPolicy = "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self'; connect-src 'self'; " +
	"form-action 'self'; base-uri 'none'; frame-ancestors 'none'"

// Server serves the pages on a loopback address. Every path starts with a random token. A cookie would not keep the token secret, because
// browsers send it to all ports of a host.
type Server struct {
	listener           net.Listener
	clock              clock.PassiveClock
	clusters           []*cluster
	token, launchToken string
	isLaunched         atomic.Bool
}

// Listen returns a Server on a port of 127.0.0.1. If port is 0, the system chooses one. A Source that is a triage.ReportLister adds the
// remediations of failed checks to the pages.
func Listen(port uint16, sources []Source, c clock.PassiveClock) (*Server, error) {
	listener, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(int(port))))
	if err != nil {
		return nil, err
	}
	s := &Server{listener: listener, clock: c, token: rand.Text(), launchToken: rand.Text()}
	for _, source := range sources {
		reports, _ := source.(triage.ReportLister)
		s.clusters = append(s.clusters, &cluster{source: source, clock: c, state: clusterState{context: source.Context(), reports: reports}})
	}
	return s, nil
}

// URL returns the address of the first page.
func (s *Server) URL() string { return fmt.Sprintf("http://%s/%s/", s.listener.Addr(), s.token) }

// LaunchURL returns an address that redirects to URL once. Pass it to a browser, whose arguments the machine's other users can see.
func (s *Server) LaunchURL() string {
	return fmt.Sprintf("http://%s/%s/", s.listener.Addr(), s.launchToken)
}

// Serve reads the clusters and serves requests until ctx is canceled.
func (s *Server) Serve(ctx context.Context) error {
	s.refresh(ctx, 0)
	server := &http.Server{
		Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { s.handle(ctx, w, r) }), ReadHeaderTimeout: time.Minute,
	}
	defer context.AfterFunc(ctx, func() { _ = server.Close() })()
	if err := server.Serve(s.listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

func (s *Server) refresh(ctx context.Context, age time.Duration) {
	for _, c := range s.clusters {
		c.refresh(ctx, age)
	}
}

// SetSecurityHeaders sets the headers that every response needs.
func SetSecurityHeaders(w http.ResponseWriter) {
	for name, value := range map[string]string{
		"Content-Security-Policy": contentSecurityPolicy, "X-Content-Type-Options": "nosniff", "Referrer-Policy": "no-referrer",
		"Cross-Origin-Resource-Policy": "same-origin", "Cross-Origin-Opener-Policy": "same-origin", "Cache-Control": "no-store",
	} {
		w.Header().Set(name, value)
	}
}

// handle rejects the requests that are not from the user. ctx outlives the request.
func (s *Server) handle(ctx context.Context, w http.ResponseWriter, r *http.Request) {
	SetSecurityHeaders(w)
	token, name, hasSlash := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	hasToken := func(want string) bool { return subtle.ConstantTimeCompare([]byte(token), []byte(want)) == 1 }
	switch {
	case !isLoopbackHost(r.Host):
		http.Error(w, "The host must be 127.0.0.1 or localhost. Open the address that kubectl candor ui printed.", http.StatusForbidden)
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		w.Header().Set("Allow", "GET, HEAD")
		http.Error(w, "The pages are read-only.", http.StatusMethodNotAllowed)
	case hasToken(s.token) && !hasSlash, hasToken(s.launchToken) && !s.isLaunched.Swap(true):
		http.Redirect(w, r, "/"+s.token+"/", http.StatusSeeOther)
	case !hasToken(s.token):
		http.Error(w, "The token is missing or has expired. Open the address that kubectl candor ui printed.", http.StatusForbidden)
	default:
		s.route(ctx, w, r, name)
	}
}

// isLoopbackHost defeats DNS rebinding. It accepts any port, because an SSH tunnel can change the port.
func isLoopbackHost(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	return host == "127.0.0.1" || host == "localhost"
}

func (s *Server) route(ctx context.Context, w http.ResponseWriter, r *http.Request, name string) {
	query := r.URL.Query()
	switch {
	case IsAsset(name):
		ServeAsset(w, r, name)
	case name == "progress":
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(describeProgress(s.states(), query.Get("reports") == "true"))
	case IsExport(name) && isPreview(s.states()):
		http.Error(w, errNotInPreview.message, errNotInPreview.status)
	case IsExport(name):
		s.refresh(ctx, 0) // A file outlives the page, so it is worth the wait.
		for _, c := range s.clusters {
			if selected := query.Get("cluster"); selected == "" || selected == c.source.Context() {
				c.await(r.Context())
			}
		}
		serveExport(w, r, name, s.states(), s.clock.Now())
	case query.Has("refresh"):
		s.refresh(ctx, 0)
		query.Del("refresh")
		http.Redirect(w, r, "/"+s.token+"/"+formatURL(name, query), http.StatusSeeOther)
	default:
		s.refresh(ctx, maxAge)
		servePage(w, r, name, s.states(), s.clock.Now())
	}
}

func (s *Server) states() []clusterState {
	states := make([]clusterState, len(s.clusters))
	for i, c := range s.clusters {
		states[i] = c.currentState()
	}
	return states
}

// progress describes the reads that a page is waiting for.
type progress struct {
	// Version changes when the page has new data.
	Version string `json:"version"`
	// Text is empty if the page is complete.
	Text string `json:"text"`
}

func describeProgress(states []clusterState, needsReports bool) progress {
	var version []byte
	var sentences []string
	for _, s := range states {
		switch {
		case s.phase == readingFindings && s.findings == 0:
			sentences = append(sentences, fmt.Sprintf("Connecting to %s…", s.context))
		case s.phase == readingFindings:
			sentences = append(sentences, fmt.Sprintf("Reading %s: %s so far…", s.context, formatCount(s.findings, "Finding")))
		case s.phase == readingReports && needsReports:
			sentences = append(sentences, fmt.Sprintf("Reading the scanner's reports in %s. Coverage and package details will follow…", s.context))
		default:
			s.phase = idle
		}
		version = strconv.AppendInt(version, int64(s.phase), 10)
	}
	return progress{string(version), strings.Join(sentences, " ")}
}
