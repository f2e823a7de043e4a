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

// rowReader converts rows to records and enforces the limits.
type rowReader struct {
	limits  limits
	columns []string
	take    func(source.Record)
	records int
	size    int64
}

func (r *rowReader) setColumns(columns []string) error {
	seen := make(map[string]bool, len(columns))
	for _, column := range columns {
		if seen[column] {
			return problemf("the query returns two columns named %.60q: rename one of them with AS", column)
		}
		seen[column] = true
	}
	r.columns = columns
	return nil
}

// checkLimits returns an error if the next row exceeds a limit. size is the size of the row in bytes.
func (r *rowReader) checkLimits(size int) error {
	if r.records >= r.limits.records {
		return problemf("the query returns more than %d rows: add a filter, or use several ExternalAttributeSyncs", r.limits.records)
	}
	if r.size += int64(size); r.size > r.limits.bytes {
		return r.tooLargeError()
	}
	return nil
}

func (r *rowReader) tooLargeError() error {
	return problemf("the query returns more than %d bytes: select only the mapped columns", r.limits.bytes)
}

// addRow converts a row to a record. value returns the value of a column.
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
	r.take(record)
	return nil
}

var errBinary = errors.New("contains data that is not UTF-8: convert it to text, for example with encode() or hex()")

func parseText(raw []byte) (any, error) {
	if !utf8.Valid(raw) {
		return nil, errBinary
	}
	return string(raw), nil
}

// parseDecimal returns a number in its original notation. Other values, such as NaN, remain text.
func parseDecimal(raw []byte) any {
	if json.Valid(raw) {
		return json.Number(raw)
	}
	return string(raw)
}

// parseFloat returns a number, which is later formatted without an exponent. Infinity and NaN remain text.
func parseFloat(text string) any {
	f, err := strconv.ParseFloat(text, 64)
	if err != nil || math.IsNaN(f) || math.IsInf(f, 0) {
		return text
	}
	return f
}

// formatTime converts a time to RFC 3339 in UTC. Other values, such as infinity, are returned unchanged.
func formatTime(layout, text string) any {
	t, err := time.Parse(layout, text)
	if err != nil {
		return text
	}
	return t.UTC().Format(time.RFC3339Nano)
}
