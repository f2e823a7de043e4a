// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sinkserver

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
)

const (
	event = `{"kind":"FindingCreated","namespace":"team-a","finding":"web","severity":"HIGH","summary":"s","key":"0123456789abcdef0123456789abcdef"}`
	key   = "0123456789abcdef0123456789abcdef"
)

func post(t *testing.T, s *Server, url, body string, headers ...string) (*http.Response, error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 500*time.Millisecond)
	t.Cleanup(cancel)
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, url, strings.NewReader(body))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Idempotency-Key", key)
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	response, err := s.http.Client().Do(r)
	if err == nil {
		_ = response.Body.Close()
	}
	return response, err
}

func TestOnlyAnAddressThatAReaderCanClickIsALink(t *testing.T) {
	const slack = `{"text":"t","blocks":[{"type":"section","text":{"type":"mrkdwn","text":%q,"verbatim":%t}}]}`
	const teams = `{"attachments":[{"content":{"body":[{"inlines":[{"text":"https://a.test"},` +
		`{"text":"#1","selectAction":{"type":"Action.OpenUrl","url":"https://b.test"}}]}]}}]}`

	for _, test := range []struct {
		format Format
		body   string
		want   []string
	}{
		{Slack, fmt.Sprintf(slack, "<https://a.test|`A`> <https://b.test> https://c.test", true), []string{"https://a.test", "https://b.test"}},
		{Slack, fmt.Sprintf(slack, "`https://a.test` https://b.test.", false), []string{"https://b.test"}},
		{Teams, teams, []string{"https://b.test"}},
	} {
		request := parse(httptest.NewRequest(http.MethodPost, "/"+string(test.format), nil), []byte(test.body), Options{})
		NewWithT(t).Expect(request.Links).To(Equal(test.want), test.body)
	}
}

func TestInvalidRequestsAreRejected(t *testing.T) {
	s := Start(Options{Token: "secret"})
	defer s.Close()
	for name, test := range map[string]struct {
		url, body string
		headers   []string
		problem   string
	}{
		"a valid request":    {s.URL(SingleEvent), event, nil, ""},
		"no token":           {strings.TrimSuffix(s.URL(SingleEvent), "secret"), event, nil, "wrong token"},
		"no idempotency key": {s.URL(SingleEvent), event, []string{"Idempotency-Key", ""}, `idempotency key ""`},
		"wrong content type": {s.URL(SingleEvent), event, []string{"Content-Type", "text/plain"}, `content type "text/plain"`},
		"invalid JSON":       {s.URL(Webhook), "[", nil, "invalid body: unexpected end of JSON input"},
		"no path for alerts": {s.URL(Alertmanager), `[]`, nil, "path /alertmanager"},
		"no text for Slack":  {s.URL(Slack), `{}`, nil, "text of 0 characters"},
		"a mention in Slack": {s.URL(Slack), `{"text":"t","blocks":[{"type":"section","text":{"text":"<!channel>"}}]}`, nil, "the message contains a mention"},
		"an unknown format":  {s.URL("irc"), event, nil, "invalid body: unknown format in path /irc"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			response, err := post(t, s, test.url, test.body, test.headers...)
			g.Expect(err).NotTo(HaveOccurred())
			requests := s.Requests()
			if test.problem == "" {
				g.Expect(response.StatusCode).To(Equal(http.StatusOK))
				return
			}
			g.Expect(requests[len(requests)-1].Problems).To(ContainElement(test.problem))
			g.Expect(response.StatusCode).To(Equal(http.StatusBadRequest))
		})
	}
}

func TestTeamsAcceptsMessagesThatItCannotPost(t *testing.T) {
	s := Start(Options{})
	defer s.Close()
	card := func(element string) string {
		return `{"type":"message","attachments":[{"contentType":"application/vnd.microsoft.card.adaptive",` +
			`"content":{"type":"AdaptiveCard","version":"1.2","body":[` + element + `]}}]}`
	}
	text := func(text string) string {
		return card(`{"type":"RichTextBlock","inlines":[{"type":"TextRun","text":"` + text + `"}]}`)
	}
	for problem, body := range map[string]string{
		"no card":   `{"text":"a message for Slack"}`,
		"bytes":     text(strings.Repeat("x", 28000)),
		"markup":    text("{{DATE(2026-03-01T12:00:00Z)}}"),
		"TextBlock": card(`{"type":"TextBlock","text":"**Markdown**"}`),
	} {
		g := NewWithT(t)
		response, err := post(t, s, s.URL(Teams), body)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(response.StatusCode).To(Equal(http.StatusAccepted))
		requests := s.Requests()
		g.Expect(requests[len(requests)-1].Problems).To(ConsistOf(ContainSubstring(problem)))
	}
}

func TestFailuresAreSimulated(t *testing.T) {
	g := NewWithT(t)
	s := Start(Options{})
	defer s.Close()
	s.Respond(Status(429, "Retry-After", "7"))
	response, err := post(t, s, s.URL(SingleEvent), event)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(response.StatusCode).To(Equal(429))
	g.Expect(response.Header.Get("Retry-After")).To(Equal("7"))
	s.Respond(Wait(nil))
	_, err = post(t, s, s.URL(SingleEvent), event)
	g.Expect(err).To(MatchError(context.DeadlineExceeded))
	s.Respond(Drop())
	_, err = post(t, s, s.URL(SingleEvent), event)
	g.Expect(err).To(HaveOccurred())
	g.Expect(len(s.Requests(SingleEvent))).To(BeNumerically(">=", 3), "all requests are recorded")
}
