// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package llm composes LLM requests and parses the responses. It treats all responses as untrusted input.
//
// The clients do not use the providers' SDKs. Candor needs only one operation from each API, and the SDKs retry requests and read
// environment variables. The HTTP client requires TLS 1.2 or newer and does not follow redirects.
package llm

import (
	"context"
	"net/http"
	"net/url"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// MaxResponse is the maximum size of a response, in bytes.
const MaxResponse = 1 << 20

// Prompt is the text that Candor sends to a model.
type Prompt struct {
	// System contains the instructions, which are the same for all Findings.
	System string
	// User contains the evidence, marked as data.
	User string
}

// Backend is a client for an LLM service's API.
type Backend interface {
	// Render returns the HTTP request body. The same prompt and model always produce the same body.
	Render(prompt Prompt, model *candorv1alpha1.Model) ([]byte, error)
	// Call sends a request once, without retries. All returned errors are of type *Error.
	Call(ctx context.Context, body []byte) (Response, error)
}

// Options configures a Backend.
type Options struct {
	// BaseURL is the URL of the API. Defaults to the provider's public API.
	BaseURL string
	// Key returns the API key. Backends call this function for each request, because the key can change.
	Key func() string
	// HTTP is the client used to send requests. It must limit the size of responses to MaxResponse.
	HTTP *http.Client
	// Proxy returns the proxy that HTTP uses for a request, so that errors can name the proxy. It may be nil.
	Proxy func(*http.Request) (*url.URL, error)
}

// Response is a model's reply to a request.
type Response struct {
	// Text is the generated text, which Decode can parse.
	Text string
	// Model is the model name reported by the LLM service.
	Model string
	Usage Usage
}

// Usage is the number of billed tokens, as reported by the LLM service.
type Usage struct {
	// InputTokens includes tokens that the provider read from its cache.
	InputTokens int64
	// OutputTokens includes reasoning tokens.
	OutputTokens int64
}
