// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"bytes"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
)

// Names of the HTTP headers used in notifications and signals.
const (
	HeaderKey       = "Idempotency-Key"
	HeaderTimestamp = "X-Candor-Timestamp"
	HeaderSignature = "X-Candor-Signature"
)

const (
	contentTypeJSON        = "application/json"
	contentTypeCloudEvents = "application/cloudevents+json"
	alertmanagerPath       = "/api/v2/alerts"
)

// Request is the HTTP POST request for a message.
type Request struct {
	ContentType string
	Body        []byte
	Key         string
	path        string
}

// Request returns the HTTP request that delivers the message in the sink's format.
func (m Message) Request() (Request, error) {
	r := Request{ContentType: contentTypeJSON, Key: m.Key}
	var content any
	switch m.Sink.Type {
	case candorv1alpha1.SinkWebhook:
		content = m.webhookBody()
	case candorv1alpha1.SinkSlack:
		content = m.slackBody()
	case candorv1alpha1.SinkTeams:
		content = m.teamsBody()
	case candorv1alpha1.SinkCloudEvents:
		content, r.ContentType = m.cloudEvent(), contentTypeCloudEvents
	case candorv1alpha1.SinkAlertmanager:
		if content, r.path = m.Alerts, alertmanagerPath; m.Kind == KindEntries {
			content = []Alert{m.entriesAlert()}
		} else if m.Kind == KindUpdates {
			content = []Alert{m.updatesAlert()}
		}
	default:
		return r, fmt.Errorf("unknown sink type %q", m.Sink.Type)
	}
	var err error
	r.Body, err = encodeJSON(content)
	return r, err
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
		h.Set(HeaderTimestamp, strconv.FormatInt(now.Unix(), 10))
		h.Set(HeaderSignature, Signature(signingKey, now, r.Body))
	}
	return h
}

// Signature returns the value of HeaderSignature: "sha256=", followed by the hex-encoded HMAC-SHA256 of TIMESTAMP.BODY. TIMESTAMP is the
// Unix time in seconds.
func Signature(key []byte, now time.Time, body []byte) string {
	mac := hmac.New(sha256.New, key)
	_, _ = fmt.Fprintf(mac, "%d.", now.Unix())
	_, _ = mac.Write(body)
	return "sha256=" + hex.EncodeToString(mac.Sum(nil))
}
