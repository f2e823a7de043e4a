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

// Counter counts requests to the API server. To attach a Counter to a client, call config.Wrap(counter.Wrap). Each retry counts as a
// separate request.
type Counter struct {
	mu       sync.Mutex
	requests []*Request
	active   int
}

// NewCounter returns an empty Counter. Several clients can share it.
func NewCounter() *Counter { return &Counter{} }

// Wrap returns a transport that counts requests. Pass Wrap to rest.Config.Wrap.
func (c *Counter) Wrap(next http.RoundTripper) http.RoundTripper {
	return &countingTransport{counter: c, next: next}
}

// Writes counts the write requests by verb and resource, for example "update findings/status". The counts include failed requests and
// writes to Leases and Events. Use Counts.Without to exclude resources.
func (c *Counter) Writes() Counts { return c.count(func(r Request) bool { return !r.Reads() }) }

// Reads counts the read requests by verb and resource, for example "get secrets" or "get /apis".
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

// Active returns the number of requests awaiting a response. Established watches are not counted.
func (c *Counter) Active() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.active
}

// Reset clears the recorded requests.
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

func (c *Counter) recordRequest(r *Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.requests = append(c.requests, r)
	c.active++
}

// recordStatus marks r as complete and records its HTTP status, which is 0 if the client received no response.
func (c *Counter) recordStatus(r *Request, status int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	r.Status = status
	c.active--
}

// Counts maps each Request.Key to the number of matching requests. Zero counts are omitted.
type Counts map[string]int

// Total returns the sum of all counts.
func (c Counts) Total() int {
	total := 0
	for _, n := range c {
		total += n
	}
	return total
}

// Without returns a copy of c that excludes the given resources and their subresources.
func (c Counts) Without(resources ...string) Counts {
	rest := maps.Clone(c)
	maps.DeleteFunc(rest, func(key string, _ int) bool {
		_, resource, _ := strings.Cut(key, " ")
		resource, _, _ = strings.Cut(resource, "/")
		return slices.Contains(resources, resource)
	})
	return rest
}

// Since returns the increase in each count relative to an earlier snapshot.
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
	request := parseRequest(req)
	t.counter.recordRequest(&request)
	response, err := t.next.RoundTrip(req)
	status := 0
	if err == nil {
		status = response.StatusCode
	}
	t.counter.recordStatus(&request, status)
	return response, err
}

// WrappedRoundTripper returns the wrapped transport so that client-go can close its connections.
func (t *countingTransport) WrappedRoundTripper() http.RoundTripper { return t.next }
