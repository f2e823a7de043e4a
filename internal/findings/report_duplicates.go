// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"slices"
	"strings"
)

// maxFileBytes is the maximum length of Entry.File.
const maxFileBytes = 512

// removeDuplicates merges each run of duplicates in a sorted list into its first entry.
func removeDuplicates(entries []Entry) []Entry {
	unique := entries[:0]
	for _, e := range entries {
		if len(unique) == 0 || !isDuplicate(unique[len(unique)-1], e) {
			unique = append(unique, e)
			continue
		}
		if first := &unique[len(unique)-1]; e.File != "" && !slices.Contains(strings.Split(first.File, ", "), e.File) {
			first.File = Truncate(strings.TrimPrefix(first.File+", "+e.File, ", "), maxFileBytes)
		}
	}
	return unique
}

func isDuplicate(a, b Entry) bool {
	a.Message, a.Title, a.IsError, a.Ecosystem, a.Part, a.File = b.Message, b.Title, b.IsError, b.Ecosystem, b.Part, b.File
	a.IsScored, a.Exception = b.IsScored, b.Exception
	return a == b
}
