// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm

import "time"

// ErrorReason is the cause of a failed request. It is used as a condition reason and as a metric label value.
type ErrorReason string

const (
	// RateLimited means that the LLM service is throttling requests.
	RateLimited ErrorReason = "RateLimited"
	// QuotaExhausted means that the account has no credit or quota left.
	QuotaExhausted ErrorReason = "QuotaExhausted"
	// AuthFailed means that the API key is missing or invalid, or does not grant access to the model.
	AuthFailed ErrorReason = "AuthFailed"
	// ConfigInvalid means that the LLM service rejected the request as invalid.
	ConfigInvalid ErrorReason = "ConfigInvalid"
	// ModelNotFound means that the LLM service does not offer the model or that the API path is wrong.
	ModelNotFound ErrorReason = "ModelNotFound"
	// Refused means that the model declined to respond or that a content filter blocked the response.
	Refused ErrorReason = "Refused"
	// Truncated means that the response reached the maximum number of output tokens.
	Truncated ErrorReason = "Truncated"
	// InvalidOutput means that the response was not in the requested format.
	InvalidOutput ErrorReason = "InvalidOutput"
	// TooLarge means that the response exceeded 1 MiB.
	TooLarge ErrorReason = "TooLarge"
	// Unavailable means that the LLM service, or a gateway in front of it, is overloaded or has failed.
	Unavailable ErrorReason = "Unavailable"
	// Timeout means that the request timed out.
	Timeout ErrorReason = "Timeout"
	// Unreachable means that the request did not reach the API: the connection failed, the address was blocked, a proxy requires
	// authentication, or the server returned a redirect.
	Unreachable ErrorReason = "Unreachable"
)

// Error describes why a request to an LLM service failed.
type Error struct {
	Reason ErrorReason
	// RetryAfter is the delay that the LLM service requested, capped at one hour. It is zero if no delay was requested.
	RetryAfter time.Duration
	// Billed is true if the request was or may have been billed.
	Billed bool
	// Usage is the number of tokens billed for an unusable response. It is zero if the LLM service did not report usage.
	Usage Usage
	// Err describes the error in one line. It contains no secrets and includes at most 200 bytes of the LLM service's response.
	Err error
}

// Error returns the reason and the message, such as "Refused: the model declined to respond; try another model".
func (e *Error) Error() string { return string(e.Reason) + ": " + e.Err.Error() }

// Unwrap returns the underlying error for errors.Is and errors.As.
func (e *Error) Unwrap() error { return e.Err }

// AffectsAllRequests reports whether other requests to the same LLM service are likely to fail as well.
func (e *Error) AffectsAllRequests() bool {
	switch e.Reason {
	case RateLimited, QuotaExhausted, AuthFailed, ModelNotFound, Unavailable, Timeout, Unreachable:
		return true
	default:
		return false
	}
}
