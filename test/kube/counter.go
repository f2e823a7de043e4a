// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
)

// Counter counts client requests to the API server. To count a client's requests, call config.Wrap(counter.Wrap). Retries count as separate
// requests.
type Counter struct {
	mu       sync.Mutex
	requests []*Request
	active   int
}

// NewCounter returns a counter for one or more clients.
func NewCounter() *Counter { return &Counter{} }

// Wrap returns a transport that counts requests. Pass Wrap to rest.Config.Wrap.
func (c *Counter) Wrap(next http.RoundTripper) http.RoundTripper {
	return &countingTransport{counter: c, next: next}
}

// Writes returns the number of write requests by verb and resource, such as "update findings/status". Failed requests, leases and events
// are included. Use Without to exclude resources.
func (c *Counter) Writes() Counts { return c.count(func(r Request) bool { return !r.Reads() }) }

// Reads returns the number of read requests, such as "get secrets" or "get /apis".
func (c *Counter) Reads() Counts { return c.count(Request.Reads) }

// Requests returns all requests in the order in which they were sent.
func (c *Counter) Requests() []Request {
	c.mu.Lock()
	defer c.mu.Unlock()
	requests := make([]Request, 0, len(c.requests))
	for _, r := range c.requests {
		requests = append(requests, *r)
	}
	return requests
}

// Active returns the number of requests awaiting a response. A watch counts as answered as soon as it is established.
func (c *Counter) Active() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.active
}

// Reset removes all recorded requests.
func (c *Counter) Reset() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.requests = nil
}

func (c *Counter) count(wanted func(Request) bool) Counts {
	counts := Counts{}
	for _, r := range c.Requests() {
		if wanted(r) {
			counts[r.Key()]++
		}
	}
	return counts
}

func (c *Counter) sent(r *Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.requests = append(c.requests, r)
	c.active++
}

// answered records a request's HTTP status, which is 0 if the client received no response.
func (c *Counter) answered(r *Request, status int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	r.Status = status
	c.active--
}

// Counts holds the number of requests by Request.Key. Zero counts are omitted.
type Counts map[string]int

// Total returns the sum of all counts.
func (c Counts) Total() int {
	total := 0
	for _, n := range c {
		total += n
	}
	return total
}

// Without returns the counts without the given resources and their subresources.
func (c Counts) Without(resources ...string) Counts {
	rest := maps.Clone(c)
	maps.DeleteFunc(rest, func(key string, _ int) bool {
		_, resource, _ := strings.Cut(key, " ")
		resource, _, _ = strings.Cut(resource, "/")
		return slices.Contains(resources, resource)
	})
	return rest
}

// Since returns how much each count has increased since before.
func (c Counts) Since(before Counts) Counts {
	added := Counts{}
	for key, n := range c {
		if more := n - before[key]; more > 0 {
			added[key] = more
		}
	}
	return added
}

type countingTransport struct {
	counter *Counter
	next    http.RoundTripper
}

func (t *countingTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	request := requestOf(req)
	t.counter.sent(&request)
	response, err := t.next.RoundTrip(req)
	status := 0
	if err == nil {
		status = response.StatusCode
	}
	t.counter.answered(&request, status)
	return response, err
}

// WrappedRoundTripper returns the wrapped transport so that client-go can close its connections.
func (t *countingTransport) WrappedRoundTripper() http.RoundTripper { return t.next }
