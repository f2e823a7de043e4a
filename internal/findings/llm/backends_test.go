// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llm_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"

	. "github.com/onsi/gomega"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/egress"
	"github.com/candor-dev/candor/internal/egress/netguard"
	"github.com/candor-dev/candor/internal/findings/llm"
	"github.com/candor-dev/candor/internal/findings/llm/anthropic"
	"github.com/candor-dev/candor/internal/findings/llm/openai"
	"github.com/candor-dev/candor/test/fakes/llmserver"
	"github.com/candor-dev/candor/test/support/golden"
)

// newClient returns an HTTP client with the same restrictions as the manager's client.
func newClient(t *testing.T) *http.Client {
	t.Helper()
	guard, err := netguard.New(netguard.Administrator, netguard.Options{})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	httpClient, err := egress.NewClient(egress.Options{Guard: guard, MaxBody: llm.MaxResponse})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(httpClient.CloseIdleConnections)
	return httpClient
}

func encodeSchema(t *testing.T) string {
	t.Helper()
	schema, err := json.Marshal(llm.Schema())
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	return string(schema)
}

func TestSchemaMatchesTheGoldenFile(t *testing.T) {
	schema, err := json.MarshalIndent(llm.Schema(), "", "  ")
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	NewWithT(t).Expect(string(schema)).To(golden.Message(t))
}

func TestRender(t *testing.T) {
	schema := encodeSchema(t)
	full, short := llm.Prompt{System: "Be brief.", User: `say "<JSON>"`}, llm.Prompt{User: "hi"}
	for name, test := range map[string]struct {
		backend llm.Backend
		prompt  llm.Prompt
		model   *candorv1alpha1.Model
		want    string
	}{
		"the Messages API": {
			anthropic.New(newOptions(nil)), full, model, `{"max_tokens":1024,"messages":[{"role":"user","content":"say \"\u003cJSON\u003e\""}],` +
				`"model":"some-model-5","output_config":{"format":{"schema":` + schema + `,"type":"json_schema"}},"system":"Be brief."}`,
		},
		"the Messages API without a system prompt": {
			anthropic.New(newOptions(nil)), short, model, `{"max_tokens":1024,"messages":[{"role":"user","content":"hi"}],` +
				`"model":"some-model-5","output_config":{"format":{"schema":` + schema + `,"type":"json_schema"}}}`,
		},
		"the Chat Completions API": {
			openai.New(newOptions(nil)), full, model, `{"messages":[{"role":"system","content":"Be brief."},{"role":"user","content":"say \"\u003cJSON\u003e\""}],` +
				`"model":"some-model-5","max_completion_tokens":1024,"response_format":{"type":"json_schema","json_schema":{"name":"hypotheses","schema":` + schema + `,"strict":true}}}`,
		},
		"a server that requires max_tokens and does not support JSON schemas": {
			openai.New(newOptions(nil)), short,
			&candorv1alpha1.Model{Name: "m", MaxOutputTokens: 1, StructuredOutput: "JSONObject", TokenLimitParameter: "MaxTokens"},
			`{"messages":[{"role":"user","content":"hi"}],"model":"m","max_tokens":1,"response_format":{"type":"json_object"}}`,
		},
		"a server without structured output": {
			openai.New(newOptions(nil)), short,
			&candorv1alpha1.Model{Name: "m", MaxOutputTokens: 1, StructuredOutput: "None", TokenLimitParameter: "MaxCompletionTokens"},
			`{"messages":[{"role":"user","content":"hi"}],"model":"m","max_completion_tokens":1}`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			body, err := test.backend.Render(test.prompt, test.model)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(body).To(MatchJSON(test.want))
			for range 100 {
				again, err := test.backend.Render(test.prompt, test.model)
				g.Expect(err).NotTo(HaveOccurred())
				g.Expect(string(again)).To(Equal(string(body)), "identical prompts must produce identical requests")
			}
		})
	}
}

func allBackends() []llm.Backend {
	return []llm.Backend{anthropic.New(newOptions(nil)), openai.New(newOptions(nil))}
}

func TestSchemaUsesOnlyFeaturesThatAllProvidersSupport(t *testing.T) {
	g := NewWithT(t)
	for _, backend := range allBackends() {
		body, err := backend.Render(testPrompt, model)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(string(body)).To(ContainSubstring(encodeSchema(t)), "all backends send the same schema")
		var request any
		g.Expect(json.Unmarshal(body, &request)).To(Succeed())
		forEachObject(request, func(object map[string]any) {
			for _, unsupported := range []string{"minimum", "maximum", "minItems", "maxItems", "minLength", "maxLength", "pattern", "temperature", "top_p", "thinking", "effort", "stream"} {
				g.Expect(object).NotTo(HaveKey(unsupported))
			}
			if object["type"] != "object" {
				return
			}
			required := make(map[string]any)
			for _, name := range object["required"].([]any) {
				required[name.(string)] = true
			}
			g.Expect(object["additionalProperties"]).To(BeFalse())
			g.Expect(required).To(HaveLen(len(object["properties"].(map[string]any))))
		})
	}
}

func forEachObject(value any, visit func(map[string]any)) {
	switch value := value.(type) {
	case map[string]any:
		visit(value)
		for _, child := range value {
			forEachObject(child, visit)
		}
	case []any:
		for _, child := range value {
			forEachObject(child, visit)
		}
	}
}

func TestServersAcceptAllModelSettings(t *testing.T) {
	for name, test := range map[string]struct {
		backend string
		model   *candorv1alpha1.Model
	}{
		"an Anthropic model":                            {"anthropic", &candorv1alpha1.Model{Name: "claude-sonnet-5", MaxOutputTokens: 128}},
		"an OpenAI model":                               {"openai", &candorv1alpha1.Model{Name: "gpt-5.5", MaxOutputTokens: 128}},
		"an OpenAI model with explicit defaults":        {"openai", &candorv1alpha1.Model{Name: "o4-mini", MaxOutputTokens: 128, StructuredOutput: "JSONSchema", TokenLimitParameter: "MaxCompletionTokens"}},
		"a compatible server":                           {"openai", &candorv1alpha1.Model{Name: "llama4", MaxOutputTokens: 128, StructuredOutput: "JSONObject", TokenLimitParameter: "MaxTokens"}},
		"a compatible server without structured output": {"openai", &candorv1alpha1.Model{Name: "llama4", MaxOutputTokens: 128, StructuredOutput: "None", TokenLimitParameter: "MaxTokens"}},
	} {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			server := llmserver.Start(llmserver.Options{Key: key})
			defer server.Close()
			server.Queue(respondWithText(validResponse))
			backend := backends[test.backend](server, newOptions(newClient(t)))
			prompt := llm.Compose(candorv1alpha1.FindingSpec{}, "team-a", candorv1alpha1.SharingCluster)
			body, err := backend.Render(prompt, test.model)
			g.Expect(err).NotTo(HaveOccurred())
			response, err := backend.Call(t.Context(), body)
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(response.Text).To(Equal(validResponse))
			call := server.Journal()[0]
			g.Expect(llm.Prompt{System: call.System, User: call.User}).To(Equal(prompt))
			g.Expect(call.MaxTokens).To(BeEquivalentTo(128))
		})
	}
}

func TestKeys(t *testing.T) {
	for backendName, newBackend := range backends {
		for name, test := range map[string]struct {
			keys []string // the API key for each call
			want map[string][]string
		}{
			"the current key is sent": {[]string{"old-key", "new-key"}, map[string][]string{
				"anthropic": {"old-key ", "new-key "}, "openai": {" Bearer old-key", " Bearer new-key"},
			}},
			"whitespace around a key is trimmed": {[]string{" \t" + key + "\n"}, map[string][]string{"anthropic": {key + " "}, "openai": {" Bearer " + key}}},
			"without a key":                      {[]string{"", "\n"}, map[string][]string{"openai": {" ", " "}}},
		} {
			t.Run(backendName+": "+name, func(t *testing.T) {
				g := NewWithT(t)
				server := llmserver.Start(llmserver.Options{})
				defer server.Close()
				opts, next := newOptions(newClient(t)), 0
				opts.Key = func() string {
					next++
					return test.keys[next-1]
				}
				backend := newBackend(server, opts)
				body, err := backend.Render(testPrompt, model)
				g.Expect(err).NotTo(HaveOccurred())
				for range test.keys {
					if _, err := backend.Call(t.Context(), body); test.want[backendName] == nil {
						expectError(g, err, testCase{reason: llm.AuthFailed, wantMessage: "anthropic-api-key"}, llmserver.Stats{})
					} else {
						g.Expect(err).NotTo(HaveOccurred())
					}
				}
				var sent []string
				for _, call := range server.Journal() {
					sent = append(sent, call.Header.Get("x-api-key")+" "+call.Header.Get("Authorization"))
				}
				g.Expect(sent).To(Equal(test.want[backendName]))
			})
		}
	}
}

func TestErrorsQuoteServersSafely(t *testing.T) {
	long := strings.Repeat("word ", 2000)
	for backendName, newBackend := range backends {
		for name, test := range map[string]struct{ serverMessage, want string }{
			"the key is removed": {"no such key: " + key + ", sorry", "no such key: [key], sorry"},
			"the key is removed if it contains invisible characters": {"no such key: " + key[:9] + "\x00\u200b" + key[9:], "no such key: [key]"},
			"the key is removed at the end of a long text":           {long[:190] + key + key + key, long[:190] + "[key]"},
			"multiple lines are collapsed":                           {"a\r\n\x1b[31mb\tc", "a [31mb c"},
		} {
			t.Run(backendName+": "+name, func(t *testing.T) {
				g := NewWithT(t)
				server := llmserver.Start(llmserver.Options{Key: key})
				defer server.Close()
				server.Queue(respondWithError(400, "invalid_request_error", "", test.serverMessage))
				backend := newBackend(server, newOptions(newClient(t)))
				body, err := backend.Render(testPrompt, model)
				g.Expect(err).NotTo(HaveOccurred())
				_, err = backend.Call(t.Context(), body)
				expectError(g, err, testCase{reason: llm.ConfigInvalid, wantMessage: test.want}, llmserver.Stats{})
				g.Expect(len(err.Error())).To(BeNumerically("<", 260))
			})
		}
	}
}

func TestResponseMetadataIsLimited(t *testing.T) {
	g := NewWithT(t)
	server := llmserver.Start(llmserver.Options{})
	defer server.Close()
	name := "a\n" + key + strings.Repeat("b", 500)
	completion := map[string]any{
		"id": "1", "object": "chat.completion", "model": name, "choices": []any{map[string]any{"finish_reason": "stop", "message": map[string]any{"content": validResponse}}},
		"usage": map[string]any{"prompt_tokens": -5, "completion_tokens": 1e18},
	}
	body, err := json.Marshal(completion)
	g.Expect(err).NotTo(HaveOccurred())
	server.Queue(llmserver.WithHeader("X-Request-Id", strings.Repeat("r", 500), respondWithBody(200, "application/json", string(body))))
	backend := backends["openai"](server, newOptions(newClient(t)))
	request, err := backend.Render(testPrompt, model)
	g.Expect(err).NotTo(HaveOccurred())
	response, err := backend.Call(t.Context(), request)
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(response.Model).To(HavePrefix("a [key]bbb"))
	g.Expect(len(response.Model)).To(BeNumerically("<=", 128))
	g.Expect(response.Usage).To(Equal(llm.Usage{OutputTokens: 1 << 31}), "a negative number of tokens would increase the budget")
}

func TestBackendsAreSafeForConcurrentUse(t *testing.T) {
	const callers = 16
	for name, newBackend := range backends {
		t.Run(name, func(t *testing.T) {
			g := NewWithT(t)
			server, gate := llmserver.Start(llmserver.Options{Key: key}), llmserver.NewGate()
			defer server.Close()
			server.Script(func(call *llmserver.Call) llmserver.Behavior { return gate.Then(respondWithText(call.User)) })
			backend := newBackend(server, newOptions(newClient(t)))
			var group sync.WaitGroup
			failures := make([]error, callers)
			for i := range callers {
				group.Go(func() {
					user := fmt.Sprintf("caller %d asks for JSON", i)
					body, err := backend.Render(llm.Prompt{User: user}, model)
					if err == nil {
						var response llm.Response
						if response, err = backend.Call(t.Context(), body); err == nil && response.Text != user {
							err = fmt.Errorf("caller %d got the response %q", i, response.Text)
						}
					}
					failures[i] = err
				})
			}
			for range callers {
				<-gate.Arrived()
			}
			gate.Open()
			group.Wait()
			g.Expect(errors.Join(failures...)).NotTo(HaveOccurred())
			g.Expect(server.Stats().MaxConcurrent).To(Equal(callers))
		})
	}
}
