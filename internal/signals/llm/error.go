// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm

import "time"

// Class is the cause of a failed request. It is used as a condition reason and as a metric label value.
type Class string

const (
	// RateLimited means that the LLM provider is throttling requests.
	RateLimited Class = "RateLimited"
	// QuotaExhausted means that the account has no credit or quota left.
	QuotaExhausted Class = "QuotaExhausted"
	// AuthFailed means that the API key is missing or invalid, or does not grant access to the model.
	AuthFailed Class = "AuthFailed"
	// ConfigInvalid means that the LLM provider rejected the request as invalid.
	ConfigInvalid Class = "ConfigInvalid"
	// ModelNotFound means that the LLM provider does not offer the model, or the API path is wrong.
	ModelNotFound Class = "ModelNotFound"
	// Refused means that the model declined to respond, or a content filter blocked the response.
	Refused Class = "Refused"
	// Truncated means that the response reached the maximum number of output tokens.
	Truncated Class = "Truncated"
	// InvalidOutput means that the response was not in the requested format.
	InvalidOutput Class = "InvalidOutput"
	// TooLarge means that the response exceeded 1 MiB.
	TooLarge Class = "TooLarge"
	// Unavailable means that the LLM provider, or a gateway in front of it, is overloaded or has failed.
	Unavailable Class = "Unavailable"
	// Timeout means that the request timed out.
	Timeout Class = "Timeout"
	// Unreachable means that the request did not reach the API: the connection failed, the address was blocked, or the server returned a
	// redirect.
	Unreachable Class = "Unreachable"
)

// Error describes why a request to an LLM provider failed.
type Error struct {
	Class Class
	// RetryAfter is the delay that the LLM provider requested, capped at one hour. It is zero if no delay was requested.
	RetryAfter time.Duration
	// Billed is true if the request was or may have been billed.
	Billed bool
	// Usage is the token usage of an unusable response. It is zero if the LLM provider did not report usage.
	Usage Usage
	// Err describes the error in one line. It contains no secrets and includes at most 200 bytes of the LLM provider's response.
	Err error
}

// Error returns the class and the description, such as "Refused: the model declined to respond; try another model".
func (e *Error) Error() string { return string(e.Class) + ": " + e.Err.Error() }

// Unwrap returns the underlying error for errors.Is and errors.As.
func (e *Error) Unwrap() error { return e.Err }

// AffectsAllRequests reports whether other requests to the same LLM provider are likely to fail as well.
func (e *Error) AffectsAllRequests() bool {
	switch e.Class {
	case RateLimited, QuotaExhausted, AuthFailed, ModelNotFound, Unavailable, Timeout, Unreachable:
		return true
	default:
		return false
	}
}
