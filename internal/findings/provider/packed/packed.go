// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package packed reduces a report to a single string, which holds only the validated fields that Candor uses. The string consists of a
// header line followed by one line per entry.
package packed

import (
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/candor-dev/candor/internal/findings"
)

const (
	// Key is the name of the field that holds a compacted report's content.
	Key = "candor"
	// Mark is the prefix of a compacted report's header line.
	Mark = "candor/1"
	// FieldBytes is the maximum length of a string read from a report, in bytes.
	FieldBytes = 512
)

// Transform returns an informer transform that replaces a report's content with the output of the compact function. The transform changes
// only uncompacted reports of the given kind, because informers can also pass it tombstones and objects that have already been transformed.
func Transform(kind schema.GroupVersionKind, compact func(*unstructured.Unstructured) string) func(any) (any, error) {
	return func(object any) (any, error) {
		full, ok := object.(*unstructured.Unstructured)
		if !ok || full.GroupVersionKind() != kind {
			return object, nil
		}
		if _, done := Text(full); done {
			return object, nil
		}
		compacted := &unstructured.Unstructured{Object: map[string]any{Key: compact(full)}}
		compacted.SetGroupVersionKind(kind)
		compacted.SetNamespace(full.GetNamespace())
		compacted.SetName(full.GetName())
		compacted.SetUID(full.GetUID())
		compacted.SetResourceVersion(full.GetResourceVersion())
		return compacted, nil
	}
}

// Text returns the content of a compacted report. The boolean is false if report has not been compacted. Users cannot forge a compacted
// report: objects from the API server always have a creation timestamp, and compacted reports never do.
func Text(report *unstructured.Unstructured) (string, bool) {
	text, ok := report.Object[Key].(string)
	created := report.GetCreationTimestamp()
	return text, ok && created.IsZero() && strings.HasPrefix(text, Mark+"\t")
}

// Header encodes fields as the first line of a compacted report.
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

// ReadHeader splits text into the header fields and the remaining lines. If the header does not have exactly n fields, ok is false.
func ReadHeader(text string, n int) (fields []string, lines string, ok bool) {
	first, lines, _ := strings.Cut(text, "\n")
	fields = strings.Split(first, "\t")
	if len(fields) != n+1 {
		return nil, "", false
	}
	return fields[1:], lines, true
}

// Lines encodes entries, one per line. It sorts and deduplicates the entries so that the result does not depend on their order in the
// report.
func Lines(entries []findings.Entry) string {
	lines := make([]string, 0, len(entries))
	for _, e := range findings.SortEntries(entries) {
		lines = append(lines, Line(e))
	}
	return strings.Join(lines, "")
}

// The first field of a line is a single digit in base 32, which holds the entry's rank and flags. If the ecosystem is known, a
// letter for the ecosystem follows.
const (
	codeBase  = 32
	rankMask  = 0b00111
	eventFlag = 0b01000
	errorFlag = 0b10000
	// ecosystemBase is the character before the letter for the first known ecosystem.
	ecosystemBase = 'a' - 1
)

// Line returns an entry as a line of text, including the newline.
func Line(e findings.Entry) string {
	code := uint64(e.Rank)
	if e.IsEvent {
		code |= eventFlag
	}
	if e.IsError {
		code |= errorFlag
	}
	first := strconv.FormatUint(code, codeBase)
	if e.Ecosystem != findings.EcosystemUnknown {
		first += string(ecosystemBase + rune(e.Ecosystem))
	}
	return strings.Join([]string{first, e.ID, e.Package, e.Installed, e.Fixed, e.Source, e.Message + "\n"}, "\t")
}

// Entries parses the output of Lines and reports whether parsing succeeded. The returned entries share memory with the input string.
func Entries(lines string) ([]findings.Entry, bool) {
	entries := make([]findings.Entry, 0, strings.Count(lines, "\n"))
	for line := range strings.Lines(lines) {
		entry, ok := Entry(strings.TrimSuffix(line, "\n"))
		if !ok {
			return nil, false
		}
		entries = append(entries, entry)
	}
	return entries, true
}

// Entry parses the output of Line and reports whether parsing succeeded. The caller must strip the trailing newline.
func Entry(line string) (findings.Entry, bool) {
	var fields [6]string
	var ok bool
	rest := line
	for i := range fields {
		fields[i], rest, ok = strings.Cut(rest, "\t")
	}
	digit, ecosystem := fields[0], findings.EcosystemUnknown
	if len(digit) == 2 && digit[1] > ecosystemBase {
		digit, ecosystem = digit[:1], findings.Ecosystem(digit[1]-ecosystemBase)
	}
	code, err := strconv.ParseUint(digit, codeBase, 8)
	rank := findings.Rank(code & rankMask)
	if err != nil || !ok || code >= codeBase || rank > findings.Critical || !ecosystem.IsValid() {
		return findings.Entry{}, false
	}
	return findings.Entry{
		Rank: rank, ID: fields[1], Package: fields[2], Installed: fields[3], Fixed: fields[4], Source: fields[5], Message: rest,
		IsEvent: code&eventFlag != 0, IsError: code&errorFlag != 0, Ecosystem: ecosystem,
	}, true
}

// Clean collapses text to one line, removes control characters and truncates the result to FieldBytes.
func Clean(text string) string { return findings.Clean(text, FieldBytes) }
