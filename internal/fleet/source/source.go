// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package source defines the interface for reading records from HTTP servers and databases.
package source

import (
	"context"
	"encoding/json"
	"errors"
	"regexp"
	"strconv"
)

// MaxRecords is the maximum number of records per fetch. Exceeding the limit is an error, because silently truncating the list would remove
// attributes from collectors.
const MaxRecords = 50_000

// Record maps field names to values. A scalar value is a string, bool, json.Number, int64, uint64, float64 or nil. Any other type
// represents a list or an object and cannot be used as an attribute.
type Record map[string]any

// Lookup returns the value of a field and reports whether the field exists. The path is a field name, or the names of nested fields
// separated by dots. Names can contain dots themselves.
func (r Record) Lookup(path string) (any, bool) {
	if value, exists := r[path]; exists {
		return value, true
	}
	for i := range len(path) {
		if path[i] != '.' {
			continue
		}
		nested, _ := r[path[:i]].(map[string]any)
		if nested == nil {
			continue
		}
		if value, exists := Record(nested).Lookup(path[i+1:]); exists {
			return value, true
		}
	}
	return nil, false
}

// Result describes a source's response.
type Result struct {
	// Skipped counts the list elements that were ignored because they are not records, for example a number in a list of objects.
	Skipped int
	// Hidden is the number of records that the source counted but did not return.
	Hidden int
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

// fileOutput matches MySQL's INTO OUTFILE and INTO DUMPFILE. Comments can separate and enclose the keywords, and the SQL mode determines
// where a string ends, so the pattern allows any text between the keywords and also matches inside strings and comments.
var fileOutput = regexp.MustCompile(`(?is)into.*[^a-z_](?:outfile|dumpfile)\b`)

// CheckQuery returns an error if query is a statement that a read-only transaction does not prevent from writing. Even in such a
// transaction, MariaDB executes DROP TABLE, and a SELECT statement can write a file.
func CheckQuery(query string) error {
	switch {
	case !selectStatement.MatchString(query):
		return errors.New("must start with SELECT or WITH")
	case fileOutput.MatchString(query):
		return errors.New("must not write a file: remove INTO OUTFILE or INTO DUMPFILE, even from strings and comments")
	}
	return nil
}
