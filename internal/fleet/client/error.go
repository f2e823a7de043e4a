// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package client

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"path"
	"strings"
	"time"

	fleetmanagementv1alpha1 "github.com/candor-dev/candor/api/fleetmanagement/v1alpha1"
	"github.com/candor-dev/candor/internal/lifecycle/fault"
)

var (
	// ErrExists means that a pipeline with the same name already exists.
	ErrExists = errors.New("already exists")
	// ErrOtherStack means that the request's context is bound to one stack, but the credentials now refer to another. See Client.Bind.
	ErrOtherStack = errors.New("the credentials belong to another stack")
	// ErrMismatch means that an attribute's current value does not match the operation's expected value.
	ErrMismatch = errors.New("the attribute does not have the expected value")
)

// Error describes a failed request.
type Error struct {
	// Procedure is the unqualified procedure name, for example UpdatePipeline.
	Procedure string
	// Status is the HTTP status, or zero if there was no response.
	Status int
	// Code is the API error code, for example "not_found". It is empty if the error did not come from the API itself.
	Code string
	// Message is the server's error message, collapsed to one line and truncated to 200 bytes.
	Message string
	// RetryAfter is how long to wait before the next request. It is set only if the request was rate limited.
	RetryAfter time.Duration

	class class
	// scope is the scope that the token lacks, if the response reveals that one is missing.
	scope string
	// remedy, if set, replaces the remedy of the class.
	remedy string
	// mightBeQuota is true if a rate-limited response could also mean that the stack has reached its maximum number of pipelines.
	mightBeQuota bool
	cause        error
}

// Error implements error.
func (e *Error) Error() string { return e.Procedure + ": " + e.describeFailure() }

// describeFailure returns the error text without the procedure name.
func (e *Error) describeFailure() string {
	text, remedy := classes[e.class].text, cmp.Or(e.remedy, classes[e.class].remedy)
	if e.scope != "" {
		text, remedy = "the token lacks the "+e.scope+" scope", "add the scope to the token's access policy"
	}
	switch {
	case e.Code != "":
		text += fmt.Sprintf(" (%d %s)", e.Status, e.Code)
	case e.Status != 0:
		text += fmt.Sprintf(" (%d %s)", e.Status, http.StatusText(e.Status))
	}
	if e.Message != "" {
		text += ": " + e.Message
	}
	if remedy != "" {
		text = strings.TrimSuffix(text, ".") + "; " + remedy
	}
	return text
}

// Unwrap returns the underlying error, if any.
func (e *Error) Unwrap() error { return e.cause }

// Is reports whether e's error code corresponds to target. It recognizes ErrExists and ErrMismatch.
func (e *Error) Is(target error) bool {
	switch target {
	case ErrExists:
		return e.Code == "already_exists"
	case ErrMismatch:
		return e.Code == "aborted" || e.Code == "failed_precondition"
	}
	return false
}

// isAPIResponse reports whether the API itself processed the request. If it did, the error is specific to this request, and other requests
// may still succeed.
func (e *Error) isAPIResponse() bool {
	switch e.class {
	case unauthenticated, rateLimited:
		return false
	case failed: // these codes can apply to a single request and do not indicate an outage
		return e.Code == "internal" || e.Code == "unknown" || e.Code == "data_loss"
	}
	return e.Code != ""
}

// notSentError returns the error for a request that was not sent.
func notSentError(procedure, message string, cause error) *Error {
	return &Error{Procedure: path.Base(procedure), Message: message, class: failed, cause: cause}
}

// class is a category of errors that are handled in the same way.
type class int

const (
	failed class = iota
	rejected
	unauthenticated
	forbidden
	notFound
	unsupported
	conflict
	rateLimited
)

var classes = map[class]struct {
	kind   fault.Kind
	reason string
	text   string
	remedy string
}{
	failed:   {kind: fault.Retry, reason: fleetmanagementv1alpha1.ReasonSyncFailed, text: "no valid response from Fleet Management"},
	rejected: {kind: fault.Terminal, reason: fleetmanagementv1alpha1.ReasonValidationError, text: "Fleet Management rejected the request"},
	unauthenticated: {
		kind: fault.Wait, reason: fleetmanagementv1alpha1.ReasonAuthFailed,
		text: "Fleet Management rejected the credentials", remedy: "check the username and password",
	},
	forbidden: {
		kind: fault.Wait, reason: fleetmanagementv1alpha1.ReasonAuthFailed,
		text: "the credentials have insufficient permissions: the access policy needs the fleet-management:read and fleet-management:write scopes",
	},
	notFound: {kind: fault.NotFound, reason: fleetmanagementv1alpha1.ReasonSyncFailed, text: "Fleet Management did not find the pipeline or collector"},
	unsupported: {
		kind: fault.Wait, reason: fleetmanagementv1alpha1.ReasonBaseURLWrong,
		text: "the URL does not point to the Fleet Management API", remedy: "check base-url",
	},
	conflict:    {kind: fault.Retry, reason: fleetmanagementv1alpha1.ReasonSyncFailed, text: "Fleet Management reported a conflict"},
	rateLimited: {kind: fault.Wait, reason: fleetmanagementv1alpha1.ReasonRateLimited, text: "Fleet Management is rate limiting requests"},
}

// toFault wraps e in a Fault whose kind, reason and retry delay depend on the error class.
func (e *Error) toFault() *fault.Fault {
	c := classes[e.class]
	f := &fault.Fault{Kind: c.kind, Reason: c.reason, Err: e, Unclear: e.class == rateLimited}
	switch e.class {
	case unauthenticated, forbidden, unsupported:
		f.After = pauseAfterRejection
	case rateLimited:
		f.After = e.RetryAfter
	}
	return f
}

// tooLargePattern is the error text that indicates that a request was too large. The "resource_exhausted" code alone is ambiguous because
// Fleet Management also uses it for rate limiting.
const tooLargePattern = "larger than configured max"

// missingScopePattern is the error text for a valid token that lacks a scope. Grafana Cloud sends it with status 401, not 403.
const missingScopePattern = "invalid scope requested"

// requiredScope returns the scope that a token needs to call a procedure.
func requiredScope(procedure string) string {
	if isList(procedure) || strings.HasPrefix(path.Base(procedure), "Get") {
		return "fleet-management:read"
	}
	return "fleet-management:write"
}

func classifyCode(code, message string) class {
	switch code {
	case "invalid_argument", "out_of_range":
		return rejected
	case "resource_exhausted":
		if strings.Contains(message, tooLargePattern) {
			return rejected
		}
		return rateLimited
	case "unauthenticated":
		return unauthenticated
	case "permission_denied":
		return forbidden
	case "not_found":
		return notFound
	case "already_exists", "aborted", "failed_precondition":
		return conflict
	case "unimplemented":
		return unsupported
	default:
		return failed
	}
}

// classifyStatus classifies an error response by its HTTP status. It is the fallback for responses without an API error code.
func classifyStatus(status int) class {
	switch status {
	case http.StatusUnauthorized:
		return unauthenticated
	case http.StatusForbidden:
		return forbidden
	case http.StatusTooManyRequests:
		return rateLimited
	case http.StatusBadRequest, http.StatusRequestEntityTooLarge:
		return rejected
	case http.StatusRequestTimeout:
		return failed
	}
	if status >= http.StatusInternalServerError {
		return failed
	}
	return unsupported
}
