// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkformat

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/signing"
)

// HeaderKey is the HTTP header that identifies a notification.
const HeaderKey = "Idempotency-Key"

const contentTypeJSON = "application/json"

// Format holds all that depends on a sink's type.
type Format struct {
	// IsStateless is true if the sink forgets a Finding that is not resent. It receives all open Findings instead of a summary and events.
	IsStateless bool
	// HasReplicas is true if each replica of the sink needs every request.
	HasReplicas bool
	// IsComplete is true if a message lists all its events and IDs, which limits their number. IsSingle allows only one event.
	IsComplete, IsSingle bool
	// IsChat is true if people read each message.
	IsChat bool

	encode            func(Message) any
	contentType, path string
	// advice replaces the commonAdvice for an HTTP status.
	advice map[int]string
}

var sinkFormats = map[candorv1alpha1.SinkType]Format{
	candorv1alpha1.SinkWebhook:     {encode: Message.webhookBody, IsComplete: true},
	candorv1alpha1.SinkCloudEvents: {encode: asAny(Message.cloudEvent), IsComplete: true, IsSingle: true, contentType: "application/cloudevents+json"},
	candorv1alpha1.SinkSlack: {encode: asAny(Message.slackBody), IsChat: true, advice: map[int]string{
		http.StatusUnauthorized: slackDenied, http.StatusForbidden: slackDenied,
		http.StatusGone: "The channel is archived, so unarchive it or create a webhook for another channel.",
	}},
	candorv1alpha1.SinkTeams: {encode: asAny(Message.teamsBody), IsChat: true, advice: map[int]string{
		http.StatusUnauthorized: teamsDenied, http.StatusForbidden: teamsDenied,
	}},
	candorv1alpha1.SinkEmail: {encode: asAny(Message.Email), IsChat: true},
	candorv1alpha1.SinkAlertmanager: {encode: asAny(Message.alertsWithExploits), IsStateless: true, HasReplicas: true, path: "/api/v2/alerts", advice: map[int]string{
		http.StatusNotFound: "Set the URL to Alertmanager's base URL, including its route prefix if it has one.",
	}},
}

const (
	slackDenied = "Check that the webhook URL is complete and that the webhook is allowed to post to the channel."
	teamsDenied = "Check that the webhook URL is complete and that the workflow's trigger accepts requests from anyone."
)

var commonAdvice = map[int]string{
	http.StatusUnauthorized: "Store valid credentials in the sink's Secret, and set tokenKey or headersKey.",
	http.StatusForbidden:    "Check that the sink has credentials (tokenKey or headersKey) and that they have permission to post to the URL.",
	http.StatusNotFound:     "Check that the URL is correct and that the webhook still exists.",
	http.StatusGone:         "The endpoint was removed, so replace the URL or remove the sink.",
}

func asAny[Body any](encode func(Message) Body) func(Message) any {
	return func(m Message) any { return encode(m) }
}

// FormatOf returns the format of a sink.
func FormatOf(sink candorv1alpha1.Sink) Format { return sinkFormats[sink.Type] }

// Advice returns the remedy for an HTTP status, or "" if retrying can be enough. The response body would be more specific, but showing it
// would let tenants read the responses of internal services.
func (f Format) Advice(status int) string { return cmp.Or(f.advice[status], commonAdvice[status]) }

// Request is the HTTP POST request for a message.
type Request struct {
	ContentType string
	Body        []byte
	Key         string
	path        string
}

// Request returns the HTTP request that delivers the message in the sink's format.
func (m Message) Request() (Request, error) {
	format := FormatOf(m.Sink)
	if format.encode == nil {
		return Request{}, fmt.Errorf("unknown sink type %q", m.Sink.Type)
	}
	body, err := encodeJSON(format.encode(m))
	return Request{ContentType: cmp.Or(format.contentType, contentTypeJSON), Body: body, Key: m.Key, path: format.path}, err
}

func encodeJSON(content any) ([]byte, error) {
	var body bytes.Buffer
	encoder := json.NewEncoder(&body)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(content); err != nil {
		return nil, fmt.Errorf("encoding a notification: %w", err)
	}
	return body.Bytes(), nil
}

// URL returns the URL to send the request to. For Alertmanager, it appends the API path unless the sink's URL already ends with that path.
func (r Request) URL(sink *url.URL) *url.URL {
	if r.path == "" || strings.HasSuffix(strings.TrimSuffix(sink.Path, "/"), r.path) {
		return sink
	}
	return sink.JoinPath(r.path)
}

// Header returns the request headers, including a signature if signingKey is not empty.
func (r Request) Header(signingKey []byte, now time.Time) http.Header {
	h := http.Header{}
	h.Set("Content-Type", r.ContentType)
	h.Set(HeaderKey, r.Key)
	if len(signingKey) > 0 {
		h.Set(signing.HeaderTimestamp, strconv.FormatInt(now.Unix(), 10))
		h.Set(signing.HeaderSignature, signing.Signature(signingKey, now, r.Body))
	}
	return h
}
