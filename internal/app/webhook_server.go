// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package app

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"time"

	"golang.org/x/sync/semaphore"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/webhook"

	"github.com/candor-dev/candor/internal/app/webhookcert"
)

// The API server does not authenticate to webhooks, so any pod that can reach the port can send requests. These limits prevent clients from
// exhausting the manager's memory.
const (
	// webhookConnections is the maximum number of connections. It leaves room for idle connections from five API servers.
	webhookConnections = 256
	// webhookConcurrency is the maximum number of requests that are decoded and validated at the same time. Most requests take
	// milliseconds, but the largest take 200 ms and use 40 MiB of memory.
	webhookConcurrency = 1
	// webhookSmallBody is a size threshold in bytes. Smaller request bodies do not count towards webhookLargeBodies. The threshold is high
	// enough to fit both the old and new versions of most objects.
	webhookSmallBody = 64 << 10
	// webhookLargeBodies caps the number of large request bodies held in memory at once.
	webhookLargeBodies = 8
	// webhookMaxBody is the maximum size of a request body in bytes. It leaves room for both the old and new versions of the largest object
	// that etcd can store.
	webhookMaxBody = 3 << 20
	// webhookMaxElements is the maximum number of JSON fields, objects and list items in a request. A size limit alone is not enough,
	// because a decoded "{}" can take up 100 bytes.
	webhookMaxElements = 150_000
	// webhookTimeout is how long the API server waits for a response. It must match timeoutSeconds in config/webhook.
	webhookTimeout = 5 * time.Second
	// webhookIdleTimeout is how long an idle connection is kept open. It exceeds the API server's 90-second idle timeout, so that the API
	// server closes idle connections first.
	webhookIdleTimeout = 2 * time.Minute
)

// webhookServer wraps controller-runtime's webhook server to add limits on connections and requests.
type webhookServer struct {
	webhook.Server
	https *httpsServer
}

func newWebhookServer(options Options, certificate *webhookcert.Certificate) *webhookServer {
	options.EnableHTTP2 = false // the limits apply to connections, and an HTTP/2 connection can carry many concurrent requests
	mux := http.NewServeMux()
	server := &httpsServer{portFlag: "webhook-port", port: options.WebhookPort, maxConnections: webhookConnections, shutdownTimeout: webhookTimeout}
	server.configure(limitRequests(mux), options, certificate, logf.Log.WithName("webhooks"))
	server.ReadTimeout, server.WriteTimeout, server.IdleTimeout = webhookTimeout, 2*webhookTimeout, webhookIdleTimeout
	return &webhookServer{
		Server: webhook.NewServer(webhook.Options{WebhookMux: mux}), // used only to register webhooks; never started
		https:  server,
	}
}

// Start implements manager.Runnable.
func (s *webhookServer) Start(ctx context.Context) error { return s.https.Start(ctx) }

// StartedChecker implements webhook.Server.
func (s *webhookServer) StartedChecker() healthz.Checker {
	return func(*http.Request) error {
		if !s.https.listening.Load() {
			return errors.New("the webhook server has not started yet")
		}
		return nil
	}
}

// limitRequests wraps next with limits on request size and concurrency. Oversized requests are rejected. Other requests wait up to
// webhookTimeout for a free slot. The body is read before the slot is acquired, so that slow clients do not block others.
func limitRequests(next http.Handler) http.Handler {
	largeBodies, running := semaphore.NewWeighted(webhookLargeBodies), semaphore.NewWeighted(webhookConcurrency)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithTimeout(r.Context(), webhookTimeout)
		defer cancel()
		var body bytes.Buffer
		limited := http.MaxBytesReader(w, r.Body, webhookMaxBody)
		_, err := body.ReadFrom(io.LimitReader(limited, webhookSmallBody))
		if body.Len() == webhookSmallBody {
			if largeBodies.Acquire(ctx, 1) != nil {
				http.Error(w, "too many large requests: try again later", http.StatusTooManyRequests)
				return
			}
			defer largeBodies.Release(1)
			_, err = body.ReadFrom(limited)
		}
		if err != nil || countElements(body.Bytes()) > webhookMaxElements {
			http.Error(w, "the request is incomplete or too large", http.StatusRequestEntityTooLarge)
			return
		}
		if running.Acquire(ctx, 1) != nil {
			http.Error(w, "too many requests: try again later", http.StatusTooManyRequests)
			return
		}
		defer running.Release(1)
		r = r.WithContext(ctx)
		r.Body = io.NopCloser(&body)
		next.ServeHTTP(w, r)
	})
}

// countElements estimates the number of fields, objects and list items in a JSON document. It counts commas and opening brackets, ignoring
// any that appear in strings.
func countElements(document []byte) int {
	count, inString := 0, false
	for i := 0; i < len(document); i++ {
		switch c := document[i]; {
		case c == '"':
			inString = !inString
		case inString && c == '\\':
			i++
		case !inString && (c == '{' || c == '[' || c == ','):
			count++
		}
	}
	return count
}
