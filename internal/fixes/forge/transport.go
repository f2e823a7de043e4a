// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/candor-dev/candor/internal/fault"
)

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

// transport converts error responses to an *Error, so that all providers report failures in the same way.
type transport struct {
	options Options
	// token, if set, is sent as a bearer token.
	token string
}

func (t *transport) newClient() *http.Client {
	client := *t.options.HTTP
	client.Transport = t
	return &client
}

// RoundTrip implements http.RoundTripper.
func (t *transport) RoundTrip(request *http.Request) (*http.Response, error) {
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
	if status < http.StatusBadRequest {
		return response, err
	}
	defer func() { _ = response.Body.Close() }()
	return nil, t.readError(response)
}

func (t *transport) readError(response *http.Response) *Error {
	var body struct {
		Message     any    `json:"message"` // GitLab also uses lists and objects
		Description string `json:"error_description"`
	}
	_ = json.NewDecoder(io.LimitReader(response.Body, 16<<10)).Decode(&body) // a proxy can respond with HTML
	message := body.Description
	if body.Message != nil {
		message = fmt.Sprint(body.Message)
	}
	if token := cmp.Or(t.token, t.options.Token); token != "" {
		message = strings.ReplaceAll(message, token, "REDACTED") // some versions of Gitea repeat a token that they reject
	}
	now := t.options.Clock.Now()
	e := &Error{
		Status: response.StatusCode, Message: fault.OneLine(message, 200), RetryAfter: fault.RetryAfter(response.Header.Get("Retry-After"), now),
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
