// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/internal/findings/explanation"
	"github.com/candor-dev/candor/internal/findings/llm"
	"github.com/candor-dev/candor/internal/findings/llm/anthropic"
	"github.com/candor-dev/candor/internal/findings/llm/openai"
)

// evaluation accumulates the results for one model.
type evaluation struct {
	model   *candorv1alpha1.Model
	backend llm.Backend

	mu       sync.Mutex
	requests int
	usage    llm.Usage
	cost     float64
	duration time.Duration
	// The applied and failed maps count how many times each check ran and failed, respectively. Both are keyed by check name.
	applied, failed map[string]int
	// failedWithoutModel is like failed for Candor's own text about the same cases.
	failedWithoutModel map[string]int
}

func newEvaluation(model *candorv1alpha1.Model) *evaluation {
	e := &evaluation{model: model, applied: map[string]int{}, failed: map[string]int{}, failedWithoutModel: map[string]int{}}
	options := llm.Options{BaseURL: model.BaseURL, HTTP: http.DefaultClient, Key: func() string { return os.Getenv("OPENAI_API_KEY") }}
	e.backend = openai.New(options)
	if model.Provider == candorv1alpha1.ModelProviderAnthropic {
		options.Key = func() string { return os.Getenv("ANTHROPIC_API_KEY") }
		e.backend = anthropic.New(options)
	}
	return e
}

// run requests an explanation for each case. It stops if the LLM provider is unavailable or rate-limits the requests.
func (e *evaluation) run(ctx context.Context, cases []testCase) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(int(e.model.MaxConcurrent))
	for _, c := range cases {
		group.Go(func() error {
			request, err := e.backend.Render(c.prompt, e.model)
			if err != nil {
				return err
			}
			start, backend := time.Now(), &recordingBackend{Backend: e.backend}
			result := explanation.Send(ctx, backend, e.model, request)
			if ctx.Err() != nil {
				return ctx.Err()
			}
			if result.Err != nil && result.Err.AffectsAllRequests() && !result.Err.Billed {
				return result.Err
			}
			e.record(c, result, backend.text, time.Since(start))
			return nil
		})
	}
	return group.Wait()
}

// recordingBackend keeps the raw text of the latest response.
type recordingBackend struct {
	llm.Backend
	text string
}

// Call implements llm.Backend.
func (b *recordingBackend) Call(ctx context.Context, body []byte) (llm.Response, error) {
	response, err := b.Backend.Call(ctx, body)
	b.text = response.Text
	return response, err
}

// record grades a response, updates the totals and prints the response with its failed checks.
func (e *evaluation) record(c testCase, result explanation.Result, text string, duration time.Duration) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.requests++
	e.usage.InputTokens += result.Usage.InputTokens
	e.usage.OutputTokens += result.Usage.OutputTokens
	e.cost += result.Price(e.model.Prices)
	e.duration += duration
	failed := failedChecks(c, result.Hypotheses)
	if result.Err == nil && validateSchema(text) != nil {
		failed = append(failed, "Valid")
	}
	for _, check := range checks {
		if check.applies(c) {
			e.applied[check.name]++
		}
	}
	for _, name := range failed {
		e.failed[name]++
	}
	for _, name := range failedChecks(c, c.withoutModel()) {
		e.failedWithoutModel[name]++
	}
	fmt.Printf("%3d  %5.1fs  %s\n      %q\n", e.requests, duration.Seconds(), c.name, text)
	if result.Err != nil {
		fmt.Println("     ", result.Err)
	} else if len(failed) > 0 {
		fmt.Println("      failed:", strings.Join(failed, ", "))
	}
}
