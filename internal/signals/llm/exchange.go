// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strings"
	"sync/atomic"
	"unicode"

	"github.com/candor-dev/candor/internal/egress"
)

const (
	// maxErrorBody is the maximum number of bytes that are read from an error response.
	maxErrorBody = 16 << 10
	// maxQuoted is the maximum length of LLM provider text quoted in an error, in bytes.
	maxQuoted = 200
	// maxName is the maximum length of the model name in a response, in bytes.
	maxName = 128
	// maxTokens caps reported token counts so that sums cannot overflow.
	maxTokens = 1 << 31
	// minSecret is the minimum length at which an API key is redacted from errors. Shorter keys are placeholders such as "none".
	minSecret = 8
)

// Exchange sends one request to an LLM provider.
type Exchange struct {
	client *http.Client
	base   *url.URL
	key    string
}

// NewExchange returns an Exchange with the current API key, or an *Error if the key or the base URL is invalid.
func NewExchange(options Options) (*Exchange, error) {
	base, err := url.Parse(options.BaseURL)
	if err != nil || base.Host == "" || base.Scheme != "http" && base.Scheme != "https" {
		return nil, &Error{Class: Unreachable, Err: errors.New("model.baseURL must start with http:// or https://")}
	}
	key := strings.TrimSpace(options.Key())
	if strings.ContainsFunc(key, func(r rune) bool { return r > unicode.MaxASCII || !unicode.IsPrint(r) }) {
		return nil, &Error{Class: AuthFailed, Err: errors.New("the API key contains invalid characters; it must be a single line of ASCII text")}
	}
	return &Exchange{client: options.HTTP, base: base, key: key}, nil
}

// Key returns the API key, or an empty string if no key is configured.
func (x *Exchange) Key() string { return x.key }

// Post sends the request once and decodes the response into result. All errors are of type *Error.
func (x *Exchange) Post(ctx context.Context, path string, header http.Header, body []byte, result any) error {
	var sent atomic.Bool
	// The transport retries a request on a new connection only if the server did not process it.
	trace := &httptrace.ClientTrace{GetConn: func(string) { sent.Store(false) }, WroteHeaders: func() { sent.Store(true) }}
	request, err := http.NewRequestWithContext(httptrace.WithClientTrace(ctx, trace), http.MethodPost, x.base.JoinPath(path).String(), bytes.NewReader(body))
	if err != nil {
		return &Error{Class: Unreachable, Err: x.wrap("model.baseURL is invalid", err)}
	}
	request.Header = header
	request.Header.Set("Content-Type", "application/json")
	response, err := x.client.Do(request)
	switch {
	case errors.Is(err, egress.ErrRedirect):
		return &Error{Class: Unreachable, Err: x.wrap("the server redirects, so model.baseURL is not the URL of the API", err)}
	case err != nil && !sent.Load():
		return &Error{Class: Unreachable, Err: x.wrap("the connection failed; check model.baseURL and the network", err)}
	case err != nil:
		return x.interrupted(ctx, err)
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode >= http.StatusBadRequest {
		content, _ := io.ReadAll(io.LimitReader(response.Body, maxErrorBody))
		return x.errorResponse(response, content)
	}
	content, err := io.ReadAll(response.Body)
	if errors.Is(err, egress.ErrBodyTooLarge) {
		return &Error{Class: TooLarge, Billed: true, Err: errors.New("the response is larger than 1 MiB; check model.provider and model.baseURL")}
	}
	if err != nil {
		return x.interrupted(ctx, err)
	}
	// A field with an unexpected type is ignored, because the response was billed and the other fields may be sufficient.
	if err := json.Unmarshal(content, result); err != nil && !errors.As(err, new(*json.UnmarshalTypeError)) {
		return &Error{Class: InvalidOutput, Billed: true, Err: x.wrap("the response has the wrong format; check model.provider and model.baseURL", err)}
	}
	return nil
}

// interrupted returns the error for a request whose response is missing or incomplete. A canceled request is reported as a timeout, because
// it may have been billed.
func (x *Exchange) interrupted(ctx context.Context, err error) *Error {
	if ctx.Err() != nil || isTimeoutError(err) {
		return &Error{Class: Timeout, Billed: true, Err: x.wrap("the response did not arrive in time; check the LLM provider, or increase model.timeoutSeconds", err)}
	}
	return &Error{Class: Unavailable, Billed: true, Err: x.wrap("the connection was closed before the response was complete", err)}
}

// UnusableResponse returns the error for a response that was billed but contains no usable text.
func UnusableResponse(class Class, usage Usage, message string) *Error {
	return &Error{Class: class, Billed: true, Usage: usage.limited(), Err: errors.New(message)}
}

// Response returns the result of a successful request, with a sanitized model name and valid token counts.
func (x *Exchange) Response(text, model string, usage Usage) Response {
	return Response{Text: text, Model: x.quote(model, maxName), Usage: usage.limited()}
}

// Tokens parses a token count from a response, which some servers return as a decimal number or a string.
func Tokens(number json.Number) int64 {
	tokens, _ := number.Float64()
	return int64(min(max(tokens, 0), maxTokens))
}

func (u Usage) limited() Usage {
	return Usage{InputTokens: min(max(u.InputTokens, 0), maxTokens), OutputTokens: min(max(u.OutputTokens, 0), maxTokens)}
}

// quote returns text from the LLM provider as one line, with the API key redacted.
func (x *Exchange) quote(text string, limit int) string {
	text = printable(text, 2*maxErrorBody)
	if len(x.key) >= minSecret {
		text = strings.ReplaceAll(text, x.key, "[key]")
	}
	return printable(text, limit)
}

// wrap returns an error with a message and its cause, without the URL that a *url.Error starts with.
func (x *Exchange) wrap(message string, cause error) error {
	if withURL := (*url.Error)(nil); errors.As(cause, &withURL) {
		cause = withURL.Err
	}
	return &quotedError{text: fmt.Sprintf("%s: %s", message, x.quote(cause.Error(), maxQuoted)), cause: cause}
}

// quotedError is an error whose text does not contain the API key.
type quotedError struct {
	text  string
	cause error
}

func (e *quotedError) Error() string { return e.text }
func (e *quotedError) Unwrap() error { return e.cause }

func isTimeoutError(err error) bool {
	timeout := interface{ Timeout() bool }(nil)
	return errors.As(err, &timeout) && timeout.Timeout()
}
