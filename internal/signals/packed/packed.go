// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package packed stores a report as one string, because nested maps make cached reports several times larger. The string starts with a
// header line, followed by a line for each entry.
package packed

import (
	"fmt"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/candor-dev/candor/internal/signals"
)

const (
	// Key is the field in which a compacted report stores its content.
	Key = "candor"
	// Mark is the start of the header.
	Mark = "candor/1"
	// FieldBytes is the maximum length of each string from a report, in bytes.
	FieldBytes = 512
)

// Transform returns a function that replaces the content of a report with the string that compact returns. Compacted reports and other
// objects are returned unchanged, because informers can call the function several times for an object, and also for tombstones.
func Transform(kind schema.GroupVersionKind, compact func(*unstructured.Unstructured) string) func(any) (any, error) {
	return func(object any) (any, error) {
		full, ok := object.(*unstructured.Unstructured)
		if !ok || full.GroupVersionKind() != kind {
			return object, nil
		}
		if _, done := Text(full); done {
			return object, nil
		}
		slim := &unstructured.Unstructured{Object: map[string]any{Key: compact(full)}}
		slim.SetGroupVersionKind(kind)
		slim.SetNamespace(full.GetNamespace())
		slim.SetName(full.GetName())
		slim.SetUID(full.GetUID())
		slim.SetResourceVersion(full.GetResourceVersion())
		return slim, nil
	}
}

// Text returns the content of a compacted report. Users cannot forge a compacted report, because objects from the API server always have a
// creation time and compacted reports never do.
func Text(report *unstructured.Unstructured) (string, bool) {
	text, ok := report.Object[Key].(string)
	created := report.GetCreationTimestamp()
	return text, ok && created.IsZero() && strings.HasPrefix(text, Mark+"\t")
}

// Header returns the first line of a compacted report, with the given fields.
func Header(fields ...string) string {
	var b strings.Builder
	b.WriteString(Mark)
	for _, field := range fields {
		b.WriteByte('\t')
		b.WriteString(Clean(field))
	}
	b.WriteByte('\n')
	return b.String()
}

// ReadHeader returns the header's n fields and the lines that follow it. If the header does not have n fields, ok is false.
func ReadHeader(text string, n int) (fields []string, lines string, ok bool) {
	first, lines, _ := strings.Cut(text, "\n")
	fields = strings.Split(first, "\t")
	if len(fields) != n+1 {
		return nil, "", false
	}
	return fields[1:], lines, true
}

// Lines returns a line for each entry, without duplicates. The lines are sorted so that the order of the entries in the report has no
// effect.
func Lines(entries []signals.Entry) string {
	var b strings.Builder
	for _, e := range signals.SortEntries(entries) {
		b.WriteString(Line(e))
	}
	return b.String()
}

// Line returns an entry as a line of text, including the newline.
func Line(e signals.Entry) string {
	return fmt.Sprintf("%d\t%s\t%s\t%s\t%s\t%s\t%s\n", e.Rank, e.ID, e.Package, e.Installed, e.Fixed, e.Source, e.Message)
}

// Entries parses the result of Lines, or returns false for other text. The entries share memory with lines.
func Entries(lines string) ([]signals.Entry, bool) {
	entries := make([]signals.Entry, 0, strings.Count(lines, "\n"))
	for line := range strings.Lines(lines) {
		entry, ok := Entry(strings.TrimSuffix(line, "\n"))
		if !ok {
			return nil, false
		}
		entries = append(entries, entry)
	}
	return entries, true
}

// Entry parses the result of Line without the newline, or returns false for other text.
func Entry(line string) (signals.Entry, bool) {
	f := strings.SplitN(line, "\t", 7)
	rank, err := strconv.Atoi(f[0])
	if err != nil || len(f) != 7 || rank < int(signals.Unknown) || rank > int(signals.Critical) {
		return signals.Entry{}, false
	}
	return signals.Entry{
		Rank: signals.Rank(rank), ID: f[1], Package: f[2], Installed: f[3], Fixed: f[4], Source: f[5], Message: f[6],
	}, true
}

// Clean returns text from a report as one line without control characters, truncated to FieldBytes.
func Clean(text string) string { return signals.Clean(text, FieldBytes) }
