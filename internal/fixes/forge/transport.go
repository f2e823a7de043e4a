// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// requestTimeout limits each request to a Git server, including its response.
const requestTimeout = time.Minute

// transport converts error responses to an *Error, so that all providers report failures in the same way.
type transport struct {
	options Options
	server  *Server
	api     *url.URL
	// token, if set, is sent as a bearer token.
	token string
}

func newTransport(o Options) (*transport, error) {
	api, err := APIURL(o.Provider, o.Host)
	if err != nil {
		return nil, err
	}
	t := &transport{options: o, server: ServerOf(o.Provider), api: api}
	if o.App == nil {
		t.token = o.Token
	} else if !t.server.acceptsApp {
		return nil, fmt.Errorf("provider %s needs a token instead of a GitHub App", o.Provider)
	}
	return t, nil
}

func (t *transport) newClient() *http.Client {
	client := *t.options.HTTP
	client.Transport = t
	client.Timeout = requestTimeout
	return &client
}

// RoundTrip implements http.RoundTripper.
func (t *transport) RoundTrip(request *http.Request) (*http.Response, error) {
	if paused := t.options.Pauses.find(t.account(), t.options.Clock.Now()); paused != nil {
		if request.Body != nil {
			_ = request.Body.Close()
		}
		return nil, paused
	}
	request = request.Clone(request.Context())
	request.Header.Set("User-Agent", "candor")
	if t.token != "" {
		request.Header.Set("Authorization", "Bearer "+t.token)
	}
	response, err := t.options.HTTP.Transport.RoundTrip(request)
	status := 0
	if err == nil {
		status = response.StatusCode
	}
	if t.options.Observe != nil {
		t.options.Observe(request.Method, status)
	}
	if err != nil {
		return nil, err
	}
	isRedirected := response.Request.URL.Path != request.URL.Path
	hasLeftAPI := isRedirected && !strings.HasPrefix(response.Request.URL.Path, t.api.Path) // such as for a login page
	if status < http.StatusBadRequest && !hasLeftAPI {
		return response, nil
	}
	defer func() { _ = response.Body.Close() }()
	if hasLeftAPI {
		return nil, fmt.Errorf("%w: the server redirected to %.100q", ErrUnexpectedResponse, response.Request.URL.Path)
	}
	refusal := t.readError(request, response)
	if tokens := t.options.AppTokens; refusal.Status == http.StatusUnauthorized && t.options.App != nil && tokens != nil {
		tokens.Remove(t.tokenKey())
	}
	if refusal.IsRateLimit {
		t.options.Pauses.begin(t.account(), *refusal, t.options.Clock.Now())
	}
	return nil, refusal
}

// account identifies the credentials to which a rate limit applies. An App has a limit for each owner. The App's ID is not enough, because
// any team can enter it.
func (t *transport) account() account {
	if app := t.options.App; app != nil {
		return sha256.Sum256(fmt.Appendln(nil, t.api.Host, strings.ToLower(t.options.Owner), app.key.N.Bytes()))
	}
	return sha256.Sum256(fmt.Appendln(nil, t.api.Host, t.options.Token))
}

// tokenKey identifies an App's token for the repository. Only a holder of the private key can compute it.
func (t *transport) tokenKey() account {
	o := t.options
	return sha256.Sum256(fmt.Appendln(nil, t.api, o.Owner, o.Name, o.App.id, o.App.key.D.Bytes()))
}

// get sends a read whose response must be a JSON object, and returns the response's header.
func (t *transport) get(ctx context.Context, resource string) (http.Header, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, t.api.String()+resource, nil)
	if err != nil {
		return nil, err
	}
	response, err := t.newClient().Do(request)
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }()
	if err := json.NewDecoder(response.Body).Decode(&struct{}{}); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnexpectedResponse, err)
	}
	return response.Header, nil
}

func (t *transport) readError(request *http.Request, response *http.Response) *Error {
	message := readMessage(response.Body)
	if token := cmp.Or(t.token, t.options.Token); token != "" {
		message = strings.ReplaceAll(message, token, "REDACTED") // some versions of Gitea repeat a token that they reject
	}
	now := t.options.Clock.Now()
	e := &Error{
		Status: response.StatusCode, Message: fault.OneLine(message, 300), IsWrite: request.Method != http.MethodGet,
		RetryAfter: fault.RetryAfter(response.Header.Get("Retry-After"), now),
	}
	isExhausted := response.Header.Get("X-RateLimit-Remaining") == "0"
	e.IsRateLimit = e.Status == http.StatusTooManyRequests ||
		e.Status == http.StatusForbidden && (isExhausted || e.RetryAfter > 0 || strings.Contains(message, "rate limit"))
	if reset, err := strconv.ParseInt(response.Header.Get("X-RateLimit-Reset"), 10, 64); err == nil && isExhausted && e.RetryAfter == 0 {
		e.RetryAfter = min(max(time.Unix(reset, 0).Sub(now), 0), time.Hour)
	}
	if !e.IsRateLimit {
		e.Remedy = t.server.advise(failure{Error: e, options: t.options, path: request.URL.Path})
	}
	return e
}
