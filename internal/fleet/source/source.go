// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package source defines the interface to external sources: HTTP servers and databases.
package source

import (
	"context"
	"encoding/json"
	"regexp"
	"strconv"
)

// MaxRecords is the maximum number of records that a source can return. If it returns more, the fetch fails, because truncating the list
// would remove attributes from collectors.
const MaxRecords = 50_000

// Record maps field names to values of type string, bool, json.Number, int64, uint64, float64 or nil. Values of other types represent lists
// and objects, which cannot be attributes.
type Record map[string]any

// Result describes a source's response.
type Result struct {
	// Skipped is the number of elements in the response that are not records, such as numbers in a list of objects.
	Skipped int
	// Version identifies the records so that the next fetch can skip them if they are unchanged. It is empty if the source does not support
	// versions.
	Version string
	// Unchanged is true if the records have not changed since the known version, in which case Fetch does not call take.
	Unchanged bool
}

// Source returns records. All errors are of type *fault.Fault and contain no credentials, query parameters or record values.
type Source interface {
	// Fetch calls take for each record. take may retain the record. known is the Version of a previous Result, or empty. If Fetch returns
	// an error, the caller must discard all records that take has received.
	Fetch(ctx context.Context, known string, take func(Record)) (Result, error)
	// Close closes the source's connections.
	Close() error
}

// Text returns a value as text, or false if the value is nil, a list or an object. A json.Number keeps its original notation.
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

// selectStatement matches the start of a SELECT statement, optionally preceded by comments. Comments that MySQL executes, such as /*! */,
// do not match.
var selectStatement = regexp.MustCompile(`(?i)^(?:\s|\(|--[ \t][^\r\n]*\r?\n|/\*\s(?:[^*]|\*+[^*/])*\*+/)*(?:select|with)\b`)

// IsSelect reports whether a query starts with SELECT or WITH. A read-only transaction alone does not prevent changes, because MariaDB
// still executes statements such as DROP TABLE.
func IsSelect(query string) bool { return selectStatement.MatchString(query) }
