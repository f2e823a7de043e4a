// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package forge

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
)

// ErrUnexpectedResponse is returned if a successful response does not have the format of the provider's API.
var ErrUnexpectedResponse = errors.New("the response does not have the expected format")

// required returns ErrUnexpectedResponse if a successful response lacks a value.
func required(value string, err error) (string, error) {
	if err == nil && value == "" {
		return "", ErrUnexpectedResponse
	}
	return value, err
}

// Error is an error response from a Git server. It contains no credentials.
type Error struct {
	Status int
	// Message is the explanation in the response, if there is one.
	Message string
	// Remedy has whole sentences. It is empty unless one follows from the request and the response.
	Remedy string
	// IsWrite is true if the request was not a GET.
	IsWrite bool
	// IsRateLimit is true for status 429, and for the status 403 that GitHub uses for the same purpose.
	IsRateLimit bool
	// RetryAfter is the delay that the server requested, or zero.
	RetryAfter time.Duration
	// hold is set only by Merge.
	hold Hold
}

// Error implements error.
func (e *Error) Error() string {
	text := strings.TrimSpace(fmt.Sprintf("status %d %s", e.Status, http.StatusText(e.Status)))
	if e.Message != "" {
		text += fmt.Sprintf(" (%q)", e.Message)
	}
	return text
}

// DeniedError means that a successful response shows that the credentials cannot open pull requests.
type DeniedError struct {
	// Cause is a clause, and Remedy has whole sentences.
	Cause, Remedy string
}

// Error implements error.
func (e *DeniedError) Error() string { return e.Cause }

// RemedyOf returns the remedy of an *Error or a *DeniedError, or "".
func RemedyOf(err error) string {
	if e, isDenied := errors.AsType[*DeniedError](err); isDenied {
		return e.Remedy
	}
	if e, isResponse := errors.AsType[*Error](err); isResponse {
		return e.Remedy
	}
	return ""
}

// IsNotFound reports whether the server responded with status 404. Servers also use that status to hide private repositories.
func IsNotFound(err error) bool {
	var e *Error
	return errors.As(err, &e) && e.Status == http.StatusNotFound
}

// IsUnprocessable reports whether the server responded with status 422, which means that the request is not valid in the current state.
func IsUnprocessable(err error) bool {
	var e *Error
	return errors.As(err, &e) && e.Status == http.StatusUnprocessableEntity
}

// IsRefusal reports whether the server certainly did not carry out a request.
func IsRefusal(err error) bool {
	e, isResponse := errors.AsType[*Error](err)
	return isResponse && e.Status >= http.StatusBadRequest && e.Status < http.StatusInternalServerError && e.Status != http.StatusRequestTimeout
}

// IsTemporary reports whether a request has failed because of the network, a rate limit or a server that is down.
func IsTemporary(err error) bool {
	if e, isResponse := errors.AsType[*Error](err); isResponse {
		return e.IsRateLimit || e.Status > http.StatusInternalServerError
	}
	_, isUnreachable := errors.AsType[*url.Error](err)
	return isUnreachable || errors.Is(err, ErrDiffPending)
}

// failure is the input of a Server's advice.
type failure struct {
	*Error
	options Options
	path    string
}

// mentions reports whether the server's message contains any of the texts, which are in lowercase.
func (f failure) mentions(texts ...string) bool {
	return slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(strings.ToLower(f.Message), text) })
}

// writesTo reports whether the request was a write whose path has a suffix.
func (f failure) writesTo(suffix string) bool { return f.IsWrite && strings.HasSuffix(f.path, suffix) }

// These remedies apply to several types of server.
const (
	// RemedyMoved is for a repository that the server redirects from, or does not find under its name.
	RemedyMoved    = "If the repository was renamed or moved, update its URL in Flux or Argo CD, and in the policy."
	remedyArchived = "Unarchive the repository, or deploy from another one."
	remedyBranch   = "If a rule forbids the branch's name, set fixes.rules.branchPrefix."
	remedyMessage  = "To change the commit message, set titlePrefix or signOff in fixes.rules."
)

func archived(o Options) error {
	return &DeniedError{Cause: o.Owner + "/" + o.Name + " is archived", Remedy: remedyArchived}
}

func readOnly(o Options) error {
	return &DeniedError{Cause: "the token's user can only read " + o.Owner + "/" + o.Name, Remedy: adviseWriteAccess(o)}
}

func adviseWriteAccess(o Options) string {
	return "Give the user of the token in Secret " + o.Secret + " write access to " + o.Owner + "/" + o.Name + "."
}

// readMessage returns the explanation in the body of an error response, or "".
func readMessage(response io.Reader) string {
	var body struct {
		Message     any    `json:"message"`
		Description string `json:"error_description"`
		Error       string `json:"error"`
		Errors      []any  `json:"errors"`
	}
	_ = json.NewDecoder(io.LimitReader(response, 16<<10)).Decode(&body) // a proxy can respond with HTML
	message := cmp.Or(describeValue(body.Message), body.Description, body.Error)
	for _, cause := range body.Errors {
		if text := describeCause(cause); !strings.Contains(message, text) {
			message = strings.TrimPrefix(message+": "+text, ": ")
		}
	}
	return message
}

// describeValue returns a message as text. GitLab also sends lists, and objects that map fields to their faults.
func describeValue(value any) string {
	var parts []string
	switch value := value.(type) {
	case nil:
	case []any:
		for _, item := range value {
			parts = append(parts, describeValue(item))
		}
	case map[string]any:
		for _, field := range slices.Sorted(maps.Keys(value)) {
			parts = append(parts, field+" "+describeValue(value[field]))
		}
	default:
		return fmt.Sprint(value)
	}
	return strings.Join(parts, ", ")
}

// describeCause returns the text for an item in the "errors" list of GitHub or Gitea.
func describeCause(cause any) string {
	fields, isObject := cause.(map[string]any)
	if !isObject {
		return describeValue(cause)
	}
	return cmp.Or(describeValue(fields["message"]), strings.TrimSpace(describeValue(fields["field"])+" "+describeValue(fields["code"])))
}
