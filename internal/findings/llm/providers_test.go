// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/llm"
	"github.com/candor-dev/candor/internal/findings/llm/openai"
	"github.com/candor-dev/candor/test/fakes/llmserver"
)

// callFake sends one request to a new fake LLM service.
func callFake(t *testing.T, api string, model *candorv1alpha1.Model, behavior llmserver.Behavior) (llm.Response, *llmserver.Server, error) {
	t.Helper()
	server := llmserver.Start(llmserver.Options{Key: key})
	t.Cleanup(server.Close)
	server.Queue(behavior)
	backend := backends[api](server, newOptions(newClient(t)))
	body, err := backend.Render(testPrompt, model)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	response, err := backend.Call(t.Context(), body)
	return response, server, err
}

func TestReasoningEffortIsSentAndReasoningIsCounted(t *testing.T) {
	for name, api := range map[string]string{"claude-haiku-5-5": "anthropic", "gpt-5.5": "openai", "gemini-3-flash": "openai"} {
		for _, effort := range []candorv1alpha1.ReasoningEffort{"", "None", "Low", "Medium", "High"} {
			t.Run(fmt.Sprintf("%s with effort %q", name, effort), func(t *testing.T) {
				g, model := NewWithT(t), &candorv1alpha1.Model{Name: name, MaxOutputTokens: 4096, ReasoningEffort: effort}
				response, server, err := callFake(t, api, model, llmserver.Reasoning())
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(server.Journal()[0].Effort).To(Equal(strings.ToLower(string(effort))))
				g.Expect(llm.Decode(response.Text)).NotTo(BeEmpty())
				g.Expect(response.Usage).To(Equal(llm.Usage{InputTokens: server.Stats().InputTokens, OutputTokens: server.Stats().OutputTokens}))
			})
		}
	}
}

func TestClaudeOnBedrockWorksWithoutStructuredOutput(t *testing.T) {
	g, model := NewWithT(t), &candorv1alpha1.Model{Name: "anthropic.claude-haiku-5-5", MaxOutputTokens: 1024}
	_, _, err := callFake(t, "anthropic", model, llmserver.Fenced())
	g.Expect(err).To(MatchError(ContainSubstring("output_config.format")))

	model.StructuredOutput = candorv1alpha1.StructuredOutputNone
	response, server, err := callFake(t, "anthropic", model, llmserver.Fenced())
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(llm.Decode(response.Text)).NotTo(BeEmpty())
	g.Expect(string(server.Journal()[0].Body)).NotTo(ContainSubstring("output_config"))
}

func TestRefusalIncludesItsCategory(t *testing.T) {
	_, _, err := callFake(t, "anthropic", model, llmserver.CyberRefusal())
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("(category: cyber)")))
}

func TestContentCanBeAListOfParts(t *testing.T) {
	const body = `{"choices": [{"finish_reason": "stop", "message": {"content": [
		{"type": "thinking", "thinking": [{"type": "text", "text": "draft"}]}, {"type": "text", "text": "one "}, {"type": "text", "text": "two"}]}}]}`
	response, _, err := callFake(t, "openai", model, respondWithBody(200, "application/json", body))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(response.Text).To(Equal("one two"))
}

func TestDraftsInReasoningAreIgnored(t *testing.T) {
	withCause := func(cause string) string { return strings.Replace(validResponse, "old image", cause, 1) }
	draft := withCause("draft")
	for name, test := range map[string]struct{ text, cause string }{
		"between tags":                {"<think>" + draft + "</think>\n" + validResponse, "old image"},
		"without an opening tag":      {draft + "</think>" + validResponse, "old image"},
		"without a closing tag":       {"\n<think>" + draft, ""},
		"without a response":          {"<think>" + draft + "</think>", ""},
		"but not a tag in a response": {withCause("old </think> image"), "old image"},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			hypotheses, err := llm.Decode(test.text)
			if test.cause == "" {
				expectError(g, err, testCase{reason: llm.InvalidOutput, billed: true}, llmserver.Stats{})
				return
			}
			g.Expect(hypotheses).To(ConsistOf(HaveField("Cause", test.cause)))
		})
	}
}

func TestErrorsNameTheProxy(t *testing.T) {
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusProxyAuthRequired) }))
	defer proxy.Close()
	server := httptest.NewServer(llmserver.New(llmserver.Options{}))
	defer server.Close()
	address := &url.URL{Scheme: "http", User: url.UserPassword("user", "hunter2"), Host: proxy.Listener.Addr().String()}
	for _, scheme := range []string{"http", "https"} {
		t.Run(scheme, func(t *testing.T) {
			g := NewWithT(t)
			options := newOptions(&http.Client{Transport: &http.Transport{Proxy: http.ProxyURL(address)}})
			options.BaseURL, options.Proxy = scheme+"://"+server.Listener.Addr().String()+"/v1", http.ProxyURL(address)
			_, err := openai.New(options).Call(t.Context(), []byte("{}"))
			expectError(g, err, testCase{reason: llm.Unreachable, wantMessage: "the proxy " + address.Host}, llmserver.Stats{})
			g.Expect(err.Error()).To(And(ContainSubstring("NO_PROXY"), Not(ContainSubstring("hunter2"))))
		})
	}
}
