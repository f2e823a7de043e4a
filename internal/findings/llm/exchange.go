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
	// maxErrorBody is the maximum number of bytes to read from an error response.
	maxErrorBody = 16 << 10
	// maxQuoted limits how many bytes of the LLM service's response are included in an error.
	maxQuoted = 200
	// maxName is the maximum length of the model name in a response, in bytes.
	maxName = 128
	// maxTokens caps reported token counts so that sums cannot overflow.
	maxTokens = 1 << 31
	// minRedactedKeyLength is the length of the shortest API key that is redacted from errors. Shorter keys are assumed to be placeholders
	// such as "none".
	minRedactedKeyLength = 8
)

// Exchange sends one request to an LLM service.
type Exchange struct {
	client *http.Client
	base   *url.URL
	key    string
	proxy  func(*http.Request) (*url.URL, error)
}

// NewExchange returns an Exchange that uses the current API key. If the key or the base URL is invalid, it returns an *Error.
func NewExchange(options Options) (*Exchange, error) {
	base, err := url.Parse(options.BaseURL)
	if err != nil || base.Host == "" || base.Scheme != "http" && base.Scheme != "https" {
		return nil, &Error{Reason: Unreachable, Err: errors.New("model.baseURL must start with http:// or https://")}
	}
	key := strings.TrimSpace(options.Key())
	if strings.ContainsFunc(key, func(r rune) bool { return r > unicode.MaxASCII || !unicode.IsPrint(r) }) {
		return nil, &Error{Reason: AuthFailed, Err: errors.New("the API key contains invalid characters; it must be a single line of ASCII text")}
	}
	return &Exchange{client: options.HTTP, base: base, key: key, proxy: options.Proxy}, nil
}

// Key returns the API key, or an empty string if no key is configured.
func (x *Exchange) Key() string { return x.key }

// Post sends the request once and decodes the response into result. All returned errors are of type *Error.
func (x *Exchange) Post(ctx context.Context, path string, header http.Header, body []byte, result any) error {
	var sent atomic.Bool
	// The transport retries a request on a new connection only if the server did not process the request.
	trace := &httptrace.ClientTrace{GetConn: func(string) { sent.Store(false) }, WroteHeaders: func() { sent.Store(true) }}
	request, err := http.NewRequestWithContext(httptrace.WithClientTrace(ctx, trace), http.MethodPost, x.base.JoinPath(path).String(), bytes.NewReader(body))
	if err != nil {
		return &Error{Reason: Unreachable, Err: x.wrap("model.baseURL is invalid", err, "")}
	}
	request.Header = header
	request.Header.Set("Content-Type", "application/json")
	response, err := x.client.Do(request)
	switch {
	case errors.Is(err, egress.ErrRedirect):
		return &Error{Reason: Unreachable, Err: x.wrap("the request was redirected", err, "set model.baseURL to the URL of the API")}
	case egress.IsUntrusted(err):
		return &Error{Reason: Unreachable, Err: fmt.Errorf("%w. %s", x.wrap("the connection failed", err, ""), strings.TrimSuffix(egress.TrustRemedy, "."))}
	case err != nil && !sent.Load():
		remedy := "check model.baseURL and network connectivity" + x.describeProxy()
		return &Error{Reason: Unreachable, Err: x.wrap("the connection failed", err, remedy)}
	case err != nil:
		return x.interruptionError(ctx, err)
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode >= http.StatusBadRequest {
		content, _ := io.ReadAll(io.LimitReader(response.Body, maxErrorBody))
		return x.errorResponse(response, content)
	}
	content, err := io.ReadAll(response.Body)
	if errors.Is(err, egress.ErrBodyTooLarge) {
		return &Error{Reason: TooLarge, Billed: true, Err: errors.New("the response is larger than 1 MiB; check model.provider and model.baseURL")}
	}
	if err != nil {
		return x.interruptionError(ctx, err)
	}
	// Ignore fields of an unexpected type. The request has already been billed, and the remaining fields may be sufficient.
	if err := json.Unmarshal(content, result); err != nil && !errors.As(err, new(*json.UnmarshalTypeError)) {
		return &Error{Reason: InvalidOutput, Billed: true, Err: x.wrap("the response could not be parsed", err, "check model.provider and model.baseURL")}
	}
	return nil
}

// interruptionError returns the error for a request whose response is missing or incomplete. A canceled request is reported as a timeout,
// because it may have been billed.
func (x *Exchange) interruptionError(ctx context.Context, err error) *Error {
	if ctx.Err() != nil || isTimeoutError(err) {
		return &Error{Reason: Timeout, Billed: true, Err: x.wrap("timed out waiting for the response", err, "check the LLM service, or increase model.timeoutSeconds")}
	}
	return &Error{Reason: Unavailable, Billed: true, Err: x.wrap("the connection was closed before the response was complete", err, "")}
}

// describeProxy returns a suffix for errors that a proxy may have caused. The suffix is empty if no proxy is used.
func (x *Exchange) describeProxy() string {
	if x.proxy == nil {
		return ""
	}
	address, err := x.proxy(&http.Request{URL: x.base})
	if address == nil || err != nil {
		return ""
	}
	return fmt.Sprintf("; the request used the proxy %s, so check the proxy or add %s to NO_PROXY", address.Host, x.base.Hostname())
}

// Quote prepares text from the LLM service for use in an error message.
func (x *Exchange) Quote(text string) string { return x.redact(text, maxQuoted) }

// UnusableResponse returns the error for a response that was billed but contains no usable text.
func UnusableResponse(reason ErrorReason, usage Usage, message string) *Error {
	return &Error{Reason: reason, Billed: true, Usage: usage.clamp(), Err: errors.New(message)}
}

// Response builds the result of a successful request. It sanitizes the model name and clamps the token counts.
func (x *Exchange) Response(text, model string, usage Usage) Response {
	return Response{Text: text, Model: x.redact(model, maxName), Usage: usage.clamp()}
}

// Tokens parses a token count. Some servers encode the count as a floating-point number or a string.
func Tokens(number json.Number) int64 {
	tokens, _ := number.Float64()
	return int64(min(max(tokens, 0), maxTokens))
}

func (u Usage) clamp() Usage {
	return Usage{InputTokens: min(max(u.InputTokens, 0), maxTokens), OutputTokens: min(max(u.OutputTokens, 0), maxTokens)}
}

// redact removes the API key from text that the LLM service returned. The result is a single line of at most limit bytes.
func (x *Exchange) redact(text string, limit int) string {
	text = sanitizeText(text, 2*maxErrorBody)
	if len(x.key) >= minRedactedKeyLength {
		text = strings.ReplaceAll(text, x.key, "[key]")
	}
	return sanitizeText(text, limit)
}

// wrap returns an error of the form "problem: cause; remedy". The remedy is optional. If cause is a *url.Error, the URL is stripped.
func (x *Exchange) wrap(problem string, cause error, remedy string) error {
	if withURL := (*url.Error)(nil); errors.As(cause, &withURL) {
		cause = withURL.Err
	}
	text := fmt.Sprintf("%s: %s", problem, x.Quote(cause.Error()))
	if remedy != "" {
		text += "; " + remedy
	}
	return &redactedError{text: text, cause: cause}
}

// redactedError is an error with the API key redacted from its message.
type redactedError struct {
	text  string
	cause error
}

func (e *redactedError) Error() string { return e.text }
func (e *redactedError) Unwrap() error { return e.cause }

func isTimeoutError(err error) bool {
	timeout := interface{ Timeout() bool }(nil)
	return errors.As(err, &timeout) && timeout.Timeout()
}
