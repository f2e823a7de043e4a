// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package source defines the interface for reading records from HTTP servers and databases.
package source

import (
	"context"
	"encoding/json"
	"regexp"
	"strconv"
)

// MaxRecords is the maximum number of records per fetch. Exceeding the limit is an error, because silently truncating the list would remove
// attributes from collectors.
const MaxRecords = 50_000

// Record maps field names to values. A scalar value is a string, bool, json.Number, int64, uint64, float64 or nil. Any other type
// represents a list or an object and cannot be used as an attribute.
type Record map[string]any

// Result describes a source's response.
type Result struct {
	// Skipped counts the list elements that were ignored because they are not records, for example a number in a list of objects.
	Skipped int
	// Version identifies this set of records so that the next fetch can skip them if they are unchanged. Version is empty if the source
	// does not support versions.
	Version string
	// Unchanged is true if the version passed to Fetch is still current. In that case, Fetch does not call visit.
	Unchanged bool
}

// Source fetches records from an external system. All errors are *fault.Fault values. They never contain credentials, query parameters or
// record values.
type Source interface {
	// Fetch calls visit for each record. The visit function may retain the record. The `known` argument is the Version of a previous
	// Result, or an empty string to fetch unconditionally. If Fetch returns an error, the caller must discard all records already passed to
	// visit.
	Fetch(ctx context.Context, known string, visit func(Record)) (Result, error)
	// Close closes the source's connections.
	Close() error
}

// Text formats value as a string. It returns false if value is nil, a list or an object. A json.Number keeps its original notation.
func Text(value any) (string, bool) {
	switch v := value.(type) {
	case string:
		return v, true
	case json.Number:
		return v.String(), true
	case bool:
		return strconv.FormatBool(v), true
	case int64:
		return strconv.FormatInt(v, 10), true
	case uint64:
		return strconv.FormatUint(v, 10), true
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64), true
	default:
		return "", false
	}
}

// selectStatement matches the start of a SELECT statement. It allows leading comments, except for MySQL's executable comments (/*! */).
var selectStatement = regexp.MustCompile(`(?i)^(?:\s|\(|--[ \t][^\r\n]*\r?\n|/\*\s(?:[^*]|\*+[^*/])*\*+/)*(?:select|with)\b`)

// IsSelect reports whether query starts with SELECT or WITH. This check is needed because MariaDB executes statements such as DROP TABLE
// even in a read-only transaction.
func IsSelect(query string) bool { return selectStatement.MatchString(query) }
