// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package llmserver_test

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"

	. "github.com/onsi/gomega"

	"github.com/candor-dev/candor/test/fakes/llmserver"
)

type object = map[string]any

const key = "sk-secret"

func parse(text string) object {
	var value object
	if err := json.Unmarshal([]byte(text), &value); err != nil {
		panic(err)
	}
	return value
}

func message() object {
	return parse(`{"model":"claude-sonnet-5","max_tokens":1024,"system":[{"type":"text","text":"Be brief."}],
		"messages":[{"role":"user","content":[{"type":"text","text":"CVE-2026-0001 in openssl"}]}],
		"output_config":{"format":{"type":"json_schema","schema":{"type":"object","properties":{"list":{"type":"array","items":{"type":"object",
			"properties":{"n":{"type":"integer"},"s":{"type":"string"}},"required":["n","s"],"additionalProperties":false}}},
			"required":["list"],"additionalProperties":false}}}}`)
}

func completion() object {
	return parse(`{"model":"gpt-5.5","max_completion_tokens":1024,
		"messages":[{"role":"system","content":"Be brief."},{"role":"user","content":"CVE-2026-0001 in openssl"}],
		"response_format":{"type":"json_schema","json_schema":{"name":"list","strict":true,"schema":{"type":"object","properties":{"list":{"type":"array","items":{"type":"object",
			"properties":{"n":{"type":"integer"},"s":{"type":"string"}},"required":["n","s"],"additionalProperties":false}}},
			"required":["list"],"additionalProperties":false}}}}`)
}

// objectAt returns the nested object at the given key path.
func objectAt(value object, path ...string) object {
	for _, name := range path {
		value = value[name].(object)
	}
	return value
}

func items(request object, path ...string) object {
	return objectAt(request, append(path, "schema", "properties", "list", "items", "properties")...)
}

var formats = map[llmserver.Protocol][]string{llmserver.Anthropic: {"output_config", "format"}, llmserver.OpenAI: {"response_format", "json_schema"}}

func send(t *testing.T, address string, header map[string]string, body any) (status int, result object, headers http.Header) {
	t.Helper()
	raw, isText := body.(string)
	if !isText {
		encoded, err := json.Marshal(body)
		NewWithT(t).Expect(err).NotTo(HaveOccurred())
		raw = string(encoded)
	}
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, address, strings.NewReader(raw))
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	for name, value := range header {
		request.Header.Set(name, value)
	}
	response, err := http.DefaultClient.Do(request)
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	defer func() { _ = response.Body.Close() }()
	NewWithT(t).Expect(json.NewDecoder(response.Body).Decode(&result)).To(Succeed())
	return response.StatusCode, result, response.Header
}

func validHeaders(protocol llmserver.Protocol) map[string]string {
	if protocol == llmserver.Anthropic {
		return map[string]string{"Content-Type": "application/json", "x-api-key": key, "anthropic-version": "2026-10-21"}
	}
	return map[string]string{"Content-Type": "application/json; charset=utf-8", "Authorization": "Bearer " + key}
}

func endpointURL(server *llmserver.Server, protocol llmserver.Protocol) string {
	if protocol == llmserver.Anthropic {
		return server.AnthropicURL() + "/v1/messages"
	}
	return server.OpenAIURL() + "/chat/completions"
}

func validRequest(protocol llmserver.Protocol) object {
	if protocol == llmserver.Anthropic {
		return message()
	}
	return completion()
}

func extractContent(protocol llmserver.Protocol, result object) (text string, stopReason any) {
	if protocol == a {
		for _, block := range result["content"].([]any) {
			text += block.(object)["text"].(string)
		}
		return text, result["stop_reason"]
	}
	choice := result["choices"].([]any)[0].(object)
	text, _ = objectAt(choice, "message")["content"].(string)
	return text, choice["finish_reason"]
}

func TestServerReturnsValidResponses(t *testing.T) {
	for _, protocol := range []llmserver.Protocol{a, o} {
		t.Run(string(protocol), func(t *testing.T) {
			g := NewWithT(t)
			server := llmserver.Start(llmserver.Options{Key: key})
			defer server.Close()
			seen := map[int]bool{}
			for range 2 { // the same request gets the same response
				for _, user := range []string{"CVE-2026-0001", "CVE-2026-0002 and CVE-2026-0003", "KSV001", "AVD-KSV-0014", "nothing", "GHSA-aaaa-bbbb-cccc"} {
					request := validRequest(protocol)
					request["messages"] = []any{object{"role": "user", "content": user}}
					_, result, _ := send(t, endpointURL(server, protocol), validHeaders(protocol), request)
					text, _ := extractContent(protocol, result)
					list := parse(text)["hypotheses"].([]any)
					seen[len(list)] = true
					g.Expect(len(list)).To(And(BeNumerically(">=", 1), BeNumerically("<=", 3)))
					last := 100.0
					for _, item := range list {
						h := item.(object)
						g.Expect(h["cause"]).NotTo(BeEmpty())
						g.Expect(h["rationale"]).NotTo(ContainSubstring("%!"))
						g.Expect(h["confidence"]).To(BeNumerically("<=", last))
						last = h["confidence"].(float64)
						g.Expect(h["recommendedAction"]).To(BeElementOf("None", "Notify", "ProposePullRequest"))
					}
					if strings.HasPrefix(user, "CVE") {
						g.Expect(text).To(ContainSubstring(user[:13]))
					}
				}
			}
			g.Expect(len(seen)).To(BeNumerically(">", 1), "the number of hypotheses varies")
			stats := server.Stats()
			g.Expect(stats.Calls).To(Equal(12))
			g.Expect(stats.ByKey).To(HaveLen(6))
			g.Expect(stats.ByKey).To(HaveEach(2))
			g.Expect(stats.MaxConcurrent).To(Equal(1))
			g.Expect(stats.InputTokens).To(BeNumerically(">", 12))
			g.Expect(stats.OutputTokens).To(BeNumerically(">", 12))
			call := server.Journal()[0]
			g.Expect([]any{call.Number, call.Protocol, call.User, call.MaxTokens}).To(Equal([]any{1, protocol, "CVE-2026-0001", int64(1024)}))
		})
	}
}

func TestBehaviorsApplyInOrder(t *testing.T) {
	for _, protocol := range []llmserver.Protocol{a, o} {
		t.Run(string(protocol), func(t *testing.T) {
			g := NewWithT(t)
			server := llmserver.Start(llmserver.Options{Key: key})
			defer server.Close()
			server.Queue(llmserver.Truncated(), llmserver.Refusal(), llmserver.Text(strings.Repeat("long ", 2000)))
			server.Script(func(call *llmserver.Call) llmserver.Behavior {
				if call.Number == 4 {
					return llmserver.Text("from the script")
				}
				return nil
			})
			var stops []any
			var texts []string
			for range 5 {
				_, result, _ := send(t, endpointURL(server, protocol), validHeaders(protocol), validRequest(protocol))
				text, stopReason := extractContent(protocol, result)
				stops, texts = append(stops, stopReason), append(texts, text)
			}
			want := map[llmserver.Protocol][]any{a: {"max_tokens", "refusal", "max_tokens", "end_turn", "end_turn"}, o: {"length", "stop", "length", "stop", "stop"}}
			g.Expect(stops).To(Equal(want[protocol]))
			g.Expect(texts[1]).To(BeEmpty())
			g.Expect(texts[3]).To(Equal("from the script"))
			g.Expect(texts[4]).To(ContainSubstring(`"hypotheses"`))
		})
	}
}

func TestGateBlocksRequests(t *testing.T) {
	g := NewWithT(t)
	server, gate := llmserver.Start(llmserver.Options{Key: key}), llmserver.NewGate()
	defer server.Close()
	server.Script(func(*llmserver.Call) llmserver.Behavior { return gate.Then(llmserver.Good()) })
	var group sync.WaitGroup
	for range 3 {
		group.Go(func() { send(t, endpointURL(server, o), validHeaders(o), completion()) })
	}
	for range 3 {
		g.Expect((<-gate.Arrived()).Protocol).To(Equal(o))
	}
	g.Expect(server.Stats().OutputTokens).To(BeZero(), "no response was sent")
	gate.Open()
	group.Wait()
	g.Expect(server.Stats().MaxConcurrent).To(Equal(3))
	g.Expect(server.Stats().OutputTokens).NotTo(BeZero())
}

func TestHangingRequestsEndWhenCanceledOrClosed(t *testing.T) {
	g := NewWithT(t)
	server, gate := llmserver.Start(llmserver.Options{}), llmserver.NewGate()
	gate.Open()
	server.Queue(gate.Then(llmserver.Hang()), gate.Then(llmserver.Hang()))
	encoded, err := json.Marshal(completion())
	g.Expect(err).NotTo(HaveOccurred())
	request := func(ctx context.Context) error {
		request, err := http.NewRequestWithContext(ctx, http.MethodPost, endpointURL(server, o), bytes.NewReader(encoded))
		g.Expect(err).NotTo(HaveOccurred())
		request.Header.Set("Content-Type", "application/json")
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return err
		}
		_, err = io.Copy(io.Discard, response.Body)
		return firstError(err, response.Body.Close())
	}
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		<-gate.Arrived()
		cancel()
		<-gate.Arrived()
		server.Close()
	}()
	g.Expect(request(ctx)).To(MatchError(context.Canceled))
	g.Expect(request(t.Context())).To(Succeed(), "a response without content")
}

func firstError(first, second error) error {
	if first != nil {
		return first
	}
	return second
}

func TestSlowHugeAndRawResponses(t *testing.T) {
	g := NewWithT(t)
	server, release := llmserver.Start(llmserver.Options{Key: key}), make(chan struct{})
	defer server.Close()
	server.Queue(llmserver.Slow(release), llmserver.Text("a \xff b \uFFFD"), llmserver.Huge(1<<20), llmserver.Drop())
	request := func() (*http.Response, error) {
		encoded, err := json.Marshal(message())
		g.Expect(err).NotTo(HaveOccurred())
		request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, endpointURL(server, a), bytes.NewReader(encoded))
		g.Expect(err).NotTo(HaveOccurred())
		for name, value := range validHeaders(a) {
			request.Header.Set(name, value)
		}
		return http.DefaultClient.Do(request)
	}
	read := func() string {
		response, err := request()
		g.Expect(err).NotTo(HaveOccurred())
		defer func() { _ = response.Body.Close() }()
		if response.ContentLength < 0 { // the headers arrived before the body was complete
			select {
			case <-release:
			default:
				close(release)
			}
		}
		body, err := io.ReadAll(response.Body)
		g.Expect(err).NotTo(HaveOccurred())
		return string(body)
	}
	g.Expect(read()).To(ContainSubstring(`\"hypotheses\"`))
	g.Expect(read()).To(ContainSubstring("\"a \xff b \uFFFD\""))
	g.Expect(read()).To(HaveLen(1 << 20))
	_, err := request()
	g.Expect(err).To(HaveOccurred())
}

func TestUnknownPathsAreNotFound(t *testing.T) {
	g := NewWithT(t)
	server := llmserver.Start(llmserver.Options{})
	defer server.Close()
	for _, path := range []string{"/", "/v1/models", "/v1/v1/messages", "/chat/completions"} {
		response, err := http.Get(server.AnthropicURL() + path)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(response.Body.Close()).To(Succeed())
		g.Expect(response.StatusCode).To(Equal(404))
	}
	g.Expect(server.Stats().Calls).To(BeZero())
}
