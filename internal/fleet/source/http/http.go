// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package http reads records from HTTP servers that return JSON.
//
// Credentials are sent only over HTTPS, and only to the original host.
package http

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"time"

	"k8s.io/utils/clock"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/fleet/source"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	// timeout is the maximum duration of a fetch, including all pages.
	timeout = 30 * time.Second
	// maxResponse is the maximum decompressed size of all pages together, in bytes.
	maxResponse = 10 << 20
	// maxRedirects is the maximum number of redirects to follow per request.
	maxRedirects = 3
	// maxErrorResponse is the maximum number of bytes to read from an error response. maxErrorMessage is the maximum number of bytes from
	// that response to include in an error message.
	maxErrorMessage, maxErrorResponse = 200, 64 << 10
)

// Options contains the dependencies of a Source. Guard and Clock are required.
type Options struct {
	// Guard checks the server's address.
	Guard *netguard.Guard
	// Proxy returns the proxy for a request. If Proxy is nil, no proxy is used. For proxied requests, Guard can check only the URL, because
	// the proxy resolves the host name.
	Proxy func(*http.Request) (*url.URL, error)
	// ProxyGuard checks the proxy's address. Defaults to Guard.
	ProxyGuard *netguard.Guard
	// CAFiles are trusted in addition to the certificates in the spec.
	CAFiles []*egress.CAFile
	Clock   clock.PassiveClock
}

// Source reads records from an HTTP server.
type Source struct {
	client  *http.Client
	clock   clock.PassiveClock
	timeout time.Duration
	method  string
	address *url.URL
	path    []string
	// nextPagePath is the path to the URL of the next page, or empty.
	nextPagePath string
	// isSinglePage is true if the first response is complete, even if it announces more records.
	isSinglePage bool
	credentials  credentials
}

var _ source.Source = &Source{}

// New creates a Source from spec without sending any requests. The `secret` argument is the data from the credentials Secret, or nil if
// there is none. Errors are *fault.Fault values.
func New(options Options, spec *fleetmanagementv1alpha1.HTTPSource, secret map[string][]byte) (*Source, error) {
	credentials, err := readCredentials(secret)
	if err != nil {
		return nil, err
	}
	address, err := ParseURL(spec.URL, secret != nil)
	if err == nil {
		err = options.Guard.CheckURL(address)
	}
	if err != nil {
		return nil, source.Invalid("source.http.url: %w", err)
	}
	path, err := ParseRecordsPath(spec.RecordsPath)
	if err != nil {
		return nil, source.Invalid("source.http.recordsPath %w", err)
	}
	method := string(spec.Method)
	if method == "" {
		method = http.MethodGet
	}
	client, err := egress.NewClient(egress.Options{
		Guard: options.Guard, Proxy: options.Proxy, ProxyGuard: options.ProxyGuard,
		CABundle: []byte(spec.CACertificates), CAFiles: options.CAFiles, MaxBody: maxResponse, MaxRedirects: maxRedirects,
	})
	if err != nil {
		return nil, source.Invalid("source.http.caCertificates: %w", err)
	}
	return &Source{
		client: client, clock: options.Clock, timeout: timeout, method: method, address: address, path: path,
		nextPagePath: spec.NextPagePath, isSinglePage: spec.Pagination == fleetmanagementv1alpha1.PaginationNone, credentials: credentials,
	}, nil
}

// Target returns the source's rate-limiting key, which consists of the server's scheme, host and port.
func (s *Source) Target() string { return formatTarget(s.address) }

// Close closes idle connections.
func (s *Source) Close() error {
	s.client.CloseIdleConnections()
	return nil
}

// Fetch implements source.Source. It reads all pages, and fails if the response shows that records are missing.
func (s *Source) Fetch(ctx context.Context, known string, visit func(source.Record)) (source.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, s.timeout)
	defer cancel()
	var progress progress
	for address := s.address; ; known = "" {
		response, err := s.send(ctx, address, known)
		if err != nil {
			return source.Result{}, progress.addPageNumber(err)
		}
		if response.StatusCode == http.StatusNotModified {
			_ = response.Body.Close()
			return source.Result{Version: known, Unchanged: true}, nil
		}
		page, err := decode(response.Body, s.path, s.nextPagePath, visit)
		_ = response.Body.Close()
		if err == nil {
			address, err = s.findNextPage(&progress, response, page)
		}
		if err != nil {
			return source.Result{}, progress.addPageNumber(source.Failed("%w", err))
		}
		if address != nil {
			progress.pages++
			continue
		}
		result := source.Result{Skipped: progress.skipped, Hidden: max(progress.total-progress.items, 0)}
		// The version of one page does not cover the other pages, or headers that might announce another page later.
		if s.isSinglePage || progress.pages == 0 && response.Header.Get("Link") == "" && readTotal(response.Header) == 0 {
			result.Version = s.responseVersion(response)
		}
		return result, nil
	}
}

// send requests one page. If it returns no error, the caller must close the response's body.
func (s *Source) send(ctx context.Context, address *url.URL, known string) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, s.method, address.String(), http.NoBody)
	if err != nil {
		return nil, source.Invalid("source.http is invalid: check url and method")
	}
	request.Header.Set("Accept", "application/json")
	request.Header.Set("User-Agent", "candor")
	if s.credentials.authorization != "" {
		request.Header.Set("Authorization", s.credentials.authorization)
	}
	s.setKnownVersion(request, known)
	response, err := s.client.Do(request)
	if egress.IsUntrusted(err) {
		return nil, source.Failed("the request failed: %w. Add the CA to source.http.caCertificates, or let Candor trust it everywhere. %s",
			source.DescribeConnectionError(err), egress.TrustRemedy)
	}
	if err != nil {
		return nil, source.Failed("the request failed: %w", source.DescribeConnectionError(err))
	}
	if response.StatusCode >= http.StatusBadRequest || response.StatusCode == http.StatusAccepted || response.StatusCode == http.StatusPartialContent {
		defer func() { _ = response.Body.Close() }()
		return nil, s.describeErrorResponse(address, response)
	}
	return response, nil
}

// describeErrorResponse converts an error response to a fault. The message includes the HTTP status and a redacted excerpt of the body.
func (s *Source) describeErrorResponse(address *url.URL, response *http.Response) error {
	body, _ := io.ReadAll(io.LimitReader(response.Body, maxErrorResponse))
	message := strings.TrimSpace(fmt.Sprintf("the server responded with %d %s", response.StatusCode, http.StatusText(response.StatusCode)))
	if text := fault.OneLine(s.redact(address, string(body)), maxErrorMessage); text != "" {
		message += ": " + text
	}
	f := source.Failed("%w", errors.New(message))
	if response.StatusCode == http.StatusTooManyRequests || response.StatusCode == http.StatusServiceUnavailable {
		if wait := fault.RetryAfter(response.Header.Get("Retry-After"), s.clock.Now()); wait > 0 {
			f.Kind, f.After = fault.Wait, wait
		}
	}
	return f
}

// redact masks the source's credentials and the query parameters of address in text, because some servers echo the request in their
// error messages.
func (s *Source) redact(address *url.URL, text string) string {
	var pairs []string
	hide := func(secret string) {
		if secret != "" {
			pairs = append(pairs, secret, "[secret]")
		}
	}
	for _, secret := range s.credentials.secrets {
		hide(secret)
	}
	hide(address.RawQuery)
	for _, values := range address.Query() {
		for _, value := range values {
			if len(value) >= 4 { // shorter values are often ordinary words
				hide(value)
				hide(url.QueryEscape(value))
			}
		}
	}
	return strings.NewReplacer(pairs...).Replace(text)
}
