// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"

	candorv1alpha1 "github.com/candor-dev/candor/api/candor/v1alpha1"
	"github.com/candor-dev/candor/test/support/llama"
)

func main() {
	var endpoint, models, settings, pattern string
	var runs int
	flag.StringVar(&endpoint, "endpoint", "", "URL of the API, such as http://localhost:11434/v1; defaults to a local llama.cpp server with a small model")
	flag.StringVar(&models, "models", "", "space-separated names of the models to compare")
	flag.StringVar(&settings, "settings", "", "other fields of spec.model in the OperatingPolicy, as YAML")
	flag.IntVar(&runs, "runs", 1, "number of requests per case")
	flag.StringVar(&pattern, "cases", "", "regular expression that selects cases by name; if set, the table in results.md is not updated")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := run(ctx, endpoint, strings.Fields(models), settings, pattern, runs)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "eval:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, endpoint string, models []string, settings, pattern string, runs int) error {
	selected, err := regexp.Compile(pattern)
	if err != nil {
		return fmt.Errorf("CASES: %w", err)
	}
	cases, err := readCases()
	if err != nil {
		return err
	}
	cases = slices.DeleteFunc(cases, func(c testCase) bool { return !selected.MatchString(c.name) })
	switch {
	case len(cases) == 0:
		return errors.New("CASES does not match any case")
	case runs < 1:
		return errors.New("RUNS must be at least 1")
	case (endpoint == "") != (len(models) == 0):
		return errors.New("set both ENDPOINT and MODEL, or neither to score a small local model")
	}
	if endpoint == "" {
		program, err := llama.Install(".")
		if err != nil {
			return err
		}
		server, err := llama.Start(program, 4096, "")
		if err != nil {
			return err
		}
		defer server.Kill()
		endpoint, models = server.URL, []string{llama.Model}
	}
	rows := []string{header()}
	for _, name := range models {
		model := candorv1alpha1.Model{
			Provider: candorv1alpha1.ModelProviderOpenAI, Name: name, BaseURL: endpoint, MaxOutputTokens: 1024, TimeoutSeconds: 240, MaxConcurrent: 2,
		}
		if err := yaml.UnmarshalStrict([]byte(settings), &model); err != nil {
			return fmt.Errorf("SETTINGS: %w", err)
		}
		e := newEvaluation(&model)
		for range runs {
			err := e.run(ctx, cases)
			if ctx.Err() != nil && e.requests > 0 {
				break // an interrupted run is scored on the cases that it completed
			}
			if err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
		}
		rows = append(rows, e.row(), e.rowWithoutModel())
		fmt.Printf("\n%s\n\n", strings.Join(rows, "\n"))
		if pattern == "" {
			if err := errors.Join(updateResults(e.row()), updateResults(e.rowWithoutModel())); err != nil {
				return err
			}
		}
	}
	return nil
}
