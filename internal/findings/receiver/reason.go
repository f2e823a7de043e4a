// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package receiver

// Reason describes why a request was refused. The reason is disclosed only to clients that have valid credentials.
type Reason string

const (
	// ReasonClock means that the signature's timestamp differs from the current time by more than five minutes.
	ReasonClock Reason = "clock"
	// ReasonInvalid means that the signal has an invalid field. The response identifies the field.
	ReasonInvalid Reason = "invalid"
	// ReasonRate means that the SignalPolicy received more than 10 signals per second.
	ReasonRate Reason = "rate"
	// ReasonSignature means that the signature does not match the value computed from the body and the signing key.
	ReasonSignature Reason = "signature"
	// ReasonSize means that the body was incomplete or larger than 64 KiB.
	ReasonSize Reason = "size"
	// ReasonToken means that the bearer token is invalid.
	ReasonToken Reason = "token"
	// ReasonUnavailable means that the Kubernetes API server was unavailable.
	ReasonUnavailable Reason = "unavailable"
	// ReasonUnknown means that no SignalPolicy accepts signals at the requested path, or the SignalPolicy's Secret does not contain the
	// signing key or token.
	ReasonUnknown Reason = "unknown"
	// ReasonUnsigned means that the request had neither a signature nor a token.
	ReasonUnsigned Reason = "unsigned"
)
