// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package openai sends requests to OpenAI's Chat Completions API and to compatible servers.
package openai

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/llm"
)

const (
	defaultBaseURL = "https://api.openai.com/v1"
	schemaName     = "hypotheses"
)

// Backend is a client for the Chat Completions API. It is safe for concurrent use.
type Backend struct {
	options llm.Options
}

var _ llm.Backend = (*Backend)(nil)

// New returns a Backend. The base URL defaults to https://api.openai.com/v1.
func New(options llm.Options) *Backend {
	options.BaseURL = cmp.Or(options.BaseURL, defaultBaseURL)
	return &Backend{options: options}
}

type request struct {
	Model               string          `json:"model"`
	Messages            []message       `json:"messages"`
	MaxTokens           int32           `json:"max_tokens,omitempty"`
	MaxCompletionTokens int32           `json:"max_completion_tokens,omitempty"`
	ResponseFormat      *responseFormat `json:"response_format,omitempty"`
	ReasoningEffort     string          `json:"reasoning_effort,omitempty"`
}

type message struct {
	Role    string `json:"role"`
	Content string `json:"content"`
}

type responseFormat struct {
	Type       string      `json:"type"`
	JSONSchema *jsonSchema `json:"json_schema,omitempty"`
}

type jsonSchema struct {
	Name   string         `json:"name"`
	Strict bool           `json:"strict"`
	Schema map[string]any `json:"schema"`
}

type completion struct {
	Model   string `json:"model"`
	Choices []struct {
		FinishReason string `json:"finish_reason"`
		Message      struct {
			Content json.RawMessage `json:"content"`
			Refusal string          `json:"refusal"`
		} `json:"message"`
	} `json:"choices"`
	Usage struct {
		PromptTokens     json.Number `json:"prompt_tokens"`
		CompletionTokens json.Number `json:"completion_tokens"`
		TotalTokens      json.Number `json:"total_tokens"`
	} `json:"usage"`
}

// Render implements llm.Backend.
func (*Backend) Render(prompt llm.Prompt, model *candorv1alpha1.Model) ([]byte, error) {
	r := request{Model: model.Name, ReasoningEffort: strings.ToLower(string(model.ReasoningEffort))}
	if prompt.System != "" {
		r.Messages = append(r.Messages, message{Role: "system", Content: prompt.System})
	}
	r.Messages = append(r.Messages, message{Role: "user", Content: prompt.User})
	if model.TokenLimitParameter == candorv1alpha1.TokenLimitMaxTokens {
		r.MaxTokens = model.MaxOutputTokens
	} else {
		r.MaxCompletionTokens = model.MaxOutputTokens
	}
	switch model.StructuredOutput {
	case candorv1alpha1.StructuredOutputNone:
	case candorv1alpha1.StructuredOutputJSONObject:
		r.ResponseFormat = &responseFormat{Type: "json_object"}
	default:
		r.ResponseFormat = &responseFormat{Type: "json_schema", JSONSchema: &jsonSchema{Name: schemaName, Strict: true, Schema: llm.Schema()}}
	}
	body, err := json.Marshal(r)
	if err != nil {
		return nil, fmt.Errorf("encoding the request: %w", err)
	}
	return body, nil
}

// Call implements llm.Backend. Many in-cluster servers need no authentication, so the Authorization header is sent only if an API key is
// configured.
func (b *Backend) Call(ctx context.Context, body []byte) (llm.Response, error) {
	exchange, err := llm.NewExchange(b.options)
	if err != nil {
		return llm.Response{}, err
	}
	header := http.Header{}
	if exchange.Key() != "" {
		header.Set("Authorization", "Bearer "+exchange.Key())
	}
	var c completion
	if err := exchange.Post(ctx, "chat/completions", header, body, &c); err != nil {
		return llm.Response{}, err
	}
	usage := llm.Usage{InputTokens: llm.Tokens(c.Usage.PromptTokens)}
	// Gemini includes reasoning tokens only in the total.
	usage.OutputTokens = max(llm.Tokens(c.Usage.CompletionTokens), llm.Tokens(c.Usage.TotalTokens)-usage.InputTokens)
	if len(c.Choices) == 0 {
		return llm.Response{}, llm.UnusableResponse(llm.InvalidOutput, usage, "the response is not a chat completion; check model.provider and model.baseURL")
	}
	choice := c.Choices[0]
	switch {
	case choice.FinishReason == "content_filter", choice.Message.Refusal != "":
		return llm.Response{}, llm.UnusableResponse(llm.Refused, usage, "the model declined to respond, or a content filter blocked the response; try another model")
	case choice.FinishReason == "length":
		return llm.Response{}, llm.UnusableResponse(llm.Truncated, usage, fmt.Sprintf(
			"the response was truncated after %d tokens; increase model.maxOutputTokens or the server's context size, "+
				"or lower model.reasoningEffort", usage.OutputTokens))
	case choice.FinishReason == "tool_calls", choice.FinishReason == "function_call":
		return llm.Response{}, llm.UnusableResponse(llm.InvalidOutput, usage, "the model called a tool instead of responding; try another model")
	}
	return exchange.Response(parseContent(choice.Message.Content), c.Model, usage), nil
}

// parseContent returns the text in a message's content, which is a string or a list of parts.
func parseContent(content json.RawMessage) string {
	var whole string
	if json.Unmarshal(content, &whole) == nil {
		return whole
	}
	var parts []struct {
		Type string `json:"type"`
		Text string `json:"text"`
	}
	_ = json.Unmarshal(content, &parts) // the caller reports a response without text
	var text strings.Builder
	for _, part := range parts {
		if part.Type == "text" {
			text.WriteString(part.Text)
		}
	}
	return text.String()
}
