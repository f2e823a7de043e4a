// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/candor-dev/candor/internal/findings/llm"
)

const resultsFile = "test/eval/results.md"

func header() string {
	titles := []string{"Model"}
	for _, check := range checks {
		titles = append(titles, check.name)
	}
	return formatRow(append(titles, "Tokens", "Time", "Cost", "Prompt"))
}

// row formats the results as a Markdown table row. The token counts, duration and cost are averages per request.
func (e *evaluation) row() string {
	cells := []string{e.model.Name}
	for _, check := range checks {
		applied := e.applied[check.name]
		cells = append(cells, fmt.Sprintf("%d/%d", applied-e.failed[check.name], applied))
	}
	n, cost := int64(max(1, e.requests)), "–"
	if e.model.Prices != nil {
		cost = fmt.Sprintf("%.4f", e.cost/float64(n))
	}
	return formatRow(append(cells, fmt.Sprintf("%d + %d", e.usage.InputTokens/n, e.usage.OutputTokens/n), fmt.Sprintf("%.0f s", e.duration.Seconds()/float64(n)), cost, llm.PromptVersion))
}

// rowWithoutModel formats the results of Candor's own text for the cases that the model has completed.
func (e *evaluation) rowWithoutModel() string {
	cells := []string{"no model, on the cases of " + e.model.Name}
	for _, check := range checks {
		applied := e.applied[check.name]
		cell := fmt.Sprintf("%d/%d", applied-e.failedWithoutModel[check.name], applied)
		if slices.Contains(modelChecks, check.name) {
			cell = "–"
		}
		cells = append(cells, cell)
	}
	return formatRow(append(cells, "–", "–", "–", "–"))
}

func formatRow(cells []string) string { return "| " + strings.Join(cells, " | ") + " |" }

// updateResults adds a row to the table in resultsFile, replacing any row with the same first cell.
func updateResults(row string) error {
	content, err := os.ReadFile(resultsFile)
	if err != nil {
		return err
	}
	lines := strings.Split(string(content), "\n")
	headerLine := slices.Index(lines, header())
	if headerLine < 0 {
		return fmt.Errorf("%s has no table with the header %q", resultsFile, header())
	}
	start := headerLine + 2 // below the delimiter row
	end := start + slices.Index(lines[start:], "")
	firstCell, _, _ := strings.Cut(row, " | ")
	others := slices.DeleteFunc(lines[start:end], func(old string) bool {
		return strings.HasPrefix(old, firstCell+" |")
	})
	lines = slices.Concat(lines[:start], others, []string{row}, lines[end:])
	return os.WriteFile(resultsFile, []byte(strings.Join(lines, "\n")), 0o644) //nolint:gosec // the results are public
}
