// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"mime"
	"net/http"
	"net/url"
	"path"
	"regexp"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

const (
	contentTypeProto = "application/proto"
	contentTypeJSON  = "application/json"

	// maxErrorBody is the maximum number of bytes to read from an error response. maxMessage is the maximum length of the error message in
	// bytes.
	maxErrorBody = 64 << 10
	maxMessage   = 200
	// defaultRetryAfter is the time to wait after a rate-limited response that has no Retry-After header. Jitter increases the delay by at
	// most 20%.
	defaultRetryAfter = 10 * time.Second
)

// call sends a protobuf request. It is used for procedures that have generated Go types.
func call[Response any, Message interface {
	*Response
	proto.Message
}](ctx context.Context, c *Client, procedure string, request proto.Message,
) (Message, error) {
	body, err := proto.Marshal(request)
	if err != nil {
		return nil, fmt.Errorf("encoding the request: %w", err)
	}
	responseBody, err := c.send(ctx, procedure, contentTypeProto, body)
	if err != nil {
		return nil, err
	}
	response := Message(new(Response))
	if err := proto.Unmarshal(responseBody, response); err != nil {
		return nil, invalidResponseError(procedure, err)
	}
	return response, nil
}

// callJSON sends a JSON request. It is used for procedures that have no generated Go types.
func callJSON(ctx context.Context, c *Client, procedure string, request, response any) error {
	body, err := json.Marshal(request)
	if err != nil {
		return fmt.Errorf("encoding the request: %w", err)
	}
	responseBody, err := c.send(ctx, procedure, contentTypeJSON, body)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(responseBody, response); err != nil {
		return invalidResponseError(procedure, err)
	}
	return nil
}

func invalidResponseError(procedure string, err error) error {
	return (&Error{Procedure: path.Base(procedure), Status: http.StatusOK, Message: fault.OneLine(err.Error(), maxMessage), cause: err}).toFault()
}

// exchange sends a unary Connect request and returns the response body.
func (c *Client) exchange(ctx context.Context, credentials Credentials, procedure, contentType string, body []byte) ([]byte, *Error) {
	timeout := callTimeout
	if isList(procedure) {
		timeout = listTimeout
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, credentials.BaseURL+procedure, bytes.NewReader(body))
	if err != nil {
		return nil, notSentError(procedure, "cannot create the request", err)
	}
	request.Header.Set("Content-Type", contentType)
	request.Header.Set("Connect-Protocol-Version", "1")
	request.SetBasicAuth(credentials.Username, credentials.Password)
	response, err := c.options.HTTP.Do(request)
	if err != nil {
		return nil, credentials.noResponseError(ctx, procedure, 0, err)
	}
	defer func() { _ = response.Body.Close() }()
	mediaType, _, _ := mime.ParseMediaType(response.Header.Get("Content-Type"))
	switch {
	case response.StatusCode != http.StatusOK:
		return nil, c.parseErrorResponse(credentials, procedure, mediaType, response)
	case mediaType != contentType:
		return nil, &Error{Procedure: path.Base(procedure), Status: response.StatusCode, class: unsupported, Message: "the response has an unexpected content type"}
	case response.ContentLength > MaxResponse:
		return nil, credentials.noResponseError(ctx, procedure, response.StatusCode, egress.ErrBodyTooLarge)
	}
	responseBody, err := io.ReadAll(response.Body)
	if err != nil {
		return nil, credentials.noResponseError(ctx, procedure, response.StatusCode, err)
	}
	return responseBody, nil
}

// parseErrorResponse converts an error response to an Error. The response may come from the API or from a gateway in front of it.
func (c *Client) parseErrorResponse(credentials Credentials, procedure, mediaType string, response *http.Response) *Error {
	e := &Error{Procedure: path.Base(procedure), Status: response.StatusCode, class: classifyStatus(response.StatusCode)}
	body, _ := io.ReadAll(io.LimitReader(response.Body, maxErrorBody))
	var apiError struct{ Code, Message string }
	switch {
	case mediaType == contentTypeJSON && json.Unmarshal(body, &apiError) == nil && apiError.Code != "":
		e.Code, e.Message, e.class = apiError.Code, apiError.Message, classifyCode(apiError.Code, apiError.Message)
	case strings.Contains(mediaType, "html"):
		e.Message = "the response is an HTML page"
	default:
		e.Message = string(body)
	}
	if e.class == unauthenticated && strings.Contains(e.Message, missingScopePattern) {
		e.class, e.scope, e.Message = forbidden, requiredScope(procedure), missingScopePattern
	}
	e.Message = credentials.sanitize(e.Message)
	wait := fault.RetryAfter(response.Header.Get("Retry-After"), c.options.Clock.Now())
	if wait > 0 && response.StatusCode == http.StatusServiceUnavailable {
		e.class = rateLimited
	}
	if e.class == rateLimited {
		canCreate := e.Procedure == "CreatePipeline" || e.Procedure == "UpsertPipeline"
		e.mightBeQuota = canCreate && e.Code == "resource_exhausted" && wait <= 0
		if e.RetryAfter = wait; wait <= 0 {
			e.RetryAfter = defaultRetryAfter + rand.N(defaultRetryAfter/5)
		}
	}
	return e
}

// connectionDetails matches the variable parts of a connection error, such as the local port. Stripping them keeps condition messages
// stable across attempts.
var connectionDetails = regexp.MustCompile(`\S+:\d+->|stream ID \d+; `)

// noResponseError returns the error for a request that did not receive a complete response.
func (c Credentials) noResponseError(ctx context.Context, procedure string, status int, err error) *Error {
	if withURL := (*url.Error)(nil); errors.As(err, &withURL) {
		err = withURL.Err
	}
	e := &Error{Procedure: path.Base(procedure), Status: status, cause: err}
	switch {
	case errors.Is(err, egress.ErrRedirect):
		e.class, e.Message = unsupported, err.Error()
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		e.Message, e.cause = "the request timed out", ctx.Err()
	case ctx.Err() != nil:
		e.Message, e.cause = "the request was canceled", ctx.Err()
	case errors.Is(err, io.ErrUnexpectedEOF) && status != 0:
		e.Message = "the response was incomplete"
	default:
		e.Message = connectionDetails.ReplaceAllString(err.Error(), "")
	}
	e.Message = c.sanitize(e.Message)
	if egress.IsUntrusted(err) {
		e.Message += ". " + egress.TrustRemedy
	}
	return e
}

// minRedactedLength is the length of the shortest password that is redacted. Shorter passwords are not redacted because they could match
// ordinary words in a message.
const minRedactedLength = 8

// sanitize redacts the password from text, collapses the text to one line, and truncates it to maxMessage bytes.
func (c Credentials) sanitize(text string) string {
	if len(c.Password) >= minRedactedLength {
		basic := base64.StdEncoding.EncodeToString([]byte(c.Username + ":" + c.Password))
		text = strings.NewReplacer(c.Password, "[password]", basic, "[password]").Replace(text)
	}
	return fault.OneLine(text, maxMessage)
}
