// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"golang.org/x/net/netutil"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/candor-dev/candor/internal/app/webhookcert"
)

// httpsServer is an HTTPS server that runs on all replicas and limits the number of connections.
type httpsServer struct {
	http.Server
	// portFlag is the name of the flag that sets the port.
	portFlag string
	port     int
	// maxConnections caps the number of open connections. Additional clients wait until a connection closes.
	maxConnections int
	// shutdownTimeout is how long the server waits for in-flight requests when the manager stops.
	shutdownTimeout time.Duration
	listening       atomic.Bool
}

var _ manager.LeaderElectionRunnable = (*httpsServer)(nil)

// configure sets the handler, the certificate and the TLS options. The server logs failed connections at debug level.
func (s *httpsServer) configure(handler http.Handler, options Options, certificate *webhookcert.Certificate, log logr.Logger) {
	s.Handler, s.MaxHeaderBytes = handler, 16<<10
	s.TLSConfig = &tls.Config{GetCertificate: certificate.Get}
	for _, option := range tlsOptions(options) {
		option(s.TLSConfig)
	}
	s.Protocols = &http.Protocols{}
	s.Protocols.SetHTTP1(true)
	s.Protocols.SetHTTP2(options.EnableHTTP2)
	s.ErrorLog = slog.NewLogLogger(logr.ToSlogHandler(log.V(1)), slog.LevelInfo)
}

// NeedLeaderElection implements manager.LeaderElectionRunnable.
func (*httpsServer) NeedLeaderElection() bool { return false }

// Start implements manager.Runnable.
func (s *httpsServer) Start(ctx context.Context) error {
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", ":"+strconv.Itoa(s.port))
	if err != nil {
		return fmt.Errorf("--%s=%d: cannot listen on the port: %w", s.portFlag, s.port, err)
	}
	return s.serve(ctx, listener)
}

// serve accepts requests until ctx is done, then waits for in-flight requests to finish.
func (s *httpsServer) serve(ctx context.Context, listener net.Listener) error {
	s.listening.Store(true)
	defer s.listening.Store(false)
	shutdown := make(chan error, 1)
	stop := context.AfterFunc(ctx, func() {
		shutdownCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.shutdownTimeout)
		defer cancel()
		shutdown <- s.Shutdown(shutdownCtx)
	})
	if err := s.ServeTLS(netutil.LimitListener(listener, s.maxConnections), "", ""); !errors.Is(err, http.ErrServerClosed) {
		stop()
		return fmt.Errorf("serving on --%s: %w", s.portFlag, err)
	}
	if err := <-shutdown; err != nil {
		logf.FromContext(ctx).Info("Some requests did not complete before shutdown", "address", listener.Addr().String(), "error", err.Error())
	}
	return nil
}

// limitConnectionsPerClient returns an http.Server.ConnState hook that caps the number of connections per IP address. This prevents a
// single client from using up all of the server's connections.
func limitConnectionsPerClient(maximum int) func(net.Conn, http.ConnState) {
	var mu sync.Mutex
	connections := map[string]int{}
	return func(conn net.Conn, state http.ConnState) {
		client, _, _ := net.SplitHostPort(conn.RemoteAddr().String())
		mu.Lock()
		defer mu.Unlock()
		switch state {
		case http.StateNew:
			connections[client]++
			if connections[client] > maximum {
				_ = conn.Close() // the server then reports StateClosed
			}
		case http.StateClosed:
			connections[client]--
			if connections[client] == 0 {
				delete(connections, client)
			}
		}
	}
}
