// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package sql

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"strconv"
	"time"
	"unicode/utf8"

	"github.com/candor-dev/candor/internal/fleet/source"
)

// problem is an error that can be shown to users because it contains no data from the database.
type problem struct{ error }

func problemf(format string, args ...any) error { return problem{fmt.Errorf(format, args...)} }

// rowReader converts rows to records and enforces the limits on the number of rows and their total size.
type rowReader struct {
	limits  limits
	columns []string
	visit   func(source.Record)
	records int
	size    int64
}

func (r *rowReader) setColumns(columns []string) error {
	seen := make(map[string]bool, len(columns))
	for _, column := range columns {
		if seen[column] {
			return problemf("the query returned two columns named %.60q: rename one of them with AS", column)
		}
		seen[column] = true
	}
	r.columns = columns
	return nil
}

// checkLimits adds a row's size, in bytes, to the running total. It returns an error if the number of rows or their total size exceeds the
// limit.
func (r *rowReader) checkLimits(size int) error {
	if r.records >= r.limits.records {
		return problemf("the query returned more than %d rows: add a filter, or use several ExternalAttributeSyncs", r.limits.records)
	}
	if r.size += int64(size); r.size > r.limits.bytes {
		return r.tooLargeError()
	}
	return nil
}

func (r *rowReader) tooLargeError() error {
	return problemf("the query returned more than %d bytes: select only the mapped columns", r.limits.bytes)
}

// addRow builds a record by calling value for each column, then passes the record to r.visit.
func (r *rowReader) addRow(value func(column int) (any, error)) error {
	record := make(source.Record, len(r.columns))
	for i, column := range r.columns {
		v, err := value(i)
		if err != nil {
			return problemf("column %.60q %w", column, err)
		}
		record[column] = v
	}
	r.records++
	r.visit(record)
	return nil
}

var errBinary = errors.New("contains invalid UTF-8: convert it to text, for example with encode() or hex()")

func parseText(raw []byte) (any, error) {
	if !utf8.Valid(raw) {
		return nil, errBinary
	}
	return string(raw), nil
}

// parseDecimal returns a decimal value as a json.Number to preserve its notation. Special values such as NaN are returned as strings.
func parseDecimal(raw []byte) any {
	if json.Valid(raw) {
		return json.Number(raw)
	}
	return string(raw)
}

// parseFloat converts text to a float64 so that source.Text formats it without an exponent. Infinity and NaN are returned as strings.
func parseFloat(text string) any {
	f, err := strconv.ParseFloat(text, 64)
	if err != nil || math.IsNaN(f) || math.IsInf(f, 0) {
		return text
	}
	return f
}

// formatTime reformats text as an RFC 3339 timestamp in UTC. Values that do not match the given layout, such as "infinity", are returned
// unchanged.
func formatTime(layout, text string) any {
	t, err := time.Parse(layout, text)
	if err != nil {
		return text
	}
	return t.UTC().Format(time.RFC3339Nano)
}
