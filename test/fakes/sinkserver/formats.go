// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkserver

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"time"
	"unicode/utf8"

	cloudevents "github.com/cloudevents/sdk-go/v2"
	"github.com/go-openapi/strfmt"
	"github.com/prometheus/alertmanager/api/v2/models"
)

// Format is a notification format. The server reads it from the first segment of the URL path.
type Format string

// Notification formats.
const (
	Webhook Format = "webhook"
	// SingleEvent is the format of notifications sent to the URL in a SignalPolicy's spec.webhook.
	SingleEvent  Format = "single-event"
	Slack        Format = "slack"
	Teams        Format = "teams"
	Alertmanager Format = "alertmanager"
	CloudEvents  Format = "cloudevents"
)

const alertmanagerPath = "/api/v2/alerts"

var keyPattern = regexp.MustCompile(`^[0-9a-f]{32}$`)

// parse converts r to a Request. If the real service would reject r, the reasons are recorded in Request.Problems.
func parse(r *http.Request, body []byte, options Options) *Request {
	format, _, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	request := &Request{Format: Format(format), Path: strings.TrimSuffix(r.URL.Path, alertmanagerPath), Header: r.Header.Clone(), Body: body}
	contentType, err := "application/json", error(nil)
	switch request.Format {
	case Webhook:
		err = request.parseWebhook()
	case SingleEvent:
		err = request.parseEvent(body)
	case Slack:
		err = request.parseSlack()
	case Teams:
		err = request.parseTeams()
	case Alertmanager:
		err = request.parseAlerts(r.URL.Path)
	case CloudEvents:
		contentType, err = "application/cloudevents+json", request.parseCloudEvent()
	default:
		err = fmt.Errorf("unknown format in path %s", r.URL.Path)
	}
	request.require(err == nil, "invalid body: %v", err)
	request.require(r.Method == http.MethodPost, "method %s", r.Method)
	request.require(r.Header.Get("Content-Type") == contentType, "content type %q", r.Header.Get("Content-Type"))
	request.require(keyPattern.MatchString(request.Key()), "idempotency key %q", request.Key())
	request.require(utf8.Valid(body), "the body is not UTF-8")
	request.require(options.Token == "" || r.URL.Query().Get("token") == options.Token, "wrong token")
	request.require(options.SigningKey == "" || isSigned(r.Header, body, options.SigningKey), "wrong signature")
	return request
}

func (r *Request) require(condition bool, format string, values ...any) {
	if !condition {
		r.Problems = append(r.Problems, fmt.Sprintf(format, values...))
	}
}

func isSigned(header http.Header, body []byte, signingKey string) bool {
	mac := hmac.New(sha256.New, []byte(signingKey))
	mac.Write([]byte(header.Get("X-Candor-Timestamp") + "."))
	mac.Write(body)
	return hmac.Equal([]byte("sha256="+hex.EncodeToString(mac.Sum(nil))), []byte(header.Get("X-Candor-Signature")))
}

func (r *Request) parseEvent(body []byte) error {
	var e struct{ Kind, Namespace, Finding, Severity, Summary, Key string }
	if err := json.Unmarshal(body, &e); err != nil {
		return err
	}
	r.Kind = e.Kind
	if !strings.HasPrefix(e.Kind, "Finding") {
		return nil // spec.webhook also receives summaries and digests
	}
	r.require(e.Namespace != "" && e.Finding != "" && e.Severity != "" && e.Summary != "" && keyPattern.MatchString(e.Key), "incomplete event %+v", e)
	r.Events = append(r.Events, Event{Key: e.Key, Kind: e.Kind, Finding: e.Finding, IsFiring: e.Kind != "FindingResolved", Severity: e.Severity})
	return nil
}

func (r *Request) parseWebhook() error {
	var message struct {
		Kind, Policy, Key string
		Namespace         *string // absent in the messages of a ClusterSignalPolicy
		Events            []json.RawMessage
		DeletedNamespaces []json.RawMessage
	}
	if err := json.Unmarshal(r.Body, &message); err != nil {
		return err
	}
	for _, e := range message.Events {
		if err := r.parseEvent(e); err != nil {
			return err
		}
	}
	r.Kind = message.Kind
	r.require(message.Namespace == nil || *message.Namespace != "", "empty namespace")
	r.require(message.Kind != "" && message.Policy != "" && message.Key == r.Key(), "incomplete message")
	events := len(message.Events) + len(message.DeletedNamespaces)
	r.require((message.Kind == "Events") == (events > 0), "%d events in a message of kind %s", events, message.Kind)
	return nil
}

var mentionPattern = regexp.MustCompile(`<[!@#]`)

// parseSlack parses a Slack message and enforces the limits documented at https://docs.slack.dev/reference/block-kit/blocks.
func (r *Request) parseSlack() error {
	var message struct {
		Text   string
		Blocks []struct {
			Type string
			Text struct {
				Type, Text string
				Verbatim   bool
			}
		}
	}
	if err := json.Unmarshal(r.Body, &message); err != nil {
		return err
	}
	r.require(message.Text != "" && utf8.RuneCountInString(message.Text) <= 40000, "text of %d characters", utf8.RuneCountInString(message.Text))
	r.require(len(message.Blocks) <= 50, "%d blocks", len(message.Blocks))
	for _, block := range message.Blocks {
		limit := 3000
		if block.Type == "header" {
			r.Kind, limit = block.Text.Text, 150
		}
		length := utf8.RuneCountInString(block.Text.Text)
		r.require(length > 0 && length <= limit, "%s of %d characters", block.Type, length)
		r.require(!mentionPattern.MatchString(block.Text.Text), "the message contains a mention")
		if block.Text.Type == "mrkdwn" {
			r.Links = append(r.Links, findSlackLinks(block.Text.Text, block.Text.Verbatim)...)
		}
	}
	return nil
}

// slackSpan matches a link, a code span or a bare address, whichever starts first.
var slackSpan = regexp.MustCompile(slackLink.String() + "|`[^`]*`|(https?://[^\\s`]*\\w)")

// findSlackLinks counts a bare address only outside code, and only in a text that is not verbatim.
func findSlackLinks(text string, isVerbatim bool) []string {
	var links []string
	for _, match := range slackSpan.FindAllStringSubmatch(text, -1) {
		explicit, bare := match[1], match[3]
		switch {
		case explicit != "":
			links = append(links, explicit)
		case bare != "" && !isVerbatim:
			links = append(links, bare)
		}
	}
	return links
}

// teamsMarkupPattern matches the markup that Teams interprets in a TextRun.
var teamsMarkupPattern = regexp.MustCompile(`\{\{(DATE|TIME)\(|<at>`)

// parseTeams parses a request to a Workflows webhook, which posts each attachment as an Adaptive Card of up to 28 KB. It accepts only
// RichTextBlocks, because Teams interprets Markdown in TextBlocks and FactSets.
func (r *Request) parseTeams() error {
	var message struct {
		Type        string
		Attachments []struct {
			ContentType string
			Content     struct {
				Type, Version string
				Body          []struct {
					Type    string
					Inlines []struct {
						Type, Text   string
						SelectAction *struct{ Type, URL string }
					}
				}
			}
		}
	}
	if err := json.Unmarshal(r.Body, &message); err != nil {
		return err
	}
	r.require(len(r.Body) <= 28000, "a message of %d bytes", len(r.Body))
	r.require(message.Type == "message" && len(message.Attachments) > 0, "the message contains no card")
	for _, attachment := range message.Attachments {
		card := attachment.Content
		r.require(attachment.ContentType == "application/vnd.microsoft.card.adaptive" && card.Type == "AdaptiveCard", "not an Adaptive Card")
		r.require(card.Version >= "1.2" && card.Version <= "1.5", "card version %q", card.Version)
		for _, block := range card.Body {
			r.require(block.Type == "RichTextBlock" && len(block.Inlines) > 0, "%s with %d inlines", block.Type, len(block.Inlines))
			for _, run := range block.Inlines {
				r.Kind = cmp.Or(r.Kind, run.Text)
				r.require(run.Type == "TextRun" && run.Text != "", "%s of %d bytes", run.Type, len(run.Text))
				r.require(!teamsMarkupPattern.MatchString(run.Text), "the card contains markup")
				if action := run.SelectAction; action != nil {
					r.require(action.Type == "Action.OpenUrl" && action.URL != "", "%s to %q", action.Type, action.URL)
					r.Links = append(r.Links, action.URL)
				}
			}
		}
	}
	return nil
}

func (r *Request) parseAlerts(path string) error {
	r.require(strings.HasSuffix(path, alertmanagerPath), "path %s", path)
	var alerts models.PostableAlerts
	if err := json.Unmarshal(r.Body, &alerts); err != nil {
		return err
	}
	for _, alert := range alerts {
		start, end := time.Time(alert.StartsAt), time.Time(alert.EndsAt)
		r.require(start.IsZero() || end.After(start), "an alert ends before it starts")
		r.Events = append(r.Events, Event{Kind: alert.Labels["alertname"], Finding: alert.Labels["finding"], IsFiring: !start.IsZero(), Severity: alert.Labels["severity"]})
	}
	return alerts.Validate(strfmt.Default)
}

func (r *Request) parseCloudEvent() error {
	var e cloudevents.Event
	if err := json.Unmarshal(r.Body, &e); err != nil {
		return err
	}
	if e.Subject() != "" {
		if err := r.parseEvent(e.Data()); err != nil {
			return err
		}
	}
	r.Kind = e.Type()
	r.require(e.ID() == r.Key(), "the ID differs from the idempotency key")
	return e.Validate()
}
