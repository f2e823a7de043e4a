// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package fault defines an error type that determines how controllers retry. Clients of external APIs convert their errors to this type.
package fault

import (
	"errors"
	"fmt"
	"time"
)

// Kind determines how a controller handles a Fault.
type Kind int

const (
	// Retry means that the controller retries with exponential backoff.
	Retry Kind = iota
	// Wait means that the controller retries after the delay in Fault.After.
	Wait
	// Terminal means that retries cannot succeed until the spec changes.
	Terminal
	// NotFound means that the remote resource does not exist.
	NotFound
)

// Fault is a classified error. Its Kind determines how the controller retries, and its Reason is shown to users.
type Fault struct {
	Kind Kind
	// Reason is used as the condition's reason.
	Reason string
	// After is the retry delay. It applies only if Kind is Wait.
	After time.Duration
	// Unclear means that the state of the resource is unknown, for example because a server is unavailable.
	Unclear bool
	// Err is the cause. It must not contain secrets, because it appears in the status.
	Err error
}

// Waitf returns a Wait fault with a formatted message.
func Waitf(reason string, after time.Duration, format string, values ...any) *Fault {
	return &Fault{Kind: Wait, Reason: reason, After: after, Err: fmt.Errorf(format, values...)}
}

// Error implements error.
func (f *Fault) Error() string { return f.Err.Error() }

// Unwrap returns the cause.
func (f *Fault) Unwrap() error { return f.Err }

// Of returns the Fault in err's chain. If there is none, Of wraps err in a Retry fault with the given reason.
func Of(err error, reason string) *Fault {
	if f, ok := errors.AsType[*Fault](err); ok {
		return f
	}
	return &Fault{Kind: Retry, Reason: reason, Err: err}
}

// IgnoreNotFound returns nil if err is a NotFound fault. Otherwise, it returns err.
func IgnoreNotFound(err error) error {
	var f *Fault
	if errors.As(err, &f) && f.Kind == NotFound {
		return nil
	}
	return err
}
