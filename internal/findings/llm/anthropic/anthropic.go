// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package anthropic sends requests to Anthropic's Messages API.
package anthropic

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/llm"
)

const (
	defaultBaseURL = "https://api.anthropic.com"
	apiVersion     = "2023-06-01"
)

// Backend is a client for the Messages API. It is safe for concurrent use.
type Backend struct {
	options llm.Options
}

var _ llm.Backend = (*Backend)(nil)

// New returns a Backend. The base URL defaults to https://api.anthropic.com.
func New(options llm.Options) *Backend {
	options.BaseURL = cmp.Or(options.BaseURL, defaultBaseURL)
	return &Backend{options: options}
}

type request struct {
	Model        string       `json:"model"`
	MaxTokens    int32        `json:"max_tokens"`
	System       string       `json:"system,omitempty"`
	Messages     []message    `json:"messages"`
	OutputConfig outputConfig `json:"output_config,omitzero"`
	Thinking     thinking     `json:"thinking,omitzero"`
}

type message struct {
	Role    string `json:"role"`
	Content string `json:"content"`
}

type outputConfig struct {
	Format *outputFormat `json:"format,omitempty"`
	Effort string        `json:"effort,omitempty"`
}

type thinking struct {
	Type string `json:"type"`
}

type outputFormat struct {
	Type   string         `json:"type"`
	Schema map[string]any `json:"schema"`
}

type response struct {
	Type        string `json:"type"`
	Model       string `json:"model"`
	StopReason  string `json:"stop_reason"`
	StopDetails struct {
		Category string `json:"category"`
	} `json:"stop_details"`
	Content []struct {
		Type string `json:"type"`
		Text string `json:"text"`
	} `json:"content"`
	Usage struct {
		InputTokens              json.Number `json:"input_tokens"`
		CacheCreationInputTokens json.Number `json:"cache_creation_input_tokens"`
		CacheReadInputTokens     json.Number `json:"cache_read_input_tokens"`
		OutputTokens             json.Number `json:"output_tokens"`
	} `json:"usage"`
}

// Render implements llm.Backend.
func (*Backend) Render(prompt llm.Prompt, model *candorv1alpha1.Model) ([]byte, error) {
	r := request{
		Model: model.Name, MaxTokens: model.MaxOutputTokens, System: prompt.System, Messages: []message{{Role: "user", Content: prompt.User}},
	}
	if model.StructuredOutput != candorv1alpha1.StructuredOutputNone {
		r.OutputConfig.Format = &outputFormat{Type: "json_schema", Schema: llm.Schema()}
	}
	if model.ReasoningEffort == candorv1alpha1.ReasoningEffortNone {
		r.Thinking.Type = "disabled"
	} else {
		r.OutputConfig.Effort = strings.ToLower(string(model.ReasoningEffort))
	}
	body, err := json.Marshal(r)
	if err != nil {
		return nil, fmt.Errorf("encoding the request: %w", err)
	}
	return body, nil
}

// Call implements llm.Backend. The API key is sent in the X-Api-Key header, which all compatible servers accept.
func (b *Backend) Call(ctx context.Context, body []byte) (llm.Response, error) {
	exchange, err := llm.NewExchange(b.options)
	if err != nil {
		return llm.Response{}, err
	}
	if exchange.Key() == "" {
		return llm.Response{}, &llm.Error{Reason: llm.AuthFailed, Err: errors.New("the API key is missing; add anthropic-api-key to the candor-llm Secret")}
	}
	header := http.Header{}
	header.Set("X-Api-Key", exchange.Key())
	header.Set("Anthropic-Version", apiVersion)
	var r response
	if err := exchange.Post(ctx, "v1/messages", header, body, &r); err != nil {
		return llm.Response{}, err
	}
	if r.Type != "message" {
		return llm.Response{}, llm.UnusableResponse(llm.InvalidOutput, llm.Usage{}, "the response is not in the Messages API format; check model.provider and model.baseURL")
	}
	usage := llm.Usage{
		InputTokens:  llm.Tokens(r.Usage.InputTokens) + llm.Tokens(r.Usage.CacheCreationInputTokens) + llm.Tokens(r.Usage.CacheReadInputTokens),
		OutputTokens: llm.Tokens(r.Usage.OutputTokens),
	}
	switch r.StopReason {
	case "refusal":
		problem := "the model declined to respond"
		if category := exchange.Quote(r.StopDetails.Category); category != "" {
			problem += " (category: " + category + ")"
		}
		return llm.Response{}, llm.UnusableResponse(llm.Refused, usage, problem+"; try another model")
	case "max_tokens":
		return llm.Response{}, llm.UnusableResponse(llm.Truncated, usage,
			"the response reached the maximum length; increase model.maxOutputTokens or lower model.reasoningEffort")
	case "model_context_window_exceeded":
		return llm.Response{}, llm.UnusableResponse(llm.Truncated, usage, "the request and response exceeded the context window; choose a model with a larger context window")
	case "tool_use", "pause_turn":
		return llm.Response{}, llm.UnusableResponse(llm.InvalidOutput, usage, "the model called a tool instead of responding; try another model")
	}
	var text strings.Builder
	for _, block := range r.Content {
		if block.Type == "text" {
			text.WriteString(block.Text)
		}
	}
	return exchange.Response(text.String(), r.Model, usage), nil
}
