// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

// requestTimeout limits each request to a Git server, including its response.
const requestTimeout = time.Minute

// Error is an error response from a Git server. It contains no credentials.
type Error struct {
	Status int
	// Message is the explanation in the response, if there is one.
	Message string
	// IsRateLimit is true for status 429, and for the status 403 that GitHub uses for the same purpose.
	IsRateLimit bool
	// RetryAfter is the delay that the server requested, or zero.
	RetryAfter time.Duration
}

// Error implements error.
func (e *Error) Error() string {
	text := strings.TrimSpace(fmt.Sprintf("status %d %s", e.Status, http.StatusText(e.Status)))
	if e.Message != "" {
		text += fmt.Sprintf(" (%q)", e.Message)
	}
	return text
}

// IsNotFound reports whether the server responded with status 404. Servers also use that status to hide private repositories.
func IsNotFound(err error) bool {
	var e *Error
	return errors.As(err, &e) && e.Status == http.StatusNotFound
}

// IsUnprocessable reports whether the server responded with status 422, which means that the request is not valid in the current state.
func IsUnprocessable(err error) bool {
	var e *Error
	return errors.As(err, &e) && e.Status == http.StatusUnprocessableEntity
}

// IsTemporary reports whether a request has failed because of the network, a rate limit or a server that is down.
func IsTemporary(err error) bool {
	if e, isResponse := errors.AsType[*Error](err); isResponse {
		return e.IsRateLimit || e.Status > http.StatusInternalServerError
	}
	_, isUnreachable := errors.AsType[*url.Error](err)
	return isUnreachable
}

// transport converts error responses to an *Error, so that all providers report failures in the same way.
type transport struct {
	options Options
	api     *url.URL
	// token, if set, is sent as a bearer token.
	token string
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
	hasLeftAPI := !strings.HasPrefix(response.Request.URL.Path, t.api.Path) // after a redirect, such as to a login page
	if status < http.StatusBadRequest && !hasLeftAPI {
		return response, nil
	}
	defer func() { _ = response.Body.Close() }()
	if hasLeftAPI {
		return nil, fmt.Errorf("%w: the server redirected to %.100q", ErrUnexpectedResponse, response.Request.URL.Path)
	}
	failure := t.readError(response)
	if tokens := t.options.AppTokens; failure.Status == http.StatusUnauthorized && t.options.App != nil && tokens != nil {
		tokens.Remove(t.tokenKey())
	}
	if failure.IsRateLimit {
		t.options.Pauses.begin(t.account(), *failure, t.options.Clock.Now())
	}
	return nil, failure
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

// describeCause returns the text for an item in the "errors" list of GitHub or Gitea.
func describeCause(cause any) string {
	fields, isObject := cause.(map[string]any)
	if !isObject {
		return fmt.Sprint(cause)
	}
	text := func(name string) string {
		value, _ := fields[name].(string)
		return value
	}
	return cmp.Or(text("message"), strings.TrimSpace(text("field")+" "+text("code")))
}

func (t *transport) readError(response *http.Response) *Error {
	var body struct {
		Message     any    `json:"message"` // GitLab also uses lists and objects
		Description string `json:"error_description"`
		Errors      []any  `json:"errors"`
	}
	_ = json.NewDecoder(io.LimitReader(response.Body, 16<<10)).Decode(&body) // a proxy can respond with HTML
	message := body.Description
	if body.Message != nil {
		message = fmt.Sprint(body.Message)
	}
	for _, cause := range body.Errors {
		if text := describeCause(cause); !strings.Contains(message, text) {
			message = strings.TrimPrefix(message+": "+text, ": ")
		}
	}
	if token := cmp.Or(t.token, t.options.Token); token != "" {
		message = strings.ReplaceAll(message, token, "REDACTED") // some versions of Gitea repeat a token that they reject
	}
	now := t.options.Clock.Now()
	e := &Error{
		Status: response.StatusCode, Message: fault.OneLine(message, 300), RetryAfter: fault.RetryAfter(response.Header.Get("Retry-After"), now),
	}
	isExhausted := response.Header.Get("X-RateLimit-Remaining") == "0"
	e.IsRateLimit = e.Status == http.StatusTooManyRequests ||
		e.Status == http.StatusForbidden && (isExhausted || e.RetryAfter > 0 || strings.Contains(message, "rate limit"))
	if reset, err := strconv.ParseInt(response.Header.Get("X-RateLimit-Reset"), 10, 64); err == nil && isExhausted && e.RetryAfter == 0 {
		e.RetryAfter = min(max(time.Unix(reset, 0).Sub(now), 0), time.Hour)
	}
	return e
}

// ErrUnexpectedResponse is returned if a successful response does not have the format of the provider's API.
var ErrUnexpectedResponse = errors.New("the response does not have the expected format")

// required returns ErrUnexpectedResponse if a successful response lacks a value.
func required(value string, err error) (string, error) {
	if err == nil && value == "" {
		return "", ErrUnexpectedResponse
	}
	return value, err
}
