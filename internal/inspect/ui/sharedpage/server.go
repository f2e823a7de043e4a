// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sharedpage

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/go-logr/logr"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
	"k8s.io/utils/clock"

	"github.com/candor-dev/candor/internal/inspect/ui"
)

// maxLargeResponses is the number of exports, and the number of pages of large views, that are computed at the same time.
const maxLargeResponses = 2

// identityHeaders only improve an error message. Anyone can send them.
var identityHeaders = []string{"X-Forwarded-User", "X-Forwarded-Email", "X-Forwarded-Groups", "X-Remote-User", "Impersonate-User"}

// Server is the handler for the pages. It must be behind a proxy that signs users in and passes on their tokens.
type Server struct {
	// ClusterName names the cluster on the pages and in the exports. If it is empty, the exports have the host of the request.
	ClusterName string

	isReady     func() bool
	sessions    *sessions
	views       *views
	clock       clock.PassiveClock
	log         logr.Logger
	largeSlots  chan struct{}
	exportSlots chan struct{}
	downloads   *downloads
}

// Start returns a Server that follows the cluster with config's credentials until ctx is canceled. It logs to the logger in ctx.
// The clock c measures the age of permissions and views. Failed watches are retried in real time.
func Start(ctx context.Context, config *rest.Config, c clock.PassiveClock) (*Server, error) {
	config = rest.CopyConfig(config)
	config.QPS = -1
	httpClient, err := rest.HTTPClientFor(config)
	if err != nil {
		return nil, fmt.Errorf("creating the client: %w", err)
	}
	reviewer, err := newReviewer(config)
	if err != nil {
		return nil, err
	}
	data := newStore()
	return newServer(data, reviewer, c, logr.FromContextOrDiscard(ctx)), data.follow(ctx, config, httpClient, clock.RealClock{})
}

func newServer(data store, r *reviewer, c clock.PassiveClock, log logr.Logger) *Server {
	return &Server{
		isReady: data.isReady, sessions: newSessions(r, data, c), views: newViews(data, c), clock: c, log: log,
		largeSlots: make(chan struct{}, maxLargeResponses), exportSlots: make(chan struct{}, maxLargeResponses),
		downloads: newDownloads(c, maxDownloadBytes),
	}
}

// Probes returns the handler for /healthz and /readyz.
func (s *Server) Probes() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", func(http.ResponseWriter, *http.Request) {})
	mux.HandleFunc("GET /readyz", func(w http.ResponseWriter, _ *http.Request) {
		if !s.isReady() {
			http.Error(w, "The data is not loaded.", http.StatusServiceUnavailable)
		}
	})
	return mux
}

// ServeHTTP implements http.Handler.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	ui.SetSecurityHeaders(w)
	name, token := strings.TrimPrefix(r.URL.Path, "/"), tokenOf(r)
	hasIdentity := slices.ContainsFunc(identityHeaders, func(header string) bool { return r.Header.Get(header) != "" })
	const proxyAdvice = "Start oauth2-proxy with --pass-authorization-header, or OpenShift's oauth-proxy with --pass-access-token."
	switch {
	case r.Method != http.MethodGet && r.Method != http.MethodHead:
		w.Header().Set("Allow", "GET, HEAD")
		http.Error(w, "The pages are read-only.", http.StatusMethodNotAllowed)
	case token == "" && hasIdentity:
		refuseToken(w, "The request names a user but has no token. Only tokens are trusted. "+proxyAdvice)
	case token == "":
		refuseToken(w, "The request has no token. Open the page through its sign-in proxy. "+proxyAdvice)
	case ui.IsAsset(name):
		ui.ServeAsset(w, r, name)
	case !s.isReady():
		w.Header().Set("Retry-After", "10")
		http.Error(w, "The data is not loaded. Try again in a minute. If this continues, ask an administrator to check the page's log.",
			http.StatusServiceUnavailable)
	default:
		if err := s.serveUser(w, r, name, token); err != nil {
			s.refuse(w, r, err, token)
		}
	}
}

// tokenOf ignores other schemes than Bearer, because OpenShift's proxy also sends the user's name as Basic credentials.
func tokenOf(r *http.Request) string {
	if scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " "); strings.EqualFold(scheme, "Bearer") {
		return strings.TrimSpace(token)
	}
	return strings.TrimSpace(r.Header.Get("X-Forwarded-Access-Token"))
}

func (s *Server) serveUser(w http.ResponseWriter, r *http.Request, name, token string) error {
	user, err := s.sessions.get(r.Context(), token)
	if err != nil {
		return err
	}
	if !ui.IsExport(name) {
		return s.servePage(w, r, name, user, token)
	}

	d, err := s.prepareExport(r, name, user, token)
	if d != nil {
		d.send(w, r)
	}
	return err
}

func (s *Server) servePage(w http.ResponseWriter, r *http.Request, name string, user *session, token string) error {
	if !s.sessions.allow(user.user, 1) {
		return errTooManyRequests
	}
	v, isBehind, err := s.views.get(r, user)
	if err != nil {
		return err
	}

	if v.isLarge {
		release := acquire(r.Context(), s.largeSlots)
		if release == nil {
			return nil
		}
		defer release()
		w = releasingWriter{w, release}
	}
	v.pages.Serve(w, r, name, s.newVisit(user, token, isBehind))
	return nil
}

// prepareExport returns no download and no error if the client has left.
func (s *Server) prepareExport(r *http.Request, name string, user *session, token string) (*download, error) {
	if !s.sessions.allow(user.user, exportCost) {
		return nil, errTooManyRequests
	}
	v, isBehind, err := s.views.get(r, user)
	if err != nil {
		return nil, err
	}

	release := acquire(r.Context(), s.exportSlots)
	if release == nil {
		return nil, nil
	}
	defer release()
	serve := func(file http.ResponseWriter) { v.pages.Serve(file, r, name, s.newVisit(user, token, isBehind)) }
	return s.downloads.prepare(r.Context(), serve)
}

func (s *Server) newVisit(user *session, token string, isBehind bool) ui.Visit {
	return ui.Visit{
		User: user.identity, Time: s.clock.Now(), ClusterName: s.ClusterName, IsBehind: isBehind, Reports: asker{s.sessions.reviewer, token},
	}
}

// acquire waits for a slot, and returns nil if ctx ends first. Only the first call of release has an effect.
func acquire(ctx context.Context, slots chan struct{}) (release func()) {
	select {
	case slots <- struct{}{}:
		return sync.OnceFunc(func() { <-slots })
	case <-ctx.Done():
		return nil
	}
}

// releasingWriter calls release before it writes, so that a slow client does not delay others.
type releasingWriter struct {
	http.ResponseWriter
	release func()
}

func (w releasingWriter) Write(data []byte) (int, error) {
	w.release()
	return w.ResponseWriter.Write(data)
}

// refuse never shows err, which can name another namespace.
func (s *Server) refuse(w http.ResponseWriter, r *http.Request, err error, token string) {
	switch {
	case errors.Is(err, errTooManyRequests):
		w.Header().Set("Retry-After", "3")
		http.Error(w, "You have sent too many requests. Try again in a few seconds.", http.StatusTooManyRequests)
	case errors.Is(err, errTooManyDownloads):
		w.Header().Set("Retry-After", "60")
		http.Error(w, "Try again in a minute. Other downloads are using the page's memory.", http.StatusServiceUnavailable)
	case apierrors.IsUnauthorized(err):
		signIn := "/oauth/sign_out" // OpenShift's proxy would return to /oauth/start after each sign-in
		if strings.HasSuffix(r.Header.Get("Authorization"), token) {
			signIn = "/oauth2/start"
		}
		refuseToken(w, "The API server rejected your token. It may have expired. Sign in again at "+signIn+". "+
			"If this continues, ask an administrator whether the API server trusts the token's issuer.")
	case apierrors.IsForbidden(err):
		http.Error(w, "Your token may not create SelfSubjectAccessReviews, so your access is unknown. Ask an administrator.", http.StatusForbidden)
	default:
		s.log.Error(errors.New(strings.ReplaceAll(err.Error(), token, "[token]")), "Cannot review a user's access")
		w.Header().Set("Retry-After", "10")
		http.Error(w, "The API server did not answer, so your access is unknown. Try again later.", http.StatusServiceUnavailable)
	}
}

func refuseToken(w http.ResponseWriter, message string) {
	w.Header().Set("WWW-Authenticate", "Bearer")
	http.Error(w, message, http.StatusUnauthorized)
}
