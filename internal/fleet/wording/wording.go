// Copyright The Candor Authors.
// SPDX-License-Identifier: Apache-2.0

// Package wording formats the counts and lists in the messages about Fleet Management.
package wording

import (
	"fmt"
	"slices"
	"strings"
)

// maxListed is the maximum number of items to list in a message.
const maxListed = 10

// Join joins the first ten items and appends the number of omitted items.
func Join(items []string) string { return JoinFirst(items, maxListed) }

// JoinFirst joins the first n items and appends the number of omitted items.
func JoinFirst(items []string, n int) string {
	if len(items) <= n {
		return strings.Join(items, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(items[:n], ", "), len(items)-n)
}

// Count formats n followed by noun, for example "1 collector" or "2 collectors".
func Count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// Sentences joins its non-empty arguments with spaces.
func Sentences(all ...string) string {
	return strings.Join(slices.DeleteFunc(all, func(sentence string) bool { return sentence == "" }), " ")
}
