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
	"github.com/candor-dev/candor/internal/findings/llm"
	"github.com/candor-dev/candor/internal/findings/llm/anthropic"
	"github.com/candor-dev/candor/internal/findings/llm/openai"
	"github.com/candor-dev/candor/test/fakes/llmserver"
	"github.com/candor-dev/candor/test/support/golden"
)

const key = "sk-test-0123456789abcdef"

var (
	testPrompt = llm.Prompt{System: "Explain, and answer with JSON.", User: `{"lines":["CVE-2026-0001 openssl 3.0.1 3.0.2"]}`}
	model      = &candorv1alpha1.Model{Name: "some-model-5", MaxOutputTokens: 1024}
)

// backends holds a constructor for each Backend implementation. Each Backend connects to the fake LLM server.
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

func newOptions(client *http.Client) llm.Options {
	return llm.Options{Key: func() string { return key }, HTTP: client}
}

// manualDeadline is a context whose deadline is controlled by the test.
type manualDeadline struct {
	context.Context
	once    sync.Once
	expired chan struct{}
	err     error
}

func newManualDeadline(err error) *manualDeadline {
	return &manualDeadline{Context: context.Background(), expired: make(chan struct{}), err: err}
}

func (d *manualDeadline) expire()               { d.once.Do(func() { close(d.expired) }) }
func (d *manualDeadline) Done() <-chan struct{} { return d.expired }
func (d *manualDeadline) Err() error {
	select {
	case <-d.expired:
		return d.err
	default:
		return nil
	}
}

// callbackTransport wraps a RoundTripper and runs a callback when the response headers arrive.
type callbackTransport struct {
	http.RoundTripper
	onHeaders func()
}

func (o callbackTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := o.RoundTripper.RoundTrip(r)
	o.onHeaders()
	return response, err
}

const (
	validResponse = `{"hypotheses":[{"cause":"old image","rationale":"because","confidence":85,"recommendedAction":"Notify"}]}`
)

// testCase describes a server's behavior and the result expected from both backends.
type testCase struct {
	behavior llmserver.Behavior
	// reason is the expected ErrorReason. It is empty if the call should succeed.
	reason     llm.ErrorReason
	retryAfter time.Duration
	billed     bool
	// usage is true if the result is expected to include token usage.
	usage bool
	// wantMessage is a field name, value or server response that the error message must contain.
	wantMessage string
	// wantGolden is true if the error message must equal the test's golden message.
	wantGolden bool
	// wantHypotheses lists the hypotheses that the response should decode to.
	wantHypotheses []candorv1alpha1.Hypothesis
}

func newHypotheses(cause string, confidence int32, action candorv1alpha1.Action) []candorv1alpha1.Hypothesis {
	return []candorv1alpha1.Hypothesis{{Cause: cause, Rationale: "because", Confidence: confidence, RecommendedAction: action}}
}

func respondWithText(text string) llmserver.Behavior { return llmserver.Text(text) }

func respondWithBody(status int, contentType, body string) llmserver.Behavior {
	return llmserver.Raw(status, contentType, []byte(body))
}

func respondWithError(status int, kind, code, message string) llmserver.Behavior {
	return llmserver.Failure(status, kind, code, message)
}

func rateLimitWithHeader(name, value string) llmserver.Behavior {
	return llmserver.WithHeader("Date", "Mon, 30 Nov 2026 09:00:00 GMT", llmserver.WithHeader(name, value, llmserver.RateLimited("")))
}

const html = "<html><body>It works!</body></html>"

var conformanceCases = map[string]testCase{
	"a usable response":                     {behavior: respondWithText(validResponse), usage: true, wantHypotheses: newHypotheses("old image", 85, candorv1alpha1.ActionNotify)},
	"JSON in a Markdown block":              {behavior: respondWithText("Sure:\n```json\n" + validResponse + "\n```\n"), usage: true, wantHypotheses: newHypotheses("old image", 85, candorv1alpha1.ActionNotify)},
	"invalid UTF-8":                         {behavior: respondWithText(strings.Replace(validResponse, "old image", "old \xff\xfe image", 1)), usage: true, wantHypotheses: newHypotheses("old image", 85, candorv1alpha1.ActionNotify)},
	"a confidence between 0 and 1":          {behavior: respondWithText(strings.Replace(validResponse, "85", "0.85", 1)), usage: true, wantHypotheses: newHypotheses("old image", 85, candorv1alpha1.ActionNotify)},
	"an unknown action":                     {behavior: respondWithText(strings.Replace(validResponse, "Notify", "DeleteCluster", 1)), usage: true, wantHypotheses: newHypotheses("old image", 85, candorv1alpha1.ActionNone)},
	"an empty list":                         {behavior: respondWithText(`{"hypotheses":[]}`), usage: true},
	"punctuation copied from the example":   {behavior: respondWithText(strings.Replace(validResponse, "old image", "…", 1)), usage: true},
	"prose without JSON":                    {behavior: respondWithText("I think it is the image."), usage: true},
	"a truncated response":                  {behavior: llmserver.Truncated(), reason: llm.Truncated, billed: true, usage: true, wantMessage: "model.maxOutputTokens"},
	"a refusal":                             {behavior: llmserver.Refusal(), reason: llm.Refused, billed: true, usage: true, wantGolden: true},
	"400 for a key with several workspaces": {behavior: llmserver.WorkspaceRequired(), reason: llm.AuthFailed, wantMessage: "single workspace"},
	"400 for an invalid Gemini key":         {behavior: llmserver.GeminiKeyInvalid(), reason: llm.AuthFailed, wantMessage: "API key not valid"},
	"400 from a content filter":             {behavior: llmserver.PromptFiltered(), reason: llm.Refused, wantMessage: "content management policy"},
	"407":                                   {behavior: respondWithBody(407, "text/html", html), reason: llm.Unreachable, wantMessage: "Proxy Authentication Required"},
	"429 for an empty credit balance":       {behavior: respondWithError(429, "requests", "credit_balance_exhausted", "no"), reason: llm.QuotaExhausted},
	"429 for a project's spending limit":    {behavior: respondWithError(429, "requests", "project_spend_limit_exceeded", "no"), reason: llm.QuotaExhausted},
	"reasoning that uses all tokens":        {behavior: llmserver.Reasoning(), reason: llm.Truncated, billed: true, usage: true, wantMessage: "model.reasoningEffort"},
	"400":                                   {behavior: respondWithError(400, "invalid_request_error", "", "that is wrong"), reason: llm.ConfigInvalid, wantMessage: "400 Bad Request: that is wrong"},
	"400 for an account without credit":     {behavior: respondWithError(400, "invalid_request_error", "", "Your credit balance is too low to access the API."), reason: llm.QuotaExhausted, wantGolden: true},
	"400 for an unknown model":              {behavior: respondWithError(400, "invalid_request_error", "model_not_found", "no"), reason: llm.ModelNotFound},
	"401":                                   {behavior: respondWithError(401, "authentication_error", "", "wrong key"), reason: llm.AuthFailed, wantGolden: true},
	"402":                                   {behavior: respondWithError(402, "billing_error", "", "pay"), reason: llm.QuotaExhausted},
	"403":                                   {behavior: respondWithError(403, "permission_error", "", "not you"), reason: llm.AuthFailed},
	"404":                                   {behavior: respondWithError(404, "not_found_error", "", "model: some-model-5"), reason: llm.ModelNotFound, wantGolden: true},
	"404 without JSON":                      {behavior: respondWithBody(404, "text/plain", "404 page not found"), reason: llm.ModelNotFound, wantGolden: true},
	"404 whose error is a string":           {behavior: respondWithBody(404, "application/json", `{"error":"no such model, pull it first"}`), reason: llm.ModelNotFound, wantMessage: "pull it first"},
	"408":                                   {behavior: respondWithError(408, "timeout", "", "too slow"), reason: llm.Unavailable},
	"409":                                   {behavior: respondWithError(409, "conflict_error", "", "again"), reason: llm.Unavailable},
	"413":                                   {behavior: respondWithError(413, "request_too_large", "", "too large"), reason: llm.ConfigInvalid},
	"422 with a detail":                     {behavior: respondWithBody(422, "application/json", `{"detail":"unknown field"}`), reason: llm.ConfigInvalid, wantMessage: "unknown field"},
	"429 with a delay in seconds":           {behavior: llmserver.RateLimited("7"), reason: llm.RateLimited, retryAfter: 7 * time.Second},
	"429 with a date":                       {behavior: rateLimitWithHeader("Retry-After", "Mon, 30 Nov 2026 09:01:30 GMT"), reason: llm.RateLimited, retryAfter: 90 * time.Second},
	"429 with a date in the past":           {behavior: rateLimitWithHeader("Retry-After", "Mon, 30 Nov 2026 08:00:00 GMT"), reason: llm.RateLimited},
	"429 with a one-day delay":              {behavior: llmserver.RateLimited("86400"), reason: llm.RateLimited, retryAfter: time.Hour},
	"429 with a negative delay":             {behavior: llmserver.RateLimited("-5"), reason: llm.RateLimited},
	"429 with an invalid delay":             {behavior: llmserver.RateLimited("soon"), reason: llm.RateLimited},
	"429 without a delay":                   {behavior: llmserver.RateLimited(""), reason: llm.RateLimited},
	"429 for a spending limit":              {behavior: respondWithError(429, "rate_limit_error", "enforced_spend_limit_reached", "limit"), reason: llm.QuotaExhausted},
	"an exhausted quota":                    {behavior: llmserver.QuotaExhausted(), reason: llm.QuotaExhausted, wantGolden: true},
	"500":                                   {behavior: llmserver.Broken(), reason: llm.Unavailable, billed: true},
	"502 with HTML":                         {behavior: respondWithBody(502, "text/html", html), reason: llm.Unavailable, billed: true, wantMessage: "502 Bad Gateway"},
	"503 with a delay":                      {behavior: llmserver.WithHeader("Retry-After", "30", respondWithError(503, "server_error", "", "busy")), reason: llm.Unavailable, billed: true, retryAfter: 30 * time.Second},
	"529":                                   {behavior: llmserver.Overloaded(), reason: llm.Unavailable, billed: true},
	"503 while the model is loading":        {behavior: llmserver.Loading(), reason: llm.Unavailable, wantMessage: "Loading model"},
	"a request that exceeds the context window": {behavior: llmserver.ContextExceeded(), reason: llm.ConfigInvalid, wantMessage: "exceeds the available context size"},
	"a 10 MiB body":                 {behavior: llmserver.Huge(10 << 20), reason: llm.TooLarge, billed: true},
	"401 with a 10 MiB body":        {behavior: respondWithBody(401, "application/json", strings.Repeat(" ", 10<<20)), reason: llm.AuthFailed},
	"a redirect":                    {behavior: llmserver.Redirect("http://elsewhere.invalid/"), reason: llm.Unreachable, wantMessage: "model.baseURL"},
	"a redirect to the same server": {behavior: llmserver.Redirect("/v1/messages"), reason: llm.Unreachable, wantMessage: "model.baseURL"},
	"HTML instead of JSON":          {behavior: respondWithBody(200, "text/html", html), reason: llm.InvalidOutput, billed: true, wantMessage: "model.baseURL"},
	"HTML with a JSON content type": {behavior: respondWithBody(200, "application/json", html), reason: llm.InvalidOutput, billed: true},
	"unrelated JSON":                {behavior: respondWithBody(200, "application/json", `{"status":"ok"}`), reason: llm.InvalidOutput, billed: true, wantMessage: "model.baseURL"},
	"null":                          {behavior: respondWithBody(200, "application/json", `null`), reason: llm.InvalidOutput, billed: true},
	"a list":                        {behavior: respondWithBody(200, "application/json", `[]`), reason: llm.InvalidOutput, billed: true},
	"an empty body":                 {behavior: respondWithBody(200, "application/json", ""), reason: llm.InvalidOutput, billed: true},
	"no content":                    {behavior: respondWithBody(204, "application/json", ""), reason: llm.InvalidOutput, billed: true},
	"a connection that is closed without a response": {behavior: llmserver.Drop(), reason: llm.Unavailable, billed: true},
}

func TestBothBackendsReturnTheSameResults(t *testing.T) {
	for backendName, newBackend := range backends {
		for name, test := range conformanceCases {
			t.Run(backendName+" and "+name, func(t *testing.T) {
				g := NewWithT(t)
				server := llmserver.Start(llmserver.Options{Key: key})
				defer server.Close()
				server.Queue(test.behavior)
				backend := newBackend(server, newOptions(newClient(t)))
				body, err := backend.Render(testPrompt, model)
				g.Expect(err).NotTo(HaveOccurred())

				response, err := backend.Call(t.Context(), body)

				g.Expect(server.Stats().Calls).To(Equal(1), "there are no retries")
				g.Expect(server.Journal()[0].Body).To(Equal(body), "Call sends the output of Render unchanged")
				if test.reason == "" {
					g.Expect(err).NotTo(HaveOccurred())
					expectResponse(g, response, test, server.Stats())
					return
				}
				expectError(g, err, test, server.Stats())
				if test.wantGolden {
					g.Expect(err).To(MatchError(golden.Message(t)))
				}
				g.Expect(response).To(BeZero())
			})
		}
	}
}

func expectResponse(g Gomega, response llm.Response, test testCase, stats llmserver.Stats) {
	g.Expect(response.Model).To(Equal(model.Name))
	g.Expect(response.Usage).To(Equal(llm.Usage{InputTokens: stats.InputTokens, OutputTokens: stats.OutputTokens}))
	hypotheses, err := llm.Decode(response.Text)
	g.Expect(hypotheses).To(Equal(test.wantHypotheses))
	if test.wantHypotheses == nil {
		expectError(g, err, testCase{reason: llm.InvalidOutput, billed: true}, stats)
		return
	}
	g.Expect(err).NotTo(HaveOccurred())
}

func expectError(g Gomega, err error, test testCase, stats llmserver.Stats) {
	failure := (*llm.Error)(nil)
	g.Expect(errors.As(err, &failure)).To(BeTrue(), "%v", err)
	g.Expect(failure.Reason).To(Equal(test.reason), "%v", err)
	g.Expect(failure.RetryAfter).To(Equal(test.retryAfter))
	g.Expect(failure.Billed).To(Equal(test.billed))
	g.Expect(failure.Error()).To(ContainSubstring(test.wantMessage))
	g.Expect(failure.Error()).NotTo(MatchRegexp(`[\x00-\x1f]|`+key[:9]+`|Post "http`), "one line, without the key and the URL")
	if test.usage {
		g.Expect(failure.Usage).To(Equal(llm.Usage{InputTokens: stats.InputTokens, OutputTokens: stats.OutputTokens}))
	} else {
		g.Expect(failure.Usage).To(BeZero())
	}
}

func TestTimeoutsCanBeBilled(t *testing.T) {
	for backendName, newBackend := range backends {
		for name, test := range map[string]struct {
			gate     bool // the call ends as soon as the server has received the request
			behavior llmserver.Behavior
			cause    error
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
				ctx, gate, httpClient := newManualDeadline(test.cause), llmserver.NewGate(), newClient(t)
				gate.Open()
				server.Queue(gate.Then(test.behavior))
				if test.gate {
					go func() {
						<-gate.Arrived()
						ctx.expire()
					}()
				} else {
					httpClient.Transport = callbackTransport{httpClient.Transport, ctx.expire}
				}
				backend := newBackend(server, newOptions(httpClient))
				body, err := backend.Render(testPrompt, model)
				g.Expect(err).NotTo(HaveOccurred())

				_, err = backend.Call(ctx, body)

				g.Expect(server.Stats().Calls).To(Equal(1))
				expectError(g, err, testCase{reason: llm.Timeout, billed: true}, server.Stats())
				g.Expect(err).To(MatchError(test.cause))
			})
		}
	}
}

func TestErrorsBeforeSendingAreNotBilled(t *testing.T) {
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	closedServer := llmserver.Start(llmserver.Options{})
	closedServer.Close()
	untrusted := httptest.NewUnstartedServer(llmserver.New(llmserver.Options{}))
	untrusted.Config.ErrorLog = log.New(io.Discard, "", 0)
	untrusted.StartTLS()
	defer untrusted.Close()
	for backendName, newBackend := range backends {
		for name, test := range map[string]struct {
			ctx    context.Context
			change func(*llm.Options)
			testCase
		}{
			"a refused connection":                  {t.Context(), func(*llm.Options) {}, testCase{reason: llm.Unreachable, wantMessage: "connection refused"}},
			"an untrusted certificate":              {t.Context(), func(o *llm.Options) { o.BaseURL = untrusted.URL }, testCase{reason: llm.Unreachable, wantMessage: "candor-trusted-ca"}},
			"a cloud metadata address":              {t.Context(), func(o *llm.Options) { o.BaseURL = "http://169.254.169.254/v1" }, testCase{reason: llm.Unreachable, wantMessage: "169.254.169.254"}},
			"a canceled context":                    {canceled, func(*llm.Options) {}, testCase{reason: llm.Unreachable, wantGolden: true}},
			"a multi-line key":                      {t.Context(), func(o *llm.Options) { o.Key = func() string { return key + "\n" + key } }, testCase{reason: llm.AuthFailed, wantGolden: true}},
			"a key with non-ASCII characters":       {t.Context(), func(o *llm.Options) { o.Key = func() string { return key + "é" } }, testCase{reason: llm.AuthFailed, wantGolden: true}},
			"a base URL without a scheme":           {t.Context(), func(o *llm.Options) { o.BaseURL = "user:pass@example.com/" + key }, testCase{reason: llm.Unreachable, wantMessage: "model.baseURL"}},
			"a base URL with an unsupported scheme": {t.Context(), func(o *llm.Options) { o.BaseURL = "ftp://example.com" }, testCase{reason: llm.Unreachable, wantMessage: "model.baseURL"}},
		} {
			t.Run(backendName+" and "+name, func(t *testing.T) {
				g := NewWithT(t)
				opts := newOptions(newClient(t))
				test.change(&opts)
				backend := newBackend(closedServer, opts)
				if opts.BaseURL != "" {
					backend = map[string]llm.Backend{"anthropic": anthropic.New(opts), "openai": openai.New(opts)}[backendName]
				}
				body, err := backend.Render(testPrompt, model)
				g.Expect(err).NotTo(HaveOccurred())
				_, err = backend.Call(test.ctx, body)
				expectError(g, err, test.testCase, llmserver.Stats{})
				if test.wantGolden {
					g.Expect(err).To(MatchError(golden.Message(t)))
				}
				g.Expect(closedServer.Stats().Calls).To(BeZero())
			})
		}
	}
}

func TestUnexpectedTypesInAResponseAreIgnored(t *testing.T) {
	for name, test := range map[string]struct{ backend, response string }{
		"a decimal number and a string": {"openai", `{"model": "m", "choices": [{"index": "0", "message": {"content": "text"}}], "usage": {"prompt_tokens": 12.0, "completion_tokens": "3"}}`},
		"a field with the wrong type":   {"openai", `{"model": ["m"], "choices": [{"message": {"content": "text"}}], "usage": {"prompt_tokens": 12, "completion_tokens": 3}}`},
		"a null value":                  {"anthropic", `{"type": "message", "stop_reason": null, "content": [{"type": "text", "text": "text"}], "usage": {"input_tokens": 12, "cache_read_input_tokens": null, "output_tokens": 3}}`},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			server := llmserver.Start(llmserver.Options{Key: key})
			defer server.Close()
			server.Queue(respondWithBody(200, "application/json", test.response))
			backend := backends[test.backend](server, newOptions(newClient(t)))
			body, err := backend.Render(testPrompt, model)
			g.Expect(err).NotTo(HaveOccurred())
			response, err := backend.Call(t.Context(), body)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(response.Text).To(Equal("text"))
			g.Expect(response.Usage).To(Equal(llm.Usage{InputTokens: 12, OutputTokens: 3}))
		})
	}
}
