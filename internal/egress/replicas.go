// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package egress

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/go-logr/logr"

	"github.com/candor-dev/candor/internal/egress/netguard"
)

// maxReplicas is the maximum number of addresses per IP family that receive a request. It limits the connections that one DNS record
// can cause.
const maxReplicas = 16

// Replicas configures a request that every replica of a server must receive.
type Replicas struct {
	// Address is the host and port at which the replicas listen. Defaults to those of the request's URL. The Host header and the name
	// that the certificates must contain always come from the URL.
	Address string
	// Grace is how long to wait for the other replicas after one has accepted the request.
	Grace time.Duration
}

type replicasKey struct{}

// WithReplicas returns a context for requests that are sent to every IP address of a host. The requests must be idempotent, because several
// addresses can lead to one server. The client returns a 2xx response if any replica sends one, and the response's body can be empty.
//
// A proxy resolves the host itself, so a request that uses a proxy is sent once, to the host in its URL.
func WithReplicas(ctx context.Context, replicas Replicas) context.Context {
	return context.WithValue(ctx, replicasKey{}, replicas)
}

// HostPort returns the host and port of a URL in lowercase. The port defaults to that of the scheme.
func HostPort(address *url.URL) string {
	port := "80"
	if address.Scheme == "https" {
		port = "443"
	}
	return net.JoinHostPort(strings.ToLower(address.Hostname()), cmp.Or(address.Port(), port))
}

func usesProxy(pool *http.Transport, request *http.Request) bool {
	if pool.Proxy == nil {
		return false
	}
	address, err := pool.Proxy(request)
	return address != nil || err != nil
}

// sendToReplicas sends a request to all replicas concurrently, and returns the most useful result.
func (t *transport) sendToReplicas(pool *http.Transport, request *http.Request, replicas Replicas) (*http.Response, error) {
	addresses, err := t.resolveReplicas(request.Context(), cmp.Or(replicas.Address, HostPort(request.URL)))
	if err == nil && len(addresses) == 1 && replicas.Address == "" {
		return pool.RoundTrip(request)
	}
	var body []byte
	if request.Body != nil {
		defer func() { _ = request.Body.Close() }()
		if err == nil {
			body, err = io.ReadAll(request.Body)
		}
	}
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(request.Context())
	defer cancel()
	results := make([]replicaResult, len(addresses))
	finished := make(chan int)
	for i, address := range addresses {
		go func() {
			results[i].response, results[i].err = t.sendToAddress(pool, request.Clone(ctx), body, address)
			finished <- i
		}()
	}
	accepted := 0
	for range addresses {
		if i := <-finished; results[i].rank() == rankAccepted {
			if accepted++; accepted == 1 {
				defer time.AfterFunc(replicas.Grace, cancel).Stop()
			}
		}
	}
	if accepted > 0 && accepted < len(addresses) {
		logr.FromContextOrDiscard(ctx).V(1).Info("Only some replicas accepted a request", "accepted", accepted, "addresses", len(addresses))
	}
	best := slices.MinFunc(results, func(a, b replicaResult) int { return cmp.Compare(a.rank(), b.rank()) })
	return best.response, best.err
}

// resolveReplicas returns the IP addresses and port for a host and port. The result is sorted, so that the same replicas are selected each
// time if there are too many.
func (t *transport) resolveReplicas(ctx context.Context, hostPort string) ([]string, error) {
	host, port, err := net.SplitHostPort(hostPort)
	if err != nil {
		return nil, err
	}
	ips, err := t.dialer.Resolver.LookupNetIP(ctx, "ip", host)
	if err != nil {
		return nil, fmt.Errorf("resolving the replicas: %w", err)
	}
	for i, ip := range ips {
		ips[i] = ip.Unmap()
	}
	slices.SortFunc(ips, netip.Addr.Compare)
	var addresses []string
	perFamily := map[int]int{}
	for _, ip := range slices.Compact(ips) {
		if perFamily[ip.BitLen()]++; perFamily[ip.BitLen()] <= maxReplicas {
			addresses = append(addresses, net.JoinHostPort(ip.String(), port))
		}
	}
	return addresses, nil
}

// sendToAddress sends a request on a new connection, because a pool does not distinguish between the addresses of a host. It discards the
// response's body.
func (t *transport) sendToAddress(pool *http.Transport, request *http.Request, body []byte, address string) (*http.Response, error) {
	single := pool.Clone()
	single.Proxy, single.DisableKeepAlives = nil, true
	single.DialContext = func(_ context.Context, network, _ string) (net.Conn, error) {
		return t.dialer.DialContext(request.Context(), network, address)
	}
	defer single.CloseIdleConnections()
	if len(body) > 0 {
		request.Body = io.NopCloser(bytes.NewReader(body))
	}
	response, err := single.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	_ = response.Body.Close()
	response.Body = http.NoBody
	return response, nil
}

type replicaResult struct {
	response *http.Response
	err      error
}

// Ranks of a replicaResult, from the most to the least useful. An unreachable replica is expected now and then, so its error must not
// hide one that a user has to fix.
const (
	rankAccepted = iota
	rankResponded
	rankConnected
	rankBlocked
	rankUnreachable
)

func (r replicaResult) rank() int {
	operation, isNetworkError := errors.AsType[*net.OpError](r.err)
	switch {
	case r.err == nil && r.response.StatusCode/100 == 2:
		return rankAccepted
	case r.err == nil:
		return rankResponded
	case errors.Is(r.err, netguard.ErrDisallowed):
		return rankBlocked
	case isNetworkError && operation.Op == "dial":
		return rankUnreachable
	default:
		return rankConnected
	}
}
