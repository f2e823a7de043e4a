// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm_test

import (
	"context"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/signals/llm"
	"github.com/candor-dev/candor/internal/signals/llm/anthropic"
	"github.com/candor-dev/candor/internal/signals/llm/openai"
	"github.com/candor-dev/candor/test/fakes/llmserver"
)

const key = "sk-test-0123456789abcdef"

var (
	question = llm.Prompt{System: "Explain, and answer with JSON.", User: `{"lines":["CVE-2026-0001 openssl 3.0.1 3.0.2"]}`}
	model    = &candorv1alpha1.Model{Name: "some-model-5", MaxOutputTokens: 1024}
)

// backends holds a constructor for each Backend. Each constructor points its Backend at the fake LLM server.
var backends = map[string]func(*llmserver.Server, llm.Options) llm.Backend{
	"anthropic": func(s *llmserver.Server, o llm.Options) llm.Backend {
		o.BaseURL = s.AnthropicURL()
		return anthropic.New(o)
	},
	"openai": func(s *llmserver.Server, o llm.Options) llm.Backend {
		o.BaseURL = s.OpenAIURL()
		return openai.New(o)
	},
}

func options(client *http.Client) llm.Options {
	return llm.Options{Key: func() string { return key }, HTTP: client}
}

// deadline is a context whose deadline is controlled by the test.
type deadline struct {
	context.Context
	once   sync.Once
	passed chan struct{}
	err    error
}

func newDeadline(err error) *deadline {
	return &deadline{Context: context.Background(), passed: make(chan struct{}), err: err}
}

func (d *deadline) pass()                 { d.once.Do(func() { close(d.passed) }) }
func (d *deadline) Done() <-chan struct{} { return d.passed }
func (d *deadline) Err() error {
	select {
	case <-d.passed:
		return d.err
	default:
		return nil
	}
}

// onHeaders wraps a RoundTripper and runs a callback when the response headers arrive.
type onHeaders struct {
	http.RoundTripper
	then func()
}

func (o onHeaders) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := o.RoundTripper.RoundTrip(r)
	o.then()
	return response, err
}

const (
	one = `{"hypotheses":[{"cause":"old image","rationale":"because","confidence":85,"recommendedAction":"Notify"}]}`
)

// row describes a server's behavior and the result expected from both backends.
type row struct {
	behave llmserver.Behavior
	// class is the class of the expected error, or empty if no error is expected.
	class      llm.Class
	retryAfter time.Duration
	billed     bool
	// usage is true if the server reported token usage.
	usage bool
	// says is a substring of the expected error message.
	says string
	// decodes lists the hypotheses that the response should decode to.
	decodes []candorv1alpha1.Hypothesis
}

func hypothesis(cause string, confidence int32, action candorv1alpha1.Action) []candorv1alpha1.Hypothesis {
	return []candorv1alpha1.Hypothesis{{Cause: cause, Rationale: "because", Confidence: confidence, RecommendedAction: action}}
}

func says(text string) llmserver.Behavior { return llmserver.Answer(text) }

func sends(status int, contentType, body string) llmserver.Behavior {
	return llmserver.Raw(status, contentType, []byte(body))
}

func fails(status int, kind, code, message string) llmserver.Behavior {
	return llmserver.Failure(status, kind, code, message)
}

func waiting(name, value string) llmserver.Behavior {
	return llmserver.WithHeader("Date", "Mon, 30 Nov 2026 09:00:00 GMT", llmserver.WithHeader(name, value, llmserver.RateLimited("")))
}

const html = "<html><body>It works!</body></html>"

var conformance = map[string]row{
	"a usable response":                  {behave: says(one), usage: true, decodes: hypothesis("old image", 85, candorv1alpha1.ActionNotify)},
	"JSON in a Markdown block":           {behave: says("Sure:\n```json\n" + one + "\n```\n"), usage: true, decodes: hypothesis("old image", 85, candorv1alpha1.ActionNotify)},
	"invalid UTF-8":                      {behave: says(strings.Replace(one, "old image", "old \xff\xfe image", 1)), usage: true, decodes: hypothesis("old image", 85, candorv1alpha1.ActionNotify)},
	"a confidence between 0 and 1":       {behave: says(strings.Replace(one, "85", "0.85", 1)), usage: true, decodes: hypothesis("old image", 85, candorv1alpha1.ActionNotify)},
	"an unknown action":                  {behave: says(strings.Replace(one, "Notify", "DeleteCluster", 1)), usage: true, decodes: hypothesis("old image", 85, candorv1alpha1.ActionNone)},
	"an empty list":                      {behave: says(`{"hypotheses":[]}`), usage: true},
	"the punctuation of an example":      {behave: says(strings.Replace(one, "old image", "…", 1)), usage: true},
	"prose without JSON":                 {behave: says("I think it is the image."), usage: true},
	"a truncated response":               {behave: llmserver.Truncated(), class: llm.Truncated, billed: true, usage: true, says: "model.maxOutputTokens"},
	"a refusal":                          {behave: llmserver.Refusal(), class: llm.Refused, billed: true, usage: true, says: "declined"},
	"400":                                {behave: fails(400, "invalid_request_error", "", "that is wrong"), class: llm.ConfigInvalid, says: "400 Bad Request: that is wrong"},
	"400 for an account without credit":  {behave: fails(400, "invalid_request_error", "", "Your credit balance is too low to access the API."), class: llm.QuotaExhausted, says: "add credit"},
	"400 for an unknown model":           {behave: fails(400, "invalid_request_error", "model_not_found", "no"), class: llm.ModelNotFound},
	"401":                                {behave: fails(401, "authentication_error", "", "wrong key"), class: llm.AuthFailed, says: "check the API key"},
	"402":                                {behave: fails(402, "billing_error", "", "pay"), class: llm.QuotaExhausted},
	"403":                                {behave: fails(403, "permission_error", "", "not you"), class: llm.AuthFailed},
	"404":                                {behave: fails(404, "not_found_error", "", "model: some-model-5"), class: llm.ModelNotFound, says: "model.name and model.baseURL"},
	"404 without JSON":                   {behave: sends(404, "text/plain", "404 page not found"), class: llm.ModelNotFound, says: "404 Not Found;"},
	"404 whose error is a string":        {behave: sends(404, "application/json", `{"error":"no such model, pull it first"}`), class: llm.ModelNotFound, says: "pull it first"},
	"408":                                {behave: fails(408, "timeout", "", "too slow"), class: llm.Unavailable},
	"409":                                {behave: fails(409, "conflict_error", "", "again"), class: llm.Unavailable},
	"413":                                {behave: fails(413, "request_too_large", "", "too large"), class: llm.ConfigInvalid},
	"422 with a detail":                  {behave: sends(422, "application/json", `{"detail":"unknown field"}`), class: llm.ConfigInvalid, says: "unknown field"},
	"429 with seconds":                   {behave: llmserver.RateLimited("7"), class: llm.RateLimited, retryAfter: 7 * time.Second},
	"429 with a date":                    {behave: waiting("Retry-After", "Mon, 30 Nov 2026 09:01:30 GMT"), class: llm.RateLimited, retryAfter: 90 * time.Second},
	"429 with a date in the past":        {behave: waiting("Retry-After", "Mon, 30 Nov 2026 08:00:00 GMT"), class: llm.RateLimited},
	"429 with a day":                     {behave: llmserver.RateLimited("86400"), class: llm.RateLimited, retryAfter: time.Hour},
	"429 with a negative delay":          {behave: llmserver.RateLimited("-5"), class: llm.RateLimited},
	"429 with an invalid delay":          {behave: llmserver.RateLimited("soon"), class: llm.RateLimited},
	"429 without a delay":                {behave: llmserver.RateLimited(""), class: llm.RateLimited},
	"429 for a spending limit":           {behave: fails(429, "rate_limit_error", "enforced_spend_limit_reached", "limit"), class: llm.QuotaExhausted},
	"an exhausted quota":                 {behave: llmserver.QuotaExhausted(), class: llm.QuotaExhausted, says: "increase the account's limit"},
	"500":                                {behave: llmserver.Broken(), class: llm.Unavailable, billed: true},
	"502 with HTML":                      {behave: sends(502, "text/html", html), class: llm.Unavailable, billed: true, says: "502 Bad Gateway"},
	"503 with a delay":                   {behave: llmserver.WithHeader("Retry-After", "30", fails(503, "server_error", "", "busy")), class: llm.Unavailable, billed: true, retryAfter: 30 * time.Second},
	"529":                                {behave: llmserver.Overloaded(), class: llm.Unavailable, billed: true},
	"503 while the model is loaded":      {behave: llmserver.Loading(), class: llm.Unavailable, says: "Loading model"},
	"a request that exceeds the context": {behave: llmserver.ContextExceeded(), class: llm.ConfigInvalid, says: "exceeds the available context size"},
	"a body of 10 MiB":                   {behave: llmserver.Huge(10 << 20), class: llm.TooLarge, billed: true},
	"401 with a body of 10 MiB":          {behave: sends(401, "application/json", strings.Repeat(" ", 10<<20)), class: llm.AuthFailed},
	"a redirect":                         {behave: llmserver.Redirect("http://elsewhere.invalid/"), class: llm.Unreachable, says: "model.baseURL"},
	"a redirect to the same server":      {behave: llmserver.Redirect("/v1/messages"), class: llm.Unreachable, says: "model.baseURL"},
	"HTML instead of JSON":               {behave: sends(200, "text/html", html), class: llm.InvalidOutput, billed: true, says: "model.baseURL"},
	"HTML with the content type of JSON": {behave: sends(200, "application/json", html), class: llm.InvalidOutput, billed: true},
	"JSON of another kind":               {behave: sends(200, "application/json", `{"status":"ok"}`), class: llm.InvalidOutput, billed: true, says: "model.baseURL"},
	"null":                               {behave: sends(200, "application/json", `null`), class: llm.InvalidOutput, billed: true},
	"a list":                             {behave: sends(200, "application/json", `[]`), class: llm.InvalidOutput, billed: true},
	"an empty body":                      {behave: sends(200, "application/json", ""), class: llm.InvalidOutput, billed: true},
	"no content":                         {behave: sends(204, "application/json", ""), class: llm.InvalidOutput, billed: true},
	"a connection that is closed without a response": {behave: llmserver.Drop(), class: llm.Unavailable, billed: true},
}

func TestBothBackendsReturnTheSameResults(t *testing.T) {
	for backendName, connect := range backends {
		for name, test := range conformance {
			t.Run(backendName+" and "+name, func(t *testing.T) {
				g := NewWithT(t)
				server := llmserver.Start(llmserver.Options{Key: key})
				defer server.Close()
				server.Queue(test.behave)
				backend := connect(server, options(client(t)))
				body, err := backend.Render(question, model)
				g.Expect(err).NotTo(HaveOccurred())

				response, err := backend.Call(t.Context(), body)

				g.Expect(server.Stats().Calls).To(Equal(1), "there are no retries")
				g.Expect(server.Journal()[0].Body).To(Equal(body), "Candor sends what Render returned")
				if test.class == "" {
					g.Expect(err).NotTo(HaveOccurred())
					expectResponse(g, response, test, server.Stats())
					return
				}
				expectError(g, err, test, server.Stats())
				g.Expect(response).To(BeZero())
			})
		}
	}
}

func expectResponse(g Gomega, response llm.Response, test row, stats llmserver.Stats) {
	g.Expect(response.Model).To(Equal(model.Name))
	g.Expect(response.Usage).To(Equal(llm.Usage{InputTokens: stats.InputTokens, OutputTokens: stats.OutputTokens}))
	hypotheses, err := llm.Decode(response.Text)
	g.Expect(hypotheses).To(Equal(test.decodes))
	if test.decodes == nil {
		expectError(g, err, row{class: llm.InvalidOutput, billed: true}, stats)
		return
	}
	g.Expect(err).NotTo(HaveOccurred())
}

func expectError(g Gomega, err error, test row, stats llmserver.Stats) {
	failure := (*llm.Error)(nil)
	g.Expect(errors.As(err, &failure)).To(BeTrue(), "%v", err)
	g.Expect(failure.Class).To(Equal(test.class), "%v", err)
	g.Expect(failure.RetryAfter).To(Equal(test.retryAfter))
	g.Expect(failure.Billed).To(Equal(test.billed))
	g.Expect(failure.Error()).To(ContainSubstring(test.says))
	g.Expect(failure.Error()).NotTo(MatchRegexp(`[\x00-\x1f]|`+key[:9]+`|Post "http`), "one line, without the key and the URL")
	if test.usage {
		g.Expect(failure.Usage).To(Equal(llm.Usage{InputTokens: stats.InputTokens, OutputTokens: stats.OutputTokens}))
	} else {
		g.Expect(failure.Usage).To(BeZero())
	}
}

func TestTimeoutsCanBeBilled(t *testing.T) {
	for backendName, connect := range backends {
		for name, test := range map[string]struct {
			gate   bool // the call ends as soon as the server has received the request
			behave llmserver.Behavior
			cause  error
		}{
			"no response before the deadline":                       {true, llmserver.Hang(), context.DeadlineExceeded},
			"no response before the request is canceled":            {true, llmserver.Hang(), context.Canceled},
			"an incomplete response before the deadline":            {false, llmserver.Slow(nil), context.DeadlineExceeded},
			"an incomplete response before the request is canceled": {false, llmserver.Slow(nil), context.Canceled},
		} {
			t.Run(backendName+" and "+name, func(t *testing.T) {
				g := NewWithT(t)
				server := llmserver.Start(llmserver.Options{Key: key})
				defer server.Close()
				ctx, gate, plain := newDeadline(test.cause), llmserver.NewGate(), client(t)
				gate.Open()
				server.Queue(gate.Then(test.behave))
				if test.gate {
					go func() {
						<-gate.Arrived()
						ctx.pass()
					}()
				} else {
					plain.Transport = onHeaders{plain.Transport, ctx.pass}
				}
				backend := connect(server, options(plain))
				body, err := backend.Render(question, model)
				g.Expect(err).NotTo(HaveOccurred())

				_, err = backend.Call(ctx, body)

				g.Expect(server.Stats().Calls).To(Equal(1))
				expectError(g, err, row{class: llm.Timeout, billed: true}, server.Stats())
				g.Expect(err).To(MatchError(test.cause))
			})
		}
	}
}

func TestErrorsBeforeSendingAreNotBilled(t *testing.T) {
	over, cancel := context.WithCancel(t.Context())
	cancel()
	gone := llmserver.Start(llmserver.Options{})
	gone.Close()
	unsigned := httptest.NewUnstartedServer(llmserver.New(llmserver.Options{}))
	unsigned.Config.ErrorLog = log.New(io.Discard, "", 0)
	unsigned.StartTLS()
	defer unsigned.Close()
	for backendName, connect := range backends {
		for name, test := range map[string]struct {
			ctx    context.Context
			change func(*llm.Options)
			row
		}{
			"a refused connection":                   {t.Context(), func(*llm.Options) {}, row{class: llm.Unreachable, says: "connection refused"}},
			"an untrusted certificate":               {t.Context(), func(o *llm.Options) { o.BaseURL = unsigned.URL }, row{class: llm.Unreachable, says: "certificate"}},
			"an address of cloud metadata":           {t.Context(), func(o *llm.Options) { o.BaseURL = "http://169.254.169.254/v1" }, row{class: llm.Unreachable, says: "169.254.169.254"}},
			"a canceled context":                     {over, func(*llm.Options) {}, row{class: llm.Unreachable, says: "the connection failed"}},
			"a key of two lines":                     {t.Context(), func(o *llm.Options) { o.Key = func() string { return key + "\n" + key } }, row{class: llm.AuthFailed, says: "single line of ASCII"}},
			"a key with other characters than ASCII": {t.Context(), func(o *llm.Options) { o.Key = func() string { return key + "é" } }, row{class: llm.AuthFailed, says: "single line of ASCII"}},
			"a base URL without a scheme":            {t.Context(), func(o *llm.Options) { o.BaseURL = "user:pass@example.com/" + key }, row{class: llm.Unreachable, says: "model.baseURL"}},
			"a base URL with another scheme":         {t.Context(), func(o *llm.Options) { o.BaseURL = "ftp://example.com" }, row{class: llm.Unreachable, says: "model.baseURL"}},
		} {
			t.Run(backendName+" and "+name, func(t *testing.T) {
				g := NewWithT(t)
				given := options(client(t))
				test.change(&given)
				backend := connect(gone, given)
				if given.BaseURL != "" {
					backend = map[string]llm.Backend{"anthropic": anthropic.New(given), "openai": openai.New(given)}[backendName]
				}
				body, err := backend.Render(question, model)
				g.Expect(err).NotTo(HaveOccurred())
				_, err = backend.Call(test.ctx, body)
				expectError(g, err, test.row, llmserver.Stats{})
				g.Expect(gone.Stats().Calls).To(BeZero())
			})
		}
	}
}

func TestUnexpectedTypesInAResponseAreIgnored(t *testing.T) {
	for name, test := range map[string]struct{ backend, response string }{
		"a decimal number and a string": {"openai", `{"model": "m", "choices": [{"index": "0", "message": {"content": "text"}}], "usage": {"prompt_tokens": 12.0, "completion_tokens": "3"}}`},
		"another type of a field":       {"openai", `{"model": ["m"], "choices": [{"message": {"content": "text"}}], "usage": {"prompt_tokens": 12, "completion_tokens": 3}}`},
		"a null value":                  {"anthropic", `{"type": "message", "stop_reason": null, "content": [{"type": "text", "text": "text"}], "usage": {"input_tokens": 12, "cache_read_input_tokens": null, "output_tokens": 3}}`},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			server := llmserver.Start(llmserver.Options{Key: key})
			defer server.Close()
			server.Queue(sends(200, "application/json", test.response))
			backend := backends[test.backend](server, options(client(t)))
			body, err := backend.Render(question, model)
			g.Expect(err).NotTo(HaveOccurred())
			response, err := backend.Call(t.Context(), body)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(response.Text).To(Equal("text"))
			g.Expect(response.Usage).To(Equal(llm.Usage{InputTokens: 12, OutputTokens: 3}))
		})
	}
}
